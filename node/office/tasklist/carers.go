package tasklist

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// A Carer is somebody here who could look after a person that comes, and how much they
// have to do.
type Carer struct {
	ID    domain.UserID `json:"id"`
	Name  string        `json:"name"`
	Unit  string        `json:"unit,omitempty"`
	Cases int           `json:"cases" doc:"Open cases they lead, of those that you may find"`
	Knows bool          `json:"knows,omitempty" doc:"Had this person before, or was chosen when the offer was accepted"`
	Late  int           `json:"late,omitempty" doc:"In getDay: their overdue tasks, in the cases that you may read"`
}

// Carers returns who here could look after the person of a handoff, the best first: whoever knows
// them already, then the social workers of the unit that has most cases of this kind, and of these
// whoever leads the fewest. Whoever has left is not among them.
//
// The error is NotFound, or Forbidden for whoever may not see the handoff.
func (x *Index) Carers(ctx context.Context, by domain.Actor, id domain.HandoffID) (list []Carer, err error) {
	if err := x.Refresh(ctx); err != nil {
		return nil, err
	}
	var knows domain.UserID
	kind := ""
	order := map[domain.UserID]int{} // first whoever knows the person, then whoever can sign in, then social workers
	err = x.look(ctx, by, func(tx *domain.GuardedTx) error {
		if knows, kind, err = workerAndCluster(tx, id); err != nil {
			return err
		}
		users, err := access.StaffOf(tx)
		for _, u := range users {
			if !(todo.Staff{u.ID: {Roles: u.Roles, Disabled: u.Disabled}}).Works(u.ID) {
				continue
			}
			for after, yes := range []bool{!slices.Contains(u.Roles, domain.Worker), !u.SignsIn, u.ID != knows} {
				if yes {
					order[u.ID] += 1 << after
				}
			}
			list = append(list, Carer{ID: u.ID, Name: u.Name, Unit: u.Unit, Knows: u.ID == knows})
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("who could look after somebody: %w", err)
	}
	fits := map[string]int{} // cases of this kind, by unit
	x.mu.Lock()
	led := x.casesByLead(by)
	for i, c := range list {
		list[i].Cases = led[c.ID]
		for k := range x.whom.of(addressee{user: c.ID}) {
			if on := k.shared.Value(); k.isOpenCase() && on.lead == c.ID && kind != "" && on.cluster == kind {
				fits[c.Unit]++
			}
		}
	}
	x.mu.Unlock()
	slices.SortFunc(list, func(a, b Carer) int {
		return cmp.Or(order[a.ID]-order[b.ID], fits[b.Unit]-fits[a.Unit], a.Cases-b.Cases, strings.Compare(a.Name, b.Name), strings.Compare(string(a.ID), string(b.ID)))
	})
	return list, nil
}

// workerAndCluster returns who knows the person of a handoff, and of what kind their case is.
func workerAndCluster(tx *domain.GuardedTx, id domain.HandoffID) (knows domain.UserID, kind string, err error) {
	var rec referral.Stored
	found, err := referral.StoredHandoffsTable.Get(tx, domain.NodeOwner, id, &rec)
	if err != nil {
		return "", "", err
	}
	missing := domain.NotFound.Because("there is no such handoff")
	if !found {
		return "", "", missing
	}
	if rec.Case != "" {
		c, follows, err := tx.Listed(domain.FollowUp, rec.Case)
		if err == nil && (!follows || c.State != domain.HandedOver) {
			c, err = tx.CaseBehind(domain.ReadCase, rec.Case, missing)
		}
		return cmp.Or(rec.Worker, c.Lead), c.Cluster, err
	}
	c, err := referral.About(tx, "", id)
	if err == nil {
		_, err = tx.Open(domain.PrepareAnswer, c, missing, rec.Held)
	}
	if err != nil {
		return "", "", err
	}
	var p referral.Told
	if _, err = referral.ToldTable.Get(tx, rec.Held, id, &p); err == nil && p.Summary != nil {
		kind = p.Summary.Cluster
	}
	if err != nil || rec.Worker != "" {
		return rec.Worker, kind, err
	}
	knows, err = leadAfterLapse(tx, rec.Handle)
	return knows, kind, err
}

// leadAfterLapse returns the lead of somebody who is offered again while they live here, if the reader may read their case.
func leadAfterLapse(tx *domain.GuardedTx, handle string) (domain.UserID, error) {
	if handle == "" {
		return "", nil
	}
	var id domain.CaseID
	if found, err := domain.HandlesTable.Get(tx, domain.NodeOwner, handle, &id); err != nil || !found {
		return "", err
	}
	c, _, err := tx.Listed(domain.ReadCase, id)
	if c.Lapsed == "" {
		return "", err
	}
	return c.Lead, err
}
