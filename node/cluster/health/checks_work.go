package health

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

func working(f Facts) bool  { return f.Work != nil }
func backedUp(f Facts) bool { return f.Backup != nil && !f.NoCases }
func noLedger() []string { // a wrong clock makes everything old
	return []string{"clock.off", "time.unconfirmed", "node.waiting", "ledger.halted", "version.old", "quorum.lost", "group.leaderless", "group.unanswered", "network.down", "wan.cut"}
}
func noPeer() []string { return append([]string{"voter.silent", "peer.silent"}, noLedger()...) }

// How long a command may wait, and an offer unread.
const (
	waitsLong    = 4 * time.Hour
	waitsTooLong = 24 * time.Hour
)

var workChecks = []check{
	{
		code:     "outbox.old",
		severity: Mild,
		causes:   noPeer(),
		known:    working,
		impact:   "A handoff that somebody sent has not left yet.",
		step:     "Try again now, and phone that balai if it does not leave.",
		page:     "/antrean",
		find: func(f Facts, _ *History) (out []observation) {
			for _, to := range slices.Sorted(maps.Keys(f.Work.Oldest)) {
				age := f.Work.Oldest[to]
				if age < waitsLong {
					continue
				}
				x := observation{
					about:    to,
					title:    "The outbox does not empty",
					evidence: fmt.Sprintf("the oldest command has waited for %s", span(age)),
				}
				if to != "" {
					x.title = fmt.Sprintf("Something for %s does not leave the outbox", to)
				}
				if age > waitsTooLong {
					x.severity = Grave
				}
				out = append(out, x)
			}
			return out
		},
	},
	{
		code:     "courier.old",
		severity: Mild,
		after:    15 * time.Minute,
		causes:   noPeer(),
		known:    working,
		impact:   "An order, a passed request, a list or a note has not reached that balai.",
		step:     "Phone that balai: say what is urgent, and have serasi doctor run there. This node tries again by itself.",
		call:     true,
		find: func(f Facts, _ *History) (out []observation) {
			for _, p := range f.Peers {
				age := f.Work.Messages[p.Code]
				if age <= f.SilenceLimit() {
					continue
				}
				x := observation{
					about: p.Code, title: fmt.Sprintf("Messages for %s do not arrive", p.Code),
					evidence: fmt.Sprintf("the oldest message has waited for %s", span(age)),
				}
				if age > waitsTooLong && !p.Silent(f) { // a balai that is off for the weekend is no grave fault here
					x.severity = Grave
				}
				out = append(out, x)
			}
			return out
		},
	},
	{
		code:     "zone.differs",
		severity: Mild,
		known:    working,
		impact:   "Doses are due, and days begin, one or two hours off the local time.",
		step:     "Choose the right time zone on the page, or with serasi directory set --zone.",
		page:     "/direktori/nama",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Work.ExpectedZone != "", "The time zone does not fit the place",
				fmt.Sprintf("this node keeps %s, but its region is in %s", f.Work.Zone, f.Work.ExpectedZone))
		},
	},
	{
		code:     "outbox.undecided",
		severity: Mild,
		known:    working,
		impact:   "Something that was sent before the restore waits for a decision.",
		step:     "Decide for each whether it still holds.",
		page:     "/antrean",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Work.Undecided > 0, "Commands wait for a decision",
				fmt.Sprintf("%d commands from before the restore", f.Work.Undecided))
		},
	},
	{
		code:     "access.suspended",
		severity: Mild,
		known:    working,
		impact:   "Confidential cases, offers, exports, older tokens, partners' accounts and codes are closed.",
		step:     "Have the head and the data protection officer check who has access. An IT admin who takes the place of one needs a link.",
		command:  "review links",
		page:     "/pemulihan",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Work.Suspended, "Access waits for its review", "the node came back from a backup or a copy")
		},
	},
	{
		code:     "token.wide",
		severity: Mild,
		known:    working,
		impact:   "Whoever reads that token can invite a balai and create accounts.",
		step:     "Make a token with the scope metrics, give it to the monitoring, and revoke the old one.",
		command:  "token new --label prometheus --scopes metrics",
		find: func(f Facts, _ *History) []observation {
			ids := f.Work.AdminTokensThatScrape
			return observationIf(len(ids) > 0, "The monitoring uses an IT admin's token",
				fmt.Sprintf("the ids of such tokens: %s", strings.Join(ids, ", ")))
		},
	},
	{
		code:     "inbox.behind",
		severity: Mild,
		after:    time.Minute,
		causes:   []string{"clock.off", "disk.full", "disk.stalled", "store.stopped", "ledger.diverged"},
		known:    working,
		impact:   "Handoffs that came are not shown yet.",
		step:     "Restart the node; if it stays so, keep a support bundle.",
		command:  "support",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Work.Unread > 10*time.Minute, "The inbox does not follow the ledger",
				fmt.Sprintf("an event of %s ago is not in it", span(f.Work.Unread)))
		},
	},
	{
		code:     "packet.waiting",
		severity: Mild,
		causes:   noPeer(),
		known:    working,
		impact:   "A file that belongs to an accepted handoff is not here yet.",
		step:     "Phone the balai that sends it: its node must be on.",
		page:     "/kotak?pintu=balai&lihat=all",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Work.Fetching > waitsLong, "A packet does not arrive",
				fmt.Sprintf("the oldest was accepted %s ago", span(f.Work.Fetching)))
		},
	},
	{
		code:     "handoff.stuck",
		severity: Mild,
		causes:   noLedger(),
		known:    working,
		impact:   "A handoff is past the date of its next step.",
		step:     "Open the handoffs and phone the other balai.",
		page:     "/direktori/keluar",
		find: func(f Facts, _ *History) []observation {
			var parts []string
			total := 0
			for _, stage := range slices.Sorted(maps.Keys(f.Work.Stuck)) {
				parts = append(parts, fmt.Sprintf("%s %d", stage, f.Work.Stuck[stage]))
				total += f.Work.Stuck[stage]
			}
			return observationIf(total > 0, "Handoffs are stuck", "by stage: "+strings.Join(parts, ", "))
		},
	},
	{
		code: "answers.overdue", severity: Mild, causes: []string{"clock.off"}, known: working,
		impact: "Another balai waits for our answer.", step: "Ask the head to answer what waits.", page: "/kotak?pintu=balai",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Work.Overdue > 0, "Offers wait for our answer", fmt.Sprintf("%d for two working days or longer", f.Work.Overdue))
		},
	},
	{
		code:     "key.old",
		severity: Mild,
		causes:   noLedger(),
		known:    working,
		impact:   nothingYet,
		step:     "Wait for the next key rotation. Check the outbox if it does not happen.",
		page:     "/antrean",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Work.SealKey > 8*24*time.Hour, "The sealing key is old",
				fmt.Sprintf("it was made %s ago; it should be rotated every week", span(f.Work.SealKey)))
		},
	},
	{
		code:     "approvals.pending",
		severity: Mild,
		after:    24 * time.Hour,
		known:    working,
		impact:   "A balai that wants to join waits.",
		step:     "Federation officers compare the fingerprint by phone and approve or refuse.",
		command:  "approve CODE --officer FILE",
		page:     "/anggota",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Work.Approvals > 0, "A balai waits to be admitted",
				fmt.Sprintf("%d have asked and are not answered", f.Work.Approvals))
		},
	},
	{
		code:     "alert.unsent",
		severity: Mild,
		after:    time.Minute,
		causes:   []string{"network.down"},
		known:    working,
		impact:   "Somebody learns of urgent work only after signing in.",
		step:     "Tell whoever is on duty, then check that setting and its server. The node tries again by itself.",
		command:  "config check",
		find: func(f Facts, _ *History) (out []observation) {
			for _, a := range f.Work.Unsent {
				out = append(out, observation{title: fmt.Sprintf("An alert through %s has not left", a.Setting), evidence: a.Cause})
			}
			return out
		},
	},
	{
		code:     "backup.failed",
		severity: Mild,
		known:    backedUp,
		causes:   []string{"disk.full", "disk.stalled", "store.stopped", "store.damaged"},
		impact:   "If the disk fails now, the work since the last backup is lost.",
		step:     "Fix the cause, then make a backup.",
		page:     "/cadangan",
		find: func(f Facts, _ *History) []observation {
			if f.Backup.NoRoom {
				return observationIf(f.Backup.Failed, "The last backup failed", "the disk is full, or its quota is used up")
			}
			return observationIf(f.Backup.Failed, "The last backup failed", "the log of the node has the cause")
		},
	},
	{
		code:     "backup.missing",
		severity: Grave,
		known:    func(f Facts) bool { return backedUp(f) && !f.Rehearsal },
		causes:   []string{"backup.failed"},
		impact:   "If the disk fails now, all cases of this balai are lost. Work goes on meanwhile.",
		step:     keyStep.text,
		command:  "setup",
		find: func(f Facts, _ *History) []observation {
			b := f.Backup
			isUnderWay := b.Keyed && !b.Failed
			evidence := noKey
			if b.Keyed {
				evidence = "none was ever made on this node"
			}
			return observationIf(b.CasesLackOne && !isUnderWay, "The cases have no backup", evidence)
		},
	},
	{
		code:     "backup.incomplete",
		severity: Grave,
		known:    backedUp,
		impact:   "Some documents cannot be opened; only older backups still hold them.",
		step:     damagedDocumentsStep,
		page:     "/cadangan",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Backup.Damaged > 0, "The last backup lacks damaged documents",
				fmt.Sprintf("%d files on this disk do not open", f.Backup.Damaged))
		},
	},
	{
		code:     "backup.old",
		severity: Mild,
		known:    backedUp,
		causes:   []string{"clock.off", "disk.full", "store.stopped"},
		impact:   "If the disk fails now, the work since the last backup is lost.",
		step:     "Make a backup now.",
		command:  "backup FILE",
		page:     "/cadangan",
		find: func(f Facts, _ *History) []observation {
			b := f.Backup
			x := observation{title: "The last backup is old", evidence: fmt.Sprintf("it was made %s ago", span(b.Age))}
			age := b.Age
			if age < 0 {
				x, age = observation{title: "There is no backup", evidence: "none was ever made on this node"}, b.Lived
			}
			if !b.Keyed {
				x.step, x.command = keyStep.text, "setup"
			}
			switch {
			case age <= backupAgeMost:
				return nil
			case age > 7*24*time.Hour:
				x.severity = Grave
			}
			return []observation{x}
		},
	},
	{
		code:     "backup.unproven",
		severity: Mild,
		known:    backedUp,
		causes:   []string{"clock.off", "backup.old"},
		impact:   "Nobody knows whether the backup can be restored.",
		step:     "Make a backup on the backup page now. The node tests it by itself.",
		page:     "/cadangan",
		find: func(f Facts, _ *History) []observation {
			b := f.Backup
			return observationIf(b.Age >= 0 &&
				(b.Proven > provenAgeMost || b.Proven < 0 && b.Lived > provenAgeMost), "No backup was restored for a test lately", provenWords(b))
		},
	},
}

func provenWords(b *Backup) string {
	if b.Proven < 0 {
		return "none was ever tested on this node"
	}
	return fmt.Sprintf("the last test was %s ago", span(b.Proven))
}
