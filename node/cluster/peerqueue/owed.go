package peerqueue

import (
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A debt is an awaited thing or a queued message. Leaving the federation waits for all debts, and an erasure
// for those of its cases.
type debt struct {
	to   domain.BalaiCode
	name string        // of the post, or "messages"
	of   domain.CaseID // whose erasure would destroy it
}

// debts leaves out balai that are no members any more.
func (c *Courier) debts(tx domain.Tx) ([]debt, error) {
	all, err := c.awaitedThings(tx)
	if err != nil {
		return nil, err
	}
	queue, err := courierQueueTable.Rows(tx, domain.NodeOwner)
	if err != nil {
		return nil, err
	}
	for _, q := range queue {
		d := debt{to: q.To, name: "messages"}
		if !q.Expendable {
			d.of = domain.CaseID(q.Owner)
		}
		all = append(all, d)
	}
	var open []debt
	for _, d := range all {
		member, err := c.mayAddress(tx, d.to)
		if err != nil {
			return nil, err
		}
		if member {
			open = append(open, d)
		}
	}
	return open, nil
}

func (c *Courier) awaitedThings(tx domain.Tx) (list []debt, _ error) {
	for _, p := range c.posts {
		things, err := p.feature.Open(tx)
		if err != nil {
			return nil, fmt.Errorf("list the open %s: %w", p.name, err)
		}
		for _, t := range things {
			if t.Awaited {
				list = append(list, debt{t.With, p.name, t.Case})
			}
		}
	}
	return list, nil
}

// Unfinished names the features in which somebody waits for another member, and "messages" if the
// queue holds any.
func (c *Courier) Unfinished() (names []string, _ error) {
	debts, err := stored.In(c.cfg.Store.View, c.debts)
	for _, d := range debts {
		names = append(names, d.name)
	}
	return slices.Compact(names), err
}

// creditors returns the balai that are still owed something of a case.
func (c *Courier) creditors(tx domain.Tx, of domain.Case) (list []domain.BalaiCode, _ error) {
	var w waiver
	waived, err := waiversTable.Get(tx, of.ID, of.ID, &w)
	if err != nil || waived && w.Handoff == of.Handoff {
		return nil, err
	}
	debts, err := c.debts(tx)
	for _, d := range debts {
		if d.of == of.ID {
			list = append(list, d.to)
		}
	}
	return list, err
}

// A waiver is a row of Waivers. It ends if the case moves again.
type waiver struct {
	Handoff domain.HandoffID `json:"handoff"` // the case's last
}

var waiversTable = stored.Table[waiver]{Name: table.Waivers}

// Waive notes that no erasure of a case need wait, because the balai that is responsible for it has erased it.
func Waive(tx domain.Tx, id domain.CaseID) error {
	if id == "" {
		return nil
	}
	c, err := domain.CasesTable.Row(tx, id, id)
	if err != nil || c.ID == "" {
		return err
	}
	return waiversTable.Put(tx, id, id, waiver{c.Handoff})
}
