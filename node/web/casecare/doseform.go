package casecare

import (
	"cmp"
	"errors"
	"net/http"
	"strconv"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/internal/medicines"
	"serasi/node/web/internal/doseparts"
	"serasi/node/web/internal/paths"
	"serasi/node/web/ui"
)

// When a dose was given.
const (
	whenNow     = "now"
	whenDue     = "due"
	whenTyped   = "typed"
	whenAsSaved = "saved"
)

// roundHouse is the house whose round has led here, or "".
func (v *visit) roundHouse() care.ID {
	house := cmp.Or(v.Form().Value(doseparts.FieldHouse), v.Query(doseparts.FieldHouse))
	if !casework.IsID(house) {
		return ""
	}
	return care.ID(house)
}

// backToRound returns otherwise unless a round has led here.
func (v *visit) backToRound(otherwise string) string {
	switch round := paths.House(v.roundHouse()) + "/obat"; {
	case v.roundHouse() == "":
		return otherwise
	case v.Query("baris") != "": // the script needs only this row
		return round + "?pm=" + string(v.CaseID())
	default:
		return round + "#pm-" + string(v.CaseID())
	}
}

func (v *visit) dosePage() error {
	f := v.Form()
	f.Set("day", v.Query("hari"))
	f.Set("time", v.Query("jam"))
	f.Set("extra", v.Query("lain"))
	return v.showDose(f, nil)
}

// A doseView is the page of one dose. Its slot has no time if it answers no due dose.
type doseView struct {
	medicineDay
	slot    care.Slot
	step    uint64
	beaten  bool   // a colleague was quicker
	refusal string // why else nothing was saved
}

// showDose is all that was written about one dose, and the form that adds to it. conflict may be nil.
func (v *visit) showDose(f *ui.Form, conflict error) error {
	m, err := v.readMedicines(casework.Day(f.Value("day")))
	if err != nil {
		return err
	}
	errGone := casework.Conflict.Because("this dose is not on the list any more; look at the list again")
	if _, isListed := m.line(v.Part("row")); !isListed || !m.Gives {
		return errGone
	}
	line, isKnown := m.Whole.Line(care.ID(v.Part("row"))), true
	d := doseView{medicineDay: m, slot: line.Unscheduled(v.Now()), step: line.Version()}
	if f.Value("time") != "" {
		d.slot, isKnown = line.Slot(m.Day, f.Value("time"), f.Value("extra") != "", v.Now())
	}
	if both, stale := casework.BothVersions(conflict); stale {
		last := d.slot.Last
		d.slot, d.beaten = both.Current.(care.Slot)
		d.slot.Last, isKnown = last, true
		f.Values.Del("outcome") // nothing may be preselected that writes over a colleague
	} else if conflict != nil {
		d.refusal = v.ErrorText(conflict)
	}
	if !isKnown {
		return errGone
	}
	if held, isHeld := errors.AsType[medicines.HeldError](conflict); isHeld {
		d.slot.Holds = held.Holds
	}
	status := http.StatusOK
	if conflict != nil {
		status = http.StatusConflict
	}
	v.prefillDose(f, d.slot)
	return v.showOwn(status, ui.PageProps{Title: v.T("dose.title"), Form: f}, doseBody(v, f, d))
}

func (v *visit) prefillDose(f *ui.Form, s care.Slot) {
	if f.Value("holds") != doseparts.Despite(s.Holds) {
		f.Values.Del("despite")
	}
	if f.Values.Has("holds") {
		return
	}
	f.SetDate("givenOn", string(min(cmp.Or(s.Day, v.Today()), v.Today())))
	if last, _ := s.Settled(); last.Outcome == care.DoseTaken {
		f.Set("when", whenAsSaved)
		f.Set("giver", last.Giver)
	} else if s.State == care.DoseDue || s.Time == "" {
		f.Set("when", whenNow)
	}
}

func (v *visit) doseOutcomes(d doseView) []ui.Option {
	options := v.Options("dose.state", care.DoseTaken, care.DoseRefused, care.DoseWithheld, care.DoseUnknown)
	if d.slot.Rare && d.Keeps {
		options = append(options, ui.Option{Value: care.DoseCancelled, Label: v.T("dose.cancel")})
	}
	if _, settled := d.slot.Settled(); settled {
		options = append(options, ui.Option{Value: care.DoseSlip, Label: v.T("retract.title")})
	}
	return options
}

func (v *visit) doseTimes(s care.Slot) []ui.Option {
	switch {
	case s.State == care.DoseTaken:
		return v.Options("dose.when", whenAsSaved, whenTyped)
	case s.Time == "" || s.At.After(v.Now()):
		return v.Options("dose.when", whenNow, whenTyped)
	}
	return v.Options("dose.when", whenNow, whenDue, whenTyped)
}

// readDose reads the form of a dose, or the few fields of a tap.
func (v *visit) readDose(f *ui.Form) (in medicines.NewDose, err error) {
	in = medicines.NewDose{
		Medicine: care.ID(v.Part("row")), Day: casework.Day(f.Value("day")), Time: f.Value("time"), Extra: f.Value("extra") != "",
		Outcome: f.Value("outcome"), Remark: f.Trim("remark"), Amount: f.Trim("amount"), Giver: f.Trim("giver"), IfOffered: true,
	}
	in.Corrects, _ = strconv.ParseUint(f.Value("corrects"), 10, 64) // anything else corrects nothing
	in.Step, _ = strconv.ParseUint(f.Value("step"), 10, 64)
	if f.Value("despite") != "" {
		in.Despite = f.Value("holds")
	}
	switch when := f.Value("when"); {
	case !f.Values.Has("holds"):
	case f.Trim("givenAt") != "":
		in.GivenAt, err = v.readInstant(f, f.Date("givenOn"), "givenAt")
	case when == whenNow:
		in.GivenAt = v.Now()
	case in.Outcome != care.DoseTaken || when == whenAsSaved:
	case when == whenDue:
		in.AtDueTime = true
	case when == whenTyped:
		err = casework.Faulty(casework.Fault{Field: "givenAt", Words: "is missing"})
	default:
		err = casework.Faulty(casework.Fault{Field: "when", Words: "is missing"})
	}
	return in, err
}

func (v *visit) writeDose() error {
	f := v.Form()
	in, err := v.readDose(f)
	if err == nil {
		_, err = v.medicines().WriteDose(v.Ctx, v.By, v.CaseID(), in)
	}
	if errors.Is(err, casework.Conflict) {
		return v.showDose(f, err)
	}
	if err != nil {
		return v.ShowFaults(f, err, func(f *ui.Form) error { return v.showDose(f, nil) })
	}
	back := v.ownHome("obat")
	if in.Day != "" && in.Day < v.Today() {
		back = v.chartPath(in.Day)
	}
	return v.Done(v.backToRound(back), v.T("dose.saved."+in.Outcome))
}
