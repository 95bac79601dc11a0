package peerbackup

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/store"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

// An OwnCopy is what a stopped node has on its own disk of the copy at its backup peers.
type OwnCopy struct {
	shelf      *shelf
	generation generation
}

// OpenOwnCopy finds the copy in the data folder dir. The error is fs.ErrNotExist if the node has no backup peers.
func OpenOwnCopy(dir string) (*OwnCopy, error) {
	if _, err := os.Stat(filepath.Join(dir, ownFolder, linksFile)); err != nil {
		return nil, err
	}
	s := &shelf{dir: filepath.Join(dir, ownFolder)}
	var err error
	if s.records, err = s.readRecords(); err != nil {
		return nil, err
	}
	all := generationsOf(s.links())
	if len(all) == 0 {
		return nil, fs.ErrNotExist
	}
	return &OwnCopy{shelf: s, generation: all[0]}, nil
}

// Until is the time that the copy reaches.
func (c *OwnCopy) Until() time.Time { return c.generation.last().made() }

// Rows returns the copy without its documents, after it has checked each piece.
func (c *OwnCopy) Rows() (store.Generation, error) {
	l, err := c.shelf.listOf(c.generation.base)
	if err != nil {
		return store.Generation{}, err
	}
	if slices.ContainsFunc(c.generation.pieces(l), func(p wanted) bool { return !p.document && !c.shelf.sound(p.name) }) {
		return store.Generation{}, errDamaged
	}
	return c.shelf.rowsOf(c.generation, l)
}

// IsCurrent reports whether the copy has each row that the damaged store of f has lost, as it was written last.
func (c *OwnCopy) IsCurrent(ctx context.Context, f *datadir.Folder) bool {
	var known chain
	last := c.generation.last()
	if f.Setting(chainRow, &known) != nil || last.position() != known.position && !last.follows(known.position) {
		return false
	}
	_, _, _, err := f.DB.CutBatch(ctx, known.At, nil) // it notes the lost rows that no batch has
	return err == nil && !f.DB.Damage().NotInBatches
}

// NoteAsOrigin tells a folder that was repaired from the copy that it has all that the backup peers got.
func (c *OwnCopy) NoteAsOrigin(ctx context.Context, f *datadir.Folder) error {
	return f.SaveSetting(ctx, chainRow, c.generation.chain())
}

// A PeerAnswer is what the backup peers say about a repaired folder.
type PeerAnswer struct {
	Newer     time.Time // how far one is beyond the folder; zero if none is
	Confirmed bool      // all have answered, and none has more
}

// AskPeers compares a repaired folder with the backup peers, and stores the revocations that it lacks.
func AskPeers(ctx context.Context, f *datadir.Folder) (PeerAnswer, error) {
	line, err := member.Call(f.Config, f.ID)
	if err != nil {
		return PeerAnswer{}, nil //nolint:nilerr // a repair needs no network
	}
	defer line.Close() //nolint:errcheck // it has only asked
	return askMembers(ctx, line, line.Members, f)
}

func askMembers(ctx context.Context, line Line, members []domain.BalaiCode, f *datadir.Folder) (PeerAnswer, error) {
	var taken takeover
	if err := f.Setting(takeoverRow, &taken); err != nil {
		return PeerAnswer{}, err
	}
	answers := Ask(ctx, line, members)
	newer, err := answers.Beyond(f)
	if err != nil {
		return PeerAnswer{}, err
	}
	if err := answers.NoteIfBehind(ctx, f); err != nil {
		return PeerAnswer{}, err
	}
	heard, err := answers.StoreRevocations(ctx, line, f)
	if err != nil {
		return PeerAnswer{}, err
	}
	silent, err := answers.SilentPeers(f)
	if err != nil {
		return PeerAnswer{}, err
	}
	anySilent := len(silent) > 0
	for _, h := range answers.holdings { // the members may know of a backup peer that was chosen after the source was made
		anySilent = anySilent || slices.ContainsFunc(h.BackupPeers, func(code domain.BalaiCode) bool { return answers.holdings[code] == nil })
	}
	noneHasMore := heard && newer.IsZero()
	answer := PeerAnswer{Newer: newer, Confirmed: noneHasMore && !anySilent}
	return answer, f.SaveSetting(ctx, takeoverRow, taken) // it is the same incarnation
}
