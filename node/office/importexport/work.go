package importexport

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/programme"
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
		if !busy || err != nil {
			loop.Pause(ctx, pause, svc.bell)
		}
	}
}

// work does one batch of the first import that has work.
func (svc *Service) work(ctx context.Context) (busy bool, err error) {
	svc.writing.Lock()
	defer svc.writing.Unlock()
	var next Upload
	var by domain.Actor
	err = svc.cfg.Store.View(func(tx domain.Tx) error {
		all, err := svc.allUploads(tx)
		if i := slices.IndexFunc(all, Upload.Working); i >= 0 && err == nil {
			next = all[i]
			by, err = svc.workerOf(tx, next)
		}
		return err
	})
	if err != nil || next.ID == "" {
		return false, err
	}
	if svc.running != nil && svc.running.of != next.ID {
		svc.running = nil
	}
	switch next.State {
	case ImportChecking:
		err = svc.check(ctx, by, next)
	case ImportRunning:
		err = svc.open(ctx, by, next)
	case ImportUndoing:
		err = svc.takeBack(ctx, by, next)
	}
	svc.mu.Lock()
	close(svc.step)
	svc.step = make(chan struct{})
	svc.mu.Unlock()
	return true, err
}

// allRows asks rows for all there are.
const allRows = -1

// rows reads up to n rows of an import that f wants, from the row numbered from
// on, and the number of the row after them, or 0.
func (svc *Service) rows(tx domain.Tx, id ImportID, from, n int, f func(ImportRow) bool) (out []ImportRow, next int, err error) {
	return appendRows(nil, tx, id, from, n, f)
}

// appendRows is rows for a caller that knows how many there will be.
func appendRows(out []ImportRow, tx domain.Tx, id ImportID, from, n int, f func(ImportRow) bool) (_ []ImportRow, next int, err error) {
	var r ImportRow
	var cells []string // decoding would grow a list for each row, and leave it too long
	err = importRowsTable.Scan(tx, id, rowID(from), func(at string, decode func(*ImportRow) error) (bool, error) {
		if strings.HasPrefix(at, piecePrefix) {
			return false, nil
		}
		r = ImportRow{Cells: cells[:0]}
		if err := decode(&r); err != nil {
			return false, err
		}
		cells, r.Cells = r.Cells, append([]string(nil), r.Cells...)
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

func (svc *Service) reader(u Upload) *tableReader {
	return newTableReader(u, svc.cfg.Now())
}

// saveProgress writes rows and how far the work is, in one transaction.
func (svc *Service) saveProgress(ctx context.Context, u *Upload, rows []ImportRow) error {
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		for _, r := range rows {
			if err := putRow(tx, u.ID, r); err != nil {
				return err
			}
		}
		return svc.save(tx, u)
	})
}

func (r ImportRow) isUnclear() bool { return r.State == RowDouble && r.Known == "" }

// imports reports whether the run opens a checked row.
func (u Upload) imports(r ImportRow) bool {
	isChosen := r.State == RowGood || u.Also && r.isUnclear()
	return isChosen && (!u.OnlyReady || len(r.Doubts)+len(r.News) == 0)
}

// open imports the rows of one batch, and passes on the news of those that are held.
func (svc *Service) open(ctx context.Context, by domain.Actor, u Upload) (err error) {
	defer func() {
		if err != nil || u.State == ImportDone {
			svc.running = nil
		}
	}()
	reader := svc.reader(u)
	var rows []ImportRow
	err = svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		rows, err = svc.nextRows(tx, &u, reader)
		return err
	})
	if err != nil {
		return err
	}
	read, failed := make([]*rowReader, len(rows)), make([]error, len(rows))
	for i, r := range rows {
		if read[i] = reader.read(r); u.Kind == OfDocuments {
			failed[i] = svc.storeDocument(ctx, by, read[i])
		} else if u.Format.Type == formatArchive {
			failed[i] = svc.storeArchive(ctx, read[i])
		}
	}
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		if u.comparesPeople() {
			return svc.openPeople(tx, by, &u, read)
		}
		for i := range read {
			if err := svc.openRecord(tx, by, &u, read[i], failed[i]); err != nil {
				return fmt.Errorf("import row %d: %w", rows[i].No, err)
			}
		}
		return svc.save(tx, &u)
	})
}

// nextRows returns one batch, and notes in u where the next begins.
func (svc *Service) nextRows(tx domain.Tx, u *Upload, reader *tableReader) (rows []ImportRow, err error) {
	wanted := u.imports
	if u.comparesPeople() {
		if err := svc.compareAgain(tx, reader); err != nil {
			return nil, err
		}
		wanted = func(r ImportRow) bool {
			isPending := r.State == RowGood || r.State == RowDouble
			isOfThisPass := u.LastRows || !svc.running.comesLast(r.No)
			return isPending && isOfThisPass && !r.Settled
		}
	}
	rows, u.Done, err = svc.rows(tx, u.ID, u.Done, batch/4, wanted)
	switch {
	case u.Done != 0:
	case u.comparesPeople() && !u.LastRows:
		u.LastRows = true
	default:
		u.State, u.Done, u.LastRows = ImportDone, u.Rows, false
	}
	return rows, err
}

func (svc *Service) compareAgain(tx domain.Tx, reader *tableReader) error {
	if svc.running != nil {
		return svc.running.catchUp(tx)
	}
	rows, _, err := svc.rows(tx, reader.ID, 0, allRows, nil)
	if err != nil {
		return err
	}
	svc.running, err = svc.compare(tx, reader, rows)
	return err
}

// openPeople writes nothing if somebody was registered a moment ago, so that the batch is compared and tried again.
func (svc *Service) openPeople(tx domain.Tx, by domain.Actor, u *Upload, rows []*rowReader) error {
	if isCurrent, err := svc.running.isCurrent(tx); err != nil || !isCurrent {
		return err
	}
	run := peopleRun{comparison: svc.running, svc: svc, tx: tx, by: by, u: u}
	for _, read := range rows {
		if err := run.do(read, read.row); err != nil {
			return fmt.Errorf("import row %d: %w", read.row.No, err)
		}
	}
	return svc.save(tx, u)
}

// openRecord takes the error with which the row's file was stored.
func (svc *Service) openRecord(tx domain.Tx, by domain.Actor, u *Upload, read *rowReader, err error) error {
	r := read.row
	if err == nil {
		err = svc.enterRow(tx, by, read, &r)
	}
	if err := u.noteEntered(read, &r, read.row, err); err != nil {
		return err
	}
	r.File = nil
	if u.Format.Type == formatArchive { // its file said who may read the row
		r.Cells = nil
	}
	if err := dropFile(tx, u.ID, read.row); err != nil {
		return err
	}
	return putRow(tx, u.ID, r)
}

// noteEntered says in r and u what became of a row. It returns err unless that concerns only this row.
func (u *Upload) noteEntered(read *rowReader, r *ImportRow, before ImportRow, err error) error {
	if isRefusal(err) {
		_, words := domain.Explain(err)
		*r = before
		u.count(before, -1)
		r.State, r.Faults = RowBad, []CellFault{{Column: -1, Words: words}}
		r.withdrawPromises()
		u.Bad++
		return nil
	}
	if r.State == RowDouble && u.OfPeople() {
		r.Doubts = read.doubts
	}
	r.State, r.Cells, r.Group, r.House = RowOpened, nil, "", nil
	r.Signs = domain.StringsOf(read.legacy.Intake.Case().Groups()...) // its marks say that the case is secret
	u.Opened++
	u.Forecast.add(read)
	return err
}

// takeBack withdraws the cases of one batch, and shreds all that were withdrawn
// after the last.
func (svc *Service) takeBack(ctx context.Context, by domain.Actor, u Upload) error {
	var gone []domain.CaseID
	last := false
	err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		rows, next, err := svc.rows(tx, u.ID, u.Done, batch/4, ImportRow.hasWritten)
		if err != nil {
			return err
		}
		var inUse map[domain.BalaiCode]bool
		if u.Kind == OfPartners {
			if inUse, err = partnersInUse(tx); err != nil {
				return err
			}
		}
		for len(rows) > 0 {
			r := rows[0]
			rows = rows[1:]
			if err := svc.takeBackRow(tx, by, &u, &r, inUse); err != nil {
				return fmt.Errorf("take back row %d: %w", r.No, err)
			}
			if r.State == RowUndone && r.Case != "" {
				gone = append(gone, r.Case)
			}
			if rows, err = withKeptFirstRow(tx, u.ID, r, rows); err != nil {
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
		svc.cfg.RemoveFromIndex(id)
	}
	if !last {
		return nil
	}
	return svc.shred(ctx, u)
}

func (r ImportRow) wasImported() bool {
	return slices.Contains([]string{RowOpened, RowKept, RowUndone}, r.State)
}

func (r ImportRow) hasWritten() bool {
	wasMatched := r.Settled && r.For != ""
	return wasMatched || slices.Contains([]string{RowOpened, RowKept}, r.State)
}

// takeBackRow counts an ungranted row as undone, whether its case goes, stays, or was there before.
func (svc *Service) takeBackRow(tx domain.Tx, by domain.Actor, u *Upload, r *ImportRow, inUse map[domain.BalaiCode]bool) (err error) {
	if r.Settled {
		return forgetRow(tx, u.ID, *r)
	}
	if r.Ungranted {
		by = domain.Actor{Via: "node"}
	}
	if r.Ungranted && r.Case == "" {
		err = forgetRow(tx, u.ID, *r)
	} else {
		r.Why, err = svc.withdrawRow(tx, by, u.Kind, *r, inUse)
	}
	if err != nil {
		return err
	}
	if r.Ungranted && r.Why != "" {
		r.For, r.Case = r.Case, ""
	}
	r.State = RowKept
	if r.Ungranted || r.Why == "" {
		r.State = RowUndone
		u.Undone++
	}
	return putRow(tx, u.ID, *r)
}

// withKeptFirstRow adds to rows the first stay of a person, which stayed while the further stay r was there.
func withKeptFirstRow(tx domain.Tx, id ImportID, r ImportRow, rows []ImportRow) ([]ImportRow, error) {
	if r.FirstRow == 0 || r.State != RowUndone {
		return rows, nil
	}
	first, err := importRowsTable.Row(tx, id, rowID(r.FirstRow))
	if first.Ungranted && first.Why != "" {
		first.State, first.Case, first.For = RowKept, first.For, ""
	}
	if first.State == RowKept {
		rows = slices.Insert(rows, 0, first)
	}
	return rows, err
}

func partnersInUse(tx domain.Tx) (map[domain.BalaiCode]bool, error) {
	inUse, err := partner.CodesInUse(tx)
	if err != nil {
		return nil, err
	}
	proposals, err := programme.ProposalsTable.Rows(tx, domain.NodeOwner)
	for _, p := range proposals {
		inUse[p.Partner] = true
	}
	return inUse, err
}

// shred destroys what is left of the cases that were taken back: their keys, and
// with them the lines that name them in the file of the case. It is done before
// the import says that it is undone, so a crash repeats it.
func (svc *Service) shred(ctx context.Context, u Upload) error {
	var owners []string
	u.Opened, u.Undone, u.Kept = 0, 0, 0
	err := svc.cfg.Store.View(func(tx domain.Tx) error {
		rows, _, err := svc.rows(tx, u.ID, 0, allRows, ImportRow.wasImported)
		for _, r := range rows {
			if r.State == RowUndone {
				u.Undone++
				if r.Case != "" {
					owners = append(owners, string(r.Case))
				}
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
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		u.State, u.Done = ImportUndone, u.Rows
		return svc.save(tx, &u)
	})
}
