package health

import (
	"fmt"
	"slices"
)

// A NightState says how far a balai that installs releases by itself is with the newest one.
type NightState string

// The states, in the order in which a release passes through them. The last three need the IT admin.
const (
	NightIdle           NightState = "idle"     // no newer release is here
	NightNotice         NightState = "notice"   // it waits two days for a withdrawal
	NightAwaitsFirst    NightState = "first"    // no balai has run it for a day yet, and another goes first today
	NightAwaitsTurn     NightState = "turn"     // it is not this balai's hour, or another voter's turn
	NightAwaitsMajority NightState = "majority" // no leader answers, or the ledger needs this voter
	NightDue            NightState = "due"
	NightFailed         NightState = "failed"   // a member has rolled back
	NightNewOfficers    NightState = "officers" // they are not those whose fingerprint the admin has confirmed
	NightByHand         NightState = "by-hand"  // it changes a stored format, or needs a step by hand
)

// Installs reports whether the release will be installed with nobody present, unless it is withdrawn.
func (s NightState) Installs() bool {
	return slices.Contains([]NightState{NightNotice, NightAwaitsFirst, NightAwaitsTurn, NightAwaitsMajority, NightDue}, s)
}

// Stated leaves out the differences that change within a night, because each change costs a statement to every member.
func (s NightState) Stated() NightState {
	if s.Installs() && s != NightNotice {
		return NightAwaitsTurn
	}
	return s
}

// CanSpareThisNode reports whether a leader answers, and a majority of the voters stays reachable while this node restarts.
func (f Facts) CanSpareThisNode() bool {
	if f.Group == nil || f.Group.Leader == "" {
		return false
	}
	others := 0
	for _, p := range f.Peers {
		isLeaving := p.hasShutDown() || p.seemsGone(f) // both show some seconds before it counts as silent
		staysOn := p.CountsAsReachable(f) && !isLeaving
		if p.Voter && staysOn {
			others++
		}
	}
	return !f.Group.Votes || 2*others > f.Group.Voters
}

// CodeNightInstall is the reminder that announces an unattended upgrade.
const CodeNightInstall = "release.night"

var releaseAtNight = check{
	code:     CodeNightInstall,
	severity: Mild,
	known:    released,
	impact:   "The node stops twice for a moment, in the hours that its admin has chosen.",
	step:     "Read the changelog. To install it yourself instead, run serasi upgrade --at-night off.",
	command:  "release list",
	find: func(f Facts, _ *History) []observation {
		return observationIf(f.Release.Night.Installs(), "This node will install a new version of the program by itself",
			fmt.Sprintf("version %s has arrived, and waits two days for a withdrawal", f.Release.Fetched))
	},
}

// stepsWithoutNight say why a balai that has chosen unattended upgrades must install a release by hand.
var stepsWithoutNight = map[NightState]string{
	NightNewOfficers: "The federation officers have changed, so it is not installed at night. Confirm their fingerprint with serasi upgrade.",
	NightByHand:      "It changes a stored format or needs a step by hand, so it is not installed at night. Read the upgrade notes first.",
}
