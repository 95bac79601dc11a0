package handoffui

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/ui"
)

// bedField asks whether the person needs a bed at the other balai. It has no default: the answer
// decides whether a bed is held there, and whether somebody plans a journey.
const bedField = "residential"

// The numbers that tie a question to the answer that calls for it: see ui.OnlyIf.
const (
	showsIfBed      = 1
	showsIfTransfer = 2
)

func bedAnswer(needed bool) string {
	if needed {
		return "1"
	}
	return "0"
}

// bedHint names what has been said about a bed before.
func (v *pageRequest) bedHint(a directory.Advice) string {
	if a.After != "" {
		return v.T("refer.residential.before")
	}
	return v.WordsIf(a.Wish.Residential, "refer.residential.plan")
}

func bedFieldErrors(f *ui.Form) []domain.FieldError {
	var faults domain.Checker
	switch answer := f.Value(bedField); {
	case answer != bedAnswer(true) && answer != bedAnswer(false):
		faults.Addf(bedField, "say whether the person needs a bed there")
	case answer == bedAnswer(true):
		return caseparts.SexFieldErrors(f)
	}
	return faults
}

// offerFieldErrors returns what is wrong with the offer that stands in f.
func (v *pageRequest) offerFieldErrors(f *ui.Form, o referral.NewOffer) []domain.FieldError {
	faults := o.WithDefaults().Check(v.Balai)
	for i, x := range faults {
		if (x.Field == "to" || x.Field == "kind") && f.Value(x.Field) == "" {
			faults[i].Words = "is missing"
		}
	}
	if o.Kind != referral.Transfer { // the page hides the question, and so an answer that was chosen before
		return faults
	}
	return slices.Concat(bedFieldErrors(f), faults)
}
