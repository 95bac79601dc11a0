package letter

import (
	"cmp"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

var errNoLetterhead = domain.Conflict.Because("no letterhead holds today; enter one in the settings of letters")

// signingRefusals returns what would refuse the letter of f if it were signed now, whoever signs. Its page
// shows them from the first draft on, and every step towards the signature checks them.
func (svc *Service) signingRefusals(f *file) []error {
	s, err := svc.settings(f.tx)
	if err != nil {
		return []error{err}
	}
	_, restricted := svc.release(f, disclosure.Addressee())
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
	var faults domain.Checker
	for i, part := range f.l.Parts {
		if f.source != nil && slices.Contains(f.source.Outdated, part.Key) {
			faults.Addf(domain.IndexedFieldName("parts", i)+".text", outdatedWords)
		}
	}
	return domain.JoinFieldErrors(faults...)
}

// obstacles puts signingRefusals into words.
func (svc *Service) obstacles(f *file) (faults []domain.FieldError) {
	if f.l.State.Final() || f.l.State == Dropped {
		return nil
	}
	for _, err := range svc.signingRefusals(f) {
		fields := domain.FieldErrors(err)
		if len(fields) == 0 {
			_, words := domain.Explain(err)
			fields = []domain.FieldError{{Words: words}}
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
