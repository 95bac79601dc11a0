package medchart

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// An entry is an administration on its line.
type entry struct {
	Entry
	line   *Line
	id     doseID
	at     instant // its true time
	of     *step   // has the name under which it was written
	stands bool    // nobody has corrected it, and it is no slip
}

func referenceTo(d care.WrittenDose) string {
	return fmt.Sprintf("(%s %d %d)", d.Balai, d.Step, d.At.UnixMicro())
}

// Replaced returns Dose.Replaces for an entry that a balai adds to a slot.
func Replaced(slot care.Slot, here domain.BalaiCode) (references string) {
	for _, d := range slot.Written {
		if d.Balai != here {
			references += referenceTo(d)
		}
	}
	return references
}

// corrects is false for an entry of another balai that the author had not seen: both may have given the dose.
func (e *entry) corrects(earlier *entry) bool {
	return e.Step > earlier.Step &&
		(e.Balai == earlier.Balai || e.GivenAt.IsZero() || strings.Contains(e.Replaces, referenceTo(earlier.WrittenDose)))
}

func compareWriting(a, b *entry) int {
	return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Step, b.Step), cmp.Compare(a.Balai, b.Balai), cmp.Compare(a.By, b.By))
}

func (c *Chart) addEntries() {
	byID := map[care.ID]*Line{}
	for _, l := range c.lines {
		byID[l.ID] = l
	}
	add := func(entries []Entry) {
		for _, e := range entries {
			if l := byID[e.Medicine]; l != nil {
				l.addEntry(e)
			}
		}
	}
	add(c.history.Entries)
	for _, digest := range c.history.Digests {
		add(digest.Kept)
	}
	for _, l := range c.lines {
		l.addMarks()
		for id := range l.entries {
			l.settle(id)
		}
	}
	byTrueTime := func(a, b *entry) int {
		if a.at != b.at {
			return cmp.Compare(a.at, b.at)
		}
		return cmp.Or(compareWriting(a, b), cmp.Compare(a.Medicine, b.Medicine), cmp.Compare(a.Day, b.Day), cmp.Compare(a.Time, b.Time))
	}
	slices.SortFunc(c.given, byTrueTime)
	slices.SortFunc(c.unknown, byTrueTime)
}

func (l *Line) addEntry(stored Entry) {
	stored.Dose = stored.Decoded()
	e := &entry{Entry: stored, line: l, id: doseID{dateOf(stored.Day), sinceMidnight(stored.Time), stored.Extra}, of: l.steps[0]}
	e.at = instantOf(e.GivenAt)
	if e.GivenAt.IsZero() {
		e.at = instantOf(EstimatedTime(l.chart.timeOf(l.instantIn(e.id, l.chart.lastLeg())), e.At))
	}
	for _, s := range l.steps {
		if amount, isNamed := strings.CutPrefix(e.What, s.Data.Name); isNamed && strings.HasPrefix(amount, ", ") {
			e.of = s
		}
	}
	l.entries[e.id] = append(l.entries[e.id], e)
}

// settle finds the entries of a dose that stand, and puts the one that counts last: a given dose before any other.
func (l *Line) settle(id doseID) {
	all := l.entries[id]
	slices.SortFunc(all, compareWriting)
	all = slices.CompactFunc(all, func(a, b *entry) bool { return compareWriting(a, b) == 0 })
	counts := len(all) - 1
	var best *entry
	for i, e := range all {
		e.stands = e.Outcome != care.DoseSlip && !slices.ContainsFunc(all, func(later *entry) bool { return later.corrects(e) })
		switch {
		case !e.stands:
			if best == nil && e.Outcome == care.DoseSlip {
				counts = i
			}
			continue
		case e.Outcome == care.DoseTaken:
			l.chart.given = append(l.chart.given, e)
		case e.Outcome == care.DoseUnknown:
			l.chart.unknown = append(l.chart.unknown, e)
		}
		if best == nil || best.Outcome != care.DoseTaken || e.Outcome == care.DoseTaken {
			best, counts = e, i
		}
	}
	last := all[counts]
	l.entries[id] = append(slices.Delete(all, counts, counts+1), last)
}

// counting returns nil if no entry of a dose stands.
func (l *Line) counting(id doseID) *entry {
	if all := l.entries[id]; len(all) > 0 && all[len(all)-1].stands {
		return all[len(all)-1]
	}
	return nil
}

// An answer is how far a dose has been seen to.
type answer int

const (
	unanswered answer = iota
	notGiven          // refused, withheld or unknown
	done              // given or cancelled
)

func (l *Line) answerTo(id doseID) answer {
	switch e := l.counting(id); {
	case e == nil:
		return l.marks[id.clock].answerOn(id.date)
	case e.Outcome == care.DoseTaken || e.Outcome == care.DoseCancelled:
		return done
	}
	return notGiven
}

// answered also takes the answer from the same medicine in another case, unless both lines are meant.
func (d Due) answered() (answer, *Line) {
	l := d.order.line
	if own := l.answerTo(d.id); own != unanswered {
		return own, l
	}
	for _, twin := range l.twins {
		if theirs := twin.answerTo(d.id); theirs != unanswered && !l.isPairedWith(twin, d.at) {
			return theirs, twin
		}
	}
	return unanswered, l
}

func (d Due) isAnswered() bool {
	got, _ := d.answered()
	return got != unanswered
}

// unanswered returns at most n such doses from an instant on.
func (o *order) unanswered(from instant, n int) (list []Due) {
	for d := range o.upcoming(from) {
		if !d.isAnswered() {
			list = append(list, d)
		}
		if len(list) == n {
			break
		}
	}
	return list
}

// shown leaves out the remark of another case.
func (e *entry) shown() care.WrittenDose {
	d := e.WrittenDose
	if e.line.of != e.line.chart.history.Case {
		d.Remark = ""
	}
	return d
}

func latestOf(entries []*entry, substance care.Substance) *entry {
	for _, e := range slices.Backward(entries) {
		if e.of.substance.Overlaps(substance) {
			return e
		}
	}
	return nil
}

func (e *entry) asLastDose() *care.WrittenDose {
	d := e.shown()
	d.GivenAt, d.Estimated = e.line.chart.timeOf(e.at), e.Estimated || e.GivenAt.IsZero()
	return &d
}

// lastGiven returns nil if the line has no given dose.
func (l *Line) lastGiven() *entry {
	for _, e := range slices.Backward(l.chart.given) {
		if e.line == l {
			return e
		}
	}
	return nil
}

// lastDose is rule 2.
func (l *Line) lastDose(substance care.Substance, now instant) (last care.LastDose) {
	c, given := l.chart, -never
	latest := latestOf(c.given, substance)
	if latest != nil {
		given, last.Given = latest.at, latest.asLastDose()
	}
	if own := l.lastGiven(); own != nil && own != latest {
		last.Own = own.asLastDose()
	}
	uncertain := given
	if e := latestOf(c.unknown, substance); e != nil {
		uncertain = max(uncertain, e.at)
	}
	for _, other := range c.lines {
		for _, o := range slices.Backward(other.orders) {
			if o.substance.Overlaps(substance) {
				uncertain = o.latestUnanswered(uncertain, now)
			}
		}
	}
	if uncertain > given {
		last.Uncertain = c.timeOf(uncertain)
	}
	return last
}

// latestUnanswered returns after if there is no later one. It leaves out a dose that is simply due now.
func (o *order) latestUnanswered(after, now instant) instant {
	const stride = 2 * wholeDay
	latest := after
	for until := min(now, o.end+wholeDay); latest == after && until > max(after, o.start.at-wholeDay, 0); until -= stride {
		for d := range o.doses(max(after, until-stride), until) {
			if !d.isAnswered() && !o.line.isOutOfCare(d.at) && (now > d.at+o.window() || o.line.chart.wasAway(d.at)) {
				latest = max(latest, d.at)
			}
		}
	}
	return latest
}
