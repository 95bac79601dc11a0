package peerbackup

import (
	"context"
	"maps"
	"slices"

	"serasi/node/domain"
)

// markUrgent follows a batch with a step of a handoff. A handoff's files are stored just before its row, so the
// documents of the last interval include them.
func (c *cutter) markUrgent() {
	now := c.folder.Clock()
	var recent []name
	for _, r := range slices.Backward(c.shelf.records) {
		if r.Base { // it may be dated earlier than the batches before it, and lists no documents
			continue
		}
		if domain.Elapsed(now, r.made()) > c.tick {
			break
		}
		recent = append(recent, r.Documents...)
	}
	if len(recent) == 0 {
		return
	}
	urgent := map[name]bool{} // a copy, because lanes read the old one
	maps.Copy(urgent, c.urgent)
	for _, document := range recent {
		urgent[document] = true
	}
	c.urgent = urgent
}

// sentEarly is what a lane has sent ahead of the order of a generation.
type sentEarly struct {
	documents map[name]bool
	checked   int // how many urgent documents the offer had when all were sent
}

// sendUrgent sends the files of handoffs before other documents that wait, and beyond the daily upload limit.
func (l *lane) sendUrgent(ctx context.Context, o *offer) error {
	newest := l.service.offer.Load()
	if !newest.isOf(o) || l.filled == 0 || len(newest.urgent) == l.early.checked {
		return nil
	}
	if l.early.documents == nil {
		l.early.documents = map[name]bool{}
	}
	var urgent []wanted
	for _, p := range newest.pieces[min(l.filled, int64(len(newest.pieces))):] {
		if newest.urgent[p.name] && !l.early.documents[p.name] {
			urgent = append(urgent, p)
		}
	}
	for len(urgent) > 0 {
		count, err := l.sendFirstDocuments(ctx, newest, urgent, 0)
		if err != nil {
			return err
		}
		for _, p := range urgent[:count] {
			l.early.documents[p.name] = true
		}
		urgent = urgent[count:]
	}
	l.early.checked = len(newest.urgent)
	return nil
}
