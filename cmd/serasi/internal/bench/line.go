package bench

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/server/bench"
	"serasi/node/server/bench/faultproxy"
)

// poorLine adds the flags that say how poor a line is.
func (a Commands) poorLine(cmd *cobra.Command, p *faultproxy.Poor) {
	cmd.Flags().IntVar(&p.Rate, "kbit", 32, a.T("kecepatan saluran tiap arah, kbit/s", "bandwidth of a connection each way, kbit/s"))
	cmd.Flags().DurationVar(&p.Delay, "delay", 60*time.Millisecond, a.T("jeda tiap arah", "delay each way"))
	cmd.Flags().DurationVar(&p.Whole, "whole", 40*time.Second,
		a.T("lama saluran utuh di antara dua putus", "how long a connection stays up between two outages"))
	cmd.Flags().DurationVar(&p.Severed, "cut", 5*time.Second, a.T("lama putus", "how long a cut lasts"))
}

// checkLine validates the flags of a line, and returns it with its rate in bytes.
func (a Commands) checkLine(p faultproxy.Poor) (faultproxy.Poor, error) {
	switch {
	case p.Rate < 1 || p.Rate > 1_000_000:
		return p, exit.Usagef("--kbit", "1-1000000")
	case p.Delay < 0 || p.Delay > 10*time.Second:
		return p, exit.Usagef("--delay", "0-10s")
	case p.Whole < time.Second || p.Severed < 0 || p.Whole+p.Severed > time.Hour:
		return p, exit.Usagef("--whole", "%s", a.T("paling sedikit 1s, bersama --cut paling banyak 1h", "at least 1s, together with --cut at most 1h"))
	}
	p.Rate *= 125
	return p, nil
}

func (a Commands) benchLine() *cobra.Command {
	var in, profile string
	var nodes, handoffs, atOnce, kib, day int
	var worst faultproxy.Poor
	cmd := &cobra.Command{
		Use: "line",
		Short: a.T("rujukan berlampiran lewat saluran buruk yang sering putus",
			"transfers with an attachment over a poor connection that often drops"),
	}
	cmd.Flags().StringVar(&profile, "profile", "wan", a.T("lan atau wan", "lan or wan"))
	cmd.Flags().IntVar(&nodes, "nodes", 5, a.T("banyaknya server, tiap server satu proses", "how many nodes, each a process"))
	cmd.Flags().IntVar(&handoffs, "handoffs", 10, a.T("banyaknya rujukan", "how many transfers"))
	cmd.Flags().IntVar(&atOnce, "at-once", 5, a.T("berapa sekaligus", "how many at once"))
	cmd.Flags().IntVar(&kib, "attachment", 200, a.T("besar lampiran, KiB", "size of the attachment, KiB"))
	a.dayAway(cmd, &day)
	a.poorLine(cmd, &worst)
	return a.benchFleet(cmd, &in, func(ctx context.Context) ([]finding, error) {
		p, badLine := a.checkLine(worst)
		if err := cmp.Or(
			a.checkProfile(profile),
			exit.CheckRange("--nodes", nodes, 2, 41),
			exit.CheckRange("--handoffs", handoffs, 1, 1000),
			exit.CheckRange("--at-once", atOnce, 1, handoffs),
			exit.CheckRange("--attachment", kib, 1, 10<<10),
			exit.CheckRange("--day", day, 0, 100_000),
			badLine,
		); err != nil {
			return nil, err
		}
		all, err := a.withFleet(ctx, in, nodes, "lan", func(f *Fleet) ([]finding, error) {
			return f.line(ctx, profile, p, handoffs, atOnce, kib<<10)
		})
		if err != nil || day == 0 {
			return all, err
		}
		err = bench.Bench{Dir: in, Out: func(f bench.Figure) {
			all = append(all, finding{f.Name, float64(f.Ops) / f.PerSec, "s", f.Note})
		}}.Return(ctx, day, p)
		return all, err
	})
}

// dayAway adds the flag that says how much a balai missed.
func (a Commands) dayAway(cmd *cobra.Command, day *int) {
	cmd.Flags().IntVar(day, "day", 300, a.T("kejadian catatan antarbalai selama satu balai absen sehari; 0: tidak diukur",
		"events of the ledger while a balai was away for a day; 0: not measured"))
}

// line puts the fleet on poor lines, as it runs in the field, and runs handoffs from offer
// to receipt.
func (f *Fleet) line(ctx context.Context, profile string, p faultproxy.Poor, handoffs, atOnce, size int) ([]finding, error) {
	l, err := f.newLoad(ctx, len(f.State.Nodes), handoffs)
	if err != nil {
		return nil, err
	}
	if err := l.attach(ctx, size); err != nil {
		return nil, err
	}
	if err := f.StopAll(); err != nil {
		return nil, err
	}
	lines, err := f.layCables(p)
	defer lines.close()
	if err != nil {
		return nil, err
	}
	f.Profile, f.Production = profile, true
	began := time.Now()
	if err := f.restartAll(ctx); err != nil {
		return nil, err
	}
	if _, err := f.Agree(ctx); err != nil {
		return nil, err
	}
	first := finding{"all started at once, until all agree", time.Since(began).Seconds(), "s", fmt.Sprintf("%d nodes, %v", len(f.State.Nodes), p)}
	all, err := l.journeys(ctx, lines, p, handoffs, atOnce)
	return append([]finding{first}, all...), err
}

// attach puts an incompressible document into each case.
func (l *Load) attach(ctx context.Context, size int) error {
	for range len(l.ready) {
		s := <-l.ready
		if _, err := l.AttachTo(ctx, s, size); err != nil {
			return err
		}
		l.ready <- s
	}
	return nil
}

// randomPicture cannot be compressed.
func randomPicture(size int) client.File {
	content := make([]byte, size)
	_, _ = rand.Read(content)
	copy(content, "\x89PNG\r\n\x1a\n")
	return cli.DocumentFile("lampiran.png", content)
}

func (f *Fleet) AttachTo(ctx context.Context, s Sending, size int) (client.Document, error) {
	in := client.AddDocumentInput{Kind: "medical", Title: "Lampiran"}
	return f.As(s.from, demo.Worker).AddDocument(ctx, s.id, in, randomPicture(size))
}

// network is the poor lines between all nodes, and the goroutines that cut them.
type network struct {
	pairs [][2]*faultproxy.Cable
	of    map[string][]*faultproxy.Cable // by node: those from it and to it
	cuts  atomic.Int64
	stop  context.CancelFunc
	all   sync.WaitGroup
}

// layCables makes the lines and tells the nodes of them. Nobody cuts yet.
func (f *Fleet) layCables(p faultproxy.Poor) (*network, error) {
	w := &network{stop: func() {}, of: map[string][]*faultproxy.Cable{}}
	peerFiles := map[string]*strings.Builder{}
	for _, n := range f.State.Nodes {
		peerFiles[n.Code] = &strings.Builder{}
	}
	for i, a := range f.State.Nodes {
		for _, b := range f.State.Nodes[:i] {
			there, err := faultproxy.New()
			if err != nil {
				return w, err
			}
			back, err := faultproxy.New()
			if err != nil {
				there.Close()
				return w, err
			}
			w.pairs = append(w.pairs, [2]*faultproxy.Cable{there, back})
			faultproxy.Slow(p.Quality, there, back)
			w.of[a.Code], w.of[b.Code] = append(w.of[a.Code], there, back), append(w.of[b.Code], there, back)
			there.Cut(b.Closed) // a router lets no byte in
			back.Cut(a.Closed)
			there.Lead(b.Listen)
			back.Lead(a.Listen)
			_, _ = fmt.Fprintln(peerFiles[a.Code], b.Code, there.Addr())
			_, _ = fmt.Fprintln(peerFiles[b.Code], a.Code, back.Addr())
		}
	}
	for _, n := range f.State.Nodes {
		n.Peers = filepath.Join(f.Dir, n.Code+".peers")
		if err := files.Write(n.Peers, []byte(peerFiles[n.Code].String()), 0o600); err != nil {
			return w, err
		}
	}
	return w, nil
}

// cutting cuts each line now and then, none at the same time as all others,
// until close.
func (w *network) cutting(ctx context.Context, p faultproxy.Poor) {
	ctx, w.stop = context.WithCancel(ctx)
	for _, pair := range w.pairs {
		w.all.Go(func() { w.cuts.Add(int64(p.Sever(ctx, pair[:]...))) })
	}
}

// stopCutting ends the cutting.
func (w *network) stopCutting() {
	w.stop()
	w.all.Wait()
}

func (w *network) close() {
	w.stopCutting()
	for _, pair := range w.pairs {
		pair[0].Close()
		pair[1].Close()
	}
}

// carried is how many bytes came out of all lines.
func (w *network) carried() (n uint64) {
	for _, pair := range w.pairs {
		n += pair[0].Carried() + pair[1].Carried()
	}
	return n
}

// carriedAt is how many bytes went to and from one node.
func (w *network) carriedAt(code string) (n uint64) {
	for _, c := range w.of[code] {
		n += c.Carried()
	}
	return n
}

// journey is how long one handoff took to each tick, in seconds.
type journey struct {
	committed, delivered, answered, fetched, received float64
	packet                                            int64 // its bytes
}

// journeys sends the cases, some at once, and tells how long each step took and
// what went over the lines for it.
func (l *Load) journeys(ctx context.Context, w *network, p faultproxy.Poor, n, atOnce int) ([]finding, error) {
	before, err := l.readCounters(ctx)
	if err != nil {
		return nil, err
	}
	had, err := l.received(ctx)
	if err != nil {
		return nil, err
	}
	carried := w.carried()
	w.cutting(ctx, p)
	done, err := sendAll(ctx, l, n, atOnce, l.Journey)
	w.stopCutting()
	if err != nil {
		return nil, err
	}
	after, err := l.readCounters(ctx)
	if err != nil {
		return nil, err
	}
	came, err := l.received(ctx)
	if err != nil {
		return nil, err
	}
	note := fmt.Sprintf("%d handoffs, %d at once, %v", n, atOnce, p)
	var out []finding
	for _, tick := range []struct {
		name string
		of   func(journey) float64
	}{
		{"from sent to committed", func(j journey) float64 { return j.committed }},
		{"from sent to the destination's node", func(j journey) float64 { return j.delivered }},
		{"from accepted there to known at the source", func(j journey) float64 { return j.answered }},
		{"from accepted to the whole packet", func(j journey) float64 { return j.fetched }},
		{"from received there to known at the source", func(j journey) float64 { return j.received }},
	} {
		var figures []float64
		for _, j := range done {
			figures = append(figures, tick.of(j))
		}
		out = append(out, percentiles(tick.name, "s", note, figures)...)
	}
	packets := 0.0
	for _, j := range done {
		packets += float64(j.packet)
	}
	return append(out,
		finding{"packet, mean", packets / float64(n) / 1024, "KiB", note},
		finding{"received over gRPC for each byte of a packet", (came - had) / packets, "", "packets, what came twice because of a cut, and commands to the leader"},
		finding{"carried by all lines", float64(w.carried()-carried) / (1 << 20), "MiB", "gossip and raft too"},
		finding{"cuts", float64(w.cuts.Load()), "", note},
		finding{"elections meanwhile", float64(after.term - before.term), "", note}), nil
}

// received is how many bytes have come to all nodes from services of others.
func (f *Fleet) received(ctx context.Context) (sum float64, err error) {
	for _, n := range f.State.Nodes {
		m, err := f.Scrape(ctx, n.Code)
		if err != nil {
			return 0, err
		}
		sum += m[`serasi_port_bytes_total{direction="in",protocol="h2"}`]
	}
	return sum, nil
}

// Journey brings one case from its balai to another, as the heads of both do.
func (l *Load) Journey(ctx context.Context, s Sending) (j journey, err error) {
	h, err := l.SendOne(ctx, s)
	if err != nil {
		return j, err
	}
	id := h.ID
	j.committed, j.delivered = h.Ticks.Committed.Sub(h.Ticks.Queued).Seconds(), h.Ticks.Delivered.Sub(h.Ticks.Queued).Seconds()
	accepted, err := l.Act(ctx, s.to, id, "accept")
	if err != nil {
		return j, err
	}
	if _, err = l.AwaitHandoff(ctx, s.from, id, "the answer", func(h client.Handoff) bool { return h.Stage == "accepted" }); err != nil {
		return j, err
	}
	j.answered = time.Since(accepted).Seconds()
	h, err = l.AwaitHandoff(ctx, s.to, id, "the packet", func(h client.Handoff) bool { return h.Packet == "here" && h.Summary != nil })
	if err != nil {
		return j, err
	}
	j.fetched, j.packet = time.Since(accepted).Seconds(), h.Summary.Bytes
	received, err := l.Act(ctx, s.to, id, "receive")
	if err != nil {
		return j, err
	}
	_, err = l.AwaitHandoff(ctx, s.from, id, "the receipt", func(h client.Handoff) bool { return h.Stage == "received" })
	j.received = time.Since(received).Seconds()
	return j, err
}

// Act takes a step as the head of a balai, and returns when it was asked for.
func (f *Fleet) Act(ctx context.Context, balai, id, act string) (time.Time, error) {
	asked := time.Now()
	_, err := f.As(balai, demo.Head).ActOnHandoff(ctx, id, act, client.Said{})
	if err != nil {
		err = fmt.Errorf("%s: %s: %w", balai, act, err)
	}
	return asked, err
}
