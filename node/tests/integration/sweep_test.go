package integration_test

import (
	"cmp"
	"encoding/json"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/web"
)

// A sweptEndpoint is one page or call of the staff's port.
type sweptEndpoint struct {
	method, path, body string
	name               string   // of a call
	rights             []string // one of them opens it; "" stands for everybody with an account
	public             bool
	emptyForm          bool
	needsQuery         bool
}

var pathPart = regexp.MustCompile(`\{\w+\}`)

func (d sweptEndpoint) isOfCase() bool {
	return strings.HasPrefix(d.path, "/kasus/{id}") || strings.HasPrefix(d.path, "/api/v1/cases/{id}")
}

func (d sweptEndpoint) address(caseID string) string {
	month := time.Now().Format("2006-01")
	fill := strings.NewReplacer("{id}", caseID, "{case}", caseID, "{$}", "", "{month}", month, "{bulan}", month, "{balai}", "SRK")
	return pathPart.ReplaceAllString(fill.Replace(d.path), nobody)
}

// pageEndpoints are the pages of the staff's port.
func (w *bench) pageEndpoints() (endpoints []sweptEndpoint) {
	for _, r := range w.b.Routes() {
		d := sweptEndpoint{method: r.Method, path: r.Path, public: r.Open, emptyForm: r.Calls == web.OnlyForm}
		for _, act := range r.Rights {
			d.rights = append(d.rights, string(act))
		}
		// These answer only when something happens.
		if !r.PublicPort && r.Path != "/layar/berikut" {
			endpoints = append(endpoints, d)
		}
	}
	return endpoints
}

func (w *bench) endpoints() []sweptEndpoint {
	return slices.Concat(w.callEndpoints(), w.pageEndpoints())
}

type bodySchema struct {
	Ref        string `json:"$ref"`
	Type       any
	Format     string
	Enum       []any
	Required   []string
	Properties map[string]bodySchema
}

// least is the smallest value of the right shape, so that a request gets as far as its use case.
func (s bodySchema) least(all map[string]bodySchema) any {
	switch {
	case s.Ref != "":
		return all[filepath.Base(s.Ref)].least(all)
	case len(s.Enum) > 0:
		return s.Enum[0]
	case s.Format == "date-time":
		return time.Now()
	case s.Type == "string":
		return nobody
	case s.Type == "boolean":
		return true
	case s.Type == "integer":
		return 1
	case s.Type != "object":
		return []any{}
	}
	fields := map[string]any{}
	for _, name := range s.Required {
		fields[name] = s.Properties[name].least(all)
	}
	return fields
}

func (w *bench) callEndpoints() (endpoints []sweptEndpoint) {
	var document struct {
		Components struct{ Schemas map[string]bodySchema }
		Paths      map[string]map[string]struct {
			OperationID string
			Rights      []string `json:"x-right"`
			Security    []map[string]any
			Parameters  []struct {
				In       string
				Required bool
			}
			RequestBody struct {
				Content map[string]struct{ Schema bodySchema }
			}
		}
	}
	nodetest.ReadOpenAPI(w.b, &document)
	for _, path := range slices.Sorted(maps.Keys(document.Paths)) {
		for _, method := range slices.Sorted(maps.Keys(document.Paths[path])) {
			op := document.Paths[path][method]
			d := sweptEndpoint{method: strings.ToUpper(method), path: path, name: op.OperationID, rights: op.Rights}
			d.public = len(op.Security) == 0 && slices.Contains(op.Rights, "")
			for _, p := range op.Parameters {
				d.needsQuery = d.needsQuery || p.In == "query" && p.Required
			}
			if content, found := op.RequestBody.Content["application/json"]; found {
				body, _ := json.Marshal(content.Schema.least(document.Components.Schemas)) // plain values
				d.body = string(body)
			}
			endpoints = append(endpoints, d)
		}
	}
	return endpoints
}

// Somebody without an account, a partner and each profession try every page and call, on a case that they
// help with and on another. Without PROOF=1 they take the endpoints by turns.
func TestNobodyGetsMoreThanTheTableSays(t *testing.T) {
	virtual.Test(t, testNobodyGetsMoreThanTheTableSays)
}

func testNobodyGetsMoreThanTheTableSays(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	b := c.Of("SRK")
	w := &bench{t: t, b: b, truth: truthOf(t)}
	cases := map[access.Relation]domain.CaseID{}
	for relation, name := range map[access.Relation]string{access.InTeam: "Paimin", access.SameBalai: "Wagiman " + unseenWord} {
		id := b.Open(name, map[string]any{"need": map[bool]string{true: needWord, false: unseenWord}[relation == access.InTeam]}).ID
		b.Note(id, "progress", unseenWord)
		b.Document(id, "medical", unseenWord, unseenWord)
		b.Claim(id, domain.DetailMother, unseenWord, domain.Stated, "")
		cases[relation] = id
	}
	people := []*person{{role: "stranger", browser: virtual.Client(t)}, w.enterAsPartner()}
	for _, role := range staffing.Roles[slices.Index(staffing.Roles, staffing.Psychologist):] {
		member := access.NewTeamMember{User: b.Hire(string(role), role), As: string(role)}
		if role == staffing.Secretariat || role == staffing.Watcher || role == staffing.Ministry {
			member.As = "pekerja sosial" // a supervisor's mistake opens nothing
		}
		b.Must("head", http.MethodPost, "/cases/"+string(cases[access.InTeam])+"/team", member, nil)
		people = append(people, w.enter(string(role), role, ""))
	}
	endpoints := w.endpoints()
	statuses := map[int]int{}
	for i, p := range people {
		p.browser.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
		for n, d := range endpoints {
			signsOut := d.method == http.MethodPost && slices.Contains([]string{"/keluar", "/akun/sesi", "/layar"}, d.path)
			for relation, id := range cases {
				if !signsOut && (os.Getenv("PROOF") != "" || n%len(people) == i) {
					statuses[w.sweep(p, d, relation, string(id))]++
				}
			}
		}
		first := "/"
		if domain.Role(p.role) == staffing.Watcher {
			first = "/pantau"
		} else if domain.Role(p.role) == staffing.Ministry {
			first = "/nasional"
		}
		if status, _ := w.send(p, p.browser, "", http.MethodGet, first, "", ""); p.sure != "" && status != http.StatusOK {
			t.Errorf("the %s gets %d for the first page, so the refusals prove nothing", p.role, status)
		}
	}
	if t.Logf("%d doors; answers by status: %v", len(endpoints), statuses); len(endpoints) < 500 ||
		statuses[403] < 2*(statuses[400]+statuses[422]) {
		t.Error("too few requests got as far as the permission table")
	}
	w.trailAgreesWithTable(people)
	c.Check()
}

// unseenWord stands in all that no profession may see.
const unseenWord = "Terlarangsekali"

// needWord is why Paimin is here, which only those in his team read who work with health.
const needWord = "Sebabnyasekali"

func (w *bench) tableLets(role domain.Role, relation access.Relation, act string) bool {
	return w.truth[act+"|"+string(relation)+"|true|"+string(role)]
}

// knock sends the least that an endpoint takes.
func (w *bench) knock(p *person, d sweptEndpoint, caseID string) (status int, text string) {
	w.t.Helper()
	sender, media := p.browser, "application/x-www-form-urlencoded"
	if d.name != "" {
		sender, media = virtual.Client(w.t), "application/json" // REST refuses cookies
	}
	return w.send(p, sender, cmp.Or(p.sure, p.plain), d.method, d.address(caseID), d.body, media)
}

func (w *bench) sweep(p *person, d sweptEndpoint, relation access.Relation, id string) int {
	w.t.Helper()
	if !strings.Contains(d.path, "{id}") {
		relation = access.InTeam // lists show the cases that one helps with
	}
	may := d.public || p.sure != "" && d.emptyForm || p.sure != "" && slices.ContainsFunc(d.rights, func(act string) bool {
		return act == "" || w.tableLets(p.role, relation, act)
	})
	status, text := w.knock(p, d, id)
	knowsPaimin := w.tableLets(p.role, access.InTeam, string(access.Assist))
	knowsWhy := slices.Contains([]domain.Role{staffing.Psychologist, staffing.Nurse, staffing.Therapist}, domain.Role(p.role))
	leaks := strings.Contains(text, unseenWord) || !knowsPaimin && strings.Contains(text, "Paimin") || !knowsWhy && strings.Contains(text, needWord)
	if leaks || !may && status < 300 || status == http.StatusInternalServerError {
		w.t.Errorf("%s %s by the %s: status %d; the table lets them: %v; leaks: %v", d.method, d.path, p.role, status, may, leaks)
	}
	return status
}

// trailAgreesWithTable finds what was done although its answer, a redirect, did not say so.
func (w *bench) trailAgreesWithTable(people []*person) {
	acts := meanings(w.t)
	for query := ""; ; {
		var page domain.Page[domain.AuditEntry]
		w.b.Must("dpo", http.MethodGet, "/audit?limit=100"+query, nil, &page)
		for _, line := range page.Items {
			swept := slices.ContainsFunc(people, func(p *person) bool { return p.role == line.Role })
			// Whoever sees a list may take it away without names; the trail calls that an export too.
			takeAway := line.Act == string(domain.Export) && strings.HasPrefix(line.What, "list ")
			ownDay := line.What == "errands" // recorded as "find" for every role
			if swept && !takeAway && !ownDay && line.Outcome == domain.Done && acts[line.Act] != "" && !w.tableLets(line.Role, access.InTeam, line.Act) {
				w.t.Errorf("the %s did %q (%s)", line.Role, line.Act, line.What)
			}
		}
		if query = "&cursor=" + page.Next; page.Next == "" {
			return
		}
	}
}

// enterAsPartner signs an agent in at the public port, and has them present that session at the
// staff's port: as their own cookie, as the staff's cookie, and as a token.
func (w *bench) enterAsPartner() *person {
	var account client.PartnerAccount
	public := w.b.PublicURL()
	w.b.Must("head", http.MethodPost, "/partners", map[string]string{"name": "Puskesos Contoh", "kind": "puskesos"}, nil)
	owner := client.NewPartnerAccount{Login: "endah", Name: "Endah", Role: "manajer"}
	w.b.Must("head", http.MethodPost, "/partners/M00001/accounts", owner, &account)
	p := &person{role: "partner", browser: &http.Client{Transport: virtual.Transport(w.t), Jar: fresh(w.t)}}
	form := url.Values{"link": {account.Link.Code}, "password": {nodetest.Password}, "again": {nodetest.Password}}
	answer, err := p.browser.PostForm(public+"/meja/awal", form)
	if err != nil || answer.Body.Close() != nil || answer.Request.URL.Path != "/meja" {
		w.t.Fatalf("the partner is not signed in: %v, %v", answer, err)
	}
	session, err := answer.Request.Cookie("serasi-SRK-mitra")
	if err != nil {
		w.t.Fatal(err)
	}
	p.plain = session.Value
	p.browser.Jar.SetCookies(answer.Request.URL, []*http.Cookie{{Name: "serasi-SRK", Value: session.Value, Path: "/"}})
	return p
}
