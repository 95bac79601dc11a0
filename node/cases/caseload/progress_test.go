package caseload_test

import (
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
)

func TestOutsidersLearnOnlyWhatWasAgreed(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	village := caseload.Outsider{Key: "SRK M00001", Name: "Puskesos Jebres"}
	heard := func(id domain.CaseID, to caseload.Outsider) (p caseload.Progress) {
		ok(t, d.store.View(func(tx domain.Tx) (err error) {
			p, err = d.ProgressFor(tx, id, to)
			return err
		}))
		return p
	}
	open := func(in domain.Intake, consent domain.Consent) (domain.Case, domain.Consent) {
		in.Urgency, in.Basis = domain.NotUrgent, domain.ByPublicTask
		c, _, _, err := d.Open(ctx, worker, in)
		ok(t, err)
		consent, err = d.AddConsent(ctx, worker, c.ID, consent)
		ok(t, err)
		return c, consent
	}
	yes := village.Consent("person", "spoken")
	c, consent := open(domain.Intake{}, yes)
	_, err := d.Care().Settle(ctx, worker, c.ID, c.Version, care.Settlement{Given: "tongkat", Destination: "pulang"})
	ok(t, err)
	const day = "2026-03-02"
	if got := heard(c.ID, village); got != (caseload.Progress{Accepted: day, Served: day, Left: day}) {
		t.Errorf("with consent: %+v", got)
	}
	if disclosure.Partner("MGL", "M00001", village.Name, domain.ByConsent).IsNamedIn(consent) {
		t.Error("a consent to tell progress shares the file")
	}
	_, err = d.WithdrawConsent(ctx, worker, c.ID, consent.ID)
	ok(t, err)
	if d.store.Count(table.Tasks) != 0 {
		t.Error("a task asks to tell the outsider of the withdrawal, which says that the person is known here")
	}

	secret, _ := open(domain.Intake{PPKS: []string{"16"}}, yes)
	episode, _ := open(domain.Intake{Again: secret.ID}, yes)
	namesake, _ := open(domain.Intake{}, caseload.Outsider{Key: "MGL M00001", Name: village.Name}.Consent("person", "spoken"))
	byOfficer, _ := open(domain.Intake{}, village.Consent("officer", "spoken"))
	restricted, _ := open(domain.Intake{}, yes)
	ok(t, d.store.Update(ctx, func(tx domain.Tx) error {
		return tx.Put(table.Limits, string(restricted.ID), string(restricted.ID), struct{}{})
	}))
	for name, id := range map[string]domain.CaseID{
		"withdrawn":                    c.ID,
		"no consent":                   opened(t, d).ID,
		"erased":                       id[domain.CaseID]("e"),
		"secret":                       secret.ID,
		"another episode is secret":    episode.ID,
		"consent for another outsider": namesake.ID,
		"consent of an officer":        byOfficer.ID,
		"restricted":                   restricted.ID,
	} {
		if got := heard(id, village); got != (caseload.Progress{}) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestADoubleOfASecretCaseIsHiddenUntilRuledOut(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	village := caseload.Outsider{Key: "SRK M00001", Name: "Puskesos Jebres"}
	in := domain.Intake{Claims: []domain.IdentityDetail{named("Sutinah")}, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask}
	plain, _, _, err := d.Open(ctx, worker, in)
	ok(t, err)
	in.Confidentiality = []domain.ConfidentialityGroup{domain.SecretTPPO}
	secret, _, _, err := d.Open(ctx, worker, in)
	ok(t, err)
	agreeAndAsk := func() (p caseload.Progress) {
		ok(t, d.store.Update(ctx, func(tx domain.Tx) (err error) {
			if err = d.AddConsentIn(tx, worker, plain.ID, village.Consent("person", "spoken")); err == nil {
				p, err = d.ProgressFor(tx, plain.ID, village)
			}
			return err
		}))
		return p
	}
	if got := agreeAndAsk(); got != (caseload.Progress{}) {
		t.Errorf("before anybody has judged: %+v", got)
	}
	_, err = d.Judge(ctx, worker, secret.ID, plain.ID, domain.Judgement{Verdict: domain.Different, Why: "ibunya lain"})
	ok(t, err)
	if agreeAndAsk().Accepted == "" {
		t.Error("a namesake stays hidden")
	}
	if n := d.store.Count(table.Consents); n != 1 {
		t.Errorf("%d consents: one would outlive the withdrawal of the other", n)
	}
}
