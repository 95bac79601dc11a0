package caseload_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
)

// trailTells reports whether the audit trail of a case speaks of danger.
func (w *ward) trailTells(id domain.CaseID) (tells bool) {
	ok(w.t, w.store.View(func(tx domain.Tx) error {
		lines, err := stored.As[domain.AuditEntry](table.Audit).Rows(tx, domain.NodeOwner)
		for _, l := range lines {
			tells = tells || l.Case == id && strings.Contains(l.What, "danger")
		}
		return err
	}))
	return tells
}

// ownForm has one dangerous question in the section s.
func (w *ward) ownForm(class domain.Class, group domain.ConfidentialityGroup) {
	label := domain.Label{ID: "x", EN: "x"}
	question := forms.Field{Key: "q", Label: label, Kind: forms.FieldYesNo, Danger: []forms.DangerRule{{Kind: danger.Threat, Is: []string{forms.Yes}}}}
	sections := []forms.Section{
		{Key: "s", Title: label, Class: class, Confidentiality: group, Fields: []forms.Field{question}},
		{Key: "t", Title: label, Class: domain.Common, Fields: []forms.Field{question}},
	}
	surely(w.Forms().PutForm(ctx, w.head, forms.Form{Code: "X", From: "2020-01-01", Title: label, Sections: sections}))
}

func (w *ward) join(a, b domain.Case) {
	surely(w.Judge(ctx, w.chief, a.ID, b.ID, domain.Judgement{Verdict: domain.SameOne, Why: "dikenali keluarganya"}))
}

func (w *ward) another() domain.Case {
	return w.open(w.other, domain.Intake{Claims: []domain.IdentityDetail{named("Siti Aminah")}})
}

func secretHIV(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} }

func TestTheTrailTellsNothingOfAHiddenMark(t *testing.T) {
	for name, mark := range map[string]func(*ward){
		"an open sign": func(w *ward) { w.answer(forms.Rapid, "keselamatan", "bunuh_diri", "rencana") },
		"a secret episode": func(w *ward) {
			first := w.c
			w.answer(forms.Rapid, "keselamatan", "bunuh_diri", "rencana")
			w.c = w.another()
			w.join(w.c, first)
			w.edit(first.ID, secretHIV)
		},
		"a secret section": func(w *ward) {
			w.ownForm(domain.Secret, domain.SecretHIV)
			s := surely(w.Forms().Begin(ctx, w.lead, w.c.ID, "X"))
			ok(t, w.Drafts().Save(ctx, w.lead, caseload.SectionDraft(string(s.ID), "s"), w.c.ID, map[string][]string{"q": {forms.Yes}}))
		},
	} {
		w := newWard(t, "SRK")
		first := w.c
		mark(w)
		w.chief.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
		ok(t, w.KnowDanger(ctx, w.chief, w.c.ID, w.signs(w.chief)))
		ok(t, w.lower(w.chief, danger.Slip))
		if w.trailTells(w.c.ID) != (name == "an open sign") || first.ID != w.c.ID && !w.trailTells(first.ID) {
			t.Errorf("%s: the line is under the wrong case, or has the wrong word", name)
		}
	}
}

func TestAMarkDoesNotCrossAJoinThatOnlyASecretCaseMakes(t *testing.T) {
	w := newWard(t, "SRK")
	first, between := w.c, w.another()
	w.answer(forms.Rapid, "keselamatan", "bunuh_diri", "rencana")
	w.c = w.another()
	w.join(between, first)
	w.join(w.c, between)
	w.fears(w.other, danger.SuicidePlan)
	w.edit(between.ID, secretHIV)
	w.edit(between.ID, func(c *domain.Case) { c.Lead = w.lead.User })
	w.fears(w.other)
	w.fears(w.chief) // who reads both ordinary cases
	if len(w.travelling()) > 0 {
		t.Error("the sign travels")
	}
	w.chief.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	w.fears(w.chief, danger.SuicidePlan)
}

func TestAnOldSignThatArrivesLateIsNotPlannedFor(t *testing.T) {
	w := newWard(t, "SRK")
	w.answer(forms.Rapid, "keselamatan", "ancaman", "yes")
	w.answer(forms.SafetyPlan, "rencana")
	if w.mark(w.lead).Planned.IsZero() {
		t.Fatal("the plan does not count")
	}
	late := danger.Sign{ID: id[string]("a"), Kind: danger.SuicidePlan, Since: start.Add(-time.Hour), Balai: "MGL"}
	ok(t, w.store.Update(ctx, func(tx domain.Tx) error { return w.TakeSigns(tx, w.c.ID, []danger.Sign{late}) }))
	if m := w.mark(w.lead); !m.Planned.IsZero() || !m.Unread {
		t.Errorf("it counts as planned for, or as known: %+v", m)
	}
	w.asked(allAsked)
	s := surely(w.Forms().Begin(ctx, w.lead, w.c.ID, forms.SafetyPlan))
	surely(w.Forms().Sign(ctx, w.lead, w.c.ID, s.ID, forms.Signature{Profession: forms.SocialWorker}))
	if m := w.mark(w.lead); m.Planned.IsZero() || m.Unread {
		t.Errorf("after a new plan: %+v", m)
	}
}

func TestTheDraftOfAColleagueWhoWasAskedRaisesTheMark(t *testing.T) {
	w := newWard(t, "SRK")
	w.ownForm(domain.Common, "")
	s := surely(w.Forms().Begin(ctx, w.lead, w.c.ID, "X"))
	surely(w.Forms().AskForSection(ctx, w.lead, w.c.ID, s.ID, caseforms.NewSectionRequest{Section: "s", To: w.nurse.User}))
	typed := map[string][]string{"q": {forms.Yes}}
	ok(t, w.Drafts().Save(ctx, w.nurse, caseload.SectionDraft(string(s.ID), "t"), w.c.ID, typed))
	w.fears(w.lead)
	ok(t, w.Drafts().Save(ctx, w.nurse, caseload.SectionDraft(string(s.ID), "s"), w.c.ID, typed))
	w.fears(w.lead, danger.Threat)
}
