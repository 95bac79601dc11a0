package peerbackup

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"io/fs"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/server/datadir"
)

// handOutDocument needs no officers: only the data key of its case opens a document, and whoever has that key has
// the node's own file too. Any other piece ends with the digest that is its name, and is refused.
func (w *ward) handOutDocument(r request) (a answer, data []byte, err error) {
	content, file, err := w.open(r.Name)
	if err != nil {
		return a, nil, errors.Join(errNothingKept(), err)
	}
	whole, _, size := content.Outer()
	var digest [sha256.Size]byte
	_, err = whole.ReadAt(digest[:], size)
	if err = errors.Join(err, file.Close()); err != nil || name(digest[:len(name{})]) == r.Name {
		return a, nil, errors.Join(errNothingKept(), err)
	}
	return w.handOut(r)
}

func (w *ward) checkLinks(f *datadir.Folder) {
	w.mu.Lock()
	defer w.mu.Unlock()
	damaged, err := w.repairLinks(f.Clock())
	if err != nil {
		f.Log.Error("the copy of another balai could not be checked", "balai", w.code, "err", err)
	} else if damaged {
		f.NoteRepair(keptFolder)
	}
}

// PeerCopies is what the backup peers hold of a running node.
type PeerCopies struct{ Service *Service }

// FindDocument gives take the copy of a document at each backup peer, until one is good. The error is fs.ErrNotExist
// if all have answered, and none has a good one.
func (c PeerCopies) FindDocument(ctx context.Context, blob string, take func(io.Reader) (good bool, err error)) error {
	s := c.Service
	var n name
	if s.every < 0 || n.UnmarshalText([]byte(blob)) != nil {
		return fs.ErrNotExist
	}
	peers := slices.Concat(s.settings().InForce, s.statedBackupPeersOf(s.folder.ID.Balai()))
	slices.Sort(peers)
	unanswered := fs.ErrNotExist
	for _, peer := range slices.Compact(peers) {
		content := &peerDocument{ctx: ctx, line: s.federation, peer: peer, name: n}
		good, err := take(content)
		if good || err != nil && content.err == nil {
			return err
		}
		hasNone := errors.Is(content.err, domain.NotFound) || errors.Is(content.err, domain.Invalid)
		if content.err != nil && !hasNone {
			unanswered = content.err
		}
	}
	return unanswered
}

// A peerDocument reads a document from a backup peer.
type peerDocument struct {
	ctx  context.Context
	line Line
	peer domain.BalaiCode
	name name

	have  int64
	rest  []byte
	ended bool
	err   error // of the call that failed
}

func (d *peerDocument) Read(p []byte) (int, error) {
	if len(d.rest) == 0 && !d.ended && d.err == nil {
		_, d.rest, d.err = ask(d.ctx, d.line, d.peer, request{Ask: askDocument, Name: d.name, From: d.have}, nil)
		d.have += int64(len(d.rest))
		d.ended = len(d.rest) < handedBytes
	}
	if len(d.rest) == 0 && d.err != nil {
		return 0, d.err
	}
	if len(d.rest) == 0 {
		return 0, io.EOF
	}
	n := copy(p, d.rest)
	d.rest = d.rest[n:]
	return n, nil
}

// Begun returns when their full copy was made, or zero if that is not known.
func (c PeerCopies) Begun() time.Time {
	var known chain
	_ = c.Service.folder.Setting(chainRow, &known) // an unreadable store has a check of its own
	return known.Begun
}
