package peerqueue

import (
	"context"
	"slices"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// supportFor says whether the release at the other balai may get q. Every release may get a message without data of a case.
func (c *Courier) supportFor(q queued) (peer.Support, error) {
	support := c.cfg.Releases.Of(q.To)
	if support == peer.Supported {
		return support, nil
	}
	isOfCase, err := stored.In(c.cfg.Store.View, q.hasCaseData)
	if err != nil || isOfCase {
		return support, err
	}
	return peer.Supported, nil
}

// hasCaseData reports whether q needed the release of a case, or is sealed with the key of one.
func (q queued) hasCaseData(tx domain.Tx) (bool, error) {
	if q.Ask.Case != "" {
		return true, nil
	}
	if !domain.IsID(q.Owner) {
		return false, nil
	}
	return domain.CasesTable.Get(tx, q.Owner, q.Owner, new(domain.Case))
}

// keepForUpgrade tells the sender of q at once that it is stalled, so that staff can phone. It also keeps q, and all
// that waits behind it, from expiring before the other balai has upgraded.
func (c *Courier) keepForUpgrade(ctx context.Context, q queued, queue []queued) error {
	now, err := stored.In(c.cfg.Store.View, c.seenNow)
	if err != nil {
		return err
	}
	isDue := func(waiting queued) bool {
		isNoted := waiting.Stalled && domain.Since(now, waiting.At) < giveUpAfter/2
		return waiting.thing() == q.thing() && !isNoted
	}
	if !slices.ContainsFunc(queue, isDue) {
		return nil
	}
	return c.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		now, err := c.keepTime(tx)
		if err != nil {
			return err
		}
		list, err := queuedFor(tx, q.To)
		if err != nil {
			return err
		}
		for _, waiting := range list {
			if !isDue(waiting) {
				continue
			}
			if err := c.markStalled(tx, &waiting); err != nil {
				return err
			}
			waiting.At = now
			if err := courierQueueTable.Put(tx, domain.NodeOwner, waiting.Row, waiting); err != nil {
				return err
			}
		}
		return nil
	})
}

// markStalled calls the Stalled handler of q once. The caller stores q.
func (c *Courier) markStalled(tx domain.Tx, q *queued) error {
	stalled := c.handlers[q.Kind].Stalled
	isNews := !q.Stalled
	q.Stalled = true
	if !isNews || stalled == nil {
		return nil
	}
	return stalled(tx, q.Message)
}
