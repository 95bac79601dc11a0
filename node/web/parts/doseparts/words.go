// Package doseparts has what a dormitory's medicine round and the pages of a case both show of a medicine chart.
package doseparts

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// FieldHouse is the house whose round a page leads back to.
const FieldHouse = "wisma"

// A Chart shows the medicines of one person to one reader.
type Chart struct {
	V            *web.PageRequest
	Path         string // of the person's list of medicines
	Person       string // for screen readers, on a page with many people
	House        care.ID
	Gives, Keeps bool
	SetAside     bool // care from before a restore waits to be entered again
}

// Link leads to a page below the list. pairs are names and values of its query.
func (c Chart) Link(page string, pairs ...string) string {
	query := url.Values{}
	for pair := range slices.Chunk(append(pairs, FieldHouse, string(c.House)), 2) {
		if pair[1] != "" {
			query.Set(pair[0], pair[1])
		}
	}
	return paths.WithQuery(c.Path+page, query)
}

// DoseLink leads to the form of one dose.
func (c Chart) DoseLink(s care.Slot) string {
	extra := ""
	if s.Extra {
		extra = "1"
	}
	return c.Link("/"+string(s.Medicine)+"/dosis", "hari", string(s.Day), "jam", s.Time, "lain", extra)
}

// Tap records a dose with one press. The node refuses it unless the dose is still offered.
func (c Chart) Tap(s care.Slot, step uint64, outcome, label string) ui.Act {
	if s.VariableAmount && outcome == care.DoseTaken {
		return ui.GoTo(c.DoseLink(s), c.V.T("dose.amount.enter"))
	}
	return ui.PostTo(c.Path+"/"+string(s.Medicine)+"/dosis", label,
		"day", string(s.Day), "time", s.Time, "outcome", outcome, "step", strconv.FormatUint(step, 10), FieldHouse, string(c.House))
}

func (c Chart) act(allowed bool, act ui.Act, about string) ui.Act {
	if !allowed {
		return ui.Act{}
	}
	return act.About(format.JoinNonEmpty(c.Person, about))
}

// Author is who wrote an entry.
func (c Chart) Author(d care.WrittenDose) string {
	return c.V.OrSomebody(c.V.Author(d.By, d.Balai, d.At))
}

// Entry says who wrote an entry, and when the dose was given if that is known.
func (c Chart) Entry(d care.WrittenDose) string {
	who := format.JoinNonEmpty(c.Author(d), i18n.Stored(c.V.Ctx, d.Giver))
	if d.Outcome != care.DoseTaken || d.Estimated || d.GivenAt.IsZero() {
		return c.V.T("dose.written", "who", who, "when", c.V.DayAndTime(d.At))
	}
	return format.JoinNonEmpty(who, c.V.DayAndTime(d.GivenAt))
}

// Last is rule 2 in words. It names the medicine of the last dose if that was another one.
func (c Chart) Last(last care.LastDose, name string) string {
	v, text := c.V, ""
	switch d := last.Given; {
	case d == nil && c.SetAside:
		text = v.T("missing.dose")
	case d == nil:
		text = v.T("dose.last.none")
	case d.Estimated:
		text = v.T("dose.last.untimed", "time", strings.Replace(d.Time, ":", ".", 1), "day", v.BriefDay(v.DayOf(d.GivenAt)))
	default:
		text = v.T("dose.last", "when", v.DayAndTime(d.GivenAt))
	}
	if d := last.Given; d != nil && !strings.HasPrefix(d.What, name+", ") {
		text += " (" + d.What + ")"
	}
	if last.Own != nil {
		text = i18n.Dotted(text, v.T("dose.last.own", "when", v.DayAndTime(last.Own.GivenAt)))
	}
	if last.Uncertain.IsZero() {
		return text
	}
	return i18n.Dotted(text, v.T("dose.last.uncertain", "when", v.DayAndTime(last.Uncertain)))
}

// SetAsideWarning is "" unless the chart may lack care from before a restore.
func (c Chart) SetAsideWarning() string { return c.V.WordsIf(c.SetAside, "missing.care") }

// LastAndNext is for a medicine of which nothing is due now.
func (c Chart) LastAndNext(line medchart.LineStatus) string {
	last := c.Last(line.Last, line.Orders[0].Name)
	if line.Next == nil {
		return last
	}
	return i18n.Dotted(last, c.V.T("medicine.next", "when", c.V.DayAndTime(line.Next.At)))
}

// Holds says why a dose is or was not offered.
func (c Chart) Holds(holds []care.DoseHold) string {
	return i18n.Sentences(sliceutil.Map(holds, func(h care.DoseHold) string { return c.V.Code("dose.hold", string(h)) })...)
}

// Why is Holds with the time at which the limits allow the dose. It leaves out what a heading has said.
func (c Chart) Why(s care.Slot, said ...care.DoseHold) string {
	text := c.Holds(sliceutil.Filter(s.Holds, func(h care.DoseHold) bool { return !slices.Contains(said, h) }))
	if s.NotBefore.IsZero() {
		return text
	}
	return i18n.Sentences(text, c.V.T("dose.notbefore", "when", c.V.DayAndTime(s.NotBefore)))
}

// onlyAwaitsSheet reports whether the comparison with the travel sheet can lift all that holds a line.
func onlyAwaitsSheet(s medchart.Status, line medchart.LineStatus) bool {
	return s.Sheet == medchart.SheetAwaited && slices.Equal(line.Holds, []care.DoseHold{care.HoldUnreconciled})
}

// Despite returns what medicines.NewDose needs to accept the ticked holds, and those that need no confirming.
func Despite(f *ui.Form, field string) string {
	accepted := append(ui.Chosen[care.DoseHold](f, field), care.HoldLate, care.HoldUnscheduled, care.HoldAnswered)
	return strings.Join(domain.StringsOf(accepted...), " ")
}

// IsDangerous reports whether any of the holds deserves the colour of a warning.
func IsDangerous(holds []care.DoseHold) bool {
	return slices.ContainsFunc(holds, care.DoseHold.IsDangerous)
}

func boxKind(isWarning bool) string {
	if isWarning {
		return ui.Bad
	}
	return ui.Plain
}

// GiveLabel is the text on the button of one dose. It is usual unless the dose is offered after its time.
func (c Chart) GiveLabel(s care.Slot, usual string) string {
	if s.State == care.DoseLate {
		return c.V.T("dose.give.late")
	}
	return cmp.Or(usual, c.V.T("dose.give"))
}

// IsLate reports whether an open dose needs a decision, and not only patience.
func IsLate(s care.Slot) bool { return s.Open && s.State != care.DoseDue }

// Heading returns the kind and the title of the box for doses of one time that are not offered.
func (c Chart) Heading(doses ...care.Slot) (kind, title string) {
	first := doses[0]
	kind = boxKind(slices.ContainsFunc(doses, func(s care.Slot) bool { return IsLate(s) && (s.Rare || IsDangerous(s.Holds)) }))
	switch {
	case !IsLate(first):
		return kind, c.V.T("dose.notyet")
	case first.State == care.DoseLate:
		return kind, c.V.T("dose.late", "when", c.V.DayAndTime(first.At))
	}
	return kind, c.V.T("dose.undecided", "when", c.V.DayAndTime(first.At))
}

// Limits says what an order has beside its times.
func Limits(v *web.PageRequest, p care.Prescription) string {
	gap, most := "", ""
	if p.MinGap%60 != 0 {
		gap = v.T("medicine.gap.minutes", "n", p.MinGap)
	} else if p.MinGap > 0 {
		gap = v.T("medicine.gap.hours", "n", p.MinGap/60)
	}
	if p.MaxPer24h > 0 {
		most = v.T("medicine.most", "n", p.MaxPer24h)
	}
	return format.JoinNonEmpty(v.TOf("medicine.for", "what", p.AsNeededFor), gap, most,
		v.WordsIf(p.TimeCritical, "medicine.critical"), v.TOf("medicine.givenby", "who", p.Giver))
}

// AllergyWords never says that there are none unless that is known.
func AllergyWords(v *web.PageRequest, a *care.Allergies) string {
	switch {
	case a == nil:
		return v.T("medicine.allergy.unknown")
	case a.To == "":
		return v.T("medicine.allergy.none")
	}
	return v.T("medicine.allergy.to", "what", a.To)
}

// RecordedAllergies is AllergyWords for a record, which may be nil.
func RecordedAllergies(v *web.PageRequest, r *care.Record[care.Allergies]) string {
	if r == nil {
		return AllergyWords(v, nil)
	}
	return AllergyWords(v, &r.Data)
}
