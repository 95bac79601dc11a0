package peerbackup

import (
	"context"
	"errors"
	"maps"

	"serasi/node/platform/loop"
	"serasi/node/platform/store"
)

// A renewal is a new base in the present chain. Sealing it reads the whole store and can take minutes,
// so another goroutine does that while the cutter goes on with batches.
type renewal struct {
	result  chan<- error // of whoever asked for it; it has room for the answer
	start   position     // of the chain when it began
	batches []cutBatch   // since then

	stop   context.CancelFunc
	sealed chan struct{} // closed when draft and err are set
	draft  draft
	err    error
}

// A cutBatch is a batch, and the state of the store that it leads to.
type cutBatch struct {
	link
	at store.Point
}

var errAbandoned = errors.New("keeping: the chain ended before its new base was ready")

// startRenewal rings bell when finishRenewal has work.
func (c *cutter) startRenewal(ctx context.Context, result chan<- error, bell chan<- struct{}) {
	ctx, stop := context.WithCancel(ctx)
	r, in := &renewal{result: result, start: c.chain.position, stop: stop, sealed: make(chan struct{})}, c.chain
	c.renewal = r
	go func() {
		r.draft, r.err = c.sealBase(ctx, in)
		close(r.sealed)
		loop.Wake(bell)
	}()
}

func (r *renewal) isSealed() bool {
	select {
	case <-r.sealed:
		return true
	default:
		return false
	}
}

// abandonRenewal ends the renewal, if there is one, and removes its pieces. c may be nil.
func (c *cutter) abandonRenewal() {
	if c == nil || c.renewal == nil {
		return
	}
	r := c.renewal
	c.renewal = nil
	r.stop()
	<-r.sealed
	r.result <- c.discard(r.draft, errAbandoned)
}

// finishRenewal puts the sealed base into the chain, after the last batch whose changes it has. The next batch
// then fits behind both the old base and the new one, and a backup peer can take it before it has the new base.
func (c *cutter) finishRenewal(ctx context.Context) error {
	r := c.renewal
	c.renewal = nil
	r.stop()
	err := r.err
	if err == nil {
		err = c.rememberHashes(ctx)
	}
	if err != nil {
		return c.discard(r.draft, err)
	}
	after, inGeneration := r.start, setOf(r.draft.documents)
	for _, batch := range r.batches {
		if batch.at.Commit <= r.draft.at.Commit && batch.at.Epoch <= r.draft.at.Epoch {
			after = batch.position()
		} else {
			maps.Copy(inGeneration, setOf(batch.Documents))
		}
	}
	if err := c.commitBase(ctx, r.draft, c.chain, after); err != nil {
		return err
	}
	// The next batch names again the documents that only one of the two generations has.
	maps.DeleteFunc(c.named, func(blob string, _ bool) bool { return !inGeneration[blob] })
	c.folder.DB.RelistDocuments()
	return nil
}
