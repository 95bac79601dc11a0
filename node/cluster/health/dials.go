package health

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
)

// A DialOutcome is how a dial failed. The values are those of link.Outcome, and programs depend on them.
type DialOutcome string

// The outcomes.
const (
	DialSilence       DialOutcome = "silence"
	DialRefused       DialOutcome = "refused"
	DialNoRoute       DialOutcome = "no-route"
	DialUnknownName   DialOutcome = "unknown-name"
	DialProxyFailed   DialOutcome = "proxy-failed"
	DialHandshakeHung DialOutcome = "handshake-hung"
	DialNotTheMember  DialOutcome = "not-the-member"
	DialUnknownKey    DialOutcome = "unknown-key"
	DialKeyRefused    DialOutcome = "key-refused"
)

// A DialAttempt is a failed dial of one address.
type DialAttempt struct {
	Address string
	Outcome DialOutcome
}

// A FailedDial is a DialAttempt as an admin is told of it.
type FailedDial struct {
	Balai   domain.BalaiCode `json:"balai"`
	Address string           `json:"address,omitempty" doc:"Absent if it was dialled through a relay"`
	Outcome DialOutcome      `json:"outcome" doc:"silence, refused, no-route, unknown-name, proxy-failed, handshake-hung, not-the-member, unknown-key or key-refused"`
	Words   string           `json:"words" doc:"The outcome for people"`
	Phone   string           `json:"phone,omitempty" doc:"By the directory"`
	Step    string           `json:"step" doc:"What to do next"`
}

func dialsIn(l domain.Language, all []FailedDial) (said []FailedDial) {
	for _, d := range all {
		d.Words, d.Step = l.Words(d.Words), l.Words(d.Step)
		said = append(said, d)
	}
	return said
}

// dialFaults are the checks that say what the dials met.
var dialFaults = []string{
	"wan.cut", "member.out", "voter.silent", "peer.silent", "peer.torn", "peer.unreached",
	"quorum.lost", "group.leaderless", "group.unanswered",
}

// failsDials is false for an old failure with a member that has been heard since.
func (p Peer) failsDials(f Facts) bool {
	return len(p.Attempts) > 0 && (p.Unreached > 0 || p.Refuses || p.Silent(f))
}

// addDials adds the failed dials of one balai, or of all if about is empty.
func (fd *Finding) addDials(f Facts, about domain.BalaiCode) {
	if f.Address == nil || !slices.Contains(dialFaults, fd.Code) {
		return
	}
	for _, p := range f.Peers {
		if cmp.Or(about, p.Code) != p.Code || !p.failsDials(f) {
			continue
		}
		for _, tried := range p.Attempts {
			d := FailedDial{Balai: p.Code, Address: plain(tried.Address), Outcome: tried.Outcome, Phone: p.Phone}
			d.Words, d.Step = tried.Outcome.explain(f.Address.PeersFile)
			if p.Closed && tried.Outcome != DialKeyRefused {
				d.Step = "That balai is reached only through relays, so its own address need not answer. Look at its relays first."
			}
			fd.Dials = append(fd.Dials, d)
		}
	}
	slices.SortStableFunc(fd.Dials, func(x, y FailedDial) int { return cmp.Compare(x.Step, y.Step) })
	hung, dialable := f.dialsThatMet(DialHandshakeHung)
	if about == "" && 2*hung > dialable { // it neither helps to wait, nor to look for lost servers
		_, fd.Step = DialHandshakeHung.explain("")
	}
}

// dialsThatMet counts among the members that need no relay.
func (f Facts) dialsThatMet(outcomes ...DialOutcome) (met, dialable int) {
	for _, p := range f.Peers {
		if p.Closed {
			continue
		}
		dialable++
		if p.failsDials(f) && slices.ContainsFunc(p.Attempts, func(a DialAttempt) bool { return slices.Contains(outcomes, a.Outcome) }) {
			met++
		}
	}
	return met, dialable
}

// missedNewKeys reports whether the others replaced their keys while this node was off. Servers that are being restored
// show unknown keys too, so it takes several of them, and a ledger that has long stood still here.
func (f Facts) missedNewKeys() bool {
	const longAbsence = 30 * 24 * time.Hour
	unknown, dialable := f.dialsThatMet(DialUnknownKey, DialKeyRefused)
	mostAreUnknown := unknown >= 2 && 2*unknown > dialable
	return mostAreUnknown && cutOff(f) && f.Group.Applied > longAbsence
}

func (o DialOutcome) explain(peersFile string) (words, step string) {
	enter := fmt.Sprintf("If it has another address (its IT admin reads the public one from the modem), add the line CODE host:port to the file %s on this server. Each balai that cannot reach it needs that line. No restart is needed.",
		peersFile)
	switch o {
	case DialRefused:
		return "the connection was refused",
			fmt.Sprintf("Phone that balai: does its node run, and is its port forwarded? %s", enter)
	case DialNoRoute:
		return "this server has no route there",
			fmt.Sprintf("Check this server's gateway. With IPv6 only, phone that balai for a name with an IPv6 address. %s", enter)
	case DialUnknownName:
		return "DNS gave no address for the name",
			fmt.Sprintf("Check the internet connection and DNS here. If both work, phone that balai. %s", enter)
	case DialProxyFailed:
		return "the web proxy did not connect",
			"Check the setting dial-proxy, and that the proxy allows that port."
	case DialHandshakeHung:
		return "the port is open, but the handshake hung",
			"Large packets are lost, or a connection or server is overloaded. Check at both routers that the MTU is at least 1280, and that no firewall inspects TLS."
	case DialNotTheMember:
		return "a machine answered, but not as that balai",
			fmt.Sprintf("Phone that balai: does its router forward the port to its node? %s", enter)
	case DialUnknownKey:
		return "it showed a key that this node does not know",
			"Phone that balai: is it being restored? If instead this node was off while all others replaced their keys, ask for an invitation, and run serasi rejoin --invitation."
	case DialKeyRefused:
		return "it refused the key of this node",
			"Phone that balai: is its ledger up to date? If so, ask the federation officers, and run serasi restore with a new invitation."
	}
	return "nothing answered", fmt.Sprintf("If the internet works here, phone that balai: is its server on? %s", enter)
}
