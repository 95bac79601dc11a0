package integration_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"time"

	"serasi/node/tests/nodetest"
)

// repairs begin while other nodes are off, cut off or behind. All are of one balai, so a majority is never lost for good.
var repairs = []action{
	{"a disk is lost, and a backup restored", repair((*history).restoreBackup)},
	{"a machine is reverted to an image", repair((*history).revertToImage)},
	{"the raft files are lost", repair(func(h *history) { h.loseFiles("raft") })},
	{"all files of the ledger are lost", repair(func(h *history) { h.loseFiles("raft", "ledger.db", "witness", "instance") })},
	{"ledger.db is cut short", repair(func(h *history) { h.must(os.Truncate(filepath.Join(h.unlucky.Dir, "ledger.db"), 5*4096)) })},
	{"an admin runs rejoin", repair(func(h *history) { h.unlucky.Rejoin() })},
}

var (
	voterIsOff      = action{"another voter is off", func(h *history) func() { return h.stop(h.otherVoters()...) }}
	voterIsCutOff   = action{"another voter is cut off", (*history).cutOtherVoters}
	outageMoves     = action{"the outage moves to the other voters", (*history).moveOutage}
	interruptRepair = action{"the repair is interrupted", repair(func(*history) {})}
	openHundreds    = action{"200 transfers are opened", (*history).openHundreds}

	aroundRepairs = []action{voterIsOff, voterIsCutOff, outageMoves, interruptRepair, openHundreds}
)

func newRepairPlan(seed uint64) plan {
	p := plan{seed: seed, steps: []step{{makeCopies.name, 0, 20 * time.Second}}}
	p.addRepairs(rand.New(rand.NewPCG(seed, 1)))
	return p
}

// addRepairs adds three outages. In each a minority falls behind, a node is repaired, and the outage moves on.
func (p *plan) addRepairs(dice *rand.Rand) {
	add := func(seconds int, a action) {
		p.steps = append(p.steps, step{a.name, dice.Uint64N(1e4), time.Duration(seconds) * time.Second})
	}
	add(0, makeCopies)
	add(10, openHundreds)
	chosen := append([]int{dice.IntN(2)}, dice.Perm(len(repairs) - 2)[:2]...) // the first loses cases too
	for n, i := range chosen {
		if n > 0 {
			i += 2
		}
		add(20+dice.IntN(40), []action{voterIsOff, voterIsCutOff}[dice.IntN(2)])
		moves := []action{repairs[i], outageMoves}
		if dice.IntN(2) == 0 {
			moves = []action{outageMoves, repairs[i]}
		}
		add(dice.IntN(3), moves[0])
		add(dice.IntN(30), moves[1])
		if dice.IntN(2) == 0 {
			add(dice.IntN(20), interruptRepair)
		}
		add(30, overlapping[dice.IntN(3)]) // of the network
		add(dice.IntN(60), endFaults)
	}
	add(0, checkAll)
}

// repair returns the action that cuts the power of the unlucky balai, changes its disk, and starts it.
func repair(change func(*history)) func(*history) func() {
	return func(h *history) func() {
		h.Revive()
		h.Kill(h.unlucky.Code)
		change(h)
		h.start(h.unlucky)
		return nil
	}
}

func (h *history) restoreBackup() {
	h.unlucky.Restore(h.backups[h.dice.IntN(len(h.backups))])
}

// revertToImage rejoins before the start, as the guide says: in an outage nobody may be there who would notice.
func (h *history) revertToImage() {
	if len(h.images) == 0 {
		h.t.Fatal("the plan has made no image")
	}
	i := h.dice.IntN(len(h.images))
	h.unlucky.PutBack(h.images[i])
	h.images = slices.Delete(h.images, i, i+1)
	h.unlucky.Rejoin()
	h.start(h.unlucky)
	h.unlucky.ReportRevert()
}

func (h *history) loseFiles(names ...string) {
	for _, name := range names {
		h.must(os.RemoveAll(filepath.Join(h.unlucky.Dir, name)))
	}
}

// otherVoters chooses as many voters as may fail, and at least one balai. It spares the unlucky one.
func (h *history) otherVoters() (some []*nodetest.Balai) {
	var voters, others []*nodetest.Balai
	for _, i := range h.dice.Perm(len(h.Balai)) {
		b := h.Balai[i]
		if b == h.unlucky || !b.Alive() || slices.Contains(h.troubled, b) {
			continue
		}
		if s, err := b.Status(); err == nil && s.Raft.Role != "learner" {
			voters = append(voters, b)
		} else {
			others = append(others, b)
		}
	}
	some = slices.Concat(voters, others)
	some = some[:min(len(some), max(h.voters/2, 1))]
	for _, b := range some {
		h.logf("  at %s", b.Code)
	}
	h.troubled = append(h.troubled, some...)
	return some
}

func (h *history) cutOtherVoters() func() {
	cut := h.otherVoters()
	for _, b := range cut {
		h.Cut(b.Code)
	}
	return func() {
		for _, b := range cut {
			h.Heal(b.Code)
		}
	}
}

// moveOutage cuts the power of those who are ahead, and brings back those who are behind.
func (h *history) moveOutage() func() {
	var codes []string
	ahead := h.otherVoters()
	for _, b := range ahead {
		codes = append(codes, b.Code)
	}
	restart := h.kill(codes...)
	h.endFaults()
	h.troubled = ahead
	return restart
}

// openHundreds offers 40 cases from each balai, and accepts every second offer.
func (h *history) openHundreds() func() {
	h.awaitVoters()
	h.goHome()
	defer h.goToWork()
	var accept []func() bool
	for n := range 200 {
		i := n % len(h.Balai)
		from, to := h.Balai[i], h.Balai[(i+1+h.dice.IntN(len(h.Balai)-1))%len(h.Balai)]
		key := fmt.Sprint("ramai-", time.Now().UnixNano())
		c, err := from.TryOpen(key, "Uji "+key)
		h.must(err)
		offer, err := from.TryOffer(c.ID, to.Code, nil)
		h.must(err)
		if n%2 == 0 {
			accept = append(accept, func() bool { return to.TryAct(offer.ID, "accept", map[string]any{}) == nil })
		}
	}
	for _, accepted := range accept {
		h.await("an offer to be accepted", accepted)
	}
	return nil
}
