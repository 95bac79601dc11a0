package standing

import (
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// Consents returns the consents of a case as they count, given who gave them, the person's age, and what
// the person has withdrawn or refused since. Whoever asks whether a consent is valid reads it here.
func Consents(tx casework.Tx, c casework.Case) ([]casework.Consent, error) {
	list, err := consentsByAge(tx, c)
	if err != nil {
		return nil, err
	}
	return withWithdrawals(tx, c, list)
}

// ConsentsToSend is Consents without what follows from the age. The next balai does not get the person's
// other cases, so their withdrawals go with these.
func ConsentsToSend(tx casework.Tx, c casework.Case) ([]casework.Consent, error) {
	list, err := stored.Rows[casework.Consent](tx, table.Consents, c.ID)
	if err != nil {
		return nil, err
	}
	return withWithdrawals(tx, c, list)
}

func consentsByAge(tx casework.Tx, c casework.Case) ([]casework.Consent, error) {
	list, err := stored.Rows[casework.Consent](tx, table.Consents, c.ID)
	if err != nil || len(list) == 0 {
		return list, err
	}
	born, err := BornOf(tx, c)
	return born.ApplyAge(list), err
}

func withWithdrawals(tx casework.Tx, c casework.Case, list []casework.Consent) ([]casework.Consent, error) {
	if !slices.ContainsFunc(list, func(c casework.Consent) bool { return c.Scope == casework.ForSharing && c.Withdrawn.IsZero() }) {
		return list, nil // spares most cases the look at the person
	}
	s, err := Of(tx, c.ID)
	return applyWithdrawals(list, s.elsewhere), err
}

// applyWithdrawals returns the consents of one case, in which each consent to share is withdrawn if the person
// has said no since: in that case, or among the answers from elsewhere.
func applyWithdrawals(consents, elsewhere []casework.Consent) []casework.Consent {
	answers, consents := slices.Concat(consents, elsewhere), slices.Clone(consents)
	for i, c := range consents {
		if c.Scope == casework.ForSharing {
			consents[i] = c.EndedBy(answers)
		}
	}
	return consents
}

// Consents is the function Consents for the case of s.
func (s Standing) Consents() []casework.Consent {
	return applyWithdrawals(s.consents, s.elsewhere)
}

// EndedElsewhere returns the consents to share in the person's other cases that a withdrawal or refusal ends,
// each with its case. The caller must not show them.
func (s Standing) EndedElsewhere(answer casework.Consent) (ended []CaseConsent) {
	for _, c := range s.elsewhere {
		if after := c.EndedBy([]casework.Consent{answer}); c.Scope == casework.ForSharing && after != c {
			in, _ := casework.First(s.others, func(other casework.Case) bool { return other.ID == c.Case })
			ended = append(ended, CaseConsent{in, after})
		}
	}
	return ended
}

// A CaseConsent is a consent with the case that holds it.
type CaseConsent struct {
	Case    casework.Case
	Consent casework.Consent
}

// WasWithdrawnAt reports whether, by the consents of one case, the person had said no to a recipient
// before a time, and had not agreed again.
func WasWithdrawnAt(consents []casework.Consent, to Recipient, at time.Time) bool {
	var then Standing
	for _, c := range consents {
		if !c.Withdrawn.Before(at) {
			c.Withdrawn = time.Time{}
		}
		if !c.At.After(at) && (!c.Refused || !c.Withdrawn.IsZero()) {
			then.consents = append(then.consents, c)
		}
	}
	return then.Withdrew(to, at)
}

// BornOf returns the birth date that counts in a case. It is zero if none is known.
func BornOf(tx casework.Tx, c casework.Case) (casework.Born, error) {
	if c.Person == "" {
		return casework.Born{}, nil
	}
	episodes, err := casework.EpisodesWithSecret(tx, c)
	born, _ := episodes.PersonOf(c.ID).Born()
	return born, err
}

// Withdrew reports whether the person has withdrawn the consent to share with a recipient, and given no new one.
func (s Standing) Withdrew(to Recipient, now time.Time) bool {
	return s.consentTo(to, now) == Withdrawn
}

// ageRefusal explains why a consent that is on file does not count. It is nil if age is not the reason.
func (s Standing) ageRefusal(to Recipient, now time.Time) error {
	onFile := slices.DeleteFunc(slices.Clone(s.consents), func(c casework.Consent) bool {
		return c.Scope != casework.ForSharing || !to.IsNamedIn(c) || !c.Withdrawn.IsZero()
	})
	var f casework.Checker
	switch {
	case slices.ContainsFunc(onFile, func(c casework.Consent) bool { return c.HasLapsed(now) }):
		f.Addf("basis", "the guardian's consent has ended, because the person is an adult now; ask the person, or name another basis and why")
	case slices.ContainsFunc(onFile, func(c casework.Consent) bool { return c.NeedsGuardian }):
		f.Addf("basis", "a child gave this consent alone; ask a parent or guardian, or name another basis and why")
	}
	return casework.Faulty(f...)
}
