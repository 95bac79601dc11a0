package handoff_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/tests/nodetest/wait"
)

func (b *balai) newCourier(s domain.Store) *peerqueue.Courier {
	cfg := peerqueue.Config{
		Self:    b.code,
		Store:   s,
		Members: func() []domain.BalaiCode { return slices.Collect(maps.Keys(b.balai)) },
		NewID:   newID,
		Clock:   b.now,
		Incarnations: func() map[domain.BalaiCode]string {
			return map[domain.BalaiCode]string{"MGL": "1", "SRK": "1", "GWA": "1"}
		},
		Send:     b.carry,
		Releases: b.supportOf,
	}
	if b.hasLiveCouriers {
		b.makeLive(&cfg)
	}
	post, err := peerqueue.New(cfg)
	b.wantError(err, nil)
	return post
}

func (w *world) wantError(err, want error) {
	w.t.Helper()
	if !errors.Is(err, want) {
		w.t.Fatalf("got %v, want %v", err, want)
	}
}

// sendNote writes a note and lets the courier try once.
func (b *balai) sendNote(id domain.HandoffID, n referral.NewHandoffNote) error {
	_, err := b.service.AddNote(b.t.Context(), head, id, n)
	return errors.Join(err, b.post.Deliver(b.t.Context()))
}

func (b *balai) hearNote(from domain.BalaiCode, id domain.HandoffID, fields string) error {
	text := fmt.Appendf(nil, `{"courier":%q,"kind":"handoff note","body":{"handoff":%q,%s}}`, newID(), id, fields)
	return b.post.Hear(b.t.Context(), from, text)
}

func (b *balai) wantListed(state string, n int) {
	b.t.Helper()
	page, err := b.service.List(b.t.Context(), head, referral.HandoffQuery{State: state})
	if err != nil || len(page.Items) != n {
		b.t.Errorf("%s lists %d as %s, want %d: %v", b.code, len(page.Items), state, n, err)
	}
}

func offeredTransfer(t *testing.T) (mgl, srk *balai, h domain.HandoffID) {
	w := newWorld(t, 71, "MGL", "SRK", "GWA")
	mgl, srk = w.balai["MGL"], w.balai["SRK"]
	h = mgl.offer(letter("SRK", mgl.open("SRK")))
	srk.sees(h, "offered")
	mgl.sees(h, "offered")
	return mgl, srk, h
}

var (
	planNote       = referral.NewHandoffNote{Kind: referral.NotePlanned, When: start.AddDate(0, 0, 2), Escort: "Bu Sri"}
	arrivalNote    = referral.NewHandoffNote{Kind: referral.NoteArrived, Text: "lelah"}
	differsNote    = referral.NewHandoffNote{Kind: referral.NoteDiffers, Text: "BAST menyebut dua tas"}
	reconciledNote = referral.NewHandoffNote{Kind: referral.NoteReconciled, Text: "dua tas"}
)

func TestNotesOfAJourneyMoveNeitherStageNorCustody(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		mgl.wantError(mgl.sendNote(h, planNote), domain.Conflict)
		srk.takes(h)
		mgl.sees(h, "accepted")
		srk.wantError(srk.sendNote(h, planNote), domain.Conflict)
		mgl.wantError(mgl.sendNote(h, arrivalNote), domain.Conflict)
		_, err := mgl.service.AddNote(t.Context(), nobody, h, planNote)
		mgl.wantError(err, domain.Forbidden)
		for _, days := range []int{-1, 60} {
			plan, arrival := planNote, arrivalNote
			plan.When, arrival.When = start.AddDate(0, 0, days), start.AddDate(0, 0, days)
			mgl.wantError(mgl.sendNote(h, plan), domain.Invalid)
			srk.wantError(srk.sendNote(h, arrival), domain.Invalid)
		}
		mgl.wantError(mgl.sendNote(h, planNote), nil)
		srk.wantListed("planned", 1)
		srk.wantError(srk.sendNote(h, arrivalNote), nil)
		for _, b := range []*balai{mgl, srk} {
			b.wantListed("planned", 0)
			b.wantListed("arrived", 1)
			if got := b.get(h); got.Stage != "accepted" || len(got.Notes) != 2 || !got.Planned.Equal(planNote.When) {
				t.Errorf("%s has %+v", b.code, got)
			}
		}
		mgl.settled()
	})
}

func TestEachHeadReconcilesForTheirOwnBalai(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		srk.wantError(srk.sendNote(h, reconciledNote), domain.Conflict)
		mgl.wantError(mgl.sendNote(h, differsNote), nil)
		srk.wantListed("unreconciled", 1)
		srk.wantError(srk.sendNote(h, reconciledNote), nil)
		srk.wantListed("unreconciled", 0)
		mgl.wantListed("unreconciled", 1)
		mgl.wantError(mgl.sendNote(h, reconciledNote), nil)
		mgl.wantListed("unreconciled", 0)
		if notes := mgl.get(h).Notes; len(notes) != 3 || notes[0].Delivery != "delivered" {
			t.Errorf("the notes are %+v", notes)
		}
	})
}

func TestOnlyTheOtherEndWritesNotes(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		_, srk, h := offeredTransfer(t)
		const differs = `"kind":"differs","text":"x","at":"2026-03-02T01:00:00Z"`
		srk.wantError(srk.hearNote("GWA", h, differs), domain.NotFound)
		srk.wantError(srk.hearNote("MGL", h, `"kind":"arrived","text":"x","when":"2026-03-02T01:00:00Z"`), domain.NotFound)
		srk.wantError(srk.hearNote("MGL", h, `"kind":"differs","text":"`+strings.Repeat("x", 5000)+`"`), domain.NotFound)
		for range 20 {
			srk.wantError(srk.hearNote("MGL", h, differs), nil)
		}
		srk.wantError(srk.hearNote("MGL", h, differs), domain.NotFound)
		unknown := domain.HandoffID(newID())
		srk.wantError(srk.hearNote("MGL", unknown, differs), domain.TooMany) // not yet
	})
}

func TestTheSenderLearnsThatANodeKnowsNoNotes(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		srk.post = srk.newCourier(store{srk.disk, &life{}})
		mgl.wantError(mgl.sendNote(h, differsNote), nil)
		if n := mgl.get(h).Notes[0]; n.Delivery != "unsupported" || !n.Undelivered() {
			t.Errorf("the note is %q", n.Delivery)
		}
	})
}

func TestNotesGoWithTheCorrespondence(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		srk.act(h, "decline", referral.StepInput{Reason: "penuh"})
		srk.sees(h, "declined")
		id := mgl.sees(h, "declined").Case
		mgl.wantError(mgl.sendNote(h, differsNote), nil)
		srk.pass(100 * 24 * time.Hour)
		srk.wantError(feature.TableHooksOf(srk.service).Sweep(t.Context()), nil)
		_, err := mgl.erase(id)
		mgl.wantError(errors.Join(err, mgl.shredded(t.Context(), string(id), string(h))), nil)
		for b, other := range map[*balai]*balai{mgl: srk, srk: mgl} {
			b.wantError(b.hearNote(other.code, h, `"kind":"differs","text":"dua tas"`), domain.NotFound)
			for key, row := range b.disk.now() {
				if strings.Contains(string(row), "dua tas") || strings.Contains(string(row), "unreconciled") {
					t.Errorf("%s keeps a note in %v", b.code, key)
				}
			}
		}
	})
}

// A note that passes its check can be stored, so none is tried again for ever.
func FuzzHandoffNote(f *testing.F) {
	f.Add(`{"kind":"planned","when":"2026-03-04T08:00:00+07:00","escort":"Bu Sri"}`)
	f.Add(`{"kind":"arrived","when":"9999-12-31T23:00:00-07:00","text":"baik"}`)
	f.Fuzz(func(t *testing.T, text string) {
		var n referral.NewHandoffNote
		if json.Unmarshal([]byte(text), &n) != nil || len(n.Check()) > 0 {
			return
		}
		n.When = n.When.UTC()
		if stored, err := json.Marshal(n); err != nil || len(stored) > peerqueue.MaxBody {
			t.Errorf("%d bytes, %v", len(stored), err)
		}
	})
}
