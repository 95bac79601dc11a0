package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/bench"
)

func (a Commands) benchGrow() *cobra.Command {
	var in string
	var cases, handoffs []int
	var rounds int
	cmd := &cobra.Command{
		Use:   "grow",
		Short: a.T("apa yang melambat bila kasus dan rujukan bertambah", "what gets slower with more cases and transfers"),
	}
	cmd.Flags().IntSliceVar(&cases, "cases", []int{2_000, 20_000, 200_000}, a.T("banyaknya kasus; 0: lewati", "numbers of cases; 0: skip"))
	cmd.Flags().IntSliceVar(&handoffs, "handoffs", []int{1_000, 100_000},
		a.T("banyaknya rujukan di catatan antarbalai; 0: lewati", "numbers of transfers in the ledger; 0: skip"))
	cmd.Flags().IntVar(&rounds, "rounds", 11, a.T("ulangan tiap angka; mediannya ditampilkan", "tries of each figure; their median is shown"))
	return a.benchFleet(cmd, &in, func(ctx context.Context) (all []finding, err error) {
		cases, badCases := risingSizes("--cases", cases)
		handoffs, badHandoffs := risingSizes("--handoffs", handoffs)
		if err := cmp.Or(badCases, badHandoffs, exit.CheckRange("--rounds", rounds, 1, 1000)); err != nil {
			return nil, err
		}
		for _, n := range cases {
			some, err := a.withFleet(ctx, in, 1, "lan", func(f *Fleet) ([]finding, error) { return f.growthAt(ctx, n, rounds) })
			if all = append(all, some...); err != nil {
				return nil, err
			}
		}
		slices.SortStableFunc(all, func(x, y finding) int { return cmp.Compare(x.Name, y.Name) })
		if len(handoffs) > 0 {
			err = bench.Bench{Dir: in, Each: min(time.Duration(rounds)*250*time.Millisecond, 3*time.Second), Out: func(f bench.Figure) {
				all = append(all, finding{f.Name, f.PerSec, "/s", cmp.Or(f.Note, fmt.Sprintf("5 nodes, %d at once", f.Workers))})
			}}.LedgerAt(ctx, handoffs, rounds)
		}
		return all, err
	})
}

func risingSizes(flag string, asked []int) (sizes []int, err error) {
	for _, n := range slices.Sorted(slices.Values(asked)) {
		if n != 0 {
			sizes, err = append(sizes, n), cmp.Or(err, exit.CheckRange(flag, n, 10, 2_000_000))
		}
	}
	return sizes, err
}

// growthAt measures a node with so many cases. Before each try somebody writes a note that the month
// counts, so that no answer can simply be the last one.
func (f *Fleet) growthAt(ctx context.Context, cases, rounds int) (all []finding, err error) {
	o, err := f.newOffice(ctx, 5, cases)
	if err != nil {
		return nil, err
	}
	one, err1 := o.signIn(ctx, o.logins[0], ownList)
	chief, err2 := o.signIn(ctx, "kepala", wholeList)
	recipient, err3 := o.chooseRecoveryKey(ctx)
	if err := errors.Join(err1, err2, err3); err != nil {
		return nil, err
	}
	tell := func(name string, took time.Duration) {
		f.note(&all, finding{name, took.Seconds() * 1000, "ms", fmt.Sprintf("%d cases", cases)})
	}
	tell("start until served", o.served)
	tell("start until searched", o.searched)
	page := func(v *benchVisitor, path string) func() error {
		return func() error { return v.visit(ctx, path, nil) }
	}
	month := page(chief, monthPage())
	for _, m := range []struct {
		name   string
		rounds int
		do     func() error
	}{
		{"report, right after the first start", 1, month},
		{"report", rounds, month},
		{"report, 16 at once", rounds, func() error { return poll.InParallel(make([]int, 16), func(int) error { return month() }) }},
		{"report, list of months", rounds, page(chief, "/laporan")},
		{"page: Hari ini", rounds, page(one, "/")},
		{"page: Hari ini of the head", rounds, page(chief, "/")},
		{"page: tasks", rounds, page(one, "/?bagian=nanti")},
		{"page: list of cases", rounds, page(one, wholeList)},
		{"page: list of cases of the head", rounds, page(chief, wholeList)},
		{"page: one case", rounds, page(one, one.cases[0])},
		{"search", rounds, func() error { return o.search(ctx, one) }},
		{"open a case", rounds, func() error { return o.openCase(ctx) }},
		{"backup", 1, func() error { return backUpToNowhere(ctx, o.Session(o.only.Code, demo.Admin), recipient) }},
	} {
		var took []time.Duration
		for range m.rounds {
			err := one.writeNote(ctx, "conference")
			if err != nil {
				return nil, fmt.Errorf("%s: %w", m.name, err)
			}
			began := time.Now()
			if err := m.do(); err != nil {
				return nil, fmt.Errorf("%s: %w", m.name, err)
			}
			took = append(took, time.Since(began))
		}
		slices.Sort(took)
		tell(m.name, took[len(took)/2])
	}
	took, err := o.reportAfterRestart(ctx, one)
	if err != nil {
		return nil, fmt.Errorf("report after a restart: %w", err)
	}
	tell("report, right after a restart", took)
	return all, nil
}

// reportAfterRestart stops the node in order and starts it. The report has to count a note from
// before the stop and one from after the start.
func (o *benchOffice) reportAfterRestart(ctx context.Context, one *benchVisitor) (time.Duration, error) {
	if err := errors.Join(one.writeNote(ctx, "conference"), o.StopAll()); err != nil {
		return 0, err
	}
	if err := o.startUp(ctx); err != nil {
		return 0, err
	}
	one, err1 := o.signIn(ctx, o.logins[0], ownList)
	chief, err2 := o.signIn(ctx, "kepala", wholeList)
	if err := errors.Join(err1, err2); err != nil {
		return 0, err
	}
	if err := one.writeNote(ctx, "conference"); err != nil {
		return 0, err
	}
	began := time.Now()
	err := chief.visit(ctx, monthPage(), nil)
	return time.Since(began), err
}

// chooseRecoveryKey has the admin ask for a new key and the head confirm it.
func (o *benchOffice) chooseRecoveryKey(ctx context.Context) (recipient string, err error) {
	code := o.only.Code
	proven, err := o.As(code, "").CreateToken(ctx, client.CreateTokenInput{
		Login:    "admin",
		Password: o.State.Password,
		Label:    "bench",
		Scopes:   []string{"read", "node", "stepup"},
	})
	if err != nil {
		return "", err
	}
	o.only.Tokens[demo.Admin] = proven.Token
	if recipient, _, err = recoverykey.New(); err != nil {
		return "", err
	}
	_ = backUpToNowhere(ctx, o.As(code, demo.Admin), recipient) // refused until the head has confirmed
	asked, err := o.As(code, demo.Head).ListSeconds(ctx)
	for _, s := range asked.Items {
		if s.Confirmed.IsZero() && err == nil {
			_, err = o.As(code, demo.Head).ConfirmSecond(ctx, s.ID)
		}
	}
	return recipient, err
}

func backUpToNowhere(ctx context.Context, c *client.Client, recipient string) error {
	file, err := c.Backup(ctx, client.BackupInput{Recipient: recipient})
	if err != nil {
		return err
	}
	_, err = io.Copy(io.Discard, file)
	return errors.Join(err, file.Close())
}
