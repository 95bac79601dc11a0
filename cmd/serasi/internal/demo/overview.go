package demo

import (
	"cmp"
	"image"
	"strings"

	"serasi/node/client"
	"serasi/node/web"
)

// towns has the place of each balai, and where its label stands from there.
var towns = map[string]struct {
	name, region string
	label        image.Point
}{
	"BKS": {"Bekasi", "32.75", image.Pt(6, -8)},
	"BTR": {"Baturraden", "33.02", image.Pt(-18, 15)},
	"MGL": {"Magelang", "33.08", image.Pt(0, -11)},
	"SRK": {"Surakarta", "33.72", image.Pt(22, 14)},
	"GWA": {"Gowa", "73.06", image.Pt(-8, -8)},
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

// At is its place on web.MapOutline.
func (s *server) At() image.Point {
	at, _ := web.MapPoint(towns[s.Code].region) // all five are known
	return at
}

func (s *server) LabelAt() image.Point { return s.At().Add(towns[s.Code].label) }

// An overview is the federation at one moment.
type overview struct {
	Servers []*server
	Events  []event
	Acts    map[string][]string // by story: what the ledger says has happened to its case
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

// ServerOf returns nil for a code that is not of the demo.
func (v overview) ServerOf(code string) *server {
	for _, s := range v.Servers {
		if s.Code == code {
			return s
		}
	}
	return nil
}
