package tests_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/upgrade"
	"serasi/node/tests/nodetest/hosts"
	"serasi/node/tests/nodetest/release"
	"serasi/testdata/long"
)

// releasedVersionForm is what the manifests of releases 0.3 and 0.4 accept as a version.
var releasedVersionForm = regexp.MustCompile(`^[0-9A-Za-z][0-9A-Za-z.+-]{0,63}$`)

func TestProgramPackageAndDocumentsHaveOneNumber(t *testing.T) {
	number := regexp.MustCompile(`(?m)^## (\S+)`).FindStringSubmatch(readPage(t, "../CHANGELOG.md"))[1]
	if !strings.Contains(readPage(t, "guide/reference/formats.md"), "\n| "+number+" |") {
		t.Errorf("the table of releases lacks %s", number)
	}
	scripts, err := os.Getwd()
	must(t, err)
	for name, dir := range map[string]string{"in this checkout": ".", "without git": t.TempDir()} {
		program, _ := tool(t, dir, "sh", filepath.Join(scripts, "version.sh"))
		if !strings.HasPrefix(program, number+"+") || !releasedVersionForm.MatchString(strings.TrimSpace(program)) {
			t.Errorf("%s the program has the version %q", name, program)
		}
		deb, _ := tool(t, dir, "sh", filepath.Join(scripts, "debian/version"))
		if !strings.HasPrefix(deb, "1:"+number+"+") {
			t.Errorf("%s the package has the version %q", name, deb)
		}
		for _, earlier := range []string{"0.20261231.2359.9999+ffffffff", "1:0.9+99991231.2359.99999+ffffffff"} {
			tool(t, ".", "dpkg", "--compare-versions", earlier, "lt", strings.TrimSpace(deb))
		}
		tool(t, ".", "dpkg", "--compare-versions", strings.TrimSpace(deb), "lt", "1:"+number+".1+0+dev")
	}
}

func TestOnlyTheTableOfReleasesNamesTheirCommits(t *testing.T) {
	commit := regexp.MustCompile(`df4a718|0a263ef|fab8264|ae1a609|14743ae|48a2f04|3dfa367|1e063b2|b30fa25|f20f21b|4f8dfec`)
	for _, page := range manualPages(t) {
		if found := commit.FindString(readPage(t, page)); found != "" && filepath.Base(page) != "formats.md" {
			t.Errorf("%s names a release by its commit %s", page, found)
		}
	}
}

// Both packages come from make dist, in clones without tags. Uncommitted changes are not in them.
func TestThePreviousReleaseUpgradesToThisOne(t *testing.T) {
	long.ProofOnly(t)
	hosts.NeedDebian(t)
	in := t.TempDir()
	buildDist(t, release.Previous(t), filepath.Join(in, "old"))
	version := buildDist(t, "HEAD", filepath.Join(in, "new")).Version
	for name, install := range map[string]func(*machine){
		"apt":            func(m *machine) { m.Run("apt-get install -y /in/new/*.deb") }, // -y refuses a downgrade
		"serasi upgrade": upgradeBySignedRelease,
	} {
		t.Run(name, func(t *testing.T) {
			m := boot(t, in)
			m.Run("apt-get install -y /in/old/*.deb")
			m.found()
			install(m)
			m.until(2*time.Minute, "the node to run "+version, func() bool {
				status, _ := m.Try("serasi status") // it fails while the node restarts
				return strings.Contains(status, version)
			})
			want := strings.TrimSpace(m.Run("dpkg-deb --field /in/new/*.deb Version")) + " installed"
			if got := m.Run("dpkg-query --show --showformat '${Version} ${db:Status-Status}' serasi"); got != want {
				t.Errorf("dpkg says %q, want %q", got, want)
			}
			m.Run("serasi sign-in --login admin --password-file pass")
			m.Run("grep -q '^rehearsal' /etc/serasi/serasi.yaml")
		})
	}
}

func upgradeBySignedRelease(m *machine) {
	m.Run("serasi release sign /in/new --officer A.key --passphrase-file pass --yes")
	m.Run("serasi upgrade --yes --fingerprint " + m.officersFingerprint())
}

// buildDist moves what make dist writes for a commit to the folder out.
func buildDist(t *testing.T, commit, out string) upgrade.Manifest {
	t.Helper()
	nfpm, err := filepath.Glob("../bin/nfpm-*")
	if err != nil || len(nfpm) == 0 {
		t.Skip("not tried, for want of nfpm (make nfpm): " + t.Name())
	}
	clone := t.TempDir()
	tool(t, "..", "git", "clone", "--quiet", "--shared", "--no-tags", ".", clone)
	tool(t, clone, "git", "checkout", "--quiet", commit)
	tool(t, ".", "install", "-D", "-t", filepath.Join(clone, "bin"), nfpm[0])
	tool(t, clone, "make", "dist", "ARCHES=amd64", "LAPTOPS=")
	must(t, os.Rename(filepath.Join(clone, "bin", "dist"), out))
	manifest, err := upgrade.ParseManifest(string(read(t, filepath.Join(out, "RELEASE"))))
	must(t, err)
	return manifest
}

func (m *machine) officersFingerprint() string {
	return regexp.MustCompile(`[0-9a-f]{4}(-[0-9a-f]{4}){5}`).FindString(m.Run("serasi release list"))
}

// found starts a federation of one node, with the officer A.key and a signed-in admin.
func (m *machine) found(initFlags ...string) {
	m.t.Helper()
	m.Run("echo 'rehearsal: true' >>/etc/serasi/serasi.yaml")
	m.Run("sed -i '/^listen:/d; s/^profile:.*/profile: lan/' /etc/serasi/serasi.yaml; echo 'listen: 0.0.0.0:443' >>/etc/serasi/serasi.yaml")
	m.Run("echo sandi untuk uji coba >pass; serasi officer new --out A.key --passphrase-file pass; serasi recovery new --out recovery.key")
	var made struct{ FirstCode string }
	printed := m.Run("serasi init --code TMG --zone WIB --officer A.key.pub -o json " + strings.Join(initFlags, " ") + " 2>/dev/null")
	must(m.t, json.Unmarshal([]byte(printed), &made))
	m.up()
	m.Run("serasi first-admin --code " + made.FirstCode + " --login admin --password-file pass")
	m.Run("serasi sign-in --login admin --password-file pass")
	m.Run("serasi backup first.age --recipient-file recovery.key.pub")
	m.until(time.Minute, "the ledger", func() bool { _, err := m.Try("serasi release list"); return err == nil })
}
