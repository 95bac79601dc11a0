package caseload_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

func TestDraftsAreOnesOwn(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	text := map[string][]string{"text": {"Ibu datang"}, "kind": {"visit"}}
	ok(t, d.Drafts().Save(ctx, worker, "note", c.ID, text))
	ok(t, d.Drafts().Save(ctx, worker, "intake", "", map[string][]string{"name": {"Ani"}}))
	got, err := d.Drafts().Get(ctx, worker, "note", c.ID)
	ok(t, err)
	if got.Fields["text"][0] != "Ibu datang" || got.By != worker.User || got.At.IsZero() {
		t.Errorf("kept %+v", got)
	}
	if got, err = d.Drafts().Get(ctx, domain.Actor{User: id[domain.UserID]("2")}, "note", c.ID); err == nil && len(got.Fields) > 0 {
		t.Errorf("another reads %+v", got)
	}
	mine, err := d.Drafts().List(ctx, worker)
	ok(t, err)
	if len(mine) != 2 || mine[0].Fields != nil {
		t.Errorf("the list is %+v", mine)
	}
	ok(t, d.Drafts().Drop(ctx, worker, "note", c.ID))
	ok(t, d.Drafts().Drop(ctx, worker, "note", c.ID))
	if got, err = d.Drafts().Get(ctx, worker, "note", c.ID); err != nil || len(got.Fields) > 0 {
		t.Errorf("dropped, and still %+v, %v", got, err)
	}
}

func isOffTheCase(_ domain.Actor, act domain.Action, _ *domain.Case) bool {
	return act != domain.ReadCase && act != access.Assist
}

func TestANurseBeginsADraftWithoutReadingTheCase(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	d.allow(func(_ domain.Actor, act domain.Action, _ *domain.Case) bool { return act != domain.ReadCase })
	ok(t, d.Drafts().Save(ctx, worker, "note", c.ID, map[string][]string{"text": {"Demam sejak pagi"}}))
}

// Whoever is taken off a case keeps the words they were writing, and begins no new ones.
func TestADraftOutlastsTheRightToTheCase(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	ok(t, d.Drafts().Save(ctx, worker, "note", c.ID, map[string][]string{"text": {"Ibu datang"}}))
	d.allow(isOffTheCase)
	ok(t, d.Drafts().Save(ctx, worker, "note", c.ID, map[string][]string{"text": {"Ibu datang pagi"}}))
	got, err := d.Drafts().Get(ctx, worker, "note", c.ID)
	ok(t, err)
	if len(got.Fields["text"]) != 1 || got.Fields["text"][0] != "Ibu datang pagi" {
		t.Errorf("kept %+v", got)
	}
	kind(t, d.Drafts().Save(ctx, worker, "plan", c.ID, nil), domain.Forbidden)
}

func TestDraftsHaveLimits(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	for name, err := range map[string]error{
		"too large": d.Drafts().Save(ctx, worker, "note", c.ID, map[string][]string{"text": {strings.Repeat("x", 300<<10)}}),
		"odd name":  d.Drafts().Save(ctx, worker, "note\n<b>", c.ID, nil),
		"no name":   d.Drafts().Save(ctx, worker, "", c.ID, nil),
		"nobody":    d.Drafts().Save(ctx, domain.Actor{}, "note", c.ID, nil),
		"no case":   d.Drafts().Save(ctx, worker, "note", "0000", nil),
	} {
		if err == nil {
			t.Errorf("%s: kept", name)
		}
	}
	d.allow(isOffTheCase)
	kind(t, d.Drafts().Save(ctx, worker, "note", c.ID, nil), domain.Forbidden)
	if lines := d.trail.lines(); lines[len(lines)-1].Outcome != "denied" {
		t.Error("a refusal leaves no line")
	}
}

func TestOldDraftsGo(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	ok(t, d.Drafts().Save(ctx, worker, "note", c.ID, map[string][]string{"text": {"lama"}}))
	d.at(start.Add(29 * 24 * time.Hour))
	ok(t, d.Drafts().Save(ctx, worker, "plan", c.ID, map[string][]string{"text": {"baru"}}))
	d.at(start.Add(31 * 24 * time.Hour))
	if got, err := d.Drafts().Get(ctx, worker, "note", c.ID); err != nil || len(got.Fields) > 0 {
		t.Errorf("after 31 days: %+v, %v", got, err)
	}
	n, err := d.Drafts().Sweep(ctx)
	ok(t, err)
	if mine, err := d.Drafts().List(ctx, worker); err != nil || n != 1 || len(mine) != 1 || mine[0].Form != "plan" {
		t.Errorf("swept %d, and %+v stay (%v)", n, mine, err)
	}
}

// A draft that was typed while the clock was a year ahead is neither lost when the
// clock is put right, nor kept for a year.
func TestADraftFromTheFuture(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	d.at(start.Add(365 * 24 * time.Hour))
	ok(t, d.Drafts().Save(ctx, worker, "note", c.ID, map[string][]string{"text": {"x"}}))
	d.at(start)
	n, err := d.Drafts().Sweep(ctx)
	ok(t, err)
	if mine, err := d.Drafts().List(ctx, worker); err != nil || n != 0 || len(mine) != 1 {
		t.Errorf("%d drafts went when the clock was put right, %v", n, err)
	}
	d.at(start.Add(31 * 24 * time.Hour))
	if n, err = d.Drafts().Sweep(ctx); err != nil || n != 1 {
		t.Errorf("%d drafts went after their time, %v", n, err)
	}
}

// A draft is no part of a case: what travels does not hold it.
func TestDraftsDoNotTravel(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	ok(t, d.Drafts().Save(ctx, worker, "note", c.ID, map[string][]string{"text": {"rahasia sementara"}}))
	o, err := d.Get(ctx, worker, c.ID)
	ok(t, err)
	if o.Case.Revision != c.Revision {
		t.Errorf("a draft changed the revision from %d to %d", c.Revision, o.Case.Revision)
	}
}

// A draft in somebody else's case goes only for the NIK: a name there may be a namesake's.
func TestAnErasureFindsTheNIKInTheTextOfADraft(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	erased := opened(t, d, named("Siti Aminah"), domain.IdentityDetail{Kind: domain.DetailNIK, Value: "3372045708900001"})
	other := opened(t, d, named("Budi"))
	drafts := []struct {
		of    domain.CaseID
		text  string
		stays bool
	}{
		{"", "ibunya, NIK 3372045708900001, ikut datang", false},
		{other.ID, "ibunya (NIK:3372045708900001) ikut datang", false},
		{other.ID, "33.7204.570890.0001", false},
		{other.ID, "ibunya, NIK 3372046203010002, ikut datang", true},
		{other.ID, "Siti Aminah ikut datang", true},
	}
	for i, draft := range drafts {
		ok(t, d.Drafts().Save(ctx, worker, fmt.Sprint("form", i), draft.of, map[string][]string{"text": {draft.text}}))
	}
	_, err := feature.TableHooksOf(d.Cases).Erase(ctx, d.store, []domain.CaseID{erased.ID}, nil)
	ok(t, err)
	for i, draft := range drafts {
		if got, err := d.Drafts().Get(ctx, worker, fmt.Sprint("form", i), draft.of); err != nil || len(got.Fields) > 0 != draft.stays {
			t.Errorf("%q: left is %v, %v", draft.text, got.Fields, err)
		}
	}
}

func TestAtTheLimitANewDraftIsRefusedAndNoneIsDeleted(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	const limit = 200
	text := map[string][]string{"text": {"belum"}}
	for i := range limit {
		ok(t, d.Drafts().Save(ctx, worker, fmt.Sprint("form", i), "", text))
	}
	kind(t, d.Drafts().Save(ctx, worker, "one more", "", text), domain.Conflict)
	ok(t, d.Drafts().Save(ctx, worker, "form7", "", text))
	ok(t, d.Drafts().Save(ctx, worker, caseload.UnfiledVisit+strings.Repeat("a", 32), "", text))
	ok(t, d.Drafts().Hold(ctx, worker, "_maksud1", text))
	if mine := surely(d.Drafts().List(ctx, worker)); len(mine) != limit+2 {
		t.Errorf("%d drafts are left, want %d", len(mine), limit+2)
	}
}

func TestAnErasureEndsTheDraftOfThatPersonsRegistration(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	erased := opened(t, d, named("Siti Aminah"))
	ok(t, d.Drafts().Save(ctx, worker, "daftar a", "", map[string][]string{"name": {"Siti Aminah"}}))
	ok(t, d.Drafts().Save(ctx, worker, "daftar b", "", map[string][]string{"_lagi": {string(erased.ID)}}))
	ok(t, d.Drafts().Save(ctx, worker, "daftar c", "", map[string][]string{"name": {"Budi"}}))
	surely(feature.TableHooksOf(d.Cases).Erase(ctx, d.store, []domain.CaseID{erased.ID}, nil))
	if left := surely(d.Drafts().OutsideCases(worker, "daftar")); len(left) != 1 || left[0].Form != "daftar c" {
		t.Errorf("left are %v", left)
	}
}
