package pages_test

import (
	"fmt"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/partnerintake"
	"serasi/node/tests/webtest"
)

func TestEverybodyTriesEveryPageOfPartners(t *testing.T) {
	staff, stranger := webtest.TwoPorts(t)
	writer := webtest.NewAgent(staff, stranger, "M00001", "penulis", partnerintake.Manager)
	sent := writer.Post("/meja/kirim", "name", "Wagiman", "need", "kursi roda", "urgency", "normal").Request.URL.Path
	c := staff.OpenCase(domain.NotUrgent)
	_, err := staff.Cases.AddConsent(t.Context(), webtest.Ani, c.ID, domain.Consent{
		Scope: domain.ForSharing, Recipient: "M00001", Purpose: "rujukan", How: "spoken", GivenBy: "person",
	})
	staff.OK(err)
	letter, err := staff.Partners.Refer(t.Context(), webtest.Head, c.ID,
		referral.NewPartnerReferral{Partner: "M00001", Reason: "jauh", Wanted: "asrama"})
	staff.OK(err)

	// For each of partnerintake.Roles and for the manager of another partner: y is let in, - is refused, ? finds nothing.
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
	var agents []*webtest.World
	for i, role := range partnerintake.Roles {
		agents = append(agents, webtest.NewAgent(staff, stranger, "M00001", fmt.Sprint("orang", i), role))
	}
	agents = append(agents, webtest.NewAgent(staff, stranger, "M00002", "lain", partnerintake.Manager))
	staffAtPublic := &webtest.World{Services: staff.Services, Server: stranger.Server, Client: staff.Client}
	agentAtStaff := &webtest.World{Services: staff.Services, Server: staff.Server, Client: writer.Client}

	source, err := os.ReadFile("../../web/referrals/partnerui/agent.go")
	staff.OK(err)
	routes := regexp.MustCompile(`agentRoute\(r, "(\w+) (\S+)", partnerintake`).FindAllStringSubmatch(string(source), -1)
	if open := strings.Count(string(source), "agentRoute(") - len(routes); open != 5 {
		t.Errorf("%d pages of partners need no account", open)
	}
	for _, route := range routes {
		path := strings.NewReplacer("/meja/kiriman/{kiriman}", sent, "{surat}", string(letter.ID)).Replace(route[2])
		try := func(w *webtest.World) webtest.Answer {
			if route[1] == http.MethodPost {
				return w.Post(path)
			}
			return w.Get(path)
		}
		got := ""
		for i, agent := range agents {
			a := try(agent)
			got += map[int]string{200: "y", 409: "y", 422: "y", 403: "-", 404: "?"}[a.StatusCode]
			if (i == 0 || i == len(agents)-1) && (a.Has("Wagiman") || a.Has(c.Number)) {
				t.Errorf("%s shows agent %d what is not theirs", route[0], i)
			}
		}
		if got != want[route[2]] {
			t.Errorf("%s %s: %s, want %s", route[1], route[2], got, want[route[2]])
		}
		staff.See(try(stranger), "Masuk sebagai mitra")
		staff.See(try(staffAtPublic), "Masuk sebagai mitra")
		staff.See(try(agentAtStaff), "Tidak ditemukan")
	}
	if a := agentAtStaff.Get("/kotak?pintu=partner"); a.Request.URL.Path != "/masuk" {
		t.Errorf("a partner at the staff's port gets to %s", a.Request.URL.Path)
	}
	writer.See(writer.Post("/meja/surat/"+string(letter.ID), "answer", "diterima"), "Sudah dijawab")
	staff.See(staff.Get("/rujukan/luar/"+string(letter.ID)), "penulis")
}

func TestAPartnersWordsOutliveTheSession(t *testing.T) {
	staff, public := webtest.TwoPorts(t)
	w := webtest.NewAgent(staff, public, "M00001", "endah", partnerintake.Facilitator)
	w.Post("/meja/keluar")
	asked := w.Post("/meja/kirim", "need", "kursi roda", "urgency", "normal")
	again := w.Post("/meja/masuk", webtest.WithHiddenFields(asked, "login", "endah", "password", webtest.AgentPassword)...)
	w.See(again, `action="/meja/kirim"`)
	w.See(w.Post("/meja/kirim", webtest.WithHiddenFields(again)...), "kursi roda", "Tersimpan")
}

func TestAPartnersFormIsDoneOnce(t *testing.T) {
	staff, public := webtest.TwoPorts(t)
	w := webtest.NewAgent(staff, public, "M00001", "endah", partnerintake.Facilitator)
	form := w.Get("/meja/kirim").Filled(t, "need", "kursi roda", "urgency", "normal")
	send := func() webtest.Answer { return w.Do(w.Request("/meja/kirim", form)) }
	first := send().Request.URL.Path
	w.Now = w.Now.Add(5 * time.Minute)
	w.Do(w.Request("/meja/kirim", w.Get("/meja/kirim").Filled(t))) // any form makes the site drop old answers from memory
	if again := send().Request.URL.Path; again != first {
		t.Errorf("five minutes later it leads to %s, not %s", again, first)
	}
	w.Post("/meja/keluar")
	if again := w.Post("/meja/masuk", webtest.WithHiddenFields(send(), "login", "endah", "password", webtest.AgentPassword)...); again.Request.URL.Path != first {
		t.Errorf("in a new session it leads to %s, not %s", again.Request.URL.Path, first)
	}
}

func TestAVolunteerWithAnEmergencyGetsTheNumber(t *testing.T) {
	staff, public := webtest.TwoPorts(t)
	p, err := staff.Directory.Profile(t.Context(), webtest.Head)
	staff.OK(err)
	p.Phone = "0271 555 010"
	_, err = staff.Directory.SetProfile(t.Context(), webtest.Head, p.Version, p)
	staff.OK(err)
	volunteer := webtest.NewAgent(staff, public, "M00001", "relawan", partnerintake.Facilitator)
	volunteer.See(volunteer.Post("/meja/kirim", "need", "tidak makan", "urgency", "24h", "buat", "teruskan"), `href="tel:0271555010"`, "0271 555 010")
}
