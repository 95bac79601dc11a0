package replication

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"serasi/replication/internal/fsm"
	"serasi/replication/internal/instance"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// A node that was away, that is new or that was restored does not know the
// members of today, and so can neither talk to the leader that would tell it nor
// believe it. It asks members it does know for the acts on members and voters it
// lacks, and tries them on a copy of its state under all rules of the ledger, from
// the genesis on if it has none. Only the transport and the registry of the port
// use the outcome.

// hintsLast is how long something that was learnt is believed without the ledger itself,
// and how long a node keeps a learningState that leads nowhere.
const hintsLast = 10 * time.Minute

// enoughAnswers is how many members may have no news before the others are spared. Each question is a
// handshake, and any stranger who knocks causes a round of them. The next round asks others.
const enoughAnswers = 8

var (
	errFalseLesson = errors.New("replication: a member told a history of members that is not true")
	errNoAnswer    = errors.New("replication: a member gave no history of members")
)

// learningState is what was learnt so far, on top of the events that ledger.db has.
// Only the goroutine that learns uses it.
type learningState struct {
	base  uint64     // events in ledger.db when it began
	upto  uint64     // event up to which members told
	rows  *fsm.Layer // nil: to begin anew
	heads map[ledger.Hash]bool
	voted map[ledger.RaftID]bool
	group ledger.Hash // a recovery that was heard late, for which it began anew
	began time.Time

	odd      bool      // a recovery was told that does not follow from what is known here
	retraced time.Time // when a history with such a one was last followed to its end
}

// Learn asks other members who is a member now. It never waits.
func (rep *Replica) Learn() { rep.learner.Learn() }

// A learner finds out who is a member before the local ledger has caught up.
type learner struct {
	ctx        context.Context
	conf       Config
	fsm        *fsm.FSM
	clock      *clock
	tracker    *instance.Tracker
	introduced []Introduced
	onNews     func()
	halt       func(participation.Reason, error)

	wake     chan struct{} // has a token when members should be asked
	askAll   atomic.Bool   // there may have been a recovery, so all are asked
	hints    atomic.Pointer[hints]
	endedAt  atomic.Pointer[ledger.Time] // of the act that ended this instance, if a member has told of one
	progress learningState
}

// hints are the members after events that others have proved, and that the local ledger lacks.
type hints struct {
	roster  *fsm.Roster
	learned time.Time
	heads   map[ledger.Hash]bool   // all changes that are in them
	voted   map[ledger.RaftID]bool // the instances that were voters after any of those changes
}

// covers reports whether nothing changed among the members of now that hints do not know
// of. Whatever else the source of the hints says, it cannot hide a revocation that way.
func (h *hints) covers(now *fsm.Roster) bool {
	if now.Founded && !(h.heads[now.Realm.Head] && h.heads[now.Realm.SeatHead]) {
		return false
	}
	for _, m := range now.Members {
		if !h.heads[m.Head] {
			return false
		}
	}
	return true
}

// Learn implements transport.Members.
func (l *learner) Learn() {
	select {
	case l.wake <- struct{}{}:
	default:
	}
}

// run learns whenever somebody asked for it. The more often there is nothing
// new, the longer it rests, for strangers can knock for ever.
func (l *learner) run() {
	least := l.conf.Timing.Housekeeping
	for rest := least; ; {
		select {
		case <-l.ctx.Done():
			return
		case <-l.wake:
		}
		if l.learnFromPeers() {
			rest = least
		} else {
			rest = min(2*rest, 10*least)
		}
		select {
		case <-l.ctx.Done():
			return
		case <-time.After(rest):
		}
	}
}

// notInRoster reports whether this node does not find itself among the members.
func (l *learner) notInRoster() bool { return l.Present().Members[l.conf.Self].Raft != l.conf.Raft }

// Present is who is a member, as far as can be proven here: by the ledger, by what others told of later, and by the
// voters' clocks for the end of a suspension.
func (l *learner) Present() *fsm.Roster {
	proved := l.fsm.Roster()
	if later := l.validHints(proved); later != nil {
		proved = later.roster
	}
	return proved.At(l.clock.votersTime)
}

// validHints returns nil unless the hints say more than the local ledger's members.
func (l *learner) validHints(local *fsm.Roster) *hints {
	later := l.hints.Load()
	if later == nil || time.Since(later.learned) >= hintsLast {
		return nil
	}
	if later.roster.Event > local.Event && later.covers(local) {
		return later
	}
	return nil
}

// HasVotedSince implements transport.Members.
func (l *learner) HasVotedSince(code ledger.NodeID, instance ledger.RaftID) bool {
	later := l.validHints(l.fsm.Roster())
	if later == nil || !later.voted[instance] {
		return false
	}
	m := l.Present().Members[code]
	return m.Raft == instance && m.Standing.MayAct()
}

// Present calls f with who is a member, as far as can be proven here; it may be
// ahead of View, and holds members and nothing else. It reports false, and does
// not call f, while this node was told of no history that it is part of.
func (rep *Replica) Present(f func(ledger.View)) bool {
	r := rep.learner.Present()
	if len(r.Members[rep.conf.Self].Sign) == 0 {
		return false
	}
	f(r.View())
	return true
}

// PresentSerial is a number that stays the same for as long as Present tells the same. Take it
// before you read.
func (rep *Replica) PresentSerial() uint64 { return rep.learner.Present().Serial }

// learnFromPeers asks members, in no order that one of them could use, until one has news or enough have none.
// A node that may be of another group than the others asks all, and so does one for as long as it is
// not in its own roster: the first to answer may know as little as itself.
func (l *learner) learnFromPeers() (news bool) {
	if l.conf.Forward == nil {
		return false
	}
	all := l.askAll.Swap(false)
	answers := 0
	for _, code := range l.knownPeers() {
		some, err := l.learnFrom(string(code))
		switch {
		case err == nil:
			answers++
		case errors.Is(err, errNoAnswer): // members are often off, and a new one restarts right after its admission
			l.conf.Log.Debug("a member was not asked for later members", "peer", code, "err", err)
		case l.ctx.Err() == nil:
			l.conf.Log.Warn("asking for later members failed", "peer", code, "err", err)
		}
		if news = news || some; (news || answers >= enoughAnswers) && !all && !l.notInRoster() {
			return true
		}
	}
	return news
}

// knownPeers are the members known here, others than this node.
func (l *learner) knownPeers() (codes []ledger.NodeID) {
	r := l.Present()
	for code, m := range r.Members {
		if code != l.conf.Self && m.Standing == ledger.Active {
			codes = append(codes, code)
		}
	}
	for _, i := range l.introduced { // a node that is not in its roster may know only old history
		m, known := r.Members[i.Code]
		mayHaveReturned := l.notInRoster() && m.Standing != ledger.Active && m.Raft != i.Raft
		isUnknown := !known || mayHaveReturned
		if i.Code != l.conf.Self && isUnknown {
			codes = append(codes, i.Code)
		}
	}
	rand.Shuffle(len(codes), func(i, j int) { codes[i], codes[j] = codes[j], codes[i] })
	return codes
}

// learnFrom takes lessons from one member until it has no more.
func (l *learner) learnFrom(code string) (news bool, err error) {
	for l.ctx.Err() == nil {
		from := l.learnedUpTo()
		b, err := l.lesson(code, from)
		if err != nil {
			return news, err
		}
		some, again, err := l.absorb(b)
		news = news || some
		if err == nil && l.progress.odd {
			err = l.retrace(code)
		}
		if err != nil || !again && l.progress.upto == from {
			return news, err
		}
	}
	return news, nil
}

// lesson asks a member what it knows of members after event from.
func (l *learner) lesson(code string, from uint64) ([]byte, error) {
	ctx, cancel := context.WithTimeout(l.ctx, l.conf.Timing.RPC+Carrying(lessonSize))
	defer cancel()
	events, err := l.conf.Forward.Events(ctx, code, from)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errNoAnswer, err)
	}
	return events, nil
}

// learnedUpTo is the event up to which this node knows the members. It begins anew when
// the ledger has moved on by itself, and when nothing came of it for long.
func (l *learner) learnedUpTo() uint64 {
	here, c := l.fsm.Flushed().Event, &l.progress
	if c.rows == nil || c.base != here || time.Since(c.began) > hintsLast {
		*c = learningState{base: here, upto: here, rows: &fsm.Layer{}, group: c.group, began: time.Now(), retraced: c.retraced}
	}
	return c.upto
}

// absorb tries a lesson on what is known, and says whether there was news in it,
// and whether the same member must be asked again from the start.
func (l *learner) absorb(lesson []byte) (news, again bool, err error) {
	upto, entries, err := decodeLesson(lesson)
	if err != nil {
		return false, false, err
	}
	c := &l.progress
	var later *hints
	err = l.fsm.Speculate(c.rows, func(at fsm.Mark, s ledger.KV) error {
		if at.Event != c.base { // the ledger moved on, which is better than any lesson
			c.rows = nil
			return nil
		}
		if c.heads == nil {
			c.heads, c.voted = headsOf(ledger.On(s)), map[ledger.RaftID]bool{}
		}
		v := ledger.On(s)
		was, _ := v.Cluster()
		for i, b := range entries {
			before, _, _ := v.Head()
			some, err := l.tryOut(s, b)
			if err != nil {
				return err
			}
			l.noteChanges(v, before)
			news = news || some
			c.odd = c.odd || !some && isUnknownRecovery(v, b)
			if now, _ := v.Cluster(); i == 0 && now.ID != was.ID && now.ID != c.group && c.upto > c.base {
				// Told to whoever is beyond it: what was learnt so far may be of the
				// group before, and what came after is not in this lesson.
				c.group, again = now.ID, true
			}
		}
		c.upto = max(c.upto, upto)
		if news {
			later = &hints{roster: fsm.RosterOf(s, c.upto), learned: time.Now(), heads: maps.Clone(c.heads), voted: maps.Clone(c.voted)}
		}
		return nil
	})
	if err != nil || again {
		c.rows = nil
	}
	if later != nil && err == nil {
		l.adoptHints(later)
	}
	return news, again, err
}

// noteChanges notes what the events after a number have changed.
func (l *learner) noteChanges(v ledger.View, after uint64) {
	for _, e := range v.Since(after, 1<<30) {
		l.progress.heads[e.Outcome.Head] = true
		if e.Act != ledger.Seat && e.Act != ledger.Genesis {
			continue
		}
		for _, m := range v.Members() {
			if m.Voter {
				l.progress.voted[m.Raft] = true
			}
		}
	}
}

// adoptHints makes what was learnt the hints, unless those say more.
func (l *learner) adoptHints(later *hints) {
	had := l.validHints(l.fsm.Roster())
	replaces := had == nil || later.roster.Event >= had.roster.Event || later.roster.Cluster.ID != had.roster.Cluster.ID
	if replaces {
		l.hints.Store(later)
		l.onNews()
	}
	l.stopIfSuperseded(later.roster)
}

// tryOut applies one entry of a lesson to s, and reports whether it was news. The ledger's own rules decide, without
// the handoffs, which no lesson has. A refusal is no fault, because a lesson may repeat what is known here.
func (l *learner) tryOut(s ledger.KV, entry []byte) (news bool, err error) {
	if !fsm.EntryAboutMembers(entry) {
		return false, nil
	}
	n, err := ledger.DecodeEntry(entry)
	state := ledger.NewMembersOnly(s, l.fsm.VerifySignature)
	if err != nil || l.endsSuspensionEarly(state.View, n.Stamp) {
		return false, errFalseLesson
	}
	before, _, _ := state.Head()
	listed := l.isListedIn(state.View)
	r, err := state.Apply(entry)
	if errors.Is(err, ledger.ErrNewer) && l.tracker.Facts().Unlisted { // a new instance gets no entry that would tell it
		l.halt(participation.NeedsUpgrade, err)
	}
	if err != nil {
		return false, err
	}
	if federationState, founded := state.Realm(); !founded || federationState.ID != l.conf.Federation {
		return false, errFalseLesson
	}
	if listed && !l.isListedIn(state.View) {
		noteInstanceEnded(l, state.View, entry, n.Stamp)
	}
	return r.Event > before, nil
}

// endsSuspensionEarly reports whether a stamp would end a suspension that the clocks have
// not ended. Else one from the future does no harm in a lesson, and a true history has such
// stamps if its time has leapt.
func (l *learner) endsSuspensionEarly(v ledger.View, stamp ledger.Time) bool {
	endsEarly := func(m ledger.Member) bool { return m.Until <= stamp && l.clock.ahead(m.Until) }
	return l.clock.ahead(stamp) && slices.ContainsFunc(v.Members(), endsEarly)
}

// headsOf are the last changes of all members and of the council and the voters.
func headsOf(v ledger.View) map[ledger.Hash]bool {
	state, _ := v.Realm()
	heads := map[ledger.Hash]bool{{}: true, state.Head: true, state.SeatHead: true}
	for _, m := range v.Members() {
		heads[m.Head] = true
	}
	return heads
}
