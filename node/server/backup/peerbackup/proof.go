package peerbackup

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"io"
	"io/fs"
	"slices"
	"time"
)

const (
	proveEvery   = 7 * 24 * time.Hour
	provedAtOnce = 256      // pieces
	provedBytes  = 64 << 20 // about
)

var errFalseProof = errors.New("keeping: the keeper does not have what it says")

// proveIfDue has the backup peer read all that it got, with a new number in front. What it finds damaged is
// sent again; a sum that differs means that it lies, because this node checks its own files first.
func (l *lane) proveIfDue(ctx context.Context, o *offer) error {
	s := l.service
	due := l.checkDue || s.provenAt(l.peer).IsZero() // a first copy is checked at once
	if l.state().whole.Chain != o.Chain || !due || !l.refuted.IsZero() && time.Since(l.refuted) < 60*s.every {
		return nil
	}
	sound := true
	for from, end := int64(0), min(l.filled, int64(len(o.pieces))); from < end; {
		if l.service.newest(o).Chain != o.Chain { // its batches cannot go until the next round has sent its base
			return nil
		}
		var to int64
		var lacks bool
		err := l.beside(ctx, func(ctx context.Context) (err error) {
			to, lacks, err = l.proveSome(ctx, o, from, end)
			return err
		})
		if errors.Is(err, errFalseProof) {
			l.refuted = time.Now()
		}
		if err != nil {
			return err
		}
		if from = to; lacks {
			sound = false
		}
		if err := l.sendBatches(ctx, o); err != nil {
			return err
		}
	}
	if !sound {
		l.known, l.filled, l.refuted = false, 0, time.Now()
		return errFalseProof
	}
	l.refuted, l.checkDue = time.Time{}, false
	return s.noteProven(ctx, l.peer, s.folder.Clock().UTC())
}

func (l *lane) proveSome(ctx context.Context, o *offer, from, end int64) (to int64, lacks bool, err error) {
	r := request{Ask: askProve, Name: o.Base, From: from, To: from, Nonce: []byte(rand.Text())}
	proof := sha256.New()
	proof.Write(r.Nonce)
	for size := int64(0); r.To < end && r.To-from < provedAtOnce && size < provedBytes; r.To++ {
		p := o.pieces[r.To]
		err := addToProof(proof, p, func(name) (*io.SectionReader, io.Closer, error) {
			if err := l.checkOwn(o, p); err != nil {
				return nil, nil, err
			}
			content, file, err := l.open(o, p)
			if err == nil {
				size += content.Size()
			}
			return content, file, err
		})
		if p.document && errors.Is(err, fs.ErrNotExist) {
			r.Skip = append(r.Skip, r.To)
		} else if err != nil {
			return 0, false, err
		}
	}
	a, err := l.ask(ctx, r, nil)
	if err == nil && len(a.Lacks) == 0 && !slices.Equal(a.Proof, proof.Sum(nil)) {
		err = errFalseProof
	}
	return r.To, len(a.Lacks) > 0, err
}
