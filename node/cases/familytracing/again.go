package familytracing

import (
	"slices"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
)

// openTrackingRecords tells the courier what other balai must know. Nobody waits for a search, so none keeps a balai from leaving.
type openTrackingRecords struct{ *Service }

// Open also has what was taken back: a balai that is restored may have it again.
func (s openTrackingRecords) Open(tx domain.Tx) (things []peerqueue.OpenItem, err error) {
	list, err := trackingRecords(tx, func(m TrackingRecord) bool { return m.Kind != aNotice })
	for _, m := range list {
		balai := m.Told
		if m.IsContact() && !m.Ended {
			balai = []domain.BalaiCode{m.Balai}
		} else if !m.Ended {
			var q questionRow
			if _, err := tracingQuestionsTable.Get(tx, m.Case, m.ID, &q); err != nil {
				return nil, err
			}
			balai = slices.Concat(q.Where(Sending), q.Where(Asked))
		}
		for _, code := range balai {
			things = append(things, peerqueue.OpenItem{With: code, ID: m.ID})
		}
	}
	return things, err
}

// Repeat says nothing that is from before a restore of this balai, but that it is over.
func (s openTrackingRecords) Repeat(tx domain.Tx, t peerqueue.OpenItem) error {
	m, err := trackingRecordOf(tx, t.ID)
	if err != nil || m.ID == "" {
		return err
	}
	if m.Recalled && slices.Contains(m.Told, t.With) {
		return s.sayOver(tx, m, t.With)
	}
	if life, err := s.post.Restored(tx); err != nil || m.Ended || !life.Equal(m.Life) {
		return err
	}
	if m.IsContact() {
		return change(tx, tracingContactsTable, string(m.Case), m.ID, func(c *contactRow) { c.Said = saidNothing })
	}
	m, q, open, err := openQuestion(tx, t.ID, t.With)
	if !open {
		return err
	}
	return s.sendBlinded(tx, m, &q, t.With)
}

func (s openTrackingRecords) End(tx domain.Tx, t peerqueue.OpenItem) error {
	m, err := trackingRecordOf(tx, t.ID)
	switch {
	case err != nil || m.ID == "" || m.Ended:
		return err
	case m.IsContact():
		return s.end(tx, m, false)
	}
	return change(tx, tracingQuestionsTable, string(m.Case), m.ID, func(q *questionRow) {
		if q.Reach[t.With] == Sending {
			q.Reach[t.With] = Unreached
		}
	})
}
