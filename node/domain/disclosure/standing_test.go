package disclosure_test

import (
	"errors"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/forms"
)

var now = time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)

// An episode is one case of a person, with what they said in it about the balai SRK and the partner M00001.
type episode struct {
	c                 domain.Case
	restricted        bool
	agreed, withdrawn int // days ago
	until             time.Time
}

func (e episode) put(tx domain.Tx, id domain.CaseID) error {
	e.c.ID, e.c.Person, e.c.State = id, "p", domain.Open
	err := errors.Join(
		tx.Put(table.Cases, string(id), string(id), e.c),
		tx.Put(table.Persons, string(id), "p", domain.Person{ID: "p", Cases: []domain.CaseID{"this", "other"}}),
	)
	if e.restricted {
		err = errors.Join(err, tx.Put(table.Limits, string(id), string(id), struct{}{}))
	}
	for _, to := range []domain.BalaiCode{"SRK", "M00001"} {
		c := domain.Consent{Scope: domain.ForSharing, Recipient: to, At: now.AddDate(0, 0, -e.agreed), Until: e.until}
		if e.withdrawn > 0 {
			c.Withdrawn = now.AddDate(0, 0, -e.withdrawn)
		}
		if e.agreed != 0 {
			err = errors.Join(err, tx.Put(table.Consents, string(id), string(to), c))
		}
	}
	return err
}

func TestWhatMayLeave(t *testing.T) {
	recipients := []disclosure.Recipient{
		disclosure.Balai("SRK", domain.ByConsent),
		disclosure.Balai("SRK", domain.ByVitalInterest),
		disclosure.Partner("MGL", "M00001", "", domain.ByConsent),
		disclosure.Office("MGL", "M00001", "", domain.ByPublicTask),
		disclosure.Register(),
		disclosure.Outsider(func(domain.Consent) bool { return true }, nil),
		disclosure.CarriedOut(),
		disclosure.Custodian("SRK"),
		disclosure.ThePerson(),
		disclosure.Driver(),
	}
	secret := domain.Case{Confidentiality: []domain.ConfidentialityGroup{domain.SecretTPPO}}
	cleared := domain.Case{PPKS: []string{"16"}, Cleared: []domain.ConfidentialityGroup{domain.SecretHIV}}
	// One letter for each recipient: it leaves (.), or is Restricted, Withdrawn, has No consent, is Secret.
	for name, row := range map[string]struct {
		this, other episode
		want        string
	}{
		"agreed":                    {episode{agreed: 5}, episode{}, ".........."},
		"never asked":               {episode{}, episode{}, "N.N..N...."},
		"agreed in another case":    {episode{}, episode{agreed: 5}, "N.N..N...."},
		"run out":                   {episode{agreed: 5, until: now}, episode{}, "N.N..N...."},
		"a clock that was set back": {episode{agreed: -1}, episode{agreed: 9, withdrawn: 8}, "N.N..N...."},
		"withdrawn":                 {episode{agreed: 5, withdrawn: 1}, episode{}, "W.WW.W...."},
		"withdrawn in another case": {episode{agreed: 5}, episode{agreed: 9, withdrawn: 1}, "W.WW.W...."},
		"agreed again since":        {episode{agreed: 5}, episode{agreed: 9, withdrawn: 8}, ".........."},
		"restricted":                {episode{agreed: 5, restricted: true}, episode{}, "RRRRRSR..R"},
		"restricted in another":     {episode{agreed: 5}, episode{restricted: true}, "RRRRRSR..R"},
		"secret":                    {episode{c: secret, agreed: 5}, episode{}, "....SS...S"},
		"secret and never asked":    {episode{c: secret}, episode{}, "N.NNSS...S"},
		"taken out of its group":    {episode{c: cleared, agreed: 5}, episode{}, "....SS...S"},
		"hidden for another balai":  {episode{c: domain.Case{Hidden: true}, agreed: 5}, episode{}, "....SS...S"},
		// Staff get the same answers as without it.
		"a secret episode":              {episode{agreed: 5}, episode{c: secret}, ".....S...."},
		"a secret episode, never asked": {episode{}, episode{c: secret}, "N.N..S...."},
	} {
		got := ""
		err := new(domaintest.Store).Update(t.Context(), func(tx domain.Tx) error {
			err := errors.Join(row.this.put(tx, "this"), row.other.put(tx, "other"))
			for _, to := range recipients {
				r, refused := disclosure.AuthorizeDisclosure(tx, "this", to, now)
				if got += string(".RWNS"[disclosure.ObstacleIn(refused)]); (refused == nil) != (r.Case().ID == "this") {
					t.Errorf("%s: a release of %q with the error %v", name, r.Case().ID, refused)
				}
			}
			return err
		})
		if err != nil || got != row.want {
			t.Errorf("%s: %s, want %s; %v", name, got, row.want, err)
		}
	}
}

func TestAReleaseReachesOnlyWhomItWasAskedFor(t *testing.T) {
	err := new(domaintest.Store).Update(t.Context(), func(tx domain.Tx) error {
		err := episode{agreed: 5}.put(tx, "this")
		asked, err1 := disclosure.AuthorizeDisclosure(tx, "this", disclosure.Balai("SRK", domain.ByConsent), now)
		paper, err2 := disclosure.AuthorizeDisclosure(tx, "this", disclosure.CarriedOut(), now)
		if !asked.Reaches("SRK") || asked.Reaches("GWA") || paper.Reaches("SRK") || (disclosure.DisclosurePermit{}).Reaches("SRK") {
			t.Error("a release reaches another balai than its own")
		}
		if _, err := disclosure.AuthorizeDisclosure(tx, "this", disclosure.Recipient{}, now); err == nil {
			t.Error("a case was released for nobody")
		}
		return errors.Join(err, err1, err2)
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestAnAssessmentMakesSecretWhoeverAsks(t *testing.T) {
	err := new(domaintest.Store).Update(t.Context(), func(tx domain.Tx) error {
		answer := forms.SavedSection{Sheet: "s", Section: "anak", Version: 1, Values: forms.Values{"ampk": {"07"}}}
		err := tx.Put(table.FormAnswers, "this", "s.anak.1", answer)
		if this, other := disclosure.Secret(tx, domain.Case{ID: "this"}), disclosure.Secret(tx, domain.Case{ID: "other"}); !this || other {
			t.Errorf("secret with the assessment: %v; without: %v", this, other)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
