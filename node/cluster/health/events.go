package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/replication/voting"
)

// EventKind says what happened. Kinds are stored, and programs depend on them: never rename one.
type EventKind string

// The kinds of events.
const (
	EventOutage        EventKind = "outage"
	EventPlanned       EventKind = "planned" // a planned absence of a server, or of the majority
	EventPartition     EventKind = "partition"
	EventNoMajority    EventKind = "no-majority"
	EventFault         EventKind = "fault" // a critical finding
	EventWarning       EventKind = "warning"
	EventBackupFailed  EventKind = "backup-failed"
	EventLeader        EventKind = "leader"
	EventVoters        EventKind = "voters" // they have changed
	EventRestore       EventKind = "restore"
	EventUpgrade       EventKind = "upgrade"
	EventUpgradeFailed EventKind = "upgrade-failed"
	EventUnknown       EventKind = "unknown" // this node saw nothing
)

// EventCause is one of the constants below, or the code of a check.
type EventCause string

// The causes that are no checks.
const (
	CauseHours       EventCause = "hours"
	CauseMaintenance EventCause = "maintenance"
	CauseRelayHours  EventCause = "relay-hours"
	CauseNotStarted  EventCause = "not-started"
	CauseShutdown    EventCause = "shutdown"
	CauseLeftEarly   EventCause = "left-early"
	CausePower       EventCause = "power"
	CauseNotRunning  EventCause = "not-running"
	CauseNetwork     EventCause = "network"
	CauseNoAnswer    EventCause = "no-answer"
	CauseVoters      EventCause = "voters"
	CauseHandover    EventCause = "handover"
	CauseElection    EventCause = "election"
	CauseOfficers    EventCause = "officers"
	CauseLeader      EventCause = "leader"
	CauseVoterLeft   EventCause = "voter-left"
	CauseNotWatching EventCause = "not-watching"
	CauseNoRecord    EventCause = "no-record"
)

// A HealthEvent is one entry of the history of cluster health. It names balai and checks, and nothing of a case.
type HealthEvent struct {
	Balai  domain.BalaiCode `json:"balai,omitempty" doc:"Absent if it concerns the whole federation"`
	Kind   EventKind        `json:"kind" doc:"Such as outage, planned, partition, no-majority, fault, leader or unknown"`
	Cause  EventCause       `json:"cause,omitempty" doc:"The likely cause, such as power, shutdown or not-started; or the code of a check"`
	Detail string           `json:"detail,omitempty" doc:"The finding, the new version, the new instance, or the absent or new voters"`
	Start  time.Time        `json:"start"`
	End    time.Time        `json:"end,omitzero" doc:"Absent while it lasts; the same as start for a single moment"`

	EndUnknown bool `json:"endUnknown,omitempty" doc:"It lasted at least until end, when this node lost sight of it"`

	Balais string `json:"balais,omitempty" doc:"With group: the codes of this entry's balai, with commas, if there are several"`
	Shared string `json:"shared,omitempty" doc:"What those have in common: an island, a relay or a time"`

	Title  string `json:"title,omitempty" doc:"The kind in words"`
	Reason string `json:"reason,omitempty" doc:"The cause in words"`
}

var eventTitles = map[EventKind]string{
	EventOutage:        "The server was down",
	EventPlanned:       "Off as planned",
	EventPartition:     "Cut off from other balai",
	EventNoMajority:    "No majority: handoffs had to wait",
	EventFault:         "Critical fault",
	EventWarning:       "Something to fix",
	EventBackupFailed:  "A backup failed",
	EventLeader:        "Became the leader",
	EventVoters:        "The voters changed",
	EventRestore:       "Restored, or rejoined as a new instance",
	EventUpgrade:       "Changed to another version",
	EventUpgradeFailed: "An upgrade failed",
	EventUnknown:       "Not known here",
}

// causeWords has the causes, some checks, and the first parts of the codes of other checks.
var causeWords = map[EventCause]string{
	CauseHours:       "outside the declared server hours",
	CauseMaintenance: "announced maintenance",
	CauseRelayHours:  "all relays are outside their hours",
	CauseNotStarted:  "not switched on at the declared time",
	CauseShutdown:    "shut down without a declared absence",
	CauseLeftEarly:   "shut down shortly before the declared time",
	CausePower:       "a power cut or a crash",
	CauseNotRunning:  "the machine answers, but the program does not run",
	CauseNetwork:     "the network connection failed",
	CauseNoAnswer:    "probably a power or network failure",
	CauseVoters:      "too few voters can be reached",
	CauseHandover:    "the previous leader shut down",
	CauseElection:    "the voters held an election",
	CauseOfficers:    "the federation officers decided it",
	CauseLeader:      "the leader filled or moved a seat",
	CauseVoterLeft:   "a voter was restored or left",
	CauseNotWatching: "this node was off or cut off",
	CauseNoRecord:    "before the records of this node begin",

	"disk.full":   "the disk has no space left",
	"disk.low":    "the disk is nearly full",
	"disk":        "the disk is slow or failing",
	"documents":   "the disk is slow or failing",
	"store":       "a fault of the database",
	"memory":      "too little memory",
	"clock":       "a wrong clock",
	"time":        "a wrong clock",
	"backup":      "a fault of the backups",
	"keeper":      "a fault of the backups",
	"certificate": "a certificate expires",
	"address":     "the network connection failed",
	"wan":         "the network connection failed",
	"quorum":      "too few voters can be reached",
}

// Words describes c in English. They are this program's own, so no other node can put its text into an alert.
func (c EventCause) Words() string {
	if c == "" {
		return ""
	}
	group, _, _ := strings.Cut(string(c), ".")
	if words := cmp.Or(causeWords[c], criticalWords[c], causeWords[EventCause(group)], criticalWords[EventCause(group)]); words != "" {
		return words
	}
	for _, k := range checks {
		if k.code == string(c) {
			return fmt.Sprintf("health check %s", c)
		}
	}
	return ""
}

// reportedStops are the causes that only the server itself can state. From outside, a dead server looks like a cut connection.
var reportedStops = []EventCause{CausePower, CauseShutdown, CauseLeftEarly}

// In returns e with its title and reason in l.
func (e HealthEvent) In(l domain.Language) HealthEvent {
	title, reason := eventTitles[e.Kind], e.Cause.Words()
	switch {
	case e.isFinding(), e.Kind == EventUpgrade, e.Kind == EventUpgradeFailed:
		reason = e.Detail
	case e.Kind == EventOutage && !slices.Contains(reportedStops, e.Cause):
		title = "The server did not answer"
	case e.Kind == EventPlanned && e.Balai == "":
		title = "Handoffs paused as planned"
	case e.Kind == EventVoters:
		mayFail := voting.MayFail(1 + strings.Count(e.Detail, ","))
		reason = fmt.Sprintf("%s; the voters are now %s, and %d of them may fail", reason, e.Detail, mayFail)
	case e.Kind == EventNoMajority && e.Detail != "":
		reason = fmt.Sprintf("these voters did not answer: %s", e.Detail)
	}
	e.Title, e.Reason = l.Words(title), l.Words(reason)
	e.Shared = strings.Join(wordsIn(l, strings.Split(e.Shared, ", ")), ", ")
	return e
}

// Severity is empty for an event that is no fault.
func (e HealthEvent) Severity() Severity {
	switch {
	case e.Cause == CauseLeftEarly:
		return Mild
	case e.isOutage(), e.Kind == EventFault:
		return Grave
	case e.isFinding():
		return Mild
	}
	return ""
}

// Duration is how long e has lasted.
func (e HealthEvent) Duration(now time.Time) time.Duration {
	return domain.Since(cmp.Or(e.End, now), e.Start)
}

func (e HealthEvent) isOutage() bool {
	return e.Kind == EventOutage || e.Kind == EventPartition || e.Kind == EventNoMajority
}

func (e HealthEvent) isFinding() bool {
	return e.Kind == EventFault || e.Kind == EventWarning || e.Kind == EventBackupFailed
}

func (e HealthEvent) overlaps(from, until time.Time) bool {
	return !e.Start.After(until) && (e.End.IsZero() || !e.End.Before(from))
}

// An eventKey is shared by two sightings of one event.
type eventKey struct {
	balai domain.BalaiCode
	kind  EventKind
	about string
}

func (e HealthEvent) key() eventKey {
	switch {
	case e.isOutage(): // from outside, a partition looks like an outage
		return eventKey{e.Balai, EventOutage, ""}
	case e.isFinding():
		return eventKey{e.Balai, e.Kind, string(e.Cause)}
	}
	return eventKey{e.Balai, e.Kind, e.Detail}
}

// validEvents keeps what can be shown of events that were read from a file or a statement.
func validEvents(all []HealthEvent) (valid []HealthEvent) {
	for _, e := range all {
		named := (e.Balai == "" || domain.IsBalai(e.Balai)) && (e.Cause == "" || checkCode.MatchString(string(e.Cause)))
		dated := printable(e.Start, e.End) && !e.Start.IsZero() && (e.End.IsZero() || !e.End.Before(e.Start))
		if named && dated && eventTitles[e.Kind] != "" {
			e.Detail, e.Title, e.Reason = plain(e.Detail), "", ""
			e.Balais, e.Shared = "", ""
			e.Start, e.End = stamp(e.Start), stamp(e.End)
			valid = append(valid, e)
		}
	}
	return valid
}

// An EventQuery selects the events that overlap a time.
type EventQuery struct {
	TimeSpan
	Balai  domain.BalaiCode // if set: only its events, and those of the whole federation
	Cursor string
	Limit  int // 0: all

	Grouped bool // one entry for the events that several balai had together
	// WithUnrecorded adds the faults of this moment that have not yet lasted long enough to be recorded.
	WithUnrecorded bool
}

func (q EventQuery) matches(e HealthEvent) bool {
	concerns := q.Balai == "" || e.Balai == "" || e.Balai == q.Balai
	return concerns && e.overlaps(q.From, q.Until)
}
