package web

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// conferenceSheet corrects a conference. A new one has a form of its own.
var conferenceSheet = sheetOf("konferensi", "conferences", care.PartConference, []careInput{
	{name: "day", kind: inDay, shown: true},
	{name: "place", optional: true, shown: true},
	{name: "topic", optional: true, names: true, beside: true},
	{name: "people", kind: inPeople},
	{name: "decisions", kind: inText, shown: true},
}, func(s care.Sheets) care.Sheet[care.Conference] { return s.Conferences }, func(c care.Care) []care.Record[care.Conference] { return c.Conferences })

// The lines for decisions: some stand open, the others in a fold.
const (
	openDecisions = 2
	mostDecisions = 6
)

// noTask stands in the choice of who acts on a decision for "nobody has to".
const noTask = "-"

// decisionDays are the terms that a decision may have. The first is the usual one.
var decisionDays = []int{7, 1, 3, 14, 30}

func (s *Site) conferenceRoutes() {
	const at = "/kasus/{id}/konferensi"
	s.leadsTo("GET "+at, sheetPlaces[conferenceSheet.path], "listConferences", casework.ReadCase)
	s.page("GET "+at+"/baru", func(v *visit) error { return v.showConference(v.conferenceDraft()) }, OnlyForm, casework.WriteCase, casework.AddToCase)
	s.page("POST "+at+"/baru", (*visit).saveConference, "addConference addTask", casework.WriteCase)
	s.page("GET "+at+"/{row}", func(v *visit) error { return v.recordPage(conferenceSheet, nil, nil) }, OnlyForm, casework.WriteCase)
	s.page("POST "+at+"/{row}", func(v *visit) error { return v.saveRecord(conferenceSheet) }, "editConference", casework.WriteCase)
}

// A conferenceCircle are those whom a conference about a case can be expected to have.
type conferenceCircle struct {
	people []ui.Option // the value is role, a bar, and name
	doers  []ui.Option // who can be given a task
}

func (c *conferenceCircle) add(v *visit, role, name string) {
	if !slices.Contains(care.ConferenceRoles, role) {
		role = "lainnya"
	}
	if name != "" && !slices.ContainsFunc(c.people, func(o ui.Option) bool { return strings.HasSuffix(o.Value, "|"+name) }) {
		c.people = append(c.people, ui.Option{Value: role + "|" + name, Label: name + " (" + v.code("care.role", role) + ")"})
	}
}

func (v *visit) conferenceCircleOf(f caseFile) (circle conferenceCircle, err error) {
	team, err := v.cfg.People.Team(v.ctx, v.by, v.caseID())
	if err != nil {
		return circle, err
	}
	circle.doers = []ui.Option{{Label: cmp.Or(f.who[f.Case.Lead], v.t("care.lead"))}}
	staff := func(id casework.UserID, role string) {
		circle.add(v, role, f.who[id])
		known := slices.ContainsFunc(circle.doers, func(o ui.Option) bool { return o.Value == string(id) })
		if !known && id != f.Case.Lead && f.who[id] != "" {
			circle.doers = append(circle.doers, ui.Option{Value: string(id), Label: f.who[id]})
		}
	}
	for _, c := range f.all {
		if slices.Contains(c.Roles, casework.Supervisor) && (c.Unit == f.Case.Unit || c.ID == v.by.User || c.ID == f.Case.Lead) {
			staff(c.ID, "supervisor")
		}
	}
	staff(f.Case.Lead, forms.SocialWorker)
	for _, m := range team {
		if m.Holds(v.now()) {
			staff(m.User, m.As)
		}
	}
	staff(v.by.User, forms.SocialWorker)
	circle.add(v, "PM", f.Person.Name())
	for _, c := range f.Contacts {
		switch {
		case c.Barred || c.Reporter:
		case c.Guardian:
			circle.add(v, "wali", c.Name)
		default:
			circle.add(v, "keluarga", c.Name)
		}
	}
	circle.doers = append(circle.doers, ui.Option{Value: noTask, Label: v.t("confer.notask")})
	return circle, nil
}

func (v *visit) conferenceDraft() *ui.Form {
	form := v.form("care conferences ", v.caseID())
	form.Action = v.casePath("konferensi", "baru")
	return form
}

func (v *visit) conferenceInPlace(f caseFile) (templ.Component, error) {
	return v.conferenceFormOf(f, v.conferenceDraft())
}

func (v *visit) conferenceFormOf(f caseFile, form *ui.Form) (templ.Component, error) {
	circle, err := v.conferenceCircleOf(f)
	if !form.Found && !form.Bad() {
		form.SetDate("day", string(v.thisDay()))
		if own, found := casework.First(circle.people, func(o ui.Option) bool { return strings.HasSuffix(o.Value, "|"+f.who[v.by.User]) }); found {
			form.Set("hadir", own.Value)
		}
	}
	return conferenceForm(v, form, circle), err
}

func (v *visit) showConference(form *ui.Form) error {
	file, err := v.carePart(care.PartConference)
	if errors.Is(file.Write, casework.Forbidden) { // a task leads here, and whoever only reads the case follows it, too
		return v.to(v.casePath(sheetPlaces[conferenceSheet.path]))
	}
	if err := cmp.Or(err, file.Write); err != nil {
		return err
	}
	f, err := v.fileWithSituation()
	if err != nil {
		return err
	}
	body, err := v.conferenceFormOf(f, form)
	return v.present(err, ui.PageProps{Title: v.t("care.conferences.new"), Form: form}, body)
}

func (v *visit) saveConference() error {
	form := v.conferenceDraft()
	c := care.Conference{Day: casework.Day(form.Date("day")), Place: form.Trim("place"), Topic: form.Trim("topic"), People: readPeople(form)}
	for _, ticked := range form.Values["hadir"] {
		role, name, _ := strings.Cut(ticked, "|")
		c.People = append(c.People, care.Participant{Role: role, Name: name})
	}
	decided, tasks, lines := readDecisions(form, c.Day)
	c.Decisions = strings.TrimSpace(strings.Join(append(decided, longText(form, "decisions")), "\n"))
	err := v.cfg.Care.Confer(v.ctx, v.by, v.caseID(), c, tasks)
	if v.markFaults(form, err) {
		form.Faults = conferenceFaults(form.Faults, lines, c.Decisions == "")
		return v.showConference(form)
	}
	if err != nil {
		return err
	}
	if len(tasks) == 0 {
		return v.done(form, v.casePath(), v.t("confer.saved"))
	}
	return v.done(form, v.casePath(), words.Sentences(v.t("confer.saved"), v.n("confer.tasks", len(tasks))))
}

func decisionField(line int, name string) string {
	return casework.Indexed("decision", line) + "." + name
}

// readDecisions returns what was decided, the tasks among it, and the line of the form of each task.
func readDecisions(form *ui.Form, day casework.Day) (decided []string, tasks []care.Task, lines []int) {
	for line := range mostDecisions {
		what, who := form.Trim(decisionField(line, "what")), form.Value(decisionField(line, "for"))
		if what == "" {
			continue
		}
		decided = append(decided, what)
		if who == noTask || !day.Valid() {
			continue
		}
		days, _ := strconv.Atoi(form.Value(decisionField(line, "days")))
		if !slices.Contains(decisionDays, days) {
			days = decisionDays[0]
		}
		tasks, lines = append(tasks, care.Task{What: what, For: casework.UserID(who), Due: day.Plus(days)}), append(lines, line)
	}
	return decided, tasks, lines
}

// conferenceFaults moves the faults of a conference and its tasks to the fields that the form has.
func conferenceFaults(faults []casework.Fault, lines []int, nothingDecided bool) []casework.Fault {
	for i, fault := range faults {
		for task, line := range lines {
			if name, found := strings.CutPrefix(fault.Field, casework.Indexed("tasks", task)+"."); found {
				faults[i].Field = decisionField(line, name)
			}
		}
		switch {
		case fault.Field == "people":
			faults[i].Field = "hadir"
		case fault.Field == "decisions" && nothingDecided:
			faults[i].Field = decisionField(0, "what")
		}
	}
	return faults
}

// decisionTerms gives the usual term no value, so that a line that is left empty holds no answer.
func (v *visit) decisionTerms() []ui.Option {
	options := []ui.Option{{Label: v.n("care.days", decisionDays[0])}}
	for _, days := range decisionDays[1:] {
		options = append(options, ui.Option{Value: strconv.Itoa(days), Label: v.n("care.days", days)})
	}
	return options
}

func (v *visit) conferenceLine(file care.File, r care.Record[care.Conference]) (string, ui.LineProps) {
	names := mapped(r.Data.People, func(p care.Participant) string { return p.Name })
	title := cmp.Or(r.Data.Topic, v.day(r.Data.Day))
	line := ui.LineProps{Note: words.Dotted(r.Data.Place, joinNonEmpty(names...)), WhenNote: v.nameOrBalai(r.By, r.Balai)}
	if r.Data.Topic != "" {
		line.Note = words.Dotted(v.day(r.Data.Day), line.Note)
	}
	if r.Balai == file.Here && file.Write == nil {
		line.Act = ui.GoTo(v.casePath("konferensi", string(r.ID)), v.t("ui.change"))
	}
	return title, line
}
