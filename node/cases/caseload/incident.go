package caseload

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload/noteindex"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// An incident is kept as a note of that kind, which every profession can write, an older node can read and
// its writer can correct. The register of earlier releases is read with the notes, and what is written
// to it has the same effects.

// An IncidentReport is what somebody of any profession says of an incident.
type IncidentReport struct {
	Event   string    `json:"event" doc:"sakit, kecelakaan, berkelahi, kekerasan, meninggalkan balai, meninggal, menyakiti diri or lainnya"`
	Account string    `json:"account" doc:"What happened"`
	At      time.Time `json:"at,omitzero" doc:"Without it: now"`
	Place   string    `json:"place,omitempty"`
	Done    string    `json:"done,omitempty" doc:"What was done at once"`
	Told    string    `json:"told,omitempty" doc:"Who was told. Answers have it at the end of done"`
	Serious bool      `json:"serious,omitempty" doc:"It marks the person as in danger. Violence, self-harm and somebody who has gone missing always do"`

	Entry domain.NoteID `json:"-"` // of a phone: see newNoteID
}

// A ReportedIncident is one incident, whoever wrote it and in whichever way.
type ReportedIncident struct {
	ID string `json:"id"`
	IncidentReport
	Day        domain.Day       `json:"day" doc:"Of an entry of the register only this is known, and at is missing"`
	By         domain.UserID    `json:"by,omitempty"`
	Written    time.Time        `json:"written,omitzero"`
	Profession string           `json:"profession,omitempty"`
	Balai      domain.BalaiCode `json:"balai"`
	Hidden     bool             `json:"hidden,omitempty" doc:"Its words are confidential, and not for you"`
	Note       domain.NoteID    `json:"note,omitempty" doc:"Its newest wording; missing: it is an entry of the register"`
	Waits      bool             `json:"waits,omitempty" doc:"Nobody has seen to it yet"`
	Handling   *IncidentHandled `json:"handling,omitempty"`
}

// IncidentHandling says what was done about an incident, and what is still to do.
type IncidentHandling struct {
	Done string     `json:"done"`
	Next string     `json:"next,omitempty" doc:"Becomes a task of the lead"`
	Due  domain.Day `json:"due,omitempty" doc:"Of that task; without it: tomorrow"`
}

// IncidentHandled is a handling that has happened.
type IncidentHandled struct {
	IncidentHandling
	At    time.Time        `json:"at"`
	By    domain.UserID    `json:"by,omitempty"`
	Balai domain.BalaiCode `json:"balai"`
	Task  care.ID          `json:"task,omitempty" doc:"While what follows is not done"`
}

// IsOpen reports whether anything is left to do about i.
func (i ReportedIncident) IsOpen() bool { return i.Waits || i.Handling != nil && i.Handling.Task != "" }

const (
	incidentNote = "incident"
	deathEvent   = "meninggal"
	selfHarm     = "menyakiti diri" // done or feared. Older nodes refuse a note of an unknown event, so only its sign says it
)

var seriousEvents = []string{"kekerasan", "meninggalkan balai"}

// IncidentEvents are what an incident can be about.
func IncidentEvents() []string { return append([]string{selfHarm}, domain.NoteEvents...) }

// ReportIncident writes an incident, for whoever adds to the case or helps with it. It waits for the
// social worker and the supervisor as an emergency. The errors are those of AddNote, but never Frozen.
func (cs *Cases) ReportIncident(ctx context.Context, by domain.Actor, id domain.CaseID, in IncidentReport) (ReportedIncident, error) {
	var n domain.Note
	var waits bool
	by.OnlyAdds = true
	err := cs.cfg.WriteVia(ctx, by, domain.AddToCase, ofIncident, func(r *domain.GuardedTx) error {
		c, _, err := openForDanger(r, by, id, domain.AddToCase, access.Assist)
		if err != nil {
			return err
		}
		f := cs.caseIn(r, c, by.User)
		waits = !isOver(c)
		n, err = f.reportIncident(by, in)
		return err
	})
	out := incidentOfNote(n)
	out.Event, out.Day, out.Waits, out.Serious = in.Event, domain.DayOf(n.At.In(cs.cfg.Zone)), waits, in.Fears() != ""
	return stored.ZeroOnError(out, err)
}

func (f *caseTx) reportIncident(by domain.Actor, in IncidentReport) (domain.Note, error) {
	as, err1 := f.Assistance().authorizer().ProfessionIn(f.tx, by, f.c.ID)
	how, err2 := f.addition(f.c, true)
	n := domain.Note{
		ID: f.newNoteID(by, in.Entry), Case: f.c.ID, At: cmp.Or(in.At, f.now), Written: f.now, By: by.User, Balai: f.cfg.Balai,
		Kind: incidentNote, Event: in.Event, Text: in.Account, Place: in.Place,
		Profession: string(as), Confidential: needsToKnow[as].confidential,
		Addendum: how.addendum, Handoff: how.under, Epoch: how.epoch, Version: 1,
	}
	n.Activity, n.FollowUp, n.Response = in.doneInNote()
	if in.Event == selfHarm {
		n.Event = "lainnya"
	}
	if err := cmp.Or(err1, err2, domain.JoinFieldErrors(append(in.check(), futureTimeFieldErrors(n.At, f.now)...)...)); err != nil {
		return n, err
	}
	if err := f.putNote(n, in.Fears()); err != nil {
		return n, err
	}
	return n, f.Save(true)
}

func (in IncidentReport) check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("event", in.Event, IncidentEvents()...)
	f.Need("account", in.Account, domain.MaxText)
	f.Text("place", in.Place, domain.MaxValue)
	f.Text("done", in.Done, domain.MaxText)
	f.Text("told", in.Told, domain.MaxValue)
	return f
}

// doneBelow is the activity of a note whose long texts say what was done. It is stored: never change it.
const doneBelow = "Tindakan: lihat tindak lanjut"

// doneInNote spreads what was done over the fields of a note. Every node takes only one short line as
// its activity, so more than that goes into the long texts.
func (in IncidentReport) doneInNote() (activity, followUp, response string) {
	fits := func(text string, limit int) bool {
		var f domain.Checker
		f.Text("done", text, limit)
		return len(f) == 0
	}
	if line := joinFilled(", ", in.Done, in.Told); fits(line, domain.MaxValue) {
		return line, "", ""
	}
	if text := joinFilled("\n", in.Done, in.Told); fits(text, domain.MaxText) {
		return doneBelow, text, ""
	}
	return doneBelow, in.Done, in.Told
}

// doneIn reads what doneInNote wrote.
func doneIn(n domain.Note) string {
	if n.Activity != doneBelow {
		return n.Activity
	}
	return joinFilled("\n", n.FollowUp, n.Response)
}

func joinFilled(between string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(s string) bool { return s == "" }), between)
}

// Fears returns the kind of the mark that an incident raises, or "". The dead need no watch.
func (in IncidentReport) Fears() danger.Kind {
	switch {
	case in.Event == selfHarm:
		return danger.SuicideThoughts
	case in.Event != deathEvent && (in.Serious || slices.Contains(seriousEvents, in.Event)):
		return danger.Incident
	}
	return ""
}

// putNote stores a note of the staff. An incident and an urgent note wait for somebody; a correction is the same incident.
// The caller saves the case.
func (f *caseTx) putNote(n domain.Note, fears danger.Kind) error {
	if err := put(f.tx, domain.NotesTable, f.c.ID, string(n.ID), n); err != nil {
		return err
	}
	if n.Kind != incidentNote && fears == "" {
		return nil
	}
	index, err := noteindex.Of(f.tx, f.c.ID)
	if err != nil {
		return err
	}
	return f.incidentWaits(string(index.FirstWording(n.ID)), n.Event, fears)
}

// incidentWaits has an incident wait for somebody, and marks the person if anything is feared. The caller saves the case.
func (f *caseTx) incidentWaits(id, event string, fears danger.Kind) error {
	r := newRecord(f, danger.Entry{Reported: id})
	r.ID, r.Handoff = care.ID(signID("reported", id)), f.transferUnderWay()
	found, err := stored.Has(f.tx, table.Dangers, f.c.ID, r.ID)
	if err == nil && !found {
		err = put(f.tx, care.DangersTable, f.c.ID, string(r.ID), r)
	}
	if err == nil && event == deathEvent {
		err = f.askToConfirmDeath(id)
	}
	if fears = cmp.Or(fears, IncidentReport{Event: event}.Fears()); err == nil && fears != "" {
		_, err = f.raise(f.signOfNote(id, fears))
	}
	return err
}

func (f *caseTx) signOfNote(id string, fears danger.Kind) danger.Sign {
	return danger.Sign{ID: signID("incident", id), Kind: fears, Since: f.now, By: f.by, Balai: f.cfg.Balai, Incident: id}
}

// WaitingIncidents returns the entries of the incidents in the case of d that nobody has seen to.
func (d DangerFile) WaitingIncidents() (list []care.Record[danger.Entry]) {
	for _, r := range d.episodes[0].entries {
		if _, handled := handlingOf(d.episodes[0].entries, r.Data.Reported); r.Data.Reported != "" && !handled && !isOver(d.Case) {
			list = append(list, r)
		}
	}
	return list
}

func handlingOf(entries []care.Record[danger.Entry], incident string) (care.Record[danger.Entry], bool) {
	return domain.First(entries, func(r care.Record[danger.Entry]) bool {
		return r.Data.Handled != nil && r.Data.Handled.Incident == incident
	})
}

// Incidents returns all incidents of a case: first those with something left to do, and the newest
// first. The error is NotFound or Forbidden.
func (cs *Cases) Incidents(ctx context.Context, by domain.Actor, id domain.CaseID) ([]ReportedIncident, error) {
	return read(ctx, cs, by, string(table.CareIncidents), id, func(r *domain.GuardedTx, c domain.Case) ([]ReportedIncident, error) {
		return cs.incidentsFor(r, by, c)
	})
}

func incidentOfNote(n domain.Note) ReportedIncident {
	return ReportedIncident{
		ID: string(n.ID), Note: n.ID, By: n.By, Written: n.Written, Profession: n.Profession, Balai: n.Balai, Hidden: n.Hidden,
		IncidentReport: IncidentReport{Event: n.Event, Account: n.Text, At: n.At, Place: n.Place, Done: doneIn(n)},
	}
}

func (cs *Cases) incidentsFor(tx domain.Tx, by domain.Actor, c domain.Case) ([]ReportedIncident, error) {
	index, err := noteindex.Of(tx, c.ID)
	if err != nil {
		return nil, err
	}
	register, err2 := care.RecordsOf(tx, care.CareIncidentsTable, c.ID)
	entries, err3 := care.RecordsOf(tx, care.DangersTable, c.ID)
	tasks, err4 := care.RecordsOf(tx, care.TasksTable, c.ID)
	reported := map[domain.NoteID]bool{}
	for _, e := range entries {
		reported[domain.NoteID(e.Data.Reported)] = true
	}
	notes, err1 := cs.notesFor(tx, by, c, index, index.Where(func(n *noteindex.Outline) bool {
		first := n.ID
		if n.Corrects != "" {
			first = index.FirstWording(n.ID)
		}
		return (n.Kind == incidentNote || reported[first]) && index.CorrectedBy(n.ID) == ""
	}))
	list := []ReportedIncident{}
	for _, n := range notes {
		i := incidentOfNote(n)
		i.ID, i.Day = string(index.FirstWording(n.ID)), domain.DayOf(n.At.In(cs.cfg.Zone))
		list = append(list, i)
	}
	for _, r := range register {
		d := r.Data
		report := IncidentReport{Event: d.Kind, Account: d.Account, Place: d.Place, Done: domain.Visible(d.Done + "\n" + d.Told)}
		list = append(list, ReportedIncident{ID: string(r.ID), IncidentReport: report, Day: d.Day, By: r.By, Written: r.Written, Balai: r.Balai})
	}
	for i := range list {
		list[i].follow(entries, tasks, isOver(c))
	}
	rank := func(i ReportedIncident) int { return slices.Index([]bool{i.Waits, i.IsOpen(), true}, true) }
	slices.SortFunc(list, func(a, b ReportedIncident) int {
		return cmp.Or(rank(a)-rank(b), cmp.Compare(b.Day, a.Day), b.At.Compare(a.At), cmp.Compare(a.ID, b.ID))
	})
	return list, errors.Join(err1, err2, err3, err4)
}

// follow adds what became of i.
func (i *ReportedIncident) follow(entries []care.Record[danger.Entry], tasks []care.Record[care.Task], ended bool) {
	r, handled := handlingOf(entries, i.ID)
	for _, e := range entries {
		i.Waits = i.Waits || e.Data.Reported == i.ID && !handled && !ended
		if s := e.Data.Raised; s != nil && s.ID == signID("incident", i.ID) {
			i.Serious = true
			if s.Kind == danger.SuicideThoughts && i.Event == "lainnya" {
				i.Event = selfHarm
			}
		}
	}
	if !handled {
		return
	}
	i.Handling = &IncidentHandled{At: r.Written, By: r.By, Balai: r.Balai}
	if !i.Hidden {
		i.Handling.Done = r.Data.Handled.Done
	}
	if t, found := domain.First(tasks, func(t care.Record[care.Task]) bool { return string(t.ID) == r.Data.Handled.Task }); found {
		if i.Handling.Next, i.Handling.Due = t.Data.What, t.Data.Due; t.Data.Done.IsZero() && !ended {
			i.Handling.Task = t.ID
		}
	}
}

// HandleIncident says what was done about an incident, which then waits no longer. A mark stays.
//
// The error is Invalid with the fields, Conflict if somebody has seen to it already or the case has
// ended, Forbidden or NotFound.
func (cs *Cases) HandleIncident(
	ctx context.Context, by domain.Actor, id domain.CaseID, incident string, in IncidentHandling,
) (out ReportedIncident, err error) {
	err = cs.write(ctx, by, domain.AddToCase, ofIncident, id, func(f *caseTx) error {
		if err := in.check(f.day(f.now)); err != nil {
			return err
		}
		find := func() (found bool, err error) {
			all, err := cs.incidentsFor(f.tx, by, f.c)
			out, found = domain.First(all, func(i ReportedIncident) bool { return i.ID == incident })
			return found, err
		}
		found, err := find()
		_, closed := cs.addition(f.c, true)
		switch {
		case cmp.Or(err, closed) != nil:
			return cmp.Or(err, closed)
		case !found:
			return domain.NotFound.Because("there is no such record")
		case out.Hidden:
			return domain.Forbidden.Because("this part of the case is for those who work with it")
		case out.Handling != nil:
			return domain.Conflict.Because("somebody has seen to this incident already")
		}
		if err := f.handle(out, in); err != nil {
			return err
		}
		_, err = find()
		return err
	})
	return stored.ZeroOnError(out, err)
}

func (in IncidentHandling) check(today domain.Day) error {
	var faults domain.Checker
	faults.Need("done", in.Done, domain.MaxText)
	faults.Text("next", in.Next, domain.MaxValue)
	if faults.Day("due", in.Due); len(faults) == 0 && in.Due != "" && in.Due < today {
		faults.Addf("due", "is on a day that has passed")
	}
	return domain.JoinFieldErrors(faults...)
}

func (f *caseTx) handle(i ReportedIncident, in IncidentHandling) error {
	var n domain.Note
	if _, err := domain.NotesTable.Get(f.tx, f.c.ID, i.ID, &n); err != nil {
		return err
	}
	handled := danger.Handled{Incident: i.ID, Done: in.Done, Private: n.Confidential}
	if domain.Visible(in.Next) != "" {
		task := newRecord(f, care.Task{What: in.Next, Due: cmp.Or(in.Due, f.day(f.now).Plus(1))})
		handled.Task, task.Handoff = string(task.ID), f.transferUnderWay()
		if err := put(f.tx, care.TasksTable, f.c.ID, string(task.ID), task); err != nil {
			return err
		}
	}
	r := newRecord(f, danger.Entry{Handled: &handled})
	r.Handoff = f.transferUnderWay()
	return saveRecord(f, care.DangersTable, r)
}
