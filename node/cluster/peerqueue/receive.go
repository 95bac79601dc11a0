package peerqueue

import (
	"cmp"
	"context"
	"encoding/json"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// The two final answers. Invalid is what an older node says to every envelope, and
// Forbidden is what the link says to a balai that it does not know yet. That leaves
// NotFound for a refusal.
var (
	errUnknownKind = domain.Invalid.Because("this node does not know this kind of message")
	errRefused     = domain.NotFound.Because("this balai does not take this message")
)

// errNotYet tells the sender that the line works, so that it goes on with other things.
var errNotYet = domain.TooMany.Because("this balai does not take this message")

// Hear gives a message of the proven balai from to its feature, once however often it comes.
func (c *Courier) Hear(ctx context.Context, from domain.BalaiCode, text []byte) error {
	var e envelope
	if json.Unmarshal(text, &e) != nil {
		return errUnknownKind
	}
	handler, known := c.handlers[e.Kind]
	if !known {
		return errUnknownKind
	}
	if !domain.IsID(e.ID) || len(e.Body) > MaxBody {
		return errRefused
	}
	err := c.receive(ctx, from, e, handler)
	switch kind, _ := domain.Explain(err); kind {
	case domain.Invalid, domain.Forbidden, domain.NotFound, domain.Conflict:
		c.cfg.Log.Info("a message of another balai was refused", "balai", from, "kind", e.Kind, "why", kind)
		return errRefused
	case domain.Unavailable, domain.Frozen:
		return errNotYet
	}
	return err
}

func (c *Courier) receive(ctx context.Context, from domain.BalaiCode, e envelope, handler Handler[json.RawMessage]) error {
	receipt := string(from) + "/" + e.ID
	hasReceipt := func(tx domain.Tx) (bool, error) {
		return courierReceiptsTable.Get(tx, domain.NodeOwner, receipt, new(time.Time))
	}
	payer, cost := from, peer.Cost{Rows: 1, Bytes: int64(len(e.Body))}
	seen, err := stored.In(c.cfg.Store.View, func(tx domain.Tx) (bool, error) {
		if seen, err := hasReceipt(tx); seen || err != nil {
			return seen, err
		}
		payer = cmp.Or(handler.Origin(tx, from, e.Body), from)
		if err := c.budget.Check(payer, cost); err != nil && !handler.Urgent(tx, from, e.Body) {
			return false, err
		}
		return false, nil
	})
	if seen || err != nil {
		return err
	}
	if wanted, err := handler.Screen(from, e.Body); !wanted || err != nil {
		return err
	}
	return c.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		if seen, err := hasReceipt(tx); seen || err != nil {
			return err
		}
		now, err := c.keepTime(tx)
		if err != nil {
			return err
		}
		if err := handler.Receive(tx, from, e.Body); err != nil {
			return err
		}
		if err := courierReceiptsTable.Put(tx, domain.NodeOwner, receipt, now); err != nil {
			return err
		}
		return courierCountsTable.Put(tx, domain.NodeOwner, payer, c.budget.Charge(payer, cost))
	})
}

var courierCountsTable = stored.Table[peer.Usage]{Name: table.CourierCounts}

var courierReceiptsTable = stored.Table[time.Time]{Name: table.CourierReceipts}

// Budget returns the budget of all other members. A member's usage is stored with each of its messages.
func (c *Courier) Budget() *peer.Budget { return c.budget }

func (c *Courier) loadBudget() {
	saved := map[domain.BalaiCode]peer.Usage{}
	err := c.cfg.Store.View(func(tx domain.Tx) error {
		return courierCountsTable.Each(tx, domain.NodeOwner, "", func(member string, used peer.Usage) error {
			saved[domain.BalaiCode(member)] = used
			return nil
		})
	})
	if err != nil { // no reason to keep staff from their files
		c.cfg.Log.Warn("the budgets of other members begin anew", "err", err)
	}
	c.budget = peer.NewBudget(c.cfg.Clock, saved)
}

// tableHooks look after the receipts, and make an erasure wait for what is owed.
func (c *Courier) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{{Table: table.CourierReceipts, Sweep: c.Sweep}, {Table: table.CourierBodies, OwedTo: c.creditors}}
}

// Sweep forgets the receipts of messages that cannot come again. Their term is three times giveUpAfter,
// to outlast also the retries of a sender whose clock is wrong.
func (c *Courier) Sweep(ctx context.Context) error {
	old, err := stored.In(c.cfg.Store.View, func(tx domain.Tx) ([]string, error) {
		now, err := c.seenNow(tx)
		if err != nil {
			return nil, err
		}
		return courierReceiptsTable.IDsWhere(tx, now.AddDate(0, 0, -table.CourierReceipts.Days()).After)
	})
	if err != nil || len(old) == 0 {
		return err
	}
	return c.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
		for _, id := range old {
			if err := tx.Delete(table.CourierReceipts, domain.NodeOwner, id); err != nil {
				return err
			}
		}
		return nil
	})
}
