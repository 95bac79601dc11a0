package upgrade

import (
	"slices"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// Series is the same for releases that can replace each other with nobody present. Raise it when a release changes a stored
// format, or needs a step by hand. deploy/dist.sh copies this line's number into the manifest.
const Series = 1

// A NightChoice is what root on this machine has chosen with serasi upgrade --at-night.
type NightChoice struct {
	Hour     int    // at which the window for installing opens, in the balai's time zone
	Officers string // the fingerprint of the federation officers that a person has confirmed
}

// A Pace holds the waits of an unattended upgrade.
type Pace struct {
	Notice time.Duration // from the arrival of a release, so that a withdrawal can come
	Day    time.Duration // for which one balai may go first, and must then run the release before the others follow
	Slot   time.Duration // in which only one voter may be installing. It begins only in the first half
}

// The pace of a real balai, and that of a node for practice.
var (
	RealPace     = Pace{Notice: 48 * time.Hour, Day: 24 * time.Hour, Slot: 20 * time.Minute}
	PracticePace = Pace{Notice: 3 * time.Second, Day: 30 * time.Second, Slot: 6 * time.Second}
)

// windowLength has a slot for each of nine voters.
const windowLength = 3 * time.Hour

// A NightPlan says what a balai that installs releases by itself does about the newest one.
type NightPlan struct {
	Hour      int               `json:"hour" doc:"From this hour of the balai's time, for three hours"`
	State     health.NightState `json:"state" enum:"idle,notice,first,turn,majority,due,failed,officers,by-hand"`
	Version   string            `json:"version,omitempty" doc:"Of the release that waits"`
	NotBefore time.Time         `json:"notBefore,omitzero" doc:"When the two days of notice end"`
}

// nightFacts are all that decides the plan of one node. Every node derives the same order from the members' notices and
// the clock, so no node coordinates the others.
type nightFacts struct {
	self    domain.BalaiCode
	now     time.Time // in the balai's zone
	pace    Pace
	choice  NightChoice
	council string // the fingerprint of today's officers

	release Manifest  // zero unless a newer signed release is here whole
	arrived time.Time // of that release
	stocks  map[domain.BalaiCode]stock
	voters  []domain.BalaiCode // in order
}

// state does not know whether the ledger can spare this node now, so NightDue still needs that check.
func (f nightFacts) state() health.NightState {
	version := f.release.Version
	switch {
	case version == "":
		return health.NightIdle
	case len(failedAt(f.stocks, version)) > 0:
		return health.NightFailed
	case f.choice.Officers != f.council:
		return health.NightNewOfficers
	case f.release.Series != Series:
		return health.NightByHand
	case f.now.Before(f.arrived.Add(f.pace.Notice)):
		return health.NightNotice
	case !f.isProven() && !f.goesFirst():
		return health.NightAwaitsFirst
	case !f.isInWindow() || !f.hasSlot():
		return health.NightAwaitsTurn
	}
	return health.NightDue
}

// isProven reports whether some member has run the release for a day.
func (f nightFacts) isProven() bool {
	return f.anyOther(func(k stock) bool { return k.Runs == f.release.Version && k.Proven })
}

// goesFirst gives each day to another of the balai that install at night, so that one which is off costs only that day.
// A member that has claimed its day and then fallen silent may have been broken by the release, so it blocks the others.
func (f nightFacts) goesFirst() bool {
	version := f.release.Version
	if f.anyOther(func(k stock) bool { return k.Runs == version || k.GoesFirst == version }) {
		return false
	}
	// An upgrade that began in the last minutes of a day could overlap with that of the next day's balai.
	day, intoDay := cycleOf(f.now, f.pace.Day)
	if intoDay >= f.pace.Day-f.pace.Slot {
		return false
	}
	nightly := nightlyAmong(f.stocks)
	return len(nightly) > 0 && nightly[day%int64(len(nightly))] == f.self
}

// claimsFirst reports whether this node tells the others that it may now be trying the release as the first.
func (f nightFacts) claimsFirst() bool {
	state := f.state()
	mayBegin := state == health.NightDue || state == health.NightAwaitsTurn && f.isInWindow()
	return mayBegin && !f.isProven()
}

func (f nightFacts) anyOther(is func(stock) bool) bool {
	for code, k := range f.stocks {
		if code != f.self && is(k) {
			return true
		}
	}
	return false
}

func (f nightFacts) isInWindow() bool {
	hoursSinceOpening := (f.now.Hour() - f.choice.Hour + 24) % 24
	return time.Duration(hoursSinceOpening)*time.Hour < windowLength
}

// hasSlot lets the voters take turns by the clock. Any other member may begin at any time.
func (f nightFacts) hasSlot() bool {
	place := slices.Index(f.voters, f.self)
	if place < 0 {
		return true
	}
	slot, intoSlot := cycleOf(f.now, f.pace.Slot)
	return slot%int64(len(f.voters)) == int64(place) && intoSlot < f.pace.Slot/2
}

// cycleOf returns how many periods have passed since 1970, and how far the present one has come.
func cycleOf(now time.Time, period time.Duration) (int64, time.Duration) {
	return now.UnixMilli() / period.Milliseconds(), time.Duration(now.UnixMilli()%period.Milliseconds()) * time.Millisecond
}

// nightlyAmong returns the members that install at night, in order.
func nightlyAmong(stocks map[domain.BalaiCode]stock) (members []domain.BalaiCode) {
	for code, k := range stocks {
		if k.Nightly {
			members = append(members, code)
		}
	}
	slices.Sort(members)
	return members
}
