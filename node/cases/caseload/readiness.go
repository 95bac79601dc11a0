package caseload

import (
	"context"
	"slices"
	"time"

	"serasi/node/cases/caseload/internal/stagework"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
)

// A Course says how far the work of a case has come.
type Course struct {
	Reached map[domain.Milestone]bool
	// Days has when each milestone was first reached, where that is known. For domain.Served it is
	// the first service under the plan.
	Days map[domain.Milestone]time.Time
	// Next is the work that takes the case on, or "" from stage 6 on. NextOf is the stage that it
	// belongs to, which is ahead of the case while that cannot follow its work.
	Next   domain.Milestone
	NextOf domain.Stage
	// OpenGoals are the goals of the plan in force that have no result yet.
	OpenGoals []care.Goal
}

func (cs *Cases) courseOf(tx domain.Tx, c domain.Case) (Course, error) {
	f := cs.caseIn(tx, c, "")
	w, err := f.StageWork().All()
	if err != nil {
		return Course{}, err
	}
	course := Course{Reached: map[domain.Milestone]bool{}, Days: map[domain.Milestone]time.Time{}}
	for m := range w {
		first, found := w.First(time.Time{}, m)
		course.Reached[m], course.Days[m] = found, first.At
	}
	course.Days[domain.Served] = course.Days[stagework.ServedByPlan]
	plans, err := care.RecordsOf(tx, care.PlansTable, c.ID)
	if err != nil {
		return Course{}, err
	}
	if plan := care.PlanOf(plans).Current; plan != nil {
		course.OpenGoals = slices.DeleteFunc(slices.Clone(plan.Data.Goals), func(g care.Goal) bool { return g.Outcome != "" })
	}
	ends, lacks, err := f.StageWork().StagesAhead(w)
	course.Next, course.NextOf = lacks, c.Stage+domain.Stage(len(ends))
	return course, err
}

// A ListedCourse is what a list needs to name the next work of a case as the case's own page does.
type ListedCourse struct {
	Course
	Case domain.Case
	Bed  string // see Frame
}

// CourseForList reads how far a case has come, in the transaction of a list. It is zero unless its reader may read the case.
func (cs *Cases) CourseForList(tx *domain.GuardedTx, id domain.CaseID) (out ListedCourse, err error) {
	c, reads, err := tx.Listed(domain.ReadCase, id)
	if err != nil || !reads {
		return out, err
	}
	tx.Shows(id)
	out.Case = c
	if out.Bed, err = cs.bedInWords(tx, id); err != nil {
		return ListedCourse{}, err
	}
	out.Course, err = cs.courseOf(tx, c)
	return stored.ZeroOnError(out, err)
}

// Readiness tells where a case stands and what it lacks before each stage that
// may follow. The error is NotFound or Forbidden.
func (fs *Forms) Readiness(ctx context.Context, by domain.Actor, id domain.CaseID) (forms.Readiness, error) {
	return read(ctx, fs.cs, by, ofReadiness, id, func(tx *domain.GuardedTx, c domain.Case) (forms.Readiness, error) {
		course, err := fs.cs.courseOf(tx, c)
		out := forms.Readiness{Stage: c.Stage, Version: c.Version, Agreed: course.Reached[domain.Agreed], Next: course.Next}
		for _, m := range forms.Milestones {
			if course.Reached[m] {
				out.Reached = append(out.Reached, m)
			}
		}
		for _, to := range c.Stage.Next() {
			missing := domain.Missing(c, to, func(m domain.Milestone) bool { return course.Reached[m] })
			out.Ways = append(out.Ways, forms.ReadinessTo{Stage: to, Missing: missing})
		}
		return out, err
	})
}
