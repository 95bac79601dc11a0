package importexport

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/registerimport"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// uploadKeptFor is how long an upload that nobody runs is kept.
var uploadKeptFor = time.Duration(table.ImportRows.Days()) * 24 * time.Hour

func (svc *Service) load(tx domain.Tx, id ImportID) (Upload, error) {
	var u Upload
	if !domain.IsID(string(id)) {
		return u, domain.NotFound.Because("there is no such import")
	}
	found, err := importsTable.Get(tx, domain.NodeOwner, id, &u)
	switch {
	case err != nil:
		return u, fmt.Errorf("read an import: %w", err)
	case !found:
		return u, domain.NotFound.Because("there is no such import")
	}
	return u, nil
}

func (svc *Service) save(tx domain.Tx, u *Upload) error {
	u.Version++
	u.Changed = svc.now()
	return importsTable.Put(tx, domain.NodeOwner, u.ID, *u)
}

// rowID sorts as the rows stand in the file.
func rowID(no int) string { return fmt.Sprintf("%08d", no) }

func putRow(tx domain.Tx, id ImportID, r ImportRow) error {
	return importRowsTable.Put(tx, id, rowID(r.No), r)
}

// Upload takes in a table of one of ImportKinds, of at most MaxFile bytes. Its rows are
// encrypted under a key of their own, and nothing of them is a case yet. The
// columns are guessed from the headings.
//
// The error is Invalid with what is wrong with the file, or Forbidden.
func (svc *Service) Upload(ctx context.Context, by domain.Actor, kind, name string, r io.Reader) (Upload, error) {
	u := Upload{
		ID:       ImportID(svc.cfg.NewID()),
		Name:     fileName(name),
		Kind:     cmp.Or(kind, OfPeople),
		By:       by.User,
		ByName:   by.Name,
		At:       svc.now(),
		State:    ImportMapping,
		Defaults: ImportDefaults{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Unit: by.Unit},
	}
	// Check the permission before reading any of the file.
	var taught taughtWords
	err := svc.cfg.Authorize(ctx, by, domain.PrepareImport, "upload", func(tx domain.Tx) (err error) {
		if taught, err = loadTaught(tx); err == nil {
			err = u.loadChoices(tx)
		}
		return cmp.Or(err, checkKind(kind))
	})
	if err != nil {
		return Upload{}, err
	}
	content, err := io.ReadAll(io.LimitReader(r, MaxFile+1))
	switch {
	case err != nil:
		return Upload{}, fmt.Errorf("receive a table: %w", err)
	case len(content) > MaxFile:
		return Upload{}, fileFault("is larger than 25 MiB; delete the pictures in it, or split it")
	}
	svc.decoding.Lock()
	defer svc.decoding.Unlock()
	var folder *zippedFolder
	if kind == OfDocuments {
		if folder, content, err = openFolder(content); err != nil {
			return Upload{}, err
		}
	}
	t, err := svc.decodeUpload(content, headingGuesser{u.Kind, taught.Headings, u.Programmes, u.At.Year()})
	if err != nil {
		return Upload{}, err
	}
	t.describe(&u, taught, svc.cfg.Now())
	if err = svc.putRows(ctx, u.ID, t, folder); err == nil {
		err = svc.cfg.Write(ctx, by, domain.PrepareImport, "upload", func(tx *domain.GuardedTx) error {
			if err := svc.save(tx, &u); err != nil {
				return err
			}
			return svc.showExamples(tx, by, &u)
		})
	}
	if err != nil {
		shredErr := svc.cfg.Shred(context.WithoutCancel(ctx), string(u.ID))
		return Upload{}, errors.Join(err, shredErr)
	}
	return u, nil
}

// loadChoices reads the balai's own lists that cells are matched with. They stay with u, so that the run reads as the dry run did.
func (u *Upload) loadChoices(tx domain.Tx) (err error) {
	switch u.Holds() {
	case OfProgrammes:
		u.Programmes, err = caseload.OwnProgrammes(tx)
	case OfPeople:
		u.Leads, err = registerimport.PossibleLeads(tx)
	}
	return err
}

// fileName is the last part of a path, without what would not print.
func fileName(name string) string {
	name = strings.Map(func(r rune) rune {
		if r < ' ' || r == 0x7f {
			return -1
		}
		return r
	}, strings.ToValidUTF8(path.Base(strings.ReplaceAll(name, `\`, "/")), ""))
	if r := []rune(name); len(r) > 100 {
		name = string(r[:100])
	}
	return name
}

// batch is how many rows go into one transaction.
const batch = 200

func (svc *Service) putRows(ctx context.Context, id ImportID, t parsedTable, folder *zippedFolder) error {
	if err := svc.putFile(ctx, id, t.rows[0].No, t.archive); err != nil {
		return err
	}
	if folder != nil {
		if err := svc.putFiles(ctx, id, folder, &t); err != nil {
			return err
		}
	}
	for some := range slices.Chunk(t.rows, batch) {
		err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
			for _, r := range some {
				r.State = cmp.Or(r.State, RowGood) // see isPlain
				if err := putRow(tx, id, r); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
		clear(some) // frees their cells
	}
	return nil
}

// expires also holds for an office's table that was run: its other rows name people who have no case here.
func (u Upload) expires() bool {
	return !u.Working() && (u.State != ImportDone || u.Kind == OfProgrammes)
}

// sweep throws away what was uploaded long ago and never run.
func (svc *Service) sweep(ctx context.Context) error {
	var all []Upload
	err := svc.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		all, err = svc.allUploads(tx)
		return err
	})
	now := svc.now()
	ahead := func(u Upload) bool { return domain.Elapsed(now, u.Changed) > uploadKeptFor && u.Changed.After(now) }
	expired := func(u Upload) bool { return domain.Since(now, u.Changed) > uploadKeptFor && u.expires() }
	if all = slices.DeleteFunc(all, func(u Upload) bool { return !ahead(u) && !expired(u) }); err != nil || len(all) == 0 {
		return err
	}
	var old []string
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		for _, seen := range all {
			var u Upload
			id := string(seen.ID)
			found, err := importsTable.Get(tx, domain.NodeOwner, id, &u)
			switch {
			case err != nil || !found:
			case ahead(u): // by a clock that was ahead: its time begins now
				u.Changed = now
				err = importsTable.Put(tx, domain.NodeOwner, id, u)
			case expired(u) && checkErasable(tx, u.ID) == nil: // a damaged one waits, and holds up no other
				old, err = append(old, id), tx.Delete(table.Imports, domain.NodeOwner, id)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil || len(old) == 0 {
		return err
	}
	return svc.cfg.Shred(ctx, old...)
}

func (svc *Service) allUploads(tx domain.Tx) (out []Upload, err error) {
	out, err = importsTable.Rows(tx, domain.NodeOwner)
	slices.SortFunc(out, func(a, b Upload) int { return b.At.Compare(a.At) })
	return out, err
}

// Uploads returns all imports, newest first.
func (svc *Service) Uploads(ctx context.Context, by domain.Actor) (out []Upload, err error) {
	err = svc.cfg.Read(ctx, by, domain.PrepareImport, "imports", func(tx *domain.GuardedTx) (err error) {
		out, err = svc.allUploads(tx)
		return err
	})
	return stored.ZeroOnError(out, err)
}

// GetOptions say how Get reads an import.
type GetOptions struct {
	// Wait is how long Get waits for the node to end its work on the import, so that a short one needs no second look.
	Wait time.Duration
	// People makes the questions about rows say whom they mean, as far as the reader may see that.
	// The audit line then covers each case of which they show more than the card.
	People bool
}

func (svc *Service) show(tx *domain.GuardedTx, by domain.Actor, u *Upload, withPeople bool) error {
	if err := svc.showExamples(tx, by, u); err != nil {
		return err
	}
	if !withPeople {
		return nil
	}
	return svc.showPeople(tx, by, u)
}

// Get returns one import as it stands.
func (svc *Service) Get(ctx context.Context, by domain.Actor, id ImportID, opts GetOptions) (u Upload, err error) {
	err = svc.cfg.Read(ctx, by, domain.PrepareImport, "import", func(tx *domain.GuardedTx) (err error) {
		if u, err = svc.load(tx, id); err != nil {
			return err
		}
		return svc.show(tx, by, &u, opts.People)
	})
	if err != nil {
		return Upload{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, opts.Wait)
	defer cancel()
	for u.Working() {
		svc.mu.Lock()
		step := svc.step
		svc.mu.Unlock()
		if err := svc.cfg.ViewImpersonal(func(tx domain.Tx) (err error) { u, err = svc.load(tx, id); return err }); err != nil {
			return u, err
		}
		if !u.Working() && len(u.Questions) > 0 { // their examples come through the authorizer
			return svc.Get(context.WithoutCancel(ctx), by, id, GetOptions{People: opts.People})
		} else if !u.Working() {
			return u, nil
		}
		select {
		case <-ctx.Done():
			return u, nil
		case <-step:
		}
	}
	return u, nil
}

// stateShown calls no row good before the dry run has ended.
func (u Upload) stateShown(r ImportRow) string {
	if r.State == RowGood && (u.State == ImportMapping || u.State == ImportChecking) {
		return ""
	}
	return r.State
}

// rowsPage is how many rows one page holds if no limit is given.
const rowsPage = 25

// Rows returns a page of the rows of an import in the order of the file: those
// in a state, or all if it is "".
func (svc *Service) Rows(ctx context.Context, by domain.Actor, id ImportID, state, cursor string, limit int) (page domain.Page[ImportRow], err error) {
	limit = cmp.Or(limit, rowsPage)
	states := []string{
		"", RowGood, RowBad, RowDouble, RowOpened, RowUndone, RowKept, RowAside,
		RowsReady, RowsMarked, RowsNews, RowsUnclear, RowsKnown, RowsUndecided,
	}
	var faults []domain.FieldError
	if !slices.Contains(states, state) {
		faults = append(faults, domain.FieldError{
			Field: "state",
			Words: "must be one of: " + strings.Join(states[1:], ", "),
		})
	}
	from, err := paging.NumberIn(cursor, 0)
	faults = append(faults, domain.FieldErrors(err)...)
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return page, err
	}
	err = svc.cfg.Read(ctx, by, domain.PrepareImport, "import rows", func(tx *domain.GuardedTx) error {
		u, err := svc.load(tx, id)
		if err != nil {
			return err
		}
		rows := make([]ImportRow, 0, max(0, min(limit, u.Rows))+1)
		rows, _, err = appendRows(rows, tx, id, int(from), limit+1, func(r ImportRow) bool {
			r.State = u.stateShown(r)
			return r.is(state)
		})
		for i := range rows {
			rows[i].State = u.stateShown(rows[i])
		}
		if len(rows) > limit {
			rows, page.Next = rows[:limit], paging.CursorAt(uint64(rows[limit].No))
		}
		if err := svc.hideClosedRows(tx, by, u, rows); err != nil {
			return err
		}
		reader := svc.reader(u)
		for i, r := range rows {
			if len(r.Cells) > 0 && r.Aside == "" {
				rows[i].Understood = reader.read(r).understood()
			}
		}
		page.Items = rows
		return err
	})
	return stored.ZeroOnError(page, err)
}

// startWork takes an import from one of some states to another, for somebody who
// may do act, and wakes the work.
func (svc *Service) startWork(ctx context.Context, by domain.Actor, act domain.Action, what string, id ImportID, version uint64, from []string, set func(domain.Tx, *Upload) error) (u Upload, err error) {
	err = svc.cfg.Write(ctx, by, act, what, func(tx *domain.GuardedTx) error {
		if u, err = svc.load(tx, id); err != nil {
			return err
		}
		if u.Version != version {
			return domain.Conflict.Because("this import has changed since you saw it; look at it again")
		}
		if !slices.Contains(from, u.State) {
			return domain.Conflict.Because("this is not possible while the import is %s", u.State)
		}
		u.Done, u.Forecast = 0, ImportForecast{}
		u.Worker = &ImportWorker{User: by.User, Name: by.Name, Roles: by.Roles, Unit: by.Unit, Via: by.Via}
		if err := set(tx, &u); err != nil {
			return err
		}
		return svc.save(tx, &u)
	})
	if err != nil {
		return Upload{}, err
	}
	svc.wake()
	return u, nil
}

// Map says what the columns are and starts the dry run, which tries every row
// and writes nothing.
//
// The error is Invalid with the fields, Conflict if somebody else was quicker or
// the import has been run, NotFound or Forbidden.
func (svc *Service) Map(ctx context.Context, by domain.Actor, id ImportID, version uint64, m Mapping) (Upload, error) {
	from := []string{ImportMapping, ImportChecked}
	return svc.startWork(ctx, by, domain.PrepareImport, "map import", id, version, from, func(tx domain.Tx, u *Upload) error {
		questions, targets := u.answered(m)
		m.Targets = targets
		if err := domain.JoinFieldErrors(m.Check(*u, domain.Listed(svc.cfg.Now()))...); err != nil {
			return err
		}
		if err := cmp.Or(svc.mayReplaceUploader(tx, by, *u), mayOpenSecrets(by, *u, questions)); err != nil {
			return err
		}
		had := u.Targets
		u.Questions, u.Targets = questions, targets
		if err := learnMapping(tx, *u, had, m.Words); err != nil {
			return err
		}
		for i, s := range u.Sheets {
			if slices.Contains(m.Sheets, i) {
				u.Sheets[i].Left = ""
			} else if m.Sheets != nil && s.CanBeChosen() {
				u.Sheets[i].Left = SheetNotChosen
			}
		}
		u.Defaults, u.DayOrder, u.State = m.Defaults, cmp.Or(m.DayOrder, u.DayOrder), ImportChecking
		u.resetCounts()
		return nil
	})
}

// Start imports the good rows, or those that c chooses. It goes on by itself, also after a
// restart. The errors are those of Map.
func (svc *Service) Start(ctx context.Context, by domain.Actor, id ImportID, version uint64, c RunChoice) (Upload, error) {
	start := func(tx domain.Tx, u *Upload) error {
		if err := restorestate.NotBehind(tx); err != nil && u.OfPeople() {
			return err
		}
		u.State, u.Also, u.OnlyReady = ImportRunning, c.Doubles, c.OnlyReady
		if c.Doubles && u.Doubles > 0 && u.OfPeople() {
			return svc.mayReplaceUploader(tx, by, *u)
		}
		return nil
	}
	return svc.startWork(ctx, by, domain.Import, "run import", id, version, []string{ImportChecked}, start)
}

// Undo takes back the cases of an import that nobody has touched since; the
// others stay, each with why. The errors are those of Map.
func (svc *Service) Undo(ctx context.Context, by domain.Actor, id ImportID, version uint64) (Upload, error) {
	return svc.startWork(ctx, by, domain.Import, "undo import", id, version, []string{ImportDone, ImportUndone}, func(_ domain.Tx, u *Upload) error {
		u.State, u.Kept = ImportUndoing, 0
		return nil
	})
}

// Discard throws an import away, with all that was uploaded. Cases that it
// opened stay, and can no longer be taken back together.
func (svc *Service) Discard(ctx context.Context, by domain.Actor, id ImportID, version uint64) error {
	err := svc.cfg.Write(ctx, by, domain.PrepareImport, "discard import", func(tx *domain.GuardedTx) error {
		u, err := svc.load(tx, id)
		switch {
		case err != nil:
			return err
		case u.Version != version:
			return domain.Conflict.Because("this import has changed since you saw it; look at it again")
		case u.Working():
			return domain.Conflict.Because("this is not possible while the import is %s", u.State)
		}
		if err := checkErasable(tx, id); err != nil {
			return err
		}
		return tx.Delete(table.Imports, domain.NodeOwner, string(id))
	})
	if err != nil {
		return err
	}
	return svc.cfg.Shred(ctx, string(id))
}

// checkErasable fails if damage has taken the rows of an upload. The repair brings them back, so the upload must
// stay listed until then: nothing else names its key.
func checkErasable(tx domain.Tx, id ImportID) error {
	_, err := tx.Last(table.ImportRows, string(id))
	return err
}
