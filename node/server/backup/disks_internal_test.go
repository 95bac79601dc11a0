package backup

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestPartitionsAndVolumesOfOneDiskAreOneDevice(t *testing.T) {
	m := machine{sys: t.TempDir()}
	at := func(path string) string { return filepath.Join(m.sys, path) }
	var err error
	for _, partition := range []string{"sda/sda1", "sda/sda2", "sdb/sdb1"} {
		err = errors.Join(err, os.MkdirAll(at(partition), 0o700), os.WriteFile(at(partition+"/partition"), nil, 0o600))
	}
	for volume, lower := range map[string]string{"luks": "sda/sda2", "lvm": "luks"} {
		err = errors.Join(err, os.MkdirAll(at(volume+"/slaves"), 0o700), os.Symlink(at(lower), at(volume+"/slaves/lower")))
	}
	if err != nil {
		t.Fatal(err)
	}
	for device, isOnSDA := range map[string]bool{"sda": true, "sda/sda1": true, "lvm": true, "sdb/sdb1": false, "nothing": false} {
		if disks := m.disksBelow(at(device), 0); slices.Contains(disks, at("sda")) != isOnSDA {
			t.Errorf("%s lies on %v", device, disks)
		}
	}
}

func TestMemoryAndTheSameFileSystemAreNoOtherDisk(t *testing.T) {
	if thisMachine.isApart("/dev/shm", "/") {
		t.Error("memory counts as a disk")
	}
	if thisMachine.isApart(".", "..") {
		t.Error("a folder is apart from its parent")
	}
}

// The two folders stand for volumes, because neither has a device number.
func TestTheDeviceOfAVolumeWithoutANumberComesFromItsMount(t *testing.T) {
	const data, second = "/dev/shm", "/proc"
	m := machine{sys: t.TempDir(), mountInfo: filepath.Join(t.TempDir(), "mountinfo")}
	must := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, block := range []string{"one", "two", "dm-0/dm", "dm-0/slaves"} {
		must(os.MkdirAll(filepath.Join(m.sys, "class/block", block), 0o700))
	}
	must(os.WriteFile(filepath.Join(m.sys, "class/block/dm-0/dm/name"), []byte("invented\n"), 0o600))
	must(os.Symlink("../../one", filepath.Join(m.sys, "class/block/dm-0/slaves/one")))
	for _, tt := range []struct{ data, second, want string }{
		{"btrfs /dev/one", "btrfs /dev/one", "same"},
		{"btrfs /dev/one", "btrfs /dev/mapper/invented", "same"},
		{"btrfs /dev/one", "btrfs /dev/two", "apart"},
		{"btrfs /dev/one", "btrfs /dev/three", "unknown"},
		{"zfs tank/data", "zfs tank/copy", "same"},
		{"zfs tank/data", "zfs other/copy", "unknown"},
		{"zfs tank/data", "cifs //server/share", "apart"},
	} {
		mounts := "1 0 0:30 / / rw - " + tt.data + " rw\n2 1 0:31 / " + second + " rw shared:1 - " + tt.second + " rw\n"
		must(os.WriteFile(m.mountInfo, []byte(mounts), 0o600))
		got := "apart"
		if !m.isApart(second, data) {
			got = "same"
		} else if m.isUnknown(second, data) {
			got = "unknown"
		}
		if got != tt.want {
			t.Errorf("%+v: %s", tt, got)
		}
	}
}
