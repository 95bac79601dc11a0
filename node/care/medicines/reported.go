package medicines

import (
	"context"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
)

// A ReportedEntry is something that a partner has reported, as the chart shows it.
type ReportedEntry struct {
	ID care.ID   `json:"id"`
	At time.Time `json:"at" doc:"When it reached the case"`
	care.ReportedFact

	Waits bool `json:"waits,omitempty" doc:"Answer an allergy of unlistedAllergies with setAllergies, and all else with compareReported"`
}

// Reported returns what partners have reported, oldest first, without what would give away a closed group.
func (f File) Reported(now time.Time, closed func(domain.ConfidentialityGroup) bool) (list []ReportedEntry) {
	for _, r := range f.Person.Allergies.Reported() {
		if !r.Data.Tells(closed) {
			list = append(list, ReportedEntry{ID: r.ID, At: r.Written, ReportedFact: r.Data, Waits: f.waits(r, now)})
		}
	}
	return list
}

// ReportWaitsSince returns the time of the oldest report that waits for a nurse, or zero.
func (f File) ReportWaitsSince(now time.Time) time.Time {
	oldest, _ := domain.First(f.Person.Allergies.Reported(), func(r caseload.ReportedRecord) bool { return f.waits(r, now) })
	return oldest.Written
}

// waits reports whether a nurse must still look at a report. A refuted allergy and a stopped medicine wait only if they
// contradict the chart, because a hospital may send a patient's whole history.
func (f File) waits(r caseload.ReportedRecord, now time.Time) bool {
	known, allergy, medicine := f.Person.Allergies, r.Data.Allergy, r.Data.Medicine
	switch {
	case allergy != nil && !allergy.Refuted:
		return known.IsUnconfirmed(r.ID)
	case known.IsCompared(r.ID):
		return false
	case allergy != nil:
		return !known.List.Written.After(r.Written) && known.List.Data.Name(allergy.Substance)
	case medicine != nil && medicine.Stopped:
		substance := care.SubstanceOf(medicine.Name)
		return slices.ContainsFunc(f.Lines(), func(l *medchart.Line) bool {
			isRunning := len(l.Orders(now)) > 0
			return isRunning && !l.Head().Written.After(r.Written) && care.SubstanceOf(l.Head().Data.Name).Overlaps(substance)
		})
	}
	return true
}

// CompareReported records that the caller has compared a report with the chart. It changes no order and no allergy, and
// the report stays readable. An unconfirmed allergy is answered with SetAllergies instead.
//
// The error is NotFound, Forbidden, or Conflict if the case has ended.
func (s Service) CompareReported(ctx context.Context, by domain.Actor, id domain.CaseID, report care.ID) error {
	return s.write(ctx, by, id, scope{what: ofMedicines}, func(c *change) error {
		entry, found := domain.First(c.Reported(c.loader.Now, c.may.Closed), func(e ReportedEntry) bool { return e.ID == report })
		if !found || c.Person.Allergies.IsUnconfirmed(report) {
			return domain.NotFound.Because("there is no such record")
		}
		if !entry.Waits {
			return nil
		}
		row := caseload.NewRecord(c.writer, care.ReportedFact{Compared: []care.ID{report}})
		return caseload.PutRecords(c.writer, care.ReportedFactsTable, row)
	})
}
