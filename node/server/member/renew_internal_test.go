package member

import (
	"context"
	"path/filepath"
	"testing"

	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
)

// A restored node that stops before its first try must try at its next start. The test
// is internal because nobody outside can close a node at just that moment.
func TestAStopDoesNotCancelTheRenewal(t *testing.T) {
	root := filepath.Join(t.TempDir(), "root")
	if err := vault.NewFile(root); err != nil {
		t.Fatal(err)
	}
	f, err := datadir.Create(datadir.Config{Dir: t.TempDir(), Key: "file:" + root, Tuning: datadir.Tuning{MinFree: 1}})
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if err := f.SaveIdentity(t.Context(), datadir.Identity{Code: "SRK", Renew: true}); err != nil {
		t.Fatal(err)
	}
	c := &FederationRuntime{local: New(f).local}
	c.done, c.stop = context.WithCancel(t.Context())
	c.stop()
	c.renew()
	if id, err := f.Identity(); err != nil || !id.Renew {
		t.Errorf("the node believes that the ledger has its new incarnation; error %v", err)
	}
}
