package handoff_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

func (b *balai) blobCount() int {
	b.drawer.mu.Lock()
	defer b.drawer.mu.Unlock()
	return len(b.drawer.blobs)
}

// The head of the audit trail goes into the ledger, once in its time.
func TestAuditHeadIsAnchored(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 31, "MGL", "SRK", "GWA")
		mgl := w.balai["MGL"]
		anchored := func() (a ledger.AnchorBody) {
			w.view(func(v ledger.View) { m, _ := v.Member("MGL"); a = m.Audit })
			return a
		}
		mgl.open()
		if err := mgl.service.KeepHouse(t.Context()); err != nil {
			t.Fatal(err)
		}
		wait.For(t, "the first anchor", func() bool { return anchored().Count > 0 })
		first := anchored()
		mgl.open()
		w.pass(24 * time.Hour)
		if err := mgl.service.KeepHouse(t.Context()); err != nil {
			t.Fatal(err)
		}
		w.settled()
		if anchored() != first {
			t.Error("anchored again before its time")
		}
		w.pass(1000 * time.Hour)
		if err := mgl.service.KeepHouse(t.Context()); err != nil {
			t.Fatal(err)
		}
		wait.For(t, "the second anchor", func() bool { return anchored().Count > first.Count })
	})
}

// Packets go when they have had their time, and not before.
func TestPacketsAreDropped(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 32, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		refused := mgl.offer(letter("SRK", mgl.open("SRK")))
		taken := mgl.offer(letter("SRK", mgl.open("SRK")))
		srk.sees(refused, "offered")
		if n := mgl.blobCount(); n != 4 { // later the housekeeping of the start may have dropped one
			t.Fatalf("%d blobs, want two documents and two packets", n)
		}
		srk.act(refused, "decline", referral.StepInput{Reason: "penuh"})
		srk.sees(taken, "offered")
		srk.takes(taken)
		srk.act(taken, "receive", referral.StepInput{})
		mgl.sees(taken, "received")
		mgl.sees(refused, "declined")
		w.settled()
		for _, step := range []struct {
			wait time.Duration
			left int
		}{{0, 3}, {80 * 24 * time.Hour, 3}, {20 * 24 * time.Hour, 2}} {
			w.pass(step.wait)
			if err := mgl.service.KeepHouse(t.Context()); err != nil {
				t.Fatal(err)
			}
			if n := mgl.blobCount(); n != step.left {
				t.Errorf("after %s more %d blobs are left, want %d", step.wait, n, step.left)
			}
		}
		mgl.wantError(store{mgl.disk, &life{}}.View(func(tx domain.Tx) error {
			named, err := feature.TableHooksOf(mgl.service).Files(tx)
			if len(named) != 0 {
				t.Errorf("%d packets are still named", len(named))
			}
			return err
		}), nil)
		if srk.get(refused).Summary == nil {
			t.Fatal("what was told of the declined one is gone too early")
		}
		if err := feature.TableHooksOf(srk.service).Sweep(t.Context()); err != nil {
			t.Fatal(err)
		}
		if got := srk.get(refused); got.Summary != nil || got.Stage != "declined" {
			t.Errorf("after its time, of somebody who never came, is kept: stage %s, summary %v", got.Stage, got.Summary)
		}
	})
}

func TestThePacketOfAWithdrawnOfferStaysForAWeek(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, _, h := offeredTransfer(t)
		mgl.act(h, "withdraw", referral.StepInput{Reason: "rencana berubah"})
		mgl.sees(h, "withdrawn")
		for _, want := range []string{"sealed", "gone"} {
			mgl.pass(4 * 24 * time.Hour)
			mgl.wantError(mgl.service.KeepHouse(t.Context()), nil)
			if got := mgl.get(h).Packet; got != want {
				t.Errorf("the packet is %s, want %s", got, want)
			}
		}
	})
}

// Of an erased person no sealed copy stays, whoever it was sealed to, and what was
// written in their handoffs lies under keys that are known.
func TestSealedCopiesGoWithTheirCase(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 35, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		left, other := mgl.open("SRK"), mgl.open("SRK")
		h, stays := mgl.offer(letter("SRK", left)), mgl.offer(letter("SRK", other))
		srk.sees(h, "offered")
		srk.takes(h)
		srk.act(h, "receive", referral.StepInput{})
		mgl.sees(h, "received")
		srk.sees(stays, "offered")
		w.settled()
		before := mgl.blobCount()
		for range 2 { // a crash may have it done again
			about, err := mgl.erase(left)
			if err != nil || !slices.Equal(about, []string{string(h)}) {
				t.Fatalf("the erasure at the source names the keys %v (error: %v), want that of the handoff", about, err)
			}
		}
		if n := mgl.blobCount(); n != before-1 {
			t.Errorf("%d blobs are left of %d, want all but the packet", n, before)
		}
		if got := mgl.get(h).Packet; got != "gone" {
			t.Errorf("the packet is %s", got)
		}
		if _, _, _, err := mgl.service.OpenPacket(t.Context(), "SRK", string(h)); err == nil {
			t.Error("the sealed copy is still given out")
		}
		about, err := srk.erase(srk.get(h).Case)
		if err != nil || !slices.Equal(about, []string{string(h)}) {
			t.Errorf("the erasure at the destination names the keys %v (error: %v), want that of the handoff", about, err)
		}
	})
}

// An emergency does not wait a week for its answer, unless the letter says so.
func TestAnswersAreDueAsUrgentlyAsTheCaseIs(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 34, "MGL", "SRK")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		due := func(u domain.Urgency, said time.Duration) time.Duration {
			id := mgl.open("SRK")
			if _, err := mgl.cases.Edit(t.Context(), head, id, 1, domain.Patch{Urgency: &u}); err != nil {
				t.Fatal(err)
			}
			o := letter("SRK", id)
			o.AnswerIn = said
			h := mgl.offer(o)
			got := srk.sees(h, "offered")
			return got.Deadline.Sub(got.Created).Round(time.Hour)
		}
		for u, want := range map[domain.Urgency]time.Duration{
			domain.Within24h: 24 * time.Hour, domain.Within3d: 72 * time.Hour, domain.NotUrgent: 168 * time.Hour,
		} {
			if got := due(u, 0); got != want {
				t.Errorf("%s: answered within %s, want %s", u, got, want)
			}
		}
		w.pass(15 * 24 * time.Hour) // 17 March: Idulfitri begins, and people work again on the 25th
		for u, want := range map[domain.Urgency]time.Duration{
			domain.Within3d: 72 * time.Hour, domain.NotUrgent: 14 * 24 * time.Hour,
		} {
			if got := due(u, 0); got != want {
				t.Errorf("before a feast, %s: answered within %s, want %s", u, got, want)
			}
		}
		if got := due(domain.Within24h, 48*time.Hour); got != 48*time.Hour {
			t.Errorf("the letter says 48 h, and it is %s", got)
		}
	})
}

func TestListsArePaged(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 33, "MGL", "SRK", "GWA")
		mgl := w.balai["MGL"]
		var want []domain.HandoffID
		for range 5 {
			want = append(want, mgl.offer(letter("SRK", mgl.open("SRK"))))
		}
		w.settled()
		var got []domain.HandoffID
		for cursor := ""; ; {
			p, err := mgl.service.List(t.Context(), head, referral.HandoffQuery{Limit: 2, Cursor: cursor})
			if err != nil {
				t.Fatal(err)
			}
			for _, h := range p.Items {
				got = append(got, h.ID)
				if h.Summary == nil || h.Summary.Initials == "" || h.Summary.Reason != "" || h.Talk != nil {
					t.Errorf("a list tells whom it is about and not what was said: %+v", h.Summary)
				}
			}
			if cursor = p.Next; cursor == "" {
				break
			}
		}
		if len(got) != 5 || got[0] != want[4] || got[4] != want[0] {
			t.Errorf("pages hold %v, want the newest first of %v", got, want)
		}
		rows := 0
		for cursor := ""; ; {
			p, err := mgl.service.Outbox(t.Context(), head, handoff.Committed, cursor, 2)
			if err != nil {
				t.Fatal(err)
			}
			rows += len(p.Items)
			if cursor = p.Next; cursor == "" {
				break
			}
		}
		if rows < 5 {
			t.Errorf("%d committed rows over all pages, want at least 5", rows)
		}
		for _, f := range []referral.HandoffQuery{{Box: "up"}, {State: "sideways"}, {Cursor: "x"}, {Limit: 101}, {Limit: -1}, {Within: 366}} {
			if _, err := mgl.service.List(t.Context(), head, f); !errors.Is(err, domain.Invalid) {
				t.Errorf("%+v: %v, want Invalid", f, err)
			}
		}
		for _, bad := range [][2]string{{"lost", ""}, {"", "zz"}, {"", "12"}} {
			if _, err := mgl.service.Outbox(t.Context(), head, bad[0], bad[1], 10); !errors.Is(err, domain.Invalid) {
				t.Errorf("outbox %q: %v, want Invalid", bad, err)
			}
		}
		if _, err := mgl.service.List(t.Context(), nobody, referral.HandoffQuery{}); !errors.Is(err, domain.Forbidden) {
			t.Errorf("a list for nobody in particular: %v", err)
		}
	})
}

func TestCustodyByTheLedger(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 34, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK")
		c, err := mgl.service.Custody(t.Context(), head, id, false)
		if err != nil || c.Owner != "MGL" || c.Epoch != 0 || c.Open != "" {
			t.Errorf("custody before any offer is %+v (error: %v), want MGL in epoch 0", c, err)
		}
		h := mgl.offer(letter("SRK", id))
		mgl.sees(h, "offered")
		c, err = mgl.service.Custody(t.Context(), head, id, true)
		if err != nil || c.Owner != "MGL" || c.Epoch != 1 || c.Open != h || c.AsOf == 0 {
			t.Errorf("custody during the offer is %+v (error: %v), want MGL in epoch 1 with the offer open", c, err)
		}
		srk.sees(h, "offered")
		srk.takes(h)
		srk.act(h, "receive", referral.StepInput{})
		mgl.sees(h, "received")
		c, err = mgl.service.Custody(t.Context(), head, id, false)
		if err != nil || c.Owner != "SRK" || c.Epoch != 2 || c.Open != "" {
			t.Errorf("custody after the handover is %+v (error: %v), want SRK in epoch 2", c, err)
		}
		mgl.setOnline(false)
		if _, err := mgl.service.Custody(t.Context(), head, id, true); !errors.Is(err, domain.Unavailable) {
			t.Errorf("a strong read without a leader: %v, want Unavailable", err)
		}
		if _, err := mgl.service.Custody(t.Context(), nobody, id, false); !errors.Is(err, domain.Forbidden) {
			t.Errorf("custody for nobody in particular: %v", err)
		}
	})
}

// A case that comes back keeps its id and what was written here before.
func TestReturningCaseKeepsItsIDAndEntries(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 35, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK")
		move := func(from, to *balai, c domain.CaseID) domain.CaseID {
			o := letter(to.code, c)
			o.Basis, o.BasisWhy = domain.ByPublicTask, "the other balai is nearer to the family"
			h := from.offer(o)
			to.sees(h, "offered")
			to.takes(h)
			to.act(h, "receive", referral.StepInput{})
			to.sees(h, "received")
			from.sees(h, "received")
			w.settled()
			return to.get(h).Case
		}
		there := move(mgl, srk, id)
		srk.note(there, "served for three months")
		back := move(srk, mgl, there)
		if back != id {
			t.Errorf("the case came back as %s, left as %s", back, id)
		}
		if c := mgl.theCase(id); c.State != domain.Open || c.Epoch != 3 {
			t.Errorf("the case that came back is %s in epoch %d, want open in 3", c.State, c.Epoch)
		}
		notes, err := mgl.cases.Notes(t.Context(), head, id, "", 50)
		if err != nil || len(notes.Items) != 2 {
			t.Errorf("%d notes, want both: %v", len(notes.Items), err)
		}
	})
}

// Officers give a case to another balai when its own was silent beyond its
// lease. When that one wakes up, it is responsible no more.
func TestReassignedCaseIsArchived(t *testing.T) {
	for _, onOffer := range []bool{false, true} {
		t.Run(fmt.Sprint("on offer ", onOffer), func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				w := newWorld(t, 36, "MGL", "SRK", "GWA")
				mgl, srk := w.balai["MGL"], w.balai["SRK"]
				id := mgl.open("SRK")
				o := letter("SRK", id)
				o.AnswerIn = 60 * 24 * time.Hour
				h := mgl.offer(o)
				srk.sees(h, "offered")
				if !onOffer {
					srk.act(h, "decline", referral.StepInput{Reason: "penuh"})
					mgl.sees(h, "declined")
				}
				w.settled()
				mgl.setOnline(false)
				w.pass(20 * 24 * time.Hour)
				w.reassign(mgl.theCase(id).Handle, "GWA")
				mgl.setOnline(true)
				wait.For(t, "the case to be archived", func() bool { return mgl.theCase(id).State == domain.HandedOver })
				c, err := mgl.service.Custody(t.Context(), head, id, false)
				if err != nil || c.Owner != "GWA" || c.Epoch != 2 {
					t.Errorf("custody after the reassignment is %+v (error: %v), want GWA in epoch 2", c, err)
				}
				if stub := mgl.theCase(id); stub.To != "GWA" {
					t.Errorf("the stub points to %q", stub.To)
				}
				if got := mgl.get(h); onOffer && got.Stage != "lapsed" {
					t.Errorf("the transfer under way is %s, want lapsed", got.Stage)
				}
			})
		})
	}
}

// The balai that received a case is gone for ever. Officers give it back to the
// sender, who goes on from what it had; a signature alone does nothing.
func TestReassignedBackToTheSender(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 37, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK")
		h := mgl.offer(letter("SRK", id))
		srk.sees(h, "offered")
		srk.takes(h)
		srk.act(h, "receive", referral.StepInput{})
		mgl.sees(h, "received")
		w.settled()
		srk.setOnline(false)
		w.pass(20 * 24 * time.Hour)
		w.approve(mgl.theCase(id).Handle, "MGL")
		w.settled()
		if c := mgl.theCase(id); c.State != domain.HandedOver || c.To != "SRK" {
			t.Errorf("after one signature the case is %s, to %q", c.State, c.To)
		}
		w.reassign(mgl.theCase(id).Handle, "MGL")
		wait.For(t, "the case to be open again", func() bool { return mgl.theCase(id).State == domain.Open })
		mgl.note(id, "kembali ditangani di sini")
		if c := mgl.theCase(id); c.Epoch != 3 || c.To != "" || !c.Ended.IsZero() {
			t.Errorf("the case came back as %+v", c)
		}
		srk.setOnline(true)
		wait.For(t, "the case to be archived there", func() bool {
			for _, c := range srk.own() {
				if c.State != domain.HandedOver || c.To != "MGL" {
					return false
				}
			}
			return true
		})
	})
}

func TestConfigSaysAllThatIsMissing(t *testing.T) {
	err := handoff.Config{Timing: handoff.Timing{Poll: -1}}.Check()
	for _, want := range []string{"Federation", "Ledger", "Cases", "TrailHead", "Files", "Peers", "Sign", "Poll"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s is not named in: %v", want, err)
		}
	}
	if _, err := handoff.Open(handoff.Config{}); err == nil {
		t.Error("Open accepted an empty Config")
	}
}

func (b *balai) erase(id domain.CaseID) (keys []string, err error) {
	return feature.TableHooksOf(b.service).Erase(context.Background(), store{b.disk, &life{}}, []domain.CaseID{id}, nil)
}
