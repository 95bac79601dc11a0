package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/health"
	"serasi/node/store"
	"serasi/replication"
)

// machine is the node itself, as the people's port asks for it.
type machine struct {
	n       *Node
	version string
}

func (m machine) Status(ctx context.Context) (api.Status, error) {
	n := m.n
	s := api.Status{
		Balai: casework.BalaiCode(n.id.Code), Version: m.version, Federation: n.id.Federation.String(), Started: n.started, Now: n.clock(),
		Cases: map[string]int{}, Degraded: []string{},
	}
	head, err := history{n}.Head(ctx)
	if err != nil {
		return s, err
	}
	s.Ledger = head
	desk, err := n.desk.Status()
	if err != nil {
		return s, fmt.Errorf("status of the handoffs: %w", err)
	}
	s.Outbox = api.OutboxStatus{Pending: desk.Pending, Oldest: desk.Oldest}
	states, err := n.cases.States()
	if err != nil {
		return s, fmt.Errorf("count the cases: %w", err)
	}
	total := 0
	for state, count := range states {
		s.Cases[state.String()] = count
		total += count
	}
	s.Indexed = n.index.Len() >= total
	facts, checkup := n.examine()
	n.raftStatus(facts, &s)
	s.Disk = api.DiskStatus{Free: facts.Disk.Free, Total: facts.Disk.Total, Node: uint64(n.db.Stats().FileBytes)}
	s.Lamp, s.Degraded, s.Codes, s.Ready = checkup.Lamp, checkup.Titles(), checkup.Codes(), facts.Ready()
	return s, nil
}

func (n *Node) raftStatus(facts health.Facts, s *api.Status) {
	b := n.current()
	if b == nil {
		s.Raft.Role = "waiting"
		return
	}
	st := b.log.Status()
	role := string(st.Role)
	if st.Role == replication.Follower && !st.Voter {
		role = "learner"
	}
	s.Raft = api.RaftStatus{
		ID: st.Raft.String(), Role: role, Leader: casework.BalaiCode(st.Leader), Term: st.Term, Applied: st.Applied, Committed: st.Commit,
	}
	if st.Commit > st.Applied {
		s.Raft.Lag = st.Commit - st.Applied
	}
	if g := facts.Group; g != nil {
		s.Raft.Voters, s.Raft.Reachable = g.Voters, g.Reachable
	}
	s.Raft.Quorum = 2*s.Raft.Reachable > s.Raft.Voters
	if ahead, known := b.skew(); known {
		s.Clock = api.ClockStatus{Offset: ahead.Seconds(), Trusted: true}
	}
}

// Health is for load balancers and those who have no account: whether people can
// be served, and what is not as it should be in a few words.
func (m machine) Health(context.Context) api.Health {
	facts, checkup := m.n.examine()
	// A node that is cut off, or not yet admitted, still serves its own people; so
	// does one that cannot find a case because its row is damaged.
	return api.Health{Ready: m.n.indexed.Load() && !facts.Store.Stopped, Lamp: checkup.Lamp, Flags: checkup.Titles(), Codes: checkup.Codes()}
}

// Checkup is how the node finds itself and the others.
func (m machine) Checkup(context.Context) casework.Checkup {
	_, checkup := m.n.examine()
	return checkup
}

// VerifyTrail, Footprint, Backups and BackUp are those of the console, for REST.
func (m machine) VerifyTrail(ctx context.Context, by casework.Actor) (lines uint64, head string, err error) {
	return console{m.n}.VerifyTrail(ctx, by)
}

func (m machine) Footprint(ctx context.Context, by casework.Actor) (casework.Footprint, error) {
	return console{m.n}.Footprint(ctx, by)
}

func (m machine) Backups(ctx context.Context, by casework.Actor) (casework.Backups, error) {
	return m.n.listBackups(ctx, by)
}

func (m machine) BackUp(ctx context.Context, by casework.Actor) error { return m.n.addBackup(ctx, by) }

// Backup writes an encrypted copy of the node for an age recipient, and
// remembers the recipient: without one, the next backup is for the same. Another one
// than before takes a second person, because it opens every case.
func (m machine) Backup(ctx context.Context, by casework.Actor, recipient string, w io.Writer) error {
	n := m.n
	kept, err := n.recipient()
	if err != nil {
		return err
	}
	recipient = strings.TrimSpace(cmp.Or(recipient, kept))
	if recipient == "" {
		return casework.Faulty(casework.Fault{Field: "recipient", Words: "is needed the first time: the public half of a recovery key"})
	}
	if recipient != strings.TrimSpace(kept) {
		if err := n.chooseKey(ctx, by, recipient); err != nil {
			return err
		}
	}
	line := by.Did("backup", "")
	if err := n.db.Update(ctx, func(tx casework.Tx) error { return n.trail.Record(tx, line) }); err != nil {
		return err
	}
	if err := n.rememberMembers(ctx); err != nil {
		return err
	}
	if _, err := n.save(ctx, w, recipient); err != nil {
		return err
	}
	return n.db.Update(ctx, func(tx casework.Tx) error {
		tx.After(func() { ring(n.backupBell) })
		return tx.Put(casework.Settings, casework.NodeOwner, backedUpID, n.clock().UTC())
	})
}

// chooseKey has all backups from now on made for another recovery key.
func (n *Node) chooseKey(ctx context.Context, by casework.Actor, recipient string) error {
	if err := store.CheckRecipients(recipient); err != nil {
		return err
	}
	line := by.Did("set backup key", "")
	line.Why = KeyFingerprint(recipient)
	return n.accounts.ByTwo(ctx, by, casework.Second{Act: casework.SecondKey, About: KeyFingerprint(recipient)}, func(tx casework.Tx) error {
		// The backup itself has to know: a restored node goes on making them.
		if err := tx.Put(casework.Settings, casework.NodeOwner, recipientID, recipient); err != nil {
			return err
		}
		return n.trail.Record(tx, line)
	})
}

// backedUpID is the row of Settings with the time of the newest backup.
const backedUpID = "backed up"

// backups is when this node was last backed up, and when a backup was last
// restored for a test; zero if never.
func (n *Node) backups() (made, proven time.Time) {
	_ = n.db.View(func(tx casework.Tx) error { // a store that cannot be read says so elsewhere
		_, err := tx.Get(casework.Settings, casework.NodeOwner, backedUpID, &made)
		if err == nil {
			_, err = tx.Get(casework.Settings, casework.NodeOwner, provenID, &proven)
		}
		return err
	})
	return made, proven
}

// recipientID is the row of Settings with whom backups are made for.
const recipientID = "backup recipient"

// diagnose turns the reason why a room stopped into what the door should do.
func (n *Node) diagnose(err error) error {
	switch {
	case errors.Is(err, replication.ErrRestart):
		return errors.Join(ErrAgain, err)
	case errors.Is(err, replication.ErrRejoin):
		return errors.Join(ErrRejoin, err)
	default:
		return err
	}
}

// ErrRejoin means that the raft files of this node are of no use any more: call
// Rejoin, which keeps all cases, and open it again.
var ErrRejoin = errors.New("node: must rejoin the ledger under a new raft id")

// Status is the node as an operator sees it.
func (n *Node) Status(ctx context.Context) (api.Status, error) {
	return machine{n, n.cfg.Version}.Status(ctx)
}

// Members are the balai of the federation as this node knows them.
func (n *Node) Members(ctx context.Context) ([]api.Member, error) { return roll{n}.List(ctx) }
