package drafts

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/obstacles"
)

// showPrepared returns p as by may see it, with what stands against signing it.
func (svc *Service) showPrepared(tx domain.Tx, by domain.Actor, p referral.Draft) (_ referral.Draft, err error) {
	if p.Open() {
		list := svc.cfg.Obstacles.PreparedObstacles(tx, p)
		p.LacksConsent = slices.ContainsFunc(list, obstacles.Obstacle.LacksConsent)
		if p.Obstacles, err = list.Describe(); err != nil {
			return p, err
		}
	}
	return svc.visiblePrepared(tx, by, p)
}

func (svc *Service) visiblePrepared(tx domain.Tx, by domain.Actor, p referral.Draft) (referral.Draft, error) {
	if p.Case != "" {
		viewer, err := svc.cfg.Permissions.ViewerOf(tx, by, p.Case)
		if err != nil && !errors.Is(err, domain.NotFound) {
			return p, err
		}
		p = viewer.Prepared(p)
	}
	p.Source = nil
	var err error
	if p.What, err = svc.visibleHealths(tx, by, p.What); err != nil {
		return p, err
	}
	return svc.hideHandedOver(tx, by, p)
}

// stalePrepared is the error for a stale version. It carries both versions, as far as by may see them.
func (svc *Service) stalePrepared(tx domain.Tx, by domain.Actor, current referral.Draft, edit *referral.NewDraft) error {
	current, err := svc.visiblePrepared(tx, by, current)
	yours := current
	if edit != nil {
		yours.What = *edit
	}
	return cmp.Or(err, domain.Stale(current, yours))
}
