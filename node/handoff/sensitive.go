package handoff

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/internal/copies"
)

// withholdSensitive hides what a handoff has copied from those parts of its case that by may not see.
// An offer whose case is not here yet was sent to whoever may answer it.
func (svc *Service) withholdSensitive(tx casework.Tx, by casework.Actor, h referral.Handoff) (referral.Handoff, error) {
	if h.Case == "" {
		return h, nil
	}
	viewer, err := svc.viewerOf(tx, by, h.Case)
	return viewer.Handoff(h), err
}

func (svc *Service) viewerOf(tx casework.Tx, by casework.Actor, id casework.CaseID) (copies.Viewer, error) {
	c, err := casework.CaseOf(tx, id)
	return copies.Viewer{Tx: tx, Gate: svc.cfg.Gate, By: by, Case: c}, err
}

// showPrepared returns p as by may see it, with what stands against signing it.
func (svc *Service) showPrepared(tx casework.Tx, by casework.Actor, p referral.Prepared) (_ referral.Prepared, err error) {
	if p.Open() {
		list := svc.preparedObstacles(tx, p)
		p.LacksConsent = slices.ContainsFunc(list, obstacle.lacksConsent)
		if p.Obstacles, err = list.describe(); err != nil {
			return p, err
		}
	}
	return svc.visiblePrepared(tx, by, p)
}

func (svc *Service) visiblePrepared(tx casework.Tx, by casework.Actor, p referral.Prepared) (referral.Prepared, error) {
	if p.Case != "" {
		viewer, err := svc.viewerOf(tx, by, p.Case)
		if err != nil && !errors.Is(err, casework.NotFound) {
			return p, err
		}
		p = viewer.Prepared(p)
	}
	p.Source = nil
	return svc.hideHandedOver(tx, by, p)
}

// stalePrepared is the error for a stale version. It carries both versions, as far as by may see them.
func (svc *Service) stalePrepared(tx casework.Tx, by casework.Actor, current referral.Prepared, edit *referral.NewPrepared) error {
	current, err := svc.visiblePrepared(tx, by, current)
	yours := current
	if edit != nil {
		yours.What = *edit
	}
	return cmp.Or(err, casework.Stale(current, yours))
}
