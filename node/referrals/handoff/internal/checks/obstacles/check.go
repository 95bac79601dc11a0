package obstacles

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/membership"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/partner"
	"serasi/replication/ledger"
)

// This file is the one check of whether a referral can be sent. The referral form, Prepare, the signing page
// and Offer all run it, so that the head never learns at signing what the worker could have been told.
// Add a new refusal to offerObstacles, or to checkOffered if it is about one person.

// An Obstacle is a refusal, and the case that causes it, if one does.
type Obstacle struct {
	of  domain.CaseID
	err error
}

type obstacles []Obstacle

func (list *obstacles) add(of domain.CaseID, err error) {
	if err != nil {
		*list = append(*list, Obstacle{of, err})
	}
}

func (o Obstacle) LacksConsent() bool { return disclosure.ObstacleIn(o.err).LacksConsent() }

// refusal reports all people of a group together, so that the user can fix them at once.
// A missing legal basis is a fault at grounds.ID.basis, and anything else at cases.ID.
func (list obstacles) refusal(people int) error {
	var refused Refusals
	for _, o := range list {
		if people == 1 || o.of == "" {
			return o.err
		}
		field := "cases." + string(o.of)
		if o.LacksConsent() {
			field = "grounds." + string(o.of)
		}
		if err := refused.Add(field, o.err); err != nil {
			return err
		}
	}
	return refused.Err()
}

// Describe puts the obstacles into words. It fails if one of them is a failure of the check itself.
func (list obstacles) Describe() (described []referral.Obstacle, _ error) {
	for _, o := range list {
		kind, words := domain.Explain(o.err)
		if kind == domain.Internal {
			return nil, o.err
		}
		faults := domain.FieldErrors(o.err)
		if len(faults) == 0 {
			faults = []domain.FieldError{{Words: words}}
		}
		for _, f := range faults {
			described = append(described, referral.Obstacle{Case: o.of, Field: f.Field, Words: f.Words})
		}
	}
	return described, nil
}

// CaseObstacles returns what stands against any referral of a case, before a destination is chosen.
// The caller has opened the case.
func (svc *Checker) CaseObstacles(c domain.Case) ([]referral.Obstacle, error) {
	var list obstacles
	list.add("", svc.cfg.Replica.Writable())
	list.add(c.ID, svc.CheckCaseState(c, referral.Transfer))
	return list.Describe()
}

// CheckOffer refuses an offer before any file is packed, or returns it with its defaults.
func (svc *Checker) CheckOffer(ctx context.Context, by domain.Actor, o referral.NewOffer) (referral.NewOffer, error) {
	o, err := svc.CheckTerms(o)
	if err := cmp.Or(svc.cfg.Replica.Writable(), err); err != nil {
		return o, err
	}
	return o, svc.cfg.Peek(ctx, by, domain.Offer, string(o.Kind), func(r *domain.GuardedTx) error {
		r.Line.Case = o.Cases[0]
		if err := permission.OpenCases(r, domain.Offer, o.Cases...); err != nil {
			return err
		}
		if err := svc.OpenPrevious(r, by, &o); err != nil {
			return err
		}
		return svc.offerObstacles(r, o).refusal(len(o.Cases))
	})
}

// PreparedObstacles returns what would refuse p if it were signed now. tx has opened its cases.
func (svc *Checker) PreparedObstacles(tx domain.Tx, p referral.Draft) (list obstacles) {
	list.add("", CheckReviewed(p))
	switch w := p.What; {
	case w.Offer != nil:
		list = append(list, svc.offerObstacles(tx, *w.Offer)...)
	case w.Outside != nil:
		list.add(w.Case, svc.checkOutside(tx, w.Case, *w.Outside))
	default:
		list.add("", svc.checkAnswer(tx, w))
	}
	return list
}

// offerObstacles returns what would refuse an offer, here or in the ledger. tx has opened its cases.
func (svc *Checker) offerObstacles(tx domain.Tx, o referral.NewOffer) (list obstacles) {
	o, err := svc.CheckTerms(o)
	if err != nil && !errors.Is(err, domain.Unavailable) { // that ends by itself, and must not hide the obstacles of the cases
		return obstacles{{err: err}}
	}
	list.add("", cmp.Or(svc.cfg.Replica.Writable(), err))
	for _, id := range o.Cases {
		list.add(id, svc.checkOffered(tx, o, id))
	}
	return list
}

// CheckTerms fills in the defaults and the destination's successor, and checks all that needs no case.
func (svc *Checker) CheckTerms(o referral.NewOffer) (_ referral.NewOffer, err error) {
	o = o.WithDefaults()
	if o.To, err = svc.cfg.Replica.SuccessorOf(o.To); err != nil {
		return o, err
	}
	faults := domain.Checker(o.Check(svc.cfg.Balai))
	if o.AnswerIn > 0 && o.AnswerIn < ledger.MinAnswerIn {
		faults.Addf("answerIn", "must be a second to 90 days")
	}
	if len(faults) > 0 {
		return o, domain.JoinFieldErrors(faults...)
	}
	if svc.cfg.OwnStanding().Out() {
		return o, ErrNoMember
	}
	return o, svc.checkDestination(o.To)
}

// ErrNoMember refuses an offer of a balai that was revoked or has left. It would freeze its case for ever.
var ErrNoMember = domain.Conflict.Because(
	"this balai is no member of the federation any more, so it refers nobody to another balai; refer the person on paper")

// checkOffered checks one case of an offer. A missing consent comes last, because the head can still record it.
func (svc *Checker) checkOffered(tx domain.Tx, o referral.NewOffer, id domain.CaseID) error {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	if err := restorestate.MaySend(tx, id); err != nil {
		return err
	}
	_, refused := disclosure.AuthorizeDisclosure(tx, id, disclosure.Balai(o.To, o.Ground(id).Basis), svc.cfg.Records.Now())
	if refused != nil && c.State != domain.Closed && !disclosure.ObstacleIn(refused).LacksConsent() {
		return refused
	}
	return cmp.Or(
		svc.CheckCaseState(c, o.Kind),
		CheckFollows(tx, o.Follows, id),
		checkLapsed(tx, o, c),
		svc.checkSummarySize(tx, o, c),
		svc.checkSize(tx, o, c),
		refused,
	)
}

func (svc *Checker) CheckCaseState(c domain.Case, kind referral.HandoffKind) error {
	underWay := domain.Conflict
	if kind == referral.Transfer {
		underWay = domain.Frozen
	}
	switch {
	case c.State == domain.Closed:
		return domain.Conflict.Because("case %s is closed; reopen it, or register the person again, before you refer them", c.Number)
	case c.State == domain.HandedOver:
		return domain.Conflict.Because("case %s was handed over; ask the balai that has it to refer the person", c.Number)
	case c.State == domain.OnOffer:
		return underWay.Because("case %s is on offer to another balai; wait for its answer, or withdraw that offer", c.Number)
	case c.State == domain.Arriving:
		return underWay.Because("case %s is still arriving; record the handover first", c.Number)
	case kind == referral.Transfer:
		return svc.CheckCustody(c)
	}
	return nil
}

// checkLapsed refuses to send somebody to a third balai who lives at the destination of a lapsed transfer.
func checkLapsed(tx domain.Tx, o referral.NewOffer, c domain.Case) error {
	if c.Lapsed == "" || o.Kind != referral.Transfer {
		return nil
	}
	lapsed, err := record.Need(tx, c.Lapsed)
	if err != nil || lapsed.To == o.To {
		return err
	}
	return domain.Conflict.Because("the person is still at %s; refer them there again, or record their return first", lapsed.To)
}

// CheckCustody applies the ledger's rule for a transfer to this node's copy of the ledger.
func (svc *Checker) CheckCustody(c domain.Case) error {
	known, err := svc.cfg.Replica.Custodies(c.Handle)
	custody, hasTravelled := known[c.Handle]
	if hasTravelled && (custody.Owner != ledger.NodeID(svc.cfg.Balai) || !custody.Open.IsZero()) {
		return domain.Frozen.Because(
			"case %s is recorded as offered to or held by another balai; check its referrals, and tell the IT admin if none says so", c.Number)
	}
	return err
}

// OpenPrevious checks access to the handoff that an onward transfer names. A confidential one counts as missing.
func (svc *Checker) OpenPrevious(r *domain.GuardedTx, by domain.Actor, o *referral.NewOffer) error {
	if o == nil || o.Follows == "" {
		return nil
	}
	previous, err := record.Need(r, o.Follows)
	if err == nil && errors.Is(svc.cfg.Permissions.OpenToRead(r, by, previous), domain.NotFound) {
		return record.ErrNoHandoff
	}
	return err
}

// CheckFollows checks the handoff that an onward transfer names.
func CheckFollows(tx domain.Tx, follows domain.HandoffID, id domain.CaseID) error {
	if follows == "" {
		return nil
	}
	previous, err := record.Need(tx, follows)
	switch {
	case err != nil:
		return err
	case previous.Case != id || previous.Box != referral.In || previous.Stage != ledger.Received.String():
		return domain.Conflict.Because("only somebody who was received here can be sent back or on")
	}
	return record.CheckNotSentOn(tx, previous)
}

// checkSummarySize measures the summary without reading the whole file. It assumes the longest values for what it does not read.
func (svc *Checker) checkSummarySize(tx domain.Tx, o referral.NewOffer, c domain.Case) error {
	person, err1 := domain.PersonOf(tx, c)
	risks, err2 := caseload.DangersOf(tx, c, svc.cfg.Balai)
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	s := caseload.Bundle{Case: c, Person: person}.Summary(svc.cfg.Now())
	s.Reason, s.Wanted, s.Given, s.Health = o.Reason, o.Wanted, o.Given, o.HealthOf(c.ID)
	s.Journey, s.Contact, s.Basis, s.Bidang = o.Journey, o.Contact, o.Ground(c.ID).Basis, o.Bidang
	s.Dangers = danger.KindsOf(risks.Travelling())
	s.Pages, s.Bytes, s.Confidentiality = math.MaxInt32, math.MaxInt64, &domain.ConfidentialityGroups
	return envelope.CheckPayloadSize(s.InWords())
}

func (svc *Checker) checkOutside(tx domain.Tx, id domain.CaseID, o referral.NewPartnerReferral) error {
	c, err1 := domain.CaseOf(tx, id)
	to, err2 := partner.ForReferral(tx, o.Partner)
	if err := cmp.Or(err1, err2, domain.JoinFieldErrors(o.Check()...)); err != nil {
		return err
	}
	recipient := disclosure.Partner(svc.cfg.Balai, to.Code, to.Name, cmp.Or(o.Basis, domain.ByConsent))
	_, err := disclosure.AuthorizeDisclosure(tx, id, recipient, svc.cfg.Records.Now())
	if err != nil && !disclosure.ObstacleIn(err).LacksConsent() {
		return err
	}
	return cmp.Or(svc.CheckCaseState(c, referral.Referral), err)
}

// checkAnswer checks a prepared step of a handoff.
func (svc *Checker) checkAnswer(tx domain.Tx, in referral.NewDraft) error {
	rec, err := record.Need(tx, in.Handoff)
	if err != nil {
		return err
	}
	act, _ := ledger.ParseAct(in.Act) // Prepare has refused an unknown one
	switch {
	case !slices.Contains(rec.AsLedger().Actions(ledger.NodeID(svc.cfg.Balai)), act):
		return domain.Conflict.Because("%s is not possible now: the handoff is %s", act, rec.Stage)
	case act == ledger.Receive && rec.Packet == record.PacketLost:
		return record.ErrLostThere
	}
	return cmp.Or(
		domain.JoinFieldErrors(in.Said.Check(in.Act, rec.Handoff)...),
		envelope.CheckPayloadSize(record.NewMessage(in.Act, in.Said.Text, in.Said.Form)),
		svc.cfg.Disclosure.MayTake(tx, rec, act, domain.Visible(in.Said.Text) != ""),
	)
}

// RefusalToPrepare ignores what ends without the worker: a node that is catching up and, unless
// the caller wants a complete referral, a consent that the head can still record.
func (list obstacles) RefusalToPrepare(in referral.NewDraft) error {
	list = slices.DeleteFunc(slices.Clone(list), func(o Obstacle) bool { return errors.Is(o.err, domain.Unavailable) })
	if !in.Complete && !slices.ContainsFunc(list, func(o Obstacle) bool { return !o.LacksConsent() }) {
		return nil
	}
	return list.refusal(max(len(in.About()), 1))
}

// checkDestination refuses a balai that is not a member, or that must upgrade. For one that is offline, suspended
// or not heard from yet, the offer just waits.
func (svc *Checker) checkDestination(to domain.BalaiCode) error {
	isCatchingUp := svc.cfg.Replica.IsCatchingUp()
	m, ok, err := svc.cfg.Replica.Member(to)
	if err != nil {
		return err
	}
	isStranger := !ok || m.Standing == ledger.Invited || m.Standing == ledger.Requested
	seemsNoMember := isStranger || m.Standing.Out()
	if seemsNoMember && isCatchingUp {
		return membership.ErrCatchingUp
	}
	if isStranger {
		return domain.JoinFieldErrors(domain.FieldError{
			Field: "to",
			Words: "is not a balai of this federation; the members stand on the page /pantau and in serasi member list",
		})
	}
	if svc.cfg.HoldsNoCases != nil && svc.cfg.HoldsNoCases(to) {
		return domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "is a server that only relays and votes; it takes no cases"})
	}
	if m.Standing.Out() || m.Standing == ledger.Merged {
		return domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "takes part no more; it was " + m.Standing.String()})
	}
	if svc.cfg.Releases.Of(to) == peer.NeedsUpgrade {
		return svc.cfg.Releases.Check(to)
	}
	return nil
}

func CheckReviewed(p referral.Draft) error {
	var faults domain.Checker
	for _, field := range p.Outdated {
		faults.Addf(field, "may quote what the case no longer says; compare it with the case, and save it again")
	}
	return domain.JoinFieldErrors(faults...)
}

// checkSize refuses the file of a transfer that its destination could not take.
func (svc *Checker) checkSize(tx domain.Tx, o referral.NewOffer, c domain.Case) error {
	if o.Kind != referral.Transfer {
		return nil
	}
	size, err := svc.cfg.Cases.SizeOf(tx, c.ID)
	if err != nil {
		return err
	}
	if size.Record > packet.MaxRecord || size.TooManyRows {
		return domain.Conflict.Because("case %s has more entries than a transfer can take; close it, open a new case for the person, and transfer that one", c.Number)
	}
	return nil
}
