package replication

import "serasi/replication/internal/instance"

// A Safeguard is a check that Omit takes out.
type Safeguard = instance.Safeguards

// The safeguards.
const (
	NewInstanceGivesNoVote         = instance.NewInstanceGivesNoVote
	NewInstanceAcknowledgesNothing = instance.NewInstanceAcknowledgesNothing
	FilesAreComparedAtStart        = instance.FilesAreComparedAtStart
	CopyWaits                      = instance.CopyWaits
	VotersAreAskedAtStart          = instance.VotersAreAskedAtStart
	AnswererIsChecked              = instance.AnswererIsChecked
	AnswersAreRemembered           = instance.AnswersAreRemembered
	MembersArePolled               = instance.MembersArePolled

	// OlderCaller is what releases up to 0.6 lack when they call, and OlderAnswerer when they answer.
	OlderCaller   = instance.AnswererIsChecked | instance.AnswersAreRemembered | instance.MembersArePolled
	OlderAnswerer = instance.NewInstanceGivesNoVote | instance.NewInstanceAcknowledgesNothing |
		instance.FilesAreComparedAtStart | instance.CopyWaits | instance.MembersArePolled
)

// Omit takes safeguards out of a node.
func Omit(c *Config, s Safeguard) { c.omitted |= s }
