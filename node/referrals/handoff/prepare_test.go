package handoff_test

import (
	"errors"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
)

// What a worker prepares leaves the balai only once it is signed, and then once.
func TestPreparedOffer(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 51, "MGL", "SRK")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK")
		o := letter("SRK", id)
		p, err := mgl.service.Prepare(t.Context(), worker, referral.NewDraft{Offer: &o, Ask: true})
		if err != nil {
			t.Fatal(err)
		}
		if p.State != referral.PreparedWaiting || mgl.theCase(id).State != domain.Open {
			t.Fatalf("%s, case %s", p.State, mgl.theCase(id).State)
		}
		if _, err := mgl.service.Prepare(t.Context(), nobody, referral.NewDraft{Offer: &o}); !errors.Is(err, domain.Forbidden) {
			t.Errorf("somebody without a role prepared an offer: %v", err)
		}
		if _, err := mgl.service.ReturnPrepared(t.Context(), worker, p.ID, p.Version, "look again"); !errors.Is(err, domain.Conflict) {
			t.Errorf("sent back to oneself: %v", err)
		}
		p, err = mgl.service.ReturnPrepared(t.Context(), head, p.ID, p.Version, "say what was tried already")
		if err != nil || p.State != referral.PreparedReturned || len(p.Talk) != 1 {
			t.Fatalf("ReturnPrepared gave %+v and the error %v, want a returned draft", p, err)
		}
		o.Given = "food and a bed"
		_, err = mgl.service.ChangePrepared(t.Context(), worker, p.ID, p.Version-1, referral.NewDraft{Offer: &o})
		if !errors.Is(err, domain.Conflict) {
			t.Errorf("a stale edit was taken: %v", err)
		}
		p, err = mgl.service.ChangePrepared(t.Context(), worker, p.ID, p.Version, referral.NewDraft{Offer: &o, Ask: true})
		if err != nil {
			t.Fatal(err)
		}
		list, err := mgl.service.Preparations(t.Context(), head)
		if err != nil || len(list) != 1 || list[0].ID != p.ID || list[0].What.Offer != nil {
			t.Fatalf("the head lists %+v (error: %v), want the one draft without its text", list, err)
		}
		p, err = mgl.service.SignPrepared(t.Context(), head, p.ID, p.Version)
		if err != nil || p.State != referral.PreparedSent || len(p.Sent) != 1 {
			t.Fatalf("SignPrepared gave %+v and the error %v, want a sent draft", p, err)
		}
		if _, err := mgl.service.SignPrepared(t.Context(), head, p.ID, p.Version); err == nil {
			t.Error("signed twice")
		}
		h := srk.sees(p.Sent[0], "offered")
		if h.Summary == nil || h.Summary.Given != "food and a bed" {
			t.Errorf("summary: %+v", h.Summary)
		}
		if list, err := mgl.service.Preparations(t.Context(), head); err != nil || len(list) != 0 {
			t.Errorf("after the signature the head lists %+v (error: %v), want no draft", list, err)
		}
	})
}

func TestPreparedAnswer(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 52, "MGL", "SRK")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		h := mgl.offer(letter("SRK", mgl.open("SRK")))
		srk.sees(h, "offered")
		in := referral.NewDraft{Handoff: h, Act: "decline", Ask: true}
		if _, err := srk.service.Prepare(t.Context(), worker, in); len(domain.FieldErrors(err)) != 1 {
			t.Errorf("a refusal without a reason: %v", err)
		}
		if _, err := srk.service.Prepare(t.Context(), worker, referral.NewDraft{Handoff: h, Act: "depart"}); !errors.Is(err, domain.Conflict) {
			t.Errorf("the other side's step: %v", err)
		}
		in.Said = referral.StepInput{Reason: "penuh", Text: "try in May"}
		p, err := srk.service.Prepare(t.Context(), worker, in)
		if err != nil {
			t.Fatal(err)
		}
		got, err := srk.service.Prepared(t.Context(), head, p.ID)
		if err != nil || got.What.Said.Text != "try in May" {
			t.Fatalf("the head reads %+v and the error %v, want the prepared answer", got, err)
		}
		if _, err := srk.service.SignPrepared(t.Context(), head, p.ID, p.Version); err != nil {
			t.Fatal(err)
		}
		mgl.sees(h, "declined")
		if _, err := srk.service.DropPrepared(t.Context(), worker, p.ID, p.Version+1); !errors.Is(err, domain.Conflict) {
			t.Errorf("dropped what was sent: %v", err)
		}
	})
}

var worker = domain.Actor{User: domain.UserID(strings.Repeat("d", 32)), Name: "Peksos", Roles: []domain.Role{domain.Worker}}
