package health

import (
	"net"
	"net/netip"
	"slices"
)

// hasStableMember reports whether some member can be dialled at an address that lasts. Without one, a balai that is off
// while the addresses change finds nobody afterwards.
func (f Facts) hasStableMember() bool {
	if a := f.Address; !a.Closed && (a.Fixed || isStableHost(a.At)) {
		return true
	}
	return slices.ContainsFunc(f.Peers, func(p Peer) bool {
		isDeclared := p.Said != nil && p.Said.FixedAddress
		return !p.Closed && (isDeclared || isStableHost(p.Address))
	})
}

// isStableHost reports whether host:port has a DNS name, or is on this machine.
func isStableHost(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	ip, err := netip.ParseAddr(host)
	return host != "" && (err != nil || ip.IsLoopback())
}

func lacksStableMember(a *Address) ReadinessItem {
	const evidence = "no reachable member has a DNS name or a fixed address, so a balai that was off may not find the others again"
	if a.Closed {
		return todo(evidence, step{
			who:  ByOtherBalai,
			text: "Ask the IT admin of a relay to run serasi setup, and to give a DNS name or a fixed address.",
		})
	}
	return todo(evidence, step{
		text:    "Put a DNS name into the setting advertise; dynamic DNS will do. If your provider guarantees this IP address, set fixed-address instead.",
		command: "serasi setup",
	})
}
