package careparts

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

type OwnTask struct {
	caseload.BriefTask
	of caseload.Assisted
}

func TasksOf(people ...caseload.Assisted) (list []OwnTask) {
	for _, p := range people {
		for _, t := range p.Tasks {
			list = append(list, OwnTask{t, p})
		}
	}
	slices.SortStableFunc(list, func(a, b OwnTask) int { return cmp.Or(cmp.Compare(a.Due, b.Due), cmp.Compare(a.At, b.At)) })
	return list
}

func ownTaskLine(v *web.PageRequest, t OwnTask, withName bool) (string, ui.LineProps) {
	p := ui.LineProps{
		When:     i18n.ShortDate(v.Ctx, t.Due.In(v.Zone)),
		WhenNote: t.At,
		Late:     t.Late > 0,
		Act:      ui.PostTo(paths.Brief(t.of.Case)+"/tugas/"+string(t.ID), v.T("assist.task.finish"), "kembali", v.Here()),
	}
	if p.Late {
		p.WhenNote = v.T("assist.task.late")
	}
	if !withName {
		return t.What, p
	}
	p.Href, p.What = paths.Brief(t.of.Case), i18n.Dotted(t.What, whereabouts(v, t.of))
	if t.of.Danger.Stands() {
		p.TagKind, p.Tag, p.Danger = ui.Urgent, v.T("danger.tag"), p.Late
	}
	return t.of.Name, p
}

// whereabouts is the bed or the address, or where somebody is who is not in their bed.
func whereabouts(v *web.PageRequest, p caseload.Assisted) string {
	if p.Away != nil {
		return v.T("assist.away", "where", Absence(v, *p.Away), "bed", p.Where)
	}
	return p.Where
}

func briefHead(v *web.PageRequest, b caseload.Brief) ui.PersonProps {
	initials := []rune(strings.NewReplacer(".", "", " ", "").Replace(b.Initials))
	return ui.PersonProps{
		Initials: string(sliceutil.Take(initials, 2)),
		About:    i18n.Sentences(format.Capitalize(format.JoinNonEmpty(v.Code("sex", b.Sex), v.YearsOld(b.Age))), format.Excerpt(b.Need, web.FrontNeedLetters)),
		Care:     b.Alert,
		Details:  i18n.Dotted(b.Number, whereabouts(v, b.Assisted), v.LedBy(b.Worker)),
		Acts:     slices.DeleteFunc([]ui.Act{ui.GoTo(paths.OwnIncident(b.Case), v.T("front.incident"))}, func(a ui.Act) bool { return a.LeadsTo(v.Request.URL.Path) }),
	}
}

func BriefFacts(v *web.PageRequest, b caseload.Brief) []ui.Fact {
	facts := []ui.Fact{
		{Label: v.T("assist.language"), Value: b.Language},
		{Label: v.T("assist.phone"), Value: b.Phone},
	}
	if format.Excerpt(b.Need, web.FrontNeedLetters) != b.Need { // the head has only its beginning
		facts = append(facts, ui.Fact{Label: v.T("assist.need"), Value: b.Need})
	}
	for _, f := range b.Facts {
		facts = append(facts, ui.Fact{Label: f.Label, Value: f.Value})
	}
	return sliceutil.Filter(facts, func(f ui.Fact) bool { return f.Value != "" })
}

func DispatchesThat(all []letter.Dispatch, wereSent bool) []letter.Dispatch {
	return sliceutil.Filter(all, func(d letter.Dispatch) bool { return d.Sent == wereSent })
}

func DispatchLine(v *web.PageRequest, d letter.Dispatch) (string, ui.LineProps) {
	p := ui.LineProps{
		What: i18n.Dotted(v.Code("letter.kind", string(d.Kind)), strings.TrimPrefix(d.To, letter.NotTold), d.Note),
		When: i18n.ShortDate(v.Ctx, domain.Day(d.Date).In(v.Zone)),
	}
	if !d.Sent {
		p.Act = ui.GoTo(paths.Dispatch+"?surat="+string(d.ID), v.T("dispatch.do"))
	}
	return d.Number, p
}

// Absence says where somebody was, and when.
func Absence(v *web.PageRequest, a care.Absence) string {
	said := i18n.Code(v.Ctx, "care.absence", a.Kind)
	if a.Where != "" {
		said += " (" + a.Where + ")"
	}
	if a.Until == "" {
		return format.JoinNonEmpty(said, v.T("front.since", "day", v.Day(a.From)))
	}
	return format.JoinNonEmpty(said, parts.DaySpan(v, a.From, a.Until))
}

func UnderBrief(v *web.PageRequest) bool {
	return strings.HasPrefix(v.Request.URL.Path, paths.Assisted+"/")
}

// OwnPath is a page about the person of this visit, on the side that the visitor came by.
func OwnPath(v *web.PageRequest, rest ...string) string {
	if UnderBrief(v) {
		return paths.Brief(v.CaseID()) + "/" + strings.Join(rest, "/")
	}
	return v.CasePath(rest...)
}

func ReadBrief(v *web.PageRequest, cases *caseload.Cases) (caseload.Brief, error) {
	return cases.Assistance().Brief(v.Ctx, v.By, v.CaseID(), v.Lang, v.Query("dari"))
}

// SessionWork is what the group of goals shows.
type SessionWork struct {
	Goals   []caseload.BriefGoal
	Leads   map[care.ID]string // who gives the service of a goal
	Form    *ui.Form
	Records bool // the visitor may record a session
	Free    bool // also one that serves no goal

	ThenToCase bool // the click is the next step of the case, and leads back there
}

// shortActivity is how many letters of an activity fit on a button.
const shortActivity = 20

func GoalWithBeads(v *web.PageRequest, w SessionWork, g caseload.BriefGoal) (string, ui.GoalProps) {
	p := ui.GoalProps{
		What:  v.T("session.until", "activity", format.Capitalize(g.Activity), "day", i18n.ShortDate(v.Ctx, g.Until.In(v.Zone))),
		Count: v.T("session.given", "n", g.Given), Given: g.Given, Planned: g.Sessions, Today: g.GivenToday,
	}
	if name := w.Leads[g.ID]; name != "" {
		p.What = v.T("session.with", "activity", format.Capitalize(g.Activity), "name", name, "day", i18n.ShortDate(v.Ctx, g.Until.In(v.Zone)))
	}
	if g.Sessions > 0 {
		p.Count = v.T("session.of", "n", g.Given, "all", g.Sessions)
	} else if g.Given == 0 {
		p.Count = v.T("session.notyet")
	}
	label := v.T("session.click", "what", strings.ToLower(g.Activity))
	if len(g.Activity) > shortActivity {
		label = v.T("session.click.long")
	}
	if g.GivenToday {
		p.Note = v.T("session.today")
	} else if w.ThenToCase {
		p.Act = ui.PostTo(OwnPath(v, "sesi"), label, "goal", string(g.ID), "ke", "kasus")
	} else if w.Records {
		p.Act = ui.PostTo(OwnPath(v, "sesi"), label, "goal", string(g.ID))
	}
	return g.Aim, p
}

// briefTabs are the pages that a profession has about a person.
func briefTabs(v *web.PageRequest, b caseload.Brief) []ui.Tab {
	at := paths.Brief(b.Case)
	tabs := []ui.Tab{{Href: at, Label: v.T("assist.own")}}
	if b.As == staffing.Nurse {
		tabs = append(tabs, ui.Tab{Href: at + "/obat", Label: v.T("medicine.list")})
	}
	for _, r := range b.Requests {
		tabs = append(tabs, ui.Tab{Href: at + "/bagian/" + string(r.ID), Label: r.Title.In(v.Lang), Waits: 1})
	}
	here := 1 + slices.IndexFunc(tabs[1:], func(t ui.Tab) bool { return strings.HasPrefix(v.Request.URL.Path, t.Href) })
	tabs[here].Current = true
	return tabs
}
