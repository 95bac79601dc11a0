package publicrequest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
)

const (
	kindNews peerqueue.Kind = "public request news"

	// newsLasts ends the progress that another balai sent, which renews it each day. So a withdrawn
	// consent takes effect even while the line is down.
	newsLasts = 36 * time.Hour
)

// relayed goes back to the balai that passed a request here. Without consent it is the same for
// every outcome.
type relayed struct {
	News
	Ref      ID        `json:"ref"`
	Changes  int       `json:"changes,omitempty"` // how many of the asker's changes this balai has
	Answered bool      `json:"answered,omitempty"`
	At       time.Time `json:"at,omitzero"`
}

// relayMark is a row of table.RelayedRequests.
type relayMark struct {
	ID   ID     `json:"id"`
	Sent string `json:"sent,omitempty"` // digest of the last news
}

var relayedRequestsTable = stored.Table[relayMark]{Name: table.RelayedRequests}

// Relay sends the news that has changed. It looks instead of being told, because a bed, a consent
// or a secrecy group changes in other features.
func (s *Service) Relay(ctx context.Context) error {
	if !s.cfg.Cases.ProgressKnown() {
		return nil
	}
	var changed []ID
	err := s.cfg.Store.View(func(tx domain.Tx) error {
		marks, failed := relayedRequestsTable.Rows(tx, domain.NodeOwner)
		for _, old := range marks {
			_, mark, err := s.newsMessage(tx, old.ID)
			if failed = errors.Join(failed, err); err == nil && mark != old {
				changed = append(changed, old.ID)
			}
		}
		return failed
	})
	for _, id := range changed {
		// A request that fails does not hold up the others.
		relayErr := s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
			m, mark, err := s.newsMessage(tx, id)
			if err != nil {
				return err
			}
			// What it says of a case has passed ProgressFor, and is replaced as soon as that says less.
			if err := s.post.Send(tx, disclosure.WithoutCase(), m); err != nil && !errors.Is(err, domain.Invalid) { // Invalid: that balai has left
				return err
			}
			return relayedRequestsTable.Put(tx, domain.NodeOwner, id, mark)
		})
		err = errors.Join(err, relayErr)
	}
	return err
}

func (s *Service) newsMessage(tx domain.Tx, id ID) (m peerqueue.Message, mark relayMark, err error) {
	r, err := load(tx, id)
	if err != nil {
		return m, mark, err
	}
	body := relayed{Ref: r.Ref, Changes: r.Changes, Answered: !r.Answered.IsZero() || r.ForLead}
	body.News, err = s.newsOf(r)
	body.Replies = newest(body.Replies)
	if body.Progress != (caseload.Progress{}) {
		body.At = s.cfg.Today().In(s.cfg.Zone)
	}
	text, err2 := json.Marshal(body)
	m = peerqueue.Message{To: r.From, Kind: kindNews, About: string(id), Owner: string(id), Body: body, Replaces: true}
	return m, relayMark{id, hexDigest(string(text))}, cmp.Or(err, err2)
}

// newsDone has Relay send what is true now, if an erasure has destroyed the news that waited.
func newsDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	if outcome != peerqueue.Erased {
		return nil
	}
	return withRequest(tx, m.About, func(r *record) error {
		return relayedRequestsTable.Put(tx, domain.NodeOwner, m.About, relayMark{ID: r.ID})
	})
}

func (s *Service) receiveNews(tx domain.Tx, from domain.BalaiCode, in relayed) error {
	r, err := load(tx, in.Ref)
	if err := cmp.Or(err, domain.JoinFieldErrors(in.check()...)); err != nil || cmp.Or(r.To, r.TakenFrom) != from {
		return cmp.Or(err, errNoRequest)
	}
	if r.Erased && r.To == "" { // news must not bring back what was erased
		return nil
	}
	if r.Heard, r.HeardAt = in.News, in.At; in.At.After(s.cfg.Now()) {
		r.HeardAt = s.cfg.Now()
	}
	if !in.Answered || r.To == "" {
		return r.save()
	}
	r.Outcome, r.AnsweredThere = Passed, cmp.Or(r.AnsweredThere, s.cfg.Now())
	if behind := r.Changes - in.Changes; behind >= 0 { // below zero after this node was restored
		r.Unanswered = min(r.Unanswered, behind)
	}
	if in.Changes == r.Changes && r.Answered.IsZero() {
		r.markAnswered(s.cfg.Now())
	}
	return r.save()
}

func (n News) check() domain.Checker {
	f, p := slices.Concat(n.Appointment.check(), n.Cancelled.check(), checkTexts(n.Replies, maxReplies)), n.Progress
	for _, day := range []domain.Day{p.Accepted, p.Served, p.Housed, p.Referred, p.Left} {
		f.Day("progress", day)
	}
	if n.Balai != "" {
		f.NeedBalai("balai", n.Balai)
	}
	return f
}
