package health

import (
	"fmt"
	"net"
	"slices"
	"time"

	"serasi/node/domain"
)

// A WayIn is how other balai reach a node.
type WayIn struct {
	Words  string             `json:"words" doc:"In one sentence"`
	Closed bool               `json:"closed,omitempty" doc:"Nobody can dial it"`
	Relays []domain.BalaiCode `json:"carriers,omitempty" doc:"Members that pass on its connections, and can read none"`
}

// A Carried is a balai for which this node passes on connections.
type Carried struct {
	Balai domain.BalaiCode `json:"balai"`
	Line  bool             `json:"line" doc:"It holds a line to this node now"`
	Bytes uint64           `json:"bytes" doc:"Passed on to it and from it since this node started"`
	Spent bool             `json:"spent,omitempty" doc:"It has moved all that a day allows"`
}

func (w *WayIn) in(l domain.Language) *WayIn {
	if w == nil {
		return nil
	}
	said := *w
	said.Words = l.Words(w.Words)
	return &said
}

// wayIn says how this node is reached.
func (a *Address) wayIn(dialled bool) *WayIn {
	switch {
	case a.carried():
		return &WayIn{
			Closed: true, Relays: a.Relays,
			Words: fmt.Sprintf("Nobody can dial this node, so it is reached through %s.", domain.JoinCodes(a.Relays)),
		}
	case a.unreachable():
		return &WayIn{Closed: true, Words: "Nobody can dial this node, and no balai relays for it."}
	case !dialled:
		return &WayIn{Words: fmt.Sprintf("No other balai has dialled this node at %s yet.", a.At)}
	}
	return &WayIn{Words: fmt.Sprintf("Other balai dial this node at %s.", a.At)}
}

func (a *Address) carried() bool { return a.Closed && len(a.Relays) > 0 }

func (a *Address) unreachable() bool { return !a.carried() && (a.Closed || a.Lost > 0) }

// wayIn says how p is reached; nil if it is dialled at its address.
func (p Peer) wayIn() *WayIn {
	switch {
	case !p.Closed:
		return nil
	case len(p.Relays) == 0:
		return &WayIn{Closed: true, Words: "Nobody can dial it, and no balai relays for it."}
	}
	return &WayIn{Closed: true, Relays: p.Relays, Words: fmt.Sprintf("Reached through %s.", domain.JoinCodes(p.Relays))}
}

// port is the one that a router must lead to this machine.
func (a *Address) port() string {
	if _, port, err := net.SplitHostPort(a.At); err == nil {
		return port
	}
	return a.At
}

// lostAddress finds a node that nobody dials and nobody carries. Its steps need no ledger,
// which such a node may never have seen.
func lostAddress(f Facts, _ *History) []observation {
	a := f.Address
	if a.Lost == 0 {
		return nil
	}
	x := observation{
		title:    fmt.Sprintf("Nobody reaches this node at %s", a.At),
		evidence: fmt.Sprintf("%d balai dialled it and did not find this node", a.Lost),
		step:     fmt.Sprintf("Forward TCP port %s at the router to this machine, or have a balai that can be dialled relay for this one (its setting carry). If only the address is wrong, fix the setting advertise and restart the node.", a.port()),
	}
	if len(a.Declined) > 0 {
		x.step = fmt.Sprintf("Forward TCP port %s at the router to this machine, or phone a balai that declined to relay for this one (its setting carry): %s.", a.port(), domain.JoinCodes(a.Declined))
	}
	return []observation{x}
}

// fewRelays finds the one or two members without which some balai cannot be reached.
func fewRelays(f Facts, _ *History) []observation {
	var carry, closed []domain.BalaiCode
	for _, p := range append([]Peer{{Code: f.Balai, Closed: f.Address.Closed, Carries: f.Address.Carries}}, f.Peers...) {
		if p.Closed {
			closed = append(closed, p.Code)
		} else if p.Carries && (p.Code == f.Balai || !p.Silent(f)) {
			carry = append(carry, p.Code)
		}
	}
	slices.Sort(carry)
	slices.Sort(closed)
	return observationIf(len(closed) > 0 && (len(carry) == 1 || len(carry) == 2),
		fmt.Sprintf("The federation depends on %s", domain.JoinCodes(carry)), fmt.Sprintf("nobody else relays for %s", domain.JoinCodes(closed)))
}

var reachChecks = []check{
	{
		code:     "group.unanswered",
		severity: Grave,
		after:    30 * time.Second,
		causes:   append([]string{"ledger.halted"}, connectionFaults...),
		known:    func(f Facts) bool { return grouped(f) && working(f) },
		call:     true,
		impact:   onlyLocal,
		step:     "Check that your network allows outgoing connections to that balai's port. If it does, phone them: when their node is restarted, another voter takes over.",
		page:     "/pantau",
		find: func(f Facts, _ *History) []observation {
			g := f.Group
			if g.Leader == "" || f.leads() || !g.Unanswered || len(f.Work.Oldest) == 0 {
				return nil
			}
			return []observation{{
				about:    g.Leader,
				title:    fmt.Sprintf("%s leads, and takes nothing from here", g.Leader),
				evidence: "the last command got no answer, and the outbox is not empty",
			}}
		},
	},
	{
		code:     "peer.unreached",
		severity: Mild,
		after:    time.Minute, // longer than Lately, so that the last failure before a return is no fault
		causes:   append([]string{"peer.torn", "group.unanswered"}, connectionFaults...),
		known:    peered,
		call:     true,
		impact:   "Handoffs to that balai wait; all else goes on.",
		step:     "Check that your network allows outgoing connections to that balai's port. If it does, phone them: serasi doctor there says how their node is reached.",
		page:     "/pantau",
		find: eachPeer(func(f Facts, p Peer) []observation {
			return observationIf(p.unreached(f) && !p.Silent(f),
				fmt.Sprintf("%s cannot be reached from here", p.Code), fmt.Sprintf("every dial has failed for %s", span(p.Unreached)))
		}),
	},
	{
		code:     "carry.spent",
		severity: Mild,
		known:    addressed,
		impact:   "What that balai sends through this node waits for the next day, unless another member relays it.",
		step:     "Raise the setting carry-per-day if your connection has the capacity.",
		find: func(f Facts, _ *History) (out []observation) {
			for _, c := range f.Address.Carried {
				if c.Spent {
					out = append(out, observation{
						about:    c.Balai,
						title:    fmt.Sprintf("%s has used up its daily relay quota at this node", c.Balai),
						evidence: fmt.Sprintf("%s since this node started", size(c.Bytes)),
					})
				}
			}
			return out
		},
	},
}
