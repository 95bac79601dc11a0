package backup

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// A machine tells on which devices a folder lies. Two partitions or volumes of one disk fail together.
type machine struct {
	sys       string // where sysfs is mounted
	mountInfo string
}

var thisMachine = machine{sys: "/sys", mountInfo: "/proc/self/mountinfo"}

// isApart reports whether dir outlives a restart, and shares no device with the others.
func (m machine) isApart(dir string, others ...string) bool {
	var fs unix.Statfs_t
	if unix.Statfs(dir, &fs) == nil && (fs.Type == unix.TMPFS_MAGIC || fs.Type == unix.RAMFS_MAGIC) {
		return false
	}
	own := m.devicesOf(dir, 0)
	for _, other := range others {
		if slices.ContainsFunc(m.devicesOf(other, 0), func(device string) bool { return slices.Contains(own, device) }) {
			return false
		}
	}
	return true
}

// deepestStack bounds loop devices inside one another.
const deepestStack = 8

// devicesOf returns the file system of path, and the whole disks below it. A network share has none.
func (m machine) devicesOf(path string, depth int) []string {
	var stat unix.Stat_t
	if depth > deepestStack || unix.Stat(path, &stat) != nil {
		return nil
	}
	return append(m.disksOf(path, stat.Dev, depth), fmt.Sprint("file system ", stat.Dev))
}

func (m machine) disksOf(path string, number uint64, depth int) []string {
	if unix.Major(number) != 0 {
		return m.disksBelow(filepath.Join(m.sys, "dev", "block", fmt.Sprintf("%d:%d", unix.Major(number), unix.Minor(number))), depth)
	}
	system, source := m.mountOf(path) // Btrfs and ZFS number their volumes by themselves
	if system == "zfs" {
		pool, _, _ := strings.Cut(source, "/")
		return []string{"pool " + pool}
	}
	if !strings.HasPrefix(source, "/dev/") {
		return nil
	}
	return m.disksBelow(m.blockNamed(source), depth)
}

// blockNamed finds a device in sysfs by its name, because the service's /dev has no disks.
func (m machine) blockNamed(source string) string {
	if target, err := filepath.EvalSymlinks(source); err == nil {
		source = target
	}
	mapped, _ := filepath.Glob(filepath.Join(m.sys, "class", "block", "dm-*")) // the pattern is right
	for _, block := range mapped {
		name, _ := os.ReadFile(filepath.Join(block, "dm", "name")) // without one it does not match
		if source == "/dev/mapper/"+strings.TrimSpace(string(name)) {
			return block
		}
	}
	return filepath.Join(m.sys, "class", "block", filepath.Base(source))
}

var networkSystems = []string{"nfs", "nfs4", "cifs", "smb3", "ceph", "fuse.sshfs", "fuse.rclone", "fuse.glusterfs"}

// isUnknown reports whether two folders may share a disk although isApart finds none.
func (m machine) isUnknown(dir, other string) bool {
	if system, _ := m.mountOf(dir); slices.Contains(networkSystems, system) {
		return false
	}
	isDisk := filepath.IsAbs // its folder in sysfs
	return !slices.ContainsFunc(m.devicesOf(dir, 0), isDisk) || !slices.ContainsFunc(m.devicesOf(other, 0), isDisk)
}

// disksBelow follows a block device in sysfs through partitions, LVM, LUKS, RAID and loop files.
func (m machine) disksBelow(block string, depth int) (disks []string) {
	block, err := filepath.EvalSymlinks(block)
	if err != nil {
		return nil
	}
	if _, err := os.Stat(filepath.Join(block, "partition")); err == nil {
		block = filepath.Dir(block)
	}
	if file, err := os.ReadFile(filepath.Join(block, "loop", "backing_file")); err == nil {
		return append(m.devicesOf(strings.TrimSpace(string(file)), depth+1), block)
	}
	lower, _ := filepath.Glob(filepath.Join(block, "slaves", "*")) // the pattern is right
	for _, device := range lower {
		disks = append(disks, m.disksBelow(device, depth)...)
	}
	return append(disks, block)
}

// mountOf returns the type and the source of the file system that is mounted at path or above it.
func (m machine) mountOf(path string) (kind, source string) {
	path, _ = filepath.EvalSymlinks(path) // a failure leaves no mount point that fits
	path, _ = filepath.Abs(path)
	text, _ := os.ReadFile(m.mountInfo)
	longest := -1
	for line := range strings.Lines(string(text)) {
		before, after, _ := strings.Cut(line, " - ")
		mount, system := strings.Fields(before), strings.Fields(after)
		if len(mount) < 5 || len(system) < 2 {
			continue
		}
		point := strings.TrimSuffix(strings.ReplaceAll(mount[4], `\040`, " "), "/")
		if strings.HasPrefix(path+"/", point+"/") && len(point) >= longest {
			kind, source, longest = system[0], system[1], len(point)
		}
	}
	return kind, source
}
