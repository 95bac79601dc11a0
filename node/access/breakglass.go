package access

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/casework"
)

// glassOpen reports whether an account has opened a case in an emergency that
// still lasts.
func glassOpen(tx casework.Tx, user casework.UserID, id casework.CaseID, at time.Time) (open bool, err error) {
	if id == "" || user == "" {
		return false, nil
	}
	err = eachGlass(tx, id, func(g casework.Glass) bool {
		open = g.User == user && at.Before(g.Until) && !at.Before(g.At)
		return !open
	})
	return open, err
}

func eachGlass(tx casework.Tx, id casework.CaseID, f func(casework.Glass) bool) error {
	return tx.Each(casework.GlassRows, string(id), "", func(_ string, decode func(any) error) (bool, error) {
		var g casework.Glass
		if err := decode(&g); err != nil {
			return false, fmt.Errorf("break glass: %w", err)
		}
		return f(g), nil
	})
}

// BreakGlass lets by see one case for half an hour, and tells those who watch
// over it at once. It needs a fresh proof of who one is, a confirmed account (see
// newcomer.go), and a grant if the case is in a secrecy group.
//
// The error is Invalid with the faulty fields, Conflict
// if by may read the case anyway, NotFound or Forbidden.
func (a *Accounts) BreakGlass(ctx context.Context, by casework.Actor, id casework.CaseID, in casework.NewGlass) (casework.Glass, error) {
	if err := casework.Faulty(in.Check()...); err != nil {
		return casework.Glass{}, err
	}
	now := a.clock().UTC()
	g := casework.Glass{
		ID: sortableID(now), Case: id, User: by.User, Name: by.Name, Reason: in.Reason, Why: in.Why,
		At: now, Until: now.Add(casework.GlassFor), Due: now.Add(casework.ReviewFor),
	}
	err := a.onCase(ctx, by, casework.BreakGlass, in.Reason, id, func(tx casework.Tx, c casework.Case) error {
		if a.gate.Check(tx, by, casework.ReadCase, &c) == nil {
			return casework.Conflict.Because("you may read this case already")
		}
		if err := needConfirmedOwner(tx, by.User); err != nil {
			return err
		}
		g.Number = c.Number
		if err := tx.Put(casework.GlassRows, string(id), g.ID, g); err != nil {
			return fmt.Errorf("break glass: %w", err)
		}
		to, err := watchers(tx, c)
		if err != nil {
			return err
		}
		return a.tell(tx, casework.Notice{Kind: casework.NoticeGlass, Case: id, Number: c.Number, About: g.ID, By: by.Name}, to...)
	})
	if waits := (secondError{}); errors.As(err, &waits) {
		err = errors.Join(err, a.AskSecond(ctx, waits.ask))
	}
	if err != nil {
		return casework.Glass{}, err
	}
	return g, nil
}

// Emergencies returns the cases that were opened in an emergency: those not
// judged yet first, by when they are due, then the others, newest first. Those
// who oversee the balai may.
func (a *Accounts) Emergencies(ctx context.Context, by casework.Actor) ([]casework.Glass, error) {
	var list []casework.Glass
	err := a.oversee(ctx, by, casework.Oversee, "emergencies", func(tx casework.Tx) error {
		return tx.All(casework.GlassRows, func(_, _ string, decode func(any) error) (bool, error) {
			var g casework.Glass
			if err := decode(&g); err != nil {
				return false, err
			}
			shut, err := a.shut(tx, by, g.Case)
			if shut {
				g.Why, g.Words = "", ""
			}
			list = append(list, g)
			return true, err
		})
	})
	if err != nil {
		return nil, err
	}
	slices.SortFunc(list, func(x, y casework.Glass) int {
		if (x.Verdict == "") != (y.Verdict == "") {
			return cmp.Compare(len(x.Verdict), len(y.Verdict))
		}
		if x.Verdict == "" {
			return x.Due.Compare(y.Due)
		}
		return y.At.Compare(x.At)
	})
	return list, nil
}

// shut reports whether the secrecy groups of a case keep by from what people wrote
// about it. That it is there, those who watch may know; the data protection officer
// answers for all cases and reads the words.
func (a *Accounts) shut(tx casework.Tx, by casework.Actor, id casework.CaseID) (bool, error) {
	if slices.Contains(by.Roles, casework.DPO) {
		return false, nil
	}
	c, err := casework.CaseOf(tx, id)
	if errors.Is(err, casework.NotFound) {
		return false, nil // erased, and this row with it
	}
	return err == nil && secrecy(by, casework.ReadCase, &c) != nil, err
}

// oversee runs f in a transaction if by may do act to no case in particular, and
// records it; a refusal is recorded too.
func (a *Accounts) oversee(ctx context.Context, by casework.Actor, act casework.Action, what string, f func(casework.Tx) error) error {
	return a.guard().Change(ctx, by, act, what, f)
}

// JudgeEmergency says whether an emergency was one. Nobody judges their own. A second
// verdict is a Conflict; the other errors are Invalid, NotFound and Forbidden.
func (a *Accounts) JudgeEmergency(ctx context.Context, by casework.Actor, id casework.CaseID, glass string, v casework.GlassReview) (g casework.Glass, err error) {
	if err := casework.Faulty(v.Check()...); err != nil {
		return g, err
	}
	err = a.onCase(ctx, by, casework.Review, "emergency", id, func(tx casework.Tx, c casework.Case) error {
		found, err := tx.Get(casework.GlassRows, string(id), glass, &g)
		switch {
		case err != nil:
			return fmt.Errorf("break glass: %w", err)
		case !found:
			return casework.NotFound.Because("there is no such emergency")
		case g.User == by.User:
			return casework.Forbidden.Because("somebody else has to judge what you did")
		case g.Verdict != "":
			return casework.Conflict.Because("this has been judged already")
		}
		if shut, err := a.shut(tx, by, id); err != nil {
			return err
		} else if shut {
			return casework.Forbidden.Because("this case needs a grant that you do not have")
		}
		g.Verdict, g.Words, g.Reviewer, g.Reviewed = v.Verdict, v.Words, by.User, a.clock().UTC()
		if err := tx.Put(casework.GlassRows, string(id), g.ID, g); err != nil {
			return fmt.Errorf("break glass: %w", err)
		}
		if v.Verdict != casework.Misused {
			return nil
		}
		to, err := watchers(tx, c)
		if err != nil {
			return err
		}
		return a.tell(tx, casework.Notice{Kind: casework.NoticeMisused, Case: id, Number: c.Number, About: g.ID, By: g.Name}, to...)
	})
	if err != nil {
		return casework.Glass{}, err
	}
	return g, nil
}
