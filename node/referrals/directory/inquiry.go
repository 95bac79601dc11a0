package directory

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/feature"
)

// openInquiry is the row of InquiryIndex by which the node finds an Inquiry: what
// an answer from outside leads to, and who has to be asked still.
type openInquiry struct {
	Case     domain.CaseID      `json:"case"`
	By       domain.UserID      `json:"by"`
	Waits    []domain.BalaiCode `json:"waits,omitempty"` // whose nodes do not have the question yet
	Question Question           `json:"question"`
	Unread   []domain.BalaiCode `json:"unread,omitempty"` // who answered since By last looked

	Over    time.Time          `json:"over,omitzero"` // when the search ended
	Chosen  domain.BalaiCode   `json:"chosen,omitempty"`
	Handoff domain.HandoffID   `json:"handoff,omitempty"`
	Tells   []domain.BalaiCode `json:"tells,omitempty"` // who has not heard of the end yet
}

var inquiryIndexTable = stored.Table[openInquiry]{Name: table.InquiryIndex}

// AskAround asks several balai whether they have a place for somebody, without
// saying who it is. The question leaves by itself, now or when they can be
// reached.
//
// The error is Invalid, NotFound or Forbidden.
func (d *Directory) AskAround(ctx context.Context, by domain.Actor, id domain.CaseID, to []domain.BalaiCode) (q Inquiry, err error) {
	faults := checkAsked(d.cfg.Balai, to)
	members := d.cfg.Members()
	for _, b := range to {
		if !slices.Contains(members, b) {
			faults = append(faults, domain.FieldError{Field: "to", Words: "has no node; ask it by phone"})
		}
	}
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return q, err
	}
	err = d.cfg.WriteCase(ctx, by, domain.PrepareOffer, "question without a name", id, func(tx *domain.GuardedTx, c domain.Case) error {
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
		if err := inquiriesTable.Put(tx, id, q.ID, q); err != nil {
			return err
		}
		if err := inquiryIndexTable.Put(tx, domain.NodeOwner, q.ID, row); err != nil {
			return err
		}
		return d.sendOwed(tx, q.ID, row)
	})
	if err != nil {
		return Inquiry{}, err
	}
	return q, nil
}

// fileToAskWith returns the file of a case, unless nothing of it may go to any balai. Whoever asks
// must be allowed to read it, because a question or a letter quotes it.
func (d *Directory) fileToAskWith(r *domain.GuardedTx, c domain.Case) (caseload.Bundle, error) {
	permit, err := disclosure.AuthorizeDisclosure(r, c.ID, disclosure.Balai("", ""), d.now())
	if err := cmp.Or(r.May(domain.ReadCase, &c), err); err != nil {
		return caseload.Bundle{}, err
	}
	return d.cfg.Files.Export(r, permit)
}

// Inquiries returns what was asked about a case, newest first, with the answers.
func (d *Directory) Inquiries(ctx context.Context, by domain.Actor, id domain.CaseID) (list []Inquiry, err error) {
	const what = "questions without a name"
	read := func(tx *domain.GuardedTx, _ domain.Case) (err error) {
		list, err = inquiriesTable.Rows(tx, id)
		return err
	}
	err = d.cfg.WriteCase(ctx, by, domain.ReadCase, what, id, func(tx *domain.GuardedTx, c domain.Case) (err error) {
		if err := read(tx, c); err != nil {
			return err
		}
		for _, q := range list {
			if q.By == by.User {
				if err := markRead(tx, q.ID); err != nil {
					return err
				}
			}
		}
		return nil
	})
	if errors.Is(err, domain.Unavailable) { // on a full disk the answers are shown, and stay unread
		err = d.cfg.ReadCase(ctx, by, domain.ReadCase, what, id, read)
	}
	slices.SortFunc(list, func(a, b Inquiry) int { return b.At.Compare(a.At) })
	return list, err
}

// markRead notes that whoever asked has seen the answers to a question.
func markRead(tx domain.Tx, id string) error {
	var row openInquiry
	found, err := inquiryIndexTable.Get(tx, domain.NodeOwner, id, &row)
	if err != nil || !found || len(row.Unread) == 0 {
		return err
	}
	row.Unread = nil
	return inquiryIndexTable.Put(tx, domain.NodeOwner, id, row)
}

// Heard returns what other balai ask, those without an answer first.
func (d *Directory) Heard(ctx context.Context, by domain.Actor) (list []HeardInquiry, err error) {
	err = d.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		if err := d.cfg.Authorizer.Check(tx, by, domain.PrepareAnswer, nil); err != nil {
			return err
		}
		list, err = heardInquiries(tx)
		return err
	})
	slices.SortStableFunc(list, func(a, b HeardInquiry) int {
		return cmp.Or(compareBool(!a.Waits(), !b.Waits()), b.At.Compare(a.At))
	})
	if err == nil && len(list) > 0 {
		err = d.cfg.RecordApart(ctx, by.Did(domain.Find, "question without a name"))
	}
	return stored.ZeroOnError(list, err)
}

func heardInquiries(tx domain.Tx) ([]HeardInquiry, error) {
	return heardInquiriesTable.Rows(tx, domain.NodeOwner)
}

// AnswerInquiry answers a question of another balai. A later answer takes the
// place of the one before.
func (d *Directory) AnswerInquiry(ctx context.Context, by domain.Actor, id string, a PlaceAnswer) (q HeardInquiry, err error) {
	if err := domain.JoinFieldErrors(a.Check()...); err != nil {
		return q, err
	}
	err = d.cfg.Write(ctx, by, domain.PrepareAnswer, "question without a name", func(tx *domain.GuardedTx) error {
		if q, err = heardInquiriesTable.Need(tx, domain.NodeOwner, id, domain.NotFound.Because("there is no such question")); err != nil {
			return err
		}
		hours := cmp.Or(a.Hours, UsualHold)
		a.At, a.Hours, a.HeldUntil = d.now(), 0, time.Time{}
		if a.Answer == HasPlace && q.Over.IsZero() {
			a.Hours, a.HeldUntil = hours, a.At.Add(time.Duration(hours)*time.Hour)
		}
		q.Answer, q.By, q.Told = &a, by.User, time.Time{}
		if err := heardInquiriesTable.Put(tx, domain.NodeOwner, id, q); err != nil {
			return err
		}
		return d.send(tx, answerTo(q))
	})
	if err != nil {
		return HeardInquiry{}, err
	}
	return q, nil
}

// tableHooks look after what points to the case of a question.
func (*Directory) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{feature.PointingTo(inquiryIndexTable, func(q openInquiry) []domain.CaseID { return []domain.CaseID{q.Case} })}
}
