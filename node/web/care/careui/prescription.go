package careui

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// usualTimes are the rounds of most houses.
var usualTimes = []string{"07:00", "12:00", "19:00"}

// asNeeded stands among the times for none.
const asNeeded = "perlu"

func (v *pageRequest) timeOptions() (options []ui.Option) {
	for _, t := range usualTimes {
		label := format.JoinNonEmpty(v.T("dose.part."+dayParts[partOfDay(t)].name), spokenTime(t))
		options = append(options, ui.Option{Value: t, Label: label})
	}
	return append(options, ui.Option{Value: asNeeded, Label: v.T("medicine.asneeded.option")})
}

// readInstant joins a day with the time of day in a field. It is zero if that field is empty.
func (v *pageRequest) readInstant(f *ui.Form, day, field string) (time.Time, error) {
	if f.Trim(field) == "" {
		return time.Time{}, nil
	}
	at, err := time.ParseInLocation("2006-01-02 15:04", day+" "+parts.TypedTimeOfDay(f.Trim(field)), v.Zone)
	if err != nil {
		return at, domain.JoinFieldErrors(domain.FieldError{Field: field, Words: "needs a day, and a time of day such as 09:30"})
	}
	return at, nil
}

// readPrescription refuses a form without a word about times: a medicine for which nothing is ever due must be meant.
func (v *pageRequest) readPrescription(f *ui.Form) (in medicines.NewPrescription, err error) {
	in.Prescription = care.Prescription{
		Name: f.Trim("name"), Dose: f.Trim("dose"), Prescriber: f.Trim("prescriber"),
		Confidentiality: domain.ConfidentialityGroup(f.Value("secrecy")),
		From:            domain.Day(f.Date("from")), Until: domain.Day(f.Date("until")), Weekdays: ui.Chosen[string](f, "weekdays"),
	}
	in.Complete, in.DespiteAllergy = f.Values.Has("minGap"), f.Value("despiteAllergy") != ""
	in.AllergiesCompared = new(f.Value("allergiesCompared") != "")
	in.Times = slices.DeleteFunc(ui.Chosen[string](f, "times"), func(t string) bool { return t == asNeeded })
	for _, typed := range strings.FieldsFunc(f.Value("other"), func(r rune) bool { return r == ',' || r == ';' || r == ' ' }) {
		in.Times = append(in.Times, parts.TypedTimeOfDay(typed))
	}
	if err := readInterval(f, &in.Prescription); err != nil {
		return in, err
	}
	if err := readLimits(f, &in.Prescription); err != nil {
		return in, err
	}
	if f.Has("times", asNeeded) == (len(in.Times) > 0) {
		checked := in.Prescription
		checked.From = cmp.Or(checked.From, checked.Until, "2000-01-01") // the use case takes today
		return in, domain.JoinFieldErrors(
			append(checked.Check(), domain.FieldError{Field: "times", Words: "choose times, or else when needed"})...,
		)
	}
	in.EndsAt, err = v.readInstant(f, string(in.Until), "endsAt")
	return in, err
}

func readLimits(f *ui.Form, p *care.Prescription) error {
	p.AsNeededFor, p.Giver = f.Trim("asNeededFor"), f.Trim("giver")
	p.TimeCritical, p.VariableAmount = f.Value("timeCritical") != "", f.Value("variableAmount") != ""
	var faults domain.Checker
	hours, err := strconv.ParseFloat(strings.Replace(cmp.Or(f.Trim("minGap"), "0"), ",", ".", 1), 64)
	if err != nil || !(hours >= 0 && hours*60 <= care.MaxMinGap) {
		faults.Addf("minGap", "must be a number of hours, such as 6 or 1,5")
	}
	p.MinGap = int(math.Round(hours * 60))
	p.MaxPer24h, err = strconv.Atoi(cmp.Or(f.Trim("maxPer24h"), "0"))
	if err != nil {
		faults.Addf("maxPer24h", "must be 1 or more")
	}
	return domain.JoinFieldErrors(faults...)
}

// fillPrescription keeps a first day in the past only if an interval counts from it.
func (v *pageRequest) fillPrescription(f *ui.Form, m care.Medicine) {
	ui.Fill(f, m.Prescription, "name", "dose", "prescriber", "secrecy", "asNeededFor", "giver", "timeCritical", "variableAmount")
	fillInterval(f, m.Prescription)
	if !m.HasInterval() {
		m.From = max(m.From, v.Today())
	}
	f.SetDate("from", string(m.From))
	f.SetDate("until", string(m.Until))
	if !m.EndsAt.IsZero() && v.DayOf(m.EndsAt) == m.Until {
		f.Set("endsAt", v.HourAndMinute(m.EndsAt))
	}
	f.Values["times"], f.Values["weekdays"] = slices.Clone(m.Times), slices.Clone(m.Weekdays)
	if len(m.Times) == 0 {
		f.Set("times", asNeeded)
	}
	f.Set("other", spokenTimes(slices.DeleteFunc(slices.Clone(m.Times), func(t string) bool { return slices.Contains(usualTimes, t) })))
	if m.MinGap > 0 {
		f.Set("minGap", strconv.FormatFloat(math.Round(float64(m.MinGap)/0.6)/100, 'f', -1, 64))
	}
	if m.MaxPer24h > 0 {
		f.Set("maxPer24h", strconv.Itoa(m.MaxPer24h))
	}
}

// Fields of the preview.
const (
	fieldFirst     = "startsAt"
	fieldPreviewed = "dilihat"
)

func firstDoseValue(c medchart.FirstDose) string { return c.At.Format("20060102T1504") }

func linesOf(orders []care.Medicine) []care.ID {
	return sliceutil.Map(orders, func(m care.Medicine) care.ID { return m.Line })
}

// previewOrder starts the order with the first dose that the form has chosen, or else with the one that the chart proposes.
func (v *pageRequest) previewOrder(f *ui.Form, line care.ID, in *medicines.NewPrescription) (medchart.Preview, error) {
	p, err := v.medicines().Preview(v.Ctx, v.By, v.CaseID(), line, *in)
	if err != nil || len(p.Choices) == 0 {
		return p, err
	}
	i := slices.IndexFunc(p.Choices, func(c medchart.FirstDose) bool { return firstDoseValue(c) == f.Value(fieldFirst) })
	if i < 0 {
		i = max(0, slices.IndexFunc(p.Choices, func(c medchart.FirstDose) bool { return !c.At.Before(p.Order.StartsAt) }))
	}
	f.Values.Set(fieldFirst, firstDoseValue(p.Choices[i]))
	in.StartsAt = p.Choices[i].StartsAt
	chosen, err := v.medicines().Preview(v.Ctx, v.By, v.CaseID(), line, *in)
	chosen.Choices = p.Choices
	return chosen, err
}

// previewed identifies what the author has been shown.
func previewed(order care.Prescription, first string, p medchart.Preview) string {
	order.StartsAt = time.Time{} // it may be the present moment
	next := sliceutil.Map(p.Next, func(s care.Slot) time.Time { return s.At })
	text, _ := json.Marshal([]any{order, first, next, p.Last.Given, p.Related, p.Dropped}) // they are all sent as JSON elsewhere
	return fmt.Sprintf("%.8x", sha256.Sum256(text))
}

// saveOrder saves only what its author has seen the doses of. Otherwise it returns the preview to show.
func (v *pageRequest) saveOrder(f *ui.Form, line care.ID) (*medchart.Preview, error) {
	in, err := v.readPrescription(f)
	if err != nil {
		return nil, err
	}
	p, err := v.previewOrder(f, line, &in)
	if err != nil {
		return nil, err
	}
	if shown := previewed(in.Prescription, f.Value(fieldFirst), p); shown != f.Value(fieldPreviewed) {
		f.Values.Set(fieldPreviewed, shown)
		return &p, nil
	}
	if len(p.Others) > 0 && f.Value("alongside") == "" {
		return &p, errOtherLine
	}
	in.Alongside, in.Basis = linesOf(p.Others), f.Value("basis")
	if _, err := v.medicines().Change(v.Ctx, v.By, v.CaseID(), line, v.Version(), in); err != nil {
		return &p, err
	}
	return nil, nil
}

var errOtherLine = domain.JoinFieldErrors(
	domain.FieldError{Field: "alongside", Words: "confirm that both are meant, or stop one of them first"},
)

func (v *pageRequest) showPreview(f *ui.Form, p medchart.Preview) error {
	m, err := v.readMedicines("")
	if err != nil {
		return err
	}
	save := v.T("medicine.change.save")
	if v.Part("row") == "" {
		save = v.T("medicine.add.save")
	}
	props := ui.PageProps{Title: v.T("medicine.preview.title"), Form: f}
	return v.showOwn(http.StatusOK, props, previewBody(v, f, m, p, save))
}

// previewedDoses adds the first new dose if it lies further ahead than the next three.
func previewedDoses(p medchart.Preview) []care.Slot {
	if n := len(p.Next); n > 0 && p.First != nil && p.First.At.After(p.Next[n-1].At) {
		return append(slices.Clone(p.Next), *p.First)
	}
	return p.Next
}

// previewStop returns the arguments of ui.Stop.
func (v *pageRequest) previewStop(m medicineDay, p medchart.Preview, s care.Slot) (_ ui.Progress, title, note string) {
	progress, note := ui.Later, v.T("medicine.preview.new")
	if p.First == nil || s.At.Before(p.First.At) {
		note = v.T("medicine.preview.old")
	} else if s.At.Equal(p.First.At) {
		progress, note = ui.Now, v.T("medicine.preview.begins")
	}
	if s.State == care.DoseAway {
		note = i18n.Sentences(note, m.show.Holds([]care.DoseHold{care.HoldAway}))
	} else if s.NotBefore.After(s.At) {
		note = i18n.Sentences(note, m.show.Why(s, care.HoldEarly, care.HoldDuplicate))
	}
	return progress, i18n.Dotted(format.Capitalize(v.DayAndTime(s.At)), s.Dose), note
}

func (v *pageRequest) firstDoseOptions(p medchart.Preview) []ui.Option {
	return sliceutil.Map(p.Choices, func(c medchart.FirstDose) ui.Option {
		return ui.Option{Value: firstDoseValue(c), Label: format.Capitalize(v.DayAndTime(c.At))}
	})
}
