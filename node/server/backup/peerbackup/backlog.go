package peerbackup

import (
	"context"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/loop"
)

// A peer can be restored from only after it has a base and all batches since. Two things keep that short.

const (
	// longBacklog is from how many batches on an empty peer gets a new base instead of them.
	longBacklog = 256
	// earlyBaseEvery keeps a peer that is emptied again and again, or says so, from filling the other with bases.
	earlyBaseEvery = 7 * 24 * time.Hour
)

// needsEarlyBase reports whether a peer that has nothing of the chain should wait for a new base.
func (s *Service) needsEarlyBase(o *offer) bool {
	hadOneLately := !o.EarlyBase.IsZero() && domain.Elapsed(s.folder.Clock(), o.EarlyBase) < earlyBaseEvery
	canCut := s.folder.DB.Damage() == nil && !s.stopped.Load()
	return canCut && o.N-o.base.N >= longBacklog && !hadOneLately
}

// offerForEmptyPeer returns the newest offer, after a new base if that saves a long backlog.
// If the base fails, the batches serve too.
func (s *Service) offerForEmptyPeer(ctx context.Context, o *offer) *offer {
	if !s.needsEarlyBase(o) {
		return o
	}
	s.earlyBaseMu.Lock()
	defer s.earlyBaseMu.Unlock()
	if o = s.newest(o); !s.needsEarlyBase(o) { // it was made for the other peer
		return o
	}
	if err := s.awaitBase(ctx, true); err != nil && ctx.Err() == nil {
		s.folder.Log.Warn("no new full copy could be made for an empty backup peer", "err", err)
	}
	return s.newest(o)
}

// A baseRequest asks Run for a new base.
type baseRequest struct {
	isEarly bool
	result  chan<- error
}

func (s *Service) awaitBase(ctx context.Context, isEarly bool) error {
	result := make(chan error, 1)
	select {
	case s.newBase <- baseRequest{isEarly, result}:
	case <-ctx.Done():
		return ctx.Err()
	}
	loop.Wake(s.bell)
	select {
	case err := <-result:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// sendNextBatches sends as many as one call holds, and returns them. It returns none if the peer has all.
func (l *lane) sendNextBatches(ctx context.Context, o *offer) ([]link, error) {
	var sent []link
	var data []byte
	r, size := request{Ask: askPut}, 0
	for len(sent) < linksACall {
		next, found := o.batch(l.top.N + 1 + uint64(len(sent)))
		if !found {
			break
		}
		content, err := o.shelf.read(next.Body)
		size += len(content) + len(next.signed)
		if err != nil || size > chunkBytes {
			if len(sent) > 0 {
				break
			}
			return []link{next}, l.send(ctx, o, wanted{name: next.Body}, next.signed, false)
		}
		r.Chunks = append(r.Chunks, chunk{Name: next.Body, Size: int64(len(content)), Length: int64(len(content))})
		r.Links, data, sent = append(r.Links, next.signed), append(data, content...), append(sent, next)
	}
	if len(sent) == 0 {
		return nil, nil
	}
	a, err := l.ask(ctx, r, data)
	if err == nil && a.Have != r.Chunks[len(sent)-1].Size {
		err = errMalformed
	}
	return sent, err
}
