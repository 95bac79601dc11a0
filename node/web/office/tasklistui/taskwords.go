package tasklistui

import (
	"context"

	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/taskparts"
)

// Tasks is the task index as the frame of the pages asks it.
func Tasks(index *tasklist.Index) web.Tasks { return taskparts.Source{Index: index} }

// TaskWords says who waits and for what, and then what it is about, for the command line.
func TaskWords(ctx context.Context, e todo.TaskItem) (what, about string) {
	what = i18n.Code(ctx, "errand", e.Kind)
	balai, more := i18n.Balai(ctx, e.Balai), e.Words
	switch {
	case e.Secret && e.Name != "": // whoever reads this gives the case a worker, and needs no grant
		what = i18n.Dotted(i18n.T(ctx, "casefile.secret"), what)
	case e.Secret:
		what = i18n.Dotted(i18n.T(ctx, "errand.secret"), what)
	case e.Count > 0:
		more = i18n.N(ctx, "classes.count", e.Count)
	}
	if e.Reason != "" {
		more = i18n.Reason(ctx, e.Reason)
	}
	switch {
	case e.Name == "":
		return i18n.Dotted(what, balai, e.Number), more
	case e.Kind == tasklist.IsDue && e.Words != "": // a task that somebody wrote
		return i18n.Dotted(e.Name, e.Words), i18n.Dotted(balai, e.Number)
	}
	return i18n.Dotted(e.Name, what), i18n.Dotted(balai, more, e.Number)
}
