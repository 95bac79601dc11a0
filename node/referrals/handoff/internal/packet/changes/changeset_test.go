package changes

import (
	"bytes"
	"encoding/json"
	"os"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/record"
)

func readJSON(text []byte) (changeSet, error) {
	var sent bytes.Buffer
	if err := packet.WriteRecord(&sent, "SERASI changes 1\n", json.RawMessage(text)); err != nil {
		return changeSet{}, err
	}
	return readSet(&sent)
}

// The destination can make a case confidential before it has fetched the sender's last changes.
// It then took every group from the hidden case, which locked out its own staff.
func TestAHiddenCaseSendsNoGroups(t *testing.T) {
	err := new(domaintest.Store).View(func(tx domain.Tx) error {
		hidden := caseload.Bundle{Case: domain.Case{State: domain.HandedOver, Hidden: true}}
		set, err := setOf(tx, record.Record{}, hidden, "MGL", caseload.Owed{})
		if len(set.Groups) > 0 {
			t.Errorf("it sends %v", set.Groups)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func FuzzChangeSet(f *testing.F) {
	golden, err := os.ReadFile("testdata/changes-1.json")
	if err != nil {
		f.Fatal(err)
	}
	set, err := readJSON(golden)
	hasJourney := set.Journey.Ended && set.Journey.Arrived.After(set.Journey.Departed)
	if err != nil || len(set.Notes) != 1 || len(set.Groups) != 1 || set.Death.Version != 1 || !set.Partial || !hasJourney {
		f.Fatalf("%+v: %v", set, err)
	}
	withTime := bytes.Replace(golden, []byte(`"partial": true`), []byte(`"deathWritten": "2027-01-03T04:00:00Z"`), 1)
	if set, err := readJSON(withTime); err != nil || set.DeathWritten.Hour() != 4 {
		f.Fatalf("%+v: %v", set, err)
	}
	f.Add(golden)
	f.Add(withTime)
	f.Add(bytes.Replace(golden, []byte("2027-01-03"), []byte("kemarin"), 1))
	f.Add(bytes.Replace(golden, []byte(`"partial": true`), []byte(`"NewDeath": "2027-01-03", "NewGroups": ["HIV"]`), 1))
	f.Fuzz(func(t *testing.T, text []byte) {
		set, err := readJSON(text)
		if err != nil {
			return
		}
		if !domain.IsID(set.Digest) || set.Death.Day != "" && !set.Death.Day.Valid() || set.NewDeath != nil || set.NewGroups != nil {
			t.Errorf("this would be stored: %+v", set)
		}
		entriesOf(set, "SRK")
	})
}
