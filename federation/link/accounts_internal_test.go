package link

import (
	"testing"
	"time"
)

// The test is internal because these limits take a day, and a quarter of a gigabyte.
func TestADayOfBytesBindsOnlyItsCaller(t *testing.T) {
	a := accounts{perDay: 1 << 30}
	for limit, one := range map[uint64]*call{1 << 30: {from: "ANT", to: "GAU"}, 256 << 20: {from: "BUD", to: "GAU", guest: true}} {
		if !a.charge(one, limit-1) || !a.charge(one, 1) || a.charge(one, 1) {
			t.Errorf("%s may not move just %d bytes", one.from, limit)
		}
		if !a.charge(&call{from: "GAU", to: one.from}, 1) {
			t.Errorf("%s has used up the day of whom it called", one.from)
		}
		a.all[one.from].day = time.Now().Add(-24 * time.Hour)
		if !a.charge(one, 1) {
			t.Errorf("%s has nothing on the next day", one.from)
		}
	}
}

func TestARelayCannotNameOriginsWithoutEnd(t *testing.T) {
	a := accounts{perDay: 100}
	for i, origin := range []string{"A", "B", "C", "D", "E"} {
		if a.charge(&call{from: "MID", origin: origin, to: "GAU"}, 100) != (i < originsARelay) {
			t.Errorf("origin number %d", i+1)
		}
		if !a.charge(&call{from: origin, to: "GAU"}, 1) {
			t.Errorf("MID has used up the day of %s", origin)
		}
	}
}
