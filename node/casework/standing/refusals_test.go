package standing_test

import (
	"errors"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/revocation"
	"serasi/node/casework/standing"
	"serasi/node/casework/table"
)

// withCases runs f on the two cases of one person, "this" and "other".
func withCases(t *testing.T, this, other episode, f func(casework.Tx)) {
	t.Helper()
	err := new(caseworktest.Store).Update(t.Context(), func(tx casework.Tx) error {
		if err := errors.Join(this.put(tx, "this"), other.put(tx, "other")); err != nil {
			return err
		}
		f(tx)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestAReleaseCoversOnlyItsCaseAndItsKindOfRecipient(t *testing.T) {
	withCases(t, episode{agreed: 5}, episode{}, func(tx casework.Tx) {
		release, err := standing.MayLeave(tx, "this", standing.Partner("MGL", "SRK", "", casework.ByConsent), now)
		if err != nil || !release.Covers("this") {
			t.Fatalf("the case is not released: %v", err)
		}
		if release.Covers("other") || release.Covers("") || (standing.Release{}).Covers("") {
			t.Error("a release covers what it was not made for")
		}
		if release.Reaches("SRK") {
			t.Error("a release for a partner reaches the balai with the same code")
		}
	})
}

func TestARefusalSaysWhatStandsInTheWay(t *testing.T) {
	for _, tt := range []struct {
		this, other  episode
		kind         casework.Kind
		words        string
		lacksConsent bool
	}{
		{episode{}, episode{}, casework.Invalid, "no consent", true},
		{episode{agreed: 5, withdrawn: 1}, episode{}, casework.Invalid, "no consent", true},
		{episode{agreed: 5, restricted: true}, episode{}, casework.Forbidden, "lift that first", false},
		{episode{agreed: 5}, episode{restricted: true}, casework.Forbidden, "ask the head", false},
		{episode{agreed: 5, c: casework.Case{Died: "2026-03-01"}}, episode{}, casework.Conflict, "has died", false},
	} {
		withCases(t, tt.this, tt.other, func(tx casework.Tx) {
			release, err := standing.MayLeave(tx, "this", standing.Balai("SRK", casework.ByConsent), now)
			if !errors.Is(err, tt.kind) || !strings.Contains(err.Error(), tt.words) || release.Reaches("SRK") {
				t.Errorf("%v, want %s with %q and no release", err, tt.kind, tt.words)
			}
			if got := standing.ObstacleIn(err).LacksConsent(); got != tt.lacksConsent {
				t.Errorf("%v: a consent would help: %v", err, got)
			}
		})
	}
}

func TestNobodyIsTracedThroughALikelyDuplicate(t *testing.T) {
	confidential := episode{c: casework.Case{Secrecy: []casework.Secrecy{casework.SecretTPPO}}}
	for name, tt := range map[string]struct {
		duplicate, itsOtherCase episode
		want                    standing.Obstacle
	}{
		"ordinary":                 {episode{}, episode{}, 0},
		"confidential":             {confidential, episode{}, standing.IsSecret},
		"with a confidential case": {episode{}, confidential, standing.IsSecret},
		"restricted":               {episode{restricted: true}, episode{}, standing.IsSecret},
	} {
		withCases(t, tt.duplicate, tt.itsOtherCase, func(tx casework.Tx) {
			err := errors.Join(
				tx.Put(table.Cases, "asked", "asked", casework.Case{ID: "asked", Person: "q", State: casework.Open}),
				tx.Put(table.Persons, "asked", "q", casework.Person{ID: "q", Cases: []casework.CaseID{"asked"}}),
			)
			release, refusal := standing.MayLeave(tx, "asked", standing.Tracer("SRK", []casework.CaseID{"erased", "this"}), now)
			if err != nil || standing.ObstacleIn(refusal) != tt.want || release.Reaches("SRK") != (tt.want == 0) {
				t.Errorf("a duplicate that is %s: %v, %v", name, refusal, err)
			}
		})
	}
}

func TestAGroupMakesACaseConfidentialWithoutAnAssessment(t *testing.T) {
	withCases(t, episode{}, episode{}, func(tx casework.Tx) {
		if !standing.Secret(tx, casework.Case{ID: "this", Secrecy: []casework.Secrecy{casework.SecretHIV}}) {
			t.Error("the case is not confidential")
		}
	})
}

func TestAPendingRevocationMakesACaseConfidential(t *testing.T) {
	withCases(t, episode{}, episode{}, func(tx casework.Tx) {
		hide := revocation.Effect{Table: table.Cases, Owner: "this", ID: "this", Says: revocation.Ended}
		err := revocation.Mark(tx, revocation.Pending{Effect: hide, Kind: table.Secrecy})
		if err != nil || !standing.Secret(tx, casework.Case{ID: "this"}) {
			t.Errorf("the case is not confidential: %v", err)
		}
	})
}
