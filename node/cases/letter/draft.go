package letter

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// draftRequest is a letter about to be written and what it is about.
type draftRequest struct {
	in   NewLetter
	h    *referral.Handoff
	act  string             // the act that calls for it, if one does
	said referral.StepInput // along with that act, which may wait for the ledger still

	to    Addressee // a partner that runs no node,
	reply string    // and the code it answers with

	toPartner domain.BalaiCode // the code of that partner, when a draft follows its case without its referral at hand
}

// key identifies the letter of a handoff: there is one of each kind, and one for each
// different answer.
func (b draftRequest) key() string {
	key := "handoff " + string(b.in.Handoff) + " " + string(b.in.Kind)
	if b.in.Kind == AnswerLetter {
		key += " " + answerWords[b.answer()]
	}
	return key
}

// answer is the act or stage that says what was answered.
func (b draftRequest) answer() string {
	if b.h == nil {
		return ""
	}
	return cmp.Or(answering(b.act), answering(b.h.Pending), b.h.Stage)
}

// Begin writes the draft of a letter, filled with what is known. A handoff has one valid
// letter of each kind: a second call returns the first letter.
//
// The error is Invalid, NotFound, Forbidden, or Conflict if the handoff has not reached that
// step.
func (svc *Service) Begin(ctx context.Context, by domain.Actor, in NewLetter) (View, error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return View{}, err
	}
	b := draftRequest{in: in}
	if in.Handoff != "" {
		h, err := svc.cfg.Handoffs.Get(ctx, by, in.Handoff)
		if err != nil {
			return View{}, err
		}
		b.in.Case = cmp.Or(b.in.Case, h.Case)
		if err := checkHandoff(b.in, h); err != nil {
			return View{}, err
		}
		b.h = &h
	}
	return svc.writeAndShow(ctx, by, "", func(r *domain.GuardedTx) (*file, error) {
		r.Line.Case, r.Line.Handoff = b.in.Case, in.Handoff
		if b.in.Case == "" {
			r.Line.Act = string(domain.PrepareAnswer)
		}
		switch have, err := svc.existingLetter(r, b); {
		case err != nil:
			return nil, err
		case have != "":
			return open(r, have)
		}
		if err := openSubject(r, b.in); err != nil {
			return nil, err
		}
		return svc.begin(r, by, b)
	})
}

// openSubject opens the case that a new letter is about. Without one, begin asks about the offer.
func openSubject(r *domain.GuardedTx, in NewLetter) error {
	if in.Case == "" {
		return r.May(domain.PrepareAnswer, nil)
	}
	_, err := r.Case(domain.ReadCase, in.Case)
	r.Line.Person = "" // the lines of letters name the case alone
	return err
}

// checkHandoff says whether this balai writes such a letter of a handoff.
func checkHandoff(in NewLetter, h referral.Handoff) error {
	switch in.Kind {
	case ReferralLetter:
		if h.Box != referral.Out {
			return domain.Conflict.Because("the balai that refers writes this letter")
		}
	case AnswerLetter:
		if h.Box != referral.In {
			return domain.Conflict.Because("the balai that was asked writes this letter")
		}
	case HandoverLetter:
		if h.Kind != referral.Transfer || h.Box != referral.In {
			return domain.Conflict.Because("the balai that receives the person writes this record")
		}
	}
	if in.Case != "" && h.Case != "" && in.Case != h.Case {
		return domain.JoinFieldErrors(domain.FieldError{Field: "case", Words: "is not the case of this handoff"})
	}
	return nil
}

// existingLetter returns the letter of a handoff that was begun before and still holds, or "".
func (svc *Service) existingLetter(tx domain.Tx, b draftRequest) (ID, error) {
	if b.h == nil {
		return "", nil
	}
	have, err := svc.lookup(tx, b.key())
	if err != nil || have == "" {
		return "", err
	}
	k, err := cardOf(tx, ID(have))
	if err != nil || k.State == Dropped || k.Revoked {
		return "", err
	}
	return k.ID, nil
}

func (svc *Service) begin(tx domain.Tx, by domain.Actor, b draftRequest) (*file, error) {
	var c *domain.Case
	if b.in.Case != "" {
		here, err := domain.CaseOf(tx, b.in.Case)
		if err != nil {
			return nil, err
		}
		c = &here
	}
	if err := svc.mayPrepare(by, &file{tx: tx, c: c, l: Letter{Handoff: b.in.Handoff}}); err != nil {
		return nil, err
	}
	known, err := svc.gatherFacts(tx, by, c, b)
	if err != nil {
		return nil, err
	}
	f := &file{tx: tx, c: c, l: svc.draft(by, b, c, known)}
	s, err := svc.settings(tx)
	if err != nil {
		return nil, err
	}
	f.l.Copies = s.CopiesOn(f.l.Kind, svc.today())
	if n, ok := s.NumberingOn(f.l.Kind, svc.today()); ok {
		f.l.Class = n.Class
	}
	f.owner = string(f.l.ID)
	if c != nil {
		f.owner = string(c.ID)
	}
	if b.h != nil {
		if err := svc.putLookup(tx, b.key(), string(f.l.ID)); err != nil {
			return nil, err
		}
	}
	if err := svc.startFollowing(f, by, b.partner()); err != nil {
		return nil, err
	}
	return f, f.save()
}

// draft is the letter as it begins.
func (svc *Service) draft(by domain.Actor, b draftRequest, c *domain.Case, known facts) Letter {
	now := svc.cfg.Clock()
	t := svc.kinds.Kinds[b.in.Kind]
	l := Letter{
		ID:      ID(svc.cfg.NewID()),
		Kind:    b.in.Kind,
		State:   Draft,
		Case:    b.in.Case,
		Handoff: b.in.Handoff,
		Balai:   svc.cfg.Balai,
		Nature:  OrdinaryLetter,
		Subject: t.Subject,
		Boxes:   t.Boxes,
		Parts:   t.withUnit(svc.cfg.UnitName).fill(known),
		By:      by.User,
		Created: now,
		Changed: now,
		Steps:   []Step{{Act: Write, At: now, By: by.User, Name: by.Name}},
	}
	if c != nil {
		l.CaseNumber = c.Number
		if c.Urgency == domain.Within24h || l.Kind == ReferralLetter && urgencyText(*c, b.h) != "" {
			l.Nature = UrgentLetter
		}
		if c.NeedsGrant() {
			l.Nature = SecretLetter
		}
	}
	if b.h != nil {
		l.To = b.addressee()
		if b.reply == "" {
			l.To.Name = "Kepala " + svc.cfg.Name(l.To.Balai, svc.today())
		} else {
			at := slices.IndexFunc(l.Parts, func(p Part) bool { return p.Key == "answer" })
			l.Parts[at].Rows = append(l.Parts[at].Rows, Row{Name: "Kode balasan", Value: b.reply}, Row{
				Name:  replyPageRow,
				Value: known.one["site"],
			})
		}
		if c == nil && b.h.Summary != nil {
			l.CaseNumber = b.h.Summary.Number
		}
	}
	svc.kinds.arrange(&l, known.one["initials"], l.CaseNumber)
	return l
}

// Edit changes a draft that was read at version.
//
// The error is Invalid with the fields, NotFound, Forbidden, or Conflict: with
// both texts if somebody else changed it meanwhile.
func (svc *Service) Edit(ctx context.Context, by domain.Actor, id ID, version uint64, p Patch) (View, error) {
	if err := domain.JoinFieldErrors(p.Check()...); err != nil {
		return View{}, err
	}
	return svc.write(ctx, by, id, string(Write), func(f *file) error {
		if err := cmp.Or(svc.mayPrepare(by, f), svc.checkSeesAll(f, by), f.l.checkRewritable()); err != nil {
			return err
		}
		if f.l.State != Draft {
			return domain.Conflict.Because("only a draft can be changed; a signed letter is corrected by a new one")
		}
		yours := f.l
		if err := svc.patch(f, &yours, p); err != nil {
			return err
		}
		if version != f.l.Version {
			return domain.Stale(f.l, yours)
		}
		if err := svc.markReviewed(f); err != nil {
			return err
		}
		f.l = yours
		svc.addStep(f, by, Write, "")
		f.l.By = by.User
		return nil
	})
}

func (svc *Service) patch(f *file, l *Letter, p Patch) error {
	l.Subject, l.Enclosures = *cmp.Or(p.Subject, &l.Subject), *cmp.Or(p.Enclosures, &l.Enclosures)
	l.Class, l.To = *cmp.Or(p.Class, &l.Class), *cmp.Or(p.To, &l.To)
	if p.Copies != nil {
		l.Copies = slices.Clone(*p.Copies)
	}
	l.Parts = slices.Clone(l.Parts)
	for i, in := range p.Parts {
		at := slices.IndexFunc(l.Parts, func(have Part) bool { return have.Key == in.Key })
		if at < 0 {
			return domain.JoinFieldErrors(domain.FieldError{
				Field: fmt.Sprintf("parts.%d.key", i),
				Words: "is no part of this letter",
			})
		}
		l.Parts[at].Rows, l.Parts[at].Text = in.Rows, in.Text
	}
	if p.Nature == nil || *p.Nature == l.Nature {
		return nil
	}
	if f.c != nil && f.c.NeedsGrant() && *p.Nature != SecretLetter {
		return domain.JoinFieldErrors(domain.FieldError{Field: "nature", Words: "must be confidential, because the case is"})
	}
	l.Nature = *p.Nature
	initials, err := svc.initials(f)
	if err != nil {
		return err
	}
	svc.kinds.arrange(l, initials, l.CaseNumber)
	return nil
}

func (svc *Service) initials(f *file) (string, error) {
	if f.c == nil {
		return "", nil
	}
	p, err := domain.PersonOf(f.tx, *f.c)
	if err != nil {
		return "", err
	}
	return p.Initials(), nil
}

// Correct begins a letter that replaces a signed one and names it. The old one
// stays as it is; it is marked once the new one is signed. Asked again, the
// draft that was begun is returned.
//
// The error is NotFound, Forbidden, or Conflict if it is not signed or was
// replaced before.
func (svc *Service) Correct(ctx context.Context, by domain.Actor, id ID) (View, error) {
	return svc.writeAndShow(ctx, by, string(Correct), func(r *domain.GuardedTx) (*file, error) {
		f, err := open(r, id)
		if err != nil {
			return nil, err
		}
		if err := cmp.Or(svc.mayPrepare(by, f), svc.checkSeesAll(f, by), f.l.checkRewritable(), svc.checkIssuer(f.l)); err != nil {
			return nil, err
		}
		return svc.correct(r, f, by)
	})
}

func (svc *Service) correct(r *domain.GuardedTx, f *file, by domain.Actor) (*file, error) {
	switch {
	case !f.l.State.Final():
		return nil, domain.Conflict.Because("this letter is not signed yet; change the draft")
	case f.l.ReplacedBy != "":
		return nil, domain.Conflict.Because("this letter was replaced before; correct the newer one")
	}
	key := correctKey(f.l.ID)
	have, err := svc.lookup(f.tx, key)
	if err != nil {
		return nil, err
	}
	if have != "" {
		old, err := open(r, ID(have))
		if err != nil || old.l.State != Dropped {
			return old, err
		}
	}
	now, was := svc.cfg.Clock(), f.l
	l := Letter{
		ID:             ID(svc.cfg.NewID()),
		Kind:           was.Kind,
		State:          Draft,
		Case:           was.Case,
		CaseNumber:     was.CaseNumber,
		Handoff:        was.Handoff,
		Balai:          svc.cfg.Balai,
		Nature:         was.Nature,
		Subject:        was.Subject,
		Enclosures:     was.Enclosures,
		Class:          was.Class,
		To:             was.To,
		Parts:          was.Parts,
		Boxes:          was.Boxes,
		Copies:         was.Copies,
		Replaces:       was.ID,
		ReplacesNumber: was.Number,
		By:             by.User,
		Created:        now,
		Changed:        now,
		Steps:          []Step{{Act: Write, At: now, By: by.User, Name: by.Name}},
	}
	if err := svc.putLookup(f.tx, key, string(l.ID)); err != nil {
		return nil, err
	}
	fresh := &file{tx: f.tx, owner: f.owner, l: l, c: f.c}
	if err := svc.followCorrection(fresh, f); err != nil {
		return nil, err
	}
	return fresh, fresh.save()
}
