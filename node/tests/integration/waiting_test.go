package integration_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// waiting returns what waits at a balai for somebody about a case or a handoff, but for
// tasks, which depend on the calendar.
func waiting(b *nodetest.Balai, role string, ids ...string) (kinds []string) {
	for cursor := ""; ; {
		var page tasklist.TaskItems
		b.Must(role, http.MethodGet, "/errands?limit=200&cursor="+cursor, nil, &page)
		for _, e := range page.Items {
			about := slices.Contains(ids, string(e.Case)) || slices.Contains(ids, string(e.Handoff))
			if about && !strings.HasPrefix(e.Kind, tasklist.IsDue) {
				kinds = append(kinds, e.Kind)
			}
		}
		if cursor = page.Next; cursor == "" {
			return kinds
		}
	}
}

// However a handoff ends, the right people at both balai get a notice.
func TestBothEndsAreTold(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testBothEndsAreTold)
}

func testBothEndsAreTold(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	from, to := c.Of("SRK"), c.Of("MGL")
	told := func(when string, b *nodetest.Balai, role, want string, ids ...string) {
		t.Helper()
		c.WaitFor(when+": "+b.Code+" "+role+" is told "+want, func() bool { return strings.Join(waiting(b, role, ids...), ", ") == want })
	}
	person := from.Open("Wagimin", nil)
	id := string(person.ID)
	ends := map[string]func(domain.HandoffID){
		"declined": func(h domain.HandoffID) { to.Act(h, "decline", map[string]any{"reason": "penuh"}) },
		"redirected": func(h domain.HandoffID) {
			to.Act(h, "redirect", map[string]any{"reason": "penuh", "redirect": "GWA"})
		},
		"cancelled": func(h domain.HandoffID) {
			to.Act(h, "accept", nil)
			from.WaitStage(h, "accepted")
			from.Act(h, "cancel", map[string]any{"reason": "rencana berubah"})
			to.WaitStage(h, "cancelling")
			told("cancelling", to, "head", tasklist.ToAgreeToCancel, string(h))
			to.Act(h, "confirm-cancel", nil)
		},
	}
	for _, stage := range []string{"declined", "redirected", "cancelled"} {
		h := from.Offer(person.ID, "MGL", nil)
		for _, role := range []string{"worker", "supervisor", "head"} {
			told("offered", to, role, "answer", string(h.ID))
		}
		told("offered", from, "worker", "", id)
		ends[stage](h.ID)
		from.WaitStage(h.ID, stage)
		told(stage, from, "head", "ended "+stage, id)
		told(stage, from, "worker", "ended "+stage, id)
		told(stage, to, "head", "", string(h.ID))
	}
	var advice directory.Advice
	from.Must("worker", http.MethodGet, "/cases/"+id+"/advice", nil, &advice)
	if last := len(advice.Choices) - 1; advice.After == "" || advice.Choices[last].Code != "MGL" {
		t.Errorf("after it was refused, by %s: %s is the last of %d", advice.After, advice.Choices[last].Code, last+1)
	}

	// The offer goes to another balai, where whoever accepts it names the caseworker.
	h := from.Offer(person.ID, "MGL", nil)
	told("offered again", from, "head", "", id)
	to.WaitStage(h.ID, "offered")
	to.Act(h.ID, "accept", map[string]any{"worker": to.Worker()})
	told("accepted", to, "head", "travels", string(h.ID))
	c.WaitFor("the file", func() bool { return to.Handoff(h.ID).Packet == "here" })
	told("accepted", to, "worker", "travels", string(h.ID))
	to.Act(h.ID, "receive", map[string]any{"form": nodetest.Record})
	there := string(moved(t, from, person.ID, to, h.ID))
	told("received", to, "head", "", there)

	// The cases of a worker who has left are only reassigned by hand, and that worker gets no new
	// ones.
	gone := to.Hire("pergi-"+id[:6], domain.Worker, "read", "write")
	give := func(lead domain.UserID) error {
		over, err := to.Case(domain.CaseID(there))
		if err != nil {
			t.Fatal(err)
		}
		return to.Do("head", http.MethodPost, "/cases/"+there+"/assign", nodetest.At{Version: over.Case.Version, Body: map[string]any{"lead": lead}}, nil)
	}
	if err := give(gone); err != nil {
		t.Fatal(err)
	}
	to.Must("admin", http.MethodPatch, "/users/"+string(gone), nodetest.At{Version: 1, Body: map[string]any{"disabled": true}}, nil)
	told("its worker has left", to, "head", "worker left", there)
	if err := give(to.Worker()); err != nil {
		t.Fatal(err)
	}
	refused(t, give(gone), http.StatusUnprocessableEntity, "")
	told("it has a worker again", to, "head", "", there)
	c.Check()
}

// A social worker prepares a letter to a hospital, and the head signs it as any referral.
func TestALetterToAPartnerWaitsForTheHead(t *testing.T) {
	virtual.Test(t, testALetterToAPartnerWaitsForTheHead)
}

func testALetterToAPartnerWaitsForTheHead(t *testing.T) {
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	id := b.Open("Wagiyem", nil).ID
	var p struct{ Code domain.BalaiCode }
	b.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD Contoh", "kind": "rumah sakit"}, &p)
	letter := map[string]any{"partner": p.Code, "reason": "demam", "wanted": "rawat inap"}
	var got referral.Draft
	refused(t, b.Do("worker", http.MethodPost, "/cases/"+string(id)+"/outside", letter, nil), http.StatusForbidden, "")
	refused(t, b.Do("worker", http.MethodPost, "/prepared", map[string]any{"outside": letter, "ask": true}, nil), http.StatusUnprocessableEntity, "")
	b.Must("worker", http.MethodPost, "/prepared", map[string]any{"outside": letter, "case": id, "ask": true}, &got)
	if told := waiting(b, "head", string(id)); !slices.Equal(told, []string{tasklist.ToSign}) {
		t.Errorf("the head is told %v", told)
	}
	sign := func() error {
		return b.Do("head", http.MethodPost, "/prepared/"+got.ID+"/sign", nodetest.At{Version: got.Version}, &got)
	}
	refused(t, sign(), http.StatusUnprocessableEntity, "") // nobody has consented yet
	b.Must("worker", http.MethodPost, "/cases/"+string(id)+"/consents", map[string]any{
		"scope": "sharing", "partner": "rsud contoh", "purpose": "rujukan", "how": "written", "givenBy": "person",
	}, nil)
	if err := sign(); err != nil || len(got.Sent) != 1 || got.Partner != "RSUD Contoh" {
		t.Fatalf("signed: %+v, %v", got, err)
	}
	var o referral.PartnerReferral
	b.Must("worker", http.MethodGet, "/outside/"+string(got.Sent[0]), nil, &o)
	if o.State != referral.OutsideSent || o.Code == "" || o.Letter.Wanted != "rawat inap" {
		t.Errorf("sent: %+v", o)
	}
	if told := waiting(b, "head", string(id)); len(told) != 0 {
		t.Errorf("the head is still told %v", told)
	}
	paper := letterOf(t, b, o.ID).Letter
	if text := string(paper.Canonical()); paper.Number == "" || paper.To.Name != "RSUD Contoh" || !strings.Contains(text, o.Code) || !strings.Contains(text, "rawat inap") {
		t.Errorf("the letter to the hospital, %s:\n%s", paper.State, text)
	}
	var news struct{ Items []access.Notice }
	b.Must("worker", http.MethodGet, "/notices", nil, &news)
	if !slices.ContainsFunc(news.Items, func(n access.Notice) bool { return n.Kind == access.NoticeLetter && n.About == string(o.ID) }) {
		t.Errorf("who prepared the letter is not told to bring it there: %+v", news.Items)
	}
	b.Must("worker", http.MethodPost, "/outside/"+string(o.ID)+"/recall", map[string]string{"text": "sembuh"}, nil)
	if paper := letterOf(t, b, o.ID).Letter; paper.Revoked.IsZero() {
		t.Error("the letter was recalled, and holds")
	}
}
