package web

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/report"
	"serasi/node/waits"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) caseRoutes() {
	s.page("GET /kasus/{id}", (*visit).casePage, "getCase timeline readiness", casework.ReadCase, casework.FollowUp)
	s.page("GET /kasus/{id}/ubah", (*visit).editCasePage, "getCase", casework.ReadCase, casework.FollowUp)
	s.page("POST /kasus/{id}/ubah", (*visit).editCase, "editCase", casework.WriteCase, casework.Assign, casework.GrantSecrecy)
	s.page("GET /kasus/{id}/tugaskan", unfilled((*visit).showAssign), OnlyForm, casework.Assign)
	s.page("POST /kasus/{id}/tugaskan", (*visit).assign, "assignCase", casework.Assign)
	s.page("GET /kasus/{id}/klaim", (*visit).claimsPage, "getCase", casework.ReadCase, casework.FollowUp)
	s.page("POST /kasus/{id}/klaim", (*visit).addClaim, "addClaims", casework.WriteCase)
	s.page("GET /kasus/{id}/tahap", (*visit).stagePage, "readiness", casework.ReadCase)
	s.page("POST /kasus/{id}/tahap", (*visit).moveStage, "moveStage closeCase reopenCase", casework.WriteCase)
	s.page("POST /kasus/{id}/kesepakatan", (*visit).saveAgreement, "addConsent", casework.WriteCase)
	s.deathRoutes()
	s.page("GET /kasus/{id}/tanggal", (*visit).datePage, "getCase", casework.ReadCase, casework.FollowUp)
	s.page("POST /kasus/{id}/tanggal", (*visit).redate, "redateCase", casework.WriteCase)
	s.page("GET /kasus/{id}/catatan", (*visit).notePage, OnlyForm, casework.AddToCase)
	s.page("POST /kasus/{id}/catatan", (*visit).addNote, "addNote", casework.AddToCase)
	s.paperRoutes()
	s.consentRoutes()
	s.formRoutes()
	s.intakeRoutes()
}

// casePath is the address of a page of the case of this visit.
func (v *visit) casePath(parts ...string) string {
	return "/kasus/" + strings.Join(append([]string{string(v.caseID())}, parts...), "/")
}

// caseFile is a case as its pages show it, with the names of its authors.
type caseFile struct {
	caseload.Frame
	caseload.Situation // only on pages that read it

	who map[casework.UserID]string
	all []casework.Colleague

	waits waits.Errands // see fileWithWaits
	short *shortPath    // on the first page of the case only; nil: all seven stages
}

// file reads the case of this visit.
func (v *visit) file() (caseFile, error) {
	o, err := v.cfg.Cases.Frame(v.ctx, v.by, v.caseID())
	if err != nil {
		return caseFile{}, err
	}
	v.nameCase(o.Case, o.Person, o.Initials)
	f := caseFile{Frame: o}
	f.who, f.all = v.people()
	v.framed = &f
	return f, nil
}

// nameCase makes the page say whose file it is. A caseworker with forty tabs open must
// not write into the wrong file. Of somebody who was handed over only initials are known.
func (v *visit) nameCase(c casework.Case, p casework.Person, initials string) {
	parts := []string{cmp.Or(initials, p.Name()), c.Number}
	if b, known := p.Born(); known && initials == "" {
		parts = append(parts, v.ageWords(b))
	}
	v.whose, v.alert = strings.Join(parts, " · "), c.Alert
}

// aboutCase has the page say whose file a case is, to whoever may read it.
func (v *visit) aboutCase(id casework.CaseID) {
	if !v.may(casework.ReadCase) {
		return
	}
	o, err := v.cfg.Cases.Get(v.ctx, v.by, id)
	if err != nil {
		v.cfg.Log.Warn("a page cannot say whose case it is about", "request", v.id, "err", err)
		return
	}
	v.nameCase(o.Case, o.Person, o.Initials)
}

// author names who wrote something: somebody here, or the balai it came from.
func (v *visit) author(f caseFile, by casework.UserID, balai casework.BalaiCode) string {
	if balai != "" && balai != v.cfg.Balai {
		return spokenBalai(balai)
	}
	return f.who[by]
}

// facts are what the case says of itself.
func (v *visit) facts(f caseFile) []ui.Fact {
	c := f.Case
	facts := []ui.Fact{
		{Label: v.t("casefile.number"), Value: c.Number},
		{Label: v.t("casefile.register"), Value: c.Register},
		{Label: v.t("inbound.number"), Value: casework.Joined(f.SenderNumbers)},
		{Label: v.t("casefile.status"), Value: v.beneficiaryStatus(f)},
		v.cameFact(f),
		{Label: v.t("field.urgency"), Value: v.code("urgency", string(c.Urgency))},
		{Label: v.t("field.need"), Value: c.Need},
		{Label: v.t("field.cluster"), Value: v.groups(report.ByCluster, c.Cluster)},
		{Label: v.t("field.ppks"), Value: v.groups(report.ByPPKS, c.PPKS...)},
		{Label: v.t("field.ragam"), Value: strings.Join(v.codes("ragam", c.Ragam), ", ")},
		{Label: v.t("field.source"), Value: words.Code(v.ctx, "source", c.Source)},
		{Label: v.t("field.basis"), Value: v.code("basis", string(c.Basis))},
		{Label: v.t("field.mode"), Value: string(c.Mode)},
		{Label: v.t("field.lead"), Value: f.who[c.Lead]},
		{Label: v.t("field.unit"), Value: c.Unit},
		{Label: v.t("casefile.there", "balai", spokenBalai(c.From)), Value: c.NumberThere},
	}
	return where(facts, func(f ui.Fact) bool { return f.Value != "" || f.Body != nil })
}

func (v *visit) cameFact(f caseFile) ui.Fact {
	return ui.Fact{Label: v.t("dates.came"), Body: dayOfLife(v, f.Case.Opened, f.Case.Clock), Change: v.datePath(f, "")}
}

// identity is what is known of the person, and how sure it is.
func (v *visit) identity(f caseFile) (facts []ui.Fact) {
	for _, kind := range claimKinds {
		c, ok := f.Person.Current(kind)
		if !ok {
			continue
		}
		facts = append(facts, ui.Fact{
			Label: v.t("claim." + string(kind)),
			Value: v.claimValue(c) + " (" + v.t("standing."+string(c.Standing)) + ")",
		})
	}
	return facts
}

// claimKinds are the kinds of claim in the order of form F1.
var claimKinds = []casework.ClaimKind{
	casework.ClaimName, casework.ClaimAlias, casework.ClaimNIK, casework.ClaimKK, casework.ClaimSex, casework.ClaimBorn, casework.ClaimBirthplace,
	casework.ClaimMother, casework.ClaimAddress, casework.ClaimDomicile, casework.ClaimRegion, casework.ClaimPhone, casework.ClaimBPJS,
	casework.ClaimLanguage, casework.ClaimMarks, casework.ClaimFound,
}

// claimValue is a claim as people read it.
func (v *visit) claimValue(c casework.Claim) string {
	switch {
	case c.Value == "" || c.Value == casework.NotYet:
		return v.t("claim.unknown")
	case c.Kind == casework.ClaimSex:
		return v.code("sex", c.Value)
	case c.Kind == casework.ClaimNIK || c.Kind == casework.ClaimKK:
		return words.Masked(c.Value)
	case c.Kind == casework.ClaimBorn:
		return v.bornWords(c.Value)
	case c.Kind == casework.ClaimRegion:
		return casework.Place(c.Value)
	}
	return c.Value
}

// groups names what a case belongs to: clusters or categories.
func (v *visit) groups(by string, codes ...string) string {
	name := func(code string) string { return cmp.Or(report.GroupName(v.display.Lang, by, code), code) }
	return strings.Join(mapped(codes, name), ", ")
}

func (v *visit) editCasePage() error {
	f, err := v.file()
	if err != nil {
		return err
	}
	c := f.Case
	form := v.form("kasus", c.ID)
	form.SetVersion(c.Version)
	ui.Fill(form, c, "mode", "cluster", "urgency", "basis", "source", "need", "alert")
	if !form.Found { // a draft may have unticked everything
		ui.Fill(form, c, "ppks", "ragam", "secrecy")
	}
	return v.showCaseForm(form, nil)
}

func (v *visit) showCaseForm(form *ui.Form, both []difference) error {
	return v.showEdit(v.t("casefile.edit"), form, both, editCaseBody(v, form, both))
}

func (v *visit) editCase() error {
	form := v.form("kasus", v.caseID())
	in := caseFieldsOf(form)
	var alert *string // a form without the field deletes nothing
	if text := form.Trim("alert"); form.Values.Has("alert") {
		alert = &text
	}
	c, err := v.cfg.Cases.Edit(v.ctx, v.by, v.caseID(), v.version(), casework.Patch{
		Alert:   alert,
		Mode:    &in.Mode,
		Cluster: &in.Cluster,
		PPKS:    &in.PPKS,
		Ragam:   &in.Ragam,
		Secrecy: &in.Secrecy,
		Urgency: &in.Urgency,
		Basis:   &in.Basis,
		Source:  &in.Source,
		Need:    &in.Need,
	})
	if both, ok := casework.BothVersions(err); ok {
		current, known := both.Current.(casework.Case)
		if !known {
			return err
		}
		rebase(form, current.Version, v.say(err))
		return v.showCaseForm(form, v.labelled(append([]difference{}, bothTexts(err)...)))
	}
	if err != nil {
		return v.showFaults(form, err, func(form *ui.Form) error { return v.showCaseForm(form, nil) })
	}
	if v.isSecretToVisitor(c) {
		return v.done(form, "/", v.t("classes.hidden"))
	}
	return v.done(form, v.casePath(), v.t("casefile.edited"))
}

// labelled names the fields of a stale edit as the form does.
func (v *visit) labelled(pairs []difference) []difference {
	for i, p := range pairs {
		pairs[i].label = v.code("field", p.label)
	}
	return pairs
}

func (v *visit) showAssign(form *ui.Form) error {
	f, err := v.file()
	if err != nil {
		return err
	}
	form.SetVersion(f.Case.Version)
	ui.Fill(form, f.Case, "lead", "unit")
	leads, err := v.leads(f)
	return v.present(err, ui.PageProps{Title: v.t("casefile.assign"), Form: form}, assignBody(v, form, leads))
}

func (v *visit) assign() error {
	form := v.plain()
	lead, unit := casework.UserID(form.Value("lead")), form.Trim("unit")
	_, err := v.cfg.Cases.Edit(v.ctx, v.by, v.caseID(), v.version(), casework.Patch{Lead: &lead, Unit: &unit})
	return v.finish(form, err, v.showAssign, v.casePath(), v.t("casefile.assigned"))
}

// certified names the valid certificates of somebody.
func (v *visit) certified(s report.Staff) string {
	names := mapped(s.Valid(v.thisDay()), func(c report.Certificate) string { return c.Name })
	return cmp.Or(strings.Join(names, ", "), v.t("staff.uncertified"))
}

// workerOptions are those whom a case may be given to, of whom one must be chosen.
func (v *visit) workerOptions() ([]ui.Option, error) {
	leads, err := v.leads(caseFile{all: v.colleagues()})
	if err == nil {
		leads[0].Label = v.t("team.choose")
	}
	return leads, err
}

// leads are those whom a case may be given to. Whoever may read the register of
// staff sees their certificates.
func (v *visit) leads(f caseFile) ([]ui.Option, error) {
	var staff []report.Staff
	if v.may(casework.ReadReport) {
		var err error
		if staff, err = v.cfg.Reports.Staff(v.ctx, v.by, false); err != nil {
			return nil, err
		}
	}
	out := []ui.Option{{Label: v.t("casefile.nobody")}}
	for _, c := range where(f.all, canLead) {
		label := c.Name
		if c.Unit != "" {
			label += " (" + c.Unit + ")"
		}
		if i := slices.IndexFunc(staff, func(s report.Staff) bool { return s.Account == c.ID }); i >= 0 {
			label += ": " + v.certified(staff[i])
		}
		out = append(out, ui.Option{Value: string(c.ID), Label: label})
	}
	return out, nil
}
