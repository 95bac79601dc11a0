package deploy_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

// machine is a Debian with a systemd of its own that runs in a container without
// a network. What is written there is gone with it.
type machine struct {
	t    *testing.T
	init string // pid of its first process, as this machine has it
}

// boot starts the Debian in a folder, and shows it another as /in. It returns nil
// where none can be started.
func boot(t *testing.T, tree, in string) *machine {
	t.Helper()
	cmd := exec.Command("systemd-nspawn", "--quiet", "--boot", "--register=no", "--keep-unit", "--private-network",
		"--volatile=overlay", "--machine=balai", "--directory="+tree, "--bind-ro="+in+":/in")
	var said strings.Builder
	cmd.Stdout, cmd.Stderr = &said, &said
	must(t, cmd.Start())
	m := &machine{t: t}
	t.Cleanup(func() {
		if init, err := strconv.Atoi(m.init); err == nil {
			_ = syscall.Kill(init, syscall.SIGKILL) // and with it all that runs there
		} else {
			_ = cmd.Process.Kill()
		}
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("%s", said.String())
		}
	})
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); <-time.After(200 * time.Millisecond) {
		m.init = firstProcess(cmd.Process.Pid)
		if out, _ := m.try("systemctl is-system-running"); strings.HasPrefix(out, "running") || strings.HasPrefix(out, "degraded") {
			return m
		}
	}
	t.Log("not tried, for want of a container with systemd: the package on a fresh Debian")
	return nil
}

// firstProcess finds the child of a process that is the first of its namespace.
func firstProcess(parent int) string {
	all, _ := filepath.Glob("/proc/[0-9]*/status")
	child := regexp.MustCompile(fmt.Sprintf(`(?ms)^PPid:\t%d$.*^NSpid:[^\n]*\t1$`, parent))
	for _, path := range all {
		if status, err := os.ReadFile(path); err == nil && child.Match(status) {
			return filepath.Base(filepath.Dir(path))
		}
	}
	return ""
}

func (m *machine) try(command string) (string, error) {
	if m.init == "" {
		return "", nil
	}
	cmd := exec.Command("nsenter", "--target", m.init, "--mount", "--uts", "--ipc", "--net", "--pid", "--root",
		"env", "--chdir=/root", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/root", "DEBIAN_FRONTEND=noninteractive", "sh", "-c", command)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// sh runs a command as the guide has root type it; it has to work.
func (m *machine) sh(command string) string {
	m.t.Helper()
	out, err := m.try(command)
	if err != nil {
		log, _ := m.try("journalctl --no-pager -u serasi | tail -40")
		m.t.Fatalf("%s: %v\n%s\n%s", command, err, out, log)
	}
	return out
}

func (m *machine) until(patience time.Duration, what string, ready func() bool) {
	m.t.Helper()
	tick := time.NewTicker(200 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.After(patience); !ready(); {
		select {
		case <-tick.C:
		case <-deadline:
			log, _ := m.try("systemctl status --no-pager serasi; journalctl --no-pager | tail -60")
			m.t.Fatalf("gave up waiting for %s\n%s", what, log)
		}
	}
}

// up waits until the node answers, and returns the pid it runs under.
func (m *machine) up() string {
	m.t.Helper()
	m.until(time.Minute, "the node to answer", func() bool {
		out, err := m.try("serasi status -o json")
		return err == nil && strings.Contains(out, `"ready": true`)
	})
	return strings.TrimSpace(m.sh("systemctl show --property MainPID --value serasi"))
}

// The package and its unit do on a fresh Debian what the guide says: the node gets
// its root key from systemd and nothing else of the machine, comes back when it is
// killed and when it is upgraded, and leaves the data when it is removed.
//
// DEBIAN_TREE names a folder with a Debian in it, as debootstrap makes it.
func TestUnitRuns(t *testing.T) {
	if os.Getenv("PROOF") == "" {
		t.Skip("not tried, for want of PROOF=1: " + t.Name())
	}
	tree := os.Getenv("DEBIAN_TREE")
	if _, err := exec.LookPath("systemd-nspawn"); err != nil || tree == "" || os.Getuid() != 0 || runtime.GOARCH != "amd64" {
		t.Skip("not tried, for want of systemd-nspawn, root and a Debian in DEBIAN_TREE: the package on a fresh Debian")
	}
	program := filepath.Join(t.TempDir(), "serasi")
	build := exec.CommandContext(t.Context(), "go", "build", "-ldflags=-s -w -X main.installed=yes", "-o", program, "./cmd/serasi")
	build.Dir, build.Env = "..", append(os.Environ(), "CGO_ENABLED=0")
	if b, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, b)
	}
	in := t.TempDir()
	for _, version := range []string{"1.0", "2.0"} {
		deb := pack(t, program, version)
		if deb == "" {
			return
		}
		must(t, os.Rename(deb, filepath.Join(in, filepath.Base(deb))))
	}
	m := boot(t, tree, in)
	if m == nil {
		return
	}
	m.sh("apt-get install -y /in/serasi_1.0_amd64.deb")
	m.sh("echo 'rehearsal: true' >>/etc/serasi/serasi.yaml") // else its people need an authenticator app
	m.sh("sed -i '/^listen:/d' /etc/serasi/serasi.yaml; echo 'listen: 0.0.0.0:443' >>/etc/serasi/serasi.yaml")
	m.sh("serasi config check")
	m.sh("echo sandi untuk uji coba >pass; serasi officer new --out A.key --passphrase-file pass")
	var made struct{ FirstCode string }
	founded := m.sh("serasi init --code SRK --zone WIB --officer A.key.pub -o json 2>/dev/null")
	if err := json.Unmarshal([]byte(founded), &made); err != nil || made.FirstCode == "" {
		t.Fatalf("%v: %s", err, founded)
	}
	first := m.up()                                                 // and that was all
	m.sh("grep -q ':01BB 0*:0000 0A' /proc/net/tcp /proc/net/tcp6") // it listens on 443
	m.sh("serasi first-admin --code " + made.FirstCode + " --login admin --password-file pass")
	m.sh("serasi sign-in --login admin --password-file pass")
	m.sh("systemctl reload serasi")
	if got := m.up(); got != first {
		t.Errorf("a reload started the node again: %s, then %s", first, got)
	}
	m.sh("kill -KILL " + first)
	m.until(time.Minute, "systemd to start it again", func() bool {
		out, err := m.try("systemctl show --property MainPID --value serasi")
		return err == nil && strings.TrimSpace(out) != first && strings.TrimSpace(out) != "0"
	})
	m.up()
	if out, err := m.try("serasi --lang en recover --dry-run"); err == nil || !strings.Contains(out, "1 of 1 voters are there") {
		t.Errorf("a command that needs the node to stand still says %s, %v", out, err)
	}
	m.sh("serasi status") // it runs again
	second := m.up()
	m.sh("apt-get install -y /in/serasi_2.0_amd64.deb")
	if third := m.up(); third == second {
		t.Error("the upgrade left the old program running")
	}
	if who := m.sh("stat -c %U:%a /var/lib/serasi/node.db"); who != "serasi:600\n" {
		t.Errorf("the data is %s", who)
	}
	m.sh("serasi member list | grep SRK") // signed in as before
	m.sh("apt-get purge -y serasi")
	m.sh("test -s /var/lib/serasi/node.db && test -s /etc/credstore.encrypted/serasi-root && ! test -e /usr/bin/serasi")
}
