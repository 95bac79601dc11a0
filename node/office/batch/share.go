package batch

import (
	"cmp"
	"slices"

	"serasi/node/domain"
)

// shareOut gives the workers shares that differ by one case at most. A worker who is among
// them keeps their own cases up to their share, so that few people get a new worker. Each case joins
// its worker's unit, also one that stays with them.
func shareOut(tx domain.Tx, list []*candidate, workers []domain.UserID) error {
	if len(list) == 0 { // the dry run may have refused the worker
		return nil
	}
	share, spare := len(list)/len(workers), len(list)%len(workers)
	units := map[domain.UserID]string{}
	for _, id := range workers {
		account, _, err := domain.MayWork(tx, "workers", id, true)
		if err != nil {
			return err
		}
		units[id] = account.Unit
	}
	count := map[domain.UserID]int{}
	var moving []*candidate
	for _, c := range list {
		lead := c.Before.Lead
		hasRoom := count[lead] < share || count[lead] == share && spare > 0
		if !hasRoom || !slices.Contains(workers, lead) {
			moving = append(moving, c)
			continue
		}
		if count[lead] == share {
			spare--
		}
		count[lead]++
		c.After = assignment{Lead: lead, Unit: cmp.Or(units[lead], c.Before.Unit)}
		if c.After == c.Before {
			c.refuse(domain.Conflict.Because("the case stays with its present worker"))
		}
	}
	for _, c := range moving {
		lead := slices.MinFunc(workers, func(a, b domain.UserID) int { return count[a] - count[b] })
		count[lead]++
		c.After = assignment{Lead: lead, Unit: cmp.Or(units[lead], c.Before.Unit)}
	}
	return nil
}
