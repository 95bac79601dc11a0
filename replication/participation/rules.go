// Package participation decides whether a node may answer, vote, lead or propose in Raft. It is one pure function.
//
// Raft is safe only while every voter remembers its votes and the entries that it has acknowledged. A call names no
// recipient, and older releases do not check who answers. So a node that may have forgotten must refuse by itself.
package participation

type rule struct {
	applies bool
	reason  Reason
	allows  Permissions
}

// Decide returns what all rules that apply allow. Their order only chooses the reason that people are told.
func Decide(f Facts) Decision {
	return combine([]rule{
		// The officers have recovered the federation without this node. Its Raft group must decide nothing more.
		{f.Superseded, Superseded, Nothing},

		// A voter remembers a later term or a longer log of this node. It could vote twice in one term.
		{f.Reverted, Reverted, Nothing},

		// Most voters have another history, or this history lacks the last event that the node had seen before.
		// Either side may be right, so the officers decide.
		{f.Diverged || f.Contradicted, Diverged, Nothing},

		// Raft's files are unusable again within a day of an automatic rejoin. A person must look at the disk.
		{f.Damaged && f.RejoinedLately, DamagedAgain, Nothing},

		// Raft's files are lost, damaged or older than they were. The node rejoins once a majority has its events.
		{f.Damaged, Damaged, Nothing},

		// The disk has failed or hangs, or Raft's memory differs from its files. No promise could be stored.
		{f.Failed, Failed, Nothing},

		// The ledger lists a later instance of this balai.
		{f.Replaced, Replaced, Nothing},

		// The balai was revoked, or has left the federation.
		{f.Excluded, Excluded, Nothing},

		// The ledger has a version that this program cannot apply. Raft's log is intact, so its vote still counts.
		// As the leader it would let no deadline pass, and would answer reads from an old state.
		{f.NeedsUpgrade, NeedsUpgrade, Everything &^ (Lead | Propose)},

		// Raft's goroutines run before the node knows the facts below.
		{f.Starting, Starting, Nothing},

		// A restored or rejoined node is a new instance, and a caller may take it for the voter that it replaces.
		// It answers nobody until members prove that a majority without it has admitted it.
		{f.Unlisted && f.Unadmitted, NewInstance, Lead | Propose},

		// It then fetches committed entries, and votes once its own Raft configuration lists it. A leader adds it only
		// after its predecessor's removal is committed, so no candidate with as long a log counts on the predecessor.
		// Both rules leave Lead: Raft lets no unlisted node stand, and a leader must commit its own removal.
		{f.Unlisted, NewInstance, Answer | Lead | Propose},

		// The folder is a copy, which may be older than the original. A leader that was elected without it
		// sends what it lacks. It votes once it has caught up, or if all voters answer and still elect nobody.
		{f.Copied, Copied, Answer | Acknowledge | Propose},

		// A disk that was reverted as a whole shows no sign of it. So after each start the node tells the voters
		// its position, and votes once a majority remembers no later one.
		{f.Unconfirmed, Unconfirmed, Everything &^ (Vote | Lead)},

		// The voters that remember may be off. So after a start or a jump of its clock, the node also asks all members
		// for events that it lacks.
		{f.Unasked, Unasked, Everything &^ (Vote | Lead)},

		// A member has shown such an event. The node votes only for a candidate that has it, which the transport checks.
		{f.Outdated, Outdated, Everything &^ Lead},

		// The last four rows are preferences. Raft elects only a voter with the longest log, so each could keep a
		// majority without a leader. They do not apply to a node that stands in, because it has long seen no leader.

		// The leader stamps each entry with its time, and this clock is over a minute off the voters' median.
		{f.ClockSkewed && !f.StandsIn, ClockSkewed, Everything &^ Lead},

		// As the leader it could commit nothing, or it holds an entry dated in the future.
		{f.Stalled && !f.StandsIn, Stalled, Everything &^ Lead},

		// Followers cannot dial this node to forward their commands, and a voter that they can dial could lead.
		{f.Undialable && !f.StandsIn, Undialable, Everything &^ Lead},

		// Every commit waits for the leader's disk. This one has stayed slow, and another voter's is quick.
		{f.SlowDisk && !f.StandsIn, SlowDisk, Everything &^ Lead},
	})
}

func combine(rules []rule) Decision {
	d := Decision{Permissions: Everything}
	for _, r := range rules {
		if !r.applies {
			continue
		}
		d.Permissions &= r.allows
		if d.Reason == "" {
			d.Reason = r.reason
		}
		if d.Abstention == "" && r.reason.isAbstention() {
			d.Abstention = r.reason
		}
	}
	return d
}
