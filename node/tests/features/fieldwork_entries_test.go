package features_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/care/fieldwork"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/tests/nodetest"
)

func TestEachEntryIsFiledOnceOnItsOwnDay(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		id, then := b.open("Paimin").ID, daysAgo(5)
		phone := b.TakeAlong("worker", id)
		var all []fieldwork.SealedEntry
		for _, e := range append(everyKind(id), person("Ngatinem", "age", "70", "village", "Kandangan")) {
			e.At = then
			all = append(all, phone.Seal(e))
		}
		sendAll := func() {
			for _, sealed := range all {
				var receipt fieldwork.FieldReceipt
				if err := b.Do("worker", http.MethodPost, "/field/entries", sealed, &receipt); err != nil || !receipt.Filed {
					t.Errorf("%+v, %v; %+v", receipt, err, b.WaitingEntries("worker"))
				}
			}
		}
		var tabs sync.WaitGroup
		tabs.Go(sendAll)
		tabs.Go(sendAll)
		tabs.Wait()
		b.cluster.Kill("TMG")
		b.Start()
		sendAll()
		for _, trace := range tracesOfEveryKind {
			if got := b.part(id, trace[0]); strings.Count(got, trace[1]) != 1 || !strings.Contains(got, then.Format(time.DateOnly)) {
				t.Errorf("want %s once, on %s: %s", trace[1], then, got)
			}
		}
		b.cluster.WaitFor("one new case", func() bool { return len(b.Cases()) == 2 })
	})
}

func TestEntriesFollowATransfer(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		id, kpg := b.open("Paimin").ID, fieldBalai{b.cluster.Of("KPG"), t, b.cluster}
		phone := b.TakeAlong("worker", id)
		h := b.Offer(id, "KPG", nil).ID
		kpg.WaitStage(h, "offered")
		kpg.Act(h, "accept", nil)
		kpg.WaitPacket(h)
		b.WaitStage(h, "accepted")
		b.Act(h, "depart", nil)
		kpg.WaitStage(h, "departed")
		kpg.Act(h, "receive", nil)
		b.WaitStage(h, "received")
		b.cluster.Check()
		there := kpg.Handoff(h).Case
		kpg.Stop()
		for _, e := range everyKind(id) {
			phone.Send(e)
		}
		b.waiting("worker")
		kpg.Start()
		for _, trace := range tracesOfEveryKind {
			b.cluster.WaitFor(trace[1], func() bool { return strings.Count(kpg.part(there, trace[0]), trace[1]) == 1 })
		}
		phone.Send(rapid(id, "kekerasan", "yes"))
		b.cluster.WaitFor("a later entry", func() bool { return strings.Contains(kpg.part(there, "danger"), "violence") })

		b.TakeAlong("worker").Send(visit(id)) // the person was never on this phone
		b.waiting("worker", fieldwork.Refused)
		b.wantStatus(http.StatusConflict, "worker", http.MethodPost, "/cases/"+string(id)+"/notes", object{"kind": "visit", "text": "Lain"})
	}, "KPG")
}

func TestAPossibleDuplicateWaitsWithItsEntries(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		known, phone := b.open("Paimin Wiryo"), b.TakeAlong("worker")
		b.Claim(known.ID, domain.DetailNIK, "3323010101500001", domain.Stated, "")
		register := func() fieldwork.WaitingEntry {
			receipt := phone.Send(person("Paimin Wiryo", "nik", "3323010101500001"))
			phone.Send(about(receipt, rapid("", "ancaman", "yes")))
			return b.waiting("worker", fieldwork.PersonWaits, fieldwork.Duplicate)[1] // danger is listed first
		}
		w := register()
		b.cluster.WaitFor("the supervisor's task", func() bool { return strings.Contains(b.read("supervisor", "/day"), "field danger") })
		b.wantIn(b.read("worker", "/field/entries/"+w.ID), known.Number)
		b.decide("worker", w, decision{}, false)
		b.decide("worker", w, decision{Case: known.ID}, true)
		b.wantIn(b.part(known.ID, "danger")+b.part(known.ID, "notes"), "threat", "Kursi roda")

		b.Must("worker", http.MethodPost, "/field/entries/"+register().ID+"/discard", nil, nil)
		b.decide("worker", register(), decision{Accept: fieldwork.Duplicate}, true)
		b.waiting("worker")
		if n := len(b.Cases()); n != 2 {
			t.Errorf("%d cases, want the known one and one new", n)
		}
	})
}

func TestAnEntryMayArriveBeforeItsPerson(t *testing.T) {
	atFieldBalai(t, func(_ *testing.T, b fieldBalai) {
		phone, registration := b.TakeAlong("worker"), person("Ngatinem")
		registration.ID = strings.Repeat("a", 32)
		phone.Send(about(fieldwork.FieldReceipt{Entry: registration.ID}, visit("")))
		b.waiting("worker", fieldwork.UnknownCase)
		phone.Send(registration)
		b.waiting("worker")
		b.wantIn(b.part(b.Cases()[0].ID, "notes"), "Atapnya bocor")
	})
}

func TestAFormIsFiledUnderTheVersionThatWasFilled(t *testing.T) {
	atFieldBalai(t, func(_ *testing.T, b fieldBalai) {
		id := b.open("Paimin").ID
		phone := b.TakeAlong("worker", id)
		changed, _ := forms.BuiltInByRef("F2/1")
		changed.Version, changed.Title.ID = 0, "Asesmen cepat balai"
		b.Must("head", http.MethodPost, "/forms", changed, nil)
		phone.Send(rapid(id, "zat", "yes"))
		b.waiting("worker")

		earlier := rapid(id, "kekerasan", "no")
		earlier.At = daysAgo(2)
		phone.Send(earlier)
		b.accept("worker", fieldwork.NewerAnswers)
		var sheets forms.CaseForms
		b.Must("worker", http.MethodGet, "/cases/"+string(id)+"/forms", nil, &sheets)
		b.wantIn(b.part(id, "forms/"+string(sheets.Sheets[0].Sheet.ID)), `"zat":["yes"]`, `"kekerasan":["no"]`, `"form":"F2/1"`)
	})
}

func TestAWrongClockNeedsAPerson(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		id := b.open("Paimin").ID
		phone, e := b.TakeAlong("worker", id), visit(id)
		e.At, e.Written = daysAgo(400), daysAgo(400)
		stillWrong := phone.Seal(e)
		stillWrong.Clock = e.At
		b.send("worker", stillWrong)
		b.accept("worker", fieldwork.WrongClock)
		if at := b.Notes(id)[0].At; at.Before(daysAgo(1)) {
			t.Errorf("the proposed time was %s", at)
		}

		phone.Send(e) // the clock has been corrected since
		b.decide("worker", b.waiting("worker", fieldwork.WrongClock)[0], decision{Accept: fieldwork.WrongClock}, false)
		day := domain.DayOf(daysAgo(3))
		b.decide("worker", b.waiting("worker", fieldwork.DoubtfulDay)[0], decision{Day: day}, true)
		b.wantIn(b.part(id, "notes"), string(day))
	})
}

func TestEntriesOfAWorkerWhoHasLeft(t *testing.T) {
	atFieldBalai(t, func(_ *testing.T, b fieldBalai) {
		leaver := b.Hire("sutini", domain.Worker, "read", "write")
		id := b.Open("Paimin", object{"lead": leaver}).ID
		phone := b.TakeAlong("sutini", id)
		b.send("worker", phone.Seal(visit(id)))
		b.accept("sutini", fieldwork.OtherSender)

		forged := phone.Seal(visit(id))
		forged.Writer = b.Worker()
		b.wantStatus(http.StatusUnprocessableEntity, "worker", http.MethodPost, "/field/entries", forged)

		b.Must("admin", http.MethodPatch, "/users/"+string(leaver), nodetest.At{Version: 1, Body: object{"disabled": true}}, nil)
		b.send("worker", phone.Seal(visit(id)))
		secret, _ := domain.First(domain.Categories(), func(c domain.Category) bool { return c.Confidentiality != "" })
		b.send("worker", phone.Seal(person("Tukijo", "ppks", secret.Code))) // the supervisor has no grant for it
		b.waiting("worker")
		at := "/field/entries/" + b.waiting("supervisor", fieldwork.WriterLeft)[0].ID
		b.wantStatus(http.StatusNotFound, "worker", http.MethodGet, at, nil)
		b.wantStatus(http.StatusNotFound, "worker", http.MethodPost, at+"/file", decision{})
		b.wantStatus(http.StatusNotFound, "worker", http.MethodPost, at+"/discard", nil)
		b.accept("supervisor", fieldwork.WriterLeft)
		b.wantIn(b.part(id, "notes"), "oleh Uji sutini")
		b.wantNoTrace(nil)
		b.wantIn(b.read("head", "/errands?kind=field+entry"), `"/izin"`) // the head is told that a grant is needed
	})
}

func TestNothingBringsAnErasedPersonBack(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		c := b.open("Paimin Wiryo")
		phone := b.TakeAlong("worker", c.ID)
		b.send("supervisor", phone.Seal(visit(c.ID)))
		b.send("supervisor", phone.Seal(person("Paimin Wiryo")))
		b.waiting("worker", fieldwork.OtherSender, fieldwork.OtherSender)
		b.erase(c)
		for _, e := range everyKind(c.ID) {
			phone.Send(e)
		}
		again := person("Paimin Wiryo")
		again.At = daysAgo(1)
		receipt := phone.Send(again)
		b.Must("worker", http.MethodPost, "/field/entries/"+b.waiting("worker", fieldwork.AfterErasure)[0].ID+"/discard", nil, nil)
		phone.Send(about(receipt, visit("")))

		if len(b.Cases())+len(b.status(phone).Keep) > 0 {
			t.Error("the person is on the node, or may stay on the phone")
		}
		b.Stop()
		defer b.Start()
		for _, name := range []table.Name{table.FieldEntries, table.FieldCards, table.Notes, table.Documents} {
			b.Inside(func(tx domain.Tx) error {
				return tx.All(name, func(string, string, func(any) error) (bool, error) {
					t.Errorf("a row is left in %s", name)
					return true, nil
				})
			})
		}
	})
}

func FuzzParseEntry(f *testing.F) {
	id := strings.Repeat("a", 32)
	for _, e := range append(everyKind(domain.CaseID(id)), person("Paimin")) {
		e.ID, e.Pack, e.At, e.Written = id, id, daysAgo(1), daysAgo(1)
		seed, _ := json.Marshal(e)
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, plain []byte) {
		e, err := fieldwork.ParseEntry(plain)
		if err == nil && e.Kind != fieldwork.KindPerson && domain.IsID(string(e.Case)) == domain.IsID(e.Parent) {
			t.Errorf("accepted an entry that is not about exactly one person: %+v", e)
		}
	})
}
