package integration_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/api/apigateway"
	"serasi/node/api/partnerapi"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// asProgram calls the REST API, and fails the test unless the status is the wanted one.
func asProgram[T any](t *testing.T, p nodetest.Program, want int, method, path, body string) (out T) {
	t.Helper()
	got := p.Call(method, partnerapi.Path+path, "", body)
	if err := json.Unmarshal([]byte(got.Body), &out); err != nil || got.Status != want {
		t.Fatalf("%s %s: %d, not %d: %.400s", method, path, got.Status, want, got.Body)
	}
	return out
}

func refusesProgram(t *testing.T, p nodetest.Program, want int, method, path, body, says string) {
	t.Helper()
	if got := asProgram[partnerapi.Problem](t, p, want, method, path, body); !strings.Contains(fmt.Sprint(got), says) {
		t.Errorf("%s %s says %+v, and not %q", method, path, got, says)
	}
}

func okOf[T any](t *testing.T) func(T, error) T {
	return func(v T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

func paperOf(title, content string) string {
	return `"documents":[{"title":"` + title + `","kind":"medical","content":"` + base64.StdEncoding.EncodeToString([]byte(content)) + `"}]`
}

func trailOf(t *testing.T, b *nodetest.Balai) (lines []client.Line) {
	for line, err := range client.All(func(cursor string) (client.Page[client.Line], error) {
		return b.As("dpo").Audit(t.Context(), client.AuditQuery{Cursor: cursor})
	}) {
		lines = append(lines, okOf[client.Line](t)(line, err))
	}
	return lines
}

// proposeTo proposes people to a partner, and returns the signed proposal.
func proposeTo(t *testing.T, b *nodetest.Balai, partner string, cases ...domain.Case) client.Proposal {
	t.Helper()
	in := client.NewProposal{Programme: "PKH", Partner: partner, Basis: "public task", BasisWhy: "bantuan sosial"}
	for _, c := range cases {
		in.Cases = append(in.Cases, string(c.ID))
	}
	draft := okOf[client.Page[client.Proposal]](t)(b.As("worker").ProposePeople(t.Context(), in)).Items[0]
	return okOf[client.Proposal](t)(b.As("head").SignProposal(t.Context(), draft.ID, draft.Version, client.ProposalSigning{}))
}

func requestCalled(t *testing.T, b *nodetest.Balai, number string) client.PublicRequest {
	t.Helper()
	var all struct{ Items []client.PublicRequest }
	b.Must("worker", http.MethodGet, "/public-requests", nil, &all)
	found, there := domain.First(all.Items, func(r client.PublicRequest) bool { return r.Number == number })
	if !there {
		t.Fatalf("staff do not see %s among %+v", number, all)
	}
	return found
}

func TestAProgramRefersAndFollows(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAProgramRefersAndFollows)
}

func testAProgramRefersAndFollows(t *testing.T) {
	diary, ctx := &nodetest.Diary{}, t.Context()
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.Log = slog.New(slog.NewTextHandler(diary, &slog.HandlerOptions{Level: slog.LevelDebug}))
	}, "SRK", "MGL")
	b := c.Of("SRK")
	p, staff := b.Connect("Dinsos Contoh", partnerapp.Referrals), b.As("worker")
	type referral = partnerapi.Referral

	body := `{"number":"460/1","name":"Zqwagiman","need":"Kursi roda","by":"Wiwik",` + paperOf("Resume", "%PDF-1.4 Zqresume") + `}`
	sent := asProgram[referral](t, p, 201, "POST", "/referrals", body)
	at := "/referrals/" + sent.ID
	if again := asProgram[referral](t, p, 200, "POST", "/referrals", body); again.ID != sent.ID || again.State != "sent" {
		t.Errorf("the same again is %+v", again)
	}
	refusesProgram(t, p, 409, "POST", "/referrals", `{"number":"460/1","name":"Tumini","need":"Tongkat"}`, "another referral")
	refusesProgram(t, p, 422, "POST", "/referrals", `{"nik":"Zq12",`+paperOf("", "\x00\x01")+`}`, "documents.0.content")
	refusesProgram(t, p, 400, "POST", "/referrals", `{"number":"2","need":"x","Zqnama":"y"}`, "Zqnama")
	refusesProgram(t, p, 400, "POST", "/referrals", `{"number":"2","need":"x","documents":[{"title":1}]}`, "documents.0.title")
	refusesProgram(t, p, 422, "GET", "/referrals?number=Zqwagiman&limit=0", "", "limit")
	inbox := okOf[client.InboundReferrals](t)(staff.ListInbound(ctx, client.ListInboundQuery{}))
	if len(inbox.Items) != 1 || len(b.Cases()) != 0 {
		t.Fatalf("staff see %+v and %d cases", inbox, len(b.Cases()))
	}

	blob := okOf[client.InboundReferral](t)(staff.GetInbound(ctx, sent.ID)).Documents[0].Blob
	refused(t, errOf(b.As("desk").GetInboundDocument(ctx, sent.ID, blob)), http.StatusForbidden, "")
	if text, _ := io.ReadAll(okOf[io.ReadCloser](t)(staff.GetInboundDocument(ctx, sent.ID, blob))); string(text) != "%PDF-1.4 Zqresume" {
		t.Errorf("staff read %q", text)
	}

	taken := okOf[client.InboundReferral](t)(staff.DecideInbound(ctx, sent.ID, client.ReferralDecision{Accept: true, Agrees: "person", Text: "Silakan datang."}))
	id := domain.CaseID(taken.Case)
	c.WaitFor("the program to hear", func() bool { return asProgram[referral](t, p, 200, "GET", at, "").Progress != nil })
	more := `{"text":"Hasil rontgen",` + paperOf("Rontgen", "%PDF-1.4 dua") + `}`
	asProgram[referral](t, p, 201, "POST", at+"/additions", more)
	if r := asProgram[referral](t, p, 200, "POST", at+"/additions", more); len(r.Messages) != 1 || len(r.Documents) != 2 || r.Answer.Text != "Silakan datang." {
		t.Errorf("after one addition, sent twice: %+v", r)
	}
	reads := func() int {
		return len(slices.DeleteFunc(trailOf(t, b), func(l client.Line) bool {
			return l.Act != "partner reads" || l.Case != taken.Case || l.Name != "Aplikasi Dinsos Contoh" || !strings.Contains(l.Why, "uji pintu") || l.Token == ""
		}))
	}
	for _, path := range []string{at, "/referrals?state=accepted"} {
		before := reads()
		if asProgram[any](t, p, 200, "GET", path, ""); reads() != before+1 {
			t.Errorf("the trail lacks the read of %s, with partner, purpose, token and case", path)
		}
	}

	t.Log("its documents travel with the case")
	b.Consent(id, map[string]string{"scope": "sharing", "recipient": "MGL", "purpose": "rujukan", "how": "written", "givenBy": "person"})
	offer, mgl := b.Offer(id, "MGL", nil), c.Of("MGL")
	mgl.WaitStage(offer.ID, "offered")
	mgl.Act(offer.ID, "accept", nil)
	mgl.WaitPacket(offer.ID)
	if there := mgl.Documents(mgl.Handoff(offer.ID).Case); !slices.ContainsFunc(there, func(d domain.Document) bool { return d.Title == "Rontgen" }) ||
		!slices.ContainsFunc(there, func(d domain.Document) bool { return d.Title == "Resume" && d.Digest == sent.Documents[0].SHA256 }) {
		t.Errorf("the next balai has %+v", there)
	}

	t.Log("news ends with the consent, and a withdrawal counts once")
	for _, consent := range okOf[client.Page[client.Consent]](t)(staff.ListConsents(ctx, taken.Case)).Items {
		if strings.Contains(consent.Partner, "Dinsos Contoh") {
			okOf[client.Consent](t)(staff.WithdrawConsent(ctx, taken.Case, consent.ID))
		}
	}
	if r := asProgram[map[string]any](t, p, 200, "GET", at, ""); r["state"] != "received" || len(r) != 5 {
		t.Errorf("without consent it hears %v", r)
	}
	for range 2 {
		if r := asProgram[referral](t, p, 200, "POST", at+"/withdrawal", ""); r.State != "withdrawn" {
			t.Errorf("withdrawn: %+v", r)
		}
	}

	use := okOf[client.App](t)(b.As("head").GetApp(ctx, p.Partner)).Use
	isCounted := use.HandedIn == 2 && use.Errors == 5 && use.News > 0 && use.Receipts > 0
	if text := fmt.Sprint(use); !isCounted || !strings.Contains(text, "documents.0.content") || strings.Contains(text, "Zq") {
		t.Errorf("the head reads %s", text)
	}
	logged, stored := nodetest.Leaks(diary.Text(), "Zqwagiman", "Zqnama", "Zq12", p.Token), b.LeaksInFolder("Zqresume", "Zqwagiman", p.Token)
	if len(logged)+len(stored) > 0 {
		t.Errorf("the log has %v, and the folder %v", logged, stored)
	}
	c.Check()
}

func TestAProgramPassesOnRequestsAndResults(t *testing.T) {
	virtual.Test(t, testAProgramPassesOnRequestsAndResults)
}

func testAProgramPassesOnRequestsAndResults(t *testing.T) {
	c, ctx := nodetest.Start(t, nil, "SRK"), t.Context()
	b := c.Of("SRK")
	p, staff := b.Connect("Loket Contoh", partnerapp.Requests, partnerapp.Results, partnerapp.Referrals), b.As("worker")
	type request = partnerapi.Request

	body := `{"number":"171-1","need":"Tinggal sendiri","asker":"Sri"}`
	asked := asProgram[request](t, p, 201, "POST", "/requests", body)
	at := "/requests/" + asked.ID
	if again := asProgram[request](t, p, 200, "POST", "/requests", body); again.Code != asked.Code {
		t.Errorf("the same again is %+v", again)
	}
	refusesProgram(t, p, 409, "POST", "/requests", `{"number":"171-1","need":"Lain"}`, "another request")
	asProgram[request](t, p, 201, "POST", at+"/additions", `{"text":"Di belakang pasar"}`)
	asProgram[request](t, p, 201, "POST", at+"/additions", `{"text":"Pagar hijau"}`)
	asProgram[request](t, p, 200, "POST", at+"/additions", `{"text":"Di belakang pasar"}`)
	for n := range 4 {
		asProgram[request](t, p, 201, "POST", "/requests", fmt.Sprintf(`{"number":"%d","need":"Keluarga lain"}`, n))
	}
	last := requestCalled(t, b, asProgram[request](t, p, 200, "POST", "/requests", `{"number":"3","need":"Keluarga lain"}`).Reference)
	r := requestCalled(t, b, asked.Reference)
	if r.Said.Asker != "Sri (lewat Loket Contoh)" || last.Crowded {
		t.Errorf("staff read %+v and %+v", r, last)
	}
	okOf[client.PublicRequest](t)(staff.ReplyToPublicRequest(ctx, r.ID, r.Version, client.WriteBack{Text: "Kami datang Senin."}))
	asProgram[request](t, p, 200, "POST", at+"/withdrawal", "")
	if now := asProgram[request](t, p, 200, "POST", at+"/withdrawal", ""); !now.Withdrawn || now.Additions != 2 || len(now.Messages) != 1 {
		t.Errorf("the request is %+v", now)
	}
	if _, page := newHomeBrowser(t).send("POST", p.URL+"/status", map[string][]string{"code": {asked.Code}}); !strings.Contains(page, asked.Reference) {
		t.Error("the code does not open the page of the family")
	}

	t.Log("results go into the cases of the list, once, and tell nothing")
	gets, waits, stopped, stranger := b.Open("Suparmi", nil), b.Open("Darmuji", nil), b.Open("Karsinem", nil), b.Open("Ponirah", nil)
	proposal := proposeTo(t, b, p.Partner, gets, waits, stopped)
	b.Must("head", http.MethodPut, "/cases/"+string(stopped.ID)+"/restriction", map[string]string{"why": "diminta oleh orangnya"}, nil)
	result := func(number, answer string) string {
		return `{"letter":"` + proposal.Letter.Number + `","results":[{"case":"` + number + `","answer":"` + answer + `"}]}`
	}
	for _, body := range []string{result(gets.Number, "granted"), result(gets.Number, "refused"), result(stopped.Number, "granted"), result(stranger.Number, "granted"), result("x", "granted")} {
		if got := p.Call("POST", partnerapi.Path+"/results", "", body); got.Status != 200 || got.Body != `{"received":1}` {
			t.Errorf("%s: %+v", body, got)
		}
	}
	refusesProgram(t, b.Connect("Kantor lain", partnerapp.Results), 422, "POST", "/results", result(waits.Number, "granted"), "letter")
	b.Must("head", http.MethodDelete, "/cases/"+string(stopped.ID)+"/restriction", nil, nil)
	states := map[string]string{}
	for _, one := range okOf[client.Proposal](t)(staff.GetProposal(ctx, proposal.ID)).People {
		states[one.Case] = one.State
	}
	if states[string(gets.ID)] != "granted" || states[string(waits.ID)] != "sent" || states[string(stopped.ID)] != "sent" {
		t.Errorf("the proposal has %v", states)
	}

	t.Log("limits")
	refusesProgram(t, p, 413, "POST", "/requests", `{"need":"`+strings.Repeat("a", apigateway.UsualBody)+`"}`, "larger than")
	nobody := b.Stranger()
	c.WaitFor("a stranger to be told to wait", func() bool {
		for range 50 {
			if got := nobody.Send("GET", partnerapi.Path+"/program", "", ""); got.Status == http.StatusTooManyRequests {
				return got.Header.Get("Retry-After") == "1" && strings.Contains(got.Body, "10 such calls a second")
			}
		}
		return false
	})
	if got := p.Send("GET", partnerapi.Path+"/program", "", ""); got.Status != 200 {
		t.Errorf("a stranger has used up the rate of a program: %+v", got)
	}
	c.Check()
}

func TestTheTokenOfAProgramEnds(t *testing.T) { virtual.Test(t, testTheTokenOfAProgramEnds) }

func testTheTokenOfAProgramEnds(t *testing.T) {
	c, ctx := nodetest.Start(t, nil, "SRK"), t.Context()
	b := c.Of("SRK")
	head, first := b.As("head"), b.Connect("Dinsos Contoh", partnerapp.Referrals)
	other := b.Connect("Kantor lain", partnerapp.Referrals) // keeps the API on
	want := func(when string, status int, programs ...nodetest.Program) {
		t.Helper()
		for i, p := range programs {
			if got := p.Call("GET", partnerapi.Path+"/program", "", ""); got.Status != status {
				t.Errorf("%s, token %d: %+v", when, i, got)
			}
		}
	}
	second := first.Renewed()
	want("while it is replaced", 200, first, second)
	third := first.Renewed()
	want("replaced twice", 401, first)
	b.SetClock(8 * 24 * time.Hour)
	want("after the overlap", 401, second)
	want("after the overlap", 200, third)
	b.SetClock(0)

	ended := func(is bool) {
		var now struct{ Version uint64 }
		b.Must("head", http.MethodGet, "/partners/"+first.Partner, nil, &now)
		body := map[string]any{"name": "Dinsos Contoh", "kind": "dinsos", "ended": is}
		b.Must("head", http.MethodPut, "/partners/"+first.Partner, nodetest.At{Version: now.Version, Body: body}, nil)
	}
	ended(true)
	want("the partner has ended", 401, third)
	refused(t, errOf(head.AddAppToken(ctx, first.Partner, client.NewAppToken{})), http.StatusConflict, "")
	ended(false)
	okOf[client.App](t)(head.SwitchAppOff(ctx, first.Partner))
	want("switched off", 401, second, third)
	okOf[client.App](t)(head.SwitchAppOff(ctx, other.Partner))
	want("all are off", 404, third, other)
	want("on again", 200, first.Renewed())
	want("on again", 401, third)
	c.Check()
}

func TestATokenOfAProgramAfterARestore(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testATokenOfAProgramAfterARestore)
}

func testATokenOfAProgramAfterARestore(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
	b := c.Of("MGL")
	stays, revoked, overlooked := b.Connect("Satu", partnerapp.Referrals), b.Connect("Dua", partnerapp.Referrals), b.Connect("Tiga", partnerapp.Referrals)
	b.Must("head", http.MethodPut, "/open-data", map[string]bool{"on": true}, nil)
	file := b.Backup()
	b.WaitKept()
	okOf[client.App](t)(b.As("head").SwitchAppOff(t.Context(), revoked.Partner))
	b.WaitKept()
	b.WaitKept() // a revocation follows its batch
	b.Stop()
	b.RestoreSuspended(file)
	b.Start()
	status := func(p nodetest.Program) int {
		p.URL = waysIn{Balai: b, t: t}.public()
		return p.Call("GET", partnerapi.Path+"/program", "", "").Status
	}
	if got := status(stays); got != http.StatusServiceUnavailable {
		t.Errorf("before the review: %d", got)
	}
	nobody := stays
	nobody.URL, nobody.Token = waysIn{Balai: b, t: t}.public(), ""
	refusesProgram(t, nobody, 401, "GET", "/places", "", "token")
	c.WaitFor("the keeper to say that a token was revoked", func() bool { return status(revoked) == http.StatusUnauthorized })
	admin, tokens := b.SignIn("admin"), map[string]string{}
	c.WaitFor("the revocation, which is obeyed already, to be carried out", func() bool {
		clear(tokens)
		list := okOf[client.Entrances](t)(admin.ListEntrances(t.Context(), client.BehindLinkInput{Code: b.ReviewCodes()[0]}))
		for _, e := range list.Entrances {
			if e.Kind == "app-token" {
				tokens[e.What] = e.ID
			}
		}
		return len(tokens) == 2
	})
	b.PassReview(tokens["Tiga: referrals"])
	if got := []int{status(stays), status(revoked), status(overlooked)}; !slices.Equal(got, []int{200, 401, 401}) {
		t.Errorf("after the review: %v", got)
	}
	asProgram[partnerapi.Places](t, nobody, 200, "GET", "/places", "")
	c.Check()
}

func TestACentralCounterSendsThroughABalai(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testACentralCounterSendsThroughABalai)
}

func testACentralCounterSendsThroughABalai(t *testing.T) {
	c, ctx := nodetest.Start(t, nil, "SRK", "MGL", "GWA"), t.Context()
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	counter, local := srk.Connect("Loket Pusat", partnerapp.Central), srk.Connect("Dinsos Contoh", partnerapp.Referrals)
	second := srk.Connect("Loket lain", partnerapp.Central)
	type referral = partnerapi.Referral
	const to = "/referrals?balai=MGL"
	// The document is larger than one message between balai.
	body := `{"number":"Zqnomor","name":"Zqtumini","need":"Telantar",` + paperOf("Foto", "%PDF-1.4"+strings.Repeat("x", 2<<20)) + `}`

	refusesProgram(t, counter, 403, "POST", to, body, "admit the central counter SRK/"+counter.Partner)
	refusesProgram(t, counter, 422, "GET", "/referrals?balai=XYZ", "", "balai")
	refusesProgram(t, counter, 403, "GET", "/referrals", "", "scope referrals")
	refusesProgram(t, local, 403, "GET", to, "", "scope central")
	there := mgl.Allow("Loket Pusat Kemensos", partnerapp.Referrals)
	okOf[client.App](t)(mgl.As("head").AddAppToken(ctx, there, client.NewAppToken{Through: "SRK/" + counter.Partner}))

	c.Cut("MGL")
	if got := counter.Call("GET", partnerapi.Path+to, "", ""); got.Status != 503 || got.Header.Get("Retry-After") == "" || !strings.Contains(got.Body, "same message again") {
		t.Errorf("while the line is down: %+v", got)
	}
	c.Heal("MGL")
	c.WaitFor("the line", func() bool { return counter.Call("GET", partnerapi.Path+to, "", "").Status == 200 })
	sent := asProgram[referral](t, counter, 201, "POST", to, body)
	asProgram[referral](t, counter, 200, "POST", to, body)
	list := okOf[client.InboundReferrals](t)(mgl.As("worker").ListInbound(ctx, client.ListInboundQuery{}))
	if len(list.Items) != 1 || list.Items[0].PartnerName != "Loket Pusat Kemensos" || sent.Documents[0].Size != 2<<20+8 {
		t.Errorf("the other balai has %+v", list)
	}
	at := "/referrals/" + sent.ID + "?balai=MGL"
	asProgram[referral](t, counter, 200, "GET", at, "")
	refusesProgram(t, second, 403, "GET", at, "", "admit the central counter")
	refusesProgram(t, counter, 403, "GET", "/months/latest?balai=MGL", "", "scope months")
	okOf[client.App](t)(mgl.As("head").SwitchAppOff(ctx, there))
	refusesProgram(t, counter, 403, "GET", at, "", "admit the central counter")

	c.Check()
	srk.Stop()
	for _, word := range []string{"Zqnomor", "Zqtumini", sent.ID} {
		srk.Inside(func(tx domain.Tx) error { return (&bench{t: t, b: srk}).nothingSays(tx, word) })
	}
}
