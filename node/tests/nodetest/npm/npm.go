// Package npm provides third-party npm packages to tests. It installs them into a temporary folder, so that
// nothing of theirs is committed.
package npm

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// A Folder has packages installed.
type Folder struct {
	Dir string
	t   testing.TB
}

// Install installs packages, each as name@version. It skips the test without npm or its registry.
func Install(t testing.TB, packages ...string) Folder {
	t.Helper()
	if _, err := exec.LookPath("npm"); err != nil {
		t.Skip("not tried, for want of npm (Debian: apt-get install npm): " + t.Name())
	}
	f := Folder{t.TempDir(), t}
	args := []string{"install", "--prefix", f.Dir, "--ignore-scripts", "--no-audit", "--no-fund", "--save-exact"}
	if out, err := f.Command("npm", append(args, packages...)...).CombinedOutput(); err != nil {
		t.Skipf("not tried, for want of the registry of npm: %s\n%s", t.Name(), out)
	}
	return f
}

// Command runs a program in the folder, which also takes its temporary files.
func (f Folder) Command(name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(f.t.Context(), name, args...)
	cmd.Dir, cmd.Env = f.Dir, append(os.Environ(), "TMPDIR="+f.Dir)
	return cmd
}

// Copy puts files of the test beside the packages, where a script finds them by their last name.
func (f Folder) Copy(paths ...string) {
	f.t.Helper()
	for _, path := range paths {
		content, err := os.ReadFile(path)
		if err == nil {
			err = os.WriteFile(filepath.Join(f.Dir, filepath.Base(path)), content, 0o600)
		}
		if err != nil {
			f.t.Fatal(err)
		}
	}
}
