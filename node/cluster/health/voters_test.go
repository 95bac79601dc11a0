package health_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// pilot is five balai, of which SRK and MGL stay on. The first so many vote.
func pilot(f *health.Facts, voters int) {
	f.Peers = f.Peers[:4]
	f.Group.Votes, f.Group.Voters, f.Group.Reachable, f.Voting = true, voters, voters, &health.Voting{Seats: 5}
	for i := range f.Peers {
		f.Peers[i].Voter = i+1 < voters
		if i > 0 {
			f.Peers[i].Said = &health.Statement{At: f.Now, Plan: officeHours}
		}
	}
}

// behindNAT leaves the two that stay on only relays with office hours.
func behindNAT(f *health.Facts) {
	f.Address.Closed, f.Peers[0].Closed, f.Peers[1].Carries = true, true, true
}

func TestTheAdviceOnVotersShowsBothSides(t *testing.T) {
	chosen := func(voters int) change {
		return func(f *health.Facts) { f.Voting.Chosen, f.Voting.ChosenIsLimit = voters, voters < 5 }
	}
	for name, tt := range map[string]struct {
		voters     int
		changes    []change
		code, gain string
	}{
		"five that pause at night":         {5, nil, "voters.hours", "168"},
		"five that the officers named":     {5, []change{chosen(5)}, "", ""},
		"five whose relays are off anyway": {5, []change{behindNAT}, "", ""},
		"three that nobody decided":        {3, nil, "voters.few", "168"},
		"three that the officers named":    {3, []change{chosen(3)}, "", ""},
		"three that the leader makes five": {3, []change{behindNAT}, "", ""},
		"three named for nothing":          {3, []change{chosen(3), behindNAT}, "voters.few", "50"},
		"three seats":                      {3, []change{func(f *health.Facts) { f.Voting.Seats = 3 }}, "", ""},
	} {
		f := ready()
		pilot(&f, tt.voters)
		for _, apply := range tt.changes {
			apply(&f)
		}
		due := new(health.History).Examine(f).Reminders
		a, _ := domain.First(due, func(a health.Finding) bool { return strings.HasPrefix(a.Code, "voters.") })
		if a.Code != tt.code {
			t.Errorf("%s: %+v, want %q", name, a, tt.code)
		}
		if a.Code == "" {
			continue
		}
		told(t, a)
		want := "fewer: the voters BKS, MGL, SRK have a majority for " + tt.gain + " hours a week, and 1 of them may fail; " +
			"more: the voters BKS, GWA, KDR, MGL, SRK have a majority for 50 hours a week, and 2 of them may fail"
		if said := a.In(domain.Indonesian).Evidence; a.Evidence != want || strings.Contains(said, "voters") {
			t.Errorf("%s: %s\n%s", name, a.Evidence, said)
		}
	}
}

func TestPausesCountRelays(t *testing.T) {
	for _, needsRelay := range []bool{false, true} {
		w := newLookout().pass(time.Minute, func(f *health.Facts) {
			pilot(f, 3)
			if needsRelay {
				behindNAT(f)
			}
		})
		if (len(w.Pauses) > 0) != needsRelay || (w.KeepOn == "BKS") != needsRelay {
			t.Errorf("behind NAT %t: pauses %v, keep on %q", needsRelay, w.Pauses, w.KeepOn)
		}
	}
	if w := newLookout().pass(time.Minute, func(f *health.Facts) { pilot(f, 5) }); w.KeepOn == "" {
		t.Error("nobody is asked to stay on")
	}
}

func TestEachChangeOfVotersIsInTheHistoryOnce(t *testing.T) {
	changes := []health.VoterChange{
		{Event: 7, At: noon.AddDate(-2, 0, 0), Cause: health.CauseLeader, Voters: []domain.BalaiCode{"BKS", "MGL", "SRK"}},
		{Event: 8, At: noon.Add(-aDay), Cause: health.CauseOfficers, Voters: []domain.BalaiCode{"BKS", "GWA", "KDR", "MGL", "SRK"}},
		{Event: 9, At: noon, Cause: health.CauseVoterLeft, Voters: []domain.BalaiCode{"BKS", "GWA", "MGL", "SRK"}},
	}
	l := newLookout()
	for range 2 {
		l.pass(time.Minute, func(f *health.Facts) { f.Voting = &health.Voting{Changes: changes} })
		l.now = l.now.Add(time.Hour) // the watcher begins anew after such a gap
	}
	var reasons []string
	for _, e := range l.Events.Select(health.EventQuery{TimeSpan: health.TimeSpan{Until: l.now}}) {
		if e.Kind == health.EventVoters {
			reasons = append(reasons, e.In(domain.English).Reason, e.In(domain.Indonesian).Reason)
		}
	}
	if !slices.Equal(reasons, []string{
		"the federation officers decided it; the voters are now BKS, GWA, KDR, MGL, SRK, and 2 of them may fail",
		"diputuskan admin pusat; server inti sekarang BKS, GWA, KDR, MGL, SRK, dan 2 di antaranya boleh mati",
		"a voter was restored or left; the voters are now BKS, GWA, MGL, SRK, and 1 of them may fail",
		"sebuah server inti dipulihkan atau keluar; server inti sekarang BKS, GWA, MGL, SRK, dan 1 di antaranya boleh mati",
	}) {
		t.Errorf("%q", reasons)
	}
}
