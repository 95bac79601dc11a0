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

func TestTheDeviceOfAVolumeWithoutANumberComesFromItsMount(t *testing.T) {
	m, dir := machine{mountInfo: filepath.Join(t.TempDir(), "mountinfo")}, t.TempDir()
	mounts := "1 0 0:30 / / rw - btrfs /dev/sda2 rw\n2 1 0:31 / " + dir + " rw shared:1 - cifs //server/share rw\n"
	if err := os.WriteFile(m.mountInfo, []byte(mounts), 0o600); err != nil {
		t.Fatal(err)
	}
	if outside, share := m.sourceOf(filepath.Dir(dir)), m.sourceOf(dir); outside != "/dev/sda2" || share != "" {
		t.Errorf("the sources are %q and %q", outside, share)
	}
}
