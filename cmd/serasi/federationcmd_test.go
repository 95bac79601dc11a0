package main

import (
	"testing"

	"serasi/cmd/serasi/internal/command/federationcmd"
	"serasi/node/client"
	"serasi/node/cluster/membership"
)

// A node in foreign hands must not get an officer to sign another council.
func TestACouncilIsSignedOnlyAsItWasAskedFor(t *testing.T) {
	asked := client.Matter{Act: "council", Terms: &client.MotionTerms{Officers: []string{"bb", "aa"}, K: 2}}
	for name, tt := range map[string]struct {
		got  *membership.MotionTerms
		same bool
	}{
		"sorted, with the seats added": {&membership.MotionTerms{Officers: []string{"aa", "bb"}, K: 2, Seats: 5}, true},
		"another key":                  {&membership.MotionTerms{Officers: []string{"aa", "cc"}, K: 2}, false},
		"fewer must sign":              {&membership.MotionTerms{Officers: []string{"aa", "bb"}, K: 1}, false},
		"no terms":                     {nil, false},
	} {
		if got := federationcmd.SameTerms(asked, membership.Motion{Terms: tt.got}); got != tt.same {
			t.Errorf("%s: the same is %v", name, got)
		}
	}
}
