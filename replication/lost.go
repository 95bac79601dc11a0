package replication

import (
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
)

// Lost returns the members' commands after event base, in order, from the folder of a
// stopped node. A federation that was recovered without this node lacks them. If the node
// proposes the same bytes again, they count as if they had come in time, unless somebody
// has acted otherwise since.
//
// Lost leaves out acts on membership and officers: incarnations of the old group are over,
// and officers sign for one state only. It also leaves out acts on a handoff that the
// clock has ended: nobody waits for it any more.
func Lost(c Config, base uint64) (all []ledger.Proposal, err error) {
	err = withStoppedReplica(c, func(l *Replica) error {
		place := map[ledger.Hash]int{}
		err := l.View(func(v ledger.View) error {
			head, _, _ := v.Head()
			for n := base + 1; n <= head; n++ {
				if e, ok := v.Event(n); ok && canProposeAgain(v, e) {
					place[e.Signed.Hash()] = len(all)
					all = append(all, ledger.Proposal{Signed: e.Signed, Payload: v.Payload(e.Subject.ID(), n)})
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
		return l.fillIn(all, place)
	})
	return all, err
}

func canProposeAgain(v ledger.View, e ledger.Event) bool {
	if e.Derived() || e.Subject.Kind != ledger.OfHandoff {
		return e.Act == ledger.Rotate || e.Act == ledger.Relocate
	}
	h, _ := v.Handoff(e.Subject.ID())
	return h.Stage != ledger.Expired && h.Stage != ledger.Lapsed
}

// fillIn finds sealed payloads that the ledger has dropped, since their handoff has ended,
// in the raft log.
func (rep *Replica) fillIn(all []ledger.Proposal, place map[ledger.Hash]int) error {
	first, err1 := rep.store.WAL.FirstIndex()
	last, err2 := rep.store.WAL.LastIndex()
	if err := errors.Join(err1, err2); err != nil || first == 0 {
		return err
	}
	for i := last; i >= first && len(place) > 0; i-- {
		var e raft.Log
		if err := rep.store.WAL.GetLog(i, &e); err != nil {
			return fmt.Errorf("entry %d: %w", i, err)
		}
		if e.Type != raft.LogCommand {
			continue
		}
		n, err := ledger.DecodeEntry(e.Data)
		if err != nil {
			continue // it was refused then, too
		}
		if at, wanted := place[n.Hash()]; wanted {
			all[at] = n.Proposal
			delete(place, n.Hash())
		}
	}
	return nil
}
