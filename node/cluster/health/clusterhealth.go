package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/cluster/upgrade/releases"
	"serasi/node/domain"
)

// A Condition says how a balai is, by what it signed and by what this node hears of it.
type Condition string

// The conditions.
const (
	Ill      Condition = "critical" // it is silent, does not follow the ledger, or finds something grave
	Ailing   Condition = "warning"  // it works, and has something to mend
	Unheard  Condition = "unknown"  // it is not heard now, and that may lie with this node
	Unstated Condition = "unstated" // it is heard, and says nothing of itself: its program is older
	Off      Condition = "off"      // as its balai has declared
	Well     Condition = "well"
)

// conditions are all, the worst first.
var conditions = []Condition{Ill, Ailing, Unheard, Unstated, Off, Well}

// A ClusterHealth is the whole federation as one node knows it.
type ClusterHealth struct {
	Balai      domain.BalaiCode `json:"balai" doc:"Whose node says this"`
	At         time.Time        `json:"at"`
	Title      string           `json:"title" doc:"The state in one sentence"`
	CutOff     bool             `json:"cutOff,omitempty" doc:"This node hears nobody, so it cannot tell how the others are"`
	Federation []Finding        `json:"federation,omitempty" doc:"What is wrong with all together, and with no single balai"`
	Incidents  []HealthIncident `json:"incidents,omitempty" doc:"The faults of all balai, one entry for each cause, the worst first"`
	Balais     []MemberHealth   `json:"balais" doc:"All active members and this balai, the worst first"`
	Late       []LateHandoffs   `json:"late" doc:"By the ledger, the oldest first"`
	Group      *Following       `json:"group,omitempty" doc:"The ledger as this node sees it; absent before admission"`
	Today      domain.Day       `json:"today" doc:"In western Indonesian time: the last of each balai's days"`

	Left time.Time `json:"left,omitzero" doc:"When this balai left the federation, if it has"`

	Readiness []ReadinessItem  `json:"readiness,omitempty" doc:"Of the balai whose node says this"`
	Pauses    []TimeSpan       `json:"pauses,omitempty" doc:"When all handoffs will wait in the next week, because most voters plan to be off"`
	KeepOn    domain.BalaiCode `json:"keepOn,omitempty" doc:"If this one voter stayed on, handoffs would wait in no hour of the week"`
}

// A MemberHealth is one balai of a ClusterHealth.
type MemberHealth struct {
	Balai domain.BalaiCode `json:"balai"`
	Nameplate
	Island    string    `json:"island,omitempty" doc:"Or group of islands, by its region in the directory"`
	Condition Condition `json:"condition" enum:"critical,warning,unknown,unstated,off,well"`
	Findings  []Finding `json:"ailments" doc:"The worst first. Of a balai that is not heard, only that"`
	Days      string    `json:"days" doc:"The last 90 at their worst, a letter each: - not known, . well, m something to mend, G gravely ill"`

	Silent    bool               `json:"silent,omitempty" doc:"It is not heard now; its figures are the last that it gave"`
	Heard     time.Time          `json:"heard,omitzero" doc:"When it was last heard"`
	RoundTrip float64            `json:"roundTrip,omitempty" doc:"Seconds to its node and back"`
	Voter     bool               `json:"voter,omitempty"`
	Astray    bool               `json:"astray,omitempty" doc:"It does not follow the ledger"`
	Event     uint64             `json:"event,omitempty" doc:"Last event of the ledger that it is known to have"`
	EventAt   time.Time          `json:"eventAt,omitzero" doc:"When it said so; absent for this balai"`
	Version   string             `json:"version,omitempty" doc:"Of its program"`
	Address   string             `json:"address,omitempty" doc:"Where it says it can be dialled"`
	Closed    bool               `json:"closed,omitempty" doc:"Nobody can dial it"`
	Relays    []domain.BalaiCode `json:"carriers,omitempty" doc:"Members that pass on its connections"`
	Late      int                `json:"late,omitempty" doc:"Handoffs to it that are late"`
	Waiting   int                `json:"waiting,omitempty" doc:"Open referrals between all balai in which the next step is its own"`
	Stated    time.Time          `json:"stated,omitzero" doc:"When it signed its figures, by its own clock"`
	Vitals    *Vitals            `json:"vitals,omitempty" doc:"Absent if it says nothing of itself yet"`
	Ready     *bool              `json:"ready,omitempty" doc:"Its whole readiness list holds; absent if that is not known"`

	Plan    ServerPlan      `json:"plan,omitzero" doc:"When its server is planned to be off; handoffs with it wait then"`
	Planned *PlannedAbsence `json:"planned,omitempty" doc:"Why it is off, and until when"`
	Cause   EventCause      `json:"cause,omitempty" doc:"The likely cause, if it is silent and that was not planned"`

	absence     *HealthEvent // its outage or planned absence
	silentSince time.Time
	isRelay     bool
}

// Answers reports whether the server of m is heard now. Every page that says so or counts servers asks here.
func (m MemberHealth) Answers() bool { return !m.Silent }

// IsMissing reports whether the server does not answer, and is not off as planned.
// Unlike IsDown, it is also true while the fault may lie with this node.
func (m MemberHealth) IsMissing() bool { return !m.Answers() && m.Condition != Off }

// IsReady reports whether the whole readiness list of m is known to hold.
func (m MemberHealth) IsReady() bool { return isTrue(m.Ready) }

// IsUnready reports whether m is known to have an open item on its readiness list.
func (m MemberHealth) IsUnready() bool { return m.Ready != nil && !*m.Ready }

// A Nameplate is how people know a balai, and reach it.
type Nameplate struct {
	Name  string `json:"name" doc:"Short; its code if it has no other"`
	Town  string `json:"town,omitempty"`
	Phone string `json:"phone,omitempty" doc:"Of its officer on duty, by the directory"`

	Region string `json:"-"` // the code of the region in which it stands; empty if that is not known
}

// LateHandoffs are those between two balai that are late for one reason. Nothing tells which they are.
type LateHandoffs struct {
	From  domain.BalaiCode `json:"from"`
	To    domain.BalaiCode `json:"to"`
	Why   string           `json:"why" enum:"undelivered,unanswered,overdue" doc:"Not at its destination after an hour; not answered in two working days; past the deadline of its stage"`
	Count int              `json:"count"`
	Since time.Time        `json:"since" doc:"When the oldest was offered or, if overdue, was due; to the hour"`
}

// Why a handoff is late.
const (
	Undelivered = "undelivered"
	Unanswered  = "unanswered"
	Overdue     = "overdue"
)

// deaf reports whether this node hears nobody, although somebody always speaks within seconds. It is true long before
// all are silent, and so before any is taken for off because of this node's own line.
func deaf(f Facts) bool {
	return len(f.Peers) > 1 && sinceLastContact(f) > f.SilenceLimit() && !deserted(f) && f.expectedPeers() > 1
}

// judge finds the condition of every balai. For a while after this node was deaf, silence says nothing of others.
func judge(f Facts, c Checkup, listened bool) ClusterHealth {
	w := ClusterHealth{Balai: f.Balai, At: f.Now, CutOff: deaf(f), Late: []LateHandoffs{}, Group: c.Group, Readiness: c.Readiness}
	w.Left = f.Left
	here := MemberHealth{
		Balai: f.Balai, Heard: f.Now, Stated: stamp(f.Now), Vitals: vitalsOf(f), Version: f.Version, Astray: f.foundAstray(f.Balai),
	}
	here.Event, here.Closed, here.Relays = here.Vitals.Event, here.Vitals.Closed, here.Vitals.Relays
	here.Ready = new(len(c.Unready()) == 0)
	here.Plan = f.Plan
	here.Voter = f.Group != nil && f.Group.Votes
	if f.Address != nil {
		here.Address, here.isRelay = f.Address.At, f.Address.Carries
	}
	if w.CutOff && !slices.ContainsFunc(connectionFaults, c.Has) {
		here.ails(f, "wan.cut", Grave, "No other balai can be reached from here", f.Now.Add(-min(sinceLastContact(f), lease)),
			fmt.Sprintf("none of %d balai was heard for %s", len(f.Peers), span(sinceLastContact(f))))
	}
	for _, a := range c.Findings {
		switch {
		case a.Balai != "" && a.Code != clocksApart: // either of the two clocks may be the wrong one
		case !slices.Contains(foundByAll, a.Code):
			here.Findings = append(here.Findings, a)
		case !w.CutOff:
			w.Federation = append(w.Federation, a)
		}
	}
	w.Balais = []MemberHealth{here.concluded(f)}
	for _, p := range f.Peers {
		w.Balais = append(w.Balais, watchPeer(f, c, p, listened))
	}
	for i, b := range w.Balais {
		w.Balais[i].Island = f.islandOf(b.Balai)
	}
	return w
}

func watchPeer(f Facts, c Checkup, p Peer, listened bool) MemberHealth {
	b := MemberHealth{
		Balai: p.Code, Findings: []Finding{}, Heard: p.lastHeard(f), Voter: p.Voter, Event: p.Event, Version: releases.Numbered(p.Version),
		Address: p.Address, Closed: p.Closed, Relays: p.Relays, Plan: p.plan(), Planned: p.plannedAbsence(f), isRelay: p.Carries,
		EventAt: stamp(p.EventAt),
	}
	if s := p.Said; s != nil && s.Vitals != nil {
		b.Stated, b.Vitals, b.Version = s.At, s.Vitals, releases.Numbered(s.Vitals.Version)
	}
	switch {
	case b.Planned != nil && b.Planned.Cause == CauseHours && p.leftUnseen(): // it may as well have failed during its hours
		b.Silent, b.Condition, b.Planned = true, Unheard, nil
		return b
	case b.Planned != nil:
		b.Silent, b.Condition = true, Off
		b.absence = p.excusedEvent(f, *b.Planned)
		return b
	case p.Silent(f) && (listened || p.isMissed(f) && !deaf(f)):
		outage := p.outageEvent(f)
		b.Silent, b.Cause, b.absence = true, outage.Cause, p.missedHours(f, *outage)
		b.silentSince = outage.Start
		b.ails(f, "peer.silent", Grave, "Its node does not answer", b.Heard, p.evidence())
		b.Condition = Ill
		return b
	case deaf(f), (p.Silent(f) || p.isUnseen()) && !p.Astray(f):
		b.Silent, b.Condition = true, Unheard
		return b
	}
	b.RoundTrip, b.Astray = p.RoundTrip.Seconds(), p.failsToFollow(f)
	if p.Said != nil {
		b.Ready = p.Said.Ready
		b.takeStated(f, c, Grave, p.Said.Grave)
		b.takeStated(f, c, Mild, p.Said.Mild)
	}
	if b.Astray {
		b.ails(f, "peer.torn", Grave, "It does not follow the ledger", time.Time{}, astrayEvidence(f))
	}
	for _, a := range c.Findings {
		if severity, counts := seenOfOthers[a.Code]; counts && a.Balai == p.Code && (a.Code != "peer.unwell" || p.Said == nil) {
			a.Severity = severity
			b.Findings = append(b.Findings, a)
		}
	}
	return b.concluded(f)
}

// seenOfOthers are the checks of this node that say something of another balai which that one cannot state itself.
var seenOfOthers = map[string]Severity{
	"peer.odd": Grave, "peer.unwell": Grave, "peer.unreached": Mild, "group.unanswered": Mild,
	clocksApart: Grave, "outbox.old": Mild, "courier.old": Mild, "carry.spent": Mild, "budget.spent": Mild,
}

// takeStated adds what m finds wrong with itself. What this node finds of the federation too is not the fault of m.
func (m *MemberHealth) takeStated(f Facts, c Checkup, severity Severity, found []StatedFinding) {
	for _, x := range found {
		isFoundHere := slices.Contains(ofTheFederation, x.Code) && c.Has(x.Code)
		isElection := x.Code == "group.leaderless" && !m.Astray // it is over, or it is the same here
		isOwn := x.About == "" && !isFoundHere && !isElection
		if isOwn && !f.isPlanned(subject{code: x.Code}) {
			m.ails(f, x.Code, severity, x.Title, x.Since, fmt.Sprintf("its own check %s, signed by its node", x.Code))
			m.Findings[len(m.Findings)-1].By = m.Balai
		}
	}
}

// ails adds a finding. Its advice is this program's own, never that of another node.
func (m *MemberHealth) ails(f Facts, code string, severity Severity, title string, since time.Time, evidence string) {
	a := Finding{Code: code, Severity: severity, Title: title, Evidence: evidence, By: f.Balai, At: f.Now, Since: since}
	if since.IsZero() || since.After(f.Now) {
		a.Since = f.Now
	}
	a.Step = "Phone that balai: its own node says what is wrong."
	if i := slices.IndexFunc(checks, func(k check) bool { return k.code == code }); i >= 0 {
		a.Impact, a.Step = checks[i].impact, checks[i].step
		if m.Balai == f.Balai {
			a.Page = checks[i].page
		}
	}
	if code == codeOldBackup && m.Vitals.lacksRecoveryKey() {
		a.Step = keyStep.text
	}
	if m.Balai != f.Balai {
		a.Balai = m.Balai
	}
	m.Findings = append(m.Findings, a)
}

const noBackup = "There is no backup"

// concluded returns m with its condition. The doctor gives a new node a day for its first backup; a watcher is told at once.
func (m MemberHealth) concluded(f Facts) MemberHealth {
	if v := m.Vitals; v != nil && v.Backup != nil && v.Backup.Made.IsZero() && m.Finds(codeOldBackup) == "" {
		m.ails(f, codeOldBackup, Mild, noBackup, time.Time{}, "none was ever made on this node")
	}
	m.Findings = append([]Finding{}, m.Findings...)
	slices.SortStableFunc(m.Findings, func(x, y Finding) int { return cmp.Compare(x.Severity, y.Severity) })
	switch {
	case len(m.Findings) > 0:
		m.Condition = Condition(m.Findings[0].Severity)
	case m.Vitals == nil:
		m.Condition = Unstated
	default:
		m.Condition = Well
	}
	return m
}

// Finds returns the severity of the worst finding with one of these codes, or "". A code that ends in a dot stands for all that begin so.
func (m MemberHealth) Finds(codes ...string) Severity {
	for _, a := range m.Findings {
		if matchesAny(a.Code, codes) {
			return a.Severity
		}
	}
	return ""
}

// Of returns one balai.
func (h ClusterHealth) Of(code domain.BalaiCode) (MemberHealth, bool) {
	if i := slices.IndexFunc(h.Balais, func(b MemberHealth) bool { return b.Balai == code }); i >= 0 {
		return h.Balais[i], true
	}
	return MemberHealth{Balai: code, Nameplate: Nameplate{Name: string(code)}}, false
}

// Those returns the balai that are in one of these conditions.
func (h ClusterHealth) Those(in ...Condition) []MemberHealth {
	return slices.DeleteFunc(slices.Clone(h.Balais), func(b MemberHealth) bool { return !slices.Contains(in, b.Condition) })
}

// Voters returns the balai that vote.
func (h ClusterHealth) Voters() (codes []domain.BalaiCode) {
	for _, b := range h.Balais {
		if b.Voter {
			codes = append(codes, b.Balai)
		}
	}
	return codes
}

// Completed returns h with names and late handoffs, the worst balai first, and its sentence.
func (h ClusterHealth) Completed(names map[domain.BalaiCode]Nameplate, late []LateHandoffs) ClusterHealth {
	h.Balais, h.Late = slices.Clone(h.Balais), append([]LateHandoffs{}, late...)
	for i := range h.Balais {
		b := &h.Balais[i]
		b.Nameplate = names[b.Balai]
		b.Name = cmp.Or(b.Name, string(b.Balai))
		for _, l := range late {
			if l.To == b.Balai {
				b.Late += l.Count
			}
		}
	}
	slices.SortFunc(h.Balais, func(a, b MemberHealth) int {
		return cmp.Or(h.rank(a)-h.rank(b), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Balai, b.Balai))
	})
	h.Incidents = incidentsOf(h.Balais)
	h.Title = h.sentence()
	h.Pauses = plannedPauses(h.Balais, stamp(h.At))
	h.KeepOn = keepOn(h.Balais)
	return h
}

// WithWaiting returns h with the number of handoffs that wait for each balai.
func (h ClusterHealth) WithWaiting(waiting map[domain.BalaiCode]int) ClusterHealth {
	h.Balais = slices.Clone(h.Balais)
	for i, b := range h.Balais {
		h.Balais[i].Waiting = waiting[b.Balai]
	}
	return h
}

// IsDown reports whether the server does not answer, and no plan explains that.
func (m MemberHealth) IsDown() bool { return m.Silent && m.Condition == Ill }

// rank puts the servers that do not answer first. A node that hears nobody puts its own fault first instead.
func (h ClusterHealth) rank(b MemberHealth) int {
	switch {
	case b.IsDown():
		return -2
	case b.IsMissing() && !h.CutOff:
		return -1
	}
	return slices.Index(conditions, b.Condition)
}

// sentence never counts fewer servers than are down.
func (h ClusterHealth) sentence() string {
	down := slices.DeleteFunc(h.Those(Ill), func(b MemberHealth) bool { return !b.IsDown() })
	others := len(h.Those(Ill)) - len(down)
	switch {
	case !h.Left.IsZero() && others == 0:
		return leftTitle
	case h.CutOff || len(down) <= 2:
		return h.worstFault()
	case len(h.Federation) > 0 && h.Federation[0].Severity == Grave:
		return fmt.Sprintf("%s, and %d servers do not answer", h.Federation[0].Title, len(down))
	case others > 0:
		return fmt.Sprintf("%s; and %d more", outageTitle(down), others)
	}
	return outageTitle(down)
}

func (h ClusterHealth) worstFault() string {
	ill, ailing := h.Those(Ill), h.Those(Ailing)
	missing := slices.DeleteFunc(slices.Clone(h.Balais), func(b MemberHealth) bool { return !b.IsMissing() })
	unready := slices.DeleteFunc(h.Those(Well), func(b MemberHealth) bool { return !b.IsUnready() })
	switch {
	case h.CutOff:
		return "This node hears no other balai"
	case len(h.Federation) > 0 && h.Federation[0].Severity == Grave:
		return h.Federation[0].Title
	case len(missing) > 0 && !slices.ContainsFunc(ill, MemberHealth.Answers):
		return missingTitle(missing)
	case len(ill) == 1:
		return fmt.Sprintf("The server of %s has a critical fault", ill[0].Name)
	case len(ill) == 2:
		return fmt.Sprintf("The servers of %s and %s have a critical fault", ill[0].Name, ill[1].Name)
	case len(ill) > 2:
		return fmt.Sprintf("The servers of %d balai have a critical fault", len(ill))
	case len(ailing) == 1:
		return fmt.Sprintf("The server of %s has something to fix", ailing[0].Name)
	case len(ailing) > 1:
		return fmt.Sprintf("%d balai have something to fix", len(ailing))
	case len(h.Federation) > 0:
		return h.Federation[0].Title
	case len(unready) == 1:
		return fmt.Sprintf("No fault is known, but %s is not ready", unready[0].Name)
	case len(unready) > 1:
		return fmt.Sprintf("No fault is known, but %d balai are not ready", len(unready))
	case slices.ContainsFunc(h.Balais, func(b MemberHealth) bool { return b.Condition != Off && (b.Condition != Well || !b.IsReady()) }):
		return "No fault is known, but not every balai says how it is"
	case len(h.Those(Off)) > 0:
		return fmt.Sprintf("No fault is known, with %d balai off as planned", len(h.Those(Off)))
	case len(h.Balais) == 1:
		return "This balai is well"
	}
	return fmt.Sprintf("All %d balai are well", len(h.Balais))
}

func missingTitle(missing []MemberHealth) string {
	switch len(missing) {
	case 1:
		return fmt.Sprintf("The server of %s does not answer", missing[0].Name)
	case 2:
		return fmt.Sprintf("The servers of %s and %s do not answer", missing[0].Name, missing[1].Name)
	}
	return outageTitle(missing)
}

// In returns h with its texts in l.
func (h ClusterHealth) In(l domain.Language) ClusterHealth {
	said := func(all []Finding) []Finding {
		all = slices.Clone(all)
		for i, a := range all {
			all[i] = a.In(l)
		}
		return all
	}
	h.Title, h.Federation, h.Balais = l.Words(h.Title), said(h.Federation), slices.Clone(h.Balais)
	h.Readiness, h.Incidents = readinessIn(l, h.Readiness), slices.Clone(h.Incidents)
	for i, b := range h.Balais {
		h.Balais[i].Findings, h.Balais[i].Island = said(b.Findings), l.Words(b.Island)
	}
	for i, x := range h.Incidents {
		h.Incidents[i].Title, h.Incidents[i].Step, h.Incidents[i].Shared = l.Words(x.Title), l.Words(x.Step), wordsIn(l, x.Shared)
	}
	return h
}

// Report is the watch as text for a message. It names balai and their faults, and nothing about people or cases.
func (h ClusterHealth) Report(zone *time.Location) string {
	lines := []string{fmt.Sprintf("SERASI %s · %s", h.Balai, h.At.In(zone).Format("2006-01-02 15:04 MST")), h.Title}
	for _, a := range h.Federation {
		lines = append(lines, "", a.Title, "→ "+a.Step)
	}
	for _, x := range h.Incidents {
		lines = append(lines, "", x.Heading())
		for _, code := range x.Balais {
			b, _ := h.Of(code)
			lines = append(lines, strings.TrimSpace(fmt.Sprintf("- %s (%s) %s", b.Name, b.Balai, b.Phone)))
		}
		lines = append(lines, "→ "+x.Step)
	}
	return strings.Join(lines, "\n")
}
