package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/sys/unix"

	"serasi/cmd/serasi/internal/cli/exit"
)

// A cheapMachine runs a node on one core, with little memory and a slow fsync.
type cheapMachine struct {
	memoryMiB, fsyncMS int
	wrapper            []string // the command before the node's
	cgroup             string   // "" if the kernel gave none
}

func (a Commands) benchCheap() *cobra.Command {
	var flags officeFlags
	var m cheapMachine
	var people, seconds, think int
	cmd := &cobra.Command{
		Use: "cheap",
		Short: a.T("data lima tahun di komputer murah: satu inti, memori kecil, disk lambat",
			"five years of work on a cheap machine: one core, little memory, a slow disk"),
	}
	a.addOfficeFlags(cmd, &flags, 5_000, 1)
	cmd.Flags().IntVar(&people, "people", 50, a.T("petugas yang bekerja", "people at work"))
	cmd.Flags().IntVar(&seconds, "seconds", 60, a.T("lama mereka bekerja", "how long they work"))
	cmd.Flags().IntVar(&think, "pause-ms", 5_000,
		a.T("jeda rata-rata antara dua klik seseorang", "mean pause between two clicks of one person"))
	cmd.Flags().IntVar(&m.memoryMiB, "memory-limit-mib", 512, a.T("batas memori server; 0: tanpa batas", "the node's memory limit; 0: none"))
	cmd.Flags().IntVar(&m.fsyncMS, "fsync-ms", 20, a.T("tambahan waktu tiap fsync; perlu strace", "time added to each fsync; needs strace"))
	return a.benchFleet(cmd, &flags.in, func(ctx context.Context) (_ []finding, err error) {
		err = cmp.Or(exit.CheckRange("--people", people, 3, 1000), exit.CheckRange("--cases", flags.cases, 12*people, 2_000_000),
			exit.CheckRange("--seconds", seconds, 1, 3600), exit.CheckRange("--pause-ms", think, 1, 1000*seconds),
			exit.CheckRange("--memory-limit-mib", m.memoryMiB, 0, 1<<20), exit.CheckRange("--fsync-ms", m.fsyncMS, 0, 1000),
			exit.CheckRange("--rounds", flags.rounds, 1, 1000))
		if err != nil {
			return nil, err
		}
		if _, err := exec.LookPath("strace"); err != nil && m.fsyncMS > 0 {
			return nil, exit.Usagef("--fsync-ms", "%s", a.T("pasang strace, atau isi 0", "install strace, or give 0"))
		}
		if err := m.setUp(); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, m.tearDown()) }()
		plan := officePlan{Staff: people - 1, Cases: flags.cases, Years: true} // and the head
		return a.inTurns(ctx, flags, plan, func(o *benchOffice) ([]finding, error) {
			return m.round(ctx, o, time.Duration(seconds)*time.Second, time.Duration(think)*time.Millisecond)
		})
	})
}

// round is a morning after a power cut.
func (m *cheapMachine) round(ctx context.Context, o *benchOffice, long, think time.Duration) ([]finding, error) {
	o.Wrapper = m.wrapper
	if err := dropFromPageCache(o.Folder(o.only.Code)); err != nil { // pages that others have read would not count for the limit
		return nil, err
	}
	start, _, err := o.firstPages(ctx)
	if err != nil {
		return nil, err
	}
	endWatch := watchMemory(o.Processes[o.only.Code], m.memoryMiB)
	pages, err := o.workingHours(ctx, long, think, func(context.Context) error { return nil })
	var saves []finding
	if err == nil {
		saves, err = o.timeSaves(ctx)
	}
	memory, overLimit := endWatch()
	for i := range memory {
		if m.cgroup != "" {
			memory[i].Note += ", enforced by a cgroup"
		} else {
			memory[i].Note += ", for Go only: the kernel gave no cgroup"
		}
	}
	crashed := o.crash()
	return slices.Concat(start, pages, saves, memory), cmp.Or(err, overLimit, crashed)
}

// setUp builds the wrapper. Each command in it replaces itself with the next, so the node keeps the process id.
func (m *cheapMachine) setUp() error {
	var allowed unix.CPUSet
	if err := unix.SchedGetaffinity(0, &allowed); err != nil {
		return fmt.Errorf("list the cores: %w", err)
	}
	core := 0
	for !allowed.IsSet(core) {
		core++
	}
	if m.fsyncMS > 0 {
		m.wrapper = []string{
			"strace", "--daemonize", "--follow-forks", "--seccomp-bpf", "--output=/dev/null",
			"--trace=fsync,fdatasync", fmt.Sprintf("--inject=fsync,fdatasync:delay_exit=%dms", m.fsyncMS),
		}
	}
	m.wrapper = append(m.wrapper, "taskset", "--cpu-list", strconv.Itoa(core))
	if m.memoryMiB == 0 {
		return nil
	}
	m.cgroup = newMemoryCgroup(int64(m.memoryMiB) << 20)
	if m.cgroup == "" {
		m.wrapper = append(m.wrapper, "env", fmt.Sprintf("GOMEMLIMIT=%dMiB", m.memoryMiB*9/10))
	} else {
		m.wrapper = append(m.wrapper, "sh", "-c", `echo $$ >"$0/cgroup.procs" && exec "$@"`, m.cgroup)
	}
	return nil
}

func (m *cheapMachine) tearDown() error {
	if m.cgroup == "" {
		return nil
	}
	return os.Remove(m.cgroup)
}

// ownCgroups matches the lines of /proc/self/cgroup for the memory controller of version 1, and for version 2.
var ownCgroups = regexp.MustCompile(`(?m)^\d+:(memory|):(.*)$`)

// newMemoryCgroup makes a control group below that of this process, so that outer limits still hold. It
// returns "" if that is not allowed.
func newMemoryCgroup(limit int64) string {
	limitFiles := map[string]string{"memory": "memory.limit_in_bytes", "": "memory.max"}
	groups, _ := os.ReadFile("/proc/self/cgroup") // without it there is none
	for _, match := range ownCgroups.FindAllStringSubmatch(string(groups), -1) {
		dir, err := os.MkdirTemp(filepath.Join("/sys/fs/cgroup", match[1], match[2]), "serasi-bench-")
		if err != nil {
			continue
		}
		file := filepath.Join(dir, limitFiles[match[1]])
		if _, err := os.Stat(file); err == nil && os.WriteFile(file, fmt.Append(nil, limit), 0o600) == nil {
			return dir
		}
		_ = os.Remove(dir) // it is empty
	}
	return ""
}

// dropFromPageCache makes the next reader of the files in dir fetch them from the disk.
func dropFromPageCache(dir string) error {
	return filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		file, err := os.Open(path)
		if err != nil {
			return err
		}
		return errors.Join(unix.Fadvise(int(file.Fd()), 0, 0, unix.FADV_DONTNEED), file.Close())
	})
}
