package integration_test

import (
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"serasi/node/cases/privacy"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

var courtHold = privacy.NewHold{Needed: "Pengadilan Negeri Zqsidang", Paper: "12/Pid/2026"}

func holdPath(id domain.CaseID) string { return "/cases/" + string(id) + "/hold" }

// holdAt is zero if no hold stands.
func holdAt(b *nodetest.Balai, id domain.CaseID) (h privacy.Hold) {
	_ = b.Do("head", http.MethodGet, holdPath(id), nil, &h) // not found, if there is none
	return h
}

// sendFile makes a transfer up to the acceptance, and returns it with the case at the destination.
func (r noticeRound) sendFile(from, to *nodetest.Balai, id domain.CaseID) (domain.HandoffID, domain.CaseID) {
	h := from.Offer(id, to.Code, nil)
	to.WaitStage(h.ID, "offered")
	to.Act(h.ID, "accept", map[string]any{"worker": to.Worker()})
	to.WaitPacket(h.ID)
	from.WaitStage(h.ID, "accepted")
	return h.ID, to.Handoff(h.ID).Case
}

func (r noticeRound) transferCase(from, to *nodetest.Balai, id domain.CaseID) domain.CaseID {
	h, there := r.sendFile(from, to, id)
	to.Act(h, "receive", nil)
	to.WaitStage(h, "received")
	from.WaitStage(h, "received")
	return there
}

func (r noticeRound) awaitOneTask(b *nodetest.Balai, login, kind string) {
	r.WaitFor(fmt.Sprintf("the task %q of the %s at %s", kind, login, b.Code), func() bool {
		list, err := b.As(login).ListErrands(r.t.Context(), client.ListErrandsQuery{Kind: kind})
		return err == nil && len(list.Items) == 1
	})
}

func (r noticeRound) wantErasureHeld(b *nodetest.Balai, id domain.CaseID) {
	r.t.Helper()
	_, err := b.As("head").AskErasure(r.t.Context(), string(id), forRetention)
	if !strings.Contains(fmt.Sprint(err), "is still needed") {
		r.t.Errorf("the erasure at %s is not refused for the hold: %v", b.Code, err)
	}
}

func TestAHoldOnErasureTravelsWithTheCase(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		r := noticeRound{nodetest.Start(t, nil), t}
		tmg, kpg, plu := r.Of("TMG"), r.Of("KPG"), r.Of("PLU")
		first := tmg.Open("Sukarti Wening", nil).ID
		tmg.Must("head", http.MethodPut, holdPath(first), courtHold, nil)
		second := r.transferCase(tmg, kpg, first)
		third := r.transferCase(kpg, plu, second)
		if h := holdAt(plu, third); h.NewHold != courtHold || h.From != "TMG" {
			t.Fatalf("the third balai has the hold %+v", h)
		}
		r.wantErasureHeld(kpg, second)

		tmg.Must("head", http.MethodDelete, holdPath(first), nil, nil)
		for b, id := range map[*nodetest.Balai]domain.CaseID{kpg: second, plu: third} {
			r.awaitOneTask(b, "head", "notice hold ended")
			r.awaitOneTask(b, "dpo", "notice hold ended")
			r.pagesOf(b, "head")("/kasus/"+string(id)+"/privasi", nil, courtHold.Paper, "Dicatat oleh", "sudah mencabutnya")
		}
		r.wantErasureHeld(kpg, second) // another balai's word allows no erasure
		kpg.Must("head", http.MethodDelete, holdPath(second), nil, nil)
		r.WaitFor("the erasure to be free", func() bool {
			return errOf(kpg.As("head").AskErasure(t.Context(), string(second), forRetention)) == nil
		})

		later := privacy.NewHold{Needed: "Kejaksaan Negeri Zqjaksa", Paper: "40/Kej/2026"}
		tmg.Must("head", http.MethodPut, holdPath(first), later, nil)
		r.WaitFor("the later hold at the responsible balai", func() bool { return holdAt(plu, third).NewHold == later })
		if h := holdAt(kpg, second); !h.Since.IsZero() {
			t.Errorf("a balai that no longer has the case got the later hold: %+v", h)
		}
		r.hasTasks(tmg, "head", "notice hold untold", 0)
		r.Check()
	})
}

func TestTheReasonOfAHoldNeedsTheSameGrantAtTheDestination(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		r := noticeRound{nodetest.Start(t, nil), t}
		tmg, kpg := r.Of("TMG"), r.Of("KPG")
		let(tmg, domain.SecretHIV)
		let(kpg, domain.SecretHIV)
		here := tmg.Open("Wagiyem Sore", map[string]any{"secrecy": []string{"HIV"}}).ID
		_, there := r.sendFile(tmg, kpg, here)
		tmg.Must("head", http.MethodPut, holdPath(here), courtHold, nil)
		r.WaitFor("a hold that was recorded during the transfer", func() bool { return holdAt(kpg, there).NewHold == courtHold })
		h, err := kpg.SignIn("dpo").GetHold(t.Context(), string(there))
		r.ok(err)
		if h.Since.IsZero() || h.Needed+h.Paper != "" {
			t.Errorf("without the grant, the hold reads %+v", h)
		}
		r.Check()
	})
}

func TestTheHeadPhonesADestinationThatDropsHolds(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		hideFlag := func(cfg *datadir.Config) { cfg.Tuning.HidesHoldFlag = filepath.Base(cfg.Dir) == "KPG" }
		r := noticeRound{nodetest.Start(t, hideFlag), t}
		tmg, kpg := r.Of("TMG"), r.Of("KPG")
		id := tmg.Open("Ngatinem", nil).ID
		tmg.Must("head", http.MethodPut, holdPath(id), courtHold, nil)
		r.transferCase(tmg, kpg, id)
		r.awaitOneTask(tmg, "head", "notice hold untold")
		if page := pageOf(t, tmg, "head", "/"); !strings.Contains(page, "Berkas tidak boleh dihapus") || strings.Contains(page, "Zqsidang") {
			t.Errorf("the head's tasks lack the call, or give the reason: %s", page)
		}
		tmg.Must("head", http.MethodDelete, holdPath(id), nil, nil)
		r.awaitOneTask(tmg, "head", "notice hold end untold")
		r.hasTasks(tmg, "head", "notice hold untold", 1)
		r.Check()
	})
}
