package bench

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/server/bench"
	"serasi/node/server/bench/faultproxy"
)

// bench holds the flags of the benchmarks.
type benchOptions struct {
	seconds         float64
	at              string
	dir             string
	people, queries int
}

func (a Commands) BenchCommand() *cobra.Command {
	return a.Group("bench", a.T("Ukur komputer ini, dengan fsync sungguhan", "Measure this machine, with real fsync"),
		a.benchOne("ledger", "1,16,64,256", a.T("komit catatan antarbalai, 5 server", "ledger commits, 5 nodes"), bench.Bench.Ledger),
		a.benchCases(),
		a.benchSearch(), a.benchPublic(), a.benchCatchUp(), a.benchFailover(), a.benchIdle(), a.benchMemory(), a.benchScale(), a.benchLine(),
		a.benchRestore(), a.benchCarried(), a.benchImport(), a.benchGrow(), a.benchStaff(), a.benchNational(), a.benchTracing(),
		a.benchList(), a.benchBackup(),
		a.benchStart(), a.benchCheap(), a.benchHouse(), a.benchTransfer())
}

func (a Commands) benchFlags(cmd *cobra.Command, b *benchOptions) {
	cmd.Flags().Float64Var(&b.seconds, "seconds", 5, a.T("lama tiap angka", "how long each figure is measured"))
	cmd.Flags().StringVar(&b.dir, "in", os.TempDir(), a.T("disk yang diukur", "folder on the disk to measure"))
	cmd.Flags().Bool("json", false, a.T("sama dengan -o json", "the same as -o json"))
}

// runBench runs one benchmark and prints its figures, the disk's first.
func (a Commands) runBench(cmd *cobra.Command, b benchOptions, do func(ctx context.Context, n bench.Bench) error) error {
	if b.seconds <= 0 || b.seconds > 3600 {
		return exit.Usagef("--seconds", "%s", a.T("lebih dari 0, paling banyak 3600", "more than 0, at most 3600"))
	}
	if f, err := os.Stat(b.dir); err != nil || !f.IsDir() {
		return exit.Usagef("--in", "%s: %s", b.dir, a.T("bukan folder", "is not a folder"))
	}
	if asJSON, err := cmd.Flags().GetBool("json"); err == nil && asJSON {
		a.Output = "json"
	}
	var all []bench.Figure
	n := bench.Bench{Dir: b.dir, Each: time.Duration(b.seconds * float64(time.Second)), Out: func(f bench.Figure) {
		all = append(all, f)
		if a.Output != "json" {
			writeFigure(a.Stdout, f)
		}
	}}
	if err := n.Disk(cmd.Context()); err != nil {
		return err
	}
	if err := do(cmd.Context(), n); err != nil {
		return err
	}
	if a.Output == "json" {
		return terminal.WriteJSON(a.Stdout, map[string]any{"figures": all})
	}
	return nil
}

func (a Commands) benchOne(use, at, short string, do func(bench.Bench, context.Context, []int) error) *cobra.Command {
	var b benchOptions
	cmd := &cobra.Command{
		Use: use, Short: short, Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			workers, err := parseCounts(b.at)
			if err != nil {
				return exit.Usagef("--at-once", "%q: 1-1024, %s", b.at, a.T("dipisah koma", "separated by commas"))
			}
			return a.runBench(cmd, b, func(ctx context.Context, n bench.Bench) error { return do(n, ctx, workers) })
		},
	}
	a.benchFlags(cmd, &b)
	cmd.Flags().StringVar(&b.at, "at-once", at, a.T("berapa sekaligus", "how many at once"))
	return cmd
}

func (a Commands) benchSearch() *cobra.Command {
	var b benchOptions
	cmd := &cobra.Command{
		Use: "search", Short: a.T("mencari nama yang salah ketik", "finding misspelt names"), Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := cmp.Or(exit.CheckRange("--people", b.people, 1, 50_000_000), exit.CheckRange("--queries", b.queries, 1, b.people)); err != nil {
				return err
			}
			return a.runBench(cmd, b, func(ctx context.Context, n bench.Bench) error { return n.Search(ctx, b.people, b.queries) })
		},
	}
	a.benchFlags(cmd, &b)
	cmd.Flags().IntVar(&b.people, "people", 1_600_000, a.T("banyaknya orang karangan", "invented people"))
	cmd.Flags().IntVar(&b.queries, "queries", 2_000, a.T("banyaknya pencarian", "searches"))
	return cmd
}

func (a Commands) benchCatchUp() *cobra.Command {
	var b benchOptions
	var events, day int
	var worst faultproxy.Poor
	cmd := &cobra.Command{
		Use: "catchup",
		Short: a.T("server yang absen menyusul catatan antarbalai: lewat log, dan lewat snapshot",
			"a node that was away catches up with the ledger: by log, and by snapshot"),
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			line, err := a.checkLine(worst)
			if err := cmp.Or(exit.CheckRange("--events", events, 100, 1_000_000), exit.CheckRange("--day", day, 0, 100_000), err); err != nil {
				return err
			}
			return a.runBench(cmd, b, func(ctx context.Context, n bench.Bench) error {
				if err := n.CatchUp(ctx, events); err != nil || day == 0 {
					return err
				}
				return n.Return(ctx, day, line)
			})
		},
	}
	a.benchFlags(cmd, &b)
	cmd.Flags().IntVar(&events, "events", 10_000, a.T("kejadian selama server absen", "events while the node is away"))
	a.dayAway(cmd, &day)
	a.poorLine(cmd, &worst)
	return cmd
}

// parseCounts reads 1,16,64.
func parseCounts(s string) (list []int, err error) {
	for part := range strings.SplitSeq(s, ",") {
		n, err := strconv.Atoi(strings.TrimSpace(part))
		if err != nil || n < 1 || n > 1024 {
			return nil, strconv.ErrRange
		}
		list = append(list, n)
	}
	return list, nil
}

// writeFigure prints one figure as a line of a table for people.
func writeFigure(w io.Writer, f bench.Figure) {
	spread := "" // a single operation has none
	if f.P99 > 0 {
		spread = fmt.Sprintf("p50 %9v   p99 %9v", f.P50.Round(time.Microsecond), f.P99.Round(time.Microsecond))
	}
	_, _ = fmt.Fprintf(w, "%-34s %5d at once %10.0f /s   %-29s   %s\n", f.Name, f.Workers, f.PerSec, spread, f.Note)
}
