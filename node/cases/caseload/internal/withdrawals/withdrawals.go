// Package withdrawals ends the consents that a person takes back, and has everybody told who holds data under them.
package withdrawals

import (
	"slices"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/feature"
)

// withdrawalDays is how long the lead has to tell whoever holds data under a
// consent that was withdrawn (UU 27/2022 art. 40: three times 24 hours).
const withdrawalDays = 3

// A Recorder ends the consents of one case.
type Recorder struct {
	casewrite.File
	Facts *feature.Facts

	// IsForNews reports whether a consent only lets an outsider hear of progress.
	IsForNews func(domain.Consent) bool
	// HoldsData reports whether a balai is told by a transfer that is under way, and whether it holds data of the case at all.
	HoldsData func(domain.BalaiCode) (told, holds bool, err error)
}

// Withdraw ends c now, and with it all consents about the same matter. The caller saves the case.
func (r Recorder) Withdraw(c *domain.Consent) error {
	if err := r.EndConsent(c, r.Now()); err != nil {
		return err
	}
	_, err := r.FollowAnswer(*c)
	return err
}

// EndConsent stores c as withdrawn at a time.
func (r Recorder) EndConsent(c *domain.Consent, at time.Time) error {
	c.NeedsGuardian, c.Lapses = false, time.Time{} // never stored
	c.Withdrawn = at
	if c.At.After(at) { // the clock of a PC at the desk may have been ahead
		c.Withdrawn = c.At
	}
	if r.Case().Handoff != "" {
		c.Handoff = r.Case().Handoff
	}
	return casewrite.Put(r, domain.ConsentsTable, string(c.ID), *c)
}

// FollowAnswer ends the consents that a stored withdrawal or refusal overrules, and has those told who hold
// something under them. It returns how many have ended.
//
// Package disclosure would not count these consents anyway. But older nodes, restores and other balai go by each row.
func (r Recorder) FollowAnswer(answer domain.Consent) (int, error) {
	onFile, err := domain.ConsentsTable.Rows(r.Tx(), r.Case().ID)
	if err != nil {
		return 0, err
	}
	var ended []disclosure.CaseConsent
	if !answer.Refused {
		ended = append(ended, disclosure.CaseConsent{Case: *r.Case(), Consent: answer})
	}
	saidNow := !answer.Withdrawn.Before(r.Now()) // then all on file is earlier, whatever its time says
	for _, c := range onFile {
		stands := c.Withdrawn.IsZero() && (c.Until.IsZero() || c.Until.After(answer.Withdrawn))
		if !stands || !answer.Concerns(c) || !saidNow && !answer.Overrules(c) {
			continue
		}
		if err := r.EndConsent(&c, answer.Withdrawn); err != nil {
			return 0, err
		}
		ended = append(ended, disclosure.CaseConsent{Case: *r.Case(), Consent: c})
	}
	inThisCase := len(ended)
	person, err := disclosure.Of(r.Tx(), r.Case().ID)
	if err != nil {
		return 0, err
	}
	return inThisCase, r.tellHolders(append(ended, person.EndedElsewhere(answer)...))
}

// tellHolders tells each recipient once. Of any further consent, only the balai that have a copy hear.
func (r Recorder) tellHolders(ended []disclosure.CaseConsent) error {
	for i, one := range ended {
		c := one.Consent
		isTold := slices.ContainsFunc(ended[:i], func(other disclosure.CaseConsent) bool {
			return other.Case.ID == one.Case.ID && other.Consent.Concerns(c)
		})
		if isTold {
			c = domain.Consent{ID: c.ID, At: c.At, Balai: c.Balai, Withdrawn: c.Withdrawn}
		} else if one.Case.ID == r.Case().ID {
			if err := r.NoteInHistory(c); err != nil {
				return err
			}
		}
		if err := feature.Raise(r.Facts, r.Tx(),
			feature.SubjectNotice{Kind: feature.Withdrawal, Cases: []domain.Case{one.Case}, Consent: c}); err != nil {
			return err
		}
	}
	return nil
}

// NoteInHistory writes into the history that somebody has data under c. A recipient that is only a typed
// name is on no list of holders, so the lead is asked to tell it.
func (r Recorder) NoteInHistory(c domain.Consent) error {
	if r.IsForNews(c) || c.Scope != domain.ForSharing {
		return nil
	}
	told, holds, err := r.HoldsData(c.Recipient)
	if err != nil || told || !holds && c.Partner == "" {
		return err
	}
	if err := r.Step(domain.HistoryEntry{What: domain.ConsentEnded, Other: c.Recipient, Words: c.Partner}); err != nil || c.Recipient != "" {
		return err
	}
	return r.AddTask("Beri tahu " + c.Partner + ": persetujuan berbagi data ditarik")
}

// AddTask gives the lead the three days of the law to do something. The caller saves the case.
func (r Recorder) AddTask(what string) error {
	due := r.Day(r.Now()).Plus(withdrawalDays)
	task := r.NewTask(care.Task{
		What: what,
		Kind: care.DueTask,
		Due:  due,
		For:  r.Case().Lead,
	})
	return r.PutTask(task)
}
