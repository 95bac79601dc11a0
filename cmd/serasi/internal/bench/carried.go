package bench

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/server/bench/faultproxy"
)

func (a Commands) benchCarried() *cobra.Command {
	var in, profile string
	var handoffs, kib int
	line := faultproxy.Poor{Whole: time.Hour} // it is never cut
	cmd := &cobra.Command{
		Use: "carried",
		Short: a.T("rujukan berlampiran lewat perantara, dibanding yang langsung",
			"a transfer with an attachment through a relay, beside a direct one"),
	}
	cmd.Flags().StringVar(&profile, "profile", "wan", a.T("lan atau wan", "lan or wan"))
	cmd.Flags().IntVar(&handoffs, "handoffs", 7, a.T("banyaknya rujukan lewat tiap jalan", "how many transfers on each way"))
	cmd.Flags().IntVar(&kib, "attachment", 1024, a.T("besar lampiran, KiB", "size of the attachment, KiB"))
	cmd.Flags().IntVar(&line.Rate, "kbit", 2000, a.T("kecepatan saluran tiap arah, kbit/s", "bandwidth of a connection each way, kbit/s"))
	cmd.Flags().DurationVar(&line.Delay, "delay", 20*time.Millisecond, a.T("jeda tiap arah", "delay each way"))
	return a.benchFleet(cmd, &in, func(ctx context.Context) ([]finding, error) {
		p, badLine := a.checkLine(line)
		if err := cmp.Or(a.checkProfile(profile), exit.CheckRange("--handoffs", handoffs, 1, 1000), exit.CheckRange("--attachment", kib, 1, 10<<10), badLine); err != nil {
			return nil, err
		}
		// One seat, so that neither pair has the leader or a voter's traffic.
		return a.withSeats(ctx, in, 5, 1, "lan", func(f *Fleet) ([]finding, error) {
			return f.carriedBesideDirect(ctx, profile, p, handoffs, kib<<10)
		})
	})
}

// A passage is two nodes that hand cases over, and what each handoff took.
type passage struct {
	from, to     *demo.Node
	seconds, kib []float64
}

// carriedBesideDirect has two nodes that can be dialled, and two that cannot, hand cases over
// in turns. The first node leads and carries. Any two nodes have a line of the same
// quality, so the way through the relay has twice the delay.
func (f *Fleet) carriedBesideDirect(ctx context.Context, profile string, p faultproxy.Poor, handoffs, size int) ([]finding, error) {
	nodes := f.State.Nodes
	direct, carried := &passage{from: nodes[1], to: nodes[2]}, &passage{from: nodes[3], to: nodes[4]}
	if err := poll.InParallel(nodes[1:], func(n *demo.Node) error { return f.CreateAllAccounts(ctx, n) }); err != nil {
		return nil, err
	}
	if err := f.StopAll(); err != nil {
		return nil, err
	}
	carried.from.Closed, carried.to.Closed = true, true
	direct.from.NoRelay, direct.to.NoRelay = true, true // what they carried would count as their own
	lines, err := f.layCables(p)
	defer lines.close()
	if err != nil {
		return nil, err
	}
	f.Profile, f.Production = profile, true
	if err := f.restartAll(ctx); err != nil {
		return nil, err
	}
	if _, err := f.RelayedMembers(ctx); err != nil {
		return nil, err
	}
	if _, err := f.Agree(ctx); err != nil {
		return nil, err
	}
	for i := range handoffs {
		for _, way := range []*passage{direct, carried} {
			if err := f.measurePassage(ctx, lines, way, i, size); err != nil {
				return nil, err
			}
		}
	}
	passed, err := f.RelayedBytes(ctx, nodes[0].Code)
	if err != nil {
		return nil, err
	}
	if passed < float64(handoffs*size) {
		return nil, fmt.Errorf("the carrier passed on %.0f bytes, less than the attachments", passed)
	}
	note := fmt.Sprintf("%d KiB, %d kbit/s, %v each way", size>>10, p.Rate/125, p.Delay)
	compare := func(what, unit string, direct, carried []float64) []finding {
		d, c := middleOf(direct), middleOf(carried)
		note := fmt.Sprintf("median of %d; %s", len(direct), note)
		return []finding{{what + ", direct", d, unit, note}, {what + ", carried", c, unit, note}, {what + ", carried to direct", c / d, "times", note}}
	}
	return slices.Concat(
		compare("from offer to receipt", "s", direct.seconds, carried.seconds),
		compare("on the lines of both ends", "KiB", direct.kib, carried.kib),
		compare("the first from offer to receipt", "s", direct.seconds[:1], carried.seconds[:1]),
	), nil
}

// measurePassage hands one case over. All that both ends send and receive meanwhile counts,
// also raft, gossip and handshakes.
func (f *Fleet) measurePassage(ctx context.Context, w *network, way *passage, i, size int) error {
	s, err := f.NewSending(ctx, way.from.Code, way.to.Code, i)
	if err != nil {
		return err
	}
	if _, err := f.AttachTo(ctx, s, size); err != nil {
		return err
	}
	moved := func() uint64 { return w.carriedAt(s.from) + w.carriedAt(s.to) }
	began, before := time.Now(), moved()
	if _, err := (&Load{Fleet: f}).Journey(ctx, s); err != nil {
		return err
	}
	way.seconds, way.kib = append(way.seconds, time.Since(began).Seconds()), append(way.kib, float64(moved()-before)/1024)
	return nil
}

// RelayedBytes is how many bytes a node has sent as a relay.
func (f *Fleet) RelayedBytes(ctx context.Context, code string) (float64, error) {
	m, err := f.Scrape(ctx, code)
	return m[metricSentAt+`serasi-carry/1"}`], err
}

func middleOf(all []float64) float64 { return slices.Sorted(slices.Values(all))[len(all)/2] }
