package domain

import (
	"cmp"
	"strings"
	"time"
)

// anybody is the Partner of a refusal to share with any recipient. Older nodes need a recipient in every consent.
const anybody = "Semua pihak"

// IsPartner reports whether code is one that a balai gives to its partners.
func (code BalaiCode) IsPartner() bool {
	return len(code) == 6 && code[0] == 'M' && strings.Trim(string(code[1:]), "0123456789") == ""
}

// AsRefusal gives c the form in which every release counts it as withdrawn. Without a recipient it is for all.
func (c Consent) AsRefusal() Consent {
	c.Refused, c.Withdrawn, c.Until = true, c.At, time.Time{}
	if c.Scope == ForSharing && c.Recipient == "" {
		c.Partner = cmp.Or(strings.TrimSpace(c.Partner), anybody)
	}
	return c
}

// RefusesAll reports whether c is a refusal to share with anybody.
func (c Consent) RefusesAll() bool { return c.Refused && c.Scope == ForSharing && c.Partner == anybody }

// Concerns reports whether c is an answer about the same thing and recipient as other.
func (c Consent) Concerns(other Consent) bool {
	if c.RefusesAll() {
		return other.Scope == ForSharing
	}
	numberedElsewhere := c.Recipient.IsPartner() && c.Balai != "" && other.Balai != "" && c.Balai != other.Balai
	return c.sameMatter(other) && !numberedElsewhere
}

// Overrules reports whether c was withdrawn or refused after other was given. It does not compare their recipients.
// A consent from the very moment of a withdrawal is the one that replaces it.
func (c Consent) Overrules(other Consent) bool {
	if c.Withdrawn.IsZero() || c.InError {
		return false
	}
	return other.At.Before(c.Withdrawn) || c.Refused && other.At.Equal(c.Withdrawn)
}

// EndedBy returns c with the time of the first withdrawal or refusal among answers that ends it.
// A consent that had run out by then stays as it is.
func (c Consent) EndedBy(answers []Consent) Consent {
	if !c.Withdrawn.IsZero() {
		return c
	}
	for _, answer := range answers {
		hadRunOut := !c.Until.IsZero() && !c.Until.After(answer.Withdrawn)
		isFirst := c.Withdrawn.IsZero() || answer.Withdrawn.Before(c.Withdrawn)
		if answer.Concerns(c) && answer.Overrules(c) && !hadRunOut && isFirst {
			c.Withdrawn = answer.Withdrawn
		}
	}
	return c
}
