package fsm

import (
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
)

// Roster is who is a member with which keys, at one event. It never changes, so
// that guards may use it without a lock while the next entries are applied.
type Roster struct {
	Serial  uint64            // no other roster of this process has it
	rows    map[string][]byte // hot rows only
	keys    []string          // of rows, in order
	Event   uint64
	Realm   ledger.FederationState
	Founded bool
	decoded *ledger.Decoded
	Members map[ledger.NodeID]ledger.Member
	Cluster ledger.Cluster // the group a recovery began; zero for the founders'

	hasSuspended bool
	resumed      atomic.Pointer[resumedRoster] // caches the result of At
}

// A resumedRoster is a roster in which the first suspensions have ended.
type resumedRoster struct {
	*Roster
	ended int
}

var rosters atomic.Uint64

func newRoster(hot map[string][]byte, event uint64) *Roster { return (&Roster{}).next(hot, event) }

// next is newRoster that does not decode again the members that are as they were.
func (r *Roster) next(hot map[string][]byte, event uint64) *Roster {
	n := &Roster{
		Serial: rosters.Add(1), rows: maps.Clone(hot), keys: slices.Sorted(maps.Keys(hot)), Event: event,
		Members: make(map[ledger.NodeID]ledger.Member, len(r.Members)),
	}
	n.decoded = ledger.On(n).With(r.decoded).Decode()
	v := n.View()
	n.Realm, n.Founded = v.Realm()
	n.Cluster, _ = v.Cluster()
	for _, m := range v.Members() {
		n.Members[m.Code] = m
		n.hasSuspended = n.hasSuspended || m.Standing == ledger.Suspended
	}
	return n
}

// View returns a ledger that has only the federation and its members.
func (r *Roster) View() ledger.View { return ledger.On(r).With(r.decoded) }

// Get and Scan make a roster a ledger.Reader that holds the hot rows.
func (r *Roster) Get(key []byte) []byte { return r.rows[string(key)] }

func (r *Roster) Scan(prefix, from []byte, f func(k, v []byte) bool) {
	first, _ := slices.BinarySearch(r.keys, max(string(prefix), string(from)))
	for _, k := range r.keys[first:] {
		if !strings.HasPrefix(k, string(prefix)) || !f([]byte(k), r.rows[k]) {
			return
		}
	}
}

// IsBarred reports whether the ledger has turned a balai away for now or for ever.
func (r *Roster) IsBarred(code ledger.NodeID) bool {
	m, known := r.Members[code]
	return known && (m.Standing.Out() || m.Standing == ledger.Suspended)
}

// MayConnectAs reports whether a server of Raft is the present instance of a member that the others still speak to.
func (r *Roster) MayConnectAs(s raft.Server) bool {
	m := r.Members[ledger.NodeID(s.Address)]
	return m.Standing.MayAct() && ServerID(m.Raft) == s.ID
}

// At returns r without the suspensions that are over. Only a log entry ends a suspension in the ledger, and the
// suspended member may be needed to commit that entry, or be the leader that brings it. now is called only if needed.
func (r *Roster) At(now func() ledger.Time) *Roster {
	if !r.hasSuspended {
		return r
	}
	t, ended := now(), 0
	for _, m := range r.Members {
		if m.ResumesBy(t) {
			ended++
		}
	}
	if ended == 0 {
		return r
	}
	if known := r.resumed.Load(); known != nil && known.ended == ended {
		return known.Roster
	}
	rows := &stack{layers: []*Layer{{}}}
	for key, value := range r.rows {
		rows.Put([]byte(key), value)
	}
	ledger.New(rows, nil).AnticipateResumes(t)
	later := r.next(readHot(rows), r.Event)
	r.resumed.Store(&resumedRoster{later, ended})
	return later
}

// BelongsInRaft reports whether m should be in the raft group, voting or not. A member from
// before a recovery has no raft id until it comes back.
func BelongsInRaft(m ledger.Member) bool {
	if m.Raft == (ledger.RaftID{}) {
		return false
	}
	return m.Standing == ledger.Active || m.Standing == ledger.Suspended || m.Standing == ledger.Merged
}

// Codes are those of all who were ever invited, in order.
func (r *Roster) Codes() []ledger.NodeID { return slices.Sorted(maps.Keys(r.Members)) }

// Voters are the codes of all who vote by the ledger, in order.
func (r *Roster) Voters() (codes []ledger.NodeID) {
	for code, m := range r.Members {
		if m.Voter {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	return codes
}

// RosterOf reads the members from a state that has reached an event.
func RosterOf(state ledger.Reader, event uint64) *Roster { return newRoster(readHot(state), event) }
