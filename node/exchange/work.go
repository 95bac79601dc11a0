package exchange

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// pause is how long Run waits after a fault before it tries again.
const pause = 10 * time.Second

// Run does the long work of imports until ctx ends: dry runs, opening and
// taking back. Each batch is one transaction that also says how far it came, so
// a crash neither loses a row nor opens one twice.
func (svc *Service) Run(ctx context.Context) {
	for ctx.Err() == nil {
		busy, err := svc.work(ctx)
		if err != nil && ctx.Err() == nil {
			svc.cfg.Log.Error("an import does not go on", "err", err)
		}
		if busy && err == nil {
			continue
		}
		select {
		case <-ctx.Done():
		case <-svc.bell:
		case <-time.After(pause):
		}
	}
}

// work does one batch of the first import that has work.
func (svc *Service) work(ctx context.Context) (busy bool, err error) {
	svc.writing.Lock()
	defer svc.writing.Unlock()
	var next Upload
	err = svc.cfg.Store.View(func(tx casework.Tx) error {
		all, err := svc.allUploads(tx)
		if i := slices.IndexFunc(all, Upload.Working); i >= 0 {
			next = all[i]
		}
		return err
	})
	if err != nil || next.ID == "" {
		return false, err
	}
	switch next.State {
	case ImportChecking:
		err = svc.check(ctx, next)
	case ImportRunning:
		err = svc.open(ctx, next)
	case ImportUndoing:
		err = svc.takeBack(ctx, next)
	}
	svc.mu.Lock()
	close(svc.step)
	svc.step = make(chan struct{})
	svc.mu.Unlock()
	return true, err
}

// rows reads up to n rows of an import that f wants, from the row numbered from
// on, and the number of the row after them, or 0.
func (svc *Service) rows(tx casework.Tx, id ImportID, from, n int, f func(ImportRow) bool) (out []ImportRow, next int, err error) {
	err = tx.Each(table.ImportRows, string(id), rowID(from), func(_ string, decode func(any) error) (bool, error) {
		var r ImportRow
		if err := decode(&r); err != nil {
			return false, err
		}
		if len(out) == n {
			next = r.No
			return false, nil
		}
		if f == nil || f(r) {
			out = append(out, r)
		}
		return true, nil
	})
	return out, next, err
}

// check is the dry run of the whole table. It is short enough to be done at
// once: nothing is written but what it found.
func (svc *Service) check(ctx context.Context, u Upload) error {
	var rows []ImportRow
	err := svc.cfg.Store.View(func(tx casework.Tx) (err error) {
		rows, _, err = svc.rows(tx, u.ID, 0, MaxRows+1, nil)
		return err
	})
	if err != nil {
		return err
	}
	u.Rounded = rounded(u, rows)
	u.American, u.Mixed = u.DayColumns(rows)
	reader := svc.reader(u)
	twins := map[string]int{}
	u.Good, u.Bad, u.Doubles, u.Done = 0, 0, 0, 0
	for some := range slices.Chunk(rows, batch) {
		for i := range some {
			if len(some[i].Cells) > 0 { // else see Forget
				svc.checkRow(reader, twins, u, &some[i])
			}
			switch some[i].State {
			case RowGood:
				u.Good++
			case RowDouble:
				u.Doubles++
			default:
				u.Bad++
			}
		}
		u.Done += len(some)
		if u.Done == len(rows) {
			u.State = ImportChecked
		}
		if err := svc.saveProgress(ctx, &u, some); err != nil {
			return err
		}
	}
	return nil
}

func (svc *Service) reader(u Upload) Reader {
	return Reader{
		Targets:  u.Targets,
		Headings: u.Headings,
		Defaults: u.Defaults,
		Rounded:  u.Rounded,
		American: u.American,
		Mixed:    u.Mixed,
		Today:    svc.now().In(svc.cfg.Zone),
	}
}

// saveProgress writes rows and how far the work is, in one transaction.
func (svc *Service) saveProgress(ctx context.Context, u *Upload, rows []ImportRow) error {
	return svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		for _, r := range rows {
			if err := putRow(tx, u.ID, r); err != nil {
				return err
			}
		}
		return svc.save(tx, u)
	})
}

// rounded reports whether the column of NIK was rounded by a spreadsheet.
func rounded(u Upload, rows []ImportRow) bool {
	at := slices.Index(u.Targets, Target(casework.ClaimNIK))
	if at < 0 {
		return false
	}
	var column []casework.NIK
	for _, r := range rows {
		if len(r.Cells) == 0 { // see Forget
			continue
		}
		if n, err := casework.ParseNIK(strings.TrimSuffix(r.Cells[at], ".0")); err == nil {
			column = append(column, n)
		}
	}
	return casework.ColumnRounded(column)
}

// checkRow reads one row, and looks for who it may be: in the file and here.
func (svc *Service) checkRow(reader Reader, twins map[string]int, u Upload, r *ImportRow) {
	l, bad, doubts := reader.Read(r.Cells)
	r.State, r.Faults, r.Doubts, r.Twins, r.Same = RowGood, bad, doubts, nil, 0
	if len(bad) > 0 {
		r.State = RowBad
		return
	}
	p := casework.Person{Claims: l.Intake.Claims}
	for _, key := range keysOf(p) {
		if twins[key] != 0 && r.Same == 0 {
			r.Same = twins[key]
		} else if twins[key] == 0 {
			twins[key] = r.No
		}
	}
	for _, m := range svc.cfg.Doubles(p, 5) {
		r.Twins = append(r.Twins, m.Case)
	}
	if r.Twins = svc.visible(u.Worker.Actor(), r.Twins); len(r.Twins) > 0 || r.Same != 0 {
		r.State = RowDouble
	}
}

// keysOf are what two rows of one file must not share.
func keysOf(p casework.Person) (keys []string) {
	if n, err := casework.ParseNIK(p.Value(casework.ClaimNIK)); err == nil && n != "" {
		keys = append(keys, "nik "+string(n))
	}
	name, born := strings.ToLower(p.Value(casework.ClaimName)), p.Value(casework.ClaimBorn)
	if name != "" && len(born) == len("2006-01-02") {
		keys = append(keys, "name "+name+" "+born)
	}
	return keys
}

// visible drops the cases that by may not find: by must not learn that they exist.
func (svc *Service) visible(by casework.Actor, ids []casework.CaseID) (out []casework.CaseID) {
	err := svc.cfg.Store.View(func(tx casework.Tx) error {
		for _, id := range ids {
			var c casework.Case
			found, err := tx.Get(table.Cases, string(id), string(id), &c)
			if err != nil {
				return err
			}
			if found && svc.cfg.Gate.Check(tx, by, casework.Find, &c) == nil {
				out = append(out, id)
			}
		}
		return nil
	})
	if err != nil {
		svc.cfg.Log.Warn("possible doubles could not be read", "err", err)
	}
	return out
}

// open opens the cases of one batch.
func (svc *Service) open(ctx context.Context, u Upload) error {
	reader := svc.reader(u)
	by := u.Worker.Actor()
	wanted := func(r ImportRow) bool {
		return r.State == RowGood || u.Also && r.State == RowDouble
	}
	return svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		rows, next, err := svc.rows(tx, u.ID, u.Done, batch/4, wanted)
		if err != nil {
			return err
		}
		for _, r := range rows {
			l, _, _ := reader.Read(r.Cells)
			c, mark, err := svc.cfg.Cases.Enter(tx, by, l)
			switch {
			case errors.Is(err, casework.Invalid), errors.Is(err, casework.Forbidden):
				_, words := casework.Explain(err)
				r.State, r.Faults = RowBad, []CellFault{{Column: -1, Words: words}}
				u.Bad++
			case err != nil:
				return fmt.Errorf("open row %d: %w", r.No, err)
			default:
				r.State, r.Case, r.Number, r.Mark, r.Cells = RowOpened, c.ID, c.Number, mark, nil
				u.Opened++
			}
			if err := putRow(tx, u.ID, r); err != nil {
				return err
			}
		}
		if u.Done = next; next == 0 {
			u.State, u.Done = ImportDone, u.Rows
		}
		return svc.save(tx, &u)
	})
}

// takeBack withdraws the cases of one batch, and shreds all that were withdrawn
// after the last.
func (svc *Service) takeBack(ctx context.Context, u Upload) error {
	by := u.Worker.Actor()
	var gone []casework.CaseID
	opened := func(r ImportRow) bool { return r.State == RowOpened || r.State == RowKept }
	last := false
	err := svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		rows, next, err := svc.rows(tx, u.ID, u.Done, batch/4, opened)
		if err != nil {
			return err
		}
		for _, r := range rows {
			why, err := svc.cfg.Cases.Withdraw(tx, by, r.Case, r.Mark)
			if err != nil {
				return fmt.Errorf("take back row %d: %w", r.No, err)
			}
			if r.State, r.Why = RowUndone, why; why != "" {
				r.State = RowKept
			} else {
				gone = append(gone, r.Case)
			}
			if err := putRow(tx, u.ID, r); err != nil {
				return err
			}
		}
		if last = next == 0; !last {
			u.Done = next
		}
		return svc.save(tx, &u)
	})
	if err != nil {
		return err
	}
	for _, id := range gone {
		svc.cfg.Forget(id)
	}
	if !last {
		return nil
	}
	return svc.shred(ctx, u)
}

// shred destroys what is left of the cases that were taken back: their keys, and
// with them the lines that name them in the file of the case. It is done before
// the import says that it is undone, so a crash repeats it.
func (svc *Service) shred(ctx context.Context, u Upload) error {
	var owners []string
	u.Opened, u.Undone, u.Kept = 0, 0, 0
	err := svc.cfg.Store.View(func(tx casework.Tx) error {
		rows, _, err := svc.rows(tx, u.ID, 0, MaxRows+1, func(r ImportRow) bool { return r.Case != "" })
		for _, r := range rows {
			if r.State == RowUndone {
				owners = append(owners, string(r.Case))
				u.Undone++
			} else {
				u.Opened++
				u.Kept++
			}
		}
		return err
	})
	if err != nil {
		return err
	}
	if err := svc.cfg.Shred(ctx, owners...); err != nil {
		return fmt.Errorf("erase the cases that were taken back: %w", err)
	}
	return svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		u.State, u.Done = ImportUndone, u.Rows
		return svc.save(tx, &u)
	})
}
