package health

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"serasi/node/cluster/upgrade/releases"
	"serasi/node/domain"
)

// longestGap is the most that may lie between two looks. A longer time is unknown: the machine slept, or its clock was set.
const longestGap = 15 * time.Minute

// recording is what a Watcher needs from one look to the next to write its EventLog.
type recording struct {
	resumed bool
	open    map[eventKey]*HealthEvent // nil after looks that were not recorded
	pending map[eventKey]time.Time    // when each event that has not lasted yet was first seen
	young   []HealthEvent             // those events
	merged  map[domain.BalaiCode]time.Time
	leader  domain.BalaiCode
	voters  uint64 // the ledger event of the last change of voters that is recorded
	pruned  dayNumber
}

// record turns the last look into events. skew is how far the clock of this node is known to be ahead.
func (w *Watcher) record(f Facts, skew time.Duration, trusted bool) {
	now := stamp(f.Now.Add(-skew))
	w.bridgeGap(f, now)
	w.Events.state.Seen = now
	if trusted && w.rec.pruned != w.today {
		w.Events.prune(now)
		w.rec.pruned = w.today
	}
	current := map[eventKey]HealthEvent{}
	for _, e := range w.currentEvents(f) {
		e.Start = earliest(stamp(cmp.Or(e.Start, f.Now).Add(-skew)), now)
		current[e.key()] = e
	}
	w.endEvents(current, now)
	pending := map[eventKey]time.Time{}
	w.rec.young = nil
	for key, e := range current {
		first := cmp.Or(w.rec.pending[key], now)
		switch {
		case w.rec.open[key] != nil:
			w.markDays(e, now, now)
		case w.hasLasted(e, domain.Since(now, first)):
			w.beginEvent(e, first, now)
		default:
			pending[key] = first
			w.rec.young = append(w.rec.young, e)
		}
	}
	w.rec.pending = pending
	w.recordLeader(f, now)
	w.recordVoters(f, now)
	w.recordFailedUpgrade(f, now)
	w.recordMember(f.Balai, memberState{now, f.Version, f.Incarnation}, f.Group != nil && f.Group.Restoring)
	for _, p := range f.Peers {
		w.recordPeer(p, now)
	}
}

// Select returns the events for a query, in no order.
func (w *Watcher) Select(q EventQuery) []HealthEvent {
	events := w.Events.Select(q)
	if !q.WithUnrecorded {
		return events
	}
	for _, e := range w.rec.young {
		if q.matches(e) {
			events = append(events, e)
		}
	}
	return events
}

// bridgeGap accounts for the time since the last look, after a start or a long gap.
func (w *Watcher) bridgeGap(f Facts, now time.Time) {
	log, before, started := &w.Events, w.Events.state, !w.rec.resumed
	if w.rec.open != nil && domain.Left(now, before.Seen).Abs() <= longestGap {
		return
	}
	w.rec = recording{resumed: true, open: map[eventKey]*HealthEvent{}, merged: map[domain.BalaiCode]time.Time{}}
	log.state.Begun, log.state.Stopped = cmp.Or(before.Begun, now), false
	log.touch(stateFile)
	for _, all := range log.events {
		for _, e := range all {
			if e.End.IsZero() {
				log.setEnd(e, cmp.Or(before.Seen, e.Start), true)
			}
		}
	}
	if before.Seen.IsZero() || domain.Since(now, before.Seen) < illAfter {
		return
	}
	gap := HealthEvent{Kind: EventUnknown, Cause: CauseNotWatching, Start: before.Seen, End: now}
	log.add(new(gap))
	gap.Balai = f.Balai
	own := []HealthEvent{gap}
	if started {
		own = explainDowntime(gap, f.Plan, before.Stopped)
	}
	for _, e := range own {
		log.add(&e)
		w.markDays(e, e.Start, e.End)
	}
}

// currentEvents are those that the last look saw going on.
func (w *Watcher) currentEvents(f Facts) (events []HealthEvent) {
	if w.last.CutOff {
		since := cmp.Or(f.lastContact(), f.Now.Add(-f.Up))
		events = append(events,
			HealthEvent{Balai: f.Balai, Kind: EventPartition, Cause: CauseNetwork, Start: since},
			HealthEvent{Kind: EventUnknown, Cause: CauseNotWatching, Start: since})
	}
	if f.isPaused() {
		events = append(events, HealthEvent{Kind: EventPlanned, Cause: CauseHours})
	}
	for _, a := range w.last.Federation {
		events = append(events, eventOf("", a))
	}
	for _, b := range w.last.Balais {
		if b.Heard.IsZero() && b.Vitals == nil && w.Events.state.Members[b.Balai].Incarnation == 0 {
			continue // a new member that has not started yet
		}
		if b.absence != nil {
			events = append(events, *b.absence)
		}
		if b.Silent {
			continue
		}
		for _, a := range b.Findings {
			if a.Code != "wan.cut" { // that is the partition
				events = append(events, eventOf(b.Balai, a))
			}
		}
	}
	return events
}

func eventOf(balai domain.BalaiCode, a Finding) HealthEvent {
	e := HealthEvent{Balai: balai, Kind: EventWarning, Cause: EventCause(a.Code), Detail: plain(a.Title), Start: a.Since}
	switch {
	case a.Code == "quorum.lost" && balai == "":
		var voters []domain.BalaiCode
		for _, s := range a.Silent {
			voters = append(voters, s.Balai)
		}
		e.Kind, e.Cause, e.Detail = EventNoMajority, CauseVoters, domain.JoinCodes(voters)
	case a.Severity == Grave:
		e.Kind = EventFault
	case a.Code == "backup.failed":
		e.Kind = EventBackupFailed
	}
	return e
}

// hasLasted leaves out what is as short as a restart, unless it has come so often that somebody is alerted.
// An alert about an outage does not count for a brief fault that follows the outage.
func (w *Watcher) hasLasted(e HealthEvent, seenFor time.Duration) bool {
	longEnough := min(illAfter, cmp.Or(w.Patience, illAfter))
	if seenFor >= longEnough {
		return true
	}
	spell := w.ill[cmp.Or(e.Balai, Federation)]
	isAlerted := e.Severity() == Grave && spell != nil && spell.on
	return isAlerted && (e.Kind != EventFault || spell.faulty >= longEnough)
}

// beginEvent continues the last event of the same kind if that has not really ended.
func (w *Watcher) beginEvent(e HealthEvent, firstSeen, now time.Time) {
	last, reaches := w.Events.last(e.key()), e.Start
	if e.isFinding() {
		reaches = e.Start.Add(-wellAfter)
		e.Start = firstSeen // the finding's own time is by another node's clock
	}
	w.markDays(e, e.Start, now)
	if last != nil && last.overlaps(reaches, now) {
		w.Events.setEnd(last, time.Time{}, false)
	} else {
		last = &e
		w.Events.add(last)
	}
	w.rec.open[e.key()] = last
}

func (w *Watcher) endEvents(current map[eventKey]HealthEvent, now time.Time) {
	for key, e := range w.rec.open {
		if _, lasts := current[key]; lasts {
			continue
		}
		b, _ := w.last.Of(e.Balai)
		end, unknown := now, b.Silent || e.Balai == "" && w.last.CutOff
		if outage, overdue := current[eventKey{e.Balai, EventOutage, ""}]; overdue && e.Kind == EventPlanned {
			end, unknown = outage.Start, false
		} else if part := b.Plan.present(e.Start, now); b.Silent && e.isOutage() && part.off != "" { // its hours are over
			end, unknown = stamp(part.From), false
		}
		w.Events.setEnd(e, end, unknown)
		delete(w.rec.open, key)
		delete(w.rec.merged, e.Balai) // its statement may have waited for this end
	}
}

// markDays derives the daily bars from an event.
func (w *Watcher) markDays(e HealthEvent, from, until time.Time) {
	letter := DayWell
	switch {
	case e.Balai == "" || e.Kind == EventUnknown:
		return
	case e.Severity() == Grave:
		letter = DayIll
	case e.Severity() == Mild:
		letter = DayAiling
	}
	for day := max(dayNumberOf(from), w.today-DaysKept+1); day <= min(dayNumberOf(until), w.today); day++ {
		w.Days.note(e.Balai, day, string(letter))
	}
}

func (w *Watcher) recordLeader(f Facts, now time.Time) {
	if f.Group == nil || f.Group.Leader == "" {
		return
	}
	previous := w.rec.leader
	w.rec.leader = f.Group.Leader
	if previous == "" || previous == f.Group.Leader {
		return
	}
	cause := CauseElection
	if slices.ContainsFunc(f.Peers, func(p Peer) bool { return p.Code == previous && p.hasShutDown() }) {
		cause = CauseHandover
	}
	w.Events.add(&HealthEvent{Balai: f.Group.Leader, Kind: EventLeader, Cause: cause, Start: now, End: now})
}

// recordVoters takes the changes from the ledger, so that it also has those from while this node was off.
func (w *Watcher) recordVoters(f Facts, now time.Time) {
	if f.Voting == nil {
		return
	}
	oldest := now.AddDate(0, -EventMonthsKept, 0)
	for _, change := range f.Voting.Changes {
		if change.Event <= w.rec.voters {
			continue
		}
		w.rec.voters = change.Event
		at := stamp(change.At)
		e := HealthEvent{Kind: EventVoters, Cause: change.Cause, Detail: domain.JoinCodes(change.Voters), Start: at, End: at}
		isKnown := slices.ContainsFunc(w.Events.events[""], func(old *HealthEvent) bool { return old.key() == e.key() && old.Start.Equal(at) })
		if !isKnown && at.After(oldest) {
			w.Events.add(&e)
		}
	}
}

// recordFailedUpgrade notes each failed trial once. The other members get it with this node's events.
func (w *Watcher) recordFailedUpgrade(f Facts, now time.Time) {
	if f.Release == nil || f.Release.Failed == "" {
		return
	}
	at := stamp(f.Release.FailedAt)
	e := HealthEvent{Balai: f.Balai, Kind: EventUpgradeFailed, Detail: plain(f.Release.Failed), Start: at, End: at}
	last := w.Events.last(e.key())
	if (last == nil || at.After(last.Start)) && !at.After(now) && domain.Since(now, at) <= DaysKept*oneDay {
		w.Events.add(&e)
	}
}

func (w *Watcher) recordPeer(p Peer, now time.Time) {
	s, version := p.Said, ""
	if s != nil && s.Vitals != nil {
		version = releases.Numbered(s.Vitals.Version)
	}
	w.recordMember(p.Code, memberState{now, version, p.Incarnation}, false)
	if s == nil || !s.At.Equal(w.taken[p.Code]) || s.At.Equal(w.rec.merged[p.Code]) { // takeDays has checked its clock
		return
	}
	w.rec.merged[p.Code] = s.At
	for _, e := range s.Events {
		e.Balai = p.Code
		if isStated(e) && !e.End.After(s.At) && domain.Since(now, e.Start) <= DaysKept*oneDay {
			w.Events.merge(e)
			w.markDays(e, e.Start, e.End)
		}
	}
}

// recordMember notes an upgrade or a restore, at the time at which this node learns of it.
func (w *Watcher) recordMember(code domain.BalaiCode, seen memberState, restoring bool) {
	log, now := &w.Events, seen.Since
	was := log.state.Members[code]
	is := memberState{earliest(was.Since, now), cmp.Or(seen.Version, was.Version), max(seen.Incarnation, was.Incarnation)}
	if is == was {
		return
	}
	if was.Version != "" && is.Version != was.Version {
		log.add(&HealthEvent{Balai: code, Kind: EventUpgrade, Detail: is.Version, Start: now, End: now})
	}
	if is.Incarnation > max(1, was.Incarnation) && (was.Incarnation > 0 || restoring) {
		log.add(&HealthEvent{Balai: code, Kind: EventRestore, Detail: strconv.Itoa(int(is.Incarnation)), Start: now, End: now})
	}
	if log.state.Members == nil {
		log.state.Members = map[domain.BalaiCode]memberState{}
	}
	log.state.Members[code] = is
	log.touch(stateFile)
}
