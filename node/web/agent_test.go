package web_test

import (
	"context"
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/district"
	"serasi/node/partner"
	"serasi/node/room"
	"serasi/node/web"
)

func (w *world) newDistrict() *district.Register {
	accounts, err := access.New(access.Config{Store: w.shelf, Clock: w.clock, Cost: access.Cost{Time: 1, Memory: 8, Threads: 1}})
	w.ok(err)
	register, err := district.Open(district.Config{
		Blobs: struct{ caseload.Blobs }{},
		Base: room.Base{
			Guard: casework.Guard{Store: w.shelf, Gate: w.gate, Trail: access.Trail{Clock: w.clock}},
			Balai: "SRK",
			Zone:  wib,
			Clock: w.clock,
			NewID: w.newID,
			Shred: func(context.Context, ...string) error { return nil },
		},
		Accounts: accounts,
		Cases:    w.load,
		Partners: w.partners,
	})
	w.ok(err)
	return register
}

const agentPassword = "sebelas ikan di kolam"

// twoPorts returns a supervisor at the staff's port, and a stranger at the public one.
func twoPorts(t *testing.T) (staff, public *world) {
	var cfg *web.Config
	staff = newStrictWorld(t, supervisor, func(c *web.Config) { cfg = c })
	site, err := web.New(*cfg)
	staff.ok(err)
	public = &world{rooms: staff.rooms, srv: httptest.NewServer(site.PublicHandler())}
	t.Cleanup(public.srv.Close)
	public.newBrowser()
	for _, name := range []string{"LKS Kasih", "LKS Lain"} {
		_, err := staff.partners.Add(t.Context(), head, partner.Details{Name: name, Kind: "lks"})
		staff.ok(err)
	}
	return staff, public
}

// newAgent makes an account on the staff's pages, and returns the browser in which its owner has set it up.
func newAgent(staff, public *world, code, login string, role district.Role) *world {
	staff.t.Helper()
	given := staff.post("/mitra/"+code+"/akun", "login", login, "name", login, "role", string(role))
	agent := *public
	agent.newBrowser()
	link := regexp.MustCompile(`/meja/awal#[\w-]+`).FindString(given.body)
	agent.see(agent.post("/meja/awal", "link", link, "password", agentPassword, "again", agentPassword), "Rujuk seseorang")
	return &agent
}

func TestEverybodyTriesEveryPageOfPartners(t *testing.T) {
	staff, stranger := twoPorts(t)
	writer := newAgent(staff, stranger, "M00001", "penulis", district.Manager)
	sent := writer.post("/meja/kirim", "name", "Wagiman", "need", "kursi roda").Request.URL.Path
	c := staff.open(casework.NotUrgent)
	_, err := staff.load.AddConsent(t.Context(), ani, c.ID, casework.Consent{
		Scope: casework.ForSharing, Recipient: "M00001", Purpose: "rujukan", How: "spoken", GivenBy: "person",
	})
	staff.ok(err)
	letter, err := staff.partners.Refer(t.Context(), head, c.ID, referral.NewOutside{Partner: "M00001", Reason: "jauh", Wanted: "asrama"})
	staff.ok(err)

	// For each of district.Roles and for the manager of another partner: y is let in, - is refused, ? finds nothing.
	want := map[string]string{
		"/meja":                             "yyyyyyy",
		"/meja/akun":                        "yyyyyyy",
		"/meja/kirim":                       "yyyyyyy",
		"/meja/kiriman/{kiriman}":           "?yyyyy?",
		"/meja/kiriman/{kiriman}/ubah":      "?yyyyy?",
		"/meja/kiriman/{kiriman}/surat":     "?yyyyy?",
		"/meja/kiriman/{kiriman}/kunjungan": "?-yy-y?",
		"/meja/surat/{surat}":               "--yyyy?",
		"/meja/tempat":                      "---y-yy",
	}
	var agents []*world
	for i, role := range district.Roles {
		agents = append(agents, newAgent(staff, stranger, "M00001", fmt.Sprint("orang", i), role))
	}
	agents = append(agents, newAgent(staff, stranger, "M00002", "lain", district.Manager))
	staffAtPublic := &world{rooms: staff.rooms, srv: stranger.srv, http: staff.http}
	agentAtStaff := &world{rooms: staff.rooms, srv: staff.srv, http: writer.http}

	source, err := os.ReadFile("agent.go")
	staff.ok(err)
	routes := regexp.MustCompile(`agentRoute\("(\w+) (\S+)", district`).FindAllStringSubmatch(string(source), -1)
	if open := strings.Count(string(source), "agentRoute(") - len(routes); open != 5 {
		t.Errorf("%d pages of partners need no account", open)
	}
	for _, route := range routes {
		path := strings.NewReplacer("/meja/kiriman/{kiriman}", sent, "{surat}", string(letter.ID)).Replace(route[2])
		try := func(w *world) answer {
			if route[1] == http.MethodPost {
				return w.post(path)
			}
			return w.get(path)
		}
		got := ""
		for i, agent := range agents {
			a := try(agent)
			got += map[int]string{200: "y", 409: "y", 422: "y", 403: "-", 404: "?"}[a.StatusCode]
			if (i == 0 || i == len(agents)-1) && (a.has("Wagiman") || a.has(c.Number)) {
				t.Errorf("%s shows agent %d what is not theirs", route[0], i)
			}
		}
		if got != want[route[2]] {
			t.Errorf("%s %s: %s, want %s", route[1], route[2], got, want[route[2]])
		}
		staff.see(try(stranger), "Masuk sebagai mitra")
		staff.see(try(staffAtPublic), "Masuk sebagai mitra")
		staff.see(try(agentAtStaff), "Tidak ditemukan")
	}
	if a := agentAtStaff.get("/kiriman"); a.Request.URL.Path != "/masuk" {
		t.Errorf("a partner at the staff's port gets to %s", a.Request.URL.Path)
	}
	writer.see(writer.post("/meja/surat/"+string(letter.ID), "answer", "diterima"), "Sudah dijawab")
	staff.see(staff.get("/rujukan/luar/"+string(letter.ID)), "penulis")
}

func withHiddenFields(a answer, pairs ...string) []string {
	for _, m := range regexp.MustCompile(`type="hidden" name="(.*?)" value="(.*?)"`).FindAllStringSubmatch(a.body, -1) {
		pairs = append(pairs, m[1], html.UnescapeString(m[2]))
	}
	return pairs
}

func TestAPartnersWordsOutliveTheSession(t *testing.T) {
	staff, public := twoPorts(t)
	w := newAgent(staff, public, "M00001", "endah", district.Facilitator)
	w.post("/meja/keluar")
	asked := w.post("/meja/kirim", "need", "kursi roda")
	again := w.post("/meja/masuk", withHiddenFields(asked, "login", "endah", "password", agentPassword)...)
	w.see(again, `action="/meja/kirim"`)
	w.see(w.post("/meja/kirim", withHiddenFields(again)...), "kursi roda", "Tersimpan")
}

func TestAPartnersFormIsDoneOnce(t *testing.T) {
	staff, public := twoPorts(t)
	w := newAgent(staff, public, "M00001", "endah", district.Facilitator)
	form := w.get("/meja/kirim").filled(t, "need", "kursi roda")
	send := func() answer { return w.do(w.request("/meja/kirim", form)) }
	first := send().Request.URL.Path
	w.now = w.now.Add(5 * time.Minute)
	w.do(w.request("/meja/kirim", w.get("/meja/kirim").filled(t))) // any form makes the site drop old answers from memory
	if again := send().Request.URL.Path; again != first {
		t.Errorf("five minutes later it leads to %s, not %s", again, first)
	}
	w.post("/meja/keluar")
	if again := w.post("/meja/masuk", withHiddenFields(send(), "login", "endah", "password", agentPassword)...); again.Request.URL.Path != first {
		t.Errorf("in a new session it leads to %s, not %s", again.Request.URL.Path, first)
	}
}

func TestAVolunteerWithAnEmergencyGetsTheNumber(t *testing.T) {
	staff, public := twoPorts(t)
	p, err := staff.directory.Profile(t.Context(), head)
	staff.ok(err)
	p.Phone = "0271 555 010"
	_, err = staff.directory.SetProfile(t.Context(), head, p.Version, p)
	staff.ok(err)
	volunteer := newAgent(staff, public, "M00001", "relawan", district.Facilitator)
	volunteer.see(volunteer.post("/meja/kirim", "need", "tidak makan", "urgency", "24h", "buat", "teruskan"), `href="tel:0271555010"`, "0271 555 010")
}
