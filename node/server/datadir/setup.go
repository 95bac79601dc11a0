package datadir

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"serasi/node/platform/access"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
	"serasi/replication"
	"serasi/replication/ledger"
)

// ParseProfile returns the profile with that name, lan or wan.
func ParseProfile(name string) (replication.Profile, error) {
	p := replication.Profile(name)
	if p != replication.LAN && p != replication.WAN {
		return "", errors.New("profile must be lan or wan")
	}
	return p, nil
}

// Rehearsal is the tuning of nodes in a demonstration: a newcomer may vote soon,
// gossip is quick, faults show soon, and password hashes are cheap (19 MiB, the
// least that OWASP advises). The root key may lie in a file.
func Rehearsal() Tuning {
	return Tuning{
		PromoteAfter:   2 * time.Second,
		GossipInterval: 200 * time.Millisecond,
		LetAnybodyKey:  true,
		NoSecondFactor: true,
		Patience:       5 * time.Second,
		Password:       access.Cost{Time: 2, Memory: min(19<<10, access.DefaultCost.Memory), Threads: 1},
	}
}

// NewRootKey writes a new root key for Config.Key "file:PATH". One that is there
// already stays as it is, and that is no error.
func NewRootKey(path string) error {
	if err := vault.NewFile(path); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	return nil
}

// roomToStart is what a new node writes at once beyond what must stay free.
const roomToStart = 200e6

// SmallDisk reports the room on the disk where a data folder is, or will be, and how
// much of it a node never uses; small is true if little is left between the two.
func SmallDisk(cfg Config) (free, reserve uint64, small bool) {
	dir := cfg.Dir
	for {
		if _, err := os.Stat(dir); err == nil || dir == filepath.Dir(dir) {
			break
		}
		dir = filepath.Dir(dir)
	}
	free, _, err := SystemOf(cfg).Room(dir)
	reserve = store.Reserve(cfg.Tuning.MinFree)
	return free, reserve, err == nil && free < reserve+roomToStart
}

// KnownVersions are the newest versions of the ledger and of the store's format that
// this program reads and writes.
func KnownVersions() (ledgerVersion, storeFormat int) { return int(ledger.Version), store.Format }
