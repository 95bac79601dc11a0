package drafts

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff/internal/checks/obstacles"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/partner"
	"serasi/replication/ledger"
)

// Partners refers cases to organisations that run no node. partner.Register is one.
type Partners interface {
	// Send refers a case to a partner by letter, inside our transactions.
	Send(tx domain.Tx, by domain.Actor, id domain.CaseID, in referral.NewPartnerReferral) (referral.PartnerReferral, error)
}

// RemoveFromPrepared takes cases out of prepared collective offers that are stored under
// another person's case. An offer that is still open goes back to its author, because its
// letter described all of them.
func (svc *Service) RemoveFromPrepared(ctx context.Context, cases []domain.CaseID) error {
	gone := func(id domain.CaseID) bool { return slices.Contains(cases, id) }
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		due := map[string]referral.Draft{}
		err := referral.PreparedTable.ScanAll(tx, func(owner, _ string, decode func(*referral.Draft) error) (bool, error) {
			if gone(domain.CaseID(owner)) {
				return true, nil // gone with its key
			}
			var p referral.Draft
			err := decode(&p)
			if o := p.What.Offer; o != nil && slices.ContainsFunc(o.Cases, gone) {
				due[owner+p.ID] = p
			}
			return true, err
		})
		if err != nil {
			return err
		}
		for _, p := range due {
			o := p.What.Offer
			p.What = referral.NewDraft{Offer: &referral.NewOffer{
				Kind:  o.Kind,
				To:    o.To,
				Cases: slices.DeleteFunc(o.Cases, gone),
			}}
			if p.Source != nil {
				p.Source.Healths = nil
			}
			p.Outdated = slices.DeleteFunc(p.Outdated, func(field string) bool { return !slices.Contains(referral.CaseTextFields, field) })
			if p.Talk, p.Version, p.Changed = nil, p.Version+1, svc.cfg.Records.Now(); p.Open() {
				p.State = referral.PreparedReturned
			}
			if err := PutPrepared(tx, string(p.Case), p); err != nil {
				return err
			}
		}
		return nil
	})
}

// maxPrepared is how many things may wait for the head at once.
const maxPrepared = 500

// preparedRow is the row of Settings that counts what was ever prepared.
var preparedRow = stored.Setting[int]{ID: "prepared counter"}

var errNoPrepared = domain.NotFound.Because("there is nothing prepared under this number")

// draftPlace says where a row of Prepared lies. It holds nothing of the case.
type draftPlace struct {
	Owner string `json:"owner"`
	Open  bool   `json:"open"`
}

var preparedIndexTable = stored.Table[draftPlace]{Name: table.PreparedIndex}

// Prepare keeps an offer, a letter to a partner or an answer for the head of the balai
// to decide.
// Nothing leaves the balai by it, and a case stays editable. A second try of a step changes the first draft.
//
// The error is Invalid with the fields, Forbidden, NotFound, or Conflict if the
// step is not possible now, or a colleague's proposal for it waits for the head.
func (svc *Service) Prepare(ctx context.Context, by domain.Actor, in referral.NewDraft) (referral.Draft, error) {
	var waiting []string
	var before int
	err := svc.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		if waiting, err = openPreparedIDs(tx); err == nil {
			_, err = preparedRow.Get(tx, &before)
		}
		return err
	})
	if err != nil {
		return referral.Draft{}, err
	}
	return svc.keepPrepared(ctx, by, in, func(r *domain.GuardedTx) (referral.Draft, error) {
		p := referral.Draft{ID: svc.cfg.NewID(), By: by.User, Name: by.Name, Created: svc.cfg.Records.Now()}
		var made int
		if _, err := preparedRow.Get(r, &made); err != nil {
			return p, err
		}
		if len(waiting)+made-before >= maxPrepared { // what others prepared since the view counts, too
			return p, domain.TooMany.Because("too much waits for the head already; have some of it decided first")
		}
		return p, preparedRow.Put(r, made+1)
	})
}

// ChangePrepared replaces what was prepared and was seen at version. The error
// is that of Prepare, or Conflict with both versions if the edit was stale.
func (svc *Service) ChangePrepared(
	ctx context.Context, by domain.Actor, id string, version uint64, in referral.NewDraft,
) (referral.Draft, error) {
	return svc.keepPrepared(ctx, by, in, func(r *domain.GuardedTx) (referral.Draft, error) {
		now, err := svc.OpenPrepared(r, by, id)
		switch {
		case err != nil:
		case now.Version != version && !onlyFollowedSince(now, version, in):
			err = svc.stalePrepared(r, by, now, &in)
		case !now.Open():
			err = domain.Conflict.Because("this was decided already")
		}
		return now, err
	})
}

// onlyFollowedSince reports whether an edit of an earlier version is safe: no colleague has changed p since,
// and the edit says what it took from the case.
func onlyFollowedSince(p referral.Draft, version uint64, in referral.NewDraft) bool {
	return in.Prefill != nil && p.Source != nil && p.Source.Saved <= version && version < p.Version
}

// keepPrepared checks in, and writes it into the preparation that target returns.
func (svc *Service) keepPrepared(
	ctx context.Context, by domain.Actor, in referral.NewDraft, target func(*domain.GuardedTx) (referral.Draft, error),
) (referral.Draft, error) {
	if err := domain.JoinFieldErrors(in.Check(svc.cfg.Balai)...); err != nil {
		return referral.Draft{}, err
	}
	if in.Offer != nil {
		whole, err := svc.cfg.Obstacles.CheckTerms(*in.Offer)
		if err != nil {
			return referral.Draft{}, err
		}
		in.Offer = &whole
	}
	act := domain.PrepareOffer
	if in.Handoff != "" {
		act = domain.PrepareAnswer
	}
	var p referral.Draft
	err := svc.cfg.WriteVia(ctx, by, act, "prepare", func(r *domain.GuardedTx) (err error) {
		if p, err = target(r); err != nil {
			return err
		}
		r.Line.Handoff = in.Handoff
		if err := svc.openAbout(r, by, in.Handoff, in.About()); err != nil {
			return err
		}
		if err := svc.cfg.Obstacles.OpenPrevious(r, by, in.Offer); err != nil {
			return err
		}
		if p, err = svc.orFirstTry(r, by, p, in); err != nil {
			return err
		}
		owner, err := svc.locatePrepared(r, &p, in)
		if err != nil {
			return err
		}
		if err := svc.cfg.Families.CheckPreparedSeparation(r, by, in); err != nil {
			return err
		}
		r.Line.Case = p.Case
		if p, err = svc.storeContent(r, owner, p, in); err != nil {
			return err
		}
		p, err = svc.showPrepared(r, by, p)
		return err
	})
	return stored.ZeroOnError(p, err)
}

// orFirstTry returns target, unless that is new and in repeats an open preparation.
func (svc *Service) orFirstTry(
	r *domain.GuardedTx, by domain.Actor, target referral.Draft, in referral.NewDraft,
) (referral.Draft, error) {
	if isNew := target.Version == 0; !isNew {
		return target, nil
	}
	first, found, err := svc.firstTry(r, by, in)
	if err != nil || !found {
		return target, err
	}
	first.By, first.Name = by.User, by.Name
	return first, nil
}

// storeContent writes in as the next version of p, unless the head could not sign that.
func (svc *Service) storeContent(tx domain.Tx, owner string, p referral.Draft, in referral.NewDraft) (referral.Draft, error) {
	p, err := svc.withContent(tx, p, in)
	if err != nil {
		return p, err
	}
	list := svc.cfg.Obstacles.PreparedObstacles(tx, p)
	if err := list.RefusalToPrepare(in); err != nil {
		return p, err
	}
	if p.Source != nil {
		p.Source.LackedConsent = slices.ContainsFunc(list, obstacles.Obstacle.LacksConsent)
	}
	return p, PutPrepared(tx, owner, p)
}

// actNames are the names of all acts on a handoff that people take.
func actNames() (all []string) {
	for a := range permission.RightFor {
		all = append(all, a.String())
	}
	slices.Sort(all)
	return all
}

// locatePrepared returns the owner to store a preparation under, and notes its case and recipient in p.
func (svc *Service) locatePrepared(tx domain.Tx, p *referral.Draft, in referral.NewDraft) (owner string, err error) {
	if in.Offer != nil {
		p.Case, p.To = in.Offer.Cases[0], in.Offer.To
		return string(p.Case), nil
	}
	if in.Outside != nil {
		to, err := partner.ForReferral(tx, in.Outside.Partner)
		p.Case, p.To, p.Partner = in.Case, to.Code, to.Name
		return string(p.Case), err
	}
	rec, err := record.Need(tx, in.Handoff)
	if err != nil {
		return "", err
	}
	a, ok := ledger.ParseAct(in.Act)
	if _, mine := permission.RightFor[a]; !ok || !mine {
		return "", domain.JoinFieldErrors(domain.FieldError{Field: "act", Words: "must be one of: " + strings.Join(actNames(), ", ")})
	}
	p.Case, p.To = rec.Case, rec.Other()
	return rec.Held, nil
}

// openAbout opens each case of an offer, or the handoff that is answered.
func (svc *Service) openAbout(r *domain.GuardedTx, by domain.Actor, h domain.HandoffID, cases []domain.CaseID) error {
	if h == "" {
		return permission.OpenCases(r, domain.PrepareOffer, cases...)
	}
	rec, err := record.Need(r, h)
	if err != nil {
		return err
	}
	return svc.cfg.Permissions.OpenToPrepare(r, by, rec)
}

// OpenPrepared returns a preparation to somebody who could have made it, and names it in the trail.
// One that is secret to them is like one that never was.
func (svc *Service) OpenPrepared(r *domain.GuardedTx, by domain.Actor, id string) (referral.Draft, error) {
	c, h, all, _, err := preparedAbout(r, id)
	if err == nil {
		r.Line.Case, r.Line.Handoff = c, h
		err = svc.openAbout(r, by, h, all)
	}
	if errors.Is(err, domain.NotFound) {
		err = errNoPrepared
	}
	if err != nil {
		return referral.Draft{}, err
	}
	return loadPrepared(r, id)
}

// Prepared returns one preparation, brought up to date with its cases. It audits the read before it returns.
func (svc *Service) Prepared(ctx context.Context, by domain.Actor, id string) (p referral.Draft, err error) {
	p, err = svc.readFollowed(ctx, by, id, svc.followAndStore)
	if errors.Is(err, domain.Unavailable) { // the disk may be full
		p, err = svc.readFollowed(ctx, by, id, svc.followUnstored)
	}
	return stored.ZeroOnError(p, err)
}

// hideHandedOver leaves out of p what was written about people whom another balai has now.
func (svc *Service) hideHandedOver(tx domain.Tx, by domain.Actor, p referral.Draft) (referral.Draft, error) {
	p.What.Said.Separation = svc.cfg.Families.VisibleSeparation(tx, by, p.What)
	about := p.What.About()
	if len(about) == 0 && p.Case != "" {
		about = []domain.CaseID{p.Case}
	}
	for _, id := range about {
		c, err := domain.UnopenedCase(tx, id)
		if errors.Is(err, domain.NotFound) { // erased
			continue
		}
		if err != nil {
			return p, err
		}
		whole, err := c.Sees(tx, svc.cfg.Authorizer, by)
		if err != nil {
			return p, err
		}
		if whole {
			continue
		}
		p.Talk, p.What.Note, p.What.Said = nil, "", referral.StepInput{}
		if o := p.What.Offer; o != nil {
			p.What.Offer = &referral.NewOffer{Kind: o.Kind, Cases: o.Cases, To: o.To}
		}
		if o := p.What.Outside; o != nil {
			p.What.Outside = &referral.NewPartnerReferral{Partner: o.Partner}
		}
	}
	return p, nil
}

// Preparations returns what waits for somebody and by may see, oldest first,
// without what was written in it.
func (svc *Service) Preparations(ctx context.Context, by domain.Actor) (list []referral.Draft, err error) {
	err = svc.cfg.Peek(ctx, by, permission.RightToList, "prepared handoff", func(r *domain.GuardedTx) error {
		if err := r.May(permission.RightToList, nil); err != nil {
			return err
		}
		ids, err := openPreparedIDs(r)
		for _, id := range ids {
			switch p, err := svc.OpenPrepared(r, by, id); {
			case err == nil:
				p.What, p.Talk = referral.NewDraft{Handoff: p.What.Handoff, Act: p.What.Act}, nil
				p.Source = nil
				list = append(list, p)
			case !errors.Is(err, domain.NotFound) && !errors.Is(err, domain.Forbidden):
				return err
			}
		}
		return err
	})
	slices.SortFunc(list, func(a, b referral.Draft) int {
		return cmp.Or(a.Created.Compare(b.Created), strings.Compare(a.ID, b.ID))
	})
	return list, err
}

// SendOutside sends a letter to a partner, and tells its author: the letter is on paper, and
// somebody has to bring it there.
func (svc *Service) SendOutside(
	ctx context.Context, by domain.Actor, p referral.Draft, done func(*domain.GuardedTx, ...domain.HandoffID) error,
) error {
	return svc.cfg.WriteVia(ctx, by, domain.Offer, "sign", func(r *domain.GuardedTx) error {
		r.Line.Case = p.Case
		if err := permission.OpenCases(r, domain.Offer, p.Case); err != nil {
			return err
		}
		o, err := svc.cfg.Partners().Send(r, by, p.Case, *p.What.Outside)
		if err != nil {
			return err
		}
		if svc.cfg.Notify != nil && p.By != by.User && !o.SignedLater {
			n := access.Notice{
				Kind:   access.NoticeLetter,
				Case:   p.Case,
				Number: o.Number,
				About:  string(o.ID),
				By:     o.Name,
			}
			if err := svc.cfg.Notify(r, n, p.By); err != nil {
				return err
			}
		}
		return done(r, o.ID)
	})
}

// DecidePrepared notes what became of a preparation that was seen at version.
func (svc *Service) DecidePrepared(
	r *domain.GuardedTx, by domain.Actor, p *referral.Draft, version uint64, state string, sent []domain.HandoffID,
) error {
	_, _, _, newest, err := preparedAbout(r, p.ID)
	if err == nil && newest != p.Version { // it may be about somebody else by now
		_, err = svc.OpenPrepared(r, by, p.ID)
	}
	if err != nil {
		return err
	}
	now, err := loadPrepared(r, p.ID)
	if err != nil {
		return err
	}
	switch {
	case !now.Open():
		return domain.Conflict.Because("this was decided already")
	case now.Version != version:
		return svc.stalePrepared(r, by, now, nil)
	}
	if state == referral.PreparedDropped {
		if err := svc.tellOverruled(r, by, now, true); err != nil {
			return err
		}
	}
	now.State, now.Version, now.Changed, now.Sent = state, now.Version+1, svc.cfg.Records.Now(), sent
	now.Talk = append(now.Talk, p.Talk[min(len(now.Talk), len(p.Talk)):]...)
	if now.Source != nil {
		now.Source.Saved = now.Version
	}
	if now.Source != nil && !now.Open() {
		now.Source = &referral.DraftSource{Groups: now.Source.Groups}
	}
	if !now.Open() {
		now.What = withHealths(now.What, nil)
	}
	now.Blocked = false
	if *p, err = svc.showPrepared(r, by, now); err != nil {
		return err
	}
	owner, err := preparedPlaceOf(r, p.ID)
	if err != nil {
		return err
	}
	return PutPrepared(r, owner.Owner, now)
}

// ReturnPrepared sends back what waits, with a note for its author. Authors cannot send back
// their own work.
func (svc *Service) ReturnPrepared(
	ctx context.Context, by domain.Actor, id string, version uint64, text string,
) (referral.Draft, error) {
	return svc.returnOrDropPrepared(ctx, by, id, version, referral.PreparedReturned, text)
}

// DropPrepared ends what was prepared: it will not be sent.
func (svc *Service) DropPrepared(ctx context.Context, by domain.Actor, id string, version uint64) (referral.Draft, error) {
	return svc.returnOrDropPrepared(ctx, by, id, version, referral.PreparedDropped, "")
}

func (svc *Service) returnOrDropPrepared(
	ctx context.Context, by domain.Actor, id string, version uint64, state, text string,
) (p referral.Draft, err error) {
	err = svc.cfg.WriteVia(ctx, by, domain.PrepareOffer, "prepared "+state, func(r *domain.GuardedTx) error {
		if p, err = svc.OpenPrepared(r, by, id); err != nil {
			return err
		}
		if state == referral.PreparedReturned {
			if p.By == by.User {
				return domain.Conflict.Because("you prepared this yourself: change it, or drop it")
			}
			word := referral.Aside{By: by.User, Name: by.Name, At: svc.cfg.Records.Now(), Text: strings.TrimSpace(text)}
			if err := domain.JoinFieldErrors(word.Check()...); err != nil {
				return err
			}
			p.Talk = append(p.Talk, word)
		}
		return svc.DecidePrepared(r, by, &p, version, state, nil)
	})
	return stored.ZeroOnError(p, err)
}

func preparedPlaceOf(tx domain.Tx, id string) (draftPlace, error) {
	return preparedIndexTable.Need(tx, domain.NodeOwner, id, errNoPrepared)
}

func loadPrepared(tx domain.Tx, id string) (p referral.Draft, err error) {
	mark, err := preparedPlaceOf(tx, id)
	if err != nil {
		return p, err
	}
	return referral.PreparedTable.Need(tx, mark.Owner, id, errNoPrepared)
}

// preparedAbout returns the ids that the access check has to judge for a preparation, and its version.
func preparedAbout(tx domain.Tx, id string) (c domain.CaseID, h domain.HandoffID, all []domain.CaseID, version uint64, err error) {
	p, err := loadPrepared(domain.UnguardedTx(tx), id)
	return p.Case, p.What.Handoff, p.What.About(), p.Version, err
}

func PutPrepared(tx domain.Tx, owner string, p referral.Draft) error {
	old, err := preparedPlaceOf(tx, p.ID)
	if err == nil && old.Owner != owner { // another case comes first now
		if err := tx.Delete(table.Prepared, old.Owner, p.ID); err != nil {
			return fmt.Errorf("move prepared %s: %w", p.ID, err)
		}
	}
	if err := referral.PreparedTable.Put(tx, owner, p.ID, p); err != nil {
		return fmt.Errorf("write prepared %s: %w", p.ID, err)
	}
	return preparedIndexTable.Put(tx, domain.NodeOwner, p.ID, draftPlace{Owner: owner, Open: p.Open()})
}

// openPreparedIDs returns the ids of what waits.
func openPreparedIDs(tx domain.Tx) ([]string, error) {
	return preparedIndexTable.IDsWhere(tx, func(m draftPlace) bool { return m.Open })
}
