package tasklist

import (
	"context"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// CourseOf reads which work the task of a stage stands for. The audit trail covers the case as in any list of tasks.
func (x *Index) CourseOf(
	ctx context.Context, by domain.Actor, cases *caseload.Cases, id domain.CaseID,
) (course caseload.ListedCourse, err error) {
	err = x.look(ctx, by, func(tx *domain.GuardedTx) (err error) {
		course, err = cases.CourseForList(tx, id)
		return err
	})
	return stored.ZeroOnError(course, err)
}
