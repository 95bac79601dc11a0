package caseload

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A CaseChange is an entry that was written, or marked as entered in error, after a correction request.
type CaseChange struct {
	Kind      table.Name        `json:"kind" doc:"Its table, as for an entry"`
	Claim     domain.DetailKind `json:"claim,omitempty"`
	Text      string            `json:"text,omitempty" doc:"The data protection officer gets it only for identity details"`
	At        time.Time         `json:"at"`
	Retracted bool              `json:"retracted,omitempty"`
}

// CaseChanges are what somebody compares with a correction request before answering it.
type CaseChanges struct {
	Items []CaseChange `json:"items" doc:"Identity details and retractions first, then the newest; at most 50"`
	More  int          `json:"more,omitempty" doc:"How many others there are"`
}

const maxChanges = 50

// ChangesSince lists what has changed in a case since a data subject request, as far as by may know of it.
// The error is NotFound or Forbidden.
func (cs *Cases) ChangesSince(ctx context.Context, by domain.Actor, id domain.CaseID, request string) (CaseChanges, error) {
	var all []CaseChange
	err := cs.cfg.ForReading().ReadCase(ctx, by, domain.KeepPrivacy, ofEntries, id, func(r *domain.GuardedTx, c domain.Case) error {
		q, err := privacy.RequestsTable.Row(r, id, request)
		if err != nil || q.ID == "" {
			return cmp.Or(err, errNoEntry)
		}
		if !c.OpensTo(by.Grants) {
			return domain.Forbidden.Because("this case is confidential; ask the head for the grant")
		}
		u := entryUser{caseTx: cs.caseIn(r, c, by.User), actor: by, reads: cs.authorizer.Check(r, by, domain.ReadCase, &c) == nil}
		all, err = u.changesSince(q.At)
		return err
	})
	slices.SortStableFunc(all, func(a, b CaseChange) int { return cmp.Or(cmp.Compare(a.rank(), b.rank()), b.At.Compare(a.At)) })
	shown := min(len(all), maxChanges)
	return stored.ZeroOnError(CaseChanges{Items: append([]CaseChange{}, all[:shown]...), More: len(all) - shown}, err)
}

// rank puts what is likely to be a correction before a resident's daily entries.
func (c CaseChange) rank() int {
	if c.Retracted || c.Kind == table.Persons {
		return 0
	}
	return 1
}

func (u entryUser) changesSince(since time.Time) (list []CaseChange, _ error) {
	entries, err := u.entries(EntryTables()...)
	if err != nil {
		return nil, err
	}
	mayKnow := func(v visibility) bool { return !v.Specific || u.sees(v) }
	for _, e := range entries {
		if e.Written.Before(since) || !mayKnow(e.visibility) {
			continue
		}
		change := CaseChange{Kind: e.Kind, Claim: e.Claim, At: e.Written}
		if u.reads || e.Kind == table.Persons && slices.Contains(u.actor.Roles, domain.DPO) {
			change.Text = e.Text
		}
		list = append(list, change)
	}
	retractions, err := RetractionsTable.Rows(u.tx, u.c.ID)
	for _, r := range retractions {
		if r.InForce() && !r.At.Before(since) && mayKnow(r.Visibility) {
			list = append(list, CaseChange{Kind: r.Rows[0].Table, Claim: r.Claim, At: r.At, Retracted: true})
		}
	}
	return list, err
}
