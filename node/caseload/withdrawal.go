package caseload

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// withdrawalDays is how long the lead has to tell whoever holds data under a
// consent that was withdrawn (UU 27/2022 art. 40: three times 24 hours).
const withdrawalDays = 3

// withdraw ends c now, and has those told who hold something under it. The caller saves the case.
func (f *caseTx) withdraw(c *casework.Consent) error {
	if err := cmp.Or(f.endConsent(c), f.noteWithdrawal(*c)); err != nil {
		return err
	}
	return room.Raise(f.cfg.Facts, f.tx, room.Wish{Kind: room.Withdrawal, Cases: []casework.Case{f.c}, Consent: *c})
}

func (f *caseTx) endConsent(c *casework.Consent) error {
	c.NeedsGuardian, c.Lapses = false, time.Time{} // never stored
	c.Withdrawn = f.now
	if c.At.After(f.now) { // the clock of a PC at the desk may have been ahead
		c.Withdrawn = c.At
	}
	if f.c.Handoff != "" {
		c.Handoff = f.c.Handoff
	}
	return put(f.tx, table.Consents, f.c.ID, string(c.ID), *c)
}

// noteWithdrawal writes into the history that somebody has data under c. A recipient that is only a typed
// name is on no list of holders, so the lead is asked to tell it.
func (f *caseTx) noteWithdrawal(c casework.Consent) error {
	if _, news := ProgressRecipient(c); news || c.Scope != casework.ForSharing {
		return nil
	}
	told, holds, err := f.holdsData(c.Recipient)
	if err != nil || told || !holds && c.Partner == "" {
		return err
	}
	if err := f.step(casework.Step{What: casework.ConsentEnded, Other: c.Recipient, Words: c.Partner}); err != nil || c.Recipient != "" {
		return err
	}
	return f.addWithdrawalTask("Beri tahu " + c.Partner + ": persetujuan berbagi data ditarik")
}

func (f *caseTx) addWithdrawalTask(what string) error {
	due := f.day(f.now).Plus(withdrawalDays)
	task := newRecord(f, care.Task{
		What: what,
		Kind: care.DueTask,
		Due:  due,
		For:  f.c.Lead,
	})
	return put(f.tx, table.Tasks, f.c.ID, string(task.ID), task)
}

// holdsData reports whether a balai is told by a transfer that is under way, and
// whether it holds data of the case at all.
func (f *caseTx) holdsData(balai casework.BalaiCode) (told, holds bool, err error) {
	if balai == "" {
		return false, false, nil
	}
	if proposed, err := f.proposedTo(balai); err != nil || proposed {
		return false, proposed, err
	}
	list, err := handoffsOf(f.tx, f.c.ID)
	if err != nil {
		return false, false, err
	}
	theirs := slices.DeleteFunc(list, func(h referral.Handoff) bool { return h.To != balai && h.From != balai })
	under := f.c.State == casework.OnOffer || f.c.State == casework.Arriving
	told = under && slices.ContainsFunc(theirs, func(h referral.Handoff) bool { return h.ID == f.c.Handoff })
	holds = slices.ContainsFunc(theirs, func(h referral.Handoff) bool { return h.Stage != "queued" && h.Stage != "" })
	return told, holds, nil
}
