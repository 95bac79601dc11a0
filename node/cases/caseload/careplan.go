package caseload

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A plan is edited as a draft. Whoever edits names the version of what they
// saw: the draft, else the plan in force, else 0. The first change after an
// approval makes the next version of the plan, which waits for an approval of
// its own.

// EditPlan sets what the draft says beside its goals. The errors are those of
// Cases.Edit.
func (k *Care) EditPlan(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, h care.PlanHead) (care.Record[care.Plan], error) {
	return k.editPlan(ctx, by, id, version, func(f *caseTx, p *care.Plan) error { return f.setPlanHead(p, h) })
}

// setPlanHead also submits again a draft that was sent back.
func (f *caseTx) setPlanHead(p *care.Plan, h care.PlanHead) error {
	if err := f.changeReview(func(r *reviewRow) { r.dropObjection(ReviewPlan, "") }); err != nil {
		return err
	}
	p.WithPerson, p.WithFamily, p.Conference = h.WithPerson, h.WithFamily, h.Conference
	if h.Conference == "" {
		return nil
	}
	found, err := stored.Has(f.tx, table.Conferences, f.c.ID, h.Conference)
	if err == nil && !found {
		err = domain.JoinFieldErrors(domain.FieldError{Field: "conference", Words: "is not a conference of this case"})
	}
	return err
}

// PutGoal adds a goal to the draft, or changes the one with its id. The errors
// are those of Cases.Edit.
func (k *Care) PutGoal(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, g care.Goal) (care.Record[care.Plan], error) {
	return k.editPlan(ctx, by, id, version, func(f *caseTx, p *care.Plan) error { return f.putGoal(p, g) })
}

// RevisePlan is PutGoal for the first change to an approved plan. The revision does not inherit with whom
// the plan was made: with says so, and its conference is ignored.
func (k *Care) RevisePlan(
	ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, g care.Goal, with care.PlanHead,
) (care.Record[care.Plan], error) {
	return k.editPlan(ctx, by, id, version, func(f *caseTx, p *care.Plan) error {
		p.WithPerson, p.WithFamily = with.WithPerson, with.WithFamily
		if err := f.putGoal(p, g); err != nil {
			return err
		}
		return domain.JoinFieldErrors(p.ToApprove()...)
	})
}

func (f *caseTx) putGoal(p *care.Plan, g care.Goal) error {
	if err := domain.JoinFieldErrors(g.Check()...); err != nil {
		return err
	}
	if g.ID == "" {
		g.ID = care.ID(f.cfg.NewID())
		p.Goals = append(slices.Clone(p.Goals), g)
		return nil
	}
	i := slices.IndexFunc(p.Goals, func(have care.Goal) bool { return have.ID == g.ID })
	if i < 0 {
		return domain.NotFound.Because("there is no such goal in the plan")
	}
	if g.Outcome == "" { // rewording a goal keeps its result
		g.Outcome, g.Result = p.Goals[i].Outcome, p.Goals[i].Result
	}
	p.Goals = slices.Clone(p.Goals)
	p.Goals[i] = g
	return nil
}

// DropGoal takes a goal out of the draft. The errors are those of Cases.Edit.
func (k *Care) DropGoal(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, goal care.ID) (care.Record[care.Plan], error) {
	return k.editPlan(ctx, by, id, version, func(_ *caseTx, p *care.Plan) error {
		before := len(p.Goals)
		p.Goals = slices.DeleteFunc(slices.Clone(p.Goals), func(g care.Goal) bool { return g.ID == goal })
		if len(p.Goals) == before {
			return domain.NotFound.Because("there is no such goal in the plan")
		}
		return nil
	})
}

func (k *Care) editPlan(
	ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, edit func(*caseTx, *care.Plan) error,
) (care.Record[care.Plan], error) {
	var r care.Record[care.Plan]
	err := k.cs.write(ctx, by, domain.WriteCase, ofPlan, id, func(f *caseTx) error {
		if err := k.cs.editable(f.c); err != nil {
			return err
		}
		base, own, err := f.planDraft()
		if err != nil {
			return err
		}
		mine := base.Data
		if err := edit(f, &mine); err != nil {
			return err
		}
		if err := domain.JoinFieldErrors(mine.Check()...); err != nil {
			return err
		}
		if base.Version != version {
			return domain.Stale(base.Data, mine)
		}
		if own {
			r = base
			return updateRecord(f, care.PlansTable, &r, version, mine)
		}
		r = newRecord(f, mine)
		return saveRecord(f, care.PlansTable, r)
	})
	return stored.ZeroOnError(r, err)
}

// planDraft returns what the next change of the plan starts from, and whether that
// is a draft of this balai already. If not, its number is the next one and it
// is approved by nobody.
func (f *caseTx) planDraft() (care.Record[care.Plan], bool, error) {
	all, err := care.RecordsOf(f.tx, care.PlansTable, f.c.ID)
	if err != nil {
		return care.Record[care.Plan]{}, false, err
	}
	next := 1
	for _, r := range all {
		next = max(next, r.Data.Number+1)
	}
	var base care.Record[care.Plan]
	switch v := care.PlanOf(all); {
	case v.Draft != nil && v.Draft.Balai == f.cfg.Balai:
		return *v.Draft, true, nil
	case v.Draft != nil:
		base = *v.Draft
	case v.Current != nil:
		base = *v.Current
	}
	base.Data = unapproved(base.Data)
	base.Data.Number = next
	return base, false, nil
}

// unapproved is p without its approval.
func unapproved(p care.Plan) care.Plan {
	return care.Plan{WithPerson: p.WithPerson, WithFamily: p.WithFamily, Conference: p.Conference, Goals: p.Goals}
}

// ApprovePlan puts the draft into force. It needs the right to assign: the
// supervisor of the unit, or the head. The error is Invalid with what the plan
// lacks, Conflict if there is no draft, else those of Cases.Edit.
func (k *Care) ApprovePlan(ctx context.Context, by domain.Actor, id domain.CaseID, version uint64) (care.Record[care.Plan], error) {
	var r care.Record[care.Plan]
	err := k.cs.write(ctx, by, domain.Assign, ofApproval, id, func(f *caseTx) error {
		if err := k.cs.editable(f.c); err != nil {
			return err
		}
		all, err := care.RecordsOf(f.tx, care.PlansTable, id)
		if err != nil {
			return err
		}
		v := care.PlanOf(all)
		if v.Draft == nil || v.Draft.Balai != f.cfg.Balai {
			return domain.Conflict.Because("there is no draft of a plan to approve")
		}
		if err := domain.JoinFieldErrors(v.Draft.Data.ToApprove()...); err != nil {
			return err
		}
		r = *v.Draft
		p := r.Data
		p.Approved, p.ApprovedBy = f.now, by.User
		return changeRecord(f, ChangeApproval, care.PlansTable, &r, version, p)
	})
	return stored.ZeroOnError(r, err)
}

// EndGoal says how far a goal of the plan in force was reached. It changes no
// other word of the plan and needs no new approval. The error is Conflict if
// another balai wrote the plan and has given the goal its result.
func (k *Care) EndGoal(
	ctx context.Context, by domain.Actor, id domain.CaseID, version uint64, goal care.ID, said care.GoalResult,
) (care.Record[care.Plan], error) {
	var r care.Record[care.Plan]
	if err := domain.JoinFieldErrors(said.Check()...); err != nil {
		return r, err
	}
	err := k.cs.write(ctx, by, domain.WriteCase, ofPlan, id, func(f *caseTx) error {
		if err := k.cs.editable(f.c); err != nil {
			return err
		}
		all, err := care.RecordsOf(f.tx, care.PlansTable, id)
		if err != nil {
			return err
		}
		v := care.PlanOf(all)
		if v.Current == nil {
			return domain.Conflict.Because("there is no approved plan yet")
		}
		r = *v.Current
		p, ok := withGoalResult(r.Data, goal, said)
		if !ok {
			return domain.NotFound.Because("there is no such goal in the plan")
		}
		return versions{f}.keep(ChangeGoalResult, allRowsOf(table.Plans), func() error {
			if err := endRecord(f, ChangeGoalResult, care.PlansTable, &r, version, p, goal); err != nil {
				return err
			}
			return f.endGoalInDraft(v.Draft, goal, said)
		})
	})
	return stored.ZeroOnError(r, err)
}

// endGoalInDraft is for a draft that was copied before the result was known. It may be nil.
func (f *caseTx) endGoalInDraft(draft *care.Record[care.Plan], goal care.ID, said care.GoalResult) error {
	if draft == nil {
		return nil
	}
	if g, found := draft.Data.Goal(goal); !found || !care.MayJudge(*draft, g, f.cfg.Balai) {
		return nil
	}
	p, _ := withGoalResult(draft.Data, goal, said)
	return endRecord(f, ChangeGoalResult, care.PlansTable, draft, draft.Version, p, goal)
}

// withGoalResult is p with a result at one of its goals.
func withGoalResult(p care.Plan, goal care.ID, said care.GoalResult) (care.Plan, bool) {
	i := slices.IndexFunc(p.Goals, func(g care.Goal) bool { return g.ID == goal })
	if i < 0 {
		return p, false
	}
	p.Goals = slices.Clone(p.Goals)
	p.Goals[i].Outcome, p.Goals[i].Result = said.Outcome, said.Result
	return p, true
}
