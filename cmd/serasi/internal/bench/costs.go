package bench

import (
	"context"
	"fmt"
	"strings"
)

// A costMeter measures what a job costs all nodes of a fleet.
type costMeter struct {
	fleet  *Fleet
	syncs  []*syncCounter // by node; empty if the system does not let this program count them
	before []nodeCost
}

type nodeCost struct{ seconds, commits, syncs float64 }

func (f *Fleet) startMeter(ctx context.Context) (m *costMeter, err error) {
	m = &costMeter{fleet: f}
	for _, n := range f.State.Nodes {
		counter, err := countSyncs(f.Processes[n.Code].Cmd.Process.Pid)
		if err != nil {
			f.warn(fmt.Errorf("fsyncs are not counted, which needs root and a mounted /sys/kernel/tracing: %w", err))
			m.close()
			break
		}
		m.syncs = append(m.syncs, counter)
	}
	m.before, err = m.read(ctx)
	if err != nil {
		m.close()
		return nil, err
	}
	return m, nil
}

func (m *costMeter) close() {
	for _, counter := range m.syncs {
		counter.close()
	}
	m.syncs = nil
}

func (m *costMeter) read(ctx context.Context) ([]nodeCost, error) {
	costs := make([]nodeCost, len(m.fleet.State.Nodes))
	for i, n := range m.fleet.State.Nodes {
		metrics, err := m.fleet.Scrape(ctx, n.Code)
		if err != nil {
			return nil, err
		}
		costs[i] = nodeCost{seconds: metrics["process_cpu_seconds_total"], commits: metrics["serasi_store_commits_total"]}
		if len(m.syncs) == 0 {
			continue
		}
		if costs[i].syncs, err = m.syncs[i].read(); err != nil {
			return nil, err
		}
	}
	return costs, nil
}

// forEachOf divides the costs since the start among the people of the job.
func (m *costMeter) forEachOf(ctx context.Context, people int) ([]finding, error) {
	after, err := m.read(ctx)
	if err != nil {
		return nil, err
	}
	figure := func(name, unit string, of func(nodeCost) float64) finding {
		var sum float64
		var shares []string
		for i, n := range m.fleet.State.Nodes {
			share := (of(after[i]) - of(m.before[i])) / float64(people)
			sum += share
			shares = append(shares, fmt.Sprintf("%s %.1f", n.Code, share))
		}
		return finding{name + " for each person, all nodes", sum, unit, strings.Join(shares, ", ")}
	}
	all := []finding{
		figure("processor time", "ms", func(c nodeCost) float64 { return 1000 * c.seconds }),
		figure("commits", "", func(c nodeCost) float64 { return c.commits }),
	}
	if len(m.syncs) > 0 {
		all = append(all, figure("fsyncs", "", func(c nodeCost) float64 { return c.syncs }))
	}
	return all, nil
}
