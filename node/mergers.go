package node

import (
	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/internal/merger"
	"serasi/node/web/mergers"
	"serasi/replication/ledger"
)

func (n *Node) openMergers() error {
	n.mergers = merger.New(merger.Config{
		Base:       n.folder.Base(),
		Members:    n.membersForMergers,
		Subscribe:  n.member.Ledger().Subscribe,
		Handoffs:   n.handoffs,
		CaseStates: n.cases.States,
		BalaiName:  n.BalaiName,
		IsUpgraded: n.member.ReadsRecords, // both came with release 0.5
		Tell:       n.accounts.Tell,
	})
	n.doors.add(api.MergerCalls(n.mergers), mergers.Pages(n.mergers))
	return nil
}

func (n *Node) membersForMergers() map[casework.BalaiCode]merger.Member {
	all := map[casework.BalaiCode]merger.Member{}
	err := n.member.Ledger().View(func(v ledger.View) error {
		for _, m := range v.Members() {
			all[casework.BalaiCode(m.Code)] = merger.Member{Successor: casework.BalaiCode(m.Successor), IsOut: m.Standing.Out()}
		}
		return nil
	})
	if err != nil {
		return nil // the ledger's own health check reports it
	}
	return all
}
