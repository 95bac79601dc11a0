package referrals

import (
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/directory"
	"serasi/node/web/internal/caseparts"
	"serasi/node/web/ui"
)

// bedField asks whether the person needs a bed at the other balai. It has no default: the answer
// decides whether a bed is held there, and whether somebody plans a journey.
const bedField = "residential"

func bedAnswer(needed bool) string {
	if needed {
		return "1"
	}
	return "0"
}

// bedHint names what has been said about a bed before.
func (v *visit) bedHint(a directory.Advice) string {
	if a.After != "" {
		return v.T("refer.residential.before")
	}
	return v.WordsIf(a.Wish.Residential, "refer.residential.plan")
}

func bedFaults(f *ui.Form) []casework.Fault {
	var faults casework.Checker
	switch answer, stays := f.Value(bedField), f.Value("kind") == string(referral.Referral); {
	case stays && answer == bedAnswer(true):
		faults.Addf(bedField, "a bed there goes with a transfer: for one service the person stays in the care of this balai")
	case !stays && answer != bedAnswer(true) && answer != bedAnswer(false):
		faults.Addf(bedField, "say whether the person needs a bed there")
	case answer == bedAnswer(true):
		return caseparts.SexFaults(f)
	}
	return faults
}

// offerFaults returns what is wrong with the offer that stands in f.
func (v *visit) offerFaults(f *ui.Form, o referral.NewOffer) []casework.Fault {
	faults := slices.Concat(bedFaults(f), o.WithDefaults().Check(v.Balai))
	if i := slices.IndexFunc(faults, func(x casework.Fault) bool { return x.Field == "to" }); i >= 0 && o.To == "" {
		faults[i].Words = "is missing"
	}
	return faults
}
