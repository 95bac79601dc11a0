package handoff_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// tell keeps notices where the test finds them.
func tell(tx domain.Tx, n access.Notice, to ...domain.UserID) error {
	return tx.Put(table.Notices, domain.NodeOwner, fmt.Sprintf("%s %s %s", to, n.Kind, n.About), n)
}

// told reports whether somebody here was told that their step does not count.
func (b *balai) told(act ledger.Act, id domain.HandoffID) bool {
	for k := range b.disk.now() {
		if k.t == table.Notices && strings.HasSuffix(k.id, fmt.Sprintf("%s%s %s", access.NoticeRefused, act, id)) {
			return true
		}
	}
	return false
}

// said is what each act needs.
var said = map[ledger.Act]referral.StepInput{
	ledger.Ask: {Text: "since when?"}, ledger.Answer: {Text: "since May"}, ledger.Wait: {Expected: start.Add(20 * 24 * time.Hour)},
	ledger.Decline: {Reason: "penuh"}, ledger.Redirect: {Reason: "penuh", Redirect: "GWA"}, ledger.Withdraw: {Reason: "salah kirim"},
	ledger.Cancel: {Reason: "gagal berangkat"}, ledger.Report: {Reason: "selesai"},
}

// A pair is an act of each side that are both possible at one stage.
type pair struct {
	kind        ledger.HandoffKind
	from        ledger.Stage
	first, then ledger.Move // of the two sides
	id          domain.HandoffID
}

func (p pair) String() string {
	return fmt.Sprintf("%v %v: %v, then %v", p.kind, p.from, p.first.Act, p.then.Act)
}

// pairs are all there are in the table of moves, with the acts of one side first.
func pairs(first ledger.Side) (all []*pair) {
	for _, a := range ledger.Moves() {
		for _, b := range ledger.Moves() {
			if a.Kind == b.Kind && a.From == b.From && a.From != ledger.NoStage && a.By == first && b.By != first && b.By != ledger.Clock {
				all = append(all, &pair{kind: a.Kind, from: a.From, first: a, then: b})
			}
		}
	}
	return all
}

// ends is how a pair ends: at which stage, and whether the later act counts.
func (p pair) ends() (ledger.Stage, bool) {
	for _, m := range ledger.Moves() {
		if m.Kind == p.kind && m.From == p.first.To && m.Act == p.then.Act {
			return m.To, true
		}
	}
	return p.first.To, false
}

// quiet reports whether the later act of a pair wanted what has come about.
func (p pair) quiet(stage ledger.Stage) bool {
	stays := []ledger.Act{ledger.Withdraw, ledger.Cancel, ledger.ConfirmCancel, ledger.Decline, ledger.Redirect}
	if stage == ledger.Received {
		return p.then.Act == ledger.Depart
	}
	return stage.Ended() && slices.Contains(stays, p.then.Act)
}

// ways lead from an offer to each stage.
var ways = map[ledger.HandoffKind]map[ledger.Stage][]ledger.Act{
	ledger.Transfer: {
		ledger.Offered: {}, ledger.Asked: {ledger.Ask}, ledger.Waitlisted: {ledger.Wait}, ledger.Accepted: {ledger.Accept},
		ledger.Departed: {ledger.Accept, ledger.Depart}, ledger.Cancelling: {ledger.Accept, ledger.Cancel},
	},
	ledger.Referral: {ledger.Offered: {}, ledger.Asked: {ledger.Ask}},
}

// side is the balai that does an act.
func (w *world) side(m ledger.Side) *balai {
	return w.balai[map[ledger.Side]domain.BalaiCode{ledger.Source: "MGL", ledger.Destination: "SRK"}[m]]
}

// bring offers a case for each pair and takes it to the stage where both may act.
func (w *world) bring(all []*pair) {
	w.t.Helper()
	mgl, srk := w.balai["MGL"], w.balai["SRK"]
	for _, p := range all {
		o := letter("SRK", mgl.open("SRK"))
		if p.kind == ledger.Referral {
			o.Kind = referral.Referral
		}
		p.id = mgl.offer(o)
	}
	for _, p := range all {
		srk.sees(p.id, "offered")
		way, known := ways[p.kind][p.from]
		if !known {
			w.t.Fatalf("no way leads to %v of a %v", p.from, p.kind)
		}
		for _, act := range way {
			m := ledger.Moves()[slices.IndexFunc(ledger.Moves(), func(m ledger.Move) bool { return m.Kind == p.kind && m.Act == act })]
			w.side(m.By).act(p.id, act.String(), said[act])
			mgl.sees(p.id, m.To.String())
			srk.sees(p.id, m.To.String())
		}
	}
	for _, p := range all {
		if p.kind == ledger.Transfer && p.from >= ledger.Accepted {
			w.until("the packet", func() bool { return srk.get(p.id).Packet == "here" })
		}
	}
}

// Of every two acts that the two sides may take at one stage, the later one counts if it is
// still possible, though whoever took it was offline and did not know of the first. If it is
// not, they are told.
func TestLaterOfTwoConflictingStepsCountsIfStillLegal(t *testing.T) {
	for _, first := range []ledger.Side{ledger.Source, ledger.Destination} {
		t.Run(first.String()+" first", func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				w := newWorld(t, 51, "MGL", "SRK", "GWA")
				all := pairs(first)
				if len(all) < 20 {
					t.Fatalf("%d pairs only", len(all))
				}
				w.bring(all)
				early, late := w.side(first), w.side(ledger.Source+ledger.Destination-first)
				late.setOnline(false)
				for _, p := range all {
					early.act(p.id, p.first.Act.String(), said[p.first.Act])
					late.act(p.id, p.then.Act.String(), said[p.then.Act])
				}
				for _, p := range all {
					early.sees(p.id, p.first.To.String())
				}
				late.setOnline(true)
				for _, p := range all {
					stage, counts := p.ends()
					early.sees(p.id, stage.String())
					late.sees(p.id, stage.String())
					if told := late.told(p.then.Act, p.id); told == (counts || p.quiet(stage)) {
						t.Errorf("%v: ended as %v, told %v", p, stage, told)
					}
				}
				w.settled()
			})
		})
	}
}

// The same with both sides acting at one moment: whoever is first, both see the same, and
// whoever did not get their way knows it.
func TestSimultaneousStepsLeaveBothBalaiInAgreement(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 52, "MGL", "SRK", "GWA")
		all := pairs(ledger.Source)
		w.bring(all)
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		for _, b := range []*balai{mgl, srk} {
			b.setOnline(false)
		}
		for _, p := range all {
			mgl.act(p.id, p.first.Act.String(), said[p.first.Act])
			srk.act(p.id, p.then.Act.String(), said[p.then.Act])
		}
		for _, b := range []*balai{mgl, srk} {
			b.setOnline(true)
		}
		w.settled()
		for _, p := range all {
			turned := pair{kind: p.kind, from: p.from, first: p.then, then: p.first}
			one, _ := p.ends()
			other, _ := turned.ends()
			got := mgl.get(p.id).Stage
			if got != srk.get(p.id).Stage || got != one.String() && got != other.String() {
				t.Errorf("%v: %s at MGL, %s at SRK, want %v or %v", p, got, srk.get(p.id).Stage, one, other)
			}
		}
	})
}

// An acceptance that waited for a line until the offer had expired is no promise
// that anybody comes.
func TestAcceptanceAfterExpiryIsRejected(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 53, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		h := mgl.offer(letter("SRK", mgl.open("SRK")))
		srk.sees(h, "offered")
		srk.setOnline(false)
		srk.act(h, "accept", referral.StepInput{})
		w.pass(30 * 24 * time.Hour)
		mgl.sees(h, "expired")
		srk.setOnline(true)
		srk.sees(h, "expired")
		wait.For(t, "a word to who accepted", func() bool { return srk.told(ledger.Accept, h) })
	})
}
