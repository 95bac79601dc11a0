package i18n

import (
	"context"
	"slices"
	"strings"
)

// Advice says what a kind of task means for the person, and what to do now, where the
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
	return InStaffTerms(Lang(ctx).Words(code))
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
