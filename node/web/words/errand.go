package words

import (
	"context"
	"slices"
	"strings"

	"serasi/node/waits"
)

// Errand says who waits and for what, and then what it is about. Pages and the
// command line tell it in the same words.
func Errand(ctx context.Context, e waits.Errand) (what, about string) {
	what = Code(ctx, "errand", e.Kind)
	balai, more := Balai(ctx, e.Balai), e.Words
	switch {
	case e.Secret && e.Name != "": // whoever reads this gives the case a worker, and needs no grant
		what = Dotted(T(ctx, "casefile.secret"), what)
	case e.Secret:
		what = Dotted(T(ctx, "errand.secret"), what)
	case e.Count > 0:
		more = N(ctx, "classes.count", e.Count)
	}
	if e.Reason != "" {
		more = Reason(ctx, e.Reason)
	}
	switch {
	case e.Name == "":
		return Dotted(what, balai, e.Number), more
	case e.Kind == waits.IsDue && e.Words != "": // a task that somebody wrote
		return Dotted(e.Name, e.Words), Dotted(balai, e.Number)
	}
	return Dotted(e.Name, what), Dotted(balai, more, e.Number)
}

// Advice says what a kind of errand means for the person, and what to do now, where the
// name of the kind does not. It may be empty.
func Advice(ctx context.Context, kind string) string {
	if !Has(ctx, "advice."+kind) {
		return ""
	}
	return T(ctx, "advice."+kind)
}

// Reason is a coded reason of a handoff; a rejection of the ledger is words already.
func Reason(ctx context.Context, code string) string {
	if id := "handoff.reason." + strings.ReplaceAll(code, " ", "-"); Has(ctx, id) {
		return T(ctx, id)
	}
	return Lang(ctx).Words(code)
}

// Sentences joins the parts that are not empty, each as a sentence.
func Sentences(parts ...string) string {
	parts = slices.DeleteFunc(parts, func(s string) bool { return s == "" })
	for i, part := range parts {
		if strings.TrimRight(part, ".!?…") == part {
			parts[i] += "."
		}
	}
	return strings.Join(parts, " ")
}

// Dotted joins the parts that are not empty.
func Dotted(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), " · ")
}
