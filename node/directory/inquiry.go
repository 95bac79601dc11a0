package directory

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/standing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// openInquiry is the row of InquiryIndex by which the node finds an Inquiry: what
// an answer from outside leads to, and who has to be asked still.
type openInquiry struct {
	Case     casework.CaseID      `json:"case"`
	By       casework.UserID      `json:"by"`
	Waits    []casework.BalaiCode `json:"waits,omitempty"` // whose nodes do not have the question yet
	Question Question             `json:"question"`
	Unread   []casework.BalaiCode `json:"unread,omitempty"` // who answered since By last looked

	Over    time.Time            `json:"over,omitzero"` // when the search ended
	Chosen  casework.BalaiCode   `json:"chosen,omitempty"`
	Handoff casework.HandoffID   `json:"handoff,omitempty"`
	Tells   []casework.BalaiCode `json:"tells,omitempty"` // who has not heard of the end yet
}

// AskAround asks several balai whether they have a place for somebody, without
// saying who it is. The question leaves by itself, now or when they can be
// reached.
//
// The error is Invalid, NotFound or Forbidden.
func (d *Directory) AskAround(ctx context.Context, by casework.Actor, id casework.CaseID, to []casework.BalaiCode) (q Inquiry, err error) {
	faults := checkAsked(d.cfg.Balai, to)
	members := d.cfg.Members()
	for _, b := range to {
		if !slices.Contains(members, b) {
			faults = append(faults, casework.Fault{Field: "to", Words: "has no node; ask it by phone"})
		}
	}
	if err := casework.Faulty(faults...); err != nil {
		return q, err
	}
	err = d.cfg.WriteCase(ctx, by, casework.PrepareOffer, "question without a name", id, func(tx *casework.Reader, c casework.Case) error {
		b, err := d.fileToAskWith(tx, c)
		if err != nil {
			return err
		}
		q = Inquiry{
			ID:       d.cfg.NewID(),
			Case:     id,
			Question: questionOf(b, d.cfg.Now()),
			At:       d.now(),
			By:       by.User,
		}
		for _, one := range to {
			q.Asked = append(q.Asked, Asked{Balai: one})
		}
		row := openInquiry{Case: id, By: by.User, Waits: to, Question: q.Question}
		return errors.Join(
			tx.Put(table.Inquiries, string(id), q.ID, q),
			tx.Put(table.InquiryIndex, casework.NodeOwner, q.ID, row),
			d.sendOwed(tx, q.ID, row),
		)
	})
	if err != nil {
		return Inquiry{}, err
	}
	return q, nil
}

// fileToAskWith returns the file of a case, unless nothing of it may go to any balai. Whoever asks
// must be allowed to read it, because a question or a letter quotes it.
func (d *Directory) fileToAskWith(r *casework.Reader, c casework.Case) (caseload.Bundle, error) {
	release, err := standing.MayLeave(r, c.ID, standing.Balai("", ""), d.now())
	if err := cmp.Or(r.May(casework.ReadCase, &c), err); err != nil {
		return caseload.Bundle{}, err
	}
	return d.cfg.Files.Export(r, release)
}

// Inquiries returns what was asked about a case, newest first, with the answers.
func (d *Directory) Inquiries(ctx context.Context, by casework.Actor, id casework.CaseID) (list []Inquiry, err error) {
	err = d.cfg.WriteCase(ctx, by, casework.ReadCase, "questions without a name", id, func(tx *casework.Reader, _ casework.Case) (err error) {
		if list, err = stored.Rows[Inquiry](tx, table.Inquiries, id); err != nil {
			return err
		}
		for _, q := range list {
			if q.By == by.User {
				err = errors.Join(err, markRead(tx, q.ID))
			}
		}
		return err
	})
	slices.SortFunc(list, func(a, b Inquiry) int { return b.At.Compare(a.At) })
	return list, err
}

// markRead notes that whoever asked has seen the answers to a question.
func markRead(tx casework.Tx, id string) error {
	var row openInquiry
	found, err := tx.Get(table.InquiryIndex, casework.NodeOwner, id, &row)
	if err != nil || !found || len(row.Unread) == 0 {
		return err
	}
	row.Unread = nil
	return tx.Put(table.InquiryIndex, casework.NodeOwner, id, row)
}

// Heard returns what other balai ask, those without an answer first.
func (d *Directory) Heard(ctx context.Context, by casework.Actor) (list []HeardInquiry, err error) {
	err = d.cfg.Plain(func(tx casework.Tx) (err error) {
		if err := d.cfg.Gate.Check(tx, by, casework.PrepareAnswer, nil); err != nil {
			return err
		}
		list, err = heardInquiries(tx)
		return err
	})
	slices.SortStableFunc(list, func(a, b HeardInquiry) int {
		return cmp.Or(compareBool(!a.Waits(), !b.Waits()), b.At.Compare(a.At))
	})
	if err == nil && len(list) > 0 {
		err = d.cfg.RecordApart(ctx, by.Did(casework.Find, "question without a name"))
	}
	return stored.UnlessFailed(list, err)
}

func heardInquiries(tx casework.Tx) ([]HeardInquiry, error) {
	return stored.Rows[HeardInquiry](tx, table.HeardInquiries, casework.NodeOwner)
}

// AnswerInquiry answers a question of another balai. A later answer takes the
// place of the one before.
func (d *Directory) AnswerInquiry(ctx context.Context, by casework.Actor, id string, a PlaceAnswer) (q HeardInquiry, err error) {
	if err := casework.Faulty(a.Check()...); err != nil {
		return q, err
	}
	err = d.cfg.Write(ctx, by, casework.PrepareAnswer, "question without a name", func(tx *casework.Reader) error {
		if q, err = stored.Need[HeardInquiry](tx, table.HeardInquiries, casework.NodeOwner, id, casework.NotFound.Because("there is no such question")); err != nil {
			return err
		}
		hours := cmp.Or(a.Hours, UsualHold)
		a.At, a.Hours, a.HeldUntil = d.now(), 0, time.Time{}
		if a.Answer == HasPlace && q.Over.IsZero() {
			a.Hours, a.HeldUntil = hours, a.At.Add(time.Duration(hours)*time.Hour)
		}
		q.Answer, q.By, q.Told = &a, by.User, time.Time{}
		return errors.Join(tx.Put(table.HeardInquiries, casework.NodeOwner, id, q), d.send(tx, answerTo(q)))
	})
	if err != nil {
		return HeardInquiry{}, err
	}
	return q, nil
}

// Keepers look after what points to the case of a question.
func (*Directory) Keepers() []room.Keeper {
	return []room.Keeper{room.PointingTo(table.InquiryIndex, func(q openInquiry) []casework.CaseID { return []casework.CaseID{q.Case} })}
}
