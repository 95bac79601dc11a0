package handoff_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
	"serasi/testdata/long"
)

var (
	chainCount = flag.Int("chains", 0, "how many chains TestDrawnChainsOfTransfersLoseNoEntry draws")
	firstChain = flag.Uint64("first-chain", 1, "the seed of the first of them")
)

// A drawnChain is one case that moves between balai, while these lose their disks or are reverted.
type drawnChain struct {
	*world
	rng     *rand.Rand
	nodes   []*balai
	handle  string
	disks   map[domain.BalaiCode][]disk // the snapshots of each balai, the oldest first
	written int
}

func newChain(t *testing.T, seed uint64) *drawnChain {
	codes := []domain.BalaiCode{"MGL", "SRK", "GWA"}
	c := &drawnChain{world: newLiveWorld(t, seed, codes...), rng: rand.New(rand.NewPCG(seed, 140)), disks: map[domain.BalaiCode][]disk{}}
	for _, code := range codes {
		c.nodes = append(c.nodes, c.balai[code])
	}
	first := c.nodes[0]
	c.handle = first.theCase(first.open(codes...)).Handle
	for _, b := range c.nodes {
		c.takeSnapshot(b)
	}
	return c
}

// Whatever entry is left on any disk must reach the balai that has the case in the end.
func TestDrawnChainsOfTransfersLoseNoEntry(t *testing.T) {
	count := 3
	if long.Enabled(t) {
		count = 25
	}
	if *chainCount > 0 {
		count = *chainCount
	}
	for seed := *firstChain; seed < *firstChain+uint64(count); seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				c := newChain(t, seed)
				for range 30 {
					c.drawStep()
					<-time.After(time.Duration(c.rng.IntN(3)) * time.Second)
					synctest.Wait()
				}
				c.checkNoEntryIsLost()
			})
		})
	}
}

func (c *drawnChain) drawStep() {
	b := c.nodes[c.rng.IntN(len(c.nodes))]
	older := c.disks[b.code][c.rng.IntN(len(c.disks[b.code]))]
	switch n := c.rng.IntN(100); {
	case n < 40:
		c.advanceTransfer()
	case n < 60:
		for _, author := range c.nodes {
			c.writeEntry(author)
		}
	case n < 68:
		c.takeSnapshot(b)
	case n < 75:
		c.t.Logf("%s is restored from its backup peers", b.code)
		b.losePower()
		b.restore(b.backup())
		c.reconnect(b)
	case n < 83:
		c.t.Logf("%s is restored from a backup of ledger entry %d", b.code, older.applied)
		b.losePower()
		b.restore(backupFrom(older))
		c.reconnect(b)
	case n < 92:
		c.revert(b, older)
	default:
		c.t.Logf("%s is online: %t", b.code, b.isCut())
		b.setOnline(b.isCut())
	}
}

func (c *drawnChain) takeSnapshot(b *balai) {
	d := b.snapshot()
	c.t.Logf("%s takes a snapshot at ledger entry %d", b.code, d.applied)
	c.disks[b.code] = append(c.disks[b.code], d)
}

// revert puts a machine back to a snapshot. In the program, a voter or a backup peer usually tells it so.
// A balai that is reverted to before the handover by which it has the case must notice that by itself.
func (c *drawnChain) revert(b *balai, to disk) {
	isTold := !c.isBeforeHandoverTo(b, to)
	c.t.Logf("%s is reverted to ledger entry %d, and told so: %t", b.code, to.applied, isTold)
	b.losePower()
	hadWorkAt := c.now()
	b.revertTo(to)
	if isTold {
		c.wantError(b.post.NoteReverted(c.t.Context(), hadWorkAt), nil)
	}
	c.reconnect(b)
}

// isBeforeHandoverTo reports whether b has the case by a transfer that had not begun when a snapshot of b was taken.
func (c *drawnChain) isBeforeHandoverTo(b *balai, snapshot disk) bool {
	if owner, _ := c.custody(); owner != b {
		return false
	}
	then, wasKnown := ledger.On(snapshot.rows).Custody(must(ledger.ParseID(c.handle)))
	if !wasKnown {
		return b != c.nodes[0]
	}
	return then.Owner != ledger.NodeID(b.code) && then.Open.IsZero()
}

// reconnect may first let staff write into the old state of the case.
func (c *drawnChain) reconnect(b *balai) {
	if c.rng.IntN(2) == 0 {
		c.writeEntry(b)
	}
	b.setOnline(true)
}

// writeEntry adds a note, or an addendum if the case is locked. It adds nothing at a balai that takes neither.
func (c *drawnChain) writeEntry(b *balai) {
	here, found := b.own()[c.handle]
	if !found {
		return
	}
	c.written++
	for _, isAddendum := range []bool{false, true} {
		note := domain.Note{Kind: "progress", Text: fmt.Sprint("entry ", c.written), At: c.now(), Addendum: isAddendum}
		if _, err := b.cases.AddNote(c.t.Context(), head, here.ID, note); err == nil {
			c.t.Logf("%s writes %s into a case that is %s, as an addendum: %t", b.code, note.Text, here.State, isAddendum)
			return
		}
	}
}

// custody returns the balai that the ledger holds responsible, and the transfer that is under way, if any.
func (c *drawnChain) custody() (owner *balai, open ledger.Handoff) {
	owner = c.nodes[0]
	c.view(func(v ledger.View) {
		if k, known := v.Custody(must(ledger.ParseID(c.handle))); known {
			owner = c.balai[domain.BalaiCode(k.Owner)]
			open, _ = v.Handoff(k.Open)
		}
	})
	return owner, open
}

// advanceTransfer tries the next step of a transfer. A node that is offline or catching up may refuse it, or send it later.
func (c *drawnChain) advanceTransfer() {
	c.sendUndecided()
	owner, open := c.custody()
	if open.ID.IsZero() {
		others := slices.DeleteFunc(slices.Clone(c.nodes), func(b *balai) bool { return b == owner })
		to := others[c.rng.IntN(len(others))]
		c.t.Logf("%s offers to %s: %v", owner.code, to.code, owner.tryOffer(letter(to.code, owner.own()[c.handle].ID)))
		return
	}
	h, to := domain.HandoffID(open.ID.String()), c.balai[domain.BalaiCode(open.To)]
	actor, act, input := to, "receive", referral.StepInput{}
	switch {
	case open.Stage == ledger.Offered:
		act = "accept"
	case open.Stage == ledger.Cancelling:
		act = "confirm-cancel"
	case to.get(h).Packet == "lost":
		actor, act, input = owner, "cancel", journeyFailed
	}
	c.t.Logf("%s takes the step %s: %v", actor.code, act, actor.tryAct(h, act, input))
}

// sendUndecided has the heads confirm the steps that were still queued in a backup.
func (c *drawnChain) sendUndecided() {
	for _, b := range c.nodes {
		for _, row := range b.outbox(handoff.Undecided) {
			c.t.Logf("%s confirms the step %s: %v", b.code, row.Act, b.service.Decide(c.t.Context(), head, row.ID, true))
		}
	}
}

// entriesAt returns the texts of all notes in a balai's copy of the case, even if that is read-only.
func (c *drawnChain) entriesAt(b *balai) (texts []string) {
	c.wantError(store{b.disk, &life{}}.View(func(tx domain.Tx) error {
		notes, err := domain.NotesTable.Rows(tx, b.own()[c.handle].ID)
		for _, note := range notes {
			texts = append(texts, note.Text)
		}
		return err
	}), nil)
	return texts
}

// lostEntries names the entries that another balai has and the responsible one lacks.
func (c *drawnChain) lostEntries() (lost []string) {
	owner, _ := c.custody()
	has := c.entriesAt(owner)
	for _, b := range c.nodes {
		for _, text := range c.entriesAt(b) {
			if !slices.Contains(has, text) {
				lost = append(lost, fmt.Sprintf("%s lacks %q, which %s has", owner.code, text, b.code))
			}
		}
	}
	return lost
}

// checkNoEntryIsLost connects all nodes and ends the transfer that is under way.
func (c *drawnChain) checkNoEntryIsLost() {
	for _, b := range c.nodes {
		b.setOnline(true)
	}
	var faults []string
	for range 60 {
		<-time.After(3 * time.Second)
		c.sendUndecided()
		if _, open := c.custody(); !open.ID.IsZero() {
			faults = []string{"the transfer does not end"}
			c.advanceTransfer()
			continue
		}
		if faults = append(c.lostEntries(), c.custodyFaults()...); len(faults) == 0 {
			return
		}
	}
	for _, fault := range faults {
		c.t.Error(fault)
	}
}
