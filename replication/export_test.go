package replication

import (
	"time"

	"serasi/replication/internal/instance"
	"serasi/replication/ledger"
)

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

// WatchCalls has a node tell of each call that its Raft makes.
func WatchCalls(c *Config, onCall func(to ledger.NodeID, request, answer any, err error)) {
	c.onCall = onCall
}

// BeforeProbe has a node call f at the start of each write by which it times its disk.
func BeforeProbe(c *Config, f func()) { c.beforeProbe = f }

// HeartbeatTimeout returns the time-out that a configuration gives.
func HeartbeatTimeout(c Config) time.Duration { return c.timing().Heartbeat }
