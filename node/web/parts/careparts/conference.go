package careparts

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// The lines for decisions: some stand open, the others in a fold.
const (
	openDecisions = 2
	MostDecisions = 6
)

// NoTask stands in the choice of who acts on a decision for "nobody has to".
const NoTask = "-"

// DecisionDays are the terms that a decision may have. The first is the usual one.
var DecisionDays = []int{7, 1, 3, 14, 30}

// A conferenceCircle are those whom a conference about a case can be expected to have.
type conferenceCircle struct {
	people []ui.Option // the value is role, a bar, and name
	doers  []ui.Option // who can be given a task
}

func (c *conferenceCircle) add(v *web.PageRequest, role, name string) {
	if !slices.Contains(care.ConferenceRoles, role) {
		role = "lainnya"
	}
	if name != "" && !slices.ContainsFunc(c.people, func(o ui.Option) bool { return strings.HasSuffix(o.Value, "|"+name) }) {
		c.people = append(c.people, ui.Option{Value: role + "|" + name, Label: name + " (" + v.Code("care.role", role) + ")"})
	}
}

func conferenceCircleOf(v *web.PageRequest, accounts *access.Accounts, f web.CaseFile) (circle conferenceCircle, err error) {
	team, err := accounts.Team(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return circle, err
	}
	circle.doers = []ui.Option{{Label: cmp.Or(f.Names[f.Case.Lead], v.T("care.lead"))}}
	assignees := v.Assignees(f.Case.ID)
	staff := func(id domain.UserID, role string) {
		circle.add(v, role, f.Names[id])
		known := slices.ContainsFunc(circle.doers, func(o ui.Option) bool { return o.Value == string(id) })
		if !known && id != f.Case.Lead && web.NameOf(assignees, id) != "" {
			circle.doers = append(circle.doers, ui.Option{Value: string(id), Label: f.Names[id]})
		}
	}
	for _, c := range f.Colleagues {
		if slices.Contains(c.Roles, domain.Supervisor) && (c.Unit == f.Case.Unit || c.ID == v.By.User || c.ID == f.Case.Lead) {
			staff(c.ID, "supervisor")
		}
	}
	staff(f.Case.Lead, forms.SocialWorker)
	for _, m := range team {
		if m.Holds(v.Now()) {
			staff(m.User, m.As)
		}
	}
	staff(v.By.User, forms.SocialWorker)
	circle.add(v, "PM", f.Person.Name())
	for _, c := range f.Contacts {
		switch {
		case c.Barred || c.Reporter:
		case c.Guardian:
			circle.add(v, "wali", c.Name)
		default:
			circle.add(v, "keluarga", c.Name)
		}
	}
	circle.doers = append(circle.doers, ui.Option{Value: NoTask, Label: v.T("confer.notask")})
	return circle, nil
}

func ConferenceDraft(v *web.PageRequest) *ui.Form {
	form := v.DraftForm("care conferences ", v.CaseID())
	form.Action = v.CasePath("konferensi", "baru")
	return form
}

func ConferenceInPlace(v *web.PageRequest, accounts *access.Accounts, f web.CaseFile) (templ.Component, error) {
	return ConferenceFormOf(v, accounts, f, ConferenceDraft(v))
}

func ConferenceFormOf(v *web.PageRequest, accounts *access.Accounts, f web.CaseFile, form *ui.Form) (templ.Component, error) {
	circle, err := conferenceCircleOf(v, accounts, f)
	if !form.Found && !form.Bad() {
		form.SetDate("day", string(v.Today()))
		if own, found := domain.First(circle.people, func(o ui.Option) bool { return strings.HasSuffix(o.Value, "|"+f.Names[v.By.User]) }); found {
			form.Set("hadir", own.Value)
		}
	}
	return conferenceForm(v, form, circle), err
}

func DecisionField(line int, name string) string {
	return domain.IndexedFieldName("decision", line) + "." + name
}

// decisionTerms gives the usual term no value, so that a line that is left empty holds no answer.
func decisionTerms(v *web.PageRequest) []ui.Option {
	options := []ui.Option{{Label: v.N("care.days", DecisionDays[0])}}
	for _, days := range DecisionDays[1:] {
		options = append(options, ui.Option{Value: strconv.Itoa(days), Label: v.N("care.days", days)})
	}
	return options
}
