package simulatedyear

import (
	"strconv"
	"strings"

	"serasi/node/referrals/merger"
	"serasi/node/server/bench/simyear/truth"
)

// checkMerger moves a whole year's cases to another balai. No past figure may change at either.
func (r *run) checkMerger(from, to *truth.Balai) {
	figures := func() map[string]float64 {
		all := map[string]float64{}
		for _, f := range r.report(to, strconv.Itoa(calendarYear+1)+"-01").Figures {
			all[f.Code] = f.Value
		}
		return all
	}
	before := figures()
	merged, successor := r.cluster.Of(from.Code), r.cluster.Of(to.Code)
	before["out.died"] += r.deathsToday(from)
	r.cluster.Merge(merged, successor)
	start, rows := merged.Merger(), merged.RowsBeforeMerger()
	merged.ApproveMerger()
	successor.ApproveMerger()
	for now := start; now.Stage != merger.Done; now = merged.Merger() {
		r.cluster.WaitFor("the merger to go on", func() bool {
			next := merged.Merger()
			if next.Blocked > 0 {
				r.Fatalf("the merger is blocked: %+v", next)
			}
			return next.Moved > now.Moved || next.Stage == merger.Done
		})
	}
	rows.CheckMovedTo(successor)
	successor.GrantAllToHead()
	r.cluster.Check()
	r.Logf("a merger moved %d open and %d closed cases", start.Open, start.Closed)
	for i := range 12 {
		for _, b := range []*truth.Balai{from, to} {
			if report := r.report(b, wholeYear.First.Month(i).MonthName()); len(report.Corrections) > 0 {
				r.Errorf("the merger changed %s of %s: %v", report.Month, b.Code, report.Corrections)
			}
		}
	}
	for code, value := range figures() {
		isWork := code == "in.new" || code == "in.again" || code == "settled" || strings.HasPrefix(code, "out.") || strings.HasPrefix(code, "got")
		if isWork && value != before[code] || code == "in.handoff" && value > before[code]+float64(start.Open) {
			r.Errorf("after the merger the successor's %s is %v, want %v", code, value, before[code])
		}
	}
}

// deathsToday returns the deaths that move in a merger: one on the day of an arrival counts at the destination.
func (r *run) deathsToday(b *truth.Balai) (deaths float64) {
	for _, e := range b.Episodes {
		if e.Exit == truth.Died && e.Left == r.today {
			deaths++
		}
	}
	return deaths
}
