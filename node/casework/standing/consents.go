package standing

import (
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// Consents returns the consents of a case as they count, given who gave them and the person's age.
// Whoever asks whether a consent is valid reads it here.
func Consents(tx casework.Tx, c casework.Case) ([]casework.Consent, error) {
	list, err := stored.Rows[casework.Consent](tx, table.Consents, c.ID)
	if err != nil || len(list) == 0 {
		return list, err
	}
	born, err := BornOf(tx, c)
	return born.ApplyAge(list), err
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
