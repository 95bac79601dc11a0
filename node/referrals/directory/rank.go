package directory

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
)

// A Wish is what a case asks of the balai it may go to, as far as its file
// says.
type Wish struct {
	Clusters     []string
	Components   []string // K1 to K7 of the plan
	Capabilities []string
	Sex          string
	Age          int    // whole years; -1 if not known
	Region       string // where the person comes from
	Residential  bool
	Urgency      domain.Urgency
	Advised      domain.BalaiCode // by the balai that was asked before; empty: none was
	From         string           // the region of this balai
}

// A Choice is one balai as a destination, with the reasons that put it where it
// stands in the list.
type Choice struct {
	Code      domain.BalaiCode `json:"code,omitempty"` // empty: it has no node and no code yet
	Name      string           `json:"name"`
	Location  string           `json:"location,omitempty"`
	Connected bool             `json:"connected"` // it has a node: handoffs reach it by themselves
	Described bool             `json:"described"` // it has said what it does
	Score     int              `json:"score"`
	Why       []string         `json:"why,omitempty"`  // reasons for it, in words
	But       []string         `json:"but,omitempty"`  // reasons against it, in words; never a block
	Free      int              `json:"free,omitempty"` // places for this person
	Total     int              `json:"total,omitempty"`
	PlacesAt  time.Time        `json:"placesAt,omitzero"`
	Stale     bool             `json:"stale,omitempty"`   // the places were counted more than a day ago
	Consent   bool             `json:"consent,omitempty"` // the person has consented to share the file with it
	Phone     string           `json:"phone,omitempty"`
	Opening   string           `json:"opening,omitempty"`
	Asks      string           `json:"asks,omitempty"`

	Distance int       `json:"distance,omitempty" doc:"From this balai in a straight line, in km, roughly"`
	Silent   bool      `json:"silent,omitempty" doc:"Its node does not answer now: an offer waits until it does"`
	Heard    time.Time `json:"heard,omitzero" doc:"When a silent node was last heard"`

	Outage referral.Outage `json:"outage,omitzero" doc:"Why an offer would not be delivered now"`

	Workshop []WorkshopQueue `json:"workshop,omitempty" doc:"Its lists for what the person waits for, or else all its lists"`
	Drops    []string        `json:"drops,omitempty" doc:"Its node runs an earlier release; if that is 0.1.0, these parts of the file arrive neither as fields nor as words: cleared"`
	Courses  []OpenCourse    `json:"courses,omitempty" doc:"Those with a free place, if the plan asks for training"`

	NeedsUpgrade bool `json:"-"` // an offer to it would be refused; But says so
}

// ButNeedsUpgrade is the reason against a balai whose node is too old to be offered a case.
const ButNeedsUpgrade = "it runs SERASI 1.0 or earlier, and must upgrade first"

func (c Choice) takesOffers() bool { return c.Connected && !c.NeedsUpgrade }

// Advice is what may be said about where a case could go.
type Advice struct {
	Wish    Wish     `json:"-"`
	Choices []Choice `json:"choices"`
	// Proposed is the balai that a page may choose in advance, and Because the reason that sets it
	// apart from the next. Without such a reason none is proposed.
	Proposed domain.BalaiCode `json:"proposed,omitempty"`
	Because  string           `json:"because,omitempty"`
	// Reason and Wanted are what the file already says, to begin the letter with.
	Reason string `json:"reason,omitempty"`
	Wanted string `json:"wanted,omitempty"`
	Given  string `json:"given,omitempty"`
	Health string `json:"health,omitempty" doc:"From the assessments"`
	// After is the handoff that came to nothing, if the case was not offered since:
	// its letter is the one to go on from.
	After domain.HandoffID `json:"after,omitempty"`
	// Redirects are those of all earlier referrals of the case.
	Redirects []Redirect `json:"-"`
	// Warnings are soft, such as that of competence (UU 23/2014); never a block.
	Warnings []string `json:"warnings,omitempty"`
	// Obstacles would refuse a transfer to any balai.
	Obstacles []referral.Obstacle `json:"obstacles,omitempty"`
}

// Candidate is a balai to choose from.
type Candidate struct {
	Profile   Profile // zero but for Code and Name if it has said nothing
	Location  string
	Region    string
	Connected bool
	Described bool
	Former    []Unit // what it was called before, and what was merged into it
	Gone      bool   // it was merged, and into which balai is not known
	Outage    referral.Outage

	silent bool
	heard  time.Time
}

// IsSilent reports whether c is a member whose server does not answer now.
func (c Candidate) IsSilent() bool { return c.silent }

// Matches reports whether all words of text are in what c is or was called, its code, a place it stands in, or what it
// offers. offerNames are further words for its capabilities, such as their translations.
func (c Candidate) Matches(text string, offerNames ...string) bool {
	known := slices.Concat([]string{c.Profile.Name, string(c.Profile.Code), c.Location}, c.Profile.AllCapabilities(), offerNames)
	for _, course := range c.Profile.Registers.Courses {
		known = append(known, course.Name)
	}
	for _, old := range c.Profile.Earlier {
		known = append(known, old.Name)
	}
	for _, u := range c.Former {
		known = append(known, u.Name, u.Short, u.Location)
	}
	all := strings.ToLower(strings.Join(known, "\n"))
	for _, word := range strings.Fields(strings.ToLower(text)) {
		if !strings.Contains(all, word) {
			return false
		}
	}
	return true
}

// rank orders candidates by how well they fit a wish: by service, by place, by where they are,
// and of equals the nearer first.
// A balai without a node comes last.
func rank(w Wish, all []Candidate, now time.Time) []Choice {
	out := make([]Choice, 0, len(all))
	for _, c := range all {
		out = append(out, c.judge(w, now))
	}
	slices.SortStableFunc(out, func(a, b Choice) int {
		return cmp.Or(-compareBool(a.Connected, b.Connected), -cmp.Compare(a.Score, b.Score), cmp.Compare(a.Distance, b.Distance), cmp.Compare(a.Name, b.Name))
	})
	return out
}

func compareBool(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}

// verdict gathers the reasons for one balai.
type verdict struct{ Choice }

func (v *verdict) yes(points int, words string) {
	v.Score, v.Why = v.Score+points, append(v.Why, words)
}

func (v *verdict) no(points int, words string) {
	v.Score, v.But = v.Score-points, append(v.But, words)
}

func (c Candidate) judge(w Wish, now time.Time) Choice {
	p := c.Profile
	v := verdict{Choice{
		Code: p.Code, Name: p.Name, Location: c.Location, Connected: c.Connected, Described: c.Described,
		Phone: p.Phone, Opening: p.Opening, Asks: p.Asks, PlacesAt: p.PlacesAt, Outage: c.Outage,
	}}
	if w.Advised != "" && w.Advised == p.Code {
		v.yes(24, "the balai that was asked before advises it")
	}
	if v.Silent, v.Heard = c.silent, c.heard; c.silent {
		v.no(3, "its node does not answer now")
	}
	if !c.Connected {
		v.no(0, "it has no node yet: send a letter, or call")
	}
	if c.Described {
		c.judgeService(&v, w)
		c.judgePlaces(&v, w, now)
		v.addRegisters(p.Registers, w, domain.DayOf(now))
	} else if c.Connected {
		v.no(0, "it has not said yet what it does")
	}
	c.judgeWhere(&v, w)
	c.judgeDistance(&v, w)
	return v.Choice
}

func (v *verdict) addRegisters(r Registers, w Wish, today domain.Day) {
	v.Workshop = slices.DeleteFunc(slices.Clone(r.Workshop), func(q WorkshopQueue) bool {
		return len(w.Capabilities) > 0 && !slices.Contains(w.Capabilities, MakesDevice+q.Device)
	})
	if slices.Contains(w.Components, "K5") {
		v.Courses = slices.DeleteFunc(slices.Clone(r.Courses), func(c OpenCourse) bool { return c.Free == 0 || c.Until < today })
	}
}

// judgeService looks at what a balai can do. A balai takes whoever stands at its
// door, so what it does not name counts little against it.
func (c Candidate) judgeService(v *verdict, w Wish) {
	p := c.Profile
	if p.Mode == domain.SRP {
		v.no(10, "only informs and refers")
	} else if p.Mode == domain.SEP && w.Urgency != domain.Within24h {
		v.no(5, "serves emergencies only")
	}
	if both := common(w.Clusters, p.Clusters); len(both) > 0 {
		v.yes(6, "serves this cluster: "+strings.Join(both, ", "))
	} else if len(w.Clusters) > 0 && len(p.Clusters) > 0 {
		v.no(2, "does not name this cluster")
	}
	both := common(w.Components, p.Components)
	if len(both) > 0 {
		v.yes(2*len(both), "has what the plan needs: "+strings.Join(both, ", "))
	}
	if missing := len(w.Components) - len(both); missing > 0 && len(p.Components) > 0 {
		v.no(missing, "does not name all that the plan needs")
	}
	if can := common(w.Capabilities, p.AllCapabilities()); len(can) > 0 {
		v.yes(4*len(can), "can do: "+strings.Join(can, ", "))
	}
}

func (c Candidate) judgePlaces(v *verdict, w Wish, now time.Time) {
	p := c.Profile
	if len(p.Places) == 0 {
		return
	}
	v.Free, v.Total = p.FreeFor(w.Sex, w.Age)
	v.Stale = p.Stale(now)
	switch {
	case v.Total == 0:
		v.no(4, "has no house for this sex and age")
	case v.Free == 0:
		v.no(3, "has no free place now")
	case v.Stale:
		v.yes(1, "had a free place when it was last counted")
	default:
		v.yes(4, "has a free place")
	}
}

// judgeWhere looks at the working area and at the distance, as far as codes of
// regions tell it: the same regency, or the same province.
func (c Candidate) judgeWhere(v *verdict, w Wish) {
	if len(w.Region) < 2 {
		return
	}
	province, regency := w.Region[:2], w.Region[:min(5, len(w.Region))]
	areas := c.Profile.Areas
	at := cmp.Or(c.Profile.Region, c.Region)
	switch {
	case len(regency) == 5 && slices.Contains(areas, regency):
		v.yes(5, "the regency is in its working area")
	case slices.Contains(areas, province):
		v.yes(4, "the province is in its working area")
	case len(areas) > 0:
		v.no(1, "the place of origin is not in its working area")
	}
	switch {
	case len(at) >= 5 && at[:5] == regency:
		v.yes(3, "stands in the same regency")
	case len(at) >= 2 && at[:2] == province:
		v.yes(2, "stands in the same province")
	case len(at) >= 2 && at[:1] == province[:1]: // codes of provinces go by islands
		v.yes(1, "stands in the same part of the country")
	}
}

// judgeDistance counts a long journey against a balai, unless it brings the person nearer home.
func (c Candidate) judgeDistance(v *verdict, w Wish) {
	at := cmp.Or(c.Profile.Region, c.Region)
	v.Distance = kilometres(w.From, at)
	if homeward := kilometres(w.Region, at) < kilometres(w.Region, w.From); v.Distance >= farAway && !homeward {
		v.no(4, "is far from here")
	}
}

// propose returns the balai that stands out among choices, best first, and what sets it apart.
// refused has just said no.
func propose(choices []Choice, w Wish, refused domain.BalaiCode) (best Choice, because string) {
	open := slices.DeleteFunc(slices.Clone(choices), func(c Choice) bool { return !c.takesOffers() || c.Code == refused })
	agreed := slices.DeleteFunc(slices.Clone(open), func(c Choice) bool { return !c.Consent })
	advised := slices.IndexFunc(open, func(c Choice) bool { return c.Code == w.Advised })
	switch {
	case advised >= 0:
		best, because = open[advised], "the balai that was asked before advises it"
	case len(agreed) == 1 && refused == "":
		best, because = agreed[0], "the person has agreed to this balai"
	case len(open) == 1:
		best, because = open[0], "no other balai can be asked"
	case len(open) > 1 && open[0].Score > open[1].Score:
		best = open[0]
		because, _ = domain.First(best.Why, func(why string) bool { return !slices.Contains(open[1].Why, why) })
	}
	if because == "" || best.Silent {
		return Choice{}, ""
	}
	return best, because
}

func common(a, b []string) (both []string) {
	for _, s := range a {
		if slices.Contains(b, s) && !slices.Contains(both, s) {
			both = append(both, s)
		}
	}
	return both
}

// centralOnly are the clusters whose residential care is the central government's task.
var centralOnly = []string{"napza", "hiv", "odhiv"}

// lastRefused returns the newest outgoing handoff of a case, and whether it came to nothing,
// so that the case needs another destination.
func lastRefused(list []referral.Handoff) (h referral.Handoff, ok bool) {
	for _, one := range list {
		if one.Box == referral.Out && (h.ID == "" || one.Created.After(h.Created)) {
			h = one
		}
	}
	return h, h.CameToNothing() && h.Aside.IsZero()
}

// Competence returns the soft warning about who is competent (UU 23/2014,
// annex): residential care other than for NAPZA and HIV is the province's. A
// balai takes others too: advanced, across provinces, in an emergency.
func (w Wish) Competence() (warnings []string) {
	if !w.Residential {
		return nil
	}
	for _, c := range w.Clusters {
		for _, central := range centralOnly {
			if strings.Contains(strings.ToLower(c), central) {
				return nil
			}
		}
	}
	return []string{"residential care outside NAPZA and HIV is the competence of the province (UU 23/2014): let the letter say why a balai is asked"}
}

// wishOf returns what the file asks of the balai it may go to.
func wishOf(b caseload.Bundle, at time.Time) Wish {
	w := Wish{
		Sex:     b.Person.Value(domain.DetailSex),
		Age:     -1,
		Region:  b.Person.Value(domain.DetailRegion),
		Urgency: b.Case.Urgency,
	}
	if born, known := b.Person.Born(); known {
		youngest, oldest := born.Age(at)
		w.Age = (youngest + oldest) / 2
	}
	if w.Sex == domain.NotYet {
		w.Sex = ""
	}
	if b.Case.Cluster != "" {
		w.Clusters = []string{b.Case.Cluster}
	}
	for _, r := range care.CurrentProvisions(b.Care.Provisions) {
		if r.Data.IsAwaited() {
			w.Capabilities = withCapability(w.Capabilities, MakesDevice, r.Data.Device())
		}
	}
	plan := care.PlanOf(b.Care.Plans).Best()
	if plan == nil {
		return w
	}
	for _, g := range plan.Goals {
		if g.Outcome == "" && !slices.Contains(w.Components, g.Component) {
			w.Components = append(w.Components, g.Component)
		}
		w.Residential = w.Residential || g.Base == "residensial" && g.Outcome == ""
	}
	return w
}
