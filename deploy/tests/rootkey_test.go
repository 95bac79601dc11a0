package tests_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/node/tests/nodetest/hosts"
	"serasi/testdata/long"
)

const (
	passphrase     = "empat pohon di tepi"
	nextPassphrase = "tiga perahu di teluk"
	printRootKey   = "systemd-creds decrypt /etc/credstore.encrypted/serasi-root -"
	atConsole      = `passphrase of the root key:`
	atLogin        = `\n\S+ login: `
)

// The package under real systemd, on machines with and without a software TPM.
func TestADiskAloneNeverOpens(t *testing.T) {
	long.Test(t)
	hosts.NeedDebian(t)
	in := twoPackages(t)
	t.Run("without a chip", func(t *testing.T) { passphraseByDefault(t, in) })
	t.Run("with a chip", func(t *testing.T) { chipByDefault(t, in) })
	t.Run("a chip that power cuts have locked", func(t *testing.T) { lockedChip(t, in) })
	t.Run("an existing node", func(t *testing.T) { existingNode(t, in) })
}

func passphraseByDefault(t *testing.T, in string) {
	m := install(t, in)
	m.fails("serasi setup --first --no-input --code SRK --zone WIB --officer A.key.pub --advertise 192.0.2.1:7400",
		"must be chosen")
	m.Run("test ! -e /etc/credstore.encrypted/serasi-root")

	screen := m.foundWithDefaults()
	for _, words := range []string{"No TPM 2.0 chip", "After a power cut", "With server hours", "After a theft", "[passphrase]"} {
		if !strings.Contains(screen, words) {
			t.Errorf("setup does not say %q:\n%s", words, screen)
		}
	}
	m.startBackups()
	rootKey := strings.TrimSpace(m.Run(printRootKey))
	m.says("systemctl show --property MemorySwapMax serasi", "MemorySwapMax=0")
	m.says("stat --file-system --format %T --dereference /etc/credstore.encrypted/serasi-root", "ramfs")
	disk := m.CutPower()

	t.Log("the disk alone does not open")
	m, console := bootDisk(t, disk, in)
	console.Until(atConsole)
	m.fails(printRootKey, "No such file")
	m.fails("{ for f in /etc/credstore.encrypted/*; do systemd-creds decrypt --name=serasi-root $f -; done; cat /etc/serasi/*; } | grep "+
		rootKey+" || grep -rl "+rootKey+" /etc /var/lib/serasi /var/lib/systemd /var/log /root", "")
	m.fails("grep ':1CE8 0*:0000 0A' /proc/net/tcp /proc/net/tcp6", "") // to other balai, which dial port 7400, it is off
	m.fails("serasi doctor", "Type it at the server's console")
	m.fails("setpriv --reuid=nobody serasi doctor", "Type it at the server's console")

	t.Log("the head enters the passphrase once, without an account")
	m.typeAt(console, nextPassphrase+"\n")
	console.Until("wrong passphrase")
	m.typeAt(console, passphrase+"\n")
	first := m.up()
	console.Until(atLogin)
	if strings.Contains(console.Screen(), passphrase) {
		t.Error("the console shows the passphrase")
	}
	m.Run("kill -KILL " + first)
	m.until(time.Minute, "systemd to start it again", func() bool { return m.mainPID() != first && m.mainPID() != "0" })
	second := m.up()
	m.Run("apt-get install -y /in/serasi_2.0_amd64.deb")
	if m.up() == second {
		t.Error("the upgrade left the old program running")
	}
	m.Destroy()

	t.Log("the IT admin enters it from elsewhere")
	m, console = bootDisk(t, disk, in)
	console.Until(atConsole)
	m.Run("timeout 120 apt-get install -y /in/serasi_2.0_amd64.deb") // an upgrade does not wait for the passphrase
	m.fails("echo "+nextPassphrase+" | serasi root-key enter --passphrase-file -", "is wrong")
	m.Run("echo " + passphrase + " | serasi root-key enter --passphrase-file -")
	m.up()
	console.Until(atLogin)
	m.Destroy()

	t.Log("the sheet replaces a forgotten passphrase")
	m, console = bootDisk(t, disk, in)
	console.Until(atConsole)
	m.typeAt(console, "login\n")
	console.Until(atLogin)
	m.restoreWithSheet()
	m, console = bootDisk(t, m.CutPower(), in)
	console.Until(atConsole)
	m.typeAt(console, nextPassphrase+"\n")
	m.up()
	if strings.Contains(m.Run(printRootKey), rootKey) {
		t.Error("the forgotten passphrase still stands for the root key")
	}
}

func chipByDefault(t *testing.T, in string) {
	m := install(t, in)
	chip := m.addChip(in)
	if screen := m.foundWithDefaults(); !strings.Contains(screen, "[chip]") || !strings.Contains(screen, "passphrase: asked once") {
		t.Errorf("setup does not take the chip, or offers no passphrase:\n%s", screen)
	}
	m.startBackups()
	m.says("stat --file-system --format %T --dereference /etc/credstore.encrypted/serasi-root", "ramfs")
	disk := m.CutPower()

	for range cutsThatLock {
		chip.cutPower()
		m, _ = bootDisk(t, disk, in)
		m.up()
		m.Destroy()
	}

	chip.remove()
	m, _ = bootDisk(t, disk, in)
	m.fails(printRootKey, "")
	m.fails("serasi doctor", "can no longer decrypt")
	m.restoreWithSheet()
	m.says("serasi root-key show -o json", `"protection": "passphrase"`)
}

// lockedChip has its key as release 1.1 left it: systemd has bound it to the chip, which then counts power cuts.
func lockedChip(t *testing.T, in string) {
	const asRelease11 = "cd /etc/credstore.encrypted && " + printRootKey +
		" | systemd-creds encrypt --name=serasi-root --with-key=host+tpm2 --tpm2-pcrs=23 - former" +
		" && mv former serasi-root && rm serasi-root.sealed /run/serasi/serasi-root"
	m := install(t, in)
	chip := m.addChip(in)
	m.foundWithDefaults()
	rootKey := m.Run(printRootKey)

	t.Log("the upgrade seals it anew")
	m.Run(asRelease11)
	m.says("serasi root-key show -o json", `"countsPowerCuts": true`)
	m.Run("systemctl stop serasi; apt-get install -y /in/serasi_2.0_amd64.deb")
	m.says("serasi root-key show -o json", `"countsPowerCuts": false`)

	t.Log("a lockout is named, and the node starts once it is over")
	m.Run(asRelease11)
	for range cutsThatLock {
		m.Run(printRootKey)
		chip.cutPower()
	}
	m, _ = bootDisk(t, m.CutPower(), in)
	m.fails("serasi doctor", "the TPM chip is locked")
	m.fails("serasi doctor", "within 17 minutes")
	tool(t, ".", "tpm2_dictionarylockout", "--clear-lockout", "--tcti=swtpm:path="+filepath.Join(chip.dir, hosts.ChipSocket))
	m.up()
	m.Run("systemctl restart serasi") // the lockout may have ended between the chip's unit and the node's
	m.up()
	m.says("serasi root-key show -o json", `"countsPowerCuts": false`)
	if m.Run(printRootKey) != rootKey {
		t.Error("sealing the key anew has replaced it")
	}
}

// existingNode has its key as release 1.0 left it without the TPM libraries: under the host key, and with no note.
func existingNode(t *testing.T, in string) {
	const upgrade = "apt-get install -y --reinstall /in/serasi_2.0_amd64.deb"
	m := install(t, in)
	m.enterPractice()
	m.Run("serasi init --code SRK --zone WIB --officer A.key.pub --key-protection disk -o json >made")
	m.makeAdmin()
	m.leavePractice()
	m.expectLooseKey(false)
	rootKey := m.Run(printRootKey)
	m.Run("rm /etc/serasi/key-protection")

	chip := m.addChip(in)
	m.Run(upgrade)
	m.up()
	m.expectLooseKey(true)
	m.fails("serasi root-key protect chip", "no recovery sheet")

	m.enterPractice()
	m.up()
	m.startBackups()
	m.leavePractice()
	m.Run(upgrade)
	running := m.up()
	m.says("serasi root-key show -o json", `"protection": "chip"`)
	m.expectLooseKey(false)

	m.Run("echo " + passphrase + " | serasi root-key protect passphrase --passphrase-file -")
	if m.up() != running || m.Run(printRootKey) != rootKey {
		t.Error("the change has stopped the node, or replaced its key")
	}
	disk := m.CutPower()
	chip.cutPower()
	m, console := bootDisk(t, disk, in)
	console.Until(atConsole)
	m.typeAt(console, passphrase+"\n")
	m.up()
}

// twoPackages returns a folder with this program in the packages 1.0 and 2.0. They are for apt only,
// because serasi upgrade needs gzip.
func twoPackages(t *testing.T) (folder string) {
	program := filepath.Join(t.TempDir(), "serasi")
	tool(t, "..", "env", "CGO_ENABLED=0", "go", "build", "-ldflags=-s -w -X main.installed=yes", "-o", program, "./cmd/serasi")
	folder = t.TempDir()
	for _, version := range []string{"1.0", "2.0"} {
		deb := packUncompressed(t, program, version)
		if deb == "" {
			t.Skip("not tried, for want of nfpm: " + t.Name())
		}
		must(t, os.Rename(deb, filepath.Join(folder, filepath.Base(deb))))
	}
	return folder
}

// install boots a machine with the package, and makes an officer's key there.
func install(t *testing.T, in string) *machine {
	m := boot(t, in)
	m.Run("apt-get install -y /in/serasi_1.0_amd64.deb")
	m.Run("echo sandi untuk uji coba >pass; serasi officer new --out A.key --passphrase-file pass")
	return m
}

func bootDisk(t *testing.T, disk, in string) (*machine, *hosts.Terminal) {
	debian, console := hosts.BootDisk(t, loopbackOnly(t), disk, in)
	return &machine{debian, t}, console
}

// cutsThatLock is how many wrong guesses swtpm allows.
const cutsThatLock = 3

// A softwareChip outlives the machines that use it, so a test takes its power separately.
type softwareChip struct {
	t      *testing.T
	dir    string
	remove func()
}

func (c *softwareChip) start() { c.remove = hosts.StartChip(c.t, c.dir, "1") }

func (c *softwareChip) cutPower() {
	c.remove()
	c.start()
}

// addChip makes systemd, its services and root's commands use a new software TPM, also after a boot.
func (m *machine) addChip(in string) *softwareChip {
	dir, err := os.MkdirTemp(in, "")
	must(m.t, err)
	chip := &softwareChip{t: m.t, dir: dir}
	chip.start()
	device := "SYSTEMD_TPM2_DEVICE=swtpm:path=/in/" + filepath.Base(dir) + "/" + hosts.ChipSocket
	m.Run("echo " + device + " >>/etc/environment")
	m.Run("printf 'ManagerEnvironment=%s\\nDefaultEnvironment=%s\\n' " + device + " " + device + " >>/etc/systemd/system.conf")
	m.Run("systemctl daemon-reexec")
	return chip
}

// talk runs a line at a terminal, where a person answers the questions that begin with the first words of a pair.
func (m *machine) talk(line string, pairs ...string) *hosts.Terminal {
	terminal := hosts.OpenTerminal(m.t, m.Shell("export SERASI_LANG=en; "+line))
	terminal.Answer = func(question, _ string) (string, bool) {
		for i := 0; i < len(pairs); i += 2 {
			if strings.HasPrefix(question, pairs[i]) {
				return pairs[i+1], true
			}
		}
		return "", false
	}
	return terminal
}

// foundWithDefaults presses Enter at the question about the root key, and returns the screen.
func (m *machine) foundWithDefaults() string {
	m.enterPractice()
	screen := m.talk("serasi init --code SRK --zone WIB --officer A.key.pub -o json >made",
		"Protection of the root key", "", "New passphrase", passphrase, "Once more", passphrase).Ends(0)
	m.makeAdmin()
	return screen
}

// enterPractice spares the admin an authenticator app. At a terminal, practice mode changes no default of the root key.
func (m *machine) enterPractice() {
	m.Run("echo 'rehearsal: true' >>/etc/serasi/serasi.yaml; systemctl try-restart serasi")
}

func (m *machine) makeAdmin() {
	m.up()
	m.Run(`serasi first-admin --code "$(sed -n 's/.*"firstCode": "\([^"]*\).*/\1/p' made)" --login admin --password-file pass`)
}

func (m *machine) leavePractice() {
	m.Run("sed -i /^rehearsal:/d /etc/serasi/serasi.yaml; systemctl restart serasi")
	m.up()
}

// startBackups leaves the file "sheet", which stands for the paper in the safe.
func (m *machine) startBackups() {
	m.Run("serasi sign-in --login admin --password-file pass")
	m.Run("serasi recovery new --out sheet && serasi backup start --recipient-file sheet.pub")
	m.until(time.Minute, "the sheet to open the folder", func() bool {
		_, err := m.Try("test -e /var/lib/serasi/kek/root.age")
		return err == nil
	})
}

// restoreWithSheet is serasi restore for somebody who has only the sheet.
func (m *machine) restoreWithSheet() {
	restore := m.talk("serasi restore --recovery sheet", "Passphrase of the root key", "", "Go on?", "yes",
		"Protection of the root key", "", "New passphrase", nextPassphrase, "Once more", nextPassphrase)
	// A node without its key exits and is started again, so the command may find it running or stopped. It announces the
	// start only if it was stopped. The disk is a copy, so the restore then goes on to the review of access.
	restore.Until("The node runs, also after|Access waits for its review")
	m.up()
}

// typeAt waits until the console hides what is typed, which begins a moment after it shows the question.
func (m *machine) typeAt(console *hosts.Terminal, keys string) {
	m.until(time.Minute, "the console to ask", func() bool {
		settings, _ := m.Try("stty -a -F /dev/console")
		return strings.Contains(settings, " -echo ")
	})
	console.Type(keys)
}

func (m *machine) expectLooseKey(want bool) {
	m.t.Helper()
	report, _ := m.Try("serasi --lang en doctor -o json") // the exit code is about health
	if !strings.Contains(report, `"readiness"`) {
		m.t.Fatalf("doctor does not reach the node: %s", report)
	}
	if got := strings.Contains(report, "key.loose") && strings.Contains(report, "serasi root-key protect"); got != want {
		m.t.Errorf("doctor finds key.loose: %v, want %v", got, want)
	}
}

func (m *machine) says(line, words string) {
	m.t.Helper()
	if out := m.Run("export SERASI_LANG=en; " + line); !strings.Contains(out, words) {
		m.t.Errorf("%s does not say %q:\n%s", line, words, out)
	}
}

func (m *machine) fails(line, words string) {
	m.t.Helper()
	out, err := m.Try("export SERASI_LANG=en; " + line)
	if err == nil {
		m.t.Fatalf("%s succeeds:\n%s", line, out)
	}
	if !strings.Contains(out, words) {
		m.t.Errorf("%s fails without saying %q:\n%s", line, words, out)
	}
}
