package directory

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// FollowSearches ends the searches whose case needs no place any more, forgets old questions, and hands
// the courier what it does not have: a question that a restriction held back, or what an earlier release left unsent.
func (d *Directory) FollowSearches(ctx context.Context) error {
	ended := d.endSearches(ctx)
	var old []string
	var unsent []outgoing
	look := func(tx domain.Tx) (err error) {
		old, err = heardInquiriesTable.IDsWhere(tx, func(q HeardInquiry) bool { return q.At.Add(keepHeard).Before(d.now()) })
		if err == nil {
			unsent, err = d.unqueued(tx)
		}
		return err
	}
	if err := d.cfg.Store.View(look); err != nil || len(old)+len(unsent) == 0 {
		return errors.Join(ended, err)
	}
	// This is done even if some search could not be ended.
	updateErr := d.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		err := look(tx) // somebody may have answered meanwhile
		if err != nil {
			return err
		}
		for _, id := range old {
			if err := tx.Delete(table.HeardInquiries, domain.NodeOwner, id); err != nil {
				return err
			}
		}
		for _, o := range unsent {
			if err := d.send(tx, o); err != nil {
				return err
			}
		}
		return nil
	})
	return errors.Join(ended, updateErr)
}

func (d *Directory) unqueued(tx domain.Tx) ([]outgoing, error) {
	theirs, err := heardInquiries(tx)
	if err != nil {
		return nil, err
	}
	var all []outgoing
	for _, q := range theirs {
		if q.Answer != nil && q.Told.IsZero() && q.Over.IsZero() {
			all = append(all, answerTo(q))
		}
	}
	err = inquiryIndexTable.Each(tx, domain.NodeOwner, "", func(id string, row openInquiry) error {
		owed, err := d.owed(tx, id, row)
		all = append(all, owed...)
		return err
	})
	all = slices.DeleteFunc(all, func(o outgoing) bool {
		queued, failed := d.post.Queued(tx, o.to, kindPlace, o.ID)
		err = errors.Join(err, failed)
		return queued || !slices.Contains(d.cfg.Members(), o.to)
	})
	return all, err
}

// openSearches are the searches for a place that this balai and another must both know of. One that is
// over stays open for as long as a place could still be held for it.
type openSearches struct{ *Directory }

func (d openSearches) Open(tx domain.Tx) (open []peerqueue.OpenItem, err error) {
	theirs, err := heardInquiries(tx)
	if err != nil {
		return nil, err
	}
	for _, q := range theirs {
		if q.Over.IsZero() {
			open = append(open, peerqueue.OpenItem{With: q.From, ID: q.ID})
		}
	}
	err = inquiryIndexTable.Each(tx, domain.NodeOwner, "", func(id string, row openInquiry) error {
		if !row.Over.IsZero() && row.Over.Add(longestHold*time.Hour).Before(d.now()) {
			return nil
		}
		var q Inquiry
		_, err := inquiriesTable.Get(tx, row.Case, id, &q)
		for _, a := range q.Asked {
			open = append(open, peerqueue.OpenItem{With: a.Balai, ID: id})
		}
		return err
	})
	return open, err
}

func (d openSearches) Repeat(tx domain.Tx, t peerqueue.OpenItem) error {
	var theirs HeardInquiry
	if _, err := heardInquiriesTable.Get(tx, domain.NodeOwner, t.ID, &theirs); err != nil {
		return err
	}
	if theirs.From == t.With && theirs.Answer != nil {
		again := answerTo(theirs)
		again.Again = true
		return d.send(tx, again)
	}
	var ours openInquiry
	err := d.updateAsked(tx, t.ID, t.With, func(a *Asked, row *openInquiry) {
		untold := &row.Tells
		if row.Over.IsZero() {
			untold = &row.Waits
			a.Arrived = time.Time{}
		}
		if !slices.Contains(*untold, t.With) {
			*untold = append(*untold, t.With)
		}
		ours = *row
	})
	if err != nil {
		return err
	}
	return d.sendOwed(tx, t.ID, ours)
}

// End frees the place that is held for a balai that is no member any more.
func (d openSearches) End(tx domain.Tx, t peerqueue.OpenItem) error {
	return d.hearEnding(tx, t.With, t.ID, ending{})
}
