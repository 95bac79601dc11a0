package bench

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
)

const (
	metricEvent  = "serasi_ledger_event"
	metricAlive  = "serasi_gossip_members_alive"
	metricSentAt = `serasi_port_bytes_total{direction="out",protocol="`
)

func (a Commands) benchScale() *cobra.Command {
	var in, profile, atOnce string
	var nodes, carried, handoffs int
	var seconds float64
	var statements bool
	cmd := &cobra.Command{
		Use: "scale",
		Short: a.T("seluruh federasi sekaligus: 41 anggota atau lebih, separuhnya lewat perantara",
			"a whole federation at once: 41 members or more, half of them relayed"),
		Long: a.T("Mendirikan federasi dari server sungguhan, tiap server satu proses, menyalakannya kembali seperti di lapangan, mengirim rujukan,\nmelihat apakah gosip dan catatan antarbalai tenang, dan menyebarkan pernyataan dan laporan bulanan tiap anggota.",
			"Starts a federation of real nodes, one process each, restarts it with production settings, and sends handoffs.\nChecks that gossip and ledger are stable, and distributes each member's health report and monthly report."),
	}
	cmd.Flags().StringVar(&profile, "profile", "wan", a.T("lan atau wan", "lan or wan"))
	cmd.Flags().IntVar(&nodes, "nodes", 41, a.T("banyaknya server", "how many nodes"))
	cmd.Flags().IntVar(&carried, "carried", 50, a.T("berapa persen yang tidak dapat dihubungi langsung; server inti selalu dapat",
		"how many in a hundred cannot be dialled; the voters always can"))
	cmd.Flags().IntVar(&handoffs, "handoffs", 16, a.T("rujukan untuk tiap angka beban", "transfers for each figure of load"))
	cmd.Flags().StringVar(&atOnce, "at-once", "1,16", a.T("berapa sekaligus", "how many at once"))
	cmd.Flags().Float64Var(&seconds, "seconds", 150, a.T("lama server dibiarkan menganggur; apa yang terjadi tiap jam perlu 3600",
		"how long the nodes are left idle; what happens hourly needs 3600"))
	cmd.Flags().BoolVar(&statements, "statements", true, a.T("tiap anggota juga membuat pernyataan dan menandatangani laporan bulanan",
		"each member also makes a statement and signs a month"))
	return a.benchFleet(cmd, &in, func(ctx context.Context) ([]finding, error) {
		counts, err := parseCounts(atOnce)
		if err != nil {
			return nil, exit.Usagef("--at-once", "%q: 1-1024, %s", atOnce, a.T("dipisah koma", "separated by commas"))
		}
		if err := cmp.Or(
			a.checkProfile(profile),
			exit.CheckRange("--nodes", nodes, 2, 200),
			exit.CheckRange("--carried", carried, 0, 90),
			exit.CheckRange("--handoffs", handoffs, 1, 10_000),
			exit.CheckRange("--seconds", seconds, 1, 86400),
		); err != nil {
			return nil, err
		}
		if err := a.checkRoomFor(nodes, in); err != nil {
			return nil, err
		}
		voters := min(nodes, 5)
		return a.withFleet(ctx, in, voters, "lan", func(f *Fleet) ([]finding, error) {
			f.Profile = profile
			joined, err := f.join(ctx, nodes, min(nodes*carried/100, nodes-voters))
			if err != nil {
				return nil, err
			}
			worked, err := f.scale(ctx, handoffs, counts)
			if err != nil {
				return nil, err
			}
			day, err := f.quietDay(ctx, time.Duration(seconds*float64(time.Second)), statements)
			return slices.Concat(joined, worked, day), err
		})
	})
}

// join measures how the voters take in all others.
func (f *Fleet) join(ctx context.Context, n, carried int) (out []finding, err error) {
	began, note := time.Now(), fmt.Sprintf("%d nodes, %d of them carried", n, carried)
	if err := f.enlarge(ctx, n, carried); err != nil {
		return nil, err
	}
	f.note(&out, finding{"founded and joined, one after another", (f.founding + time.Since(began)).Seconds(), "s", note})
	took, err := f.Agree(ctx)
	if err != nil {
		return nil, err
	}
	f.note(&out, finding{"from the last approval until all agree", took.Seconds(), "s", note + ": members, leader, hash of the ledger, and gossip"})
	return out, f.everyHealth(ctx)
}

// scale measures a cold start if the machine bears one, and handoffs.
func (f *Fleet) scale(ctx context.Context, handoffs int, atOnce []int) (out []finding, err error) {
	note := fmt.Sprintf("%d nodes", len(f.State.Nodes))
	l, err := f.newLoad(ctx, 8, handoffs*len(atOnce))
	if err != nil {
		return out, err
	}
	if !f.crowded() {
		if out, err = f.coldStart(ctx, note); err != nil {
			return out, err
		}
	}
	for _, w := range atOnce {
		if err := f.awaitCalm(ctx); err != nil {
			return out, err
		}
		more, err := l.send(ctx, handoffs, w)
		if f.note(&out, more...); err != nil {
			return out, err
		}
		took, err := f.Agree(ctx)
		if err != nil {
			return out, err
		}
		f.note(&out, finding{fmt.Sprintf("from the last of them until all agree, %d at once", w), took.Seconds(), "s", note})
	}
	return out, nil
}

// coldStart measures how all find each other after a power cut.
func (f *Fleet) coldStart(ctx context.Context, note string) (out []finding, err error) {
	if err := f.StopAll(); err != nil {
		return out, err
	}
	began := time.Now()
	if err := f.restartAll(ctx); err != nil {
		return out, err
	}
	if _, err := f.Agree(ctx); err != nil {
		return out, err
	}
	f.note(&out, finding{"all started at once, until all agree", time.Since(began).Seconds(), "s", note + ", profile " + f.Profile})
	if err := f.everyHealth(ctx); err != nil {
		return out, err
	}
	f.note(&out, finding{"the same, until each knows the health and the way of all", time.Since(began).Seconds(), "s", note})
	return out, nil
}

// quietDay measures the parts of a day without handoffs. The months come last: they open connections that stay for half an hour.
func (f *Fleet) quietDay(ctx context.Context, window time.Duration, statements bool) (out []finding, err error) {
	var stating stretch
	note := fmt.Sprintf("each of %d has that of all", len(f.State.Nodes))
	if statements {
		var took time.Duration
		if stating, took, err = f.counted(ctx, f.stateAll); err != nil {
			return out, err
		}
		f.note(&out, finding{"all make a statement, until all have all", took.Seconds(), "s", note})
	}
	idle, more, err := f.steady(ctx, window)
	if f.note(&out, more...); err != nil || !statements {
		return out, err
	}
	signing, took, err := f.counted(ctx, f.signAll)
	if err != nil {
		return out, err
	}
	f.note(&out, finding{"all sign a month, until all have all", took.Seconds(), "s", note + ", and the same fingerprint"})
	return append(out, f.dayOfEachKind(idle, stating, signing)...), nil
}

// restartAll starts all nodes with the settings that the fleet has now.
func (f *Fleet) restartAll(ctx context.Context) error {
	return poll.InParallel(f.State.Nodes, func(n *demo.Node) error { return f.restart(ctx, n) })
}

// restart starts a stopped node with the settings that the fleet has now.
func (f *Fleet) restart(ctx context.Context, n *demo.Node) error {
	if _, err := f.Prepare(n); err != nil {
		return err
	}
	return f.Start(ctx, n)
}

// Agree waits until every node names the same leader, has the same history, and
// considers all others alive, and returns how long that took.
func (f *Fleet) Agree(ctx context.Context) (time.Duration, error) {
	began := time.Now()
	var odd error
	at := 0
	late := fmt.Errorf("%d nodes agree: %w", len(f.State.Nodes), context.DeadlineExceeded)
	err := poll.Every(ctx, time.Duration(len(f.State.Nodes))*10*time.Millisecond, patience, late, func() (bool, error) {
		at, odd = f.agreeNow(ctx, at)
		return odd == nil, nil
	})
	if err != nil {
		err = fmt.Errorf("%w: %w", err, odd)
	}
	return time.Since(began), err
}

// agreeNow returns the first node that does not agree, and in what. It begins with the one that did not last time:
// asking all the others again would take the processor from it.
func (f *Fleet) agreeNow(ctx context.Context, from int) (at int, odd error) {
	first, err := f.status(ctx, f.State.Nodes[0].Code)
	if err != nil {
		return from, err
	}
	for i := range f.State.Nodes {
		at = (from + i) % len(f.State.Nodes)
		if err := f.agreesWith(ctx, f.State.Nodes[at], first); err != nil {
			return at, err
		}
	}
	return 0, nil
}

func (f *Fleet) agreesWith(ctx context.Context, n *demo.Node, first client.Status) error {
	s, err := f.status(ctx, n.Code)
	if err != nil {
		return err
	}
	m, err := f.Scrape(ctx, n.Code)
	switch {
	case err != nil:
		return err
	case s.Raft.Leader == "" || s.Raft.Leader != first.Raft.Leader || s.Raft.Term != first.Raft.Term:
		return fmt.Errorf("%s follows %q in term %d, and %s %q in term %d", n.Code, s.Raft.Leader, s.Raft.Term, first.Balai, first.Raft.Leader, first.Raft.Term)
	case s.Ledger.Hash != first.Ledger.Hash:
		return fmt.Errorf("%s is at event %d, and %s at %d", n.Code, s.Ledger.Index, first.Balai, first.Ledger.Index)
	case s.Outbox.Pending > 0:
		return fmt.Errorf("%s has %d commands to send", n.Code, s.Outbox.Pending)
	case int(m["serasi_ledger_members"]) != len(f.State.Nodes):
		return fmt.Errorf("%s knows %v members", n.Code, m["serasi_ledger_members"])
	case m["serasi_raft_quorum"] != 1:
		return fmt.Errorf("%s reaches %v voters", n.Code, m["serasi_raft_voters_reachable"])
	case int(m[metricAlive]) != len(f.State.Nodes)-1:
		return fmt.Errorf("%s hears %v others", n.Code, m[metricAlive])
	}
	return nil
}

// gossipWarnings are what memberlist says when it doubts somebody, by what it means.
var gossipWarnings = []struct{ what, says string }{
	{"suspicions while idle", "memberlist: Suspect "},
	{"members given up while idle", "memberlist: Marking "},
	{"suspicions refuted while idle", "memberlist: Refuting a "},
}

// fleetCounters is what is counted before and after the nodes were idle.
type fleetCounters struct {
	at     time.Time
	term   uint64
	event  uint64 // the last of the ledger at any node
	sent   map[string]map[string]float64
	busy   map[string]float64 // seconds of processor by node
	logs   map[string]int64   // length of the log by node
	roles  map[string]string
	passes map[string]bool // it carries for somebody
}

func (f *Fleet) readCounters(ctx context.Context) (s fleetCounters, err error) {
	s = fleetCounters{busy: map[string]float64{}, logs: map[string]int64{}, roles: map[string]string{}, passes: map[string]bool{}}
	if s.sent, err = f.sent(ctx); err != nil {
		return s, err
	}
	s.at = time.Now()
	w, err := f.As(f.State.Nodes[0].Code, demo.Admin).Watch(ctx)
	if err != nil {
		return s, err
	}
	for _, b := range w.Balais {
		for _, code := range b.Carriers {
			s.passes[code] = true
		}
	}
	for _, n := range f.State.Nodes {
		st, err := f.status(ctx, n.Code)
		if err != nil {
			return s, err
		}
		m, err := f.Scrape(ctx, n.Code)
		if err != nil {
			return s, err
		}
		s.term, s.roles[n.Code], s.busy[n.Code] = max(s.term, st.Raft.Term), st.Raft.Role, m["process_cpu_seconds_total"]
		s.event = max(s.event, st.Ledger.Index)
		info, err := f.Processes[n.Code].Log.Stat()
		if err != nil {
			return s, err
		}
		s.logs[n.Code] = info.Size()
	}
	return s, nil
}

// steady leaves the nodes alone, and tells what they did meanwhile.
func (f *Fleet) steady(ctx context.Context, idle time.Duration) (s stretch, out []finding, err error) {
	if err := f.awaitCalm(ctx); err != nil {
		return s, nil, err
	}
	if err := poll.Pause(ctx, min(30*time.Second, idle)); err != nil { // lets the traffic of the start end
		return s, nil, err
	}
	if s, err = f.withoutEvents(ctx, idle); err != nil {
		return s, nil, err
	}
	note := fmt.Sprintf("%d nodes, profile %s, over %v", len(f.State.Nodes), f.Profile, s.took().Round(time.Second))
	out = []finding{{"elections while idle", float64(s.after.term - s.before.term), "", note}, {"ledger events while idle", float64(s.after.event - s.before.event), "", note}}
	for _, q := range gossipWarnings {
		n, err := f.countInLogs(s.before.logs, q.says)
		if err != nil {
			return s, out, err
		}
		out = append(out, finding{q.what, float64(n), "", note})
	}
	more, err := f.memoryFigures(note)
	return s, slices.Concat(out, rates(s.before, s.after, s.took(), note), more), err
}

// firstAnchors is how long the last newcomer may take to anchor its audit trail, which each does once a day.
const firstAnchors = 11 * time.Minute

// withoutEvents counts over a time in which the ledger stands still, and begins again while newcomers still write
// to it: what comes once a day must not be scaled up from a few minutes.
func (f *Fleet) withoutEvents(ctx context.Context, idle time.Duration) (s stretch, err error) {
	last := func() uint64 {
		st, _ := f.status(ctx, f.State.Nodes[0].Code) // a node that does not answer fails the next count
		return st.Ledger.Index
	}
	const look = 15 * time.Second
	for giveUp, moved := time.Now().Add(firstAnchors), true; moved; {
		if s.before, err = f.readCounters(ctx); err != nil {
			return s, err
		}
		moved = false
		for end := time.Now().Add(idle); time.Now().Before(end) && !moved && err == nil; {
			err = poll.Pause(ctx, min(look, time.Until(end)))
			moved = idle < firstAnchors && last() > s.before.event && time.Now().Before(giveUp)
		}
		if err != nil {
			return s, err
		}
	}
	s.after, err = f.readCounters(ctx)
	return s, err
}

// countInLogs counts how often all logs have some words, after an offset in each.
func (f *Fleet) countInLogs(from map[string]int64, words string) (n int, err error) {
	for _, c := range f.Processes {
		log, err := os.ReadFile(c.Log.Name())
		if err != nil {
			return n, err
		}
		n += bytes.Count(log[from[c.Code]:], []byte(words))
	}
	return n, nil
}

// rates are the bytes an hour and the processor's time, by the Raft role of the nodes.
func rates(before, after fleetCounters, window time.Duration, note string) (out []finding) {
	for _, role := range []struct{ is, called string }{{"leader", "the leader"}, {"follower", "a voter"}, {"learner", "a non-voter"}} {
		var busy []float64
		for code, is := range after.roles {
			if is == role.is {
				busy = append(busy, 100*(after.busy[code]-before.busy[code])/window.Seconds())
			}
		}
		if len(busy) == 0 {
			continue
		}
		for _, proto := range slices.Sorted(maps.Keys(after.sent)) {
			var sent []float64
			for code, v := range after.sent[proto] {
				if after.roles[code] == role.is {
					sent = append(sent, (v-before.sent[proto][code])/window.Hours()/1e6)
				}
			}
			if slices.Sort(sent); len(sent) > 0 && sent[len(sent)-1] > 0 {
				out = append(out, finding{proto + ", sent an hour by " + role.called + ", median", sent[len(sent)/2], "MB", note})
			}
		}
		slices.Sort(busy)
		out = append(out, finding{"of one core, used by " + role.called + ", median", busy[len(busy)/2], "%", note})
	}
	return out
}

// memoryFigures are what the processes hold in memory now.
func (f *Fleet) memoryFigures(note string) ([]finding, error) {
	var own, files []float64
	for _, c := range f.Processes {
		w, err := resident(c)
		if err != nil {
			return nil, err
		}
		own, files = append(own, float64(w.own)/(1<<20)), append(files, float64(w.files)/(1<<20))
	}
	slices.Sort(own)
	slices.Sort(files)
	return []finding{
		{"memory of its own, median node", own[len(own)/2], "MiB", note},
		{"memory of its own, heaviest node", own[len(own)-1], "MiB", note},
		{"pages of files in RAM, median node", files[len(files)/2], "MiB", note + "; " + strconv.Itoa(len(files)) + " processes share the program"},
	}, nil
}
