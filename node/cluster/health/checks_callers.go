package health

import (
	"fmt"

	"serasi/replication/participation"
)

// Budget is how much of what it may store at this node another member has used.
type Budget struct {
	Rows, MaxRows   int64
	Bytes, MaxBytes uint64
	Spent           bool // something had to wait within the last day
}

const codeReplaced = "ledger.replaced"

var callerChecks = []check{
	{
		code:     codeReplaced,
		severity: Grave,
		known:    func(f Facts) bool { return f.Replaced || grouped(f) },
		impact:   "Nothing can be saved here. What staff wrote here since the backup is missing on the new server.",
		step: "Send staff to the new server, and have the head export what was written here. " +
			"Run serasi restore only if there is no other server.",
		command: "replaced list",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Replaced, "This server was replaced", "the ledger shows that its balai was restored or has rejoined since")
		},
	},
	{
		code:     "ledger.reverted",
		severity: Grave,
		causes:   []string{codeReplaced},
		known:    peered,
		impact:   "Work since the snapshot is missing, and accounts that were closed since may work again.",
		step:     "If this machine was reverted to a snapshot, run serasi restore. If it was not, tell the federation officers.",
		command:  "restore",
		find: func(f Facts, _ *History) []observation {
			const title = "This server seems to have been reverted"
			for _, p := range f.Peers {
				if p.Forgot { // also a verdict that came too late to stop the node
					return observationIf(true, title, fmt.Sprintf("%s remembers a later state of this node", p.Code))
				}
			}
			return observationIf(f.Group.Reason == participation.Reverted, title, "a former member remembers a later state of this node")
		},
	},
	{
		code:     "budget.spent",
		severity: Mild,
		known:    grouped,
		impact:   "Its ordinary messages arrive late. Handoffs, backups and revocations go on, and other balai are not affected.",
		step:     "Phone that balai's IT admin. If they cannot explain it, ask the federation officers to suspend it.",
		find: func(f Facts, _ *History) (out []observation) {
			for _, p := range f.Peers {
				if b := p.Budget; b.Spent {
					out = append(out, observation{
						about:    p.Code,
						title:    fmt.Sprintf("%s has used up its budget at this node", p.Code),
						evidence: fmt.Sprintf("%d of %d messages and %s of %s are used", b.Rows, b.MaxRows, size(b.Bytes), size(b.MaxBytes)),
					})
				}
			}
			return out
		},
	},
}
