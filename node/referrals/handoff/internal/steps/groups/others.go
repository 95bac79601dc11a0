package groups

import (
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/record"
)

// countOthers counts the people of a group beside the members that by sees. It leaves out confidential cases, and
// offers that came to nothing.
func (svc *Service) countOthers(r *domain.GuardedTx, by domain.Actor, id string, members []domain.HandoffID) (n int, err error) {
	all, err := svc.cfg.Views.CollectiveHandoffs(r, id)
	if err == nil && all == nil {
		all, err = svc.transfersOfRelatives(r, by, members)
	}
	if err != nil {
		return 0, err
	}
	for _, other := range all {
		if slices.Contains(members, other) {
			continue
		}
		counts, err := svc.isCountable(r, by, other)
		if err != nil {
			return 0, err
		}
		if counts {
			n++
		}
	}
	return n, nil
}

// transfersOfRelatives returns each transfer once that is linked to a member whom by may open.
func (svc *Service) transfersOfRelatives(r *domain.GuardedTx, by domain.Actor, members []domain.HandoffID) ([]domain.HandoffID, error) {
	var all []domain.HandoffID
	for _, member := range members {
		rec, err := record.Need(r, member)
		if err != nil {
			return nil, err
		}
		seen, err := svc.cfg.Permissions.VisibilityInList(r, by, rec)
		if err != nil {
			return nil, err
		}
		if seen != permission.Whole {
			continue
		}
		linked, err := svc.cfg.Families.RelativesTransfers(r, rec)
		if err != nil {
			return nil, err
		}
		all = append(all, linked...)
	}
	slices.Sort(all)
	return slices.Compact(all), nil
}

// isCountable reports whether by could find the person without any grant.
func (svc *Service) isCountable(r *domain.GuardedTx, by domain.Actor, id domain.HandoffID) (bool, error) {
	rec, found, err := record.Load(r, id)
	if !found || rec.CameToNothing() {
		return false, err
	}
	by.Grants = nil
	err = svc.cfg.Permissions.May(r, by, domain.Find, rec)
	if errors.Is(err, domain.Forbidden) || errors.Is(err, domain.NotFound) {
		return false, nil
	}
	return err == nil, err
}
