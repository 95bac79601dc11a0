package drafts

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// A proposal is a step of a handoff that somebody has prepared for the head. A handoff has at most one open
// proposal, which ends by itself once its step has passed. It never leaves this balai.

// openProposals returns the open proposals for rec, oldest first. Only an earlier release made more than one.
func openProposals(tx domain.Tx, rec record.Record) ([]referral.Draft, error) {
	if rec.Held == "" || rec.Erased {
		return nil, nil
	}
	list, err := referral.PreparedTable.Rows(tx, domain.CaseID(rec.Held))
	list = slices.DeleteFunc(list, func(p referral.Draft) bool { return p.What.Handoff != rec.ID || !p.Open() })
	slices.SortStableFunc(list, func(a, b referral.Draft) int { return a.Created.Compare(b.Created) })
	return list, err
}

// hasPassed reports whether the ledger no longer allows the step that p proposes.
func (svc *Service) hasPassed(p referral.Draft, rec record.Record) bool {
	act, _ := ledger.ParseAct(p.What.Act) // Prepare has refused an unknown one
	return !slices.Contains(rec.AsLedger().Actions(ledger.NodeID(svc.cfg.Balai)), act)
}

// currentProposal returns the proposal that the page of rec is about. One that waits for the head comes first.
func (svc *Service) currentProposal(tx domain.Tx, rec record.Record) (p referral.Draft, found bool, err error) {
	list, err := openProposals(tx, rec)
	list = slices.DeleteFunc(list, func(p referral.Draft) bool { return svc.hasPassed(p, rec) })
	if err != nil || len(list) == 0 {
		return p, false, err
	}
	waiting := slices.IndexFunc(list, func(p referral.Draft) bool { return p.State == referral.PreparedWaiting })
	return list[max(waiting, 0)], true, nil
}

// ProposalFor returns the open proposal for a handoff that by has opened. It is nil if there is none, or if by may not read it.
func (svc *Service) ProposalFor(tx domain.Tx, by domain.Actor, rec record.Record) (*referral.Draft, error) {
	if !svc.cfg.Permissions.MayPrepareAct(tx, by, rec) {
		return nil, nil
	}
	p, found, err := svc.currentProposal(tx, rec)
	if err != nil || !found {
		return nil, err
	}
	p, err = svc.showPrepared(tx, by, p)
	return &p, err
}

var errAlreadyProposed = domain.Conflict.Because(
	"a colleague's proposal for this referral already waits for the head; change it or drop it")

// firstTry returns the open preparation that in repeats, so that a second try changes it and makes no other.
// It refuses to overwrite what a colleague has put before the head. r has opened what in is about.
func (svc *Service) firstTry(r *domain.GuardedTx, by domain.Actor, in referral.NewDraft) (p referral.Draft, found bool, err error) {
	switch {
	case in.Handoff != "":
		var rec record.Record
		if rec, err = record.Need(r, in.Handoff); err != nil {
			return p, false, err
		}
		p, found, err = svc.currentProposal(r, rec)
	case in.Offer != nil && in.ChangesFirstTry:
		p, found, err = sameOffer(r, *in.Offer)
	}
	if found && p.State == referral.PreparedWaiting && p.By != by.User {
		return p, false, errAlreadyProposed
	}
	return p, found, err
}

// sameOffer finds an open offer of the same kind, for the same people and to the same balai.
func sameOffer(tx domain.Tx, o referral.NewOffer) (referral.Draft, bool, error) {
	list, err := referral.PreparedTable.Rows(tx, o.Cases[0])
	p, found := domain.First(list, func(p referral.Draft) bool {
		other := p.What.Offer
		if other == nil || !p.Open() {
			return false
		}
		isSameRequest := other.Kind == o.Kind && other.To == o.To && slices.Equal(other.Cases, o.Cases)
		isSameService := o.Kind == referral.Transfer || other.Wanted == o.Wanted // one balai may be asked for two services
		return isSameRequest && isSameService
	})
	return p, found, err
}

// NoteSigned marks the waiting proposal for rec as sent, if a step that was taken for a group says what it proposed.
func (svc *Service) NoteSigned(tx domain.Tx, rec record.Record, a ledger.Act, said referral.StepInput) error {
	p, found, err := svc.currentProposal(tx, rec)
	if err != nil {
		return err
	}
	isSameStep := found && p.State == referral.PreparedWaiting && p.What.Act == a.String()
	if !isSameStep || !keepsProposed(said, p.What.Said) {
		return nil
	}
	p.State, p.Sent = referral.PreparedSent, []domain.HandoffID{rec.ID}
	p.Version, p.Changed = p.Version+1, svc.cfg.Records.Now()
	return PutPrepared(tx, rec.Held, p)
}

func keepsProposed(said, proposed referral.StepInput) bool {
	keepsWords := said.Text == proposed.Text && said.Conditional == proposed.Conditional && said.Reason == proposed.Reason
	keepsLead := proposed.Worker == "" || said.Worker == proposed.Worker
	keepsTerms := said.Expected.Equal(proposed.Expected) && said.Redirect == proposed.Redirect && len(proposed.Form) == 0
	return keepsWords && keepsLead && keepsTerms
}

// EndOverruled ends the proposals for rec that the step a has decided: all that need the same right. A departure or
// a handover needs no head, and so leaves a proposal to cancel waiting. Whoever waited for the signature is told.
func (svc *Service) EndOverruled(tx domain.Tx, by domain.Actor, rec record.Record, a ledger.Act, lead domain.UserID) error {
	isDecided := func(p referral.Draft) bool {
		proposed, _ := ledger.ParseAct(p.What.Act)
		return permission.RightFor[proposed] == permission.RightFor[a]
	}
	list, err := openProposals(tx, rec)
	if err != nil {
		return err
	}
	for _, p := range list {
		if !isDecided(p) {
			continue
		}
		losesAccess := a == ledger.Accept && lead != p.By // an accepted referral is closed to all social workers but its lead
		if err := svc.tellOverruled(tx, by, p, !losesAccess); err != nil {
			return err
		}
	}
	return svc.endProposals(tx, rec, isDecided)
}

// tellOverruled tells the author of p that by has ended it unsigned, if it waited for the head.
func (svc *Service) tellOverruled(tx domain.Tx, by domain.Actor, p referral.Draft, withPage bool) error {
	waitedForAnother := p.State == referral.PreparedWaiting && p.By != by.User
	if svc.cfg.Notify == nil || !waitedForAnother {
		return nil
	}
	n := access.Notice{Kind: access.NoticeOverruled, By: by.Name}
	if withPage {
		n.About = "/rujukan/disiapkan/" + p.ID
	}
	return svc.cfg.Notify(tx, n, p.By)
}

func (svc *Service) endProposals(tx domain.Tx, rec record.Record, isOver func(referral.Draft) bool) error {
	list, err := openProposals(tx, rec)
	if err != nil {
		return err
	}
	for _, p := range list {
		if !isOver(p) {
			continue
		}
		p.State, p.Passed = referral.PreparedDropped, true
		p.Version, p.Changed = p.Version+1, svc.cfg.Records.Now()
		if err := PutPrepared(tx, rec.Held, p); err != nil {
			return err
		}
	}
	return nil
}
