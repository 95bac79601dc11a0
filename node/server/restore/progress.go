package restore

import (
	"time"

	"serasi/node/domain"
	"serasi/node/server/member"
)

// An Event tells what a restore is waiting for, or that a wait has ended. It is one of the types in this file.
type Event interface{ isEvent() }

// AwaitingCalls says which members have dialled this machine. It occurs only when the lost node was the one that all
// others dial, so that its replacement can reach nobody by itself.
type AwaitingCalls struct{ member.StandInState }

// AwaitingOfficers says that the request for new keys is filed. The IT admin reads the fingerprint to the federation officers.
type AwaitingOfficers struct{ Fingerprint string }

// AwaitingMajority says that the officers cannot approve, because the ledger has no majority.
type AwaitingMajority struct{ Cause error }

// Approved says that the officers have admitted the new keys, and that the fetch begins.
type Approved struct{}

// AwaitingPeers names the members whose answer the fetch still needs, and says how much longer it waits for them.
type AwaitingPeers struct {
	Members []domain.BalaiCode
	Left    time.Duration
}

func (AwaitingCalls) isEvent()    {}
func (AwaitingOfficers) isEvent() {}
func (AwaitingMajority) isEvent() {}
func (Approved) isEvent()         {}
func (AwaitingPeers) isEvent()    {}

func (r *run) report(e Event) {
	if r.request.Progress != nil {
		r.request.Progress(e)
	}
}
