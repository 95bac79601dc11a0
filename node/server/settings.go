package server

import (
	"crypto/tls"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"time"

	"serasi/node/cluster/alert"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
	"serasi/node/server/httpserver"
	"serasi/replication"
)

// Zone returns the time zone of a balai by its Indonesian name: WIB, WITA or WIT.
func Zone(name string) (*time.Location, error) { return datadir.Zone(name) }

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

// CheckFiles returns all that is wrong with the files that cfg names. It opens
// nothing for writing and needs no node to be there. The error is Invalid.
func CheckFiles(cfg Config) error {
	var faults []domain.Fault
	add := func(field string, err error) {
		if err != nil {
			faults = append(faults, domain.Faults(unusable(field, err))...)
		}
	}
	if cfg.Certificate != "" {
		_, err := tls.LoadX509KeyPair(cfg.Certificate, cfg.CertKey)
		add("certificate", err)
	}
	if cfg.Peers != "" {
		_, err := os.Stat(cfg.Peers)
		add("peers", err)
	}
	_, err := alert.ReadSecret(cfg.Alerts.PasswordFile)
	add("mail-password-file", err)
	add("public-certificate", httpserver.CheckPublicFiles(cfg.Public))
	_, err = alert.ReadSecret(cfg.Alerts.TokenFile)
	add("call-token-file", err)
	if cfg.TrustedAuthority != "" {
		_, err = cfg.Roots()
		add("trusted-authority", err)
	}
	// A key in a file is there once the node is; other kinds can only be asked
	// for by the node itself.
	if source, err := datadir.KeySource(cfg); err == nil && source.String() == vault.KindFile {
		if _, err := os.Stat(filepath.Join(cfg.Dir, "kek")); err == nil {
			_, err = source.Root()
			add("key", err)
		}
	}
	return domain.Faulty(faults...)
}

func unusable(field string, err error) error {
	var path *os.PathError
	if errors.As(err, &path) {
		err = errors.New(path.Path + ": " + path.Err.Error())
	}
	return domain.Faulty(domain.Fault{Field: field, Words: "cannot be used: " + err.Error()})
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
	free, _, err := datadir.SystemOf(cfg).Room(dir)
	reserve = store.Reserve(cfg.Tuning.MinFree)
	return free, reserve, err == nil && free < reserve+roomToStart
}

// KeepWithinMemory has the garbage collector work harder before the process reaches the memory limit
// of its container, service or machine. It holds for the whole process, so the program calls it and
// no node does. GOMEMLIMIT takes precedence.
func KeepWithinMemory() {
	if _, total := datadir.MemoryUnder("/"); total > 0 && os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(int64(total / 10 * 9))
	}
}
