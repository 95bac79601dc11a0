package integration_test

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/server/bench/faultproxy"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/memnet"
	"serasi/node/tests/nodetest/virtual"
)

func (h *history) disconnect(how func(code string), b *nodetest.Balai) func() {
	how(b.Code)
	return func() { h.Heal(b.Code) }
}

func (h *history) cutOneWay() func() {
	return h.disconnect(func(from string) { h.CutOneWay(from, h.any().Code) }, h.any())
}

func (h *history) slowNetworks() func() {
	h.Slow(faultproxy.Quality{Delay: 300 * time.Millisecond, Rate: 8000})
	return func() { h.Slow(faultproxy.Quality{Delay: memnet.Delay}) }
}

func (h *history) kill(codes ...string) func() {
	h.Kill(codes...)
	return func() {
		for _, code := range codes {
			h.start(h.Of(code))
		}
	}
}

func (h *history) killRelays() func() {
	return h.kill(domain.StringsOf(h.Of("BKS").Member("BKS").Relays...)...)
}

func (h *history) crashAtAPoint() func() {
	points := parts[[]string{"sender", "receiver", "bystander"}[h.dice.IntN(3)]]
	return h.CrashAt(points[h.dice.IntN(len(points))], []int{1 + h.dice.IntN(3)}, nil, h.any()).Disarm
}

func (h *history) stop(some ...*nodetest.Balai) func() {
	for _, b := range some {
		b.Stop()
	}
	return func() { h.start(some...) }
}

// leap is how far a wrong clock is ahead. The only voter is believed for up to a day.
func (h *history) leap() time.Duration {
	least := 1
	if h.voters == 1 {
		least = 25
	}
	return time.Duration(least+h.dice.IntN(72)) * time.Hour
}

func (h *history) clock(by time.Duration) func() {
	b := h.any()
	b.SetClock(by)
	return func() { b.SetClock(0) }
}

// startWithWrongClock restarts one node with a wrong clock, and some others with it.
func (h *history) startWithWrongClock(with ...string) func() {
	b := h.any()
	if !slices.Contains(with, b.Code) {
		with = append(with, b.Code)
	}
	restart := h.kill(with...)
	b.SetClock(h.leap())
	restart()
	return func() { b.SetClock(0) }
}

func (h *history) slowDisk() func() {
	b := h.any()
	b.At("wal.append", func() { virtual.Sleep(time.Second) })
	return func() { b.At("wal.append", nil) }
}

func (h *history) fillDisk() func() {
	c := h.computers[h.any().Code]
	c.set(func(c *computer) { c.free = 0 })
	return func() { c.set(func(c *computer) { c.free = 50e9 }) }
}

func (h *history) makeCopies() func() {
	b := h.unlucky
	h.backups = append(h.backups, b.BackupAgain(h.backups[0]))
	b.Stop()
	h.images = append(h.images, b.Image())
	h.start(b)
	return nil
}

func (h *history) damageWitness() func() {
	b := h.any()
	b.Stop()
	h.must(os.WriteFile(filepath.Join(b.Dir, "witness"), []byte("x\n"), 0o600))
	h.start(b)
	return nil
}

// rotate may be refused by a node that has not recovered from the last fault.
func (h *history) rotate(use string) func() {
	if err := h.any().Do("admin", http.MethodPost, "/membership/keys", map[string]any{"use": use}, nil); err != nil {
		h.logf("  which answers: %v", err)
	}
	return nil
}

func (h *history) changeCouncil() func() {
	h.awaitRecovery()
	h.ReplaceOfficer(h.leader())
	return nil
}
