package frontdeskui

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/office/frontdesk"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/formparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

func intakeRoutes(r router) {
	r.Page("GET /kasus/baru", (*pageRequest).intakePage, web.OnlyForm, domain.Register)
	r.Page("POST /kasus/baru", (*pageRequest).intake,
		"register findDoubles announce giveTicket registerVisitor attachVisitor", domain.Register)
	r.Page("GET /kasus/terdaftar", (*pageRequest).registeredPage, "getCase", domain.Register)
}

func setIntakeDefaults(form *ui.Form) {
	form.Set("standing", string(domain.Stated))
}

func (v *pageRequest) intakePage() error {
	name := v.intakeDraftName()
	if v.Request.URL.RawQuery == "" {
		name = intakeDraft
	}
	form := v.DraftForm(name, "")
	if v.intakeTicket() != "" {
		return v.showIntakeOfTicket(form)
	}
	if !form.Found && v.Query("lengkap")+v.Query("lagi")+v.Query("ibu") == "" { // somebody new begins at the one form
		return v.Redirect("/loket")
	}
	setIntakeDefaults(form)
	if err := v.restoreSeat(form); err != nil {
		return err
	}
	if v.Query("lengkap") != "" {
		form.Set("lengkap", "1")
	}
	for _, name := range []string{"lagi", "ibu"} {
		form.Set("_"+name, v.Query(name))
	}
	return v.showIntake(form, nil)
}

func (v *pageRequest) showIntake(form *ui.Form, suspects []caseload.Double) error {
	joinOldAgeFields(form)
	def, err := v.intakeForm()
	if err != nil {
		return err
	}
	page := ui.PageProps{Title: v.T("intake.title"), Head: v.T("intake.head"), Lead: v.T("intake.intro"), Form: form}
	query := draftQuery(form) // the address says whose new case this is, because a draft does not
	if id := form.Value("_lagi"); id != "" {
		page.Lead = v.T("intake.again")
		query.Set("lagi", id)
	} else if id := form.Value("_ibu"); id != "" {
		page.Lead = v.T("intake.mother")
		query.Set("ibu", id)
	}
	if id := v.intakeTicket(); id != "" {
		page.Lead, query = v.T("intake.ticket"), url.Values{"tiket": {string(id)}}
	}
	form.Action = paths.WithQuery("/kasus/baru", query)
	form.Values.Set(web.FieldDraftPage, form.Action)
	if needsFullIntake(form) {
		form.Action += "#" + openedSectionID
	}
	return v.Show(page, intakeBody(v, form, def, suspects))
}

// intakeForm is the form F1 of today.
func (v *pageRequest) intakeForm() (forms.Form, error) {
	all, err := v.Forms.Library(v.Ctx, v.By)
	if err != nil {
		return forms.Form{}, err
	}
	def, _ := forms.Current(all, forms.Intake, v.Now().In(v.Zone))
	return def, nil
}

// intake looks for doubles before it opens anything: it shows the people who may be
// registered already, and the reader decides.
func (v *pageRequest) intake() error { return v.intakeOf(v.DraftForm(v.intakeDraftName(), "")) }

func (v *pageRequest) intakeOf(form *ui.Form) error {
	joinOldAgeFields(form)
	query := v.Request.URL.Query()
	maps.Copy(query, draftQuery(form))
	form.Set(web.FieldDraftPage, paths.WithQuery("/kasus/baru", query))
	if reshaped, err := formparts.Reshape(v.PageRequest, form); reshaped {
		return err
	}
	if form.Value("lengkap") != "" {
		return v.showIntake(form, nil)
	}
	if known := form.Value("lanjut"); known != "" {
		return v.continueWithKnown(form, known)
	}
	if known := form.Value("sini"); known != "" {
		if !caseparts.CaseFieldsOf(form).Case().NeedsGrant() || form.Trim("others") != "" {
			return v.announce(form, domain.CaseID(known))
		}
		form.Values.Set("_lagi", known) // a note in the known case would be read without a grant
	}
	if known := form.Value("ini"); known != "" {
		form.Values.Set("_lagi", known)
	}
	if form.Value("ganda") != "" {
		form.Values.Set(fieldOthers, form.Value(fieldOthers)+" "+form.Value(fieldShown))
	}
	def, err := v.intakeForm()
	if err != nil {
		return err
	}
	r, err := v.registration(form, def)
	if err != nil {
		return v.ShowFaults(form, err, func(form *ui.Form) error { return v.showIntake(form, nil) })
	}
	if form.Value("cari") != "" {
		return v.lookUpNewcomer(form, r)
	}
	if describesNobody(r) && form.Value("nobody") == "" {
		form.FieldErrors = []domain.FieldError{
			{Field: "name", Words: v.T("typed.nobody")},
			{Field: "nobody", Words: v.T("typed.nobody.tick")},
		}
		return v.showIntake(form, nil)
	}
	today := v.Now().In(v.Zone)
	if form.Value("tua") == "" && slices.ContainsFunc(r.People, func(p caseload.Newcomer) bool { return domain.Person{Claims: p.Claims}.TooOld(today) }) {
		form.FieldErrors = append(form.FieldErrors, domain.FieldError{Field: "tua", Words: v.T("dates.old.ask")})
		return v.showIntake(form, nil)
	}
	if form.Value("ganda") == "" && r.Again == "" {
		suspects, err := v.suspects(r)
		if err != nil && !errors.Is(err, domain.Invalid) { // what is invalid is told below, with its fields
			return err
		}
		others := strings.Fields(form.Value(fieldOthers))
		suspects = slices.DeleteFunc(suspects, func(d caseload.Double) bool { return slices.Contains(others, string(d.Card.ID)) })
		if len(suspects) > 0 {
			return v.showIntake(form, suspects)
		}
	}
	list, ticket, err := v.registerIntake(form, r)
	if v.MarkFaults(form, err) {
		v.renameFaults(form)
		return v.showIntake(form, nil)
	}
	if err != nil {
		return err
	}
	return v.registered(form, list, ticket)
}

// describesNobody reports whether the form says nothing at all about the person.
func describesNobody(r caseload.Registration) bool {
	return r.Again == "" && r.Mother == "" && len(r.People) == 1 && len(r.People[0].Claims) == 0 && !r.People[0].Unborn
}

// suspects are the cases that may be of those who come.
func (v *pageRequest) suspects(r caseload.Registration) (out []caseload.Double, err error) {
	for _, p := range r.People {
		list, err := v.Cases.Suspects(v.Ctx, v.By, p.Claims)
		if err != nil {
			return nil, err
		}
		out = append(out, list...)
	}
	return out, nil
}

// registration reads the form.
func (v *pageRequest) registration(form *ui.Form, def forms.Form) (caseload.Registration, error) {
	r := caseload.Registration{Intake: caseparts.CaseFieldsOf(form)}
	r.Alert = form.Trim("alert")
	r.Basis = frontdesk.IntakeBasis(r.Basis, r.Urgency)
	r.Again, r.Mother = domain.CaseID(form.Value("_lagi")), domain.CaseID(form.Value("_ibu"))
	if r.Again != "" {
		r.Mother = ""
	}
	var err error
	if r.At, err = v.Moment(form, "at"); err != nil {
		return r, err
	}
	first, err := v.firstPerson(form)
	if err != nil {
		return r, err
	}
	r.People = append(r.People, first)
	others, err := v.otherPeople(form)
	r.People = append(r.People, others...)
	r.Answers = map[string]forms.Values{}
	for _, s := range def.Sections {
		if answers := s.Clean(formparts.AnswersOf(form, "f1."+s.Key+".", s)); len(answers) > 0 {
			r.Answers[s.Key] = answers
		}
	}
	return r, err
}

// firstPerson reads the person whom the form is mainly about.
func (v *pageRequest) firstPerson(form *ui.Form) (caseload.Newcomer, error) {
	p := caseload.Newcomer{Unborn: form.Value("unborn") != ""}
	standing, source := domain.Standing(form.Value("standing")), form.Trim("standing_source")
	add := func(kind domain.DetailKind, value string) {
		if value == "" {
			return
		}
		c := domain.IdentityDetail{Kind: kind, Value: value, Standing: standing, Source: source}
		if own := form.Value("standing_" + string(kind)); own != "" {
			c.Standing = domain.Standing(own)
		}
		p.Claims = append(p.Claims, c)
	}
	for _, kind := range caseparts.ClaimKinds {
		if kind != domain.DetailBorn {
			add(kind, form.Trim(string(kind)))
		}
	}
	if form.Trim("found") == "" {
		add(domain.DetailFound, format.Excerpt(format.JoinNonEmpty(form.Trim(foundPlaceField), form.Trim(foundTimeField)), domain.MaxValue-1))
	}
	born, estimated, err := v.born(form)
	if err != nil {
		return p, err
	}
	if born != "" {
		c := domain.IdentityDetail{Kind: domain.DetailBorn, Value: born, Standing: standing, Source: source}
		if estimated {
			c.Standing = domain.Estimated
		}
		p.Claims = append(p.Claims, c)
	}
	return p, nil
}

// roughAge is an age in years as people guess it: "70an", "sekitar 70", "70 th".
var roughAge = regexp.MustCompile(`(?i)^(?:±|~|sekitar|kira-kira|about)? *(\d{1,3}) *(?:-? ?an|s)? *(?:th|thn|tahun|years?)?$`)

var errAge = domain.JoinFieldErrors(domain.FieldError{Field: "age", Words: "write the years as a number, such as 70, or 0 for a baby"})

// bornOfAge is the range of years of birth of somebody who is between two ages.
func (v *pageRequest) bornOfAge(from, to string) (string, error) {
	if from == "" {
		return "", nil
	}

	young, err1 := strconv.Atoi(from)
	old, err2 := strconv.Atoi(cmp.Or(to, from))
	switch {
	case err1 != nil || young < 0 || young > 130:
		return "", errAge
	case err2 != nil || old < young || old > 130:
		return "", domain.JoinFieldErrors(domain.FieldError{Field: "age", Words: "must be a number of years, and not below the first age"})
	}
	year := v.Now().In(v.Zone).Year()
	return fmt.Sprintf("%d..%d", year-old-1, year-young), nil
}

// otherPeople reads those who came along: a line each, "name; L or P; age". A
// line may be a name only.
func (v *pageRequest) otherPeople(form *ui.Form) (out []caseload.Newcomer, err error) {
	for n, line := range strings.Split(parts.LongText(form, "others"), "\n") {
		if strings.TrimSpace(line) == "" {
			continue
		}
		parts, isClear := partsOfLine(line)
		if !isClear {
			return nil, badLine(n)
		}
		claims := []domain.IdentityDetail{}
		for i, part := range parts {
			part = strings.TrimSpace(part)
			c := domain.IdentityDetail{
				Value:    part,
				Standing: domain.Standing(form.Value("standing")),
				Source:   form.Trim("standing_source"),
			}
			switch {
			case part == "":
				continue
			case i == 0:
				c.Kind = domain.DetailName
			case i == 1:
				c.Kind, c.Value = domain.DetailSex, strings.ToUpper(part)
			case i == 2:
				c.Kind, c.Standing = domain.DetailBorn, domain.Estimated
				if c.Value, err = v.bornOfAge(part, ""); err != nil {
					return nil, badLine(n)
				}
			default:
				return nil, badLine(n)
			}
			if i > 0 && len(c.Check()) > 0 {
				return nil, badLine(n)
			}
			claims = append(claims, c)
		}
		out = append(out, caseload.Newcomer{Claims: claims})
	}
	return out, nil
}

// withCommas matches "Budi, L, 7", and also a name alone, which may have a comma before a title.
var withCommas = regexp.MustCompile(`^(.+?)(?: *, *([LPlp]))?(?: *, *(\d.*))?$`)

// partsOfLine splits a line into name, sex and age. People also write commas for the semicolons.
func partsOfLine(line string) (parts []string, isClear bool) {
	found := withCommas.FindStringSubmatch(strings.TrimSpace(line))
	if found == nil || strings.Contains(line, ";") {
		return strings.Split(line, ";"), true
	}
	name, sex, age := found[1], found[2], found[3]
	ageFollowsUnknownWord := sex == "" && age != "" && strings.Contains(name, ",")
	return found[1:], !ageFollowsUnknownWord
}

func badLine(n int) error {
	return domain.JoinFieldErrors(domain.FieldError{
		Field: "others",
		Words: fmt.Sprintf("line %d must be a name; L or P; an age", n+1),
	})
}

// renameFaults gives the faults of a registration the names of the form.
func (v *pageRequest) renameFaults(form *ui.Form) {
	for i, x := range form.FieldErrors {
		switch field := x.Field; {
		case strings.HasPrefix(field, "answers."):
			form.FieldErrors[i].Field = "f1." + strings.TrimPrefix(field, "answers.")
		case strings.HasPrefix(field, "people.0.claims."):
			form.FieldErrors[i].Field = v.claimField(form, field)
		case strings.HasPrefix(field, "people."):
			form.FieldErrors[i].Field = "others"
		case field == "claims":
			form.FieldErrors[i].Field = string(domain.DetailName)
		}
	}
}

// claimField is the field that the nth claim of the first person came from.
func (v *pageRequest) claimField(form *ui.Form, fault string) string {
	n, err := strconv.Atoi(strings.Split(strings.TrimPrefix(fault, "people.0.claims."), ".")[0])
	p, bad := v.firstPerson(form)
	if err != nil || bad != nil || n >= len(p.Claims) {
		return fault
	}
	if p.Claims[n].Kind == domain.DetailBorn {
		return "age"
	}
	return string(p.Claims[n].Kind)
}

// openedCase is one new case, as the page after the intake tells of it.
type openedCase struct {
	Case     domain.CaseID `json:"case"`
	Number   string        `json:"number"`
	Register string        `json:"register"`
	About    string        `json:"about,omitempty"` // age and sex
	Mine     bool          `json:"mine"`
	Doubts   []string      `json:"doubts"`
	Settled  bool          `json:"settled,omitempty"`
	Refers   bool          `json:"refers,omitempty"` // its mode knows no assessment
	Traces   bool          `json:"traces,omitempty"` // other balai may be asked for the person

	// Of the first; those who came together are alike in it.
	Secret bool     `json:"secret,omitempty"`
	Told   []string `json:"told,omitempty"` // names

	Ticket frontdesk.Ticket `json:"ticket,omitzero"` // with which they wait
}

// registered leads to the page that tells what was opened. What it shows is
// kept with the session: a reload shows it again, an address would give it away.
func (v *pageRequest) registered(form *ui.Form, list []caseload.Registered, ticket frontdesk.Ticket) error {
	var told []openedCase
	for _, one := range list {
		e := openedCase{
			Case:     one.Case.ID,
			Number:   one.Case.Number,
			Register: one.Case.Register,
			About:    v.AgeAndSex(domain.CardOf(one.Case, one.Person, true, v.Now()).Known(one.Person, v.Now())),
			Mine:     one.Case.Lead == v.By.User,
			Settled:  one.Case.State == domain.Closed,
			Refers:   one.Case.Mode == domain.SRP,
			Traces:   caseparts.MayBeTraced(one.Case, one.Person),
		}
		for _, w := range one.Warnings {
			e.Doubts = append(e.Doubts, w.Words)
		}
		if len(told) == 0 {
			e.Secret, e.Ticket = one.Case.NeedsGrant(), ticket
			for _, c := range one.Told {
				e.Told = append(e.Told, c.Name+" ("+parts.RoleWords(v.PageRequest, c.Roles)+")")
			}
		}
		told = append(told, e)
	}
	raw, err := json.Marshal(told)
	if err != nil {
		return fmt.Errorf("tell what was opened: %w", err)
	}
	v.WarnIf(v.SessionPut("terdaftar", string(raw)), "what was opened could not be kept")
	return v.FormDone(form, "/kasus/terdaftar", v.N("intake.done", len(list)))
}

func (v *pageRequest) registeredPage() error {
	raw, err := web.SessionGet(v.PageRequest, "terdaftar")
	if err != nil {
		return err
	}
	var list []openedCase
	if raw == "" {
		return v.Redirect("/kasus")
	}
	if err := json.Unmarshal([]byte(raw), &list); err != nil {
		return fmt.Errorf("read what was opened: %w", err)
	}
	return v.Show(ui.PageProps{Title: v.T("intake.registered")}, registeredBody(v, list))
}

func (v *pageRequest) openedLine(e openedCase) ui.LineProps {
	p := ui.LineProps{Note: e.About, What: v.T("casefile.register") + ": " + e.Register}
	if e.Mine {
		p.Href = "/kasus/" + string(e.Case)
		p.Act = ui.GoTo(p.Href+"/formulir/F2", v.T("intake.rapid"))
	}
	if e.Settled {
		p.When, p.Act = v.T("intake.settled"), ui.Act{}
	} else if e.Mine && e.Refers {
		p.Act = ui.GoTo(p.Href+"/rujuk", v.T("casefile.refer"))
	}
	return p
}
