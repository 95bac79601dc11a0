package casefileui

import (
	"strings"

	"serasi/node/domain"
	"serasi/node/office/report"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func caseRoutes(r router) {
	r.Page("GET /kasus/{id}", (*pageRequest).casePage, "getCase timeline readiness", domain.ReadCase, domain.FollowUp)
	r.Page("POST /kasus/{id}/cari", (*pageRequest).searchHistory, "searchTimeline", domain.ReadCase)
	r.Page("GET /kasus/{id}/ubah", (*pageRequest).editCasePage, "getCase", domain.ReadCase, domain.FollowUp)
	r.Page("POST /kasus/{id}/ubah", (*pageRequest).editCase, "editCase", domain.WriteCase, domain.Assign, domain.GrantSecrecy)
	r.Page("GET /kasus/{id}/tugaskan", web.Unfilled((*pageRequest).showAssign), web.OnlyForm, domain.Assign)
	r.Page("POST /kasus/{id}/tugaskan", (*pageRequest).assign, "assignCase", domain.Assign)
	r.Page("GET /kasus/{id}/klaim", (*pageRequest).claimsPage, "getCase", domain.ReadCase, domain.FollowUp)
	r.Page("POST /kasus/{id}/klaim", (*pageRequest).addClaim, "addClaims", domain.WriteCase)
	r.Page("GET /kasus/{id}/tahap", (*pageRequest).stagePage, "readiness", domain.ReadCase)
	r.Page("POST /kasus/{id}/tahap", (*pageRequest).moveStage, "moveStage closeCase", domain.WriteCase)
	r.Page("POST /kasus/{id}/kesepakatan", (*pageRequest).saveAgreement, "addConsent", domain.WriteCase)
	deathRoutes(r)
	protectionRoutes(r)
	r.Page("GET /kasus/{id}/tanggal", (*pageRequest).datePage, "getCase", domain.ReadCase, domain.FollowUp)
	r.Page("POST /kasus/{id}/tanggal", (*pageRequest).redate, "redateCase", domain.WriteCase)
	r.Page("GET /kasus/{id}/catatan", (*pageRequest).notePage, web.OnlyForm, domain.AddToCase)
	r.Page("POST /kasus/{id}/catatan", (*pageRequest).addNote, "addNote", domain.AddToCase)
	paperRoutes(r)
}

// facts are what the case says of itself.
func (v *pageRequest) facts(f web.CaseFile) []ui.Fact {
	c := f.Case
	facts := []ui.Fact{
		{Label: v.T("casefile.number"), Value: c.Number},
		{Label: v.T("casefile.register"), Value: c.Register},
		{Label: v.T("casefile.former"), Value: c.FormerNumber},
		{Label: v.T("inbound.number"), Value: domain.JoinCodes(f.SenderNumbers)},
		{Label: v.T("casefile.status"), Value: v.beneficiaryStatus(f)},
		v.cameFact(f),
		{Label: v.T("field.urgency"), Value: v.Code("urgency", string(c.Urgency))},
		{Label: v.T("field.need"), Value: c.Need},
		{Label: v.T("field.cluster"), Value: reportparts.GroupNames(v.PageRequest, report.ByCluster, c.EffectiveCluster())},
		{Label: v.T("field.ppks"), Value: reportparts.GroupNames(v.PageRequest, report.ByPPKS, c.PPKS...)},
		{Label: v.T("field.ragam"), Value: strings.Join(parts.Codes(v.PageRequest, "ragam", c.Ragam), ", ")},
		{Label: v.T("field.source"), Value: i18n.Code(v.Ctx, "source", c.Source)},
		{Label: v.T("field.basis"), Value: v.BasisWords(f)},
		{Label: v.T("field.mode"), Value: string(c.Mode)},
		{Label: v.T("field.lead"), Value: f.Names[c.Lead]},
		{Label: v.T("field.unit"), Value: c.Unit},
		{Label: v.T("casefile.there", "balai", v.SpokenBalai(c.From)), Value: c.NumberThere},
	}
	return sliceutil.Filter(facts, func(f ui.Fact) bool { return f.Value != "" || f.Body != nil })
}

func (v *pageRequest) cameFact(f web.CaseFile) ui.Fact {
	return ui.Fact{Label: v.T("dates.came"), Body: dayOfLife(v, f.Case.Opened, f.Case.Clock), Change: v.datePath(f, "")}
}

// identity is what is known of the person, and how sure it is.
func (v *pageRequest) identity(f web.CaseFile) (facts []ui.Fact) {
	for _, kind := range caseparts.ClaimKinds {
		c, ok := f.Person.Current(kind)
		if !ok {
			continue
		}
		facts = append(facts, ui.Fact{
			Label: v.T("claim." + string(kind)),
			Value: v.claimValue(c) + " (" + v.T("standing."+string(c.Standing)) + ")",
		})
		if c.Village != "" {
			facts = append(facts, ui.Fact{Label: v.T("claim.village"), Value: c.Village})
		}
	}
	return facts
}

// claimValue is a claim as people read it.
func (v *pageRequest) claimValue(c domain.IdentityDetail) string {
	switch {
	case c.Value == "" || c.Value == domain.NotYet:
		return v.T("claim.unknown")
	case c.Kind == domain.DetailSex:
		return v.Code("sex", c.Value)
	case c.Kind == domain.DetailNIK || c.Kind == domain.DetailKK:
		return i18n.Masked(c.Value)
	case c.Kind == domain.DetailBorn:
		return parts.BornWords(v.PageRequest, c.Value)
	case c.Kind == domain.DetailRegion:
		return domain.Place(c.Value)
	}
	return c.Value
}

func (v *pageRequest) editCasePage() error {
	f, err := v.CaseFile()
	if err != nil {
		return err
	}
	c := f.Case
	form := v.DraftForm("kasus", c.ID)
	form.SetVersion(c.Version)
	ui.Fill(form, c, "mode", "cluster", "urgency", "basis", "source", "need", "alert")
	if !form.Found { // a draft may have unticked everything
		ui.Fill(form, c, "ppks", "ragam", "secrecy")
	}
	return v.showCaseForm(form, nil)
}

func (v *pageRequest) showCaseForm(form *ui.Form, both []web.Difference) error {
	return v.ShowEdit(v.T("casefile.edit"), form, both, editCaseBody(v, form, both))
}

func (v *pageRequest) editCase() error {
	form := v.DraftForm("kasus", v.CaseID())
	in := caseparts.CaseFieldsOf(form)
	var alert *string // a form without the field deletes nothing
	if text := form.Trim("alert"); form.Values.Has("alert") {
		alert = &text
	}
	c, err := v.Cases.Edit(v.Ctx, v.By, v.CaseID(), v.Version(), domain.Patch{
		Alert:           alert,
		Mode:            &in.Mode,
		Cluster:         &in.Cluster,
		PPKS:            &in.PPKS,
		Ragam:           &in.Ragam,
		Confidentiality: &in.Confidentiality,
		Urgency:         &in.Urgency,
		Basis:           &in.Basis,
		Source:          &in.Source,
		Need:            &in.Need,
	})
	if both, ok := domain.BothVersions(err); ok {
		current, known := both.Current.(domain.Case)
		if !known {
			return err
		}
		web.Rebase(form, current.Version, v.ErrorText(err))
		return v.showCaseForm(form, v.labelled(append([]web.Difference{}, web.BothTexts(err)...)))
	}
	if err != nil {
		return v.ShowFaults(form, err, func(form *ui.Form) error { return v.showCaseForm(form, nil) })
	}
	if caseparts.IsSecretToVisitor(v.PageRequest, c) {
		return v.FormDone(form, "/", v.T("classes.hidden"))
	}
	return v.FormDone(form, v.CasePath(), v.T("casefile.edited"))
}

// labelled names the fields of a stale edit as the form does.
func (v *pageRequest) labelled(pairs []web.Difference) []web.Difference {
	for i, p := range pairs {
		pairs[i].Label = v.Code("field", p.Label)
	}
	return pairs
}

func (v *pageRequest) showAssign(form *ui.Form) error {
	f, err := v.CaseFile()
	if err != nil {
		return err
	}
	form.SetVersion(f.Case.Version)
	ui.Fill(form, f.Case, "lead", "unit")
	leads, err := reportparts.LeadOptions(v.PageRequest, v.Registers, f)
	return v.Present(err, ui.PageProps{Title: v.T("casefile.assign"), Form: form}, assignBody(v, form, leads))
}

func (v *pageRequest) assign() error {
	form := v.Form()
	lead, unit := domain.UserID(form.Value("lead")), form.Trim("unit")
	_, err := v.Cases.Edit(v.Ctx, v.By, v.CaseID(), v.Version(), domain.Patch{Lead: &lead, Unit: &unit})
	return v.Finish(form, err, v.showAssign, v.CasePath(), v.T("casefile.assigned"))
}
