package integration_test

import (
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/domain/forms"
	"serasi/node/office/circular"
	"serasi/node/office/report/national"
	"serasi/node/server"
	"serasi/node/server/backup"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// rotateKey returns when the node runs with the new key, and the ledger lists no previous one.
func rotateKey(c *nodetest.Cluster, b *nodetest.Balai, use string) {
	b.Must("admin", http.MethodPost, "/membership/keys", map[string]any{"use": use}, nil)
	c.WaitFor("it to open again with its new key", func() bool { return c.Revive() > 0 })
	b.WaitLevel()
	c.WaitFor("its previous key to end", func() bool {
		var own membership.Membership
		err := b.Do("admin", http.MethodGet, "/membership", nil, &own)
		return err == nil && !slices.ContainsFunc(own.Keys, func(k membership.MemberKey) bool { return k.Before != "" })
	})
}

// GWA is switched off before it has used its new key, and misses two rotations of the only voter.
func TestAMemberThatWasOfflineDuringRotationsGetsBackIn(t *testing.T) {
	virtual.Test(t, testAMemberThatWasOfflineDuringRotationsGetsBackIn)
}

func testAMemberThatWasOfflineDuringRotationsGetsBackIn(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nil, "SRK", "MGL", "GWA")
	srk, gwa := c.Of("SRK"), c.Of("GWA")
	gwa.Must("admin", http.MethodPost, "/membership/keys", map[string]any{"use": "tls"}, nil)
	c.Kill("GWA")
	for range 2 {
		rotateKey(c, srk, "tls")
		given(c, srk, c.Of("MGL"), srk.Open("Dengan kunci baru", nil).ID)
	}
	gwa.Start()
	c.WaitFor("GWA to end its previous key", func() bool {
		c.Revive()
		own := slices.DeleteFunc(srk.Events(), func(e membership.Event) bool { return e.Act != "rotate" || e.Actor != "GWA" })
		return len(own) >= 3
	})
	gwa.WaitLevel()
	given(c, srk, gwa, srk.Open("Sesudah kembali", nil).ID)
}

func TestOfficersVoidTheMonthOfARevokedMember(t *testing.T) {
	virtual.Test(t, testOfficersVoidTheMonthOfARevokedMember)
}

func testOfficersVoidTheMonthOfARevokedMember(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.AtLedgerVersion(2), "SRK", "GWA")
	srk, gwa := c.Of("SRK"), c.Of("GWA")
	counts := func(people, statements int) {
		t.Helper()
		c.WaitFor("the sums and their file", func() bool {
			var country national.Country
			srk.Must("head", http.MethodGet, "/national/2026-01", nil, &country)
			download, err := srk.As("head").DownloadCountryStatements(t.Context(), "2026-01")
			if err != nil {
				t.Fatal(err)
			}
			defer download.Close()
			content, _ := io.ReadAll(download)
			file, _, err := server.VerifyMonth(content)
			return err == nil && file.Statements == statements && file.Fingerprint == country.Fingerprint &&
				country.Total.Figures[national.Closing].N == people
		})
	}
	void := membership.Matter{Act: "void", Code: "GWA", Terms: &membership.MotionTerms{Event: uint64(len(srk.Events()))}}
	refused := func(why string) {
		t.Helper()
		if err := srk.Do("admin", http.MethodPost, "/motions", void, nil); !client.IsStatus(err, http.StatusConflict) {
			t.Errorf("%s: %v", why, err)
		}
	}
	refused("before version 4")
	c.DecideMatter(srk, membership.Matter{Act: "switch", Terms: &membership.MotionTerms{Version: 4}})
	refused("no key has ended")
	signJanuary(gwa, 7)
	counts(7, 1)
	rotateKey(c, gwa, "sign")
	counts(7, 2)
	c.Decide(srk, "revoke", "GWA")
	counts(7, 2)
	c.DecideMatter(srk, void)
	counts(0, 0)
}

func TestAWithdrawnFormStaysOnlyWithItsCases(t *testing.T) {
	virtual.Test(t, testAWithdrawnFormStaysOnlyWithItsCases)
}

func testAWithdrawnFormStaysOnlyWithItsCases(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	begin := func(path string) forms.Ref {
		var sheet forms.FormInstance
		srk.Must("worker", http.MethodPost, path, map[string]string{"form": "F3"}, &sheet)
		return sheet.Form
	}
	newCase := func(name string) string { return "/cases/" + string(srk.Open(name, nil).ID) + "/forms" }
	id := srk.Publish(circular.Form, "Asesmen baru", nationalForm)
	filledIn := newCase("Paimin")
	begin(filledIn)

	var paper circular.Paper
	if err := json.Unmarshal([]byte(adminPage(t, srk, "/edaran/"+id+"?tarik=1")), &paper); err != nil {
		t.Fatal(err)
	}
	signature := circular.CircularSignature{Text: paper.Text, File: paper.File, Approval: *c.SignPaper(paper).Approval}
	srk.Must("admin", http.MethodPost, "/circulars/signatures", signature, nil)
	if kept, fresh := begin(filledIn), begin(newCase("Sukinah")); kept != "F3/1@NASIONAL" || fresh == kept {
		t.Errorf("the case in progress has %s, a new one %s", kept, fresh)
	}
	if page := adminPage(t, srk, "/edaran/"+id); !strings.Contains(page, "Sudah ditarik") {
		t.Errorf("its page: %s", page)
	}
}

func TestANewKeyIsBackedUpAtOnce(t *testing.T) {
	for _, use := range []string{"tls", "sign"} {
		t.Run(use, func(t *testing.T) { virtual.Test(t, func(t *testing.T) { testANewKeyIsBackedUpAtOnce(t, use) }) })
	}
}

func testANewKeyIsBackedUpAtOnce(t *testing.T, use string) {
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	srk.Backup()
	virtual.Sleep(time.Minute)
	before := time.Now().Add(-time.Second)
	rotateKey(c, srk, use)
	c.WaitFor("a backup with the new key", func() bool {
		files, _ := backup.List(srk.Dir)
		return slices.ContainsFunc(files, func(f backup.File) bool { return f.Made.After(before) })
	})
}

// The sealing key goes through the outbox, so the two rotations race for the member's head.
func TestTwoKeysAreReplacedInARow(t *testing.T) { virtual.Test(t, testTwoKeysAreReplacedInARow) }

func testTwoKeysAreReplacedInARow(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nil, "SRK", "MGL")
	mgl := c.Of("MGL")
	for _, use := range []string{"tls", "sign", "tls"} {
		c.Cut("MGL")
		mgl.Must("admin", http.MethodPost, "/membership/keys", map[string]any{"use": "seal"}, nil)
		virtual.Sleep(time.Second)
		time.AfterFunc(7*time.Second, func() { c.Heal("MGL") }) // both commands wait, and name the same head
		rotateKey(c, mgl, use)
		c.WaitFor("the sealing key to reach the ledger", func() bool { return len(mgl.Outbox("pending")) == 0 })
	}
}
