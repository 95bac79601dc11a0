package health

import (
	"fmt"
	"slices"
	"time"

	"serasi/replication/participation"
)

// Texts for what caseworkers notice, shared by several checks.
const (
	nothingWritten = "Nobody can save anything on this node until this is fixed; reading works."
	nothingAtAll   = "Nobody can open a file or save anything on this node until this is fixed."
	onlyLocal      = "Work on cases here goes on; handoffs wait in the outbox and leave by themselves."
	nothingYet     = "Nobody notices anything yet."
	slowPages      = "Saving takes long."
)

// checks are all checks, in the order in which causes are looked for.
var checks = slices.Concat(strandedChecks, diskChecks, damageChecks, machineChecks, groupChecks, ledgerChecks, reachChecks,
	timeChecks, workChecks, trustChecks, releaseChecks, copyChecks, keepingChecks, callerChecks, jobChecks)

// strandedChecks are for a node that does not run.
var strandedChecks = []check{
	{
		code:     "node.folder",
		severity: Grave,
		known:    stranded,
		impact:   "The node cannot start, so nobody can work here.",
		step:     "Fix what is named, or name another folder with --dir.",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Stranded.Folder != "", "The data folder cannot be used", f.Stranded.Folder)
		},
	},
	{
		code:     "node.settings",
		severity: Grave,
		known:    stranded,
		causes:   []string{"node.folder", "node.key"},
		impact:   "The node cannot start, so nobody can work here.",
		step:     "Fix the settings that are named.",
		command:  "run",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Stranded.Settings != "", "The settings are wrong", f.Stranded.Settings)
		},
	},
	{
		code:     "node.key",
		severity: Grave,
		known:    stranded,
		causes:   []string{"node.folder"},
		impact:   "The node cannot start, so nobody can work here.",
		step:     "Unlock the node with the recovery sheet from the safe, or bring back the file or the credential of the root key.",
		command:  "restore",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Stranded.Key != "", "The root key cannot be read", f.Stranded.Key)
		},
	},
	{
		code:     "node.locked",
		severity: Grave,
		known:    stranded,
		causes:   []string{"disk.stalled"},
		impact:   "A node runs on this folder, or hangs, and does not answer here.",
		step:     "Find the other serasi process and end it; then start the node once.",
		command:  "run",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Stranded.Locked, "Another process holds the database", "the lock of node.db is taken")
		},
	},
	{
		code:     "node.port",
		severity: Grave,
		known:    stranded,
		causes:   []string{"node.locked"},
		impact:   "The node cannot start, so nobody can work here.",
		step:     "End the other program, or give the node another address.",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Stranded.Ports != "", "Another program holds an address of the node", f.Stranded.Ports)
		},
	},
}

func stranded(f Facts) bool { return f.Stranded != nil }
func disk(f Facts) bool     { return f.Disk != nil && f.Disk.Total > 0 }
func stored(f Facts) bool   { return f.Store != nil }

// Free space is low below 20 per cent and critical below 10, but only below these sizes
// too: a tenth of a large disk should wake nobody.
const (
	roomWarning  = 10e9
	roomCritical = 2e9

	inodesWarning = 10_000 // and less than a tenth of all
)

const inodesStep = "Delete files that are not needed from the disk of the data folder; df -i counts them. The node resumes by itself."

func inodeWords(f Facts) string {
	return fmt.Sprintf("%d of %d inodes are free", f.Disk.FreeInodes, f.Disk.Inodes)
}

var diskChecks = []check{
	{
		code: "disk.full", severity: Grave, known: disk, impact: nothingWritten,
		step: "Free some space on the disk of the data folder, or lower the setting min-free. The node resumes by itself.",
		find: func(f Facts, _ *History) []observation {
			if f.Disk.LacksInodes() && !f.Disk.Full {
				return []observation{{
					title:    "The disk is full: no file can be created",
					evidence: inodeWords(f),
					impact:   "Backups, uploads and incoming case files fail until this is fixed.",
					step:     inodesStep,
				}}
			}
			return observationIf(f.Disk.Full, "The disk is full: nothing is written",
				fmt.Sprintf("%s; %s must stay free (min-free)", roomWords(f), size(f.Disk.Reserve)))
		},
	},
	{
		code:     "disk.low",
		severity: Mild,
		known:    disk,
		after:    time.Minute,
		impact:   nothingYet,
		causes:   []string{"disk.full"},
		step:     "Free some space on the disk of the data folder.",
		find: func(f Facts, _ *History) []observation {
			d := f.Disk
			found := observationIf(d.Free*5 < d.Total && d.Free < roomWarning, "The disk is getting full", roomWords(f))
			hasFewInodes := d.FreeInodes*10 < d.Inodes && d.FreeInodes < inodesWarning
			if found == nil && hasFewInodes {
				return []observation{{title: "The disk is getting full", evidence: inodeWords(f), step: inodesStep}}
			}
			return graveIf(d.Free*10 < d.Total && d.Free < roomCritical, found)
		},
	},
	{
		code: "disk.filling", severity: Mild, known: disk, impact: nothingYet, causes: []string{"disk.full", "disk.low"},
		step: "Find what grows, or give the node a larger disk.",
		find: func(f Facts, h *History) []observation {
			rate := h.perDay(f)
			return observationIf(rate > 0 && float64(f.Disk.Free) < 7*rate, "The disk will be full within a week",
				fmt.Sprintf("%s free; %s fewer each day", size(f.Disk.Free), size(uint64(rate))))
		},
	},
	{
		code: "disk.stalled", severity: Grave, known: disk, after: time.Second, impact: nothingAtAll,
		step: "Look at the disk and its cable. The node goes on by itself as soon as the disk answers.",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Disk.hangs(), "The disk does not answer", fmt.Sprintf("a write has not come back for %s", span(f.Disk.Hanging)))
		},
	},
	{
		code:     "disk.slow",
		severity: Mild,
		known:    disk,
		after:    time.Minute,
		impact:   slowPages,
		causes:   []string{"disk.full", "disk.stalled"},
		step:     "Check what else writes to this disk, and whether it reports errors.",
		find: func(f Facts, _ *History) []observation {
			worst := max(f.Disk.WriteP99, f.Disk.AppendP99)
			found := observationIf(worst > 500*time.Millisecond, "The disk is slow",
				fmt.Sprintf("one write in a hundred takes longer than %s", span(worst)))
			// The leader times writes of its own, which are not among those above.
			if hasMadeWay := f.Group != nil && f.Group.Reason == participation.SlowDisk; hasMadeWay && len(found) == 0 {
				return observationIf(true, "The disk is slow", "its writes have stayed slow, so this node leaves the lead to another voter")
			}
			return graveIf(worst > 5*time.Second, found)
		},
	},
	{
		code:     "store.stopped",
		severity: Grave,
		known:    stored,
		impact:   nothingAtAll,
		causes:   []string{"disk.full", "disk.stalled"},
		step:     "Restart the node; if it stops again, look at the disk.",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Store.Stopped, "The database stopped after a failed write", "a write to node.db failed")
		},
	},
}

func roomWords(f Facts) string {
	return fmt.Sprintf("%s free of %s", size(f.Disk.Free), size(f.Disk.Total))
}

var machineChecks = []check{
	{
		code:     "clock.off",
		severity: Mild,
		after:    time.Minute,
		known:    func(f Facts) bool { return f.Clock != nil && f.Clock.Known },
		impact:   wrongClock,
		step:     "Set the clock of this machine, and synchronise it with NTP.",
		find: func(f Facts, _ *History) []observation {
			ahead := f.Clock.Ahead
			side := "ahead"
			if ahead < 0 {
				side = "behind"
			}
			found := observationIf(ahead.Abs() > 30*time.Second ||
				f.Clock.Refuses, "The clock of this machine is wrong", fmt.Sprintf("%s %s of the other balai", span(ahead), side))
			return graveIf(ahead.Abs() >= signInSkew || f.Clock.Refuses, found)
		},
	},
	{
		code:     "clock.moved",
		severity: Mild,
		known:    func(f Facts) bool { return f.Clock != nil },
		impact:   wrongClock,
		step:     "Take the clock setting out of the settings: it is for rehearsals.",
		find: func(f Facts, _ *History) []observation {
			found := observationIf(f.Clock.Moved != 0, "The clock is moved for a test", fmt.Sprintf("by %s", span(f.Clock.Moved)))
			return graveIf(f.Clock.Moved.Abs() >= signInSkew && !f.Rehearsal, found) // a rehearsal asks for no codes
		},
	},
	{
		code:     "memory.low",
		severity: Mild,
		after:    2 * time.Minute,
		known:    func(f Facts) bool { return f.Machine != nil && f.Machine.Memory > 0 },
		impact:   "Pages take long; the system may end the node.",
		step:     "Check what else runs on this machine.",
		find: func(f Facts, _ *History) []observation {
			m := f.Machine
			found := observationIf(m.Available*10 < m.Memory, "Memory is short",
				fmt.Sprintf("%s of %s available", size(m.Available), size(m.Memory)))
			return graveIf(m.Available*20 < m.Memory, found)
		},
	},
	{
		code:     "process.restarts",
		severity: Mild,
		known:    func(f Facts) bool { return f.Machine != nil },
		causes:   []string{"disk.full", "disk.stalled", "disk.slow", "memory.low"},
		impact:   "People are interrupted; what they typed is kept.",
		step:     "Read why it ended in the log of the last hour.",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Machine.Starts > 3, "The node starts again and again",
				fmt.Sprintf("%d starts in the last hour", f.Machine.Starts))
		},
	},
	{
		code:     "process.swollen",
		severity: Mild,
		after:    2 * time.Minute,
		known:    func(f Facts) bool { return f.Machine != nil },
		impact:   slowPages,
		step:     "Save a support bundle, then restart the node.",
		command:  "support",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Machine.Goroutines > 20_000, "The node does more at once than it ever should",
				fmt.Sprintf("%d goroutines", f.Machine.Goroutines))
		},
	},
	{
		code: "key.loose", severity: Mild, known: func(f Facts) bool { return f.Machine != nil },
		impact: nothingYet, step: "Protect the root key with the TPM chip or a passphrase.", command: "root-key protect",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Machine.LoosePlain, "The root key lies unprotected on the disk", "whoever takes the disk reads all cases")
		},
	},
	sheetFileCheck,
	formerFolderCheck,
	{
		code:     "certificate.ends",
		severity: Mild,
		known:    func(f Facts) bool { return f.Machine != nil && f.Machine.hasCertificate() },
		impact:   "From that day on browsers do not open the pages.",
		step:     "Put a new certificate in the place of the old one; the node reads it by itself.",
		find: func(f Facts, _ *History) []observation {
			return endingCertificate(*f.Machine)
		},
	},
	{
		code:     "network.down",
		severity: Grave,
		after:    15 * time.Second,
		known:    func(f Facts) bool { return f.Machine != nil },
		impact:   onlyLocal,
		step:     "Look at the cable and the switch of this machine.",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Machine.NoNetwork, "This machine has no network", "no interface but the loopback has an address")
		},
	},
}
