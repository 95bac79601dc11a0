package today

import (
	"context"

	"serasi/node/waits"
	"serasi/node/web"
	"serasi/node/web/internal/taskparts"
	"serasi/node/web/words"
)

// Tasks is the task index as the frame of the pages asks it.
func Tasks(index *waits.Index) web.Tasks { return taskparts.Source{Index: index} }

// TaskWords says who waits and for what, and then what it is about, for the command line.
func TaskWords(ctx context.Context, e waits.Errand) (what, about string) {
	what = words.Code(ctx, "errand", e.Kind)
	balai, more := words.Balai(ctx, e.Balai), e.Words
	switch {
	case e.Secret && e.Name != "": // whoever reads this gives the case a worker, and needs no grant
		what = words.Dotted(words.T(ctx, "casefile.secret"), what)
	case e.Secret:
		what = words.Dotted(words.T(ctx, "errand.secret"), what)
	case e.Count > 0:
		more = words.N(ctx, "classes.count", e.Count)
	}
	if e.Reason != "" {
		more = words.Reason(ctx, e.Reason)
	}
	switch {
	case e.Name == "":
		return words.Dotted(what, balai, e.Number), more
	case e.Kind == waits.IsDue && e.Words != "": // a task that somebody wrote
		return words.Dotted(e.Name, e.Words), words.Dotted(balai, e.Number)
	}
	return words.Dotted(e.Name, what), words.Dotted(balai, more, e.Number)
}
