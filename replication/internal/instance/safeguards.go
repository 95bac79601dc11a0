package instance

import "serasi/replication/participation"

// Safeguards name the checks that a test takes out, to show that each is needed.
type Safeguards uint8

const (
	NewInstanceGivesNoVote Safeguards = 1 << iota
	NewInstanceAcknowledgesNothing
	FilesAreComparedAtStart
	CopyWaits
	VotersAreAskedAtStart
	AnswererIsChecked
	AnswersAreRemembered
	MembersArePolled
)

// Has reports whether a safeguard is in force. Outside tests all are.
func (t *Tracker) Has(s Safeguards) bool { return t.conf.Omitted&s == 0 }

// withoutOmitted gives a new instance back what an omitted safeguard would deny it.
func (t *Tracker) withoutOmitted(d participation.Decision) participation.Decision {
	if d.Reason != participation.NewInstance {
		return d
	}
	if !t.Has(NewInstanceGivesNoVote) {
		d.Permissions |= participation.PreVote | participation.Vote
	}
	if !t.Has(NewInstanceAcknowledgesNothing) {
		d.Permissions |= participation.Answer | participation.Acknowledge
	}
	return d
}
