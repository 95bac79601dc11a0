package hosts

import (
	"crypto/rand"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"serasi/node/tests/nodetest/wait"
)

// NeedDebian skips the test unless Boot can be tried. DEBIAN_TREE names a folder that debootstrap has filled.
func NeedDebian(t testing.TB) {
	t.Helper()
	_, err := exec.LookPath("systemd-nspawn")
	if err != nil || os.Getenv("DEBIAN_TREE") == "" || os.Getuid() != 0 || runtime.GOARCH != "amd64" {
		t.Skip("not tried, for want of systemd-nspawn, root and a Debian in DEBIAN_TREE: " + t.Name())
	}
}

// A Debian is a fresh system under its own systemd. What is written there is gone with it.
type Debian struct {
	// Destroy ends all that runs there at once, as a fire does.
	Destroy func()

	t    testing.TB
	init int // pid of its first process, as the test's machine has it
}

// Boot starts a Debian in a network namespace, and shows it a folder as /in. It skips the test where
// containers do not start.
func Boot(t testing.TB, network Namespace, in string) *Debian {
	t.Helper()
	cmd := nspawn(t, network, os.Getenv("DEBIAN_TREE"), in)
	var console strings.Builder
	cmd.Stdout, cmd.Stderr = &console, &console
	must(t, cmd.Start())
	d := newDebian(t, cmd)
	if !d.reaches(cmd, "multi-user.target") {
		d.Destroy()
		t.Skipf("not tried, for want of a container with systemd: %s\n%s", t.Name(), &console)
	}
	return d
}

// CutPower ends the Debian at once, and returns a folder with all that was on its disk.
func (d *Debian) CutPower() (disk string) {
	d.t.Helper()
	disk = d.t.TempDir()
	d.Run("systemctl kill --signal=STOP serasi || true") // so that the copy shows one moment
	out, err := exec.Command("cp", "--archive", "--one-file-system", d.Path("/."), disk).CombinedOutput()
	if err != nil {
		d.t.Fatalf("copy the disk: %v\n%s", err, out)
	}
	d.Destroy()
	return disk
}

// BootDisk starts a machine from a disk that CutPower gave, and leaves that disk as it is. It returns once users can log
// in, which may be before all services have started.
func BootDisk(t testing.TB, network Namespace, disk, in string) (d *Debian, console *Terminal) {
	t.Helper()
	cmd := nspawn(t, network, disk, in)
	console = OpenTerminal(t, cmd)
	d = newDebian(t, cmd)
	if !d.reaches(cmd, "systemd-user-sessions.service") {
		t.Fatalf("the disk does not boot:\n%s", console.Screen())
	}
	return d, console
}

func nspawn(t testing.TB, network Namespace, tree, in string) *exec.Cmd {
	name := "balai-" + strings.ToLower(rand.Text()[:6])
	cmd := exec.Command("sh", "-c", enterOwnCgroups(t, name)+`exec "$@"`, "sh",
		"systemd-nspawn", "--quiet", "--boot", "--register=no", "--keep-unit", "--network-namespace-path="+network.Path(),
		"--volatile=overlay", "--resolv-conf=off", "--link-journal=no", "--machine="+name,
		"--directory="+tree, "--bind-ro="+in+":/in")
	cmd.Env = append(os.Environ(), "SYSTEMD_NSPAWN_LOCK=0") // all share the tree, and none writes to it
	return cmd
}

func newDebian(t testing.TB, started *exec.Cmd) *Debian {
	d := &Debian{t: t}
	d.Destroy = sync.OnceFunc(func() {
		if d.init == 0 {
			_ = started.Process.Kill()
		} else {
			_ = syscall.Kill(d.init, syscall.SIGKILL)
		}
		_ = started.Wait()
	})
	t.Cleanup(d.Destroy)
	return d
}

// reaches waits until a unit is active.
func (d *Debian) reaches(started *exec.Cmd, unit string) bool {
	for deadline := time.Now().Add(wait.Minute()); time.Now().Before(deadline); <-time.After(200 * time.Millisecond) {
		d.init = firstProcess(started.Process.Pid)
		if d.init == 0 {
			continue
		}
		if state, _ := d.Try("systemctl is-active " + unit); state == "active\n" {
			return true
		}
	}
	return false
}

// enterOwnCgroups returns shell commands that move a shell into new control groups below the test's.
// Two systemd in one group would stop each other's services.
func enterOwnCgroups(t testing.TB, name string) (script string) {
	own, err := os.ReadFile("/proc/self/cgroup")
	must(t, err)
	for mount, hierarchy := range map[string]string{"": "0:", "unified": "0:", "systemd": `\d+:name=systemd`} {
		at := regexp.MustCompile(`(?m)^` + hierarchy + `:(.*)$`).FindSubmatch(own)
		if at == nil {
			continue
		}
		parent := filepath.Join("/sys/fs/cgroup", mount, string(at[1]))
		group := filepath.Join(parent, name)
		if _, err := os.Stat(filepath.Join(parent, "cgroup.procs")); err != nil || os.Mkdir(group, 0o755) != nil {
			continue
		}
		t.Cleanup(func() { removeCgroup(group) })
		script += fmt.Sprintf("echo $$ >'%s/cgroup.procs'; ", group)
	}
	return script
}

func removeCgroup(group string) {
	var all []string
	_ = filepath.WalkDir(group, func(path string, e fs.DirEntry, err error) error {
		if err == nil && e.IsDir() {
			all = append(all, path)
		}
		return nil
	})
	for _, path := range slices.Backward(all) {
		_ = os.Remove(path) // an empty group that stays does no harm
	}
}

// firstProcess finds the child of a process that is the first of its namespace, or returns 0.
func firstProcess(parent int) int {
	all, _ := filepath.Glob("/proc/[0-9]*/status")
	child := regexp.MustCompile(fmt.Sprintf(`(?ms)^PPid:\t%d$.*^NSpid:[^\n]*\t1$`, parent))
	for _, path := range all {
		if status, err := os.ReadFile(path); err == nil && child.Match(status) {
			pid, _ := strconv.Atoi(filepath.Base(filepath.Dir(path)))
			return pid
		}
	}
	return 0
}

// Path returns where the test finds a file of the Debian.
func (d *Debian) Path(name string) string { return fmt.Sprintf("/proc/%d/root%s", d.init, name) }

// Shell returns a command that runs a line as root, in root's home folder. As in a login shell, Ctrl-C
// reaches only the program in that line, and /etc/environment applies.
func (d *Debian) Shell(line string) *exec.Cmd {
	return exec.Command("env", "--ignore-signal=INT",
		"nsenter", "--target", strconv.Itoa(d.init), "--mount", "--uts", "--ipc", "--net", "--pid", "--root",
		"env", "--default-signal=INT", "--chdir=/root", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/root", "DEBIAN_FRONTEND=noninteractive",
		"sh", "-c", "trap : INT; set -a; [ ! -e /etc/environment ] || . /etc/environment; set +a; "+line)
}

// Try runs a line and returns all that it wrote.
func (d *Debian) Try(line string) (string, error) {
	out, err := d.Shell(line).CombinedOutput()
	return string(out), err
}

// Run is Try for a line that has to succeed.
func (d *Debian) Run(line string) string {
	d.t.Helper()
	out, err := d.Try(line)
	if err != nil {
		d.t.Fatalf("%s: %v\n%s\n%s", line, err, out, d.Journal())
	}
	return out
}

// Journal returns the end of the node's log.
func (d *Debian) Journal() string {
	log, _ := d.Try(`journalctl --no-pager --output cat -u serasi | grep -v '"msg":"request"' | tail -40`)
	return log
}
