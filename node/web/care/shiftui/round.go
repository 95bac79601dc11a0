package shiftui

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/care/shift"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/doseparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

const (
	// fieldDoses holds each medicine that the nurse saw, with its step and its holds.
	fieldDoses = "obat"
	// takenOnTime is the outcome of a dose that was given at its time, and is recorded only now.
	takenOnTime = "ontime"
	// takeBackWithin is how long a round offers to take back its entries. The page of a dose always does.
	takeBackWithin = time.Hour
)

func doseRef(d shift.RoundDose) string {
	return string(d.Medicine) + "." + strconv.FormatUint(d.Step, 10)
}

func outcomeField(medicine care.ID) string { return "hasil-" + string(medicine) }

func amountField(medicine care.ID) string { return "takaran-" + string(medicine) }

func despiteField(medicine care.ID) string { return "meski-" + string(medicine) }

// isAnswered is false of a dose that was not given elsewhere, and is offered again.
func isAnswered(d shift.RoundDose) bool { return d.Written != nil && !d.Slot.Offered }

func isUnanswered(d shift.RoundDose) bool {
	return d.Slot.Offered || d.Written == nil && (d.IsOpen() || d.State == care.DoseMissed)
}

// heldRef is doseRef with the holds that the form showed.
func heldRef(d shift.RoundDose) string {
	return doseRef(d) + "." + strings.Join(domain.StringsOf(d.Slot.Holds...), " ")
}

func slotsOf(doses []shift.RoundDose) []care.Slot {
	return sliceutil.Map(doses, func(d shift.RoundDose) care.Slot { return *d.Slot })
}

func hasRound(r shift.Resident) bool {
	isDue := func(d shift.RoundDose) bool { return d.IsOpen() || d.Written != nil }
	return r.Medicines != nil && slices.ContainsFunc(r.Medicines.Rounds, func(m shift.MedicineRound) bool {
		return slices.ContainsFunc(m.Doses, isDue)
	})
}

func hasOpenRound(r shift.Resident) bool {
	return r.Medicines != nil && slices.ContainsFunc(r.Medicines.Rounds, shift.MedicineRound.IsOpen)
}

// needsDecision reports whether the chart holds a question, or an older dose without a record.
func needsDecision(s medchart.Status) bool {
	isHeld := slices.ContainsFunc(s.Lines, func(l medchart.LineStatus) bool { return len(l.Holds) > 0 })
	asks := s.Sheet != "" || !s.BackAt.IsZero()
	return isHeld || asks || len(s.Overdue)+s.Backlog > 0
}

// isInRound is also true of those who have just had their dose, so that a reload keeps the nurse's place.
func (v *pageRequest) isInRound(r shift.Resident) bool {
	if r.Arrival != nil || hasOpenRound(r) {
		return true
	}
	if r.Medicines == nil {
		return false
	}
	wasJustSeen := slices.ContainsFunc(v.recentEntries(r.Medicines), func(d care.WrittenDose) bool { return !d.Estimated })
	return wasJustSeen || needsDecision(r.Medicines.Status)
}

// dueFirst keeps the order of the rooms within both parts. A list on paper is entered in its own order.
func (v *pageRequest) dueFirst(all []shift.Resident) (first, others []shift.Resident) {
	first = sliceutil.Filter(all, v.isInRound)
	if len(first) == 0 || v.paperDay() != "" {
		return all, nil
	}
	return first, sliceutil.Filter(all, func(r shift.Resident) bool { return !v.isInRound(r) })
}

// givenSummary is the one line of the given doses. It names each medicine once, with the time of its latest dose.
func (v *pageRequest) givenSummary(m *shift.ResidentMedicines) string {
	var times []string
	names, isNamed := map[string][]string{}, map[care.ID]bool{}
	for _, round := range slices.Backward(m.Rounds) {
		for _, d := range round.Doses {
			if d.State != care.DoseTaken || isNamed[d.Medicine] {
				continue
			}
			when := v.DayAndTime(cmp.Or(d.Written.GivenAt, round.At))
			if names[when] == nil {
				times = append(times, when)
			}
			names[when] = append(names[when], d.Name)
			isNamed[d.Medicine] = true
		}
	}
	if len(times) == 0 {
		return v.T("house.entries")
	}
	groups := sliceutil.Map(times, func(when string) string { return strings.Join(names[when], ", ") + " (" + when + ")" })
	return v.T("house.given") + ": " + strings.Join(groups, "; ")
}

func hasAllergy(m *shift.ResidentMedicines) bool { return m.Allergies != nil && m.Allergies.To != "" }

// seesPart reports whether the user is a carer, who sees no medicine that needs a grant.
func seesPart(h shift.DormitoryShift) bool {
	return slices.ContainsFunc(h.Residents, func(r shift.Resident) bool { return r.Medicines != nil && !r.Medicines.Keeps })
}

func (v *pageRequest) chartOf(r shift.Resident) doseparts.Chart {
	return doseparts.Chart{
		V: v.PageRequest, Path: personPath(r) + "/obat", Person: r.Person.Name, House: v.placeID(),
		Gives: true, Keeps: r.Medicines.Keeps, SetAside: r.Medicines.SetAside,
	}
}

// restingLines are the medicines whose last dose the row shows nowhere else.
func restingLines(m *shift.ResidentMedicines) []medchart.LineStatus {
	shown := map[care.ID]bool{}
	for _, round := range m.Rounds {
		for _, d := range round.Doses {
			shown[d.Medicine] = shown[d.Medicine] || d.IsOpen()
		}
	}
	return sliceutil.Filter(m.Status.Lines, func(l medchart.LineStatus) bool {
		return !m.Status.BackAt.IsZero() || !shown[l.Line] && l.AsNeeded == nil
	})
}

// lastDoses names medicines together that have the same last and next dose.
func lastDoses(show doseparts.Chart, lines []medchart.LineStatus) (texts []string) {
	names := map[string][]string{}
	for _, line := range lines {
		text := show.LastAndNext(line)
		if names[text] == nil {
			texts = append(texts, text)
		}
		names[text] = append(names[text], line.Orders[0].Name)
	}
	return sliceutil.Map(texts, func(text string) string { return i18n.Dotted(strings.Join(names[text], ", "), text) })
}

func (v *pageRequest) roundTitle(round shift.MedicineRound) string {
	title := v.T("house.round.at", "time", v.HourAndMinute(round.At))
	if round.Day != v.Today() {
		title = i18n.Dotted(title, v.BriefDay(round.Day))
	}
	return title
}

// doseLine says what became of a dose that has an entry.
func (v *pageRequest) doseLine(d shift.RoundDose) string {
	return i18n.Dotted(d.Name, v.Code("dose.state", d.State), d.Written.Remark)
}

// isCopied reports whether a dose is entered from a list on paper, and not given now.
func (v *pageRequest) isCopied(d shift.RoundDose) bool {
	return v.paperDay() != "" && d.Slot.At.Before(v.Now())
}

// sortOpen divides the unanswered doses into those for the one tap, the late ones, and those that must wait.
func (v *pageRequest) sortOpen(round shift.MedicineRound) (ready, late, waiting []shift.RoundDose) {
	for _, d := range sliceutil.Filter(round.Doses, isUnanswered) {
		switch {
		case d.Slot.Offered || v.isCopied(d) && !d.Allergic && !d.Slot.Rare && d.State != care.DoseAway:
			ready = append(ready, d)
		case d.State == care.DoseDue:
			waiting = append(waiting, d)
		default:
			late = append(late, d)
		}
	}
	return ready, late, waiting
}

func (v *pageRequest) about(r shift.Resident, round shift.MedicineRound) string {
	return r.Person.Name + ", " + v.HourAndMinute(round.At)
}

func (v *pageRequest) formAct(r shift.Resident, round shift.MedicineRound, label string) ui.Act {
	page := v.dormitoryPath(partRound+"/"+string(r.Person.Case), "day", string(round.Day), "time", round.Time)
	return ui.GoTo(page, v.T(label)).About(v.about(r, round))
}

func (v *pageRequest) postRound(r shift.Resident, round shift.MedicineRound, page, label string, fields ...string) ui.Act {
	fields = append(fields, "day", string(round.Day), "time", round.Time, queryDay, string(v.paperDay()))
	return ui.PostTo(paths.Dormitory(v.placeID())+partRound+"/"+string(r.Person.Case)+page, label, fields...).About(v.about(r, round))
}

// roundActs are the one tap, and the way to the form.
func (v *pageRequest) roundActs(r shift.Resident, round shift.MedicineRound, ready []shift.RoundDose) []ui.Act {
	if slices.ContainsFunc(ready, func(d shift.RoundDose) bool { return d.Slot.VariableAmount }) {
		return []ui.Act{v.formAct(r, round, "dose.amount.enter").Filled()}
	}
	label, outcome := "house.give", care.DoseTaken
	switch isLate := ready[0].State == care.DoseLate; {
	case v.isCopied(ready[0]):
		label, outcome = "house.give.paper", takenOnTime
	case hasAllergy(r.Medicines) && isLate:
		label = "house.give.compared.late"
	case hasAllergy(r.Medicines):
		label = "house.give.compared"
	case isLate:
		label = "house.give.late"
	}
	fields := []string{"semua", outcome}
	for _, d := range ready {
		fields = append(fields, fieldDoses, doseRef(d))
	}
	return []ui.Act{v.postRound(r, round, "", v.T(label, "n", len(ready)), fields...).Filled(), v.formAct(r, round, "house.give.not")}
}

// takeBackAct undoes the user's latest entry in a round.
func (v *pageRequest) takeBackAct(r shift.Resident, round shift.MedicineRound) ui.Act {
	var written time.Time
	for _, d := range round.Doses {
		if d.Written != nil && d.Written.By == v.By.User && d.Written.At.After(written) {
			written = d.Written.At
		}
	}
	if written.Before(v.Now().Add(-takeBackWithin)) {
		return ui.Act{}
	}
	return v.postRound(r, round, "/batal", v.T("undo.do"), "written", written.Format(time.RFC3339Nano))
}

// A refusal is why a tap was not saved. It stands in the person's row.
type refusal struct {
	title, text string
	beaten      medicines.GivenRound // what was sent, if a colleague was quicker
}

// givenByOthers returns the doses that the refused tap called taken, and that somebody else has given.
func (r refusal) givenByOthers(m *shift.ResidentMedicines, user domain.UserID) (doses []care.Slot) {
	round, _ := domain.First(m.Rounds, func(x shift.MedicineRound) bool { return x.Day == r.beaten.Day && x.Time == r.beaten.Time })
	for _, d := range round.Doses {
		isTapped := func(sent medicines.GivenDose) bool {
			return sent.Medicine == d.Medicine && sent.Outcome == care.DoseTaken
		}
		if d.State == care.DoseTaken && d.Written.By != user && slices.ContainsFunc(r.beaten.Doses, isTapped) {
			doses = append(doses, *d.Slot)
		}
	}
	return doses
}

func (v *pageRequest) roundPage() error {
	return v.showRound(http.StatusOK, domain.CaseID(v.Query("pm")), refusal{})
}

func (v *pageRequest) showRound(status int, only domain.CaseID, refused refusal) error {
	v.stamper = web.NewStamper(v.PageRequest)
	h, err := v.readDormitory(shift.Query{Case: only})
	if err != nil {
		return err
	}
	return v.showDormitory(status, h, partRound, nil, roundList(v, h, only, refused))
}

func (v *pageRequest) dosesPage() error { return v.showDoses(v.FilterForm("day", "time")) }

// showDoses is the form for a person who did not take everything.
func (v *pageRequest) showDoses(f *ui.Form) error {
	day := domain.Day(f.Value("day"))
	if day == v.Today().Plus(1) { // a dose just after midnight is among those around now
		day = ""
	}
	h, err := v.readDormitory(shift.Query{Case: v.CaseID(), Day: day})
	if err != nil {
		return err
	}
	if !keepsMedicines(h) {
		return domain.NotFound.Because("this dose is not on the list any more; look at the list again")
	}
	r := h.Residents[0]
	round, _ := domain.First(r.Medicines.Rounds, func(m shift.MedicineRound) bool { return m.Time == f.Value("time") })
	if !slices.ContainsFunc(round.Doses, isUnanswered) {
		return v.showRound(http.StatusOK, v.CaseID(), refusal{})
	}
	return v.Show(ui.PageProps{Title: v.T("dose.title"), Lead: v.roundTitle(round), Form: f}, dosesForm(v, f, r, round))
}

func (v *pageRequest) outcomeOptions(d shift.RoundDose) (options []ui.Option) {
	if d.Slot.Offered && d.State != care.DoseLate {
		return v.Options("dose.state", care.DoseTaken, care.DoseRefused, care.DoseWithheld)
	}
	if !d.Allergic && d.State != care.DoseDue {
		options = append(options, ui.Option{Value: takenOnTime, Label: v.T("house.give.ontime")})
	}
	if d.Slot.Offered && v.paperDay() == "" {
		options = append(options, ui.Option{Value: care.DoseTaken, Label: v.T("dose.give.late")})
	} else if !d.Allergic && v.paperDay() == "" {
		options = append(options, ui.Option{Value: care.DoseTaken, Label: v.T("house.give.anyway")})
	}
	return append(options, v.Options("dose.state", care.DoseRefused, care.DoseWithheld, care.DoseUnknown)...)
}

// givenRound lets a dose that is not offered go without an answer, if another one has one.
// It returns a fault for a dose that is given now against a hold that is not ticked.
func givenRound(f *ui.Form) (medicines.GivenRound, error) {
	in := medicines.GivenRound{Day: domain.Day(f.Value("day")), Time: f.Value("time"), IfOffered: true}
	var faults domain.Checker
	for _, ref := range f.Values[fieldDoses] {
		dose, holds := givenDose(f, ref)
		isUnticked := func(hold string) bool { return !slices.Contains(strings.Fields(dose.Despite), hold) }
		if dose.Outcome == care.DoseTaken && !dose.AtDueTime && slices.ContainsFunc(holds, isUnticked) {
			faults.Addf(despiteField(dose.Medicine), "is missing")
		}
		in.Doses = append(in.Doses, dose)
	}
	answered := sliceutil.Filter(in.Doses, func(d medicines.GivenDose) bool { return d.Outcome != "" || d.Despite == "" })
	if len(answered) > 0 {
		in.Doses = answered
	}
	return in, domain.JoinFieldErrors(faults...)
}

// givenDose reads the answer to the dose that ref names, and the holds that the form showed.
func givenDose(f *ui.Form, ref string) (dose medicines.GivenDose, holds []string) {
	medicine, rest, _ := strings.Cut(ref, ".")
	step, shown, _ := strings.Cut(rest, ".")
	dose = medicines.GivenDose{Medicine: care.ID(medicine), Amount: f.Trim(amountField(care.ID(medicine)))}
	if shown != "" {
		dose.Despite = doseparts.Despite(f, despiteField(dose.Medicine))
	}
	dose.Step, _ = strconv.ParseUint(step, 10, 64) // no medicine has the step 0
	dose.Outcome = cmp.Or(f.Value(outcomeField(dose.Medicine)), f.Value("semua"))
	if dose.Outcome == takenOnTime {
		dose.Outcome, dose.AtDueTime = care.DoseTaken, true
	}
	if dose.Outcome != care.DoseTaken {
		dose.Reason = f.Trim("reason")
	}
	return dose, strings.Fields(shown)
}

// atDoseFields moves faults to the form, which has one reason for all doses.
func atDoseFields(err error, in medicines.GivenRound) error {
	var faults []domain.FieldError
	for _, fault := range domain.FieldErrors(err) {
		if strings.HasSuffix(fault.Field, ".reason") {
			fault.Field = "reason"
		}
		for i, d := range in.Doses {
			if fault.Field == domain.IndexedFieldName("doses", i)+".amount" {
				fault.Field = amountField(d.Medicine)
			}
		}
		if !slices.ContainsFunc(faults, func(f domain.FieldError) bool { return f.Field == fault.Field }) {
			faults = append(faults, fault)
		}
	}
	fields := sliceutil.Map(in.Doses, func(d medicines.GivenDose) string { return outcomeField(d.Medicine) })
	return atRows(cmp.Or(domain.JoinFieldErrors(faults...), err), "doses", fields)
}

func (v *pageRequest) recordRound() error {
	f := v.Form()
	in, err := givenRound(f)
	if err != nil {
		return v.ShowFaults(f, err, v.showDoses)
	}
	err = medicines.Over(v.Cases).RecordRound(v.Ctx, v.By, v.CaseID(), in)
	if both, stale := domain.BothVersions(err); stale {
		slot, _ := both.Current.(care.Slot)
		first, _ := slot.Settled()
		who := doseparts.Chart{V: v.PageRequest}.Entry(first)
		text := i18n.Sentences(first.What, v.T("dose.beaten."+first.Outcome, "who", who), v.T("house.give.unsaved"))
		return v.showRound(http.StatusConflict, v.CaseID(), refusal{title: v.T("dose.beaten"), text: text, beaten: in})
	}
	if errors.Is(err, domain.Conflict) {
		return v.showRound(http.StatusConflict, v.CaseID(), refusal{title: v.unsavedTitle(), text: i18n.Sentences(v.ErrorText(err))})
	}
	return v.Finish(f, atDoseFields(err, in), v.showDoses, v.backToRow(doseparts.Recorded), "")
}

func (v *pageRequest) backToRow(result doseparts.TapResult) string {
	return doseparts.RoundAfter(v.PageRequest, v.placeID(), v.paperDay(), result)
}

func (v *pageRequest) takeBackRound() error {
	f := v.Form()
	in := medicines.WrongRound{Day: domain.Day(f.Value("day")), Time: f.Value("time")}
	in.Written, _ = time.Parse(time.RFC3339Nano, f.Value("written")) // anything else takes nothing back
	return v.Pressed(medicines.Over(v.Cases).TakeBackRound(v.Ctx, v.By, v.CaseID(), in), v.backToRow(doseparts.Undone), "")
}

// arrivalActs answer whether somebody is still here, whose arrival another balai has recorded.
func (v *pageRequest) arrivalActs(r shift.Resident) []ui.Act {
	yes := ui.PostTo(paths.Dormitory(v.placeID())+"/masih/"+string(r.Person.Case), v.T("handoff.step.masih-di-sini"))
	acts := []ui.Act{yes.About(r.Person.Name).Filled()}
	mayRecord := r.ReadsFile && v.May(domain.PrepareOffer)
	if mayRecord && !r.Arrival.Lapsed {
		acts = append(acts, ui.GoTo("/rujukan/"+string(r.Arrival.Handoff)+"/berangkat", v.T("arrival.ask.left")).About(r.Person.Name))
	}
	return acts
}

// backPath is where the reader records the move of somebody who is away on a transfer. It is "" if they may record none.
func (v *pageRequest) backPath(r shift.Resident) string {
	switch {
	case r.Journey == nil:
		return ""
	case r.ReadsFile:
		return "/rujukan/" + string(r.Journey.Handoff)
	case r.Medicines != nil:
		return v.chartOf(r).Link(doseparts.BackPage)
	}
	return ""
}

func (v *pageRequest) disputeArrival() error {
	err := v.Shifts.DisputeArrival(v.Ctx, v.By, v.placeID(), shift.StillHere{Case: v.CaseID()})
	return v.Pressed(err, v.backToRow(doseparts.Disputed), "")
}
