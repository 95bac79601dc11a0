package handoff

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/danger"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/node/partner"
	"serasi/replication/ledger"
)

// This file is the one check of whether a referral can be sent. The referral form, Prepare, the signing page
// and Offer all run it, so that the head never learns at signing what the worker could have been told.
// Add a new refusal to offerObstacles, or to checkOffered if it is about one person.

// An obstacle is a refusal, and the case that causes it, if one does.
type obstacle struct {
	of  casework.CaseID
	err error
}

type obstacles []obstacle

func (list *obstacles) add(of casework.CaseID, err error) {
	if err != nil {
		*list = append(*list, obstacle{of, err})
	}
}

func (o obstacle) lacksConsent() bool { return standing.ObstacleIn(o.err).LacksConsent() }

// refusal reports all people of a group together, so that the user can fix them at once.
// A missing legal basis is a fault at grounds.ID.basis, and anything else at cases.ID.
func (list obstacles) refusal(people int) error {
	var refused refusals
	for _, o := range list {
		if people == 1 || o.of == "" {
			return o.err
		}
		field := "cases." + string(o.of)
		if o.lacksConsent() {
			field = "grounds." + string(o.of)
		}
		if err := refused.add(field, o.err); err != nil {
			return err
		}
	}
	return refused.err()
}

// describe puts the obstacles into words. It fails if one of them is a failure of the check itself.
func (list obstacles) describe() (described []referral.Obstacle, _ error) {
	for _, o := range list {
		kind, words := casework.Explain(o.err)
		if kind == casework.Internal {
			return nil, o.err
		}
		faults := casework.Faults(o.err)
		if len(faults) == 0 {
			faults = []casework.Fault{{Words: words}}
		}
		for _, f := range faults {
			described = append(described, referral.Obstacle{Case: o.of, Field: f.Field, Words: f.Words})
		}
	}
	return described, nil
}

// CaseObstacles returns what stands against any referral of a case, before a destination is chosen.
// The caller has opened the case.
func (svc *Service) CaseObstacles(c casework.Case) ([]referral.Obstacle, error) {
	var list obstacles
	list.add("", svc.writable())
	list.add(c.ID, svc.checkCaseState(c, referral.Transfer))
	return list.describe()
}

// checkOffer refuses an offer before any file is packed, or returns it with its defaults.
func (svc *Service) checkOffer(ctx context.Context, by casework.Actor, o referral.NewOffer) (referral.NewOffer, error) {
	o, err := svc.checkTerms(o)
	if err := cmp.Or(svc.writable(), err); err != nil {
		return o, err
	}
	return o, svc.cfg.Peek(ctx, by, casework.Offer, string(o.Kind), func(r *casework.Reader) error {
		r.Line.Case = o.Cases[0]
		if err := openCases(r, casework.Offer, o.Cases...); err != nil {
			return err
		}
		if err := svc.openPrevious(r, by, &o); err != nil {
			return err
		}
		return svc.offerObstacles(r, o).refusal(len(o.Cases))
	})
}

// preparedObstacles returns what would refuse p if it were signed now. tx has opened its cases.
func (svc *Service) preparedObstacles(tx casework.Tx, p referral.Prepared) (list obstacles) {
	list.add("", checkReviewed(p))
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
func (svc *Service) offerObstacles(tx casework.Tx, o referral.NewOffer) (list obstacles) {
	o, err := svc.checkTerms(o)
	if err != nil {
		return obstacles{{err: err}}
	}
	list.add("", svc.writable())
	for _, id := range o.Cases {
		list.add(id, svc.checkOffered(tx, o, id))
	}
	return list
}

// checkTerms fills in the defaults and the destination's successor, and checks all that needs no case.
func (svc *Service) checkTerms(o referral.NewOffer) (_ referral.NewOffer, err error) {
	o = o.WithDefaults()
	if o.To, err = svc.successorOf(o.To); err != nil {
		return o, err
	}
	faults := casework.Checker(o.Check(svc.cfg.Balai))
	if o.AnswerIn > 0 && o.AnswerIn < ledger.MinAnswerIn {
		faults.Addf("answerIn", "must be a second to 90 days")
	}
	if len(faults) > 0 {
		return o, casework.Faulty(faults...)
	}
	return o, svc.checkDestination(o.To)
}

// checkOffered checks one case of an offer. A missing consent comes last, because the head can still record it.
func (svc *Service) checkOffered(tx casework.Tx, o referral.NewOffer, id casework.CaseID) error {
	c, err := casework.CaseOf(tx, id)
	if err != nil {
		return err
	}
	_, refused := standing.MayLeave(tx, id, standing.Balai(o.To, o.Ground(id).Basis), svc.now())
	if refused != nil && c.State != casework.Closed && !standing.ObstacleIn(refused).LacksConsent() {
		return refused
	}
	return cmp.Or(
		svc.checkCaseState(c, o.Kind),
		checkFollows(tx, o.Follows, id),
		svc.checkSummarySize(tx, o, c),
		svc.checkSize(tx, o, c),
		refused,
	)
}

func (svc *Service) checkCaseState(c casework.Case, kind referral.HandoffKind) error {
	underWay := casework.Conflict
	if kind == referral.Transfer {
		underWay = casework.Frozen
	}
	switch {
	case c.State == casework.Closed:
		return casework.Conflict.Because("case %s is closed; reopen it, or register the person again, before you refer them", c.Number)
	case c.State == casework.HandedOver:
		return casework.Conflict.Because("case %s was handed over; ask the balai that has it to refer the person", c.Number)
	case c.State == casework.OnOffer:
		return underWay.Because("case %s is on offer to another balai; wait for its answer, or withdraw that offer", c.Number)
	case c.State == casework.Arriving:
		return underWay.Because("case %s is still arriving; record the handover first", c.Number)
	case kind == referral.Transfer:
		return svc.checkCustody(c)
	}
	return nil
}

// checkCustody applies the ledger's rule for a transfer to this node's copy of the ledger.
func (svc *Service) checkCustody(c casework.Case) error {
	known, err := svc.custodies(c.Handle)
	custody, hasTravelled := known[c.Handle]
	if hasTravelled && (custody.Owner != ledger.NodeID(svc.cfg.Balai) || !custody.Open.IsZero()) {
		return casework.Frozen.Because(
			"case %s is recorded as offered to or held by another balai; check its referrals, and tell the IT admin if none says so", c.Number)
	}
	return err
}

// openPrevious asks the gate about the handoff that an onward transfer names. A confidential one counts as missing.
func (svc *Service) openPrevious(r *casework.Reader, by casework.Actor, o *referral.NewOffer) error {
	if o == nil || o.Follows == "" {
		return nil
	}
	previous, err := needRecord(r, o.Follows)
	if err == nil && errors.Is(svc.openToRead(r, by, previous), casework.NotFound) {
		return errNoHandoff
	}
	return err
}

// checkFollows checks the handoff that an onward transfer names.
func checkFollows(tx casework.Tx, follows casework.HandoffID, id casework.CaseID) error {
	if follows == "" {
		return nil
	}
	previous, err := needRecord(tx, follows)
	switch {
	case err != nil:
		return err
	case previous.Case != id || previous.Box != referral.In || previous.Stage != ledger.Received.String():
		return casework.Conflict.Because("only somebody who was received here can be sent back or on")
	}
	return notSentOn(tx, previous)
}

// checkSummarySize measures the summary without reading the whole file. It assumes the longest values for what it does not read.
func (svc *Service) checkSummarySize(tx casework.Tx, o referral.NewOffer, c casework.Case) error {
	person, err1 := casework.PersonOf(tx, c)
	risks, err2 := caseload.DangersOf(tx, c, svc.cfg.Balai)
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	s := caseload.Bundle{Case: c, Person: person}.Summary(svc.cfg.Now())
	s.Reason, s.Wanted, s.Given, s.Health = o.Reason, o.Wanted, o.Given, o.Health
	s.Journey, s.Contact, s.Basis, s.Bidang = o.Journey, o.Contact, o.Ground(c.ID).Basis, o.Bidang
	s.Dangers = danger.KindsOf(risks.Travelling())
	s.Pages, s.Bytes, s.Secrecy = math.MaxInt32, math.MaxInt64, &casework.Secrecies
	return checkPayloadSize(s.InWords())
}

func (svc *Service) checkOutside(tx casework.Tx, id casework.CaseID, o referral.NewOutside) error {
	c, err1 := casework.CaseOf(tx, id)
	to, err2 := partner.ForReferral(tx, o.Partner)
	if err := cmp.Or(err1, err2, casework.Faulty(o.Check()...)); err != nil {
		return err
	}
	_, err := standing.MayLeave(tx, id, standing.Partner(svc.cfg.Balai, to.Code, to.Name, cmp.Or(o.Basis, casework.ByConsent)), svc.now())
	if err != nil && !standing.ObstacleIn(err).LacksConsent() {
		return err
	}
	return cmp.Or(svc.checkCaseState(c, referral.Referral), err)
}

// checkAnswer checks a prepared step of a handoff.
func (svc *Service) checkAnswer(tx casework.Tx, in referral.NewPrepared) error {
	rec, err := needRecord(tx, in.Handoff)
	if err != nil {
		return err
	}
	act, _ := ledger.ParseAct(in.Act) // Prepare has refused an unknown one
	switch {
	case !slices.Contains(rec.asLedger().Actions(ledger.NodeID(svc.cfg.Balai)), act):
		return casework.Conflict.Because("%s is not possible now: the handoff is %s", act, rec.Stage)
	case act == ledger.Receive && rec.Packet == packetLost:
		return errLostThere
	}
	return cmp.Or(
		casework.Faulty(in.Said.Check(in.Act, rec.Handoff)...),
		checkPayloadSize(newMessage(in.Act, in.Said.Text, in.Said.Form)),
		svc.mayTake(tx, rec, act, casework.Visible(in.Said.Text) != ""),
	)
}

// refusalToPrepare ignores what ends without the worker: a node that is catching up and, unless
// the caller wants a complete referral, a consent that the head can still record.
func (list obstacles) refusalToPrepare(in referral.NewPrepared) error {
	list = slices.DeleteFunc(slices.Clone(list), func(o obstacle) bool { return errors.Is(o.err, casework.Unavailable) })
	if !in.Complete && !slices.ContainsFunc(list, func(o obstacle) bool { return !o.lacksConsent() }) {
		return nil
	}
	return list.refusal(max(len(in.About()), 1))
}
