package nodetest

import (
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
)

// A paper is a write that a balai acknowledged: a case, a note, a document or an offer. It
// must never be lost, wherever the case goes.
type paper struct {
	no   int    // how many papers came before it
	of   string // handle of the case; empty for an offer
	at   string // balai that acknowledged it
	when time.Time

	opened   domain.CaseID
	note     domain.NoteID
	document domain.DocumentID
	offer    domain.HandoffID
	text     string // of a note or a document
	once     bool   // nothing else has this text
}

func (c *Cluster) keep(p paper) {
	c.paperMu.Lock()
	defer c.paperMu.Unlock()
	p.no, p.when = c.given, time.Now()
	c.given++
	c.papers = append(c.papers, p)
}

// acknowledged returns how many papers there have been.
func (c *Cluster) acknowledged() int {
	c.paperMu.Lock()
	defer c.paperMu.Unlock()
	return c.given
}

// kept returns all that was acknowledged, by case, and the offers.
func (c *Cluster) kept() (ofCases map[string][]paper, offers []paper) {
	c.paperMu.Lock()
	defer c.paperMu.Unlock()
	ofCases = map[string][]paper{}
	for _, p := range c.papers {
		if p.offer != "" {
			offers = append(offers, p)
		} else {
			ofCases[p.of] = append(ofCases[p.of], p)
		}
	}
	return ofCases, offers
}

// forget drops what a balai acknowledged after the backup from which it is restored: no
// promise covers that.
func (c *Cluster) forget(code string, after int) {
	c.paperMu.Lock()
	defer c.paperMu.Unlock()
	c.papers = slices.DeleteFunc(slices.Clone(c.papers), func(p paper) bool {
		forgotten := p.at == code && p.no >= after
		if forgotten && p.opened != "" {
			c.ashes = append(c.ashes, p.of)
		}
		return forgotten
	})
}

// burnt reports whether a case existed only on a disk that was lost.
func (c *Cluster) burnt(handle string) bool {
	c.paperMu.Lock()
	defer c.paperMu.Unlock()
	return slices.Contains(c.ashes, handle) && !slices.ContainsFunc(c.papers, func(p paper) bool { return p.of == handle })
}

// WaitLate waits until notes that were written after a case had left have followed it, so that
// Check finds them there.
func (c *Cluster) WaitLate() {
	begun := time.Now()
	for patience := wait.Limit(30 * time.Second); ; {
		asked := time.Now()
		if len(c.Missing()) == 0 || !patience.Rest(4*time.Since(asked), max(time.Second, time.Since(begun)/2)) {
			return
		}
	}
}

// Missing lists what Check would find lost, doubled or without a custodian now.
func (c *Cluster) Missing() (all []string) {
	heard := &listener{}
	var looking sync.WaitGroup // a listener that gives up ends its goroutine
	looking.Go(func() { v := c.seenBy(heard); v.nothingLost(v.oneCustodian()) })
	looking.Wait()
	for _, fault := range heard.faults {
		all = append(all, fault.Error())
	}
	return all
}

// holding is where a case can be edited or ended.
type holding struct {
	at *Balai
	id domain.CaseID
}

// nothingLost looks for every paper where its case is held now, for each exactly
// once and as it was written.
func (c *Cluster) nothingLost(holders map[string][]holding) {
	c.T.Helper()
	cases, offers := c.kept()
	for handle, papers := range cases {
		if c.Of(papers[0].at).node == nil && len(holders[handle]) == 0 {
			continue // of a balai that this test has stopped
		}
		if len(holders[handle]) != 1 {
			c.T.Errorf("case %s, opened at %s, is held by %d balai", handle, papers[0].at, len(holders[handle]))
			continue
		}
		if h := holders[handle][0]; h.at.node != nil {
			c.sameCase(h, papers)
		}
	}
	c.eachOfferOnce(offers)
}

func (c *Cluster) sameCase(h holding, papers []paper) {
	c.T.Helper()
	notes, documents, texts := map[domain.NoteID][]string{}, map[domain.DocumentID]int{}, map[string]int{}
	for _, n := range h.at.Notes(h.id) {
		notes[n.ID] = append(notes[n.ID], n.Text)
		texts[n.Text]++
	}
	for _, d := range h.at.Documents(h.id) {
		documents[d.ID]++
	}
	for _, p := range papers {
		switch {
		case p.note != "" && !slices.Equal(notes[p.note], []string{p.text}):
			c.T.Errorf("a note written at %s is %q at %s, want %q once, of case "+p.of, p.at, notes[p.note], h.at.Code, p.text)
		case p.once && texts[p.text] != 1:
			c.T.Errorf("a note that was written once at %s is %d times at %s: %q", p.at, texts[p.text], h.at.Code, p.text)
		case p.document != "" && documents[p.document] != 1:
			c.T.Errorf("a document of %s is %d times at %s", p.at, documents[p.document], h.at.Code)
		case p.document != "":
			if text, err := h.at.content(h.id, p.document); err != nil || text != p.text {
				c.T.Errorf("a document of %s at %s: %d of %d bytes are right: %v", p.at, h.at.Code, len(text), len(p.text), err)
			}
		}
	}
}

// eachOfferOnce compares the offers that people were told of with the ledger: each
// stands there once, or was refused with a reason, or ended before it was sent.
func (c *Cluster) eachOfferOnce(offers []paper) {
	c.T.Helper()
	times, commands := map[string]int{}, map[string]int{}
	for _, e := range c.running()[0].Events() {
		if e.Act == "offer" {
			times[e.Subject]++
		}
		if e.Command != "" {
			commands[e.Command]++
		}
	}
	for id, n := range commands {
		if n > 1 {
			c.T.Errorf("command %s took effect %d times", id, n)
		}
	}
	for _, p := range offers {
		switch n := times[string(p.offer)]; {
		case n > 1:
			c.T.Errorf("offer %s of %s is %d times in the ledger", p.offer, p.at, n)
		case n == 0 && c.Of(p.at).node != nil && !c.Of(p.at).refusedOffer(p.offer):
			c.T.Errorf("offer %s of %s is not in the ledger and did not end otherwise", p.offer, p.at)
		}
	}
}

// endedStages are those at which a handoff is over for its sender although the
// ledger never had its offer.
var endedStages = []string{"rejected", "withdrawn"}

func (b *Balai) refusedOffer(id domain.HandoffID) bool {
	return slices.Contains(endedStages, b.Handoff(id).Stage)
}

// rowsEnded looks at every outbox: nothing waits but the anchor of its trail, which a
// node sends at any moment, and what was refused says why.
func (c *Cluster) rowsEnded() {
	c.T.Helper()
	for _, b := range c.running() {
		var rows []referral.Queued
		c.WaitFor("a new sealing key, which a restored node draws in its own time", func() bool {
			rows = b.Outbox("")
			return !slices.ContainsFunc(rows, func(r referral.Queued) bool { return r.State == "pending" && r.Act == "rotate" })
		})
		for _, row := range rows {
			switch {
			case row.State == "committed", row.State == "pending" && row.Act == "anchor":
			case row.State == "rejected" && row.Reason != "":
			default:
				c.T.Errorf("%s: %s of %s is %s in the outbox %s", b.Code, row.Act, row.Handoff, row.State, row.Reason)
			}
		}
	}
}

// custodyOf asks the ledger through one balai who is responsible for its case.
func (b *Balai) custodyOf(id domain.CaseID) (owner domain.BalaiCode, epoch uint64, err error) {
	var x struct {
		Owner domain.BalaiCode
		Epoch uint64
	}
	err = b.Do("head", http.MethodGet, "/cases/"+string(id)+"/custody?consistency=local", nil, &x)
	if err != nil {
		return "", 0, fmt.Errorf("custody at %s: %w", b.Code, err)
	}
	return x.Owner, x.Epoch, nil
}
