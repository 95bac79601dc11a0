package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
)

// startOptions say what happens between two starts.
type startOptions struct {
	clean, cold bool
	idle        time.Duration
}

func (a Commands) benchStart() *cobra.Command {
	var flags officeFlags
	var opt startOptions
	cmd := &cobra.Command{
		Use:   "start",
		Short: a.T("dari kill -9 sampai daftar tugas dan laporan bulanan tampil", "from kill -9 to the task list and the monthly report"),
	}
	a.addOfficeFlags(cmd, &flags, 20_000, 5)
	cmd.Flags().BoolVar(&opt.clean, "clean", false, a.T("hentikan dengan tertib, bukan kill -9", "stop cleanly instead of kill -9"))
	cmd.Flags().BoolVar(&opt.cold, "cold", false,
		a.T("baca semua dari disk, seperti sesudah listrik padam", "read everything from the disk, as after a power cut"))
	cmd.Flags().DurationVar(&opt.idle, "idle", 0,
		a.T("ukur juga memori setelah menganggur selama ini", "also measure memory after idling so long"))
	return a.benchFleet(cmd, &flags.in, func(ctx context.Context) ([]finding, error) {
		err := cmp.Or(exit.CheckRange("--cases", flags.cases, 10, 2_000_000), exit.CheckRange("--rounds", flags.rounds, 1, 1000))
		if err != nil {
			return nil, err
		}
		plan := officePlan{Staff: 5, Cases: flags.cases}
		return a.inTurns(ctx, flags, plan, func(o *benchOffice) ([]finding, error) { return o.startRound(ctx, opt) })
	})
}

func (o *benchOffice) startRound(ctx context.Context, opt startOptions) ([]finding, error) {
	if opt.clean { // this program itself must have stopped, with the report counted
		_, _, err := o.firstPages(ctx)
		if err := errors.Join(err, o.StopAll()); err != nil {
			return nil, err
		}
	}
	if opt.cold {
		if err := dropFromPageCache(o.Folder(o.only.Code)); err != nil {
			return nil, err
		}
	}
	all, worker, err := o.firstPages(ctx)
	if err != nil {
		return nil, err
	}
	if opt.idle > 0 {
		err1 := poll.Pause(ctx, opt.idle)
		memory, err2 := resident(o.Processes[o.only.Code])
		if err := cmp.Or(err1, err2); err != nil {
			return nil, err
		}
		all = append(all, finding{Name: "memory of its own, idle", N: float64(memory.own) / (1 << 20), Unit: "MiB"})
	}
	for range ownCases { // work that only the journal has at the crash
		if err := worker.writeNote(ctx, "conference"); err != nil {
			return nil, err
		}
	}
	return all, o.crash()
}

// firstPages starts the node. A worker signs in and opens the task list, and then the head opens the report.
func (o *benchOffice) firstPages(ctx context.Context) (all []finding, worker *benchVisitor, err error) {
	began := time.Now()
	if err := o.startUntilReady(ctx); err != nil {
		return nil, nil, err
	}
	if worker, err = o.signIn(ctx, o.logins[0], ownList); err != nil {
		return nil, nil, err
	}
	err1 := worker.visit(ctx, "/?bagian=nanti", nil)
	tasks := time.Since(began)
	cpu, err2 := cpuSeconds(o.Processes[o.only.Code].Cmd.Process.Pid)
	head, err3 := o.signIn(ctx, "kepala", wholeList)
	if err := errors.Join(err1, err2, err3); err != nil {
		return nil, nil, err
	}
	began = time.Now()
	err = head.visit(ctx, monthPage(), nil)
	return []finding{
		{Name: "start until the task list", N: tasks.Seconds(), Unit: "s"},
		{Name: "processor time until then", N: cpu, Unit: "s"},
		{Name: "the monthly report after that", N: time.Since(began).Seconds(), Unit: "s"},
	}, worker, err
}

func (o *benchOffice) startUntilReady(ctx context.Context) error {
	if err := o.Start(ctx, o.only); err != nil {
		return err
	}
	process := o.Processes[o.only.Code]
	return poll.Within(ctx, patience, "the task list", func() (bool, error) {
		select {
		case <-process.Done:
			return false, process.ExitReport()
		default:
			h, err := o.Session(o.only.Code, "").Healthz(ctx)
			return err == nil && h.Ready, nil
		}
	})
}

// crash is kill -9.
func (o *benchOffice) crash() error {
	return errors.Join(o.Processes[o.only.Code].Cmd.Process.Kill(), o.StopAll())
}

// cpuSeconds is the processor time that a running process has used.
func cpuSeconds(pid int) (float64, error) {
	const ticksPerSecond, userField = 100, 11 // see proc_pid_stat(5); counted after the name
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
	if len(fields) <= userField+1 {
		return 0, errors.Join(errors.New("the system does not tell the processor time of a process"), err)
	}
	user, err1 := strconv.ParseFloat(fields[userField], 64)
	system, err2 := strconv.ParseFloat(fields[userField+1], 64)
	return (user + system) / ticksPerSecond, errors.Join(err1, err2)
}
