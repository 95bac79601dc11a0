package domain

import (
	"slices"
	"strings"
	"time"
)

const (
	// adultAge is the age at which a person is no longer a child (UU 35/2014 art. 1 no. 1).
	adultAge = 18
	// guardianGraceDays is how long a consent given for a child holds after the child has become an adult.
	// It is this project's choice, and no law's.
	guardianGraceDays = 90
	// easternOffset makes a birthday begin when it does in the east of Indonesia, so that all balai agree.
	easternOffset = 9 * time.Hour
)

func eighteenthBirthday(born time.Time) time.Time {
	return born.AddDate(adultAge, 0, 0).Add(-easternOffset)
}

// IsChild reports whether the person is certainly under 18 at a time.
func (b Born) IsChild(at time.Time) bool { return at.Before(eighteenthBirthday(b.First)) }

// AdultFrom returns the time from which the person is certainly an adult.
func (b Born) AdultFrom() time.Time { return eighteenthBirthday(b.Last) }

// GraceEnd returns the time at which the consents that were given for the child end.
func (b Born) GraceEnd() time.Time { return b.Last.AddDate(adultAge, 0, guardianGraceDays) }

// IsOwn reports whether the person gave c alone.
func (c Consent) IsOwn() bool { return c.GivenBy == "person" && c.How != "guardian" }

// sameMatter reports whether two consents allow the same thing to the same recipient.
func (c Consent) sameMatter(other Consent) bool {
	return c.Scope == other.Scope && c.Recipient == other.Recipient &&
		strings.EqualFold(strings.TrimSpace(c.Partner), strings.TrimSpace(other.Partner))
}

// ApplyAge returns the consents of a case with NeedsGuardian and Lapses set (UU 27/2022 art. 25(2)). Both follow
// from the birth date as it is known now, so they are never stored. The zero Born counts as an adult's.
//
// A guardian's consent for an adult does not lapse: a person with a disability may need one (art. 26(3)).
func (b Born) ApplyAge(consents []Consent) []Consent {
	adult := b.AdultFrom()
	consents = slices.Clone(consents)
	for i := range consents {
		c := &consents[i]
		c.NeedsGuardian, c.Lapses = false, time.Time{}
		switch {
		case b.First.IsZero():
		case c.IsOwn():
			c.NeedsGuardian = b.IsChild(c.At)
		case c.At.Before(adult):
			c.Lapses = b.lapseOf(*c, consents)
		}
	}
	return consents
}

// lapseOf ends a guardian's consent early once the adult has answered, or it would outlive their withdrawal.
func (b Born) lapseOf(c Consent, all []Consent) time.Time {
	end := b.GraceEnd()
	for _, other := range all {
		if other.sameMatter(c) && !other.At.Before(b.AdultFrom()) && other.At.Before(end) {
			end = other.At
		}
	}
	return end
}

// ConsentsToRenew returns, once for each matter, the consents that must be asked for again at a time: a child's own
// while no guardian has agreed, and all from childhood once the person is an adult.
func (b Born) ConsentsToRenew(consents []Consent, at time.Time) (due []Consent) {
	consents = b.ApplyAge(consents)
	isAdult := !at.Before(b.AdultFrom())
	isOutgrown := func(c Consent) bool { return c.NeedsGuardian || isAdult && !c.Lapses.IsZero() }
	for _, c := range consents {
		hasEnded := !c.Withdrawn.IsZero() || !c.Until.IsZero() && !c.Until.After(at)
		isAnswered := slices.ContainsFunc(consents, func(other Consent) bool {
			return other.sameMatter(c) && !isOutgrown(other) && (other.Valid(at) || !other.At.Before(c.At))
		})
		if isOutgrown(c) && !hasEnded && !isAnswered && !slices.ContainsFunc(due, c.sameMatter) {
			due = append(due, c)
		}
	}
	return due
}
