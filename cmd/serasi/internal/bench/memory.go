package bench

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/server/bench"
)

func (a Commands) benchMemory() *cobra.Command {
	var in string
	var cases int
	cmd := &cobra.Command{
		Use:   "memory",
		Short: a.T("memori server menganggur yang memegang banyak kasus", "memory of an idle node that holds many cases"),
	}
	cmd.Flags().IntVar(&cases, "cases", 20_000, a.T("banyaknya kasus karangan", "invented cases"))
	return a.benchFleet(cmd, &in, func(ctx context.Context) ([]finding, error) {
		if err := exit.CheckRange("--cases", cases, 1, 2_000_000); err != nil {
			return nil, err
		}
		return a.withFleet(ctx, in, 1, "wan", func(f *Fleet) ([]finding, error) {
			return f.memory(ctx, cases)
		})
	})
}

// memory fills the node while it is stopped, starts it as in the field, and
// samples the memory of the process for two minutes.
func (f *Fleet) memory(ctx context.Context, cases int) ([]finding, error) {
	if err := f.StopAll(); err != nil {
		return nil, err
	}
	f.Production = true
	only := f.State.Nodes[0]
	cfg, err := f.Prepare(only)
	if err != nil {
		return nil, err
	}
	if err := bench.FillInvented(ctx, cfg, cases); err != nil {
		return nil, err
	}
	served, searched, ready, err := f.timedStart(ctx, only)
	if err != nil {
		return nil, err
	}
	var most, now residentMemory
	for range 12 {
		if err := poll.Pause(ctx, 10*time.Second); err != nil {
			return nil, err
		}
		if now, err = resident(f.Processes[only.Code]); err != nil {
			return nil, err
		}
		most.own, most.files = max(most.own, now.own), max(most.files, now.files)
	}
	m, err := f.Scrape(ctx, only.Code)
	if err != nil {
		return nil, err
	}
	note := fmt.Sprintf("%d cases", cases)
	return []finding{
		{"memory of its own, two minutes idle", float64(now.own) / (1 << 20), "MiB", note},
		{"memory of its own, most", float64(most.own) / (1 << 20), "MiB", note},
		{"of that, in use on the heap", m["go_memstats_heap_alloc_bytes"] / (1 << 20), "MiB", note},
		{"pages of files in RAM, two minutes idle", float64(now.files) / (1 << 20), "MiB", "the program and the database, taken back by the system at need"},
		{"start until served", served.Seconds(), "s", note},
		{"start until searched", searched.Seconds(), "s", note},
		{"start until what waits is known", ready.Seconds(), "s", note},
	}, nil
}

// watchMemory looks at the memory of a node until end is called, which fails if it was ever over a limit.
// A container counts pages of files too, but takes them back before it kills. Without a limit it does nothing.
func watchMemory(c *demo.Process, limitMiB int) (end func() ([]finding, error)) {
	if limitMiB == 0 {
		return func() ([]finding, error) { return nil, nil }
	}
	ctx, stop := context.WithCancel(context.Background())
	var watch sync.WaitGroup
	var now residentMemory
	var most uint64
	var err error
	watch.Go(func() {
		for again := true; again; again = err == nil && poll.Pause(ctx, 20*time.Millisecond) == nil {
			now, err = resident(c)
			most = max(most, now.own)
		}
	})
	return func() ([]finding, error) {
		stop()
		if watch.Wait(); err == nil && most>>20 >= uint64(limitMiB) {
			err = fmt.Errorf("the node took %d MiB, and a limit of %d MiB would have ended it", most>>20, limitMiB)
		}
		note := fmt.Sprintf("the limit is %d MiB", limitMiB)
		return []finding{
			{"memory of its own, most", float64(most) / (1 << 20), "MiB", note},
			{"memory of its own, at the end", float64(now.own) / (1 << 20), "MiB", note},
		}, err
	}
}

// watchMemory samples the memory of some nodes until its result is called, which returns the most that each has added, in MB.
func (f *Fleet) watchMemory(ctx context.Context, codes ...string) (stop func() ([]float64, error)) {
	ctx, cancel := context.WithCancel(ctx)
	added, errs := make([]float64, len(codes)), make([]error, len(codes))
	var sampling sync.WaitGroup
	for i, code := range codes {
		process := f.Processes[code]
		first, err := resident(process)
		sampling.Go(func() {
			for err == nil && poll.Pause(ctx, 50*time.Millisecond) == nil {
				var now residentMemory
				now, err = resident(process)
				added[i] = max(added[i], (float64(now.own)-float64(first.own))/1e6)
			}
			errs[i] = err
		})
	}
	return func() ([]float64, error) {
		cancel()
		sampling.Wait()
		return added, errors.Join(errs...)
	}
}
