package rowmatch

import (
	"cmp"
	"slices"
	"strconv"

	"serasi/node/domain"
)

// A Row is one person's row in a file.
type Row struct {
	No int
	Identity
	Spelling string // the name as it is written
	Stay     Stay

	Similar []domain.CaseID // what the search for duplicates has found
	Answer  string          // Other, or the Code of a candidate
	Opened  domain.CaseID   // the import has done this row already
}

// Other is the answer that a row is of none of its candidates.
const Other = "other"

// Code is the answer that a row is of t. It tells nothing of a case.
func (t Target) Code() string {
	if t.Case == "" {
		return "row-" + strconv.Itoa(t.Row)
	}
	return "case-" + string(DigestOf(string(t.Case))[:6])
}

// A Verdict says what a row is.
type Verdict uint8

// The verdicts.
const (
	New     Verdict = iota
	Known           // it is of the target
	Again           // it is another stay of the target's person
	Unclear         // somebody must choose among the candidates
)

// A Result is the verdict about one row.
type Result struct {
	Verdict Verdict
	Target
	Exported   bool            // the row names the case by this balai's case number
	Doubles    []domain.CaseID // further open cases that are surely of the same person
	Candidates []Target        // of a row that is unclear, or was before its answer

	byIdentifier bool
}

const mostCandidates = 5

// A match is a row and what is known of it so far.
type match struct {
	*Row
	found        *Case
	byIdentifier bool
	doubles      []domain.CaseID
	rivals       []*Case // they fit equally well
}

type matcher struct {
	index    index
	byID     map[domain.CaseID]*Case
	episodes map[domain.PersonID][]*Case
	taken    map[domain.PersonID][]*match
	// paired has the cases that a row has taken. It is false for one of several that nothing tells apart.
	paired map[*Case]bool
}

// Match returns the result for each row, by its number. Every episode of a person must be among the cases if one is.
func Match(rows []Row, cases []Case) map[int]Result {
	m := matcher{index{}, map[domain.CaseID]*Case{}, map[domain.PersonID][]*Case{}, map[domain.PersonID][]*match{}, map[*Case]bool{}}
	for i := range cases {
		m.add(&cases[i])
		m.byID[cases[i].Case] = &cases[i]
	}
	all := make([]*match, len(rows))
	for i := range rows {
		all[i] = &match{Row: &rows[i], found: m.byID[rows[i].Opened]}
		if rows[i].Opened == "" {
			m.findByIdentifier(all[i])
		}
	}
	m.takeUncontested(all)
	m.pairByCells(all)
	m.pairByFacts(all)
	results := make(map[int]Result, len(rows))
	for _, r := range all {
		if r.Opened == "" {
			results[r.No] = m.conclude(r)
		}
	}
	return results
}

// MatchHidden is Match for the cases that nobody can be asked about. Facts find such a case only if no visible one fits too.
func MatchHidden(rows []Row, hidden, visible []Case) map[int]Result {
	if len(hidden) == 0 {
		return nil
	}
	results, amongAll := Match(rows, hidden), Match(rows, slices.Concat(visible, hidden))
	isHidden := map[Target]bool{}
	for _, c := range hidden {
		isHidden[c.Target] = true
	}
	for no, result := range results {
		switch {
		case result.byIdentifier:
		case isHidden[amongAll[no].Target]:
			results[no] = amongAll[no]
		case result.Case != "":
			results[no] = Result{Verdict: Unclear, Candidates: []Target{result.Target}}
		}
	}
	return results
}

func (m matcher) add(c *Case) {
	m.index.add(c)
	m.episodes[c.Person] = append(m.episodes[c.Person], c)
}

func (m matcher) take(r *match, c *Case) {
	r.found, m.paired[c] = c, true
	m.taken[c.Person] = append(m.taken[c.Person], r)
}

func rank(yes bool) int {
	if yes {
		return 1
	}
	return 0
}

func (m matcher) findByIdentifier(r *match) {
	sure := m.index.find(func(c *Case) bool { return c.evidenceFor(r.Row) != 0 }, r.identifierKeys()...)
	if len(sure) == 0 {
		return
	}
	// The stays of one person may be records that nobody has joined yet.
	hasOwnStay := slices.ContainsFunc(sure, func(c *Case) bool { return !c.Stay.isApartFrom(r.Stay) })
	isOtherStay := func(c *Case) bool { return hasOwnStay && c.Stay.isApartFrom(r.Stay) }
	sure = slices.DeleteFunc(sure, func(c *Case) bool { return isOtherStay(c) && !c.isExportedAs(r.Row) })
	best := slices.MaxFunc(sure, func(a, b *Case) int {
		return cmp.Or(cmp.Compare(a.evidenceFor(r.Row), b.evidenceFor(r.Row)), rank(a.InCare)-rank(b.InCare))
	})
	proof := best.evidenceFor(r.Row)
	isRival := func(c *Case) bool {
		hasItsNIK := proof&byNIK == 0 && c.shares(nikOf, r.Identity)
		isNamesake := proof == byBirth && c.evidenceFor(r.Row) != 0
		fitsToo := hasItsNIK || isNamesake || !proof.includes(c.evidenceFor(r.Row))
		isSomebodyElse := c.Person != best.Person && !isOtherStay(c)
		return isSomebodyElse && fitsToo
	}
	if rivals := m.index.find(isRival, r.identifierKeys()...); len(rivals) > 0 {
		r.rivals = append([]*Case{best}, rivals...)
		return
	}
	r.found, r.byIdentifier = best, true
	for _, c := range sure {
		isDouble := c.Person != best.Person && c.InCare && c.evidenceFor(r.Row) > byBirth
		if isDouble && hasOwnStay {
			r.doubles = append(r.doubles, c.Case)
		}
	}
}

// takeUncontested keeps two rows with different numbers from sharing a case.
func (m matcher) takeUncontested(all []*match) {
	wanted := map[domain.PersonID][]*match{}
	for _, r := range all {
		if r.found != nil && len(wanted[r.found.Person]) < mostCompared {
			wanted[r.found.Person] = append(wanted[r.found.Person], r)
		}
	}
	for _, r := range all {
		switch {
		case r.found == nil:
		case slices.ContainsFunc(wanted[r.found.Person], r.isContestedBy):
			*r = match{Row: r.Row, rivals: []*Case{r.found}}
		default:
			m.take(r, r.found)
		}
	}
}

func (r *match) isContestedBy(other *match) bool {
	lacksNumber := differ(r.Number, other.Number) && !r.found.sharesNumber(r.Row) && !r.Stay.isApartFrom(other.Stay)
	lacksNIK := differ(r.NIK, other.NIK) && !r.found.shares(nikOf, r.Identity)
	return lacksNumber || lacksNIK
}

// pairByCells gives the rows that have not changed their cases, also if several are alike.
func (m matcher) pairByCells(all []*match) {
	next := map[key]int{}
	for _, r := range all {
		k := r.cellsKey()
		alike := m.index[k]
		for ; r.found == nil && next[k] < len(alike); next[k]++ {
			if c := alike[next[k]]; !m.isPaired(c) {
				m.take(r, c)
				m.paired[c] = len(alike) == 1
			}
		}
	}
}

func (m matcher) isPaired(c *Case) bool {
	_, isPaired := m.paired[c]
	return isPaired
}

// pairByFacts gives a row its case if it fits only that one, and no other row does.
func (m matcher) pairByFacts(all []*match) {
	fitting, wanted := map[*match][]*Case{}, map[*Case]int{}
	for _, r := range all {
		isSettled := r.found != nil || r.rivals != nil
		if isSettled || r.isNameAlone() {
			continue
		}
		fitting[r] = m.index.find(func(c *Case) bool { return !m.paired[c] && c.hadRowLike(r.Row) }, r.factsKey())
		for _, c := range fitting[r] {
			wanted[c]++
		}
	}
	for _, r := range all {
		cases := fitting[r]
		if !slices.ContainsFunc(cases, func(c *Case) bool { return !m.isPaired(c) }) {
			continue
		}
		if slices.ContainsFunc(cases, func(c *Case) bool { return c.Person != cases[0].Person || wanted[c] > 1 }) {
			r.rivals = cases
		} else {
			m.take(r, cases[0])
		}
	}
}

// hadRowLike lets a row gain a NIK or a birth date. One that lacks them is more likely a namesake's.
func (c *Case) hadRowLike(r *Row) bool {
	return !c.conflictsWith(r) && slices.ContainsFunc(c.Rows, func(earlier Identity) bool {
		keepsAll := cmp.Or(earlier.NIK, r.NIK) == r.NIK && cmp.Or(earlier.Born, r.Born) == r.Born
		return keepsAll && earlier.hasSameFacts(r.Identity)
	})
}

func (c *Case) hasFactsOf(r *Row) bool {
	return slices.ContainsFunc(c.Rows, r.hasSameFacts) && !c.conflictsWith(r)
}

// conclude goes through the rows in order, because a row that opens a case is a target for the later ones.
func (m matcher) conclude(r *match) (result Result) {
	if r.found == nil && r.rivals == nil {
		m.findByIdentifier(r)
	}
	if r.found == nil {
		result.Candidates = m.ask(r)
	}
	if r.found == nil {
		if len(result.Candidates) > 0 && r.Answer != Other {
			result.Verdict = Unclear
		} else {
			m.open(r, domain.PersonID("row "+strconv.Itoa(r.No)))
		}
		return result
	}
	result.Exported, result.Doubles, result.byIdentifier = r.found.isExportedAs(r.Row), r.doubles, r.byIdentifier
	if episode := m.episodeOf(r); episode != nil {
		result.Verdict, result.Target = Known, episode.Target
		return result
	}
	result.Verdict, result.Target = Again, r.found.Target
	m.open(r, r.found.Person)
	return result
}

// ask returns the candidates of a row, and follows its answer if that names one of them.
func (m matcher) ask(r *match) (candidates []Target) {
	similar := m.index.find(func(c *Case) bool { return m.resembles(r, c) }, r.wantedKeys()...)
	for _, id := range r.Similar {
		if c := m.byID[id]; c != nil && !m.isListedApart(r, c) {
			similar = append(similar, c)
		}
	}
	met := map[domain.PersonID]bool{}
	for _, c := range slices.Concat(r.rivals, similar) {
		isChosen := r.Answer != "" && r.Answer == c.Code()
		isShown := isChosen || len(candidates) < mostCandidates
		if met[c.Person] || !isShown {
			continue
		}
		met[c.Person], candidates = true, append(candidates, c.Target)
		if isChosen {
			r.found, r.byIdentifier = c, true
		}
	}
	return candidates
}

// isListedApart reports whether the file has another row for the person of c at the same time, so that r is somebody else.
func (m matcher) isListedApart(r *match, c *Case) bool {
	return slices.ContainsFunc(m.taken[c.Person], func(other *match) bool { return !other.Stay.isApartFrom(r.Stay) })
}

func (m matcher) resembles(r *match, c *Case) bool {
	hasName := c.shares(nameOf, r.Identity)
	hasMore := c.shares(birthOf, r.Identity) || c.sharesNumber(r.Row) || c.hasFactsOf(r.Row)
	switch {
	case c.shares(nikOf, r.Identity), hasName && hasMore:
		return true
	case m.isListedApart(r, c):
		return false
	case c.sharesNumber(r.Row):
		return true
	case c.contradicts(r.Row):
		return false
	case hasName:
		return true
	case c.conflictsWith(r.Row), c.Stay.isApartFrom(r.Stay):
		return false
	}
	hasGotName := func(id Identity) bool {
		wasUnnamed := id.Name == ""
		id.Name = r.Name
		return wasUnnamed && id.hasSameFacts(r.Identity)
	}
	isUnnamedToo := r.Name == "" && c.InCare && c.agreesInName(r.Row)
	return isUnnamedToo || slices.ContainsFunc(c.Rows, hasGotName)
}

// episodeOf returns the case of the row's stay, or nil for another stay.
func (m matcher) episodeOf(r *match) (best *Case) {
	if r.found.isExportedAs(r.Row) {
		return r.found
	}
	fit := func(c *Case) int {
		endsAlike := r.Stay.Until != "" && c.Stay.Until == r.Stay.Until
		return 4*rank(endsAlike) + 2*rank(c.InCare) + rank(c == r.found)
	}
	for _, c := range m.episodes[r.found.Person] {
		isBetter := best == nil || fit(c) >= fit(best)
		if isBetter && !c.Stay.isApartFrom(r.Stay) {
			best = c
		}
	}
	// Staff may have corrected the dates of a case since this row opened it.
	isRepeated := slices.ContainsFunc(r.found.Rows, func(id Identity) bool { return id.Cells == r.Cells })
	if isRepeated || !r.byIdentifier {
		return cmp.Or(best, r.found)
	}
	return best
}

func (m matcher) open(r *match, person domain.PersonID) {
	own := []Identity{r.Identity}
	c := &Case{Target: Target{Row: r.No}, Person: person, Stay: r.Stay, Claims: own, Rows: own}
	if r.Name != "" {
		c.Names = []string{r.Spelling}
	}
	m.add(c)
	m.take(r, c)
}
