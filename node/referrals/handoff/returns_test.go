package handoff_test

import (
	"bytes"
	"encoding/json"
	"os"
	"testing"

	"serasi/node/cases/journey"
	"serasi/node/referrals/handoff/internal/record"
)

func TestTheMovesOfRelease10ReadAsTheyWereWritten(t *testing.T) {
	golden, err := os.ReadFile("testdata/moves-1.0.json")
	if err != nil {
		t.Fatal(err)
	}
	var rec record.Record
	if err := json.Unmarshal(golden, &rec); err != nil {
		t.Fatal(err)
	}
	if rec.Place() != journey.Back || len(journey.EarlierAbsences(rec.Stored)) != 1 || !rec.Journey.OutlastsEnd {
		t.Errorf("she is %s after the absences %v, with %+v", rec.Place(), journey.EarlierAbsences(rec.Stored), rec.Journey)
	}
	again, err := json.Marshal(rec)
	if err != nil {
		t.Fatal(err)
	}
	var written, read map[string]json.RawMessage
	if json.Unmarshal(golden, &written) != nil || json.Unmarshal(again, &read) != nil {
		t.Fatal("the row is no object")
	}
	for field, value := range written {
		if !bytes.Equal(read[field], value) {
			t.Errorf("%s was %s, and is written again as %s", field, value, read[field])
		}
	}
}
