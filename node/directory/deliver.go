package directory

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/standing"
	"serasi/node/casework/table"
	"serasi/node/loop"
)

const (
	// maxTold is how many bytes a question or an answer may have.
	maxTold = 4 << 10
	// tellTime is how long one node may take to hear one of them.
	tellTime = 10 * time.Second
	// keepHeard is how long a question stays here. Whoever asked has found a
	// place by then, or asks again.
	keepHeard = 90 * 24 * time.Hour
	// maxHeard is how many questions of one balai may wait here at once.
	maxHeard = 200
)

// A message is what travels: a question, the answer to one, or the end of the search.
type message struct {
	ID       string       `json:"id"`
	Question *Question    `json:"question,omitempty"`
	Answer   *PlaceAnswer `json:"answer,omitempty"`
	End      *ending      `json:"end,omitempty"`
}

// An outgoing is a message on its way.
type outgoing struct {
	to      casework.BalaiCode
	release standing.Release
	message
	unknown bool // the other node does not know this kind of message
}

// ring wakes deliverLoop.
func (d *Directory) ring() { loop.Ring(d.bell) }

// deliverLoop brings questions and answers to the others until ctx ends. A balai that cannot
// be reached is tried again at the next turn.
func (d *Directory) deliverLoop(ctx context.Context) {
	for range loop.Every(ctx, d.cfg.Poll, d.bell) {
		if err := d.Deliver(ctx); err != nil && ctx.Err() == nil {
			d.cfg.Log.Warn("questions to other balai could not be looked through", "err", err)
		}
	}
}

// Deliver tries once to bring everybody what waits for them.
func (d *Directory) Deliver(ctx context.Context) error {
	if err := d.endSearches(ctx); err != nil {
		d.cfg.Log.Warn("the end of a search for a place could not be noted", "err", err)
	}
	letters, err := d.undelivered(ctx)
	if err != nil {
		return err
	}
	away := map[casework.BalaiCode]bool{}
	for _, l := range letters {
		if away[l.to] || !l.release.Reaches(l.to) {
			continue
		}
		text, err := json.Marshal(l.message)
		if err != nil {
			return fmt.Errorf("encode a question: %w", err)
		}
		try, stop := context.WithTimeout(ctx, tellTime)
		err = d.cfg.Tell(try, l.to, text)
		stop()
		if l.unknown = l.End != nil && errors.Is(err, casework.Invalid); err != nil && !l.unknown {
			away[l.to] = true
			d.cfg.Log.Debug("a balai does not hear a question now", "balai", l.to, "err", err)
			continue
		}
		if err := d.markDelivered(ctx, l); err != nil {
			return err
		}
	}
	return nil
}

// undelivered returns what still has to reach others, and forgets what is old.
func (d *Directory) undelivered(ctx context.Context) (out []outgoing, err error) {
	var old []string
	err = d.cfg.Store.View(func(tx casework.Tx) error {
		err := tx.Each(table.InquiryIndex, casework.NodeOwner, "", func(id string, decode func(any) error) (bool, error) {
			var q openInquiry
			err := decode(&q)
			out = append(out, d.endings(id, q)...)
			for _, to := range q.Waits {
				switch release, refused := standing.MayLeave(tx, q.Case, standing.Balai(to, ""), d.now()); {
				case refused == nil:
					out = append(out, outgoing{to: to, release: release, message: message{ID: id, Question: &q.Question}})
				case standing.ObstacleIn(refused) == 0 && !errors.Is(refused, casework.NotFound):
					return false, refused
				}
			}
			return true, err
		})
		if err != nil {
			return fmt.Errorf("read the questions to other balai: %w", err)
		}
		theirs, err := heardInquiries(tx)
		for _, q := range theirs {
			switch {
			case q.At.Add(keepHeard).Before(d.now()):
				old = append(old, q.ID)
			case q.Answer != nil && q.Told.IsZero():
				out = append(out, outgoing{to: q.From, release: standing.NothingOfAPerson(), message: message{ID: q.ID, Answer: q.Answer}})
			}
		}
		return err
	})
	if err != nil || len(old) == 0 {
		return out, err
	}
	return out, d.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		for _, id := range old {
			if err := tx.Delete(table.HeardInquiries, casework.NodeOwner, id); err != nil {
				return fmt.Errorf("forget an old question: %w", err)
			}
		}
		return nil
	})
}

// markDelivered notes that a message has arrived.
func (d *Directory) markDelivered(ctx context.Context, l outgoing) error {
	return d.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		if l.End != nil {
			return d.markEnded(tx, l)
		}
		if l.Answer != nil {
			var q HeardInquiry
			found, err := tx.Get(table.HeardInquiries, casework.NodeOwner, l.ID, &q)
			if err != nil || !found || q.Answer == nil || !q.Answer.At.Equal(l.Answer.At) { // another answer was given meanwhile
				return err
			}
			q.Told = d.now()
			return tx.Put(table.HeardInquiries, casework.NodeOwner, l.ID, q)
		}
		return d.updateAsked(tx, l.ID, l.to, func(a *Asked, row *openInquiry) {
			a.Arrived = d.now()
			row.Waits = slices.DeleteFunc(row.Waits, func(b casework.BalaiCode) bool { return b == l.to })
		})
	})
}

// updateAsked changes what is known of one balai that was asked. A question whose case
// is gone is forgotten.
func (d *Directory) updateAsked(tx casework.Tx, id string, balai casework.BalaiCode, f func(*Asked, *openInquiry)) error {
	var row openInquiry
	found, err := tx.Get(table.InquiryIndex, casework.NodeOwner, id, &row)
	if err != nil || !found {
		return err
	}
	var q Inquiry
	if found, err = tx.Get(table.Inquiries, string(row.Case), id, &q); err != nil {
		return fmt.Errorf("read a question: %w", err)
	}
	if !found {
		return tx.Delete(table.InquiryIndex, casework.NodeOwner, id)
	}
	i := slices.IndexFunc(q.Asked, func(a Asked) bool { return a.Balai == balai })
	if i < 0 { // it was not asked
		return nil
	}
	f(&q.Asked[i], &row)
	if err := tx.Put(table.Inquiries, string(row.Case), id, q); err != nil {
		return err
	}
	return tx.Put(table.InquiryIndex, casework.NodeOwner, id, row)
}

// Hear keeps what another balai asks or answers. from is proven by its
// connection. The same may come again and is kept once.
//
// The error is Invalid, or TooMany if that balai has too many questions here.
func (d *Directory) Hear(ctx context.Context, from casework.BalaiCode, text []byte) error {
	var m message
	whole := len(text) <= maxTold && json.Unmarshal(text, &m) == nil && casework.IsID(m.ID)
	if whole && m.End != nil && (m.End.Handoff == "" || casework.IsID(string(m.End.Handoff))) {
		return d.cfg.Store.Update(ctx, func(tx casework.Tx) error { return d.hearEnding(tx, from, m.ID, *m.End) })
	}
	if !whole || (m.Question == nil) == (m.Answer == nil) {
		return casework.Invalid.Because("this is neither a question nor an answer")
	}
	if m.Answer != nil {
		if err := casework.Faulty(m.Answer.Check()...); err != nil {
			return err
		}
		return d.cfg.Store.Update(ctx, func(tx casework.Tx) error {
			return d.updateAsked(tx, m.ID, from, func(a *Asked, row *openInquiry) {
				if row.Over.IsZero() && (a.Answer == nil || !a.Answer.At.Equal(m.Answer.At)) { // it may come twice
					row.Unread = append(row.Unread, from)
				}
				a.Answer = m.Answer
			})
		})
	}
	if err := casework.Faulty(m.Question.Check()...); err != nil {
		return err
	}
	return d.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		theirs, err := heardInquiries(tx)
		if err != nil {
			return err
		}
		open := 0
		for _, q := range theirs {
			if q.ID == m.ID { // it came before
				return nil
			}
			if q.From == from && q.Waits() {
				open++
			}
		}
		if open >= maxHeard {
			return casework.TooMany.Because("too many questions of this balai wait here")
		}
		return tx.Put(table.HeardInquiries, casework.NodeOwner, m.ID, HeardInquiry{
			ID:       m.ID,
			From:     from,
			Question: *m.Question,
			At:       d.now(),
		})
	})
}
