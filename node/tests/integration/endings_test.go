package integration_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func wantConflict(t *testing.T, what string, err error, words string) {
	t.Helper()
	if !client.IsStatus(err, http.StatusConflict) || !strings.Contains(err.Error(), words) {
		t.Errorf("%s: got %v, want a conflict that says %q", what, err, words)
	}
}

func currentCase(t *testing.T, b *nodetest.Balai, id domain.CaseID) domain.Case {
	t.Helper()
	over, err := b.Case(id)
	if err != nil {
		t.Fatal(err)
	}
	return over.Case
}

func TestTheOfficersEndAReferralOfARevokedSender(t *testing.T) {
	virtual.Test(t, testTheOfficersEndAReferralOfARevokedSender)
}

func testTheOfficersEndAReferralOfARevokedSender(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nil, "TMG", "KPG")
	tmg, kpg := c.Of("TMG"), c.Of("KPG")
	var sent referral.Handoff
	terms := map[string]any{"to": "TMG", "reason": "uji", "wanted": "fisioterapi", "basis": "vital interest", "basisWhy": "darurat"}
	kpg.Must("head", http.MethodPost, "/cases/"+string(kpg.Open("Paimin", nil).ID)+"/referrals", terms, &sent)
	id := sent.ID
	tmg.WaitStage(id, "offered")
	tmg.Act(id, "accept", nil)
	tmg.WaitStage(id, "accepted")
	tmg.Act(id, "report", map[string]any{"reason": "selesai", "text": "Layanan selesai."})
	tmg.WaitStage(id, "reported")
	c.Decide(tmg, "revoke", "KPG")
	kpg.Stop()

	estate := func() (e membership.Estate) {
		tmg.Must("admin", http.MethodGet, "/members/KPG/estate", nil, &e)
		return e
	}
	release := membership.Matter{Act: "reassign", Terms: &membership.MotionTerms{Handoff: string(id), To: "KPG"}}
	wantConflict(t, "under version 5", tmg.Do("admin", http.MethodPost, "/motions", release, nil), "serasi switch 6")
	if e := estate(); e.NeedVersion6 != 1 || len(e.Referrals) != 0 {
		t.Errorf("under version 5 the estate is %+v", e)
	}
	c.DecideMatter(tmg, switchTo(6))
	if e := estate(); e.NeedVersion6 != 0 || len(e.Referrals) != 1 {
		t.Errorf("under version 6 the estate is %+v", e)
	}
	c.DecideMatter(tmg, release)
	tmg.WaitStage(id, "closed")
	c.Check()
}

func TestABalaiLeavesWithClosedCases(t *testing.T) { virtual.Test(t, testABalaiLeavesWithClosedCases) }

func testABalaiLeavesWithClosedCases(t *testing.T) {
	r := startWithReceivedCase(t, nil)
	tmg, kpg := r.tmg, r.kpg
	_, erasedBefore := given(r.Cluster, tmg, kpg, tmg.Open("Yatmi", nil).ID)
	kpg.Assign(erasedBefore)
	eraseCase(t, kpg, currentCase(t, kpg, erasedBefore))
	own := kpg.Open("Sarno", nil).ID
	kpg.Assign(own)
	kpg.Close(currentCase(t, kpg, own))
	leave := func() error {
		_, err := kpg.SignIn("admin").LeaveFederation(t.Context(), client.LeaveFederationInput{Code: "KPG"})
		return err
	}
	waitForReasons := func(want ...string) {
		t.Helper()
		r.WaitFor("the reasons to stay to be ["+strings.Join(want, " ")+"]", func() bool {
			var m membership.Membership
			kpg.Must("admin", http.MethodGet, "/membership", nil, &m)
			return slices.Equal(m.Stays, want)
		})
	}

	waitForReasons("cases", "files")
	wantConflict(t, "with an open case", leave(), "cases")
	kpg.Close(currentCase(t, kpg, r.there))
	waitForReasons("version")
	wantConflict(t, "under version 5", leave(), "serasi switch 6")
	r.DecideMatter(tmg, switchTo(6))
	waitForReasons()
	if err := leave(); err != nil {
		t.Fatal(err)
	}
	r.WaitFor("TMG to know", func() bool { return tmg.Member("KPG").Standing == "left" })

	wantArchived(t, kpg, r.there)
	r.Cut("KPG") // nobody can tell it again
	kpg.Stop()
	kpg.Start()
	wantArchived(t, kpg, r.there)
	if !canEdit(kpg, own) {
		t.Error("a case that never travelled cannot be corrected")
	}
	eraseClosedCase(t, kpg, r.there)
	if _, err := kpg.Case(r.there); !client.IsStatus(err, http.StatusNotFound) {
		t.Errorf("the erased case is read: %v", err)
	}
}

// wantArchived tries the ways to change a case that was closed by a death.
func wantArchived(t *testing.T, b *nodetest.Balai, id domain.CaseID) {
	t.Helper()
	before := currentCase(t, b, id)
	at := func(body map[string]any) nodetest.At { return nodetest.At{Version: before.Version, Body: body} }
	for _, way := range []struct {
		login, method, path string
		body                any
	}{
		{"worker", http.MethodPatch, "", at(map[string]any{"need": "diubah"})},
		{"worker", http.MethodPost, "/reopen", at(map[string]any{})},
		{"worker", http.MethodPost, "/closure/take-back", at(map[string]any{"why": "keliru"})},
		{"worker", http.MethodPost, "/death/take-back", map[string]any{"why": "keliru"}},
		{"worker", http.MethodPost, "/notes", map[string]any{"kind": "progress", "text": "susulan", "addendum": true}},
	} {
		err := b.Do(way.login, way.method, "/cases/"+string(id)+way.path, way.body, nil)
		if err == nil || !strings.Contains(err.Error(), "has left the federation") {
			t.Errorf("%s %s: %v", way.method, way.path, err)
		}
	}
	if after := currentCase(t, b, id); after.Revision != before.Revision || after.State != domain.Closed {
		t.Errorf("the case went from revision %d to %d, and is %s", before.Revision, after.Revision, after.State)
	}
}

// The survivor of a recovery lacks a transfer between two other balai. Its destination is suspended when the sender returns.
func TestALostTransferOutlastsASuspension(t *testing.T) {
	virtual.Test(t, testALostTransferOutlastsASuspension)
}

func testALostTransferOutlastsASuspension(t *testing.T) {
	c := nodetest.Start(t, nil)
	tmg, kpg, plu := c.Of("TMG"), c.Of("KPG"), c.Of("PLU")
	tmg.Stop()
	transfer, _ := given(c, kpg, plu, kpg.Open("Paimin", nil).ID)
	kpg.Stop()
	plu.Stop()
	tmg.Recover()
	tmg.Start()
	c.WaitFor("TMG to lead", func() bool { s, err := tmg.Status(); return err == nil && s.Ready && s.Raft.Role == "leader" })
	c.Decide(tmg, "suspend", "PLU")
	comeBack := func(b *nodetest.Balai) {
		b.Start()
		virtual.Sleep(3 * time.Minute) // it hears of the recovery
		b.Stop()
		b.Rejoin()
		b.Start()
	}
	comeBack(kpg)
	virtual.Sleep(time.Minute)

	for _, b := range c.Balai {
		b.SetClock(73 * time.Hour)
	}
	tmg.RenewTokens()
	tmg.ConfirmTime()
	c.WaitFor("the ledger to have the transfer again", func() bool {
		isHandover := func(e membership.Event) bool { return e.Subject == string(transfer) && e.Stage == "received" }
		return slices.ContainsFunc(tmg.Events(), isHandover)
	})
	comeBack(plu)
	kpg.RenewTokens()
	plu.RenewTokens()
	kpg.WaitLevel()
	plu.WaitLevel()
	c.Check()
}
