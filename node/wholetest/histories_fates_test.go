package wholetest_test

import (
	"os"
	"path/filepath"
	"time"

	"serasi/node/casework"
	"serasi/node/nodetest"
	"serasi/node/nodetest/cable"
	"serasi/node/nodetest/wait"
)

// A fate is a failure that the test causes. It returns the function that ends it, unless it
// ends by itself.
type fate struct {
	name    string
	alone   bool // the other nodes must be healthy
	disk    bool // what was written since the last copy is gone
	happens func(h *history) (over func())
}

var fates = []fate{
	{"a balai is cut off", false, false, func(h *history) func() { return h.cut(h.any()) }},
	{"the leader is cut off", true, false, func(h *history) func() { return h.cut(h.Leader()) }},
	{"a line carries one way only", false, false, func(h *history) func() {
		from := h.any()
		h.CutOneWay(from.Code, h.any().Code)
		return func() { h.Heal(from.Code) }
	}},
	{"a router stops forwarding", false, false, func(h *history) func() { return h.shut(h.any()) }},
	{"the leader's router stops forwarding", true, false, func(h *history) func() { return h.shut(h.Leader()) }},
	{"the carriers die", true, false, func(h *history) func() {
		return h.kill(casework.StringsOf(h.Of("BKS").Member("BKS").Carriers...)...)
	}},
	{"a node starts with a wrong clock", true, false, func(h *history) func() {
		b := h.any()
		h.Kill(b.Code)
		b.SetClock(h.leap())
		h.start(b)
		return func() { b.SetClock(0) }
	}},
	{"the power returns, and one clock is wrong", true, false, func(h *history) func() {
		b, back := h.any(), h.kill("SRK", "MGL", "GWA", "BTR", "BKS")
		b.SetClock(h.leap())
		back()
		return func() { b.SetClock(0) }
	}},
	{"all lines are poor", false, false, func(h *history) func() {
		h.Slow(cable.Quality{Delay: 80 * time.Millisecond, Rate: 64_000})
		return func() { h.Slow(cable.Quality{Rate: 1 << 30}) }
	}},
	{"a node is killed", false, false, func(h *history) func() { return h.kill(h.any().Code) }},
	{"the leader is killed", true, false, func(h *history) func() { return h.kill(h.Leader().Code) }},
	{"two nodes are killed at once", true, false, func(h *history) func() {
		return h.kill(h.any().Code, h.any().Code)
	}},
	{"the power fails everywhere", true, false, func(h *history) func() { return h.kill("SRK", "MGL", "GWA", "BTR", "BKS") }},
	{"a node dies amid its work", false, false, func(h *history) func() {
		points := parts[[]string{"sender", "receiver", "bystander"}[h.dice.IntN(3)]]
		return h.CrashAt(points[h.dice.IntN(len(points))], []int{1 + h.dice.IntN(5)}, nil, h.any()).Disarm
	}},
	{"a node is stopped", false, false, func(h *history) func() { return h.stop(h.any()) }},
	{"three of five are off", true, false, func(h *history) func() {
		first, second, third := h.stop(h.any()), h.stop(h.any()), h.stop(h.any())
		return func() { first(); second(); third() }
	}},
	{"a disk is lost", true, true, func(h *history) func() {
		h.unlucky.Stop()
		h.unlucky.Restore(h.backups[h.dice.IntN(len(h.backups))])
		h.putBack = false
		h.unlucky.Start()
		return nil
	}},
	{"a machine is put back to an earlier day", true, true, func(h *history) func() {
		i := h.dice.IntN(len(h.images))
		h.unlucky.Stop()
		h.unlucky.PutBack(h.images[i])
		h.putBack = true
		h.images = append(h.images[:i:i], h.images[i+1:]...)
		h.start(h.unlucky)
		return nil
	}},
	{"the raft files are lost", true, false, func(h *history) func() {
		b := h.dispensable()
		b.Stop()
		if err := os.RemoveAll(filepath.Join(b.Dir, "raft")); err != nil {
			h.t.Fatal(err)
		}
		b.Rejoin()
		b.Start()
		return nil
	}},
	{"the witness is damaged", true, false, func(h *history) func() {
		b := h.any()
		b.Stop()
		if err := os.WriteFile(filepath.Join(b.Dir, "witness"), []byte("x\n"), 0o600); err != nil {
			h.t.Fatal(err)
		}
		b.Start()
		return nil
	}},
	{"a clock runs ahead", false, false, func(h *history) func() { return h.clock(h.leap()) }},
	{"a clock runs behind", false, false, func(h *history) func() { return h.clock(-time.Duration(1+h.dice.IntN(72)) * time.Hour) }},
	{"a disk is slow", false, false, func(h *history) func() {
		b := h.any()
		b.At("wal.append", func() { <-time.After(100 * time.Millisecond) })
		return func() { b.At("wal.append", nil) }
	}},
	{"a disk is full", false, false, func(h *history) func() {
		c := h.computers[h.any().Code]
		c.set(func(c *computer) { c.free = 0 })
		return func() { c.set(func(c *computer) { c.free = 50e9 }) }
	}},
	{"a signing key is replaced", true, false, func(h *history) func() { return h.newKey("sign") }},
	{"a sealing key is replaced", true, false, func(h *history) func() { return h.newKey("seal") }},
}

func (h *history) cut(b *nodetest.Balai) func() {
	h.Cut(b.Code)
	return func() { h.Heal(b.Code) }
}

func (h *history) shut(b *nodetest.Balai) func() {
	h.Shut(b.Code)
	return func() { h.Heal(b.Code) }
}

// leap is how far a wrong clock is ahead. The only voter is believed for up to a day.
func (h *history) leap() time.Duration {
	least := 1
	if h.voters == 1 {
		least = 25
	}
	return time.Duration(least+h.dice.IntN(72)) * time.Hour
}

func (h *history) kill(codes ...string) func() {
	h.Kill(codes...)
	return func() {
		for _, code := range codes {
			h.start(h.Of(code))
		}
	}
}

func (h *history) stop(b *nodetest.Balai) func() {
	b.Stop()
	return func() { h.start(b) }
}

// start starts a node that may be running by now, or have to rejoin.
func (h *history) start(b *nodetest.Balai) {
	if b.Alive() {
		return
	}
	if err := b.TryStart(); err != nil {
		b.Rejoin()
	}
	b.Start()
}

func (h *history) clock(by time.Duration) func() {
	b := h.any()
	b.SetClock(by)
	return func() { b.SetClock(0) }
}

func (h *history) newKey(use string) func() {
	err := h.any().Do("admin", "POST", "/membership/keys", map[string]any{"use": use}, nil)
	if err != nil || use != "sign" {
		return nil
	}
	// The node opens again with the new key, unless the others no longer trust it.
	for patience := wait.Patience(10 * time.Second); h.Revive() == 0 && patience.Rest(0, 20*time.Millisecond); {
	}
	return nil
}
