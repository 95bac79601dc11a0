package tasklist

import (
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// The kinds of TaskItem after a death.
const (
	ToCloseAfterDeath = "death close" // the case is still open
	ToTellOfDeath     = "death tell"  // another balai, a partner or an office still counts on the person
)

// outliveADeath are the tables whose rows may still wait when the person of their case has died: they
// are owed to somebody else. All others fall silent, also those of a feature that is added later.
var outliveADeath = []table.Name{table.TracingMatters, table.FieldCards,
	table.Handoffs, table.Outsides, table.Nominees, table.LetterCards, table.PartnerReferralCards, table.RequestCards,
	table.Requests, table.BreakGlass, table.Notices, table.Erasures, table.Drafts, table.Wishes, table.Retractions, table.Changes,
	table.Reviews, table.SetAside,
}

// silenceIfDead keeps the entry, so that it is read again if the death is taken back.
func (t *entry) silenceIfDead() {
	if t.on.died && !slices.Contains(outliveADeath, t.at.table) {
		t.tasks, t.news, t.followsCase = nil, nil, true
	}
}

// deathTakenBack returns when a death was last taken back in the case of somebody who is alive, or zero.
func (r *reader) deathTakenBack(id domain.CaseID) (time.Time, error) {
	if id == "" {
		return time.Time{}, nil
	}
	steps, err := stored.Rows[domain.HistoryEntry](r.tx, table.Steps, id)
	if err != nil {
		return time.Time{}, err
	}
	return caseload.Bundle{Steps: steps}.DeathTakenBack(), nil
}

// ofDeath is all that waits in the case of somebody who has died. One on offer waits until that has ended.
func (r *reader) ofDeath(c domain.Case) []AssignedTask {
	if c.State != domain.Open {
		return nil
	}
	e := TaskItem{
		Kind: ToCloseAfterDeath, Case: c.ID, Number: c.Number, Path: "/kasus/" + string(c.ID) + "/kematian", Since: c.Died.In(r.cfg.Zone),
	}
	who := Assignees{Roles: chiefs, May: domain.ReadCase}
	if r.staff.Works(c.Lead) {
		who = Assignees{Users: []domain.UserID{c.Lead}, May: domain.ReadCase}
	}
	return []AssignedTask{{TaskItem: e, For: who}}
}
