package caseload

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A change keeps the versions that it replaced, and is an entry of the file that can be marked as entered in error.
//
//   - This file records changes.
//   - versionentries.go lists them, and says what must be taken back first.
//   - versionrestore.go puts the earlier versions back.
//   - secondperson.go has the changes that one person alone cannot take back.

// A ChangeKind says what a change did. The words are stored.
type ChangeKind string

// The kinds of change.
const (
	ChangeEdit       ChangeKind = "edit"
	ChangeAbsence    ChangeKind = "absence"
	ChangeReturn     ChangeKind = "return"
	ChangeBed        ChangeKind = "bed"
	ChangeStayEnd    ChangeKind = "stay end"
	ChangeApproval   ChangeKind = "approval"
	ChangeGoalResult ChangeKind = "goal result"
	ChangeTaskDone   ChangeKind = "task done"
	ChangeWithdrawal ChangeKind = "withdrawal"
	ChangeRefusal    ChangeKind = "refusal"
	ChangeBan        ChangeKind = "ban"
	ChangeClosure    ChangeKind = "closure"
	ChangeReopening  ChangeKind = "reopening"
	ChangeDeath      ChangeKind = "death"

	changeJoining  ChangeKind = "joining"  // it is taken back by parting the two records
	changeReversal ChangeKind = "reversal" // held by a retraction, for its undo
)

// endsConsents reports whether a change of this kind says that the person has said no.
func (k ChangeKind) endsConsents() bool {
	return k == ChangeWithdrawal || k == ChangeRefusal || k == ChangeBan
}

// isState reports whether a change of this kind lasts, and so is kept for as long as it holds.
func (k ChangeKind) isState() bool {
	return k == ChangeClosure || k == ChangeDeath || k == changeJoining
}

// A KeptChange is a row of table.Changes. Its id sorts after those of the earlier changes of its case.
type KeptChange struct {
	ID      string           `json:"id"`
	Case    domain.CaseID    `json:"case"`
	Kind    ChangeKind       `json:"kind"`
	By      domain.UserID    `json:"by,omitempty"`
	Balai   domain.BalaiCode `json:"balai"`
	Written time.Time        `json:"written"`
	Handoff domain.HandoffID `json:"handoff,omitempty"`

	Rows     []keptRow   `json:"rows,omitempty"`
	Before   keptCase    `json:"before,omitzero"`
	Reverses *KeptChange `json:"reverses,omitempty"` // it holds again when this one is taken back

	Asked *TakeBackRequest `json:"asked,omitempty"`
}

var ChangesTable = stored.Table[KeptChange]{Name: table.Changes}

// A keptRow is one row that a change wrote.
type keptRow struct {
	Table  table.Name      `json:"table"`
	ID     string          `json:"id"`
	Before json.RawMessage `json:"before,omitempty"` // nil: the change made the row
	After  string          `json:"after,omitempty"`  // see digestOf; empty: the change deleted the row
}

func (r keptRow) isNew() bool { return r.Before == nil }

// keptCase has the fields of a case that closing and reopening replace.
type keptCase struct {
	Stage  domain.Stage `json:"stage,omitempty"`
	Ended  time.Time    `json:"ended,omitzero"`
	Reason string       `json:"reason,omitempty"`
}

func (c KeptChange) names(t table.Name, id string) bool {
	return slices.ContainsFunc(c.Rows, func(r keptRow) bool { return r.Table == t && r.ID == id })
}

// digestOf tells whether a row still says the same. Restoring a row gives it a new version, so that is left out.
func digestOf(row json.RawMessage) string {
	var fields map[string]any
	if json.Unmarshal(row, &fields) != nil {
		return ""
	}
	delete(fields, "version")
	delete(fields, "handoff")
	text, _ := json.Marshal(fields) // it was read as JSON
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:16])
}

// A rowKey names a row of a case. Without an id it names all rows of the table.
type rowKey struct {
	table table.Name
	id    string
}

func allRowsOf(tables ...table.Name) (keys []rowKey) {
	for _, t := range tables {
		keys = append(keys, rowKey{table: t})
	}
	return keys
}

// versions keeps and restores the earlier versions of the rows of one case.
type versions struct{ f *caseTx }

// keep runs do as one change, and keeps what it replaces among the watched rows. Inside another change it only runs do.
func (v versions) keep(kind ChangeKind, watched []rowKey, do func() error) error {
	return v.keepAs(KeptChange{Kind: kind}, watched, do)
}

func (v versions) keepAs(change KeptChange, watched []rowKey, do func() error) error {
	f := v.f
	if f.isKeeping {
		return do()
	}
	before, err := v.read(watched)
	if err != nil {
		return err
	}
	if change.Kind == ChangeClosure || change.Kind == ChangeReopening {
		change.Before = keptCase{Stage: f.c.Stage, Ended: f.c.Ended, Reason: f.c.Reason}
	}
	f.isKeeping = true
	err = do()
	f.isKeeping = false
	if err != nil {
		return err
	}
	after, err := v.read(watched)
	if err != nil {
		return err
	}
	change.Rows = differences(before, after)
	if len(change.Rows) == 0 {
		if isNews, err := v.isNewState(change.Kind); !isNews {
			return err
		}
	}
	change.By, change.Balai, change.Written, change.Handoff = f.by, f.cfg.Balai, f.now, f.OutgoingTransfer()
	return v.add(change)
}

// isNewState reports whether a change that replaced no row is worth keeping, as proof that there was nothing to replace.
func (v versions) isNewState(kind ChangeKind) (bool, error) {
	if !kind.isState() {
		return false, nil
	}
	earlier, err := v.ofKind(kind)
	return err == nil && len(earlier) == 0, err
}

func (v versions) read(watched []rowKey) (map[rowKey]json.RawMessage, error) {
	rows := map[rowKey]json.RawMessage{}
	for _, key := range watched {
		var err error
		if key.id != "" {
			rows[key], err = stored.JSON(key.table).Row(v.f.tx, v.f.c.ID, key.id)
		} else {
			err = stored.JSON(key.table).Each(v.f.tx, v.f.c.ID, "", func(id string, row json.RawMessage) error {
				rows[rowKey{key.table, id}] = row
				return nil
			})
		}
		if err != nil {
			return nil, err
		}
	}
	return rows, nil
}

// differences lists the replaced rows first. It leaves out new lines of the history, which always stay.
func differences(before, after map[rowKey]json.RawMessage) []keptRow {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
	slices.SortFunc(keys, func(a, b rowKey) int { return cmp.Or(cmp.Compare(a.table, b.table), cmp.Compare(a.id, b.id)) })
	var replaced, made []keptRow
	for _, key := range slices.Compact(keys) {
		if slices.Equal(before[key], after[key]) {
			continue
		}
		row := keptRow{Table: key.table, ID: key.id, Before: before[key], After: digestOf(after[key])}
		switch {
		case row.isNew() && key.table != table.Steps:
			made = append(made, row)
		case !row.isNew() && digestOf(row.Before) != row.After:
			replaced = append(replaced, row)
		}
	}
	return append(replaced, made...)
}

// add stores a change as the newest of its case.
func (v versions) add(change KeptChange) error {
	const counterDigits = 8
	last, err := v.f.tx.Last(table.Changes, string(v.f.c.ID))
	if err != nil {
		return err
	}
	count, _ := strconv.ParseUint(last[:min(len(last), counterDigits)], 16, 32) // 0 if there is none
	change.ID = fmt.Sprintf("%0*x%s", counterDigits, count+1, v.f.cfg.NewID()[counterDigits:])
	return v.put(change)
}

func (v versions) put(change KeptChange) error {
	change.Case = v.f.c.ID
	return put(v.f.tx, ChangesTable, v.f.c.ID, change.ID, change)
}

func (v versions) delete(change KeptChange) error {
	return v.f.tx.Delete(table.Changes, string(v.f.c.ID), change.ID)
}

// all returns the changes of the case, oldest first.
func (v versions) all() ([]KeptChange, error) {
	return ChangesTable.Rows(v.f.tx, v.f.c.ID)
}

func (v versions) ofKind(kind ChangeKind) ([]KeptChange, error) {
	all, err := v.all()
	return slices.DeleteFunc(all, func(c KeptChange) bool { return c.Kind != kind }), err
}

// drop forgets the changes of some kinds, or all if none is named.
func (v versions) drop(kinds ...ChangeKind) error {
	all, err := v.all()
	if err != nil {
		return err
	}
	for _, change := range all {
		if len(kinds) > 0 && !slices.Contains(kinds, change.Kind) {
			continue
		}
		if err := v.delete(change); err != nil {
			return err
		}
	}
	return nil
}

// isOverdue reports whether c has been kept long enough. A reopening holds the record of a mistaken closure,
// which may be about somebody else, so it has the term of retracted rows.
func (c KeptChange) isOverdue(now time.Time) bool {
	days := table.Changes.Days()
	if c.Kind == ChangeReopening {
		days = table.RetractedRows.Days()
	}
	return !c.Kind.isState() && c.Asked == nil && now.After(c.Written.AddDate(0, 0, days))
}

// sweepChanges destroys the kept versions whose term is over, except under a legal hold.
func (cs *Cases) sweepChanges(ctx context.Context) error {
	if cs.clockIsWrong() {
		return nil
	}
	now := cs.now()
	due, err := stored.In(cs.cfg.Store.View, func(tx domain.Tx) ([]KeptChange, error) {
		return ChangesTable.Where(tx, func(c KeptChange) bool { return c.isOverdue(now) })
	})
	if err != nil {
		return err
	}
	for some := range slices.Chunk(due, 200) {
		if err := cs.cfg.Store.Update(ctx, func(tx domain.Tx) error { return destroyChanges(tx, some) }); err != nil {
			return err
		}
	}
	return nil
}

func destroyChanges(tx domain.Tx, changes []KeptChange) error {
	for _, c := range changes {
		if isOnLegalHold(tx, c.Case) {
			continue
		}
		if err := tx.Delete(table.Changes, string(c.Case), c.ID); err != nil {
			return err
		}
	}
	return nil
}
