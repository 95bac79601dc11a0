package rootkey

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"serasi/node/platform/vault"
	"serasi/node/tests/nodetest/hosts"
)

var (
	key          = []byte("an invented root key\n")
	byChip       = Choice{Protection: Chip}
	onDisk       = Choice{Protection: Disk}
	byPassphrase = Choice{Protection: Passphrase, Passphrase: []byte("four trees at the shore")}
	byAnother    = Choice{Protection: Passphrase, Passphrase: []byte("three boats in the bay")}
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A machine has the real systemd-creds with a host key of its own, and may have a software TPM.
type machine struct {
	Store
	t          *testing.T
	dir        string
	removeChip func()
}

func newMachine(t *testing.T) *machine {
	if _, err := exec.LookPath("systemd-creds"); err != nil {
		t.Skip("not tried, for want of systemd-creds: " + t.Name())
	}
	dir, err := os.MkdirTemp("", "key") // the path of t.TempDir can be too long for a socket
	must(t, err)
	t.Cleanup(func() { must(t, os.RemoveAll(dir)) })
	t.Setenv("SYSTEMD_CREDENTIAL_SECRET", filepath.Join(dir, "host"))
	t.Setenv("SYSTEMD_TPM2_DEVICE", "swtpm:path="+filepath.Join(dir, hosts.ChipSocket))
	realRAMFS, realMemory := isRAMFS, vault.LockMemory
	t.Cleanup(func() { isRAMFS, vault.LockMemory = realRAMFS, realMemory })
	isRAMFS, vault.LockMemory = func(string) bool { return true }, 64
	m := &machine{t: t, dir: dir}
	m.Store = Store{Name: PackageName, Dir: filepath.Join(dir, "etc"), Memory: filepath.Join(dir, "run"), Note: filepath.Join(dir, "note")}
	m.AsksPassphrase, m.UnsealsAtBoot = true, true
	m.reboot()
	return m
}

func (m *machine) reboot() {
	must(m.t, os.RemoveAll(m.Memory))
	must(m.t, os.Mkdir(m.Memory, 0o700))
}

func (m *machine) startChip(secureBoot string) {
	m.removeChip = hosts.StartChip(m.t, m.dir, secureBoot)
}

// storeAsEarlierRelease leaves a credential, and no note.
func (m *machine) storeAsEarlierRelease(to binding) {
	credential, err := encrypt(m.Name, key, to)
	must(m.t, err)
	must(m.t, writeSecret(m.Path(), credential))
	must(m.t, os.RemoveAll(m.Note))
}

func (m *machine) hasKey() bool {
	got, _ := m.Key()
	return bytes.Equal(got, key)
}

// diskOpens reports whether any file on the disk gives the key to somebody who has no passphrase.
func (m *machine) diskOpens() bool {
	paths, err := filepath.Glob(filepath.Join(m.Dir, "*"))
	must(m.t, err)
	for _, path := range paths {
		if got, _ := m.open(path); bytes.Equal(got, key) {
			return true
		}
	}
	return false
}

func (m *machine) expect(want Protection) {
	m.t.Helper()
	if m.Protection() != want || m.Noted() != want {
		m.t.Fatalf("the protection is %q and noted as %q, want %q", m.Protection(), m.Noted(), want)
	}
}

func TestPassphraseIsNeededOncePerBoot(t *testing.T) {
	m := newMachine(t)
	must(t, m.Set(key, byPassphrase))
	m.expect(Passphrase)
	if !m.hasKey() || m.AwaitsPassphrase() {
		t.Fatal("the key is locked before any boot")
	}
	m.reboot()
	if m.diskOpens() || !m.AwaitsPassphrase() {
		t.Fatal("the key is not locked after a boot")
	}
	if err := m.Unlock(byAnother.Passphrase); !errors.Is(err, ErrPassphrase) {
		t.Fatalf("a wrong passphrase gives %v", err)
	}
	must(t, m.Unlock(byPassphrase.Passphrase))
	if !m.hasKey() {
		t.Fatal("the passphrase does not give the key")
	}
}

func TestUnlockedKeyIsNeverWrittenToADisk(t *testing.T) {
	realRAMFS := isRAMFS
	m := newMachine(t)
	must(t, m.Set(key, onDisk))
	isRAMFS = realRAMFS
	if err := m.Set(key, byPassphrase); err == nil {
		t.Error("an ordinary folder was taken for a ramfs")
	}
	m.expect(Disk)
}

func TestKeyNeedsItsChip(t *testing.T) {
	m := newMachine(t)
	if err := m.Set(key, byChip); err == nil || m.HasChip() || !m.IsMissing() {
		t.Fatalf("a machine without a chip fell back to its disk: %v", err)
	}
	for _, choice := range []Choice{byChip, byPassphrase} {
		m.startChip("1")
		must(t, m.Set(key, choice))
		m.expect(choice.Protection)
		m.reboot()
		if unattended := m.hasKey(); unattended != (choice.Protection == Chip) {
			t.Errorf("%s: the node starts unattended: %v", choice.Protection, unattended)
		}
		m.removeChip()
		if m.diskOpens() || m.AwaitsPassphrase() || m.Unlock(choice.Passphrase) == nil {
			t.Errorf("%s: the disk opens without its chip", choice.Protection)
		}
	}
}

func TestCrashDuringAChangeLeavesTheKeyReachable(t *testing.T) {
	m := newMachine(t)
	m.startChip("1")
	sealAs := func(c Choice) storedKey {
		out, err := m.protect(key, c)
		must(t, err)
		return out
	}
	chip, disk, passphrase, another := sealAs(byChip), sealAs(onDisk), sealAs(byPassphrase), sealAs(byAnother)
	changes := [][2]storedKey{
		{disk, chip}, {chip, disk}, {disk, passphrase}, {passphrase, disk}, {passphrase, another}, {passphrase, chip}, {chip, passphrase},
	}
	for _, change := range changes {
		from, to := change[0], change[1]
		for done := range len(m.steps(to)) + 1 {
			when := fmt.Sprintf("from %s to %s, after %d steps", from.protection, to.protection, done)
			must(t, inTurn(m.steps(from))) // which also has to cope with what the last crash left
			must(t, inTurn(m.steps(to)[:done]))
			m.reboot()
			claimsProtection := m.Noted() == Passphrase || m.Noted() == Chip
			if claimsProtection && m.Protection() == Unchosen || m.Noted() == Passphrase && m.diskOpens() {
				t.Errorf("%s: the note says %s, but the disk opens", when, m.Noted())
			}
			if m.Protection() == Passphrase && m.Unlock(byPassphrase.Passphrase) != nil {
				must(t, m.Unlock(byAnother.Passphrase))
			}
			if !m.hasKey() {
				t.Fatalf("%s: the key is lost", when)
			}
		}
		m.expect(to.protection)
	}
}

func TestChangeOverwritesTheUnprotectedCredential(t *testing.T) {
	m := newMachine(t)
	m.storeAsEarlierRelease(toHostKey)
	former, err := os.Open(m.Path())
	must(t, err)
	defer func() { must(t, former.Close()) }()
	must(t, m.Set(key, byPassphrase))
	left, err := io.ReadAll(former)
	must(t, err)
	if len(left) == 0 || len(bytes.Trim(left, "\x00")) > 0 {
		t.Errorf("the blocks of the former credential hold %q", left)
	}
}

func TestReplaceKeepsTheFormerKeyUntilTheDataHasTheNewOne(t *testing.T) {
	m := newMachine(t)
	must(t, m.Set(key, onDisk))
	wrongSheet := errors.New("wrong sheet")
	if err := m.Replace(byPassphrase, func(string) error { return wrongSheet }); !errors.Is(err, wrongSheet) || !m.hasKey() {
		t.Fatalf("a failed replacement changed the key: %v", err)
	}
	m.expect(Disk)
	var used []byte
	must(t, m.Replace(byPassphrase, func(credential string) (err error) {
		if filepath.Dir(credential) != m.Memory {
			t.Errorf("the new key lies unprotected at %s", credential)
		}
		used, err = m.open(credential)
		return err
	}))
	m.reboot()
	must(t, m.Unlock(byPassphrase.Passphrase))
	if stored, _ := m.Key(); !bytes.Equal(stored, used) || m.hasKey() {
		t.Error("the stored key is not the one that the data got")
	}
}

func TestUpgradeBindsToTheChipOnlyWithARecoverySheet(t *testing.T) {
	const sheet, noSheet = true, false
	m := newMachine(t)
	upgrade := func(hasSheet bool, want Protection) {
		t.Helper()
		must(t, m.Upgrade(hasSheet))
		m.expect(want)
		if !m.hasKey() {
			t.Fatal("the node would not start")
		}
	}
	must(t, m.Upgrade(noSheet)) // a new installation has no key
	m.storeAsEarlierRelease(toHostKey)
	upgrade(sheet, Unchosen)
	m.startChip("1")
	upgrade(noSheet, Unchosen)
	upgrade(sheet, Chip)
	for _, choice := range []Choice{onDisk, byPassphrase} {
		must(t, m.Set(key, choice))
		upgrade(sheet, choice.Protection)
	}
}

var toSecureBoot = binding{"--with-key=host+tpm2", "--tpm2-pcrs=7"}

func (m *machine) updateSecureBoot(state string) {
	m.removeChip()
	m.reboot()
	m.startChip(state)
}

func TestSecureBootUpdate(t *testing.T) {
	m := newMachine(t)
	m.startChip("1")
	must(t, m.Set(key, byChip))
	m.updateSecureBoot("2")
	if !m.hasKey() {
		t.Error("the update has locked a new key")
	}

	m.storeAsEarlierRelease(toSecureBoot)
	must(t, m.Upgrade(false))
	m.updateSecureBoot("3")
	if !m.hasKey() {
		t.Error("the update has locked an upgraded key")
	}
}

func TestUpgradeKeepsAKeyThatDoesNotOpen(t *testing.T) {
	m := newMachine(t)
	m.startChip("3")
	m.storeAsEarlierRelease(toSecureBoot)
	m.updateSecureBoot("4")
	if err := m.Upgrade(true); err == nil {
		t.Error("an upgrade did not report a key that does not open")
	}
	m.updateSecureBoot("3")
	if !m.hasKey() {
		t.Error("an upgrade has changed a key that did not open")
	}
}

func FuzzHeader(f *testing.F) {
	f.Add([]byte("k6iUCUh0RJCQyvL8k8q1Uw==\n"))
	f.Fuzz(func(t *testing.T, credential []byte) {
		if (Store{UnsealsAtBoot: true}).needsResealing(credential) && !needsChip(credential) {
			t.Error("a credential that needs no chip would be bound to one")
		}
	})
}
