package monitor

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
	"serasi/node/server/restore/repair"
	"serasi/replication"
	"serasi/replication/ledger"
)

// Diagnose examines the folder and the machine of a node that does not answer, by the
// same checks as a running node. wrong says why the settings were refused, if they
// were. It starts nothing; to time the disk it writes one small file and removes it.
func Diagnose(cfg datadir.Config, wrong string) health.Checkup {
	f := health.Facts{
		Now:      datadir.Unopened(cfg).Clock(),
		Version:  cfg.Version,
		NoCases:  cfg.NoCases,
		Stranded: &health.Stranded{},
		Machine:  &health.Machine{Starts: 1},
	}
	f.Machine.Available, f.Machine.Memory = datadir.SystemOf(cfg).Memory()
	s := f.Stranded
	s.Folder = folderFault(cfg.Dir)
	s.Settings = wrong
	if s.Folder == "" {
		f.Disk = diskFacts(cfg, cmp.Or(cfg.Tuning.MinFree, 200e6))
		if !f.Disk.LacksInodes() { // the trial file would fail, and blame the folder
			f.Disk.WriteP99, f.Disk.Hanging, s.Folder = timeDisk(cfg.Dir)
		}
		s.Locked = store.InUse(cfg.Dir)
	}
	if s.Folder == "" && !s.Locked {
		failure := datadir.LastFailure(cfg.Dir)
		s.Failure, s.FailedAt = failure.Words, failure.At
	}
	if s.Folder == "" && datadir.NeedsRepair(cfg.Dir) {
		f.Store = &health.Store{Damaged: 1, Source: repair.NewestSource(cfg.Dir)}
	}
	if s.Folder == "" {
		s.Key = keyFault(cfg)
	}
	if wrong == "" && !s.Locked {
		s.Ports = takenPorts(cfg)
	}
	var history health.History
	if f.Disk != nil && f.Disk.Hanging == 0 {
		history.Evidence, _ = readEvidence(cfg.Dir) // without it, each item says that it has no result
	}
	checkup := history.Examine(f)
	if s.Folder == "" && !s.Locked && f.Disk.Hanging == 0 {
		checkup.Group = storedGroup(cfg.Dir)
	}
	return checkup
}

// storedGroup is what the ledger on the disk says of the voters, or nil.
func storedGroup(dir string) (g *health.Following) {
	_ = replication.Peek(dir, func(v ledger.View) error { // one that cannot be read says nothing
		g = &health.Following{}
		g.Event, _, _ = v.Head()
		for _, m := range v.Members() {
			if m.Voter && m.Standing.MayAct() { // Raft does not count a suspended voter
				g.Voters++
			}
		}
		return nil
	})
	return g
}

// folderFault says what is wrong with the data folder, or nothing.
func folderFault(dir string) string {
	info, err := os.Stat(dir)
	switch {
	case err != nil:
		return fmt.Sprintf("there is no folder %s", dir)
	case !info.IsDir():
		return fmt.Sprintf("%s is no folder", dir)
	case !store.Exists(dir) && !store.Damaged(dir):
		return fmt.Sprintf("there is no node in %s", dir)
	case info.Mode().Perm()&0o077 != 0:
		return fmt.Sprintf("%s can be read by others; only its owner may", dir)
	}
	return ""
}

// diskPatience is how long an examination waits for the disk.
const diskPatience = 5 * time.Second

// timeDisk returns how long it takes until a small file is on the disk, or for
// how long it has waited in vain.
func timeDisk(dir string) (took, hangs time.Duration, fault string) {
	type answer struct {
		took  time.Duration
		fault string
	}
	done, begun := make(chan answer, 1), time.Now()
	go func() { // ends with the disk, or with the process that asks
		took, fault := writeSmall(dir)
		done <- answer{took, fault}
	}()
	select {
	case a := <-done:
		return a.took, 0, a.fault
	case <-time.After(diskPatience):
		return 0, time.Since(begun), ""
	}
}

func writeSmall(dir string) (took time.Duration, fault string) {
	f, err := os.CreateTemp(dir, "doctor-*")
	if err != nil {
		return 0, fmt.Sprintf("%s cannot be written", dir)
	}
	begun := time.Now()
	_, err = f.Write(make([]byte, 4096))
	err = errors.Join(err, f.Sync())
	took = time.Since(begun)
	if errors.Join(err, f.Close(), os.Remove(f.Name())) != nil {
		return took, fmt.Sprintf("%s cannot be written", dir)
	}
	return took, ""
}

// keyFault says why the root key opens nothing. A passphrase is not asked for.
func keyFault(cfg datadir.Config) string {
	kind, rest, _ := strings.Cut(cfg.Key, ":")
	if kind != vault.KindFile {
		return ""
	}
	name, root := filepath.Base(rest), vault.File(rest)
	if _, err := os.ReadFile(rest); err != nil {
		return fmt.Sprintf("%s cannot be read", name)
	}
	if _, err := root.Root(); err != nil {
		return fmt.Sprintf("%s is damaged", name)
	}
	err := vault.Check(filepath.Join(cfg.Dir, "kek"), root)
	switch {
	case errors.Is(err, vault.ErrRoot):
		return fmt.Sprintf("%s is the key of another node", name)
	case err != nil:
		return fmt.Sprintf("%s is damaged", filepath.Join(cfg.Dir, "kek"))
	}
	return ""
}

// takenPorts says which of the node's addresses another program holds. Whether the service may open a
// low port, such as 443, cannot be told from here: its unit has a right that a shell lacks.
func takenPorts(cfg datadir.Config) string {
	var taken []string
	for _, addr := range []string{cfg.Listen, cfg.People} {
		ln, err := cfg.Network().Listen("tcp", addr)
		if err == nil {
			_ = ln.Close()
		} else if !errors.Is(err, os.ErrPermission) {
			taken = append(taken, addr)
		}
	}
	if len(taken) == 0 {
		return ""
	}
	return fmt.Sprintf("used by another program: %s", strings.Join(taken, ", "))
}
