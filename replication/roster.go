package replication

import (
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
)

// roster is who is a member with which keys, at one event. It never changes, so
// that guards may use it without a lock while the next entries are applied.
type roster struct {
	serial  uint64            // no other roster of this process has it
	rows    map[string][]byte // hot rows only
	keys    []string          // of rows, in order
	event   uint64
	realm   ledger.Realm
	founded bool
	decoded *ledger.Decoded
	members map[ledger.NodeID]ledger.Member
	cluster ledger.Cluster // the group a recovery began; zero for the founders'

	learned time.Time            // of hints: when
	heads   map[ledger.Hash]bool // of hints: all changes that are in them
}

var rosters atomic.Uint64

func newRoster(hot map[string][]byte, event uint64) *roster { return (&roster{}).next(hot, event) }

// next is newRoster that does not decode again the members that are as they were.
func (r *roster) next(hot map[string][]byte, event uint64) *roster {
	n := &roster{
		serial: rosters.Add(1), rows: maps.Clone(hot), keys: slices.Sorted(maps.Keys(hot)), event: event,
		members: make(map[ledger.NodeID]ledger.Member, len(r.members)),
	}
	n.decoded = ledger.On(n).With(r.decoded).Decode()
	v := n.view()
	n.realm, n.founded = v.Realm()
	n.cluster, _ = v.Cluster()
	for _, m := range v.Members() {
		n.members[m.Code] = m
	}
	return n
}

func (r *roster) view() ledger.View { return ledger.On(r).With(r.decoded) }

// covers reports whether nothing changed among the members of now that hints do not know
// of. Whatever else the source of the hints says, it cannot hide a revocation that way.
func (r *roster) covers(now *roster) bool {
	if now.founded && !(r.heads[now.realm.Head] && r.heads[now.realm.SeatHead]) {
		return false
	}
	for _, m := range now.members {
		if !r.heads[m.Head] {
			return false
		}
	}
	return true
}

// Get and Scan make a roster a ledger.Reader that holds the hot rows.
func (r *roster) Get(key []byte) []byte { return r.rows[string(key)] }

func (r *roster) Scan(prefix, from []byte, f func(k, v []byte) bool) {
	first, _ := slices.BinarySearch(r.keys, max(string(prefix), string(from)))
	for _, k := range r.keys[first:] {
		if !strings.HasPrefix(k, string(prefix)) || !f([]byte(k), r.rows[k]) {
			return
		}
	}
}

// barred reports whether the ledger has turned a balai away for now or for ever.
func (r *roster) barred(code ledger.NodeID) bool {
	m, known := r.members[code]
	return known && (m.Standing.Out() || m.Standing == ledger.Suspended)
}

// belongs reports whether m should be in the raft group, voting or not. A member from
// before a recovery has no raft id until it comes back.
func belongs(m ledger.Member) bool {
	if m.Raft == (ledger.RaftID{}) {
		return false
	}
	return m.Standing == ledger.Active || m.Standing == ledger.Suspended || m.Standing == ledger.Merged
}

// codes are those of all who were ever invited, in order.
func (r *roster) codes() []ledger.NodeID { return slices.Sorted(maps.Keys(r.members)) }

// voters are the codes of all who vote by the ledger, in order.
func (r *roster) voters() (codes []ledger.NodeID) {
	for code, m := range r.members {
		if m.Voter {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	return codes
}

// serverID is how raft names an incarnation.
func serverID(id ledger.RaftID) raft.ServerID { return raft.ServerID(id.String()) }

// server is how the raft group names a member; its address is its code.
func server(m ledger.Member, s raft.ServerSuffrage) raft.Server {
	return raft.Server{ID: serverID(m.Raft), Address: raft.ServerAddress(m.Code), Suffrage: s}
}
