package caseload_test

import (
	"testing"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/standing"
	"serasi/node/casework/table"
)

func TestOutsidersLearnOnlyWhatWasAgreed(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	village := caseload.Outsider{Key: "SRK M00001", Name: "Puskesos Jebres"}
	heard := func(id casework.CaseID, to caseload.Outsider) (p caseload.Progress) {
		ok(t, d.store.View(func(tx casework.Tx) (err error) {
			p, err = d.ProgressFor(tx, id, to)
			return err
		}))
		return p
	}
	open := func(in casework.Intake, consent casework.Consent) (casework.Case, casework.Consent) {
		in.Urgency, in.Basis = casework.NotUrgent, casework.ByPublicTask
		c, _, _, err := d.Open(ctx, worker, in)
		ok(t, err)
		consent, err = d.AddConsent(ctx, worker, c.ID, consent)
		ok(t, err)
		return c, consent
	}
	yes := village.Consent("person", "spoken")
	c, consent := open(casework.Intake{}, yes)
	_, err := d.Care().Settle(ctx, worker, c.ID, c.Version, care.Settlement{Given: "tongkat", Destination: "pulang"})
	ok(t, err)
	const day = "2026-03-02"
	if got := heard(c.ID, village); got != (caseload.Progress{Accepted: day, Served: day, Left: day}) {
		t.Errorf("with consent: %+v", got)
	}
	if standing.Partner("MGL", "M00001", village.Name, casework.ByConsent).IsNamedIn(consent) {
		t.Error("a consent to tell progress shares the file")
	}
	_, err = d.WithdrawConsent(ctx, worker, c.ID, consent.ID)
	ok(t, err)
	if d.store.Count(table.Tasks) != 0 {
		t.Error("a task asks to tell the outsider of the withdrawal, which says that the person is known here")
	}

	secret, _ := open(casework.Intake{PPKS: []string{"16"}}, yes)
	episode, _ := open(casework.Intake{Again: secret.ID}, yes)
	namesake, _ := open(casework.Intake{}, caseload.Outsider{Key: "MGL M00001", Name: village.Name}.Consent("person", "spoken"))
	byOfficer, _ := open(casework.Intake{}, village.Consent("officer", "spoken"))
	restricted, _ := open(casework.Intake{}, yes)
	ok(t, d.store.Update(ctx, func(tx casework.Tx) error {
		return tx.Put(table.Limits, string(restricted.ID), string(restricted.ID), struct{}{})
	}))
	for name, id := range map[string]casework.CaseID{
		"withdrawn":                    c.ID,
		"no consent":                   opened(t, d).ID,
		"erased":                       id[casework.CaseID]("e"),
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
	in := casework.Intake{Claims: []casework.Claim{named("Sutinah")}, Urgency: casework.NotUrgent, Basis: casework.ByPublicTask}
	plain, _, _, err := d.Open(ctx, worker, in)
	ok(t, err)
	in.Secrecy = []casework.Secrecy{casework.SecretTPPO}
	secret, _, _, err := d.Open(ctx, worker, in)
	ok(t, err)
	agreeAndAsk := func() (p caseload.Progress) {
		ok(t, d.store.Update(ctx, func(tx casework.Tx) (err error) {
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
	_, err = d.Judge(ctx, worker, secret.ID, plain.ID, casework.Judgement{Verdict: casework.Different, Why: "ibunya lain"})
	ok(t, err)
	if agreeAndAsk().Accepted == "" {
		t.Error("a namesake stays hidden")
	}
	if n := d.store.Count(table.Consents); n != 1 {
		t.Errorf("%d consents: one would outlive the withdrawal of the other", n)
	}
}
