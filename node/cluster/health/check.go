package health

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
)

// check looks for one kind of fault. Programs depend on the codes: never rename or remove one.
type check struct {
	code     string
	severity Severity
	after    time.Duration // how long a fault lasts before it is reported; brief faults raise no alarm
	causes   []string      // codes of faults that explain this one and are reported in its place
	impact   string        // what caseworkers notice
	step     string        // what to do first
	command  string        // the same as a command line, without folder
	page     string        // the page with the button for that step
	call     bool          // people should telephone the balai concerned, or else the voters that are silent
	known    func(Facts) bool
	find     func(Facts, *History) []observation
}

// observation is a fault that was found.
type observation struct {
	about    domain.BalaiCode // the balai concerned, if not this node
	title    string
	evidence string
	severity Severity // instead of the check's
	step     string   // instead of the check's
	atOnce   bool     // it is reported without the check's wait
	impact   string   // instead of the check's
	command  string   // instead of the check's
	repeats  subject  // the finding of another node that this one passes on
}

// observationIf returns one finding if bad is true, and none otherwise.
func observationIf(bad bool, title, evidence string) []observation {
	if !bad {
		return nil
	}
	return []observation{{title: title, evidence: evidence}}
}

// graveIf raises the finding, if there is one, to Grave.
func graveIf(grave bool, found []observation) []observation {
	if grave && found != nil {
		found[0].severity = Grave
	}
	return found
}

// History is the state between two examinations: when each fault began, and how figures
// changed. One goroutine uses it at a time; its zero value remembers nothing.
type History struct {
	// Patience is the longest that a fault may stay unreported; 0: as each check
	// says. Rehearsals have less.
	Patience time.Duration

	// Evidence is the part that the node stores, and gives back after a restart.
	Evidence Evidence
	// LastRan is when the node last examined itself before this start; zero if that is not known.
	LastRan time.Time

	began     time.Time            // of the first examination
	unrefound map[string]time.Time // the stored onsets of faults that no examination has found again yet

	since map[key]time.Time
	terms []sample // one a term, of the last hour
	free  []sample // of the disk, one in ten minutes, of a week

	trips   map[domain.BalaiCode][]float64
	tripsAt time.Time
}

// subject is a check and the balai that its finding is about.
type subject struct {
	code  string
	about domain.BalaiCode
}

// key names a fault across examinations.
type key struct{ own, repeats subject }

type sample struct {
	at time.Time
	n  uint64
}

// fault is a finding that lasts.
type fault struct {
	observation
	check *check
	since time.Time
	shown time.Time // since when it counts towards the check's wait
	told  bool
	roots []*fault
}

// Examine judges the facts of one moment.
func (h *History) Examine(f Facts) Checkup {
	h.sampleTrends(f)
	h.Evidence.sampleSpace(f)
	c := Checkup{
		Balai:    f.Balai,
		Version:  f.Version,
		At:       f.Now,
		Left:     f.Left,
		Findings: []Finding{},
		Balais:   contacts(f),
		Alone:    alone(f, h),

		NoMajority: f.noMajority(),

		AwaitsBackupPeers: hasKeeping(f) && f.Backup.Keeping.Unasked,
		SuspendedItself:   f.Work != nil && f.Work.Reverted,
	}
	if f.Backup != nil && f.Backup.Copy != nil {
		c.SecondCopy = f.Backup.Copy.State()
	}
	if !f.Replaced {
		c.Readiness = h.Evidence.readiness(f)
	}
	if a := f.Address; a != nil {
		c.WayIn, c.Carried = a.wayIn(h.Evidence.Reached.proves(a)), a.Carried
	}
	if f.Work != nil {
		c.Alerts = f.Work.Alerts
	}
	if g := f.Group; g != nil {
		c.Group = &Following{
			Leader:    g.Leader,
			Term:      g.Term,
			Voters:    g.Voters,
			Reachable: g.Reachable,
			StaleKey:  g.Keyless,
			Votes:     g.Votes,
			Event:     g.Event,
			Newest:    max(g.Event, g.Newest),
			Elections: h.Elections(),
			Ahead:     g.Ahead,
			Barred:    f.neededBarred(),

			NextVoters: g.NextVoters,
		}
	}
	var all []*fault
	for i := range checks {
		k := &checks[i]
		if !k.known(f) || f.Replaced && k.code != codeReplaced { // nobody should repair a machine that was replaced
			continue
		}
		if f.isMootAfterLeaving(k.code) {
			continue
		}
		c.Checked = append(c.Checked, k.code)
		for _, found := range k.find(f, h) {
			all = append(all, &fault{observation: found, check: k})
		}
	}
	all = withoutEchoes(withoutPlanned(f, all))
	h.recordOnset(all, f.Now)
	for _, x := range all {
		x.told = x.atOnce || domain.Elapsed(f.Now, x.shown) >= h.patience(x.check)
	}
	explains := explain(all)
	for _, x := range all {
		if len(explains[x]) > 0 || x.told && len(x.roots) == 0 { // a cause appears as soon as one of its effects is due
			c.Findings = append(c.Findings, x.finding(f, explains[x]))
		}
	}
	slices.SortStableFunc(c.Findings, func(a, b Finding) int {
		return cmp.Compare(a.Severity, b.Severity) // "critical" sorts before "warning"
	})
	c.Lamp, c.Title = verdict(c)
	c.RoundTrips = h.sampleTrips(c)
	c.Reminders = h.remind(f)
	return c
}

// Faults names what the last examination found, also what is not reported yet.
func (h *History) Faults() (names []string) {
	for k := range h.since {
		names = append(names, k.own.code+" "+string(k.own.about))
	}
	slices.Sort(names)
	return names
}

func (h *History) patience(k *check) time.Duration {
	if h.Patience > 0 {
		return min(h.Patience, k.after)
	}
	return k.after
}

func (x *fault) worst() Severity { return cmp.Or(x.severity, x.check.severity) }

func (x *fault) finding(f Facts, explains []string) Finding {
	k := x.check
	slices.Sort(explains)
	a := Finding{
		Code:     k.code,
		Severity: x.worst(),
		Balai:    x.about,
		Title:    x.title,
		Impact:   cmp.Or(x.impact, k.impact),
		Evidence: x.evidence,
		By:       f.Balai,
		At:       f.Now,
		Since:    x.since,
		Step:     cmp.Or(x.step, k.step),
		Page:     k.page,
		Explains: slices.Compact(explains),
	}
	if slices.Contains(needMajority, k.code) {
		a.Step = cmp.Or(f.noMajority(), a.Step)
	}
	a.addDials(f, x.about)
	if k.call {
		a.Silent = silentOnes(f, x.about)
	}
	if command := cmp.Or(x.command, k.command); command != "" {
		a.Command = "serasi " + command
	}
	return a
}

// isolatingFaults are the faults with which a node is cut off, however well it is.
var isolatingFaults = []string{"network.down", "wan.cut", "quorum.lost", "group.leaderless"}

func verdict(c Checkup) (Lamp, string) {
	if !c.Left.IsZero() && len(c.Findings) == 0 {
		return Healthy, leftTitle
	}
	if open := len(c.Unready()); open > 0 && len(c.Findings) == 0 {
		return Healthy, fmt.Sprintf("The node runs, but the balai is not ready: %d of %d items open.", open, len(c.Readiness))
	}
	if len(c.Findings) == 0 {
		return Healthy, "Everything works."
	}
	title := c.Findings[0].Title
	if more := len(c.Findings) - 1; more > 0 {
		title = fmt.Sprintf("%s; and %d more", title, more)
	}
	switch {
	case slices.ContainsFunc(isolatingFaults, c.Has):
		return CutOff, title
	case c.Worst() == Grave:
		return Unsure, title
	}
	return Healthy, title
}

// Codes are the codes of all checks, in the order in which causes are looked
// for: disk, clock, process, network, peers, quorum, backlog.
func Codes() []string {
	out := make([]string, len(checks))
	for i, k := range checks {
		out[i] = k.code
	}
	return out
}
