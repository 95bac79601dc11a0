package tests_test

import (
	"bytes"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"serasi/node/cluster/upgrade"
)

// Every file that the package takes along is there, and readable for all however
// it was checked out.
func TestPackageIsWhole(t *testing.T) {
	conf := parse[struct {
		Contents []struct {
			Src, Dst, Type string
			FileInfo       struct{ Mode int } `yaml:"file_info"`
		}
		Scripts map[string]string
		Depends []string
	}](t, read(t, "debian/nfpm.yaml"))
	if len(conf.Contents) < 5 || len(conf.Scripts) != 3 {
		t.Fatalf("%+v", conf)
	}
	if !slices.Contains(conf.Depends, "ca-certificates") {
		t.Error("without roots no mail server, gateway or ACME service is trusted")
	}
	for _, library := range []string{"libtss2-esys", "libtss2-rc"} {
		if !strings.Contains(strings.Join(conf.Depends, ","), library) {
			t.Errorf("without %s systemd uses no TPM chip", library)
		}
	}
	for _, c := range conf.Contents {
		if c.Src == "" || c.Type == "tree" {
			continue // a folder
		}
		if c.FileInfo.Mode != 0o644 && c.FileInfo.Mode != 0o755 {
			t.Errorf("%s has the mode %o", c.Dst, c.FileInfo.Mode)
		}
		if !strings.HasPrefix(c.Src, "./bin/") {
			read(t, "../"+c.Src)
		}
	}
	for _, path := range conf.Scripts {
		tool(t, "..", "sh", "-n", path)
	}
}

// checkLinks follows every link of every page in a folder; none may lead out of it.
func checkLinks(t *testing.T, folder string) {
	t.Helper()
	docs, links := os.DirFS(folder), 0
	must(t, fs.WalkDir(docs, ".", func(page string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(page) != ".md" {
			return err
		}
		text, err := fs.ReadFile(docs, page)
		for _, link := range regexp.MustCompile(`\]\(([\w.][\w./-]*\.[a-zA-Z]+)[)#]`).FindAllSubmatch(text, -1) {
			links++
			if _, err := fs.Stat(docs, filepath.Join(filepath.Dir(page), string(link[1]))); err != nil {
				t.Errorf("%s links to %s, which is not in the package", page, link[1])
			}
		}
		return err
	}))
	if links < 20 {
		t.Errorf("only %d links: the search does not look where they are", links)
	}
}

// The package installs, upgrades, and keeps the data and the settings of the
// balai when it is removed, and the data when it is purged.
func TestPackageKeepsTheData(t *testing.T) {
	if _, err := exec.LookPath("dpkg"); err != nil {
		t.Skip("not tried, for want of dpkg: the Debian package keeps the data")
	}
	box := t.TempDir()
	build := func(version string) string {
		program := filepath.Join(box, version)
		must(t, os.WriteFile(program, []byte("#!/bin/sh\necho "+version+"\n"), 0o755))
		return pack(t, program, version)
	}
	one, two := build("0.20261229"), build("1:0.5+1")
	if one == "" {
		return
	}
	root := filepath.Join(box, "root")
	for _, dir := range []string{"var/lib/dpkg/updates", "var/lib/dpkg/info", "var/lib/dpkg/triggers"} {
		must(t, os.MkdirAll(filepath.Join(root, dir), 0o755))
	}
	must(t, os.WriteFile(filepath.Join(root, "var/lib/dpkg/status"), nil, 0o644))
	// The package's scripts run on this machine, so what they call is ours.
	stubs := filepath.Join(box, "stubs")
	must(t, os.MkdirAll(stubs, 0o755))
	for _, name := range []string{"adduser", "systemctl", "deb-systemd-invoke", "getent"} {
		must(t, os.WriteFile(filepath.Join(stubs, name), []byte("#!/bin/sh\necho "+name+" \"$@\" >>"+box+"/called\n[ "+name+" != getent ]\n"), 0o755))
	}
	dpkg := func(args ...string) {
		t.Helper()
		all := append([]string{"--root=" + root, "--force-script-chrootless", "--force-depends", "--force-not-root", "--force-architecture", "--log=" + box + "/log"}, args...)
		cmd := exec.CommandContext(t.Context(), "dpkg", all...)
		cmd.Env = append(os.Environ(), "PATH="+stubs+":"+os.Getenv("PATH"))
		if b, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("dpkg %v: %v\n%s", args, err, b)
		}
	}
	installed := func(name string) string {
		b, err := os.ReadFile(filepath.Join(root, name))
		if err != nil {
			return ""
		}
		return string(b)
	}
	dpkg("-i", one)
	if !strings.Contains(installed("usr/bin/serasi"), "0.20261229") || installed("usr/lib/systemd/system/serasi.service") == "" {
		t.Fatal("the first version is not installed")
	}
	if installed("etc/serasi/serasi.yaml") != string(read(t, "debian/serasi.yaml")) {
		t.Error("a new installation has no settings")
	}
	checkLinks(t, filepath.Join(root, "usr/share/doc/serasi"))
	deb, err := os.ReadFile(one)
	must(t, err)
	if err := upgrade.Unpack(io.Discard, bytes.NewReader(deb), upgrade.Build{Program: upgrade.Checksum([]byte(installed("usr/bin/serasi")))}); err != nil {
		t.Errorf("serasi upgrade does not find the program in the package: %v", err)
	}
	if called, err := os.ReadFile(filepath.Join(box, "called")); err != nil || !regexp.MustCompile(`adduser --system .* serasi`).Match(called) {
		t.Errorf("no account was made: %s %v", called, err)
	}
	must(t, os.MkdirAll(filepath.Join(root, "var/lib/serasi"), 0o700))
	must(t, os.WriteFile(filepath.Join(root, "var/lib/serasi/node.db"), []byte("cases"), 0o600))
	must(t, os.WriteFile(filepath.Join(root, "etc/serasi/serasi.yaml"), []byte("listen: 10.0.0.1:7400\n"), 0o644))
	dpkg("--refuse-downgrade", "-i", two)
	if !strings.Contains(installed("usr/bin/serasi"), "1:0.5+1") {
		t.Error("the second version is not installed")
	}
	kept := func(after, name, want string) {
		t.Helper()
		if got := installed(name); got != want {
			t.Errorf("after %s, %s holds %q", after, name, got)
		}
	}
	kept("an upgrade", "var/lib/serasi/node.db", "cases")
	kept("an upgrade", "etc/serasi/serasi.yaml", "listen: 10.0.0.1:7400\n")
	dpkg("-r", "serasi")
	kept("removal", "usr/bin/serasi", "")
	kept("removal", "var/lib/serasi/node.db", "cases")
	kept("removal", "etc/serasi/serasi.yaml", "listen: 10.0.0.1:7400\n")
	dpkg("-P", "serasi")
	kept("purge", "var/lib/serasi/node.db", "cases")
	kept("purge", "etc/serasi/serasi.yaml", "")

	// Without a terminal, dpkg fails where it would ask whose settings to keep.
	const shipped = "profile: wan\n"
	earlier := packWithConffile(t, shipped)
	for _, settings := range []string{shipped, "listen: 10.0.0.1:7400\n"} {
		dpkg("-i", earlier)
		must(t, os.WriteFile(filepath.Join(root, "etc/serasi/serasi.yaml"), []byte(settings), 0o644))
		for _, next := range []string{one, two} {
			dpkg("-i", next)
			kept("an upgrade from a conffile", "etc/serasi/serasi.yaml", settings)
		}
		dpkg("-P", "serasi")
	}
}

// packWithConffile makes a package that ships the settings as all releases up to 0.3 did.
func packWithConffile(t *testing.T, settings string) string {
	t.Helper()
	box := t.TempDir()
	for name, content := range map[string]string{
		"DEBIAN/control":         "Package: serasi\nVersion: 0.9\nArchitecture: amd64\nMaintainer: SERASI\nDescription: earlier\n",
		"DEBIAN/conffiles":       "/etc/serasi/serasi.yaml\n",
		"etc/serasi/serasi.yaml": settings,
	} {
		path := filepath.Join(box, "tree", name)
		must(t, os.MkdirAll(filepath.Dir(path), 0o755))
		must(t, os.WriteFile(path, []byte(content), 0o644))
	}
	tool(t, box, "dpkg-deb", "--nocheck", "--root-owner-group", "--build", "tree", "earlier.deb")
	return filepath.Join(box, "earlier.deb")
}

// pack makes the package of a program, as make dist does. Without nfpm it says so
// and returns nothing.
func pack(t *testing.T, program, version string) string {
	t.Helper()
	return packWith(t, program, version, "deploy/debian/nfpm.yaml")
}

// packUncompressed is pack without gzip, which needs ten seconds for the real program.
func packUncompressed(t *testing.T, program, version string) string {
	t.Helper()
	config := filepath.Join(t.TempDir(), "nfpm.yaml")
	text := bytes.Replace(read(t, "debian/nfpm.yaml"), []byte("compression: gzip"), []byte("compression: none"), 1)
	must(t, os.WriteFile(config, text, 0o600))
	return packWith(t, program, version, config)
}

func packWith(t *testing.T, program, version, config string) string {
	t.Helper()
	nfpm, err := filepath.Glob("../bin/nfpm-*")
	must(t, err)
	if len(nfpm) == 0 {
		t.Log("not tried, for want of nfpm (make nfpm): the Debian package")
		return ""
	}
	builder, err := filepath.Abs(nfpm[0])
	must(t, err)
	from := t.TempDir()
	must(t, os.MkdirAll(filepath.Join(from, "bin", "dist"), 0o755))
	must(t, os.Link(program, filepath.Join(from, "bin", "dist", "serasi-linux-amd64")))
	for _, name := range []string{"cmd", "deploy", "node", "federation", "replication", "README.md", "CHANGELOG.md"} {
		at, err := filepath.Abs("../" + name)
		must(t, err)
		must(t, os.Symlink(at, filepath.Join(from, name)))
	}
	out := filepath.Join(from, "serasi_"+version+"_amd64.deb")
	cmd := exec.CommandContext(t.Context(), "sh", "deploy/debian/pack", builder, out, config)
	cmd.Dir, cmd.Env = from, append(os.Environ(), "ARCH=amd64", "DEB_VERSION="+version)
	if b, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("nfpm: %v\n%s", err, b)
	}
	return out
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// The image starts the program that dist builds; the five pilots share only the
// network between balai.
func TestCompose(t *testing.T) {
	image := string(read(t, "container/Containerfile"))
	if !strings.Contains(image, "FROM scratch") || !strings.Contains(image, "\nUSER 65532") {
		t.Error("the image is not from scratch, or runs as root")
	}
	conf := parse[struct {
		Services map[string]struct {
			Environment map[string]string
			Networks    []string
			Volumes     []string
			Ports       []string
			ReadOnly    bool `yaml:"read_only"`
		}
		Networks, Volumes map[string]yaml.Node
	}](t, read(t, "container/compose.yaml"))
	if len(conf.Services) != 5 || len(conf.Networks) != 6 || len(conf.Volumes) != 5 {
		t.Fatalf("%d services, %d networks, %d volumes", len(conf.Services), len(conf.Networks), len(conf.Volumes))
	}
	for name, s := range conf.Services {
		var env []string
		for k, v := range s.Environment {
			env = append(env, k+"="+v)
		}
		r := settled(t, name, nil, env)
		for _, addr := range []string{r.Listen, r.People} {
			if !strings.Contains(image, addr[strings.LastIndexByte(addr, ':')+1:]+"/tcp") {
				t.Errorf("%s listens on %s, which the image does not name", name, addr)
			}
		}
		if r.Advertise != name+":7400" || len(s.Networks) != 2 || s.Networks[1] != name || s.Volumes[0] != name+":/data" || !s.ReadOnly {
			t.Errorf("%s: %+v", name, s)
		}
		if !strings.HasPrefix(s.Ports[0], "127.0.0.1:") || port(t, s.Ports[0]) != port(t, r.People) {
			t.Errorf("%s publishes %v, and people come to %s", name, s.Ports, r.People)
		}
	}
}
