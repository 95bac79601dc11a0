package installer

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/cluster/upgrade"
)

// An upgrade has two sides. serasi upgrade, which may write the program, puts the new one on a
// stage beside it and asks for a trial. serasi run, which may not, lets the new program run the node
// in its place, and goes back if that fails. The installed program is replaced only after the trial,
// so whenever the power fails it is one that has worked here.

// staging is the stage: the folder in which a new program waits. Only who may write the program may write there.
type staging struct {
	program  string // the installed one
	dir      string
	packaged bool // the program belongs to dpkg
}

// The files on a stage. Earlier and later programs read them too.
const (
	stageName     = "serasi-upgrade"
	stagedProgram = "serasi"
	stagedPackage = "serasi.deb"
	stagedTrial   = "trial.json"
	knownOfficers = "officers" // their fingerprint, as a person has confirmed it
)

// Executable is where this program lies; tests run it behind a script.
var Executable = os.Executable

func findStage() (s staging, err error) {
	if s.program, err = Executable(); err == nil {
		s.program, err = filepath.EvalSymlinks(s.program)
	}
	s.dir = filepath.Join(filepath.Dir(s.program), "."+stageName)
	if _, absent := os.Stat("/var/lib/dpkg/info/serasi.list"); s.program == "/usr/bin/serasi" && absent == nil {
		s.dir, s.packaged = "/var/lib/"+stageName, true
	}
	return s, err
}

func (s staging) file(name string) string { return filepath.Join(s.dir, name) }

// onTrial reports whether this program itself lies on a stage.
func (s staging) onTrial() bool { return strings.HasSuffix(filepath.Dir(s.program), stageName) }

// inImage reports whether this program is the one of the container image, which a restart would bring back.
func (s staging) inImage() bool {
	first, _ := os.Readlink("/proc/1/exe")
	return s.program == "/serasi" || s.program == first
}

// ours reports whether the stage belongs to somebody who could replace the program anyway. In a
// folder that all may write to, anybody else could lay a program there.
func (s staging) ours() bool {
	dir, err1 := os.Lstat(s.dir)
	program, err2 := os.Stat(s.program)
	if err1 != nil || !dir.IsDir() {
		return false
	}
	owner := func(info fs.FileInfo) int { return int(info.Sys().(*syscall.Stat_t).Uid) }
	return owner(dir) == 0 || owner(dir) == os.Geteuid() || err2 == nil && owner(dir) == owner(program)
}

// lock makes the stage, and keeps a second upgrade off it.
func (s staging) lock() (io.Closer, error) {
	if err := os.Mkdir(s.dir, 0o755); err != nil && !errors.Is(err, fs.ErrExist) {
		return nil, err
	}
	if !s.ours() {
		return nil, fmt.Errorf("%s is a link, or belongs to somebody else: remove it", s.dir)
	}
	if err := os.Chmod(s.dir, 0o755); err != nil { // the node's account must get in, whatever the umask
		return nil, err
	}
	f, err := os.OpenFile(s.file("lock"), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// put copies a package out of the node's folder and unpacks its program. The copy is what is
// checked: the node's account could change the original afterwards.
func (s staging) put(from string, b upgrade.Build) error {
	err := copyWhole(s.file(stagedPackage), from, 0o644, func(to *os.File, r io.Reader) error {
		return upgrade.CopyChecked(to, r, b.Bytes, b.Package)
	})
	if err != nil {
		return err
	}
	return copyWhole(s.file(stagedProgram), s.file(stagedPackage), 0o755, func(to *os.File, r io.Reader) error { return upgrade.Unpack(to, r, b) })
}

// replaceProgram puts the staged program in the place of the installed one, with its owner and mode.
func (s staging) replaceProgram() error {
	was, err := os.Stat(s.program)
	if err != nil {
		return err
	}
	return copyWhole(s.program, s.file(stagedProgram), was.Mode().Perm(), func(to *os.File, r io.Reader) error {
		if owner, ok := was.Sys().(*syscall.Stat_t); ok && os.Geteuid() == 0 {
			if err := to.Chown(int(owner.Uid), int(owner.Gid)); err != nil {
				return err
			}
		}
		_, err := io.Copy(to, r)
		return err
	})
}

// clear ends the trial, if there is one, and removes the new program.
func (s staging) clear() error {
	for _, name := range []string{stagedTrial, stagedProgram, stagedPackage} {
		if err := os.Remove(s.file(name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// A trial is what serasi upgrade asks of a running node.
type trial struct {
	ID      string        `json:"id"`
	Dir     string        `json:"dir"` // the data folder of that node: several may run from one program
	Version string        `json:"version"`
	Made    time.Time     `json:"made"`
	Wait    time.Duration `json:"wait"`             // for the new program to come up
	Leader  bool          `json:"leader"`           // the old program heard a leader, so the new one must
	Backup  string        `json:"backup,omitempty"` // made for it, in the node's folder of backups
}

// asked returns the trial of a program that is newer than this one, if one is asked for.
func (s staging) asked() (t trial, ok bool) {
	return t, s.ours() && readSmall(s.file(stagedTrial), &t) == nil && t.Made.After(buildinfo.MadeAt())
}

// An outcome is what the node says of a trial, in its data folder.
type outcome struct {
	Trial string `json:"trial"`
	State string `json:"state"`
	Why   string `json:"why,omitempty"`   // the new program failed, with its last words
	Stuck string `json:"stuck,omitempty"` // why the old one does not open the folder
}

const outcomeFile = "upgrade.json"

// The states of a trial.
const (
	trialBegun = "begun"
	trialUp    = "up"    // the new program runs the node, and is well
	trialBack  = "back"  // the old program runs it again
	trialStuck = "stuck" // neither does; each start tries the new one again
)

// outcomeOf returns what the node has said of t; its state is empty if nothing.
func outcomeOf(t trial) (o outcome) {
	if readSmall(filepath.Join(t.Dir, outcomeFile), &o) != nil || o.Trial != t.ID {
		return outcome{}
	}
	return o
}

func readSmall(path string, v any) error {
	f, err := files.OpenRegular(path)
	if err != nil {
		return err
	}
	return errors.Join(json.NewDecoder(io.LimitReader(f, 64<<10)).Decode(v), f.Close())
}

func writeSmall(path string, v any) error {
	return upgrade.WriteWhole(path, 0o644, func(f *os.File) error { return terminal.WriteJSON(f, v) })
}

func copyWhole(to, from string, mode os.FileMode, pass func(*os.File, io.Reader) error) error {
	source, err := files.OpenRegular(from)
	if err != nil {
		return err
	}
	return errors.Join(upgrade.WriteWhole(to, mode, func(f *os.File) error { return pass(f, source) }), source.Close())
}
