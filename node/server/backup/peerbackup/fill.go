package peerbackup

import (
	"context"
	"slices"
	"time"

	"serasi/node/domain"
)

// fill sends the parts and documents that the backup peer lacks.
func (l *lane) fill(ctx context.Context, o *offer) error {
	if l.filled == 0 { // the backup peer may have lost them
		l.early = sentEarly{}
	}
	for l.filled < int64(len(o.pieces)) && l.service.offer.Load().isOf(o) {
		if l.filled > 0 && o.pieces[l.filled].link != nil { // a batch came with its link
			l.filled++
			continue
		}
		if err := l.sendUrgent(ctx, o); err != nil {
			return err
		}
		if o.pieces[l.filled].document && !l.maySpend() {
			break
		}
		before := l.filled
		if err := l.fillSome(ctx, o); err != nil || l.filled == before {
			l.countWaiting(o)
			return err
		}
	}
	l.countWaiting(o)
	return nil
}

func (o *offer) isOf(other *offer) bool { return o != nil && o.Base == other.Base }

func (l *lane) countWaiting(o *offer) {
	waiting := 0
	if newest := l.service.offer.Load(); newest.isOf(o) {
		o = newest
	}
	for _, p := range o.pieces[min(l.filled, int64(len(o.pieces))):] {
		if p.document && !l.early.documents[p.name] {
			waiting++
		}
	}
	l.note(func(s *laneState) { s.documents = waiting })
}

func (l *lane) maySpend() bool {
	if now := l.service.folder.Clock(); domain.Elapsed(now, l.day) >= 24*time.Hour {
		l.day, l.spent = now, 0
	}
	budget := l.service.settings().budget()
	return budget == 0 || l.spent < budget
}

func (l *lane) fillSome(ctx context.Context, o *offer) error {
	a, err := l.askBeside(ctx, request{Ask: askLacks, Name: o.Base, From: l.filled}, nil)
	if err != nil {
		return err
	}
	var parts []wanted
	var documents []int64
	for _, i := range a.Lacks {
		switch {
		case i < 0 || i >= int64(len(o.pieces)):
		case o.pieces[i].document:
			documents = append(documents, i)
		default:
			parts = append(parts, o.pieces[i])
		}
	}
	if err := l.sendParts(ctx, o, parts); err != nil {
		return err
	}
	if len(parts) > 0 || l.state().whole.position() != l.top { // the base may be whole now
		if err := l.learn(ctx, l.service.newest(o)); err != nil {
			return err
		}
	}
	return l.sendDocuments(ctx, o, documents, a.To)
}

// sendDocuments sends those that the backup peer lacks before the piece end, as far as the daily limit allows.
func (l *lane) sendDocuments(ctx context.Context, o *offer, documents []int64, end int64) error {
	for len(documents) > 0 {
		l.filled = documents[0]
		if err := l.sendUrgent(ctx, o); err != nil {
			return err
		}
		documents = slices.DeleteFunc(documents, func(i int64) bool { return l.early.documents[o.pieces[i].name] })
		if len(documents) == 0 {
			break
		}
		l.filled = documents[0]
		if !l.maySpend() || !l.service.offer.Load().isOf(o) { // a new base goes before these
			return nil
		}
		var next []wanted
		for _, i := range documents[:min(len(documents), documentsACall)] {
			next = append(next, o.pieces[i])
		}
		count, err := l.sendFirstDocuments(ctx, o, next, l.service.settings().budget())
		if err != nil {
			return err
		}
		documents = documents[count:]
	}
	l.filled = max(0, min(end, int64(len(o.pieces))))
	return nil
}

// sendParts puts small pieces together, because each call costs a way there and back.
func (l *lane) sendParts(ctx context.Context, o *offer, parts []wanted) error {
	r, data := request{Ask: askPut}, []byte(nil)
	for i, p := range parts {
		content, err := o.shelf.read(p.name)
		if err != nil || len(content) > chunkBytes {
			if err := l.send(ctx, o, p, nil, true); err != nil {
				return err
			}
		} else {
			r.Chunks = append(r.Chunks, chunk{Name: p.name, Size: int64(len(content)), Length: int64(len(content))})
			data = append(data, content...)
		}
		if len(data) == 0 || len(data) < chunkBytes/2 && i < len(parts)-1 {
			continue
		}
		if _, err := l.askBeside(ctx, r, data); err != nil {
			return err
		}
		if err := l.sendBatches(ctx, o); err != nil {
			return err
		}
		r.Chunks, data = nil, nil
	}
	return nil
}
