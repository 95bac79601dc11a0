package integration_test

import (
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"testing"

	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/referrals/directory"
	"serasi/node/server/member"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// Whoever runs a node reads on the first page that the majority is lost, whom to
// telephone, and that work goes on; the checkup says the same.
func TestLostMajorityStandsOnTheFirstPage(t *testing.T) {
	virtual.Test(t, testLostMajorityStandsOnTheFirstPage)
}

func testLostMajorityStandsOnTheFirstPage(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "BKS")
	const phone = "0293 555 0101"
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	mgl.Must("head", http.MethodPut, "/directory/own", nodetest.At{Body: map[string]any{"code": "MGL", "name": "Balai Rekaan", "phone": phone}}, nil)
	c.WaitFor("SRK to know the number", func() bool {
		var list struct {
			Items []struct{ Profile directory.Profile }
		}
		srk.Must("head", http.MethodGet, "/directory", nil, &list)
		for _, i := range list.Items {
			if i.Profile.Phone == phone {
				return true
			}
		}
		return false
	})
	if text := firstPage(t, srk); strings.Contains(text, "Mayoritas server inti hilang") {
		t.Error("nothing is lost, and the first page says so")
	}
	var invitation struct{ Text string }
	srk.Must("admin", http.MethodPost, "/invitations", map[string]string{"code": "KDR"}, &invitation)
	mgl.Stop()
	c.Of("BKS").Stop()
	c.WaitFor("the majority to be lost", func() bool { return srk.Checkup().Has("quorum.lost") })
	text := firstPage(t, srk)
	for _, want := range []string{"Mayoritas server inti hilang", "Pekerjaan kasus di sini jalan terus", phone,
		"Pangudi Luhur", "serasi restore"} {
		if !strings.Contains(text, want) {
			t.Errorf("the first page does not say %q", want)
		}
	}
	if strings.Contains(text, "Tidak ada yang menunggu") {
		t.Error("the first page says that nothing waits")
	}
	checkOneSentence(t, srk, "BKS, MGL ("+phone+")")
	newcomer := nodetest.Admin{Balai: mgl}.Config()
	newcomer.Dir = t.TempDir()
	if _, err := member.Join(t.Context(), newcomer, "WIB", invitation.Text); err == nil ||
		!strings.Contains(err.Error(), "missing: BKS, MGL") {
		t.Errorf("a newcomer is told: %v", err)
	}
	if s, err := srk.Status(); err != nil || s.Raft.Quorum || s.Raft.Reachable != 1 || s.Lamp != health.CutOff {
		t.Errorf("the status says %+v, %v", s, err)
	}
}

// Gossip still lists silent voters as connected for a while after the health checks have missed them.
func TestTheQuorumCountsNoVoterThatTheStatusMisses(t *testing.T) {
	virtual.Test(t, testTheQuorumCountsNoVoterThatTheStatusMisses)
}

func testTheQuorumCountsNoVoterThatTheStatusMisses(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "BKS")
	srk := c.Of("SRK")
	c.WaitFor("three voters", func() bool { return status(t, srk).Raft.Reachable == 3 })
	c.Silence("MGL")
	c.Silence("BKS")
	c.WaitFor("both to be missed", func() bool {
		reachable := status(t, srk).Raft.Reachable
		var federation membership.Realm
		srk.Must("admin", http.MethodGet, "/federation", nil, &federation)
		if federation.Quorum.Heard > reachable { // it may be fewer, because the status is from the last checkup
			t.Fatalf("the status reaches %d voters, and the quorum is %+v", reachable, federation.Quorum)
		}
		return reachable == 1
	})
}

// checkOneSentence wants the same words in the checkup, in a refusal and on any page.
func checkOneSentence(t *testing.T, b *nodetest.Balai, missing string) {
	t.Helper()
	sentence := health.NoMajority(missing)
	if said := b.Checkup().NoMajority; !strings.HasSuffix(said, sentence) {
		t.Errorf("the checkup says %q", said)
	}
	err := b.Do("admin", http.MethodPost, "/invitations", map[string]string{"code": "GWA"}, nil)
	if err == nil || !strings.Contains(err.Error(), sentence) {
		t.Errorf("an invitation: %v", err)
	}
	before, after, _ := strings.Cut(domain.Indonesian.Words(sentence), missing) // a page has names for the codes
	for _, path := range []string{"/", "/cadangan", "/akun"} {
		if page := adminPage(t, b, path); !strings.Contains(page, before) || !strings.Contains(page, after) {
			t.Errorf("%s does not say it", path)
		}
	}
	page := adminPage(t, b, "/pantau") // it has the same facts in its own layout
	for _, text := range []string{"<h1>Rujukan tertunda", "Yang perlu dilakukan", "Telepon ", "serasi restore"} {
		if !strings.Contains(page, text) {
			t.Errorf("/pantau does not say %q", text)
		}
	}
}

// firstPage is what the admin sees after signing in.
func firstPage(t *testing.T, b *nodetest.Balai) string {
	t.Helper()
	text := adminPage(t, b, "/")
	if !strings.Contains(text, "Hari ini") {
		t.Fatal("the admin sees no first page")
	}
	return text
}

// adminPage signs the admin in and returns the page at a path.
func adminPage(t *testing.T, b *nodetest.Balai, path string) string {
	t.Helper()
	return pageOf(t, b, "admin", path)
}

func pageOf(t *testing.T, b *nodetest.Balai, login, path string) string {
	t.Helper()
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	browser := &http.Client{Transport: virtual.Transport(t), Jar: jar}
	defer browser.CloseIdleConnections()
	form := url.Values{"login": {login}, "password": {nodetest.Password}, "_kembali": {path}}
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, b.URL()+"/masuk", strings.NewReader(form.Encode()))
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.Header.Set("Origin", b.URL())
	r.Header.Set("Sec-Fetch-Site", "same-origin")
	answer, err := browser.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = answer.Body.Close() }()
	text, err := io.ReadAll(answer.Body)
	if err != nil || answer.StatusCode != http.StatusOK {
		t.Fatalf("no page at %s: %s, %v", path, answer.Status, err)
	}
	return string(text)
}

// The others can return to a survivor that joined late. It sends them the history in
// parts, although the first parts do not list it as a member yet.
func TestAllReturnToASurvivorThatJoinedLate(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAllReturnToASurvivorThatJoinedLate)
}

func testAllReturnToASurvivorThatJoinedLate(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	before := len(srk.Events())
	c.WaitFor("more to tell than fits in one lesson", func() bool {
		for _, b := range c.Balai {
			_ = b.Do("admin", http.MethodPost, "/membership/keys", map[string]any{"use": "seal"}, nil) // the last may be on its way
		}
		return len(srk.Events()) > before+16
	})
	late := c.Join("GWA")
	for _, b := range c.Balai {
		c.WaitFor("three voters", func() bool { return status(t, b).Raft.Voters == 3 })
	}
	late.WaitLevel()
	for _, b := range c.Balai {
		b.Stop()
	}
	late.Recover()
	late.Start()
	for _, b := range []*nodetest.Balai{srk, mgl} {
		b.Rejoin()
		b.Start()
	}
	for _, b := range c.Balai {
		b.WaitLevel()
	}
	c.Check()
}
