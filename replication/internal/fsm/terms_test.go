package fsm

import "testing"

func TestTermsOfAppliedEntries(t *testing.T) {
	b := &FSM{runs: []termRun{{5, 9, 2}, {12, 20, 4}}}
	rows := map[string]struct {
		index, term uint64
		want        bool
	}{
		"in a run":                {7, 2, true},
		"in a run, another term":  {7, 3, false},
		"between two, the first":  {10, 2, true},
		"between two, a middle":   {11, 3, true},
		"between two, the second": {10, 4, true},
		"between two, older":      {10, 1, false},
		"between two, newer":      {10, 5, false},
		"before all":              {3, 1, true},
		"before all, newer":       {3, 3, false},
		"after all":               {25, 4, true},
		"after all, older":        {25, 3, false},
	}
	for name, row := range rows {
		t.Run(name, func(t *testing.T) {
			if got := b.MatchesTerm(row.index, row.term); got != row.want {
				t.Errorf("fits: %v, want %v", got, row.want)
			}
		})
	}
}
