package datadir_test

import (
	"encoding/binary"
	"testing"

	"serasi/node/server/datadir"
)

func TestTimedIDsDifferInTheirFirstEightDigits(t *testing.T) {
	before := datadir.NewTimedID()
	for range 1000 {
		id := datadir.NewTimedID()
		step := int32(binary.BigEndian.Uint32(id[:]) - binary.BigEndian.Uint32(before[:])) // the 32 bits wrap every 49 days
		if step <= 0 || [12]byte(id[4:]) == [12]byte(before[4:]) {
			t.Fatalf("%s follows %s", id, before)
		}
		before = id
	}
}
