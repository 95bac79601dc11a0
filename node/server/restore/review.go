package restore

import "serasi/node/server/member"

// inviteReviewers returns the links of the access review. Restored data can bring back access that had ended, so datadir
// has suspended all access when it built the folder. Two people end the suspension in the running node, each with one link.
func (r *run) inviteReviewers() {
	r.result.Review = member.ReviewLinks(r.folder)
}
