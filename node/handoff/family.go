package handoff

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/replication/ledger"
)

// A relative is somebody who is linked to the person of a transfer.
type relative struct {
	link       familyLink
	caseID     casework.CaseID // empty while only their offer is here
	transfer   record          // zero if they have none between the same two balai
	prospect   referral.Prospect
	knownThere bool // the other balai may hear of the link

	shown  referral.FamilyMember // see visibleRelatives
	reason string                // see checkSeparation
}

// A separation is kept apart from the text of its step, because only those who may know of the relative read it.
type separation struct {
	referral.Separation
	Handle string `json:"handle"` // of the relative
}

func (p *correspondence) addSeparation(s separation) {
	p.Separations = slices.DeleteFunc(p.Separations, func(old separation) bool { return old.Handle == s.Handle && old.Act == s.Act })
	p.Separations = append(p.Separations, s)
}

// plannedActs are the steps that are taken together.
type plannedActs map[casework.HandoffID]plannedAct

type plannedAct struct {
	act        ledger.Act
	separation string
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
func prospectOf(tx casework.Tx, rec record) (referral.Prospect, error) {
	switch {
	case rec.ended():
		return referral.Staying, nil
	case !rec.Arrived.IsZero():
		return referral.There, nil
	}
	waiting, _, err := pendingAct(tx, rec.ID)
	return cmp.Or(prospectsAfter[waiting.act()], prospectsAt[rec.asLedger().Stage], referral.Undecided), err
}

func (svc *Service) relativesAtDestination(tx casework.Tx, rec record, links []familyLink) ([]relative, error) {
	var family []relative
	for _, l := range links {
		c, err1 := svc.linkedCase(tx, rec, l)
		theirs, offered, err2 := linkedTransfer(tx, rec, l)
		r := relative{link: l, knownThere: true}
		err := errors.Join(err1, err2)
		switch {
		case err != nil, c.Died != "", theirs.Died:
		case c.State == casework.Open || c.State == casework.OnOffer:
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

// visibleRelatives returns the present relatives whom by may know of. Everything that a user is shown or
// asked comes from here, so that not even a question reveals a confidential case.
func (svc *Service) visibleRelatives(tx casework.Tx, by casework.Actor, rec record, p correspondence) (visible []relative, err error) {
	var all []relative
	if rec.Box == referral.Out {
		all, err = svc.relativesAtSource(tx, rec)
	} else {
		all, err = svc.relativesAtDestination(tx, rec, p.Links)
	}
	for _, r := range all {
		var refused error
		r.shown, refused = svc.describeRelative(tx, by, r)
		if errors.Is(refused, casework.Forbidden) || errors.Is(refused, casework.NotFound) {
			continue
		}
		err = errors.Join(err, refused)
		for _, s := range p.Separations {
			if s.Handle == r.link.Handle {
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
func (svc *Service) describeRelative(tx casework.Tx, by casework.Actor, r relative) (referral.FamilyMember, error) {
	about := r.transfer
	about.Case = r.caseID
	seen, err := svc.visibilityOf(tx, by, about)
	if reader, forUser := tx.(*casework.Reader); forUser && err == nil {
		err = svc.open(reader, by, seen.right(about), about)
	}
	if err != nil {
		return referral.FamilyMember{}, err
	}
	m := referral.FamilyMember{Handoff: r.transfer.ID, Case: r.caseID, Prospect: r.prospect, ChildAndCarer: r.link.ChildAndCarer}
	for _, one := range r.link.Relations {
		if caseload.InFamilyView("present", one.Until, svc.cfg.Today()) {
			m.Kinds = append(m.Kinds, one.Kind)
		}
	}
	if r.caseID == "" {
		p, err := loadCorrespondence(tx, r.transfer)
		sum := cmp.Or(p.Summary, &referral.Summary{})
		m.Number, m.Initials, m.AgeBand = sum.Number, sum.Initials, sum.AgeBand
		return m, err
	}
	c, err := casework.CaseOf(tx, r.caseID)
	if err != nil {
		return m, err
	}
	person, err := casework.PersonOf(tx, c)
	m.Number, m.Initials = c.Number, person.Initials()
	if seen == whole {
		m.AgeBand = person.AgeBand(svc.now().In(svc.cfg.Zone))
	}
	return m, err
}

// familyOf is the family as a handoff shows it. Once that has ended, only the stated separations remain.
func (svc *Service) familyOf(tx casework.Tx, by casework.Actor, rec record, p correspondence) (family []referral.FamilyMember, err error) {
	if rec.ended() && len(p.Separations) == 0 {
		return nil, nil
	}
	visible, err := svc.visibleRelatives(tx, by, rec, p)
	for _, r := range visible {
		if !rec.ended() || len(r.shown.Separations) > 0 {
			family = append(family, r.shown)
		}
	}
	return family, err
}

// checkSeparation returns whom a step parts the person from, and refuses it if it states no reason.
// If both are in the same step, one reason counts for both.
func (svc *Service) checkSeparation(
	tx casework.Tx, by casework.Actor, rec record, a ledger.Act, in referral.Said, together plannedActs,
) (parted []relative, err error) {
	if rec.Kind != referral.Transfer || rec.Merger || takesBack(a) {
		return nil, nil
	}
	p, err := loadCorrespondence(tx, rec)
	if err != nil {
		return nil, err
	}
	family, err := svc.visibleRelatives(tx, by, rec, p)
	var numbers []string
	for _, r := range family {
		theirs := together[r.transfer.ID]
		r.shown.Prospect = cmp.Or(prospectsAfter[theirs.act], r.prospect)
		if !r.shown.SeparatedBy(a.String()) {
			continue
		}
		r.reason = strings.TrimSpace(cmp.Or(in.Separation, theirs.separation))
		parted = append(parted, r)
		if casework.Visible(r.reason) == "" {
			numbers = append(numbers, r.shown.Number)
		}
	}
	var f casework.Checker
	if len(numbers) > 0 {
		f.Addf("separation", "this parts a child from their carer (case %s); keep them together, or state the reason",
			strings.Join(numbers, ", "))
	}
	return parted, cmp.Or(err, casework.Faulty(f...))
}

// checkPreparedSeparation asks the worker who proposes a step for the reason, and not the head who signs it.
func (svc *Service) checkPreparedSeparation(tx casework.Tx, by casework.Actor, in referral.NewPrepared) error {
	if in.Handoff == "" {
		return nil
	}
	rec, err := needRecord(tx, in.Handoff)
	if err != nil {
		return err
	}
	a, _ := ledger.ParseAct(in.Act)
	_, err = svc.checkSeparation(tx, by, rec, a, in.Said, nil)
	return err
}

// visibleSeparation returns the reason in a proposed step only if by would be asked for one too.
// To anybody else it would reveal the relative.
func (svc *Service) visibleSeparation(tx casework.Tx, by casework.Actor, in referral.NewPrepared) string {
	reason := in.Said.Separation
	in.Said.Separation = ""
	if reason == "" || !errors.Is(svc.checkPreparedSeparation(tx, by, in), casework.Invalid) {
		return ""
	}
	return reason
}

// storeSeparations keeps the reasons, and puts into w those that the other balai may hear.
func (svc *Service) storeSeparations(tx casework.Tx, rec record, w *message, parted []relative) error {
	if len(parted) == 0 {
		return nil
	}
	p, err := loadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	for _, r := range parted {
		s := separation{referral.Separation{Act: w.Act, By: svc.cfg.Balai, Reason: r.reason}, r.link.Handle}
		p.addSeparation(s)
		if r.knownThere {
			w.Family.Separations = append(w.Family.Separations, s)
		}
	}
	return putCorrespondence(tx, rec, p)
}

// addHousehold says in the offer of a transfer who else moves with the case.
func (svc *Service) addHousehold(tx casework.Tx, dr *draft) error {
	c, err := casework.CaseOf(tx, dr.rec.Case)
	if err != nil || dr.rec.Kind != referral.Transfer {
		return err
	}
	dr.sum.Household, err = caseload.Household(tx, c, svc.now().In(svc.cfg.Zone))
	return cmp.Or(err, checkPayloadSize(dr.sum.InWords()))
}

// clipHousehold keeps only the codes that this program knows.
func clipHousehold(members []referral.AccompanyingMember) []referral.AccompanyingMember {
	members = slices.Clone(members[:min(len(members), referral.MaxHousehold)])
	for i, m := range members {
		if m.Sex != "L" && m.Sex != "P" {
			members[i].Sex = ""
		}
		if !slices.Contains([]string{"0-5", "6-17", "18-59", "60+"}, m.AgeBand) {
			members[i].AgeBand = ""
		}
	}
	return members
}
