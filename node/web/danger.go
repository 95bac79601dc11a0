package web

import (
	"net/http"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func SignIDs(m danger.Mark) []string {
	return sliceutil.Map(m.Signs, func(s danger.Sign) string { return s.ID })
}

// DangerWords says what is feared.
func (v *PageRequest) DangerWords(kinds []danger.Kind) string {
	return v.T("danger.is", "what", danger.Names(kinds, v.Lang))
}

// DangerWarning says what is feared and what to do, or "" if nothing is.
func (v *PageRequest) DangerWarning(kinds []danger.Kind) string {
	if len(kinds) == 0 {
		return ""
	}
	return v.DangerWords(kinds) + ". " + danger.Advice(kinds, v.Lang)
}

func (v *PageRequest) alarmProps(id domain.CaseID, m danger.Mark) ui.AlarmProps {
	p := ui.AlarmProps{ToldLabel: v.T("danger.told")}
	for _, t := range m.Told {
		as := v.Code("role", t.As)
		if t.As == danger.OnDuty {
			as = v.T("danger.told.duty")
		}
		reader := ui.AlarmReader{Who: t.Name + ", " + strings.ToLower(as), State: v.T("danger.told.unread"), Knows: !t.Knows.IsZero()}
		if reader.Knows {
			reader.State = v.T("danger.told.knows", "when", v.NearMoment(t.Knows))
		}
		p.Told = append(p.Told, reader)
	}
	if back := v.Request.URL.Path; m.Unread {
		if v.Request.Method != http.MethodGet {
			back = paths.Danger(id)
		}
		p.Act = ui.PostTo(paths.Danger(id), v.T("danger.know"), "signs", strings.Join(SignIDs(m), " "), "kembali", back)
	}
	return p
}

// SignOrigin says since when a sign stands, from what, and who wrote it.
func (v *PageRequest) SignOrigin(s danger.Sign) string {
	when, form := v.DayAndTime(s.Since), strings.ToLower(s.Form.In(v.Lang))
	var origin string
	switch {
	case s.Episode:
		return v.T("danger.from.episode", "when", when)
	case (s.Kind == danger.Incident || s.Incident != "") && form == "":
		origin = v.T("danger.from.incident", "when", when)
	case form == "":
		origin = v.T("danger.from.elsewhere", "when", when)
	case s.Draft:
		origin = v.T("danger.from.draft", "when", when, "form", form)
	default:
		origin = v.T("danger.from.form", "when", when, "form", form)
	}
	return i18n.Sentences(origin, v.TOf("danger.by", "who", v.Author(s.By, s.Balai, s.Since)))
}

// originsOf says for each thing that is feared where its newest sign comes from, the gravest first.
// Signs of one origin share a line, and a single line need not repeat what the band's title says.
func originsOf(v *PageRequest, m danger.Mark) []string {
	var origins []string
	feared := map[string][]danger.Kind{}
	for _, kind := range m.Kinds() {
		newest, _ := domain.First(m.Signs, func(s danger.Sign) bool { return s.Kind.Known() == kind })
		origin := v.SignOrigin(newest)
		if feared[origin] == nil {
			origins = append(origins, origin)
		}
		feared[origin] = append(feared[origin], kind)
	}
	if len(origins) == 1 {
		return origins
	}
	return sliceutil.Map(origins, func(origin string) string {
		return i18n.Sentences(format.Capitalize(danger.Names(feared[origin], v.Lang)), origin)
	})
}

// SignPath leads to what was written, or is "".
func SignPath(id domain.CaseID, s danger.Sign) string {
	switch {
	case s.Incident != "":
		return paths.Case(id, "kejadian/"+s.Incident)
	case s.Sheet != "" && !s.Draft:
		return paths.Case(id, "formulir/"+s.Sheet+"/"+s.Section)
	}
	return ""
}

// alarmLinks are the ways on from the band of a case.
func (v *PageRequest) alarmLinks(f CaseFile) (links []ui.NavItem) {
	id, m := f.Case.ID, f.Danger
	add := func(possible bool, href, label string) {
		if possible && href != "" && href != v.Request.URL.Path {
			links = append(links, ui.NavItem{Href: href, Label: label})
		}
	}
	add(true, SignPath(id, m.Signs[0]), v.T("danger.read"))
	add(m.Planned.IsZero() && f.MayCare(), paths.Case(id, "formulir/"+forms.SafetyPlan), v.T("today.act.safety"))
	add(!m.Planned.IsZero(), paths.Case(id, "bahaya"), v.T("danger.plan.see"))
	add(m.Planned.IsZero() && m.MayLower, paths.Case(id, "bahaya"), v.T("today.act.danger review"))
	add(f.Case.State == domain.Closed && f.Can(domain.Assign), paths.Case(id, "bahaya"), v.T("today.act.danger closed"))
	return links
}
