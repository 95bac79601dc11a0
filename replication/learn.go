package replication

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"serasi/replication/ledger"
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

var errFalseLesson = errors.New("replication: a member told a history of members that is not true")

// learningState is what was learnt so far, on top of the events that ledger.db has.
// Only the goroutine that learns uses it.
type learningState struct {
	base  uint64 // events in ledger.db when it began
	upto  uint64 // event up to which members told
	rows  *layer // nil: to begin anew
	heads map[ledger.Hash]bool
	group ledger.Hash // a recovery that was heard late, for which it began anew
	began time.Time

	odd      bool      // a recovery was told that does not follow from what is known here
	retraced time.Time // when a history with such a one was last followed to its end
}

// Learn asks other members who is a member now. It never waits.
func (l *Log) Learn() {
	select {
	case l.lacking <- struct{}{}:
	default:
	}
}

// runLearner learns whenever somebody asked for it. The more often there is nothing
// new, the longer it rests, for strangers can knock for ever.
func (l *Log) runLearner() {
	least := l.conf.Timing.Housekeeping
	for rest := least; ; {
		select {
		case <-l.ctx.Done():
			return
		case <-l.lacking:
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
func (l *Log) notInRoster() bool { return l.present().members[l.conf.Self].Raft != l.conf.Raft }

// present is who is a member, as far as can be proven here: by the ledger, or by
// what others told of later.
func (l *Log) present() *roster {
	now := l.book.roster.Load()
	if later := l.hints.Load(); later != nil && time.Since(later.learned) < hintsLast && later.event > now.event && later.covers(now) {
		return later
	}
	return now
}

// Present calls f with who is a member, as far as can be proven here; it may be
// ahead of View, and holds members and nothing else. It reports false, and does
// not call f, while this node was told of no history that it is part of.
func (l *Log) Present(f func(ledger.View)) bool {
	r := l.present()
	if len(r.members[l.conf.Self].Sign) == 0 {
		return false
	}
	f(r.view())
	return true
}

// PresentSerial is a number that stays the same for as long as Present tells the same. Take it
// before you read.
func (l *Log) PresentSerial() uint64 { return l.present().serial }

// learnFromPeers asks members, in no order that one of them could use, until one has news or enough have none.
// A node that may be of another group than the others asks all, and so does one for as long as it is
// not in its own roster: the first to answer may know as little as itself.
func (l *Log) learnFromPeers() (news bool) {
	if l.conf.Forward == nil {
		return false
	}
	all := l.doubt.Swap(false)
	answers := 0
	for _, code := range l.knownPeers() {
		some, err := l.learnFrom(string(code))
		if err == nil {
			answers++
		} else if l.ctx.Err() == nil {
			l.log.Warn("asking for later members failed", "peer", code, "err", err)
		}
		if news = news || some; (news || answers >= enoughAnswers) && !all && !l.notInRoster() {
			return true
		}
	}
	return news
}

// knownPeers are the members known here, others than this node.
func (l *Log) knownPeers() (codes []ledger.NodeID) {
	r := l.present()
	for code, m := range r.members {
		if code != l.conf.Self && m.Standing == ledger.Active {
			codes = append(codes, code)
		}
	}
	for _, i := range l.introduced { // a node that is not in its roster may know only old history
		if m, known := r.members[i.Code]; i.Code != l.conf.Self && (!known || l.notInRoster() && m.Standing != ledger.Active && m.Raft != i.Raft) {
			codes = append(codes, i.Code)
		}
	}
	rand.Shuffle(len(codes), func(i, j int) { codes[i], codes[j] = codes[j], codes[i] })
	return codes
}

// learnFrom takes lessons from one member until it has no more.
func (l *Log) learnFrom(code string) (news bool, err error) {
	for l.ctx.Err() == nil {
		from := l.learnedUpTo()
		b, err := l.lesson(code, from)
		if err != nil {
			return news, err
		}
		some, again, err := l.absorb(b)
		news = news || some
		if err == nil && l.course.odd {
			err = l.retrace(code)
		}
		if err != nil || !again && l.course.upto == from {
			return news, err
		}
	}
	return news, nil
}

// lesson asks a member what it knows of members after event from.
func (l *Log) lesson(code string, from uint64) ([]byte, error) {
	ctx, cancel := context.WithTimeout(l.ctx, l.conf.Timing.RPC+Carrying(lessonSize))
	defer cancel()
	return l.conf.Forward.Events(ctx, code, from)
}

// learnedUpTo is the event up to which this node knows the members. It begins anew when
// the ledger has moved on by itself, and when nothing came of it for long.
func (l *Log) learnedUpTo() uint64 {
	here, c := l.book.flushed.Load().event, &l.course
	if c.rows == nil || c.base != here || time.Since(c.began) > hintsLast {
		*c = learningState{base: here, upto: here, rows: &layer{}, group: c.group, began: time.Now(), retraced: c.retraced}
	}
	return c.upto
}

// absorb tries a lesson on what is known, and says whether there was news in it,
// and whether the same member must be asked again from the start.
func (l *Log) absorb(lesson []byte) (news, again bool, err error) {
	upto, entries, err := decodeLesson(lesson)
	if err != nil {
		return false, false, err
	}
	c := &l.course
	var later *roster
	err = l.withStateCopy(c.rows, func(at mark, s *stack) error {
		if at.event != c.base { // the ledger moved on, which is better than any lesson
			c.rows = nil
			return nil
		}
		if c.heads == nil {
			c.heads = headsOf(ledger.On(s))
		}
		v := ledger.On(s)
		was, _ := v.Cluster()
		for i, b := range entries {
			before, _, _ := v.Head()
			some, err := l.tryOut(s, b)
			if err != nil {
				return err
			}
			for _, e := range v.Since(before, 1<<30) {
				c.heads[e.Outcome.Head] = true
			}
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
			later = newRoster(readHot(s), c.upto)
			later.learned, later.heads = time.Now(), maps.Clone(c.heads)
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

// adoptHints makes what was learnt the hints, unless those say more.
func (l *Log) adoptHints(later *roster) {
	if had := l.hints.Load(); had == nil || l.present() != had || later.event >= had.event || later.cluster.ID != had.cluster.ID {
		l.hints.Store(later)
		l.ring()
	}
	l.stopIfSuperseded(later)
}

// tryOut applies one entry of a lesson to s, and reports whether it was news. A
// refusal is no fault: what a command rests on outside the members, such as who
// answers for a case, is in no lesson; and it changes nothing.
func (l *Log) tryOut(s *stack, entry []byte) (news bool, err error) {
	if !entryAboutMembers(entry) {
		return false, nil
	}
	n, err := ledger.DecodeEntry(entry)
	state := ledger.New(s, l.verified.check)
	if err != nil || l.endsSuspensionEarly(state.View, n.Stamp) {
		return false, errFalseLesson
	}
	before, _, _ := state.Head()
	listed := l.isListedIn(state.View)
	r, err := state.Apply(entry)
	if errors.Is(err, ledger.ErrNewer) && !l.voting.lists(l.configuration()) { // a new instance gets no entry that would tell it
		l.halt(err.Error())
	}
	if err != nil {
		return false, err
	}
	if realm, founded := state.Realm(); !founded || realm.ID != l.conf.Federation {
		return false, errFalseLesson
	}
	if listed && !l.isListedIn(state.View) {
		l.endedAt.Store(&n.Stamp)
	}
	return r.Event > before, nil
}

// endsSuspensionEarly reports whether a stamp would end a suspension that the clocks have
// not ended. Else one from the future does no harm in a lesson, and a true history has such
// stamps if its time has leapt.
func (l *Log) endsSuspensionEarly(v ledger.View, stamp ledger.Time) bool {
	return l.ahead(stamp) && slices.ContainsFunc(v.Members(), func(m ledger.Member) bool { return m.Until <= stamp && l.ahead(m.Until) })
}

// headsOf are the last changes of all members and of the council and the voters.
func headsOf(v ledger.View) map[ledger.Hash]bool {
	realm, _ := v.Realm()
	heads := map[ledger.Hash]bool{{}: true, realm.Head: true, realm.SeatHead: true}
	for _, m := range v.Members() {
		heads[m.Head] = true
	}
	return heads
}

// withStateCopy calls f with a copy of the state on disk, with rows on top.
func (l *Log) withStateCopy(rows *layer, f func(mark, *stack) error) error {
	return l.book.view(func(tx *bbolt.Tx) error {
		base := l.book.rowsOf(tx)
		return f(readMark(tx), &stack{layers: []*layer{rows}, base: func() reader { return base }})
	})
}

// pending is who will be a member with which role when the entries before index
// are applied: those in our log, and those earlier in the same batch.
func (l *Log) pending(index uint64, batch []*raft.Log) (r *roster, err error) {
	try := func(s *stack, e *raft.Log) error {
		if e.Type != raft.LogCommand || !entryAboutMembers(e.Data) {
			return nil // it changes nobody's role
		}
		_, err := ledger.New(s, l.verified.check).Apply(e.Data)
		return err
	}
	err = l.withStateCopy(&layer{}, func(at mark, s *stack) error {
		next := index
		if len(batch) > 0 {
			next = batch[0].Index
		}
		for i := at.index + 1; i < next; i++ {
			var e raft.Log
			if err := l.stores.logs.GetLog(i, &e); err != nil {
				return fmt.Errorf("entry %d before a configuration: %w", i, err)
			}
			if err := try(s, &e); err != nil {
				return err
			}
		}
		for _, e := range batch {
			if e.Index > at.index {
				if err := try(s, e); err != nil {
					return err
				}
			}
		}
		r = l.book.roster.Load().next(readHot(s), 0)
		return nil
	})
	return r, err
}
