package integration_test

import (
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestAnErasureThatCannotBeRepeatedIsObeyedAndReported(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAnErasureThatCannotBeRepeatedIsObeyedAndReported)
}

func testAnErasureThatCannotBeRepeatedIsObeyedAndReported(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
	mgl := &revocations{Balai: c.Of("MGL"), t: t}
	erased := mgl.Open("Zqdihapus", nil)
	file := mgl.Backup()
	mgl.WaitKept()
	eraseCase(t, mgl.Balai, erased)
	c.Erased(erased)
	var erasures struct{ Items []struct{ ID string } }
	mgl.Must("dpo", http.MethodGet, "/erasures", nil, &erasures)
	c.WaitFor("the erasure to be on the list", func() bool { return hasRevocations(c.Of("SRK"), "MGL") })
	mgl.WaitKept()
	mgl.WaitKept()
	mgl.Stop()
	if got, err := mgl.ComeBack(nodetest.Comeback{Key: file, WithFile: true}); err != nil || !got.HasRevocations {
		t.Fatalf("came back as %+v: %v", got, err)
	}
	changeStore := func(change func(domain.Tx) error) {
		f, err := datadir.Open(datadir.Config{Dir: mgl.Dir, Key: "file:" + mgl.Dir + ".root", Tuning: datadir.Tuning{MinFree: 1}}, nil)
		if err == nil {
			err = errors.Join(f.DB.Update(t.Context(), change), f.Close())
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	changeStore(func(tx domain.Tx) error {
		return tx.Put(table.Erasures, domain.NodeOwner, erasures.Items[0].ID, "damaged")
	})

	mgl.Start()
	for _, login := range []string{"worker", "head"} {
		err := mgl.Do(login, http.MethodGet, "/cases/"+string(erased.ID), nil, nil)
		if list := mgl.read(login, "/cases"); !client.IsStatus(err, http.StatusNotFound) || strings.Contains(list, erased.Number) {
			t.Errorf("%s still finds the case: %v, %s", login, err, list)
		}
	}
	c.WaitFor("doctor to report it", func() bool { return mgl.Checkup().Has("revocation.failed") })

	t.Log("once the damage is gone the case is erased, although the review has ended")
	mgl.Stop()
	changeStore(func(tx domain.Tx) error { return tx.Delete(table.Erasures, domain.NodeOwner, erasures.Items[0].ID) })
	mgl.Start()
	if list := mgl.read("dpo", "/erasures"); !strings.Contains(list, erased.Number) {
		t.Errorf("the erasures are %s", list)
	}
	c.WaitFor("the finding to end", func() bool { return !mgl.Checkup().Has("revocation.failed") })
}

func hasRevocations(peer *nodetest.Balai, of string) bool {
	info, err := os.Stat(filepath.Join(peer.Dir, "kept", of, "noes"))
	return err == nil && info.Size() > 0
}
