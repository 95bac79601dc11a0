package tests_test

import (
	"encoding/json"
	"os/exec"
	"strings"
	"testing"
	"time"

	"serasi/node/tests/nodetest/hosts"
	"serasi/testdata/long"
)

// machine is a fresh Debian without a network.
type machine struct {
	*hosts.Debian
	t *testing.T
}

// boot shows it a folder as /in.
func boot(t *testing.T, in string) *machine {
	t.Helper()
	return &machine{hosts.Boot(t, loopbackOnly(t), in), t}
}

func loopbackOnly(t *testing.T) hosts.Namespace {
	t.Helper()
	hosts.Need(t, "ip")
	network := hosts.NewNamespace(t)
	must(t, network.Inside(exec.Command("ip", "link", "set", "lo", "up").Run))
	return network
}

func (m *machine) until(patience time.Duration, what string, ready func() bool) {
	m.t.Helper()
	tick := time.NewTicker(200 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.After(patience); !ready(); {
		select {
		case <-tick.C:
		case <-deadline:
			log, _ := m.Try("systemctl status --no-pager serasi; journalctl --no-pager | tail -60")
			m.t.Fatalf("gave up waiting for %s\n%s", what, log)
		}
	}
}

// up waits until the node answers, and returns the pid it runs under.
func (m *machine) up() string {
	m.t.Helper()
	m.until(time.Minute, "the node to answer", func() bool {
		out, err := m.Try("serasi status -o json")
		return err == nil && strings.Contains(out, `"ready": true`)
	})
	return m.mainPID()
}

func (m *machine) mainPID() string {
	return strings.TrimSpace(m.Run("systemctl show --property MainPID --value serasi"))
}

// The package and its unit do on a fresh Debian what the guide says: the node gets
// its root key from systemd and nothing else of the machine, comes back when it is
// killed and when it is upgraded, and leaves the data when it is removed.
//
// DEBIAN_TREE names a folder with a Debian in it, as debootstrap makes it.
func TestUnitRuns(t *testing.T) {
	long.ProofOnly(t)
	hosts.NeedDebian(t)
	m := boot(t, twoPackages(t))
	m.Run("apt-get install -y /in/serasi_1.0_amd64.deb")
	m.Run("echo 'rehearsal: true' >>/etc/serasi/serasi.yaml") // else its people need an authenticator app
	m.Run("sed -i '/^listen:/d' /etc/serasi/serasi.yaml; echo 'listen: 0.0.0.0:443' >>/etc/serasi/serasi.yaml")
	m.Run("serasi config check")
	m.Run("echo sandi untuk uji coba >pass; serasi officer new --out A.key --passphrase-file pass")
	var made struct{ FirstCode string }
	founded := m.Run("serasi init --code SRK --zone WIB --officer A.key.pub -o json 2>/dev/null")
	if err := json.Unmarshal([]byte(founded), &made); err != nil || made.FirstCode == "" {
		t.Fatalf("%v: %s", err, founded)
	}
	first := m.up()                                                  // and that was all
	m.Run("grep -q ':01BB 0*:0000 0A' /proc/net/tcp /proc/net/tcp6") // it listens on 443
	m.Run("serasi first-admin --code " + made.FirstCode + " --login admin --password-file pass")
	m.Run("serasi sign-in --login admin --password-file pass")
	m.Run("systemctl reload serasi")
	if got := m.up(); got != first {
		t.Errorf("a reload started the node again: %s, then %s", first, got)
	}
	m.Run("kill -KILL " + first)
	m.until(time.Minute, "systemd to start it again", func() bool {
		out, err := m.Try("systemctl show --property MainPID --value serasi")
		return err == nil && strings.TrimSpace(out) != first && strings.TrimSpace(out) != "0"
	})
	m.up()
	if out, err := m.Try("serasi --lang en recover --dry-run"); err == nil || !strings.Contains(out, "1 of 1 voters are there") {
		t.Errorf("a command that needs the node to stand still says %s, %v", out, err)
	}
	m.Run("serasi status") // it runs again
	second := m.up()
	m.Run("apt-get install -y /in/serasi_2.0_amd64.deb")
	if third := m.up(); third == second {
		t.Error("the upgrade left the old program running")
	}
	if who := m.Run("stat -c %U:%a /var/lib/serasi/node.db"); who != "serasi:600\n" {
		t.Errorf("the data is %s", who)
	}
	m.Run("serasi member list | grep SRK") // signed in as before
	m.Run("apt-get purge -y serasi")
	m.Run("test -s /var/lib/serasi/node.db && test -s /etc/credstore.encrypted/serasi-root && ! test -e /usr/bin/serasi")
}
