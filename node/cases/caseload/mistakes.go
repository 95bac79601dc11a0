package caseload

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
)

// Words of the audit trail. They are stored: add, never rename.
const (
	ofClosureReason        = "closure corrected"
	ofMistakenRegistration = "registration taken back"
)

// notRecorded fills what form F10 asks for only under the corrected reason. The file is Indonesian.
const notRecorded = "Tidak dicatat"

// lateAddition is addition for entries that a closed case takes too.
func (cs *Cases) lateAddition(c domain.Case, addendum bool) (additionMode, error) {
	if c.State == domain.Closed {
		if err := cs.takesRecords(c); err != nil {
			return additionMode{}, err
		}
		return additionMode{}, cs.ledgerAllows(c)
	}
	return cs.addition(c, addendum)
}

// takesRecords returns nil if work can be recorded in c, also late.
func (cs *Cases) takesRecords(c domain.Case) error {
	if c.RegisteredInError() {
		return domain.Conflict.Because("case %s was registered by mistake; write in the right case, or open this one again", c.Number)
	}
	return cs.checkInCareOrClosed(c)
}

// TakeBackClosure says that a case was closed by mistake. The closure counts nowhere, and stage, stay and tasks are as
// they were. If the bed is no longer free, or an earlier release stored the closure, the lead gets a task. The errors are those of Reopen.
func (cs *Cases) TakeBackClosure(
	ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, why string,
) (domain.Case, error) {
	if err := checkWords("why", why); err != nil {
		return domain.Case{}, err
	}
	return cs.change(ctx, by, ofReopening, id, version, cs.reopenable, func(f *caseTx) error { return f.takeBackClosure(why) })
}

// takeBackClosure is itself a change, unless a death goes with it: that is recorded again on its own page.
func (f *caseTx) takeBackClosure(why string) error {
	v := versions{f}
	closures, err := v.ofKind(ChangeClosure)
	if err != nil {
		return err
	}
	reopening := KeptChange{Kind: ChangeReopening}
	if len(closures) > 0 {
		reopening.Reverses = &closures[0]
	}
	reopen := func() error { return f.restoreOpenCase(reopening.Reverses, why) }
	if f.c.Died != "" || f.by == "" {
		return reopen()
	}
	return v.keepAs(reopening, settlementRows, reopen)
}

// restoreOpenCase takes a closure back. That is nil if an earlier release stored it.
func (f *caseTx) restoreOpenCase(closure *KeptChange, why string) error {
	if err := f.changeClosingStep(func(s *domain.HistoryEntry) { s.Cancelled = true }); err != nil {
		return err
	}
	if closure != nil {
		f.c.Stage = closure.Before.Stage
	}
	if err := f.openAgain(domain.HistoryEntry{Cancelled: true, Words: why}); err != nil {
		return err
	}
	if err := f.Save(false); err != nil {
		return err
	}
	if known, err := (versions{f}).restoreState(ChangeClosure, why); known || err != nil {
		return err
	}
	return versions{f}.sayUnknown()
}

// closeAgain takes a reopening back, so that the record of termination need not be typed again.
func (f *caseTx) closeAgain(reopening KeptChange, why string) error {
	v := versions{f}
	if err := cmp.Or(f.editable(f.c), v.checkReversible(reopening)); err != nil {
		return err
	}
	if err := v.delete(reopening); err != nil {
		return err
	}
	if f.c.Died != "" {
		return errDied
	}
	f.whyAidChanges = why
	for _, row := range reopening.Rows {
		var err error
		if row.isNew() {
			err = f.tx.Delete(row.Table, string(f.c.ID), row.ID)
		} else {
			err = v.restoreRow(row)
		}
		if err != nil {
			return err
		}
	}
	before := reopening.Before
	f.c.State, f.c.Stage, f.c.Ended, f.c.Reason = domain.Closed, before.Stage, before.Ended, before.Reason
	if reopening.Reverses != nil {
		if err := v.add(*reopening.Reverses); err != nil {
			return err
		}
	}
	return f.writeHistory(retractedLabel + ": kasus dibuka kembali")
}

// CorrectClosure gives a closed case another of domain.Endings. It stays closed, on the same day. A death is
// recorded or taken back with its reason. The errors are those of Close and Reopen.
func (cs *Cases) CorrectClosure(
	ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, reason string,
) (domain.Case, error) {
	if !slices.Contains(domain.Endings, reason) {
		return domain.Case{}, domain.JoinFieldErrors(domain.FieldError{Field: "reason", Words: "is not in the list of endings"})
	}
	return cs.change(ctx, by, ofClosureReason, id, version, cs.reopenable, func(f *caseTx) error {
		if reason == f.c.Reason {
			return nil
		}
		if err := f.correctDischarge(reason); err != nil {
			return err
		}
		f.c.Reason = reason
		return f.writeHistory("Alasan terminasi diralat: " + f.was.Reason + " menjadi " + reason)
	})
}

func (f *caseTx) correctDischarge(reason string) error {
	all, err := care.RecordsOf(f.tx, care.DischargesTable, f.c.ID)
	if err != nil || len(all) == 0 {
		return err
	}
	last := all[len(all)-1]
	if last.Balai != f.cfg.Balai {
		return nil
	}
	last.Version++
	last.Data.Reason = reason
	last.Data.Destination = cmp.Or(domain.Visible(last.Data.Destination), notRecorded)
	if care.NeedsAftercare(reason) && domain.Visible(last.Data.After+last.Data.NoAfter) == "" {
		last.Data.NoAfter = notRecorded
	}
	return put(f.tx, care.DischargesTable, f.c.ID, string(last.ID), last)
}

// TakeBackRegistration says that a case should never have been opened. It is closed, and no report
// counts anything of it. Only a supervisor or the head may. TakeBackClosure and CorrectClosure undo it.
//
// The errors are those of Edit; Conflict also if the case came by a transfer.
func (cs *Cases) TakeBackRegistration(
	ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, why string,
) (c domain.Case, err error) {
	err = cs.write(ctx, by, domain.Assign, ofMistakenRegistration, id, func(f *caseTx) error {
		return f.keepClosure(closureRows, func() (err error) {
			c, err = f.changeAtVersion(version, cs.editableOrClosed, func(f *caseTx) error { return f.takeBackRegistration(why) })
			return err
		})
	})
	return stored.ZeroOnError(c, err)
}

func (f *caseTx) takeBackRegistration(why string) error {
	var faults domain.Checker
	faults.Need("why", why, domain.MaxValue)
	if err := domain.JoinFieldErrors(faults...); err != nil || f.c.RegisteredInError() {
		return err
	}
	if f.c.From != "" {
		return domain.Conflict.Because(
			"case %s came from another balai, so its registration cannot be taken back; close it instead", f.c.Number)
	}
	f.c, f.whyAidChanges = f.c.AsRegisteredInError(), why
	if f.c.State != domain.Closed {
		// The stay ends on its first day, so that the right person can be given those nights.
		if err := f.endStay("", "lainnya"); err != nil {
			return err
		}
		if err := f.end(f.c.Reason); err != nil {
			return err
		}
	}
	return f.writeHistory("Pendaftaran dibatalkan: " + why)
}
