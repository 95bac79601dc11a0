package caseload

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/writehook"
	"serasi/node/domain/input/spelling"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// maxDoubles is the most possible doubles that one intake reports.
const maxDoubles = 5

// Open opens a case for a new person, or a new episode of a known one. It works
// without a NIK, a name, a network or another balai. Warnings tell what is
// doubtful; they never block.
//
// The error is Invalid with the fields at fault, Forbidden, or NotFound if
// in.Again or in.Mother name no case here that by may find.
func (cs *Cases) Open(ctx context.Context, by domain.Actor, in domain.Intake) (domain.Case, domain.Person, []domain.Warning, error) {
	now := cs.now()
	if in.At.IsZero() {
		in.At = now
	}
	var unclear string
	in.Claims, unclear = domain.ResolveRegions(in.Claims)
	in.Claims = cs.stampClaims(in.Claims, by.User, now)
	faults := append(in.Check(domain.Listed(in.At.In(cs.cfg.Zone))), futureTimeFieldErrors(in.At, now)...)
	faults = append(faults, domain.CheckBirths("claims", in.Claims, cs.day(now))...)
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return domain.Case{}, domain.Person{}, nil, err
	}
	doubles, unseen, err := cs.doubleWarnings(ctx, by, in)
	if err != nil {
		return domain.Case{}, domain.Person{}, nil, err
	}
	var o Opening
	err = cs.cfg.WriteVia(ctx, by, domain.Register, ofCase, func(r *domain.GuardedTx) error {
		f, p, err := cs.openCase(r, by, in, now, unseen)
		if err != nil {
			return err
		}
		r.Line.Case, r.Line.Person = f.c.ID, p.ID
		o = Opening{f.c, p, slices.Concat(domain.Doubts(f.c, p, now.In(cs.cfg.Zone)), domain.UnclearPlace(unclear), doubles)}
		writehook.Returns(ctx, func() Opening { return o })
		return nil
	})
	if err != nil {
		return domain.Case{}, domain.Person{}, nil, err
	}
	return o.Case, o.Person, o.Warnings, nil
}

// An Opening is what Open returns.
type Opening struct {
	Case     domain.Case
	Person   domain.Person
	Warnings []domain.Warning
}

// openCase asks the authorizer, writes the case of an intake, and tells the leads of the cases that may be
// of the same person and are hidden from by.
func (cs *Cases) openCase(
	tx domain.Tx, by domain.Actor, in domain.Intake, now time.Time, unseen []domain.Case,
) (f *caseTx, p domain.Person, err error) {
	if f, err = cs.beginCase(tx, by, cs.newCase(by, in), now); err == nil {
		p, err = f.enrol(by, in)
	}
	if err != nil {
		return nil, p, err
	}
	if err := f.defaultMode(); err != nil {
		return f, p, err
	}
	if err := f.saveNew(); err != nil {
		return f, p, err
	}
	if err := f.correctFormer(in.Again); err != nil {
		return f, p, err
	}
	if err := f.checkIntake(); err != nil {
		return f, p, err
	}
	return f, p, cs.hidden.NotifyLeads(tx, by, unseen, f.c.ID)
}

// stampClaims says who wrote the claims down, when and where. What is typed at the
// desk was stated by somebody, unless the desk says that it is firmer or weaker.
func (cs *Cases) stampClaims(claims []domain.IdentityDetail, by domain.UserID, now time.Time) []domain.IdentityDetail {
	claims = slices.Clone(claims)
	for i := range claims {
		c := &claims[i]
		c.By, c.At, c.Balai = by, now, cs.cfg.Balai
		c.Standing = cmp.Or(c.Standing, domain.Stated)
		if c.Kind == domain.DetailRegion {
			c.Value = domain.RegionCode(c.Value)
		}
		if c.Kind == domain.DetailPhone {
			c.Value = spelling.TidyPhone(c.Value)
		}
		*c = c.WithVillageInValue()
	}
	return claims
}

// newCase makes the case of an intake: whoever opens it leads it, if that is a
// social worker and nobody else was named.
func (cs *Cases) newCase(by domain.Actor, in domain.Intake) domain.Case {
	c := in.Case()
	c.ID, c.Handle, c.By = domain.CaseID(cs.cfg.NewID()), cs.cfg.NewID(), by.User
	if c.Lead == "" && slices.Contains(by.Roles, domain.Worker) {
		c.Lead = by.User
	}
	c.Unit = cmp.Or(c.Unit, by.Unit)
	return c
}

// beginCase asks the authorizer for a new case, which is not stored yet.
func (cs *Cases) beginCase(tx domain.Tx, by domain.Actor, c domain.Case, now time.Time) (*caseTx, error) {
	return &caseTx{Cases: cs, tx: tx, by: by.User, c: c, now: now}, cs.unlock(tx, by, domain.Register, c.ID, nil)
}

// enrol makes the person of a new case, or adds the case to a person who is
// registered here already.
func (f *caseTx) enrol(by domain.Actor, in domain.Intake) (domain.Person, error) {
	f.alreadyWaits = in.AlreadyWaits
	if in.Again != "" {
		return f.enrolAgain(by, in)
	}
	p := f.newPerson(domain.PersonID(f.cfg.NewID()), in.Claims)
	p.Unborn = in.Unborn
	if in.Mother != "" {
		mother, err := f.findableCase(f.tx, by, in.Mother)
		if err != nil {
			return p, err
		}
		p.Mother = mother.Person
		if err := putRelation(f.tx, f.c.ID, Relation{Other: mother.ID, Kind: "parent"}); err != nil {
			return p, err
		}
	}
	return p, f.putPerson(p)
}

// enrolAgain adds the case to the person of a former one, if by may read that, or if
// the same colleague leads both. Else the person is somebody new, known by what was
// typed; the two records are joined, as by says they are one, and nothing of the one
// shows in the other until inheritIdentity. Whoever leads the former case is told, unless the new one is more secret.
//
// A secret case shares no claims. It gives name, sex, birth and NIK to a new episode that is as
// secret; any other needs a name of its own.
func (f *caseTx) enrolAgain(by domain.Actor, in domain.Intake) (domain.Person, error) {
	former, err := f.findableCase(f.tx, by, in.Again)
	if err != nil {
		return domain.Person{}, err
	}
	if err := f.tellAgain(by, former); err != nil {
		return domain.Person{}, err
	}
	switch err := f.authorizer.Check(f.tx, by, domain.ReadCase, &former); {
	case errors.Is(err, domain.Forbidden) && (former.Lead == "" || former.Lead != f.c.Lead || former.State == domain.HandedOver):
		return f.enrolBeside(in, former)
	case err != nil && !errors.Is(err, domain.Forbidden):
		return domain.Person{}, err
	}
	typed := f.newPerson(former.Person, in.Claims)
	earlier, err := domain.EpisodesIncludingConfidential(f.tx, former)
	if err != nil {
		return typed, err
	}
	p, known := append(slices.Clip(earlier), domain.Episodes{{Case: f.c, Own: typed}}...).PersonOf(f.c.ID), earlier.PersonOf(former.ID)
	own := typed
	if f.c.Covers(former) {
		own.Claims = slices.Concat(identityFor(f.c, p, known), keepingKnownName(in.Claims, earlier.PersonOf(f.c.ID)))
	} else if hasName(known) && !hasName(p) {
		return typed, domain.JoinFieldErrors(
			domain.FieldError{Field: "claims", Words: "needs a name: a new episode takes none from a confidential case"},
		)
	}
	if err := f.putEpisode(own, earlier); err != nil {
		return typed, err
	}
	if err := f.authorizer.Check(f.tx, by, domain.ReadCase, &f.c); errors.Is(err, domain.Forbidden) {
		// Whoever may open a case but not read it is shown what was typed, and not what others have learnt
		// about the person.
		return typed, nil
	} else if err != nil {
		return typed, err
	}
	return domain.PersonFor(f.tx, f.authorizer, by, f.c)
}

// whyNewEpisode is the reason of a verdict that the node wrote as a case was opened.
const whyNewEpisode = "episode baru"

// enrolBeside makes a record of its own for a person who is registered here.
func (f *caseTx) enrolBeside(in domain.Intake, former domain.Case) (domain.Person, error) {
	p := f.newPerson(domain.PersonID(f.cfg.NewID()), in.Claims)
	_, err := f.judge(former, domain.Judgement{Verdict: domain.SameOne, Why: whyNewEpisode, By: f.by, At: f.now})
	if err != nil {
		return p, err
	}
	return p, f.putPerson(p)
}

// tellAgain leaves a line in the trail of a former case, and notifies its lead. Of an episode
// that is more secret it tells nothing.
func (f *caseTx) tellAgain(by domain.Actor, former domain.Case) error {
	if !former.Covers(f.c) {
		return nil
	}
	if err := f.record(f.tx, by, domain.Register, ofEpisode, former); err != nil || f.cfg.NotifyLead == nil {
		return err
	}
	return f.cfg.NotifyLead(f.tx, former, access.Notice{
		Kind:   access.NoticeEpisode,
		Case:   former.ID,
		Number: former.Number,
		About:  string(f.c.ID),
		By:     by.Name,
	}, by.User)
}

// findableCase returns a case that by may find. Any other case gives the same error as one that does not
// exist.
func (cs *Cases) findableCase(tx domain.Tx, by domain.Actor, id domain.CaseID) (domain.Case, error) {
	c, ok, err := cs.listed(tx, by, domain.Find, id)
	if !ok {
		err = cmp.Or(err, cs.authorizer.Check(tx, by, domain.Find, nil), errNoCase)
	}
	return c, err
}

// checkNewLead refuses a new worker of the case who cannot work with it.
func (f *caseTx) checkNewLead() error {
	if f.c.Lead == f.was.Lead {
		return nil
	}
	_, faults, err := domain.MayWork(f.tx, "lead", f.c.Lead, true)
	return errors.Join(domain.JoinFieldErrors(faults...), err)
}

// Entrust gives a case that is here or on its way to a worker, as somebody said with a
// step of the handoff that brings it. The caller has asked the authorizer.
func (cs *Cases) Entrust(tx domain.Tx, by domain.UserID, id domain.CaseID, worker domain.UserID) error {
	f, err := cs.loadCase(tx, id, by)
	if err != nil || f.c.Lead == worker {
		return err
	}
	u, faults, err := domain.MayWork(tx, "worker", worker, true)
	if err := errors.Join(err, domain.JoinFieldErrors(faults...), assignable(f.c)); err != nil {
		return err
	}
	f.c.Lead = worker
	if u.Unit != "" || f.c.Unit == access.LostUnitOfCase {
		f.c.Unit = u.Unit
	}
	if err := f.Step(domain.HistoryEntry{What: domain.WasEdited}); err != nil {
		return err
	}
	return f.Save(false)
}

// GiveWorker gives a worker to a case that nobody looks after. Whoever is on duty may,
// and sees no more of the case than before.
//
// The error is Conflict if somebody looks after it by now, Invalid with the field
// "worker", Forbidden or NotFound, or that of Edit if the case is closed or elsewhere.
func (cs *Cases) GiveWorker(ctx context.Context, by domain.Actor, id domain.CaseID, worker domain.UserID) error {
	return cs.cfg.WriteVia(ctx, by, domain.Entrust, ofCase, func(r *domain.GuardedTx) error {
		c, err := r.Case(domain.Entrust, id)
		if errors.Is(err, domain.Forbidden) { // secrecy does not narrow this right, but whoever lacks it must not learn of the case
			if _, secret := r.Case(domain.Find, id); errors.Is(secret, domain.NotFound) {
				return secret
			}
		}
		if err != nil {
			return err
		}
		has, faults, err := domain.MayWork(r, "lead", c.Lead, true)
		switch {
		case err != nil:
			return err
		case c.Lead != worker && has.ID != "" && len(faults) == 0:
			return domain.Conflict.Because("somebody looks after this case already")
		}
		u, _, err := domain.MayWork(r, "worker", worker, true)
		if err != nil {
			return err
		}
		if u.ID == "" {
			return domain.JoinFieldErrors(domain.FieldError{Field: "worker", Words: "is not the account of a colleague"})
		}
		return cs.Entrust(r, by.User, id, worker)
	})
}

// saveNew gives a new case its numbers and writes it.
func (f *caseTx) saveNew() error {
	f.isBeingOpened = true
	if !f.alreadyWaits {
		if err := feature.CheckIntake(f.tx); err != nil {
			return err
		}
	}
	all, err := f.episodes()
	if err := cmp.Or(err, domain.JoinFieldErrors(beforeBirthFieldErrors("at", f.day(f.c.Opened), all.PersonOf(f.c.ID))...)); err != nil {
		return err
	}
	f.c.Clock = f.c.Opened.Equal(f.now) && f.clockIsWrong()
	if err := f.checkNewLead(); err != nil {
		return err
	}
	if err := restorestate.NotBehind(f.tx); err != nil {
		return err
	}
	if err := f.numbers.Number(f); err != nil {
		return err
	}
	if err := f.numbers.Register(f); err != nil {
		return err
	}
	return f.Save(true)
}

// checkBeforeImport makes the checks of saveNew that do not depend on the person. An import commits its batch also when
// a row is refused, so a refusal after the first write would leave the person's rows behind without a case.
func (f *caseTx) checkBeforeImport() error {
	return cmp.Or(f.checkNewLead(), feature.CheckIntake(f.tx), restorestate.NotBehind(f.tx))
}

// doubleWarnings asks the index who the person of an intake may be already. It tells of those
// whom by may find, and returns the cases of the others. The error is only Forbidden: doubles that
// cannot be read keep nobody out.
func (cs *Cases) doubleWarnings(ctx context.Context, by domain.Actor, in domain.Intake) (told []domain.Warning, unseen []domain.Case, err error) {
	if !cs.indexer.IsReady() {
		if in.Again == "" {
			told = []domain.Warning{{Code: "double", Words: "the search index is still being built; look for an earlier registration later"}}
		}
		return told, nil, nil
	}
	// Ask for more than maxDoubles, because by may not find some of them.
	matches := cs.cfg.Index.Doubles(domain.Person{Claims: in.Claims}, 4*maxDoubles)
	if len(matches) == 0 {
		return nil, nil, nil
	}
	var may []domain.CaseID
	err = cs.cfg.Peek(ctx, by, domain.Register, ofCase, func(r *domain.GuardedTx) (err error) {
		if err := r.May(domain.Register, nil); err != nil {
			return err
		}
		if may, err = cs.findableMatches(r, by, matches, maxDoubles); err == nil {
			unseen, err = cs.hidden.Among(r, by, perhapsHidden(matches))
		}
		return err
	})
	if errors.Is(err, domain.Forbidden) {
		return nil, nil, err
	} else if err != nil {
		cs.cfg.Log.Warn("possible doubles could not be read", "err", err)
	}
	if len(may) > 0 && in.Again == "" {
		told = []domain.Warning{{Code: "double", Words: "this person may be registered here already", Cases: may}}
	}
	return told, unseen, nil
}
