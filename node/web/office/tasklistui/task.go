package tasklistui

import (
	"cmp"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/taskparts"
	"serasi/node/web/ui"
)

// tasksPage is the last part of Hari ini in full: all that is due, risk and lateness first.
func (v *pageRequest) tasksPage() error {
	f := v.FilterForm("milik", "terlambat", "jenis")
	q := care.TaskQuery{
		Whose:  f.Value("milik"),
		For:    domain.UserID(v.Query("petugas")),
		Late:   f.Value("terlambat") != "",
		Kind:   f.Value("jenis"),
		Cursor: v.Query("dari"),
		Limit:  web.PerPage,
	}
	page, counts, err := v.Care.TasksAndCounts(v.Ctx, v.By, q)
	return v.Present(err, ui.PageProps{Title: v.T("today.tasks.all")}, tasksBody(v, q, page, counts))
}

// taskChips choose whose tasks are listed. The last one switches "only late" on and off.
func (v *pageRequest) taskChips(q care.TaskQuery, counts caseload.TaskCounts) []ui.NavItem {
	late := v.FilterChip("terlambat", "1", v.T("care.tasks.late"))
	if late.Count = counts.Late; q.Late {
		late.Href, late.Current = v.UrlWithout("terlambat"), true
	}
	if q.For != "" {
		worker := ui.NavItem{Href: v.Here(), Label: cmp.Or(v.NameOf(q.For), v.T("today.workers.who")), Count: counts.Listed, Current: true}
		return []ui.NavItem{{Href: v.UrlWithout("petugas"), Label: v.T("care.tasks.mine")}, worker, late}
	}
	chips := []ui.NavItem{
		v.FilterChip("milik", "", v.T("care.tasks.mine")),
		v.FilterChip("milik", care.TasksUnit, v.T("care.tasks.unit")),
		v.FilterChip("milik", care.TasksAll, v.T("care.tasks.balai")),
	}
	for i := range chips {
		if chips[i].Current { // counting the others would read every case of the balai
			chips[i].Count = counts.Listed
		}
	}
	return append(chips, late)
}

func (v *pageRequest) taskKindChips(counts caseload.TaskCounts) (chips []ui.NavItem) {
	for _, kind := range append([]string{""}, care.DueKinds...) {
		chip := v.FilterChip("jenis", kind, cmp.Or(v.Code("care.due", kind), v.T("care.tasks.all")))
		if chip.Count = counts.Kinds[kind]; chip.Count > 0 || chip.Current || kind == "" {
			chips = append(chips, chip)
		}
	}
	return chips
}

// A taskGroup is the tasks of people at risk, or those that are late, due today, or due later.
type taskGroup struct {
	title, kind string
	dues        []care.Due
}

func (v *pageRequest) taskGroups(dues []care.Due) []taskGroup {
	groups := []taskGroup{
		{title: v.T("today.section.risk"), kind: ui.Urgent},
		{title: v.T("care.tasks.late"), kind: ui.Bad},
		{title: v.T("care.due.today"), kind: ui.Wait},
		{title: v.T("today.part.later")},
	}
	for _, d := range dues {
		g := &groups[2+cmp.Compare(d.Due, v.Today())]
		if d.AtRisk {
			g = &groups[0]
		}
		g.dues = append(g.dues, d)
	}
	return slices.DeleteFunc(groups, func(g taskGroup) bool { return len(g.dues) == 0 })
}

// taskLine is a task among those of many cases: who, what and when.
func (v *pageRequest) taskLine(d care.Due) ui.LineProps {
	_, when := taskparts.Lateness(v.PageRequest, d)
	line := ui.LineProps{
		What: taskparts.DueWords(v.PageRequest, d), When: when, WhenNote: taskparts.TaskDetails(v.PageRequest, d), Late: d.Late > 0,
	}
	line.Href, line.Act = paths.Case(d.Case, ""), ui.GoTo(taskparts.DueLink(v.PageRequest, d), taskparts.DueLabel(v.PageRequest, d))
	if line.Note = d.Number; d.Urgency != domain.NotUrgent && d.Urgency != "" {
		line.Note = i18n.Code(v.Ctx, "urgency", string(d.Urgency))
	}
	if d.AtRisk {
		line.TagKind, line.Tag = ui.Urgent, v.T("danger.tag")
	}
	return line
}
