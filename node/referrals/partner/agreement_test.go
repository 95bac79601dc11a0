package partner_test

import (
	"errors"
	"strconv"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/partner"
)

func TestAnAgreementOfSeveralParties(t *testing.T) {
	w := open(t)
	village, err := w.Add(t.Context(), head, partner.Details{
		Name: "Puskesos", Kind: "puskesos", Village: "3372041010", Contacts: []partner.ContactPerson{{Role: "lurah", Name: "Sri"}},
	})
	if err != nil || village.Village != "33.72.04.1010" {
		t.Fatalf("%+v, %v", village, err)
	}
	memo := partner.Memo{Number: "Solo", From: "2020-08-30", Until: "2030-01-01", Partners: []domain.BalaiCode{"M00009"}}
	in := partner.Details{Name: "UPPKS", Kind: "uppks", Agreements: []partner.Memo{memo}}
	if _, err := w.Add(t.Context(), head, in); !errors.Is(err, domain.Invalid) {
		t.Errorf("an unknown party: %v", err)
	}
	memo.Partners[0] = village.Code
	keeper, err := w.Add(t.Context(), head, in)
	if _, warnings, _ := w.Partner(t.Context(), head, village.Code); err != nil || len(warnings) > 0 {
		t.Errorf("a party is warned of: %q, %v", warnings, err)
	}
	in.Agreements = nil
	_, err = w.Change(t.Context(), head, keeper.Code, 1, in)
	if _, warnings, _ := w.Partner(t.Context(), head, village.Code); err != nil || len(warnings) != 1 {
		t.Errorf("after the agreement was removed: %q, %v", warnings, err)
	}
}

func TestAConsentForAPartnerOfAnotherBalaiDoesNotCount(t *testing.T) {
	w := open(t)
	p, id := w.hospital(), w.theCase(domain.Open)
	theirs := domain.Consent{Scope: domain.ForSharing, Recipient: p.Code, Balai: "MGL"}
	err := w.store.Update(t.Context(), func(tx domain.Tx) error { return tx.Put(table.Consents, string(id), "all", theirs) })
	if err == nil {
		_, err = w.Refer(t.Context(), head, id, referral.NewPartnerReferral{Partner: p.Code, Reason: "a", Wanted: "b"})
	}
	if !errors.Is(err, domain.Invalid) {
		t.Errorf("our partner of the same code gets the file: %v", err)
	}
}

func TestStrangersCannotLockPartnersOut(t *testing.T) {
	w := open(t)
	p := w.hospital()
	o, err := w.Refer(t.Context(), head, w.theCase(domain.Open, p.Code),
		referral.NewPartnerReferral{Partner: p.Code, Reason: "a", Wanted: "b"})
	if err != nil {
		t.Fatal(err)
	}
	for i := range 3 * 11_000 { // more sources than are remembered
		_, err = w.Note(t.Context(), strconv.Itoa(i/3), "x")
	}
	if !errors.Is(err, domain.TooMany) {
		t.Errorf("a third wrong code during a flood: %v", err)
	}
	if _, err := w.Note(t.Context(), "the hospital", o.Code); err != nil {
		t.Errorf("the right code during a flood: %v", err)
	}
}
