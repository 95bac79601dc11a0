package letter

import (
	"cmp"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/standing"
)

var errNoLetterhead = casework.Conflict.Because("no letterhead holds today; enter one in the settings of letters")

// signingRefusals returns what would refuse the letter of f if it were signed now, whoever signs. Its page
// shows them from the first draft on, and every step towards the signature checks them.
func (svc *Service) signingRefusals(f *file) []error {
	s, err := svc.settings(f.tx)
	if err != nil {
		return []error{err}
	}
	_, restricted := svc.release(f, standing.Addressee())
	trial := *f
	trial.l.Date = svc.today()
	_, unnumbered := svc.nextNumber(&trial, s)
	refusals := []error{restricted, f.checkReviewed(), svc.checkComplete(f), unnumbered}
	if _, found := s.HeadOn(svc.today()); !found {
		refusals = append(refusals, errNoLetterhead)
	}
	return slices.DeleteFunc(refusals, func(err error) bool { return err == nil })
}

func (f *file) checkReviewed() error {
	var faults casework.Checker
	for i, part := range f.l.Parts {
		if f.source != nil && slices.Contains(f.source.Outdated, part.Key) {
			faults.Addf(casework.Indexed("parts", i)+".text", outdatedWords)
		}
	}
	return casework.Faulty(faults...)
}

// obstacles puts signingRefusals into words.
func (svc *Service) obstacles(f *file) (faults []casework.Fault) {
	if f.l.State.Final() || f.l.State == Dropped {
		return nil
	}
	for _, err := range svc.signingRefusals(f) {
		fields := casework.Faults(err)
		if len(fields) == 0 {
			_, words := casework.Explain(err)
			fields = []casework.Fault{{Words: words}}
		}
		faults = append(faults, fields...)
	}
	return faults
}

// checkSignable refuses a step towards the signature of a letter that could not be signed. Earlier steps
// take a change of the case along, but a signature needs the text that was shown.
func (svc *Service) checkSignable(f *file, act Act) error {
	if !act.leadsToSignature() {
		return nil
	}
	changed, err := svc.follow(f)
	if err != nil {
		return err
	}
	f.changedUnseen = f.changedUnseen || changed
	if act == Sign && f.changedUnseen {
		return errCaseChanged
	}
	return cmp.Or(svc.signingRefusals(f)...)
}

func (a Act) leadsToSignature() bool { return a == Submit || slices.Contains(approvals, a) }
