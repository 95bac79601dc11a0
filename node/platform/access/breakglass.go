package access

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// How long an emergency opens a case, and how soon somebody must look at why.
const (
	GlassFor  = 30 * time.Minute
	ReviewFor = 72 * time.Hour
)

// The reasons for opening a case that is not one's own.
var GlassReasons = []string{
	"keadaan darurat",         // life or health is at stake
	"petugas berhalangan",     // the lead cannot be reached
	"penjangkauan mendesak",   // the person stands at the door
	"permintaan aparat hukum", // police, prosecutor or court, with a letter
	"lainnya",
}

// The verdicts of a review.
const (
	Justified = "dapat dibenarkan"
	Misused   = "penyalahgunaan"
)

// NewGlass asks to see one case for half an hour.
type NewGlass struct {
	Reason string `json:"reason" doc:"One of the coded reasons"`
	Why    string `json:"why" doc:"At least 20 characters"`
}

// Check returns what is wrong with n.
func (n NewGlass) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("reason", n.Reason, GlassReasons...)
	f.Reason("why", n.Why, 20)
	return f
}

// A Glass is one case opened in an emergency by somebody who had no right to it.
type Glass struct {
	ID       string        `json:"id"`
	Case     domain.CaseID `json:"case"`
	Number   string        `json:"number"` // of the case
	User     domain.UserID `json:"user"`
	Name     string        `json:"name"` // of the user, as then
	Reason   string        `json:"reason"`
	Why      string        `json:"why"`
	At       time.Time     `json:"at"`
	Until    time.Time     `json:"until"`
	Due      time.Time     `json:"due"` // of the review
	Verdict  string        `json:"verdict,omitempty"`
	Words    string        `json:"words,omitempty"` // of the reviewer
	Reviewer domain.UserID `json:"reviewer,omitempty"`
	Reviewed time.Time     `json:"reviewed,omitzero"`
}

var BreakGlassTable = stored.Table[Glass]{Name: table.BreakGlass}

// Overdue reports whether nobody has judged g in time.
func (g Glass) Overdue(at time.Time) bool { return g.Verdict == "" && at.After(g.Due) }

// A GlassReview judges an emergency.
type GlassReview struct {
	Verdict string `json:"verdict" doc:"dapat dibenarkan or penyalahgunaan"`
	Words   string `json:"words" doc:"At least 10 characters"`
}

// Check returns what is wrong with v.
func (v GlassReview) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("verdict", v.Verdict, Justified, Misused)
	f.Reason("words", v.Words, 10)
	return f
}

// glassOpen reports whether an account has opened a case in an emergency that
// still lasts.
func glassOpen(tx domain.Tx, user domain.UserID, id domain.CaseID, at time.Time) (open bool, err error) {
	if id == "" || user == "" {
		return false, nil
	}
	all, err := BreakGlassTable.Rows(tx, id)
	return slices.ContainsFunc(all, func(g Glass) bool {
		return g.User == user && at.Before(g.Until) && !at.Before(g.At)
	}), err
}

// BreakGlass lets by see one case for half an hour, and tells those who watch
// over it at once. It needs a fresh proof of who one is, a confirmed account (see
// newcomer.go), and a grant if the case is in a secrecy group.
//
// The error is Invalid with the faulty fields, Conflict
// if by may read the case anyway, NotFound or Forbidden.
func (a *Accounts) BreakGlass(ctx context.Context, by domain.Actor, id domain.CaseID, in NewGlass) (Glass, error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return Glass{}, err
	}
	by.ForCare = true // until a backup peer has answered a restored node, it opens only the narrow view of care
	now := a.clock().UTC()
	g := Glass{
		ID: SortableID(now), Case: id, User: by.User, Name: by.Name, Reason: in.Reason, Why: in.Why,
		At: now, Until: now.Add(GlassFor), Due: now.Add(ReviewFor),
	}
	err := a.guard.WriteCase(ctx, by, domain.BreakGlass, in.Reason, id, func(tx *domain.GuardedTx, c domain.Case) error {
		if tx.May(domain.ReadCase, &c) == nil {
			return domain.Conflict.Because("you may read this case already")
		}
		if err := needConfirmedOwner(tx, by.User); err != nil {
			return err
		}
		g.Number = c.Number
		if err := BreakGlassTable.Put(tx, id, g.ID, g); err != nil {
			return fmt.Errorf("break glass: %w", err)
		}
		return a.TellWatchers(tx, c, Notice{Kind: NoticeGlass, Case: id, Number: c.Number, About: g.ID, By: by.Name})
	})
	if waits := (twoPersonError{}); errors.As(err, &waits) {
		askErr := a.AskSecond(ctx, waits.ask)
		err = errors.Join(err, askErr)
	}
	return stored.ZeroOnError(g, err)
}

// Emergencies returns the cases that were opened in an emergency: those not judged yet first, by
// when they are due, then the others, newest first. It needs the right to oversee the balai.
func (a *Accounts) Emergencies(ctx context.Context, by domain.Actor) ([]Glass, error) {
	list, err := Oversee(ctx, a.guard, by, "emergencies", BreakGlassTable, func(_ domain.Tx, c domain.Case, g *Glass) error {
		if ConfidentialityHides(by, c) {
			g.Why, g.Words = "", ""
		}
		return nil
	})
	slices.SortFunc(list, func(x, y Glass) int {
		if (x.Verdict == "") != (y.Verdict == "") {
			return cmp.Compare(len(x.Verdict), len(y.Verdict))
		}
		if x.Verdict == "" {
			return x.Due.Compare(y.Due)
		}
		return y.At.Compare(x.At)
	})
	return list, err
}

// JudgeEmergency records whether an emergency access was justified. Nobody judges their own. A
// second verdict is a Conflict; the other errors are Invalid, NotFound and Forbidden.
func (a *Accounts) JudgeEmergency(ctx context.Context, by domain.Actor, id domain.CaseID, glass string, v GlassReview) (g Glass, err error) {
	if err := domain.JoinFieldErrors(v.Check()...); err != nil {
		return g, err
	}
	err = a.guard.WriteCase(ctx, by, domain.Review, "emergency", id, func(tx *domain.GuardedTx, c domain.Case) error {
		found, err := BreakGlassTable.Get(tx, id, glass, &g)
		switch {
		case err != nil:
			return fmt.Errorf("break glass: %w", err)
		case !found:
			return domain.NotFound.Because("there is no such emergency")
		case g.User == by.User:
			return domain.Forbidden.Because("somebody else has to judge what you did")
		case g.Verdict != "":
			return domain.Conflict.Because("this has been judged already")
		case ConfidentialityHides(by, c): // the list of emergencies shows that it is there
			return ErrNeedsGrant
		}
		g.Verdict, g.Words, g.Reviewer, g.Reviewed = v.Verdict, v.Words, by.User, a.clock().UTC()
		if err := BreakGlassTable.Put(tx, id, g.ID, g); err != nil {
			return fmt.Errorf("break glass: %w", err)
		}
		if v.Verdict != Misused {
			return nil
		}
		return a.TellWatchers(tx, c, Notice{Kind: NoticeMisused, Case: id, Number: c.Number, About: g.ID, By: g.Name})
	})
	return stored.ZeroOnError(g, err)
}
