package houses

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/internal/shift"
	"serasi/node/web/internal/format"
	"serasi/node/web/internal/paths"
	"serasi/node/web/internal/sliceutil"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// fieldDoses holds each medicine that the nurse saw, with its step.
const fieldDoses = "obat"

func doseRef(d shift.RoundDose) string {
	return string(d.Medicine) + "." + strconv.FormatUint(d.Step, 10)
}

func outcomeField(medicine care.ID) string { return "hasil-" + string(medicine) }

func hasRound(r shift.Resident) bool {
	isDue := func(d shift.RoundDose) bool { return d.IsOpen() || d.Written != nil }
	return r.Medicines != nil && slices.ContainsFunc(r.Medicines.Rounds, func(m shift.MedicineRound) bool {
		return slices.ContainsFunc(m.Doses, isDue)
	})
}

func hasOpenRound(r shift.Resident) bool {
	return r.Medicines != nil && slices.ContainsFunc(r.Medicines.Rounds, shift.MedicineRound.IsOpen)
}

func hasAllergy(m *shift.ResidentMedicines) bool { return m.Allergies != nil && m.Allergies.To != "" }

func (v *visit) allergyWords(m *shift.ResidentMedicines) string {
	switch {
	case m.Allergies == nil:
		return v.T("medicine.allergy.unknown")
	case m.Allergies.To == "":
		return v.T("medicine.allergy.none")
	}
	return v.T("medicine.allergy.to", "what", m.Allergies.To)
}

func isAllTaken(round shift.MedicineRound) bool {
	return !slices.ContainsFunc(round.Doses, func(d shift.RoundDose) bool { return d.State != care.DoseTaken })
}

func (v *visit) roundTitle(round shift.MedicineRound) string {
	title := v.T("house.round.at", "time", v.HourAndMinute(round.At))
	if round.Day != v.Today() {
		title = words.Dotted(title, v.BriefDay(round.Day))
	}
	return title
}

func (v *visit) doseAuthor(d care.WrittenDose) string {
	if d.Balai != v.Balai {
		return v.SpokenBalai(d.Balai)
	}
	return format.JoinNonEmpty(v.colleague(d.By), v.NearMoment(d.At))
}

// doseLine says what to give, or what became of it.
func (v *visit) doseLine(d shift.RoundDose) string {
	switch {
	case d.Written != nil:
		return words.Dotted(d.Name, v.Code("dose.state", d.State), d.Written.Remark)
	case d.Allergic:
		return words.Dotted(d.Name, v.T("medicine.allergic"))
	case d.IsOpen():
		return d.Name + ", " + d.Dose
	}
	return words.Dotted(d.Name, v.Code("dose.state", d.State))
}

// roundActs are the one tap, which leaves out what an allergy names, and the way to the form.
func (v *visit) roundActs(r shift.Resident, round shift.MedicineRound) (acts []ui.Act) {
	page, about := partRound+"/"+string(r.Person.Case), r.Person.Name+", "+v.HourAndMinute(round.At)
	safe := sliceutil.Filter(round.Doses, func(d shift.RoundDose) bool { return d.IsOpen() && !d.Allergic })
	fields := []string{"day", string(round.Day), "time", round.Time, queryDay, string(v.paperDay()), "semua", care.DoseTaken}
	for _, d := range safe {
		fields = append(fields, fieldDoses, doseRef(d))
	}
	label := v.T("house.give", "n", len(safe))
	if hasAllergy(r.Medicines) {
		label = v.T("house.give.compared", "n", len(safe))
	}
	if len(safe) > 0 {
		acts = append(acts, ui.PostTo(paths.House(v.placeID())+page, label, fields...).Filled().About(about))
	}
	return append(acts, ui.GoTo(v.housePath(page, "day", string(round.Day), "time", round.Time), v.T("house.give.not")).About(about))
}

// A refusal is why a tap was not saved. It stands in the person's row.
type refusal struct{ title, text string }

func (v *visit) roundPage() error {
	return v.showRound(http.StatusOK, casework.CaseID(v.Query("pm")), refusal{})
}

func (v *visit) showRound(status int, only casework.CaseID, refused refusal) error {
	h, err := v.readHouse(shift.Query{Case: only})
	if err != nil {
		return err
	}
	return v.showHouse(status, h, partRound, nil, roundList(v, h, only, refused))
}

func (v *visit) dosesPage() error { return v.showDoses(v.FilterForm("day", "time")) }

// showDoses is the form for a person who did not take everything.
func (v *visit) showDoses(f *ui.Form) error {
	h, err := v.readHouse(shift.Query{Case: v.CaseID(), Day: casework.Day(f.Value("day"))})
	if err != nil {
		return err
	}
	if !keepsMedicines(h) {
		return casework.NotFound.Because("this dose is not on the list any more; look at the list again")
	}
	r := h.Residents[0]
	round, _ := casework.First(r.Medicines.Rounds, func(m shift.MedicineRound) bool { return m.Time == f.Value("time") })
	if !round.IsOpen() {
		return v.showRound(http.StatusOK, v.CaseID(), refusal{})
	}
	return v.Show(ui.PageProps{Title: v.T("dose.title"), Lead: v.roundTitle(round), Form: f}, dosesForm(v, f, r, round))
}

func (v *visit) outcomeOptions(d shift.RoundDose) []ui.Option {
	if d.Allergic {
		return v.Options("dose.state", care.DoseWithheld, care.DoseRefused)
	}
	return v.Options("dose.state", care.DoseTaken, care.DoseRefused, care.DoseWithheld)
}

func givenRound(f *ui.Form) shift.GivenRound {
	in := shift.GivenRound{Day: casework.Day(f.Value("day")), Time: f.Value("time")}
	for _, ref := range f.Values[fieldDoses] {
		medicine, step, _ := strings.Cut(ref, ".")
		dose := shift.GivenDose{Medicine: care.ID(medicine)}
		dose.Step, _ = strconv.ParseUint(step, 10, 64) // no medicine has the step 0
		dose.Outcome = cmp.Or(f.Value(outcomeField(dose.Medicine)), f.Value("semua"))
		if dose.Outcome != care.DoseTaken {
			dose.Reason = f.Trim("reason")
		}
		in.Doses = append(in.Doses, dose)
	}
	return in
}

// atDoseFields moves faults to the form, which has one reason for all doses.
func atDoseFields(err error, in shift.GivenRound) error {
	var faults []casework.Fault
	for _, fault := range casework.Faults(err) {
		if strings.HasSuffix(fault.Field, ".reason") {
			fault.Field = "reason"
		}
		if !slices.ContainsFunc(faults, func(f casework.Fault) bool { return f.Field == fault.Field }) {
			faults = append(faults, fault)
		}
	}
	fields := sliceutil.Map(in.Doses, func(d shift.GivenDose) string { return outcomeField(d.Medicine) })
	return atRows(cmp.Or(casework.Faulty(faults...), err), "doses", fields)
}

func (v *visit) recordRound() error {
	f := v.Form()
	in := givenRound(f)
	err := v.shifts.RecordRound(v.Ctx, v.By, v.CaseID(), in)
	if both, stale := casework.BothVersions(err); stale {
		slot, _ := both.Current.(care.Slot)
		first, _ := slot.Settled()
		text := words.Sentences(first.What, v.T("dose.beaten."+first.Outcome, "who", v.doseAuthor(first)), v.T("house.give.unsaved"))
		return v.showRound(http.StatusConflict, v.CaseID(), refusal{v.T("dose.beaten"), text})
	}
	if errors.Is(err, casework.Conflict) {
		return v.showRound(http.StatusConflict, v.CaseID(), refusal{v.T("house.give.unsaved"), words.Sentences(v.ErrorText(err))})
	}
	back := v.housePath(partRound) + "#" + rowID(v.CaseID())
	if v.Query("baris") != "" { // the script needs only this row
		back = v.housePath(partRound, "pm", string(v.CaseID()))
	}
	return v.Finish(f, atDoseFields(err, in), v.showDoses, back, "")
}
