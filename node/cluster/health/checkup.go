package health

import (
	"slices"
	"strings"
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
)

// A Lamp says how a node is, as far as the observer can know. "Not sure" is a valid answer;
// the time of the last contact goes with it.
type Lamp string

// The lamps.
const (
	Healthy Lamp = "healthy"
	Unsure  Lamp = "not sure"
	CutOff  Lamp = "cut off"
)

// Severity says how soon somebody must act.
type Severity string

// The severities.
const (
	Mild  Severity = "warning"  // work goes on; look at it today
	Grave Severity = "critical" // work stops, or will within hours
)

// A Finding is one thing that is not as it should be. Its texts are English
// and name no person and no case; Language.Words translates them.
type Finding struct {
	Code     string           `json:"code" doc:"Fixed name of the check, for programs"`
	Severity Severity         `json:"severity" enum:"warning,critical"`
	Balai    domain.BalaiCode `json:"balai,omitempty" doc:"Whom it is about, if not this node"`
	Title    string           `json:"title"`
	Impact   string           `json:"impact" doc:"What caseworkers notice"`
	Evidence string           `json:"evidence" doc:"What was measured"`
	By       domain.BalaiCode `json:"by" doc:"Who measured it"`
	At       time.Time        `json:"at" doc:"When it was measured"`
	Since    time.Time        `json:"since" doc:"Since when it has been so"`
	Step     string           `json:"step" doc:"What to do first"`
	Command  string           `json:"command,omitempty" doc:"The first step as a command line"`
	Page     string           `json:"page,omitempty" doc:"The page on which the first step is one press away"`
	Explains []string         `json:"explains,omitempty" doc:"Codes of what follows from it and is not told apart"`
	Silent   []Silent         `json:"silent,omitempty" doc:"Balai to telephone about it"`
	Dials    []FailedDial     `json:"dials,omitempty" doc:"What the last dial of each balai met; those with the same step follow each other"`
}

// Silent is a balai whose node does not answer, and how to reach its staff.
type Silent struct {
	Balai domain.BalaiCode `json:"balai"`
	Heard time.Time        `json:"heard,omitzero" doc:"When its node was last heard"`
	Phone string           `json:"phone,omitempty" doc:"By the directory"`
}

// In returns fd with its texts in l.
func (fd Finding) In(l domain.Language) Finding {
	fd.Title, fd.Impact, fd.Evidence, fd.Step = l.Words(fd.Title), l.Words(fd.Impact), l.Words(fd.Evidence), l.Words(fd.Step)
	fd.Dials = dialsIn(l, fd.Dials)
	return fd
}

// A Contact is what is known of another balai's node, and how.
type Contact struct {
	Balai     domain.BalaiCode `json:"balai"`
	Lamp      Lamp             `json:"lamp" enum:"healthy,not sure,cut off"`
	Voter     bool             `json:"voter"`
	Leads     bool             `json:"leads,omitempty"`
	Heard     time.Time        `json:"heard,omitzero" doc:"When it was last heard at first hand"`
	By        domain.BalaiCode `json:"by" doc:"Who heard it"`
	Way       string           `json:"way,omitempty" doc:"How it was heard: ledger or gossip"`
	RoundTrip float64          `json:"roundTrip,omitempty" doc:"Seconds to its node and back"`
	Clock     float64          `json:"clock,omitempty" doc:"Seconds that its clock is ahead of ours"`
	Event     uint64           `json:"event,omitempty" doc:"Last event of the ledger that it says it has"`
	Match     uint64           `json:"match,omitempty" doc:"Last entry it has for certain; known to the leader only"`
	Degraded  bool             `json:"degraded,omitempty" doc:"It says itself that not everything works"`
	Address   string           `json:"address,omitempty" doc:"Where it says it can be dialled"`
	Version   string           `json:"version,omitempty" doc:"Of its program, as it last said"`
	Astray    bool             `json:"astray,omitempty" doc:"The leader finds that it does not follow the ledger"`
	WayIn     *WayIn           `json:"wayIn,omitempty" doc:"How it is reached; absent if it is dialled at its address"`
	Said      *Statement       `json:"said,omitempty" doc:"What it last signed about its health; absent while it is silent"`
}

// Alone says how long a node can work without all others, and what ends it.
type Alone struct {
	Days  int    `json:"days" doc:"3650 at most"`
	Limit string `json:"limit" doc:"disk or ledger lease"`
}

// DataVersions are the versions of what a node keeps.
type DataVersions struct {
	Ledger int `json:"ledger,omitempty" doc:"In force in the federation"`
	Knows  int `json:"knows" doc:"Newest version of the ledger that its program knows"`
	Store  int `json:"store" doc:"Format of its own store"`
}

// A Following is the replicated ledger as a node sees it.
type Following struct {
	Leader    domain.BalaiCode `json:"leader,omitempty"`
	Term      uint64           `json:"term"`
	Voters    int              `json:"voters"`
	Reachable int              `json:"reachable" doc:"Voters reachable from here, this node included if it votes"`
	Votes     bool             `json:"votes" doc:"This node votes"`
	Event     uint64           `json:"event" doc:"Last event on disk here"`
	Newest    uint64           `json:"newest" doc:"Last event that anybody says there is"`
	Elections int              `json:"elections" doc:"Within the last hour"`
	StaleKey  bool             `json:"staleKey,omitempty" doc:"The ledger here lists another signing key of this balai"`

	Ahead domain.BalaiCode `json:"ahead,omitempty" doc:"The member that has events which the running voters lack, while that prevents an election"`

	Barred []domain.BalaiCode `json:"barred,omitempty" doc:"Voters that left or were suspended or revoked, while a majority needs them"`

	NextVoters []membership.NextVoter `json:"nextVoters,omitempty" doc:"Who will join the voters, the earliest first"`
}

// Spare is how many more voters may fall silent before nothing is decided.
func (g Following) Spare() int { return max(0, g.Reachable-g.Voters/2-1) }

// Backups is what a node knows of the copies of its store.
type Backups struct {
	Made   time.Time      `json:"made" doc:"when the newest was made; the year 1 if never"`
	Proven time.Time      `json:"proven" doc:"when one was last restored for a test; the year 1 if never"`
	Keyed  bool           `json:"keyed" doc:"the node knows the recovery key that opens them, so it makes one every day"`
	Kept   []BackupOnDisk `json:"kept" doc:"in the node's own folder, the newest first"`
	Return *Return        `json:"return,omitempty" doc:"how the node came back from a backup, or from a group that the federation was recovered without; the last time"`

	SecondCopy *CopyState `json:"secondCopy,omitempty" doc:"absent if no second folder is set"`
}

// A Return is what a node found when it compared its cases with the ledger.
type Return struct {
	At      time.Time `json:"at"`
	Cases   int       `json:"cases" doc:"compared"`
	Missing int       `json:"missing" doc:"that the ledger knows as this balai's and that are not here: opened after the backup"`
	Astray  int       `json:"astray" doc:"handoffs that the federation does not know as they were here; each says so itself"`
}

// A BackupOnDisk is one file of the folder of backups.
type BackupOnDisk struct {
	Name  string    `json:"name"`
	Made  time.Time `json:"made"`
	Bytes int64     `json:"bytes"`
}

// A Footprint is what running a node has cost since it was started: measured,
// not estimated.
type Footprint struct {
	Since   time.Time `json:"since" doc:"The start of the process"`
	CPU     float64   `json:"cpu" doc:"Seconds of a processor"`
	Written uint64    `json:"written" doc:"Bytes written to disks"`
	Served  uint64    `json:"served" doc:"Bytes of answers to people and programs, before they are packed"`
	Between uint64    `json:"between" doc:"Bytes to and from other balai"`
}

// A Checkup is a node's assessment of itself and the others.
type Checkup struct {
	Balai    domain.BalaiCode `json:"balai"`
	Version  string           `json:"version"`
	At       time.Time        `json:"at"`
	Lamp     Lamp             `json:"lamp" enum:"healthy,not sure,cut off"`
	Title    string           `json:"title" doc:"The state in one sentence"`
	Findings []Finding        `json:"ailments" doc:"Causes, worst first; what follows from a cause is only named there"`
	// Reminders are no faults: lamp, exit codes and alarms do not know them.
	Reminders []Finding     `json:"reminders,omitempty" doc:"What somebody should do within weeks; nothing is wrong yet"`
	Balais    []Contact     `json:"balais" doc:"All other members, by code"`
	Alone     Alone         `json:"alone" doc:"How long this node can work alone"`
	Group     *Following    `json:"group,omitempty" doc:"The node's part in the ledger; absent before admission"`
	Checked   []string      `json:"checked" doc:"Codes of all checks that were made"`
	Data      *DataVersions `json:"data,omitempty" doc:"Versions of the ledger and of the store"`
	WayIn     *WayIn        `json:"wayIn,omitempty" doc:"How this node is reached; absent before admission"`
	Carried   []Carried     `json:"carried,omitempty" doc:"For whom this node carries, by code"`
	Alerts    []AlertWay    `json:"alerts,omitempty" doc:"The ways of mail and calls that are set up"`

	Left time.Time `json:"left,omitzero" doc:"When this balai left the federation, if it has"`

	NoMajority string `json:"noMajority,omitempty" doc:"While there is none: which voters are missing, whom to phone and what to do"`

	AwaitsBackupPeers bool       `json:"awaitsBackupPeers,omitempty" doc:"One has not said since the start whether it has later work"`
	SuspendedItself   bool       `json:"suspendedItself,omitempty" doc:"It has found that it was reverted, and suspended access"`
	SecondCopy        *CopyState `json:"secondCopy,omitempty" doc:"Absent if no second folder is set"`

	Readiness []ReadinessItem `json:"readiness,omitempty" doc:"What must be proven before the balai relies on this node"`

	RoundTrips map[domain.BalaiCode][]float64 `json:"roundTrips,omitempty" doc:"Seconds, one figure an hour for a day, oldest first; 0: not measured"`
}

// In returns c with its texts in l.
func (c Checkup) In(l domain.Language) Checkup {
	c.Title, c.NoMajority = l.Words(c.Title), l.Words(c.NoMajority)
	c.Alone.Limit = l.Words(c.Alone.Limit)
	c.WayIn = c.WayIn.in(l)
	c.Balais = slices.Clone(c.Balais)
	for i, b := range c.Balais {
		c.Balais[i].WayIn, c.Balais[i].Said = b.WayIn.in(l), b.Said.in(l)
	}
	c.Findings = slices.Clone(c.Findings)
	for i, a := range c.Findings {
		c.Findings[i] = a.In(l)
	}
	c.Readiness = readinessIn(l, c.Readiness)
	c.Reminders = slices.Clone(c.Reminders)
	for i, a := range c.Reminders {
		c.Reminders[i] = a.In(l)
	}
	return c
}

// Worst is the highest severity among the findings, or "" if there is none.
func (c Checkup) Worst() (worst Severity) {
	for _, a := range c.Findings {
		if a.Severity == Grave {
			return Grave
		}
		worst = a.Severity
	}
	return worst
}

// Titles are the findings in a few words each.
func (c Checkup) Titles() []string {
	out := make([]string, 0, len(c.Findings))
	for _, a := range c.Findings {
		out = append(out, a.Title)
	}
	return out
}

// Codes are the codes of the findings.
func (c Checkup) Codes() []string {
	out := make([]string, 0, len(c.Findings))
	for _, a := range c.Findings {
		out = append(out, a.Code)
	}
	return out
}

// Has reports whether the code stands among the findings or what they explain.
func (c Checkup) Has(code string) bool {
	return slices.ContainsFunc(c.Findings, func(a Finding) bool { return a.Code == code || slices.Contains(a.Explains, code) })
}

// Report is the checkup as text for a message to whoever helps. It holds codes
// of balai and figures, and nothing about people or cases.
func (c Checkup) Report(l domain.Language, zone *time.Location) string {
	said := c.In(l)
	when := func(t time.Time) string { return t.In(zone).Format("2006-01-02 15:04 MST") }
	var b strings.Builder
	line := func(parts ...string) { b.WriteString(strings.Join(parts, "") + "\n") }
	line("SERASI ", string(c.Balai), " ", c.Version, " · ", when(c.At))
	line(said.Title)
	if c.WayIn != nil && c.WayIn.Closed {
		line(said.WayIn.Words)
	}
	for _, a := range said.Findings {
		line("")
		line("[", string(a.Severity), "] ", a.Title, " (", a.Code, ")")
		line("  ", a.Impact)
		line("  ", a.Evidence, " · ", string(a.By), " ", when(a.At))
		line("  ", l.Words("since"), " ", when(a.Since))
		for _, d := range a.Dials {
			line("  ", string(d.Balai), " ", d.Address, ": ", d.Words)
		}
		line("  → ", a.Step)
		if a.Command != "" {
			line("    ", a.Command)
		}
	}
	for _, item := range said.Unready() {
		line("[", string(item.State), "] ", item.Title, " (", string(item.ID), "): ", item.Evidence)
	}
	return b.String()
}
