package nodetest

import (
	"fmt"
	"net/http"
	"slices"

	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
)

// Record is a handover record (form F8) with all required fields.
var Record = map[string]string{
	"time": "09.41 WIB", "place": "Gerbang utama", "handedBy": "Peksos pengirim", "receivedBy": "Peksos penerima",
	"condition": "sehat, tenang", "belongings": "tas kecil",
}

// Check asks after a test whether the promises hold: the same history
// everywhere, one custodian a case by the ledger and by the stores, nothing lost
// of what people were told is kept, nothing doubled, and no command without an
// answer.
func (c *Cluster) Check() {
	c.T.Helper()
	c.waitIdleLedger()
	c.WaitDocuments()
	c.sameChain()
	c.nothingLost(c.oneCustodian())
	c.rowsEnded()
}

func (c *Cluster) waitIdleLedger() (head membership.Head) {
	c.T.Helper()
	// A balai answers an event when it hears of it, so the outboxes count only once all have the same history.
	c.WaitFor("the same history everywhere, and every outbox to be empty", func() (same bool) {
		head, same = c.commonHead()
		return same && c.idleAt(head)
	})
	return head
}

// WaitDocuments waits until the documents of all handovers between running balai have arrived and are confirmed.
func (c *Cluster) WaitDocuments() {
	c.T.Helper()
	isRunning := func(code string) bool {
		return slices.ContainsFunc(c.running(), func(b *Balai) bool { return b.Code == code })
	}
	c.WaitFor("the documents of all handovers", func() bool {
		for _, b := range c.running() {
			for h, err := range client.All(b.handoffPages("", "received")) {
				if err != nil {
					return false
				}
				if p := h.Documents; p != nil && p.Arrived+p.Lost < p.Total && isRunning(h.From) && isRunning(h.To) {
					return false
				}
			}
		}
		return true
	})
}

// commonHead returns the head of the ledger, if all running balai have the same.
func (c *Cluster) commonHead() (first membership.Head, same bool) {
	for i, b := range c.running() {
		var h membership.Head
		if b.Do("admin", http.MethodGet, "/ledger/head", nil, &h) != nil {
			return first, false
		}
		if i == 0 {
			first = h
		}
		if h.Index != first.Index || h.Hash != first.Hash {
			return first, false
		}
	}
	return first, true
}

// idleAt reports whether all running balai are still at head, with nothing to send.
func (c *Cluster) idleAt(head membership.Head) bool {
	for _, b := range c.running() {
		if s, err := b.Status(); err != nil || s.Outbox.Pending > 0 || s.Ledger.Hash != head.Hash {
			return false
		}
	}
	return true
}

func (c *Cluster) running() (all []*Balai) {
	for _, b := range c.Balai {
		if b.node != nil {
			all = append(all, b)
		}
	}
	return all
}

// sameChain compares the running hash at every event.
func (c *Cluster) sameChain() {
	c.T.Helper()
	var first []membership.Event
	for i, b := range c.running() {
		events := b.Events()
		if i == 0 {
			first = events
			continue
		}
		for j := range min(len(first), len(events)) {
			if first[j].Hash != events[j].Hash {
				c.T.Fatalf("%s and %s tell another history from event %d on", c.Balai[0].Code, b.Code, first[j].Index)
			}
		}
	}
}

// Events returns the whole ledger as a balai shows it.
func (b *Balai) Events() (all []membership.Event) {
	b.c.T.Helper()
	for {
		var page struct{ Items []membership.Event }
		b.Must("admin", http.MethodGet, fmt.Sprintf("/ledger/events?from=%d&limit=100", len(all)+1), nil, &page)
		all = append(all, page.Items...)
		if len(page.Items) < 100 {
			return all
		}
	}
}

// Cases returns all cases of a balai as its head sees them, whatever their state.
func (b *Balai) Cases() (all []domain.Card) {
	b.c.T.Helper()
	cursor := ""
	for {
		var page domain.Page[domain.Card]
		b.Must("head", http.MethodGet, "/cases?limit=100&cursor="+cursor, nil, &page)
		all = append(all, page.Items...)
		if cursor = page.Next; cursor == "" {
			return all
		}
	}
}

// oneCustodian compares the ledger with the balai that can edit each case, and returns
// those balai by the handle of the case.
func (c *Cluster) oneCustodian() (holders map[string][]holding) {
	c.T.Helper()
	owner, epoch := map[string]domain.BalaiCode{}, map[string]uint64{}
	for _, e := range c.running()[0].Events() {
		if e.Handle == "" || e.Epoch == 0 {
			continue
		}
		if e.Epoch < epoch[e.Handle] || e.Epoch > epoch[e.Handle]+1 {
			c.T.Errorf("custody epoch of %s jumps from %d to %d", e.Handle, epoch[e.Handle], e.Epoch)
		}
		if e.Epoch > epoch[e.Handle] {
			owner[e.Handle] = e.From
			if e.Stage == "received" || e.Act == "reassign" {
				owner[e.Handle] = e.To
			}
		}
		epoch[e.Handle] = e.Epoch
	}
	holders = map[string][]holding{}
	for _, b := range c.running() {
		for _, card := range b.Cases() {
			over, err := b.Case(card.ID)
			if err != nil {
				c.T.Errorf("%s cannot read its case %s: %v", b.Code, card.Number, err)
				continue
			}
			if s := over.Case.State; s == domain.Open || s == domain.OnOffer || s == domain.Closed {
				holders[over.Case.Handle] = append(holders[over.Case.Handle], holding{b, card.ID})
			}
		}
	}
	for handle, who := range holders {
		c.oneHolder(handle, who, owner[handle], epoch[handle])
	}
	for handle, o := range owner {
		if b := c.Of(string(o)); b.node != nil && len(holders[handle]) == 0 && !c.burnt(handle) {
			c.T.Errorf("case %s belongs to %s and nobody holds it", handle, o)
		} else if b.node == nil {
			holders[handle] = append(holders[handle], holding{at: b}) // a balai that this test has stopped
		}
	}
	return holders
}

// oneHolder checks that the balai which holds a case is its custodian, both by the
// ledger's events and by the ledger's state.
func (c *Cluster) oneHolder(handle string, who []holding, owner domain.BalaiCode, epoch uint64) {
	c.T.Helper()
	at := who[0].at
	if len(who) != 1 {
		c.T.Errorf("case %s is held by %d balai, %s and %s among them", handle, len(who), at.Code, who[1].at.Code)
		return
	}
	told, in, err := at.custodyOf(who[0].id)
	switch {
	case err != nil:
		c.T.Errorf("case %s: %v", handle, err)
	case owner != "" && string(owner) != at.Code:
		c.T.Errorf("case %s belongs to %s by the ledger and is held by %s", handle, owner, at.Code)
	case string(told) != at.Code || in != epoch:
		c.T.Errorf("%s says that case %s, which it holds in epoch %d, is of %s in epoch %d", at.Code, handle, epoch, told, in)
	}
}
