package integration_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func waitForCause(r noticeRound, b *nodetest.Balai, id domain.HandoffID, want referral.Cause) {
	r.t.Helper()
	r.WaitFor(b.Code+" to give the cause "+string(want), func() bool {
		page, err := b.As("admin").ListOpenHandoffs(r.t.Context(), client.ListOpenHandoffsQuery{})
		r.ok(err)
		return slices.ContainsFunc(page.Items, func(h client.OpenHandoff) bool { return h.ID == string(id) && h.Cause == string(want) })
	})
}

func TestAWaitingTransferSaysWhy(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		const phone = "0380 000111"
		r, ctx := noticeRound{nodetest.Start(t, nil), t}, t.Context()
		tmg, kpg := r.Of("TMG"), r.Of("KPG")
		profile := map[string]any{"code": "KPG", "name": "Sentra Cendana", "phone": phone}
		kpg.Must("head", http.MethodPut, "/directory/own", nodetest.At{Body: profile}, nil)
		r.WaitForName("KPG", "Sentra Cendana")
		kpg.Stop()
		stopped := time.Now()

		t.Log("an emergency is warned before it is sent")
		urgent := tmg.Open("Paimin Contoh", map[string]any{"urgency": "24h"})
		r.WaitFor("the advice to know", func() bool {
			advice, err := tmg.As("head").Advice(ctx, string(urgent.ID))
			r.ok(err)
			return slices.ContainsFunc(advice.Choices, func(c client.Choice) bool { return c.Code == "KPG" && c.Outage.Phone == phone })
		})
		var prepared struct{ ID string }
		tmg.Must("worker", http.MethodPost, "/prepared", map[string]any{"ask": true, "offer": map[string]any{
			"kind": "transfer", "cases": []domain.CaseID{urgent.ID}, "to": "KPG",
			"reason": "uji", "wanted": "asrama", "basis": "vital interest", "basisWhy": "darurat",
		}}, &prepared)
		const cause = "Server Sentra Cendana mati atau tidak tersambung sejak hari ini 09.0"
		page := r.pagesOf(tmg, "head")
		collective := "/rujukan/kolektif?kasus=" + string(urgent.ID)
		for _, form := range []string{"/kasus/" + string(urgent.ID) + "/rujuk", "/rujukan/disiapkan/" + prepared.ID, collective} {
			page(form, nil, cause, "telepon dahulu", phone)
		}

		page("/kasus/"+string(urgent.ID)+"/rujuk", nil, "Rujukan ke 1 balai belum bisa sampai") // again, above the button

		t.Log("staff and the admin see the cause")
		h := tmg.Offer(urgent.ID, "KPG", nil)
		tmg.WaitStage(h.ID, "offered")
		page("/rujukan/"+string(h.ID), nil, "Belum sampai", cause, `href="tel:`, phone)
		if o := tmg.Handoff(h.ID).Outage; o.Cause != referral.CausePeerOff || o.Since.Sub(stopped).Abs() > time.Minute {
			t.Errorf("off since %s, but %+v", stopped, o)
		}
		r.pagesOf(tmg, "admin")("/direktori/keluar", nil, "Ke Sentra Cendana", "0 menit", cause, phone)
		r.pagesOf(tmg, "admin")("/pantau", nil, "/antrean/rujukan")
		var list json.RawMessage
		tmg.Must("admin", http.MethodGet, "/open-handoffs", nil, &list)
		for _, personal := range []string{"Paimin", tmg.Handoff(h.ID).Summary.Initials, urgent.Number, string(urgent.ID), "24h"} {
			if strings.Contains(string(list), personal) {
				t.Errorf("the admin reads %q in %s", personal, list)
			}
		}
		if _, err := tmg.As("desk").ListOpenHandoffs(ctx, client.ListOpenHandoffsQuery{}); !client.IsStatus(err, http.StatusForbidden) {
			t.Errorf("the front desk: %v", err)
		}

		t.Log("the cause follows the handoff")
		kpg.Start()
		waitForCause(r, tmg, h.ID, referral.CauseUnread)
		waitForCause(r, kpg, h.ID, referral.CauseOurTurn)
		r.ok(errOf(kpg.As("head").ReadHandoff(ctx, string(h.ID))))
		waitForCause(r, tmg, h.ID, referral.CauseTheirTurn)
		r.Silence("TMG")
		waitForCause(r, tmg, h.ID, referral.CauseOffline)
		r.Heal("TMG")
		kpg.Act(h.ID, "decline", map[string]any{"reason": "penuh"})
		tmg.WaitStage(h.ID, "declined")
		r.pagesOf(tmg, "admin")("/antrean/rujukan", nil, "Tidak ada rujukan balai ini")
		r.Check()
	})
}

func TestATransferWaitsForTheVoters(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		r := noticeRound{nodetest.StartWithSeats(t, 1, nil), t}
		kpg := r.Of("KPG")
		r.Of("TMG").Stop()
		for _, name := range []string{"Paimin", "Sumirah"} {
			waitForCause(r, kpg, kpg.Offer(kpg.Open(name, nil).ID, "PLU", nil).ID, referral.CauseNoQuorum)
		}
		first, err := kpg.As("admin").ListOpenHandoffs(t.Context(), client.ListOpenHandoffsQuery{Limit: new(1)})
		r.ok(err)
		rest, err := kpg.As("admin").ListOpenHandoffs(t.Context(), client.ListOpenHandoffsQuery{Cursor: first.Next})
		if err != nil || len(rest.Items) != 1 || rest.Items[0].Age >= first.Items[0].Age {
			t.Errorf("pages %+v and %+v: %v", first, rest, err)
		}
		r.Of("TMG").Start()
		kpg.WaitStage(domain.HandoffID(rest.Items[0].ID), "offered")
		r.Check()
	})
}

// A node goes back to a state in which a case is on offer that it has handed over since. It knows that it was
// restored, but cannot tell a reverted disk from an ordinary start.
func TestAnOlderStateIsMarkedAsBeingChecked(t *testing.T) {
	long.Test(t)
	t.Parallel()
	virtual.Each(t, []string{"restored", "reverted"}, func(t *testing.T, how string) {
		r, ctx := noticeRound{nodetest.Start(t, nil), t}, t.Context()
		tmg, kpg := r.Of("TMG"), r.Of("KPG")
		id := kpg.Open("Paimin", nil).ID
		h := kpg.Offer(id, "TMG", nil)
		kpg.WaitStage(h.ID, "offered")
		backup := kpg.Backup()
		kpg.Stop()
		image := kpg.Image()
		kpg.Start()
		tmg.WaitStage(h.ID, "offered")
		tmg.Act(h.ID, "accept", nil)
		tmg.WaitPacket(h.ID)
		tmg.Act(h.ID, "receive", nil)
		kpg.WaitStage(h.ID, "received")
		kpg.Stop()
		if how == "restored" {
			kpg.Restore(backup)
		} else {
			kpg.PutBack(image)
		}
		r.Cut("KPG")
		kpg.Start()

		marks := func() []bool {
			one, err := kpg.Case(id)
			handoff := kpg.Handoff(h.ID)
			if err == nil && (one.Case.State == domain.OnOffer && !one.Checking || handoff.Stage == "offered" && !handoff.Checking) {
				t.Fatalf("an old state without the mark: %v, %s", one.Case.State, handoff.Stage)
			}
			custody, _ := kpg.As("head").Custody(ctx, string(id), client.CustodyQuery{})
			list, _ := kpg.As("head").ListCases(ctx, client.ListCasesQuery{})
			return []bool{one.Checking, handoff.Checking, custody.Checking, len(list.Items) == 1 && list.Items[0].Checking}
		}
		r.WaitFor("case, handoff, custody and list to be marked", func() bool { return !slices.Contains(marks(), false) })
		page := r.pagesOf(kpg, "head")
		page("/kasus/"+string(id), nil, "Masih diperiksa")
		page("/rujukan/"+string(h.ID), nil, "Masih diperiksa")
		r.Heal("KPG")
		if how == "reverted" {
			kpg.WaitReopened()
			if slices.Contains(marks(), false) {
				t.Error("it knows that it was reverted, and takes a mark away")
			}
			kpg.Stop()
			kpg.Rejoin()
			kpg.Start()
		}
		r.WaitFor("the marks to go", func() bool {
			r.Revive()
			return !slices.Contains(marks(), true) && kpg.Handoff(h.ID).Stage == "received"
		})
		r.Check()
	})
}
