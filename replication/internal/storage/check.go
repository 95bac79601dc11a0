package storage

import (
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"path/filepath"
	"slices"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"

	"serasi/replication/internal/disk"
)

// ErrUnusable means that Raft's files are lost, damaged, or older than this node knows them to have been.
var ErrUnusable = errors.New("replication: Raft's files are lost, damaged or older than they were")

// AsUnusable wraps ErrUnusable around an error, unless the machine is at fault and not Raft's files.
func AsUnusable(err error) error {
	if !disk.IsDamage(err) || errors.Is(err, wal.ErrClosed) {
		return err
	}
	return fmt.Errorf("%w: %v", ErrUnusable, err) //nolint:errorlint // ErrDamaged inside would blame ledger.db
}

// OpenChecked is Open for files that may be damaged. The error then wraps ErrUnusable.
func OpenChecked(dir string, c Config) (*Store, error) {
	meta := filepath.Join(dir, "wal", "wal-meta.db")
	segments, _ := filepath.Glob(filepath.Join(dir, "wal", "*.wal")) // a folder with an odd name only skips this check
	if len(segments) > 0 || disk.Exists(meta) {                      // without their list, raft-wal would delete the segments
		if err := disk.CheckBoltFile(meta); errors.Is(err, disk.ErrDamaged) {
			return nil, AsUnusable(err)
		}
	}
	s, err := Open(dir, c)
	if err != nil {
		return nil, AsUnusable(err)
	}
	return s, nil
}

// A ConfigurationSum is the checksum of Raft's configuration at a committed index. Raft's own files do not protect it.
type ConfigurationSum struct {
	Index uint64
	Sum   uint32
}

// CheckEntries reads all that Raft will read at its start, where damage would make it panic.
func (s *Store) CheckEntries(b Bounds, term uint64, known ConfigurationSum, vet func(*raft.Log) error) error {
	conf := b.configuration
	for i := b.Snapshot + 1; i <= b.last; i++ {
		e, err := s.ReadEntry(i, vet)
		if errors.Is(err, raft.ErrLogNotFound) || err == nil && e.Term > term {
			return fmt.Errorf("%w: entry %d is missing, or of a later term than the node", ErrUnusable, i)
		}
		if err != nil {
			return err
		}
		if e.Type == raft.LogConfiguration && i <= known.Index {
			conf = raft.DecodeConfiguration(e.Data)
		}
	}
	isComparable := known.Index >= max(b.Snapshot, 1) && known.Index <= b.End()
	if isComparable && ChecksumOf(conf) != known.Sum {
		return fmt.Errorf("%w: the configuration has changed", ErrUnusable)
	}
	return nil
}

// ChecksumOf returns the sum for a ConfigurationSum.
func ChecksumOf(conf raft.Configuration) uint32 {
	return crc32.ChecksumIEEE(fmt.Append(nil, conf.Servers))
}

// ReadEntry reads an entry from the disk, where raft-wal checks nothing. vet checks its data.
func (s *Store) ReadEntry(index uint64, vet func(*raft.Log) error) (_ *raft.Log, err error) {
	var e raft.Log
	err = getEntry(s.WAL, index, &e)
	if errors.Is(err, raft.ErrLogNotFound) {
		return nil, err
	}
	switch {
	case err != nil:
	case e.Index != index || !slices.Contains(entryTypes, e.Type):
		err = errors.New("its header is wrong")
	default:
		err = vet(&e)
	}
	if err != nil {
		return nil, AsUnusable(fmt.Errorf("entry %d: %w", index, err))
	}
	return &e, nil
}

var entryTypes = []raft.LogType{raft.LogCommand, raft.LogConfiguration, raft.LogNoop, raft.LogBarrier}

// OpenSnapshot returns the newest snapshot, or nil if there is none.
func (s *Store) OpenSnapshot() (io.ReadCloser, error) {
	list, err := s.Snapshots.List()
	if err != nil || len(list) == 0 {
		return nil, err
	}
	_, snapshot, err := s.Snapshots.Open(list[0].ID)
	if err != nil {
		return nil, AsUnusable(err)
	}
	return snapshot, nil
}
