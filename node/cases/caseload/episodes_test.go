package caseload_test

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

var (
	trafficked = []domain.ConfidentialityGroup{domain.SecretTPPO}
	ungranted  = domain.Actor{User: id[domain.UserID]("4"), Roles: []domain.Role{domain.Head}, Via: "api"}
	hideout    = []domain.IdentityDetail{claim(domain.DetailAlias, "Melati"), claim(domain.DetailDomicile, "Rumah Aman")}
)

// secretsNeedAGrant lets everybody do everything, but for one who has no grant.
func secretsNeedAGrant(by domain.Actor, _ domain.Action, c *domain.Case) bool {
	return c == nil || len(c.Confidentiality) == 0 || by.User != ungranted.User
}

func episode(
	t *testing.T, d *desk, after domain.CaseID, groups []domain.ConfidentialityGroup, claims ...domain.IdentityDetail,
) domain.Case {
	t.Helper()
	c, _, _, err := d.Open(ctx, worker,
		domain.Intake{Again: after, Confidentiality: groups, Claims: claims, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask})
	ok(t, err)
	return c
}

func setConfidentiality(t *testing.T, d *desk, id domain.CaseID, groups []domain.ConfidentialityGroup) {
	t.Helper()
	_, err := d.Edit(ctx, worker, id, d.export(t, id).Case.Version, domain.Patch{Confidentiality: &groups, Why: "keputusan kepala balai"})
	ok(t, err)
}

// through is all that a case gives away: its file, its entry in the index, its person for a reader
// with every right, and its pages for one without a grant.
func through(t *testing.T, d *desk, id domain.CaseID) string {
	t.Helper()
	page, doubles := surely(d.Get(ctx, ungranted, id)), surely(d.Doubles(ctx, ungranted, id))
	return string(surely(json.Marshal([]any{d.export(t, id), d.index.get(id), surely(d.Get(ctx, worker, id)).Person, page, doubles})))
}

func wantWords(t *testing.T, text string, there bool, words ...string) {
	t.Helper()
	for _, w := range words {
		if strings.Contains(text, w) != there {
			t.Errorf("%q is there: %v, want %v", w, !there, there)
		}
	}
}

func TestASecretEpisodeMakesNoDifferenceToAnEarlierOne(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	d.conf.NotifyLead = func(_ domain.Tx, _ domain.Case, n access.Notice, _ domain.UserID) error {
		t.Errorf("a lead is told %+v", n)
		return nil
	}
	d.Cases = surely(caseload.New(d.conf))
	d.allow(secretsNeedAGrant)
	first, cover := opened(t, d, named("Sri Rahayu")), opened(t, d, named("Melati"))
	before := through(t, d, first.ID) + through(t, d, cover.ID)
	lines := func() int {
		return len(slices.DeleteFunc(d.trail.lines(), func(l domain.AuditEntry) bool { return l.Case != first.ID }))
	}
	had := lines()

	secret := episode(t, d, first.ID, trafficked, hideout[0])
	_, _, err := d.AddClaims(ctx, worker, secret.ID, hideout[1:])
	ok(t, err)
	surely(d.Judge(ctx, worker, secret.ID, cover.ID, domain.Judgement{Verdict: domain.SameOne, Why: "nama samaran"}))
	if lines() != had {
		t.Error("the trail of the ordinary case tells of the secret one")
	}
	if after := through(t, d, first.ID) + through(t, d, cover.ID); after != before {
		t.Errorf("before the secret episode:\n%s\nwith it:\n%s", before, after)
	}
	if p := d.export(t, secret.ID).Person; p.Name() != "Sri Rahayu" || p.Value(domain.DetailDomicile) != "Rumah Aman" {
		t.Errorf("the secret episode is about %+v", p)
	}
	if also := surely(d.Get(ctx, worker, first.ID)).Also; len(also) != 2 {
		t.Errorf("whoever has the grant is led to %+v", also)
	}
	ok(t, d.store.View(func(tx domain.Tx) error {
		all, err := domain.CasesIncludingConfidential(tx, cover)
		if len(all) != 3 {
			t.Errorf("an erasure would reach %d of 3 cases", len(all))
		}
		return err
	}))
}

func TestAnEpisodeAfterASecretOne(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	d.allow(secretsNeedAGrant)
	secret := episode(t, d, "", trafficked, append(hideout, named("Sri Rahayu"))...)
	_, _, _, err := d.Open(ctx, worker, domain.Intake{Again: secret.ID, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask})
	kind(t, err, domain.Invalid)

	plain := episode(t, d, secret.ID, nil, named("Sri R."))
	wantWords(t, through(t, d, plain.ID), false, "Rahayu", "Melati", "Rumah Aman", string(secret.ID), secret.Number)
	if p := d.export(t, plain.ID).Person; p.Version != 1 || p.Created.Before(plain.Opened) {
		t.Errorf("the person has a past: %+v", p)
	}

	d = newDesk(t, "SRK", wib)
	secret = episode(t, d, "", trafficked, append(hideout, named("Sri Rahayu"))...)
	back := episode(t, d, secret.ID, trafficked)
	if p := d.export(t, back.ID).Person; len(p.Claims) != 1 || p.Name() != "Sri Rahayu" || len(p.Cases) != 1 || !p.Claims[0].At.Equal(back.Opened) {
		t.Errorf("an episode that is as secret is about %+v", p)
	}
}

func TestClaimsFollowTheConfidentialityOfTheirCase(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	d.allow(secretsNeedAGrant)
	first := opened(t, d, named("Sri Rahayu"))
	second := episode(t, d, first.ID, nil, hideout...)
	for _, groups := range [][]domain.ConfidentialityGroup{trafficked, {}, trafficked} {
		setConfidentiality(t, d, second.ID, groups)
		wantWords(t, through(t, d, first.ID), len(groups) == 0, "Melati", "Rumah Aman", string(second.ID))
		entry := d.index.get(first.ID)
		if ok(t, d.Rebuild(ctx, nil)); !reflect.DeepEqual(entry, d.index.get(first.ID)) {
			t.Errorf("in %v the index had %+v, and after a start has %+v", groups, entry, d.index.get(first.ID))
		}
	}
}

func TestWhatComesBackStaysUnderItsOwnCase(t *testing.T) {
	mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
	mgl.allow(secretsNeedAGrant)
	first := opened(t, mgl, hideout...)
	second := episode(t, mgl, first.ID, nil, named("Sri Rahayu"))
	b := offered(t, mgl, second.ID, h1, "SRK")
	there := srk.apply(t, srk.adopt(b, srk.arrival(t, mgl, b, h1)))
	srk.apply(t, srk.takeOver(there.ID, h1, 2))
	mgl.apply(t, mgl.handOver(second.ID, h1, "SRK", 2))
	setConfidentiality(t, mgl, first.ID, trafficked)
	_, _, err := srk.AddClaims(ctx, worker, there.ID, []domain.IdentityDetail{claim(domain.DetailMarks, "tahi lalat")})
	ok(t, err)
	episode(t, srk, there.ID, trafficked, claim(domain.DetailAddress, "Gang Kenari"))

	b = offered(t, srk, there.ID, h2, "MGL")
	mgl.apply(t, mgl.adopt(b, mgl.arrival(t, srk, b, h2)))
	mgl.apply(t, mgl.takeOver(second.ID, h2, 3))
	text := through(t, mgl, second.ID)
	wantWords(t, text, true, "Sri Rahayu", "tahi lalat")
	wantWords(t, text, false, "Melati", "Rumah Aman", "Kenari", string(first.ID))
}

func TestACaseThatArrivesBesideASecretOneKeepsItsFile(t *testing.T) {
	mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
	srk.allow(secretsNeedAGrant)
	first := opened(t, mgl, named("Sri Rahayu"))
	b := offered(t, mgl, first.ID, h1, "SRK")
	one := srk.apply(t, srk.adopt(b, srk.arrival(t, mgl, b, h1)))
	srk.apply(t, srk.takeOver(one.ID, h1, 2))
	setConfidentiality(t, srk, one.ID, trafficked)
	_, _, err := srk.AddClaims(ctx, worker, one.ID, hideout)
	ok(t, err)

	b = offered(t, mgl, episode(t, mgl, first.ID, nil).ID, h2, "SRK")
	text := through(t, srk, srk.apply(t, srk.adopt(b, srk.arrival(t, mgl, b, h2))).ID)
	wantWords(t, text, true, "Sri Rahayu")
	wantWords(t, text, false, "Melati", "Rumah Aman", string(one.ID))
}

func TestAnImportWithASecretEpisodeStaysAndDoesNotSayWhy(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	why := func(touch func(domain.CaseID)) (why string) {
		var mark caseload.VersionStamp
		c := d.apply(t, func(tx domain.Tx) (c domain.Case, err error) {
			in := domain.Intake{Claims: []domain.IdentityDetail{named("Paimin")}, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask}
			c, mark, err = d.Enter(tx, worker, caseload.Legacy{Intake: in})
			return c, err
		})
		touch(c.ID)
		ok(t, d.store.Update(ctx, func(tx domain.Tx) (err error) {
			why, err = d.Withdraw(tx, worker, c.ID, mark)
			return err
		}))
		return why
	}
	noted := why(func(id domain.CaseID) {
		surely(d.AddNote(ctx, worker, id, domain.Note{Kind: "progress", Text: "hadir"}))
	})
	if hidden := why(func(id domain.CaseID) { episode(t, d, id, trafficked) }); hidden == "" || hidden != noted {
		t.Errorf("with a secret episode it stays because %q, with a note because %q", hidden, noted)
	}
}
