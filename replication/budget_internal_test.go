package replication

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestEachMemberHasItsOwnBudgetWhichRefillsAndFollowsAReload(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var leader Replica
		wantLeft := func(when, member string, want int) {
			t.Helper()
			got := 0
			for got <= want && leader.budgets.spend(member) {
				got++
			}
			if got != want {
				t.Errorf("%s, %s may propose %d times, want %d", when, member, got, want)
			}
		}
		leader.SetBudget(Budget{PerSecond: 2, Burst: 5})
		wantLeft("at first", "SRK", 5)
		wantLeft("at first", "MGL", 5)
		<-time.After(time.Second)
		wantLeft("after a second", "SRK", 2)
		leader.SetBudget(Budget{PerSecond: 4, Burst: 8})
		wantLeft("at a reload", "SRK", 0)
		<-time.After(time.Second)
		wantLeft("a second after a reload", "SRK", 4)
		<-time.After(time.Hour)
		wantLeft("after a rest", "SRK", 8)
	})
}
