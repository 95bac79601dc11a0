package access_test

import (
	"context"
	"encoding/json"
	"os"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// formerID is the id that the case of testdata/arrival-1.2.json had before the restore.
const formerID = "0123456789abcdef0123456789abcdef"

// applyArrival carries out the record of an arrival, and returns what a revocation of formerID then waits for.
func (w *ward) applyArrival(record revocation.Effect) (arrival revocation.Arrival, isLost bool, _ error) {
	note := func(ctx context.Context, e revocation.Effect) error {
		return w.store.Update(ctx, func(tx domain.Tx) error { return revocation.NoteLostArrival(tx, e) })
	}
	rules := revocation.Rules{{Table: table.Cases, Topic: revocation.ArrivalTopic, Read: revocation.ReadArrival, Apply: note}}
	applyErr := rules.Apply(w.t.Context(), record)
	w.update(func(tx domain.Tx) (err error) {
		arrival, isLost, err = revocation.LostArrivalOf(tx, revocation.Effect{Table: table.Cases, Owner: formerID, ID: formerID})
		return err
	})
	return arrival, isLost, applyErr
}

func TestAStoredArrivalLinksALostCaseToItsHandle(t *testing.T) {
	var record revocation.Effect
	wants(t, "the golden record", json.Unmarshal(must(os.ReadFile("testdata/arrival-1.2.json")), &record), "")
	arrival, isLost, err := newWard(t).applyArrival(record)
	wants(t, "carrying it out", err, "")
	if !isLost {
		t.Fatal("the case is not known as lost")
	}
	opened := time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)
	if arrival.Handle != "fedcba9876543210fedcba9876543210" || !arrival.Opened.Equal(opened) {
		t.Errorf("the record reads as %+v", arrival)
	}
}

func FuzzAMalformedArrivalStoresNothing(f *testing.F) {
	f.Add(`{"handle":"fedcba9876543210fedcba9876543210","opened":"2026-03-02T01:00:00Z"}`)
	f.Add(`{"opened":"yesterday"}`)
	f.Add(`[`)
	f.Fuzz(func(t *testing.T, says string) {
		record := revocation.Subject(revocation.ArrivalTopic, formerID)
		record.Says = says
		_, isLost, err := newWard(t).applyArrival(record)
		if isLost != (err == nil) {
			t.Errorf("the record is stored: %t; the error is %v", isLost, err)
		}
	})
}
