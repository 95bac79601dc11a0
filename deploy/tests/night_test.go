package tests_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/upgrade"
	"serasi/node/tests/nodetest/hosts"
	"serasi/testdata/long"
)

// The package's timer, unit and apt install a release with nobody signed in. The only voter is a second node without the
// package. The script "night" of cmd/serasi has five nodes, transfers and a broken release.
func TestThePackageInstallsAReleaseAtNight(t *testing.T) {
	long.ProofOnly(t)
	hosts.NeedDebian(t)
	in := t.TempDir()
	for n := 1; n <= 2; n++ {
		if !packRelease(t, in, n) {
			return
		}
	}
	m := boot(t, in)
	m.Run("apt-get install -y /in/v1/serasi.deb")
	m.Run(`set -e
		echo sandi untuk uji coba >pass
		serasi officer new --out A.key --passphrase-file pass
		cp /usr/bin/serasi /root/voter
		/root/voter --dir /root/srk init --code SRK --zone WIB --officer A.key.pub --seats 1 --profile lan --rehearsal \
			--listen 127.0.0.1:7500 --people 127.0.0.1:8500 -o json >made
		systemd-run --quiet /root/voter --dir /root/srk run
		until /root/voter --dir /root/srk invite TMG --out TMG.undangan; do sleep 1; done
		sed -i 's/^profile:.*/profile: lan/' /etc/serasi/serasi.yaml
		echo 'rehearsal: true' >>/etc/serasi/serasi.yaml
		serasi join @TMG.undangan --zone WIB --key-protection passphrase --passphrase-file pass --sheet /dev/shm/sheet --no-input
		/root/voter --dir /root/srk approve TMG --officer A.key --passphrase-file pass --yes`)
	m.up()
	m.says("systemctl is-enabled serasi-upgrade.timer || true", "disabled")

	m.Run(`serasi upgrade --at-night "$(TZ=WIB-7 date +%H)" --yes --fingerprint ` + m.officersFingerprint())
	m.says("systemctl is-active serasi-upgrade.timer", "active")
	m.Run(`set -e
		mkdir /etc/systemd/system/serasi-upgrade.timer.d
		printf '[Timer]\nOnCalendar=*:*:0/5\nAccuracySec=1s\n' >/etc/systemd/system/serasi-upgrade.timer.d/sooner.conf
		systemctl daemon-reload && systemctl restart serasi-upgrade.timer
		code=$(sed -n 's/.*"firstCode": "\([^"]*\)".*/\1/p' made)
		/root/voter --dir /root/srk first-admin --code "$code" --login admin --password-file pass
		/root/voter --dir /root/srk sign-in --login admin --password-file pass
		/root/voter --dir /root/srk release sign /in/v2 --officer A.key --passphrase-file pass --yes`)
	m.until(5*time.Minute, "the upgrade", func() bool {
		journal, _ := m.Try("journalctl --no-pager --unit serasi-upgrade")
		return strings.Contains(journal, "Server menjalankan v2")
	})
	m.says("dpkg-query --show --showformat '${Version} ${db:Status-Status}' serasi", "2.0 installed")
	m.says("systemctl is-active serasi-upgrade.timer", "active")

	m.Run("serasi upgrade --at-night off")
	m.says("systemctl is-enabled serasi-upgrade.timer || true", "disabled")
}

// packRelease writes what make dist would of the version vN into a folder of that name. It is false without nfpm.
func packRelease(t *testing.T, in string, n int) bool {
	t.Helper()
	version, made := fmt.Sprint("v", n), fmt.Sprintf("2026-01-0%dT00:00:00Z", n)
	program := filepath.Join(t.TempDir(), "serasi")
	tool(t, "..", "env", "CGO_ENABLED=0", "go", "build", "-o", program,
		"-ldflags=-s -w -X main.installed=yes -X main.version="+version+" -X main.committed="+made, "./cmd/serasi")
	deb := pack(t, program, fmt.Sprint(n, ".0"))
	if deb == "" {
		return false
	}
	dist, packed := filepath.Join(in, version), read(t, deb)
	must(t, os.Mkdir(dist, 0o755))
	must(t, os.Rename(deb, filepath.Join(dist, "serasi.deb")))
	const form = "SERASI release 1\nversion %s\ncommit %040d\nmade %s\ngo go1\nbuild linux/amd64 %d %s %s\nalso series %d\n"
	manifest := fmt.Appendf(nil, form, version, n, made, len(packed), upgrade.Checksum(packed), upgrade.Checksum(read(t, program)),
		upgrade.Series)
	must(t, os.WriteFile(filepath.Join(dist, "RELEASE"), manifest, 0o644))
	return true
}
