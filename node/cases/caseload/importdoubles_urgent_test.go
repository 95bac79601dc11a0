package caseload_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
)

func TestAnOrdinaryDoubleOfAConfidentialCaseIsUrgent(t *testing.T) {
	for want, groups := range map[domain.Urgency][]domain.ConfidentialityGroup{"": nil, domain.Within3d: {domain.SecretHIV}} {
		w := newCareTeam(t)
		lead := w.staff[domain.Worker]
		grant := access.NewGrant{User: lead.User, Group: domain.SecretHIV, Until: w.now().AddDate(0, 1, 0), Why: "memegang kasus"}
		head := teamHead
		head.StepUp = true
		surely(w.accounts.Grant(ctx, head, grant))
		lead = surely(w.accounts.Actor(lead.User, "web"))
		w.change(t, func(c *domain.Case) { c.Confidentiality = groups })
		in := domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Claims: []domain.IdentityDetail{named("Darsih")}}
		double, _, _, err := w.Open(ctx, lead, in)
		ok(t, err)
		ok(t, w.store.Update(ctx, func(tx domain.Tx) error { return w.ReportDouble(tx, w.c.ID, double.ID) }))

		tasks := surely(w.taskIndex.TaskItems(ctx, lead, tasklist.TaskQuery{})).Items
		task, found := domain.First(tasks, func(e todo.TaskItem) bool { return strings.Contains(e.Words, double.Number) })
		equal(t, found, true)
		equal(t, task.Urgency, want)
	}
}
