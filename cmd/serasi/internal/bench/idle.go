package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
)

func (a Commands) benchIdle() *cobra.Command {
	var in, profile string
	var nodes int
	var seconds float64
	cmd := &cobra.Command{
		Use:   "idle",
		Short: a.T("byte yang dikirim server yang menganggur", "bytes that idle nodes send"),
	}
	cmd.Flags().StringVar(&profile, "profile", "wan", a.T("lan atau wan", "lan or wan"))
	cmd.Flags().IntVar(&nodes, "nodes", 5, a.T("banyaknya server, tiap server satu proses", "how many nodes, each a process"))
	cmd.Flags().Float64Var(&seconds, "seconds", 1200, a.T("lama pengukuran; pertukaran penuh terjadi tiap 15 menit", "how long to measure; full exchanges come every 15 minutes"))
	return a.benchFleet(cmd, &in, func(ctx context.Context) ([]finding, error) {
		if err := cmp.Or(a.checkProfile(profile), exit.CheckRange("--nodes", nodes, 1, 200), exit.CheckRange("--seconds", seconds, 1, 86400)); err != nil {
			return nil, err
		}
		return a.withFleet(ctx, in, nodes, "lan", func(f *Fleet) ([]finding, error) {
			return f.idle(ctx, profile, time.Duration(seconds*float64(time.Second)))
		})
	})
}

// idle starts the fleet again as it runs in the field, and counts.
func (f *Fleet) idle(ctx context.Context, profile string, window time.Duration) ([]finding, error) {
	if err := f.StopAll(); err != nil {
		return nil, err
	}
	f.Profile, f.Production = profile, true
	if err := f.restartAll(ctx); err != nil {
		return nil, err
	}
	// Wait until all nodes know each other and the traffic of their start is over.
	if err := f.WaitForVoters(ctx); err != nil {
		return nil, err
	}
	if err := poll.Pause(ctx, 30*time.Second); err != nil {
		return nil, err
	}
	before, err := f.sent(ctx)
	if err != nil {
		return nil, err
	}
	if err := poll.Pause(ctx, window); err != nil {
		return nil, err
	}
	after, err := f.sent(ctx)
	if err != nil {
		return nil, err
	}
	return f.daily(before, after, window)
}

// sent is, by protocol and node, what each has sent since it was started.
func (f *Fleet) sent(ctx context.Context) (map[string]map[string]float64, error) {
	out := map[string]map[string]float64{}
	for _, n := range f.State.Nodes {
		m, err := f.Scrape(ctx, n.Code)
		if err != nil {
			return nil, err
		}
		for name, v := range m {
			if !strings.HasPrefix(name, metricSentAt) {
				continue
			}
			proto, _, _ := strings.Cut(strings.TrimPrefix(name, metricSentAt), `"`)
			if out[proto] == nil {
				out[proto] = map[string]float64{}
			}
			out[proto][n.Code] = v
		}
	}
	return out, nil
}

// daily extrapolates from two counts what the median and the busiest node send in a day.
func (f *Fleet) daily(before, after map[string]map[string]float64, window time.Duration) (all []finding, err error) {
	for proto, at := range after {
		var rates []float64
		for code, v := range at {
			rates = append(rates, (v-before[proto][code])*float64(24*time.Hour)/float64(window))
		}
		slices.Sort(rates)
		note := fmt.Sprintf("%d nodes, profile %s, over %v; an hour: %.3f MB", len(rates), f.Profile, window, rates[len(rates)/2]/24e6)
		all = append(all,
			finding{proto + ", sent a day, median node", rates[len(rates)/2] / 1e6, "MB", note},
			finding{proto + ", sent a day, busiest node", rates[len(rates)-1] / 1e6, "MB", note})
	}
	if len(all) == 0 {
		return nil, errors.New("the nodes count no bytes")
	}
	slices.SortFunc(all, func(a, b finding) int { return strings.Compare(a.Name, b.Name) })
	weights, err := f.memoryFigures("without cases")
	if err != nil {
		return nil, err
	}
	return append(all, weights[0]), nil // the median
}
