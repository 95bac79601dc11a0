package node

import (
	"context"
	"time"

	"serasi/node/casework"
	"serasi/node/store"
	"serasi/node/waits"
)

// inboxNews tells open pages when the number of waiting handoffs changes.
type inboxNews struct {
	db    *store.DB
	waits *waits.Index
}

// newsEvery is how often Watch counts.
const newsEvery = 3 * time.Second

// Now returns the number of waiting handoffs. Its mark is that number plus one, so
// that an empty inbox differs from no mark.
func (n inboxNews) Now(ctx context.Context, by casework.Actor) (waits.News, error) {
	inbox, err := n.waits.Inbox(ctx, by)
	return waits.News{Mark: uint64(inbox) + 1, Inbox: inbox}, err
}

// Watch waits until the mark differs from after.
func (n inboxNews) Watch(ctx context.Context, by casework.Actor, after uint64) (waits.News, error) {
	tick := time.NewTicker(newsEvery)
	defer tick.Stop()
	for looked, first := uint64(0), true; ; first = false {
		// The number cannot change without a write.
		if updates := n.db.Stats().Updates; first || updates != looked {
			looked = updates
			if news, err := n.Now(ctx, by); err != nil || news.Mark != after {
				return news, err
			}
		}
		select {
		case <-ctx.Done():
			return waits.News{}, ctx.Err()
		case <-tick.C:
		}
	}
}
