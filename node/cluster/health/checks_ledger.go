package health

import (
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/replication/participation"
)

// reasonCodes are the released codes of the checks that report a reason for which a person may have to act.
var reasonCodes = map[participation.Reason]string{
	participation.Superseded:   "ledger.superseded",
	participation.Reverted:     "ledger.reverted",
	participation.Diverged:     "ledger.diverged",
	participation.DamagedAgain: "ledger.failing",
	participation.Damaged:      "ledger.damaged",
	participation.Replaced:     codeReplaced,
}

// Shows reports whether a check has found this reason, or signs of it. It knows the reasons that call for serasi restore.
func (c Checkup) Shows(reason participation.Reason) bool {
	code, isChecked := reasonCodes[reason]
	return isChecked && c.Has(code)
}

// abstentionFaults explain why this node has no leader.
var abstentionFaults = []string{
	"ledger.damaged", "ledger.failing", "ledger.reverted", "ledger.copied", "ledger.outdated", "node.alone", "node.returning",
}

// repairIsShown is how long a repair of the ledger stays among the findings.
const repairIsShown = 3 * 24 * time.Hour

var ledgerChecks = []check{
	{
		code: "ledger.damaged", severity: Grave, causes: []string{"ledger.superseded"}, known: grouped, call: true,
		impact: onlyLocal, page: "/pantau",
		step: "Keep the data folder as it is. The node returns by itself once most voters answer: phone the silent balai. " +
			"If they are lost, or no other node votes, run serasi restore.",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Group.Reason == participation.Damaged, "The ledger's files are lost or damaged, so this node does not vote",
				fmt.Sprintf("it keeps its %d events until a majority without it has them", f.Group.Event))
		},
	},
	{
		code: "ledger.failing", severity: Grave, causes: []string{"ledger.superseded"}, known: grouped,
		impact: onlyLocal, command: "restore",
		step: "Have the disk checked or replaced, and tell the federation officers. Then run serasi restore.",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Group.Reason == participation.DamagedAgain, "The ledger's files are damaged again",
				"the node has already rejoined by itself within the last day")
		},
	},
	{
		code: "ledger.repaired", severity: Mild, causes: []string{"ledger.damaged", "ledger.failing"}, known: grouped,
		impact: nothingYet, step: "Have the disk checked: it may be failing.",
		find: func(f Facts, _ *History) []observation {
			ago := domain.Elapsed(f.Now, f.Group.Repaired)
			return observationIf(ago < repairIsShown, "The node has repaired its ledger",
				fmt.Sprintf("it found a damaged file %s ago", span(ago)))
		},
	},
	{
		code: "ledger.copied", severity: Grave, after: 2 * time.Minute, causes: connectionFaults, known: grouped, call: true,
		impact: onlyLocal, page: "/pantau", step: waitForVoters,
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Group.Reason == participation.Copied && f.Group.Leader == "",
				"This data folder is a copy, so this node does not vote",
				"it waits until the other voters have a leader, or until all of them answer")
		},
	},
	{
		code: "ledger.outdated", severity: Grave, known: grouped, call: true,
		impact: onlyLocal, command: "restore",
		step: "Phone the silent voters and have their nodes started, because one of them may have those events. " +
			"If none returns, run serasi restore.",
		find: func(f Facts, _ *History) []observation {
			g := f.Group
			return observationIf(g.Ahead != "", fmt.Sprintf("%s has ledger events that the running voters lack", g.Ahead),
				fmt.Sprintf("it has shown event %d, and the ledger here ends at event %d; a voter may have been reverted", g.AheadEvent, g.Event))
		},
	},
	{
		code: "node.alone", severity: Grave, known: grouped, command: "restore",
		impact: "Restored cases stay on hold, and no balai can be invited.",
		step:   "Found the ledger again, or bring an invitation if other balai have joined since the backup.",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Group.Reason == participation.NewInstance && len(f.Peers) == 0,
				"This node has no ledger, and knows no other member",
				"it was restored from a backup of a balai that was alone")
		},
	},
	{
		code: "node.returning", severity: Grave, after: 2 * time.Minute, known: grouped, call: true,
		causes: append([]string{"node.alone"}, connectionFaults...),
		impact: onlyLocal, page: "/pantau", step: waitForVoters,
		find: func(f Facts, _ *History) []observation {
			isWaiting := f.Group.Reason == participation.NewInstance && f.Group.Leader == "" && f.Group.Halted == ""
			return observationIf(isWaiting, "The voters have not taken this node in yet",
				"after a restore or rejoin it has no vote, so a majority must answer without it")
		},
	},
}

const waitForVoters = "Phone the silent balai and have their nodes started. " +
	"If their servers are lost for good, run serasi restore."
