package disclosure_test

import (
	"errors"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/revocation"
)

// withCases runs f on the two cases of one person, "this" and "other".
func withCases(t *testing.T, this, other episode, f func(domain.Tx)) {
	t.Helper()
	err := new(domaintest.Store).Update(t.Context(), func(tx domain.Tx) error {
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
	withCases(t, episode{agreed: 5}, episode{}, func(tx domain.Tx) {
		permit, err := disclosure.AuthorizeDisclosure(tx, "this", disclosure.Partner("MGL", "SRK", "", domain.ByConsent), now)
		if err != nil || !permit.Covers("this") {
			t.Fatalf("the case is not released: %v", err)
		}
		if permit.Covers("other") || permit.Covers("") || (disclosure.DisclosurePermit{}).Covers("") {
			t.Error("a release covers what it was not made for")
		}
		if permit.Reaches("SRK") {
			t.Error("a release for a partner reaches the balai with the same code")
		}
	})
}

func TestARefusalSaysWhatStandsInTheWay(t *testing.T) {
	for _, tt := range []struct {
		this, other  episode
		kind         domain.ErrorKind
		words        string
		lacksConsent bool
	}{
		{episode{}, episode{}, domain.Invalid, "no consent", true},
		{episode{agreed: 5, withdrawn: 1}, episode{}, domain.Invalid, "no consent", true},
		{episode{agreed: 5, restricted: true}, episode{}, domain.Forbidden, "lift that first", false},
		{episode{agreed: 5}, episode{restricted: true}, domain.Forbidden, "ask the head", false},
		{episode{agreed: 5, c: domain.Case{Died: "2026-03-01"}}, episode{}, domain.Conflict, "has died", false},
	} {
		withCases(t, tt.this, tt.other, func(tx domain.Tx) {
			permit, err := disclosure.AuthorizeDisclosure(tx, "this", disclosure.Balai("SRK", domain.ByConsent), now)
			if !errors.Is(err, tt.kind) || !strings.Contains(err.Error(), tt.words) || permit.Reaches("SRK") {
				t.Errorf("%v, want %s with %q and no release", err, tt.kind, tt.words)
			}
			if got := disclosure.ObstacleIn(err).LacksConsent(); got != tt.lacksConsent {
				t.Errorf("%v: a consent would help: %v", err, got)
			}
		})
	}
}

func TestNobodyIsTracedThroughALikelyDuplicate(t *testing.T) {
	confidential := episode{c: domain.Case{Confidentiality: []domain.ConfidentialityGroup{domain.SecretTPPO}}}
	for name, tt := range map[string]struct {
		duplicate, itsOtherCase episode
		want                    disclosure.Obstacle
	}{
		"ordinary":                 {episode{}, episode{}, 0},
		"confidential":             {confidential, episode{}, disclosure.IsSecret},
		"with a confidential case": {episode{}, confidential, disclosure.IsSecret},
		"restricted":               {episode{restricted: true}, episode{}, disclosure.IsSecret},
	} {
		withCases(t, tt.duplicate, tt.itsOtherCase, func(tx domain.Tx) {
			err := errors.Join(
				tx.Put(table.Cases, "asked", "asked", domain.Case{ID: "asked", Person: "q", State: domain.Open}),
				tx.Put(table.Persons, "asked", "q", domain.Person{ID: "q", Cases: []domain.CaseID{"asked"}}),
			)
			permit, refusal := disclosure.AuthorizeDisclosure(tx, "asked", disclosure.Tracer("SRK", []domain.CaseID{"erased", "this"}), now)
			if err != nil || disclosure.ObstacleIn(refusal) != tt.want || permit.Reaches("SRK") != (tt.want == 0) {
				t.Errorf("a duplicate that is %s: %v, %v", name, refusal, err)
			}
		})
	}
}

func TestAGroupMakesACaseConfidentialWithoutAnAssessment(t *testing.T) {
	withCases(t, episode{}, episode{}, func(tx domain.Tx) {
		if !disclosure.Secret(tx, domain.Case{ID: "this", Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}}) {
			t.Error("the case is not confidential")
		}
	})
}

func TestAPendingRevocationMakesACaseConfidential(t *testing.T) {
	withCases(t, episode{}, episode{}, func(tx domain.Tx) {
		hide := revocation.Effect{Table: table.Cases, Owner: "this", ID: "this", Says: revocation.Ended}
		err := revocation.Mark(tx, revocation.Pending{Effect: hide, Kind: table.Secrecy})
		if err != nil || !disclosure.Secret(tx, domain.Case{ID: "this"}) {
			t.Errorf("the case is not confidential: %v", err)
		}
	})
}
