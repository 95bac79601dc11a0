package member

import (
	"fmt"
	"strings"
	"testing"
)

// Of two survivors the one goes first whose log has the later term, and then the
// later entry; how many events it has says less.
func TestWhichSurvivorGoesFirst(t *testing.T) {
	here := Recovery{Term: 4, Last: 100, Event: 50}
	for name, tt := range map[string]struct {
		other  Survivor
		beyond bool
	}{
		"as far":                            {Survivor{Term: 4, Entry: 100, Event: 50}, false},
		"an entry more":                     {Survivor{Term: 4, Entry: 101, Event: 50}, true},
		"a later term and less of all":      {Survivor{Term: 5, Entry: 90, Event: 45}, true},
		"more of a term that was overtaken": {Survivor{Term: 3, Entry: 120, Event: 60}, false},
		"no log and as many events":         {Survivor{Event: 50}, false},
		"no log and an event more":          {Survivor{Event: 51}, true},
	} {
		t.Run(name, func(t *testing.T) {
			tt.other.Answers = true
			here.Members = []Survivor{tt.other, {Voter: true}, {Voter: true}}
			if err := checkRecovery(here, 3, true); (err != nil) != tt.beyond {
				t.Errorf("recover here: %v", err)
			}
		})
	}
}

// The voters to stop are named only at the longest log, because a stopped voter's log cannot be compared.
func TestARecoveryBesideAMajorityNamesTheVotersToStop(t *testing.T) {
	r := Recovery{Term: 3, Last: 19, Members: []Survivor{
		{Code: "GWA", Voter: true, Answers: true, Term: 3, Entry: 20},
		{Code: "KPG", Voter: true},
		{Code: "MGL", Voter: true, Answers: true, Term: 2, Entry: 9},
		{Code: "PLU", Voter: true},
		{Code: "TMG", Answers: true, Term: 2, Entry: 9},
	}}
	if err := checkRecovery(r, 5, true); !strings.Contains(fmt.Sprint(err), "recover there") {
		t.Errorf("beside a longer log: %v", err)
	}
	r.Last = 21
	if err := checkRecovery(r, 5, true); !strings.Contains(fmt.Sprint(err), "nodes of GWA, MGL stopped") {
		t.Errorf("at the longest log: %v", err)
	}
	r.Members[0].Answers, r.Members[2].Answers = false, false
	if err := checkRecovery(r, 5, true); err != nil {
		t.Errorf("after they were stopped: %v", err)
	}
}
