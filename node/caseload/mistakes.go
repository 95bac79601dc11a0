package caseload

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// Words of the audit trail. They are stored: add, never rename.
const (
	ofClosureReason        = "closure corrected"
	ofMistakenRegistration = "registration taken back"
)

// notRecorded fills what form F10 asks for only under the corrected reason. The file is Indonesian.
const notRecorded = "Tidak dicatat"

// lateAddition is addition for entries that a closed case takes too.
func (cs *Cases) lateAddition(c casework.Case, addendum bool) (additionMode, error) {
	if c.State == casework.Closed {
		return additionMode{}, cmp.Or(cs.takesRecords(c), cs.ledgerAllows(c))
	}
	return cs.addition(c, addendum)
}

// takesRecords returns nil if work can be recorded in c, also late.
func (cs *Cases) takesRecords(c casework.Case) error {
	if c.RegisteredInError() {
		return casework.Conflict.Because("case %s was registered by mistake; write in the right case, or open this one again", c.Number)
	}
	return cs.checkInCareOrClosed(c)
}

// TakeBackClosure says that a case was closed by mistake. The closure counts nowhere, and the case is at its earlier
// stage. The person has their bed again, unless somebody else has had it since. The errors are those of Reopen.
func (cs *Cases) TakeBackClosure(
	ctx context.Context, by casework.Actor, id casework.CaseID, version uint64, why string,
) (casework.Case, error) {
	if err := checkWords("why", why); err != nil {
		return casework.Case{}, err
	}
	return cs.change(ctx, by, ofReopening, id, version, cs.reopenable, func(f *caseTx) error { return f.takeBackClosure(why) })
}

func (f *caseTx) takeBackClosure(why string) error {
	closed := f.c
	stage, err := f.changeClosingStep(func(s *casework.Step) { s.Cancelled = true })
	if err != nil {
		return err
	}
	f.c.Stage = stage
	if err := cmp.Or(f.openAgain(casework.Step{Cancelled: true, Words: why}), f.save(false)); err != nil {
		return err
	}
	return f.resumeStay(func(s care.Stay) bool {
		return s.Until == max(f.day(closed.Ended), s.From) || closed.RegisteredInError() && s.Until == s.From
	})
}

// resumeStay lets the person's last stay go on if a mistake ended it, and its beds have been free since.
func (f *caseTx) resumeStay(endedByMistake func(care.Stay) bool) error {
	stays, err := records[care.Stay](f.tx, table.Stays, f.c.ID)
	stays = slices.DeleteFunc(stays, func(r care.Record[care.Stay]) bool { return r.Balai != f.cfg.Balai })
	_, housed := care.CurrentStay(stays, f.cfg.Balai)
	if err != nil || len(stays) == 0 || housed || !f.c.InCare() || f.c.Died != "" {
		return err
	}
	last := slices.MaxFunc(stays, func(a, b care.Record[care.Stay]) int { return cmp.Compare(a.Version, b.Version) })
	if !endedByMistake(last.Data) {
		return nil
	}
	last.Data.Until, last.Data.Left = "", ""
	err = f.checkStayCanResume(last)
	if errors.Is(err, casework.Invalid) || errors.Is(err, casework.Conflict) || errors.Is(err, casework.NotFound) {
		return nil // the case goes on without a bed
	}
	if err != nil {
		return err
	}
	last.Version++
	return cmp.Or(f.takeBeds(last), saveRecord(f, table.Stays, last))
}

func (f *caseTx) checkStayCanResume(stay care.Record[care.Stay]) error {
	person, err := personFileOf(f.tx, f.c)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(person.Known(), func(c casework.Case) bool { return c.ID != f.c.ID && c.InCare() }) {
		return casework.Conflict // the other case may have a bed, and staff have yet to choose which goes on
	}
	for _, id := range stay.Data.Beds() {
		_, bed, err := houseOfBed(f.tx, id)
		if err != nil {
			return err
		}
		if err := checkBedIsFree(f.tx, bed); err != nil {
			return err
		}
	}
	return checkNights(f.tx, stay, "from")
}

// CorrectClosure gives a closed case another of casework.Endings. It stays closed, on the same day. A death is
// recorded or taken back with its reason. The errors are those of Close and Reopen.
func (cs *Cases) CorrectClosure(
	ctx context.Context, by casework.Actor, id casework.CaseID, version uint64, reason string,
) (casework.Case, error) {
	if !slices.Contains(casework.Endings, reason) {
		return casework.Case{}, casework.Faulty(casework.Fault{Field: "reason", Words: "is not in the list of endings"})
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
	all, err := records[care.Discharge](f.tx, table.Discharges, f.c.ID)
	if err != nil || len(all) == 0 {
		return err
	}
	last := all[len(all)-1]
	if last.Balai != f.cfg.Balai {
		return nil
	}
	last.Version++
	last.Data.Reason = reason
	last.Data.Destination = cmp.Or(casework.Visible(last.Data.Destination), notRecorded)
	if care.NeedsAftercare(reason) && casework.Visible(last.Data.After+last.Data.NoAfter) == "" {
		last.Data.NoAfter = notRecorded
	}
	return put(f.tx, table.Discharges, f.c.ID, string(last.ID), last)
}

// TakeBackRegistration says that a case should never have been opened. It is closed, and no report
// counts anything of it. Only a supervisor or the head may. TakeBackClosure and CorrectClosure undo it.
//
// The errors are those of Edit; Conflict also if the case came by a transfer.
func (cs *Cases) TakeBackRegistration(
	ctx context.Context, by casework.Actor, id casework.CaseID, version uint64, why string,
) (c casework.Case, err error) {
	err = cs.write(ctx, by, casework.Assign, ofMistakenRegistration, id, func(f *caseTx) (err error) {
		c, err = f.changeAtVersion(version, cs.editableOrClosed, func(f *caseTx) error { return f.takeBackRegistration(why) })
		return err
	})
	return stored.UnlessFailed(c, err)
}

func (f *caseTx) takeBackRegistration(why string) error {
	var faults casework.Checker
	faults.Need("why", why, casework.MaxValue)
	if err := casework.Faulty(faults...); err != nil || f.c.RegisteredInError() {
		return err
	}
	if f.c.From != "" {
		return casework.Conflict.Because(
			"case %s came from another balai, so its registration cannot be taken back; close it instead", f.c.Number)
	}
	f.c, f.whyAidChanges = f.c.AsRegisteredInError(), why
	if f.c.State != casework.Closed {
		// The stay ends on its first day, so that the right person can be given those nights.
		if err := cmp.Or(f.endStay("", "lainnya"), f.end(f.c.Reason)); err != nil {
			return err
		}
	}
	return f.writeHistory("Pendaftaran dibatalkan: " + why)
}
