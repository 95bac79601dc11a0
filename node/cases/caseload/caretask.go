package caseload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
)

// AddTask writes down something to be done. The errors are those of
// Cases.Edit, but tasks can be written in every state but handed over.
func (k *Care) AddTask(ctx context.Context, by domain.Actor, id domain.CaseID, t care.Task) (care.Record[care.Task], error) {
	t = care.Task{What: t.What, Due: t.Due, At: t.At, Place: t.Place, For: t.For}
	var r care.Record[care.Task]
	if err := domain.JoinFieldErrors(t.Check()...); err != nil {
		return r, err
	}
	err := k.cs.write(ctx, by, domain.AddToCase, ofTask, id, func(f *caseTx) error {
		if err := tasksOpen(f.c); err != nil {
			return err
		}
		faults, err := f.assigneeFieldErrors(t.For)
		if err := errors.Join(domain.JoinFieldErrors(faults...), err); err != nil {
			return err
		}
		r = newRecord(f, t)
		return saveRecord(f, care.TasksTable, r)
	})
	return stored.ZeroOnError(r, err)
}

// FinishTask says that something is done, whether somebody wrote it down or the node derived it
// from the case. A second call changes nothing. The error is NotFound if nothing of the kind is
// due in the case, Conflict if care.EndsByRecord, else those of AddTask.
func (k *Care) FinishTask(ctx context.Context, by domain.Actor, id domain.CaseID, task care.ID, result string) (care.Record[care.Task], error) {
	var r care.Record[care.Task]
	if err := checkWords("result", result); err != nil {
		return r, err
	}
	err := k.cs.write(ctx, by, domain.AddToCase, ofTask, id, func(f *caseTx) (err error) {
		r, err = k.finishTask(f, by, task, result)
		return err
	})
	return stored.ZeroOnError(r, err)
}

func (k *Care) finishTask(f *caseTx, by domain.Actor, task care.ID, result string) (r care.Record[care.Task], err error) {
	if err := tasksOpen(f.c); err != nil {
		return r, err
	}
	found, err := care.TasksTable.Get(f.tx, f.c.ID, task, &r)
	switch {
	case err != nil:
		return r, fmt.Errorf("read a task of case %s: %w", f.c.ID, err)
	case !found:
		if r, err = k.autoTask(f, by, task); err != nil {
			return r, err
		}
	case !r.Data.Done.IsZero() && !care.EndsByRecord(r.Data.Kind):
		return r, nil
	}
	if care.EndsByRecord(r.Data.Kind) {
		return r, domain.Conflict.Because("this task ends by itself once its work is recorded in the case")
	}
	done := r.Data.EndedAs(care.Task{Done: f.now, DoneBy: by.User, Result: result})
	err = endRecord(f, ChangeTaskDone, care.TasksTable, &r, r.Version, done, "")
	return r, err
}

// autoTask makes the record of a task that the node derived from the case and that is open now.
func (k *Care) autoTask(f *caseTx, by domain.Actor, id care.ID) (care.Record[care.Task], error) {
	list, err := k.duesOf(f.tx, by, f.c)
	if err != nil {
		return care.Record[care.Task]{}, err
	}
	i := slices.IndexFunc(list, func(d care.Due) bool { return d.ID == id })
	if i < 0 {
		return care.Record[care.Task]{}, domain.NotFound.Because("nothing of the kind is due in this case")
	}
	d := list[i]
	r := newRecord(f, care.Task{Kind: d.Kind, What: d.What, Due: d.Due, For: d.For})
	r.ID, r.Version = id, 0
	return r, nil
}

// duesOf returns what is due in one case as by may know it, the soonest first.
func (k *Care) duesOf(tx domain.Tx, by domain.Actor, c domain.Case) ([]care.Due, error) {
	cal, err := CalendarOf(tx)
	if err != nil {
		return nil, err
	}
	all, err := k.cs.dues(tx, c, cal)
	if err != nil {
		return nil, err
	}
	list := all[:0]
	for _, d := range all {
		shown, err := k.cs.maySeeDue(tx, by, d)
		if err != nil {
			return nil, err
		}
		if shown {
			list = append(list, d)
		}
	}
	today := k.cs.cfg.Today()
	for i := range list {
		list[i].Late = max(0, list[i].Due.Until(today))
	}
	care.SortDues(list)
	return list, nil
}

// asksForDouble reports whether d is about a possible double. Only people who may find the other
// case see such a task.
func asksForDouble(d care.Due) bool { return d.Kind == care.DueDouble }

func (cs *Cases) dues(tx domain.Tx, c domain.Case, cal care.Calendar) ([]care.Due, error) {
	if c.State == domain.HandedOver {
		return nil, nil
	}
	d := care.Dossier{Case: c, Balai: cs.cfg.Balai, Zone: cs.cfg.Zone}
	steps, err := timeline.StepsTable.Rows(tx, c.ID)
	if err != nil {
		return nil, err
	}
	for _, row := range steps {
		d.Steps = append(d.Steps, row.HistoryEntry)
		d.Imported = cmp.Or(d.Imported, row.Imported)
	}
	if d.Consents, err = domain.ConsentsTable.Rows(tx, c.ID); err != nil {
		return nil, err
	}
	d.Consents = slices.DeleteFunc(d.Consents, domain.Consent.IsVoid)
	if d.Care, err = care.Read(tx, c.ID, table.Tasks, table.Plans, table.Conferences, table.Discharges, table.Visits); err != nil {
		return nil, err
	}
	if d.Merged, d.OldBed, err = MergerArrival(tx, c, cs.cfg.Balai); err != nil {
		return nil, err
	}
	if err := readMissingWork(tx, &d); err != nil {
		return nil, err
	}
	if err := readReviewNeeds(tx, &d, cal); err != nil {
		return nil, err
	}
	known, err := cs.likelyDoubles(tx, c)
	if err != nil {
		return nil, err
	}
	d.Double = len(known) > 0
	dues := d.Dues(cal)
	if err := cs.passToLead(tx, c, dues); err != nil {
		return nil, err
	}
	return cs.withoutAftercareIfBack(tx, c, dues)
}

// duesIn returns a function that lists the tasks of a case in tx, for the task index.
func (cs *Cases) duesIn(tx domain.Tx, cal care.Calendar) func(domain.Case) ([]care.Due, error) {
	return func(c domain.Case) ([]care.Due, error) { return cs.dues(tx, c, cal) }
}

// maySeeDue reports whether by, who may read the case of d, is shown d. A task about a double reveals that
// another case exists, and so does the absence of an aftercare visit.
func (cs *Cases) maySeeDue(tx domain.Tx, by domain.Actor, d care.Due) (bool, error) {
	if !asksForDouble(d) && !isAftercare(d) {
		isClosed, err := quotesClosedNote(tx, cs.authorizer, by, d)
		return !isClosed, err
	}
	c, err := domain.CaseOf(tx, d.Case)
	if err != nil {
		return false, err
	}
	if isAftercare(d) {
		isBack, err := cs.isBackInConfidence(tx, by, cs.visitOn(d.Due, c))
		return !isBack, err
	}
	known, err := cs.countLikelyDoubles(tx, by, c)
	return known > 0, err
}

// Tasks returns a page of what is due in the cases that by may read: for people at risk first, then what is
// late and what is urgent. It is one line in the trail.
func (k *Care) Tasks(ctx context.Context, by domain.Actor, q care.TaskQuery) (domain.Page[care.Due], error) {
	page, _, err := k.TasksAndCounts(ctx, by, q)
	return page, err
}

// TasksAndCounts is Tasks with the counts of its filters.
func (k *Care) TasksAndCounts(
	ctx context.Context, by domain.Actor, q care.TaskQuery,
) (page domain.Page[care.Due], counts TaskCounts, err error) {
	limit, err := paging.Limit(q.Limit)
	if err := errors.Join(err, domain.JoinFieldErrors(q.Check()...)); err != nil {
		return page, counts, err
	}
	of, today := by.User, k.cs.cfg.Today()
	if q.Whose == care.TasksAll || q.Whose == care.TasksUnit {
		of = ""
	}
	list, err := k.cs.taskIndex.Dues(ctx, cmp.Or(q.For, of))
	if err != nil {
		return page, counts, err
	}
	list = slices.DeleteFunc(list, func(d care.Due) bool { return !inScope(by, q, d, today) })
	err = k.cs.cfg.Read(ctx, by, domain.Find, ofTasks, func(r *domain.GuardedTx) (err error) {
		if list, err = k.readableDues(r, by, list, today); err != nil {
			return err
		}
		list, counts = narrowTasks(list, q)
		k.markRisks(r, by, list)
		page, err = paging.Cut(list, care.Due.SortKey, q.Cursor, limit)
		if err != nil {
			return err
		}
		return nameDues(r, page.Items)
	})
	if err != nil {
		return domain.Page[care.Due]{}, TaskCounts{}, err
	}
	return page, counts, nil
}

// NextTasks returns the first n of by's own tasks that are due after a day. It opens no more cases than those need.
func (k *Care) NextTasks(ctx context.Context, by domain.Actor, after domain.Day, n int) (next []care.Due, err error) {
	list, err := k.cs.taskIndex.Dues(ctx, by.User)
	if err != nil {
		return nil, err
	}
	list = slices.DeleteFunc(list, func(d care.Due) bool { return d.For != by.User || d.Due <= after })
	if len(list) == 0 { // nothing is read, so the trail needs no line
		return nil, nil
	}
	care.SortDues(list)
	err = k.cs.cfg.Read(ctx, by, domain.Find, ofTasks, func(r *domain.GuardedTx) error {
		for len(next) < n && len(list) > 0 {
			take := min(n-len(next), len(list))
			readable, err := k.readableDues(r, by, list[:take], k.cs.cfg.Today())
			if err != nil {
				return err
			}
			next, list = append(next, readable...), list[take:]
		}
		k.markRisks(r, by, next)
		care.SortDues(next)
		return nameDues(r, next)
	})
	return stored.ZeroOnError(next, err)
}

func (k *Care) markRisks(tx domain.Tx, by domain.Actor, list []care.Due) {
	atRisk := k.cs.taskIndex.AtRisk(tx, by)
	for i := range list {
		list[i].AtRisk = atRisk[list[i].Case]
	}
}

// readableDues returns those of list that by may read.
func (k *Care) readableDues(r *domain.GuardedTx, by domain.Actor, list []care.Due, today domain.Day) (out []care.Due, err error) {
	reads, out := map[domain.CaseID]bool{}, make([]care.Due, 0, len(list))
	for _, d := range list {
		may, seen := reads[d.Case]
		if !seen {
			_, may, err = r.Listed(domain.ReadCase, d.Case)
			reads[d.Case] = may
		}
		if may {
			may, err = k.cs.maySeeDue(r, by, d)
		}
		if err != nil {
			return nil, err
		} else if may {
			d.Late = max(0, d.Due.Until(today))
			out = append(out, d)
		}
	}
	return out, nil
}

// inScope applies the filters For, Whose and Within of q.
func inScope(by domain.Actor, q care.TaskQuery, d care.Due, today domain.Day) bool {
	if q.Within > 0 && d.Due > today.Plus(q.Within) {
		return false
	}
	if q.For != "" {
		return d.For == q.For
	}
	switch q.Whose {
	case care.TasksAll:
		return true
	case care.TasksUnit:
		return d.Unit == by.Unit && (d.Unit != "" || by.OneUnit)
	default:
		return d.For == by.User
	}
}

// nameDues adds who each task is about. It is for the few that are shown, whose cases are open already.
func nameDues(r *domain.GuardedTx, list []care.Due) error {
	for i, d := range list {
		c, err := domain.CaseOf(r, d.Case)
		if err != nil {
			return err
		}
		p, err := domain.PersonOf(r, c)
		if err != nil {
			return err
		}
		r.Shows(d.Case)
		list[i].Name = p.Name()
	}
	return nil
}

// readMissingWork adds what tells whether a file lacks its assessment or its plan. Most cases need neither table.
func readMissingWork(tx domain.Tx, d *care.Dossier) (err error) {
	if d.Case.State != domain.Open {
		return nil
	}
	if care.PlanOf(d.Care.Plans).Current == nil {
		d.Care.Services, err = care.RecordsOf(tx, care.ServicesTable, d.Case.ID)
	}
	if err != nil || d.Imported.Backlog == "" {
		return err
	}
	sheets, err := forms.FormSheetsTable.Rows(tx, d.Case.ID)
	bySocialWorker := func(g forms.Signature) bool { return g.Profession == forms.SocialWorker }
	d.Assessed = slices.ContainsFunc(sheets, func(s forms.FormInstance) bool {
		code, _, _, _ := s.Form.Split()
		return code == forms.Assessment && slices.ContainsFunc(s.Signatures, bySocialWorker)
	})
	return err
}
