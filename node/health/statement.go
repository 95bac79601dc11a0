package health

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"serasi/node/casework"
)

// A Statement is what a node signs about how it is, for all others to keep. It holds
// codes and titles of checks, and so nothing of a case.
type Statement struct {
	At     time.Time            `json:"at" doc:"When it was made, by the clock of that node"`
	Grave  []GraveFinding       `json:"grave,omitempty" doc:"What that node finds grave"`
	Term   uint64               `json:"term,omitempty" doc:"In which that node leads and finds members astray"`
	Astray []casework.BalaiCode `json:"astray,omitempty" doc:"Members that do not follow the ledger, as the leader finds"`
}

// A GraveFinding is a grave ailment as other nodes are told of it.
type GraveFinding struct {
	Code  string             `json:"code" doc:"Of the check; a later program may have more"`
	About casework.BalaiCode `json:"about,omitempty" doc:"Whom it is about, if not that node"`
	Title string             `json:"title" doc:"In the words of that node"`
}

// Bounds of a statement. Every later program must keep them, or this one drops what it says.
const (
	statementBytes = 8 << 10
	graveMost      = 16
	astrayMost     = 128
	titleBytes     = 160
)

// settled is how long a finding lasts before others are told: a node that has just
// started finds for some seconds that nobody leads.
const settled = 10 * time.Second

var checkCode = regexp.MustCompile(`^[a-z][a-z0-9.-]{0,39}$`)

// Statement returns what others should know of a checkup.
func (h *History) Statement(f Facts, c Checkup) Statement {
	s := Statement{At: f.Now.UTC().Truncate(time.Second)}
	for _, own := range []bool{true, false} { // if there are too many, what only this node can know comes first
		for _, a := range c.Ailments {
			lasts := casework.Elapsed(c.At, a.Since) >= h.patience(&check{after: settled})
			// What others reported is not passed on: two nodes would keep each other ill.
			if a.Severity == Grave && lasts && a.Code != peerIll && own == (a.Balai == "") && len(s.Grave) < graveMost {
				s.Grave = append(s.Grave, GraveFinding{Code: a.Code, About: a.Balai, Title: plain(a.Title)})
			}
		}
	}
	for _, p := range f.Peers {
		if f.leads() && p.Astray(f) && len(s.Astray) < astrayMost {
			s.Term, s.Astray = f.Group.Term, append(s.Astray, p.Code)
		}
	}
	return s
}

// Repeats reports whether s need not be told after last: it says the same within an hour. That is
// by the node's own clock, by which the others judge whether a statement is outdated.
func (s Statement) Repeats(last Statement) bool {
	return s.Term == last.Term && slices.Equal(s.Grave, last.Grave) && slices.Equal(s.Astray, last.Astray) &&
		casework.Elapsed(s.At, last.At) < time.Hour
}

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
	_, err := s.At.MarshalJSON() // not all that can be read can be written, and it becomes part of a checkup
	good := err == nil && len(s.Grave) <= graveMost && len(s.Astray) <= astrayMost
	for i, g := range s.Grave {
		s.Grave[i].Title = plain(g.Title)
		good = good && checkCode.MatchString(g.Code) && (g.About == "" || casework.IsBalai(g.About))
	}
	for _, code := range s.Astray {
		good = good && casework.IsBalai(code)
	}
	if !good {
		return Statement{}, errors.New("a statement of health is out of bounds")
	}
	return s, nil
}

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
func (s *Statement) in(l casework.Language) *Statement {
	if s == nil {
		return nil
	}
	said := *s
	said.Grave = slices.Clone(s.Grave)
	for i, g := range said.Grave {
		said.Grave[i].Title = l.Words(g.Title)
	}
	return &said
}

// grave is what p says is grave. A node that is silent may be well again, or worse.
func (p Peer) grave(f Facts) []GraveFinding {
	if p.Said == nil || p.Silent(f) {
		return nil
	}
	return p.Said.Grave
}

// ill reports whether p finds something grave with itself.
func (p Peer) ill(f Facts) bool {
	return slices.ContainsFunc(p.grave(f), func(g GraveFinding) bool { return g.About == "" })
}

const peerIll = "peer.ill"

// reported are the grave findings of p as findings here.
func reported(f Facts, p Peer) (out []finding) {
	for _, g := range p.grave(f) {
		out = append(out, finding{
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
