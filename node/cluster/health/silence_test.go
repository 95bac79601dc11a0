package health_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// Whoever falls silent in the wide profile is told of in time, on every node and by
// the lamp, the checks and the count of voters alike; whoever only says little is not.
func TestWhoIsOffIsToldInTime(t *testing.T) {
	const never = -1
	missedHere := func(p *health.Peer, s time.Duration) {
		p.Ledger, p.Gossip = s, s
		if s > 35*time.Second {
			p.Missed, p.MissedBy = s, "SRK"
		}
	}
	for name, tt := range map[string]struct {
		leads  bool // the node that looks
		change func(p *health.Peer, silent time.Duration)
		voter  bool
		within time.Duration // 0: it is never told, within an hour
	}{
		"a voter, as who leads hears":  {true, missedHere, true, time.Minute},
		"no voter, as who leads hears": {true, missedHere, false, time.Minute},
		"a voter, by the word of who leads": {false, func(p *health.Peer, s time.Duration) {
			p.Ledger, p.Gossip = never, s+time.Minute // it had little to say to this node before
			if s > 35*time.Second {
				p.Missed, p.MissedBy = s, "MGL"
			}
		}, true, time.Minute},
		"a voter, by gossip":       {false, func(p *health.Peer, s time.Duration) { p.Ledger, p.Gossip, p.Alive = never, s, s < 55*time.Second }, true, time.Minute},
		"a voter that others hear": {false, func(p *health.Peer, s time.Duration) { p.Ledger, p.Gossip = never, min(s, 5*time.Minute) }, true, 0},
		"a voter that is back":     {false, func(p *health.Peer, s time.Duration) { p.Gossip, p.Missed, p.MissedBy = time.Second, s, "MGL" }, true, 0},
		"one without a vote": {true, func(p *health.Peer, s time.Duration) { p.Ledger, p.Gossip, p.Alive = s, s, s < time.Minute },
			false, time.Minute},
		"one that says little": {false, func(p *health.Peer, s time.Duration) { p.Ledger, p.Gossip = never, min(s, 10*time.Minute) }, false, 0},
	} {
		t.Run(name, func(t *testing.T) {
			var h health.History
			code := domain.BalaiCode("BKS")
			if !tt.voter {
				code = "LMP"
			}
			for s := time.Duration(0); s <= time.Hour; s += 5 * time.Second {
				f := well()
				f.Local, f.Now = false, noon.Add(s)
				if tt.leads {
					f.Balai, f.Group.Leader = "SRK", "SRK"
				}
				i := slices.IndexFunc(f.Peers, func(p health.Peer) bool { return p.Code == code })
				tt.change(&f.Peers[i], s)
				c := h.Examine(f)
				told := slices.ContainsFunc(c.Findings, func(a health.Finding) bool { return a.Balai == code })
				off := c.Balais[slices.IndexFunc(c.Balais, func(b health.Contact) bool { return b.Balai == code })].Lamp == health.CutOff
				if told != off || told != f.Peers[i].Silent(f) {
					t.Fatalf("after %v: told %v, lamp off %v, counted as silent %v", s, told, off, f.Peers[i].Silent(f))
				}
				if told && (tt.within == 0 || s < 30*time.Second) {
					t.Fatalf("told after %v: %+v", s, c.Findings)
				}
				if !told && tt.within > 0 && s >= tt.within {
					t.Fatalf("not told after %v", s)
				}
			}
		})
	}
}

// A lost majority is called that, and says whom to telephone.
func TestLostMajority(t *testing.T) {
	f := well()
	hush(&f, "BKS", "GWA", "MGL")
	f.Group.Leader, f.Group.Reachable = "", 2
	f.Peers[1].Phone = "0271 111"
	c := new(health.History).Examine(f)
	if !slices.Equal(c.Codes(), []string{"quorum.lost"}) || c.Lamp != health.CutOff {
		t.Fatalf("tells %v, lamp %s", c.Codes(), c.Lamp)
	}
	a := c.Findings[0]
	told(t, a)
	var silent []domain.BalaiCode
	for _, s := range a.Silent {
		silent = append(silent, s.Balai)
		if s.Heard.IsZero() || s.Balai == "BKS" && s.Phone != "0271 111" {
			t.Errorf("%+v", s)
		}
	}
	if !slices.Equal(silent, []domain.BalaiCode{"BKS", "GWA", "MGL"}) {
		t.Errorf("telephone %v", silent)
	}
}
