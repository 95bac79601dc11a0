package partnerintake

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
)

// A StaffService holds the use cases of the staff. All methods may be called concurrently.
type StaffService struct{ *core }

// Desk returns the use cases of the partners.
func (svc *StaffService) Desk() *PartnerService { return &PartnerService{svc.core} }

// shownTo is a referral as the reader may see it. Once it is a case, only readers of that case see more
// than its number. The error is errNoReferral if they may not know of it.
func (svc *StaffService) shownTo(tx *domain.GuardedTx, by domain.Actor, rec *record) (out InboundReferral, err error) {
	c, found := domain.Case{Confidentiality: rec.Confidentiality}, false
	if rec.Case != "" {
		c, found, err = tx.Listed(domain.Find, rec.Case)
	} else if rec.State != Accepted { // else its case was erased
		err = tx.May(domain.Find, &c)
		found = err == nil
	}
	if err != nil && !errors.Is(err, domain.Forbidden) {
		return out, err
	}
	if !found || rec.Sent.IsZero() {
		return out, errNoReferral
	}
	if rec.Case == "" && rec.fromProgram() && readsCases(tx, by) != nil {
		out = rec.shown(false)
		out.Withheld, out.Urgency = true, rec.Urgency
		out.Owed, out.Due = rec.Owed(rec.progress, svc.cfg.Zone)
		return out, nil
	}
	whole := rec.Case == "" || tx.May(domain.ReadCase, &c) == nil
	out = rec.shown(whole)
	out.Documents = svc.withLostMarked(out.Documents)
	out.Case, out.CaseNumber = c.ID, c.Number
	if whole || c.State == domain.HandedOver && tx.May(domain.FollowUp, &c) == nil {
		out.Progress = rec.progress // whoever handed the case over still tells the sender
		out.Recalled, out.Arrivals = rec.Recalled, rec.Arrivals
		out.Review, out.Twin = rec.Review, rec.Twin
		out.Owed, out.Due = rec.Owed(rec.progress, svc.cfg.Zone)
	}
	return out, nil
}

// fromProgram reports whether a program has written in the referral. Unlike a person at a form, a program is not
// asked whether its text is confidential, so all of it is treated as such.
func (k Card) fromProgram() bool { return k.Print != "" || len(k.Later) > 0 }

// readsCases returns the refusal for somebody who could not read even a case of their own, such as the front desk.
func readsCases(tx *domain.GuardedTx, by domain.Actor) error {
	return tx.May(domain.ReadCase, &domain.Case{Lead: by.User, Unit: by.Unit})
}

var errWithheld = domain.Forbidden.Because("a social worker, a supervisor or the kepala balai reads and answers this referral")

// scopedOnce asks a token only for the scope of the use case, not for that of each look at a case in it.
type scopedOnce struct{ domain.Authorizer }

func (g scopedOnce) Check(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) error {
	if c != nil {
		by.Token = ""
	}
	return g.Authorizer.Check(tx, by, act, c)
}

// List returns what partners sent: first what the balai owes them, by its date, then the newest.
func (svc *StaffService) List(ctx context.Context, by domain.Actor, q Query) (page InboundReferrals, err error) {
	err = svc.cfg.ForReading().Read(ctx, by, access.AnswerRequests, ofReferral, func(tx *domain.GuardedTx) error {
		cards, err := svc.cardsWhere(tx, func(k *Card) bool { return q.Partner == "" || k.Partner == q.Partner })
		if err != nil {
			return err
		}
		all, byID, known := make([]InboundReferral, 0, len(cards)), make(map[ID]*Card, len(cards)), senders{}
		for _, k := range cards {
			byID[k.ID] = k
			rec := &record{Card: *k}
			if q.Number != "" || k.MayOweNews() { // otherwise the card is enough to filter, count and sort
				if rec, err = svc.completeFrom(tx, *k, known); err != nil {
					return err
				}
			}
			if one, err := svc.shownTo(tx, by, rec); err == nil {
				all = append(all, one)
			} else if !errors.Is(err, errNoReferral) {
				return err
			}
		}
		page, err = q.page(all, StaffFilters)
		for i, one := range page.Items {
			if page.Items[i], err = svc.listLine(tx, by, *byID[one.ID], known); err != nil {
				break
			}
		}
		return err
	})
	return stored.ZeroOnError(page, err)
}

// listLine leaves out the details, because the audit trail names a case only when its referral is opened.
func (svc *StaffService) listLine(tx *domain.GuardedTx, by domain.Actor, k Card, known senders) (InboundReferral, error) {
	rec, err := svc.completeFrom(tx, k, known)
	if err != nil {
		return InboundReferral{}, err
	}
	one, err := svc.shownTo(tx, by, rec)
	one.NIK, one.Address, one.Phone, one.Messages, one.Visits, one.Steps, one.Documents = "", "", "", nil, nil, nil, nil
	one.Subject, one.Safety = nil, care.SafetyReport{}
	return one, err
}

// Get returns one referral.
func (svc *StaffService) Get(ctx context.Context, by domain.Actor, id ID) (out InboundReferral, err error) {
	err = svc.cfg.ForReading().Read(ctx, by, access.AnswerRequests, ofReferral, func(tx *domain.GuardedTx) error {
		rec, err := svc.load(tx, id)
		if err != nil {
			return err
		}
		tx.Line.Case, tx.Line.Why = rec.Case, string(id)
		out, err = svc.shownTo(tx, by, rec)
		return err
	})
	return stored.ZeroOnError(out, err)
}

// A PaperReferral is what a partner sent on paper.
type PaperReferral struct {
	Partner domain.BalaiCode `json:"partner"`
	Day     domain.Day       `json:"day,omitempty" doc:"When it came; without it: today"`
	ReferralText
}

// Enter registers what came on paper. One letter may name several people, so a number may repeat.
func (svc *StaffService) Enter(ctx context.Context, by domain.Actor, in PaperReferral) (out InboundReferral, err error) {
	err = svc.cfg.Write(ctx, by, access.AnswerRequests, ofReferral, func(tx *domain.GuardedTx) error {
		f, at := in.check(svc.cfg.Today()), svc.now()
		if f.Day("day", in.Day); in.Day.Valid() && in.Day > svc.cfg.Today() {
			f.Addf("day", "is in the future")
		} else if in.Day.Valid() && in.Day < svc.cfg.Today() {
			at = in.Day.In(svc.cfg.Zone).Add(12 * time.Hour).UTC()
		}
		rec := &record{Card: Card{ID: ID(svc.cfg.NewID()), Partner: in.Partner}}
		rec.file.ReferralText = in.ReferralText
		if partner.IsPartner(in.Partner) {
			rec.sender, err = partner.Keep(tx, in.Partner)
		}
		if rec.sender.Code == "" {
			f.Addf("partner", "is not the code of a partner")
		}
		if err := domain.JoinFieldErrors(f...); err != nil {
			return err
		}
		if err != nil {
			return err
		}
		if err := svc.send(tx, rec, at); err != nil {
			return err
		}
		out = rec.shown(true)
		out.Owed, out.Due = OwesAnswer, rec.Due
		return svc.save(tx, rec)
	})
	return stored.ZeroOnError(out, err)
}

// change runs f on a referral that by may know of, and whose case, if there is one, by may follow.
func (svc *StaffService) change(
	ctx context.Context, by domain.Actor, id ID, what string, f func(*domain.GuardedTx, *record) error,
) (out InboundReferral, err error) {
	guard := svc.cfg.Guard
	guard.Authorizer = scopedOnce{guard.Authorizer}
	err = guard.Write(ctx, by, access.AnswerRequests, what, func(tx *domain.GuardedTx) error {
		rec, err := svc.load(tx, id)
		if err != nil {
			return err
		}
		if out, err = svc.shownTo(tx, by, rec); err != nil {
			return err
		}
		if out.Withheld {
			return errWithheld
		}
		if out.Veiled && out.Owed == "" && (out.Review == "" || what != ofReview) {
			return domain.Forbidden.Because("this case is not assigned to you")
		}
		if err := f(tx, rec); err != nil {
			return err
		}
		if err := svc.save(tx, rec); err != nil {
			return err
		}
		tx.Line.Case, tx.Line.Why = rec.Case, string(id)
		if rec, err = svc.complete(tx, rec.Card); err != nil {
			return err
		}
		if out, err = svc.shownTo(tx, by, rec); errors.Is(err, errNoReferral) { // by has just made it secret
			out, err = rec.shown(false), nil
		}
		return err
	})
	return stored.ZeroOnError(out, err)
}

// A ReferralDecision is the balai's answer to a referral.
type ReferralDecision struct {
	Accept          bool                          `json:"accept"`
	Text            string                        `json:"text,omitempty" doc:"What happens next; a refusal needs its reason and advice"`
	Agrees          string                        `json:"agrees,omitempty" doc:"Who agreed that the partner hears back: person or guardian. Without it the partner sees only that the referral was received"`
	AgreesHow       string                        `json:"agreesHow,omitempty" doc:"As for other consents; without it: spoken"`
	Known           domain.CaseID                 `json:"known,omitempty" doc:"A case of the same person here: the referral joins it or, if it has ended, begins a new episode"`
	Confidentiality []domain.ConfidentialityGroup `json:"secrecy,omitempty" doc:"Groups beside those that the partner named"`
	Seen            int                           `json:"seen,omitempty" doc:"The field arrivals as you read it; what came later stays unread"`
}

var errDecided = domain.Conflict.Because("this referral was answered or withdrawn already")

// Decide accepts or declines a referral. To accept it opens a case with all that the partner wrote.
func (svc *StaffService) Decide(ctx context.Context, by domain.Actor, id ID, in ReferralDecision) (InboundReferral, error) {
	f := domain.Checker(checkUrgencyAndConfidentiality(domain.NotUrgent, in.Confidentiality))
	consent := ReferralConsent{in.Agrees, in.AgreesHow}
	consent.check(&f)
	f.Prose("text", in.Text, MaxText, !in.Accept)
	f.ID("known", string(in.Known))
	if err := domain.JoinFieldErrors(f...); err != nil {
		return InboundReferral{}, err
	}
	out, err := svc.change(ctx, by, id, "answer to a partner", func(tx *domain.GuardedTx, rec *record) error {
		if rec.State != Sent {
			return errDecided
		}
		rec.file.Confidentiality = slices.Compact(slices.Sorted(slices.Values(append(rec.file.Confidentiality, in.Confidentiality...))))
		number := fmt.Sprintf("J-%.6s/%s/%.4s", strings.ToUpper(svc.cfg.NewID()), svc.cfg.Balai, svc.cfg.Today())
		rec.file.Answer = &ReferralAnswer{Number: number, Text: in.Text, By: by.Name, At: svc.now()}
		rec.State, rec.Answered = Declined, svc.now()
		rec.markRead(in.Seen)
		if in.Accept {
			rec.State = Accepted
			if err := svc.takeIn(tx, by, rec, in.Known); err != nil {
				return err
			}
		}
		return svc.recordConsent(tx, by, rec, consent)
	})
	if err == nil && in.Accept {
		svc.fileDocuments(ctx, id)
	}
	return out, err
}

// sources says how form F1 calls the way in, by the kind of the partner.
var sources = map[string]string{
	"slrt":     "rujukan SLRT-Puskesos",
	"puskesos": "rujukan SLRT-Puskesos",
	"dinsos":   "rujukan Dinsos",
	"lks":      "LKS",
}

// takeIn gives a referral its case, and copies into that case all that was written.
func (svc *StaffService) takeIn(tx *domain.GuardedTx, by domain.Actor, rec *record, known domain.CaseID) error {
	c, err := svc.caseToJoin(tx, by, rec, known)
	if err == nil && c.ID == "" {
		c, err = svc.cfg.Cases.OpenFrom(tx, by, domain.Intake{
			Claims:          rec.shown(true).Claims(),
			Again:           known,
			Confidentiality: rec.file.Confidentiality,
			Urgency:         rec.Urgency,
			Basis:           domain.ByPublicTask,
			Source:          cmp.Or(sources[rec.sender.Kind], rec.sender.Kind),
			Need:            rec.file.Need,
		}, caseload.Sender{Name: rec.sender.Name, Number: rec.Number, Day: svc.dayOf(rec.Sent)})
	}
	if err != nil {
		return err
	}
	rec.Case = c.ID
	text := fmt.Sprintf("Dikirim %s dengan nomor %s: %s\nJawaban %s: diterima. %s",
		rec.sender.Name, rec.Number, rec.file.Need, rec.file.Answer.Number, rec.file.Answer.Text)
	err = svc.cfg.Cases.AddSenderNote(tx, by.User, c.ID, rec.sender.Name, strings.TrimSpace(text))
	if err != nil {
		return err
	}
	for _, m := range rec.file.Messages {
		if err := svc.noteMessage(tx, rec, by.User, m); err != nil {
			return err
		}
	}
	if err := svc.cfg.Cases.AddReport(tx, c.ID, rec.sender.Name, rec.file.wholeReport()); err != nil {
		return err
	}
	rec.Introduced, err = svc.cfg.Cases.Introduce(tx, by.User, c.ID, svc.referrer(rec))
	return err
}

// caseToJoin returns the known case if it is open and as secret as the referral, else none.
func (svc *StaffService) caseToJoin(tx *domain.GuardedTx, by domain.Actor, rec *record, known domain.CaseID) (none domain.Case, _ error) {
	if known == "" {
		return none, nil
	}
	c, found, err := tx.Listed(domain.Find, known)
	if !found || svc.cfg.Authorizer.Check(tx, by, domain.Find, nil) != nil { // for this a token must also read
		return none, cmp.Or(err, domain.NotFound.Because("there is no such case, or it needs a grant that you do not have"))
	}
	lessSecret := slices.ContainsFunc(rec.file.Confidentiality, func(g domain.ConfidentialityGroup) bool {
		return !slices.Contains(c.Confidentiality, g)
	})
	if c.State != domain.Open || lessSecret {
		return none, nil
	}
	return c, svc.cfg.Authorizer.Check(tx, by, domain.WriteCase, &c)
}

// mayShowNews is false of a referral that no consent opens to its partner.
func (k Card) mayShowNews() bool { return !k.Shredded && !k.Recalled && len(k.Confidentiality) == 0 }

// recordConsent lets the partner hear of this one referral. A case has one consent for each partner,
// so that one withdrawal ends all news to it.
func (svc *StaffService) recordConsent(tx domain.Tx, by domain.Actor, rec *record, in ReferralConsent) error {
	if in.Agrees == "" || len(rec.file.Confidentiality) > 0 {
		rec.Tells, rec.file.Refusal = false, ReferralConsent{}
		return nil
	}
	if rec.Case == "" { // a refusal has no case, so by must be able to write in one of their own
		rec.Tells, rec.file.Refusal = true, in
		return svc.cfg.Authorizer.Check(tx, by, domain.WriteCase, &domain.Case{Lead: by.User, Unit: by.Unit})
	}
	c, err := domain.CaseOf(tx, rec.Case)
	if err := cmp.Or(err, svc.cfg.Authorizer.Check(tx, by, domain.WriteCase, &c)); err != nil {
		return err
	}
	rec.Consent = "" // a former one may have been withdrawn
	to := rec.Outsider(svc.cfg.Balai, rec.sender.Name)
	if err := svc.cfg.Cases.AddConsentIn(tx, by, c.ID, to.Consent(in.Agrees, cmp.Or(in.AgreesHow, "spoken"))); err != nil {
		return err
	}
	rec.Consent, err = svc.cfg.Cases.ProgressConsent(tx, c.ID, to)
	return err
}

// A ReferralConsent says who agrees that the partner hears back.
type ReferralConsent struct {
	Agrees    string `json:"agrees,omitempty" doc:"person or guardian. Empty withdraws the consent to tell of a refusal"`
	AgreesHow string `json:"agreesHow,omitempty" doc:"As for other consents; without it: spoken"`
}

func (c ReferralConsent) check(f *domain.Checker) {
	f.OneOfOrEmpty("agrees", c.Agrees, ConsentGivers...)
	f.OneOfOrEmpty("agreesHow", c.AgreesHow, caseload.AllWays...)
}

// Consent records a consent that came after the answer. That of a case is withdrawn like its other consents.
func (svc *StaffService) Consent(ctx context.Context, by domain.Actor, id ID, in ReferralConsent) (InboundReferral, error) {
	var f domain.Checker
	in.check(&f)
	if err := domain.JoinFieldErrors(f...); err != nil {
		return InboundReferral{}, err
	}
	return svc.change(ctx, by, id, "consents", func(tx *domain.GuardedTx, rec *record) error {
		if in.Agrees == "" && rec.State == Accepted {
			return domain.JoinFieldErrors(domain.FieldError{Field: "agrees", Words: "is missing"})
		}
		if rec.Answered.IsZero() {
			return domain.Conflict.Because("this referral has no answer yet")
		}
		if rec.Recalled {
			return errDecided
		}
		return svc.recordConsent(tx, by, rec, in)
	})
}

// A NewPartnerMessage is news for a partner or, with a day, something that the balai asks of it.
type NewPartnerMessage struct {
	Text string     `json:"message"`
	Due  domain.Day `json:"due,omitempty" doc:"By when the partner should answer"`
	Seen int        `json:"seen,omitempty" doc:"The field arrivals as you read it; what came later stays unread"`
}

// Write sends a message to the partner. The error is Conflict if the partner may hear nothing.
func (svc *StaffService) Write(ctx context.Context, by domain.Actor, id ID, in NewPartnerMessage) (InboundReferral, error) {
	m := PartnerMessage{By: by.Name, Text: in.Text, Due: in.Due}
	if err := m.check(); err != nil {
		return InboundReferral{}, err
	}
	return svc.change(ctx, by, id, ofMessage, func(tx *domain.GuardedTx, rec *record) error {
		if !rec.shown(true).TakesMessages() {
			return errNoMessages
		}
		rec.markRead(in.Seen)
		return svc.addMessage(tx, rec, by.User, m)
	})
}

const ofMessage = "message about a referral"

// A ReferralReading says how much of a referral its reader saw.
type ReferralReading struct {
	Seen int `json:"seen,omitempty" doc:"The field arrivals as you read it; what came later stays unread"`

	Reviewed bool `json:"reviewed,omitempty" doc:"In place of that: a supervisor or the head has checked what the field review names"`
}

// Settle says that the reading or the news which the balai owed is done.
func (svc *StaffService) Settle(ctx context.Context, by domain.Actor, id ID, in ReferralReading) (InboundReferral, error) {
	if in.Reviewed {
		return svc.endReview(ctx, by, id)
	}
	return svc.change(ctx, by, id, ofReferral, func(_ *domain.GuardedTx, rec *record) error {
		switch owed, _ := rec.Owed(rec.progress, svc.cfg.Zone); owed {
		case OwesAnswer:
			return domain.Conflict.Because("this referral has no answer yet")
		case OwesNews, OwesRefusal:
			rec.Told, _ = rec.shown(true).Stage()
		}
		if rec.markRead(in.Seen); !rec.Unread.IsZero() {
			return errMoved
		}
		return nil
	})
}
