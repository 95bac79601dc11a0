package web

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/request"
	"serasi/node/web/ui"
)

func (s *Site) circleRoutes() {
	s.page("GET /kasus/{id}/orang", (*visit).circlePage, "getCircle listRelatives listHouseholdMembers listTeam listConsents", casework.ReadCase)
	s.page("POST /kasus/{id}/orang", (*visit).changeCircle, "addSomeone changeSomeone recordNewsAnswer", casework.WriteCase)
	s.leadsTo("GET /kasus/{id}/kode", "orang#keluarga", "getCircle", casework.ReadCase)
	s.page("POST /kasus/{id}/kode", (*visit).giveCode, "giveCaseCode giveCodeToSomeone", access.AnswerRequests)
	s.leadsTo("GET /kasus/{id}/tim", "orang#tim", "listTeam", casework.ReadCase)
	s.page("POST /kasus/{id}/tim", (*visit).addMember, "addMember", casework.Assign)
	s.page("POST /kasus/{id}/tim/keluar", (*visit).dropMember, "dropMember", casework.Assign)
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
	caseFile
	caseload.Circle
	team     []access.TeamMember
	consents []casework.Consent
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

func (c circleView) isOpen(name string, a caseload.Around) bool {
	return c.open == name && c.about == a.ID
}

// mayChange reports whether the visitor can write about the people around the person.
func (c circleView) mayChange() bool { return c.answersForPerson() && !c.Hidden }

func (v *visit) circlePage() error {
	for _, name := range []string{askingForm, changingForm, addingForm} {
		if id := v.query(name); id != "" {
			return v.showCircle(name, care.ID(id), v.plain())
		}
	}
	return v.showCircle("", "", v.plain())
}

// circleWith shows the tab again with a form that must be mended.
func (v *visit) circleWith(open string, about care.ID) func(*ui.Form) error {
	return func(f *ui.Form) error { return v.showCircle(open, about, f) }
}

func (v *visit) showCircle(open string, about care.ID, sent *ui.Form) (err error) {
	c := circleView{open: open, about: about, sent: sent}
	if c.caseFile, err = v.fileWithWaits(); err != nil {
		return err
	}
	if c.Initials != "" { // handed over: its first page says whom to call
		return v.to(v.casePath())
	}
	if err := v.readCircle(&c); err != nil {
		return err
	}
	if first, waits := casework.First(c.People, func(a caseload.Around) bool { return a.Waits }); waits && open == "" {
		c.open, c.about = askingForm, first.ID
	}
	if a, ok := casework.First(c.People, func(a caseload.Around) bool { return c.isOpen(changingForm, a) }); ok && len(sent.Values) == 0 {
		ui.Fill(sent, a.SomeoneDetails)
		sent.SetVersion(a.Version)
	}
	return v.show(ui.PageProps{Title: v.t("tab.people"), Form: sent}, circleBody(v, c))
}

func (v *visit) readCircle(c *circleView) (err error) {
	id := v.caseID()
	if c.Circle, err = v.cfg.Cases.Circle(v.ctx, v.by, id, v.display.Lang); err != nil {
		return err
	}
	if c.Relatives, err = v.cfg.Cases.Relatives(v.ctx, v.by, id); err != nil {
		return err
	}
	if c.team, err = v.cfg.People.Team(v.ctx, v.by, id); err != nil {
		return err
	}
	if c.consents, err = v.cfg.Cases.Consents(v.ctx, v.by, id); err != nil {
		return err
	}
	c.consents = slices.DeleteFunc(c.consents, func(x casework.Consent) bool { return !x.Valid(v.now()) })
	if len(c.Members) > 0 {
		if c.care, err = v.carePart(care.PartMembers); err != nil {
			return err
		}
	}
	if c.open == relatingForm {
		c.found, err = v.possibleRelatives(c.sent)
	}
	return err
}

func (v *visit) changeCircle() (err error) {
	f, id := v.plain(), v.caseID()
	open, about, told := f.Value("buat"), care.ID(f.Value("orang")), "care.saved"
	var a caseload.Around
	switch open {
	case askingForm:
		a, err = v.cfg.Cases.RecordAnswer(v.ctx, v.by, id, about, ui.Read[caseload.NewsAnswer](f))
		told = answerTold(a)
	case changingForm:
		a, err = v.cfg.Cases.ChangeSomeone(v.ctx, v.by, id, about, v.version(), ui.Read[care.SomeoneDetails](f))
	default:
		open = addingForm
		a, err = v.cfg.Cases.AddSomeone(v.ctx, v.by, id, ui.Read[care.SomeoneDetails](f))
	}
	if _, stale := casework.BothVersions(err); stale {
		return v.showChangedSomeone(f, about, err)
	}
	return v.finish(f, err, v.circleWith(open, about), v.casePath("orang"), v.t(told, "name", v.heardBy(a)))
}

// answerTold says what follows from an answer.
func answerTold(a caseload.Around) string {
	switch {
	case a.Hears == caseload.HearsNothing:
		return "circle.told.no"
	case a.Follows:
		return "circle.told.follows"
	}
	return "circle.told.call"
}

// showChangedSomeone keeps what was typed under the line as a colleague has left it. Saving again replaces that.
func (v *visit) showChangedSomeone(f *ui.Form, about care.ID, stale error) error {
	circle, err := v.cfg.Cases.Circle(v.ctx, v.by, v.caseID(), v.display.Lang)
	a, found := casework.First(circle.People, func(a caseload.Around) bool { return a.ID == about })
	if err != nil || !found {
		return cmp.Or(err, stale)
	}
	rebase(f, a.Version, v.say(stale))
	for name, set := range map[string]bool{"barred": a.Barred, "unnamed": a.Unnamed} {
		if set { // a protection is lifted only by somebody who has seen it
			f.Values.Set(name, "1")
		}
	}
	return v.showCircle(changingForm, about, f)
}

// giveCode also takes the form of earlier releases, which named the holder and the consent itself.
func (v *visit) giveCode() (err error) {
	f := v.plain()
	var issued request.IssuedCode
	if who := f.Value("orang"); who != "" {
		issued, err = v.cfg.Requests.GiveCodeTo(v.ctx, v.by, v.caseID(), care.ID(who))
	} else if err = wholeConsent(f, "givenBy", "how"); err == nil {
		issued, err = v.cfg.Requests.GiveCode(v.ctx, v.by, v.caseID(), ui.Read[request.CodeOrder](f))
	}
	if errors.Is(err, casework.Invalid) {
		f.Words = v.t("circle.code.anew")
		return v.showCircle(addingForm, "", f)
	} else if err != nil {
		return err
	}
	return v.showIssuedCode(issued, ui.NavItem{Href: v.casePath("orang"), Label: v.t("circle.back")})
}
