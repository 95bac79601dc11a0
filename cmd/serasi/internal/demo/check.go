package demo

import (
	"context"
	"errors"
	"fmt"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
)

// custodian is the balai that the ledger says is responsible for a case.
type custodian struct {
	owner string
	epoch uint64
}

// ledgerReplay is what one node's ledger tells.
type ledgerReplay struct {
	head  uint64
	hash  string
	owner map[string]custodian // by the handle of the case
}

// check looks at all five nodes: each case that travelled must end where its
// story says, under the same epoch everywhere, and the ledgers must be one.
func (d *Cluster) check(ctx context.Context) error {
	told, err := d.replayLedgers(ctx)
	if err != nil {
		return err
	}
	first := told[d.State.Nodes[0].Code]
	var faults []error
	for code, c := range told {
		if c.hash != first.hash {
			faults = append(faults, fmt.Errorf("%s: hash %.12s at event %d, %.12s elsewhere", code, c.hash, c.head, first.hash))
		}
	}
	checked := 0
	for _, r := range d.State.Rounds {
		for key, owner := range r.Owners {
			checked++
			for code, c := range told {
				if at := c.owner[r.Handles[key]]; at.owner != owner || at != first.owner[r.Handles[key]] || at.epoch == 0 {
					faults = append(faults, fmt.Errorf("%s: %s is with %q (epoch %d), not with %s", code, key, at.owner, at.epoch, owner))
				}
			}
			faults = append(faults, d.checkAtHome(ctx, r, key, owner, first))
		}
	}
	faults = append(faults, d.checkOutboxes(ctx))
	if err := errors.Join(faults...); err != nil {
		return &exit.Error{
			Code:    exit.Failed,
			Message: d.T("pemeriksaan gagal", "the check failed"),
			Details: []string{err.Error()},
			Cause:   err,
		}
	}
	verdict := d.T(
		"Diperiksa di kelima server: %d kasus di tempat yang benar, epoch sama, hash catatan antarbalai sama (peristiwa %d, %.12s).",
		"Checked on all five nodes: %d cases where they belong, one epoch, one ledger (event %d, %.12s).")
	d.narrate("")
	d.narrate("%s", d.Paint(terminal.Green, fmt.Sprintf(verdict, checked, first.head, first.hash)))
	return nil
}

// checkAtHome asks a majority, through the balai where the case began.
func (d *Cluster) checkAtHome(ctx context.Context, r *round, key, owner string, told ledgerReplay) error {
	for _, n := range d.State.Nodes {
		x, err := d.As(n.Code, Head).Custody(ctx, r.Cases[key], client.CustodyQuery{Consistency: "strong"})
		if err != nil {
			continue // the case did not begin here
		}
		if x.Owner != owner || x.Epoch != told.owner[r.Handles[key]].epoch {
			return fmt.Errorf("%s: a majority says that %s is with %s (epoch %d)", n.Code, key, x.Owner, x.Epoch)
		}
		return nil
	}
	return fmt.Errorf("no balai knows the case of %s", key)
}

// replayLedgers reads the ledger of every node up to an event that all have.
func (d *Cluster) replayLedgers(ctx context.Context) (map[string]ledgerReplay, error) {
	var upto uint64
	for _, n := range d.State.Nodes {
		h, err := d.As(n.Code, Admin).LedgerHead(ctx)
		if err != nil {
			return nil, err
		}
		upto = max(upto, h.Index)
	}
	told := map[string]ledgerReplay{}
	for _, n := range d.State.Nodes {
		err := d.until(ctx, n.Code+": "+d.T("sinkronisasi", "the ledger catches up"), func() (bool, error) {
			h, err := d.As(n.Code, Admin).LedgerHead(ctx)
			return err == nil && h.Index >= upto, err
		})
		if err != nil {
			return nil, err
		}
		if told[n.Code], err = d.replayLedger(ctx, n, upto); err != nil {
			return nil, fmt.Errorf("%s: %w", n.Code, err)
		}
	}
	return told, nil
}

// replayLedger replays the events of one node: custody begins with the source of
// the first offer, and moves at each receive.
func (d *Cluster) replayLedger(ctx context.Context, n *Node, upto uint64) (ledgerReplay, error) {
	told := ledgerReplay{owner: map[string]custodian{}}
	c := d.As(n.Code, Admin)
	for from := uint64(1); from != 0 && from <= upto; {
		page, err := c.LedgerEvents(ctx, client.LedgerEventsQuery{From: &from, Limit: new(100)})
		if err != nil {
			return told, err
		}
		for _, e := range page.Items {
			if e.Index > upto {
				return told, nil
			}
			if e.Index != told.head+1 {
				return told, fmt.Errorf("event %d follows event %d", e.Index, told.head)
			}
			told.head, told.hash = e.Index, e.Hash
			told.learn(e)
		}
		from = page.Next
	}
	return told, nil
}

func (t ledgerReplay) learn(e client.Event) {
	at, known := t.owner[e.Handle]
	switch {
	case e.Handle == "":
	case e.Act == "offer" && !known:
		t.owner[e.Handle] = custodian{e.From, e.Epoch}
	case e.Act == "receive":
		t.owner[e.Handle] = custodian{e.To, max(e.Epoch, at.epoch+1)}
	}
}

// checkOutboxes makes sure that nothing waits in any outbox, and that nothing was
// refused.
func (d *Cluster) checkOutboxes(ctx context.Context) error {
	var faults []error
	for _, n := range d.State.Nodes {
		c := d.As(n.Code, Head)
		for _, state := range []string{"pending", "rejected", "undecided"} {
			err := d.until(ctx, n.Code+": "+d.T("kotak keluar", "outbox")+" "+state, func() (bool, error) {
				p, err := c.Outbox(ctx, client.OutboxQuery{State: state})
				if err == nil && state != "pending" && len(p.Items) > 0 {
					err = fmt.Errorf("%s: %s %s: %s", n.Code, p.Items[0].Act, state, p.Items[0].Reason)
				}
				return err == nil && len(p.Items) == 0, err
			})
			faults = append(faults, err)
		}
	}
	return errors.Join(faults...)
}
