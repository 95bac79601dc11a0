package registers

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// pageSize is how many complaints one page holds.
const pageSize = 25

// Complain enters a complaint. Whoever may register people may enter one; reading the register
// needs the right to read reports.
func (svc *Service) Complain(ctx context.Context, by domain.Actor, in NewComplaint) (c Complaint, err error) {
	if err := domain.JoinFieldErrors(in.Check(svc.now())...); err != nil {
		return c, err
	}
	err = svc.cfg.Write(ctx, by, domain.Register, "complaint", func(tx *domain.GuardedTx) error {
		id, err := nextID(tx, table.Complaints, strconv.Itoa(svc.cfg.Now().Year())+"-")
		if err != nil {
			return err
		}
		c = Complaint{ID: id, NewComplaint: in, By: by.User, Version: 1}
		return ComplaintsTable.Put(tx, domain.NodeOwner, id, c)
	})
	return c, err
}

// Complaints returns a page of the register, newest first; open are those
// without an answer.
//
// The error is Invalid or Forbidden.
func (svc *Service) Complaints(ctx context.Context, by domain.Actor, open bool, cursor string) (out domain.Page[Complaint], err error) {
	err = svc.cfg.Read(ctx, by, domain.ReadReport, "complaints", func(tx *domain.GuardedTx) (err error) {
		out.Items, err = ComplaintsTable.Rows(tx, domain.NodeOwner)
		return err
	})
	if err != nil {
		return domain.Page[Complaint]{}, err
	}
	out.Items = slices.DeleteFunc(out.Items, func(c Complaint) bool { return open && !c.Answered.IsZero() })
	return paging.Cut(out.Items, func(c Complaint) paging.Key { return paging.By.TextDown(c.ID) }, cursor, pageSize)
}

// Complaint returns one complaint.
func (svc *Service) Complaint(ctx context.Context, by domain.Actor, id string) (c Complaint, err error) {
	err = svc.cfg.Read(ctx, by, domain.ReadReport, "complaint "+id, func(tx *domain.GuardedTx) (err error) {
		c, err = rowOf(tx, ComplaintsTable, id)
		return err
	})
	return c, err
}

// AnswerComplaint keeps what was answered, and when. An answer can be mended: the
// time of the first one stays, because that is what is measured.
//
// The error is Conflict with both versions if the edit was stale.
func (svc *Service) AnswerComplaint(ctx context.Context, by domain.Actor, id string, version uint64, words string) (c Complaint, err error) {
	if err := domain.JoinFieldErrors(checkAnswer(words)...); err != nil {
		return c, err
	}
	err = svc.cfg.Write(ctx, by, domain.WriteReport, "complaint "+id, func(tx *domain.GuardedTx) error {
		was, err := rowOf(tx, ComplaintsTable, id)
		if err != nil {
			return err
		}
		c = was
		c.Answer, c.Version = words, was.Version+1
		if c.Answered.IsZero() {
			c.Answered, c.AnsweredBy = svc.now(), by.User
		}
		if was.Version != version {
			return domain.Stale(was, c)
		}
		return ComplaintsTable.Put(tx, domain.NodeOwner, id, c)
	})
	return c, err
}

// FileAnswered enters a complaint that was answered on the public page, inside the caller's
// transaction. The register is kept for good, so it gets the number and the times but none of the words.
func FileAnswered(tx domain.Tx, by domain.UserID, number, topic string, came, answered time.Time) error {
	id, err := nextID(tx, table.Complaints, strconv.Itoa(answered.Year())+"-")
	if err != nil {
		return err
	}
	return ComplaintsTable.Put(tx, domain.NodeOwner, id, Complaint{
		ID:           id,
		NewComplaint: NewComplaint{At: came, Way: "lainnya", Topic: topic, Words: number},
		By:           by,
		Answer:       "Dijawab di halaman publik",
		Answered:     answered,
		AnsweredBy:   by,
		Version:      1,
	})
}

// erasedWords stand where a complaint had words of somebody who was erased.
const erasedWords = "[…]"

// tableHooks look after the words of complaints, whose number, topic and times stay.
func (svc *Service) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{{
		Table: table.Complaints,
		Label: domain.Label{ID: "Pengaduan", EN: "Complaint"},
		Search: feature.Each(ComplaintsTable, func(_ domain.Tx, c Complaint, r *feature.Row) error {
			r.Text = strings.Join([]string{c.From, c.Words, c.Answer}, " ")
			r.Number, r.Day, r.Waits = c.ID, domain.DayOf(c.At.In(svc.cfg.Zone)), c.Answered.IsZero()
			return nil
		}),
		Unfinished: feature.UnfinishedWhere(ComplaintsTable, func(c Complaint) (bool, []domain.CaseID) { return c.Answered.IsZero(), nil }),
		Erase: func(ctx context.Context, _ feature.Who, rows []feature.Row) error {
			return feature.Change(ctx, svc.cfg.Store, rows, func(tx domain.Tx, r feature.Row) error {
				c, err := rowOf(tx, ComplaintsTable, r.ID)
				if err != nil {
					return err
				}
				c.From, c.Reach, c.Words, c.Answer, c.Version = "", "", erasedWords, erasedWords, c.Version+1
				return ComplaintsTable.Put(tx, domain.NodeOwner, r.ID, c)
			})
		},
	}}
}
