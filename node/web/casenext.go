package web

import (
	"slices"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
	"serasi/node/waits"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// A caseTodo is one thing to do in a case.
type caseTodo struct {
	what, detail string
	day          string
	tagKind, tag string // how the deadline stands
	href, button string // no href if the reader cannot do it
	needs        []casework.Need
}

func (t caseTodo) act() ui.Act {
	if t.href == "" {
		return ui.Act{}
	}
	return ui.GoTo(t.href, t.button).Filled()
}

// caseTodos picks the next step, and returns what else waits. First comes what holds the case up,
// then a task that is due, then the work of the stage, then later tasks. A case that cannot be
// edited has no next step: its notice says why.
func (v *visit) caseTodos(f caseFile) (next caseTodo, others []caseTodo) {
	var pressing, later, messages []caseTodo
	for _, e := range f.waits.Items {
		if !strings.HasPrefix(e.Kind, waits.IsDue) && e.Kind != waits.Resting && e.Kind != waits.HalfTyped {
			pressing = append(pressing, v.errandTodo(f, e))
		}
	}
	notes := f.momentsOf("note")
	for _, d := range f.Dues {
		switch {
		case d.Kind == care.DueStage, asksToRead(d, firstItems(notes, frontNotes)): // the page shows these elsewhere
		case asksToRead(d, notes):
			messages = append(messages, v.dueTodo(f, d))
		case d.Due <= v.thisDay():
			pressing = append(pressing, v.dueTodo(f, d))
		default:
			later = append(later, v.dueTodo(f, d))
		}
	}
	later = firstItems(later, frontTasks)
	if !f.Editable() {
		return next, slices.Concat(messages, pressing, later)
	}
	// Services go on for months, so their stages do not ask to be left while tasks remain.
	if f.Case.Stage < casework.Implementation || len(pressing)+len(later) == 0 {
		pressing = append(pressing, v.stageTodo(f))
	}
	all := append(pressing, later...)
	return all[0], append(messages, all[1:]...)
}

func asksToRead(d care.Due, notes []caseload.Moment) bool {
	return slices.ContainsFunc(notes, func(m caseload.Moment) bool { return care.ID(m.Note.ID) == d.ID })
}

func (f caseFile) isUnread(n casework.Note) bool {
	return slices.ContainsFunc(f.Dues, func(d care.Due) bool { return d.ID == care.ID(n.ID) })
}

func (v *visit) errandTodo(f caseFile, e waits.Errand) caseTodo {
	var names []string
	for _, u := range e.Users {
		names = append(names, f.who[u])
	}
	for _, r := range e.Roles {
		names = append(names, v.code("role", string(r)))
	}
	todo := caseTodo{what: v.errandWhat(e), detail: v.errandDetail(e), button: v.t("front.open"), tagKind: ui.Wait}
	if who := joinNonEmpty(names...); who != "" {
		todo.detail = words.Dotted(todo.detail, v.t("front.waitsfor", "who", who))
	}
	hasRole := func(r casework.Role) bool { return slices.Contains(v.by.Roles, r) }
	if slices.Contains(e.Users, v.by.User) || slices.ContainsFunc(e.Roles, hasRole) {
		todo.button = v.errandAct(e)
	}
	if todo.tag, _ = v.errandWhen(e); v.isLate(e) {
		todo.tagKind = ui.Bad
	}
	if path := errandPath(e); v.opensUnder(f, path) && path != v.casePath() {
		todo.href = path
	}
	return todo
}

func (v *visit) dueTodo(f caseFile, d care.Due) caseTodo {
	todo := caseTodo{what: v.dueWords(d), day: words.Day(v.ctx, d.Due.In(v.cfg.Zone)), button: v.t("front.task")}
	todo.detail = joinNonEmpty(strings.Replace(d.At, ":", ".", 1), d.Place)
	if d.For != v.by.User {
		todo.detail, todo.button = words.Dotted(todo.detail, f.who[d.For]), v.t("front.open")
	}
	if f.Can(casework.AddToCase) {
		todo.href = duePage(d)
	}
	todo.tagKind, todo.tag = v.lateness(d)
	return todo
}

// stageTodo is the first thing that the stage lacks, or else the way out of the stage.
func (v *visit) stageTodo(f caseFile) caseTodo {
	if f.refersNext() {
		return v.referTodo(f)
	}
	stage := f.Case.Stage
	// The decision to serve is assumed, so it is listed only where somebody decided otherwise.
	assumed := func(m casework.Milestone) bool { return m == casework.ToBeServed && f.Reached[m] }
	todo := caseTodo{needs: casework.Missing(f.Case, stage+1, assumed)}
	switch i := slices.IndexFunc(todo.needs, func(n casework.Need) bool { return !f.Reached[n.Of] }); {
	case i >= 0:
		need := todo.needs[i]
		todo.what, todo.href = v.t("front.do."+string(need.Of)), v.needHref(need)
		todo.button = v.t("front.open." + strings.TrimSuffix(need.Page, "/"+forms.Rapid))
	case stage >= casework.Monitoring:
		todo.what, todo.href, todo.button = v.t("front.end"), v.casePath("terminasi"), v.t("front.open.terminasi")
	default:
		todo.what = v.t("front.advance", "stage", v.shortStageName(stage+1))
		todo.href, todo.button = v.casePath("tahap"), v.t("casefile.stage")
	}
	if i := slices.IndexFunc(f.Dues, func(d care.Due) bool { return d.Kind == care.DueStage }); i >= 0 {
		todo.day = v.t("front.deadline", "day", words.ShortDate(v.ctx, f.Dues[i].Due.In(v.cfg.Zone)))
		todo.tagKind, todo.tag = v.lateness(f.Dues[i])
	}
	if !f.mayEdit() {
		todo.href = ""
	}
	return todo
}
