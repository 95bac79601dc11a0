package access

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// twoPersonError is the refusal of an act that waits for a second person. Features that may
// not import this one ask for its method with errors.As.
type twoPersonError struct {
	error
	ask TwoPersonRequest
}

func (e twoPersonError) Unwrap() error { return e.error }
func (e twoPersonError) Second() bool  { return true }

const askSecond = "a second person has to confirm this first, the kepala balai, the data protection officer or another IT admin: on the page Confirmations, or with serasi second confirm. The confirmation carries it out"

const askSecondOrWait = "a second person has to confirm this first, on the page Confirmations. If nobody can, " +
	"all staff see the request for three days; do it again between the third and the seventh day"

// WaitsForSecond reports whether err only says that a second person has been asked.
func WaitsForSecond(err error) bool { return errors.As(err, new(twoPersonError)) }

// ByTwo runs f in a transaction with its line, if by may manage the node, proved just now who it is,
// and a second person confirmed what ask says. Until the balai has its first head by may do it
// alone. Else the error is Forbidden, and the second person is asked.
func (a *Accounts) ByTwo(ctx context.Context, by domain.Actor, ask TwoPersonRequest, f func(*domain.GuardedTx) error) error {
	return a.write(ctx, by, a.right(domain.ManageNode), domain.Action(ask.Act), func(r *domain.GuardedTx) error {
		if _, err := a.useConfirmation(r, by, ask); err != nil {
			return err
		}
		return f(r)
	})
}

// useConfirmation returns the confirmation by which by may do now what ask says, and uses it up.
// It is zero in a balai that never had a head.
func (a *Accounts) useConfirmation(tx domain.Tx, by domain.Actor, ask TwoPersonRequest) (found TwoPersonRequest, err error) {
	headed, err := anyHead(tx)
	if err = cmp.Or(err, NotSuspended(tx)); err != nil || !headed {
		return found, err
	}
	if !by.StepUp {
		return found, errStepUp
	}
	now := a.clock().UTC()
	ask.AskedBy, ask.Asker = by.User, by.Name
	err = eachRow(tx, SecondsTable, "", func(_ string, s TwoPersonRequest) {
		if s.sameAs(ask) && (s.Holds(now) || s.Open(now)) && found.Confirmed.IsZero() {
			found = s
		}
	})
	if err != nil {
		return found, err
	}
	if !found.Holds(now) {
		others, err := possibleConfirmers(tx, by, ask)
		switch {
		case err != nil:
			return found, err
		case len(others) > 0:
			return found, twoPersonError{domain.Forbidden.Because(askSecond), ask}
		case found.ID == "" || domain.Elapsed(now, found.Asked) < SecondAlone:
			return found, twoPersonError{domain.Forbidden.Because(askSecondOrWait), ask}
		}
		found.Confirmed = now
	}
	found.Used, found.Link = now, AccountLink{}
	return found, putTwoPersonRequest(tx, found)
}

// possibleConfirmers are those who could confirm what by asks, but for the person it is about.
func possibleConfirmers(tx domain.Tx, by domain.Actor, ask TwoPersonRequest) ([]domain.UserID, error) {
	return activeAccounts(tx, func(row account) bool {
		return row.ID != by.User && !strings.HasPrefix(ask.About, string(row.ID)) && row.Password != "" && mayConfirm(row.Roles)
	})
}

func mayConfirm(roles []domain.Role) bool {
	return slices.ContainsFunc(roles, func(r domain.Role) bool { return allow(r, domain.Confirm).may })
}

// headRow is the row of Settings that says that the balai had a head once: removing the last head
// must not let an admin IT act alone again.
var headRow = stored.Setting[bool]{ID: "had a head"}

func anyHead(tx domain.Tx) (had bool, err error) {
	if _, err := headRow.Get(tx, &had); err != nil || had {
		return had, err
	}
	err = eachAccount(tx, func(row account) bool {
		had = slices.Contains(row.Roles, domain.Head)
		return !had
	})
	return had, err
}

// gainedRoles are the roles of after that take two people and that before lacks.
func gainedRoles(before, after []domain.Role) []domain.Role {
	return slices.DeleteFunc(slices.Clone(after), func(r domain.Role) bool {
		return slices.Contains(before, r) || !slices.Contains(TwoPersonRoles, r)
	})
}

// twoPersonRequestOf returns the confirmation with whose code an account is set up, and the name of whoever
// has that code; "" if it takes none.
func twoPersonRequestOf(tx domain.Tx, row account) (s TwoPersonRequest, who string, err error) {
	if row.Seconded == "" {
		return s, "", nil
	}
	found, err := SecondsTable.Get(tx, domain.NodeOwner, row.Seconded, &s)
	switch {
	case err != nil:
		return s, "", fmt.Errorf("who confirmed an account: %w", err)
	case !found:
		return s, "", fmt.Errorf("who confirmed account %s is not known", row.ID)
	case s.Code == "": // nobody was there to confirm it
		return s, "", nil
	}
	with, err := getAccount(tx, s.Second)
	if errors.Is(err, domain.NotFound) {
		err = nil
	}
	return s, cmp.Or(with.Name, with.Login, string(s.Second)), err
}

func putTwoPersonRequest(tx domain.Tx, s TwoPersonRequest) error {
	return SecondsTable.Put(tx, domain.NodeOwner, s.ID, s)
}

// AskSecond asks for a second person, unless the same request is open already.
func (a *Accounts) AskSecond(ctx context.Context, ask TwoPersonRequest) error {
	return a.store.Update(ctx, func(tx domain.Tx) error { return a.askSecond(tx, ask) })
}

func (a *Accounts) askSecond(tx domain.Tx, ask TwoPersonRequest) error {
	_, _, err := a.openSecond(tx, ask)
	return err
}

// openSecond returns the open request that is the same as ask, or else stores ask.
func (a *Accounts) openSecond(tx domain.Tx, ask TwoPersonRequest) (_ TwoPersonRequest, isNew bool, err error) {
	now := a.clock().UTC()
	same, err := findTwoPersonRequest(tx, func(s TwoPersonRequest) bool { return s.Open(now) && s.sameAs(ask) })
	if err != nil || same.ID != "" {
		return same, false, err
	}
	replaced, err := findTwoPersonRequest(tx, func(s TwoPersonRequest) bool { return s.Open(now) && s.replacedBy(ask) })
	if err == nil && replaced.ID != "" {
		replaced.Refused, replaced.Second, replaced.Link = now, ask.AskedBy, AccountLink{}
		err = putTwoPersonRequest(tx, replaced)
	}
	if err != nil {
		return ask, false, err
	}
	ask.ID, ask.Asked = SortableID(now), now
	if ask.Opens() && ask.Change != (TwoPersonChange{}) {
		ask.Link = AccountLink{Code: newCode(), Expires: now.Add(SecondFor)}
	}
	by := domain.Actor{User: ask.AskedBy, Name: ask.Asker, Via: "node"}
	line := lineOf(by, "ask for a second person", domain.Done, ask.Act+" "+ask.ID)
	if err := putTwoPersonRequest(tx, ask); err != nil {
		return ask, true, err
	}
	return ask, true, a.trail.Record(tx, line)
}

// AskedSecond reports whether a second person was ever asked about something.
func (a *Accounts) AskedSecond(about string) (asked bool, err error) {
	err = a.guard.ViewImpersonal(func(tx domain.Tx) error {
		if headed, err := anyHead(tx); err != nil || !headed {
			asked = true // there is nobody to be asked yet
			return err
		}
		return eachRow(tx, SecondsTable, "", func(_ string, s TwoPersonRequest) { asked = asked || s.About == about })
	})
	return asked, err
}

// Seconds returns what waited for a second person or still does, newest first, for
// those who may confirm.
func (a *Accounts) Seconds(_ context.Context, by domain.Actor) (list []TwoPersonRequest, err error) {
	by.StepUp = true // to look takes no proof
	err = a.view(by, a.right(domain.Confirm), func(tx domain.Tx) error {
		return eachRow(tx, SecondsTable, "", func(_ string, s TwoPersonRequest) {
			if s.Second != by.User {
				s.Code = ""
			}
			if s.AskedBy != by.User || !s.Open(a.clock()) && !a.linkWorks(tx, s) {
				s.Link = AccountLink{}
			}
			list = append(list, s)
		})
	})
	slices.Reverse(list)
	return list, err
}

// AnswerSecond confirms or refuses what somebody else asked. A confirmation carries it out. The error is NotFound,
// Conflict if it does not wait any more or cannot be done any more, or Forbidden.
func (a *Accounts) AnswerSecond(ctx context.Context, by domain.Actor, id string, yes bool) (s TwoPersonRequest, err error) {
	now, act := a.clock().UTC(), domain.Action("refuse")
	if yes {
		act = "confirm"
	}
	err = a.write(ctx, by, a.right(domain.Confirm), act, func(r *domain.GuardedTx) (err error) {
		switch s, err = SecondsTable.Need(r, domain.NodeOwner, id, domain.NotFound.Because("nobody asked for this")); {
		case err != nil:
			return err
		case !s.Open(now):
			return domain.Conflict.Because("this does not wait any more")
		case yes && s.AskedBy == by.User:
			return domain.Forbidden.Because("a second person has to confirm what you asked for")
		case s.Act == SecondKeyInUse && !slices.Contains(by.Roles, domain.Head),
			yes && s.Act == SecondAdmin && !slices.Contains(by.Roles, domain.Head) && !slices.Contains(by.Roles, domain.DPO):
			return domain.Forbidden.Because("the kepala balai confirms this")
		}
		s.Second = by.User
		if !yes {
			s.Refused, s.Link = now, AccountLink{}
		} else if err := a.confirm(r, by, &s); err != nil {
			return err
		}
		r.Line.Why = s.Act + " " + s.ID
		return putTwoPersonRequest(r, s)
	})
	s.Link = AccountLink{} // whoever has the code never gets the link
	return stored.ZeroOnError(s, err)
}

func (a *Accounts) confirm(tx domain.Tx, by domain.Actor, s *TwoPersonRequest) error {
	s.Confirmed = a.clock().UTC()
	if s.Opens() {
		s.Code = newCode()
	}
	switch {
	case s.Act == SecondOwner:
		s.Used = s.Confirmed
		return confirmOwner(tx, by, domain.UserID(s.About))
	case s.Change == TwoPersonChange{}:
		return nil
	}
	return a.carryOut(tx, s)
}
