package batch

import (
	"cmp"
	"slices"

	"serasi/node/casework"
)

// shareOut gives the workers shares that differ by one case at most. A worker who is among
// them keeps their own cases up to their share, so that few people get a new worker.
func shareOut(tx casework.Tx, list []*candidate, workers []casework.UserID) error {
	share, spare := len(list)/len(workers), len(list)%len(workers)
	count := map[casework.UserID]int{}
	for _, c := range list {
		lead := c.Before.Lead
		hasRoom := count[lead] < share || count[lead] == share && spare > 0
		if !hasRoom || !slices.Contains(workers, lead) {
			continue
		}
		if count[lead] == share {
			spare--
		}
		count[lead]++
		c.refuse(casework.Conflict.Because("the case stays with its present worker"))
	}
	for _, c := range readyOf(list) {
		lead := slices.MinFunc(workers, func(a, b casework.UserID) int { return count[a] - count[b] })
		account, _, err := casework.MayWork(tx, "workers", lead, true)
		if err != nil {
			return err
		}
		count[lead]++
		c.After = assignment{Lead: lead, Unit: cmp.Or(account.Unit, c.Before.Unit)}
	}
	return nil
}
