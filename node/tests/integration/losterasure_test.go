package integration_test

import (
	"bytes"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"serasi/node/client"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// removeOwner takes all rows of an owner from the file of a stopped node, as a lost page does. It returns how many there were.
func removeOwner(t *testing.T, b *nodetest.Balai, owner string) (count int) {
	t.Helper()
	db, err := bbolt.Open(filepath.Join(b.Dir, "node.db"), 0o600, nil)
	must(t, err)
	prefix := append([]byte{byte(len(owner))}, owner...)
	err = db.Update(func(tx *bbolt.Tx) error {
		rows := tx.Bucket([]byte("rows")).Cursor()
		for key, _ := rows.Seek(prefix); bytes.HasPrefix(key, prefix); key, _ = rows.Seek(prefix) {
			if err := rows.Delete(); err != nil {
				return err
			}
			count++
		}
		return nil
	})
	must(t, errors.Join(err, db.Close()))
	return count
}

// loseAfterBackup damages a node so that only its daily backup has the rows of an owner.
func loseAfterBackup(t *testing.T, c *nodetest.Cluster, b *nodetest.Balai, owner string) nodetest.Admin {
	t.Helper()
	admin := nodetest.Admin{Balai: b, Sheet: b.Backup()}
	c.WaitFor("a daily backup", func() bool { return len(dailyBackups(t, b)) > 0 })
	b.Stop()
	if removeOwner(t, b, owner) == 0 {
		t.Fatal("the owner has no rows")
	}
	b.Start()
	return admin
}

func TestAnUploadThatDamageHasTakenIsDiscardedOnlyAfterTheRepair(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testDiscardOfLostUpload)
}

func testDiscardOfLostUpload(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	register := client.File{Name: "daftar.csv", Content: strings.NewReader("Nama;L/P;Tanggal masuk\nSumirah;P;01-03-2020\n")}
	upload, err := srk.As("head").UploadTable(t.Context(), client.UploadTableInput{}, register)
	must(t, err)
	admin := loseAfterBackup(t, c, srk, upload.ID)
	if err := srk.As("head").DiscardImport(t.Context(), upload.ID, upload.Version); err == nil {
		t.Error("the upload counts as discarded, although its key stays")
	}
	admin.Repair()
	srk.Start()
	if err := srk.As("head").DiscardImport(t.Context(), upload.ID, upload.Version); err != nil {
		t.Errorf("after the repair: %v", err)
	}
	srk.Stop()
	if left := removeOwner(t, srk, upload.ID); left > 0 {
		t.Errorf("%d rows of the upload are back", left)
	}
}

// askErasureBesideLostVisit asks for the erasure of somebody whose visit at the counter only the daily backup has.
func askErasureBesideLostVisit(t *testing.T, c *nodetest.Cluster, b *nodetest.Balai) (client.Erasure, client.Ticket, nodetest.Admin) {
	t.Helper()
	visit, err := b.As("desk").GiveTicket(t.Context(), client.Arrival{Name: "Sumirah", Need: "kursi roda", State: "served"})
	must(t, err)
	opened := b.Open("Sumirah", nil)
	b.Close(opened)
	admin := loseAfterBackup(t, c, b, "visitor "+visit.ID)
	erasure, err := b.As("head").AskErasure(t.Context(), string(opened.ID), onRequest)
	must(t, err)
	return erasure, visit, admin
}

// awaitSearchAfterRepair repairs a node, and returns its only erasure once the search was repeated.
func awaitSearchAfterRepair(t *testing.T, c *nodetest.Cluster, admin nodetest.Admin) (erasure client.Erasure) {
	t.Helper()
	admin.Repair()
	admin.Start()
	dpo := admin.SignIn("dpo")
	c.WaitFor("the search after the repair", func() bool {
		all, err := dpo.ListErasures(t.Context())
		must(t, err)
		erasure = all.Items[0]
		return !erasure.AwaitsRepair
	})
	return erasure
}

func TestAnErasureBesideDamageIsDoneAtOnceAndFindsWhatTheRepairBringsBack(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testErasureBesideLostVisit)
}

func testErasureBesideLostVisit(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	erasure, visit, admin := askErasureBesideLostVisit(t, c, srk)
	erasure, err := srk.SignIn("dpo").ConfirmErasure(t.Context(), erasure.ID)
	must(t, err)
	if erasure.Done.IsZero() || !erasure.AwaitsRepair {
		t.Fatalf("want an erasure that is done and awaits the repair, got %+v", erasure)
	}
	erasure = awaitSearchAfterRepair(t, c, admin)
	if len(erasure.Traces) != 1 || erasure.Traces[0].Number != visit.Number {
		t.Fatalf("want the visit as the only trace, got %+v", erasure.Traces)
	}
	_, err = srk.SignIn("head").ConfirmErasure(t.Context(), erasure.ID)
	must(t, err)
	srk.Stop()
	if left := removeOwner(t, srk, "visitor "+visit.ID); left > 0 {
		t.Errorf("%d rows of the visit outlive the erasure", left)
	}
}

func TestARepairBringsBackNoUploadedRowWithTheNIKOfAnErasedPerson(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testErasureBesideLostUpload)
}

func testErasureBesideLostUpload(t *testing.T) {
	const nik = "3372014103800001"
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	register := client.File{Name: "daftar.csv", Content: strings.NewReader("Nama;NIK;L/P\nSumirah;" + nik + ";P\n")}
	upload, err := srk.As("head").UploadTable(t.Context(), client.UploadTableInput{}, register)
	must(t, err)
	claims := append(called("Sumirah"), map[string]string{"kind": "nik", "value": nik, "standing": "stated"})
	opened := srk.Open("Sumirah", map[string]any{"claims": claims})
	srk.Close(opened)
	admin := loseAfterBackup(t, c, srk, upload.ID)
	erasure, err := srk.As("head").AskErasure(t.Context(), string(opened.ID), onRequest)
	must(t, err)
	must(t, errOf(srk.SignIn("dpo").ConfirmErasure(t.Context(), erasure.ID)))
	if erasure = awaitSearchAfterRepair(t, c, admin); len(erasure.Traces) > 0 {
		t.Errorf("a row with her NIK waits for a decision: %+v", erasure.Traces)
	}
	rows, err := srk.SignIn("head").ListImportRows(t.Context(), upload.ID, client.ListImportRowsQuery{})
	must(t, err)
	if len(rows.Items) == 0 {
		t.Fatal("the repair has not brought the upload back")
	}
	if strings.Contains(fmt.Sprint(rows.Items), nik) {
		t.Error("the upload has her row again")
	}
}
