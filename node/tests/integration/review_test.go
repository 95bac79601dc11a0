package integration_test

import (
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/restorereview"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

// waysIn is a balai with one of each thing that lets somebody in.
type waysIn struct {
	*nodetest.Balai
	t                   *testing.T
	plain, secret       string // cases of the worker
	nurse, colleague    string // ids of accounts
	link, request, code string // of an account, a request and a letter
}

func newWaysIn(t *testing.T) waysIn {
	b, ctx := nodetest.Start(t, nil, "SRK").Of("SRK"), t.Context()
	w := waysIn{Balai: b, t: t}
	w.plain = string(b.Open("Suparmi", map[string]any{"alert": "Kejang"}).ID)
	w.secret = string(b.Open("Ponirah", map[string]any{"secrecy": []string{"TPPO"}, "alert": "Alergi penisilin"}).ID)
	w.nurse, w.colleague = string(b.Hire("nurse", staffing.Nurse)), string(b.Hire("colleague", domain.Worker))
	dismissed, head := string(b.Hire("dismissed", domain.Supervisor, "read")), b.As("head")
	me, err := head.Me(ctx)
	w.ok(err)
	for _, user := range []string{dismissed, me.User} {
		w.ok(errOf(head.CreateGrant(ctx, client.NewGrant{User: user, Group: "TPPO", Until: time.Now().AddDate(0, 1, 0), Why: "mendampingi korban"})))
	}
	w.ok(errOf(head.AddMember(ctx, w.plain, client.NewTeamMember{User: w.nurse, As: "perawat"})))
	w.ok(errOf(head.AddMember(ctx, w.plain, client.NewTeamMember{User: w.colleague, As: "pekerja sosial"})))
	w.ok(errOf(head.SetDuty(ctx, client.Duty{Users: []string{w.colleague}})))

	newcomer, err1 := b.As("admin").CreateUser(ctx, client.NewUser{Login: "baru", Name: "Baru", Roles: []string{"pekerja sosial"}})
	link, err2 := b.As("admin").LinkUser(ctx, newcomer.ID)
	asked, err3 := head.TakeDownPublicRequest(ctx, client.Submission{Need: "kursi roda"})
	w.ok(errors.Join(err1, err2, err3))

	var account client.PartnerAccount
	var letter struct{ Code string }
	b.Must("head", http.MethodPost, "/partners", map[string]string{"name": "Puskesos Contoh", "kind": "puskesos"}, nil)
	b.Must("head", http.MethodPost, "/partners/M00001/accounts", client.NewPartnerAccount{Login: "endah", Name: "Endah", Role: "manajer"}, &account)
	newHomeBrowser(t).send("POST", b.PublicURL()+"/meja/awal", url.Values{"link": {account.Link.Code}, "password": {nodetest.Password}, "again": {nodetest.Password}})
	b.Must("worker", http.MethodPost, "/cases/"+w.plain+"/consents", map[string]any{
		"scope": "sharing", "partner": "Puskesos Contoh", "purpose": "rujukan", "how": "written", "givenBy": "person",
	}, nil)
	b.Must("head", http.MethodPost, "/cases/"+w.plain+"/outside", map[string]any{"partner": "M00001", "reason": "uji", "wanted": "rawat inap"}, &letter)
	w.link, w.request, w.code = link.Code, asked.Code, letter.Code
	return w
}

func (w waysIn) ok(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

// tries uses each way in, and returns the refusals by the kind of the entrance.
func (w waysIn) tries(public string) map[string]error {
	ctx := w.t.Context()
	page := func(path, sign string, form url.Values) error {
		if _, text := newHomeBrowser(w.t).send("POST", public+path, form); !strings.Contains(text, sign) {
			return errors.New(text)
		}
		return nil
	}
	return map[string]error{
		"token":           errOf(w.As("worker").Me(ctx)),
		"grant":           errOf(w.SignIn("head").GetCase(ctx, w.secret)),
		"team":            errOf(w.SignIn("colleague").GetCase(ctx, w.plain)),
		"link":            errOf(w.As("").BehindLink(ctx, client.BehindLinkInput{Code: w.link})),
		"reply-code":      errOf(w.As("").LookUpReply(ctx, client.LookUpReplyInput{Code: w.code})),
		"request-code":    page("/status", `value="tambah"`, url.Values{"code": {w.request}}),
		"partner-account": page("/meja/masuk", "Rujuk seseorang", url.Values{"login": {"endah"}, "password": {nodetest.Password}}),
	}
}

// public is where the public port listens, which the head cannot ask by switching it on meanwhile.
func (w waysIn) public() (address string) {
	head := w.SignIn("head")
	wait.For(w.t, "the public port", func() bool {
		port, err := head.GetPublicPort(w.t.Context())
		address = port.Address
		return err == nil && address != ""
	})
	return address
}

func (w waysIn) waitsForReview(what string, err error) {
	w.t.Helper()
	var p *client.Problem
	said := err != nil && strings.Contains(err.Error(), "memeriksa sistemnya")
	if errors.As(err, &p) {
		said = strings.Contains(p.Detail, "two people have checked") || len(p.Errors) == 1 && strings.Contains(p.Errors[0].Message, "try again tomorrow")
		if strings.HasSuffix(what, "grant") && what != "a new grant" { // one that is suspended is none, so the case is like an unknown one
			said = p.Status == http.StatusNotFound
		}
	}
	if !said {
		w.t.Errorf("%s does not wait for the review: %v", what, err)
	}
}

func TestARestoreLetsNobodyBackInUnseen(t *testing.T) {
	virtual.Test(t, testARestoreLetsNobodyBackInUnseen)
}

func testARestoreLetsNobodyBackInUnseen(t *testing.T) {
	w, ctx := newWaysIn(t), t.Context()
	before := time.Now()
	saved := w.Backup()
	w.Stop()
	links := w.RestoreSuspended(saved)
	w.Start()
	for kind, err := range w.tries(w.public()) {
		w.waitsForReview(kind, err)
	}

	head, admin, worker, dismissed := w.SignIn("head"), w.SignIn("admin"), w.SignIn("worker"), w.SignIn("dismissed")
	for what, err := range map[string]error{
		"a secret case, by grant":    errOf(dismissed.GetCase(ctx, w.secret)),
		"a secret case, by its lead": errOf(worker.GetCase(ctx, w.secret)),
		"a note with a grant":        errOf(dismissed.AddNote(ctx, w.secret, client.NoteInput{Kind: "progress", Text: "x"})),
		"an export":                  errOf(head.ArchiveCase(ctx, w.plain, client.ArchiveCaseInput{Kind: "whole"})),
		"a backup":                   errOf(admin.Backup(ctx, client.BackupInput{})),
		"a new account":              errOf(admin.CreateUser(ctx, client.NewUser{Login: "boneka", Name: "Boneka", Roles: []string{"pekerja sosial"}})),
		"a new grant":                errOf(head.CreateGrant(ctx, client.NewGrant{User: w.nurse, Group: "HIV", Until: before.AddDate(0, 1, 0), Why: "merawat di klinik"})),
		"a new place in a team":      errOf(head.AddMember(ctx, w.plain, client.NewTeamMember{User: w.nurse, As: "perawat"})),
		"a lasting token":            errOf(w.As("").CreateToken(ctx, client.CreateTokenInput{Login: "dismissed", Password: nodetest.Password, Label: "x", Scopes: []string{"read"}})),
	} {
		w.waitsForReview(what, err)
	}

	// The day's work goes on.
	came, err := worker.OpenCase(ctx, client.IntakeInput{Urgency: "24h", Basis: "vital interest", Secrecy: []string{"TPPO"}, Claims: []client.ClaimInput{{Kind: "name", Value: "Tumini"}}})
	w.ok(err)
	w.ok(errOf(worker.GetCase(ctx, came.Case.ID)))
	hiding, err := worker.OpenCase(ctx, client.IntakeInput{Urgency: "normal", Basis: "vital interest"})
	w.ok(err)
	w.ok(errOf(head.EditCase(ctx, hiding.Case.ID, hiding.Case.Version, client.Patch{Secrecy: &[]string{"TPPO"}})))
	for _, id := range []string{w.plain, w.secret} {
		w.ok(errOf(worker.AddNote(ctx, id, client.NoteInput{Kind: "progress", Text: "Makan pagi.", Addendum: true})))
	}
	if brief, err := w.SignIn("nurse").GetBrief(ctx, w.plain, client.GetBriefQuery{}); err != nil || brief.Alert != "Kejang" {
		t.Errorf("the nurse sees %+v, %v", brief, err)
	}
	state, err := worker.GetRestoreReview(ctx)
	if err != nil || len(state.Cases) != 1 || state.Cases[0].Alert != "Alergi penisilin" || state.Known.Before(before.Truncate(time.Second)) || state.Since.Before(state.Known) {
		t.Errorf("the lead is told %+v, %v", state, err)
	}
	told := func() (task, doctor bool) {
		all, err := head.ListErrands(ctx, client.ListErrandsQuery{})
		w.ok(err)
		isReview := func(e client.Errand) bool { return e.Kind == restorereview.ToReadmit }
		return slices.ContainsFunc(all.Items, isReview), w.Checkup().Has("access.suspended")
	}
	if task, doctor := told(); !task || !doctor {
		t.Errorf("the head is told: %v, the doctor says it: %v", task, doctor)
	}

	var codes [2]string
	for i, link := range links {
		codes[i] = strings.TrimPrefix(link, w.URL()+access.ReviewPage+"#")
	}
	w.ok(errOf(head.ConfirmReview(ctx, client.ReviewAnswer{Code: codes[0], End: []string{"account:dismissed"}})))
	refused(t, errOf(dismissed.Me(ctx)), http.StatusUnauthorized, "")
	w.waitsForReview("a token after one person", errOf(w.As("worker").Me(ctx)))
	w.ok(errOf(admin.ConfirmReview(ctx, client.ReviewAnswer{Code: codes[1]})))
	for kind, err := range w.tries(w.public()) {
		if err != nil {
			t.Errorf("%s after the review: %v", kind, err)
		}
	}
	refused(t, errOf(w.As("dismissed").Me(ctx)), http.StatusUnauthorized, "")
	wait.For(t, "the errand and the finding to go", func() bool {
		task, doctor := told()
		return !task && !doctor
	})
	var acts []string
	for line, err := range client.All(func(cursor string) (client.Page[client.Line], error) {
		return head.Audit(ctx, client.AuditQuery{Cursor: cursor})
	}) {
		if w.ok(err); strings.HasSuffix(line.Act, " access") {
			acts = append(acts, line.Act)
		}
	}
	if slices.Sort(acts); strings.Join(acts, ", ") != "end access, resume access, review access, review access, suspend access" {
		t.Errorf("the trail has %q", acts)
	}
}

// A copy holds sessions too, and nobody has printed links for it.
func TestWhatIsEndedInACopyStaysOut(t *testing.T) { virtual.Test(t, testWhatIsEndedInACopyStaysOut) }

func testWhatIsEndedInACopyStaysOut(t *testing.T) {
	w, ctx, browser := newWaysIn(t), t.Context(), newHomeBrowser(t)
	signedIn := func(method, path string, form url.Values) bool {
		_, page := browser.send(method, w.URL()+path, form)
		return strings.Contains(page, `href="/akun"`)
	}
	if !signedIn("POST", "/masuk", url.Values{"login": {"dismissed"}, "password": {nodetest.Password}}) {
		t.Fatal("not signed in")
	}
	w.Stop()
	w.Adjust(func(cfg *datadir.Config) { cfg.Tuning.System.Disk = func() (string, error) { return "another", nil } })
	w.Start()
	browser.CloseIdleConnections()
	if signedIn("GET", "/", nil) {
		t.Error("a session has outlived the copy")
	}
	for kind, err := range w.tries(w.public()) {
		w.waitsForReview(kind, err)
	}
	refused(t, errOf(w.As("").ReviewLinks(ctx, client.ReviewLinksInput{Token: w.SignIn("admin").Token})), http.StatusForbidden, "")

	list, err := w.SignIn("admin").ListEntrances(ctx, client.BehindLinkInput{Code: w.ReviewCodes()[0]})
	w.ok(err)
	var end, kinds []string
	for _, e := range list.Entrances {
		if kinds = append(kinds, e.Kind); e.Kind != "account" && e.Kind != "password" {
			end = append(end, e.ID)
		}
		if e.Kind == "team" && e.What != "" {
			t.Errorf("the admin sees the case %s", e.What)
		}
	}
	const want = "account password token link grant duty team partner-account partner-password reply-code request-code"
	if got := strings.Join(slices.Compact(kinds), " "); got != want {
		t.Errorf("the list has %s", got)
	}
	w.PassReview(end...)
	for kind, err := range w.tries(w.public()) {
		if err == nil {
			t.Errorf("the %s works although it was ended", kind)
		}
	}
	if duty, err := w.SignIn("head").GetDuty(ctx); err != nil || len(duty.Users) != 0 {
		t.Errorf("on duty: %v, %v", duty, err)
	}
}
