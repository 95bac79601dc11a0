package member

import (
	"context"
	"errors"
	"fmt"

	"serasi/node/domain"
	"serasi/node/referrals/handoff"
	"serasi/node/server/datadir"
	"serasi/replication"
	"serasi/replication/ledger"
)

// A Return describes what Rejoin would do to a node.
type Return struct {
	Code        string     `json:"code"`
	Incarnation uint32     `json:"incarnation"`        // the one to come
	Superseded  bool       `json:"superseded"`         // the federation was recovered without this node
	Replaced    bool       `json:"replaced,omitempty"` // the balai runs on another machine, which a return would replace in turn
	Diverged    bool       `json:"diverged,omitempty"` // its history differs from the federation's, and a return gives it up
	Event       uint64     `json:"event"`              // the last event this node has
	Base        uint64     `json:"base,omitempty"`     // the last that the recovered federation has in common with it, at most
	Lost        []Affected `json:"lost"`               // handoffs that went on after that, here and not in the federation
}

// PlanReturn describes what Rejoin would do to the stopped node in cfg.Dir, and changes nothing.
// A node that was never admitted can only return by an invitation.
func PlanReturn(cfg datadir.Config, invitation string) (Return, error) {
	return datadir.Use(cfg, func(f *datadir.Folder) (Return, error) { return planReturn(f, invitation) })
}

func planReturn(f *datadir.Folder, invitation string) (r Return, err error) {
	id := f.ID
	if !id.Admitted && invitation == "" {
		return r, domain.Conflict.Because("this node was never admitted: it waits for the federation officers")
	}
	r = Return{Code: string(id.Code), Incarnation: id.Incarnation + 1, Lost: []Affected{}}
	r.Diverged = replication.AbstentionIn(f.Config.Dir, id.Raft) == replication.Diverged
	if r.Replaced, _, err = storedReplacement(f); err != nil {
		return r, err
	}
	if r.Base, r.Superseded, err = replication.Superseded(f.Config.Dir); err != nil {
		return r, errors.Join(domain.Conflict.Because("what the others told this node of a recovery is damaged: start it once, and they tell it again"), err)
	}
	err = replication.Peek(f.Config.Dir, func(v ledger.View) error {
		r.Event, _, _ = v.Head()
		if r.Superseded && r.Event > r.Base {
			r.Lost = touchedSince(v, r.Base)
		}
		if voters := votersOf(v); !r.Superseded && len(voters) == 1 && voters[0] == id.Balai() {
			return domain.Conflict.Because("nobody else votes: there is no federation that could take this node back")
		}
		return nil
	})
	if err != nil && !r.Superseded && !errors.Is(err, domain.Conflict) { // a ledger that cannot be read is why it returns
		err = nil
	}
	return r, err
}

// touchedSince are the handoffs of the events after n.
func touchedSince(v ledger.View, n uint64) []Affected {
	seen, all := map[ledger.ID]bool{}, []Affected{}
	head, _, _ := v.Head()
	for ; n < head; n++ {
		e, _ := v.Event(n + 1) // a missing event must not hide the later ones
		if id := e.Subject.ID(); e.Subject.Kind == ledger.OfHandoff && !seen[id] {
			seen[id] = true
			if h, ok := v.Handoff(id); ok {
				all = append(all, affected(h))
			}
		}
	}
	return all
}

// Rejoin gives a node whose raft files are lost, rolled back or damaged, or
// that the federation was recovered without, a new incarnation. All its cases,
// its outbox and its keys stay. What it knows of the last days of the old group
// it tells the federation again when it runs, and then compares its cases with
// the ledger, before it edits any that the ledger knows.
//
// An invitation gives it new keys as well, see Restore.
func Rejoin(ctx context.Context, cfg datadir.Config, invitation string) (SetupResult, error) {
	return datadir.Use(cfg, func(f *datadir.Folder) (SetupResult, error) { return rejoin(ctx, f, invitation, nil) })
}

// RejoinUnattended is Rejoin for a node that nobody has told to. It never takes the place of another
// machine, because a damaged disk is a common reason why the balai was restored elsewhere.
// Such a node turns read-only.
func RejoinUnattended(ctx context.Context, f *datadir.Folder) (SetupResult, error) {
	if f.ID.Renew && len(f.ID.Succeeds) == 0 { // an operator's restore or rejoin is still under way
		return rejoin(ctx, f, "", nil)
	}
	return rejoin(ctx, f, "", append([]ledger.RaftID{f.ID.Raft}, f.ID.Succeeds...))
}

func rejoin(ctx context.Context, f *datadir.Folder, invitation string, succeeds []ledger.RaftID) (SetupResult, error) {
	r, err := planReturn(f, invitation)
	if err != nil {
		return SetupResult{}, err
	}
	known := knownPeers(f.Config.Dir)
	isOrdered := succeeds == nil // only a person gives up a history
	switch {
	case r.Superseded && isOrdered:
		err = keepLostEvents(ctx, f, r.Base-min(r.Base, doubtfulEvents))
	case r.Diverged && isOrdered:
		err = keepLostEvents(ctx, f, r.Event-min(r.Event, divergedEvents))
	default:
		err = recordHistory(ctx, f)
	}
	if err != nil {
		return SetupResult{}, fmt.Errorf("keep what the federation may lack: %w", err)
	}
	return reincarnate(ctx, f, f.ID, known, invitation, succeeds...)
}

// doubtfulEvents is how many events before a recovery may differ at the survivor: it
// had stored them, but not yet heard that they were decided.
const doubtfulEvents = 64

// divergedEvents is how far back two histories may part. A node stops following soon after it has found out.
const divergedEvents = 1000

// recordHistory lets the next incarnation find its place if the federation's history turns out to be another.
func recordHistory(ctx context.Context, f *datadir.Folder) (err error) {
	_ = replication.Peek(f.Config.Dir, func(v ledger.View) error { // a ledger that cannot be read is why it returns
		head, _, _ := v.Head()
		err = f.DB.Update(ctx, func(tx domain.Tx) error { return handoff.RecordHistory(tx, v, head) })
		return nil
	})
	return err
}

// keepLostEvents stores the commands after base for resendLost. It can be repeated,
// because the files of the old incarnation go only afterwards.
func keepLostEvents(ctx context.Context, f *datadir.Folder, base uint64) error {
	lost, err := replication.Lost(ledgerConfig(f, f.ID), base)
	if err != nil {
		return err
	}
	err = replication.Peek(f.Config.Dir, func(v ledger.View) error {
		return f.DB.Update(ctx, func(tx domain.Tx) error {
			if err := handoff.RecordHistory(tx, v, base); err != nil {
				return err
			}
			return handoff.Rewind(tx, lost)
		})
	})
	if err != nil {
		return err
	}
	return replication.Forget(f.Config.Dir)
}

// knownPeers returns the members in the old ledger, whom the next incarnation can ask.
func knownPeers(dir string) (all []datadir.Peer) {
	err := replication.Peek(dir, func(v ledger.View) error {
		all = storedPeers(activePeers(v.Members()))
		return nil
	})
	if err != nil {
		return nil // the introduced members must suffice
	}
	return all
}
