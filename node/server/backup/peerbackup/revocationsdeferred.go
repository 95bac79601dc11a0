package peerbackup

import (
	"cmp"
	"context"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
)

// applyOrDefer carries e out, unless it was lifted. If the node has lost the arrival of its case, e waits for the file.
func (l *revocationList) applyOrDefer(ctx context.Context, e revocation.Effect) error {
	var arrival revocation.Arrival
	var isLost bool
	err := l.folder.DB.View(func(tx domain.Tx) (err error) {
		arrival, isLost, err = revocation.LostArrivalOf(tx, e)
		return err
	})
	switch {
	case err != nil:
		return err
	case isLost:
		return l.folder.DB.Update(ctx, func(tx domain.Tx) error {
			return setDeferred(tx, revocation.Deferred{Effect: e, Arrival: arrival})
		})
	case e.Says == "":
		return nil
	}
	return l.apply(ctx, e)
}

// setDeferred stores d, or removes it if it says nothing. If its case is here, the access check follows at once.
func setDeferred(tx domain.Tx, d revocation.Deferred) error {
	if err := revocation.Defer(tx, d); err != nil {
		return err
	}
	c, isHere, err := d.ReturnedCase(tx)
	switch {
	case !isHere:
		return err
	case d.Says == "":
		return revocation.Clear(tx, d.In(c.ID))
	}
	return access.MarkDeferred(tx, c)
}

// repeatDeferred carries out the revocations whose case has been fetched again. One that fails holds up no other.
func (l *revocationList) repeatDeferred(ctx context.Context) error {
	all, err := stored.In(l.folder.DB.View, revocation.AllDeferred)
	for _, d := range all {
		failed := l.repeatIfReturned(ctx, d)
		err = cmp.Or(err, failed)
	}
	return err
}

func (l *revocationList) repeatIfReturned(ctx context.Context, d revocation.Deferred) error {
	var c domain.Case
	var isHere bool
	err := l.folder.DB.View(func(tx domain.Tx) (err error) {
		c, isHere, err = d.ReturnedCase(tx)
		return err
	})
	if !isHere {
		return err
	}
	if err := l.apply(ctx, d.In(c.ID)); err != nil {
		return err
	}
	d.Says = ""
	return l.folder.DB.Update(ctx, func(tx domain.Tx) error { return setDeferred(tx, d) })
}

// noteAnswer tells a suspension that all revocations of a peer are stored. newest is the last link of that peer's copy.
func (l *revocationList) noteAnswer(ctx context.Context, newest link, hasUnreadable bool) error {
	if newest.signed == nil {
		return nil
	}
	return notePeerAnswered(ctx, l.folder, access.PeerAnswer{CopyMade: newest.made(), HasUnreadable: hasUnreadable})
}

// notePeerAnswered reads first, because nearly every answer reaches a node that is not suspended.
func notePeerAnswered(ctx context.Context, f *datadir.Folder, answer access.PeerAnswer) error {
	endsWait, err := stored.In(f.DB.View, answer.EndsWait)
	if !endsWait {
		return err
	}
	return f.DB.Update(ctx, func(tx domain.Tx) error { return access.NotePeerAnswered(tx, answer) })
}

// sumOf is the tally.Sum of a file that has exactly these lines.
func sumOf(lines map[name]revocation.Record) (sum name) {
	for n := range lines {
		sum = sum.xor(n)
	}
	return sum
}
