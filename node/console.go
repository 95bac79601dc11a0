package node

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"serasi/node/casework"
	"serasi/node/membership"
)

// console is the node and the network as its pages show them. Everybody may see
// how the node is; what changes something is for who runs it.
type console struct{ n *Node }

func (c console) Checkup(ctx context.Context, by casework.Actor) (casework.Checkup, error) {
	if err := door(c).Allow(ctx, by, casework.ManageNode); err != nil {
		return casework.Checkup{}, err
	}
	_, found := c.n.examine()
	return found, nil
}

func (c console) Members(ctx context.Context, by casework.Actor) ([]membership.Member, error) {
	if err := door(c).Allow(ctx, by, casework.ManageNode); err != nil {
		return nil, err
	}
	return roll(c).List(ctx)
}

func (c console) Invite(ctx context.Context, by casework.Actor, code casework.BalaiCode) (membership.Invitation, error) {
	if err := door(c).Allow(ctx, by, casework.ManageNode); err != nil {
		return membership.Invitation{}, err
	}
	const validHours = 24
	return roll(c).Invite(ctx, by, code, validHours)
}

func (c console) Motion(ctx context.Context, by casework.Actor, m membership.Matter) (membership.Motion, error) {
	if err := cmp.Or(door(c).Allow(ctx, by, casework.ManageNode), checkSanction(m)); err != nil {
		return membership.Motion{}, err
	}
	return roll(c).Motion(ctx, m)
}

func (c console) Sign(
	ctx context.Context, by casework.Actor, m membership.Matter, typed, signature string,
) (membership.Decision, error) {
	if err := door(c).Allow(ctx, by, casework.LeaveGroup); err != nil {
		return membership.Decision{}, err
	}
	var faults []casework.Fault
	if typed != string(m.Code) {
		faults = append(faults, casework.Fault{Field: "code", Words: "is not the code of that balai"})
	}
	var s membership.Signature
	if json.Unmarshal([]byte(signature), &s) != nil {
		faults = append(faults, casework.Fault{Field: "signature", Words: "is not a signature"})
	}
	if err := cmp.Or(casework.Faulty(faults...), checkSanction(m)); err != nil {
		return membership.Decision{}, err
	}
	return roll(c).Sign(ctx, by, m, s)
}

// checkSanction refuses the acts that the pages do not offer.
func checkSanction(m membership.Matter) error {
	if !slices.Contains(membership.Sanctions, m.Act) {
		return casework.NotFound.Because("officers do not decide that")
	}
	return nil
}

func (c console) Backups(ctx context.Context, by casework.Actor) (casework.Backups, error) {
	return c.n.listBackups(ctx, by)
}

func (c console) BackUp(ctx context.Context, by casework.Actor) error { return c.n.addBackup(ctx, by) }

// VerifyTrail recomputes the chain of the audit trail. The look at it is a line
// of its own.
func (c console) VerifyTrail(ctx context.Context, by casework.Actor) (lines uint64, head string, err error) {
	if err := door(c).Allow(ctx, by, casework.ManageNode); err != nil {
		return 0, "", err
	}
	lines, head, err = c.n.trail.Verify(c.n.db, 0)
	if err != nil {
		return lines, head, err
	}
	line := by.Did("verify audit", "")
	return lines, head, c.n.db.Update(ctx, func(tx casework.Tx) error { return c.n.trail.Record(tx, line) })
}

func (c console) Footprint(ctx context.Context, by casework.Actor) (f casework.Footprint, err error) {
	if err := door(c).Allow(ctx, by, casework.ManageNode); err != nil {
		return f, err
	}
	f = casework.Footprint{Since: c.n.started, Written: written(), Served: c.n.meter.Served()}
	var use unix.Rusage
	if unix.Getrusage(unix.RUSAGE_SELF, &use) == nil {
		f.CPU = (time.Duration(use.Utime.Nano()) + time.Duration(use.Stime.Nano())).Seconds()
	}
	if b := c.n.current(); b != nil {
		port := b.port.Stats()
		for _, n := range port.In {
			f.Between += n
		}
		for _, n := range port.Out {
			f.Between += n
		}
	}
	return f, nil
}
