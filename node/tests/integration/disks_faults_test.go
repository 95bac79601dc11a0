package integration_test

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// A fileKind is a row of the damage matrix.
type fileKind struct {
	pattern string // below the data folder
	weight  int

	isReplaced bool // the node must have replaced or removed it after its weekly checks
	isOnlyRead bool // the node never writes into it, so it can stand for an unreadable file
}

const rootKeyFile = "root key"

var fileKinds = []fileKind{
	{pattern: "node.db", weight: 12},
	{pattern: "journal-*", weight: 3},
	{pattern: "blobs/*", weight: 3, isReplaced: true, isOnlyRead: true},
	{pattern: "packets/*", weight: 1},
	{pattern: "aside", weight: 6},
	{pattern: "kek/epoch-*", weight: 1, isReplaced: true},
	{pattern: "kek/.new-copy-*", weight: 1, isReplaced: true},
	{pattern: rootKeyFile, weight: 1},
	{pattern: "backups/SRK-*", weight: 1, isReplaced: true, isOnlyRead: true},
	{pattern: "backups/0-documents-*", weight: 1, isOnlyRead: true},
	{pattern: "backups/.checksums-*", weight: 1, isReplaced: true},
	{pattern: "../second/serasi-SRK/*.age", weight: 1, isOnlyRead: true},
	{pattern: "keeping/links", weight: 1},
	{pattern: "keeping/pieces/*", weight: 1, isOnlyRead: true},
	{pattern: "kept/MGL/links", weight: 1},
	{pattern: "kept/MGL/pieces/*", weight: 1, isOnlyRead: true},
	{pattern: "ledger.db", weight: 1},
	{pattern: "raft/*/*.wal", weight: 1},
	{pattern: "raft/snapshots/*/*", weight: 1},
}

type diskFault string

const (
	zeroedBlock diskFault = "a zeroed block"
	flippedBit  diskFault = "a flipped bit"
	cutShort    diskFault = "a cut"
	lostFile    diskFault = "a loss"
	readError   diskFault = "a read error"
)

type nodeState string

const (
	whileRunning  nodeState = "running"
	whileStopped  nodeState = "stopped"
	afterPowerCut nodeState = "after a power cut"
)

func drawFault(random *rand.Rand, kind fileKind) diskFault {
	faults := []diskFault{zeroedBlock, zeroedBlock, flippedBit, flippedBit, flippedBit, cutShort, lostFile}
	if kind.isOnlyRead {
		faults = append(faults, readError, readError)
	}
	return faults[random.IntN(len(faults))]
}

// inflict damages a file in place, in the part that is not only zeros.
func inflict(random *rand.Rand, path string, fault diskFault, state nodeState) (where string, err error) {
	const block = 4096
	content, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	at := random.IntN(max(1, len(bytes.TrimRight(content, "\x00"))))
	if isMapped := strings.HasSuffix(path, ".db") && state == whileRunning; isMapped && fault == cutShort {
		at = max(at, 2*block) // without its meta pages bbolt ends the process, which here is the test's
	}
	switch fault {
	case lostFile:
		return "", os.Remove(path)
	case readError: // the first page of a process is never mapped, so reading it gives EIO
		return "", errors.Join(os.Remove(path), os.Symlink("/proc/self/mem", path))
	case cutShort:
		return fmt.Sprint("at ", at), os.Truncate(path, int64(at))
	case flippedBit:
		if random.IntN(2) == 0 { // the head of a page says where its rows are
			at = min(len(content)-1, at/block*block+random.IntN(64))
		}
		return fmt.Sprint("at ", at), overwrite(path, at, []byte{content[at] ^ 1<<random.IntN(8)})
	default:
		at = at / block * block
		return fmt.Sprint("at ", at), overwrite(path, at, make([]byte, min(block, len(content)-at)))
	}
}

func overwrite(path string, at int, data []byte) error {
	file, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = file.WriteAt(data, int64(at))
	return errors.Join(err, file.Close())
}

// filesOf lists the files of a kind that are not empty.
func filesOf(kind fileKind, dir, rootKey string) []string {
	if kind.pattern == rootKeyFile {
		return []string{rootKey}
	}
	paths, _ := filepath.Glob(filepath.Join(dir, kind.pattern)) // the patterns are right
	return slices.DeleteFunc(paths, func(path string) bool {
		info, err := os.Lstat(path)
		return err != nil || !info.Mode().IsRegular() || info.Size() == 0
	})
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
