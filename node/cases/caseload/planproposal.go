package caseload

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
)

// proposedMonths is how long a proposed goal is worked on.
const proposedMonths = 3

// proposedGoals are the goals that the newest sheet of each form calls for, as far as by may read its
// answers, and that the plan does not have yet. Safety comes first. Their base is empty unless the person has a bed.
func (k *Care) proposedGoals(tx domain.Tx, by domain.Actor, c domain.Case, plan care.PlanView) (goals []care.Goal, err error) {
	proposals, err := k.cs.proposedGoals(tx, by, c)
	if err != nil || len(proposals) == 0 && c.Stage < domain.Planning {
		return nil, err
	}
	risks, err := DangersOf(tx, c, k.cs.cfg.Balai)
	if err != nil {
		return nil, err
	}
	proposals = append(safetyGoals(risks.Travelling()), proposals...)
	stays, err := care.RecordsOf(tx, care.StaysTable, c.ID)
	base, today := "", k.cs.cfg.Today()
	if _, housed := care.CurrentStay(stays, k.cs.cfg.Balai); housed {
		base = "residensial"
	}
	var planned []care.Goal
	if plan.Draft != nil {
		planned = plan.Draft.Data.Goals
	} else if plan.Current != nil {
		planned = plan.Current.Data.Goals
	}
	for _, p := range proposals {
		// A worker may have reworded the aim or the problem, but hardly both.
		same := func(g care.Goal) bool { return g.Aim == p.Aim || g.Problem == p.Problem && g.Component == p.Component }
		if !slices.ContainsFunc(planned, same) && !slices.ContainsFunc(goals, same) {
			goals = append(goals, care.Goal{
				Problem: p.Problem, Aim: p.Aim, Component: p.Component, Activity: p.Activity,
				Base: base, From: today, Until: today.Months(proposedMonths),
			})
		}
	}
	return goals, err
}

// safetyGoals answer standing risks. Every reader of a case reads its plan, and it goes to other balai, so
// they name no cause, and come only from signs that may go there too.
func safetyGoals(signs []danger.Sign) (goals []forms.ProposedGoal) {
	for _, kind := range danger.KindsOf(signs) {
		goal := forms.ProposedGoal{
			Problem: "Keselamatan perlu dijaga", Aim: "Tetap aman, dengan rencana keselamatan yang ditinjau setiap minggu",
			Component: "K4b", Activity: "konseling",
		}
		switch kind {
		case danger.Threat, danger.Violence, danger.Protection:
			goal.Problem, goal.Aim = "Perlu perlindungan", "Terlindung dari kekerasan dan ancaman"
			goal.Component, goal.Activity = "K2", "perlindungan"
		case danger.Medical:
			goal.Problem, goal.Aim = "Perlu pertolongan medis", "Mendapat pertolongan medis sampai kondisinya stabil"
			goal.Component, goal.Activity = "K7", "akses ke layanan lain"
		}
		goals = append(goals, goal)
	}
	return goals
}

func (cs *Cases) proposedGoals(tx domain.Tx, by domain.Actor, c domain.Case) (all []forms.ProposedGoal, err error) {
	filled, err := answersFor(tx, c, cs.sightOf(tx, by, c))
	if err != nil {
		return nil, err
	}
	slices.SortFunc(filled.Sheets, forms.CompareInstances)
	seen := map[string]bool{}
	for _, s := range filled.Sheets {
		code, _, _, _ := s.Form.Split()
		if seen[code] {
			continue
		}
		seen[code] = true
		form, err := forms.OfCase(tx, c.ID, s.Form)
		if err != nil {
			return nil, err
		}
		all = append(all, form.ProposedGoals(forms.Latest(filled.Answers, s.ID))...)
	}
	return all, nil
}

// SendPlan adds goals to the draft and says with whom it was made, so that it waits for its approval.
// It is PutGoal and EditPlan in one step, and saves nothing unless the draft can be approved then.
func (k *Care) SendPlan(
	ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, h care.PlanHead, goals []care.Goal,
) (care.Record[care.Plan], error) {
	return k.editPlan(ctx, by, id, version, func(f *caseTx, p *care.Plan) error {
		p.Goals = slices.Clone(p.Goals)
		for _, g := range goals {
			g.ID = care.ID(f.cfg.NewID())
			p.Goals = append(p.Goals, g)
		}
		if err := f.setPlanHead(p, h); err != nil {
			return err
		}
		return domain.JoinFieldErrors(p.ToApprove()...)
	})
}
