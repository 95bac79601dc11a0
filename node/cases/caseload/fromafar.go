package caseload

import (
	"errors"
	"time"

	"serasi/node/domain"
)

// What another balai that had the case has told, in whichever state the case is here. The caller has made
// sure who says it, and has asked a person where a record changes. Each may be called twice.

// TakeWithdrawal ends the copy of a consent, and returns it. It is zero if the file has no such consent.
// at is when the person withdrew it: a consent that was given here since then stands.
func (cs *Cases) TakeWithdrawal(
	tx domain.Tx, id domain.CaseID, consent domain.ConsentID, at time.Time,
) (c domain.Consent, err error) {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return c, err
	}
	if found, err := domain.ConsentsTable.Get(tx, id, consent, &c); !found || c.Refused {
		return c, err
	}
	switch {
	case c.Withdrawn.IsZero():
	case c.InError && !endedByError(c, at):
		c.InError = false
	case at.Add(-time.Nanosecond).After(c.Withdrawn):
		// It takes the later time, which ends the consents that were given in between. The time is not quite the
		// same, so that taking back the later end leaves the earlier one.
		at = at.Add(-time.Nanosecond)
	default:
		return c, nil
	}
	if err := f.withdrawals().EndConsent(&c, at); err != nil {
		return c, err
	}
	if err := f.Save(true); err != nil {
		return c, err
	}
	return c, f.recordAsNode(ofConsents)
}

// TakeClaims adds those of the claims that the person lacks. The earlier ones stay, as always.
func (cs *Cases) TakeClaims(tx domain.Tx, id domain.CaseID, claims []domain.IdentityDetail) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	p, err := domain.PersonOf(tx, f.c)
	if claims = p.Lacks(claims); err != nil || len(claims) == 0 {
		return err
	}
	if err := f.addClaims(claims); err != nil {
		return err
	}
	if err := f.enforceRetractions(nil); err != nil {
		return err
	}
	if err := f.Save(true); err != nil {
		return err
	}
	return f.recordAsNode(ofClaims)
}

// TakeDeath records the day on which the person died. An empty day takes a death back.
func (cs *Cases) TakeDeath(tx domain.Tx, id domain.CaseID, day domain.Day, from domain.BalaiCode) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil || f.c.Died == day {
		return err
	}
	return f.fromOtherBalai(func() error { return f.takeDeath(day, from) })
}

// TakeBackToldDeath takes a death back in the copy of a case that is not cared for here, at the word of the balai that
// told of it. A death that staff recorded here stays until they have decided on the other balai's notice.
func (cs *Cases) TakeBackToldDeath(tx domain.Tx, id domain.CaseID, from domain.BalaiCode) error {
	c, err := domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	row, err := deathsTable.Row(tx, id, id)
	if err != nil {
		return err
	}
	if c.State != domain.HandedOver || row.From != from {
		return nil
	}
	return cs.TakeDeath(tx, id, "", from)
}

func (f *caseTx) takeDeath(day domain.Day, from domain.BalaiCode) error {
	if f.c.Died == day {
		return nil
	}
	if day == "" {
		if err := f.writeHistory(deathUndoneLabel + ": " + string(from)); err != nil {
			return err
		}
		if err := f.raiseDeath("", f.now); err != nil {
			return err
		}
		return f.recordAsNode(ofDeath)
	}
	line := diedLabel + " pada " + day.In(time.UTC).Format("02-01-2006") + ". " + string(from)
	if err := f.writeHistory(line); err != nil {
		return err
	}
	if err := f.noteDeath(day, f.now); err != nil {
		return err
	}
	if err := f.recordAsNode(ofDeath); err != nil {
		return err
	}
	return put(f.tx, deathsTable, f.c.ID, string(f.c.ID), deathRow{Noted: f.now, From: from})
}
