package record

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/replication/ledger"
)

// ChangeState is how far the changes of a case have gone between the two ends of a transfer. It lies in the
// Correspondence, so that it is erased with the person. A digest names one state of all changes.
type ChangeState struct {
	Arrived   []string              `json:"arrived,omitempty"`   // fingerprints of the entries that the other end has
	Missing   []referral.ChangeKind `json:"missing,omitempty"`   // the kinds of the others
	Revision  uint64                `json:"revision,omitempty"`  // of the case when Missing was worked out
	Withheld  bool                  `json:"withheld,omitempty"`  // some of them may not be sent
	Announced string                `json:"announced,omitempty"` // digest of which the other end was last told
	Confirmed string                `json:"confirmed,omitempty"` // digest that it has stored; empty until it first asks
	Phoned    string                `json:"phoned,omitempty"`    // digest of the entries for which the lead was asked to phone

	Have   string                        `json:"have,omitempty"`   // digest of the other end's changes that are stored here
	Groups []domain.ConfidentialityGroup `json:"groups,omitempty"` // that were taken from it: each counts once, so that a head can lift it
	Death  DeathClaim                    `json:"death,omitzero"`

	Told bool `json:"told,omitempty"` // set only by 0.7 to 1.0: the other balai was sent a warning that entries are held back

	Earlier Protection `json:"earlier,omitzero"` // what was taken from balai that had the case before this transfer
}

// A Protection is what must be known wherever the entries of a case are.
type Protection struct {
	Groups []domain.ConfidentialityGroup `json:"groups,omitempty"`
	Death  DeathClaim                    `json:"death,omitzero"`
}

// A DeathClaim says whether the person has died. Either end may record a death or take it back, and the claim
// with the higher version holds.
type DeathClaim struct {
	Day     domain.Day `json:"day,omitempty"`
	Version uint32     `json:"version,omitempty"`
}

// Of returns the claim as it stands for c.
func (d DeathClaim) Of(c domain.Case) DeathClaim {
	if c.Died == d.Day {
		return d
	}
	return DeathClaim{Day: c.Died, Version: d.Version + 1}
}

// Outranks breaks a tie by the day, so that both ends come to the same result.
func (d DeathClaim) Outranks(other DeathClaim) bool {
	return d.Version > other.Version || d.Version == other.Version && d.Day > other.Day
}

// SharesChanges reports whether changes follow between the two ends of r now. The steps of a merger come within seconds.
func (r Record) SharesChanges() bool {
	isUnderWay := r.Kind == referral.Transfer && r.Accepted && !r.IsOver()
	hasCase := !r.Erased && r.Case != ""
	return isUnderWay && hasCase && !r.Merger && !r.destinationLacksChart()
}

// destinationLacksChart reports at the sender that the destination has the person, but closed its copy at the end.
// Releases before 0.8 do that at a lapse, and those before 1.0 at a cancellation.
func (r Record) destinationLacksChart() bool {
	hasClosed := r.Sender.Closed || r.Sender.Older
	return r.Box == referral.Out && r.CareContinues() && hasClosed
}

// SetDeparture notes when the person set out, without waiting for the ledger. It stays if the ledger refuses the step,
// because the transfer's paperwork cannot bring the person back.
func SetDeparture(tx domain.Tx, id domain.HandoffID, at time.Time) error {
	rec, err := Need(tx, id)
	if err != nil || rec.Stage != ledger.Accepted.String() {
		return err
	}
	rec.Departed, rec.Disputed = at, time.Time{}
	return Put(tx, rec)
}
