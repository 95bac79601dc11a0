package handoff

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// A federation that was recovered without this node goes on from an event that this node has
// long followed, and has other events after it. When the node returns, three things keep cases
// from being lost or from having two owners: what was said after that event is said again, by
// ReplayLost; the service finds the last event that both histories have in common; and an event
// that comes again is noted and not carried out a second time.

// pastHistory is the end of the history that this service has followed.
type pastHistory struct {
	First  uint64 `json:"first"`            // number of the first event below
	Heads  []byte `json:"heads"`            // of each event, the first bytes of H(n)
	Deeds  []byte `json:"deeds"`            // and of what was done, see effectPrint
	Parted bool   `json:"parted,omitempty"` // the ledger turned out to be another from some event on
	Gone   bool   `json:"gone,omitempty"`   // all of it: the federation is a new one
	again  map[fingerprint]bool
}

const printSize = 16

type fingerprint [printSize]byte

// effectPrint names what an event did, whatever its number.
func effectPrint(e ledger.Event) fingerprint {
	if !e.Derived() {
		h := e.Signed.Hash()
		return fingerprint(h[:])
	}
	h := sha256.Sum256([]byte(e.Act.String() + " " + e.Subject.String()))
	return fingerprint(h[:])
}

// pastEvents is how far before the present, or before a recovery, the two
// histories may part: a survivor counts what it had not heard decided.
const pastEvents = 10_000

// saidOwner owns the outbox rows of what is to be said again.
const saidOwner = "said before"

// RecordHistory records which history this node followed, for its next incarnation or for a node
// restored from its backup. As far as is known, the two histories part after event base at the
// earliest. If the ledger is behind the cursor, or another, the earlier record stays.
func RecordHistory(tx domain.Tx, followed ledger.View, base uint64) error {
	at, err := replica.LoadCursor(tx)
	if err != nil {
		return err
	}
	base = min(at.N, base)
	p := pastHistory{First: 1 + base - min(base, pastEvents)}
	for n := p.First; n <= at.N; n++ {
		e, ok := followed.Event(n)
		if !ok || n == at.N && e.Hash != at.Hash {
			return nil
		}
		effect := effectPrint(e)
		p.Heads, p.Deeds = append(p.Heads, e.Hash[:printSize]...), append(p.Deeds, effect[:]...)
	}
	return pastRow.Put(tx, p)
}

// BeginNewFederation prepares the rows of a balai whose cases begin a new federation: what was under way
// with others ends.
func BeginNewFederation(tx domain.Tx) error {
	if err := replica.CursorRow.Delete(tx); err != nil {
		return err
	}
	return pastRow.Put(tx, pastHistory{First: 1, Parted: true, Gone: true})
}

// Rewind prepares the rows of a node that the federation was recovered without, and that knows
// events which were lost by it. The service must not be open. Until all was compared, nothing
// is edited that the ledger knows.
func Rewind(tx domain.Tx, lost []ledger.Proposal) error {
	var next uint64 // after what is left of an earlier return
	last, err := tx.Last(table.Outbox, saidOwner)
	if err == nil && last != "" {
		_, err = fmt.Sscanf(last, "%x", &next)
	}
	for i := 0; err == nil && i < len(lost); i++ {
		next++
		err = savedProposalsTable.Put(tx, saidOwner, fmt.Sprintf("%016x", next), lost[i])
	}
	if err != nil {
		return err
	}
	var already restoration
	found, err := restoredRow.Get(tx, &already)
	if err != nil || found {
		return err
	}
	return restoredRow.Put(tx, restoration{Returned: true})
}

var savedProposalsTable = stored.Table[ledger.Proposal]{Name: table.Outbox}

// ReplayLost passes the commands that the federation lost to say, in order, and deletes each once it is answered. A final
// refusal is an answer: somebody has acted otherwise since. It stops at the first error or at a refusal that is worth
// waiting out, and resumes there when called again. say must turn PeerNotActive into a final refusal if that balai is gone.
func ReplayLost(
	ctx context.Context, store domain.Store, say func(ledger.Proposal) (ledger.Result, error),
) (taken, refused int, err error) {
	for {
		var next struct {
			id   string
			said ledger.Proposal
		}
		err := store.View(func(tx domain.Tx) error {
			return savedProposalsTable.Scan(tx, saidOwner, "", func(id string, decode func(*ledger.Proposal) error) (bool, error) {
				next.id = id
				return false, decode(&next.said)
			})
		})
		if err != nil || next.id == "" {
			return taken, refused, err
		}
		r, err := say(next.said)
		if err != nil {
			return taken, refused, err
		}
		if err := waitFor(store, next.said, r.Refused); err != nil {
			return taken, refused, err
		}
		if r.Refused == ledger.NotRefused {
			taken++
		} else {
			refused++
		}
		err = store.Update(ctx, func(tx domain.Tx) error { return tx.Delete(table.Outbox, saidOwner, next.id) })
		if err != nil {
			return taken, refused, err
		}
	}
}

// waitFor returns Unavailable if a lost command must be sent again later, because its refusal ends by itself.
//
// The node cannot return meanwhile, so it waits out a suspension only for its own handoffs. The balai of any other handoff
// have its commands too. The remaining temporary refusals, such as UnknownKey, would need a decision that was itself lost.
func waitFor(store domain.Store, p ledger.Proposal, why ledger.Reason) error {
	if why == ledger.OverBudget {
		return domain.Unavailable.Because("the ledger takes no more of a balai just now")
	}
	if why != ledger.ActorSuspended && why != ledger.PeerNotActive {
		return nil
	}
	command, err := ledger.DecodeCommand(p.Bytes)
	if err != nil {
		return err
	}
	if command.Subject.Kind != ledger.OfHandoff {
		return nil
	}
	return store.View(func(tx domain.Tx) error {
		_, isOurs, err := record.Load(tx, domain.HandoffID(command.Subject.ID().String()))
		if err != nil {
			return err
		}
		if isOurs {
			return domain.Unavailable.Because("a lost command of this balai's handoffs waits until a suspension has ended")
		}
		return nil
	})
}

// loadPast reads what Rewind wrote, if a return is not over yet.
func (svc *Service) loadPast(tx domain.Tx) error {
	var p pastHistory
	found, err := pastRow.Get(tx, &p)
	if err != nil || !found {
		return err
	}
	p.again = map[fingerprint]bool{}
	for i := 0; i < len(p.Deeds); i += printSize {
		p.again[fingerprint(p.Deeds[i:])] = true
	}
	svc.past = &p
	return nil
}

// last is the number of the last event that was noted. The service may have gone on while a
// backup was made.
func (p *pastHistory) last() uint64 { return p.First + uint64(len(p.Heads)/printSize) - 1 }

// holds reports whether the ledger has the same event n as was followed.
func (p *pastHistory) holds(v ledger.View, n uint64) (h ledger.Hash, same bool) {
	h, known := v.HashAt(n)
	at := int(n-p.First) * printSize
	return h, known && bytes.Equal(h[:printSize], p.Heads[at:at+printSize])
}

// rewindCursor moves the cursor to the last event that the ledger here has in common with what
// was followed, if it is past the point where they part. Only a node that has returned or was
// restored may do so: for any other, another history is a fault.
func (svc *Service) rewindCursor(ctx context.Context, at replica.Cursor) (turned bool, err error) {
	p := svc.past
	if p == nil || !svc.replica.Restored.Load() {
		return false, nil
	}
	var common replica.Cursor
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		head, _, _ := v.Head()
		top := min(head, at.N, p.last())
		for n := top; n >= p.First; n-- {
			h, same := p.holds(v, n)
			if same && n == top && head < at.N {
				return nil // alike as far as it goes: the ledger is still on its way here
			}
			if same {
				common = replica.Cursor{N: n, Hash: h}
				return nil
			}
		}
		return nil
	})
	if err != nil || common.N == 0 {
		return false, err
	}
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		ahead, err := record.Where(tx, func(r record.Record) bool { return r.Event > common.N })
		for i := 0; err == nil && i < len(ahead); i++ {
			ahead[i].Event = common.N
			err = record.Put(tx, ahead[i])
		}
		if err != nil {
			return err
		}
		parted := *p
		parted.Parted = true
		if err := pastRow.Put(tx, parted); err != nil {
			return err
		}
		return replica.CursorRow.Put(tx, common)
	})
	if err != nil {
		return false, fmt.Errorf("go back to event %d: %w", common.N, err)
	}
	p.Parted = true
	svc.replica.Diverged.Store(false)
	svc.cfg.Log.Warn("the federation went on without this node from an earlier event", "event", common.N, "followed", at.N)
	return true, nil
}

// parted reports whether this node followed events that the ledger does not have.
func (svc *Service) parted() bool { return svc.past != nil && svc.past.Parted }

// forgetPast ends the return of a node that was caught up with the ledger all along.
func (svc *Service) forgetPast(ctx context.Context) error {
	if svc.past == nil {
		return nil
	}
	err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return pastRow.Delete(tx) })
	if err == nil {
		svc.past = nil
	}
	return err
}

// A stray is a handoff that is further here, or went another way, than the
// ledger has it after a return.
type stray struct {
	id    domain.HandoffID
	h     ledger.Handoff
	known bool
}

// strays returns the handoffs whose last steps the recovered ledger did not accept again.
func (svc *Service) strays() (all []stray, err error) {
	if !svc.parted() {
		return nil, nil
	}
	ours, err := svc.records.Where(func(r record.Record) bool { return r.Event > 0 && !(svc.past.Gone && r.HasEnded()) })
	if err != nil {
		return nil, err
	}
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		for _, r := range ours {
			if h, known := v.Handoff(r.LedgerID()); !known || h.Head != r.Head {
				all = append(all, stray{r.ID, h, known})
			}
		}
		return nil
	})
	return all, err
}

// resolveStray unblocks a handoff whose last steps the ledger has lost. An offer that the
// ledger does not know frees its case; any other handoff shows people what happened.
func (svc *Service) resolveStray(tx domain.Tx, s stray) error {
	rec, err := record.Need(tx, s.id)
	if err != nil {
		return err
	}
	switch {
	case s.known:
		rec.Stage, rec.Head, rec.Deadline = s.h.Stage.String(), s.h.Head, record.WallTime(s.h.Deadline)
		rec.HideVoidDeparture()
		rec.Trouble = record.InWords(domain.Conflict.Because("the last step of this handoff was lost when the federation was recovered: settle it with the other balai by phone"))
	case rec.Stage == ledger.Received.String():
		rec.Trouble = record.InWords(domain.Conflict.Because("the federation does not know that this case has moved, since it was recovered: settle it with the other balai by phone"))
	case rec.HasEnded():
		return nil
	default:
		rec.Stage, rec.Ended = record.StageRejected, svc.records.Now()
		rec.Reason = record.InWords(domain.Conflict.Because("the federation does not know this offer, since it was recovered: offer again"))
		if rec.Kind == referral.Transfer && rec.Case != "" {
			if rec.Box == referral.Out {
				_, err = svc.cfg.Cases.Thaw(tx, rec.Case, rec.ID)
			} else {
				_, err = svc.cfg.Cases.Release(tx, rec.Case, rec.ID)
			}
		}
		if err != nil && !record.IsRefusal(err) {
			return err
		}
	}
	return record.Put(tx, rec)
}
