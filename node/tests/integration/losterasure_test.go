package integration_test

import (
	"bytes"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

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

func TestAnErasureWaitsForTheRepairThatBringsBackAVisit(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testErasureBesideLostVisit)
}

func testErasureBesideLostVisit(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	erasure, visit, admin := askErasureBesideLostVisit(t, c, srk)
	confirm := func() error { return errOf(srk.SignIn("dpo").ConfirmErasure(t.Context(), erasure.ID)) }
	if err := confirm(); !strings.Contains(fmt.Sprint(err), "has repaired the database") {
		t.Errorf("want a refusal that names the repair, got %v", err)
	}
	admin.Repair()
	srk.Start()
	if err := confirm(); !strings.Contains(fmt.Sprint(err), "look at the erasure again") {
		t.Errorf("want a refusal until somebody has seen the visit, got %v", err)
	}
	if err := confirm(); err != nil {
		t.Errorf("after the repair: %v", err)
	}
	srk.Stop()
	if left := removeOwner(t, srk, "visitor "+visit.ID); left > 0 {
		t.Errorf("%d rows of the visit outlive the erasure", left)
	}
}

func TestDamageDelaysAnErasureOnRequestForThirtyDays(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testErasureWithoutRepair)
}

func testErasureWithoutRepair(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	erasure, _, _ := askErasureBesideLostVisit(t, c, srk)
	confirm := func(afterDays time.Duration) error {
		srk.SetClock(afterDays * 24 * time.Hour)
		srk.RenewTokens()
		return errOf(srk.SignIn("dpo").ConfirmErasure(t.Context(), erasure.ID))
	}
	if err := confirm(29); !strings.Contains(fmt.Sprint(err), "has repaired the database") {
		t.Errorf("after 29 days: want a refusal that names the repair, got %v", err)
	}
	if err := confirm(31); err != nil {
		t.Errorf("after 31 days: %v", err)
	}
}
