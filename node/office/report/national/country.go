package national

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/office/report"
	"serasi/node/referrals/directory"
)

// How a balai stands in a month.
const (
	Signed  = "signed"  // by its head, at its own node
	Entered = "entered" // from its table, at another balai
	Flawed  = "flawed"  // its figures do not add up, and are in no sum
	Missing = "missing"
)

// A CountryBalai is one balai in a month.
type CountryBalai struct {
	ID       string           `json:"id" doc:"Its code; of one that has none, its name in small letters"`
	Name     string           `json:"name"`
	Region   string           `json:"region,omitempty"`
	Province string           `json:"province,omitempty" doc:"Its Kemendagri code"`
	Island   string           `json:"island"`
	Node     bool             `json:"node" doc:"It is a member of the federation"`
	Phone    string           `json:"phone,omitempty"`
	State    string           `json:"state" enum:"signed,entered,flawed,missing"`
	Signer   domain.BalaiCode `json:"signer,omitempty"`
	Revision int              `json:"revision,omitempty" doc:"Above 1 it was corrected"`
	At       time.Time        `json:"at,omitzero"`
	Flaw     string           `json:"flaw,omitempty" doc:"flow, clusters, places or routes"`
	Jumps    bool             `json:"jumps,omitempty" doc:"It does not begin where its month before ended; it counts all the same"`
	Figures  Figures          `json:"figures,omitempty"`
	Before   bool             `json:"before,omitempty" doc:"It is missing because the month ended before it began with SERASI"`
	Lacks    []report.Month   `json:"lacks,omitempty" doc:"Of a quarter or a year: its months that are not in the figures"`
}

// Counted reports whether b is in the sums.
func (b CountryBalai) Counted() bool { return b.State == Signed || b.State == Entered }

// WasEntered reports whether another balai has signed for b.
func (b CountryBalai) WasEntered() bool { return b.Signer != "" && string(b.Signer) != b.ID }

// A CountrySum adds up the balai of a province, of a part of the country, or all.
type CountrySum struct {
	ID       string  `json:"id,omitempty"`
	Name     string  `json:"name,omitempty"`
	Counted  int     `json:"counted" doc:"Balai that are in the figures"`
	Expected int     `json:"expected"`
	Figures  Figures `json:"figures"`
}

// A CountryRoute is how many people one balai handed over to another.
type CountryRoute struct {
	From   string `json:"from" doc:"Its name"`
	To     string `json:"to"`
	People int    `json:"people"`
	Least  bool   `json:"least,omitempty" doc:"Of a quarter or a year: some month does not name this route, so it may have more"`
}

// A CountryMonth is one month of the trend.
type CountryMonth struct {
	Month   report.Month `json:"month"`
	Figures Figures      `json:"figures"`
}

// A DeviceWait is how many wait today for one kind of device, at all balai that make it.
type DeviceWait struct {
	Device  string `json:"device"`
	Waiting Count  `json:"waiting" doc:"Rounded down to five"`
}

// Country is one month, quarter or year of all balai.
type Country struct {
	Month       report.Month   `json:"month"`
	Months      []report.Month `json:"months" doc:"Those of which anything was reported, oldest first"`
	Total       CountrySum     `json:"total"`
	Islands     []CountrySum   `json:"islands"`
	Provinces   []CountrySum   `json:"provinces"`
	Balai       []CountryBalai `json:"balai"`
	Routes      []CountryRoute `json:"routes" doc:"The largest first; none that fewer than five took"`
	Trend       []CountryMonth `json:"trend" doc:"Oldest first, each of the same balai"`
	TrendBalai  int            `json:"trendBalai" doc:"How many those are"`
	Devices     []DeviceWait   `json:"devices" doc:"Of today, from the directory"`
	Fingerprint string         `json:"fingerprint" doc:"Of all statements of the month: the same at each node that has them all, and in their file"`
}

// Country returns a month, quarter or year, or without one the last month of which anything was reported.
// The error is Invalid or Forbidden.
func (s *Service) Country(ctx context.Context, by domain.Actor, m report.Month) (Country, error) {
	return s.country(ctx, by, m, "country")
}

func (s *Service) country(ctx context.Context, by domain.Actor, m report.Month, what string) (Country, error) {
	c, err := s.gather(m, func(f func(domain.Tx) error) error {
		return s.read(ctx, by, m, strings.TrimSpace(what+" "+string(m)), func(tx *domain.GuardedTx) error { return f(tx) })
	})
	if err != nil {
		return Country{}, err
	}
	own := slices.IndexFunc(c.Balai, func(b CountryBalai) bool { return b.ID == string(s.cfg.Balai) && b.State == Missing })
	if own < 0 || c.Month.Length() > report.OneMonth {
		return c, nil
	}
	err = s.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		c.Balai[own].Before, err = s.cfg.Reports.IsBefore(ctx, tx, c.Month)
		return err
	})
	return c, err
}

// Published is Country for a partner's program that the head has allowed it. The caller writes the audit line.
func (s *Service) Published(m report.Month) (Country, error) {
	if faults := m.Check(); m != "" && faults != nil {
		return Country{}, domain.JoinFieldErrors(faults...)
	}
	return s.gather(m, s.cfg.ViewImpersonal)
}

func (s *Service) gather(m report.Month, read func(func(domain.Tx) error) error) (c Country, err error) {
	listed, err := s.cfg.Directory()
	if err != nil {
		return c, err
	}
	r, lastEnded := rollOf(listed), report.MonthOf(s.cfg.Now()).Add(-1)
	var months []report.Month
	var past []map[string]Statement // the last of these months, and those before it
	var counted []Statement
	err = read(func(tx domain.Tx) error {
		if err := c.findMonths(tx, m, lastEnded); err != nil {
			return err
		}
		months = endedMonths(c.Month, lastEnded)
		for back := range max(report.TrendMonths, len(months)+1) {
			all, err := s.statementsOf(tx, months[len(months)-1].Add(-back))
			if err != nil {
				return err
			}
			if past = append(past, current(all)); back < len(months) {
				counted = append(counted, withoutVoid(all)...)
			}
		}
		return nil
	})
	if err != nil {
		return Country{}, err
	}
	c.Devices = deviceWaits(listed)
	if c.Month.Length() == report.OneMonth {
		c.Fingerprint = fingerprintOf(counted)
		c.addUp(r, past)
		return c, nil
	}
	parts := make([]Country, len(months))
	for i, month := range months {
		parts[i].Month = month
		parts[i].addUp(r, past[len(months)-1-i:])
	}
	c.gatherPeriod(r, parts, counted)
	return c, nil
}

// findMonths takes no month as the last that has not ended here: a clock that runs ahead must not move the page.
func (c *Country) findMonths(tx domain.Tx, wanted, lastEnded report.Month) error {
	places, err := placesOf(tx, "")
	c.Month, c.Months = lastEnded, []report.Month{}
	for _, p := range places {
		if p.month <= lastEnded {
			c.Month, c.Months = p.month, append(c.Months, p.month)
		}
	}
	c.Month, c.Months = cmp.Or(wanted, c.Month), slices.Compact(c.Months)
	return err
}

func fingerprintOf(all []Statement) string {
	ids := make([]string, len(all))
	for i, st := range all {
		ids[i] = st.id
	}
	return digestOf(ids)
}

func inOrder(now map[string]Statement) []Statement {
	return slices.SortedFunc(maps.Values(now), func(a, b Statement) int { return strings.Compare(a.Balai, b.Balai) })
}

// addUp makes all sums of past[0]. They depend on the statements alone; the roll only says who is missing.
func (c *Country) addUp(r roll, past []map[string]Statement) {
	before := map[string]Statement{}
	if len(past) > 1 {
		before = past[1]
	}
	r = r.with(past[0]).with(before)
	c.Balai = linesOf(r, past[0], before)
	c.markBefore(r)
	c.sumUp(r)
	c.findTrend(past)
}

// sumUp makes the sums and the routes of c.Balai.
func (c *Country) sumUp(r roll) {
	c.Total = sumOf(c.Balai)
	c.Islands, c.Provinces = []CountrySum{}, []CountrySum{}
	for _, island := range Islands {
		if sum := sumOf(c.In(island)); sum.Expected > 0 {
			sum.ID = island
			c.Islands = append(c.Islands, sum)
		}
	}
	provinces := map[string][]CountryBalai{}
	for _, b := range c.Balai {
		provinces[b.Province] = append(provinces[b.Province], b)
	}
	for _, code := range slices.Sorted(maps.Keys(provinces)) {
		sum := sumOf(provinces[code])
		sum.ID, sum.Name = code, domain.Place(code)
		c.Provinces = append(c.Provinces, sum)
	}
	c.findRoutes(r)
}

// markBefore goes by what each balai says of itself. One that has not said when it began is only missing.
func (c *Country) markBefore(r roll) {
	for i, b := range c.Balai {
		if b.State == Missing {
			known, _ := r.find(b.ID)
			c.Balai[i].Before = domain.Day(c.Month+"-01") < known.began
		}
	}
}

// In returns the balai of one of Islands.
func (c Country) In(island string) []CountryBalai {
	return c.Where(func(b CountryBalai) bool { return b.Island == island })
}

// Where returns some of the balai, by province and name.
func (c Country) Where(wanted func(CountryBalai) bool) []CountryBalai {
	return slices.DeleteFunc(slices.Clone(c.Balai), func(b CountryBalai) bool { return !wanted(b) })
}

// statementFor finds the statement of a balai, also one from before it had a code.
func statementFor(now map[string]Statement, id, name string) (Statement, bool) {
	if st, found := now[id]; found {
		return st, true
	}
	st, found := now[slug(name)]
	return st, found
}

func linesOf(r roll, now, before map[string]Statement) []CountryBalai {
	lines, reported := []CountryBalai{}, map[string]bool{}
	for _, st := range inOrder(now) {
		known, found := r.find(st.Balai)
		if _, hasOwn := now[known.id]; hasOwn && known.id != st.Balai {
			continue // entered under its listed name, while it reported under another
		}
		if reported[known.id] = true; !found { // else the directory says which balai it is, whatever it calls itself
			reported[slug(st.Name)] = true
		}
		b := CountryBalai{
			ID: st.Balai, Name: st.Name, Region: st.Region, Node: known.node, Phone: known.phone,
			State: Signed, Signer: st.Signer, Revision: st.Revision, At: st.At, Flaw: st.flaw(), Figures: st.Figures,
		}
		if known.node && known.name != known.id { // the statement has the name at the time of signing
			b.Name, b.Region = known.name, cmp.Or(st.Region, known.region)
		}
		if b.Flaw != "" {
			b.State, b.Figures = Flawed, nil
		} else if st.entered() {
			b.State = Entered
		}
		earlier, _ := statementFor(before, st.Balai, st.Name)
		ended, told := earlier.Figures[Closing]
		b.Jumps = told && b.Counted() && !ended.Least && !b.Figures[Opening].Least && ended != b.Figures[Opening]
		lines = append(lines, b)
	}
	for _, b := range r {
		if !reported[b.id] {
			lines = append(lines, CountryBalai{ID: b.id, Name: b.name, Region: b.region, Node: b.node, Phone: b.phone, State: Missing})
		}
	}
	for i, b := range lines {
		lines[i].Province, lines[i].Island = provinceOf(b.Region), islandOf(b.Region)
	}
	sortLines(lines)
	return lines
}

func sortLines(lines []CountryBalai) {
	slices.SortFunc(lines, func(a, b CountryBalai) int {
		return cmp.Or(strings.Compare(a.Province, b.Province), strings.Compare(slug(a.Name), slug(b.Name)), strings.Compare(a.ID, b.ID))
	})
}

// flaw does not take the signer's word that all adds up.
func (s Statement) flaw() string {
	for _, code := range []string{Opening, In, Out, Closing} {
		if _, told := s.Figures[code]; !told {
			return cmp.Or(s.Flaw, FlawFlow)
		}
	}
	return cmp.Or(s.Flaw, s.Figures.flaw())
}

func sumOf(lines []CountryBalai) CountrySum {
	var parts []Figures
	for _, b := range lines {
		if b.Counted() {
			parts = append(parts, b.Figures)
		}
	}
	return CountrySum{Counted: len(parts), Expected: len(lines), Figures: add(parts)}
}

// add says "at least" of a figure that a part hides or does not count.
func add(parts []Figures) Figures {
	sum, told := Figures{}, map[string]int{}
	for _, f := range parts {
		for code, c := range f {
			if !strings.HasPrefix(code, routePrefix) {
				sum[code] = Count{sum[code].N + c.N, sum[code].Least || c.Least}
				told[code]++
			}
		}
	}
	for code, c := range sum {
		sum[code] = Count{c.N, c.Least || told[code] < len(parts)}
	}
	return sum
}

func (c *Country) findRoutes(r roll) {
	c.Routes = []CountryRoute{}
	for _, b := range c.Balai {
		for _, code := range withPrefix(b.Figures, routePrefix) {
			id := strings.TrimPrefix(code, routePrefix)
			to, _ := r.find(id)
			reported, _ := domain.First(c.Balai, func(b CountryBalai) bool { return b.ID == id })
			c.Routes = append(c.Routes, CountryRoute{b.Name, cmp.Or(reported.Name, to.name, id), b.Figures[code].N, b.Figures[code].Least})
		}
	}
	slices.SortStableFunc(c.Routes, func(a, b CountryRoute) int { return b.People - a.People })
}

// findTrend compares the same balai, so that a report that is missing does not look like people who
// left. It goes back as long as half of this month's balai have reported without a gap.
func (c *Country) findTrend(past []map[string]Statement) {
	same, months := c.Where(CountryBalai.Counted), 0
	for _, month := range past {
		left := slices.DeleteFunc(slices.Clone(same), func(b CountryBalai) bool {
			st, found := statementFor(month, b.ID, b.Name)
			return !found || st.flaw() != ""
		})
		if len(left) == 0 || 2*len(left) < c.Total.Counted {
			break
		}
		same, months = left, months+1
	}
	c.Trend, c.TrendBalai = []CountryMonth{}, len(same)
	for back := months - 1; back >= 0; back-- {
		var parts []Figures
		for _, b := range same {
			st, _ := statementFor(past[back], b.ID, b.Name)
			parts = append(parts, st.Figures)
		}
		c.Trend = append(c.Trend, CountryMonth{c.Month.Add(-back), add(parts)})
	}
}

// deviceWaits rounds down, or the sum of today would fill in what a balai has hidden of its month.
func deviceWaits(all []directory.Candidate) []DeviceWait {
	waiting := map[string]int{}
	for _, c := range all {
		for _, q := range c.Profile.Registers.Workshop {
			waiting[q.Device] += q.Waiting
		}
	}
	list := []DeviceWait{}
	for _, device := range slices.Sorted(maps.Keys(waiting)) {
		if n := waiting[device]; n >= few {
			list = append(list, DeviceWait{device, atLeast(n - n%few)})
		}
	}
	slices.SortStableFunc(list, func(a, b DeviceWait) int { return b.Waiting.N - a.Waiting.N })
	return list
}
