package caseload_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/feature"
)

const draftsOfOneKind = 200

func typedText(text string) map[string][]string { return map[string][]string{"text": {text}} }

func TestUnfiledVisitsHaveALimit(t *testing.T) {
	w := newCareTeam(t)
	a, by := w.Assistance(), w.staff[staffing.Companion]
	rule := surely(a.AllowOffline(ctx, teamHead, true))
	for i := range draftsOfOneKind {
		ok(t, w.Drafts().Save(ctx, by, fmt.Sprintf("%s%032x", caseload.UnfiledVisit, i), "", typedText("Sehat.")))
	}
	kind(t, w.Drafts().Save(ctx, by, fmt.Sprintf("%s%032x", caseload.UnfiledVisit, draftsOfOneKind), "", nil), domain.Conflict)
	sealed := sealVisit(rule, by, visitTo("Karto", start))
	_, err := a.ReceiveVisit(ctx, by, sealed)
	kind(t, err, domain.Conflict)
	ok(t, w.Drafts().Save(ctx, by, "catatan", "", typedText("The visits take no room from a form.")))

	// The phone has kept the refused visit, and sends it again once there is room.
	ok(t, w.Drafts().Drop(ctx, by, surely(w.Drafts().Visits(by))[0].Form, ""))
	surely(a.ReceiveVisit(ctx, by, sealed))
	if visits := surely(w.Drafts().Visits(by)); len(visits) != draftsOfOneKind {
		t.Errorf("%d visits wait, want %d", len(visits), draftsOfOneKind)
	}
}

func TestAHeldRequestAtTheLimitReplacesTheOldest(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	const limit, held = 20, 25
	for i := range held {
		d.at(start.Add(time.Duration(i) * time.Minute))
		ok(t, d.Drafts().Hold(ctx, worker, fmt.Sprint(caseload.HeldRequest, i), typedText("tanda tangan")))
	}
	for i := range held {
		isKept := surely(d.Drafts().Begun(worker, fmt.Sprint(caseload.HeldRequest, i), "")).Form != ""
		if want := i >= held-limit; isKept != want {
			t.Errorf("request %d is kept: %t, want %t", i, isKept, want)
		}
	}
	kind(t, d.Drafts().Hold(ctx, worker, "catatan", nil), domain.Invalid)
}

func TestThePartsOfFormsUnderACaseHaveALimit(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	for i := range draftsOfOneKind {
		ok(t, d.Drafts().Save(ctx, worker, fmt.Sprint("_kesehatan ", i), c.ID, typedText("batuk")))
	}
	kind(t, d.Drafts().Save(ctx, worker, "_kesehatan lagi", c.ID, typedText("batuk")), domain.Conflict)
	ok(t, d.Drafts().Save(ctx, worker, "_kesehatan 7", c.ID, typedText("sembuh")))
}

func TestALateDraftOverwritesNothingNewer(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	ok(t, d.Drafts().Save(ctx, worker, "note", c.ID, typedText("awal")))
	for _, one := range []struct {
		what, text string
		typed      time.Time
		replaces   bool
	}{
		{"typed after the node's draft", "awal, lanjutan", start.Add(time.Minute), true},
		{"typed before the node's draft", "lain", start.Add(-time.Minute), false},
		{"the same text as the node's draft", "awal", start.Add(-time.Minute), true},
	} {
		late := caseload.Draft{Form: "note", Case: c.ID, At: one.typed, Fields: typedText(one.text)}
		form, under, err := d.Drafts().PlaceOfLate(ctx, worker, late)
		ok(t, err)
		if replaces := form == "note"; replaces != one.replaces || under != c.ID {
			t.Errorf("%s: it goes to %q under %q", one.what, form, under)
		}
	}
}

func TestALateDraftOutlastsTheRightToItsCaseButNotAnErasure(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	late := caseload.Draft{Form: "note", Case: c.ID, At: start, Fields: typedText("Ibu datang")}
	late.Fields["_halaman"] = []string{"/kasus/" + string(c.ID)}
	d.allow(isOffTheCase)
	form, under, err := d.Drafts().PlaceOfLate(ctx, worker, late)
	ok(t, err)
	ok(t, d.Drafts().Save(ctx, worker, form, under, late.Fields))
	if got := surely(d.Drafts().Get(ctx, worker, form, under)); !slices.Equal(got.Fields["text"], late.Fields["text"]) {
		t.Errorf("kept %+v", got)
	}

	surely(feature.TableHooksOf(d.Cases).Erase(ctx, d.store, []domain.CaseID{c.ID}, nil))
	if left := surely(d.Drafts().List(ctx, worker)); len(left) > 0 {
		t.Errorf("after the erasure %+v is left", left)
	}
	late.Case = id[domain.CaseID]("9") // no case has this id
	_, _, err = d.Drafts().PlaceOfLate(ctx, worker, late)
	kind(t, err, domain.NotFound)
}
