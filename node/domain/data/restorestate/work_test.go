package restorestate_test

import (
	"bytes"
	"encoding/json"
	"os"
	"testing"

	"serasi/node/domain/data/restorestate"
)

func TestWorkThatRelease09SetAsideReadsAsItWasWritten(t *testing.T) {
	golden, err := os.ReadFile("testdata/set-aside-0.9.json")
	if err != nil {
		t.Fatal(err)
	}
	var work restorestate.SetAsideWork
	if err := json.Unmarshal(golden, &work); err != nil {
		t.Fatal(err)
	}
	if work.Handoff != "202122232425262728292a2b2c2d2e2f" || !work.ConcernsCare() {
		t.Errorf("its transfer is %q, and it concerns care: %t", work.Handoff, work.ConcernsCare())
	}
	if again, err := json.Marshal(work); err != nil || !bytes.Equal(again, bytes.TrimSpace(golden)) {
		t.Errorf("it is written again as %s (%v)", again, err)
	}
}

func TestFormerFoldersOfEachReleaseReadAsTheyWereWritten(t *testing.T) {
	for _, release := range []string{"1.0", "1.1"} {
		golden, err := os.ReadFile("testdata/former-folders-" + release + ".json")
		if err != nil {
			t.Fatal(err)
		}
		var folders []restorestate.Folder
		if err := json.Unmarshal(golden, &folders); err != nil {
			t.Fatal(err)
		}
		if again, err := json.Marshal(folders); err != nil || !bytes.Equal(again, bytes.TrimSpace(golden)) {
			t.Errorf("the row of %s is written again as %s (%v)", release, again, err)
		}
	}
}
