package familytracing

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

const wordKind peerqueue.Kind = "tracing contact"

// A word is all that one end of a contact has said so far, so it may be said again.
type word struct {
	To      string    `json:"to"` // the question, notice or match at each end
	From    string    `json:"from"`
	Who     Colleague `json:"who,omitzero"`
	Details *Details  `json:"details,omitempty"`

	Over     bool `json:"over,omitempty"`
	Reunited bool `json:"reunited,omitempty"`
}

func (w word) isValid() bool {
	whole := len(w.Who.check()) == 0 && (w.Details == nil || len(w.Details.check()) == 0)
	return domain.IsID(w.To) && domain.IsID(w.From) && (w.Over || whole)
}

func (s *Service) sendWord(tx domain.Tx, permit disclosure.DisclosurePermit, m TrackingRecord, c contactRow) error {
	w := word{To: m.TheirEnd, From: m.OurEnd, Who: c.Us}
	if c.Said = c.due(); c.Said == saidDetails {
		w.Details = &c.Ours
	}
	m.Told = []domain.BalaiCode{m.Balai}
	err := s.post.Send(tx, permit, peerqueue.Message{
		To: m.Balai, Kind: wordKind, About: m.ID, Owner: string(m.Case), Replaces: true, Expendable: true, Body: w,
	})
	if errors.Is(err, domain.Invalid) { // it is no member any more
		return s.end(tx, m, false)
	}
	if err != nil {
		return err
	}
	return c.save(tx, m)
}

// receiveWord takes in silence what it has no use for. A refusal would tell "nothing to say" from "not yet".
func (s *Service) receiveWord(tx domain.Tx, from domain.BalaiCode, w word) error {
	if !w.isValid() {
		return errBadMessage
	}
	m, err := trackingRecordOf(tx, s.contactID(from, w.To, w.From))
	switch {
	case err != nil || m.Ended || m.ID == "" && w.Over:
		return err
	case m.ID == "":
		return s.receiveFirstWord(tx, from, w)
	case w.Over:
		return s.receiveOver(tx, m, w.Reunited)
	}
	var c contactRow
	if found, err := tracingContactsTable.Get(tx, m.Case, m.ID, &c); err != nil || !found {
		return err
	}
	if c.Them, c.TheyAgreed = w.Who, true; !c.Agreed {
		return c.save(tx, m)
	}
	if c.Theirs = cmp.Or(w.Details, c.Theirs); c.State != Joined {
		s.join(&m, &c)
	}
	return c.save(tx, m)
}

func (s *Service) receiveOver(tx domain.Tx, m TrackingRecord, reunited bool) error {
	if m.Reunited = reunited && m.Joined; !m.Reunited {
		return s.end(tx, m, true)
	}
	if err := s.end(tx, m, true); err != nil {
		return err
	}
	return s.endOfCase(tx, m.Case, func(other TrackingRecord) bool { return other.ID == m.OurEnd })
}

// receiveFirstWord begins a contact about a question or a notice of this balai.
func (s *Service) receiveFirstWord(tx domain.Tx, from domain.BalaiCode, w word) error {
	ours, err := trackingRecordOf(tx, w.To)
	if err != nil || ours.Ended || ours.Recalled || ours.Slip == nil && (ours.Kind != aQuestion || !slices.Contains(ours.Told, from)) {
		return err
	}
	earlier, err := trackingRecords(tx, func(m TrackingRecord) bool { return m.OurEnd == w.To && m.Balai == from })
	if err != nil || len(earlier) >= maxContacts {
		return err
	}
	if _, may, err := s.mayLeave(tx, ours.Case, from); !may {
		return err
	}
	m, c, err := s.newContact(tx, ours.Case, from, w.To, w.From)
	if err != nil {
		return err
	}
	c.Them, c.TheyAgreed, c.Here = w.Who, true, ours.Slip == nil || ours.Slip.Kind == Found
	s.want(&m, WantsDecision)
	if ours.Slip == nil {
		return c.save(tx, m)
	}
	if theirs, up := domain.First(s.statementOf(from).Notices, func(n Slip) bool { return n.ID == w.From }); up {
		c.Slip = &theirs
	}
	if err := c.save(tx, m); err != nil {
		return err
	}
	return change(tx, tracingNoticesTable, string(ours.Case), ours.ID, func(n *noticeRow) {
		n.Passed = append(n.Passed, passedAs(from, w.From))
	})
}
