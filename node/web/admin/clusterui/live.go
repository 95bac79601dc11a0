package clusterui

import (
	"context"
	"fmt"
	"hash/crc32"
	"time"

	"github.com/a-h/templ"

	"serasi/node/cluster/health"
	"serasi/node/web"
)

// keptCurrent makes an open page read its body again once the node knows something else than w, or a referral changes.
// The stamper must be from before the page has read.
func (v *pageRequest) keptCurrent(stamper web.Stamper, w health.ClusterHealth, body templ.Component) templ.Component {
	shown, console, by := stateOf(w), v.Admin, v.By // the stamp outlives this request, and should not hold on to it
	ctx := context.WithoutCancel(v.Ctx)
	stamp := stamper.StampWhile(func() bool {
		now, err := console.Watch(ctx, by)
		return err == nil && stateOf(now) == shown
	})
	return livePage(v.Request.URL.Path, stamp, body)
}

// stateOf is a checksum of what a reader must learn at once. It is the same in both languages. It also changes each minute,
// which renews the times and the figures that drift, such as free space and round trips.
func stateOf(w health.ClusterHealth) string {
	sum := crc32.NewIEEE()
	fmt.Fprintln(sum, w.At.Truncate(time.Minute).Unix(), w.Late, len(w.Pauses))
	addFaults := func(faults []health.Finding) {
		for _, a := range faults {
			fmt.Fprintln(sum, a.Code, a.Severity)
		}
	}
	addFaults(w.Federation)
	if g := w.Group; g != nil {
		fmt.Fprintln(sum, g.Leader, g.Term, g.Voters, g.Reachable)
	}
	for _, item := range w.Readiness {
		fmt.Fprintln(sum, item.State)
	}
	for _, b := range w.Balais {
		fmt.Fprintln(sum, b.Balai, b.Nameplate, b.Condition, b.Cause, b.IsReady(), b.Voter, b.Version, b.Relays)
		fmt.Fprintln(sum, backupOf(b).Proven.IsZero(), backupOf(b).Whole())
		addFaults(b.Findings)
	}
	return fmt.Sprintf("%x", sum.Sum32())
}
