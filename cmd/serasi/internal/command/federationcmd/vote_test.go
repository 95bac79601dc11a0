package federationcmd

import (
	"testing"

	"serasi/node/client"
	"serasi/node/server"
)

// A node in foreign hands must not get an officer to sign another council.
func TestACouncilIsSignedOnlyAsItWasAskedFor(t *testing.T) {
	asked := client.Matter{Act: "council", Terms: &client.MotionTerms{Officers: []string{"bb", "aa"}, K: 2}}
	for name, tt := range map[string]struct {
		got  *server.MotionTerms
		same bool
	}{
		"sorted, with the seats added": {&server.MotionTerms{Officers: []string{"aa", "bb"}, K: 2, Seats: 5}, true},
		"another key":                  {&server.MotionTerms{Officers: []string{"aa", "cc"}, K: 2}, false},
		"fewer must sign":              {&server.MotionTerms{Officers: []string{"aa", "bb"}, K: 1}, false},
		"no terms":                     {nil, false},
	} {
		if got := sameTerms(asked, server.Motion{Terms: tt.got}); got != tt.same {
			t.Errorf("%s: the same is %v", name, got)
		}
	}
}
