package handoff_test

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff"
)

// A scene is a handoff from MGL to SRK at one stage. All nodes are paused, so only the test changes anything.
type scene struct {
	*world
	mgl, srk, gwa *balai
	h             domain.HandoffID
	here, there   domain.CaseID // at MGL, and at SRK once the file has arrived
	handle        string
}

// transferAt takes a transfer to "offered", "accepted", "cancelling" or "received".
func transferAt(t *testing.T, stage string) scene { return handoffAt(t, referral.Transfer, stage) }

func handoffAt(t *testing.T, kind referral.HandoffKind, stage string) scene {
	w := newWorld(t, 81, "MGL", "SRK", "GWA")
	s := scene{world: w, mgl: w.balai["MGL"], srk: w.balai["SRK"], gwa: w.balai["GWA"]}
	s.here = s.mgl.open("SRK", "MGL", "GWA")
	s.handle = s.mgl.theCase(s.here).Handle
	s.h = s.mgl.offer(offerOf(kind, "SRK", s.here))
	s.srk.sees(s.h, "offered")
	if stage != "offered" {
		s.srk.act(s.h, "accept", referral.StepInput{})
		s.mgl.sees(s.h, "accepted")
		w.settled()
	}
	switch stage {
	case "cancelling":
		s.mgl.act(s.h, "cancel", journeyFailed)
	case "received":
		s.srk.act(s.h, "receive", referral.StepInput{})
	}
	s.mgl.sees(s.h, stage)
	s.srk.sees(s.h, stage)
	idle()
	s.there = s.srk.get(s.h).Case
	for _, b := range w.balai {
		b.pause()
	}
	return s
}

var (
	journeyFailed  = referral.StepInput{Reason: "gagal berangkat"}
	sentByMistake  = referral.StepInput{Reason: "salah kirim"}
	noPlace        = referral.StepInput{Reason: "penuh"}
	unknownHandoff = domain.HandoffID(strings.Repeat("9", 32))
)

func offerOf(kind referral.HandoffKind, to domain.BalaiCode, cases ...domain.CaseID) referral.NewOffer {
	o := letter(to, cases...)
	o.Kind = kind
	return o
}

// idle lets the running nodes do all that they can, with two retries.
func idle() {
	<-time.After(2 * time.Second)
	synctest.Wait()
}

func (b *balai) pause() {
	b.paused = true
	b.restart()
}

func (b *balai) resume() {
	b.paused = false
	b.restart()
	idle()
}

func (b *balai) pauseWith(configure func(*handoff.Config)) {
	b.configure = configure
	b.pause()
}

// pauseAsRestored leaves a node restored and not yet level with the ledger.
func (b *balai) pauseAsRestored() {
	b.write(func(tx domain.Tx) error { return handoff.Rewind(tx, nil) })
	b.pause()
}

// onceAt has f run when the node first reaches a crash point.
func (b *balai) onceAt(point string, f func()) {
	var done atomic.Bool
	b.pauseWith(func(cfg *handoff.Config) {
		cfg.FailPoint = func(name string) {
			if name == point && !done.Swap(true) {
				f()
			}
		}
	})
}

func (b *balai) putRow(t table.Name, owner, id string, row any) {
	b.write(func(tx domain.Tx) error { return tx.Put(t, owner, id, row) })
}

func (b *balai) editCase(id domain.CaseID, edit func(*domain.Case)) domain.Case {
	c := b.own()[b.theCase(id).Handle]
	edit(&c)
	b.putRow(table.Cases, string(id), string(id), c)
	return c
}

func (b *balai) editRecord(id domain.HandoffID, edit func(*handoff.Record)) {
	b.write(func(tx domain.Tx) error { return handoff.EditRecord(tx, id, edit) })
}

func (b *balai) tryAct(id domain.HandoffID, act string, in referral.StepInput) error {
	return errorOf(b.service.Act(b.t.Context(), head, id, act, in))
}

func (b *balai) tryOffer(o referral.NewOffer) error {
	return errorOf(b.service.Offer(b.t.Context(), head, o))
}

// A checkpoint holds the rows of a paused node before a call that must change nothing.
type checkpoint struct {
	b                *balai
	before, original map[rowKey][]byte
}

func (b *balai) asIs() checkpoint { return checkpoint{b, b.disk.now(), b.disk.now()} }

// given edits the record of a handoff for one call.
func (b *balai) given(id domain.HandoffID, edit func(*handoff.Record)) checkpoint {
	original := b.disk.now()
	b.editRecord(id, edit)
	return checkpoint{b, b.disk.now(), original}
}

// refuses checks an error, and that only the audit trail has changed. All that leaves a node is first written to a row.
func (c checkpoint) refuses(what string, err, want error, words ...string) {
	c.b.t.Helper()
	if !errors.Is(err, want) || !strings.Contains(fmt.Sprint(err), strings.Join(words, "")) {
		c.b.t.Errorf("%s: %v, want %v %s", what, err, want, words)
	}
	after := c.b.disk.now()
	for _, side := range []map[rowKey][]byte{c.before, after} {
		for k := range side {
			if k.t != table.Audit && !bytes.Equal(c.before[k], after[k]) {
				c.b.t.Fatalf("%s changed the row %v", what, k)
			}
		}
	}
	c.b.disk.set(c.original)
}

func (w *world) wantEqual(what string, got, want any) {
	w.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		w.t.Errorf("%s: %v, want %v", what, got, want)
	}
}

func (w *world) wantText(got any, part string) {
	w.t.Helper()
	if !strings.Contains(fmt.Sprint(got), part) {
		w.t.Errorf("%q lacks %q", fmt.Sprint(got), part)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// lackingAuthorizer is the access check, less some rights.
type lackingAuthorizer struct {
	access.Authorizer
	lacks []domain.Action
}

func (g lackingAuthorizer) Check(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) error {
	if err := g.Authorizer.Check(tx, by, act, c); err != nil || !slices.Contains(g.lacks, act) {
		return err
	}
	return domain.Forbidden.Because("your role may not do this")
}

// without takes these rights from everybody at a node, and gives all others back.
func (b *balai) without(rights ...domain.Action) *balai {
	b.pauseWith(func(cfg *handoff.Config) { cfg.Authorizer = lackingAuthorizer{access.Authorizer{Clock: b.now}, rights} })
	return b
}
