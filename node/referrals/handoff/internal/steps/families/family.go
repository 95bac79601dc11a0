package families

import (
	"cmp"
	"errors"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// A relative is somebody who is linked to the person of a transfer.
type relative struct {
	Link       record.FamilyLink
	caseID     domain.CaseID // empty while only their offer is here
	transfer   record.Record // zero if they have none between the same two balai
	prospect   referral.Prospect
	knownThere bool // the other balai may hear of the link

	shown  referral.FamilyMember // see VisibleRelatives
	reason string                // see CheckSeparation
}

// PlannedActs are the steps that are taken together.
type PlannedActs map[domain.HandoffID]PlannedAct

type PlannedAct struct {
	Act        ledger.Act
	Separation string
}

var prospectsAfter = map[ledger.Act]referral.Prospect{
	ledger.Accept: referral.Expected, ledger.Wait: referral.Waitlisted, ledger.Depart: referral.Travelling, ledger.Receive: referral.There,
	ledger.Decline: referral.Staying, ledger.Redirect: referral.Staying, ledger.Withdraw: referral.Staying, ledger.Cancel: referral.Staying,
}

var prospectsAt = map[ledger.Stage]referral.Prospect{
	ledger.Waitlisted: referral.Waitlisted, ledger.Accepted: referral.Expected, ledger.Departed: referral.Travelling,
	ledger.Cancelling: referral.Staying,
}

// prospectOf counts a step that waits in the outbox as taken. The transfer has not been received.
func prospectOf(tx domain.Tx, rec record.Record) (referral.Prospect, error) {
	switch {
	case rec.HasEnded():
		return referral.Staying, nil
	case rec.Place().IsAtDestination():
		return referral.There, nil
	}
	waiting, _, err := outbox.PendingAct(tx, rec.ID)
	return cmp.Or(prospectsAfter[waiting.LedgerAct()], prospectsAt[rec.AsLedger().Stage], referral.Undecided), err
}

func (svc *Service) relativesAtDestination(tx domain.Tx, rec record.Record, links []record.FamilyLink) ([]relative, error) {
	var family []relative
	for _, l := range links {
		c, err1 := svc.linkedCase(tx, rec, l)
		theirs, offered, err2 := linkedTransfer(tx, rec, l)
		r := relative{Link: l, knownThere: true}
		err := errors.Join(err1, err2)
		switch {
		case err != nil, c.Died != "", theirs.Died:
		case c.State == domain.Open || c.State == domain.OnOffer:
			r.caseID, r.prospect = c.ID, referral.There
		case offered && theirs.Stage != ledger.Received.String():
			r.caseID, r.transfer = theirs.Case, theirs
			r.prospect, err = prospectOf(tx, theirs)
		}
		if err != nil {
			return nil, err
		}
		if r.prospect != "" {
			family = append(family, r)
		}
	}
	return family, nil
}

// VisibleRelatives returns the present relatives whom by may know of. Everything that a user is shown or
// asked comes from here, so that not even a question reveals a confidential case.
func (svc *Service) VisibleRelatives(
	tx domain.Tx, by domain.Actor, rec record.Record, p record.Correspondence,
) (visible []relative, err error) {
	var all []relative
	if rec.Box == referral.Out {
		all, err = svc.relativesAtSource(tx, rec)
	} else {
		all, err = svc.relativesAtDestination(tx, rec, p.Links)
	}
	for _, r := range all {
		var refused error
		r.shown, refused = svc.describeRelative(tx, by, r)
		if errors.Is(refused, domain.Forbidden) || errors.Is(refused, domain.NotFound) {
			continue
		}
		err = errors.Join(err, refused)
		for _, s := range p.Separations {
			if s.Handle == r.Link.Handle {
				r.shown.Separations = append(r.shown.Separations, s.Separation)
			}
		}
		if len(r.shown.Kinds) > 0 {
			visible = append(visible, r)
		}
	}
	return visible, err
}

// describeRelative returns the refusal of the access check if by may not know of r.
func (svc *Service) describeRelative(tx domain.Tx, by domain.Actor, r relative) (referral.FamilyMember, error) {
	about := r.transfer
	about.Case = r.caseID
	seen, err := svc.cfg.Permissions.VisibilityOf(tx, by, about)
	if reader, forUser := tx.(*domain.GuardedTx); forUser && err == nil {
		err = svc.cfg.Permissions.Open(reader, by, seen.Right(about), about)
	}
	if err != nil {
		return referral.FamilyMember{}, err
	}
	m := referral.FamilyMember{Handoff: r.transfer.ID, Case: r.caseID, Prospect: r.prospect, ChildAndCarer: r.Link.ChildAndCarer}
	for _, one := range r.Link.Relations {
		if caseload.InFamilyView("present", one.Until, svc.cfg.Today()) {
			m.Kinds = append(m.Kinds, one.Kind)
		}
	}
	if r.caseID == "" {
		p, err := record.LoadCorrespondence(tx, r.transfer)
		sum := cmp.Or(p.Summary, &referral.Summary{})
		m.Number, m.Initials, m.AgeBand, m.AgeEstimate = sum.Number, sum.Initials, sum.AgeBand, sum.AgeEstimate
		return m, err
	}
	c, err := domain.CaseOf(tx, r.caseID)
	if err != nil {
		return m, err
	}
	person, err := domain.PersonOf(tx, c)
	m.Number, m.Initials = c.Number, person.Initials()
	if seen == permission.Whole {
		now := svc.cfg.Records.Now().In(svc.cfg.Zone)
		m.AgeBand, m.AgeEstimate = person.AgeBand(now), referral.AgeEstimateOf(person, now)
	}
	return m, err
}

// FamilyOf is the family as a handoff shows it. Once that has ended, only the stated separations remain.
func (svc *Service) FamilyOf(
	tx domain.Tx, by domain.Actor, rec record.Record, p record.Correspondence,
) (family []referral.FamilyMember, err error) {
	if rec.HasEnded() && len(p.Separations) == 0 {
		return nil, nil
	}
	visible, err := svc.VisibleRelatives(tx, by, rec, p)
	for _, r := range visible {
		if !rec.HasEnded() || len(r.shown.Separations) > 0 {
			family = append(family, r.shown)
		}
	}
	return family, err
}

// CheckSeparation returns whom a step parts the person from, and refuses it if it states no reason.
// If both are in the same step, one reason counts for both.
func (svc *Service) CheckSeparation(
	tx domain.Tx, by domain.Actor, rec record.Record, a ledger.Act, in referral.StepInput, together PlannedActs,
) (parted []relative, err error) {
	if rec.Kind != referral.Transfer || rec.Merger || outbox.TakesBack(a) {
		return nil, nil
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return nil, err
	}
	family, err := svc.VisibleRelatives(tx, by, rec, p)
	var numbers []string
	for _, r := range family {
		theirs := together[r.transfer.ID]
		r.shown.Prospect = cmp.Or(prospectsAfter[theirs.Act], r.prospect)
		if !r.shown.SeparatedBy(a.String()) {
			continue
		}
		r.reason = strings.TrimSpace(cmp.Or(in.Separation, theirs.Separation))
		parted = append(parted, r)
		if domain.Visible(r.reason) == "" {
			numbers = append(numbers, r.shown.Number)
		}
	}
	var f domain.Checker
	if len(numbers) > 0 {
		f.Addf("separation", "this parts a child from their carer (case %s); keep them together, or state the reason",
			strings.Join(numbers, ", "))
	}
	return parted, cmp.Or(err, domain.JoinFieldErrors(f...))
}

// CheckPreparedSeparation asks the worker who proposes a step for the reason, and not the head who signs it.
func (svc *Service) CheckPreparedSeparation(tx domain.Tx, by domain.Actor, in referral.NewDraft) error {
	if in.Handoff == "" {
		return nil
	}
	rec, err := record.Need(tx, in.Handoff)
	if err != nil {
		return err
	}
	a, _ := ledger.ParseAct(in.Act)
	_, err = svc.CheckSeparation(tx, by, rec, a, in.Said, nil)
	return err
}

// VisibleSeparation returns the reason in a proposed step only if by would be asked for one too.
// To anybody else it would reveal the relative.
func (svc *Service) VisibleSeparation(tx domain.Tx, by domain.Actor, in referral.NewDraft) string {
	reason := in.Said.Separation
	in.Said.Separation = ""
	if reason == "" || !errors.Is(svc.CheckPreparedSeparation(tx, by, in), domain.Invalid) {
		return ""
	}
	return reason
}

// StoreSeparations keeps the reasons, and puts into w those that the other balai may hear.
func (svc *Service) StoreSeparations(tx domain.Tx, rec record.Record, w *record.Message, parted []relative) error {
	if len(parted) == 0 {
		return nil
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	for _, r := range parted {
		s := record.Separation{Separation: referral.Separation{Act: w.Act, By: svc.cfg.Balai, Reason: r.reason}, Handle: r.Link.Handle}
		p.AddSeparation(s)
		if r.knownThere {
			w.Family.Separations = append(w.Family.Separations, s)
		}
		if w.Act != ledger.Depart.String() {
			continue
		}
		w.Family.Halves = &[]caseload.FamilyLink{} // MessageToSeal fills them in, with the reason if it may travel
		if err := svc.keepReasonWithCases(tx, rec.Case, r.caseID, s.Separation); err != nil {
			return err
		}
	}
	return record.PutCorrespondence(tx, rec, p)
}

// keepReasonWithCases takes the names out, because the reason goes to a balai that has only one of the two.
func (svc *Service) keepReasonWithCases(tx domain.Tx, id, relative domain.CaseID, s referral.Separation) (err error) {
	if s.Reason, err = svc.cfg.WithoutNames(tx, s.Reason, id, relative); err != nil {
		return err
	}
	return caseload.NoteSeparation(tx, id, relative, s)
}
