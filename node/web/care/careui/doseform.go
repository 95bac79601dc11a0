package careui

import (
	"cmp"
	"errors"
	"net/http"
	"strconv"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/parts/doseparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// roundDormitory is the house whose round has led here, or "".
func (v *pageRequest) roundDormitory() care.ID {
	house := cmp.Or(v.Form().Value(doseparts.FieldHouse), v.Query(doseparts.FieldHouse))
	if !domain.IsID(house) {
		return ""
	}
	return care.ID(house)
}

// backToRound returns otherwise unless a round has led here.
func (v *pageRequest) backToRound(otherwise string) string {
	if v.roundDormitory() == "" {
		return otherwise
	}
	return paths.Dormitory(v.roundDormitory()) + "/obat#pm-" + string(v.CaseID())
}

func (v *pageRequest) dosePage() error {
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

// isGivenByColleague reports whether the reader may be the second nurse at this dose.
func (d doseView) isGivenByColleague(reader domain.UserID) bool {
	last, _ := d.slot.Settled()
	return last.Outcome == care.DoseTaken && last.By != reader
}

// showDose is all that was written about one dose, and the form that adds to it. conflict may be nil.
func (v *pageRequest) showDose(f *ui.Form, conflict error) error {
	m, err := v.readMedicines(domain.Day(f.Value("day")))
	if err != nil {
		return err
	}
	errGone := domain.Conflict.Because("this dose is not on the list any more; look at the list again")
	if _, isListed := m.line(v.Part("row")); !isListed || !m.Gives {
		return errGone
	}
	line, isKnown := m.Whole.Line(care.ID(v.Part("row"))), true
	d := doseView{medicineDay: m, slot: line.Unscheduled(v.Now()), step: line.Version()}
	if f.Value("time") != "" {
		d.slot, isKnown = line.Slot(m.Day, f.Value("time"), f.Value("extra") != "", v.Now())
	}
	if both, stale := domain.BothVersions(conflict); stale {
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
	v.prefillGivenAt(f, d.slot)
	if last, settled := d.slot.Settled(); settled {
		f.Set("giver", last.Giver)
	}
	return v.showOwn(status, ui.PageProps{Title: v.T("dose.title"), Form: f}, doseBody(v, f, d))
}

func (v *pageRequest) doseOutcomes(d doseView) []ui.Option {
	options := v.Options("dose.state", care.DoseTaken, care.DoseRefused, care.DoseWithheld, care.DoseUnknown)
	if d.slot.Rare && d.Keeps {
		options = append(options, ui.Option{Value: care.DoseCancelled, Label: v.T("dose.cancel")})
	}
	if _, settled := d.slot.Settled(); settled {
		options = append(options, ui.Option{Value: care.DoseSlip, Label: v.T("retract.title")})
	}
	return options
}

// readDose reads the form of a dose, or the few fields of a tap.
func (v *pageRequest) readDose(f *ui.Form) (in medicines.NewDose, err error) {
	in = medicines.NewDose{
		Medicine: care.ID(v.Part("row")), Day: domain.Day(f.Value("day")), Time: f.Value("time"), Extra: f.Value("extra") != "",
		Outcome: f.Value("outcome"), Remark: f.Trim("remark"), Amount: f.Trim("amount"), Giver: f.Trim("giver"), IfOffered: true,
	}
	in.Corrects, _ = strconv.ParseUint(f.Value("corrects"), 10, 64) // anything else corrects nothing
	in.Step, _ = strconv.ParseUint(f.Value("step"), 10, 64)
	if !f.Values.Has("corrects") {
		return in, nil
	}
	in.Despite = doseparts.Despite(f, "despite")
	return in, v.readGivenAt(f, &in)
}

func (v *pageRequest) writeDose() error {
	f := v.Form()
	in, err := v.readDose(f)
	if err == nil {
		_, err = v.medicines().WriteDose(v.Ctx, v.By, v.CaseID(), in)
	}
	isRoundTap := v.roundDormitory() != "" && !f.Values.Has("corrects")
	if isRoundTap && err == nil {
		return v.Done(doseparts.RoundAfter(v.PageRequest, v.roundDormitory(), "", doseparts.Recorded), "")
	}
	if errors.Is(err, domain.Conflict) {
		if isRoundTap && doseparts.WantsOneRow(v.PageRequest) { // the row says why, and the nurse keeps her place
			return v.Redirect(doseparts.RoundAfter(v.PageRequest, v.roundDormitory(), "", doseparts.Refused))
		}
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
