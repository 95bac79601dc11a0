package caseload_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

func TestTheRegisterListsWhatTheFormWrote(t *testing.T) {
	w := newWard(t, "SRK")
	day := domain.DayOf(w.now().In(wib))
	row := surely(w.Care().Incidents.Add(ctx, w.lead, w.c.ID, care.Incident{Day: day, Kind: "sakit", Account: "Demam"}))
	w.at(w.now().Add(time.Minute))
	i := surely(w.ReportIncident(ctx, w.lead, w.c.ID, caseload.IncidentReport{Event: "kekerasan", Account: "Dipukul", Place: "Asrama", Done: "Dipisahkan"}))
	list := surely(w.Care().Incidents.List(ctx, w.lead, w.c.ID))
	want := care.Incident{Day: day, Kind: "kekerasan", Place: "Asrama", Account: "Dipukul", Done: "Dipisahkan"}
	if len(list) != 2 || list[0].Data != want || list[0].By != w.lead.User || list[1].ID != row.ID {
		t.Fatalf("listed %+v", list)
	}

	surely(w.AddNote(ctx, w.lead, w.c.ID, domain.Note{Kind: "incident", Event: "kecelakaan", Text: "Jatuh", Corrects: i.Note}))
	list = surely(w.Care().Incidents.List(ctx, w.lead, w.c.ID))
	if len(list) != 2 || string(list[0].ID) != i.ID || list[0].Data.Account != "Jatuh" || len(list[0].Data.Check()) > 0 {
		t.Errorf("after a correction %+v", list)
	}

	private := domain.Note{ID: id[domain.NoteID]("a"), Case: w.c.ID, Kind: "incident", Text: "Rahasia", By: w.nurse.User, Confidential: true}
	w.put(table.Notes, w.c.ID, string(private.ID), private)
	w.put(table.Teams, w.c.ID, string(w.other.User), access.TeamMember{User: w.other.User, As: "pengasuh"})
	for want, by := range map[int]domain.Actor{3: w.lead, 2: w.other} {
		if list := surely(w.Care().Incidents.List(ctx, by, w.c.ID)); len(list) != want {
			t.Errorf("%s is listed %+v", by.Name, list)
		}
		if n := surely(w.Frame(ctx, by, w.c.ID)).Counts.Services; n != 3 { // the tab has a line for the hidden one too
			t.Errorf("the tab of %s counts %d", by.Name, n)
		}
	}
}

func TestNothingOfWhatWasDoneIsLost(t *testing.T) {
	longest, told := strings.Repeat("é", domain.MaxText), strings.Repeat("k", domain.MaxValue)
	for _, tt := range [][3]string{
		{"Diobati", "keluarga", "Diobati, keluarga"},
		{"Diobati\nDiantar", "", "Diobati\nDiantar"},
		{"Diobati", told, "Diobati\n" + told},
		{longest, told, longest + "\n" + told},
	} {
		w := newWard(t, "SRK")
		i := surely(w.ReportIncident(ctx, w.nurse, w.c.ID, caseload.IncidentReport{Event: "sakit", Account: longest, Done: tt[0], Told: tt[1]}))
		surely(w.Assistance().AddNote(ctx, w.nurse, w.c.ID, caseload.OwnNote{Kind: "incident", Text: "Demam", Corrects: i.Note}))
		if kept := surely(w.Incidents(ctx, w.lead, w.c.ID))[0].Done; i.Done != tt[2] || kept != tt[2] {
			t.Errorf("of %d bytes %d are saved, and %d outlast a correction", len(tt[2]), len(i.Done), len(kept))
		}
		for _, n := range w.export(t, w.c.ID).Notes {
			ok(t, domain.JoinFieldErrors(n.Check()...)) // as the next balai checks it
		}
		_, err := w.ReportIncident(ctx, w.lead, w.c.ID, caseload.IncidentReport{Event: "sakit", Account: "Demam", Done: longest + "!"})
		kind(t, err, domain.Invalid)
	}
}

func TestADangerOrIncidentThatNobodyHasSeenCallsAgain(t *testing.T) {
	w := newWard(t, "SRK")
	calls := func(by domain.Actor, want bool) {
		t.Helper()
		if got := surely(w.taskIndex.EmergencyWaits(ctx, by)); got != want {
			t.Errorf("%s is called again: %t", by.Name, got)
		}
	}
	calls(w.lead, false)
	i := surely(w.ReportIncident(ctx, w.nurse, w.c.ID, caseload.IncidentReport{Event: "sakit", Account: "Demam"}))
	calls(w.lead, true)
	calls(w.chief, true)
	calls(w.duty, false)
	surely(w.HandleIncident(ctx, w.lead, w.c.ID, i.ID, caseload.IncidentHandling{Done: "Diberi obat"}))
	calls(w.lead, false)

	w.assess("rencana")
	calls(w.chief, true)
	calls(w.duty, true)
	calls(w.other, false)
	ok(t, w.lower(w.chief, danger.Slip))
	calls(w.chief, false)
	calls(w.duty, false)
}

func TestSelfHarmTravelsAsANoteThatEveryReleaseTakes(t *testing.T) {
	w := newWard(t, "SRK")
	i := surely(w.ReportIncident(ctx, w.nurse, w.c.ID, caseload.IncidentReport{Event: "menyakiti diri", Account: "Ingin mati"}))
	if listed := surely(w.Incidents(ctx, w.lead, w.c.ID))[0]; !i.Serious || !listed.Serious || listed.Event != i.Event || i.Event != "menyakiti diri" {
		t.Errorf("reported as %+v, listed as %+v", i, listed)
	}
	if kinds := surely(w.Frame(ctx, w.lead, w.c.ID)).Danger.Kinds(); len(kinds) != 1 || kinds[0] != danger.SuicideThoughts {
		t.Errorf("marked for %v", kinds)
	}
	for _, n := range w.export(t, w.c.ID).Notes {
		ok(t, domain.JoinFieldErrors(n.Check()...))
	}
}
