package tasklistui

import (
	"context"
	"time"

	"serasi/node/domain"
	"serasi/node/office/tasklist"
	"serasi/node/web"
)

// News returns what tells open pages of their inbox. writes counts the writes to the store.
func News(tasks *tasklist.Index, writes func() uint64) web.News { return inboxNews{writes, tasks} }

// inboxNews tells open pages when the number of things in the inbox changes.
type inboxNews struct {
	writes    func() uint64
	taskIndex *tasklist.Index
}

// newsEvery is how often Watch counts.
const newsEvery = 3 * time.Second

// Now returns the number of things in the inbox. Its mark is that number plus one, so
// that an empty inbox differs from no mark.
func (n inboxNews) Now(ctx context.Context, by domain.Actor) (web.Update, error) {
	inbox, err := n.taskIndex.Inbox(ctx, by)
	return web.Update{Mark: uint64(inbox) + 1, Inbox: inbox}, err
}

// Watch waits until the mark differs from after.
func (n inboxNews) Watch(ctx context.Context, by domain.Actor, after uint64) (web.Update, error) {
	tick := time.NewTicker(newsEvery)
	defer tick.Stop()
	for looked, first := uint64(0), true; ; first = false {
		// The number cannot change without a write.
		if updates := n.writes(); first || updates != looked {
			looked = updates
			if news, err := n.Now(ctx, by); err != nil || news.Mark != after {
				return news, err
			}
		}
		select {
		case <-ctx.Done():
			return web.Update{}, ctx.Err()
		case <-tick.C:
		}
	}
}
