package features_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/care/fieldwork"
	"serasi/node/domain"
)

func photo(id domain.CaseID, title string) fieldEntry {
	e, _ := domain.First(everyKind(id), func(e fieldEntry) bool { return e.Kind == fieldwork.KindPhoto })
	e.Values = values("title", title)
	return e
}

func (b fieldBalai) waitingOfKind(kind fieldwork.EntryKind) fieldwork.WaitingEntry {
	b.t.Helper()
	list := b.WaitingEntries("worker")
	at := slices.IndexFunc(list, func(w fieldwork.WaitingEntry) bool { return w.Kind == kind })
	if at < 0 {
		b.t.Fatalf("no %s waits: %+v", kind, list)
	}
	return list[at]
}

func TestAPhotoTakesTheCorrectedDayOfItsVisit(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		id := b.open("Paimin").ID
		phone, written := b.TakeAlong("worker", id), time.Now()
		for _, e := range []fieldEntry{visit(id), photo(id, "Atap")} {
			e.At, e.Written = daysAgo(60), written // before the intake
			phone.Send(e)
		}
		ofAnotherVisit := photo(id, "Sumur")
		ofAnotherVisit.At, ofAnotherVisit.Written = daysAgo(60), written.Add(time.Second)
		phone.Send(ofAnotherVisit)

		corrected := decision{Accept: fieldwork.DoubtfulDay, Day: domain.DayOf(daysAgo(3))}
		b.decide("worker", b.waitingOfKind(fieldwork.KindVisit), corrected, true)
		b.wantIn(b.part(id, "documents"), "Atap", string(corrected.Day))
		if left := b.waiting("worker", fieldwork.DoubtfulDay)[0]; !left.At.Equal(ofAnotherVisit.At) {
			t.Errorf("%+v waits, want the photo of the other visit with its own date", left)
		}
	})
}

func TestAPhotoTakesTheCorrectedDayOfItsNewPerson(t *testing.T) {
	atFieldBalai(t, func(_ *testing.T, b fieldBalai) {
		phone := b.TakeAlong("worker", b.open("Paimin").ID)
		newcomer, picture := person("Sukirah"), photo("", "Rumah")
		newcomer.ID = "0123456789abcdef0123456789abcdef"
		picture.Parent = newcomer.ID
		for _, e := range []fieldEntry{newcomer, picture} {
			e.At, e.Written = daysAgo(400), daysAgo(400) // the phone's clock was wrong
			phone.Send(e)
		}
		corrected := decision{Accept: fieldwork.WrongClock, Day: domain.DayOf(daysAgo(3))}
		b.decide("worker", b.waitingOfKind(fieldwork.KindPerson), corrected, true)
		b.waiting("worker")
	})
}
