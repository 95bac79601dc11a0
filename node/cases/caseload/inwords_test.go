package caseload_test

import (
	"encoding"
	"encoding/json"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
)

// dropped says what becomes of each part of a file that a node of 0.1.0 does not know.
var dropped = map[string]string{
	"documents.lost": "a lost document does not travel; a line of the history does",

	"person.claims.village": "the text of the address has it too",

	"case.formerNumber": "the note of the import has it too",

	"case.alert":     "release 1.0 knows it",
	"notes.corrects": "release 1.0 knows it",

	"case.cleared": "would tell of a secret: the offer says that it is dropped",
	"case.hidden":  "would tell of a secret, and is only in the copy for a balai that has lost its file",
	"claims":       "only in late words, which wait until that node is upgraded",

	"care.provisions.data.continues": "an id; the row that it names travels itself",
	"care.provisions.data.course":    "an id of that balai; item has the name",
	"care.provisions.data.order.id":  "an id of that balai",

	"care.services.data.course": "an id of that balai; activity has the name",
	"care.services.data.why":    "never stored",

	"care.stays.data.familyBeds": "ids of that balai; place names the beds",

	"care.members.id": "about the row", "care.members.case": "about the row", "care.members.by": "about the row",
	"care.members.balai": "about the row", "care.members.written": "about the row",
	"care.members.handoff": "about the row", "care.members.version": "about the row",

	"retractions": "the entries are not in the file, and a line of the history tells of each",

	"succession": "only in a merger, which waits until the successor is upgraded",

	"holds":          "not every reader of the case may read one: the sender's head is asked to phone",
	"steps.transfer": "about earlier transfers, whose own steps travel",

	"care.more": "each record says itself: care.Worded",

	"filled.forms.sections.fields.danger": "each sign that a rule has found says itself: Bundle.WithSigns",
	"filled.forms.scores.danger":          "likewise",

	"filled.forms.goals":                "only proposes: no answer is lost",
	"filled.forms.sections.fields.only": "that node asks everybody: no answer is lost",

	"filled.sheets.signatures.signer":  "that node names the balai, as it always did",
	"filled.sheets.signatures.section": "its key can tell of a secret; that node shows that she has signed",
	"filled.sheets.signatures.version": "of that section",

	"consents.needsGuardian": "never stored",
	"consents.lapses":        "never stored",
	"consents.refused":       "it counts as withdrawn there, and its purpose says that it is a refusal",
	"consents.inError":       "it counts as withdrawn there, and its purpose says that it was entered in error",

	"keepsAlert":      "about the packet, not the person",
	"notes.corrected": "never stored",
	"notes.went":      "never stored",
	"notes.for":       "names an account, which means nothing at another balai",
	"case.died":       "never taken over: a death travels only in succession",
	"case.arrived":    "never sent: the step of the handover has it",
	"case.lapsed":     "never sent",
	"case.unsettled":  "never sent",
	"case.lostGroups": "never sent",
	"case.clock":      "never taken over: each balai opens the case on its own day",

	"documents.awaited":  "an older node gets a document only with its content",
	"documents.sender":   "as documents.awaited",
	"documents.sentWith": "as documents.awaited",
}

// alsoKnownTo10 are further fields that 0.1.0 lacks, and that every supported release keeps.
const alsoKnownTo10 = `
care.members.data.name care.members.data.role care.members.data.sex care.members.data.born care.members.data.persons
care.members.data.need care.members.data.since care.members.data.until care.discharges.data.day care.plans.data.goals.kind
care.plans.data.goals.sessions care.programmes.data.name care.provisions.data.workshop.measured care.provisions.data.workshop.measures
care.provisions.data.workshop.made care.provisions.data.workshop.fitted care.provisions.data.workshop.promised
care.provisions.data.workshop.appointment care.provisions.data.workshop.hour care.provisions.data.workshop.note
care.provisions.data.order.balai care.provisions.data.order.state care.provisions.data.passed care.services.data.item
care.services.data.value care.visits.data.died care.stays.data.away.leftAt care.stays.data.away.backAt care.tasks.data.at
care.tasks.data.place filled.sheets.signatures.typedBy filled.sheets.signatures.role steps.written steps.arrived steps.clock
steps.cancelled`

func TestEveryTravellingFieldIsDecided(t *testing.T) {
	kept, err := os.ReadFile("../../../testdata/golden/releases/df4a718.fields")
	ok(t, err)
	dropped := maps.Clone(dropped)
	for path := range strings.FieldsSeq(alsoKnownTo10) {
		dropped[path] = "release 1.0 knows it"
	}
	known, unused := strings.Fields(string(kept)), maps.Clone(dropped)
	for _, path := range append(fieldsOf(reflect.TypeFor[caseload.Bundle](), "file", nil), fieldsOf(reflect.TypeFor[caseload.Addenda](), "addenda", nil)...) {
		decided := slices.Contains(known, path) || strings.Contains(path, ".ends.") // who entered an end; the end itself is in the data
		_, field, _ := strings.Cut(path, ".")
		for part := range dropped {
			if !slices.Contains(known, path) && strings.HasPrefix(field+".", part+".") {
				decided = true
				delete(unused, part)
			}
		}
		if !decided {
			t.Errorf("an older node drops %s: see that nothing is lost silently, and say how in the list above", path)
		}
	}
	if len(unused) > 0 {
		t.Errorf("no such new fields: %v", unused)
	}
}

// fieldsOf lists the paths of all values in the JSON of a type.
func fieldsOf(t reflect.Type, path string, within []reflect.Type) (all []string) {
	switch kind := t.Kind(); {
	case t.Implements(reflect.TypeFor[encoding.TextMarshaler]()):
	case kind == reflect.Pointer, kind == reflect.Slice, kind == reflect.Map, kind == reflect.Array:
		return fieldsOf(t.Elem(), path, within)
	case slices.Contains(within, t): // the fields of a form have fields
		return nil
	case kind == reflect.Struct:
		for f := range t.Fields() {
			switch name, _, _ := strings.Cut(f.Tag.Get("json"), ","); {
			case f.Anonymous && name == "":
				all = append(all, fieldsOf(f.Type, path, append(within, t))...)
			case name == "" && f.IsExported():
				all = append(all, fieldsOf(f.Type, path+"."+f.Name, append(within, t))...)
			case name != "-" && f.IsExported():
				all = append(all, fieldsOf(f.Type, path+"."+name, append(within, t))...)
			}
		}
		return all
	}
	return []string{path}
}

func TestAnAlertTravelsAndSurvivesAnOlderProgram(t *testing.T) {
	for _, want := range []string{"Kejang bila demam", "Alergi penisilin", ""} {
		mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
		c := opened(t, mgl, named("Rizal"))
		_, err := mgl.Edit(ctx, worker, c.ID, c.Version, domain.Patch{Alert: new("Kejang bila demam")})
		ok(t, err)
		b := offered(t, mgl, c.ID, h1, "SRK").InWords()
		b.Case.Alert, b.KeepsAlert = "", false
		there := srk.apply(t, srk.adopt(b, srk.arrival(t, mgl, b, h1)))
		if there.Alert != "Kejang bila demam" || there.Outline().Alert != "" {
			t.Fatalf("arrived with %q, in outline %q", there.Alert, there.Outline().Alert)
		}
		srk.apply(t, srk.takeOver(there.ID, h1, 2))
		mgl.apply(t, mgl.handOver(c.ID, h1, "SRK", 2))
		srk.at(srk.now().Add(time.Hour))
		_, err = srk.Edit(ctx, worker, there.ID, srk.export(t, there.ID).Case.Version, domain.Patch{Alert: &want})
		ok(t, err)
		b = offered(t, srk, there.ID, h2, "MGL").InWords()
		b.Case.Alert, b.KeepsAlert = "", false
		if back := mgl.apply(t, mgl.adopt(b, mgl.arrival(t, srk, b, h2))); back.Alert != want {
			t.Errorf("came back with %q, want %q", back.Alert, want)
		}
	}
}

// The case arrived while its balai ran 0.1.0, which kept the line and not the field.
func TestAnAlertOutlivesAnUpgrade(t *testing.T) {
	const allergy = "Alergi penisilin"
	mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
	c := opened(t, mgl, named("Rizal"))
	b := offered(t, mgl, c.ID, h1, "SRK")
	b.Case.Alert = allergy
	b.Steps = append(b.Steps, lineOfOlderRelease(b, "Harus segera diketahui: "+allergy))
	there := srk.apply(t, srk.adopt(b, srk.arrival(t, mgl, b, h1)))
	there = srk.apply(t, srk.takeOver(there.ID, h1, 2))
	there.Alert = ""
	ok(t, srk.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Cases, string(there.ID), string(there.ID), there) }))
	if got := srk.export(t, there.ID).InWords().Case.Alert; got != allergy {
		t.Errorf("it travels on with %q", got)
	}
	ok(t, srk.TakeAlertsFromWords(ctx))
	if got := srk.export(t, there.ID).Case.Alert; got != allergy {
		t.Errorf("after the upgrade it has %q", got)
	}
}

// Another balai may send any words. What is read of them fits the field, and a second look adds nothing.
func FuzzInWords(f *testing.F) {
	f.Add("Harus segera diketahui: - keliru", "[Ralat: menggantikan catatan x, "+strings.Repeat("0", 32)+"]\n10 mg")
	f.Fuzz(func(t *testing.T, line, text string) {
		b := caseload.Bundle{
			Steps: []domain.HistoryEntry{{What: domain.WasEdited, Words: line}},
			Care:  care.Care{More: map[table.Name]json.RawMessage{loans: surely(json.Marshal(rowsOf(loan{Book: text})))}},
			Notes: []domain.Note{{Text: text, Corrects: domain.NoteID(strings.Repeat("1", 32))}},
		}.InWords()
		if again := b.InWords(); len([]rune(b.Case.Alert)) > domain.MaxValue || !reflect.DeepEqual(again, b) {
			t.Errorf("%+v became %+v", b, again)
		}
		for _, s := range b.Steps[1:] {
			var faults domain.Checker
			if faults.Text("words", s.Words, domain.MaxText); len(faults) > 0 && !strings.HasPrefix(s.Words, "Harus") {
				t.Errorf("%q: %v", s.Words, faults)
			}
		}
	})
}

func TestTheLineThatAnOlderReleasePutsIntoACorrectionIsNotStored(t *testing.T) {
	mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
	c := opened(t, mgl, named("Rizal"))
	old := surely(mgl.AddNote(ctx, worker, c.ID, domain.Note{Kind: "progress", Text: "100 mg"}))
	surely(mgl.AddNote(ctx, worker, c.ID, domain.Note{Kind: "progress", Text: "10 mg", Corrects: old.ID}))
	b := offered(t, mgl, c.ID, h1, "SRK").InWords()
	isCorrection := func(n domain.Note) bool { return n.Corrects == old.ID }
	sent := &b.Notes[slices.IndexFunc(b.Notes, isCorrection)]
	equal(t, sent.Text, "10 mg")
	sent.Text = "[Ralat: menggantikan catatan sebelumnya, " + string(old.ID) + "]\n10 mg"
	there := srk.apply(t, srk.adopt(b, srk.arrival(t, mgl, b, h1)))
	notes := srk.export(t, there.ID).Notes
	equal(t, notes[slices.IndexFunc(notes, isCorrection)].Text, "10 mg")
}
