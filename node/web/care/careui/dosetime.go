package careui

import (
	"strings"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/web/ui"
)

// The form of a dose says when it was given by one day and one time. A hidden field has what the page proposed for them,
// because a time that is left as proposed is more exact, or less so, than its minute.
const (
	fieldProposed = "usul"

	proposedNow   = "now"
	proposedDue   = "due"
	proposedSaved = "saved"

	// stillNow is how long a form may stay open while its proposed time means the moment of saving.
	stillNow = 10 * time.Minute
)

// proposeGivenAt proposes nothing for a dose that may as well have been given at its time as be given now.
func proposeGivenAt(s care.Slot, now time.Time) (kind string, at time.Time) {
	last, _ := s.Settled()
	isCurrent := s.Offered || s.Time == "" || s.State == care.DoseDue
	switch {
	case last.Outcome == care.DoseTaken && last.GivenAt.IsZero():
		return proposedSaved, medchart.EstimatedTime(s.At, last.At)
	case last.Outcome == care.DoseTaken:
		return proposedSaved, last.GivenAt
	case isCurrent || s.Rare || s.At.After(now):
		return proposedNow, now
	case s.At.Before(now.Add(-medchart.RecentSpan)):
		return proposedDue, s.At
	}
	return "", s.At
}

func (v *pageRequest) prefillGivenAt(f *ui.Form, s care.Slot) {
	if f.Values.Has("givenAt") {
		return
	}
	kind, at := proposeGivenAt(s, v.Now())
	at = at.In(v.Zone)
	f.SetDate("givenOn", at.Format(time.DateOnly))
	if kind != "" {
		f.Set("givenAt", at.Format("15.04"))
		f.Set(fieldProposed, kind+" "+at.Truncate(time.Minute).Format(time.RFC3339))
	}
}

// untouchedProposal returns the kind of the proposal if the form still has its time, or else "".
func untouchedProposal(f *ui.Form, typed time.Time) string {
	kind, text, _ := strings.Cut(f.Value(fieldProposed), " ")
	if at, err := time.Parse(time.RFC3339, text); err != nil || !at.Equal(typed) {
		return ""
	}
	return kind
}

func (v *pageRequest) readGivenAt(f *ui.Form, in *medicines.NewDose) error {
	if in.Outcome != care.DoseTaken && v.isPastDue(f) {
		return nil
	}
	typed, err := v.readInstant(f, f.Date("givenOn"), "givenAt")
	if err != nil {
		return err
	}
	switch kind := untouchedProposal(f, typed); {
	case typed.IsZero():
		return domain.JoinFieldErrors(domain.FieldError{Field: "givenAt", Words: "is missing"})
	case kind == proposedSaved:
	case kind == proposedDue:
		in.AtDueTime = true
	case kind == proposedNow && domain.Since(v.Now(), typed) < stillNow:
		in.GivenAt = v.Now()
	default:
		in.GivenAt = typed
	}
	return nil
}

// isPastDue reports whether the form is about a dose whose time has come. Only such a dose needs no time of its own.
func (v *pageRequest) isPastDue(f *ui.Form) bool {
	due, err := v.readInstant(f, f.Value("day"), "time")
	return err == nil && !due.IsZero() && !due.After(v.Now())
}
