package client

import (
	"context"
	"iter"
)

// FollowHandoffs yields the changes to this balai's handoffs as they happen, until ctx ends or a call fails. It makes
// one request for each batch of changes, and one for each 25 s without any. The token needs the scope handoff.
//
// after is the Cursor of the last batch that the program has dealt with. If it is empty, the first batch has all open
// handoffs. A batch has each handoff as it is now, so steps in quick succession may come as one.
//
// An error is the last thing that it yields. A [*Problem] with status 409 says that a restore has voided the cursor:
// begin again without one. After any other error, go on with the last cursor.
func (c *Client) FollowHandoffs(ctx context.Context, after string) iter.Seq2[HandoffChanges, error] {
	return func(yield func(HandoffChanges, error) bool) {
		for cursor := after; ; {
			changes, err := c.nextHandoffChanges(ctx, cursor)
			if err != nil {
				yield(HandoffChanges{}, err)
				return
			}
			hasNews := cursor == "" || len(changes.Items) > 0
			if hasNews && !yield(changes, nil) {
				return
			}
			cursor = changes.Cursor
		}
	}
}

// nextHandoffChanges takes the cursor before it lists the open handoffs, so that no change falls between the two.
func (c *Client) nextHandoffChanges(ctx context.Context, cursor string) (HandoffChanges, error) {
	changes, err := c.ListHandoffChanges(ctx, ListHandoffChangesQuery{After: cursor})
	if err != nil {
		return HandoffChanges{}, err
	}
	if cursor != "" {
		return changes, nil
	}
	for h, err := range All(func(page string) (Page[Handoff], error) {
		return c.ListHandoffs(ctx, ListHandoffsQuery{State: "open", Cursor: page, Limit: new(100)})
	}) {
		if err != nil {
			return HandoffChanges{}, err
		}
		changes.Items = append(changes.Items, h)
	}
	return changes, nil
}
