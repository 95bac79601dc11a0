package access_test

import (
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
)

func TestTheAnchorFindsATrailThatWasWrittenAnew(t *testing.T) {
	trailOf := func(acts ...string) casework.Store {
		store := &caseworktest.Store{}
		for _, act := range acts {
			record(t, store, casework.Line{At: monday, Act: act, Outcome: casework.Done})
		}
		return store
	}
	var trail access.Trail
	lines, hash, err := trail.VerifyAgainst(trailOf("read", "export"), access.Anchor{})
	wants(t, "without an anchor", err, "")
	anchor := access.Anchor{Lines: lines, Hash: hash}
	_, _, err = trail.VerifyAgainst(trailOf("read", "export", "read"), anchor)
	wants(t, "grown", err, "")
	_, _, err = trail.VerifyAgainst(trailOf("read", "read", "read"), anchor)
	wants(t, "written anew", err, casework.Conflict)
	_, _, err = trail.VerifyAgainst(trailOf("read"), anchor)
	wants(t, "cut off", err, casework.Conflict)

	rewritten := trailOf("read", "read", "read")
	lines, hash, err = trail.VerifyAgainst(rewritten)
	wants(t, "by itself", err, "")
	_, _, err = trail.VerifyAgainst(rewritten, anchor, access.Anchor{Lines: lines, Hash: hash})
	wants(t, "written anew, and anchored on the next day", err, casework.Conflict)
}
