package bench

import (
	"context"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
)

// diskOfANode is what an empty node takes: its journals, a file of the raft log and its reserve are written beforehand.
const diskOfANode = 160e6

// checkRoomFor refuses at once what would fill the disk after a quarter of an hour.
func (a Commands) checkRoomFor(nodes int, dir string) error {
	var fs syscall.Statfs_t
	if err := syscall.Statfs(dir, &fs); err != nil {
		return err
	}
	if free, needed := float64(fs.Bavail)*float64(fs.Bsize), float64(nodes+2)*diskOfANode; free < needed {
		return exit.Errorf(a.T("%d server perlu %.1f GB, dan di %s tersisa %.1f GB: kurangi --nodes, atau pilih disk lain dengan --in",
			"%d nodes need %.1f GB, and %s has %.1f GB free: take fewer --nodes, or another disk with --in"), nodes, needed/1e9, dir, free/1e9)
	}
	return nil
}

// crowded reports whether this machine has too few cores for what all nodes do at once. Their handshakes would
// miss the time-outs and begin again for ever, so a crowded fleet does one thing after the other.
func (f *Fleet) crowded() bool { return len(f.State.Nodes) > 25*runtime.NumCPU() }

// inTurn has each node do something; in a crowded fleet a few at a time.
func (f *Fleet) inTurn(ctx context.Context, do func(*demo.Node) error) error {
	for few := range slices.Chunk(f.State.Nodes, 10) {
		if err := f.awaitCalm(ctx); err != nil {
			return err
		}
		for _, n := range few {
			if err := do(n); err != nil {
				return fmt.Errorf("%s: %w", n.Code, err)
			}
		}
	}
	return nil
}

// awaitCalm lets a crowded fleet work off what it has to do: it waits until the processor has had time to spare for
// two seconds, but not for ever, since other programs may take it.
func (f *Fleet) awaitCalm(ctx context.Context) error {
	for end := time.Now().Add(2 * time.Minute); f.crowded() && time.Now().Before(end); {
		idle, all := processorTicks()
		if err := poll.Pause(ctx, 2*time.Second); err != nil {
			return err
		}
		if idleNow, allNow := processorTicks(); 25*(idleNow-idle) >= allNow-all {
			break
		}
	}
	return nil
}

// processorTicks counts the time of all cores, and that in which they were idle. Both are 0 where the system does not tell.
func processorTicks() (idle, all uint64) {
	stat, _ := os.ReadFile("/proc/stat")
	line, _, _ := strings.Cut(string(stat), "\n")
	for i, field := range strings.Fields(line) {
		ticks, _ := strconv.ParseUint(field, 10, 64) // the first is a name
		if all += ticks; i == 4 || i == 5 {
			idle += ticks
		}
	}
	return idle, all
}
