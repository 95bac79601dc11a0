package health

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"serasi/node/cluster/upgrade/releases"
	"serasi/replication/participation"
)

func grouped(f Facts) bool { return f.Group != nil }
func peered(f Facts) bool  { return f.Group != nil && len(f.Peers) > 0 }

func addressed(f Facts) bool { return peered(f) && f.Address != nil }

// cutOff reports whether all peers are silent.
func cutOff(f Facts) bool {
	return len(f.Peers) > 0 && !slices.ContainsFunc(f.Peers, func(p Peer) bool { return !p.Silent(f) })
}

// sinceLastContact is how long ago the last word of any balai came.
func sinceLastContact(f Facts) time.Duration {
	out := f.Peers[0].quiet(f)
	for _, p := range f.Peers {
		out = min(out, p.quiet(f))
	}
	return out
}

// deserted reports whether the machine of another balai answers that no node runs
// there: then the line is good, and it is the others that are off.
func deserted(f Facts) bool {
	return slices.ContainsFunc(f.Peers, func(p Peer) bool { return p.Deserted })
}

// eachPeer makes a check of all peers from a check of one.
func eachPeer(find func(Facts, Peer) []observation) func(Facts, *History) []observation {
	return func(f Facts, _ *History) (out []observation) {
		for _, p := range f.Peers {
			for _, x := range find(f, p) {
				x.about = p.Code
				out = append(out, x)
			}
		}
		return out
	}
}

// needsUpgrade is reported at once, because that member's own node cannot tell its admin.
func needsUpgrade(p Peer) observation {
	return observation{
		title:    fmt.Sprintf("%s must upgrade before referrals go on", p.Code),
		evidence: "it runs SERASI 1.0 or earlier, and gets no case files or entries",
		step:     "Phone its IT admin, and ask for an upgrade. That server does not show this warning.",
		impact:   "Referrals to and from that balai wait.",
		atOnce:   true,
	}
}

// silentPeers finds the silent peers among the voters, or among the others.
func silentPeers(voters bool) func(Facts, *History) []observation {
	return eachPeer(func(f Facts, p Peer) []observation {
		return observationIf(p.Voter == voters && p.Silent(f), fmt.Sprintf("%s does not answer", p.Code), p.evidence())
	})
}

// majorityLost reports whether so few voters are left that nothing can be decided.
func (f Facts) majorityLost() bool {
	g := f.Group
	return g.Leader == "" && g.Halted == "" && g.Voters > 0 && 2*g.Reachable <= g.Voters
}

// spareVoters is how many more voters may fail before nothing is decided.
func spareVoters(f Facts) (failed, left int) {
	failed, excused := len(f.Group.Barred), 0
	for _, p := range f.Peers {
		if p.Voter && p.isExcused(f) {
			excused++
		} else if p.Voter && (p.Degraded || p.off(f) || p.failsToFollow(f)) {
			failed++
		}
	}
	return failed, (f.Group.Voters-1)/2 - failed - excused
}

var connectionFaults = []string{"network.down", "address.lost", "wan.cut", "member.out"}

var groupChecks = []check{
	{
		code:     "node.waiting",
		severity: Mild,
		known:    func(f Facts) bool { return f.Group == nil && f.Stranded == nil },
		impact:   onlyLocal,
		step:     "Ask the federation officers to approve this balai, and read them the fingerprint.",
		command:  "status",
		find: func(Facts, *History) []observation {
			return observationIf(true, "This node waits for the officers to admit it", "it is not a member of the federation yet")
		},
	},
	{
		code: "member.out", severity: Grave, after: 10 * time.Second, known: grouped,
		impact: onlyLocal, command: "restore",
		step: "Ask the federation officers why. If they revoked this balai, or one of its keys was replaced after the backup that this node comes from, return with a new invitation.",
		find: func(f Facts, _ *History) []observation {
			refuse := 0
			for _, p := range f.Peers {
				if p.Refuses {
					refuse++
				}
			}
			const title = "The federation does not take the key of this node"
			if f.Group.Keyless {
				return observationIf(true, title, "it has another signing key of this balai, newer than this disk")
			}
			if 2*refuse <= len(f.Peers) && f.missedNewKeys() {
				return []observation{{
					title:    "This node does not know the present keys of the other balai",
					evidence: fmt.Sprintf("the last event here is %s old", span(f.Group.Applied)),
					step:     "They replaced their keys while it was off. Ask one of them for a new invitation.",
				}}
			}
			return observationIf(2*refuse > len(f.Peers), title, fmt.Sprintf("%d of %d balai end every connection from here", refuse, len(f.Peers)))
		},
	},
	{
		code:     "address.lost",
		severity: Grave,
		causes:   []string{"network.down", "member.out"},
		known:    addressed,
		impact:   "Other balai cannot connect to this node. Handoffs to it wait, and it may not follow the ledger.",
		step:     "Forward the port of this node at the router, or ask a reachable balai to relay for it.",
		find:     lostAddress,
	},
	{
		code: "address.refused", severity: Mild, causes: []string{"network.down", "address.lost"}, known: addressed,
		impact: nothingYet, step: "Fix advertise in the settings. Another balai tests the address before it takes effect.",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Address.Refused != "", "The address in the settings does not lead here",
				fmt.Sprintf("nobody found this node at %s; %s stays in force", f.Address.Refused, f.Address.At))
		},
	},
	{
		code:     "wan.cut",
		severity: Grave,
		causes:   []string{"network.down", "member.out", "address.lost"},
		known:    peered,
		call:     true,
		impact:   onlyLocal,
		step:     "Check the internet connection: router, credit, provider. If it works, the other nodes are off: phone them.",
		page:     "/pantau",
		find: func(f Facts, _ *History) []observation {
			return observationIf(cutOff(f) && f.expectedPeers() > 1 && !deserted(f), "No other balai can be reached from here",
				fmt.Sprintf("none of %d balai was heard for %s", len(f.Peers), span(sinceLastContact(f))))
		},
	},
	{
		code:     "voter.silent",
		severity: Mild,
		causes:   append([]string{"quorum.lost"}, connectionFaults...),
		known:    peered,
		call:     true,
		impact:   "Handoffs to that balai wait; all else goes on.",
		step:     "Phone that balai: is its node on, and is its network up?",
		page:     "/pantau",
		find:     silentPeers(true),
	},
	{
		code:     "peer.silent",
		severity: Mild,
		causes:   connectionFaults,
		known:    peered,
		call:     true,
		impact:   "Handoffs to that balai wait; all else goes on.",
		step:     "Phone that balai: is its node on, and is its network up?",
		page:     "/pantau",
		find:     silentPeers(false),
	},
	{
		code:     peerIll,
		severity: Mild,
		after:    20 * time.Second, // what all find ends at each a little apart
		known:    peered,
		call:     true,
		impact:   "Work at that balai is hindered; handoffs with it may wait.",
		step:     "Phone that balai: its own node says what is wrong.",
		page:     "/pantau",
		find:     eachPeer(reported),
	},
	{
		code:     "peer.torn",
		severity: Mild,
		after:    30 * time.Second,
		causes:   append([]string{"peer.unwell"}, connectionFaults...),
		known:    peered,
		call:     true,
		impact:   "That balai learns of no handoff; if it votes, one voter fewer can be counted on.",
		step:     "Phone that balai: is its node on? If so, serasi doctor there says what is wrong.",
		page:     "/pantau",
		find: eachPeer(func(f Facts, p Peer) []observation {
			return observationIf(p.failsToFollow(f) && !p.Silent(f), fmt.Sprintf("%s does not follow the ledger", p.Code), astrayEvidence(f))
		}),
	},
	{
		code:     "peer.unwell",
		severity: Mild,
		after:    time.Minute,
		causes:   connectionFaults,
		known:    peered,
		call:     true,
		impact:   "Handoffs to that balai may wait; if it votes, one voter fewer can be counted on.",
		step:     "Phone that balai: its own node says what is wrong.",
		page:     "/pantau",
		find: eachPeer(func(f Facts, p Peer) []observation {
			return observationIf(p.Degraded && !p.Silent(f),
				fmt.Sprintf("%s says that it cannot do its work", p.Code),
				"its disk, its ledger or its clock; or it was recently without a relay")
		}),
	},
	{
		code:     "quorum.lost",
		severity: Grave,
		causes:   append([]string{"node.alone", "ledger.outdated"}, connectionFaults...),
		known:    grouped,
		call:     true,
		impact:   onlyLocal,
		step:     waitForVoters,
		page:     "/pantau",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.majorityLost(), "The majority of the voters is lost",
				fmt.Sprintf("%d of %d voters reachable from here", f.Group.Reachable, f.Group.Voters))
		},
	},
	{
		code:     "group.leaderless",
		severity: Grave,
		after:    2 * time.Minute,
		causes:   slices.Concat([]string{"quorum.lost", "ledger.halted"}, abstentionFaults, connectionFaults),
		known:    grouped,
		impact:   onlyLocal,
		step:     "Wait for an election. If there is none, look at the voters, and run serasi restore.",
		page:     "/pantau",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Group.Leader == "", "Nobody leads the ledger",
				fmt.Sprintf("%d of %d voters reachable from here", f.Group.Reachable, f.Group.Voters))
		},
	},
	{
		code:     "quorum.thin",
		severity: Mild,
		after:    time.Minute,
		causes:   append([]string{"voter.silent", "peer.unwell", "peer.torn", "quorum.lost"}, connectionFaults...),
		known:    peered,
		impact:   nothingYet,
		step:     "Get those voters back before another one fails.",
		page:     "/pantau",
		find: func(f Facts, _ *History) []observation {
			failed, left := spareVoters(f)
			found := observationIf(f.Group.Voters >= 3 && failed > 0 && left <= 1, "Few voters are left",
				fmt.Sprintf("%d of %d voters are silent or unhealthy", failed, f.Group.Voters))
			return graveIf(left <= 0, found)
		},
	},
	{
		code:     "group.elections",
		severity: Mild,
		causes:   append([]string{"disk.stalled", "disk.slow", "voter.silent", "clock.off"}, connectionFaults...),
		known:    grouped,
		impact:   "Handoffs may take some seconds longer.",
		step:     "Check the connections and disks of the voters.",
		page:     "/pantau",
		find: func(_ Facts, h *History) []observation {
			n := h.Elections()
			return observationIf(n >= 3, "The leader of the ledger changes often", fmt.Sprintf("%d elections in the last hour", n))
		},
	},
	{
		code:     "ledger.superseded",
		severity: Grave,
		known:    grouped,
		impact:   onlyLocal,
		step: "The node rejoins by itself within minutes, if the recovered ledger has all its events. " +
			"Otherwise run serasi restore; its cases stay.",
		command: "restore",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Group.Reason == participation.Superseded, "The federation was recovered without this node",
				fmt.Sprintf("federation officers began a new group of voters; this node stopped at event %d", f.Group.Event))
		},
	},
	{
		code:     "ledger.halted",
		severity: Grave,
		causes: slices.Concat([]string{"ledger.superseded", "ledger.diverged", "version.old"}, abstentionFaults,
			[]string{"disk.full", "store.stopped", "disk.stalled", "disk.slow"}),
		known:   grouped,
		impact:  onlyLocal,
		step:    "Restart the node; if it halts again, keep a support bundle and ask for help.",
		command: "support",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Group.Halted != "", "The ledger is not followed here any more",
				"replication stopped; the log of the node has the cause")
		},
	},
	{
		code:     "ledger.diverged",
		severity: Grave,
		known:    grouped,
		impact:   "Cases that were ever transferred or offered cannot be edited here.",
		step:     "Keep the data folder as it is, and do not rejoin: this history may be the right one. Tell the federation officers.",
		command:  "support",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Group.Diverged ||
				f.Group.Foreign, "This node's ledger differs from that of the others", fmt.Sprintf("at event %d", f.Group.Event))
		},
	},
	{
		code:     "peer.odd",
		severity: Grave,
		causes:   []string{"ledger.diverged"},
		known:    peered,
		impact:   nothingYet,
		step:     "Tell the federation officers and that balai at once. Either history may be the right one: compare with a third balai.",
		page:     "/pantau",
		find: eachPeer(func(f Facts, p Peer) []observation {
			return observationIf(p.Odd,
				fmt.Sprintf("The history of %s differs from ours", p.Code),
				fmt.Sprintf("it says that it has event %d", p.Event))
		}),
	},
	{
		code: "version.old", severity: Grave, known: grouped,
		impact: onlyLocal, step: "Upgrade this node to the version of the others.", command: "version",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Group.Newer, "This node is too old for the federation", fmt.Sprintf("it runs version %s", f.Version))
		},
	},
	{
		code:     "version.apart",
		severity: Mild,
		after:    24 * time.Hour,
		known:    peered,
		impact:   nothingYet,
		step:     "Upgrade the older of the two. A new ledger version is refused while a member is known to lack it.",
		command:  "version",
		find: eachPeer(func(f Facts, p Peer) []observation {
			if p.NeedsUpgrade {
				return []observation{needsUpgrade(p)}
			}
			return observationIf(p.Version != "" && p.Version != f.Version,
				fmt.Sprintf("%s runs another version of the program", p.Code),
				fmt.Sprintf("version %s there, and %s here", releases.Numbered(p.Version), f.Version))
		}),
	},
	{
		code:     "ledger.behind",
		severity: Mild,
		after:    time.Minute,
		known:    grouped,
		causes:   append([]string{"ledger.halted", "version.old", "quorum.lost", "group.leaderless", "disk.stalled", "disk.slow"}, connectionFaults...),
		impact:   "What others did lately is not shown here yet.",
		step:     "Wait; the node catches up by itself. Check its connection if the number grows.",
		page:     "/pantau",
		find: func(f Facts, _ *History) []observation {
			behind := f.Group.Lag
			if f.Group.Newest > f.Group.Event {
				behind = max(behind, f.Group.Newest-f.Group.Event)
			}
			if f.foundAstray(f.Balai) {
				return observationIf(true, "This node is behind the ledger", astrayEvidence(f))
			}
			return observationIf(behind > cmp.Or(f.Behind, 1000), "This node is behind the ledger",
				fmt.Sprintf("%d entries are missing here", behind))
		},
	},
	{
		code:     "ledger.lease",
		severity: Mild,
		causes:   append([]string{"clock.off", "time.unconfirmed", "ledger.halted", "version.old", "quorum.lost", "group.leaderless"}, connectionFaults...),
		known:    grouped,
		impact: "After 14 days, cases that were ever transferred or offered take only addenda: nobody can edit, close or reopen them. " +
			"Reading, intake, medicines and all other cases go on.",
		step: "Restore the connection to the other balai.",
		page: "/pantau",
		find: func(f Facts, _ *History) []observation {
			age := f.Group.LeaseAge
			found := observationIf(age > lease-4*24*time.Hour, "This node has long not reached the ledger",
				fmt.Sprintf("by this node's clock, its last entry there is %s old", span(age)))
			return graveIf(f.Group.LeaseOver, found)
		},
	},
	{
		code:     "node.restoring",
		severity: Mild,
		causes:   append([]string{"quorum.lost", "group.leaderless"}, connectionFaults...),
		known:    grouped,
		impact:   "Cases that the ledger knows can be read and not yet edited.",
		step:     "Wait until the node has caught up with the ledger.",
		page:     "/pantau",
		find: func(f Facts, _ *History) []observation {
			return observationIf(f.Group.Restoring, "Back from a backup and not yet level with the ledger",
				fmt.Sprintf("at event %d of %d", f.Group.Event, max(f.Group.Event, f.Group.Newest)))
		},
	},
}
