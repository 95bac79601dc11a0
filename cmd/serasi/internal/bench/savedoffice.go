package bench

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/demo"
)

// officeFlags are the flags of the benchmarks that can keep their invented balai, and run two programs on it.
type officeFlags struct {
	in, keep, beside string
	cases, rounds    int
}

func (a Commands) addOfficeFlags(cmd *cobra.Command, f *officeFlags, cases, rounds int) {
	cmd.Flags().IntVar(&f.cases, "cases", cases, a.T("banyaknya kasus karangan", "invented cases"))
	cmd.Flags().IntVar(&f.rounds, "rounds", rounds, a.T("ulangan tiap angka; mediannya ditampilkan", "rounds; their median is shown"))
	cmd.Flags().StringVar(&f.keep, "keep", "",
		a.T("simpan balai karangan di folder baru ini, atau pakai lagi", "keep the invented balai in this new folder, or use it again"))
	cmd.Flags().StringVar(&f.beside, "beside", "",
		a.T("program serasi lain yang diukur bergantian", "another serasi program to measure in turns"))
}

// A savedOffice describes a folder that --keep made.
type savedOffice struct {
	Plan          officePlan
	State         *demo.State
	Logins, Names []string
}

const savedOfficeFile = "bench.json"

// inTurns makes or reopens a balai, and measures it in rounds with each program. The node is stopped
// before and after each round.
func (a Commands) inTurns(
	ctx context.Context, flags officeFlags, plan officePlan, round func(*benchOffice) ([]finding, error),
) (_ []finding, err error) {
	if flags.beside != "" {
		path, err := exec.LookPath(flags.beside)
		if err != nil {
			return nil, exit.Usagef("--beside", "%s: %s", flags.beside, a.T("bukan program", "is not a program"))
		}
		if flags.beside, err = filepath.Abs(path); err != nil {
			return nil, err
		}
	}
	if flags.keep == "" {
		scratch, err := os.MkdirTemp(flags.in, "serasi-bench-")
		if err != nil {
			return nil, err
		}
		defer func() { _ = os.RemoveAll(scratch) }()
		flags.keep = filepath.Join(scratch, "balai")
	}
	o, err := a.openOffice(ctx, flags.keep, plan)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, o.StopAll()) }()
	return o.takeTurns(ctx, flags.rounds, flags.beside, round)
}

func (a Commands) openOffice(ctx context.Context, dir string, plan officePlan) (*benchOffice, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	if _, err := os.Lstat(dir); errors.Is(err, fs.ErrNotExist) {
		save := func(f *Fleet) ([]finding, error) { return nil, f.saveOffice(ctx, dir, plan) }
		if _, err := a.withFleet(ctx, filepath.Dir(dir), 1, "lan", save); err != nil {
			return nil, err
		}
	}
	var saved savedOffice
	text, err := os.ReadFile(filepath.Join(dir, savedOfficeFile))
	if err != nil || json.Unmarshal(text, &saved) != nil || saved.Plan != plan || saved.State == nil || len(saved.State.Nodes) != 1 {
		return nil, exit.Usagef("--keep", "%s: %s", dir, a.T("tidak dibuat oleh perintah ini dengan ukuran ini; sebutkan folder baru",
			"was not made by this command with these sizes; name a new folder"))
	}
	f := a.newFleet(dir, "lan")
	f.State = saved.State
	return &benchOffice{Fleet: f, only: f.State.Nodes[0], logins: saved.Logins, names: saved.Names}, nil
}

func (f *Fleet) saveOffice(ctx context.Context, dir string, plan officePlan) error {
	o, err := f.fillOffice(ctx, plan)
	if err != nil {
		return err
	}
	text, err := json.Marshal(savedOffice{plan, f.State, o.logins, o.names})
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(f.Dir, savedOfficeFile), text, 0o600); err != nil {
		return err
	}
	return os.Rename(f.Dir, dir)
}
