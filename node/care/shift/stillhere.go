package shift

import (
	"cmp"
	"context"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
)

// A ReportedArrival says that another balai has recorded the arrival of a resident whose departure nobody recorded here.
// Their doses are offered there, and not here.
type ReportedArrival struct {
	Handoff  domain.HandoffID `json:"handoff"`
	Balai    domain.BalaiCode `json:"balai"`
	At       time.Time        `json:"at"`
	Disputed time.Time        `json:"disputed,omitzero" doc:"Since when that balai is being told that the person is still here"`
	Lapsed   bool             `json:"lapsed,omitempty" doc:"The transfer has lapsed or is cancelled, so no departure can be recorded any more"`
}

// reportedArrival returns nil for almost everybody.
func reportedArrival(h referral.Stored) *ReportedArrival {
	if h.Box != referral.Out || !h.ArrivedWithoutDeparture() {
		return nil
	}
	return &ReportedArrival{Handoff: h.ID, Balai: h.To, At: h.Arrived, Disputed: h.Disputed, Lapsed: h.CareContinues()}
}

// A StillHere names the resident whom staff have with them.
type StillHere struct {
	Case domain.CaseID `json:"case"`
}

// DisputeArrival tells the other balai that a resident has not left. Their doses are offered here again once it has answered.
// A second call changes nothing. The error is Invalid with the fields, NotFound, Forbidden, or Conflict beside an earlier release.
func (s *Service) DisputeArrival(ctx context.Context, by domain.Actor, id care.ID, in StillHere) error {
	return s.write(ctx, by, ofStillHere, func(r request) error {
		var faults domain.Checker
		faults.NeedID("case", string(in.Case))
		if len(faults) > 0 {
			return domain.JoinFieldErrors(faults...)
		}
		dormitory, err := r.dormitory(id)
		if err != nil {
			return err
		}
		o, err := r.occupant(dormitory, in.Case)
		if o == nil || err != nil {
			return cmp.Or(err, notListed("case"))
		}
		transfer, err := journey.TransferOf(r.tx, o.Case())
		arrival := reportedArrival(transfer)
		if arrival == nil || !arrival.Disputed.IsZero() {
			return err
		}
		return s.dispute(r.tx, arrival.Handoff)
	})
}
