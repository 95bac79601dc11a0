package careui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

var endInputs = []careparts.Input{
	{Name: "reason", Kind: careparts.InPick, List: "reason", Codes: domain.Endings},
	{Name: "outcome", Kind: careparts.InPick, List: "outcome", Label: "outcome.all", Codes: care.Outcomes, Beside: true},
	{Name: "results", Kind: careparts.InText, Optional: true},
	{Name: "functioning", Kind: careparts.InLevel, List: "functioning", Codes: []string{"1", "2", "3", "4", "5"}, Optional: true},
	{Name: "destination"},
	{Name: "with", Optional: true, Beside: true, Unfolded: true},
	{Name: "papers", Kind: careparts.InLines, Optional: true},
	{Name: "after", Kind: careparts.InText, Optional: true, Unfolded: true},
	{Name: "noAfter", Kind: careparts.InText, Optional: true, Beside: true, Unfolded: true},
	{Name: "day", Kind: careparts.InDay, Label: "leftday", Optional: true},
}

var (
	settleInputs    = []careparts.Input{{Name: "given"}, {Name: "component"}, {Name: "destination"}, {Name: "day", Kind: careparts.InDay}}
	settleAidInputs = []careparts.Input{
		{Name: "item", Label: "service.item", Optional: true, Unfolded: true},
		{Name: "amount", Kind: careparts.InNumber, Optional: true, Unfolded: true},
		{Name: "value", Kind: careparts.InNumber, Label: "service.value", Optional: true, Unfolded: true, Beside: true},
	}
)

func endRoutes(r router) {
	r.Page("GET /kasus/{id}/terminasi", func(v *pageRequest) error { return v.endPage(nil, nil) }, "getEnding", domain.ReadCase)
	r.Page("POST /kasus/{id}/terminasi", (*pageRequest).endCase, "dischargeCase requestClosure", domain.WriteCase)
	r.Page("GET /kasus/{id}/selesai", (*pageRequest).settlePage, web.OnlyForm, domain.WriteCase)
	r.Page("POST /kasus/{id}/selesai", (*pageRequest).settle, "settleCase listEarlierAid", domain.WriteCase)
}

// endingPlace is where a case shows how it ended, and the visits after that.
const endingPlace = "rencana#terminasi"

// endPage takes the record of termination.
func (v *pageRequest) endPage(f *ui.Form, both []web.Difference) error {
	file, err := careparts.ReadPart(v.PageRequest, v.Care, care.PartEnding)
	if err != nil {
		return err
	}
	frame, err := v.CaseFileWithTasks()
	if err != nil {
		return err
	}
	if f == nil && frame.Review.ClosureWaits() && needsApproval(frame) {
		return v.showClosureRequest(v.Form(), frame)
	}
	if may := v.mayEndCase(); !may && f != nil { // the place to go on to is also that of success
		return domain.Conflict.Because("someone else changed this meanwhile")
	} else if !may {
		return v.Redirect(v.CasePath(endingPlace))
	}
	if f == nil {
		f = v.DraftForm("care ending", v.CaseID())
		if file.Case.Died != "" {
			f.Set("reason", care.EndedByDeath)
			f.SetDate("day", string(file.Case.Died))
		} else if request := frame.Review.Closure; request != nil {
			fillCare(f, endInputs, request.Discharge)
			f.Set("contact", request.Contact)
			f.SetDate("contactDay", string(request.ContactDay))
		}
	}
	return v.ShowEdit(v.T("care.ending"), f, both, endBody(v, file, frame, f, both))
}

func (v *pageRequest) endButton(frame web.CaseFile) string {
	if needsApproval(frame) && !frame.Can(domain.Assign) {
		return v.T("closure.request")
	}
	return v.T("care.ending.go")
}

func (v *pageRequest) endCase() error {
	f := v.DraftForm("care ending", v.CaseID())
	frame, err := v.CaseFile()
	if err != nil {
		return err
	}
	asks := needsApproval(frame) || f.Trim("contact")+f.Date("contactDay") != ""
	if asks && f.Value("reason") != care.EndedByDeath {
		return v.requestClosure(f, frame)
	}
	d, err := careparts.Read[care.Discharge](f, endInputs)
	if err == nil {
		err = v.askIfSureOfEnd(f)
	}
	if err == nil {
		_, err = v.Care.Discharge(v.Ctx, v.By, v.CaseID(), v.Version(), d)
	}
	return v.FinishEdit(f, web.FaultsAt(err, "papers", "papers"), v.endPage, v.CasePath(endingPlace), v.T("care.ending.done"))
}

// settlePage ends a case on the spot, the other main verb beside a handoff.
func (v *pageRequest) settlePage() error {
	o, err := v.CaseFile()
	if err != nil {
		return err
	}
	if needsApproval(o) {
		return v.Redirect(v.CasePath("terminasi"))
	}
	f := v.DraftForm("selesai", v.CaseID())
	f.SetVersion(o.Case.Version)
	return v.showSettle(f)
}

func (v *pageRequest) showSettle(f *ui.Form) error {
	earlier, err := v.aidBeforeSettling(f)
	return v.Present(err, ui.PageProps{Title: v.T("care.settle"), Form: f}, settleBody(v, f, earlier))
}

func readSettlement(f *ui.Form) (care.Settlement, error) {
	return careparts.Read[care.Settlement](f, slices.Concat(settleInputs, settleAidInputs))
}

// aidBeforeSettling returns when the person already got the item that the form names.
func (v *pageRequest) aidBeforeSettling(f *ui.Form) ([]care.ReceivedAid, error) {
	typed, _ := readSettlement(f) // saving reports its faults
	item := typed.Service(typed.Day).AidItem()
	if item == "" || len(typed.Check()) > 0 {
		return nil, nil
	}
	return v.Care.EarlierAid(v.Ctx, v.By, v.CaseID(), item)
}

func (v *pageRequest) saveSettlement(f *ui.Form) error {
	in, err := readSettlement(f)
	if err != nil {
		return err
	}
	earlier, err := v.aidBeforeSettling(f)
	if err != nil {
		return err
	}
	if len(earlier) > 0 && f.Value(fieldRepeat) == "" {
		return domain.JoinFieldErrors(domain.FieldError{Field: fieldRepeat, Words: "this person already got this item"})
	}
	_, err = v.Care.Settle(v.Ctx, v.By, v.CaseID(), v.Version(), in)
	return err
}

func (v *pageRequest) settle() error {
	f := v.DraftForm("selesai", v.CaseID())
	frame, err := v.CaseFile()
	if err != nil {
		return err
	}
	if needsApproval(frame) {
		f.Words = v.T("closure.needed")
		return v.showSettle(f)
	}
	return v.Finish(f, v.saveSettlement(f), v.showSettle, v.CasePath(), v.T("care.settle.done"))
}

// dischargeOf is the record of how the case ended, the last one, or nil.
func dischargeOf(file care.File) *care.Record[care.Discharge] {
	if n := len(file.Care.Discharges); n > 0 && file.Case.State != domain.Open && !file.Case.RegisteredInError() {
		return &file.Care.Discharges[n-1]
	}
	return nil
}

func (v *pageRequest) endFacts(r *care.Record[care.Discharge]) (f parts.Facts) {
	d := r.Data
	for _, x := range [][2]string{
		{"reason", v.Code("care.reason", d.Reason)}, {"outcome.all", v.Code("care.outcome", care.StatedOutcome(*r))},
		{"results", d.Results}, {"functioning", v.Code("care.functioning", format.CountNote(d.Functioning))},
		{"destination", d.Destination}, {"with", d.With},
		{"papers", strings.Join(d.Papers, ", ")}, {"after", d.After}, {"noAfter", d.NoAfter},
	} {
		f.Add(v.T("care.f."+x[0]), x[1])
	}
	f.Add(v.T("care.by"), i18n.Dotted(v.Author(r.By, r.Balai, r.Written), v.Day(v.DayOf(r.Written))))
	return f
}

var calendarInputs = []careparts.Input{
	{Name: "holidays", Kind: careparts.InText, Lines: 10},
	{Name: "deadlines.access", Kind: careparts.InNumber, Label: "deadline.access"},
	{Name: "deadlines.agreement", Kind: careparts.InNumber, Label: "deadline.agreement", Beside: true},
	{Name: "deadlines.assessment", Kind: careparts.InNumber, Label: "deadline.assessment"},
	{Name: "deadlines.planning", Kind: careparts.InNumber, Label: "deadline.planning", Beside: true},
	{Name: "deadlines.review", Kind: careparts.InNumber, Label: "deadline.review"},
	{Name: "deadlines.reviewIntensive", Kind: careparts.InNumber, Label: "deadline.intensive", Beside: true},
	{Name: "deadlines.consent", Kind: careparts.InNumber, Label: "deadline.consent"},
}

// deadlinesOf are in the order of calendarInputs.
func deadlinesOf(c *care.Calendar) []*int {
	d := &c.Deadlines
	d.ReviewIntensive = cmp.Or(d.ReviewIntensive, d.Review) // a calendar of release 0.5 has one interval for all
	return []*int{&d.Access, &d.Agreement, &d.Assessment, &d.Planning, &d.Review, &d.ReviewIntensive, &d.Consent}
}

// holidayLines writes the holidays, one a line: day, kind, name.
func holidayLines(list []care.Holiday) string {
	var b strings.Builder
	for _, h := range list {
		b.WriteString(string(h.Day) + "; " + h.Kind + "; " + h.Name + "\n")
	}
	return strings.TrimSpace(b.String())
}

// readHolidays reads what holidayLines wrote, and what is pasted from a sheet.
func readHolidays(text string) []care.Holiday {
	out := []care.Holiday{}
	for _, line := range format.Entries(text) {
		parts := append(strings.SplitN(strings.ReplaceAll(line, "\t", ";"), ";", 3), "", "")
		out = append(out, care.Holiday{
			Day:  domain.Day(strings.TrimSpace(parts[0])),
			Kind: strings.TrimSpace(parts[1]),
			Name: strings.TrimSpace(parts[2]),
		})
	}
	return out
}

func (v *pageRequest) calendarPage() error { return v.calendarAgain(nil, nil) }

func (v *pageRequest) calendarAgain(f *ui.Form, both []web.Difference) error {
	c, err := v.Care.Calendar(v.Ctx, v.By)
	if err != nil {
		return err
	}
	if f == nil {
		f = v.DraftForm("care calendar", "")
		if v.Query("perkiraan") != "" { // to be corrected by the decree
			f.Values.Set("holidays", holidayLines(slices.Concat(c.Holidays, c.ExpectedHolidays)))
		}
		f.Set("holidays", holidayLines(c.Holidays))
		for i, days := range deadlinesOf(&c) {
			f.Set(calendarInputs[i+1].Name, strconv.Itoa(*days))
		}
	}
	return v.ShowEdit(v.T("care.calendar"), f, both, calendarBody(v, c, f, both))
}

func (v *pageRequest) saveCalendar() error {
	f := v.DraftForm("care calendar", "")
	c := care.Calendar{Holidays: readHolidays(f.Trim("holidays"))}
	var faults []domain.FieldError
	for i, days := range deadlinesOf(&c) {
		name := calendarInputs[i+1].Name
		n, err := strconv.Atoi(f.Trim(name))
		if *days = n; err != nil {
			faults = append(faults, domain.FieldError{Field: name, Words: "is not a number"})
		}
	}
	err := domain.JoinFieldErrors(faults...)
	if err == nil && len(c.Check()) == 0 {
		if asked, err := v.askBeforeClosingDays(f, c); asked || err != nil {
			return err
		}
	}
	if err == nil {
		_, err = v.Care.SetCalendar(v.Ctx, v.By, v.Version(), c)
	}
	if faults := domain.FieldErrors(err); len(faults) > 0 {
		err = domain.JoinFieldErrors(v.lineFieldErrors(faults)...)
	}
	return v.FinishEdit(f, err, v.calendarAgain, "/kalender", v.T("care.saved"))
}

// lineFieldErrors says of the faults in a list of holidays in which line they are.
func (v *pageRequest) lineFieldErrors(list []domain.FieldError) []domain.FieldError {
	out := make([]domain.FieldError, len(list))
	for i, x := range list {
		if rest, ok := strings.CutPrefix(x.Field, "holidays."); ok {
			at, _, _ := strings.Cut(rest, ".")
			if n, err := strconv.Atoi(at); err == nil {
				x.Words = v.T("care.line", "n", n+1, "what", v.Say(x.Words))
			}
			x.Field = "holidays"
		}
		out[i] = x
	}
	return out
}

// deadlineFacts say how fast this balai means to work.
func (v *pageRequest) deadlineFacts(c care.Calendar) (facts []ui.Fact) {
	for i, days := range deadlinesOf(&c) {
		facts = append(facts, ui.Fact{Label: careparts.InputLabel(v.PageRequest, calendarInputs[i+1]), Value: v.N("care.days", *days)})
	}
	return facts
}
