package caseload

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"time"

	"serasi/node/cases/caseload/noteindex"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/writehook"
	"serasi/node/domain/forms"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
)

// Assistance holds the use cases of the professions that help with a case and do not read its
// file. Its results have types of their own, filled field by field: see needToKnow.
type Assistance struct{ cs *Cases }

// Assistance returns the use cases of the other professions on the cases of cs.
func (cs *Cases) Assistance() Assistance { return Assistance{cs} }

// Assisted is somebody whom the reader helps.
type Assisted struct {
	Case   domain.CaseID `json:"case"`
	Number string        `json:"number"`
	Name   string        `json:"name"`
	Age    string        `json:"age,omitempty"`
	As     domain.Role   `json:"as,omitempty" doc:"The profession of the reader in this team"`
	Alert  string        `json:"alert,omitempty"`
	Where  string        `json:"where,omitempty" doc:"The bed or the address, for professions that go there"`
	Away   *care.Absence `json:"away,omitempty" doc:"The person is not in that bed now. During a transfer, its kind is berangkat or tiba di balai lain"`
	Tasks  []BriefTask   `json:"tasks,omitempty" doc:"Of the reader, the soonest first"`

	Danger danger.Mark `json:"danger,omitzero"`
	House  care.ID     `json:"house,omitempty" doc:"Of that bed"`
}

// A Brief is all that a profession sees of a case.
type Brief struct {
	Assisted
	Initials string          `json:"initials"`
	Sex      string          `json:"sex,omitempty"`
	Language string          `json:"language,omitempty"`
	Phone    string          `json:"phone,omitempty"`
	Worker   string          `json:"worker,omitempty" doc:"Name of the social worker who leads the case"`
	Need     string          `json:"need,omitempty" doc:"Why the person is here; for psychologists, nurses and therapists"`
	Requests []forms.Request `json:"requests,omitempty" doc:"Sections that the reader is asked for"`
	Planned  bool            `json:"planned,omitempty" doc:"A plan is approved"`
	Sessions []BriefSession  `json:"sessions,omitempty" doc:"The newest 12 of the reader's profession"`
	Facts    []BriefFact     `json:"facts,omitempty"`
	Goals    []BriefGoal     `json:"goals,omitempty"`
	Notes    []BriefNote     `json:"notes,omitempty" doc:"Newest first, 25 a page"`
	Next     string          `json:"next,omitempty" doc:"Cursor of older notes"`
	AllNotes int             `json:"allNotes,omitempty" doc:"How many notes you may read on all pages"`

	GivesDoses bool `json:"givesDoses,omitempty" doc:"You are a carer whom the head lets give the listed doses"`

	ReplacesFile bool `json:"-"` // the reader would have the file, if access were not suspended
}

// A BriefFact is one answer of an assessment.
type BriefFact struct {
	Label string `json:"label"`
	Value string `json:"value"`
}

// A BriefGoal is a goal of the plan.
type BriefGoal struct {
	Aim      string     `json:"aim"`
	Activity string     `json:"activity"`
	Until    domain.Day `json:"until"`

	ID         care.ID `json:"id,omitempty"`
	Sessions   int     `json:"sessions,omitempty" doc:"How many are planned"`
	Given      int     `json:"given,omitempty"`
	GivenToday bool    `json:"givenToday,omitempty"`
}

// A BriefTask is something that the reader has to do.
type BriefTask struct {
	ID   care.ID    `json:"id"`
	What string     `json:"what"`
	Due  domain.Day `json:"due"`
	At   string     `json:"at,omitempty"`
	Late int        `json:"late,omitempty" doc:"Days it is overdue"`
}

// A BriefNote is a note as a profession reads it.
type BriefNote struct {
	ID     domain.NoteID `json:"id"`
	At     time.Time     `json:"at"`
	Kind   string        `json:"kind"`
	Text   string        `json:"text"`
	Author string        `json:"author,omitempty"`
	Own    bool          `json:"own,omitempty"`
}

// An OwnNote is what a profession writes.
type OwnNote struct {
	Kind       string        `json:"kind,omitempty" doc:"progress, visit or incident; without it: progress"`
	Text       string        `json:"text"`
	At         time.Time     `json:"at,omitzero" doc:"When it happened; without it: now"`
	TellWorker bool          `json:"tellWorker,omitempty" doc:"The social worker gets a task to read it. An incident waits for them anyway"`
	Corrects   domain.NoteID `json:"corrects,omitempty" doc:"A note of one's own that this one replaces"`
	Danger     danger.Kind   `json:"danger,omitempty" doc:"This is urgent: the kind of danger, such as other. It marks the person"`
}

// OwnNoteKinds are the kinds of an OwnNote.
var OwnNoteKinds = []string{"progress", "visit", "incident"}

const briefNotes = 25

func (a Assistance) authorizer() access.Authorizer { return access.Authorizer{Clock: a.cs.cfg.Clock} }

// assists refuses whoever assists with no case at all.
func assists(r *domain.GuardedTx, by domain.Actor) error {
	return r.May(access.Assist, &domain.Case{Lead: by.User})
}

// People returns whom by helps or leads now, by name. The error is Forbidden.
func (a Assistance) People(ctx context.Context, by domain.Actor) ([]Assisted, error) {
	list := []Assisted{}
	err := a.cs.cfg.ForReading().ReadVia(ctx, by, access.Assist, ofList, func(r *domain.GuardedTx) error {
		if err := assists(r, by); err != nil {
			return err
		}
		ids, err := a.casesOf(r, by)
		for _, id := range ids {
			c, ok, err := r.Listed(access.Assist, id)
			if ok && c.State != domain.Closed {
				var brief Brief
				brief, err = a.outline(r, by, c)
				list = append(list, brief.Assisted)
			}
			if err != nil {
				return err
			}
		}
		return err
	})
	slices.SortStableFunc(list, func(x, y Assisted) int { return cmp.Compare(x.Name, y.Name) })
	return stored.ZeroOnError(list, err)
}

// casesOf returns the cases in whose team by is, and the open ones that by leads.
func (a Assistance) casesOf(tx domain.Tx, by domain.Actor) ([]domain.CaseID, error) {
	ids, err1 := access.TeamCases(tx, by.User)
	places, err2 := a.authorizer().Workplaces(tx, by)
	err := cmp.Or(err1, err2)
	for _, place := range places {
		there, failed := place.Cases(tx)
		ids, err = append(ids, there...), cmp.Or(err, failed)
	}
	q := domain.Query{Lead: by.User, State: domain.Open, Limit: maxLimit}
	for more := true; more && err == nil; more = q.Cursor != "" {
		var page []domain.CaseID
		page, q.Cursor, err = a.cs.cfg.Index.List(q)
		ids = append(ids, page...)
	}
	slices.Sort(ids)
	return slices.Compact(ids), err
}

// identify returns what every profession knows of a person.
func (a Assistance) identify(tx domain.Tx, by domain.Actor, c domain.Case) (Assisted, domain.Person, error) {
	p, err := PersonForTeam(tx, a.authorizer(), by, c)
	if err != nil {
		return Assisted{}, p, err
	}
	who := Assisted{Case: c.ID, Number: c.Number, Name: p.Name(), Age: domain.Card{}.Known(p, a.cs.cfg.Now()).Age}
	file, err := personFileOf(tx, c)
	if err != nil {
		return who, p, err
	}
	warnings, err := file.warnings()
	if err != nil {
		return who, p, err
	}
	bans, err := bansAsWarnings(tx, a.authorizer(), by, file)
	if err != nil {
		return who, p, err
	}
	who.Alert = Protection{Warnings: append(warnings, bans...)}.Warning()
	dangers, err := file.dangers(tx, c, a.cs.cfg.Balai)
	if err != nil {
		return who, p, err
	}
	who.Danger, err = a.cs.markFor(tx, by, dangers)
	return who, p, err
}

// outline is a brief without facts, goals and notes.
func (a Assistance) outline(tx domain.Tx, by domain.Actor, c domain.Case) (b Brief, err error) {
	who, p, err1 := a.identify(tx, by, c)
	member, _, err2 := a.authorizer().MemberOf(tx, by, c.ID)
	stays, err3 := care.RecordsOf(tx, care.StaysTable, c.ID)
	dues, err4 := a.cs.Care().duesOf(tx, by, c)
	away, err5 := journey.Away(tx, c, care.LatestStay(stays, a.cs.cfg.Balai).Data, a.cs.cfg.Zone)
	if err := errors.Join(err1, err2, err3, err4, err5); err != nil {
		return b, err
	}
	b.Assisted = who
	as := member.ProfessionFor(by)
	b.As, b.GivesDoses = as, as == staffing.Carer && member.GivesDoses
	b.Initials, b.Sex, b.Language = p.Initials(), p.Value(domain.DetailSex), p.Value(domain.DetailLanguage)
	b.ReplacesFile = by.AwaitsPeer() && a.authorizer().HasCareView(tx, by, c)
	if stay, found := care.CurrentStay(stays, a.cs.cfg.Balai); found && (needsToKnow[as].bed || b.ReplacesFile) {
		b.Where, b.Away, b.House = stay.Data.Place, away, stay.Data.House
	}
	if needsToKnow[as].confidential {
		b.Need = c.Need
	}
	if needsToKnow[as].address {
		b.Where = cmp.Or(p.Value(domain.DetailDomicile), p.Value(domain.DetailAddress))
		b.Phone = p.Value(domain.DetailPhone)
	}
	for _, d := range dues {
		if isOwnTask(by, d) {
			b.Tasks = append(b.Tasks, BriefTask{ID: d.ID, What: d.What, Due: d.Due, At: d.At, Late: d.Late})
		}
	}
	return b, nil
}

// isOwnTask leaves out the deadlines of the case itself, whose text is empty or only the code of a balai.
func isOwnTask(by domain.Actor, d care.Due) bool {
	return d.For == by.User && d.What != "" && d.Kind != care.DueFeedback
}

// Brief returns what by needs of a case, with the notes from a cursor on. The error is NotFound,
// Forbidden, or Invalid for the cursor.
func (a Assistance) Brief(
	ctx context.Context, by domain.Actor, id domain.CaseID, lang domain.Language, cursor string,
) (b Brief, err error) {
	err = a.cs.cfg.ForReading().ReadCase(ctx, by, access.Assist, ofCase, id, func(tx *domain.GuardedTx, c domain.Case) (err error) {
		if c.State == domain.Closed { // helping ends when the case does
			return domain.Forbidden.Because("case %s is closed", c.Number)
		}
		if b, err = a.outline(tx, by, c); err != nil {
			return err
		}
		if b.Facts, err = needsToKnow[b.As].findings(tx, c, lang); err != nil {
			return err
		}
		if err := a.addWork(tx, by, &b); err != nil {
			return err
		}
		requests, err := a.cs.Forms().AnswerableRequests(tx, by, c)
		if err != nil {
			return err
		}
		b.Requests = requests
		worker, err := accountOf(tx, c.Lead)
		if err != nil {
			return err
		}
		b.Worker = worker.Name
		return b.addNotes(tx, by, cursor)
	})
	return stored.ZeroOnError(b, err)
}

func (b *Brief) addNotes(tx domain.Tx, by domain.Actor, cursor string) error {
	index, err := noteindex.Of(tx, b.Case)
	if err != nil {
		return err
	}
	unchecked, err := restorestate.UncheckedOf(tx, b.Case)
	if err != nil {
		return err
	}
	authors := map[domain.UserID]domain.User{}
	key := func(n *noteindex.Outline) paging.Key { return paging.By.Newest(n.At).Text(string(n.ID)) }
	page, err := paging.CutCounted(index.Newest(), key, cursor, briefNotes, func(n *noteindex.Outline) (_ bool, err error) {
		if unchecked.Closes(n.Written) && n.By != by.User {
			return false, nil
		}
		if _, isKnown := authors[n.By]; !isKnown {
			authors[n.By], err = accountOf(tx, n.By)
		}
		return index.CorrectedBy(n.ID) == "" && needsToKnow[b.As].reads(by, n.WithoutWords(), authors[n.By]), err
	})
	if err != nil {
		return err
	}
	notes, err := index.Read(tx, page.Items...)
	for _, n := range notes {
		b.Notes = append(b.Notes, briefNote(n, authors[n.By].NameAt(n.Written), by))
	}
	b.Next, b.AllNotes = page.Next, page.Total
	return err
}

func briefNote(n domain.Note, author string, reader domain.Actor) BriefNote {
	return BriefNote{ID: n.ID, At: n.At, Kind: n.Kind, Text: n.Text, Author: author, Own: n.By == reader.User}
}

// AddNote writes a note into the file, under the profession of by. While the case is on its way
// to another balai it is an addendum. The errors are those of Cases.AddNote.
func (a Assistance) AddNote(ctx context.Context, by domain.Actor, id domain.CaseID, in OwnNote) (BriefNote, error) {
	var n domain.Note
	err := a.cs.write(ctx, by, access.Assist, ofNotes, id, func(f *caseTx) (err error) {
		writehook.Returns(ctx, func() BriefNote { return briefNote(n, by.Name, by) })
		n, err = f.addOwnNote(by, in)
		return err
	})
	return stored.ZeroOnError(briefNote(n, by.Name, by), err)
}

func (f *caseTx) addOwnNote(by domain.Actor, in OwnNote) (n domain.Note, err error) {
	as, err := f.Assistance().authorizer().ProfessionIn(f.tx, by, f.c.ID)
	if err != nil {
		return n, err
	}
	how, err := f.addition(f.c, true)
	if err != nil && !f.takesLateVisit(in) {
		return n, err
	}
	as = cmp.Or(as, by.Roles[0])
	var corrected domain.Note // a correction keeps its day
	if domain.IsID(string(in.Corrects)) {
		if _, err := domain.NotesTable.Get(f.tx, f.c.ID, in.Corrects, &corrected); err != nil {
			return n, err
		}
	}
	n = domain.Note{
		ID:           domain.NoteID(f.cfg.NewID()),
		Case:         f.c.ID,
		At:           cmp.Or(in.At, corrected.At, f.now),
		Written:      f.now,
		By:           by.User,
		Balai:        f.cfg.Balai,
		Kind:         cmp.Or(in.Kind, "progress"),
		Text:         in.Text,
		Event:        corrected.Event,
		Place:        corrected.Place,
		Activity:     corrected.Activity,
		Response:     corrected.Response,
		FollowUp:     corrected.FollowUp,
		Profession:   string(as),
		Confidential: needsToKnow[as].confidential,
		Corrects:     in.Corrects,
		Addendum:     how.addendum,
		Handoff:      how.under,
		Epoch:        how.epoch,
		Version:      1,
	}
	var faults domain.Checker
	if faults.OneOf("kind", n.Kind, OwnNoteKinds...); len(faults) == 0 {
		faults = slices.Concat(n.Check(), in.Danger.Check(), futureTimeFieldErrors(n.At, f.now))
	}
	if err := cmp.Or(domain.JoinFieldErrors(faults...), mayCorrect(f.tx, &n)); err != nil {
		return n, err
	}
	if in.TellWorker && n.Kind != incidentNote && by.User != f.c.Lead {
		// A task for nobody in particular is for whoever leads the case, now or next.
		if err := f.addTaskToRead(by, n); err != nil {
			return n, err
		}
	}
	if err := f.putNote(n, in.Danger); err != nil {
		return n, err
	}
	return n, f.Save(true)
}

// FinishTask says that a task of by is done. The error is NotFound if by has no such open task.
func (a Assistance) FinishTask(ctx context.Context, by domain.Actor, id domain.CaseID, task care.ID) error {
	return a.cs.write(ctx, by, access.Assist, ofTask, id, func(f *caseTx) error {
		dues, err := a.cs.Care().duesOf(f.tx, by, f.c)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(dues, func(d care.Due) bool { return d.ID == task && isOwnTask(by, d) }) {
			return domain.NotFound.Because("nothing of the kind is due in this case")
		}
		_, err = a.cs.Care().finishTask(f, by, task, "")
		return err
	})
}

// AssistedTable is a list of People to take away. It names nobody.
func AssistedTable(people []Assisted, lang domain.Language) paging.Table {
	t := paging.New("dampingan", lang, "Nomor kasus|Sebagai|Tugas terbuka", "Case number|As|Open tasks")
	for _, p := range people {
		t.Rows = append(t.Rows, []string{p.Number, string(p.As), strconv.Itoa(len(p.Tasks))})
	}
	return t
}
