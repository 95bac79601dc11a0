package datarights

import (
	"context"
	"errors"
	"slices"

	"serasi/node/cases/privacy"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/feature"
)

// Only the balai that holds a case can correct it. A request that is made at an earlier balai becomes an ordinary
// request there, and only its result comes back.

const (
	kindRequest peerqueue.Kind = "correction request"
	kindResult  peerqueue.Kind = "correction result"
)

// maxOpenRequests bounds the tasks that other balai can cause in one case.
const maxOpenRequests = 20

type requestMessage struct {
	ID    string                    `json:"id"` // at the sender
	File  feature.Thing             `json:"file"`
	Asked privacy.NewSubjectRequest `json:"asked"`
}

type resultMessage struct {
	ID    string               `json:"id"` // at the receiver
	State privacy.ForwardState `json:"state"`
}

// A requestForwarder sends correction requests to the holder of their case, and their results back.
type requestForwarder struct {
	*Service
	post *peerqueue.Post
}

func newRequestForwarder(s *Service) *requestForwarder {
	f := &requestForwarder{Service: s}
	f.post = s.cfg.Courier.Join("correction requests", f)
	peerqueue.Handle(f.post, kindRequest, peerqueue.Handler[requestMessage]{Receive: f.receive, Done: f.deliveryEnded})
	peerqueue.Handle(f.post, kindResult, peerqueue.Handler[resultMessage]{Receive: f.receiveResult})
	return f
}

func putRequest(tx domain.Tx, q privacy.SubjectRequest) error {
	return privacy.RequestsTable.Put(tx, q.Case, q.ID, q)
}

func isNotForwarded(q privacy.SubjectRequest) bool {
	return q.Kind == privacy.AskMend && q.Done.IsZero() && q.Forwarded.State == ""
}

// update forwards the open requests of a case that has left, and reports the answered ones to their origin.
func (f *requestForwarder) update(tx domain.Tx, c domain.Case) error {
	all, err := privacy.RequestsTable.Rows(tx, c.ID)
	if err != nil {
		return err
	}
	for _, q := range all {
		if isNotForwarded(q) && c.State == domain.HandedOver {
			if err := f.forward(tx, c, q); err != nil {
				return err
			}
		}
		if err := f.sendResult(tx, q); err != nil {
			return err
		}
	}
	return nil
}

// forwardEarlier forwards the requests that an earlier release left open.
func (f *requestForwarder) forwardEarlier(ctx context.Context) error {
	open, err := stored.In(f.cfg.Store.View, func(tx domain.Tx) ([]privacy.SubjectRequest, error) {
		return privacy.RequestsTable.Where(tx, isNotForwarded)
	})
	for _, q := range open {
		// A request that fails does not hold up the others.
		requestErr := f.cfg.Store.Update(ctx, func(tx domain.Tx) error {
			c, err := caseHere(tx, q.Case)
			if c.State != domain.HandedOver {
				return err
			}
			return f.update(tx, c)
		})
		err = errors.Join(err, requestErr)
	}
	return err
}

func (f *requestForwarder) forward(tx domain.Tx, c domain.Case, q privacy.SubjectRequest) error {
	holders, err := f.holders(tx, c, feature.Correction)
	if err != nil {
		return err
	}
	holder, found := domain.First(holders, func(h feature.Holding) bool { return h.Custodian })
	q.Forwarded = privacy.Forwarding{To: holder.Holder, State: privacy.ForwardUndelivered}
	if !found || holder.Unaware { // the words could tell it why the case is confidential
		return putRequest(tx, q)
	}
	asked := privacy.NewSubjectRequest{Kind: q.Kind, From: q.From, Words: q.Words, At: q.At}
	permit, err := disclosure.AuthorizeDisclosure(tx, c.ID, disclosure.Balai(holder.Holder, ""), f.now())
	if err == nil {
		err = f.post.Send(tx, permit, peerqueue.Message{
			To: holder.Holder, Kind: kindRequest, About: q.ID, Ref: q.ID, Owner: string(c.ID), Replaces: true, Vital: true,
			Body: requestMessage{ID: q.ID, File: holder.Thing, Asked: asked},
		})
	}
	if err == nil {
		q.Forwarded.State = privacy.ForwardSent
	} else if disclosure.ObstacleIn(err) == 0 && !errors.Is(err, domain.Invalid) {
		return err
	}
	return putRequest(tx, q)
}

func (f *requestForwarder) receive(tx domain.Tx, from domain.BalaiCode, m requestMessage) error {
	if m.Asked.At.After(f.now()) || m.Asked.At.Year() < 2000 { // its clock is wrong
		m.Asked.At = f.now()
	}
	faults := domain.Checker(m.Asked.Check(f.now()))
	faults.Need("id", m.ID, maxShort)
	faults.OneOf("kind", m.Asked.Kind, privacy.AskMend)
	faults.NeedID("ref", m.File.Ref)
	if len(faults) > 0 {
		return domain.JoinFieldErrors(faults...)
	}
	files, _ := f.shareOf(feature.TheFile)
	held, err := files.Held(tx, from, m.File)
	if err != nil {
		return err
	}
	if held == nil || held.Case.ID == "" {
		return errNoNotice
	}
	if err := f.record(tx, held.Case, privacy.RequestOrigin{Balai: from, ID: m.ID}, m.Asked); err != nil {
		return err
	}
	return f.update(tx, held.Case)
}

// record stores a forwarded request once, with the deadline that it has at its origin.
func (f *requestForwarder) record(tx domain.Tx, c domain.Case, origin privacy.RequestOrigin, asked privacy.NewSubjectRequest) error {
	all, err := privacy.RequestsTable.Rows(tx, c.ID)
	if err != nil || slices.ContainsFunc(all, func(q privacy.SubjectRequest) bool { return q.Origin == origin }) {
		return err
	}
	open := slices.DeleteFunc(all, func(q privacy.SubjectRequest) bool { return !q.Done.IsZero() })
	if len(open) >= maxOpenRequests {
		return domain.Conflict.Because("this balai does not take this message")
	}
	at := asked.At.UTC()
	q := privacy.SubjectRequest{
		ID: f.cfg.NewID(), Case: c.ID, Number: c.Number, Origin: origin,
		Kind: asked.Kind, From: asked.From, Words: asked.Words, At: at, Due: at.Add(privacy.SubjectTime),
	}
	line := domain.Actor{Via: "node"}.Did(domain.KeepPrivacy, ofHeard)
	line.Case, line.Person = c.ID, c.Person
	if err := putRequest(tx, q); err != nil {
		return err
	}
	return f.cfg.Record(tx, line)
}

// sendResult does nothing unless q came from another balai and is answered. The answer's words stay here.
func (f *requestForwarder) sendResult(tx domain.Tx, q privacy.SubjectRequest) error {
	if q.Origin.Balai == "" || q.Done.IsZero() {
		return nil
	}
	result := resultMessage{ID: q.Origin.ID, State: privacy.ForwardCorrected}
	if q.Refused {
		result.State = privacy.ForwardRefused
	}
	m := peerqueue.Message{To: q.Origin.Balai, Kind: kindResult, About: q.ID, Body: result, Replaces: true, Vital: true}
	if err := f.post.Send(tx, disclosure.NothingOfAPerson(), m); !errors.Is(err, domain.Invalid) {
		return err
	}
	return nil // it is no member any more
}

func (f *requestForwarder) receiveResult(tx domain.Tx, from domain.BalaiCode, m resultMessage) error {
	if m.State != privacy.ForwardCorrected && m.State != privacy.ForwardRefused {
		return domain.Invalid.Because("this balai does not take this message")
	}
	return eachAwaited(tx, peerqueue.OpenItem{With: from, ID: m.ID}, func(q privacy.SubjectRequest) error {
		q.Forwarded.State = m.State
		if q.Origin.Balai != "" { // this balai only passed it on
			q.Done, q.Refused, q.CarriedOut = f.now(), m.State == privacy.ForwardRefused, m.State == privacy.ForwardCorrected
		}
		if err := putRequest(tx, q); err != nil {
			return err
		}
		return f.sendResult(tx, q)
	})
}

func awaitsResult(q privacy.SubjectRequest) bool {
	return q.Done.IsZero() && q.Forwarded.State == privacy.ForwardSent
}

// eachAwaited calls do for the request that t names, if that still waits for t's balai.
func eachAwaited(tx domain.Tx, t peerqueue.OpenItem, do func(privacy.SubjectRequest) error) error {
	list, err := privacy.RequestsTable.Where(tx, awaitsResult)
	if err != nil {
		return err
	}
	for _, q := range list {
		if q.ID == t.ID && q.Forwarded.To == t.With {
			if err := do(q); err != nil {
				return err
			}
		}
	}
	return nil
}

func (f *requestForwarder) deliveryEnded(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	if outcome == peerqueue.Delivered {
		return nil
	}
	return f.End(tx, peerqueue.OpenItem{With: m.To, ID: m.Ref})
}

func (*requestForwarder) Open(tx domain.Tx) (open []peerqueue.OpenItem, _ error) {
	list, err := privacy.RequestsTable.Where(tx, awaitsResult)
	for _, q := range list {
		passedOn := q.Origin.Balai != "" // that balai hears the result only through this one
		open = append(open, peerqueue.OpenItem{With: q.Forwarded.To, ID: q.ID, Awaited: passedOn, Case: q.Case})
	}
	return open, err
}

// Repeat also brings back a lost result, because the holder answers each copy of a request.
func (f *requestForwarder) Repeat(tx domain.Tx, t peerqueue.OpenItem) error {
	return eachAwaited(tx, t, func(q privacy.SubjectRequest) error {
		c, err := domain.CaseOf(tx, q.Case)
		if err != nil {
			return err
		}
		return f.forward(tx, c, q)
	})
}

func (*requestForwarder) End(tx domain.Tx, t peerqueue.OpenItem) error {
	return eachAwaited(tx, t, func(q privacy.SubjectRequest) error {
		q.Forwarded.State = privacy.ForwardUndelivered
		return putRequest(tx, q)
	})
}
