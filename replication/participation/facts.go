package participation

// Facts are what a node knows of itself. The zero value is a healthy member. The rules explain each fact.
type Facts struct {
	// These are stored, and outlast a restart.
	Superseded     bool
	Reverted       bool
	Contradicted   bool
	Diverged       bool
	Damaged        bool
	RejoinedLately bool
	Copied         bool

	// These hold until the log is closed.
	Failed       bool
	Replaced     bool
	Excluded     bool
	NeedsUpgrade bool

	// These end by themselves.
	Starting    bool
	Unlisted    bool
	Unadmitted  bool
	Unconfirmed bool
	Unasked     bool
	Outdated    bool
	ClockSkewed bool
	Stalled     bool
	Undialable  bool
	SlowDisk    bool
	StandsIn    bool
}

// PrefersToFollow reports whether another voter would be a better leader, although this one could lead safely.
func (f Facts) PrefersToFollow() bool {
	return f.ClockSkewed || f.Stalled || f.Undialable || f.SlowDisk
}

// A Reason says why a node lacks some permission. It is empty if the node has all.
type Reason string

// The reasons. The rules explain each.
const (
	Superseded   Reason = "superseded"
	Reverted     Reason = "reverted"
	Diverged     Reason = "diverged"
	DamagedAgain Reason = "damaged again"
	Damaged      Reason = "damaged"
	Failed       Reason = "failed"
	Replaced     Reason = "replaced"
	Excluded     Reason = "excluded"
	NeedsUpgrade Reason = "needs upgrade"
	Starting     Reason = "starting"
	NewInstance  Reason = "new"
	Copied       Reason = "copied"
	Unconfirmed  Reason = "unconfirmed"
	Unasked      Reason = "unasked"
	Outdated     Reason = "outdated"
	ClockSkewed  Reason = "clock skewed"
	Stalled      Reason = "stalled"
	Undialable   Reason = "undialable"
	SlowDisk     Reason = "slow disk"
)

// isAbstention reports whether r puts the node's memory of its votes and entries in doubt.
func (r Reason) isAbstention() bool {
	switch r {
	case Reverted, Diverged, DamagedAgain, Damaged, NewInstance, Copied:
		return true
	}
	return false
}

// Permissions are a set of things that a node may do. Raft's own rules apply as well: a non-voter never leads.
type Permissions uint8

// The permissions.
const (
	Answer      Permissions = 1 << iota // take heartbeats, snapshots and committed entries from a leader
	Acknowledge                         // also take uncommitted entries, and so count towards their majority
	PreVote                             // answer a pre-vote, which promises nothing
	Vote                                // answer a request for its vote
	Lead                                // stand for election, and call followers
	Propose                             // submit commands of its own

	Nothing    Permissions = 0
	Everything             = Answer | Acknowledge | PreVote | Vote | Lead | Propose
)

// A Decision is what a node may do, and why not more.
type Decision struct {
	Permissions Permissions
	Reason      Reason // of the first rule that applies
	Abstention  Reason // the first that puts its memory in doubt; members then count it towards no majority
}

// May reports whether the node has all of p.
func (d Decision) May(p Permissions) bool { return d.Permissions&p == p }
