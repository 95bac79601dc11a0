package rootkey

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"serasi/testdata/long"
)

// cutsThatLock is how many wrong guesses swtpm allows.
const cutsThatLock = 3

// cutPower takes the power from the memory and the chip, and boots again. Nothing has opened the key yet.
func (m *machine) cutPower() {
	m.removeChip()
	m.reboot()
	m.startChip("1")
}

// startNode does what the units do after a boot, and reports whether systemd then has the key for the node.
func (m *machine) startNode() bool {
	if err := m.Unseal(); err != nil {
		m.t.Log(err)
	}
	if m.Protection() == Passphrase {
		if err := m.Unlock(byPassphrase.Passphrase); err != nil {
			m.t.Log(err)
		}
	}
	credential, _ := os.ReadFile(m.Path()) // a link that leads nowhere gives no key
	got, _ := decrypt(m.Name, credential)
	return bytes.Equal(got, key)
}

func (m *machine) survivesPowerCuts(cuts int) {
	m.t.Helper()
	for cut := 1; cut <= cuts; cut++ {
		m.cutPower()
		if !m.startNode() {
			m.t.Fatalf("%s: the node gets no key after power cut %d", m.Protection(), cut)
		}
	}
}

// storeAsRelease11 leaves the files of release 1.1, which had systemd bind a key to the chip.
func (m *machine) storeAsRelease11(c Choice) {
	former := m.Store
	former.UnsealsAtBoot = false
	must(m.t, former.Set(key, c))
	if !m.CountsPowerCuts() {
		m.t.Skip("not tried, for want of a systemd before 262: " + m.t.Name())
	}
}

// lockChip cuts the power each time that systemd has opened the stored key.
func (m *machine) lockChip() {
	for range cutsThatLock {
		_, err := m.open(m.bootPath())
		must(m.t, err)
		m.cutPower()
	}
}

func (m *machine) resetLockout() {
	reset := exec.Command("tpm2_dictionarylockout", "--clear-lockout", "--tcti="+os.Getenv("SYSTEMD_TPM2_DEVICE"))
	if out, err := reset.CombinedOutput(); err != nil {
		m.t.Fatalf("%v: %s", err, out)
	}
}

func withEachUseOfTheChip(t *testing.T, test func(*testing.T, *machine, Choice)) {
	for _, choice := range []Choice{byChip, byPassphrase} {
		t.Run(string(choice.Protection), func(t *testing.T) {
			m := newMachine(t)
			m.startChip("1")
			test(t, m, choice)
		})
	}
}

func TestPowerCutsNeverLockTheChip(t *testing.T) {
	cuts := cutsThatLock + 1
	if long.Enabled(t) {
		cuts = 50
	}
	withEachUseOfTheChip(t, func(t *testing.T, m *machine, choice Choice) {
		must(t, m.Set(key, choice))
		m.survivesPowerCuts(cuts)
	})
}

func TestUpgradeResealsAKeyThatPowerCutsWouldLock(t *testing.T) {
	withEachUseOfTheChip(t, func(t *testing.T, m *machine, choice Choice) {
		m.storeAsRelease11(choice)
		m.cutPower() // so an upgrade has no passphrase in memory
		must(t, m.Upgrade(false))
		m.expect(choice.Protection)
		m.survivesPowerCuts(cutsThatLock + 1)
		m.reboot()
		m.removeChip()
		if m.diskOpens() || m.startNode() {
			t.Error("the resealed key opens without its chip")
		}
	})
}

func TestProgramOnTrialLeavesTheKeyToTheInstalledRelease(t *testing.T) {
	withEachUseOfTheChip(t, func(t *testing.T, m *machine, choice Choice) {
		m.storeAsRelease11(choice)
		before, err := os.ReadFile(m.bootPath())
		must(t, err)
		m.UnsealsAtBoot = false
		must(t, m.Upgrade(true))
		after, err := os.ReadFile(m.bootPath())
		must(t, err)
		if !bytes.Equal(before, after) {
			t.Error("the key was resealed although no unit would unseal it")
		}
	})
}

func TestResealKeepsABindingThatTheAdminChose(t *testing.T) {
	m := newMachine(t)
	m.startChip("1")
	m.storeAsEarlierRelease(binding{"--with-key=host+tpm2", "--tpm2-pcrs=0+7"})
	must(t, m.Upgrade(true))
	m.removeChip()
	m.startChip("2")
	if m.hasKey() {
		t.Error("the key no longer depends on the Secure Boot state")
	}
}

func TestCrashDuringResealingLeavesTheKeyReachable(t *testing.T) {
	m := newMachine(t)
	m.startChip("1")
	next, err := m.protect(key, byChip)
	must(t, err)
	for done := range len(m.steps(next)) + 1 {
		m.storeAsRelease11(byChip)
		must(t, inTurn(m.steps(next)[:done]))
		m.reboot()
		m.expect(Chip)
		if !m.startNode() {
			t.Fatalf("the node gets no key after %d steps", done)
		}
		must(t, m.Reseal())
		if m.CountsPowerCuts() || !m.hasKey() {
			t.Fatalf("the next start does not finish what ended after %d steps", done)
		}
	}
}

func TestLockedChipIsNamedAndItsKeyIsResealedLater(t *testing.T) {
	withEachUseOfTheChip(t, func(t *testing.T, m *machine, choice Choice) {
		m.storeAsRelease11(choice)
		if m.Lockout() != nil || ChipLockout() != nil {
			t.Fatal("a working chip is called locked")
		}
		m.lockChip()
		const swtpmForgetsOneIn = 1000 * time.Second
		if lockout := m.Lockout(); lockout == nil || lockout.Wait != swtpmForgetsOneIn {
			t.Fatalf("the lockout is %#v", lockout)
		}
		if m.AwaitsPassphrase() {
			t.Error("the admin is asked for a passphrase that cannot help")
		}
		if _, isNamed := errors.AsType[*LockoutError](m.Upgrade(true)); !isNamed {
			t.Error("the upgrade does not name the lockout")
		}
		m.resetLockout()
		if choice.Protection == Chip {
			must(t, m.Reseal()) // a restart of the node does this; with a passphrase, entering it must
		}
		if !m.startNode() || m.CountsPowerCuts() {
			t.Error("the key is not resealed once the chip works again")
		}
	})
}

// The recovery sheet is one way out of a lockout, and it ends with a new key.
func TestLockedChipSealsANewKey(t *testing.T) {
	m := newMachine(t)
	m.startChip("1")
	m.storeAsRelease11(byChip)
	m.lockChip()
	var used []byte
	must(t, m.Replace(byChip, func(credential string) (err error) {
		if filepath.Dir(credential) != m.Memory {
			t.Errorf("the new key lies unprotected at %s", credential)
		}
		used, err = m.open(credential)
		return err
	}))
	m.cutPower()
	must(t, m.Unseal())
	stored, err := m.Key()
	must(t, err)
	if !bytes.Equal(stored, used) {
		t.Error("the stored key is not the one that the data got")
	}
	if ChipLockout() == nil || m.Lockout() != nil {
		t.Error("the chip should still be locked, but not for this key")
	}
}

func TestSealedKeyNeedsBothItsChipAndItsHostKey(t *testing.T) {
	m := newMachine(t)
	m.startChip("1")
	must(t, m.Set(key, byChip))
	m.reboot()
	hostKey := os.Getenv("SYSTEMD_CREDENTIAL_SECRET")
	t.Setenv("SYSTEMD_CREDENTIAL_SECRET", hostKey+".other")
	if m.diskOpens() {
		t.Error("the key opens without the host key")
	}
	t.Setenv("SYSTEMD_CREDENTIAL_SECRET", hostKey)
	m.removeChip()
	must(t, os.Remove(filepath.Join(m.dir, chipState)))
	m.startChip("1")
	if m.diskOpens() || m.Lockout() != nil {
		t.Error("another chip opens the key, or is called locked")
	}
}

func TestOwnUnitKeepsASystemdCredentialUntilTheChipUnitHasRun(t *testing.T) {
	m := newMachine(t)
	m.startChip("1")
	realDir, realMemory := CredentialDir, memoryDir
	t.Cleanup(func() { CredentialDir, memoryDir = realDir, realMemory })
	CredentialDir, memoryDir = m.Dir, m.Memory
	m.Store = Named("own")
	must(t, m.Set(key, byChip))
	if m.isLink() {
		t.Fatal("the key is in a ramfs that no unit fills")
	}
	m.UnsealsAtBoot = true
	must(t, m.Reseal())
	m.Store = Named("own")
	must(t, m.Set(key, byChip))
	if m.CountsPowerCuts() {
		t.Error("a later change undoes the resealing")
	}
}

// The stand-in for systemd 262 has the host key do the chip's work, and puts the new kind's ID in front.
func TestNewSystemdSealsByItself(t *testing.T) {
	m := newMachine(t)
	installed, err := exec.LookPath("systemd-creds")
	must(t, err)
	id, err := hex.DecodeString(kindsWithNoDA[0] + "0000") // whole groups of base64
	must(t, err)
	standIn := fmt.Sprintf(`#!/bin/sh
case "$*" in
--version) echo 'systemd 262 (262.1)' ;;
encrypt*tpm2*) printf %[2]s; exec %[1]s encrypt "$2" --with-key=host - - ;;
decrypt*) sed '1s,^%[2]s,,' | %[1]s "$@" ;;
*) exec %[1]s "$@" ;;
esac
`, installed, base64.StdEncoding.EncodeToString(id))
	must(t, os.WriteFile(filepath.Join(m.dir, "systemd-creds"), []byte(standIn), 0o755))
	t.Setenv("PATH", m.dir+":"+os.Getenv("PATH"))
	must(t, m.Set(key, byChip))
	m.expect(Chip)
	m.reboot()
	if m.isLink() || m.CountsPowerCuts() || !m.hasKey() {
		t.Error("systemd does not open the key by itself")
	}
}

// chipState is the file in which swtpm keeps its seeds.
const chipState = "tpm2-00.permall"

// testdata/sealed-1 has the state of a software TPM, and the test's key as that TPM has sealed it under each kind of parent.
func TestGoldenSealedKeysOpen(t *testing.T) {
	m := newMachine(t)
	golden := os.DirFS("testdata/sealed-1")
	must(t, os.CopyFS(m.dir, golden))
	m.startChip("1")
	for _, kind := range []string{"ecc", "rsa"} {
		stored, err := os.ReadFile(filepath.Join(m.dir, kind))
		must(t, err)
		got, err := unsealInChip(stored)
		must(t, err)
		if !bytes.Equal(got, key) {
			t.Errorf("%s: the golden file gives another key", kind)
		}
	}
}

func FuzzParseSealed(f *testing.F) {
	stored, err := os.ReadFile("testdata/sealed-1/ecc")
	if err != nil {
		f.Fatal(err)
	}
	f.Add(stored)
	f.Add([]byte(sealedHeader + `{"parent":"dsa"}`))
	f.Fuzz(func(t *testing.T, stored []byte) {
		sealed, err := parseSealed(stored)
		if err != nil {
			return
		}
		if _, isKnown := parentTemplates[sealed.Parent]; !isKnown || !isSealed(stored) {
			t.Error("something else was taken for a sealed key")
		}
	})
}
