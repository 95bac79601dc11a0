package access

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// ReviewPage is the page that a link of the review opens. Its code stands behind the #, as in an AccountLink.
const ReviewPage = "/pemulihan/buka"

// A RestoreReview says whether access is suspended, and how far its review has come.
type RestoreReview struct {
	Waits bool `json:"waits" doc:"Access is suspended until two people have gone through it"`
	Suspension
	First string       `json:"first,omitempty" doc:"Name of who has gone through it"`
	Alone time.Time    `json:"alone,omitzero" doc:"Nobody else could: from then on the first may use the second link too"`
	Cases []SecretCase `json:"cases,omitempty" doc:"The secret cases that you lead"`

	NeedsNoLink bool `json:"-"` // the reader may review without a link
}

// A ReviewAnswer is what one of the two people says.
type ReviewAnswer struct {
	Code string   `json:"code" maxLength:"100" doc:"Of the link. The kepala balai and the data protection officer may leave it empty"`
	End  []string `json:"end,omitempty" doc:"Ids of the entrances that end; all others stay"`
}

// reviewAct is what the trail calls the review.
const reviewAct = "review access"

var errNoReview = domain.Conflict.Because("access is not suspended, so there is nothing to review")

// ReviewLinks returns the codes of two new links, for whoever may read the data folder. The earlier
// links may be in wrong hands, so they are void and both people begin again; what they ended stays so.
// With putBack it suspends access first. The error is Conflict if access is not suspended.
func (a *Accounts) ReviewLinks(ctx context.Context, putBack bool) (codes []string, err error) {
	err = a.store.Update(ctx, func(tx domain.Tx) error {
		s, on, err := suspensionOf(tx)
		switch {
		case err != nil:
		case putBack:
			codes, err = a.trail.Suspend(tx, AfterCopy, time.Time{})
		case on:
			codes, err = a.trail.beginReview(tx, s, "give review links")
		}
		if err == nil && codes == nil {
			return errNoReview
		}
		return err
	})
	return stored.ZeroOnError(codes, err)
}

// RestoreReview tells everybody who works here whether access is suspended.
func (a *Accounts) RestoreReview(ctx context.Context, by domain.Actor) (out RestoreReview, err error) {
	var secret []domain.CaseID
	reviewer, err := a.asReviewer(by)
	if err != nil {
		return out, err
	}
	err = a.view(reviewer, a.right(domain.ReadStatus), func(tx domain.Tx) error {
		if out, err = reviewOf(tx); err == nil && out.Waits {
			secret, err = a.secretCasesOf(tx, by)
		}
		return err
	})
	out.NeedsNoLink = answersForPrivacy(reviewer.Roles)
	if err != nil || len(secret) == 0 {
		return stored.ZeroOnError(out, err)
	}
	by.OnlyAdds = true
	err = a.guard.ReadVia(ctx, by, domain.ReadCase, "alert", func(r *domain.GuardedTx) error {
		for _, id := range secret {
			c, err := r.Case(domain.ReadCase, id)
			if err != nil {
				return err
			}
			out.Cases = append(out.Cases, SecretCase{ID: id, Number: c.Number, Alert: c.Alert})
		}
		return nil
	})
	slices.SortFunc(out.Cases, func(x, y SecretCase) int { return cmp.Compare(x.Number, y.Number) })
	return stored.ZeroOnError(out, err)
}

func reviewOf(tx domain.Tx) (out RestoreReview, err error) {
	s, on, err := suspensionOf(tx)
	if err != nil {
		return out, err
	}
	out.Waits, out.Suspension = on, s.Suspension
	if s.First.User == "" {
		return out, nil
	}
	first, err := getAccount(tx, s.First.User)
	if err != nil {
		return out, err
	}
	others, err := activeAccounts(tx, func(next account) bool { return s.mayFollow(first, next) })
	if out.First = first.Name; len(others) == 0 {
		out.Alone = s.First.At.Add(SecondAlone)
	}
	return out, err
}

// asReviewer returns by with the roles that count only for the review.
func (a *Accounts) asReviewer(by domain.Actor) (domain.Actor, error) {
	err := a.guard.ViewImpersonal(func(tx domain.Tx) error {
		s, _, err := suspensionOf(tx)
		by.Roles = slices.Concat(by.Roles, s.ReviewRoles[by.User])
		return err
	})
	return by, err
}

// mayFollow reports whether next may be the second person after first. Two admins IT do not
// suffice: neither knows who works with which case.
func (s suspension) mayFollow(first, next account) bool {
	first.Roles = slices.Concat(first.Roles, s.ReviewRoles[first.ID])
	next.Roles = slices.Concat(next.Roles, s.ReviewRoles[next.ID])
	admins := slices.Contains(first.Roles, domain.AdminIT) && slices.Contains(next.Roles, domain.AdminIT)
	return next.ID != first.ID && next.Password != "" && mayConfirm(next.Roles) && !admins
}

// mayReview is the right to confirm. The authorizer would refuse it, because it is suspended too.
func (a *Accounts) mayReview(tx domain.Tx, by domain.Actor) error {
	return cmp.Or(a.authorizer.Rule(by, domain.Confirm, NoRelation), checkScope(tx, by, domain.Confirm))
}

var errWrongReviewLink = domain.Forbidden.Because(
	"this link is wrong, or was used or replaced; on the machine of the node, serasi review links gives new ones")

// mayReviewWithoutLink lets the head and the data protection officer review while no IT admin is at hand. Either may
// have been dismissed since, so whoever would end the review alone needs a link.
func mayReviewWithoutLink(tx domain.Tx, by domain.Actor, s suspension) error {
	headed, err := anyHead(tx)
	if err != nil {
		return err
	}
	if !answersForPrivacy(by.Roles) || !headed {
		return domain.Forbidden.Because("you need a link for this review; on the machine of the node, serasi review links gives two")
	}
	if s.First.User == by.User {
		return domain.Forbidden.Because("you have done your part of this review; somebody else does the other")
	}
	return nil
}

func answersForPrivacy(roles []domain.Role) bool {
	return slices.Contains(roles, domain.Head) || slices.Contains(roles, domain.DPO)
}

// openReview returns the suspension without the link of a code, if by may use that link. An empty code means no link.
func (a *Accounts) openReview(tx domain.Tx, by domain.Actor, code string) (s suspension, err error) {
	s, on, err := suspensionOf(tx)
	i := slices.Index(s.Links, hashOf(foldCode(code)))
	switch {
	case err != nil:
		return s, err
	case !on:
		return s, errNoReview
	case code == "":
		if err := mayReviewWithoutLink(tx, by, s); err != nil {
			return s, err
		}
	case i < 0:
		return s, errWrongReviewLink
	default:
		s.Links = slices.Delete(s.Links, i, i+1)
	}
	if s.First.User == "" {
		return s, nil
	}
	first, err1 := getAccount(tx, s.First.User)
	next, err2 := getAccount(tx, by.User)
	state, err3 := reviewOf(tx)
	alone := by.User == first.ID && !state.Alone.IsZero() && !a.clock().Before(state.Alone)
	if err = errors.Join(err1, err2, err3); err == nil && !alone && !s.mayFollow(first, next) {
		err = domain.Forbidden.Because("somebody else has to use the second link, and one of the two is the kepala balai or the data protection officer")
	}
	return s, err
}

// Entrances returns all that lets somebody in, for one of the two people. It uses nothing up. The
// error is Forbidden, or Conflict if access is not suspended.
func (a *Accounts) Entrances(ctx context.Context, by domain.Actor, code string) (list []Entrance, err error) {
	by, err = a.asReviewer(by)
	if err != nil {
		return nil, err
	}
	by.StepUp = true // to look takes no proof
	err = a.guardBy(a.mayReview).Read(ctx, by, reviewAct, "", func(r *domain.GuardedTx) error {
		s, err := a.openReview(r, by, code)
		if err == nil {
			r.Line.What = "list"
			list, err = a.endable(r, by, s, code)
		}
		return err
	})
	return stored.ZeroOnError(list, err)
}

// ConfirmReview ends at once what by has named, and uses their link up. With the second person all else
// works again. Only the codes of new requests join the list meanwhile, so both have seen all that comes
// back. Until a balai has its first head one person suffices, as everywhere.
//
// The error is Invalid with the field "end", Forbidden, or Conflict if access is not suspended.
func (a *Accounts) ConfirmReview(ctx context.Context, by domain.Actor, in ReviewAnswer) (out RestoreReview, err error) {
	by, err = a.asReviewer(by)
	if err != nil {
		return out, err
	}
	err = a.write(ctx, by, a.mayReview, reviewAct, func(r *domain.GuardedTx) error {
		s, err := a.openReview(r, by, in.Code)
		if err != nil {
			return err
		}
		if err := a.endEntrances(r, by, s, in); err != nil {
			return err
		}
		r.Line.Why = s.Cause
		done, err := reviewIsDone(r, s)
		switch {
		case err != nil:
			return err
		case done: // the line of the review, then that of its end
			err = a.trail.Record(r, r.Line)
			if err != nil {
				return err
			}
			r.Line.Act = "resume access"
			return SuspensionRow.Delete(r)
		}
		s.First = reviewer{User: by.User, At: a.clock().UTC()}
		if err := s.put(r); err != nil {
			return err
		}
		out, err = reviewOf(r)
		return err
	})
	return stored.ZeroOnError(out, err)
}

// reviewIsDone reports whether one more person ends the review of s. The first does not count if the
// second has shut them out.
func reviewIsDone(tx domain.Tx, s suspension) (bool, error) {
	if s.First.User == "" {
		headed, err := anyHead(tx)
		return !headed, err
	}
	first, err := getAccount(tx, s.First.User)
	return !first.Disabled && first.Password != "" && first.Replacement == nil, err
}

// endable returns the entrances that by is shown. Without a link, the account and password of another head or data
// protection officer are left out, or one who was dismissed could shut out all who may object.
func (a *Accounts) endable(tx domain.Tx, by domain.Actor, s suspension, code string) ([]Entrance, error) {
	list, err := a.entrances(tx, by, s)
	if err != nil {
		return nil, err
	}
	if code != "" {
		return list, nil
	}
	return slices.DeleteFunc(list, func(e Entrance) bool {
		shutsOut := e.Kind == "account" || e.Kind == "password"
		return shutsOut && !e.Own && answersForPrivacy(e.Roles)
	}), nil
}

func (a *Accounts) endEntrances(tx domain.Tx, by domain.Actor, s suspension, in ReviewAnswer) error {
	list, err := a.endable(tx, by, s, in.Code)
	if err != nil {
		return err
	}
	named := map[string]bool{}
	for _, id := range in.End {
		named[id] = true
	}
	for _, e := range list {
		if !named[e.ID] || e.Own {
			continue
		}
		delete(named, e.ID)
		if err := e.End(tx); err != nil {
			return err
		}
		if err := a.trail.Record(tx, lineOf(by, "end access", domain.Done, e.ID)); err != nil {
			return err
		}
	}
	if len(named) > 0 {
		return domain.JoinFieldErrors(domain.FieldError{Field: "end", Words: "names your own account, or something that has ended already; look at the list again"})
	}
	return nil
}
