package health

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

const (
	// illAfter is how long a fault lasts, with its breaks left out, before it marks a day or wakes somebody: longer than a restart.
	illAfter = 2 * time.Minute
	// wellAfter is how long it must be gone. That doubles with each relapse within a day, up to mostRelapses times.
	wellAfter    = 10 * time.Minute
	mostRelapses = 4
	// longestStep is the most that counts between two looks, whatever the clock says.
	longestStep = 75 * time.Second
	// sleptStep is a step after which nobody knows since when a new state has held. A calm node looks once a minute.
	sleptStep = 30 * time.Second
	// clockTolerance is how wrong the clock of a balai may be for the days that it states to count.
	clockTolerance = time.Hour
)

// What can be ill besides a balai. No code of a balai has small letters.
const (
	OwnLine    domain.BalaiCode = "line"       // this node hears nobody
	Federation domain.BalaiCode = "federation" // nothing is decided, or the ledger's time is wrong
)

// A Watcher follows all balai from one look to the next: it keeps their days, and knows whose illness lasts.
// One goroutine uses it at a time.
type Watcher struct {
	Days     Days
	Events   EventLog
	Patience time.Duration // as in History

	last     ClusterHealth
	today    dayNumber
	listened time.Duration // since this node was last deaf
	wasDeaf  bool
	ill      map[domain.BalaiCode]*spell
	rec      recording
	taken    map[domain.BalaiCode]time.Time // the statements whose days are noted

	comebacks  map[domain.BalaiCode]comeback
	leaderless time.Time // when the ledger last had no leader
}

// A spell steadies a fault that comes and goes.
type spell struct {
	known, on bool // nothing is known until the fault, or its absence, has lasted
	wasBad    bool // at the last look
	bad, good time.Duration
	faulty    time.Duration // the part of bad since its server was last silent
	relapses  int
	cause     EventCause // when it was last bad
	first     EventCause // a server that comes back has other faults for a moment
	since     time.Time  // when it began
}

func (s *spell) pass(bad bool, step, illAfter, wellAfter time.Duration) {
	if bad != s.wasBad && step > sleptStep {
		step = 0
	}
	s.wasBad = bad
	if bad {
		if s.good = 0; !s.on && s.bad >= illAfter {
			s.known, s.on = true, true
			s.relapses++
		}
		s.bad += step
		s.faulty += step
		return
	}
	if s.good >= wellAfter<<min(max(0, s.relapses-1), mostRelapses) {
		s.known, s.on, s.bad, s.faulty = true, false, 0, 0
	}
	if s.good += step; s.good > 24*time.Hour {
		s.relapses = 0
	}
}

// limitsToFindAll is how long gossip may take to find every member again, in units of Facts.SilenceLimit.
const limitsToFindAll = 12

// Look takes in one checkup. trusted says that the ledger bears the clock of this node out.
func (w *Watcher) Look(f Facts, c Checkup, trusted bool) {
	step := min(domain.Since(f.Now, cmp.Or(w.last.At, f.Now)), longestStep)
	if w.listened += step; deaf(f) {
		w.listened, w.wasDeaf = 0, true
	}
	// After this node's own cut, gossip finds the others again one by one. Meanwhile only the leader's word counts.
	now := judge(f, c, !w.wasDeaf || w.listened > limitsToFindAll*f.SilenceLimit())
	w.keepOnsets(now)
	w.last = now
	var skew time.Duration
	if k := f.Clock; k != nil && k.Known && k.Ahead.Abs() > clockTolerance {
		skew, trusted = k.Ahead, false
	}
	w.today = dayNumberOf(f.Now.Add(-skew))
	if trusted {
		w.Days.prune(w.today)
	}
	if w.ill == nil {
		w.ill, w.taken = map[domain.BalaiCode]*spell{}, map[domain.BalaiCode]time.Time{}
	}
	for _, p := range f.Peers {
		w.takeDays(f, p)
	}
	replaysThePast := f.Rehearsal && f.Clock != nil && f.Clock.Moved < 0 // as the demo does
	if w.today >= w.Days.latest && !replaysThePast {                     // or the clock has gone back
		w.record(f, skew, trusted)
	} else {
		w.rec.open, w.rec.pending, w.rec.young = nil, nil, nil
	}
	if w.last.CutOff {
		w.pass(OwnLine, CauseNetwork, step)
	} else {
		w.pass(OwnLine, "", step)
		if cause := criticalCause(w.last.Federation, func(Finding) bool { return true }); cause != "" || !f.isPaused() {
			w.pass(Federation, cause, step) // a planned pause is no recovery: only an answer is
		}
	}
	for _, b := range w.last.Balais {
		w.follow(b, step)
	}
	maps.DeleteFunc(w.ill, func(code domain.BalaiCode, _ *spell) bool {
		_, member := w.last.Of(code)
		return !member && code != OwnLine && code != Federation
	})
}

// keepOnsets dates the faults of a new look that do not say when they began. They began when this node first saw them.
func (w *Watcher) keepOnsets(now ClusterHealth) {
	for _, b := range now.Balais {
		for i, a := range b.Findings {
			if a.Since.Equal(now.At) || a.Code == codeOldBackup { // a balai states a missing backup only after a day
				b.Findings[i].Since = earliest(w.firstSeen(b.Balai, a), a.Since)
			}
		}
	}
}

// firstSeen is when a fault began by earlier looks. It is zero for a new fault.
func (w *Watcher) firstSeen(balai domain.BalaiCode, a Finding) time.Time {
	before, _ := w.last.Of(balai)
	if seen, lasts := domain.First(before.Findings, func(x Finding) bool { return x.Code == a.Code }); lasts {
		return seen.Since
	}
	// One of the two servers was off meanwhile. Other faults may have ended and come again, but a backup that was never made has not.
	recorded := w.Events.last(eventOf(balai, a).key())
	if a.Title == noBackup && recorded != nil && (recorded.End.IsZero() || recorded.EndUnknown) {
		return recorded.Start
	}
	return time.Time{}
}

// pass counts one look towards an alarm. Without a cause there is no critical fault.
func (w *Watcher) pass(of domain.BalaiCode, cause EventCause, step time.Duration) {
	if w.ill[of] == nil {
		w.ill[of] = &spell{}
	}
	s := w.ill[of]
	switch {
	case cause == "":
	case !s.on && w.isRepetition(of):
		s.bad, s.good, s.faulty = 0, 0, 0
		return
	default:
		s.cause = cause
		if s.bad == 0 {
			b, _ := w.last.Of(of)
			s.since, s.first = cmp.Or(b.silentSince, w.last.At), cause
		}
	}
	patience := cmp.Or(w.Patience, wellAfter)
	s.pass(cause != "", step, min(illAfter, patience), min(wellAfter, patience))
	if cause.IsSilence() {
		s.faulty = 0
	}
}

// follow notes how b is today. This node's own line is an illness by itself, and not that of its balai too.
func (w *Watcher) follow(b MemberHealth, step time.Duration) {
	if b.Condition == Unheard || b.Condition == Off {
		return
	}
	ofTheLine := b.Balai == w.last.Balai && (w.last.CutOff || w.ill[OwnLine].on)
	cause := criticalCause(b.Findings, func(a Finding) bool { return !ofTheLine || !slices.Contains(connectionFaults, a.Code) })
	w.pass(b.Balai, cmp.Or(b.Cause, cause), step)
	if b.Condition == Well && w.today >= w.Days.latest { // events make a day worse
		w.Days.note(b.Balai, w.today, string(DayWell))
	}
}

// takeDays notes the days that p states, and so those on which this node was off or cut off.
func (w *Watcher) takeDays(f Facts, p Peer) {
	s := p.Said
	if s == nil || s.At.Equal(w.taken[p.Code]) || dayNumberOf(s.At) > w.today ||
		max(s.Vitals.ahead().Abs(), p.Clock.Abs(), domain.Left(f.Now, s.At)) > clockTolerance {
		return
	}
	w.Days.Note(p.Code, s.At, s.Days)
	w.taken[p.Code] = s.At
}

// Watch is the federation as of the last look. Completed makes it fit to be shown.
func (w *Watcher) Watch() ClusterHealth {
	now := w.last
	now.Today, now.Balais = w.today.day(), slices.Clone(now.Balais)
	for i, b := range now.Balais {
		days := []byte(w.Days.letters(b.Balai, w.today, DaysKept))
		// Today is never shown better than the balai is now.
		if letter := map[Condition]byte{Ill: DayIll, Ailing: DayAiling}[b.Condition]; letter != 0 && days[DaysKept-1] != DayIll {
			days[DaysKept-1] = letter
		}
		now.Balais[i].Days = string(days)
	}
	return now
}

// OwnDays are the days of this balai for a statement that is made at a time.
func (w *Watcher) OwnDays(at time.Time) string {
	return strings.TrimLeft(w.Days.letters(w.last.Balai, dayNumberOf(at), DaysKept), string(DayUnknown))
}

// Lasting says of each balai, of OwnLine and of Federation whether it is gravely ill. One of which that is not
// known yet, as after a start, is absent.
func (w *Watcher) Lasting() map[domain.BalaiCode]bool {
	ill := map[domain.BalaiCode]bool{}
	for code, s := range w.ill {
		if s.known {
			ill[code] = s.on
		}
	}
	return ill
}

// SaveDays gives the days to save, if they have changed since it last did.
func (w *Watcher) SaveDays() (body []byte, changed bool) {
	if !w.Days.changed {
		return nil, false
	}
	body, err := w.Days.MarshalJSON()
	w.Days.changed = false
	return body, err == nil
}
