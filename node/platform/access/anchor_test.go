package access_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
)

func TestTheAnchorFindsATrailThatWasWrittenAnew(t *testing.T) {
	trailOf := func(acts ...string) domain.Store {
		store := &domaintest.Store{}
		for _, act := range acts {
			record(t, store, domain.AuditEntry{At: monday, Act: act, Outcome: domain.Done})
		}
		return store
	}
	var trail access.AuditTrail
	lines, hash, err := trail.VerifyAgainst(trailOf("read", "export"), access.Anchor{})
	wants(t, "without an anchor", err, "")
	anchor := access.Anchor{Lines: lines, Hash: hash}
	_, _, err = trail.VerifyAgainst(trailOf("read", "export", "read"), anchor)
	wants(t, "grown", err, "")
	_, _, err = trail.VerifyAgainst(trailOf("read", "read", "read"), anchor)
	wants(t, "written anew", err, domain.Conflict)
	_, _, err = trail.VerifyAgainst(trailOf("read"), anchor)
	wants(t, "cut off", err, domain.Conflict)

	rewritten := trailOf("read", "read", "read")
	lines, hash, err = trail.VerifyAgainst(rewritten)
	wants(t, "by itself", err, "")
	_, _, err = trail.VerifyAgainst(rewritten, anchor, access.Anchor{Lines: lines, Hash: hash})
	wants(t, "written anew, and anchored on the next day", err, domain.Conflict)
}
