package chartcheck

import (
	"cmp"
	"fmt"
	"slices"
)

// A View is what a chart shows of record 0 at one moment.
type View struct {
	From, Until Minute // the midnights on the wall clock between which Doses is complete
	Doses       []ShownDose
	Lines       []ShownLine // at least those that hold now
	Listed      int         // how many doses of any day wait for an answer
}

// A ShownDose is a due dose, or an entry that answers none.
type ShownDose struct {
	DoseID
	At      Minute
	Order   int // the event whose amount it shows
	Outcome Outcome
	Entries int // with the corrected ones

	Listed, Away, Offered, Flagged bool
}

// A ShownLine is what stands beside one medicine.
type ShownLine struct {
	Line            int
	LastGiven       Minute
	LastOwn         Minute // of the line itself; LastGiven if it has none
	Uncertain       Minute // the latest unknown or unanswered dose since
	OfferedAsNeeded bool
}

// A Violation is a difference between a view and a rule.
type Violation struct {
	Rule int
	What string
}

func (v Violation) String() string { return fmt.Sprintf("rule %d: %s", v.Rule, v.What) }

// A Result has the violations in a view, and counts how often each rule decided an offer. Index 0 counts the offers.
type Result struct {
	Violations []Violation
	Decided    [9]int
}

type checker struct {
	*model
	Result
	now     Minute
	entries map[DoseID]int
}

// Check compares a view with what was known at now.
func Check(h History, now Minute, view View) Result {
	known := newModel(h.KnownAt(now), midnight(h.Begin)-maxBackdating-Day, max(view.Until, midnight(now)+2*Day))
	c := checker{model: known, now: now, entries: map[DoseID]int{}}
	for _, e := range c.of[Entry] {
		c.entries[e.DoseID]++
	}
	shown := map[DoseID]bool{}
	for _, s := range view.Doses {
		same(&c, 4, s.DoseID, "shown twice", shown[s.DoseID], false)
		shown[s.DoseID] = true
		c.checkDose(s)
	}
	isMissing := func(id DoseID) bool {
		return c.Lines[id.Line].Record == 0 && view.From <= id.Clock && id.Clock < view.Until && !shown[id]
	}
	listed := 0
	for id, d := range c.doses {
		same(&c, 4, id, "dropped", isMissing(id), false)
		if c.Lines[id.Line].Record == 0 && c.isListed(id, d) {
			listed++
		}
	}
	same(&c, 3, DoseID{}, "the number of listed doses", view.Listed, listed)
	for id := range c.entries {
		same(&c, 1, id, "entry lost", isMissing(id), false)
	}
	for line := range c.Lines {
		c.checkLine(line, view.Lines)
	}
	return c.Result
}

func midnight(t Minute) Minute { return t / Day * Day }

func same[T comparable](c *checker, rule int, id DoseID, what string, got, want T) {
	if got != want {
		text := fmt.Sprintf("line %d, %s: %s is %v, want %v", id.Line, id.Clock.Time().Format("Jan 2 15:04"), what, got, want)
		c.Violations = append(c.Violations, Violation{rule, text})
	}
}

func (c *checker) isListed(id DoseID, d dose) bool {
	if c.now < d.at-d.order.window() || c.absenceAt(d.at) == forever || c.isDead(c.now) {
		return false
	}
	outcome := c.outcomeOf(id)
	isStillAsked := d.order.isRare() && outcome != Given && outcome != Cancelled
	return outcome == "" || isStillAsked || outcome == Withheld && c.isReopened(id.Line, d.at, c.now)
}

func (c *checker) checkDose(s ShownDose) {
	id, outcome := s.DoseID, c.outcomeOf(s.DoseID)
	same(c, 1, id, "the outcome", s.Outcome, outcome)
	same(c, 1, id, "the number of entries", s.Entries, c.entries[id])
	same(c, 1, id, "flagged", s.Flagged, slices.ContainsFunc(c.standing[id], c.isFlagged))
	d, isDue := c.doses[id]
	if !isDue {
		same(c, 4, id, "asked for without an order", s.Listed || s.Offered || s.Entries == 0, false)
		return
	}
	same(c, 3, id, "listed", s.Listed, c.isListed(id, d))
	same(c, 6, id, "the instant", s.At, d.at)
	if outcome == Withheld && c.isReopened(id.Line, d.at, c.now) {
		c.checkOffer(id, s.Offered, c.objection(d.order, d.at, c.now, nil))
		return
	}
	if outcome != "" {
		same(c, 5, id, "offered again", s.Offered, false)
		return
	}
	same(c, 4, id, "the order", s.Order, d.order.ID)
	same(c, 6, id, "away", s.Away, c.absenceAt(d.at) != 0 || c.isDead(d.at))
	c.checkOffer(id, s.Offered, c.objection(d.order, d.at, c.now, nil))
}

func (c *checker) checkOffer(id DoseID, offered bool, objection int) {
	c.Decided[objection]++
	same(c, max(objection, 5), id, "offered", offered, objection == 0)
}

func (c *checker) checkLine(line int, all []ShownLine) {
	id, order := DoseID{Line: line}, c.orderAt(line, c.now)
	i := slices.IndexFunc(all, func(s ShownLine) bool { return s.Line == line })
	if i < 0 {
		same(c, 2, id, "missing", order != nil && c.Lines[line].Record == 0, false)
		return
	}
	var given, own Minute
	for _, e := range c.given {
		if e.Line == line {
			own = max(own, e.At)
		}
		if c.sameSubstance(e.Line, line) {
			given = max(given, e.At)
		}
	}
	same(c, 2, id, "the last dose", all[i].LastGiven, given)
	same(c, 2, id, "the line's own last dose", all[i].LastOwn, cmp.Or(own, given))
	same(c, 2, id, "the uncertain dose", all[i].Uncertain, c.uncertainSince(line, given))
	c.checkOffer(id, all[i].OfferedAsNeeded, c.objection(order, 0, c.now, nil))
}

func (c *checker) uncertainSince(line int, given Minute) (latest Minute) {
	for _, e := range c.of[Entry] {
		if e.Outcome == Unknown && e.At > given && c.sameSubstance(e.Line, line) && slices.Contains(c.standing[e.DoseID], e) {
			latest = max(latest, e.At)
		}
	}
	for id, d := range c.doses {
		if d.at <= max(given, latest) || d.at > c.now || !c.sameSubstance(id.Line, line) || c.isDead(d.at) {
			continue
		}
		if (c.now > d.at+d.order.window() || c.absenceAt(d.at) != 0) && c.outcomeOf(id) == "" {
			latest = d.at
		}
	}
	return latest
}
