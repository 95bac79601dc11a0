package peerbackup

import (
	"bytes"
	"encoding/json"
	"os"
	"testing"
	"time"
)

func TestTheChainOfRelease11KeepsItsSigners(t *testing.T) {
	golden, err := os.ReadFile("testdata/chain-1.1.json")
	if err != nil {
		t.Fatal(err)
	}
	var c chain
	if err := json.Unmarshal(golden, &c); err != nil {
		t.Fatal(err)
	}
	if again, err := json.Marshal(c); err != nil || len(c.Signers) != 1 || !bytes.Equal(again, bytes.TrimSpace(golden)) {
		t.Errorf("it is written again as %s (%v)", again, err)
	}
}

func TestTheChainOfRelease09ReadsAsItWasWritten(t *testing.T) {
	golden, err := os.ReadFile("testdata/chain-0.9.json")
	if err != nil {
		t.Fatal(err)
	}
	var c chain
	if err := json.Unmarshal(golden, &c); err != nil {
		t.Fatal(err)
	}
	if want := time.Date(2027, 1, 3, 2, 30, 0, 0, time.UTC); !c.EarlyBase.Equal(want) {
		t.Errorf("the early base was cut at %v, want %v", c.EarlyBase, want)
	}
	if again, err := json.Marshal(c); err != nil || !bytes.Equal(again, bytes.TrimSpace(golden)) {
		t.Errorf("it is written again as %s (%v)", again, err)
	}
}
