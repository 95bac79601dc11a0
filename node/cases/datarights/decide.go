package datarights

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

// A NoticeDecision is what a person here says to a wish that another balai has told of.
type NoticeDecision struct {
	Refuse string `json:"refuse,omitempty" enum:"care,court,law,disputed" doc:"The ground of a refusal. Absent: carry it out, or note that it was seen"`
}

var (
	errDecided  = domain.Conflict.Because("this was decided already")
	errAskFirst = errors.New("wishes: nobody has asked for the erasure yet")
)

// Decide carries out a wish that waits or was refused before, or refuses it. Of one that has taken effect by
// itself it notes that it was seen. The erasure of a case is only asked for: a second person confirms it as any other.
//
// The error is Invalid with the field "refuse", Conflict, NotFound or Forbidden.
func (s *Service) Decide(ctx context.Context, by domain.Actor, id string, in NoticeDecision) (NoticeView, error) {
	var r row
	decide := func(tx *domain.GuardedTx) (err error) {
		var c domain.Case
		if r, c, err = s.open(tx, by, domain.KeepPrivacy, id); err != nil {
			return err
		}
		r.Unlisted = false
		if err := s.decide(tx, by, &r, c, in.Refuse); err != nil {
			return err
		}
		return s.save(tx, &r)
	}
	err := s.cfg.WriteVia(ctx, by, domain.KeepPrivacy, ofDecided, decide)
	if errors.Is(err, errAskFirst) {
		reference := string(cmp.Or(r.From, s.cfg.Balai)) + " " + r.At.In(s.cfg.Zone).Format("02-01-2006")
		asked := privacy.NewErasure{Reason: revocation.ErasedOnRequest, Letter: reference}
		if _, err = s.cfg.AskErasure(ctx, by, r.Case, asked); err == nil {
			err = s.cfg.WriteVia(ctx, by, domain.KeepPrivacy, ofDecided, decide)
		}
	}
	if err != nil {
		return NoticeView{}, err
	}
	if err := s.Follow(context.WithoutCancel(ctx)); err != nil { // the decision stands, and Run tries again
		s.cfg.Log.Warn("a wish of a person could not be carried out", "err", err)
	}
	return s.Get(ctx, by, id)
}

func (s *Service) decide(tx *domain.GuardedTx, by domain.Actor, r *row, c domain.Case, refuse string) error {
	if r.Unseen && refuse == "" {
		r.Unseen = false
		return nil
	}
	if r.State != Waiting && (r.State != Refused || refuse != "") {
		return errDecided
	}
	if isVeiled(by, c) {
		return errNeedsGrant
	}
	decided := Outcome{State: Agreed, By: roleOf(by), Decided: s.now()}
	if refuse != "" {
		var f domain.Checker
		f.OneOf("refuse", refuse, GroundsFor(r.Kind)...)
		decided.State, decided.Ground = Refused, refuse
		r.Outcome = decided
		return domain.JoinFieldErrors(f...)
	}
	if r.Outcome = decided; r.Kind != feature.Erasure {
		return nil
	}
	return s.mayErase(tx, *r, c)
}

// roleOf is the role in which by keeps the privacy of people.
func roleOf(by domain.Actor) domain.Role {
	role, _ := domain.First([]domain.Role{domain.Head, domain.DPO, domain.Supervisor}, func(r domain.Role) bool { return slices.Contains(by.Roles, r) })
	return role
}

func (s *Service) mayErase(tx *domain.GuardedTx, r row, c domain.Case) error {
	if err := tx.May(domain.Erase, &c); err != nil {
		return err
	}
	if err := s.admit(tx, r); err != nil {
		return err
	}
	left, err := s.besideTheCase(tx, r)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(left, func(f find) bool { return f.Busy }) {
		return domain.Conflict.Because("the work that the other balai asked for goes on here; end it first, or refuse")
	}
	if c.ID == "" {
		return nil
	}
	if asked, err := erasureOf(tx, c.ID); err != nil || asked != "" {
		return err
	}
	return errAskFirst
}

// admit opens the keys of what this balai holds for r beside a case.
func (s *Service) admit(tx *domain.GuardedTx, r row) (err error) {
	for _, t := range r.Things {
		if t.Owner != string(r.Case) {
			if err := tx.Admit(domain.KeepPrivacy, t.Owner, nil, errNoNotice); err != nil {
				return err
			}
		}
	}
	return nil
}

// A NoticeReply is what has become of the letter to a holder that no program can tell.
type NoticeReply struct {
	State  string `json:"state" enum:"numbered,posted,done,refused,nothing" doc:"The letter is to get its number in the register, or has left; or the holder has done it, refuses, or holds nothing"`
	Ground string `json:"ground,omitempty" enum:"care,court,law,disputed" doc:"Of a refusal"`
}

// Numbered is the reply that gives a letter its number. Its line stays as it is.
const Numbered = "numbered"

// Replies are the states of a NoticeReply.
var Replies = []string{Numbered, Posted, Done, Refused, Nothing}

// NoteReply numbers the letter to a holder, once; or records that it has left, or what the holder has answered.
// A later call corrects that.
//
// The error is Invalid with the fields, Conflict if the holder is not told by letter, NotFound or Forbidden.
func (s *Service) NoteReply(ctx context.Context, by domain.Actor, id string, holder domain.BalaiCode, in NoticeReply) (NoticeView, error) {
	err := s.cfg.WriteVia(ctx, by, domain.KeepPrivacy, ofLetter, func(tx *domain.GuardedTx) error {
		r, c, err := s.open(tx, by, domain.KeepPrivacy, id)
		if err != nil {
			return err
		}
		l, err := r.letterLine(by, c, holder)
		if err != nil {
			return err
		}
		r.Unlisted = false
		if in.State == Numbered {
			return s.numberLetter(tx, &r, holder)
		}
		var f domain.Checker
		f.OneOf("state", in.State, Replies...)
		if l.Outcome = (Outcome{State: in.State, Decided: s.now()}); in.State == Refused {
			l.Ground = in.Ground
			f.OneOf("ground", in.Ground, GroundsFor(r.Kind)...)
		} else if in.State == Posted {
			l.Due = s.now().Add(letterTerm)
		}
		if err := domain.JoinFieldErrors(f...); err != nil {
			return err
		}
		return s.save(tx, &r)
	})
	if err != nil {
		return NoticeView{}, err
	}
	return s.Get(ctx, by, id)
}

func (s *Service) numberLetter(tx domain.Tx, r *row, holder domain.BalaiCode) (err error) {
	g := r.Given[holder]
	if g.Letter.Number != "" {
		return nil
	}
	if g.Letter, err = s.cfg.Office.NumberPrivacyLetter(tx); err != nil {
		return err
	}
	r.Given[holder] = g
	return r.put(tx)
}

func (r *row) letterLine(by domain.Actor, c domain.Case, holder domain.BalaiCode) (*RecipientStatus, error) {
	switch l := r.line(holder); {
	case isVeiled(by, c):
		return nil, errNeedsGrant
	case l == nil:
		return nil, errNoNotice
	case !l.ByLetter || l.State == Dropped || l.State == Withheld:
		return nil, domain.Conflict.Because("this holder is not told by letter")
	default:
		return l, nil
	}
}
