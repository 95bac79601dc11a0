package health

import (
	"fmt"
	"strings"
)

// jobChecks are about the node's periodic work.
var jobChecks = []check{
	{
		code:     "backup.expired",
		severity: Mild,
		known:    backedUp,
		causes:   []string{"clock.off", "store.damaged"},
		impact:   "People who were erased since are still in that backup.",
		step:     "Fix the cause, then make a backup.",
		page:     "/cadangan",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Backup.Expired > 0, "A backup is kept past its time because no new one succeeds",
				fmt.Sprintf("it was made %s ago", span(f.Backup.Expired)))
		},
	},
	{
		code:     "job.failing",
		severity: Mild,
		known:    func(f Facts) bool { return f.Work != nil },
		causes: []string{
			"disk.full", "disk.stalled", "store.stopped", "store.damaged", "backup.failed", "backup.copy-failed", "keeper.none", "keeper.fails",
		},
		impact: "Old data may be kept too long, or damage may go unnoticed.",
		step:   "Search the node's log for the job's name, and fix the cause. The node tries again by itself.",
		find: func(f Facts, _ *History) []observation {
			return observationIf(len(f.FailingJobs) > 0, "A periodic job keeps failing",
				fmt.Sprintf("these jobs did not finish several times in a row: %s", strings.Join(f.FailingJobs, ", ")))
		},
	},
}
