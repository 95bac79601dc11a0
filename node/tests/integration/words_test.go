package integration_test

import (
	"fmt"
	"math"
	"testing"

	"serasi/federation/rpc"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

// Our refusals quote the words of the ledger and of other nodes, so each of those needs an
// Indonesian translation. Package domain tests the refusals themselves.
func TestWordsFromBelowAreSaidInIndonesian(t *testing.T) {
	all := []fmt.Stringer{}
	for i := range math.MaxUint8 {
		all = append(all, ledger.Reason(i), ledger.MemberStatus(i), ledger.Stage(i), domain.State(i))
		if a := ledger.Act(i); a >= ledger.Offer && a <= ledger.Fade { // what is done to a handoff
			all = append(all, a)
		}
	}
	found := 0
	for _, s := range all {
		if s.String() != "" {
			found++
			said(t, s.String())
		}
	}
	if found < 70 {
		t.Errorf("only %d words were found", found)
	}
	for _, kind := range []rpc.Kind{rpc.Invalid, rpc.Forbidden, rpc.NotFound, rpc.TooMany, rpc.Unavailable} {
		said(t, string(kind))
	}
}

func said(t *testing.T, english string) {
	t.Helper()
	if domain.Indonesian.Words(english) == english {
		t.Errorf("no Indonesian words for %q", english)
	}
}
