package replication

import (
	"fmt"
	"os"
	"slices"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/disk"
	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
)

// Found prepares the files of a founder; Open then takes part. genesis is the first
// command of the federation, signed by the first founder of its charter and the same bytes
// at every founder. All founders bootstrap raft with the same configuration, made from the
// charter; whoever leads first proposes the genesis, which takes effect only once. Found
// may be repeated after a crash.
func Found(c Config, genesis ledger.Signed) error {
	if err := c.Check(); err != nil {
		return err
	}
	c = c.filled()
	ch, err := fsm.CharterOf(genesis)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(ch.Founders, func(f ledger.MemberIdentity) bool { return f.Code == c.Self })
	if ch.Federation() != c.Federation || i < 0 || ch.Founders[i].Raft != c.Raft {
		return fmt.Errorf("replication: %s is no founder of this federation in this incarnation", c.Self)
	}
	if err := os.MkdirAll(c.Dir, 0o700); err != nil {
		return err
	}
	if state := fsm.New(fsm.Config{Dir: c.Dir, Federation: c.Federation, Raft: c.Raft}, false); !state.Exists() {
		if err := state.Create(&genesis); err != nil {
			return err
		}
	}
	return bootstrap(c, ch)
}

// bootstrap writes the first configuration, unless there is one.
func bootstrap(c Config, ch ledger.Charter) error {
	var first raft.Configuration
	for _, f := range ch.Founders {
		first.Servers = append(first.Servers, raft.Server{ID: fsm.ServerID(f.Raft), Address: raft.ServerAddress(f.Code)})
	}
	return withStoppedReplica(c, func(l *Replica) error {
		s := l.store
		return disk.Ignore(raft.BootstrapCluster(l.raftConfig(), s.Logs, s.WAL, s.Snapshots, nil, first), raft.ErrCantBootstrap)
	})
}
