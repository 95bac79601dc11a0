package features_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/care/fieldwork"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/tests/nodetest"
)

const (
	markedName  = "Zuleha Qorina"
	markedNIK   = "3323014101800001"
	markedVisit = "QXVISITQX"
)

var hiv = []domain.ConfidentialityGroup{domain.SecretHIV}

func (b fieldBalai) hireGranted() {
	id := b.Hire("granted", domain.Supervisor, "read", "write")
	grant := object{"user": id, "group": domain.SecretHIV, "until": time.Now().AddDate(0, 1, 0), "why": "mendampingi kasus"}
	b.Must("head", http.MethodPost, "/grants", grant, nil)
}

func (b fieldBalai) openMarked(more object) domain.Case {
	c := b.Open(markedName, more)
	b.Claim(c.ID, domain.DetailNIK, markedNIK, domain.Stated, "")
	return c
}

// meet hands in an urgent registration, which gives supervisors a task at once, and a visit.
func meet(send func(fieldEntry) fieldwork.FieldReceipt) fieldwork.FieldReceipt {
	receipt := send(person(markedName, "nik", markedNIK, "urgency", "24h", "cluster", "anak", "age", "9"))
	send(about(receipt, fieldEntry{Kind: fieldwork.KindVisit, Values: values("text", markedVisit)}))
	return receipt
}

// viaColleague makes every entry wait.
func (b fieldBalai) viaColleague(phone *nodetest.Phone) func(fieldEntry) fieldwork.FieldReceipt {
	return func(e fieldEntry) fieldwork.FieldReceipt { return b.send("supervisor", phone.Seal(e)) }
}

// wantNoTrace looks for the entries in all that the supervisor, who has no grant, can ask for.
func (b fieldBalai) wantNoTrace(entries []fieldwork.WaitingEntry) {
	b.t.Helper()
	seen := b.read("supervisor", "/field/entries") + b.read("supervisor", "/day") + b.read("supervisor", "/errands")
	if !strings.Contains(b.read("supervisor", "/field/packs/"+strings.Repeat("a", 32)), `"waiting":0`) {
		b.t.Error("the supervisor's phone counts the entries")
	}
	for _, marker := range []string{markedName, markedNIK, markedVisit, "field danger", "field entry"} {
		if strings.Contains(seen, marker) {
			b.t.Errorf("the supervisor reads %q in %.1500s", marker, seen)
		}
	}
	for _, w := range entries {
		at := "/field/entries/" + w.ID
		b.wantStatus(http.StatusNotFound, "supervisor", http.MethodGet, at, nil)
		b.wantStatus(http.StatusNotFound, "supervisor", http.MethodPost, at+"/file", decision{Accept: w.Reason})
		b.wantStatus(http.StatusNotFound, "supervisor", http.MethodPost, at+"/discard", nil)
	}
}

func (b fieldBalai) wantOnlyConfidentialCases(n int) {
	b.t.Helper()
	b.cluster.WaitFor("the cases", func() bool { return strings.Count(b.read("granted", "/cases"), `"number"`) == n })
	if seen := b.read("head", "/cases") + b.read("supervisor", "/cases"); strings.Contains(seen, `"number"`) {
		b.t.Errorf("a case is open without a grant: %s", seen)
	}
	b.GrantAllToHead()
}

func TestEntriesTakeTheProtectionOfAMatchingCase(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		b.hireGranted()
		known := b.openMarked(nil)
		meet(b.TakeAlong("worker").Send)
		b.waiting("supervisor", fieldwork.Duplicate, fieldwork.PersonWaits)
		b.wantIn(b.read("supervisor", "/errands"), "field danger")
		if strings.Contains(b.read("head", "/errands"), "field danger") {
			t.Error("the head has a task, though no grant is needed")
		}

		var now struct{ Case domain.Case }
		b.Must("worker", http.MethodGet, "/cases/"+string(known.ID), nil, &now)
		b.Edit(now.Case, domain.Patch{Confidentiality: &hiv})
		entries := b.waiting("worker", fieldwork.Duplicate, fieldwork.PersonWaits)
		b.wantNoTrace(entries)
		tasks := b.read("head", "/errands?kind=field+danger")
		if !strings.Contains(tasks, `"/izin"`) || strings.Contains(tasks, entries[0].ID) {
			t.Errorf("the head must only learn that a grant is needed: %s", tasks)
		}

		b.wantIn(b.read("granted", "/errands"), entries[0].ID)
		b.wantIn(b.read("granted", "/field/entries/"+entries[0].ID), known.Number)
		b.decide("granted", entries[0], decision{Case: known.ID}, true)
		b.waiting("worker")
		b.wantOnlyConfidentialCases(1)
		b.wantIn(b.part(known.ID, "notes"), markedVisit)
	})
}

func TestANewEpisodeIsAsConfidentialAsTheKnownCase(t *testing.T) {
	atFieldBalai(t, func(_ *testing.T, b fieldBalai) {
		b.hireGranted()
		known := b.Open(markedName, object{"secrecy": hiv})
		b.Must("worker", http.MethodPost, "/cases/"+string(known.ID)+"/settle", nodetest.At{Version: known.Version, Body: object{
			"given": "Informasi", "destination": "Pulang",
		}}, nil)
		meet(b.TakeAlong("worker").Send)
		b.decide("worker", b.WaitingEntries("worker")[0], decision{Case: known.ID}, true)
		b.wantOnlyConfidentialCases(2)
	})
}

func TestEntriesAboutOnePersonShareTheStrictestProtection(t *testing.T) {
	atFieldBalai(t, func(_ *testing.T, b fieldBalai) {
		b.hireGranted()
		phone := b.TakeAlong("worker")
		withWrongClock := func(e fieldEntry) fieldwork.FieldReceipt {
			sealed := phone.Seal(e)
			sealed.Clock = daysAgo(400)
			return b.send("worker", sealed)
		}
		assessment := fieldEntry{Kind: fieldwork.KindForm, Form: "F3/1", Answers: map[string]forms.Values{"anak": values("ampk", "07")}}
		withWrongClock(about(meet(withWrongClock), assessment))
		entries := b.waiting("worker", fieldwork.WrongClock, fieldwork.PersonWaits, fieldwork.PersonWaits)
		b.wantNoTrace(entries)

		b.decide("granted", entries[0], decision{Accept: fieldwork.WrongClock}, true)
		rest := b.waiting("granted", fieldwork.WrongClock, fieldwork.WrongClock)
		b.wantNoTrace(rest)
		for _, w := range rest {
			b.decide("granted", w, decision{Accept: fieldwork.WrongClock}, true)
		}
		b.wantOnlyConfidentialCases(1)
	})
}

func TestEntriesForAnOrdinaryCaseShareTheirProtection(t *testing.T) {
	atFieldBalai(t, func(_ *testing.T, b fieldBalai) {
		id := b.Open("Paimin", object{"cluster": "anak"}).ID
		send := b.viaColleague(b.TakeAlong("worker", id))
		send(fieldEntry{Kind: fieldwork.KindVisit, Case: id, Values: values("text", markedVisit)})
		send(rapid(id, "ancaman", "yes"))
		b.wantIn(b.read("supervisor", "/errands"), "field danger")
		send(fieldEntry{Kind: fieldwork.KindForm, Case: id, Form: "F3/1", Answers: map[string]forms.Values{"anak": values("ampk", "07")}})
		b.wantNoTrace(b.waiting("worker", fieldwork.OtherSender, fieldwork.OtherSender, fieldwork.OtherSender))
	})
}

func TestAWriterLearnsOfNoHiddenMatch(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		b.hireGranted()
		b.openMarked(object{"secrecy": hiv})
		b.Hire("sutini", domain.Worker, "read", "write")
		meet(b.viaColleague(b.TakeAlong("sutini")))
		w := b.waiting("sutini", fieldwork.OtherSender, fieldwork.PersonWaits)[0]
		view := func() string { return b.read("sutini", "/field/entries") + b.read("sutini", "/field/entries/"+w.ID) }
		before := view()

		b.decide("granted", w, decision{Accept: fieldwork.OtherSender}, false)
		b.waiting("granted", fieldwork.Duplicate, fieldwork.PersonWaits)
		if after := view(); after != before {
			t.Errorf("the writer saw\n%s\nand now sees\n%s", before, after)
		}
		b.GrantAllToHead()
	})
}
