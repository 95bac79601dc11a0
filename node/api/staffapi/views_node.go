package staffapi

import (
	"time"

	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
)

// A Status is one node as an operator sees it.
type Status struct {
	Balai      domain.BalaiCode `json:"balai"`
	Version    string           `json:"version"`
	Federation string           `json:"federation"`
	Started    time.Time        `json:"started"`
	Now        time.Time        `json:"now" doc:"The node's clock"`
	Raft       RaftStatus       `json:"raft"`
	Ledger     membership.Head  `json:"ledger"`
	Disk       DiskStatus       `json:"disk"`
	Clock      ClockStatus      `json:"clock"`
	Outbox     OutboxStatus     `json:"outbox"`
	Cases      map[string]int   `json:"cases" doc:"How many cases are in each state, apart from confidential ones. Complete once indexed is true"`
	Indexed    bool             `json:"indexed" doc:"The search index is complete"`
	Ready      bool             `json:"ready"`
	Lamp       health.Lamp      `json:"lamp" enum:"healthy,not sure,cut off" doc:"How the node finds itself"`
	Degraded   []string         `json:"degraded" doc:"What is not as it should be, in words; empty if no fault is known"`
	Codes      []string         `json:"codes,omitempty" doc:"The same by the codes of the checks"`
	Reached    string           `json:"reached,omitempty" doc:"How other balai reach this node, in one sentence"`

	OpenItems int `json:"openItems,omitempty" doc:"Items of the readiness list that do not hold; ready and lamp ignore them"`

	WhyUnready string    `json:"whyUnready,omitempty" doc:"Why ready is false, in words; degraded names only a fault that has lasted"`
	Left       time.Time `json:"left,omitzero" doc:"When this balai left the federation, if it has"`
}

// RaftStatus is the node's part in the replication of the ledger.
type RaftStatus struct {
	ID        string           `json:"id" doc:"Of this incarnation"`
	Role      string           `json:"role" doc:"leader, follower, candidate, learner or stopped"`
	Leader    domain.BalaiCode `json:"leader,omitempty"`
	Term      uint64           `json:"term"`
	Applied   uint64           `json:"applied"`
	Committed uint64           `json:"committed"`
	Lag       uint64           `json:"lag" doc:"Entries known to be committed and not yet applied here"`
	Quorum    bool             `json:"quorum" doc:"A majority of the voters is reachable from here"`
	Voters    int              `json:"voters"`
	Reachable int              `json:"reachable" doc:"Voters reachable from here, this one included"`

	CatchingUp bool `json:"catchingUp,omitempty" doc:"The ledger here is known to be old, so lists may lack a member"`
}

// DiskStatus is the room that is left, in bytes.
type DiskStatus struct {
	Free  uint64 `json:"free"`
	Total uint64 `json:"total"`
	Node  uint64 `json:"node" doc:"Size of the node's own store"`
}

// ClockStatus is how far the clock is from those of the other balai.
type ClockStatus struct {
	Offset  float64 `json:"offset" doc:"Seconds from the median of the others; positive: this one is ahead"`
	Trusted bool    `json:"trusted"`
}

// OutboxStatus is what waits for the ledger.
type OutboxStatus struct {
	Pending int       `json:"pending"`
	Oldest  time.Time `json:"oldest,omitzero"`
}

// Health is what a load balancer asks.
type Health struct {
	Ready bool        `json:"ready"`
	Lamp  health.Lamp `json:"lamp" enum:"healthy,not sure,cut off"`
	Flags []string    `json:"flags,omitempty" doc:"What is not as it should be, in words"`
	Codes []string    `json:"codes,omitempty" doc:"The same by the codes of the checks"`

	OpenItems int `json:"openItems,omitempty" doc:"Items of the readiness list that do not hold; ready and lamp ignore them"`
}
