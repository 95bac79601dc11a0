package familyui

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/requestparts"
	"serasi/node/web/ui"
)

func circleRoutes(r router) {
	r.Page("GET /kasus/{id}/orang", (*pageRequest).circlePage,
		"getCircle listRelatives listHouseholdMembers listTeam listConsents", domain.ReadCase)
	r.Page("POST /kasus/{id}/orang", (*pageRequest).changeCircle, "addSomeone changeSomeone recordNewsAnswer", domain.WriteCase)
	r.LeadsTo("GET /kasus/{id}/kode", "orang#keluarga", "getCircle", domain.ReadCase)
	r.Page("POST /kasus/{id}/kode", (*pageRequest).giveCode, "giveCaseCode giveCodeToSomeone", access.AnswerRequests)
	r.LeadsTo("GET /kasus/{id}/tim", "orang#tim", "listTeam", domain.ReadCase)
	r.Page("POST /kasus/{id}/tim", (*pageRequest).addMember, "addMember", domain.Assign)
	r.Page("POST /kasus/{id}/tim/keluar", (*pageRequest).dropMember, "dropMember", domain.Assign)
}

// The forms of the tab. One is open at a time, because they have fields of the same names.
const (
	askingForm   = "tanya"
	changingForm = "ubah"
	addingForm   = "tambah"
	relatingForm = "kerabat"
	teamForm     = "tim"
)

// circleView is the tab Orang.
type circleView struct {
	web.CaseFile
	caseload.Circle
	team     []access.TeamMember
	consents []domain.Consent
	care     care.File

	open  string   // one of the forms
	about care.ID  // whom it asks about, or changes
	sent  *ui.Form // what stands in it
	found []ui.Option
}

// form is what was sent if that is the named form, and else an empty one.
func (c circleView) form(name, action string) *ui.Form {
	f := ui.NewForm(nil)
	if c.open == name {
		f = c.sent
	}
	f.Action = action
	return f
}

func (c circleView) isOpen(name string, a caseload.RelatedPersonView) bool {
	return c.open == name && c.about == a.ID
}

// mayChange reports whether the visitor can write about the people around the person.
func (c circleView) mayChange() bool { return c.AnswersForPerson() && !c.Hidden }

// mayEdit is also true between an arrival and the handover, when somebody can be barred and nothing else can be changed.
func (c circleView) mayEdit() bool {
	return c.mayChange() || c.Can(domain.WriteCase) && c.Case.AwaitsHandover() && !c.Hidden
}

func (v *pageRequest) circlePage() error {
	for _, name := range []string{askingForm, changingForm, addingForm} {
		if id := v.Query(name); id != "" {
			return v.showCircle(name, care.ID(id), v.Form())
		}
	}
	return v.showCircle("", "", v.Form())
}

// circleWith shows the tab again with a form that must be mended.
func (v *pageRequest) circleWith(open string, about care.ID) func(*ui.Form) error {
	return func(f *ui.Form) error { return v.showCircle(open, about, f) }
}

func (v *pageRequest) showCircle(open string, about care.ID, sent *ui.Form) (err error) {
	c := circleView{open: open, about: about, sent: sent}
	if c.CaseFile, err = v.CaseFileWithTasks(); err != nil {
		return err
	}
	if c.Initials != "" { // handed over: its first page says whom to call
		return v.Redirect(v.CasePath())
	}
	if err := v.readCircle(&c); err != nil {
		return err
	}
	if first, waits := domain.First(c.People, func(a caseload.RelatedPersonView) bool { return a.Waits }); waits && open == "" {
		c.open, c.about = askingForm, first.ID
	}
	if a, ok := domain.First(c.People, func(a caseload.RelatedPersonView) bool { return c.isOpen(changingForm, a) }); ok &&
		len(sent.Values) == 0 {
		ui.Fill(sent, a.RelatedPersonDetails)
		sent.SetVersion(a.Version)
	}
	return v.Show(ui.PageProps{Title: v.T("tab.people"), Form: sent}, circleBody(v, c))
}

func (v *pageRequest) readCircle(c *circleView) (err error) {
	id := v.CaseID()
	if c.Circle, err = v.Cases.Circle(v.Ctx, v.By, id, v.Lang); err != nil {
		return err
	}
	if c.Relatives, err = v.Cases.Relatives(v.Ctx, v.By, id); err != nil {
		return err
	}
	if c.team, err = v.Accounts.Team(v.Ctx, v.By, id); err != nil {
		return err
	}
	if c.consents, err = v.Cases.Consents(v.Ctx, v.By, id); err != nil {
		return err
	}
	c.consents = slices.DeleteFunc(c.consents, func(x domain.Consent) bool { return !x.Valid(v.Now()) })
	if len(c.Members) > 0 {
		if c.care, err = careparts.ReadPart(v.PageRequest, v.Care, care.PartMembers); err != nil {
			return err
		}
	}
	if c.open == relatingForm {
		c.found, err = v.possibleRelatives(c.sent)
	}
	return err
}

func (v *pageRequest) changeCircle() (err error) {
	f, id := v.Form(), v.CaseID()
	open, about, told := f.Value("buat"), care.ID(f.Value("orang")), "care.saved"
	var a caseload.RelatedPersonView
	switch open {
	case askingForm:
		a, err = v.Cases.RecordAnswer(v.Ctx, v.By, id, about, ui.Read[caseload.NewsAnswer](f))
		told = answerTold(a)
	case changingForm:
		a, err = v.Cases.ChangeSomeone(v.Ctx, v.By, id, about, v.Version(), ui.Read[care.RelatedPersonDetails](f))
	default:
		open = addingForm
		a, err = v.Cases.AddSomeone(v.Ctx, v.By, id, ui.Read[care.RelatedPersonDetails](f))
	}
	if _, stale := domain.BothVersions(err); stale {
		return v.showChangedSomeone(f, about, err)
	}
	return v.Finish(f, err, v.circleWith(open, about), v.CasePath("orang"), v.T(told, "name", v.heardBy(a)))
}

// answerTold says what follows from an answer.
func answerTold(a caseload.RelatedPersonView) string {
	switch {
	case a.Hears == caseload.HearsNothing:
		return "circle.told.no"
	case a.Follows:
		return "circle.told.follows"
	}
	return "circle.told.call"
}

// showChangedSomeone keeps what was typed under the line as a colleague has left it. Saving again replaces that.
func (v *pageRequest) showChangedSomeone(f *ui.Form, about care.ID, stale error) error {
	circle, err := v.Cases.Circle(v.Ctx, v.By, v.CaseID(), v.Lang)
	a, found := domain.First(circle.People, func(a caseload.RelatedPersonView) bool { return a.ID == about })
	if err != nil || !found {
		return cmp.Or(err, stale)
	}
	web.Rebase(f, a.Version, v.ErrorText(stale))
	for name, set := range map[string]bool{"barred": a.Barred, "unnamed": a.Unnamed} {
		if set { // a protection is lifted only by somebody who has seen it
			f.Values.Set(name, "1")
		}
	}
	return v.showCircle(changingForm, about, f)
}

func (v *pageRequest) giveCode() error {
	f := v.Form()
	issued, err := v.Requests.GiveCodeTo(v.Ctx, v.By, v.CaseID(), care.ID(f.Value("orang")))
	if errors.Is(err, domain.Invalid) {
		f.Words = v.T("circle.code.anew")
		return v.showCircle(addingForm, "", f)
	} else if err != nil {
		return err
	}
	return requestparts.ShowIssuedCode(v.PageRequest, v.Requests, issued, ui.NavItem{Href: v.CasePath("orang"), Label: v.T("circle.back")})
}

func (v *pageRequest) addMember() error {
	f := v.Form()
	_, err := v.Accounts.AddMember(v.Ctx, v.By, v.CaseID(), access.NewTeamMember{
		User: domain.UserID(f.Value("user")), As: f.Value("as"), Until: parts.DayIn(v.PageRequest, f, "until"),
	})
	return v.Finish(f, err, v.circleWith(teamForm, ""), v.CasePath("orang"), v.T("team.added"))
}

func (v *pageRequest) dropMember() error {
	err := v.Accounts.DropMember(v.Ctx, v.By, v.CaseID(), domain.UserID(v.Form().Value("user")))
	return v.Pressed(err, v.CasePath("orang"), v.T("team.dropped"))
}
