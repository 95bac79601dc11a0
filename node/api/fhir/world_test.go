package fhir_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"iter"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/api/apigateway"
	"serasi/node/api/fhir"
	"serasi/node/api/partnerapi"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
	"serasi/node/tests/featuretest"
	"serasi/node/tests/tasktest"
)

const (
	nik  = "3372015708150001"
	base = "https://balai.example/fhir"
)

var (
	ctx          = context.Background()
	worker, head = staff(1, domain.Worker), staff(2, domain.Head)

	// These two have no grant.
	desk   = domain.Actor{User: staff(3, "").User, Roles: []domain.Role{domain.FrontDesk}}
	onDuty = domain.Actor{User: staff(4, "").User, Roles: []domain.Role{domain.Worker}}
)

func staff(n int, role domain.Role) domain.Actor {
	id := domain.UserID(fmt.Sprintf("%032d", n))
	return domain.Actor{User: id, Name: "Rina", Roles: []domain.Role{role}, Unit: "anak", StepUp: true, Grants: domain.ConfidentialityGroups}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, domain.FieldErrors(err)))
	}
	return v
}

// world is a balai with a hospital whose program has a token.
type world struct {
	t         testing.TB
	now       time.Time
	store     *domaintest.Store
	cases     *caseload.Cases
	partners  *partner.Register
	register  *partnerintake.StaffService
	apps      *partnerapp.Service
	taskIndex *tasklist.Index
	blobs     blobs
	log       bytes.Buffer
	api       apigateway.API
	gate      http.Handler
	token     string
}

// index finds nothing.
type index struct{ caseload.Index }

func (index) Load(all iter.Seq[domain.Entry]) error {
	for range all {
	}
	return nil
}

func (index) Put(domain.Entry) error                      { return nil }
func (index) Find(domain.Query) []domain.CaseID           { return nil }
func (index) Doubles(domain.Person, int) []caseload.Match { return nil }

// blobs are named by their digest.
type blobs struct {
	caseload.Blobs
	*sync.Map
}

func (b blobs) PutBlob(_ context.Context, _ string, r io.Reader) (string, int64, string, error) {
	content, err := io.ReadAll(r)
	digest := fmt.Sprintf("%x", sha256.Sum256(content))
	b.Store(digest[:32], string(content))
	return digest[:32], int64(len(content)), digest, err
}

func (b blobs) OpenBlob(_, name string) (io.ReadCloser, error) {
	content, _ := b.Load(name)
	return io.NopCloser(strings.NewReader(content.(string))), nil
}

func (b blobs) HasBlob(name string) bool {
	_, found := b.Load(name)
	return found
}

func newWorld(t testing.TB) *world {
	w := newWorldWithoutIndex(t)
	w.ok(w.cases.Rebuild(ctx, nil))
	return w
}

func newWorldWithoutIndex(t testing.TB) *world {
	w := &world{t: t, now: time.Date(2026, 3, 2, 3, 0, 0, 0, time.UTC), store: &domaintest.Store{}, blobs: blobs{Map: &sync.Map{}}}
	clock := func() time.Time { return w.now }
	base := featuretest.Base("SRK", w.store, clock)
	accounts := must(access.New(access.Config{Store: w.store, Clock: clock, Cost: access.Cost{Time: 1, Memory: 8, Threads: 1}}))
	w.cases = must(caseload.New(caseload.Config{Base: base, Index: index{}, Blobs: w.blobs}))
	w.taskIndex = tasktest.IndexOver(w.cases)
	w.store.KeepHistory()
	w.partners = must(partner.Open(partner.Config{Base: base, Cases: w.cases}))
	w.register = must(
		partnerintake.Open(partnerintake.Config{Base: base, Accounts: accounts, Cases: w.cases, Partners: w.partners, Blobs: w.blobs}),
	)
	w.apps = must(partnerapp.New(partnerapp.Config{Base: base, Desk: w.register.Desk()}))
	for _, a := range []domain.Actor{worker, head, desk, onDuty} {
		row := map[string]any{"id": a.User, "roles": a.Roles, "unit": a.Unit, "password": "x"}
		w.ok(w.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Users, "", string(a.User), row) }))
	}
	duty := access.Duty{Users: []domain.UserID{onDuty.User}}
	w.ok(w.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Settings, "", "duty", duty) }))
	w.token = w.addHospital("RSUD Contoh")
	w.restart()
	return w
}

// restart builds the API anew, so that it has nothing in memory.
func (w *world) restart() {
	clock := func() time.Time { return w.now }
	name := func(domain.BalaiCode) string { return "Sentra Contoh" }
	w.api = fhir.API(fhir.Config{Desk: w.register.Desk(), Balai: "SRK", Name: name, Zone: time.FixedZone("WIB", 7*3600), Clock: clock})
	apis := []apigateway.API{w.api, fhir.TokenAPI(w.apps), partnerapi.API(partnerapi.Config{Desk: w.register.Desk()})}
	w.gate = apigateway.New(apigateway.Config{
		Apps: w.apps, APIs: apis, Balai: "SRK", URL: func() string { return strings.TrimSuffix(base, "/fhir") }, Clock: clock,
		Log: slog.New(slog.NewTextHandler(&w.log, &slog.HandlerOptions{Level: slog.LevelDebug})),
	}).Before(http.NotFoundHandler())
}

func (w *world) addHospital(name string) (token string) {
	code := must(w.partners.Add(ctx, head, partner.Details{Name: name, Kind: "rumah sakit"})).Code
	must(w.apps.SetTerms(ctx, head, code, partnerapp.AppTerms{Purpose: "Rujukan pasien", Scopes: []partnerapp.Scope{partnerapp.FHIR, partnerapp.Referrals}}))
	return must(w.apps.AddToken(ctx, head, code, partnerapp.NewAppToken{})).Tokens[0].Secret
}

func (w *world) ok(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err, domain.FieldErrors(err))
	}
}

// An answer is what the API said.
type answer struct {
	*httptest.ResponseRecorder
	t     testing.TB
	asked string
	json  any
}

// call makes a call that must be answered with a status. Headers are names and values by turns.
func (w *world) call(status int, method, path, body string, headers ...string) answer {
	w.t.Helper()
	return w.try(method, path, body, headers...).is(status)
}

func (a answer) is(status int) answer {
	a.t.Helper()
	if a.Code != status {
		a.t.Fatalf("%s: %d, want %d: %s", a.asked, a.Code, status, a.Body)
	}
	return a
}

func (a answer) says(words string) {
	a.t.Helper()
	if !strings.Contains(a.Body.String(), words) {
		a.t.Errorf("%s: %q is not in %s", a.asked, words, a.Body)
	}
}

// send makes a call of any API.
func (w *world) send(method, path, body string, headers ...string) answer {
	w.t.Helper()
	r := httptest.NewRequest(method, path, strings.NewReader(body))
	r.Header.Set("Authorization", "Bearer "+w.token)
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	a := answer{ResponseRecorder: httptest.NewRecorder(), t: w.t, asked: method + " " + path}
	w.gate.ServeHTTP(a, r)
	w.now = w.now.Add(time.Second)
	if a.Code != http.StatusNotModified {
		w.ok(json.Unmarshal(a.Body.Bytes(), &a.json))
	}
	return a
}

// try makes a call that must be answered in FHIR, with any status.
func (w *world) try(method, path, body string, headers ...string) answer {
	w.t.Helper()
	a := w.send(method, base+strings.TrimPrefix(path, base), body, headers...)
	status := a.Code
	if status == http.StatusNotModified {
		return a
	}
	w.ok(fhir.CheckSent(a.Body.Bytes()))
	if isOutcome := a.at("resourceType") == "OperationOutcome"; isOutcome != (status >= 400) || !strings.HasPrefix(a.Header().Get("Content-Type"), "application/fhir+json") {
		w.t.Fatalf("%s %s: %d, %s: %s", method, path, status, a.Header(), a.Body)
	}
	if dir := os.Getenv(answersFolder); dir != "" {
		w.ok(os.WriteFile(filepath.Join(dir, fmt.Sprintf("%x", sha256.Sum256(a.Body.Bytes()))), a.Body.Bytes(), 0o600))
	}
	return a
}

// at returns what stands at a path such as entry.0.resource.id; "#" counts a list.
func (a answer) at(path string) string {
	v := a.json
	for step := range strings.SplitSeq(path, ".") {
		list, _ := v.([]any)
		fields, _ := v.(map[string]any)
		if i, err := strconv.Atoi(step); err == nil && i < len(list) {
			v = list[i]
		} else if v = fields[step]; step == "#" {
			v = len(list)
		}
	}
	if v == nil {
		return ""
	}
	return fmt.Sprint(v)
}

// has takes paths and what must stand there by turns.
func (a answer) has(pairs ...string) answer {
	a.t.Helper()
	for i := 0; i < len(pairs); i += 2 {
		if got := a.at(pairs[i]); got != pairs[i+1] {
			a.t.Errorf("%s is %q, want %q in %s", pairs[i], got, pairs[i+1], a.Body)
		}
	}
	return a
}

// sample returns a file of testdata, in which old texts are replaced by new ones.
func sample(name string, oldNew ...string) string {
	text := string(must(os.ReadFile("testdata/" + name + ".json")))
	for i := 0; i < len(oldNew); i += 2 {
		if !strings.Contains(text, oldNew[i]) {
			panic(name + " has no " + oldNew[i])
		}
		text = strings.Replace(text, oldNew[i], oldNew[i+1], 1)
	}
	return text
}

// withEntries is the sample referral with more resources at its end.
func withEntries(resources ...string) string {
	text := strings.TrimSuffix(strings.TrimSpace(sample("referral")), "]}")
	for _, r := range resources {
		text += `,{"resource":` + r + `}`
	}
	return text + "]}"
}

// idIn returns the id of the referral that a transaction made.
func idIn(a answer) string {
	for i := range must(strconv.Atoi(a.at("entry.#"))) {
		if _, id, found := strings.Cut(a.at(fmt.Sprint("entry.", i, ".response.location")), "/"); found {
			return id
		}
	}
	return ""
}

func (w *world) refer(bundle string) (id string) {
	w.t.Helper()
	return idIn(w.call(200, "POST", "", bundle))
}

func (w *world) get(path string) answer {
	w.t.Helper()
	return w.call(200, "GET", path, "")
}

// arrived is a referral as staff read it.
func (w *world) arrived(id string) partnerintake.InboundReferral {
	return must(w.register.Get(ctx, worker, partnerintake.ID(id)))
}

func (w *world) decide(id string, in partnerintake.ReferralDecision) domain.CaseID {
	return must(w.register.Decide(ctx, worker, partnerintake.ID(id), in)).Case
}

var acceptAndTell = partnerintake.ReferralDecision{Accept: true, Agrees: "guardian", Text: "Silakan datang."}

func (w *world) referrals() int { return w.store.Count(table.PartnerReferralCards) }
