package report_test

import (
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

func TestViolenceCountsHoweverItWasWritten(t *testing.T) {
	w := newWorld(t)
	c := w.serve(w.open("P", "1990", domain.Intake{}))
	write := func(event string) caseload.ReportedIncident {
		i, err := w.cases.ReportIncident(t.Context(), worker, c.ID, caseload.IncidentReport{Event: event, Account: "Di asrama"})
		w.must(err)
		return i
	}
	write("sakit")
	if f := w.get("2026-01").Figure("violence"); !f.Known {
		t.Error("a balai that writes its incidents has not counted violence")
	}
	mistaken := write("kekerasan")
	w.figure("2026-01", "violence", 1)
	_, err := w.cases.Care().Incidents.Add(t.Context(), worker, c.ID, care.Incident{Day: mistaken.Day, Kind: "kekerasan", Account: "Di dapur"})
	w.must(err)
	w.figure("2026-01", "violence", 2)
	_, err = w.cases.AddNote(t.Context(), worker, c.ID, domain.Note{Kind: "incident", Event: "kecelakaan", Text: "Jatuh", Corrects: mistaken.Note})
	w.must(err)
	w.figure("2026-01", "violence", 1)
	w.figure("2026-01", "incidents", 3)
}
