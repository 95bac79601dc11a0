package disclosure

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// Consents returns the consents of a case as they count, given who gave them, the person's age, and what
// the person has withdrawn or refused since. Whoever asks whether a consent is valid reads it here.
func Consents(tx domain.Tx, c domain.Case) ([]domain.Consent, error) {
	list, err := consentsByAge(tx, c)
	if err != nil {
		return nil, err
	}
	return withWithdrawals(tx, c, list)
}

// ConsentsToSend is Consents without what follows from the age. The next balai does not get the person's
// other cases, so their withdrawals go with these.
func ConsentsToSend(tx domain.Tx, c domain.Case) ([]domain.Consent, error) {
	list, err := domain.ConsentsTable.Rows(tx, c.ID)
	if err != nil {
		return nil, err
	}
	return withWithdrawals(tx, c, list)
}

func consentsByAge(tx domain.Tx, c domain.Case) ([]domain.Consent, error) {
	list, err := domain.ConsentsTable.Rows(tx, c.ID)
	if err != nil || len(list) == 0 {
		return list, err
	}
	born, err := BornOf(tx, c)
	return born.ApplyAge(list), err
}

func withWithdrawals(tx domain.Tx, c domain.Case, list []domain.Consent) ([]domain.Consent, error) {
	if !slices.ContainsFunc(list, func(c domain.Consent) bool { return c.Scope == domain.ForSharing && c.Withdrawn.IsZero() }) {
		return list, nil // spares most cases the look at the person
	}
	s, err := Of(tx, c.ID)
	return applyWithdrawals(list, s.elsewhere), err
}

// applyWithdrawals returns the consents of one case, in which each consent to share is withdrawn if the person
// has said no since: in that case, or among the answers from elsewhere.
func applyWithdrawals(consents, elsewhere []domain.Consent) []domain.Consent {
	answers, consents := slices.Concat(consents, elsewhere), slices.Clone(consents)
	for i, c := range consents {
		if c.Scope == domain.ForSharing {
			consents[i] = c.EndedBy(answers)
		}
	}
	return consents
}

// Consents is the function Consents for the case of s.
func (s Standing) Consents() []domain.Consent {
	return applyWithdrawals(s.consents, s.elsewhere)
}

// EndedElsewhere returns the consents to share in the person's other cases that a withdrawal or refusal ends,
// each with its case. The caller must not show them.
func (s Standing) EndedElsewhere(answer domain.Consent) (ended []CaseConsent) {
	for _, c := range s.elsewhere {
		if after := c.EndedBy([]domain.Consent{answer}); c.Scope == domain.ForSharing && after != c {
			in, _ := domain.First(s.others, func(other domain.Case) bool { return other.ID == c.Case })
			ended = append(ended, CaseConsent{in, after})
		}
	}
	return ended
}

// A CaseConsent is a consent with the case that holds it.
type CaseConsent struct {
	Case    domain.Case
	Consent domain.Consent
}

// WasWithdrawnAt reports whether, by the consents of one case, the person had said no to a recipient
// before a time, and had not agreed again.
func WasWithdrawnAt(consents []domain.Consent, to Recipient, at time.Time) bool {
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
func BornOf(tx domain.Tx, c domain.Case) (domain.Born, error) {
	if c.Person == "" {
		return domain.Born{}, nil
	}
	episodes, err := domain.EpisodesIncludingConfidential(tx, c)
	born, _ := episodes.PersonOf(c.ID).Born()
	return born, err
}

// Withdrew reports whether the person has withdrawn the consent to share with a recipient, and given no new one.
func (s Standing) Withdrew(to Recipient, now time.Time) bool {
	return s.consentTo(to, now) == Withdrawn
}

// ageRefusal explains why a consent that is on file does not count. It is nil if age is not the reason.
func (s Standing) ageRefusal(to Recipient, now time.Time) error {
	onFile := slices.DeleteFunc(slices.Clone(s.consents), func(c domain.Consent) bool {
		return c.Scope != domain.ForSharing || !to.IsNamedIn(c) || !c.Withdrawn.IsZero()
	})
	var f domain.Checker
	switch {
	case slices.ContainsFunc(onFile, func(c domain.Consent) bool { return c.HasLapsed(now) }):
		f.Addf("basis", "the guardian's consent has ended, because the person is an adult now; ask the person, or name another basis and why")
	case slices.ContainsFunc(onFile, func(c domain.Consent) bool { return c.NeedsGuardian }):
		f.Addf("basis", "a child gave this consent alone; ask a parent or guardian, or name another basis and why")
	}
	return domain.JoinFieldErrors(f...)
}
