package integration_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"serasi/node/cases/privacy"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/referrals/partnerintake"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// guideOfPartnerRights is the last part of permissions.md.
func guideOfPartnerRights() string {
	meanings := map[partnerintake.Right]string{
		partnerintake.MayDraft:   "write a referral, follow it, write to the balai about it",
		partnerintake.MaySeeAll:  "see the referrals of colleagues",
		partnerintake.MayCheck:   "check a draft, or send it back",
		partnerintake.MayInitial: "initial a draft before it is signed",
		partnerintake.MaySign:    "sign and send, withdraw, see confidential referrals",
		partnerintake.MayVisit:   "record an aftercare visit",
		partnerintake.MayReply:   "read and answer what the balai referred to the partner",
		partnerintake.MayCount:   "enter the free places, at an LKS",
	}
	text := "\n## Partners\n\n[Partners](../../../node/web/handbook/en/kiriman-mitra.md) sign in at the public port only. " +
		"They have none of the permissions above, and cannot use the staff's REST API. " +
		"[Their programs](../integration/partner-apis.md) have scopes. " +
		"Their table is `node/referrals/partnerintake/rights.go`.\nEach permission applies only within their own organisation.\n\n" +
		"| permission | " + strings.Join(domain.StringsOf(partnerintake.Roles...), " | ") + " |\n|---|" + strings.Repeat("---|", len(partnerintake.Roles))
	for _, right := range partnerintake.Rights {
		text += fmt.Sprintf("\n| **%s**: %s |", right, meanings[right])
		for _, role := range partnerintake.Roles {
			text += map[bool]string{true: " yes |", false: " – |"}[role.May(right)]
		}
	}
	return text + "\n"
}

// An LKS shows at other balai without its contact person, its number travels with the case, and
// an erasure takes its referral along.
func TestAnLKSAcrossTwoBalai(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAnLKSAcrossTwoBalai)
}

func testAnLKSAcrossTwoBalai(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	srk.Must("head", http.MethodPost, "/partners", client.PartnerBody{Name: "LKS Kasih", Kind: "lks", Contact: "Bu Endah"}, nil)
	srk.Must("head", http.MethodPut, "/partners/M00001/places", client.FreePlaces{Total: 90, Free: 77}, nil)
	scan, err := srk.As("head").AddPartnerScan(t.Context(), "M00001", client.AddPartnerScanInput{Title: "1/2026"},
		client.File{Name: "a.pdf", Content: strings.NewReader("%PDF-1.4")})
	if err != nil {
		t.Fatal(err)
	}
	var sent client.InboundReferral
	paper := client.PaperReferral{Partner: "M00001", Number: "88/KASIH", Name: rare, Need: "tongkat"}
	srk.Must("desk", http.MethodPost, "/inbound", paper, &sent)
	srk.Must("worker", http.MethodPost, "/inbound/"+sent.ID+"/decision", client.ReferralDecision{Accept: true, Agrees: "person"}, &sent)
	_, there := given(c, srk, mgl, domain.CaseID(sent.Case))
	var found domain.Page[domain.Card]
	if mgl.Must("head", http.MethodGet, "/cases?q=88/KASIH", nil, &found); len(found.Items) != 1 {
		t.Errorf("the partner's number finds %d cases after the handover", len(found.Items))
	}
	if srk.Must("worker", http.MethodGet, "/inbound/"+sent.ID, nil, &sent); sent.Progress.Referred == "" || sent.Owed != "news" {
		t.Errorf("after the handover: %+v", sent)
	}
	var arrived struct{ Case domain.Case }
	mgl.Must("head", http.MethodGet, "/cases/"+string(there), nil, &arrived)
	lead := nodetest.At{Version: arrived.Case.Version, Body: map[string]any{"lead": mgl.Worker()}}
	mgl.Must("head", http.MethodPost, "/cases/"+string(there)+"/assign", lead, nil)
	var consents domain.Page[domain.Consent]
	mgl.Must("head", http.MethodGet, "/cases/"+string(there)+"/consents", nil, &consents)
	news, _ := domain.First(consents.Items, func(c domain.Consent) bool { return c.Partner != "" })
	if _, err := mgl.As("worker").WithdrawConsent(t.Context(), string(there), string(news.ID)); err != nil {
		t.Fatal(err)
	}
	wait.For(t, "the first balai to hear of the withdrawal, and to give no more news", func() bool {
		now, err := srk.As("worker").GetInbound(t.Context(), sent.ID)
		return err == nil && now.Owed == ""
	})
	var directory json.RawMessage
	wait.For(t, "the free places at the other balai", func() bool {
		srk.Must("head", http.MethodGet, "/directory", nil, nil)
		mgl.Must("worker", http.MethodGet, "/directory", nil, &directory)
		return strings.Contains(string(directory), `"free":77`)
	})
	if strings.Contains(string(directory), "Endah") {
		t.Error("another balai knows the contact person")
	}

	var e privacy.Erasure
	srk.Must("head", http.MethodPost, "/cases/"+sent.Case+"/erasure", map[string]string{"reason": "masa simpan habis", "letter": "7"}, &e)
	w := &bench{t: t, b: srk}
	w.once(w.enter("dpo", domain.DPO, access.SameBalai), "tegaskan", http.MethodPost, "/erasures/"+e.ID+"/confirm", "")
	wait.For(t, "the status to say that the index is whole, without the erased case", func() bool { s, err := srk.Status(); return err == nil && s.Indexed })
	content, err := srk.As("worker").GetPartnerScan(t.Context(), "M00001", scan.ID)
	if err != nil {
		t.Fatal(err)
	}
	if got, _ := io.ReadAll(content); content.Close() != nil || string(got) != "%PDF-1.4" {
		t.Errorf("the scan is %q", got)
	}
	srk.Stop()
	srk.Inside(func(tx domain.Tx) error { return w.nothingSays(tx, rare) })
}
