package member

import (
	"os"
	"path/filepath"
	"testing"

	"serasi/node/server/datadir"
)

// The witness makes a node refuse a history without the events that it knew.
func TestTheWitnessStaysIfTheLostEventsCannotBeKept(t *testing.T) {
	withoutLedger := datadir.Unopened(datadir.Config{Dir: t.TempDir()})
	witness := filepath.Join(withoutLedger.Config.Dir, "witness")
	if err := os.WriteFile(witness, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := keepLostEvents(t.Context(), withoutLedger, 0); err == nil {
		t.Fatal("events were kept from a folder that has no ledger")
	}
	if _, err := os.Stat(witness); err != nil {
		t.Errorf("the witness is gone: %v", err)
	}
}
