package courier

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// The two final answers. Invalid is what an older node says to every envelope, and
// Forbidden is what the link says to a balai that it does not know yet. That leaves
// NotFound for a refusal.
var (
	errUnknownKind = casework.Invalid.Because("this node does not know this kind of message")
	errRefused     = casework.NotFound.Because("this balai does not take this message")
)

// errNotYet tells the sender that the line works, so that it goes on with other things.
var errNotYet = casework.TooMany.Because("this balai does not take this message")

// Hear gives a message of the proven balai from to its room, once however often it comes.
// taken is false if text is not meant for the courier.
func (c *Courier) Hear(ctx context.Context, from casework.BalaiCode, text []byte) (taken bool, err error) {
	var e envelope
	if json.Unmarshal(text, &e) != nil || e.ID == "" {
		return false, nil
	}
	handler, known := c.handlers[e.Kind]
	if !known {
		return true, errUnknownKind
	}
	if !casework.IsID(e.ID) || len(e.Body) > MaxBody {
		return true, errRefused
	}
	receipt := string(from) + "/" + e.ID
	err = c.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		if seen, err := tx.Get(table.CourierReceipts, casework.NodeOwner, receipt, new(time.Time)); err != nil || seen {
			return err
		}
		now, err := c.keepTime(tx)
		if err == nil {
			err = countArrival(tx, from, now)
		}
		if err != nil {
			return err
		}
		if err := handler.Receive(tx, from, e.Body); err != nil {
			return err
		}
		return tx.Put(table.CourierReceipts, casework.NodeOwner, receipt, now)
	})
	switch kind, _ := casework.Explain(err); kind {
	case casework.Invalid, casework.Forbidden, casework.NotFound, casework.Conflict:
		c.cfg.Log.Info("a message of another balai was refused", "balai", from, "kind", e.Kind, "why", kind)
		return true, errRefused
	case casework.Unavailable, casework.Frozen:
		return true, errNotYet
	}
	return true, err
}

// countArrival bounds the receipts that one balai can leave here.
func countArrival(tx casework.Tx, from casework.BalaiCode, now time.Time) error {
	var count dayCount
	if _, err := tx.Get(table.CourierCounts, casework.NodeOwner, string(from), &count); err != nil {
		return err
	}
	if today := now.Format(time.DateOnly); count.Day != today {
		count.Day, count.Messages = today, 0
	}
	if count.Messages++; count.Messages > maxPerDay {
		return casework.TooMany.Because("this balai has sent too many messages today")
	}
	return tx.Put(table.CourierCounts, casework.NodeOwner, string(from), count)
}

// Keepers look after the receipts.
func (c *Courier) Keepers() []room.Keeper {
	return []room.Keeper{{Table: table.CourierReceipts, Sweep: c.Sweep}}
}

// Sweep forgets the receipts of messages that cannot come again. Their term is three times giveUpAfter,
// to outlast also the retries of a sender whose clock is wrong.
func (c *Courier) Sweep(ctx context.Context) error {
	old, err := stored.In(c.cfg.Store.View, func(tx casework.Tx) ([]string, error) {
		now, err := c.seenNow(tx)
		if err != nil {
			return nil, err
		}
		return stored.IDsWhere(tx, table.CourierReceipts, now.AddDate(0, 0, -table.CourierReceipts.Days()).After)
	})
	if err != nil || len(old) == 0 {
		return err
	}
	return c.cfg.Store.Update(ctx, func(tx casework.Tx) (err error) {
		for _, id := range old {
			err = errors.Join(err, tx.Delete(table.CourierReceipts, casework.NodeOwner, id))
		}
		return err
	})
}

// dayCount is how many messages of a balai came on one day.
type dayCount struct {
	Day      string `json:"day"`
	Messages int    `json:"messages"`
}
