// Package medchart computes a person's medicine chart from orders, administrations and absences. It has no clock and
// no store, and the order in which it gets the entries does not matter.
//
// deploy/guide/reference/medicines.md states its eight rules, and package chartcheck checks them.
package medchart

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// A Step is an order, a confirmation or a stop.
type Step = care.Record[care.Medicine]

// A History is all that a chart is computed from.
type History struct {
	Case      domain.CaseID // the chart lists its lines; those of the person's other cases only restrict them
	Here      domain.BalaiCode
	Origin    domain.BalaiCode // where the person was before the first arrival
	UTCOffset int              // in minutes, at the origin before any correction
	Upgraded  time.Time        // since when this node keeps unanswered doses open

	Steps   []Step   // as stored
	Entries []Entry  // as stored: all from the day on which the digests end, and any whole days before
	Digests []Digest // at most one for each case

	Absences        []Absence
	ReturnChecks    []ReturnCheck
	Arrivals        []Arrival
	ZoneCorrections []ZoneCorrection // only those count whose balai had the person then
	Allergies       []Allergy
	OutOfCare       map[domain.CaseID][]Period // closed or dead

	// Elsewhere has the cases whose person is not in the care of this balai, but may be in another's. The period has no
	// beginning for somebody who has not arrived.
	Elsewhere map[domain.CaseID]Period

	misdatedEnds []time.Time // see AsOf
}

// An Entry is an administration with the day of its dose.
type Entry struct {
	Day domain.Day `json:"day"`
	care.WrittenDose
}

// A Period lasts until just before Until, or for good if that is zero.
type Period struct{ From, Until time.Time }

// An Absence is a stay elsewhere, or the journey of a transfer.
type Absence struct {
	Period
	NeedsCheck bool // its end holds all offers until a ReturnCheck
	Outing     bool // neither a journey nor a visit to a doctor

	// Only the day is known of that end, and Period has the midnight at which the day begins.
	LeftSometime, BackSometime bool
}

// A ReturnCheck says that somebody has asked what was given during the absences before it.
type ReturnCheck struct {
	At      time.Time     `json:"at"`
	By      domain.UserID `json:"by"`
	Changed bool          `json:"changed,omitempty"` // the medicines were changed elsewhere, or nobody knows

	// Misdated are the stored times of the returns and arrivals that lay in the future at this check. They count as at At.
	Misdated []time.Time `json:"misdated,omitempty"`

	isSpent bool // see spendCheckAfter
}

// An Arrival is the end of a transfer.
type Arrival struct {
	At        time.Time
	FileCame  time.Time // what Balai wrote before this is from an earlier stay
	Balai     domain.BalaiCode
	UTCOffset int
	Cancelled bool // the person is back at the sender, and has no travel sheet
	Sometime  bool // only the day is known, and At is its noon
}

// An Allergy is one list of allergies, or one mention, for as long as it stood.
type Allergy struct {
	ID care.ID
	To string
	Period

	// Unconfirmed is set if only a partner has reported it. It then holds no medicine that was on the chart before,
	// because leaving that out can do more harm than going on until a nurse has looked.
	Unconfirmed bool
}

// A Chart answers questions about a History. It never changes, so many goroutines may use it.
type Chart struct {
	history History
	legs    []legStart // by time
	lines   []*Line    // of all cases
	own     []*Line
	given   []*entry // by true time
	unknown []*entry // by true time
}

// New computes a chart. It does not change h.
func New(h History) *Chart {
	h.Arrivals = slices.SortedFunc(slices.Values(h.Arrivals), func(a, b Arrival) int { return a.At.Compare(b.At) })
	c := &Chart{history: h}
	c.addLegs()
	c.addLines()
	c.spareShortOutings()
	c.addEntries()
	return c
}

// Lines returns the medicines of the case, in the order in which they were listed.
func (c *Chart) Lines() []*Line { return c.own }

// Line returns nil unless the case has that medicine.
func (c *Chart) Line(id care.ID) *Line {
	line, _ := domain.First(c.own, func(l *Line) bool { return l.ID == id })
	return line
}

// With returns the chart as it would be after more was written.
func (c *Chart) With(steps []Step, entries []Entry) *Chart {
	h := c.history
	h.Steps, h.Entries = slices.Concat(h.Steps, steps), slices.Concat(h.Entries, entries)
	return New(h)
}

// Without returns the chart of a reader who must not know of some secrecy groups. It also lacks the lines that share
// a substance with a hidden one, which could not be offered safely.
func (c *Chart) Without(closed func(domain.ConfidentialityGroup) bool) *Chart {
	hidden := map[care.ID]bool{}
	var hide func(*Line)
	hide = func(l *Line) {
		hidden[l.ID] = true
		for _, other := range c.lines {
			if !hidden[other.ID] && slices.ContainsFunc(l.steps, func(s *step) bool { return other.everHad(s.substance) }) {
				hide(other)
			}
		}
	}
	for _, l := range c.lines {
		if l.Tells(closed) {
			hide(l)
		}
	}
	if len(hidden) == 0 {
		return c
	}
	h := c.history
	h.Steps = slices.DeleteFunc(slices.Clone(h.Steps), func(s Step) bool { return hidden[s.Data.Line] })
	return New(h)
}

func (c *Chart) addLines() {
	steps := slices.Clone(c.history.Steps)
	slices.SortFunc(steps, func(a, b Step) int {
		return cmp.Or(cmp.Compare(a.Data.Step, b.Data.Step), a.Written.Compare(b.Written),
			cmp.Compare(a.Data.Name, b.Data.Name), cmp.Compare(a.ID, b.ID))
	})
	byID, substances := map[care.ID]*Line{}, map[string]care.Substance{}
	for _, s := range slices.CompactFunc(steps, func(a, b Step) bool { return a.ID == b.ID }) {
		s.Data.Prescription = s.Data.Decoded()
		l := byID[s.Data.Line]
		if l == nil {
			l = &Line{ID: s.Data.Line, chart: c, of: s.Case, entries: map[doseID][]*entry{}}
			byID[l.ID] = l
			c.lines = append(c.lines, l)
		}
		if _, isRead := substances[s.Data.Name]; !isRead {
			substances[s.Data.Name] = care.SubstanceOf(s.Data.Name)
		}
		l.steps = append(l.steps, &step{Step: s, written: instantOf(s.Written), substance: substances[s.Data.Name]})
	}
	for _, l := range c.lines {
		l.addOrders()
		l.findTwins()
		if l.of == c.history.Case {
			c.own = append(c.own, l)
		}
	}
}
