package familytracing

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
)

// The kinds of matter. They are stored.
const (
	aQuestion = "question"
	aNotice   = "notice"
	aContact  = "contact"
)

// What a matter can want of the lead of its case. They are the kinds of its tasks: never rename one.
const (
	WantsAnswer   = "tracing asked"    // another balai asks for somebody who is known here
	WantsDecision = "tracing offered"  // a colleague there thinks that they know the person
	WantsCall     = "tracing joined"   // both have agreed
	WantsReading  = "tracing pairs"    // notices of other balai fit ours
	WantsRenewal  = "tracing restored" // a notice is from before a restore
)

// A TrackingRecord is what the node keeps of a question, a notice or a contact outside its case: enough to say who
// is waited for, and to take it back at other balai when the case is gone.
type TrackingRecord struct {
	ID    string        `json:"id"`
	Kind  string        `json:"kind"`
	Case  domain.CaseID `json:"case,omitempty"` // empty after an erasure
	Since time.Time     `json:"since"`
	Until domain.Day    `json:"until"` // its last day
	Life  time.Time     `json:"life,omitzero"`
	Ended bool          `json:"ended,omitempty"`

	Told     []domain.BalaiCode `json:"told,omitempty"`     // they were sent something of the person
	Recalled bool               `json:"recalled,omitempty"` // and must forget it; nothing more leaves

	Wants       string    `json:"wants,omitempty"`
	WantedSince time.Time `json:"wantedSince,omitzero"`

	Slip *Slip `json:"slip,omitempty"` // of a notice, while it is up

	// Of a contact: the other balai, and the question, notice or match at each end.
	Balai    domain.BalaiCode `json:"balai,omitempty"`
	OurEnd   string           `json:"ourEnd,omitempty"`
	TheirEnd string           `json:"theirEnd,omitempty"`
	Joined   bool             `json:"joined,omitempty"`
	Reunited bool             `json:"reunited,omitempty"`
}

var tracingMattersTable = stored.Table[TrackingRecord]{Name: table.TracingMatters}

// IsContact reports whether r has a page of its own under its case.
func (r TrackingRecord) IsContact() bool { return r.Kind == aContact }

func (r TrackingRecord) put(tx domain.Tx) error {
	return tracingMattersTable.Put(tx, domain.NodeOwner, r.ID, r)
}

func (s *Service) want(m *TrackingRecord, what string) {
	if m.Wants != what {
		m.Wants, m.WantedSince = what, s.cfg.Clock().UTC()
	}
}

func (s *Service) newMatter(tx domain.Tx, kind, id string, of domain.CaseID, days int) (TrackingRecord, error) {
	life, err := s.post.Restored(tx)
	return TrackingRecord{ID: id, Kind: kind, Case: of, Since: s.cfg.Clock().UTC(), Until: s.cfg.Today().Plus(days), Life: life}, err
}

// trackingRecordOf is the zero TrackingRecord if there is none.
func trackingRecordOf(tx domain.Tx, id string) (TrackingRecord, error) {
	return tracingMattersTable.Row(tx, domain.NodeOwner, id)
}

func trackingRecords(tx domain.Tx, pick func(TrackingRecord) bool) ([]TrackingRecord, error) {
	all, err := tracingMattersTable.Rows(tx, domain.NodeOwner)
	return slices.DeleteFunc(all, func(m TrackingRecord) bool { return !pick(m) }), err
}

func (s *Service) endAll(tx domain.Tx, pick func(TrackingRecord) bool) error {
	list, err := trackingRecords(tx, func(m TrackingRecord) bool { return !m.Ended && pick(m) })
	if err != nil {
		return err
	}
	for _, m := range list {
		if err := s.end(tx, m, true); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) endOfCase(tx domain.Tx, id domain.CaseID, pick func(TrackingRecord) bool) error {
	return s.endAll(tx, func(m TrackingRecord) bool { return m.Case == id && pick(m) })
}

// end ends one matter here, and with recall at the balai that know of it. They never hear why.
func (s *Service) end(tx domain.Tx, m TrackingRecord, recall bool) (err error) {
	if recall {
		err = s.recall(tx, &m)
		if err != nil {
			return err
		}
	}
	m.Ended, m.Wants, m.Slip = true, "", nil
	switch id := string(m.Case); m.Kind {
	case aQuestion:
		if err := change(tx, tracingQuestionsTable, id, m.ID, func(q *questionRow) { q.Ended, q.Seed = s.cfg.Today(), nil }); err != nil {
			return err
		}
	case aNotice:
		if err := change(tx, tracingNoticesTable, id, m.ID, func(n *noticeRow) { n.Ended, n.Passed = s.cfg.Today(), nil }); err != nil {
			return err
		}
	default:
		if err := s.endContact(tx, m); err != nil {
			return err
		}
	}
	return m.put(tx)
}

// change writes a row of a case again, unless it is gone.
func change[T any](tx domain.Tx, t stored.Table[T], owner, id string, f func(*T)) error {
	var row T
	if found, err := t.Get(tx, owner, id, &row); err != nil || !found {
		return err
	}
	f(&row)
	return t.Put(tx, owner, id, row)
}

func (s *Service) recall(tx domain.Tx, m *TrackingRecord) (err error) {
	if m.Recalled {
		return nil
	}
	m.Recalled = true
	for _, to := range m.Told {
		if err := s.sayOver(tx, *m, to); err != nil {
			return err
		}
	}
	return nil
}

// sayOver also takes the place of what still waits for the line.
func (s *Service) sayOver(tx domain.Tx, m TrackingRecord, to domain.BalaiCode) error {
	message := peerqueue.Message{To: to, Kind: questionKind, About: m.ID, Ref: m.ID + " " + stepOver, Replaces: true, Vital: true}
	if message.Body = (questionStep{ID: m.ID, Over: true}); m.IsContact() {
		message.Kind, message.Body = wordKind, word{To: m.TheirEnd, From: m.OurEnd, Over: true, Reunited: m.Reunited}
	}
	if err := s.post.Send(tx, disclosure.NothingOfAPerson(), message); !errors.Is(err, domain.Invalid) { // else it is no member any more
		return err
	}
	return nil
}

var errNoTrackingRecord = domain.NotFound.Because("this case has no such question, notice or contact")

// End takes back a question, takes down a notice, or ends a contact. For a contact in which this balai has not
// agreed that is "nothing to say", and nothing is sent. The error is NotFound.
func (s *Service) End(ctx context.Context, by domain.Actor, id domain.CaseID, matter string) error {
	by.TakesBack = true
	return s.cfg.WriteCase(ctx, by, Right, "end tracing", id, func(r *domain.GuardedTx, _ domain.Case) error {
		if m, err := trackingRecordOf(r, matter); err != nil {
			return err
		} else if m.Case != id {
			return errNoTrackingRecord
		}
		return s.endOfCase(r, id, func(m TrackingRecord) bool { return m.ID == matter || m.OurEnd == matter && !m.Joined })
	})
}
