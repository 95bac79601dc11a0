package careui

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// conferenceSheet corrects a conference. A new one has a form of its own.
var conferenceSheet = careparts.SheetOf("konferensi", "conferences", care.PartConference, []careparts.Input{
	{Name: "day", Kind: careparts.InDay, Shown: true},
	{Name: "place", Optional: true, Shown: true},
	{Name: "topic", Optional: true, Names: true, Beside: true},
	{Name: "people", Kind: careparts.InPeople},
	{Name: "decisions", Kind: careparts.InText, Shown: true},
}, func(s care.Sheets) care.Sheet[care.Conference] { return s.Conferences }, func(c care.Care) []care.Record[care.Conference] { return c.Conferences })

func conferenceRoutes(r router) {
	const at = "/kasus/{id}/konferensi"
	r.Page("GET "+at+"/baru", func(v *pageRequest) error { return v.showConference(careparts.ConferenceDraft(v.PageRequest)) },
		web.OnlyForm, domain.WriteCase, domain.AddToCase)
	r.Page("POST "+at+"/baru", (*pageRequest).saveConference, "addConference addTask", domain.WriteCase)
	r.Page("GET "+at+"/{row}", func(v *pageRequest) error { return v.recordPage(conferenceSheet, nil, nil) }, web.OnlyForm, domain.WriteCase)
	r.Page("POST "+at+"/{row}", func(v *pageRequest) error { return v.saveRecord(conferenceSheet) }, "editConference", domain.WriteCase)
}

func (v *pageRequest) showConference(form *ui.Form) error {
	file, err := careparts.ReadPart(v.PageRequest, v.Care, care.PartConference)
	if errors.Is(file.Write, domain.Forbidden) { // a task leads here, and whoever only reads the case follows it, too
		return v.Redirect(v.CasePath(sheetPlaces[conferenceSheet.Path]))
	}
	if err := cmp.Or(err, file.Write); err != nil {
		return err
	}
	f, err := caseparts.FileWithSituation(v.PageRequest, v.Cases)
	if err != nil {
		return err
	}
	body, err := careparts.ConferenceFormOf(v.PageRequest, v.Accounts, f, form)
	return v.Present(err, ui.PageProps{Title: v.T("care.conferences.new"), Form: form}, body)
}

func (v *pageRequest) saveConference() error {
	form := careparts.ConferenceDraft(v.PageRequest)
	c := care.Conference{Day: domain.Day(form.Date("day")), Place: form.Trim("place"), Topic: form.Trim("topic"), People: careparts.ReadPeople(form)}
	for _, ticked := range form.Values["hadir"] {
		role, name, _ := strings.Cut(ticked, "|")
		c.People = append(c.People, care.Participant{Role: role, Name: name})
	}
	decided, tasks, lines := readDecisions(form, c.Day)
	c.Decisions = strings.TrimSpace(strings.Join(append(decided, parts.LongText(form, "decisions")), "\n"))
	err := v.Care.Confer(v.Ctx, v.By, v.CaseID(), c, tasks)
	if v.MarkFaults(form, err) {
		form.FieldErrors = conferenceFieldErrors(form.FieldErrors, lines, c.Decisions == "")
		return v.showConference(form)
	}
	if err != nil {
		return err
	}
	if len(tasks) == 0 {
		return v.FormDone(form, v.CasePath(), v.T("confer.saved"))
	}
	return v.FormDone(form, v.CasePath(), i18n.Sentences(v.T("confer.saved"), v.N("confer.tasks", len(tasks))))
}

// readDecisions returns what was decided, the tasks among it, and the line of the form of each task.
func readDecisions(form *ui.Form, day domain.Day) (decided []string, tasks []care.Task, lines []int) {
	for line := range careparts.MostDecisions {
		what, who := form.Trim(careparts.DecisionField(line, "what")), form.Value(careparts.DecisionField(line, "for"))
		if what == "" {
			continue
		}
		decided = append(decided, what)
		if who == careparts.NoTask || !day.Valid() {
			continue
		}
		days, _ := strconv.Atoi(form.Value(careparts.DecisionField(line, "days")))
		if !slices.Contains(careparts.DecisionDays, days) {
			days = careparts.DecisionDays[0]
		}
		tasks, lines = append(tasks, care.Task{What: what, For: domain.UserID(who), Due: day.Plus(days)}), append(lines, line)
	}
	return decided, tasks, lines
}

// conferenceFieldErrors moves the faults of a conference and its tasks to the fields that the form has.
func conferenceFieldErrors(faults []domain.FieldError, lines []int, nothingDecided bool) []domain.FieldError {
	for i, fault := range faults {
		for task, line := range lines {
			if name, found := strings.CutPrefix(fault.Field, domain.IndexedFieldName("tasks", task)+"."); found {
				faults[i].Field = careparts.DecisionField(line, name)
			}
		}
		switch {
		case fault.Field == "people":
			faults[i].Field = "hadir"
		case fault.Field == "decisions" && nothingDecided:
			faults[i].Field = careparts.DecisionField(0, "what")
		}
	}
	return faults
}

func (v *pageRequest) conferenceLine(file care.File, r care.Record[care.Conference]) (string, ui.LineProps) {
	names := sliceutil.Map(r.Data.People, func(p care.Participant) string { return p.Name })
	title := cmp.Or(r.Data.Topic, v.Day(r.Data.Day))
	line := ui.LineProps{Note: i18n.Dotted(r.Data.Place, format.JoinNonEmpty(names...)), WhenNote: v.Author(r.By, r.Balai, r.Written)}
	if r.Data.Topic != "" {
		line.Note = i18n.Dotted(v.Day(r.Data.Day), line.Note)
	}
	if r.Balai == file.Here && file.Write == nil {
		line.Act = ui.GoTo(v.CasePath("konferensi", string(r.ID)), v.T("ui.change"))
	}
	return title, line
}
