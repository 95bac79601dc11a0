package i18n

import (
	"context"

	"serasi/node/domain/referral"
)

// Cause says what a handoff with a balai waits for. since may be empty. Pages and commands use the same words.
func Cause(ctx context.Context, cause referral.Cause, balai, since string) string {
	id := "delay.cause." + string(cause)
	switch {
	case since != "" && Has(ctx, id+".since"):
		return T(ctx, id+".since", "balai", balai, "when", since)
	case Has(ctx, id):
		return T(ctx, id, "balai", balai)
	}
	return string(cause) // of a later release
}
