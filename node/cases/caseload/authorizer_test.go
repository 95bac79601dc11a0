package caseload_test

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
)

// useCase is one call of the front door on a case.
type useCase struct {
	act  domain.Action
	call func(d *desk, c domain.Case) (any, error)
}

var ctx = context.Background()

// useCases are all calls that touch a case.
func useCases() map[string]useCase {
	consent := domain.Consent{Scope: domain.ForProcessing, Purpose: "layanan", How: "thumbprint", GivenBy: "guardian"}
	need := "kursi roda"
	unit := "lansia"
	return map[string]useCase{
		"Open": {domain.Register, func(d *desk, _ domain.Case) (any, error) {
			c, _, _, err := d.Open(ctx, worker, domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask})
			return c, err
		}},
		"Get":       {domain.ReadCase, func(d *desk, c domain.Case) (any, error) { return d.Get(ctx, worker, c.ID) }},
		"List":      {domain.Find, func(d *desk, _ domain.Case) (any, error) { return d.List(ctx, worker, domain.Query{}) }},
		"Notes":     {domain.ReadCase, func(d *desk, c domain.Case) (any, error) { return d.Notes(ctx, worker, c.ID, "", 0) }},
		"Documents": {domain.ReadCase, func(d *desk, c domain.Case) (any, error) { return d.Documents(ctx, worker, c.ID, "", 0) }},
		"Consents":  {domain.ReadCase, func(d *desk, c domain.Case) (any, error) { return d.Consents(ctx, worker, c.ID) }},
		"Timeline":  {domain.ReadCase, func(d *desk, c domain.Case) (any, error) { return d.History(ctx, worker, c.ID, "", "", 0) }},
		"WhoLooked": {domain.ReadAudit, func(d *desk, c domain.Case) (any, error) { return d.WhoLooked(ctx, worker, c.ID, "", 0) }},
		"OpenDocument": {domain.ReadCase, func(d *desk, c domain.Case) (any, error) {
			doc, _, err := d.OpenDocument(ctx, worker, c.ID, firstDocument(d, c))
			return doc, err
		}},
		"Edit": {domain.WriteCase, func(d *desk, c domain.Case) (any, error) {
			return d.Edit(ctx, worker, c.ID, c.Version, domain.Patch{Need: &need})
		}},
		"Edit, assign": {domain.Assign, func(d *desk, c domain.Case) (any, error) {
			return d.Edit(ctx, worker, c.ID, c.Version, domain.Patch{Unit: &unit})
		}},
		"AddClaims": {domain.WriteCase, func(d *desk, c domain.Case) (any, error) {
			p, _, err := d.AddClaims(ctx, worker, c.ID, []domain.IdentityDetail{named("Paimin")})
			return p, err
		}},
		"MoveStage": {domain.WriteCase, func(d *desk, c domain.Case) (any, error) {
			return d.MoveStage(ctx, worker, c.ID, c.Version, domain.Agreement, "sudah dinilai Dinsos", "")
		}},
		"Close": {domain.WriteCase, func(d *desk, c domain.Case) (any, error) {
			return d.Close(ctx, worker, c.ID, c.Version, "tujuan tercapai", "")
		}},
		"Reopen": {domain.WriteCase, func(d *desk, c domain.Case) (any, error) {
			return d.Reopen(ctx, worker, c.ID, c.Version, "")
		}},
		"AddNote": {domain.AddToCase, func(d *desk, c domain.Case) (any, error) {
			return d.AddNote(ctx, worker, c.ID, domain.Note{Kind: "progress", Text: "makan siang"})
		}},
		"AddDocument": {domain.AddToCase, func(d *desk, c domain.Case) (any, error) {
			return d.AddDocument(ctx, worker, c.ID, domain.Document{Kind: "letter", Title: "Surat"}, strings.NewReader("Yth. Kepala Balai"))
		}},
		"AddConsent": {domain.WriteCase, func(d *desk, c domain.Case) (any, error) {
			return d.AddConsent(ctx, worker, c.ID, consent)
		}},
		"WithdrawConsent": {domain.WriteCase, func(d *desk, c domain.Case) (any, error) {
			return d.WithdrawConsent(ctx, worker, c.ID, firstConsent(d, c))
		}},
	}
}

func firstDocument(d *desk, c domain.Case) domain.DocumentID {
	for k := range d.store.Rows() {
		if k.Table == table.Documents && k.Owner == string(c.ID) {
			return domain.DocumentID(k.ID)
		}
	}
	return ""
}

func firstConsent(d *desk, c domain.Case) domain.ConsentID {
	for k := range d.store.Rows() {
		if k.Table == table.Consents && k.Owner == string(c.ID) {
			return domain.ConsentID(k.ID)
		}
	}
	return ""
}

// furnished is a case with a document and a consent, closed if the call needs
// that.
func furnished(t *testing.T, d *desk, closed bool) domain.Case {
	t.Helper()
	c := opened(t, d)
	cases := useCases()
	for _, name := range []string{"AddDocument", "AddConsent"} {
		if _, err := cases[name].call(d, c); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
	}
	if closed {
		closedCase, err := d.Close(ctx, worker, c.ID, c.Version, "lainnya", "")
		ok(t, err)
		return closedCase
	}
	return c
}

// contents are the rows that are not the audit trail.
func contents(d *desk) map[domaintest.Key][]byte {
	out := d.store.Rows()
	maps.DeleteFunc(out, func(k domaintest.Key, _ []byte) bool { return k.Table == table.Audit })
	return out
}

func TestEveryUseCaseAsksTheAuthorizerAndLeavesALine(t *testing.T) {
	for name, u := range useCases() {
		t.Run(name, func(t *testing.T) {
			d := newDesk(t, "SRK", wib)
			c := furnished(t, d, name == "Reopen")
			before, lines, kept := contents(d), len(d.trail.lines()), d.blobs.count()

			d.allow(func(_ domain.Actor, act domain.Action, _ *domain.Case) bool { return act != u.act })
			got, err := u.call(d, c)
			kind(t, err, domain.Forbidden)
			if !reflect.ValueOf(got).IsZero() {
				t.Errorf("a denied call gave out %+v", got)
			}
			if !reflect.DeepEqual(before, contents(d)) || d.blobs.count() != kept {
				t.Error("a denied call wrote something")
			}
			all := d.trail.lines()
			if len(all) != lines+1 {
				t.Fatalf("%d new lines, want the denial", len(all)-lines)
			}
			if l := all[lines]; l.Outcome != "denied" || l.Act != string(u.act) || l.User != worker.User || l.Role != domain.Worker || l.Via != "api" {
				t.Errorf("denial recorded as %+v", l)
			}

			// The control: with that one action allowed the same call works, so
			// it was this action that was asked for.
			d.allow(func(_ domain.Actor, act domain.Action, _ *domain.Case) bool { return act == u.act })
			if _, err := u.call(d, c); err != nil {
				t.Fatalf("allowed, but: %v", err)
			}
			all = d.trail.lines()
			if l := all[len(all)-1]; len(all) != lines+2 || l.Outcome != "done" || l.Act != string(u.act) {
				t.Errorf("%d new lines, the last %+v", len(all)-lines, all[len(all)-1])
			}
		})
	}
}

func TestNoAnswerWithoutAnAuditLine(t *testing.T) {
	broken := errors.New("audit table is full")
	for name, u := range useCases() {
		t.Run(name, func(t *testing.T) {
			d := newDesk(t, "SRK", wib)
			c := furnished(t, d, name == "Reopen")
			before, kept := contents(d), d.blobs.count()
			d.trail.fail = broken
			got, err := u.call(d, c)
			if !errors.Is(err, broken) {
				t.Fatalf("error %v, want the trail's", err)
			}
			if !reflect.ValueOf(got).IsZero() {
				t.Errorf("gave out %+v without an audit line", got)
			}
			if !reflect.DeepEqual(before, contents(d)) || d.blobs.count() != kept {
				t.Error("wrote something without an audit line")
			}
			d.allow(func(domain.Actor, domain.Action, *domain.Case) bool { return false })
			if _, err := u.call(d, c); !errors.Is(err, broken) || errors.Is(err, domain.Forbidden) {
				t.Errorf("a denial that was not recorded was answered with %v", err)
			}
		})
	}
}

func TestUnknownCase(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	nobody := domain.Case{ID: id[domain.CaseID]("0")}
	for name, u := range useCases() {
		if name == "Open" || name == "List" {
			continue
		}
		t.Run(name, func(t *testing.T) {
			before := d.store.Rows()
			_, err := u.call(d, nobody)
			kind(t, err, domain.NotFound)
			if !reflect.DeepEqual(before, d.store.Rows()) {
				t.Error("something was written")
			}
		})
	}
}

func TestASecretCaseIsAnsweredAsAnUnknownOne(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	d.conf.Authorizer = access.Authorizer{Clock: d.now}
	d.Cases = surely(caseload.New(d.conf))
	lead := worker
	lead.User = id[domain.UserID]("2")
	in := domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask}
	secretIn := in
	secretIn.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV}
	secret, _, _, err := d.Open(ctx, lead, secretIn)
	ok(t, err)
	own := opened(t, d)

	calls := map[string]func(domain.Case) error{
		"GiveWorker": func(c domain.Case) error { return d.GiveWorker(ctx, worker, c.ID, worker.User) },
		"TellWorker": func(c domain.Case) error { _, err := d.TellWorker(ctx, worker, c.ID, caseload.Message{}); return err },
		"SaveDraft":  func(c domain.Case) error { return d.Drafts().Save(ctx, worker, "note", c.ID, nil) },
		"Relate": func(c domain.Case) error {
			return d.Relate(ctx, worker, own.ID, caseload.Relation{Other: c.ID, Kind: "parent"})
		},
		"Judge": func(c domain.Case) error {
			_, err := d.Judge(ctx, worker, own.ID, c.ID, domain.Judgement{Verdict: domain.Different, Why: "lain orang"})
			return err
		},
		"Edit, secrecy": func(c domain.Case) error {
			_, err := d.Edit(ctx, worker, c.ID, c.Version, domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{}})
			return err
		},
		"Open, again": func(c domain.Case) error {
			in.Again = c.ID
			_, _, _, err := d.Open(ctx, worker, in)
			return err
		},
		"Brief": func(c domain.Case) error { _, err := d.Assistance().Brief(ctx, worker, c.ID, "", ""); return err },
	}
	for name, u := range useCases() {
		if name != "Open" && name != "List" {
			calls[name] = func(c domain.Case) error { _, err := u.call(d, c); return err }
		}
	}
	for name, call := range calls {
		got, want := call(secret), call(domain.Case{ID: id[domain.CaseID]("0")})
		if !errors.Is(got, domain.NotFound) || !errors.Is(want, domain.NotFound) || got.Error() != want.Error() {
			t.Errorf("%s: of a secret case %v, of an unknown one %v", name, got, want)
		}
	}
}
