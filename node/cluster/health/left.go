package health

import (
	"slices"
	"strings"
)

const leftTitle = "This balai has left the federation"

// ofMembers are the checks and readiness items that ask for something which only a member has. A code that ends in a dot
// stands for all that begin so.
var ofMembers = []string{
	"node.waiting", "approvals.pending", "key.old", "inbox.behind", "outbox.", "courier.old", "keeper.", "ledger.", "release.",
	"address", "backup-peers", "phone", "watched",
}

// isMootAfterLeaving reports whether the balai has left, so that the check or item with this code does not apply.
func (f Facts) isMootAfterLeaving(code string) bool {
	return !f.Left.IsZero() && matchesAny(code, ofMembers)
}

// matchesAny takes a pattern that ends in a dot for all codes that begin so.
func matchesAny(code string, patterns []string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		return code == pattern || strings.HasSuffix(pattern, ".") && strings.HasPrefix(code, pattern)
	})
}
