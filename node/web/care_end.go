package web

import (
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

var endInputs = []careInput{
	{name: "reason", kind: inPick, list: "reason", codes: casework.Endings},
	{name: "outcome", kind: inPick, list: "outcome", label: "outcome.all", codes: care.Outcomes, beside: true},
	{name: "results", kind: inText, optional: true},
	{name: "functioning", kind: inNumber, optional: true},
	{name: "destination"},
	{name: "with", optional: true, beside: true, unfolded: true},
	{name: "papers", kind: inLines, optional: true},
	{name: "after", kind: inText, optional: true, unfolded: true},
	{name: "noAfter", kind: inText, optional: true, beside: true, unfolded: true},
	{name: "day", kind: inDay, label: "leftday", optional: true},
}

func (s *Site) endRoutes() {
	s.page("GET /kasus/{id}/terminasi", func(v *visit) error { return v.endPage(nil, nil) }, "getEnding", casework.ReadCase)
	s.page("POST /kasus/{id}/terminasi", (*visit).endCase, "dischargeCase", casework.WriteCase)
	s.page("GET /kasus/{id}/selesai", (*visit).settlePage, OnlyForm, casework.WriteCase)
	s.page("POST /kasus/{id}/selesai", (*visit).settle, "settleCase", casework.WriteCase)
}

// endingPlace is where a case shows how it ended, and the visits after that.
const endingPlace = "rencana#terminasi"

// endPage takes the record of termination.
func (v *visit) endPage(f *ui.Form, both []difference) error {
	file, err := v.carePart(care.PartEnding)
	if err != nil {
		return err
	}
	if may := v.mayEndCase(); !may && f != nil { // the place to go on to is also that of success
		return casework.Conflict.Because("someone else changed this meanwhile")
	} else if !may {
		return v.to(v.casePath(endingPlace))
	}
	if f == nil {
		f = v.form("care ending", v.caseID())
		if file.Case.Died != "" {
			f.Set("reason", care.EndedByDeath)
			f.SetDate("day", string(file.Case.Died))
		}
	}
	return v.showEdit(v.t("care.ending"), f, both, endBody(v, file, f, both))
}

func (v *visit) endCase() error {
	f := v.form("care ending", v.caseID())
	d, err := readCare[care.Discharge](f, endInputs)
	if err == nil {
		_, err = v.cfg.Care.Discharge(v.ctx, v.by, v.caseID(), v.version(), d)
	}
	return v.finishEdit(f, faultsAt(err, "papers", "papers"), v.endPage, v.casePath(endingPlace), v.t("care.ending.done"))
}

// settlePage ends a case on the spot, the other main verb beside a handoff.
func (v *visit) settlePage() error {
	o, err := v.cfg.Cases.Get(v.ctx, v.by, v.caseID())
	if err != nil {
		return err
	}
	f := v.form("selesai", v.caseID())
	f.SetVersion(o.Case.Version)
	f.Set("destination", v.t("care.settle.home"))
	return v.showSettle(f)
}

func (v *visit) showSettle(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("care.settle"), Form: f}, settleBody(v, f))
}

func (v *visit) settle() error {
	f := v.form("selesai", v.caseID())
	_, err := v.cfg.Care.Settle(v.ctx, v.by, v.caseID(), v.version(), ui.Read[care.Settlement](f))
	return v.finish(f, err, v.showSettle, v.casePath(), v.t("care.settle.done"))
}

// openGoals are the goals of the plan in force without a result.
func openGoals(file care.File) []care.Goal {
	if file.Plan.Current == nil {
		return nil
	}
	return where(file.Plan.Current.Data.Goals, func(g care.Goal) bool { return g.Outcome == "" })
}

// dischargeOf is the record of how the case ended, the last one, or nil.
func dischargeOf(file care.File) *care.Record[care.Discharge] {
	if n := len(file.Care.Discharges); n > 0 && file.Case.State != casework.Open {
		return &file.Care.Discharges[n-1]
	}
	return nil
}

func (v *visit) endFacts(r *care.Record[care.Discharge]) (f facts) {
	d := r.Data
	for _, x := range [][2]string{
		{"reason", v.code("care.reason", d.Reason)}, {"outcome.all", v.code("care.outcome", d.Outcome)},
		{"results", d.Results}, {"functioning", countNote(d.Functioning)}, {"destination", d.Destination}, {"with", d.With},
		{"papers", strings.Join(d.Papers, ", ")}, {"after", d.After}, {"noAfter", d.NoAfter},
	} {
		f.add(v.t("care.f."+x[0]), x[1])
	}
	f.add(v.t("care.by"), words.Dotted(v.nameOf(r.By), v.day(v.dayOf(r.Written))))
	return f
}

var calendarInputs = []careInput{
	{name: "holidays", kind: inText, lines: 10},
	{name: "deadlines.access", kind: inNumber, label: "deadline.access"},
	{name: "deadlines.agreement", kind: inNumber, label: "deadline.agreement", beside: true},
	{name: "deadlines.assessment", kind: inNumber, label: "deadline.assessment"},
	{name: "deadlines.planning", kind: inNumber, label: "deadline.planning", beside: true},
	{name: "deadlines.review", kind: inNumber, label: "deadline.review"},
	{name: "deadlines.consent", kind: inNumber, label: "deadline.consent", beside: true},
}

// deadlinesOf are in the order of calendarInputs.
func deadlinesOf(c *care.Calendar) []*int {
	d := &c.Deadlines
	return []*int{&d.Access, &d.Agreement, &d.Assessment, &d.Planning, &d.Review, &d.Consent}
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
	for _, line := range entries(text) {
		parts := append(strings.SplitN(strings.ReplaceAll(line, "\t", ";"), ";", 3), "", "")
		out = append(out, care.Holiday{
			Day:  casework.Day(strings.TrimSpace(parts[0])),
			Kind: strings.TrimSpace(parts[1]),
			Name: strings.TrimSpace(parts[2]),
		})
	}
	return out
}

func (v *visit) calendarPage() error { return v.calendarAgain(nil, nil) }

func (v *visit) calendarAgain(f *ui.Form, both []difference) error {
	c, err := v.cfg.Care.Calendar(v.ctx, v.by)
	if err != nil {
		return err
	}
	if f == nil {
		f = v.form("care calendar", "")
		if v.query("perkiraan") != "" { // to be corrected by the decree
			f.Values.Set("holidays", holidayLines(slices.Concat(c.Holidays, c.ExpectedHolidays)))
		}
		f.Set("holidays", holidayLines(c.Holidays))
		for i, days := range deadlinesOf(&c) {
			f.Set(calendarInputs[i+1].name, strconv.Itoa(*days))
		}
	}
	return v.showEdit(v.t("care.calendar"), f, both, calendarBody(v, c, f, both))
}

func (v *visit) saveCalendar() error {
	f := v.form("care calendar", "")
	c := care.Calendar{Holidays: readHolidays(f.Trim("holidays"))}
	var faults []casework.Fault
	for i, days := range deadlinesOf(&c) {
		name := calendarInputs[i+1].name
		n, err := strconv.Atoi(f.Trim(name))
		if *days = n; err != nil {
			faults = append(faults, casework.Fault{Field: name, Words: "is not a number"})
		}
	}
	err := casework.Faulty(faults...)
	if err == nil && len(c.Check()) == 0 {
		if asked, err := v.askBeforeClosingDays(f, c); asked || err != nil {
			return err
		}
	}
	if err == nil {
		_, err = v.cfg.Care.SetCalendar(v.ctx, v.by, v.version(), c)
	}
	if faults := casework.Faults(err); len(faults) > 0 {
		err = casework.Faulty(v.lineFaults(faults)...)
	}
	return v.finishEdit(f, err, v.calendarAgain, "/kalender", v.t("care.saved"))
}

// lineFaults says of the faults in a list of holidays in which line they are.
func (v *visit) lineFaults(list []casework.Fault) []casework.Fault {
	out := make([]casework.Fault, len(list))
	for i, x := range list {
		if rest, ok := strings.CutPrefix(x.Field, "holidays."); ok {
			at, _, _ := strings.Cut(rest, ".")
			if n, err := strconv.Atoi(at); err == nil {
				x.Words = v.t("care.line", "n", n+1, "what", v.display.Lang.Words(x.Words))
			}
			x.Field = "holidays"
		}
		out[i] = x
	}
	return out
}

// deadlineFacts say how fast this balai means to work.
func (v *visit) deadlineFacts(c care.Calendar) (facts []ui.Fact) {
	for i, days := range deadlinesOf(&c) {
		facts = append(facts, ui.Fact{Label: v.inputLabel(calendarInputs[i+1]), Value: v.n("care.days", *days)})
	}
	return facts
}
