package caseparts

import (
	"context"

	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// DayDoubts returns why a day is unlikely in a case.
type DayDoubts func(context.Context, domain.Actor, domain.CaseID, domain.Day) ([]domain.Warning, error)

// AskIfSureOfDay returns a fault at the field "sure" for an unlikely day, until that is ticked.
// All other faults are left to the use case.
func AskIfSureOfDay(v *web.PageRequest, f *ui.Form, doubtsOf DayDoubts) error {
	day := domain.Day(f.Date("day"))
	if !day.Valid() || day == v.Today() || f.Value("sure") != "" {
		return nil
	}
	doubts, err := doubtsOf(v.Ctx, v.By, v.CaseID(), day)
	if len(doubts) == 0 {
		return err
	}
	return domain.JoinFieldErrors(domain.FieldError{Field: "sure", Words: doubts[0].Words})
}
