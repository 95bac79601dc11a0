package caseload_test

import (
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/office/tasklist"
)

func (w *ward) sendBack(by domain.Actor, subject caseload.ReviewSubject, sheet forms.InstanceID) error {
	_, err := w.SendBack(ctx, by, w.c.ID, caseload.Objection{Subject: subject, Sheet: sheet, Reason: "Belum lengkap"})
	return err
}

func TestAPlanIsSentBackUntilItIsSentAgain(t *testing.T) {
	w := newWard(t, "SRK")
	kind(t, w.sendBack(w.chief, caseload.ReviewPlan, ""), domain.Conflict)
	head := care.PlanHead{WithPerson: true}
	draft := surely(w.Care().SendPlan(ctx, w.lead, w.c.ID, 0, head, []care.Goal{aGoal()}))
	kind(t, w.sendBack(w.lead, caseload.ReviewPlan, ""), domain.Forbidden)
	_, err := w.SendBack(ctx, w.chief, w.c.ID, caseload.Objection{Subject: caseload.ReviewPlan})
	kind(t, err, domain.Invalid)
	for range 2 {
		ok(t, w.sendBack(w.chief, caseload.ReviewPlan, ""))
		draft = surely(w.Care().PutGoal(ctx, w.lead, w.c.ID, draft.Version, aGoal()))
		w.wantTasks(w.chief, tasklist.ToApprove, 0)
		w.wantTasks(w.lead, tasklist.WorkSentBack, 1)
		draft = surely(w.Care().SendPlan(ctx, w.lead, w.c.ID, draft.Version, head, nil))
		w.wantTasks(w.chief, tasklist.ToApprove, 1)
		w.wantTasks(w.lead, tasklist.WorkSentBack, 0)
	}
}

func TestAnAssessmentThatIsSentBackLowersNoRisk(t *testing.T) {
	w := newWard(t, "SRK")
	w.assess("rencana")
	sheet := w.answer(forms.Rapid, "keselamatan", "bunuh_diri", "tidak")
	kind(t, w.sendBack(w.chief, caseload.ReviewAssessment, sheet.ID), domain.Conflict)
	w.assess("tidak")
	ok(t, w.sendBack(w.chief, caseload.ReviewAssessment, sheet.ID))
	w.wantTasks(w.lead, tasklist.WorkSentBack, 1)
	kind(t, w.lower(w.chief, danger.Reassessed), domain.Invalid)
	w.assess("tidak")
	w.wantTasks(w.lead, tasklist.WorkSentBack, 0)
	kind(t, w.sendBack(w.chief, caseload.ReviewAssessment, sheet.ID), domain.Conflict)
	ok(t, w.lower(w.chief, danger.Reassessed))
}

func TestOnlyTheRequestThatWasReadIsApproved(t *testing.T) {
	w := newWard(t, "SRK")
	in := caseload.NewClosure{
		Discharge: care.Discharge{Reason: "reunifikasi", Outcome: "sebagian", Destination: "Selo", After: "kunjungan"},
		Contact:   "Pak Darmo 0812", ContactDay: "2026-03-03",
	}
	approve := func(by domain.Actor, r caseload.ClosureRequest) error {
		_, err := w.Care().ApproveClosure(ctx, by, w.c.ID, r.ID)
		return err
	}
	first := surely(w.Care().RequestClosure(ctx, w.lead, w.c.ID, in))
	kind(t, approve(w.lead, first), domain.Forbidden)
	ok(t, w.sendBack(w.chief, caseload.ReviewClosure, ""))
	w.wantTasks(w.chief, tasklist.ToApproveClosure, 0)
	kind(t, approve(w.head, first), domain.Conflict)
	second := surely(w.Care().RequestClosure(ctx, w.lead, w.c.ID, in))
	w.wantTasks(w.chief, tasklist.ToApproveClosure, 1)
	kind(t, approve(w.head, first), domain.Conflict)
	ok(t, approve(w.head, second))
	w.wantTasks(w.lead, "hubungi Pak Darmo", 1)

	ok(t, w.sendBack(w.head, caseload.ReviewClosure, ""))
	same(t, surely(w.Get(ctx, w.lead, w.c.ID)).Case.State.String(), "open")
	w.wantTasks(w.lead, tasklist.WorkSentBack, 1)
	ok(t, w.Care().WithdrawClosure(ctx, w.lead, w.c.ID))
	w.wantTasks(w.lead, tasklist.WorkSentBack, 0)
}

func TestTheRiskOfAClosedCaseStaysOnTheSupervisorsList(t *testing.T) {
	w := newWard(t, "SRK")
	w.assess("rencana")
	done := caseload.RiskFollowUp{Signs: w.signs(w.chief), Words: "Kakaknya ditelepon, puskesmas mendampingi"}
	for range 2 {
		kind(t, w.FollowUpDanger(ctx, w.chief, w.c.ID, done), domain.Conflict)
		surely(w.Close(ctx, w.lead, w.c.ID, w.version(w.c.ID), "mengundurkan diri", ""))
		w.at(w.now().AddDate(1, 0, 0))
		w.asked("|danger closed||||danger closed")
		w.fears(w.duty)
		kind(t, w.FollowUpDanger(ctx, w.lead, w.c.ID, done), domain.Forbidden)
		ok(t, w.FollowUpDanger(ctx, w.chief, w.c.ID, done))
		w.asked(nobodyAsked)
		surely(w.Reopen(ctx, w.lead, w.c.ID, w.version(w.c.ID), ""))
		w.fears(w.lead, danger.SuicidePlan)
	}
	w.closeCase(w.c.ID)
	w.at(w.now().Add(time.Hour))
	newer := w.again(w.lead)
	w.wantTasks(w.chief, tasklist.ClosedAtRisk, 0)
	w.closeCase(newer.ID)
	w.wantTasks(w.chief, tasklist.ClosedAtRisk, 1)
}
