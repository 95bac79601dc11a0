package integration_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// right is one thing somebody may do, at both endpoints. An empty method or page is
// an endpoint that does not have it. Bodies are whole, so that a refusal is one of
// the permission table and of nothing else.
type right struct {
	act  domain.Action
	none bool // no case is concerned
	rest string
	body string
	page string // of the pages; with form it is sent
	form url.Values
	bad  bool // it is wrong on purpose: who may do it is told so, who may not is refused
}

const nobody = "00000000000000000000000000000000"

// rights are asked of every role, by REST with and without step-up and on the
// page. {c} is the case, {u} a colleague, {p} a letter that waits for the head.
var rights = []right{
	{act: domain.Find, none: true, rest: "GET /cases", page: "/kasus"},
	{act: domain.Find, none: true, rest: "GET /worklist", page: "/kasus?tahap=1"},
	{act: access.ServeCounter, none: true, rest: "GET /tickets", page: "/loket/nomor"},
	{act: access.ServeCounter, none: true, rest: "POST /tickets", body: `{"need":"tanya"}`, page: "/loket", form: url.Values{"need": {"tanya"}}},
	{act: domain.ReadCase, rest: "GET /cases/{c}", page: "/kasus/{c}"},
	{act: domain.ReadCase, rest: "GET /cases/{c}/notes", page: "/kasus/{c}/dokumen"},
	{act: access.AnswerRequests, none: true, rest: "GET /public-requests", page: "/kotak?pintu=home"},
	{act: access.AnswerRequests, none: true, rest: "POST /public-requests", body: `{"need":"tanya"}`, page: "/permintaan/baru", form: url.Values{"need": {"tanya"}}},
	{act: access.OpenPublicPort, none: true, rest: "PUT /public-port", body: `{"on":true}`, page: "/permintaan/pengaturan", form: url.Values{"port": {"on"}}},
	{act: domain.ReadCase, rest: "GET /cases/{c}/timeline"},
	{act: domain.ReadCase, rest: "GET /cases/{c}/members", page: "/kasus/{c}/anggota"},
	{act: domain.ReadCase, rest: "GET /cases/{c}/relations", page: "/kasus/{c}/kerabat"},
	{act: domain.WriteCase, rest: "DELETE /cases/{c}/relations/" + nobody, page: "/kasus/{c}/kerabat", form: url.Values{"hapus": {nobody}}},
	{act: access.Outreach, none: true, rest: "POST /trips", body: `{"kind":"visit","place":"Selo","day":"2020-01-02"}`, page: "/penjangkauan/baru"},
	{act: domain.ReadCase, rest: "GET /cases/{c}/documents"},
	{act: domain.ReadCase, rest: "GET /cases/{c}/team", page: "/kasus/{c}/tim"},
	{act: domain.AddToCase, rest: "POST /cases/{c}/notes", body: `{"kind":"progress","text":"makan siang"}`},
	{act: domain.WriteCase, rest: "POST /cases/{c}/claims", body: `{"claims":[{"kind":"alias","value":"Min","standing":"stated"}]}`},
	{act: domain.Assign, rest: "POST /cases/{c}/team", body: `{"user":"{u}","as":"perawat"}`, page: "/kasus/{c}/tim", form: url.Values{"user": {"{u}"}, "as": {"perawat"}}},
	{act: domain.Entrust, rest: "POST /cases/{c}/worker", body: `{"worker":"{u}"}`, page: "/kasus/{c}/piket", form: url.Values{"worker": {"{u}"}}},
	{act: access.Assist, rest: "GET /assisted/{c}", page: "/dampingan/{c}"},
	{act: access.Assist, rest: "POST /assisted/{c}/notes", body: `{"text":"sehat"}`, page: "/dampingan/{c}", form: url.Values{"text": {"sehat"}}},
	{act: access.AllowOffline, none: true, rest: "PUT /offline", body: `{"allowed":false}`, page: "/lapangan/izin", form: url.Values{"allowed": {"no"}}},
	{act: access.ReadNational, none: true, rest: "GET /national", page: "/nasional"},
	{act: access.Watch, none: true, rest: "GET /watch", page: "/pantau"},
	{act: access.WatchHandoffs, none: true, rest: "GET /flows/open"},
	{act: access.CountHandoffs, none: true, rest: "GET /flows", page: "/arus"},
	{act: access.ReadDirectory, none: true, rest: "GET /directory", page: "/direktori"},
	{act: access.ChooseKeepers, none: true, rest: "PUT /keepers", body: `{}`, page: "/titipan", form: url.Values{"limitGB": {"20"}}},
	{act: access.RunTraining, none: true, rest: "POST /training/reset", page: "/latihan", form: url.Values{"langkah": {"off"}}},
	{act: access.ReportOwnWork, none: true, rest: "PUT /reports/2026-01/companion", body: `{"words":"hujan"}`, page: "/laporan/saya"},
	{act: domain.SetDuty, none: true, rest: "PUT /duty", body: `{"users":[]}`, page: "/piket", form: url.Values{"users": {""}}},
	{act: domain.BreakGlass, rest: "POST /cases/{c}/break-glass", body: `{"reason":"lainnya","why":"uji hak akses setiap peran"}`, page: "/kasus/{c}/darurat", form: url.Values{"reason": {"lainnya"}, "why": {"uji hak akses setiap peran"}}},
	{act: domain.Review, rest: "POST /cases/{c}/break-glass/" + nobody + "/review", body: `{"verdict":"dapat dibenarkan","words":"uji hak akses"}`, page: "/privasi/darurat/{c}/" + nobody, form: url.Values{"verdict": {"dapat dibenarkan"}, "words": {"uji hak akses"}}},
	{act: domain.ReadAudit, rest: "GET /cases/{c}/looks", page: "/kasus/{c}/akses"},
	{act: domain.KeepPrivacy, rest: "POST /cases/{c}/requests", body: `{"kind":"salinan","from":"wali","words":"minta salinan"}`, page: "/kasus/{c}/privasi/permintaan", form: url.Values{"kind": {"salinan"}, "from": {"wali"}, "words": {"minta salinan"}}},
	{act: domain.KeepPrivacy, rest: "DELETE /cases/{c}/restriction", page: "/kasus/{c}/privasi/cabut", form: url.Values{"cabut": {"1"}}},
	{act: domain.Erase, rest: "POST /cases/{c}/erasure", body: `{"reason":"masa simpan habis","letter":"1/2026"}`, page: "/kasus/{c}/privasi/hapus", form: url.Values{"reason": {"masa simpan habis"}, "letter": {"1/2026"}}},
	{act: domain.Oversee, none: true, rest: "GET /emergencies", page: "/privasi"},
	{act: domain.Oversee, none: true, rest: "GET /requests"},
	{act: domain.Confirm, none: true, rest: "POST /seconds/" + nobody + "/confirm", page: "/penegasan/" + nobody, form: url.Values{"jawab": {"ya"}}},
	{act: domain.Oversee, none: true, rest: "GET /grants", page: "/izin"},
	{act: domain.KeepPrivacy, none: true, rest: "GET /incidents/" + nobody + "/affected", page: "/privasi/insiden/" + nobody},
	{act: domain.FeedRegister, none: true, rest: "POST /reports/2026-01/register", body: `{"people":true,"format":"csv","basis":"Permensos 3/2021","reason":"diminta Pusdatin"}`, page: "/laporan/2026-01/register", form: url.Values{"people": {"yes"}, "format": {"csv"}, "basis": {"Permensos 3/2021"}, "reason": {"diminta Pusdatin"}}},
	{act: domain.GrantSecrecy, none: true, rest: "DELETE /grants/" + nobody},
	{act: domain.GrantSecrecy, none: true, page: "/izin/cabut", form: url.Values{"izin": {nobody}}},
	{act: domain.Register, none: true, rest: "POST /cases", body: `{"urgency":"normal","basis":"vital interest"}`, page: "/pengaduan/baru", form: url.Values{
		"day.y": {"2026"}, "day.m": {"1"}, "day.d": {"5"}, "way": {"telepon"}, "topic": {"layanan"}, "words": {"antrean lama"},
	}},
	{act: domain.AddToCase, page: "/kasus/{c}/catatan", form: url.Values{"kind": {"progress"}, "text": {"makan malam"}}},
	{act: domain.WriteCase, page: "/kasus/{c}/klaim", form: url.Values{"kind": {"alias"}, "value": {"Pak Min"}, "standing": {"stated"}}},
	{act: domain.PrepareOffer, rest: "GET /cases/{c}/advice", page: "/kasus/{c}/rujuk"},
	{act: domain.Offer, rest: "POST /cases/{c}/outside", body: partnerLetter, page: "/rujukan/disiapkan/{p}", form: url.Values{"buat": {"kirim"}, "_versi": {"1"}}},
	{act: domain.PrepareOffer, page: "/kasus/{c}/rujuk/mitra", form: url.Values{ // who may not send it asks the head to
		"partner": {"RSUD"}, "reason": {"demam"}, "wanted": {"periksa"}, "basis": {"vital interest"}, "basisWhy": {"darurat"},
	}},
	{act: access.AnswerRequests, none: true, rest: "GET /inbound", page: "/kotak?pintu=partner"},
	{act: access.AnswerRequests, none: true, rest: "POST /inbound/" + nobody + "/settle", body: `{"seen":0}`, page: "/kiriman/" + nobody},
	{act: access.KeepPartnerAccounts, none: true, rest: "POST /partner-accounts/" + nobody + "/link", page: "/mitra/M00001/akun"},
	{act: domain.Export, rest: "POST /cases/{c}/archive", body: `{"kind":"whole"}`, page: "/kasus/{c}/arsip", form: url.Values{"kind": {"whole"}}},
	{act: domain.ManageNode, none: true, rest: "GET /node/backups", page: "/cadangan"},
	{act: domain.LeaveGroup, none: true, rest: "POST /membership/leave", body: `{"code":"XYZ"}`, bad: true},
	{act: domain.ReadStatus, none: true, rest: "GET /members", page: "/antrean"},
	{act: access.RunWorkshop, none: true, rest: "PATCH /devices/" + nobody, body: "{}", page: "/bengkel/" + nobody, form: url.Values{"step": {"dibuat"}}},
	{act: domain.WriteReport, none: true, rest: "PUT /complaints/2026-00009/answer", body: `{"answer":"sudah ditambah petugas"}`, page: "/pegawai/baru", form: url.Values{
		"name": {"Budi"}, "profession": {"perawat"},
	}},
	{act: domain.SignReport, none: true, rest: "POST /reports/2026-01/sign", body: `{"hash":"x"}`, page: "/laporan/2026-01/tandatangan", form: url.Values{"hash": {"x"}}},
	{act: domain.Find, none: true, rest: "GET /proposals", page: "/usulan"},
	{act: domain.Offer, none: true, rest: "POST /proposals/" + nobody + "/sign", body: "{}"},
	{act: domain.SetUp, none: true, rest: "PUT /own-lists", body: "{}", page: "/daftar-balai", form: url.Values{"_versi": {"0"}}},
	{act: domain.Import, none: true, rest: "POST /imports/" + nobody + "/run", body: "{}", page: "/impor/" + nobody + "/jalankan", form: url.Values{"_versi": {"1"}}},
	{act: domain.SetUp, none: true, rest: "POST /houses", body: `{"name":"Melati","beds":[]}`},
	{act: domain.SetUp, none: true, page: "/kalender", form: url.Values{
		"_versi": {"0"}, "deadlines.access": {"1"}, "deadlines.agreement": {"3"}, "deadlines.assessment": {"14"}, "deadlines.planning": {"7"}, "deadlines.review": {"30"}, "deadlines.consent": {"3"},
		"deadlines.reviewIntensive": {"30"},
	}},
	{act: domain.Register, none: true, rest: "POST /cases/{c}/here"},
	{act: domain.ManageUsers, none: true, rest: "GET /users", page: "/pengguna"},
	{act: domain.ManageUsers, none: true, rest: "DELETE /users/" + nobody + "/second-factor", page: "/pengguna/" + nobody + "/kode", form: url.Values{"buang": {"1"}}},
}

const partnerLetter = `{"partner":"RSUD","reason":"demam","wanted":"periksa","basis":"vital interest","basisWhy":"darurat"}`

// elsewhere are the rights that take another balai, and {h}, a handoff with it:
// TestWhoAnswersAndFollowsUp asks for them.
var elsewhere = []right{
	{act: domain.Answer, none: true, rest: "POST /handoffs/{h}/accept", body: "{}", page: "/rujukan/{h}", form: url.Values{"langkah": {"terima"}}},
	{act: domain.LeaveGroup, none: true, page: "/anggota/MGL", form: url.Values{"putusan": {"suspend"}, "code": {"MGL"}, "signature": {"x"}}, bad: true},
	{act: domain.Arrive, none: true, rest: "POST /handoffs/{h}/receive", page: "/rujukan/{h}/serah-terima", form: url.Values{"tempat": {"terminal"}}},
	{act: domain.FollowUp, rest: "GET /cases/{c}", page: "/kasus/{c}"},
}

// only returns the row of elsewhere that is about an act.
func only(act domain.Action) right {
	return elsewhere[slices.IndexFunc(elsewhere, func(r right) bool { return r.act == act })]
}

// listRights are the rows that need no author: for each right, the first call and the first page
// that ask for it alone and take neither an id nor a body.
func (w *bench) listRights() (rows []right) {
	for _, d := range w.endpoints() {
		if d.method != http.MethodGet || len(d.rights) != 1 || d.rights[0] == "" || d.public || d.needsQuery || strings.Contains(d.path, "{") {
			continue
		}
		row := right{act: domain.Action(d.rights[0]), none: true, page: d.path}
		if d.name != "" {
			row.rest, row.page = "GET "+strings.TrimPrefix(d.path, "/api/v1"), ""
		}
		if !isTried(slices.Concat(rights, rows), row.act, d) {
			rows = append(rows, row)
		}
	}
	return rows
}

// isTried reports whether one of the rows asks for act by REST, if d is a call, or else on a page.
func isTried(rows []right, act domain.Action, d sweptEndpoint) bool {
	return slices.ContainsFunc(rows, func(r right) bool {
		return r.act == act && (d.name != "" && r.rest != "" || d.name == "" && r.page != "")
	})
}

// Each right is asked for by REST, and on a page if one has it. A verb of the command line is a
// call; TestEveryVerbAsksTheTable looks whether each is refused as the table says.
func TestEveryEndpointOfARightIsTried(t *testing.T) {
	virtual.Test(t, testEveryEndpointOfARightIsTried)
}

func testEveryEndpointOfARightIsTried(t *testing.T) {
	w := sharedBench(t)
	rows := slices.Concat(rights, elsewhere, w.listRights())
	for _, d := range w.endpoints() {
		for _, act := range d.rights {
			if act != "" && !isTried(rows, domain.Action(act), d) {
				t.Errorf("no row of rights asks for %q at a door like %s %s", act, d.method, d.path)
			}
		}
	}
}

// loosened are acts that need no step-up to be taken back.
var loosened = map[string]bool{"DELETE /grants/" + nobody: true}

// truthOf reads the table that people read: whether a role may do an act.
func truthOf(t *testing.T) map[string]bool {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", "platform", "access", "testdata", "truth.txt"))
	if err != nil {
		t.Fatal(err)
	}
	truth, roles := map[string]bool{}, []string(nil)
	for line := range strings.Lines(string(text)) {
		f := strings.Split(line, "|")
		for i := range f {
			f[i] = strings.TrimSpace(f[i])
		}
		if len(f) < 4 {
			continue
		}
		if f[0] == "action" {
			roles = f[3:]
			continue
		}
		for i, role := range roles {
			truth[fmt.Sprint(f[0], "|", f[1], "|", f[2] == "yes", "|", role)] = f[3+i] == "yes"
		}
	}
	return truth
}

// person is somebody with a token of each strength and a browser.
type person struct {
	role        domain.Role
	relation    access.Relation
	plain, sure string // bearer tokens
	browser     *http.Client
}

type bench struct {
	t     *testing.T
	b     *nodetest.Balai
	fill  *strings.Replacer
	truth map[string]bool
}

func (w *bench) send(p *person, c *http.Client, bearer, method, path, body, media string) (int, string) {
	w.t.Helper()
	req, err := http.NewRequestWithContext(w.t.Context(), method, w.b.URL()+path, strings.NewReader(body))
	if err != nil {
		w.t.Fatal(err)
	}
	if media != "" {
		req.Header.Set("Content-Type", media)
	}
	if bearer != "" {
		req.Header.Set("Authorization", "Bearer "+bearer)
		req.Header.Set("If-Match", `"1"`) // for what asks for it
	}
	resp, err := c.Do(req)
	if err != nil {
		w.t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		w.t.Fatal(err)
	}
	return resp.StatusCode, string(text)
}

// rest asks the REST endpoint, and reports whether the table let it through.
func (w *bench) rest(p *person, bearer string, r right) bool {
	w.t.Helper()
	method, path, _ := strings.Cut(w.fill.Replace(r.rest), " ")
	media := ""
	if r.body != "" {
		media = "application/json"
	}
	status, text := w.send(p, virtual.Client(w.t), bearer, method, "/api/v1"+path, w.fill.Replace(r.body), media)
	if status == http.StatusUnauthorized || status == http.StatusUnprocessableEntity && !r.bad || status >= 500 {
		w.t.Errorf("%s by %s: %d %s", r.rest, p.role, status, text)
	}
	return status != http.StatusForbidden
}

// page opens or sends a page, and reports whether the table let it through.
func (w *bench) page(p *person, r right) bool {
	w.t.Helper()
	method, body, media := http.MethodGet, "", ""
	if r.form != nil {
		filled := url.Values{}
		for k, v := range r.form {
			filled.Set(k, w.fill.Replace(v[0]))
		}
		method, body, media = http.MethodPost, filled.Encode(), "application/x-www-form-urlencoded"
	}
	status, text := w.send(p, p.browser, "", method, w.fill.Replace(r.page), body, media)
	if status == http.StatusUnauthorized || status == http.StatusUnprocessableEntity && !r.bad || status >= 500 {
		w.t.Errorf("%s by %s: %d %.300s", r.page, p.role, status, text)
	}
	return status != http.StatusForbidden
}

// enter signs somebody in at both endpoints.
func (w *bench) enter(login string, role domain.Role, rel access.Relation) *person {
	w.t.Helper()
	scopes := []string{"read", "write", "handoff", "node"}
	token := func(more ...string) string {
		var out struct{ Token string }
		w.b.Must("", http.MethodPost, "/tokens", map[string]any{
			"login": login, "password": nodetest.Password, "label": "hak", "scopes": append(slices.Clone(scopes), more...),
		}, &out)
		return out.Token
	}
	p := &person{role: role, relation: rel, plain: token(), sure: token("stepup"), browser: &http.Client{Transport: virtual.Transport(w.t), Jar: fresh(w.t)}}
	form := url.Values{"login": {login}, "password": {nodetest.Password}}
	if status, text := w.send(p, p.browser, "", http.MethodPost, "/masuk", form.Encode(), "application/x-www-form-urlencoded"); status != http.StatusOK {
		w.t.Fatalf("%s signs in: %d %.300s", login, status, text)
	}
	return p
}

// Every role asks for every right of the table, at the REST endpoint without and
// with step-up, and on the page of somebody who has just signed in. The answers
// are those of the one table that the use cases are tested with.
func TestEveryRoleAtEveryEndpoint(t *testing.T) { virtual.Test(t, testEveryRoleAtEveryEndpoint) }

func testEveryRoleAtEveryEndpoint(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	b := c.Of("SRK")
	opened := b.Open("Paimin Rahasia", nil)
	helper := b.Hire("penolong", domain.Worker)
	b.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD Contoh", "kind": "rumah sakit"}, nil)
	var waits referral.Draft
	b.Must("worker", http.MethodPost, "/prepared", map[string]any{"case": opened.ID, "outside": json.RawMessage(strings.Replace(partnerLetter, "RSUD", "M00001", 1))}, &waits)
	w := &bench{t: t, b: b, truth: truthOf(t), fill: strings.NewReplacer("{c}", string(opened.ID), "{u}", string(helper), "{p}", waits.ID)}
	b.Hire("asing", domain.Worker)
	b.Hire("auditor", domain.Auditor)
	people := []*person{
		w.enter("worker", domain.Worker, access.Assigned), w.enter("asing", domain.Worker, access.SameUnit),
		w.enter("supervisor", domain.Supervisor, access.SameUnit), w.enter("head", domain.Head, access.SameBalai),
		w.enter("desk", domain.FrontDesk, access.SameBalai), w.enter("dpo", domain.DPO, access.SameBalai),
		w.enter("auditor", domain.Auditor, access.SameBalai), w.enter("admin", domain.AdminIT, access.SameBalai),
	}
	asked, rows := 0, slices.Concat(rights, w.listRights())
	professions := staffing.Roles[slices.Index(staffing.Roles, staffing.Psychologist):]
	for i, role := range professions {
		b.Hire(string(role), role)
		p := w.enter(string(role), role, access.SameUnit)
		for n, r := range rows {
			if os.Getenv("PROOF") != "" || n%len(professions) == i {
				w.ask(p, r, &asked)
			}
		}
	}
	for _, p := range people {
		for _, r := range rows {
			w.ask(p, r, &asked)
		}
	}
	t.Logf("%d questions", asked)
	if asked < 600 {
		t.Errorf("only %d questions were asked", asked)
	}
	w.adminSeesNothing(people[len(people)-1])
	w.everyLookIsALine(people[3])
}

func (w *bench) ask(p *person, r right, asked *int) {
	w.t.Helper()
	rel := p.relation
	if r.none {
		rel = access.NoRelation
	}
	want := func(sure bool) bool { return w.truth[fmt.Sprint(r.act, "|", rel, "|", sure, "|", p.role)] }
	// An emergency would open what the next rows find closed: it is asked of
	// those only who may not have one, or read the case anyway.
	if r.act == domain.BreakGlass && want(true) && !w.truth[fmt.Sprint(domain.ReadCase, "|", rel, "|false|", p.role)] {
		return
	}
	check := func(where string, got, want bool) {
		if *asked++; got != want {
			w.t.Errorf("%s (%s), %s %s: %v, the table says %v", p.role, rel, where, r.rest, got, want)
		}
	}
	if r.rest != "" {
		check("REST", w.rest(p, p.plain, r), want(loosened[r.rest]))
		check("REST with step-up", w.rest(p, p.sure, r), want(true))
	}
	if r.page != "" {
		check("page "+r.page, w.page(p, r), want(true))
	}
}

// addresses are all of a case that there are, at both endpoints, to be opened.
func (w *bench) addresses() (paths []string) {
	w.t.Helper()
	for _, d := range w.endpoints() {
		if d.method == http.MethodGet && d.isOfCase() {
			paths = append(paths, d.address(w.fill.Replace("{c}")))
		}
	}
	if len(paths) < 30 {
		w.t.Errorf("found only %d addresses of a case", len(paths))
	}
	return paths
}

// open asks for one address at its endpoint.
func (w *bench) open(p *person, path string) (status int, text string) {
	w.t.Helper()
	if strings.HasPrefix(path, "/api/") {
		return w.send(p, virtual.Client(w.t), p.sure, http.MethodGet, path, "", "")
	}
	return w.send(p, p.browser, "", http.MethodGet, path, "", "")
}

// adminSeesNothing opens every address of a case that there is, as an admin IT.
func (w *bench) adminSeesNothing(p *person) {
	t := w.t
	t.Helper()
	for _, path := range w.addresses() {
		status, text := w.open(p, path)
		if status != http.StatusForbidden && status != http.StatusNotFound && status != http.StatusUnprocessableEntity {
			t.Errorf("the admin IT opens %s: %d", path, status)
		}
		if strings.Contains(text, "Paimin") || strings.Contains(text, "Rahasia") {
			t.Errorf("%s tells the admin IT who it is about", path)
		}
	}
}

// silent are pages of a case that show nothing of it.
var silent = []string{"/darurat"}

// everyLookIsALine opens every address of a case as somebody who may: each that
// shows something has a line of the trail before it is shown.
func (w *bench) everyLookIsALine(p *person) {
	t := w.t
	t.Helper()
	last := func() uint64 {
		var out struct{ Items []domain.AuditEntry }
		w.b.Must("dpo", http.MethodGet, "/audit?limit=1", nil, &out)
		return out.Items[0].Seq
	}
	shown := 0
	for _, path := range w.addresses() {
		before := last()
		status, _ := w.open(p, path)
		if status != http.StatusOK || slices.ContainsFunc(silent, func(s string) bool { return strings.HasSuffix(path, s) }) {
			continue
		}
		shown++
		if last() < before+2 { // the look, and this question
			t.Errorf("%s was shown and left no line", path)
		}
	}
	if shown < 20 {
		t.Errorf("only %d addresses were shown", shown)
	}
}

// byTwoPages gives a colleague a new password on the pages: one admin IT may not do that
// alone, and neither of the two who do it learns the password.
func (w *bench) byTwoPages(admin, head *person) {
	w.t.Helper()
	var all struct{ Items []domain.User }
	w.b.Must("admin", http.MethodGet, "/users", nil, &all)
	i := slices.IndexFunc(all.Items, func(u domain.User) bool { return u.Login == "desk" })
	post := func(p *person, path, form, words string) (text string) {
		w.t.Helper()
		status, text := w.send(p, p.browser, "", http.MethodPost, path, form, "application/x-www-form-urlencoded")
		if status != http.StatusOK || !strings.Contains(text, words) {
			w.t.Fatalf("%s: %d, and not %q: %s", path, status, words, text)
		}
		return text
	}
	part := func(pattern, text string) string {
		w.t.Helper()
		m := regexp.MustCompile(pattern).FindStringSubmatch(text)
		if m == nil {
			w.t.Fatalf("no %s in %s", pattern, text)
		}
		return m[1]
	}
	at := "/pengguna/" + string(all.Items[i].ID) + "/tautan"
	post(admin, at, "beri=1", "orang kedua harus mengonfirmasi")
	_, text := w.send(head, head.browser, "", http.MethodGet, "/penegasan", "", "")
	code := part(`<code>([A-Z2-7-]{19})</code>`, post(head, part(`action="(/penegasan/[0-9a-f]{32})"`, text), "jawab=ya", "dikonfirmasi dan dilaksanakan"))
	if _, text := w.send(admin, admin.browser, "", http.MethodGet, "/penegasan", "", ""); strings.Contains(text, code) {
		w.t.Error("who asked reads the code of who confirmed")
	}
	link := part(`/awal#([A-Z2-7-]{19})`, post(admin, at, "beri=1", "memegang sebuah kode"))
	owner := &person{browser: &http.Client{Transport: virtual.Transport(w.t), Jar: fresh(w.t)}}
	post(owner, "/awal/buka", "link="+link, "Kode dari ")
	typed := "password=sepeda+biru+di+kebun&again=sepeda+biru+di+kebun&second=" + link
	if status, text := w.send(owner, owner.browser, "", http.MethodPost, "/awal", typed, "application/x-www-form-urlencoded"); status != http.StatusUnprocessableEntity || !strings.Contains(text, "bukan kode dari orang yang mengonfirmasi") {
		w.t.Errorf("the link alone opens the account: %d", status)
	}
	post(owner, "/awal", "second="+code, "Hari ini")
}

func fresh(t *testing.T) http.CookieJar {
	t.Helper()
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	return jar
}
