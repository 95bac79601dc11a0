package careparts

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// FieldAnyway holds what the reader was asked about and has confirmed. Anything else is asked again.
const FieldAnyway = "tetap"

func AskAboutBooked(v *web.PageRequest, f *ui.Form, booked []care.Booking, back string) (asked bool, err error) {
	seen := fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, booked)))
	if len(booked) == 0 || f.Value(FieldAnyway) == seen {
		return false, nil
	}
	again := web.FormTo(f.Action)
	for name, values := range f.Values {
		if !strings.HasPrefix(name, "_") || name == "_versi" {
			again.Values[name] = values
		}
	}
	again.Values.Set(FieldAnyway, seen)
	page := ui.PageProps{Title: v.T("booked.title"), Head: v.N("booked.head", len(booked)), Lead: v.T("booked.lead")}
	return true, v.Show(page, bookedBody(v, again, booked, back))
}

func bookedLine(v *web.PageRequest, b care.Booking) (string, ui.LineProps) {
	line := ui.LineProps{
		Href:     b.Path,
		What:     v.Code("booked.kind", b.Kind),
		When:     i18n.ShortDate(v.Ctx, b.Day.In(v.Zone)),
		WhenNote: strings.Replace(b.Time, ":", ".", 1),
	}
	if b.Name != "" {
		line.Note = b.Number
	}
	return cmp.Or(b.Name, b.Number, v.T("casefile.secret")), line
}

// DoubtsDay returns the fault of an appointment that staff have typed: its time is over, or the balai is
// closed then and the reader has not said that they mean it.
func DoubtsDay(v *web.PageRequest, careService *caseload.Care, f *ui.Form, field string, day domain.Day, clock string) error {
	if !day.Valid() {
		return nil // the use case names that fault
	}
	if day < v.Today() || day == v.Today() && clock != "" && parts.TypedTimeOfDay(clock) < v.Now().In(v.Zone).Format("15:04") {
		return domain.JoinFieldErrors(domain.FieldError{Field: field, Words: "is over already"})
	}
	c, err := careService.Calendar(v.Ctx, v.By)
	if err != nil || c.Works(day) || f.Value(FieldAnyway) == string(day) {
		return err
	}
	f.Values.Set(FieldAsked, string(day))
	return domain.JoinFieldErrors(domain.FieldError{Field: field, Words: "the balai is closed on that day"})
}

// FieldAsked holds what AnywayCheck offers to confirm.
const FieldAsked = "_ditanya"
