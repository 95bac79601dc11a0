package mayleave

import (
	"errors"
	"slices"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// How a person stands changes in other packages: a restriction, a consent, a category, an assessment,
// two records that are joined. None of them has to remember the handoffs, because this package looks
// at what was written. Until it has, nothing leaves either: each way out asks at its own moment.

// MayLeave asks whether what an offer of this balai holds may go to its destination now.
func (svc *Policy) MayLeave(tx domain.Tx, rec record.Record) (disclosure.DisclosurePermit, error) {
	if rec.Merger { // the successor inherits the duty to keep the case, and its restrictions
		return svc.ToCustodian(tx, rec.Case, rec.To)
	}
	return disclosure.AuthorizeDisclosure(tx, rec.Case, disclosure.Balai(rec.To, rec.Basis), svc.cfg.Records.Now())
}

// MayGoOn is MayLeave for the summary and the words of an offer. A restored node may have no case for it.
func (svc *Policy) MayGoOn(tx domain.Tx, rec record.Record) (disclosure.DisclosurePermit, error) {
	if rec.Case == "" {
		return disclosure.WithoutCase(), nil
	}
	return svc.MayLeave(tx, rec)
}

// ToCustodian releases a case for the balai that MayFetch has found to answer for it.
func (svc *Policy) ToCustodian(tx domain.Tx, id domain.CaseID, to domain.BalaiCode) (disclosure.DisclosurePermit, error) {
	return disclosure.AuthorizeDisclosure(tx, id, disclosure.Custodian(to), svc.cfg.Records.Now())
}

// MayTake refuses a step that may not leave, because the person has said "stop". It also refuses to answer
// the offer of a member that must upgrade.
func (svc *Policy) MayTake(tx domain.Tx, rec record.Record, a ledger.Act, worded bool) error {
	if AnswersOffer(a) && svc.cfg.Releases.Of(rec.From) == peer.NeedsUpgrade {
		return svc.cfg.Releases.Check(rec.From)
	}
	if a != ledger.Depart {
		_, err := svc.ReleaseStep(tx, rec, a, worded)
		return err
	}
	_, err := svc.MayGoOn(tx, rec)
	if disclosure.ObstacleIn(err) == disclosure.NoConsent { // it has only run out
		return nil
	}
	return err
}

// AnswersOffer reports whether a is one of the destination's answers to an offer.
func AnswersOffer(a ledger.Act) bool {
	return slices.Contains([]ledger.Act{ledger.Accept, ledger.Decline, ledger.Ask, ledger.Wait, ledger.Redirect}, a)
}

// ReleaseStep asks whether a step may leave now. Each that is not named here asks.
func (svc *Policy) ReleaseStep(tx domain.Tx, rec record.Record, a ledger.Act, worded bool) (disclosure.DisclosurePermit, error) {
	switch a {
	case ledger.Offer, ledger.Answer:
		return svc.MayGoOn(tx, rec)
	case ledger.Withdraw, ledger.Cancel, ledger.ConfirmCancel, ledger.Decline, ledger.Redirect, ledger.Depart, ledger.Receive:
		return endsOrProtects(), nil
	case ledger.Hold, ledger.Report, ledger.Close: // a service has no other end, and needs no words for it
		if !worded {
			return endsOrProtects(), nil
		}
		permit, err := svc.mayReply(tx, rec)
		if errors.Is(err, domain.Forbidden) {
			err = domain.JoinFieldErrors(domain.FieldError{
				Field: "text", Words: "must stay empty, because the person asked to restrict the use of their data",
			})
		}
		return permit, err
	}
	return svc.mayReply(tx, rec)
}

// endsOrProtects releases a step that a stop must not hold back. A departure was asked for when it
// was taken: its list of medicines follows somebody who is on the road.
func endsOrProtects() disclosure.DisclosurePermit { return disclosure.WithoutCase() }

// mayReply asks for what needs no consent. Without a case, this balai knows only what the source has told it.
func (svc *Policy) mayReply(tx domain.Tx, rec record.Record) (disclosure.DisclosurePermit, error) {
	switch {
	case rec.Case != "" && !rec.Erased:
		return disclosure.AuthorizeDisclosure(tx, rec.Case, disclosure.Balai(rec.Other(), ""), svc.cfg.Records.Now())
	case rec.Stop == disclosure.Restricted:
		return disclosure.DisclosurePermit{}, domain.Forbidden.Because("the person asked to restrict the use of their data; ask the head")
	}
	return disclosure.WithoutCase(), nil
}

// A Scope is how much of what was written since the offer may follow the file.
type Scope uint8

// The scopes.
const (
	NoEntries Scope = iota
	VitalEntries
	AllEntries
)

// ScopeOfChanges asks what may follow now. The responsible balai gets everything. Before the handover the destination
// gets it while the offer may leave, and what is vital once the person has set out, whatever they have said since.
func (svc *Policy) ScopeOfChanges(tx domain.Tx, rec record.Record) (Scope, error) {
	if rec.Box == referral.In || rec.IsOver() {
		return AllEntries, nil
	}
	_, err := svc.MayLeave(tx, rec)
	obstacle := disclosure.ObstacleIn(err)
	if obstacle == 0 {
		return AllEntries, err
	}
	if obstacle == disclosure.Died { // a death ends the offer, and no consent
		person, err := disclosure.Of(tx, rec.Case)
		if err != nil || rec.Basis != domain.ByConsent || person.Agreed(disclosure.Balai(rec.To, rec.Basis), svc.cfg.Records.Now()) {
			return AllEntries, err
		}
	}
	if rec.Place().HasLeftSender() {
		return VitalEntries, nil
	}
	return NoEntries, nil
}
