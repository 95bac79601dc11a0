package tests_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/upgrade"
	"serasi/node/tests/nodetest/hosts"
	"serasi/testdata/long"
)

// serasi upgrade with real packages, apt and the hardened unit: one program does not start, the
// machine dies during the trial of the next, and dpkg knows the installed file all the time.
func TestThePackageUpgradesItself(t *testing.T) {
	long.ProofOnly(t)
	hosts.NeedDebian(t)
	in := t.TempDir()
	for n := 1; n <= 3; n++ {
		version, made := fmt.Sprint("v", n), fmt.Sprintf("2026-01-0%dT00:00:00Z", n)
		program := filepath.Join(t.TempDir(), "serasi")
		if n == 2 {
			const broken = "#!/bin/sh\n[ $1 != version ] || exec echo '{\"version\": %q, \"made\": %q, \"ledger\": 99, \"store\": 99}'\necho it is $(id -un) who fails >&2; exit 1\n"
			must(t, os.WriteFile(program, fmt.Appendf(nil, broken, version, made), 0o755))
		} else {
			tool(t, "..", "env", "CGO_ENABLED=0", "go", "build", "-o", program,
				"-ldflags=-s -w -X main.installed=yes -X main.version="+version+" -X main.committed="+made, "./cmd/serasi")
		}
		deb := pack(t, program, fmt.Sprint(n, ".0"))
		if deb == "" {
			return
		}
		dist, packed := filepath.Join(in, version), read(t, deb)
		must(t, os.Mkdir(dist, 0o755))
		must(t, os.Rename(deb, filepath.Join(dist, "serasi.deb")))
		must(t, os.WriteFile(filepath.Join(dist, "RELEASE"), fmt.Appendf(nil, "SERASI release 1\nversion %s\ncommit %040d\nmade %s\ngo go1\nbuild linux/amd64 %d %s %s\n",
			version, n, made, len(packed), upgrade.Checksum(packed), upgrade.Checksum(read(t, program))), 0o644))
	}
	m := boot(t, in)
	installed := func(want string) {
		t.Helper()
		got := m.Run("dpkg --verify serasi | grep -v ' c /etc/'; dpkg-query --show --showformat '${Version} ${db:Status-Status}' serasi")
		if got != want+" installed" {
			t.Errorf("dpkg says %q, want %s", got, want)
		}
	}
	m.Run("apt-get install -y /in/v1/serasi.deb")
	m.found("--key-protection passphrase --passphrase-file pass") // no upgrade or rollback below may ask for it
	m.says("serasi root-key show -o json", `"protection": "passphrase"`)

	m.Run("serasi release sign /in/v2 --officer A.key --passphrase-file pass --yes")
	out, err := m.Try("umask 077; serasi --lang en upgrade --yes --fingerprint " + m.officersFingerprint())
	if err == nil || !strings.Contains(out, "back on v1") || !strings.Contains(out, "it is serasi who fails") {
		t.Fatalf("%v: %s", err, out)
	}
	m.up()
	installed("1.0")
	if open := m.Run("find /var/lib/serasi-upgrade ! -user root -o -perm /022"); open != "" {
		t.Errorf("the node's account can write %s", open)
	}

	m.Run("serasi release sign /in/v3 --officer A.key --passphrase-file pass --yes")
	m.Run(`serasi upgrade --yes >said 2>&1 & while kill -0 $! && ! grep -qs begun /var/lib/serasi/upgrade.json; do sleep 0.05; done
		kill -KILL $! && systemctl kill --signal KILL serasi || { cat said; false; }`)
	installed("1.0")
	m.until(2*time.Minute, "the trial to go on", func() bool { _, err := m.Try(`grep '"up"' /var/lib/serasi/upgrade.json`); return err == nil })
	if out := m.Run("serasi --lang en upgrade --yes"); !strings.Contains(out, "The node runs v3") {
		t.Error(out)
	}
	installed("3.0")
	if runs := m.Run("readlink /proc/" + m.up() + "/exe; serasi --lang en status 2>&1 | grep Version; ls /var/lib/serasi-upgrade"); !regexp.MustCompile(`^/usr/bin/serasi\nVersion +v3\n`).MatchString(runs) || strings.Contains(runs, ".deb") {
		t.Errorf("afterwards: %s", runs)
	}
	m.Run("grep -q rehearsal /etc/serasi/serasi.yaml && apt-get purge -y serasi && ! test -e /var/lib/serasi-upgrade")
}
