package node

import (
	"serasi/node/api"
	"serasi/node/internal/batch"
	"serasi/node/web/batches"
)

// openBatches builds the actions on many cases.
func (n *Node) openBatches() error {
	n.batches = batch.New(batch.Config{
		Base:              n.folder.Base(),
		Cases:             n.cases,
		Proposals:         n.proposals,
		Courses:           n.workshop,
		Matches:           n.lists.Matches,
		ReferralObstacles: n.handoffs.CaseObstacles,
		Actor:             n.accounts.Actor,
		CrashPoint:        n.folder.Config.Point,
	})
	n.doors.add(api.BatchCalls(n.batches), batches.Pages(n.batches, n.cases.Care(), n.partners, n.proposals, n.workshop, n.reports))
	return nil
}
