package caseload

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/data/writehook"
)

// Words of the audit trail for the records of care. They are stored: add, never rename. Reads are
// recorded under the Part constants of package care.
const (
	ofConference = "conference"
	ofPlan       = "plan"
	ofApproval   = "plan approval"
	ofService    = "service"
	ofProvision  = "provision"
	ofIncident   = "incident"
	ofCivil      = "civil paper"
	ofProgramme  = "programme"
	ofVisit      = "aftercare visit"
	ofTask       = "task"
	ofTasks      = "task list"
	ofStay       = "stay"
	ofBoard      = "places"
	ofHouse      = "house"
	ofCalendar   = "calendar"
)

// Care holds the use cases on what is planned and done for a person, where they live, and how it
// ends. It works on the same cases as Cases, by the same rules: one use case is one transaction
// with its line in the trail.
type Care struct {
	cs *Cases
	care.Sheets
}

// Care returns the use cases of care on the cases of cs.
func (cs *Cases) Care() *Care {
	conferences := newSheet(cs, care.ConferencesTable, ofConference, dated("day", func(x *care.Conference) domain.Day { return x.Day }))
	conferences.act = domain.WriteCase
	provisions := newSheet(cs, care.ProvisionsTable, ofProvision, validateProvision)
	provisions.preserve = func(was care.Provision, x *care.Provision) { *x = x.Keeping(was) }
	provisions.current = care.CurrentProvisions
	civil := newSheet(cs, care.CivilPapersTable, ofCivil, dated("since", func(x *care.CivilPaper) domain.Day { return x.Since }))
	civil.current = care.CurrentPapers
	programmes := newSheet(cs, care.ProgrammesTable, ofProgramme, validateProgramme)
	programmes.current = care.CurrentProgrammes
	visits := newSheet(cs, care.VisitsTable, ofVisit, dated("day", func(x *care.Visit) domain.Day { return x.Day }))
	services := newSheet(cs, care.ServicesTable, ofService, validateService)
	services.preserve = func(was care.Service, x *care.Service) { x.Course = was.Course }
	services.afterHandover = checkLateService
	return &Care{cs, care.Sheets{
		Members:     cs.memberSheet(),
		Conferences: conferences,
		Services:    services,
		Provisions:  provisions,
		Incidents:   cs.incidentSheet(),
		Civil:       civil,
		Programmes:  programmes,
		Visits:      visits,
	}}
}

// Kept returns the kinds of record that are written one by one.
func (k *Care) Kept() care.Sheets { return k.Sheets }

// checkInCareOrClosed returns nil if c is open or ended here.
func (cs *Cases) checkInCareOrClosed(c domain.Case) error {
	if c.State == domain.Closed {
		return nil
	}
	return checkInCare(c)
}

// checkResponsible is checkInCareOrClosed for work that waits for the handover, because a cancelled transfer would leave
// it half done: orders, enrolments, relatives and the plan.
func checkResponsible(c domain.Case) error {
	if isResponsible(c) || c.State == domain.Closed || c.TakesAddenda {
		return nil
	}
	return c.Editable()
}

// recordSheet keeps one kind of record: see care.Sheet.
type recordSheet[T care.Checked] struct {
	cs       *Cases
	table    stored.Table[care.Record[T]]
	what     string
	act      domain.Action
	open     func(domain.Case) error
	validate func(f *caseTx, x *T) ([]domain.FieldError, error) // what Check cannot know; may complete x
	preserve func(was T, x *T)                                  // what an edit does not take away; nil: nothing
	added    func(*caseTx, care.Record[T]) error                // what follows from a new record; nil: nothing

	afterHandover func(*caseTx, T) error // whether the sender may still add a record; nil: never

	// current is set for records of a state, which a later record follows. It leaves out those that were followed.
	current func([]care.Record[T]) []care.Record[T]
}

// newSheet is for records that whoever adds to a case writes, also late in a closed case.
func newSheet[T care.Checked](
	cs *Cases, t stored.Table[care.Record[T]], what string, validate func(*caseTx, *T) ([]domain.FieldError, error),
) *recordSheet[T] {
	return &recordSheet[T]{cs: cs, table: t, what: what, act: domain.AddToCase, open: cs.takesRecords, validate: validate}
}

// dated validates a record of something that has happened.
func dated[T any](field string, day func(*T) domain.Day) func(*caseTx, *T) ([]domain.FieldError, error) {
	return func(f *caseTx, x *T) ([]domain.FieldError, error) { return f.futureDayFieldErrors(field, day(x)), nil }
}

// Add writes a new record.
func (s *recordSheet[T]) Add(ctx context.Context, by domain.Actor, id domain.CaseID, data T) (care.Record[T], error) {
	var r care.Record[T]
	err := s.cs.write(ctx, by, s.act, s.what, id, func(f *caseTx) error {
		writehook.Returns(ctx, func() care.Record[T] { return r })
		if err := s.mayAdd(f, data); err != nil {
			return err
		}
		if s.preserve != nil {
			s.preserve(r.Data, &data) // clears what only the node may write
		}
		if err := s.check(f, &data); err != nil {
			return err
		}
		r = newRecord(f, data)
		if s.added != nil {
			if err := s.added(f, r); err != nil {
				return err
			}
		}
		return saveRecord(f, s.table, r)
	})
	return stored.ZeroOnError(r, err)
}

func (s *recordSheet[T]) mayAdd(f *caseTx, data T) error {
	isLate := f.c.State == domain.HandedOver && !f.c.TakesAddenda
	if isLate && s.afterHandover != nil {
		return s.afterHandover(f, data)
	}
	return s.open(f.c)
}

func (s *recordSheet[T]) check(f *caseTx, data *T) error {
	list, err := s.validate(f, data)
	if err != nil {
		return err
	}
	return domain.JoinFieldErrors(append((*data).Check(), list...)...)
}

// Edit changes a record of this balai, or finishes one of another.
func (s *recordSheet[T]) Edit(ctx context.Context, by domain.Actor, id domain.CaseID, row care.ID, version uint64, data T) (care.Record[T], error) {
	var r care.Record[T]
	err := s.cs.write(ctx, by, s.act, s.what, id, func(f *caseTx) error {
		writehook.Returns(ctx, func() care.Record[T] { return r })
		if err := s.open(f.c); err != nil {
			return err
		}
		found, err := s.table.Get(f.tx, id, row, &r)
		if err != nil {
			return fmt.Errorf("read %s of case %s: %w", s.table.Name, id, err)
		}
		if !found {
			return domain.NotFound.Because("there is no such record")
		}
		if f.c.Freezes(r.Balai, r.Handoff) {
			return domain.Frozen.Because("this stays as it was offered; write a new record, which follows the case")
		}
		if s.preserve != nil {
			s.preserve(r.Data, &data)
		}
		if err := s.check(f, &data); err != nil {
			return err
		}
		if r.Balai != s.cs.cfg.Balai {
			return s.changeInherited(f, &r, version, data)
		}
		return updateRecord(f, s.table, &r, version, data)
	})
	return stored.ZeroOnError(r, err)
}

// List returns the records of a case, newest first.
func (s *recordSheet[T]) List(ctx context.Context, by domain.Actor, id domain.CaseID) ([]care.Record[T], error) {
	return read(ctx, s.cs, by, string(s.table.Name), id, func(r *domain.GuardedTx, _ domain.Case) ([]care.Record[T], error) {
		list, err := care.RecordsOf(r, s.table, id)
		slices.Reverse(list)
		return list, err
	})
}

// newRecord makes a record of data, written now by the user of f.
func newRecord[T any](f *caseTx, data T) care.Record[T] {
	return care.Record[T]{
		ID:      care.ID(f.cfg.NewID()),
		Case:    f.c.ID,
		By:      f.by,
		Balai:   f.cfg.Balai,
		Written: f.now,
		Handoff: f.OutgoingTransfer(),
		Version: 1,
		Data:    data,
	}
}

// OutgoingTransfer is the transfer under which what is written now goes out to the other end, as an addendum. It is
// empty unless the case is leaving, or its person has come before the handover.
func (f *caseTx) OutgoingTransfer() domain.HandoffID {
	if f.c.State == domain.OnOffer || f.c.AwaitsHandover() || f.c.TakesAddenda {
		return f.c.Handoff
	}
	return ""
}

// saveRecord writes a record and raises the revision of its case.
func saveRecord[T any](f *caseTx, t stored.Table[care.Record[T]], r care.Record[T]) error {
	if service, is := any(r).(serviceRecord); is {
		if err := (aidLog{f}).beforeSaving(service); err != nil {
			return err
		}
	}
	if err := put(f.tx, t, f.c.ID, string(r.ID), r); err != nil {
		return err
	}
	if err := f.Save(true); err != nil {
		return err
	}
	return f.noticeDeathInRecord(r.Data)
}

// updateRecord writes other words over r, which the caller saw at version. Whoever rewords a record answers for it.
func updateRecord[T any](f *caseTx, t stored.Table[care.Record[T]], r *care.Record[T], version uint64, data T) error {
	return f.keepRecord(ChangeEdit, t.Name, r.ID, func() error { return overwriteRecord(f, t, r, version, data) })
}

// changeRecord is updateRecord for a new state of r, such as an absence or an approval. The author stays.
func changeRecord[T any](f *caseTx, kind ChangeKind, t stored.Table[care.Record[T]], r *care.Record[T], version uint64, data T) error {
	return f.keepRecord(kind, t.Name, r.ID, func() error { return saveVersion(f, t, r, version, data) })
}

// keepRecord keeps the version that staff replace. What the node changes by itself is part of a closure or a death.
func (f *caseTx) keepRecord(kind ChangeKind, t table.Name, id care.ID, change func() error) error {
	if f.by == "" {
		return change()
	}
	return versions{f}.keep(kind, []rowKey{{t, string(id)}}, change)
}

// overwriteRecord is updateRecord that keeps no version, for an import and for a record that follows a workshop's order.
func overwriteRecord[T any](f *caseTx, t stored.Table[care.Record[T]], r *care.Record[T], version uint64, data T) error {
	r.By = f.by
	return saveVersion(f, t, r, version, data)
}

func saveVersion[T any](f *caseTx, t stored.Table[care.Record[T]], r *care.Record[T], version uint64, data T) error {
	if care.KindOf(t.Name).FollowsCustody && r.Balai != f.cfg.Balai {
		r.Balai, r.By = f.cfg.Balai, f.by
	}
	if r.Balai != f.cfg.Balai {
		return domain.Conflict.Because("this was written at %s; only that balai changes it", r.Balai)
	}
	if r.Version != version {
		return domain.Stale(r.Data, data)
	}
	r.Data, r.Version = data, r.Version+1
	r.Handoff = cmp.Or(f.OutgoingTransfer(), r.Handoff)
	return saveRecord(f, t, *r)
}

// SaveRecord writes a record for another feature, which has opened the case and checked the data. r is
// new if it has no ID, and else as it was read. The file counts as changed, and a record that is
// written during a transfer follows it.
func SaveRecord[T any](
	cs *Cases, tx domain.Tx, by domain.UserID, t stored.Table[care.Record[T]], r care.Record[T],
) (care.Record[T], error) {
	if !t.Name.Table().Records() {
		return r, fmt.Errorf("table %q is not declared to travel, so its records would stay behind", t.Name)
	} else if r.ID != "" && care.KindOf(t.Name).Complete {
		return r, fmt.Errorf("the records of table %q are declared Complete, so the next balai could not change this one", t.Name)
	}
	f, err := cs.loadCase(tx, r.Case, by)
	if err != nil {
		return r, err
	}
	if err := checkResponsible(f.c); err != nil {
		return r, err
	}
	if r.ID == "" {
		r = newRecord(f, r.Data)
		return r, saveRecord(f, t, r)
	}
	err = updateRecord(f, t, &r, r.Version, r.Data)
	return r, err
}

// validateService checks the goal that a service names. A service without one is saved too: see care.DuePlan.
func validateService(f *caseTx, x *care.Service) ([]domain.FieldError, error) {
	list := append(f.futureDayFieldErrors("day", x.Day), aidLog{f}.takeWhy(x)...)
	if x.Goal == "" {
		return list, nil
	}
	all, err := care.RecordsOf(f.tx, care.PlansTable, f.c.ID)
	if err != nil {
		return nil, err
	}
	if plan := care.PlanOf(all).Current; plan != nil { // what the goal says need not be typed again
		g, _ := plan.Data.Goal(x.Goal)
		x.Component, x.Activity, x.Base = cmp.Or(x.Component, g.Component), cmp.Or(x.Activity, g.Activity), cmp.Or(x.Base, g.Base)
	}
	more, err := f.inPlan("goal", x.Goal)
	return append(list, more...), err
}

func validateProvision(f *caseTx, x *care.Provision) ([]domain.FieldError, error) {
	list := f.futureDayFieldErrors("since", x.Since)
	if x.Asked == "" || x.Asked > x.Since {
		x.Asked = x.Since
	}
	if x.Goal == "" {
		return list, nil
	}
	more, err := f.inPlan("goal", x.Goal)
	return append(list, more...), err
}

// inPlan returns a fault if no approved version of the plan has this goal.
func (f *caseTx) inPlan(field string, goal care.ID) ([]domain.FieldError, error) {
	all, err := care.RecordsOf(f.tx, care.PlansTable, f.c.ID)
	for _, r := range all {
		if _, ok := r.Data.Goal(goal); ok && !r.Data.Approved.IsZero() {
			return nil, err
		}
	}
	return []domain.FieldError{{Field: field, Words: "is not in an approved plan of this case"}}, err
}
