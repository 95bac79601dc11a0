package waits

import (
	"context"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/stored"
)

// CourseOf reads which work the task of a stage stands for. The audit trail covers the case as in any list of tasks.
func (x *Index) CourseOf(
	ctx context.Context, by casework.Actor, cases *caseload.Cases, id casework.CaseID,
) (course caseload.ListedCourse, err error) {
	err = x.look(ctx, by, func(tx *casework.Reader) (err error) {
		course, err = cases.CourseForList(tx, id)
		return err
	})
	return stored.UnlessFailed(course, err)
}
