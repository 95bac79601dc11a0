package caseload_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// byLead lets everybody find, and read and write what they lead. Of a case that was
// handed over the lead follows up.
func byLead(by domain.Actor, act domain.Action, c *domain.Case) bool {
	if c == nil || act == domain.Find || act == domain.Register {
		return true
	}
	return c.Lead == by.User && (act != domain.ReadCase || c.State != domain.HandedOver)
}

var colleague = domain.Actor{User: "22222222222222222222222222222222", Name: "Wati", Roles: []domain.Role{domain.Worker}, Unit: "anak", Via: "api"}

// said returns which of the words somebody is told with a case.
func said(t *testing.T, d *desk, by domain.Actor, id domain.CaseID, words ...string) (told []string) {
	t.Helper()
	o, err := d.Get(ctx, by, id)
	ok(t, err)
	text, err := json.Marshal(o)
	ok(t, err)
	return slices.DeleteFunc(words, func(w string) bool { return !strings.Contains(string(text), w) })
}

func claim(kind domain.DetailKind, value string) domain.IdentityDetail {
	return domain.IdentityDetail{Kind: kind, Value: value}
}

// A woman in hiding must not be found by a colleague who opens a new episode.
func TestANewEpisodeOpensNothingOfTheFormer(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	var told []access.Notice
	d.conf.NotifyLead = func(_ domain.Tx, c domain.Case, n access.Notice, by domain.UserID) error {
		if c.Lead != worker.User || by != colleague.User {
			t.Errorf("of case %s the lead %s is told, of what %s did", c.Number, c.Lead, by)
		}
		told = append(told, n)
		return nil
	}
	var err error
	d.Cases, err = caseload.New(d.conf)
	ok(t, err)
	ok(t, d.Rebuild(ctx, nil))
	d.allow(byLead)
	first := opened(t, d, named("Sri Rahayu"), claim(domain.DetailNIK, "3372041708150042"), claim(domain.DetailDomicile, "Gang Kenari"))

	again := domain.Intake{
		Again: first.ID, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask,
		Claims: []domain.IdentityDetail{claim(domain.DetailAlias, "Yayuk")},
	}
	second, p, _, err := d.Open(ctx, colleague, again)
	ok(t, err)
	if len(p.Claims) != 1 || p.Value(domain.DetailAlias) != "Yayuk" {
		t.Errorf("who opens the new episode is told %+v", p.Claims)
	}
	_, _, err = d.AddClaims(ctx, worker, first.ID, []domain.IdentityDetail{claim(domain.DetailPhone, "081299887766")})
	ok(t, err)
	if got := said(t, d, colleague, second.ID, "Rahayu", "3372041708150042", "Kenari", "081299887766"); len(got) > 0 {
		t.Errorf("who leads the new episode reads %v", got)
	}
	if got := said(t, d, worker, first.ID, "Yayuk"); len(got) > 0 {
		t.Errorf("who leads the former reads %v of the new one", got)
	}
	if got := said(t, d, colleague, second.ID, first.Number); len(got) != 1 {
		t.Error("the two cases do not name each other")
	}
	if len(told) != 1 || told[0].Kind != access.NoticeEpisode || told[0].Case != first.ID || told[0].By != "Wati" {
		t.Errorf("who leads the former case is told %+v", told)
	}
	lines := slices.DeleteFunc(d.trail.lines(), func(l domain.AuditEntry) bool { return l.Case != first.ID || l.User != colleague.User })
	if len(lines) != 1 || lines[0].What != "new episode" {
		t.Errorf("the trail of the former case says %+v", lines)
	}
}

// Two cases of one record, as older programs made them, or given to two people since:
// each reads what was written down with their own.
func TestOneRecordIsReadCaseByCase(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	first := opened(t, d, named("Sri Rahayu"), claim(domain.DetailDomicile, "Gang Kenari"))
	second, _, _, err := d.Open(ctx, worker, domain.Intake{
		Again: first.ID, Lead: colleague.User, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask,
		Claims: []domain.IdentityDetail{claim(domain.DetailAlias, "Yayuk")},
	})
	ok(t, err)
	if second.Person != first.Person {
		t.Fatal("who may read the former case goes on with its record")
	}
	_, _, err = d.AddClaims(ctx, colleague, second.ID, []domain.IdentityDetail{claim(domain.DetailMarks, "tahi lalat")})
	ok(t, err)
	_, _, err = d.AddClaims(ctx, worker, first.ID, []domain.IdentityDetail{claim(domain.DetailPhone, "081299887766")})
	ok(t, err)
	d.allow(byLead)
	if got := said(t, d, colleague, second.ID, "Yayuk", "tahi lalat", "Rahayu", "Kenari", "081299887766"); !slices.Equal(got, []string{"Yayuk", "tahi lalat"}) {
		t.Errorf("who leads the second reads %v", got)
	}
	if got := said(t, d, worker, first.ID, "Rahayu", "Kenari", "081299887766", "tahi lalat"); !slices.Equal(got, []string{"Rahayu", "Kenari", "081299887766"}) {
		t.Errorf("who leads the first reads %v", got)
	}
}

// What stays of a case that was handed over: where, when, whom to call, and the
// consents that can still be withdrawn.
func TestOfACaseThatLeftOnlyTheWayIsTold(t *testing.T) {
	d := newDesk(t, "MGL", wib)
	d.allow(byLead)
	c := furnished(t, d, false)
	_, _, err := d.AddClaims(ctx, worker, c.ID, []domain.IdentityDetail{named("Sri Rahayu"), claim(domain.DetailDomicile, "Gang Kenari")})
	ok(t, err)
	sharing, err := d.AddConsent(ctx, worker, c.ID, domain.Consent{Scope: domain.ForSharing, Recipient: "SRK", Purpose: "rujukan", How: "thumbprint", GivenBy: "person"})
	ok(t, err)
	_, err = d.AddNote(ctx, worker, c.ID, domain.Note{Kind: "progress", Text: "alergi kacang"})
	ok(t, err)
	offered(t, d, c.ID, h1, "SRK")
	_, err = d.AddNote(ctx, worker, c.ID, domain.Note{Kind: "progress", Text: "obat tertinggal", Addendum: true})
	ok(t, err)
	d.apply(t, d.handOver(c.ID, h1, "SRK", 2))

	o, err := d.Get(ctx, worker, c.ID)
	ok(t, err)
	if o.Stub == nil || o.Stub.To != "SRK" || o.Stub.Contact == "" || o.Initials != "S. R." || o.Case.Number != c.Number {
		t.Errorf("of a case that left is told %+v", o)
	}
	if got := said(t, d, worker, c.ID, "Rahayu", "Kenari"); len(got) > 0 {
		t.Errorf("of a case that left is told %v", got)
	}
	for user, want := range map[domain.UserID]domain.BalaiCode{worker.User: "SRK", "front desk": ""} {
		page, err := d.List(ctx, domain.Actor{User: user, Roles: worker.Roles}, domain.Query{})
		if err != nil || len(page.Items) != 1 || page.Items[0].To != want {
			t.Errorf("the cards of %s are %+v, want the way %q; %v", user, page.Items, want, err)
		}
	}
	for name, u := range useCases() {
		if u.act != domain.ReadCase || name == "Get" || name == "Consents" || name == "Notes" {
			continue
		}
		_, err := u.call(d, c)
		if kind(t, err, domain.Forbidden); err == nil {
			t.Errorf("%s still reads it", name)
		}
	}
	notes, err := d.Notes(ctx, worker, c.ID, "", 0)
	ok(t, err)
	if len(notes.Items) != 1 || notes.Items[0].Text != "" || !notes.Items[0].Addendum {
		t.Errorf("of what was written on the way is told %+v", notes.Items)
	}
	list, err := d.Consents(ctx, worker, c.ID)
	ok(t, err)
	if len(list) != 1 || list[0].ID != sharing.ID {
		t.Errorf("the consents to withdraw are %+v", list)
	}
	_, err = d.WithdrawConsent(ctx, worker, c.ID, sharing.ID)
	ok(t, err)
	_, err = d.Get(ctx, colleague, c.ID)
	kind(t, err, domain.Forbidden)
}

// The lead alone does not open a secret case to everybody.
func TestOnlyWhoGrantsTakesACaseOutOfItsGroup(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	head := domain.Actor{User: id[domain.UserID]("3"), Roles: []domain.Role{domain.Head}, Via: "api"}
	d.allow(func(by domain.Actor, act domain.Action, c *domain.Case) bool {
		return (act == domain.GrantSecrecy) == (by.User == head.User) || act == domain.Register
	})
	c, _, _, err := d.Open(ctx, worker, domain.Intake{
		Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask,
	})
	ok(t, err)
	none, both, need := []domain.ConfidentialityGroup{}, []domain.ConfidentialityGroup{domain.SecretHIV, domain.SecretABH}, "kursi roda"
	const why = "hasil ulang: bukan kasus HIV"
	_, err = d.Edit(ctx, worker, c.ID, c.Version, domain.Patch{Confidentiality: &none, Why: why})
	kind(t, err, domain.Forbidden)
	_, err = d.Edit(ctx, head, c.ID, c.Version, domain.Patch{Confidentiality: &none})
	kind(t, err, domain.Invalid)
	_, err = d.Edit(ctx, head, c.ID, c.Version, domain.Patch{Confidentiality: &none, Why: why, Need: &need})
	kind(t, err, domain.Conflict)
	now, err := d.Edit(ctx, worker, c.ID, c.Version, domain.Patch{Confidentiality: &both})
	ok(t, err)
	now, err = d.Edit(ctx, head, c.ID, now.Version, domain.Patch{Confidentiality: &none, Why: why})
	ok(t, err)
	if len(now.Confidentiality) != 0 {
		t.Errorf("it is still in %v", now.Confidentiality)
	}
}
