package caseload

import (
	"context"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// refusalPurpose begins the purpose of a refusal, so that older nodes and printed copies show it as one.
const refusalPurpose = "Menolak"

// The answers that the forms for a consent offer.
const (
	Agrees     = "agrees"
	Refuses    = "refuses"
	RefusesAll = "refuses-all" // to share with anybody
)

// ConsentAnswers lists them all.
var ConsentAnswers = []string{Agrees, Refuses, RefusesAll}

// WithAnswer returns c as a form means it. Forms of earlier releases give no answer, and mean Agrees.
func WithAnswer(answer string, c casework.Consent) casework.Consent {
	if answer == RefusesAll {
		c.Scope, c.Recipient, c.Partner = casework.ForSharing, "", ""
	}
	c.Refused = answer != "" && answer != Agrees
	return c
}

func asRefusal(c casework.Consent) casework.Consent {
	c.Purpose = strings.TrimSuffix(refusalPurpose+": "+strings.TrimSpace(c.Purpose), ": ")
	return c.AsRefusal()
}

// addRefusal is possible in every state of a case, as a withdrawal is.
func addRefusal(ctx context.Context, cs *Cases, by casework.Actor, refusal casework.Consent) (casework.Consent, error) {
	by.TakesBack = true
	err := cs.write(ctx, by, casework.WriteCase, ofConsents, refusal.Case, func(f *caseTx) error {
		if err := f.keepConsents(ChangeRefusal, func() error { return f.fileRefusal(&refusal) }); err != nil {
			return err
		}
		return f.save(true)
	})
	return stored.UnlessFailed(refusal, err)
}

func (f *caseTx) fileRefusal(refusal *casework.Consent) error {
	if err := f.withdrawals().EndConsent(refusal, refusal.At); err != nil {
		return err
	}
	ended, err := f.withdrawals().FollowAnswer(*refusal)
	if err != nil || ended > 0 {
		return err
	}
	return askWhomRefusalMeans(f, *refusal)
}

// askWhomRefusalMeans gives the lead a task if a typed name fits no consent, while the file may still go to somebody.
// The name may be misspelt, or be that of a balai.
func askWhomRefusalMeans(f *caseTx, refusal casework.Consent) error {
	if refusal.Partner == "" || refusal.RefusesAll() {
		return nil
	}
	onFile, err := stored.Rows[casework.Consent](f.tx, table.Consents, f.c.ID)
	mayBeMeant := func(c casework.Consent) bool {
		_, isNews := ProgressRecipient(c)
		return c.Scope == casework.ForSharing && !isNews && c.Valid(f.now) && refusal.Overrules(c)
	}
	if err != nil || !slices.ContainsFunc(onFile, mayBeMeant) {
		return err
	}
	return f.withdrawals().AddTask("PM menolak berbagi data. Periksa apakah ada persetujuan lain yang harus ditarik")
}
