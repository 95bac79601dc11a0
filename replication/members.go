package replication

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
)

// A candidate is a member without a vote that follows the log.
type candidate struct {
	code ledger.NodeID
	due  time.Time // it has then been well for PromoteAfter
}

// candidates returns the one that is due first at the front.
func (rep *Replica) candidates(r *fsm.Roster) (all []candidate) {
	for code, m := range r.Members {
		if m.Standing != ledger.Active || m.Voter || code == rep.conf.Self {
			continue
		}
		since := rep.transport.Peers.StableSince(string(code), rep.caughtUp(string(code)))
		if !since.IsZero() {
			all = append(all, candidate{code, since.Add(rep.conf.Timing.PromoteAfter)})
		}
	}
	slices.SortFunc(all, func(a, b candidate) int {
		return cmp.Or(a.due.Compare(b.due), cmp.Compare(a.code, b.code))
	})
	return all
}

// codesOf returns the codes of candidates, and how many of them are due.
func codesOf(all []candidate) (codes []ledger.NodeID, due int) {
	for _, c := range all {
		codes = append(codes, c.code)
		if !time.Now().Before(c.due) {
			due++
		}
	}
	return codes, due
}

// compareAsVoters orders the successors of a leader: those that stay on first, and among equals those that can be dialled.
func (rep *Replica) compareAsVoters(a, b ledger.NodeID) int {
	rank := func(code ledger.NodeID) (n int) {
		if partTime, _ := rep.conf.Hours(code); partTime {
			n += 2
		}
		if rep.conf.Closed(code) {
			n++
		}
		return n
	}
	return rank(a) - rank(b)
}

// seat proposes the next change of voters, if there is one.
func (rep *Replica) seat(ctx context.Context) error {
	r := rep.fsm.Roster()
	all := rep.candidates(r)
	rep.planPromotions(r, all)
	codes, due := codesOf(all)
	free := codes[:due]
	mayPropose := r.Members[rep.conf.Self].Voter && !time.Now().Before(rep.housekeeping.seatRest)
	if len(free) == 0 || !mayPropose || rep.lineup().nextChange() != nil {
		return nil
	}
	history, err := rep.VoterHistory()
	if err != nil || history.Head != r.Realm.SeatHead { // the last change is not on disk yet
		return err
	}
	next := rep.situation(r, history, free).Next()
	if next == nil {
		return nil
	}
	slices.Sort(next)
	err = rep.propose(ctx, ledger.Command{
		Act: ledger.Seat, Subject: ledger.FederationSubject(), Prev: r.Realm.SeatHead, Body: &ledger.SeatBody{Voters: next},
	})
	if err != nil {
		rep.housekeeping.seatRest = time.Now().Add(60 * rep.conf.Timing.Housekeeping)
		return err
	}
	return rep.reconcile(ctx) // members already see the new voters, and may rely on them
}
