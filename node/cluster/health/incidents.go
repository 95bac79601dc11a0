package health

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

// A HealthIncident is one cause, with all the balai that it affects.
type HealthIncident struct {
	Code     string             `json:"code" doc:"Of the check"`
	Severity Severity           `json:"severity" enum:"warning,critical"`
	Title    string             `json:"title"`
	Balais   []domain.BalaiCode `json:"balais"`
	Shared   []string           `json:"shared,omitempty" doc:"What several balai have in common: an island, a relay or a time"`
	Since    time.Time          `json:"since" doc:"When it began at the first of them"`
	Step     string             `json:"step" doc:"What to do first"`
}

// Heading is the title with what the balai share.
func (x HealthIncident) Heading() string {
	if len(x.Shared) == 0 {
		return x.Title
	}
	return x.Title + " (" + strings.Join(x.Shared, ", ") + ")"
}

// WithIncidents returns h with its incidents, for a caller that needs nothing else of Completed.
func (h ClusterHealth) WithIncidents() ClusterHealth {
	h.Incidents = incidentsOf(h.Balais)
	return h
}

// SharedIncident returns the incident in which a fault of a balai is also that of others.
func (h ClusterHealth) SharedIncident(balai domain.BalaiCode, code string) (HealthIncident, bool) {
	return domain.First(h.Incidents, func(x HealthIncident) bool {
		return x.Code == code && len(x.Balais) > 1 && slices.Contains(x.Balais, balai)
	})
}

// Outages have one cause if they begin together. A node may have last heard a member minutes before it fell silent.
// Servers on one island or behind one relay fail further apart, because some have a battery.
const (
	togetherWithin = 6 * time.Minute
	regionalWithin = time.Hour
)

// endsWithin is how far apart the events of one entry of the history may end. The history shows whole minutes.
const endsWithin = time.Minute

const (
	codeSilent    = "peer.silent"
	codeOldBackup = "backup.old"
)

// An onset is when a fault began at a balai.
type onset struct {
	balai MemberHealth
	at    time.Time
	until time.Time // zero while it lasts

	isEndUnknown bool // it lasted at least until then
}

func (o onset) follows(earlier onset) bool {
	gap := domain.Since(o.at, earlier.at)
	sameIsland := o.balai.Island != "" && o.balai.Island == earlier.balai.Island
	isRelated := sameIsland || commonRelay([]onset{earlier, o}) != ""
	return gap <= togetherWithin || isRelated && gap <= regionalWithin
}

// rulesOut reports whether a later onset cannot belong to the same entry as o.
func (o onset) rulesOut(later onset) bool {
	hadEnded := !o.until.IsZero() && o.until.Before(later.at)
	return hadEnded || o.balai.Balai == later.balai.Balai || !o.endsWith(later)
}

// endsWith reports whether two faults both last, or are known to have ended at the same time.
func (o onset) endsWith(other onset) bool {
	if o.until.IsZero() || other.until.IsZero() {
		return o.until.IsZero() && other.until.IsZero()
	}
	return o.isEndUnknown == other.isEndUnknown && domain.Left(o.until, other.until).Abs() <= endsWithin
}

// groupByOnset sorts items into those that began and ended together, the earliest first. No group has a balai twice.
func groupByOnset[T any](items []T, onsetOf func(T) onset) (groups [][]T) {
	slices.SortStableFunc(items, func(a, b T) int { return onsetOf(a).at.Compare(onsetOf(b).at) })
	open := 0 // earlier groups ended too long ago
	for _, item := range items {
		o := onsetOf(item)
		for open < len(groups) && domain.Since(o.at, onsetOf(groups[open][len(groups[open])-1]).at) > regionalWithin {
			open++
		}
		i := slices.IndexFunc(groups[open:], func(group []T) bool {
			isRuledOut := slices.ContainsFunc(group, func(other T) bool { return onsetOf(other).rulesOut(o) })
			return !isRuledOut && slices.ContainsFunc(group, func(other T) bool { return o.follows(onsetOf(other)) })
		})
		if i < 0 {
			groups = append(groups, []T{item})
		} else {
			groups[open+i] = append(groups[open+i], item)
		}
	}
	return groups
}

// sharedBy says what several onsets have in common.
func sharedBy(all []onset) (shared []string) {
	if len(all) < 2 {
		return nil
	}
	switch islands := islandsOf(all); len(islands) {
	case 1:
		shared = append(shared, fmt.Sprintf("all on %s", islands[0]))
	case 2:
		shared = append(shared, fmt.Sprintf("all on %s and %s", islands[0], islands[1]))
	}
	if relay := commonRelay(all); relay != "" {
		shared = append(shared, fmt.Sprintf("all depend on the relay %s", relay))
	}
	byTime := func(a, b onset) int { return a.at.Compare(b.at) }
	switch spread := domain.Since(slices.MaxFunc(all, byTime).at, slices.MinFunc(all, byTime).at); {
	case spread <= time.Minute:
		shared = append(shared, "all within one minute")
	case spread <= regionalWithin:
		shared = append(shared, fmt.Sprintf("all within %d minutes", int(math.Ceil(spread.Minutes()))))
	}
	return shared
}

// islandsOf is empty unless the island of each is known.
func islandsOf(all []onset) (islands []string) {
	for _, o := range all {
		if o.balai.Island == "" {
			return nil
		}
		islands = append(islands, o.balai.Island)
	}
	slices.Sort(islands)
	return slices.Compact(islands)
}

// commonRelay returns a relay through which each balai is reached, unless it is that relay itself.
func commonRelay(all []onset) domain.BalaiCode {
	for _, o := range all {
		for _, relay := range o.balai.Relays {
			isApart := func(other onset) bool {
				return other.balai.Balai != relay && !slices.Contains(other.balai.Relays, relay)
			}
			if !slices.ContainsFunc(all, isApart) {
				return relay
			}
		}
	}
	return ""
}

// A findingAt is a finding of one balai.
type findingAt struct {
	onset
	Finding
}

// incidentsOf has the outages first, the largest at the top. Every other fault is one entry for all balai that have it.
func incidentsOf(balais []MemberHealth) (incidents []HealthIncident) {
	var outages []findingAt
	var others [][]findingAt
	for _, b := range balais {
		for _, a := range b.Findings {
			if a.Code == codeSilent {
				outages = append(outages, findingAt{onset{balai: b, at: cmp.Or(b.silentSince, a.Since)}, a})
			} else {
				others = addToAlike(others, findingAt{onset{balai: b, at: a.Since}, a})
			}
		}
	}
	groups := groupByOnset(outages, func(a findingAt) onset { return a.onset })
	slices.SortStableFunc(groups, func(a, b []findingAt) int { return len(b) - len(a) })
	slices.SortStableFunc(others, func(a, b []findingAt) int { return cmp.Compare(a[0].Severity, b[0].Severity) })
	for _, group := range slices.Concat(groups, others) {
		incidents = append(incidents, incidentOf(group))
	}
	return incidents
}

func addToAlike(groups [][]findingAt, a findingAt) [][]findingAt {
	i := slices.IndexFunc(groups, func(group []findingAt) bool {
		needsOtherStep := a.Code == codeOldBackup && group[0].Step != a.Step // one of the two lacks a recovery key
		return group[0].Code == a.Code && group[0].Severity == a.Severity && !needsOtherStep
	})
	if i < 0 {
		return append(groups, []findingAt{a})
	}
	if last := groups[i][len(groups[i])-1]; last.balai.Balai != a.balai.Balai {
		groups[i] = append(groups[i], a)
	}
	return groups
}

func incidentOf(group []findingAt) HealthIncident {
	first := group[0]
	x := HealthIncident{Code: first.Code, Severity: first.Severity, Title: first.Title, Step: first.Step}
	var onsets []onset
	slices.SortFunc(group, func(a, b findingAt) int { return cmp.Compare(a.balai.Name, b.balai.Name) })
	for _, a := range group {
		onsets = append(onsets, a.onset)
		x.Balais, x.Since = append(x.Balais, a.balai.Balai), earliest(x.Since, a.at)
		if a.Title != first.Title { // each names another balai or figure
			x.Title = cmp.Or(EventCause(x.Code).Words(), x.Code)
		}
	}
	x.Shared = sharedBy(onsets)
	switch {
	case len(group) == 1:
	case x.Code == codeSilent:
		x.Title = fmt.Sprintf("%d servers do not answer", len(group))
		x.Step = "Phone one of these balai, and ask about the power and the network there. The servers catch up by themselves."
	default:
		x.Title = fmt.Sprintf("At %d balai: %s", len(group), x.Title)
	}
	return x
}

func outageTitle(down []MemberHealth) string {
	var onsets []onset
	for _, b := range down {
		onsets = append(onsets, onset{balai: b})
	}
	if islands := islandsOf(onsets); len(islands) == 1 {
		return fmt.Sprintf("%d servers on %s do not answer", len(down), islands[0])
	}
	return fmt.Sprintf("%d servers do not answer", len(down))
}

func (f Facts) islandOf(code domain.BalaiCode) string {
	if f.Voting == nil {
		return ""
	}
	return f.Voting.Islands[code]
}

func wordsIn(l domain.Language, english []string) (said []string) {
	for _, text := range english {
		said = append(said, l.Words(text))
	}
	return said
}

// GroupEvents makes one entry of the events at several balai that began and ended together, and have one kind of cause.
func (h ClusterHealth) GroupEvents(events []HealthEvent) (entries []HealthEvent) {
	members := map[domain.BalaiCode]MemberHealth{}
	for _, b := range h.Balais {
		members[b.Balai] = b
	}
	onsetOf := func(e *HealthEvent) onset {
		b := members[e.Balai]
		b.Balai = e.Balai // it may have left
		return onset{balai: b, at: e.Start, until: e.End, isEndUnknown: e.EndUnknown}
	}
	type likeness struct {
		kind  EventKind
		cause EventCause
	}
	alike := map[likeness][]*HealthEvent{}
	for i, e := range events {
		key := likeness{e.Kind, e.Cause}
		if e.Cause == CauseNotRunning { // both are silence, and a router may refuse for a server that has no power
			key.cause = CauseNoAnswer
		}
		canShare := e.isOutage() || e.isFinding() || e.Kind == EventPlanned
		if canShare && e.Balai != "" {
			alike[key] = append(alike[key], &events[i])
		} else {
			entries = append(entries, e)
		}
	}
	for _, all := range alike {
		slices.SortFunc(all, func(a, b *HealthEvent) int { return cmp.Compare(a.Balai, b.Balai) })
		for _, group := range groupByOnset(all, onsetOf) {
			entries = append(entries, joinEvents(group, onsetOf))
		}
	}
	return entries
}

// joinEvents lasts until the last of a group has ended.
func joinEvents(group []*HealthEvent, onsetOf func(*HealthEvent) onset) HealthEvent {
	joined := *group[0]
	if len(group) == 1 {
		return joined
	}
	var onsets []onset
	var codes []domain.BalaiCode
	for _, e := range group {
		onsets, codes = append(onsets, onsetOf(e)), append(codes, e.Balai)
		if e.Cause != joined.Cause {
			joined.Cause = CauseNoAnswer
		}
		endsLater := !joined.End.IsZero() && (e.End.IsZero() || e.End.After(joined.End))
		if endsLater {
			joined.End, joined.EndUnknown = e.End, e.EndUnknown
		}
		if e.Detail != group[0].Detail {
			joined.Detail = joined.Cause.Words()
		}
	}
	slices.Sort(codes)
	joined.Balais, joined.Shared = domain.JoinCodes(codes), strings.Join(sharedBy(onsets), ", ")
	return joined
}
