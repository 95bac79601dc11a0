package health

import (
	"fmt"
	"time"
)

// LedgerTime is the ledger's time beside the clocks.
type LedgerTime struct {
	Ahead      time.Duration // it has leapt so far ahead of the voters' clocks; 0: it has not
	CanSetBack bool          // a version is in force in which officers can set it back
	Leap       time.Duration // of the only voter's clock, until a person confirms it; 0: nobody is asked
	Stalled    bool          // this node gave up leading, and nothing was decided since
}

func timed(f Facts) bool { return f.Group != nil && f.Time != nil }

const (
	timePage    = "/konsensus/waktu"
	timeIsAhead = "Invitations are refused, deadlines of handoffs stand still, and their dates are wrong."
)

const clocksApart = "clock.apart"

// signInSkew is the error of a clock from which sign-in refuses every one-time code. It takes the codes of one
// step of 30 seconds to either side, so it refuses some from half of this on.
const signInSkew = time.Minute

const wrongClock = "Sign-in can refuse the right code of an authenticator app, and always does from one minute on. Times on papers are wrong."

// leapt finds a ledger whose time is ahead, where officers can set it back or cannot yet.
func leapt(canSetBack bool) func(Facts, *History) []observation {
	return func(f Facts, _ *History) []observation {
		evidence := fmt.Sprintf("%s ahead of the clock of this machine", span(f.Time.Ahead))
		if f.Clock != nil && f.Clock.Known {
			evidence = fmt.Sprintf("%s ahead of the voters' clocks", span(f.Time.Ahead))
		}
		return observationIf(f.Time.Ahead > 0 && f.Time.CanSetBack == canSetBack, "The ledger's time has leapt ahead", evidence)
	}
}

var timeChecks = []check{
	{
		code:     clocksApart,
		severity: Grave,
		after:    time.Minute,
		known:    peered,
		call:     true,
		impact:   "Where the clock is wrong, sign-in refuses the codes of authenticator apps, and times on papers are wrong. Handoffs may wait.",
		step:     "Compare both clocks with a phone's, and set the one that is wrong.",
		find: eachPeer(func(f Facts, p Peer) []observation {
			judged := f.Clock != nil && f.Clock.Known // then the one that is wrong says so itself
			return observationIf(!judged && (p.Voter || f.Group.Votes) && !p.Silent(f) && p.Clock.Abs() >= signInSkew,
				fmt.Sprintf("The clocks here and at %s differ", p.Code),
				fmt.Sprintf("by %s, and no majority of the voters tells which is right", span(p.Clock)))
		}),
	},
	{
		code:     "time.unconfirmed",
		severity: Grave,
		known:    timed,
		impact:   onlyLocal,
		step:     "Look at the date and time of this machine. If they are right, as after some days without power, confirm them; if not, set its clock.",
		command:  "time confirm",
		page:     timePage,
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Time.Leap > 0, "Somebody must confirm the date",
				fmt.Sprintf("the clock is %s beyond what this node saw pass, and no other balai votes", span(f.Time.Leap)))
		},
	},
	{
		code:     "time.ahead",
		severity: Grave,
		after:    time.Minute,
		causes:   []string{"clock.apart"},
		known:    timed,
		impact:   timeIsAhead,
		step:     "Look at the date and time of this machine. If they are right, the federation officers set the ledger's time back.",
		command:  "time set-back",
		page:     timePage,
		find:     leapt(true),
	},
	{
		code:     "time.stuck",
		severity: Grave,
		after:    time.Minute,
		causes:   []string{"clock.apart"},
		known:    timed,
		impact:   timeIsAhead,
		step:     "Look at the date and time of this machine. If they are right, upgrade every node; then the federation officers put version 3 in force, and set the time back with serasi time set-back.",
		command:  "switch 3",
		page:     timePage,
		find:     leapt(false),
	},
	{
		code:     "group.stalled",
		severity: Grave,
		causes:   append([]string{"quorum.lost", "ledger.halted", "disk.stalled", "clock.off"}, connectionFaults...),
		known:    timed,
		call:     true,
		impact:   onlyLocal,
		step:     "Have the nodes of all voters started, and their clocks set right; another voter then takes over.",
		page:     "/pantau",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Time.Stalled, "This node could decide nothing as the leader, and stepped down", "nothing was decided since")
		},
	},
}
