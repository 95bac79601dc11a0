package demo

import (
	"cmp"
	"strings"

	"serasi/node/client"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// towns has the place of each balai.
var towns = map[string]struct{ name, region string }{
	"BKS": {"Bekasi", "32.75"},
	"BTR": {"Baturraden", "33.02"},
	"MGL": {"Magelang", "33.08"},
	"SRK": {"Surakarta", "33.72"},
	"GWA": {"Gowa", "73.06"},
}

func townOf(code string) string { return cmp.Or(towns[code].name, code) }

func townsOf(codes []string) string {
	var names []string
	for _, code := range codes {
		names = append(names, townOf(code))
	}
	return strings.Join(names, ", ")
}

// A server is one node as the start page shows it.
type server struct {
	*Node
	Runs, Answers bool
	Status        client.Status // the last that it gave
	Undelivered   int           // offers in the ledger that have not reached it
}

// IsOff is false of a node that somebody has started by hand.
func (s *server) IsOff() bool { return !s.Runs && !s.Answers }

// An overview is the federation at one moment.
type overview struct {
	Servers []*server
	Events  []event
	Acts    map[string][]string // by story: what the ledger says has happened to its case
	Arrived map[stepKey]bool    // the next steps whose work has arrived
}

// Voters is how many nodes vote, as the node with the newest ledger knows it.
func (v overview) Voters() int {
	var newest client.Status
	for _, s := range v.Servers {
		if s.Status.Ledger.Index >= newest.Ledger.Index {
			newest = s.Status
		}
	}
	return cmp.Or(newest.Raft.Voters, len(v.Servers))
}

func (v overview) Needed() int { return v.Voters()/2 + 1 }

func (v overview) On() (n int) {
	for _, s := range v.Servers {
		if !s.IsOff() {
			n++
		}
	}
	return n
}

// Leader is nil without a majority, although the last leader needs a moment to notice that.
func (v overview) Leader() (leader *server) {
	if v.On() < v.Needed() {
		return nil
	}
	for _, s := range v.Servers {
		leads := s.Answers && s.Status.Raft.Role == "leader"
		hasNewestTerm := leader == nil || s.Status.Raft.Term > leader.Status.Raft.Term
		if leads && hasNewestTerm {
			leader = s
		}
	}
	return leader
}

// mapped returns the servers for the map. While the demo is being set up, a server that has not started is no fault.
func (v overview) mapped(isReady bool) (servers []ui.Server) {
	leader := v.Leader()
	for _, s := range v.Servers {
		at, _ := web.MapPoint(towns[s.Code].region) // all five are known
		state := ui.ServerAnswering
		switch {
		case s == leader:
			state = ui.ServerLeading
		case s.IsOff() && isReady:
			state = ui.ServerMissing
		case !s.Answers:
			state = ui.ServerStarting
		}
		servers = append(servers, ui.Server{At: at, Label: s.Town(), State: state})
	}
	return servers
}

// ServerOf returns nil for a code that is not of the demo.
func (v overview) ServerOf(code string) *server {
	for _, s := range v.Servers {
		if s.Code == code {
			return s
		}
	}
	return nil
}
