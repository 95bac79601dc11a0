package health

import (
	"fmt"
	"math"
	"time"

	"serasi/node/domain"
)

// sampleTrends samples the term and the free space, whose trends some checks need.
func (h *History) sampleTrends(f Facts) {
	if f.Group != nil && f.Group.Term > 0 {
		if n := len(h.terms); n == 0 || h.terms[n-1].n != f.Group.Term {
			h.terms = append(h.terms, sample{f.Now, f.Group.Term})
		}
		for len(h.terms) > 1 && domain.Elapsed(f.Now, h.terms[1].at) > time.Hour { // the first is the term before the hour
			h.terms = h.terms[1:]
		}
	}
	if f.Disk != nil && f.Disk.Total > 0 {
		if n := len(h.free); n == 0 || domain.Elapsed(f.Now, h.free[n-1].at) >= 10*time.Minute {
			h.free = append(h.free, sample{f.Now, f.Disk.Free})
		}
		for len(h.free) > 1 && domain.Elapsed(f.Now, h.free[0].at) > 7*24*time.Hour {
			h.free = h.free[1:]
		}
	}
}

// Elections are the changes of term in the last hour. The term that this node
// found when it started is no election.
func (h *History) Elections() int { return max(0, len(h.terms)-1) }

// perDay is by how many bytes a day the free room shrinks, from a day of
// samples on; 0: it does not, or that is not known yet.
func (h *History) perDay(f Facts) float64 {
	if f.Disk.PerDay > 0 {
		return f.Disk.PerDay
	}
	if len(h.free) == 0 {
		return 0
	}
	first := h.free[0]
	took := domain.Since(f.Now, first.at)
	if took < 24*time.Hour { // a server that is off at night never runs that long
		return h.Evidence.dailyGrowth(ownDisk)
	}
	if f.Disk.Free >= first.n {
		return 0
	}
	return float64(first.n-f.Disk.Free) / took.Hours() * 24
}

// slowGrowth is what a node is taken to write a day while its growth is not
// known: far more than a balai types.
const slowGrowth = 50e6

// lease is handoff.Lease, for forecasts and early warnings. Whether it has expired is Group.LeaseOver.
const lease = 14 * 24 * time.Hour

// alone is the isolation budget: what ends first, the room on the disk or the
// lease within which this node knows that its cases are still its own.
func alone(f Facts, h *History) Alone {
	days, limit := 3650.0, "disk"
	if f.Disk != nil && f.Disk.Total > 0 {
		room := float64(f.Disk.Free) - float64(f.Disk.Reserve)
		days = min(days, max(0, room/max(h.perDay(f), slowGrowth)))
	}
	if f.Group != nil && f.Group.Applied >= 0 {
		if left := (lease - f.Group.LeaseAge).Hours() / 24; left < days {
			days, limit = max(0, left), "ledger lease"
		}
	}
	return Alone{Days: int(math.Floor(days)), Limit: limit}
}

// span writes a duration with its largest unit, for people.
func span(d time.Duration) string {
	d = d.Abs()
	switch {
	case d < time.Second:
		return fmt.Sprintf("%d milliseconds", d.Milliseconds())
	case d < 2*time.Minute:
		return fmt.Sprintf("%d seconds", int(d.Seconds()))
	case d < 2*time.Hour:
		return fmt.Sprintf("%d minutes", int(d.Minutes()))
	case d < 48*time.Hour:
		return fmt.Sprintf("%d hours", int(d.Hours()))
	default:
		return fmt.Sprintf("%d days", int(d.Hours()/24))
	}
}

// size writes a number of bytes for people.
func size(n uint64) string {
	if n >= 1e9 {
		return fmt.Sprintf("%.1f GB", float64(n)/1e9)
	}
	return fmt.Sprintf("%d MB", n/1e6)
}
