package privacy

import (
	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// A ForwardState says how far a correction request is at the balai that holds the case. It travels and is stored.
type ForwardState string

// The states of a forwarded request.
const (
	ForwardSent        ForwardState = "sent"
	ForwardCorrected   ForwardState = "corrected"
	ForwardRefused     ForwardState = "refused"
	ForwardUndelivered ForwardState = "undelivered"
)

// Forwarding is what became of a correction request about a case that was handed over.
type Forwarding struct {
	To    domain.BalaiCode `json:"to,omitempty" doc:"Absent for a confidential case"`
	State ForwardState     `json:"state" enum:"sent,corrected,refused,undelivered"`
}

// A RequestOrigin is the balai that forwarded a correction request, and that answers the person.
type RequestOrigin struct {
	Balai domain.BalaiCode `json:"balai,omitempty" doc:"Absent for a confidential case"`
	ID    string           `json:"id" doc:"Of the request there"`
}

// correctionStep never concludes from a change of the case that the request is met. Only a person can judge that.
func correctionStep(c domain.Case, r SubjectRequest) RequestStep {
	switch state := r.Forwarded.State; {
	case state == ForwardCorrected:
		return StepAnswer
	case c.State != domain.HandedOver:
		return StepCorrect
	case state == ForwardRefused:
		return StepRefused
	case state == ForwardSent:
		return StepForwarded
	}
	return StepContact
}

// checkCorrected refuses the answer "corrected" while the balai that holds the case has not said so.
func checkCorrected(c domain.Case, r SubjectRequest) error {
	if step := correctionStep(c, r); step == StepForwarded || step == StepRefused {
		return domain.Conflict.Because("the balai that holds the case has not corrected it; wait for its answer, or refuse the request")
	}
	return nil
}

// putRequest stores r. For a correction request it then reads r again, which may have been forwarded.
func (p *Service) putRequest(tx domain.Tx, c domain.Case, r *SubjectRequest) error {
	err := RequestsTable.Put(tx, c.ID, r.ID, *r)
	if err != nil || r.Kind != AskMend {
		return err
	}
	if err := feature.Raise(p.facts, tx, feature.SubjectNotice{Kind: feature.CorrectionRequest, Cases: []domain.Case{c}}); err != nil {
		return err
	}
	_, err = RequestsTable.Get(tx, c.ID, r.ID, r)
	r.hideOtherBalai(c)
	return err
}

// hideOtherBalai keeps a request from telling where a confidential case is or was.
func (r *SubjectRequest) hideOtherBalai(c domain.Case) {
	if c.NeedsGrant() {
		r.Forwarded.To, r.Origin.Balai = "", ""
	}
}
