package replication

// A Safeguard is a check that Omit takes out.
type Safeguard = safeguards

// The safeguards.
const (
	NewInstanceGivesNoVote         = newInstanceGivesNoVote
	NewInstanceAcknowledgesNothing = newInstanceAcknowledgesNothing
	FilesAreComparedAtStart        = filesAreComparedAtStart
	CopyWaits                      = copyWaits
	VotersAreAskedAtStart          = votersAreAskedAtStart
	AnswererIsChecked              = answererIsChecked
	AnswersAreRemembered           = answersAreRemembered

	// OlderCaller is what releases up to 0.6 lack when they call, and OlderAnswerer when they answer.
	OlderCaller   = answererIsChecked | answersAreRemembered
	OlderAnswerer = newInstanceGivesNoVote | newInstanceAcknowledgesNothing | filesAreComparedAtStart | copyWaits
)

// Omit takes safeguards out of a node.
func Omit(c *Config, s Safeguard) { c.omitted |= s }
