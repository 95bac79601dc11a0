package caseload

import (
	"fmt"
	"slices"
	"time"

	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/cases/caseload/registerimport"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/table"
)

// A Legacy is a case that was begun elsewhere: before this program, on paper or
// in a spreadsheet.
type Legacy struct {
	Intake domain.Intake
	Stage  domain.Stage // 0: Access
	Ended  time.Time    // zero: open
	Reason string       // one of Endings
	Note   string       // what has no field of its own, with its headings
	House  care.ID      // where the person gets a bed, or ""

	FormerNumber string // in the register that it comes from

	Allergies string        // "": the records do not say
	Dangers   []danger.Kind // they mark the person, unless the case has ended
	Doubtful  bool          // a remark may tell of a danger

	// Unattributed keeps the case from its importer, who lacks the grant, and must not learn whether a row opened one.
	Unattributed bool
}

// FirstStage is the stage of the case on its day of intake.
func (l Legacy) FirstStage() domain.Stage {
	switch {
	case !l.Ended.IsZero() && (l.Stage == 0 || l.Stage == domain.Termination):
		return domain.Implementation // it ended, so it was served
	case l.Stage.Valid():
		return l.Stage
	}
	return domain.Access
}

const ofImport = registerimport.PartImport

// Enter opens a case that was begun elsewhere, inside the transaction of an
// import. The steps tell when it really began and ended; what the stages ask
// for is not asked of the past. It returns the mark of the case as it was
// opened, which Withdraw is given.
//
// The error is Invalid with the fields at fault, or Forbidden.
func (cs *Cases) Enter(tx domain.Tx, by domain.Actor, l Legacy) (domain.Case, VersionStamp, error) {
	now := cs.now()
	in := l.Intake
	if in.At.IsZero() {
		in.At = now
	}
	in.Claims = cs.stampClaims(in.Claims, by.User, now)
	faults := append(in.Check(domain.Listed(now.In(cs.cfg.Zone))), domain.CheckBirths("claims", in.Claims, cs.day(now))...)
	allergies := care.Allergies{To: l.Allergies, Step: 1}
	var number domain.Checker
	number.Text("number", l.FormerNumber, domain.MaxValue)
	faults = slices.Concat(faults, allergies.Check(), number)
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return domain.Case{}, VersionStamp{}, err
	}
	f, err := cs.beginCase(tx, by, cs.newCase(by, in), now)
	if err != nil {
		return domain.Case{}, VersionStamp{}, err
	}
	if err := f.checkBeforeImport(); err != nil {
		return domain.Case{}, VersionStamp{}, err
	}
	f.c.FormerNumber = l.FormerNumber
	author := by
	if l.Unattributed {
		f.c.By, author = "", domain.Actor{Via: "node"}
	}
	if l.Stage.Valid() {
		f.c.Stage = l.Stage
	}
	if !l.Ended.IsZero() {
		f.c.State, f.c.Stage, f.c.Ended, f.c.Reason = domain.Closed, domain.Termination, l.Ended, l.Reason
	}
	p, err := f.enrol(by, in)
	if err != nil {
		return f.c, VersionStamp{}, err
	}
	if err := f.saveNew(); err != nil {
		return f.c, VersionStamp{}, err
	}
	if l.Allergies != "" {
		if err := saveRecord(f, care.AllergiesTable, newRecord(f, allergies)); err != nil {
			return f.c, VersionStamp{}, err
		}
	}
	if err := f.raiseImported(l); err != nil {
		return f.c, VersionStamp{}, err
	}
	if l.House != "" && f.c.State == domain.Open {
		line, err := f.admitToDormitory(l.House)
		if err != nil {
			return f.c, VersionStamp{}, err
		}
		if note := l.Note + "\n" + line; len(note) <= domain.MaxText {
			l.Note = note
		}
	}
	if err := f.writeLegacyHistory(l, in.At); err != nil {
		return f.c, VersionStamp{}, err
	}
	err = cs.record(tx, author, domain.Import, ofImport, f.c)
	if in.Again != "" {
		return f.c, VersionStamp{Case: f.c.Revision, Person: f.own.Version, Again: true}, err
	}
	return f.c, VersionStamp{Case: f.c.Revision, Person: p.Version}, err
}

// raiseImported leaves out ended cases: a register may be years old, and their warning still follows the person.
func (f *caseTx) raiseImported(l Legacy) error {
	switch {
	case isOver(f.c):
		return nil
	case len(l.Dangers) == 0 && l.Doubtful:
		return f.askToCheck()
	case len(l.Dangers) == 0:
		return nil
	}
	source := registerimport.ImportedRegister
	for _, kind := range l.Dangers {
		sign := danger.Sign{ID: signID(ofImport, f.c.Handle, kind), Kind: kind, Since: f.now, By: f.by, Balai: f.cfg.Balai, Form: source}
		if _, err := f.raise(sign); err != nil {
			return err
		}
	}
	return f.Save(true)
}

// writeLegacyHistory writes what is known of a case from before it was entered.
func (f *caseTx) writeLegacyHistory(l Legacy, at time.Time) error {
	steps := []stepRow{{
		HistoryEntry: domain.HistoryEntry{What: domain.WasOpened, At: at, Stage: l.FirstStage(), Words: registerimport.BegunElsewhere},
		Imported:     care.Imported{At: f.now, Backlog: registerimport.BacklogDay(f, len(l.Dangers) > 0 || l.Doubtful)},
	}}
	if !l.Ended.IsZero() {
		steps = append(steps, stepRow{HistoryEntry: domain.HistoryEntry{
			What:  domain.WasClosed,
			At:    l.Ended,
			Stage: domain.Termination,
			Words: l.Reason,
		}})
	}
	for _, s := range steps {
		s.ID, s.Case, s.By, s.Balai = f.cfg.NewID(), f.c.ID, f.by, f.cfg.Balai
		if err := put(f.tx, timeline.StepsTable, f.c.ID, s.ID, s); err != nil {
			return err
		}
	}
	if l.Note == "" {
		return nil
	}
	n := domain.Note{
		ID:      domain.NoteID(f.cfg.NewID()),
		Case:    f.c.ID,
		At:      at,
		Written: f.now,
		By:      f.by,
		Balai:   f.cfg.Balai,
		Kind:    "progress",
		Text:    l.Note,
		Version: 1,
	}
	return put(f.tx, domain.NotesTable, f.c.ID, string(n.ID), n)
}

// Reasons why an entered case stays when its import is undone.
const (
	keptChanged = "the case was changed since"
	keptMoved   = "the case was offered to another balai, handed over or closed since"
	keptKnown   = "the person has another case by now"
)

// whyKept is "" for an entered case that nobody has touched.
func whyKept(tx domain.Tx, c domain.Case, mark VersionStamp) (string, error) {
	all, err := domain.EpisodesIncludingConfidential(tx, c)
	if err != nil {
		return "", err
	}
	relations, err := RelationsTable.Rows(tx, c.ID)
	if err != nil {
		return "", err
	}
	own, err := domain.PersonsTable.Row(tx, c.ID, c.Person)
	if err != nil {
		return "", err
	}
	isAsEntered := c.State == domain.Open || c.State == domain.Closed && mark.Case == c.Revision
	switch {
	case !isAsEntered, c.Epoch > 0, c.Handoff != "":
		return keptMoved, nil
	case !mark.Again && len(all.PersonOf(c.ID).Cases) != 1:
		return keptKnown, nil
	case !mark.Again && len(all) > 1: // a secret episode rests on its claims, and is not told of
		return keptChanged, nil
	case mark.Case != c.Revision, mark.Person != own.Version, len(relations) > 0:
		return keptChanged, nil
	}
	return "", nil
}

// Withdraw takes back a case that Enter opened, inside a transaction, if nobody
// has touched it since; otherwise it changes nothing and says why. Its register
// number stays, as cancelled. The caller shreds what is left of the case, and
// takes it out of the index, once the transaction is durable.
func (cs *Cases) Withdraw(tx domain.Tx, by domain.Actor, id domain.CaseID, mark VersionStamp) (why string, err error) {
	tx = domain.UnguardedTx(tx) // a case that somebody has made secret since is one that was changed
	var c domain.Case
	found, err := domain.CasesTable.Get(tx, id, id, &c)
	if err != nil || !found {
		return "", err // erased already: there is nothing to take back
	}
	if why, err := whyKept(tx, c, mark); why != "" || err != nil {
		return why, err
	}
	f := cs.caseIn(tx, c, by.User)
	if err := f.freeImportedBed(); err != nil {
		return "", err
	}
	if err := f.withdrawDoubles(); err != nil {
		return "", err
	}
	if err := f.numbers.Cancel(f, "impor dibatalkan"); err != nil {
		return "", err
	}
	for t, row := range map[table.Name]string{table.Cases: string(id), table.Persons: string(c.Person)} {
		if err := tx.Delete(t, string(id), row); err != nil {
			return "", fmt.Errorf("take back case %s: %w", id, err)
		}
	}
	return "", cs.record(tx, by, domain.Import, ofImport+" undone", c)
}
