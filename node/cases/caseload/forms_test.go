package caseload_test

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/forms"
)

// filledIn answers all that must be answered in a section.
func filledIn(s forms.Section, f forms.Form) forms.Values {
	v := forms.Values{}
	for _, field := range s.Fields {
		if !field.Required || !v.Shown(field) {
			continue
		}
		v[field.Key] = []string{domain.NotYet}
		if options := f.Choices(field, start); len(options) > 0 {
			v[field.Key] = []string{options[0].Code}
		}
	}
	return v
}

// complete fills in a sheet and has the social worker sign it.
func complete(t *testing.T, d *desk, id domain.CaseID, code string) forms.FormInstance {
	t.Helper()
	library := d.Forms()
	s, err := library.Begin(ctx, worker, id, code)
	ok(t, err)
	view, err := library.Sheet(ctx, worker, id, s.ID)
	ok(t, err)
	for _, part := range view.Form.Sections {
		v := filledIn(part, view.Form)
		if len(v) == 0 {
			continue
		}
		_, err := library.Save(ctx, worker, id, s.ID, part.Key, 0, v)
		ok(t, err)
	}
	s, err = library.Sign(ctx, worker, id, s.ID, forms.Signature{Profession: forms.SocialWorker})
	ok(t, err)
	return s
}

func assessed(t *testing.T, d *desk, id domain.CaseID) {
	t.Helper()
	complete(t, d, id, forms.Assessment)
}

func TestAFormFromBeginningToSignature(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	library := d.Forms()
	_, err := library.Begin(ctx, worker, c.ID, "F77")
	kind(t, err, domain.Invalid)
	s, err := library.Begin(ctx, worker, c.ID, forms.Rapid)
	ok(t, err)
	again, err := library.Begin(ctx, worker, c.ID, forms.Rapid)
	ok(t, err)
	if again.ID != s.ID || s.Form != "F2/1" {
		t.Fatalf("two sheets are open: %s and %s of %s", s.ID, again.ID, s.Form)
	}

	_, err = library.Sign(ctx, worker, c.ID, s.ID, forms.Signature{Profession: forms.SocialWorker})
	kind(t, err, domain.Invalid)
	if f := domain.FieldErrors(err); len(f) == 0 || f[0].Field != "keselamatan.ancaman" {
		t.Fatalf("what is missing: %v", f)
	}
	_, err = library.Save(ctx, worker, c.ID, s.ID, "keselamatan", 0, forms.Values{"ancaman": {"perhaps"}})
	kind(t, err, domain.Invalid)
	_, err = library.Save(ctx, worker, c.ID, s.ID, "nowhere", 0, nil)
	kind(t, err, domain.NotFound)

	s = complete(t, d, c.ID, forms.Rapid)
	_, err = library.Save(ctx, worker, c.ID, s.ID, "keselamatan", 1, forms.Values{"ancaman": {"yes"}})
	kind(t, err, domain.Conflict)
	_, err = library.Sign(ctx, worker, c.ID, s.ID, forms.Signature{Profession: "perawat", Name: "Ns. Wulan"})
	ok(t, err)
	signed, err := library.Sign(ctx, worker, c.ID, s.ID, forms.Signature{Profession: "perawat", Name: "Ns. Wulan"})
	ok(t, err)
	if len(signed.Signatures) != 2 || signed.Ended().IsZero() {
		t.Fatalf("signatures %+v", signed.Signatures)
	}

	list, err := library.Sheets(ctx, worker, c.ID)
	ok(t, err)
	if len(list.Sheets) != 1 || list.Sheets[0].Ended.IsZero() || len(list.Offered) < 5 {
		t.Fatalf("listed %+v", list)
	}
	next, err := library.Begin(ctx, worker, c.ID, forms.Rapid)
	ok(t, err)
	view, err := library.Sheet(ctx, worker, c.ID, next.ID)
	ok(t, err)
	if next.ID == s.ID || next.After != s.ID || !view.Ready || !view.Open {
		t.Fatalf("the next one does not begin where the last one ended: %+v", view)
	}
}

func TestAStaleSectionShowsBothTexts(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	library := d.Forms()
	s, err := library.Begin(ctx, worker, c.ID, forms.Assessment)
	ok(t, err)
	theirs, mine := forms.Values{"ibadah": {"rajin"}}, forms.Values{"ibadah": {"jarang"}}
	a, err := library.Save(ctx, worker, c.ID, s.ID, "spiritual", 0, theirs)
	ok(t, err)
	_, err = library.Save(ctx, worker, c.ID, s.ID, "spiritual", 0, mine)
	kind(t, err, domain.Conflict)
	v, both := domain.BothVersions(err)
	if !both || v.Current.(forms.SavedSection).Values.One("ibadah") != "rajin" ||
		v.Yours.(forms.SavedSection).Values.One("ibadah") != "jarang" {
		t.Fatalf("versions %+v", v)
	}
	same, err := library.Save(ctx, worker, c.ID, s.ID, "spiritual", 0, theirs)
	ok(t, err) // the same words are no conflict
	if same.Version != a.Version {
		t.Errorf("saving the same made version %d", same.Version)
	}
	_, err = library.Save(ctx, worker, c.ID, s.ID, "sosial", 0, forms.Values{"genogram": {"ibu, dua anak"}})
	ok(t, err) // another section has nothing to do with it
	_, err = library.Save(ctx, worker, c.ID, s.ID, "spiritual", a.Version, mine)
	ok(t, err)
	kept := 0
	for k := range d.store.Rows() {
		if k.Table == table.FormAnswers && strings.Contains(k.ID, ".spiritual.") {
			kept++
		}
	}
	if kept != 2 {
		t.Errorf("%d versions are kept, want what was written before too", kept)
	}
}

func TestASecretSectionNeedsItsGrant(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c, _, _, err := d.Open(ctx, worker, domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByConsent, PPKS: []string{"16"}})
	ok(t, err)
	library := d.Forms()
	s, err := library.Begin(ctx, worker, c.ID, forms.Assessment)
	ok(t, err)
	_, err = library.Save(ctx, worker, c.ID, s.ID, "hiv", 0, forms.Values{"izin": {"yes"}, "layanan": {"RS A"}})
	ok(t, err)
	look := func() forms.SectionView {
		t.Helper()
		v, err := library.Sheet(ctx, worker, c.ID, s.ID)
		ok(t, err)
		i := slices.IndexFunc(v.Sections, func(s forms.SectionView) bool { return s.Key == "hiv" })
		return v.Sections[i]
	}
	if v := look(); v.Hidden || v.Answer == nil {
		t.Fatalf("who may see it does not: %+v", v)
	}
	d.allow(func(_ domain.Actor, act domain.Action, _ *domain.Case) bool { return act != "see HIV" })
	if v := look(); !v.Hidden || v.Answer != nil || v.Scores != nil || v.Missing != nil {
		t.Errorf("who has no grant sees %+v", v)
	}
	_, err = library.Save(ctx, worker, c.ID, s.ID, "hiv", 1, forms.Values{"izin": {"no"}})
	kind(t, err, domain.Forbidden)
}

func TestAFormOfTheBalai(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	library := d.Forms()
	before, err := library.Begin(ctx, worker, c.ID, forms.Rapid)
	ok(t, err)
	own, _ := forms.BuiltInByRef("F2/1")
	own.Title = domain.Label{ID: "Asesmen cepat Soeharso", EN: "Soeharso's rapid assessment"}
	own.From = "2026-01-01"
	_, err = library.PutForm(ctx, worker, forms.Form{Code: "F2"})
	kind(t, err, domain.Invalid)
	own.Version = 2
	_, err = library.PutForm(ctx, worker, own)
	kind(t, err, domain.Conflict)
	own.Version = 1
	got, err := library.PutForm(ctx, worker, own)
	ok(t, err)
	if got.Ref() != "F2/1@SRK" {
		t.Fatalf("put as %s", got.Ref())
	}
	old, err := library.Sheet(ctx, worker, c.ID, before.ID)
	ok(t, err)
	if old.Form.Ref() != "F2/1" {
		t.Errorf("an answer does not keep the version it was given under: %s", old.Form.Ref())
	}
	c2 := opened(t, d)
	s, err := library.Begin(ctx, worker, c2.ID, forms.Rapid)
	ok(t, err)
	if s.Form != "F2/1@SRK" {
		t.Errorf("a new sheet is of %s", s.Form)
	}
	d.allow(func(_ domain.Actor, act domain.Action, _ *domain.Case) bool { return act != domain.SetUp })
	own.Version = 2
	_, err = library.PutForm(ctx, worker, own)
	kind(t, err, domain.Forbidden)
}

func TestFormsTravel(t *testing.T) {
	from, to := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
	c := opened(t, from, named("Rahmat"))
	own, _ := forms.BuiltInByRef("F2/1")
	own.From = "2026-01-01"
	_, err := from.Forms().PutForm(ctx, worker, own)
	ok(t, err)
	s := complete(t, from, c.ID, forms.Rapid)
	var b caseload.Bundle
	ok(t, from.store.View(func(tx domain.Tx) (err error) {
		b, err = from.Export(tx, domaintest.Release(tx, c.ID))
		return err
	}))
	if faults := b.Check(); len(faults) > 0 {
		t.Fatalf("what travels is not well formed: %v", faults)
	}
	arrive := func(b caseload.Bundle) (got domain.Case, err error) {
		err = to.store.Update(ctx, func(tx domain.Tx) (err error) {
			got, err = to.Adopt(tx, b, caseload.Arrival{Case: id[domain.CaseID]("e"), Handoff: id[domain.HandoffID]("f"), From: "MGL", Epoch: 1})
			return err
		})
		return got, err
	}
	lacking := b
	lacking.Filled.Forms = nil
	_, err = arrive(lacking)
	kind(t, err, domain.Invalid)
	got, err := arrive(b)
	ok(t, err)
	view, err := to.Forms().Sheet(ctx, worker, got.ID, s.ID)
	ok(t, err)
	if view.Form.Ref() != "F2/1@MGL" || view.Open || !view.Ready || view.Sections[0].Answer == nil || view.Sections[0].Answer.Balai != "MGL" {
		t.Errorf("arrived as %+v", view)
	}
	_, err = arrive(b)
	ok(t, err) // again adds nothing
}

func TestReadiness(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	ready := func() forms.Readiness {
		t.Helper()
		r, err := d.Forms().Readiness(ctx, worker, c.ID)
		ok(t, err)
		return r
	}
	r := ready()
	if r.Agreed || len(r.Ways) != 2 || r.Ways[0].Stage != domain.Agreement || len(r.Ways[0].Missing) != 1 || len(r.Ways[1].Missing) != 0 {
		t.Fatalf("a new case: %+v", r)
	}
	complete(t, d, c.ID, forms.Rapid)
	if r = ready(); r.Stage != domain.Agreement || !slices.Contains(r.Reached, domain.RapidAssessed) {
		t.Fatalf("after the rapid assessment: %+v", r)
	}
	_, err := d.MoveBack(ctx, worker, c.ID, c.Version, domain.Access, "", "")
	ok(t, err)
	// The decision is not to serve: a new rapid assessment says so.
	library := d.Forms()
	s, err := library.Begin(ctx, worker, c.ID, forms.Rapid)
	ok(t, err)
	_, err = library.Save(ctx, worker, c.ID, s.ID, "kesimpulan", 1, forms.Values{"simpulan": {"aman"}, "putusan": {"informasi"}})
	ok(t, err)
	if r = ready(); len(r.Ways[0].Missing) != 1 || r.Ways[0].Missing[0].Of != domain.ToBeServed {
		t.Fatalf("after a decision not to serve: %+v", r)
	}
}

// formCalls are the use cases on forms, with the action each asks for.
func formCalls() map[string]struct {
	act  domain.Action
	call func(*desk, domain.CaseID, forms.InstanceID) (any, error)
} {
	type call = func(*desk, domain.CaseID, forms.InstanceID) (any, error)
	type row = struct {
		act  domain.Action
		call call
	}
	return map[string]row{
		"Sheets": {domain.ReadCase, func(d *desk, c domain.CaseID, _ forms.InstanceID) (any, error) {
			return d.Forms().Sheets(ctx, worker, c)
		}},
		"Sheet": {domain.ReadCase, func(d *desk, c domain.CaseID, s forms.InstanceID) (any, error) {
			return d.Forms().Sheet(ctx, worker, c, s)
		}},
		"Readiness": {domain.ReadCase, func(d *desk, c domain.CaseID, _ forms.InstanceID) (any, error) {
			return d.Forms().Readiness(ctx, worker, c)
		}},
		"Begin": {domain.AddToCase, func(d *desk, c domain.CaseID, _ forms.InstanceID) (any, error) {
			return d.Forms().Begin(ctx, worker, c, forms.Assessment)
		}},
		"Save": {domain.AddToCase, func(d *desk, c domain.CaseID, s forms.InstanceID) (any, error) {
			return d.Forms().Save(ctx, worker, c, s, "kebutuhan", 0, forms.Values{"kontak": {"nenek"}})
		}},
		"Sign, team": {domain.AddToCase, func(d *desk, c domain.CaseID, s forms.InstanceID) (any, error) {
			return d.Forms().Sign(ctx, worker, c, s, forms.Signature{Profession: "psikolog"})
		}},
	}
}

func TestFormsAskTheAuthorizerAndLeaveALine(t *testing.T) {
	for name, u := range formCalls() {
		t.Run(name, func(t *testing.T) {
			d := newDesk(t, "SRK", wib)
			c := opened(t, d)
			s, err := d.Forms().Begin(ctx, worker, c.ID, forms.Rapid)
			ok(t, err)
			before, lines := contents(d), len(d.trail.lines())
			d.allow(func(_ domain.Actor, act domain.Action, _ *domain.Case) bool { return act != u.act })
			got, err := u.call(d, c.ID, s.ID)
			kind(t, err, domain.Forbidden)
			if !reflect.ValueOf(got).IsZero() || !reflect.DeepEqual(before, contents(d)) {
				t.Errorf("a denied call did or gave something: %+v", got)
			}
			if all := d.trail.lines(); len(all) != lines+1 || all[lines].Outcome != "denied" {
				t.Fatalf("%d new lines, want the denial", len(all)-lines)
			}
			d.allow(func(_ domain.Actor, act domain.Action, _ *domain.Case) bool { return act == u.act })
			if _, err := u.call(d, c.ID, s.ID); err != nil {
				t.Fatalf("allowed, but: %v", err)
			}
			if all := d.trail.lines(); len(all) != lines+2 || all[lines+1].Act != string(u.act) {
				t.Errorf("%d new lines", len(all)-lines)
			}
			d.trail.fail = errors.New("audit table is full")
			if got, err := u.call(d, c.ID, s.ID); err == nil || !reflect.ValueOf(got).IsZero() {
				t.Errorf("gave out %+v without an audit line", got)
			}
		})
	}
}

// What was offered stays as it was; a form that is begun while the case is on
// offer follows it, with its answers.
func TestFormsOfAFrozenCase(t *testing.T) {
	d, there := newDesk(t, "SRK", wib), newDesk(t, "MGL", wib)
	c := opened(t, d)
	s, err := d.Forms().Begin(ctx, worker, c.ID, forms.Rapid)
	ok(t, err)
	h := id[domain.HandoffID]("d")
	b := offered(t, d, c.ID, h, "MGL")
	arrived := there.apply(t, there.adopt(b, there.arrival(t, d, b, h)))
	_, err = d.Forms().Save(ctx, worker, c.ID, s.ID, "kebutuhan", 0, forms.Values{"kontak": {"nenek"}})
	kind(t, err, domain.Frozen)
	_, err = d.Forms().Sign(ctx, worker, c.ID, s.ID, forms.Signature{Profession: "perawat", Name: "Perawat Contoh"})
	kind(t, err, domain.Frozen)
	later, err := d.Forms().Begin(ctx, worker, c.ID, forms.Rapid)
	ok(t, err)
	if again, err := d.Forms().Begin(ctx, worker, c.ID, forms.Rapid); err != nil || later.ID == s.ID || again.ID != later.ID {
		t.Fatalf("began %s, then %s (%v) beside %s", later.ID, again.ID, err, s.ID)
	}
	_, err = d.Forms().Save(ctx, worker, c.ID, later.ID, "kebutuhan", 0, forms.Values{"kontak": {"nenek"}})
	ok(t, err)
	d.follow(t, c.ID, h, there, arrived.ID)
	got := there.export(t, arrived.ID).Filled
	if len(got.Sheets) != 2 || len(got.Answers) != 1 || got.Answers[0].Sheet != later.ID || got.Answers[0].Values.One("kontak") != "nenek" {
		t.Errorf("the receiver has %+v", got)
	}
	view, err := d.Forms().Sheet(ctx, worker, c.ID, s.ID)
	ok(t, err)
	if view.Open {
		t.Error("a form of a frozen case is shown as open")
	}
}
