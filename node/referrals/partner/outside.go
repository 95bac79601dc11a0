package partner

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
)

// answerDays is how long a partner has if the letter does not say.
const answerDays = 14

// indexRow is a row of OutsideIndex: the case that owns a referral, and what lists need
// without opening that case. It holds no personal data.
type indexRow struct {
	Case  domain.CaseID    `json:"case"`
	State string           `json:"state"`
	To    domain.BalaiCode `json:"to"`
	Due   domain.Day       `json:"due"`
	At    time.Time        `json:"at"`
	Times ReferralTimes    `json:"times,omitzero"`
}

var outsideIndexTable = stored.Table[indexRow]{Name: table.OutsideIndex}

// Refer sends somebody to a partner: it makes the referral with its reply code, which the
// letter carries. Missing agreements and the like only cause warnings; a missing consent
// blocks it.
//
// The error is Invalid with the fields, NotFound, Forbidden, or Conflict if the
// case is not open here.
func (r *Register) Refer(
	ctx context.Context, by domain.Actor, id domain.CaseID, in referral.NewPartnerReferral,
) (o referral.PartnerReferral, err error) {
	if in, err = r.checked(in); err != nil {
		return o, err
	}
	err = r.cfg.WriteCase(ctx, by, domain.Offer, toPartner, id, func(tx *domain.GuardedTx, c domain.Case) error {
		o, err = r.send(tx, by, c, in)
		tx.Line.Person, tx.Line.Handoff = "", o.ID
		return err
	})
	return stored.ZeroOnError(o, err)
}

// toPartner is what the audit trail calls a letter to a partner.
const toPartner = "letter to a partner"

// Send is Refer inside a use case that has opened the case. The caller audits a refusal.
func (r *Register) Send(
	tx domain.Tx, by domain.Actor, id domain.CaseID, in referral.NewPartnerReferral,
) (o referral.PartnerReferral, err error) {
	in, faulty := r.checked(in)
	c, err := domain.CaseOf(tx, id)
	if err := cmp.Or(faulty, err, r.cfg.Authorizer.Check(tx, by, domain.Offer, &c)); err != nil {
		return o, err
	}
	if o, err = r.send(tx, by, c, in); err != nil {
		return o, err
	}
	line := by.Did(domain.Offer, toPartner)
	line.Case, line.Handoff = id, o.ID
	return o, r.cfg.Record(tx, line)
}

// checked fills in what a letter may leave out.
func (r *Register) checked(in referral.NewPartnerReferral) (referral.NewPartnerReferral, error) {
	in.Basis = cmp.Or(in.Basis, domain.ByConsent)
	in.AnswerBy = cmp.Or(in.AnswerBy, r.cfg.Today().Plus(answerDays))
	return in, domain.JoinFieldErrors(in.Check()...)
}

func (r *Register) send(
	tx domain.Tx, by domain.Actor, c domain.Case, in referral.NewPartnerReferral,
) (o referral.PartnerReferral, err error) {
	if c.State != domain.Open {
		return o, domain.Conflict.Because("case %s is %s", c.Number, c.State)
	}
	if err := restorestate.MaySend(tx, c.ID); err != nil {
		return o, err
	}
	p, err := ForReferral(tx, in.Partner)
	if err != nil {
		return o, err
	}
	permit, err := disclosure.AuthorizeDisclosure(tx, c.ID, disclosure.Partner(r.cfg.Balai, p.Code, p.Name, in.Basis), r.now())
	if err != nil {
		return o, err
	}
	b, err := r.cfg.Cases.Export(tx, permit)
	if err != nil {
		return o, err
	}
	code := newCode()
	o = referral.PartnerReferral{
		ID:       domain.HandoffID(r.cfg.NewID()),
		Case:     c.ID,
		Number:   c.Number,
		Partner:  p.Code,
		Name:     p.Name,
		State:    referral.OutsideSent,
		Letter:   in,
		Code:     spell(code),
		Initials: b.Person.Initials(),
		By:       by.User,
		At:       r.now(),
		Due:      in.AnswerBy,
		Warnings: p.Warnings(r.cfg.Today()),
		Version:  1,
	}
	if err := replyCodesTable.Put(tx, domain.NodeOwner, hashOf(code), string(o.ID)); err != nil {
		return o, fmt.Errorf("keep a reply code: %w", err)
	}
	if err := care.CountInMonth(tx, r.cfg.Today(), 1, in.Bidang.ReferredFigure()); err != nil {
		return o, err
	}
	if err := r.putOutside(tx, o); err != nil || r.cfg.Letters == nil {
		return o, err
	}
	err = r.cfg.Letters.ToPartner(tx, by, o, p.Address)
	if kind, _ := domain.Explain(err); err != nil && kind == domain.Internal {
		return o, fmt.Errorf("write the letter to a partner: %w", err)
	}
	if signed, err := isSigned(tx, o); err != nil || signed {
		return o, err
	}
	o.SignedLater = true // others check it first, or it lacks something
	return o, r.putOutside(tx, o)
}

var replyCodesTable = stored.Table[string]{Name: table.ReplyCodes}

func isSigned(tx domain.Tx, o referral.PartnerReferral) (bool, error) {
	letters, err := letter.LettersTable.Rows(tx, o.Case)
	return slices.ContainsFunc(letters, func(l letter.Letter) bool { return l.Handoff == o.ID && l.State.Final() }), err
}

// Outside returns one referral. It audits the read before it returns.
func (r *Register) Outside(ctx context.Context, by domain.Actor, id domain.HandoffID) (o referral.PartnerReferral, err error) {
	err = r.cfg.ReadVia(ctx, by, domain.ReadCase, toPartner, func(tx *domain.GuardedTx) error {
		var whole bool
		o, whole, err = openOutside(tx, domain.ReadCase, id)
		if err == nil {
			o, err = r.withVisibleText(tx, by, o, whole)
		}
		return err
	})
	if err != nil {
		return referral.PartnerReferral{}, err
	}
	return r.withOverdue(o), nil
}

// withVisibleText leaves out what the letter said once the case was handed over: only the
// answer is still to be read and closed.
// Before that, it withholds the health text from those who may not see it in the case.
func (r *Register) withVisibleText(
	tx domain.Tx, by domain.Actor, o referral.PartnerReferral, whole bool,
) (referral.PartnerReferral, error) {
	if !whole {
		o.Letter = referral.NewPartnerReferral{}
		return o, nil
	}
	c, err1 := domain.CaseOf(tx, o.Case)
	letters, err2 := letter.LettersTable.Rows(tx, o.Case)
	var madeIn []domain.ConfidentialityGroup
	if slices.ContainsFunc(letters, func(l letter.Letter) bool { return l.Handoff == o.ID && l.Secret() }) {
		madeIn = domain.ConfidentialityGroups
	}
	viewer := copyrules.Viewer{Tx: tx, Authorizer: r.cfg.Authorizer, By: by, Case: c}
	if !viewer.SeesCopy(madeIn) {
		o.Letter.Health = copyrules.Withhold(o.Letter.Health)
	}
	return o, cmp.Or(err1, err2)
}

// openOutside opens a referral for act, and reports whether the reader may see all of it.
func openOutside(tx *domain.GuardedTx, act domain.Action, id domain.HandoffID) (o referral.PartnerReferral, whole bool, err error) {
	tx.Line.Handoff = id
	m, err := indexRowOf(tx, id)
	if err != nil {
		return o, false, err
	}
	c, whole, err := tx.Seen(m.Case)
	if err == nil && c.ID == "" {
		c, err = tx.CaseBehind(domain.ReadCase, m.Case, errNoLetter) // for the words of the refusal
	}
	if tx.Line.Case = m.Case; err == nil && act != domain.ReadCase {
		err = tx.May(act, &c)
	}
	if err != nil {
		return o, false, err
	}
	o, err = loadOutside(tx, m.Case, id)
	return o, whole, err
}

// withOverdue sets whether o is overdue today.
func (r *Register) withOverdue(o referral.PartnerReferral) referral.PartnerReferral {
	o.Overdue = o.State == referral.OutsideSent && o.Due != "" && o.Due < r.cfg.Today()
	return o
}

// Outsides returns a page of the referrals that by may read: those that are
// overdue first, then the newest. Reply codes and words are left out. The page shows
// initials, so Outsides audits the read before it returns.
func (r *Register) Outsides(
	ctx context.Context, by domain.Actor, q referral.PartnerReferralQuery,
) (page domain.Page[referral.PartnerReferral], err error) {
	if !slices.Contains([]string{"", "open", "overdue", referral.OutsideSent, referral.OutsideAnswered, referral.OutsideClosed, referral.OutsideRecalled}, q.State) {
		return page, domain.JoinFieldErrors(domain.FieldError{
			Field: "state",
			Words: "must be open, overdue, sent, answered, closed or recalled",
		})
	}
	limit, err := paging.Limit(q.Limit)
	if err != nil {
		return page, err
	}
	var all []referral.PartnerReferral
	err = r.cfg.ReadVia(ctx, by, domain.ReadCase, toPartner, func(tx *domain.GuardedTx) error {
		if err := tx.May(r.rightToLook(tx, by), nil); err != nil {
			return err
		}
		return outsideIndexTable.Each(tx, domain.NodeOwner, "", func(id string, m indexRow) error {
			if q.Case != "" && m.Case != q.Case || q.Partner != "" && m.To != q.Partner {
				return nil
			}
			o, err := r.visible(tx, m, domain.HandoffID(id))
			if err == nil && o.ID != "" && matchesState(q.State, o) {
				all = append(all, o)
			}
			return err
		})
	})
	if err != nil {
		return page, err
	}
	key := func(o referral.PartnerReferral) paging.Key {
		return paging.By.First(o.Overdue).Newest(o.At).Text(string(o.ID))
	}
	return paging.Cut(all, key, q.Cursor, limit)
}

// visible returns a referral as a list shows it, or none if by may not read its
// case.
func (r *Register) visible(tx *domain.GuardedTx, m indexRow, id domain.HandoffID) (referral.PartnerReferral, error) {
	if c, _, err := tx.Seen(m.Case); c.ID == "" {
		return referral.PartnerReferral{}, err
	}
	o, err := loadOutside(tx, m.Case, id)
	if err != nil {
		return o, err
	}
	o.Code, o.Letter = "", referral.NewPartnerReferral{}
	return r.withOverdue(o), nil
}

func matchesState(state string, o referral.PartnerReferral) bool {
	switch state {
	case "":
		return true
	case "open":
		return o.State == referral.OutsideSent || o.State == referral.OutsideAnswered
	case "overdue":
		return o.Overdue
	}
	return o.State == state
}

// Answer enters what a partner answered by letter or by phone.
func (r *Register) Answer(ctx context.Context, by domain.Actor, id domain.HandoffID, in referral.Reply) (referral.PartnerReferral, error) {
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return referral.PartnerReferral{}, err
	}
	return r.changeOutside(ctx, by, id, "answer of a partner", func(_ domain.Tx, o *referral.PartnerReferral) error {
		in.By, in.At = by.User, r.now()
		return r.setReply(o, in)
	})
}

// setReply files a reply. A second one takes the place of the first as long as
// nobody has read it: a partner may correct itself.
func (r *Register) setReply(o *referral.PartnerReferral, in referral.Reply) error {
	if o.State != referral.OutsideSent && o.State != referral.OutsideAnswered {
		return domain.Conflict.Because("this letter was closed or recalled")
	}
	o.Reply, o.State = &in, referral.OutsideAnswered
	return nil
}

// Close says that the answer was read and that nothing is left to do.
func (r *Register) Close(ctx context.Context, by domain.Actor, id domain.HandoffID) (referral.PartnerReferral, error) {
	return r.changeOutside(ctx, by, id, "close a letter to a partner", func(_ domain.Tx, o *referral.PartnerReferral) error {
		if o.State != referral.OutsideAnswered {
			return domain.Conflict.Because("there is no answer to close")
		}
		o.State = referral.OutsideClosed
		return nil
	})
}

// Recall takes a letter back: its code is void from then on.
func (r *Register) Recall(ctx context.Context, by domain.Actor, id domain.HandoffID, why string) (referral.PartnerReferral, error) {
	if err := domain.JoinFieldErrors(referral.Aside{Text: why}.Check()...); err != nil {
		return referral.PartnerReferral{}, err
	}
	by.TakesBack = true
	return r.changeOutside(ctx, by, id, "recall a letter to a partner", func(tx domain.Tx, o *referral.PartnerReferral) error {
		if o.State != referral.OutsideSent {
			return domain.Conflict.Because("it was answered already")
		}
		o.State, o.Why = referral.OutsideRecalled, why
		if r.cfg.Letters == nil {
			return nil
		}
		return r.cfg.Letters.Void(tx, id, "offer", why)
	})
}

func (r *Register) changeOutside(
	ctx context.Context, by domain.Actor, id domain.HandoffID, what string, f func(domain.Tx, *referral.PartnerReferral) error,
) (o referral.PartnerReferral, err error) {
	err = r.cfg.WriteVia(ctx, by, domain.PrepareOffer, what, func(tx *domain.GuardedTx) error {
		var whole bool
		if o, whole, err = openOutside(tx, domain.PrepareOffer, id); err != nil {
			return err
		}
		if err := f(tx, &o); err != nil {
			return err
		}
		o.Version++
		if err := r.putOutside(tx, o); err != nil {
			return err
		}
		o, err = r.withVisibleText(tx, by, o, whole)
		if c, failed := domain.CaseOf(tx, o.Case); failed != nil || access.ClosedForReview(tx, c.Unopened()) {
			o = referral.PartnerReferral{ID: o.ID, State: o.State, Version: o.Version}
		}
		return err
	})
	if err != nil {
		return referral.PartnerReferral{}, err
	}
	return r.withOverdue(o), nil
}

// errNoLetter is also the answer about the letter of a case that is secret to the reader.
var errNoLetter = domain.NotFound.Because("there is no such letter")

func indexRowOf(tx domain.Tx, id domain.HandoffID) (indexRow, error) {
	return outsideIndexTable.Need(tx, domain.NodeOwner, id, errNoLetter)
}

func loadOutside(tx domain.Tx, of domain.CaseID, id domain.HandoffID) (referral.PartnerReferral, error) {
	return referral.OutsidesTable.Need(tx, of, id, errNoLetter)
}

func (r *Register) putOutside(tx domain.Tx, o referral.PartnerReferral) error {
	was, err := outsideIndexTable.Row(tx, domain.NodeOwner, o.ID)
	if err != nil {
		return err
	}
	times, err := was.times(tx, o.ID)
	if err != nil {
		return err
	}
	if err := referral.OutsidesTable.Put(tx, o.Case, o.ID, o); err != nil {
		return fmt.Errorf("write letter %s: %w", o.ID, err)
	}
	m := indexRow{Case: o.Case, State: o.State, To: o.Partner, Due: o.Due, At: o.At, Times: times.after(o, r.cfg.Now())}
	return outsideIndexTable.Put(tx, domain.NodeOwner, o.ID, m)
}
