package handoffui

import (
	"errors"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/ui"
)

// mostOpenConsents is the size of a family. The questions of a larger group are folded.
const mostOpenConsents = 6

// consentPrefix begins the names of the fields that record one person's consent.
func consentPrefix[ID ~string](id ID) string { return "setuju." + string(id) + "." }

func (v *pageRequest) consentQuestion(person ui.Option) consentparts.Question {
	prefix := consentPrefix(person.Value)
	q := consentparts.ToShareFile(v.PageRequest, "").In(prefix+"givenBy", prefix+"how").OrLater()
	q.Person = person.Label
	return q.WithHint(v.T("collective.consent.hint"))
}

// isConsentInHand reports whether the form has an answer or a fault about a person's consent.
func isConsentInHand(f *ui.Form, id string) bool {
	prefix := consentPrefix(id)
	hasFault := slices.ContainsFunc(f.FieldErrors, func(x domain.FieldError) bool { return strings.HasPrefix(x.Field, prefix) })
	return hasFault || f.Value(prefix+"givenBy")+f.Fault(groundField+id) != ""
}

func givesConsent(f *ui.Form, id domain.CaseID) bool {
	return f.Value(consentPrefix(id)+"givenBy") != ""
}

// halfConsents returns a fault for each person of whom the form says only who agreed, or only how.
func halfConsents(f *ui.Form, o referral.NewOffer) (faults []domain.FieldError) {
	for _, id := range o.Cases {
		prefix := consentPrefix(id)
		faults = append(faults, domain.FieldErrors(consentparts.WholeConsent(f, prefix+"givenBy", prefix+"how"))...)
	}
	return faults
}

// recordConsents stores the consents that were given on the form. Each stays if the referral is then refused, as on the single form.
func (v *pageRequest) recordConsents(f *ui.Form, o referral.NewOffer) error {
	var faults []domain.FieldError
	for _, id := range o.Cases {
		if !givesConsent(f, id) {
			continue
		}
		prefix := consentPrefix(id)
		err := v.consentHere(f.Under(prefix), id, o.To)
		if err != nil && !errors.Is(err, domain.Invalid) {
			return err
		}
		for _, x := range domain.FieldErrors(err) {
			faults = append(faults, domain.FieldError{Field: prefix + x.Field, Words: x.Words})
		}
	}
	return domain.JoinFieldErrors(faults...)
}
