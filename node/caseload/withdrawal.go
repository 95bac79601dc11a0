package caseload

import (
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// withdrawalDays is how long the lead has to tell whoever holds data under a
// consent that was withdrawn (UU 27/2022 art. 40: three times 24 hours).
const withdrawalDays = 3

// withdraw ends c now, and with it all consents about the same matter. The caller saves the case.
func (f *caseTx) withdraw(c *casework.Consent) error {
	if err := f.endConsent(c, f.now); err != nil {
		return err
	}
	_, err := followAnswer(f, *c)
	return err
}

// endConsent stores c as withdrawn at a time.
func (f *caseTx) endConsent(c *casework.Consent, at time.Time) error {
	c.NeedsGuardian, c.Lapses = false, time.Time{} // never stored
	c.Withdrawn = at
	if c.At.After(at) { // the clock of a PC at the desk may have been ahead
		c.Withdrawn = c.At
	}
	if f.c.Handoff != "" {
		c.Handoff = f.c.Handoff
	}
	return put(f.tx, table.Consents, f.c.ID, string(c.ID), *c)
}

// followAnswer ends the consents that a stored withdrawal or refusal overrules, and has those told who hold
// something under them. It returns how many have ended.
//
// Package standing would not count these consents anyway. But older nodes, restores and other balai go by each row.
func followAnswer(f *caseTx, answer casework.Consent) (int, error) {
	onFile, err := stored.Rows[casework.Consent](f.tx, table.Consents, f.c.ID)
	if err != nil {
		return 0, err
	}
	var ended []standing.CaseConsent
	if !answer.Refused {
		ended = append(ended, standing.CaseConsent{Case: f.c, Consent: answer})
	}
	saidNow := !answer.Withdrawn.Before(f.now) // then all on file is earlier, whatever its time says
	for _, c := range onFile {
		stands := c.Withdrawn.IsZero() && (c.Until.IsZero() || c.Until.After(answer.Withdrawn))
		if !stands || !answer.Concerns(c) || !saidNow && !answer.Overrules(c) {
			continue
		}
		if err := f.endConsent(&c, answer.Withdrawn); err != nil {
			return 0, err
		}
		ended = append(ended, standing.CaseConsent{Case: f.c, Consent: c})
	}
	inThisCase := len(ended)
	person, err := standing.Of(f.tx, f.c.ID)
	if err != nil {
		return 0, err
	}
	return inThisCase, tellHolders(f, append(ended, person.EndedElsewhere(answer)...))
}

// tellHolders tells each recipient once. Of any further consent, only the balai that have a copy hear.
func tellHolders(f *caseTx, ended []standing.CaseConsent) error {
	for i, one := range ended {
		c := one.Consent
		isTold := slices.ContainsFunc(ended[:i], func(other standing.CaseConsent) bool {
			return other.Case.ID == one.Case.ID && other.Consent.Concerns(c)
		})
		if isTold {
			c = casework.Consent{ID: c.ID, At: c.At, Balai: c.Balai, Withdrawn: c.Withdrawn}
		} else if one.Case.ID == f.c.ID {
			if err := f.noteWithdrawal(c); err != nil {
				return err
			}
		}
		if err := room.Raise(f.cfg.Facts, f.tx, room.Wish{Kind: room.Withdrawal, Cases: []casework.Case{one.Case}, Consent: c}); err != nil {
			return err
		}
	}
	return nil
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
