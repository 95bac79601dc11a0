package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/domain/referral"
	"serasi/node/server/bench/faultproxy"
)

// A manyPlan says how many people one balai sends to another, and how.
type manyPlan struct {
	people, scans, scanKB int
	archive               int              // further documents at the sender, which stay there
	line                  *faultproxy.Poor // nil: loopback
	profile, beside       string
	rounds                int
	withStaff             bool
}

// A manyRun moves people between two of five voters. Two others are the backup peers of both, and the fifth leads.
type manyRun struct {
	*Fleet
	manyPlan
	from, to *demo.Node
}

func (a Commands) addManyFlags(cmd *cobra.Command, plan *manyPlan) {
	flags := cmd.Flags()
	flags.IntVar(&plan.people, "people", 0, a.T("hanya pindahkan sekian orang sekaligus; tanpa --kbit dan --delay lewat loopback",
		"only move so many people at once; on loopback without --kbit and --delay"))
	flags.IntVar(&plan.scans, "scans", 3, a.T("pindaian tiap orang, untuk --people", "scans of each person, for --people"))
	flags.IntVar(&plan.scanKB, "scan-kb", 100, a.T("besar satu pindaian, kB", "size of a scan, kB"))
	flags.IntVar(&plan.archive, "archive", 0, a.T("dokumen lain di pengirim, untuk --people", "other documents at the sender, for --people"))
	flags.IntVar(&plan.rounds, "rounds", 1, a.T("banyaknya putaran, untuk --people", "how many rounds, for --people"))
	flags.BoolVar(&plan.withStaff, "staff", false,
		a.T("ukur juga halaman petugas lain, untuk --people", "also time the pages of other staff, for --people"))
}

// measureMany founds a new federation for each round, because a round leaves its people behind.
func (a Commands) measureMany(ctx context.Context, in string, plan manyPlan) ([]finding, error) {
	err := cmp.Or(
		exit.CheckRange("--people", plan.people, 2, 10_000), exit.CheckRange("--scans", plan.scans, 1, 1000),
		exit.CheckRange("--scan-kb", plan.scanKB, 1, 25_000), exit.CheckRange("--archive", plan.archive, 0, 1_000_000),
		exit.CheckRange("--rounds", plan.rounds, 1, 100),
	)
	if err != nil {
		return nil, err
	}
	round := func(program string) ([]finding, error) {
		a.program = program
		return a.withFleet(ctx, in, 5, "lan", func(f *Fleet) ([]finding, error) {
			return (&manyRun{Fleet: f, manyPlan: plan}).measure(ctx)
		})
	}
	other, err := filepath.Abs(plan.beside)
	if err != nil {
		return nil, err
	}
	var ours, theirs []finding
	for range plan.rounds {
		figures, err := round("")
		if err != nil {
			return nil, err
		}
		ours = append(ours, figures...)
		if plan.beside == "" {
			continue
		}
		if figures, err = round(other); err != nil {
			return nil, fmt.Errorf("%s: %w", plan.beside, err)
		}
		theirs = append(theirs, figures...)
	}
	return medians(ours, theirs), nil
}

func (r *manyRun) measure(ctx context.Context) ([]finding, error) {
	r.from, r.to = r.State.Nodes[1], r.State.Nodes[2]
	cases, err := r.prepare(ctx)
	if err != nil {
		return nil, err
	}
	if r.manyPlan.line != nil {
		lines, err := r.layCables(*r.manyPlan.line)
		defer lines.close()
		if err != nil {
			return nil, err
		}
	}
	if err := r.startAsShipped(ctx); err != nil {
		return nil, err
	}
	visitors, err := r.visitors(ctx)
	if err != nil {
		return nil, err
	}
	meter, err := r.startMeter(ctx)
	if err != nil {
		return nil, err
	}
	defer meter.close()
	staff := startVisits(ctx, visitors)
	defer staff.stop()
	all, err := r.move(ctx, cases)
	if err != nil {
		return nil, err
	}
	pages, err := staff.findings()
	if err != nil {
		return nil, err
	}
	costs, err := meter.forEachOf(ctx, r.people)
	if err != nil {
		return nil, err
	}
	r.note(&all, slices.Concat(costs, pages)...)
	return all, nil
}

// startAsShipped restarts all nodes with the timers of the field. The two ends start last, so that another node leads.
func (r *manyRun) startAsShipped(ctx context.Context) error {
	r.Profile, r.Production = r.profile, true
	others := []*demo.Node{r.State.Nodes[0], r.State.Nodes[3], r.State.Nodes[4]}
	if err := poll.InParallel(others, func(n *demo.Node) error { return r.restart(ctx, n) }); err != nil {
		return err
	}
	err := poll.Within(ctx, patience, "a leader", func() (bool, error) {
		s, err := r.status(ctx, others[0].Code)
		return s.Raft.Leader != "", err
	})
	if err != nil {
		return err
	}
	if err := poll.InParallel(r.ends(), func(n *demo.Node) error { return r.restart(ctx, n) }); err != nil {
		return err
	}
	if _, err := r.Agree(ctx); err != nil {
		return err
	}
	return r.awaitBackups(ctx, time.Time{})
}

func (r *manyRun) ends() []*demo.Node { return []*demo.Node{r.from, r.to} }

// awaitBackups waits until both backup peers of both ends have every document, and all work up to a time.
// It also waits for the check of a first copy, which reads every document and is no cost of a transfer.
func (r *manyRun) awaitBackups(ctx context.Context, until time.Time) error {
	isBehind := func(k client.Keeper) bool {
		lacksRows := !k.Until.After(until) || !k.LacksSince.IsZero()
		isUnchecked := k.Documents > 0 || k.Proven.IsZero()
		return lacksRows || isUnchecked
	}
	late := fmt.Errorf("the backup peers: %w", context.DeadlineExceeded)
	return poll.InParallel(r.ends(), func(n *demo.Node) error {
		return poll.Every(ctx, pollManyEvery, patienceForMany, late, func() (bool, error) {
			k, err := r.As(n.Code, demo.Admin).ListKeepers(ctx)
			return len(k.Keepers) == 2 && !slices.ContainsFunc(k.Keepers, isBehind), err
		})
	})
}

const (
	// The questions of the benchmark count as work of the nodes, so they are few.
	pollManyEvery   = 100 * time.Millisecond
	patienceForMany = 6 * time.Hour
)

// move takes the people in groups through the four steps, as the heads of both balai do.
func (r *manyRun) move(ctx context.Context, cases []string) (all []finding, _ error) {
	sender, receiver := r.As(r.from.Code, demo.Head), r.As(r.to.Code, demo.Head)
	size := fmt.Sprintf("%d people, %.0f MB", r.people, float64(r.people*r.scans*r.scanKB)/1000)
	began := time.Now()
	var groups []client.Group
	for _, some := range groupsOf(cases) {
		offered, err := sender.OfferGroup(ctx, groupOffer(some, r.to.Code))
		if err != nil {
			return nil, err
		}
		groups = append(groups, offered)
	}
	if err := r.stepAll(ctx, groups, r.to, hasStage("offered"), receiver.AnswerGroup, nil); err != nil {
		return nil, err
	}
	hasDocuments := func(h client.Handoff) bool { return h.Documents != nil && h.Documents.Arrived == r.scans }
	if err := r.awaitAll(ctx, groups, r.to, hasDocuments); err != nil {
		return nil, err
	}
	r.note(&all, finding{"from the first offer until all documents are there", time.Since(began).Seconds(), "s", size})
	if err := r.stepAll(ctx, groups, r.from, hasStage("accepted"), sender.DepartGroup, escortForm); err != nil {
		return nil, err
	}
	lastStep := time.Now()
	if err := r.stepAll(ctx, groups, r.to, hasStage("departed"), receiver.ReceiveGroup, handoverForm); err != nil {
		return nil, err
	}
	isDone := func(h client.Handoff) bool { return h.Stage == "received" && hasDocuments(h) }
	if err := poll.InParallel(r.ends(), func(n *demo.Node) error { return r.awaitAll(ctx, groups, n, isDone) }); err != nil {
		return nil, err
	}
	r.note(&all, finding{"until all are handed over", time.Since(began).Seconds(), "s", size})
	if err := r.awaitBackups(ctx, lastStep); err != nil {
		return nil, err
	}
	r.note(&all, finding{"until the backup peers have all", time.Since(began).Seconds(), "s", size})
	return all, nil
}

// groupsOf cuts cases into the fewest groups, of equal size, so that nobody is left to travel alone.
func groupsOf(cases []string) [][]string {
	count := (len(cases) + referral.MaxGroup - 1) / referral.MaxGroup
	groups := make([][]string, count)
	for i := range groups {
		groups[i] = cases[i*len(cases)/count : (i+1)*len(cases)/count]
	}
	return groups
}

func hasStage(stage string) func(client.Handoff) bool {
	return func(h client.Handoff) bool { return h.Stage == stage }
}

type groupCall func(context.Context, string, client.GroupStep) (client.HandoffGroup, error)

// stepAll takes one step for each group, as soon as all its people are ready for it.
func (r *manyRun) stepAll(
	ctx context.Context, groups []client.Group, at *demo.Node, isReady func(client.Handoff) bool, call groupCall, form map[string]string,
) error {
	for _, g := range groups {
		if err := r.awaitGroup(ctx, g, at, isReady); err != nil {
			return err
		}
		step := client.GroupStep{All: client.Said{Form: form}}
		for _, h := range g.Handoffs {
			step.People = append(step.People, client.GroupPerson{Handoff: h.ID})
		}
		if _, err := call(ctx, g.Group, step); err != nil {
			return fmt.Errorf("%s: %w", at.Code, err)
		}
	}
	return nil
}

func (r *manyRun) awaitAll(ctx context.Context, groups []client.Group, at *demo.Node, isReady func(client.Handoff) bool) error {
	for _, g := range groups {
		if err := r.awaitGroup(ctx, g, at, isReady); err != nil {
			return err
		}
	}
	return nil
}

// awaitGroup watches one person who is not ready, and then reads the whole group to find the next.
func (r *manyRun) awaitGroup(ctx context.Context, g client.Group, at *demo.Node, isReady func(client.Handoff) bool) error {
	head := r.As(at.Code, demo.Head)
	watched := g.Handoffs[len(g.Handoffs)-1].ID
	late := fmt.Errorf("%s: handoff %s: %w", at.Code, watched, context.DeadlineExceeded)
	return poll.Every(ctx, pollManyEvery, patienceForMany, late, func() (bool, error) {
		h, err := head.GetHandoff(ctx, watched)
		if isNotFound(err) { // the offer is still on its way
			return false, nil
		}
		if err != nil {
			return false, err
		}
		if !isReady(h) {
			return false, nil
		}
		now, err := head.GetGroup(ctx, g.Group)
		if err != nil {
			return false, err
		}
		for _, offered := range slices.Backward(g.Handoffs) {
			if !slices.ContainsFunc(now.Handoffs, func(h client.Handoff) bool { return h.ID == offered.ID && isReady(h) }) {
				watched = offered.ID
				return false, nil
			}
		}
		return true, nil
	})
}

func isNotFound(err error) bool {
	problem, is := errors.AsType[*client.Problem](err)
	return is && problem.Status == 404
}
