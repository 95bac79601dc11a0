package caseload_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
)

func TestStaleEditShowsBothTexts(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	theirs, mine := "alat bantu dengar", "kursi roda"
	if _, err := d.Edit(ctx, worker, c.ID, c.Version, domain.Patch{Need: &theirs}); err != nil {
		t.Fatal(err)
	}
	_, err := d.Edit(ctx, worker, c.ID, c.Version, domain.Patch{Need: &mine})
	kind(t, err, domain.Conflict)
	v, both := domain.BothVersions(err)
	if !both || v.Current.(domain.Case).Need != theirs || v.Yours.(domain.Case).Need != mine {
		t.Fatalf("versions %+v", v)
	}
	o, err := d.Get(ctx, worker, c.ID)
	ok(t, err)
	if o.Case.Need != theirs || o.Case.Version != c.Version+1 {
		t.Fatalf("stored need %q at version %d", o.Case.Need, o.Case.Version)
	}
}

func TestNotesDoNotMakeAnEditStale(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	_, err := d.AddNote(ctx, worker, c.ID, domain.Note{Kind: "visit", Text: "di rumah"})
	ok(t, err)
	need := "kursi roda"
	got, err := d.Edit(ctx, worker, c.ID, c.Version, domain.Patch{Need: &need})
	ok(t, err)
	if got.Revision != c.Revision+2 {
		t.Fatalf("revision %d after a note and an edit of %d: a packet made before would not be noticed", got.Revision, c.Revision)
	}
}

func TestEditThatChangesNothing(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	got, err := d.Edit(ctx, worker, c.ID, c.Version, domain.Patch{Need: &c.Need})
	ok(t, err)
	if got.Version != c.Version || got.Revision != c.Revision {
		t.Fatalf("version %d, revision %d", got.Version, got.Revision)
	}
}

func TestEditChecksTheFields(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	bad, codes := domain.Mode("XXX"), []string{"77"}
	_, err := d.Edit(ctx, worker, c.ID, c.Version, domain.Patch{Mode: &bad, PPKS: &codes})
	kind(t, err, domain.Invalid)
	if f := domain.FieldErrors(err); len(f) != 2 || f[0].Field != "mode" || f[1].Field != "ppks.0" {
		t.Fatalf("faults %v", f)
	}
}

func TestEditOfBothNeedsBothRights(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	need, unit := "kursi roda", "lansia"
	patch := domain.Patch{Need: &need, Unit: &unit}
	for _, missing := range []domain.Action{domain.WriteCase, domain.Assign} {
		d.allow(func(_ domain.Actor, act domain.Action, _ *domain.Case) bool { return act != missing })
		_, err := d.Edit(ctx, worker, c.ID, c.Version, patch)
		kind(t, err, domain.Forbidden)
	}
	d.allow(func(domain.Actor, domain.Action, *domain.Case) bool { return true })
	got, err := d.Edit(ctx, worker, c.ID, c.Version, patch)
	ok(t, err)
	if got.Need != need || got.Unit != unit {
		t.Fatalf("edited to %+v", got)
	}
}

func TestStages(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	_, err := d.MoveStage(ctx, worker, c.ID, c.Version, domain.Assessment, "", "")
	kind(t, err, domain.Conflict)
	_, err = d.MoveStage(ctx, worker, c.ID, c.Version, 9, "", "")
	kind(t, err, domain.Invalid)
	_, err = d.MoveStage(ctx, worker, c.ID, c.Version, domain.Agreement, "", "")
	kind(t, err, domain.Conflict) // no rapid assessment
	if lacks := forms.LacksOf(err); len(lacks) != 1 || lacks[0].Of != domain.RapidAssessed {
		t.Fatalf("lacks %v", lacks)
	}
	_, err = d.AddNote(ctx, worker, c.ID, domain.Note{Kind: "rapid assessment", Text: "aman"})
	ok(t, err)
	c, err = d.MoveStage(ctx, worker, c.ID, c.Version, domain.Agreement, "", "")
	ok(t, err)

	_, err = d.MoveStage(ctx, worker, c.ID, c.Version, domain.Assessment, "", "")
	kind(t, err, domain.Conflict) // no agreement
	consent, err := d.AddConsent(ctx, worker, c.ID, domain.Consent{Scope: domain.ForProcessing, Purpose: "layanan", How: "written", GivenBy: "person"})
	ok(t, err)
	_, err = d.WithdrawConsent(ctx, worker, c.ID, consent.ID)
	ok(t, err)
	c, err = d.MoveBack(ctx, worker, c.ID, c.Version, domain.Agreement, "", "")
	ok(t, err)
	_, err = d.MoveStage(ctx, worker, c.ID, c.Version, domain.Assessment, "", "")
	kind(t, err, domain.Conflict) // withdrawn again
	c, err = d.MoveStage(ctx, worker, c.ID, c.Version, domain.Assessment, "wali tidak dapat dihubungi", "")
	ok(t, err)
	_, err = d.MoveStage(ctx, worker, c.ID, c.Version, domain.Planning, "tidak sempat", "")
	kind(t, err, domain.Conflict) // no reason stands in for an assessment
	assessed(t, d, c.ID)
	c, err = d.MoveStage(ctx, worker, c.ID, c.Version, domain.Planning, "tim belum lengkap", "")
	ok(t, err)
	if c.Stage != domain.Planning {
		t.Fatalf("stage %d", c.Stage)
	}
	page, err := d.History(ctx, worker, c.ID, "", "", 0)
	ok(t, err)
	if !slices.ContainsFunc(page.Items, func(m caseload.TimelineEntry) bool {
		return m.Step != nil && m.Step.Words == "wali tidak dapat dihubungi" && m.Step.Stage == domain.Assessment
	}) {
		t.Fatalf("the reason is not in the timeline: %+v", page.Items)
	}
}

func TestCloseAndReopen(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	_, err := d.Close(ctx, worker, c.ID, c.Version, "bosan", "")
	kind(t, err, domain.Invalid)
	_, err = d.Close(ctx, worker, c.ID, c.Version, domain.EndedReferred, "")
	kind(t, err, domain.Conflict) // no referral

	h := referral.Handoff{ID: id[domain.HandoffID]("c"), Kind: referral.Referral, Created: start, Ended: start.Add(time.Hour)}
	ok(t, d.store.Update(ctx, func(tx domain.Tx) error {
		return errors.Join(tx.Put(table.Handoffs, domain.NodeOwner, string(h.ID), h), d.Link(tx, c.ID, h.ID))
	}))
	c, err = d.Close(ctx, worker, c.ID, c.Version, domain.EndedReferred, "")
	ok(t, err)
	if c.State != domain.Closed || c.Ended.IsZero() || c.Stage != domain.Termination {
		t.Fatalf("closed %+v", c)
	}
	_, err = d.AddNote(ctx, worker, c.ID, domain.Note{Kind: "visit", Text: "x"})
	ok(t, err)
	_, err = d.Reopen(ctx, worker, c.ID, c.Version-1, "")
	kind(t, err, domain.Conflict)
	c, err = d.Reopen(ctx, worker, c.ID, c.Version, "")
	ok(t, err)
	if c.State != domain.Open || !c.Ended.IsZero() || c.Reason != "" {
		t.Fatalf("reopened %+v", c)
	}
	_, err = d.Reopen(ctx, worker, c.ID, c.Version, "")
	kind(t, err, domain.Conflict)
	states, err := d.States()
	ok(t, err)
	if states[domain.Open] != 1 || states[domain.Closed] != 0 {
		t.Fatalf("states %v", states)
	}
}

func TestClaimsAreOnlyEverAdded(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d, named("Sutejo"))
	forged := domain.IdentityDetail{
		Kind: domain.DetailName, Value: "Soetedjo", Standing: domain.Documented, Balai: "XXX", By: id[domain.UserID]("9"),
		At: start.AddDate(-9, 0, 0),
	}
	p, _, err := d.AddClaims(ctx, worker, c.ID, []domain.IdentityDetail{forged})
	ok(t, err)
	if len(p.Claims) != 2 || p.Name() != "Soetedjo" {
		t.Fatalf("claims %+v", p.Claims)
	}
	if cl := p.Claims[1]; cl.Balai != "SRK" || cl.By != worker.User || cl.At.Before(start) {
		t.Fatalf("the caller said who wrote it, when and where: %+v", cl)
	}
	if names := d.index.get(c.ID).Names; len(names) != 2 || names[0] != "Soetedjo" {
		t.Fatalf("the index knows %v", names)
	}
	_, _, err = d.AddClaims(ctx, worker, c.ID, nil)
	kind(t, err, domain.Invalid)
}
