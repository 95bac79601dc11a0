package datadir

import (
	"os"
	"path"
	"runtime/debug"
	"strconv"
	"strings"
)

// cgroupFiles name the figures of memory in one version of control groups.
type cgroupFiles struct {
	mount, limit, used string
	cache              []string // in memory.stat: pages of files, which the kernel takes back at need
}

// cgroupVersions has versions 2 and 1, by the controller that /proc/self/cgroup names.
var cgroupVersions = map[string]cgroupFiles{
	"":       {"sys/fs/cgroup", "memory.max", "memory.current", []string{"active_file", "inactive_file"}},
	"memory": {"sys/fs/cgroup/memory", "memory.limit_in_bytes", "memory.usage_in_bytes", []string{"total_active_file", "total_inactive_file"}},
}

// MemoryUnder returns the bytes of memory that this process can still get, and may have at most, by the
// files below root. In a container /proc/meminfo describes the host, and the limit is that of the
// control group or of one above it.
func MemoryUnder(root string) (available, total uint64) {
	info := path.Join(root, "proc/meminfo")
	available, total = procNumber(info, "MemAvailable:")<<10, procNumber(info, "MemTotal:")<<10
	groups, _ := os.ReadFile(path.Join(root, "proc/self/cgroup")) // without it there is no limit
	for line := range strings.Lines(string(groups)) {
		_, rest, _ := strings.Cut(strings.TrimSpace(line), ":")
		controller, group, _ := strings.Cut(rest, ":")
		files, more := cgroupVersions[controller]
		for group = path.Clean("/" + group); more; group, more = path.Dir(group), group != "/" {
			if free, limit := files.read(path.Join(root, files.mount, group)); limit > 0 {
				available, total = min(available, free), min(total, limit)
			}
		}
	}
	return available, total
}

// read returns a limit of 0 for a group that has none.
func (f cgroupFiles) read(dir string) (free, limit uint64) {
	number := func(name string) uint64 {
		text, _ := os.ReadFile(path.Join(dir, name))
		n, _ := strconv.ParseUint(strings.TrimSpace(string(text)), 10, 64) // "max" gives 0
		return n
	}
	const unlimited = 1 << 62 // version 1 writes a number above this
	if limit = number(f.limit); limit == 0 || limit > unlimited {
		return 0, 0
	}
	used := number(f.used)
	for _, label := range f.cache {
		used -= min(used, procNumber(path.Join(dir, "memory.stat"), label))
	}
	return limit - min(limit, used), limit
}

// KeepWithinMemory has the garbage collector work harder before the process reaches the memory limit
// of its container, service or machine. It holds for the whole process, so the program calls it and
// no node does. GOMEMLIMIT takes precedence.
func KeepWithinMemory() {
	if _, total := MemoryUnder("/"); total > 0 && os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(int64(total / 10 * 9))
	}
}
