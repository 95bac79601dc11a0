package caseload

import (
	"context"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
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
func WithAnswer(answer string, c domain.Consent) domain.Consent {
	if answer == RefusesAll {
		c.Scope, c.Recipient, c.Partner = domain.ForSharing, "", ""
	}
	c.Refused = answer != "" && answer != Agrees
	return c
}

func asRefusal(c domain.Consent) domain.Consent {
	c.Purpose = strings.TrimSuffix(refusalPurpose+": "+strings.TrimSpace(c.Purpose), ": ")
	return c.AsRefusal()
}

// addRefusal is possible in every state of a case, as a withdrawal is.
func addRefusal(ctx context.Context, cs *Cases, by domain.Actor, refusal domain.Consent) (domain.Consent, error) {
	by.TakesBack = true
	err := cs.write(ctx, by, domain.WriteCase, ofConsents, refusal.Case, func(f *caseTx) error {
		if err := f.keepConsents(ChangeRefusal, func() error { return f.fileRefusal(&refusal) }); err != nil {
			return err
		}
		return f.Save(true)
	})
	return stored.ZeroOnError(refusal, err)
}

func (f *caseTx) fileRefusal(refusal *domain.Consent) error {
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
func askWhomRefusalMeans(f *caseTx, refusal domain.Consent) error {
	if refusal.Partner == "" || refusal.RefusesAll() {
		return nil
	}
	onFile, err := domain.ConsentsTable.Rows(f.tx, f.c.ID)
	mayBeMeant := func(c domain.Consent) bool {
		_, isNews := ProgressRecipient(c)
		return c.Scope == domain.ForSharing && !isNews && c.Valid(f.now) && refusal.Overrules(c)
	}
	if err != nil || !slices.ContainsFunc(onFile, mayBeMeant) {
		return err
	}
	return f.withdrawals().AddTask("PM menolak berbagi data. Periksa apakah ada persetujuan lain yang harus ditarik")
}
