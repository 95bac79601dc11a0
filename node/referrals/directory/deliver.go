package directory

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
)

const (
	kindPlace peerqueue.Kind = "place"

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
	Again    bool         `json:"again,omitempty"` // after a restore, so the answer may be out of date
}

// An outgoing is a message on its way.
type outgoing struct {
	to      domain.BalaiCode
	release disclosure.DisclosurePermit
	message
}

// What a message is, as its Ref tells done.
const (
	refQuestion = "question"
	refAnswer   = "answer"
	refEnding   = "ending"
)

// send queues a message in place of an earlier one of the same search. So a balai that was away until
// the search is over never gets the question.
func (d *Directory) send(tx domain.Tx, o outgoing) error {
	m := peerqueue.Message{To: o.to, Kind: kindPlace, About: o.ID, Body: o.message, Replaces: true, Vital: true}
	switch {
	case o.Question != nil:
		m.Ref, m.Owner = refQuestion, string(o.release.Case().ID)
	case o.Answer != nil:
		m.Ref = refAnswer
	default:
		m.Ref = refEnding
	}
	if err := d.post.Send(tx, o.release, m); !errors.Is(err, domain.Invalid) { // Invalid: it is no member now
		return err
	}
	return nil
}

func answerTo(q HeardInquiry) outgoing {
	return outgoing{to: q.From, release: disclosure.NothingOfAPerson(), message: message{ID: q.ID, Answer: q.Answer}}
}

// owed returns what the asked balai have still to hear of a search, and may hear now.
func (d *Directory) owed(tx domain.Tx, id string, row openInquiry) ([]outgoing, error) {
	all := d.endings(id, row)
	for _, to := range row.Waits {
		permit, err := disclosure.AuthorizeDisclosure(tx, row.Case, disclosure.Balai(to, ""), d.now())
		if disclosure.ObstacleIn(err) != 0 || errors.Is(err, domain.NotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		all = append(all, outgoing{to: to, release: permit, message: message{ID: id, Question: &row.Question}})
	}
	return all, nil
}

func (d *Directory) sendOwed(tx domain.Tx, id string, row openInquiry) error {
	all, err := d.owed(tx, id, row)
	if err != nil {
		return err
	}
	for _, o := range all {
		if err := d.send(tx, o); err != nil {
			return err
		}
	}
	return nil
}

// done notes how a message has ended. One that was stopped or has expired stays owed.
func (d *Directory) done(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	arrived := outcome == peerqueue.Delivered
	switch {
	case outcome == peerqueue.Stopped || outcome == peerqueue.Expired:
		return nil
	case m.Ref == refEnding:
		return d.markEnded(tx, m.About, m.To, arrived)
	case m.Ref == refQuestion:
		return d.updateAsked(tx, m.About, m.To, func(a *Asked, row *openInquiry) {
			if arrived {
				a.Arrived = d.now()
			}
			row.Waits = slices.DeleteFunc(row.Waits, func(b domain.BalaiCode) bool { return b == m.To })
		})
	}
	var q HeardInquiry
	found, err := heardInquiriesTable.Get(tx, domain.NodeOwner, m.About, &q)
	if err != nil || !found {
		return err
	}
	if arrived {
		q.Told = d.now()
	} else if q.Over.IsZero() { // that balai will never take the answer, so no place is held for it
		q.Over = d.now()
	}
	return heardInquiriesTable.Put(tx, domain.NodeOwner, q.ID, q)
}

// updateAsked changes what is known of one balai that was asked. A question whose case
// is gone is forgotten.
func (d *Directory) updateAsked(tx domain.Tx, id string, balai domain.BalaiCode, f func(*Asked, *openInquiry)) error {
	var row openInquiry
	found, err := inquiryIndexTable.Get(tx, domain.NodeOwner, id, &row)
	if err != nil || !found {
		return err
	}
	var q Inquiry
	if found, err = inquiriesTable.Get(tx, row.Case, id, &q); err != nil {
		return fmt.Errorf("read a question: %w", err)
	}
	if !found {
		return tx.Delete(table.InquiryIndex, domain.NodeOwner, id)
	}
	i := slices.IndexFunc(q.Asked, func(a Asked) bool { return a.Balai == balai })
	if i < 0 { // it was not asked
		return nil
	}
	f(&q.Asked[i], &row)
	if err := inquiriesTable.Put(tx, row.Case, id, q); err != nil {
		return err
	}
	return inquiryIndexTable.Put(tx, domain.NodeOwner, id, row)
}

// receive keeps what another balai asks or answers. The same may come again and is kept once.
func (d *Directory) receive(tx domain.Tx, from domain.BalaiCode, m message) error {
	switch {
	case !domain.IsID(m.ID):
	case m.End != nil && (m.End.Handoff == "" || domain.IsID(string(m.End.Handoff))):
		return d.hearEnding(tx, from, m.ID, *m.End)
	case m.Answer != nil && m.Question == nil:
		return d.hearAnswer(tx, from, m)
	case m.Question != nil && m.Answer == nil:
		return d.hearQuestion(tx, from, m)
	}
	return domain.Invalid.Because("this is neither a question nor an answer")
}

func (d *Directory) hearAnswer(tx domain.Tx, from domain.BalaiCode, m message) error {
	if err := domain.JoinFieldErrors(m.Answer.Check()...); err != nil {
		return err
	}
	return d.updateAsked(tx, m.ID, from, func(a *Asked, row *openInquiry) {
		if m.Again && a.Answer != nil && m.Answer.At.Before(a.Answer.At) {
			return
		}
		isNews := a.Answer == nil || !a.Answer.At.Equal(m.Answer.At)
		if isNews && row.Over.IsZero() && !slices.Contains(row.Unread, from) {
			row.Unread = append(row.Unread, from)
		}
		a.Answer = m.Answer
	})
}

func (d *Directory) hearQuestion(tx domain.Tx, from domain.BalaiCode, m message) error {
	if err := domain.JoinFieldErrors(m.Question.Check()...); err != nil {
		return err
	}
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
		return domain.TooMany.Because("too many questions of this balai wait here")
	}
	return heardInquiriesTable.Put(tx, domain.NodeOwner, m.ID, HeardInquiry{ID: m.ID, From: from, Question: *m.Question, At: d.now()})
}
