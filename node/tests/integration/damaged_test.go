package integration_test

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/server/backup"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestDamageNeverReplacesTheGoodCopies(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testDamageAndGoodCopies)
}

func testDamageAndGoodCopies(t *testing.T) {
	c := nodetest.Start(t, nodetest.WithBackupPeers, "MGL", "SRK", "GWA")
	srk := c.Of("SRK")
	hurt, erased := srk.Open("Sumirah", nil), srk.Open("Paimin", nil)
	srk.Note(hurt.ID, "visit", "sebelum rusak")
	sheet := srk.Backup()
	srk.WaitKept()
	c.WaitFor("a daily backup", func() bool { return len(dailyBackups(t, srk)) > 0 })
	good := dailyBackups(t, srk)[0]
	srk.Stop()
	rot(t, filepath.Join(srk.Dir, "node.db"), string(hurt.ID))
	srk.Start()
	srk.Close(erased)
	erasure, err := srk.As("head").AskErasure(t.Context(), string(erased.ID), onRequest) // damage delays it for 30 days
	must(t, err)
	srk.Stop()
	for days := 8; days <= 40; days += 8 {
		for _, b := range c.Balai {
			b.SetClock(time.Duration(days) * 24 * time.Hour)
		}
		srk.Start()
		virtual.Sleep(2 * time.Minute)
		srk.Stop()
	}
	srk.Start()
	for _, b := range c.Balai {
		b.RenewTokens()
	}
	later := srk.Open("Tukiyem", nil)
	must(t, errOf(srk.SignIn("dpo").ConfirmErasure(t.Context(), erasure.ID)))
	c.Erased(erased)
	srk.WaitKept()

	t.Log("all that is shown says that it may be incomplete")
	month := srk.Now().Format("2006-01")
	report, err := srk.As("head").GetReport(t.Context(), month, client.GetReportQuery{})
	if err != nil || len(report.Warnings) == 0 || report.Warnings[0].Code != "check.damaged" {
		t.Errorf("the report warns of %+v: %v", report.Warnings, err)
	}
	answer, err := virtual.Client(t).Get(srk.URL() + "/api/v1/cases")
	must(t, err)
	if answer.Body.Close() != nil || answer.Header.Get("Serasi-Incomplete") == "" {
		t.Errorf("the headers: %v", answer.Header)
	}
	var notices struct{ Items []struct{ Kind string } }
	srk.Must("dpo", http.MethodGet, "/notices", nil, &notices)
	if told := strings.Count(fmt.Sprint(notices), "old copy"); told != 1 {
		t.Errorf("the data protection officer has %+v", notices)
	}

	t.Log("the last good backup stays, and the later ones say what they lack")
	files := dailyBackups(t, srk)
	newest, err := backup.Try(t.Context(), nodetest.Admin{Balai: srk}.Config(), files[0].File, sheet.RecoveryKey(), nil)
	if err != nil || !newest.Incomplete || newest.DamagedCases != 1 || files[len(files)-1] != good {
		t.Errorf("the newest is %+v, of %+v: %v", newest, files, err)
	}

	t.Log("the peers give back the damaged case and the later work, without the erased case")
	srk.Stop()
	_, err = srk.ComeBack(nodetest.Comeback{Key: sheet, Inviter: c.Of("MGL"), Kept: c.Mark()})
	must(t, err)
	srk.Start()
	srk.WaitLevel()
	_, errHurt := srk.Case(hurt.ID)
	_, errLater := srk.Case(later.ID)
	if _, errErased := srk.Case(erased.ID); errors.Join(errHurt, errLater) != nil || errErased == nil || len(srk.Notes(hurt.ID)) != 1 {
		t.Errorf("the damaged case: %v; the later: %v; the erased: %v", errHurt, errLater, errErased)
	}
}

func TestADamagedDocumentComesBackFromAPeerThatWasOff(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testDocumentFromPeer)
}

func testDocumentFromPeer(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	sheet := srk.Backup()
	c.WaitFor("a daily backup", func() bool { return len(dailyBackups(t, srk)) > 0 })
	id := srk.Open("Sumirah", nil).ID
	text := strings.Repeat("surat ", 100_000) // more than one answer of a peer
	document := srk.Document(id, "other", "Surat", text)
	srk.WaitKept()
	mgl.Stop()
	blobs, _ := filepath.Glob(filepath.Join(srk.Dir, "blobs", "*"))
	must(t, os.Remove(blobs[0]))
	read := func() bool {
		content, err := client.ReadAll(srk.As("head").GetDocument(t.Context(), string(id), string(document.ID)))
		return err == nil && string(content) == text
	}
	if read() {
		t.Fatal("the document is read without its file")
	}
	virtual.Sleep(10 * time.Second)
	if found := srk.Checkup(); !found.Has("documents.damaged") {
		t.Fatalf("the first failed read raises %v", found.Codes())
	}
	_, err := srk.As("admin").BackUp(t.Context())
	must(t, err)
	tried, err := backup.Try(t.Context(), nodetest.Admin{Balai: srk}.Config(), dailyBackups(t, srk)[0].File, sheet.RecoveryKey(), nil)
	if err != nil || tried.MissingDocuments != 1 || !srk.Documents(id)[0].Lost.IsZero() {
		t.Errorf("while the peer is off, a backup is %+v: %v", tried, err)
	}
	mgl.Start()
	c.WaitFor("the document", read)
	if found := srk.Checkup(); found.Has("documents.damaged") || found.Has("keeper.fails") || !found.Has("disk.repaired") {
		t.Errorf("afterwards: %v", found.Codes())
	}
}
