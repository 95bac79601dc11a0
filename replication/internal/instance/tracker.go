package instance

import (
	"log/slog"
	"path/filepath"
	"sync"
	"time"

	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// Config names the instance.
type Config struct {
	Dir        string
	Federation ledger.Hash
	Raft       ledger.RaftID
	Clock      func() time.Time
	Log        *slog.Logger
	Omitted    Safeguards
}

// An Observation has the facts that change without an event, so that they are read anew for each decision.
type Observation struct {
	Unlisted    bool // in Raft's latest configuration
	Unasked     bool
	Outdated    bool
	ClockSkewed bool
	Diverged    bool
}

// Tracker owns the facts on which a node's participation depends. The other parts report to it, and ask Decide.
type Tracker struct {
	conf    Config
	path    string
	found   bool          // the file was there at the start, and of this instance
	writing chan struct{} // full during a write, which must not hold up readers

	mu       sync.Mutex // guards what follows
	state    State
	reported participation.Facts
	observe  func() Observation
	haltedBy error
}

// Load reads what the instance has stored, and writes nothing.
func Load(c Config) *Tracker {
	f := &Tracker{
		conf:     c,
		path:     filepath.Join(c.Dir, "instance"),
		writing:  make(chan struct{}, 1),
		state:    State{Format: fileFormat, Federation: c.Federation, Raft: c.Raft},
		reported: participation.Facts{Starting: true, Unadmitted: true},
		observe:  func() Observation { return Observation{} },
	}
	if err := f.load(); err != nil {
		c.Log.Error("the state of this instance is damaged; it votes when the others have confirmed it", "err", err)
	}
	return f
}

// HasRun reports whether this instance had written its file before this start.
func (t *Tracker) HasRun() bool { return t.found }

// Decide returns what the node may do now.
func (t *Tracker) Decide() participation.Decision {
	return t.withoutOmitted(participation.Decide(t.Facts()))
}

// rejoinsApart is the least time between two rejoins that nobody has ordered.
const rejoinsApart = 24 * time.Hour

// Facts gathers what was reported, what is stored and what can be observed. It never waits for the disk.
func (t *Tracker) Facts() participation.Facts {
	t.mu.Lock()
	facts, last, observe := t.state.addTo(t.reported), t.state.Repairs, t.observe
	t.mu.Unlock()
	now := observe()
	facts.Unlisted = now.Unlisted
	facts.Unasked = now.Unasked
	facts.Outdated = now.Outdated
	facts.ClockSkewed = now.ClockSkewed
	facts.Diverged = facts.Diverged || now.Diverged
	if facts.Damaged && last.RejoinedFrom != t.conf.Raft {
		facts.RejoinedLately = t.conf.Clock().Sub(last.Rejoined).Abs() < rejoinsApart
	}
	return facts
}

// Reported returns only the facts that the methods below have set.
func (t *Tracker) Reported() participation.Facts {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.reported
}

// Start reports that Raft runs. An instance that has promised anything before is unconfirmed until Confirm.
func (t *Tracker) Start(hasPromised bool, observe func() Observation) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.observe = observe
	t.reported.Starting = false
	t.reported.Unconfirmed = hasPromised && t.Has(VotersAreAskedAtStart)
}

// Confirm reports that a majority remembers no later position of this instance.
func (t *Tracker) Confirm() { t.set(&t.reported.Unconfirmed, false) }

// Admit reports that members have proved this instance's admission. Their proof expires, but a slow catch-up lasts longer.
func (t *Tracker) Admit() { t.set(&t.reported.Unadmitted, false) }

// SetStalled reports whether the node would commit nothing as the leader.
func (t *Tracker) SetStalled(is bool) { t.set(&t.reported.Stalled, is) }

// SetUndialable reports whether the node leaves the lead to a voter that can be dialled.
func (t *Tracker) SetUndialable(is bool) { t.set(&t.reported.Undialable, is) }

// SetSlowDisk reports whether the node leaves the lead to a voter with a quicker disk.
func (t *Tracker) SetSlowDisk(is bool) { t.set(&t.reported.SlowDisk, is) }

// SetStandsIn reports whether the node may lead against its preferences, because no other has led for some time.
func (t *Tracker) SetStandsIn(is bool) { t.set(&t.reported.StandsIn, is) }

func (t *Tracker) set(fact *bool, is bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	*fact = is
}

// Halt reports that the node no longer follows the ledger, and returns whether HaltedBy has changed. The first cause
// stays, unless a failure follows, or a recovery, whose remedy cures the others too.
func (t *Tracker) Halt(reason participation.Reason, cause error) (isNews bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	isNews = t.haltedBy == nil
	switch reason {
	case participation.Reverted, participation.Diverged, participation.Damaged: // the caller has stored these with Update
	case participation.Replaced:
		t.reported.Replaced = true
	case participation.Excluded:
		t.reported.Excluded = true
	case participation.NeedsUpgrade:
		t.reported.NeedsUpgrade = true
	case participation.Superseded:
		isNews = !t.reported.Superseded
		t.reported.Superseded = true
	default:
		isNews = !t.reported.Failed
		t.reported.Failed = true
	}
	if isNews {
		t.haltedBy = cause
	}
	return isNews
}

// HaltedBy returns nil while the node follows the ledger.
func (t *Tracker) HaltedBy() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.haltedBy
}
