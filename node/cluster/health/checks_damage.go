package health

import (
	"fmt"
	"time"

	"serasi/node/domain"
)

// repairShownFor gives the admin time to hear of a disk that begins to fail.
const repairShownFor = 7 * oneDay

var damageChecks = []check{
	{
		code:     "store.damaged",
		severity: Grave,
		known:    stored,
		impact:   "Some records cannot be opened, and lists and reports may lack them. The last good backup is kept.",
		step:     "Repair the database with the recovery sheet from the safe. Then check the disk.",
		command:  "restore",
		page:     "/cadangan",
		find:     findDamagedStore,
	},
	{
		code:     "documents.damaged",
		severity: Grave,
		known:    stored,
		impact:   "Those documents cannot be opened.",
		step:     "The node fetches them from its backups or its backup peers. Ask a backup peer that is off to switch on.",
		command:  "keeper list",
		find: func(f Facts, _ *History) []observation {
			count := f.Store.DamagedDocuments
			return observationIf(count > 0, "Documents are damaged or missing", fmt.Sprintf("documents that wait for a good copy: %d", count))
		},
	},
	{
		code:     "disk.repaired",
		severity: Mild,
		known:    stored,
		causes:   []string{"store.damaged", "documents.damaged"},
		impact:   nothingYet,
		step:     "Check the disk with smartctl, and replace it if this happens again.",
		find: func(f Facts, _ *History) []observation {
			at := f.Store.Repaired
			isRecent := !at.IsZero() && domain.Elapsed(f.Now, at) < repairShownFor
			evidence := fmt.Sprintf("it was in %s, %s ago", f.Store.RepairedFile, span(domain.Since(f.Now, at)))
			return observationIf(isRecent, "The node has repaired a damaged file", evidence)
		},
	},
	{
		code:     "node.failed",
		severity: Grave,
		known:    stranded,
		causes:   []string{"node.folder", "node.settings", "node.key", "node.locked", "node.port", "disk.full", "store.damaged"},
		impact:   "The node does not run, so nobody can work here.",
		step:     "Fix what is named, and start the node again.",
		command:  "run",
		find: func(f Facts, _ *History) []observation {
			title := fmt.Sprintf("The node failed %s ago", span(domain.Since(f.Now, f.Stranded.FailedAt)))
			return observationIf(f.Stranded.Failure != "", title, f.Stranded.Failure)
		},
	},
}

func findDamagedStore(f Facts, _ *History) []observation {
	if f.Store.Damaged == 0 {
		return nil
	}
	found := observation{title: "The database is damaged", evidence: f.Store.Source.words(f.Now)}
	if f.Store.Source.Until.IsZero() {
		found.step = "Bring the newest backup to this machine, and name it after the command."
	}
	return []observation{found}
}

func (s RepairSource) words(now time.Time) string {
	age := span(domain.Since(now, s.Until))
	switch {
	case s.Until.IsZero():
		return "this disk has no good backup"
	case s.OwnCopy:
		return fmt.Sprintf("the newest good source is the node's own copy of what its backup peers hold, from %s ago", age)
	}
	return fmt.Sprintf("the newest good source is a daily backup from %s ago", age)
}
