package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/spf13/cobra"

	"serasi/testdata"
)

// demo is five balai on this machine: real nodes in processes of their own,
// invented people, and the three stories.
type demo struct {
	*app
	dir     string
	typed   string   // dir as it was typed, for commands that are printed
	held    *os.File // keeps others out of dir
	began   time.Time
	port    int
	profile string                    // of the nodes; lan if empty
	real    bool                      // nodes as in the field, not as in a rehearsal
	level   string                    // of the nodes' logs; info if empty
	env     []string                  // of the nodes, beside one's own
	slack   time.Duration             // by which the timers of the nodes may be late
	program func(balai string) string // the program that a node runs, if not this one
	day     time.Time                 // the date on the nodes' clocks; today if zero
	state   *demoState

	mu       sync.Mutex // guards children
	children map[string]*child
	stateMu  sync.Mutex // guards the rounds and cases of state, and its file
}

// demoFlags is what the flags say.
type demoFlags struct {
	dir               string
	port              int
	once, keep, again bool
	portGiven         bool
	program           func(balai string) string // the program that a node runs, if not this one
	day               time.Time                 // the date on the nodes' clocks; today if zero
}

func (a *app) demoVerb() *cobra.Command {
	var w demoFlags
	cmd := &cobra.Command{
		Use: "demo", Args: cobra.NoArgs,
		Short: a.t("Lima balai di komputer ini, dengan orang karangan", "Five balai on this machine, with invented people"),
		Long: a.t("Menjalankan lima balai percontohan sebagai lima simpul sungguhan di loopback, dengan sekitar lima puluh orang karangan dan pekerjaan\nsebelas pekan, memainkan satu serah terima di layar, lalu tetap hidup sampai Ctrl-C. Folder dipakai lagi pada jalan berikutnya.",
			"Runs the five pilot balai as five real nodes on loopback, with about fifty invented people and eleven weeks of work, plays one\nhandoff on the screen, and stays up until Ctrl-C. The folder is used again next time."),
		RunE: func(cmd *cobra.Command, _ []string) error {
			w.portGiven = cmd.Flags().Changed("port")
			return a.demo(cmd.Context(), w)
		},
	}
	f := cmd.Flags()
	f.StringVar(&w.dir, "dir", "demo-data", a.t("folder demo", "folder of the demo"))
	f.IntVar(&w.port, "port", 8441, a.t("port pertama untuk petugas; 0: port bebas mana pun", "first port for people; 0: any that are free"))
	f.BoolVar(&w.once, "once", false, a.t("mainkan ketiga cerita, periksa, lalu selesai", "play all three stories, check, and end"))
	f.BoolVar(&w.keep, "keep", false, a.t("dengan --once: tetap hidup sesudahnya", "with --once: stay up afterwards"))
	f.BoolVar(&w.again, "again", false, a.t("mainkan lagi cerita yang sudah selesai, dengan kasus baru", "play stories that are done again, with new cases"))
	return cmd
}

func (a *app) demo(ctx context.Context, w demoFlags) error {
	if w.port != 0 && (w.port < 1024 || w.port > 65000) {
		return usage("--port", "0, 1024-65000")
	}
	dir, err := filepath.Abs(w.dir)
	if err != nil {
		return usage("--dir", "%v", err)
	}
	d := &demo{
		app:      a,
		dir:      dir,
		typed:    w.dir,
		began:    time.Now(),
		port:     w.port,
		program:  w.program,
		day:      w.day,
		env:      relaxedGC(),
		children: map[string]*child{},
	}
	err = d.open(w.portGiven)
	if d.held != nil {
		defer func() { _ = d.held.Close() }() // only its lock was wanted
	}
	if err != nil {
		return err
	}
	err = d.perform(ctx, w)
	if err != nil && ctx.Err() == nil {
		err = errors.Join(err, d.exitReports())
	}
	err = errors.Join(err, d.stopAll())
	if err == nil || errors.Is(err, context.Canceled) {
		return err
	}
	return &failure{code: exitFailed, words: err.Error(), cause: err}
}

// relaxedGC lets nodes that do eleven weeks of work in seconds use more memory for
// it and less time, unless the user has set GOGC.
func relaxedGC() []string {
	if os.Getenv("GOGC") != "" {
		return nil
	}
	return []string{"GOGC=400"}
}

// perform is the demo from the first node's start to the last one's end.
func (d *demo) perform(ctx context.Context, w demoFlags) error {
	if err := d.bringUp(ctx); err != nil {
		return err
	}
	if err := d.playDistrict(ctx); err != nil {
		return err
	}
	if err := d.playApps(ctx); err != nil {
		return err
	}
	if err := d.tellStories(ctx, w); err != nil {
		return err
	}
	if err := d.check(ctx); err != nil {
		return err
	}
	d.showTheCountry(ctx)
	if err := d.welcome(ctx); err != nil || w.once && !w.keep {
		return err
	}
	address, stop, err := d.openLobby()
	if err != nil {
		return err
	}
	defer stop()
	d.tell("")
	d.tell(d.t("Masuk dengan satu klik, dan ikuti ceritanya. Mulai di %s", "Sign in by a click, and follow the stories. Start at %s"), d.paint(bold, address))
	return d.stay(ctx)
}

// tellStories plays all three, one after another with --once. Else the first is
// followed on the screen, while the others happen.
func (d *demo) tellStories(ctx context.Context, w demoFlags) error {
	if w.once {
		for n := range stories {
			if err := d.play(ctx, n+1, w.again, false); err != nil {
				return err
			}
		}
		return nil
	}
	return inParallel([]int{1, 2, 3}, func(n int) error { return d.play(ctx, n, w.again && n == 1, n > 1) })
}

// bringUp brings the five nodes up, founding them if they are not there yet.
func (d *demo) bringUp(ctx context.Context) error {
	if !d.state.Ready {
		if err := d.found(ctx); err != nil {
			return fmt.Errorf("%s: %w", d.t("menyiapkan demo", "set the demo up"), err)
		}
		d.state.Ready = true
		if err := d.save(); err != nil {
			return err
		}
	} else if err := errors.Join(d.moveClocks(), d.startAll(ctx)); err != nil {
		return err
	} else if err := inParallel(d.state.Nodes, func(n *demoNode) error { return d.passReview(ctx, n) }); err != nil {
		return err
	}
	if err := errors.Join(d.openPublicPorts(ctx), d.askFromHome(ctx), d.publish()); err != nil {
		return err
	}
	return errors.Join(d.settle(ctx), d.fillQueue(ctx))
}

// welcome prints where everything is, how to sign in, and what to do first.
func (d *demo) welcome(ctx context.Context) error {
	carried, err := d.carriedMembers(ctx)
	if err != nil {
		return err
	}
	var rows [][]string
	for _, n := range d.state.Nodes {
		rows = append(rows, []string{n.Code, d.children[n.Code].url, n.Name})
	}
	d.tell("")
	d.tell(d.paint(bold, d.t("Lima balai bekerja setelah %.1f detik.", "Five balai are at work after %.1f seconds.")), time.Since(d.began).Seconds())
	d.tell("")
	if err := d.table([]string{"BALAI", d.t("ALAMAT", "ADDRESS"), d.t("NAMA", "NAME")}, rows); err != nil {
		return err
	}
	for _, m := range carried {
		d.tell(d.t("%s tidak dapat dihubungi langsung, seperti di balik router kantor: sambungannya dibawa oleh %s.",
			"Nobody can dial %s, as behind an office router: it is carried by %s."), m.Code, strings.Join(m.Carriers, d.t(" dan ", " and ")))
	}
	rows = nil
	for _, p := range cast {
		rows = append(rows, []string{p.login, d.t(p.role, p.en), d.t(p.day[0], p.day[1])})
	}
	d.tell("")
	if err := d.table([]string{d.t("AKUN", "LOGIN"), d.t("PERAN", "ROLE"), d.t("YANG TERLIHAT", "WHAT THERE IS TO SEE")}, rows); err != nil {
		return err
	}
	d.tellProfessions()
	first := d.state.Nodes[0]
	at := filepath.Join(d.typed, first.Code)
	d.tell("")
	d.tellPublicPages()
	d.tell("%s %s", d.t("Sandi semua akun, di semua balai:", "Password of every account, at every balai:"), d.paint(bold, d.state.Password))
	d.tellQueueAddress()
	d.tellOfDistrict()
	d.tellOfApps()
	d.tell("%s %s --dir %s --token-file %s case list", d.t("Di terminal kedua:", "In a second terminal:"), program(), quoted(at), quoted(filepath.Join(at, "tokens", "worker")))
	d.tell(d.t("Untuk program: %s", "For programs: %s"), filepath.Join(d.typed, "demo.json"))
	return nil
}

// program is how this program is called from the shell that called it.
func program() string {
	self, err := os.Executable()
	if err != nil {
		return "serasi"
	}
	if found, err := exec.LookPath("serasi"); err == nil {
		one, err1 := os.Stat(self)
		other, err2 := os.Stat(found)
		if errors.Join(err1, err2) == nil && os.SameFile(one, other) {
			return "serasi"
		}
	}
	if strings.ContainsRune(os.Args[0], filepath.Separator) {
		return quoted(os.Args[0])
	}
	return quoted(self)
}

// quoted is a path as a shell takes it.
func quoted(path string) string {
	if strings.IndexFunc(path, func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("/._-+:@%", r)
	}) < 0 {
		return path
	}
	return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
}

// stay keeps the nodes up until ctx ends, and says so if one dies.
func (d *demo) stay(ctx context.Context) error {
	d.tell("%s", d.t("Ctrl-C menghentikan demo; perintah yang sama meneruskannya.", "Ctrl-C stops the demo; the same command goes on with it."))
	told, round := map[string]bool{}, d.now().Truncate(queueRound)
	for pause(ctx, 200*time.Millisecond) == nil {
		if now := d.now().Truncate(queueRound); now.After(round) {
			round = now
			_ = d.fillQueue(ctx) // the user may have stopped that node; the next round tries again
		}
		for code, c := range d.children {
			if c.ended() && !told[code] {
				told[code] = true
				d.tell(d.t("Simpul %s berhenti (%v). Hidupkan lagi: serasi --dir %s run", "Node %s ended (%v). Start it again: serasi --dir %s run"), code, c.err, d.folder(code))
			}
		}
	}
	return nil
}

// exitReports returns the end of the log of those nodes that ended by themselves.
func (d *demo) exitReports() (err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, c := range d.children {
		if c.ended() {
			err = errors.Join(err, c.exitReport())
		}
	}
	return err
}

func (d *demo) folder(code string) string { return filepath.Join(d.dir, code) }

func (d *demo) tokenPath(code, file string) string {
	return filepath.Join(d.folder(code), "tokens", file)
}

// scene prints one thing that somebody does.
func (d *demo) scene(balai, role, format string, args ...any) {
	d.tell("  %s %s %s", d.paint(blue, fmt.Sprintf("%-3s", balai)), d.paint(dim, fmt.Sprintf("%-17s", d.inWords(role))), fmt.Sprintf(format, args...))
}

// inWords is a role in the reader's language.
func (d *demo) inWords(role string) string {
	for _, p := range cast {
		if p.role == role {
			return d.t(p.role, p.en)
		}
	}
	if role == "simpul" {
		return d.t("simpul", "node")
	}
	return role
}

// openFolder makes the folder of the demo, or takes the one of an earlier start.
// A folder with anything else in it is left alone.
func openFolder(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return usage("--dir", "%s", reason(err))
	}
	_, err = os.Stat(filepath.Join(dir, stateFile))
	if len(entries) > 0 && err != nil {
		return usage("--dir", "%s: not empty, and not a demo", dir)
	}
	return os.MkdirAll(dir, 0o700)
}

// readTestdata decodes one of the embedded files of invented data.
func readTestdata(name string, out any) error {
	b, err := testdata.Files.ReadFile(name)
	if err == nil {
		err = json.Unmarshal(b, out)
	}
	if err != nil {
		return fmt.Errorf("read %s: %w", name, err)
	}
	return nil
}
