package transport

import (
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
	"serasi/replication/internal/instance"
)

var (
	errOtherInstance = errors.New("replication: another instance of the balai has answered")
	errForgotten     = errors.New("replication: the instance has forgotten entries that it acknowledged")
)

// checkedCall makes a call of Raft, and passes the answer on only if the instance that was meant gave it and has
// kept its promises. Raft dials a balai, and would count whoever answers there.
func (g *guard) checkedCall(id raft.ServerID, term uint64, answer raft.WithRPCHeader, call func() error) error {
	// It is read first, because calls overtake each other.
	least, isBroken := g.FSM.Promises.MinLastIndex(fsm.RaftIDOf(id), term)
	remembers := g.Tracker.Has(instance.AnswersAreRemembered)
	if isBroken && remembers {
		return errForgotten
	}
	if err := call(); err != nil {
		return err
	}
	if string(answer.GetRPCHeader().ID) != string(id) {
		if !g.Tracker.Has(instance.AnswererIsChecked) {
			return nil
		}
		return errOtherInstance
	}
	appended, isAppend := answer.(*raft.AppendEntriesResponse)
	hasForgotten := isAppend && appended.Term == term && appended.LastLog < least
	if !hasForgotten || !remembers {
		return nil
	}
	g.Log.Error("a voter has forgotten entries that it acknowledged; it counts again after serasi restore", "instance", id)
	g.FSM.MarkReverted(fsm.RaftIDOf(id))
	return fmt.Errorf("%w: its log ends at %d, and not at %d", errForgotten, appended.LastLog, least)
}

// notePromise keeps that a voter is in a term, and has its leader's log up to last.
func (g *guard) notePromise(id raft.ServerID, peer string, term, last uint64) {
	if g.Tracker.Has(instance.AnswersAreRemembered) && g.isRaftVoter(string(id), peer) {
		g.FSM.Promises.Note(fsm.RaftIDOf(id), term, last)
	}
}
