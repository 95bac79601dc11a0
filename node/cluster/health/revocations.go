package health

import "fmt"

var failedRevocationCheck = check{
	code:     "revocation.failed",
	severity: Grave,
	known:    func(f Facts) bool { return f.Store != nil },
	impact:   "The node already refuses what was revoked, but the data is still stored as it was.",
	step:     "Read the cause in the log of the node. Fix any fault of the disk or the ledger, and restart the node.",
	find: func(f Facts, _ *History) []observation {
		count := f.Store.FailedRevocations
		evidence := fmt.Sprintf("revocations that wait: %d", count)
		return observationIf(count > 0, "An erasure, a withdrawal or another revocation could not be carried out", evidence)
	},
}
