package report

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/listing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// Complain enters a complaint. Whoever may register people may enter one; reading the register
// needs the right to read reports.
func (svc *Service) Complain(ctx context.Context, by casework.Actor, in NewComplaint) (c Complaint, err error) {
	if err := casework.Faulty(in.Check(svc.now())...); err != nil {
		return c, err
	}
	err = svc.cfg.Write(ctx, by, casework.Register, "complaint", func(tx *casework.Reader) error {
		id, err := nextID(tx, table.Complaints, strconv.Itoa(svc.cfg.Now().Year())+"-")
		if err != nil {
			return err
		}
		c = Complaint{ID: id, NewComplaint: in, By: by.User, Version: 1}
		return tx.Put(table.Complaints, casework.NodeOwner, id, c)
	})
	return c, err
}

// Complaints returns a page of the register, newest first; open are those
// without an answer.
//
// The error is Invalid or Forbidden.
func (svc *Service) Complaints(ctx context.Context, by casework.Actor, open bool, cursor string) (out casework.Page[Complaint], err error) {
	err = svc.cfg.Read(ctx, by, casework.ReadReport, "complaints", func(tx *casework.Reader) (err error) {
		out.Items, err = stored.Rows[Complaint](tx, table.Complaints, casework.NodeOwner)
		return err
	})
	if err != nil {
		return casework.Page[Complaint]{}, err
	}
	out.Items = slices.DeleteFunc(out.Items, func(c Complaint) bool { return open && !c.Answered.IsZero() })
	return listing.Cut(out.Items, func(c Complaint) listing.Key { return listing.By.TextDown(c.ID) }, cursor, pageSize)
}

// Complaint returns one complaint.
func (svc *Service) Complaint(ctx context.Context, by casework.Actor, id string) (c Complaint, err error) {
	err = svc.cfg.Read(ctx, by, casework.ReadReport, "complaint "+id, func(tx *casework.Reader) (err error) {
		c, err = rowOf[Complaint](tx, table.Complaints, id)
		return err
	})
	return c, err
}

// AnswerComplaint keeps what was answered, and when. An answer can be mended: the
// time of the first one stays, because that is what is measured.
//
// The error is Conflict with both versions if the edit was stale.
func (svc *Service) AnswerComplaint(ctx context.Context, by casework.Actor, id string, version uint64, words string) (c Complaint, err error) {
	if err := casework.Faulty(checkAnswer(words)...); err != nil {
		return c, err
	}
	err = svc.cfg.Write(ctx, by, casework.WriteReport, "complaint "+id, func(tx *casework.Reader) error {
		was, err := rowOf[Complaint](tx, table.Complaints, id)
		if err != nil {
			return err
		}
		c = was
		c.Answer, c.Version = words, was.Version+1
		if c.Answered.IsZero() {
			c.Answered, c.AnsweredBy = svc.now(), by.User
		}
		if was.Version != version {
			return casework.Stale(was, c)
		}
		return tx.Put(table.Complaints, casework.NodeOwner, id, c)
	})
	return c, err
}

// FileAnswered enters a complaint that was answered on the public page, inside the caller's
// transaction. The register is kept for good, so it gets the number and the times but none of the words.
func FileAnswered(tx casework.Tx, by casework.UserID, number, topic string, came, answered time.Time) error {
	id, err := nextID(tx, table.Complaints, strconv.Itoa(answered.Year())+"-")
	if err != nil {
		return err
	}
	return tx.Put(table.Complaints, casework.NodeOwner, id, Complaint{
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

// Keepers look after the words of complaints, whose number, topic and times stay, and after an erased person's figures.
func (svc *Service) Keepers() []room.Keeper {
	return []room.Keeper{{
		Table: table.Complaints,
		Label: casework.Label{ID: "Pengaduan", EN: "Complaint"},
		Search: room.Each(table.Complaints, func(_ casework.Tx, c Complaint, r *room.Row) error {
			r.Text = strings.Join([]string{c.From, c.Words, c.Answer}, " ")
			r.Number, r.Day, r.Waits = c.ID, casework.DayOf(c.At.In(svc.cfg.Zone)), c.Answered.IsZero()
			return nil
		}),
		Unfinished: room.UnfinishedWhere(table.Complaints, func(c Complaint) (bool, []casework.CaseID) { return c.Answered.IsZero(), nil }),
		Erase: func(ctx context.Context, _ room.Who, rows []room.Row) error {
			return room.Change(ctx, svc.cfg.Store, rows, func(tx casework.Tx, r room.Row) error {
				c, err := rowOf[Complaint](tx, table.Complaints, r.ID)
				if err != nil {
					return err
				}
				c.From, c.Reach, c.Words, c.Answer, c.Version = "", "", erasedWords, erasedWords, c.Version+1
				return tx.Put(table.Complaints, casework.NodeOwner, r.ID, c)
			})
		},
	}, {
		Table: table.ErasedCounts,
		Erase: svc.keepCountsOf,
		Mend:  svc.anonymiseEarlierErasures,
	}}
}
