// Package rowupgrade lists and runs the upgrades of the rows that earlier releases stored.
//
// A node can stop at any point of an upgrade, and runs it again at the next start, so each must be safe to repeat.
// An upgrade with a flag runs until the flag is stored. A backup of an earlier release lacks the flag, so its rows are
// upgraded after a restore. An entry without a flag is a repair, which looks for old rows at every start.
package rowupgrade

import (
	"context"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

// list is in the order of running. deploy/guide/reference/formats.md repeats it, and a test compares the two.
var list = []upgrade{
	{
		no: 1, does: "put each identity detail and each decision on a duplicate under its own case",
		stage: AtOpen, done: flag{ID: "claims under cases"},
		run: func(ctx context.Context, n Node) error { return caseload.SplitSharedPersons(ctx, n.Store, n.Balai) },
	}, {
		no: 2, does: "note when the node first ran with today's medicine chart, and correct that time if it is in the future",
		run: func(ctx context.Context, n Node) error { return n.Medicines.NoteUpgrade(ctx) },
	}, {
		no: 3, does: "reopen the data subject requests that wrongly count as carried out",
		run: func(ctx context.Context, n Node) error { return n.Privacy.ReopenUnfulfilled(ctx) },
	}, {
		no: 4, does: "index the teams of cases by their members",
		run: func(ctx context.Context, n Node) error { return n.Accounts.IndexOldTeams(ctx) },
	}, {
		no: 5, does: "take the alert of a case from its history", done: flag{ID: "alerts from words"},
		run: func(ctx context.Context, n Node) error { return n.Cases.TakeAlertsFromWords(ctx) },
	}, {
		no: 6, does: "note the nights in which each bed was taken", done: flag{ID: "bed nights"},
		write: func(ctx context.Context, _ Node, tx domain.Tx) error { return caseload.NoteEarlierNights(ctx, tx) },
	}, {
		no: 7, does: "apply the consequences of deaths and of merged records", done: flag{ID: "old facts raised"},
		run: func(ctx context.Context, n Node) error { return caseload.RaiseOldFacts(ctx, n.Cases) },
	}, {
		no: 8, does: "destroy what was left behind when an entry was moved to another case",
		run: func(ctx context.Context, n Node) error { return caseload.ClearEarlierMoves(ctx, n.Cases) },
	}, {
		no: 9, does: "ask the supervisor to review the retractions that removed a whole record", done: flag{ID: "lost records"},
		write: func(_ context.Context, n Node, tx domain.Tx) error { return caseload.FindLostRecords(tx, n.Balai) },
	}, {
		no: 10, does: "remove the copies of addressees and reasons from the register of letters",
		run: func(ctx context.Context, n Node) error { return n.Letters.DropOldWords(ctx) },
	}, {
		no: 11, does: "remove the details of people who have a case from the lists of outreach trips",
		run: func(ctx context.Context, n Node) error { return n.Outreach.DropOldWords(ctx) },
	}, {
		no: 12, does: "anonymise erased people in signed reports", done: flag{ID: "erased out of reports"},
		write: func(_ context.Context, n Node, tx domain.Tx) error {
			return doneIf(n.Reports.AnonymiseEarlierErasures(tx))
		},
	}, {
		no: 13, does: "report the duplicate cases that imports have opened", done: flag{ID: "import doubles reported"},
		run: func(ctx context.Context, n Node) error { return n.Imports.ReportEarlierDoubles(ctx) },
	}, {
		no: 14, does: "name the stand-ins for partners' unsent referrals",
		write: func(_ context.Context, n Node, tx domain.Tx) error { return n.Intake.UpdateStandIns(tx) },
	}, {
		no: 15, does: "mark for review the partners' referrals that may mix or split people",
		write: func(_ context.Context, n Node, tx domain.Tx) error { return n.Intake.MarkForReview(tx) },
	}, {
		no: 16, does: "take the number of an old register from the note of its import", done: flag{ID: "former numbers from notes"},
		run: func(ctx context.Context, n Node) error { return caseload.TakeFormerNumbersFromNotes(ctx, n.Cases) },
	},
}
