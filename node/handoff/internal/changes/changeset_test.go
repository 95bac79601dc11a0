package changes

import (
	"bytes"
	"encoding/json"
	"os"
	"testing"

	"serasi/node/casework"
	"serasi/node/handoff/internal/packet"
)

func readJSON(text []byte) (changeSet, error) {
	var sent bytes.Buffer
	if err := packet.WriteRecord(&sent, "SERASI changes 1\n", json.RawMessage(text)); err != nil {
		return changeSet{}, err
	}
	return readSet(&sent)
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
	f.Add(golden)
	f.Add(bytes.Replace(golden, []byte("2027-01-03"), []byte("kemarin"), 1))
	f.Add(bytes.Replace(golden, []byte(`"partial": true`), []byte(`"NewDeath": "2027-01-03", "NewGroups": ["HIV"]`), 1))
	f.Fuzz(func(t *testing.T, text []byte) {
		set, err := readJSON(text)
		if err != nil {
			return
		}
		if !casework.IsID(set.Digest) || set.Death.Day != "" && !set.Death.Day.Valid() || set.NewDeath != nil || set.NewGroups != nil {
			t.Errorf("this would be stored: %+v", set)
		}
		entriesOf(set, "SRK")
	})
}
