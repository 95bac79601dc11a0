package bench

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"unsafe"

	"github.com/prometheus/procfs"
	"golang.org/x/sys/unix"
)

// A syncCounter has the kernel count the calls of fsync and fdatasync of a process, so it works with any release.
type syncCounter struct{ events []*os.File }

func countSyncs(pid int) (*syncCounter, error) {
	threads, err := procfs.AllThreads(pid)
	if err != nil {
		return nil, err
	}
	c := &syncCounter{}
	for _, call := range []string{"fsync", "fdatasync"} {
		if err := c.watch(call, threads); err != nil {
			c.close()
			return nil, err
		}
	}
	return c, nil
}

// watch also counts the threads that these start later.
func (c *syncCounter) watch(call string, threads procfs.Procs) error {
	text, err := os.ReadFile("/sys/kernel/tracing/events/syscalls/sys_enter_" + call + "/id")
	if err != nil {
		return err
	}
	id, err := strconv.ParseUint(strings.TrimSpace(string(text)), 10, 64)
	if err != nil {
		return err
	}
	attr := unix.PerfEventAttr{Type: unix.PERF_TYPE_TRACEPOINT, Config: id, Bits: unix.PerfBitInherit}
	attr.Size = uint32(unsafe.Sizeof(attr))
	for _, thread := range threads {
		fd, err := unix.PerfEventOpen(&attr, thread.PID, -1, -1, unix.PERF_FLAG_FD_CLOEXEC)
		if errors.Is(err, unix.ESRCH) { // the thread has ended
			continue
		}
		if err != nil {
			return fmt.Errorf("count %s: %w", call, err)
		}
		c.events = append(c.events, os.NewFile(uintptr(fd), call))
	}
	return nil
}

func (c *syncCounter) read() (float64, error) {
	var sum uint64
	for _, event := range c.events {
		var count uint64
		if err := binary.Read(event, binary.NativeEndian, &count); err != nil {
			return 0, err
		}
		sum += count
	}
	return float64(sum), nil
}

func (c *syncCounter) close() {
	for _, event := range c.events {
		_ = event.Close() // it was only read
	}
}
