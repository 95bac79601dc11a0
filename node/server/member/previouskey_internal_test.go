package member

import (
	"bytes"
	"testing"
	"time"

	"serasi/federation"
	"serasi/node/server/datadir"
	"serasi/replication/ledger"
)

func connectionWithNewTLSKey(t *testing.T, sign []byte) *FederationRuntime {
	t.Helper()
	key, err := newTLSKey("SRK")
	if err != nil {
		t.Fatal(err)
	}
	id := datadir.Identity{Code: "SRK", Sign: sign, TLS: key}
	return &FederationRuntime{local: local{id: id}, signKey: id.PublicKey(), tlsCert: certificateOf("SRK", key)}
}

// Each step follows from the ledger alone, so a node may stop between any two.
func TestOnlyTheNodeWithTheNewTLSKeyEndsThePrevious(t *testing.T) {
	sign := newSigningKey()
	before, after := connectionWithNewTLSKey(t, sign), connectionWithNewTLSKey(t, sign)
	self := ledger.Member{
		Code: "SRK", Standing: ledger.Active, Sign: []ledger.KeySpan{{Key: after.signKey}}, TLS: [][]byte{after.tlsCert, before.tlsCert},
	}
	for step := range 3 {
		if stale, _ := before.nextCertificate(self); stale != nil {
			t.Fatalf("step %d is taken with the previous key", step)
		}
		next, err := after.nextCertificate(self)
		if err != nil || (next == nil) != (step == 2) || (previousTLSKey(self) != nil) != (step == 0) {
			t.Fatalf("step %d: %d bytes, %v", step, len(next), err)
		}
		if next != nil {
			self.TLS = [][]byte{next, self.TLS[0]}
		}
	}
	if !bytes.Equal(self.TLS[0], after.tlsCert) {
		t.Error("the next rotation would drop the certificate in use")
	}
}

func TestTheYearlyRotationWaitsForAMemberThatIsAway(t *testing.T) {
	here, away := []federation.Peer{{State: federation.Connected}}, []federation.Peer{{State: federation.Away}}
	for days, want := range map[time.Duration][2]bool{364: {}, 365: {true, false}, 454: {true, false}, 455: {true, true}} {
		age := days * 24 * time.Hour
		if got := [2]bool{rotationIsDue(age, here), rotationIsDue(age, away)}; got != want {
			t.Errorf("after %d days: %v, want %v", days, got, want)
		}
	}
}
