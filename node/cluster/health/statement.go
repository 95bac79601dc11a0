package health

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
)

// A Statement is what a node signs about how it is, for all others to keep. It holds codes and titles of
// checks and figures of the machine, and so nothing of a case. All its times are by the clock of that node.
type Statement struct {
	Format int                `json:"v,omitempty" doc:"1; fields may be added within a format"`
	At     time.Time          `json:"at" doc:"When it was made, by the clock of that node"`
	Grave  []StatedFinding    `json:"grave,omitempty" doc:"What that node finds grave"`
	Mild   []StatedFinding    `json:"mild,omitempty" doc:"What else it finds wrong with itself"`
	Term   uint64             `json:"term,omitempty" doc:"In which that node leads and finds members astray"`
	Astray []domain.BalaiCode `json:"astray,omitempty" doc:"Members that do not follow the ledger, as the leader finds"`
	Vitals *Vitals            `json:"vitals,omitempty" doc:"Its figures"`
	Days   string             `json:"days,omitempty" doc:"How it found itself on the last 90 days, a letter a day, ending on the day of at"`

	Ready   *bool   `json:"ready,omitempty" doc:"Its whole readiness list holds; absent if its program has no such list"`
	Watches Watches `json:"watches,omitzero" doc:"The other balai whose critical faults reach a person there"`

	Plan     ServerPlan    `json:"plan,omitzero" doc:"When its server is planned to be off"`
	Shutdown *Shutdown     `json:"shutdown,omitempty" doc:"Present if it said this while it stopped cleanly"`
	Events   []HealthEvent `json:"events,omitempty" doc:"Its last outages and faults that have ended, the newest first"`

	Admins []AdminMail `json:"admins,omitempty" hidden:"true"` // for its backup peers; no page or call shows them

	Missed map[domain.BalaiCode]time.Time `json:"missed,omitempty" doc:"Those of astray that do not answer the leader at all, each with the time when it was last heard"`

	NextVoters []membership.NextVoter `json:"nextVoters,omitempty" doc:"Whom it will make voters, as the leader"`

	FixedAddress bool `json:"fixedAddress,omitempty" doc:"Its admin has declared that its IP address never changes"`
	ScoresVoters bool `json:"scoresVoters,omitempty" doc:"As leader it chooses voters by their score, and never reduces their number"`
}

// A StatedFinding is a finding as other nodes are told of it.
type StatedFinding struct {
	Code  string           `json:"code" doc:"Of the check; a later program may have more"`
	About domain.BalaiCode `json:"about,omitempty" doc:"Whom it is about, if not that node"`
	Title string           `json:"title" doc:"In the words of that node"`
	Since time.Time        `json:"since,omitzero"`
}

func (a StatedFinding) same(b StatedFinding) bool { return a.Code == b.Code && a.About == b.About }

// Bounds of a statement. Every later program must keep them, or this one drops what it says.
const (
	statementFormat = 1
	statementBytes  = 16 << 10
	findingsMost    = 16 // of each severity
	astrayMost      = 128
	titleBytes      = 160
)

// settled is how long a finding lasts before others are told: a node that has just
// started finds for some seconds that nobody leads.
const settled = 10 * time.Second

var checkCode = regexp.MustCompile(`^[a-z][a-z0-9.-]{0,39}$`)

// Statement returns what others should know of a checkup.
func (h *History) Statement(f Facts, c Checkup) Statement {
	s := Statement{Format: statementFormat, At: stamp(f.Now), Vitals: vitalsOf(f), Ready: new(len(c.Unready()) == 0)}
	s.Plan = f.Plan
	s.FixedAddress = f.Address != nil && f.Address.Fixed
	if a := f.Setup.Alerting; a != nil {
		s.Watches = a.Watches.bounded()
		s.Admins = a.Admins[:min(len(a.Admins), MaxAdminMails)]
	}
	for _, own := range []bool{true, false} { // if there are too many, what only this node can know comes first
		for _, a := range c.Findings {
			lasts := domain.Elapsed(c.At, a.Since) >= h.patience(&check{after: settled})
			// What others reported is not passed on: two nodes would keep each other ill.
			if !lasts || a.Code == peerIll || own != (a.Balai == "") {
				continue
			}
			x := StatedFinding{Code: a.Code, About: a.Balai, Title: plain(a.Title), Since: stamp(a.Since)}
			switch {
			case a.Severity == Grave && len(s.Grave) < findingsMost:
				s.Grave = append(s.Grave, x)
			case a.Severity == Mild && own && !slices.Contains(foundByAll, a.Code) && len(s.Mild) < findingsMost:
				s.Mild = append(s.Mild, x)
			}
		}
	}
	s.addAsLeader(f)
	return s
}

func (s *Statement) addAsLeader(f Facts) {
	if !f.leads() {
		return
	}
	s.NextVoters = f.Group.NextVoters
	s.Missed = map[domain.BalaiCode]time.Time{}
	for _, p := range f.Peers {
		if !p.Astray(f) || len(s.Astray) == astrayMost {
			continue
		}
		s.Term, s.Astray = f.Group.Term, append(s.Astray, p.Code)
		if p.isMissed(f) {
			s.Missed[p.Code] = stamp(p.goneSince(f))
		}
	}
}

// foundByAll are the checks that every node makes of the same thing. If each stated it, one fault would be 41 statements.
var foundByAll = append([]string{"approvals.pending"}, ofTheFederation...)

// ReadStatement reads what another node signed. It is the word of a stranger: a title
// becomes one short line that can be printed, and all else must be as we would write it.
func ReadStatement(body []byte) (Statement, error) {
	var s Statement
	if len(body) > statementBytes {
		return s, errors.New("a statement of health is too long")
	}
	if err := json.Unmarshal(body, &s); err != nil {
		return Statement{}, fmt.Errorf("a statement of health: %w", err)
	}
	good := s.Format <= statementFormat && printable(s.At) && len(s.Astray) <= astrayMost && s.Vitals.tidy() &&
		len(s.Days) <= DaysKept && strings.Trim(s.Days, dayLetters) == ""
	for _, found := range [][]StatedFinding{s.Grave, s.Mild} {
		good = good && len(found) <= findingsMost
		for i, x := range found {
			found[i].Title = plain(x.Title)
			good = good && checkCode.MatchString(x.Code) && (x.About == "" || domain.IsBalai(x.About)) && printable(x.Since)
		}
	}
	maps.DeleteFunc(s.Missed, func(code domain.BalaiCode, at time.Time) bool {
		return !slices.Contains(s.Astray, code) || !printable(at)
	})
	s.Admins = s.Admins[:min(len(s.Admins), MaxAdminMails)]
	s.NextVoters = slices.DeleteFunc(s.NextVoters[:min(len(s.NextVoters), balaiListMost)], func(v membership.NextVoter) bool {
		return !domain.IsBalai(v.Balai) || !printable(v.At)
	})
	s.Events = validEvents(s.Events[:min(len(s.Events), maxStatedEvents)])
	good = good && (s.Shutdown == nil || s.Shutdown.Successor == "" || domain.IsBalai(s.Shutdown.Successor))
	if !good || !allBalai(s.Astray) || !s.Watches.valid() || !s.Plan.valid() {
		return Statement{}, errors.New("a statement of health is out of bounds")
	}
	return s, nil
}

func allBalai(codes []domain.BalaiCode) bool {
	return !slices.ContainsFunc(codes, func(code domain.BalaiCode) bool { return !domain.IsBalai(code) })
}

// printable reports whether all times can be written again, in any zone: not all that can be read can.
func printable(times ...time.Time) bool {
	return !slices.ContainsFunc(times, func(t time.Time) bool {
		_, err := t.MarshalJSON()
		return err != nil || !t.IsZero() && (t.Year() < 1900 || t.Year() > 9000)
	})
}

func stamp(t time.Time) time.Time { return t.UTC().Truncate(time.Second) }

// plain makes a title one short line. It drops the quotation marks between which it is shown.
func plain(title string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) || r == '“' || r == '”' {
			return -1
		}
		return r
	}, strings.ToValidUTF8(title[:min(len(title), titleBytes)], ""))
}

// in returns s with its titles in l.
func (s *Statement) in(l domain.Language) *Statement {
	if s == nil {
		return nil
	}
	said := *s
	said.Grave, said.Mild = slices.Clone(s.Grave), slices.Clone(s.Mild)
	for _, found := range [][]StatedFinding{said.Grave, said.Mild} {
		for i, x := range found {
			found[i].Title = l.Words(x.Title)
		}
	}
	return &said
}

// grave is what p says is grave. A node that is silent may be well again, or worse.
func (p Peer) grave(f Facts) []StatedFinding {
	if p.Said == nil || p.Silent(f) {
		return nil
	}
	return p.Said.Grave
}

// ill reports whether p finds something grave with itself.
func (p Peer) ill(f Facts) bool {
	return slices.ContainsFunc(p.grave(f), func(g StatedFinding) bool { return g.About == "" })
}

const peerIll = "peer.ill"

// reported are the grave findings of p as findings here.
func reported(f Facts, p Peer) (out []observation) {
	for _, g := range p.grave(f) {
		out = append(out, observation{
			title:    fmt.Sprintf("%s reports “%s”", p.Code, g.Title),
			evidence: fmt.Sprintf("its own check %s, signed by its node", g.Code),
			repeats:  subject{g.Code, g.About},
		})
	}
	return out
}

// ofTheFederation are the checks whose finding is the same thing at every node. A full disk is not.
var ofTheFederation = []string{"quorum.lost", "quorum.thin", "group.leaderless", "group.elections", "time.ahead", "time.stuck"}

// withoutEchoes drops what others report and this node finds itself. What several report
// about a third balai stays once.
func withoutEchoes(all []*fault) []*fault {
	known := map[subject]bool{}
	for _, x := range all {
		known[subject{x.check.code, x.about}] = x.about != "" || slices.Contains(ofTheFederation, x.check.code) && x.worst() == Grave
	}
	return slices.DeleteFunc(all, func(x *fault) bool {
		echo := known[x.repeats]
		if x.repeats.about != "" {
			known[x.repeats] = true
		}
		return echo
	})
}
