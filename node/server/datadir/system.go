package datadir

import (
	"fmt"
	"math"
	"net"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"serasi/node/platform/store"

	"golang.org/x/sys/unix"
)

// A System answers what the health checks ask about the computer. A nil field asks
// the operating system.
type System struct {
	Room       func(dir string) (free, total uint64, err error) // of the disk, in bytes
	Inodes     func(dir string) (free, total uint64)            // of the disk; a total of 0 is no limit, or unknown
	Memory     func() (available, total uint64)                 // in bytes; a total of 0 is unknown
	Networked  func() bool                                      // an interface other than the loopback has an address
	Goroutines func() int
	Disk       func() (string, error)     // what tells the data folder from a copy of it
	Addresses  func() ([]net.Addr, error) // of the interfaces
}

// SystemOf returns c.Tuning.System with the operating system in place of nil fields.
// Disk stays nil, because its default needs the database.
func SystemOf(c Config) System {
	s := c.Tuning.System
	if s.Room == nil {
		s.Room = freeSpace
	}
	if s.Inodes == nil {
		s.Inodes = inodes
	}
	if s.Memory == nil {
		s.Memory = memory
	}
	if s.Networked == nil {
		s.Networked = networked
	}
	if s.Addresses == nil {
		s.Addresses = net.InterfaceAddrs
	}
	if s.Goroutines == nil {
		s.Goroutines = runtime.NumGoroutine
	}
	return s
}

// freeSpace is what an unprivileged process may still write to the disk of dir, and
// the size of that disk.
func freeSpace(dir string) (free, total uint64, err error) {
	var fs unix.Statfs_t
	if err := unix.Statfs(dir, &fs); err != nil {
		return 0, 0, fmt.Errorf("free space of %s: %w", dir, err)
	}
	return fs.Bavail * uint64(fs.Bsize), fs.Blocks * uint64(fs.Bsize), nil
}

func inodes(dir string) (free, total uint64) {
	var fs unix.Statfs_t
	if err := unix.Statfs(dir, &fs); err != nil {
		return 0, 0
	}
	return fs.Ffree, fs.Files
}

// memory returns the bytes of memory that are available, and that the process may have at most.
func memory() (available, total uint64) {
	return MemoryUnder("/")
}

// BytesWritten returns how much this process has written to disks, or 0 if the
// system does not say.
func BytesWritten() uint64 { return procNumber("/proc/self/io", "write_bytes:") }

// procNumber returns the number behind a label in a file of /proc, or 0.
func procNumber(file, label string) (n uint64) {
	text, _ := os.ReadFile(file)
	for line := range strings.Lines(string(text)) {
		if fields := strings.Fields(line); len(fields) > 1 && fields[0] == label {
			n, _ = strconv.ParseUint(fields[1], 10, 64)
		}
	}
	return n
}

// networked reports whether an interface other than the loopback has an address.
func networked() bool {
	addrs, err := net.InterfaceAddrs()
	if err != nil {
		return true // nobody knows
	}
	return slices.ContainsFunc(addrs, func(a net.Addr) bool {
		ip, ok := a.(*net.IPNet)
		return ok && !ip.IP.IsLoopback() && !ip.IP.IsLinkLocalUnicast()
	})
}

// Spare returns the bytes that are free on the disk beyond the store's reserve. Where the system does not say, the
// write will.
func (f *Folder) Spare() uint64 {
	free, _, err := SystemOf(f.Config).Room(f.Config.Dir)
	if err != nil {
		return math.MaxUint64
	}
	return free - min(free, store.Reserve(f.Config.Tuning.MinFree))
}
