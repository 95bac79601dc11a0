package demo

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
	"sync/atomic"
	"time"
	"unicode"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/testdata"
)

// A Cluster is real nodes on this machine, in processes of their own. That of the demo has five balai,
// invented people, and the three stories.
type Cluster struct {
	*cli.App
	Dir        string
	typed      string   // dir as it was typed, for commands that are printed
	FolderLock *os.File // keeps others out of dir
	began      time.Time
	Port       int
	Profile    string                    // of the nodes; lan if empty
	Production bool                      // nodes as in the field, not as in a rehearsal
	LogLevel   string                    // of the nodes' logs; info if empty
	Env        []string                  // of the nodes, beside one's own
	Wrapper    []string                  // a command that runs each node, such as taskset
	TimerSlack time.Duration             // by which the timers of the nodes may be late
	program    func(balai string) string // the program that a node runs, if not this one
	day        time.Time                 // the date on the nodes' clocks; today if zero
	withYear   bool                      // the first balai is founded with a simulated year
	gateway    string                    // URL to which the nodes send alerts; none if empty
	isDemo     bool                      // and no benchmark: the pages say that all is invented
	isBrief    bool                      // the terminal shows progress instead of each scene
	lobbyHost  string                    // host and port of the start page; empty if there is none
	slowAfter  time.Duration             // when a read is repeated and a wait is reported; 0: they fail
	State      *State

	progress         atomic.Pointer[progress] // for the start page
	pastPercent      atomic.Int32             // of the first balai's past that is entered
	transfersPercent atomic.Int32             // of the year of transfers that is played
	sharedNow        time.Time                // on the clock of the small balai, during that year

	mu        sync.Mutex // guards children
	Processes map[string]*Process
	stateMu   sync.Mutex // guards the rounds and cases of state, and its file
}

// Options is what the flags say.
type Options struct {
	Dir               string
	port              int
	Once, Keep, Again bool
	Year              bool // give the first balai a simulated year
	portGiven         bool

	// Program names the program that a node runs, if not this one. The demo then plays a shorter story. That keeps
	// the data folders of releases small, and leaves their cases unchanged when a test opens them again.
	Program func(balai string) string

	Day time.Time // the date on the nodes' clocks; today if zero
}

func (a Commands) DemoCommand() *cobra.Command {
	var w Options
	cmd := &cobra.Command{
		Use: "demo", Args: cobra.NoArgs,
		Short: a.T("Lima balai di komputer ini, dengan orang karangan", "Five balai on this machine, with invented people"),
		Long: a.T("Menjalankan lima balai percontohan sebagai lima server sungguhan di loopback,\n"+
			"dengan sekitar lima puluh orang karangan dan pekerjaan sebelas pekan.\n"+
			"Demo menampilkan alamat halaman awalnya, lalu tetap hidup sampai Ctrl-C.\n"+
			"Demo berikutnya memakai folder yang sama. Hapus folder itu untuk mengulang dari awal.",
			"Runs the five pilot balai as five real nodes on loopback, with about fifty invented people and eleven weeks of work.\n"+
				"It prints the address of its start page, and stays up until Ctrl-C.\n"+
				"The folder is used again next time. Delete it to start afresh."),
		RunE: func(cmd *cobra.Command, _ []string) error {
			w.portGiven = cmd.Flags().Changed("port")
			return a.Run(cmd.Context(), w)
		},
	}
	f := cmd.Flags()
	f.StringVar(&w.Dir, "dir", "demo-data", a.T("folder demo", "folder of the demo"))
	f.IntVar(&w.port, "port", 8441, a.T("port pertama untuk petugas; 0: port bebas mana pun", "first port for people; 0: any that are free"))
	f.BoolVar(&w.Once, "once", false, a.T("mainkan tiga rujukan di terminal, periksa, lalu selesai",
		"play three transfers in the terminal, check, and end"))
	f.BoolVar(&w.Keep, "keep", false, a.T("dengan --once: tetap hidup sesudahnya", "with --once: stay up afterwards"))
	f.BoolVar(&w.Again, "again", false, a.T("ulangi rujukan yang dimainkan demo sendiri, dengan kasus baru",
		"repeat the transfers that the demo plays itself, with new cases"))
	f.BoolVar(&w.Year, "year", false, a.T("di folder baru: setahun rujukan, dan sekitar 600 orang di Surakarta",
		"in a new folder: a year of transfers, and about 600 people at Surakarta"))
	return cmd
}

// Run plays the demo, and stops its nodes before it returns.
func (a Commands) Run(ctx context.Context, w Options) error {
	if w.port != 0 && (w.port < 1024 || w.port > 65000) {
		return exit.Usagef("--port", "0, 1024-65000")
	}
	dir, err := filepath.Abs(w.Dir)
	if err != nil {
		return exit.Usagef("--dir", "%v", err)
	}
	d := &Cluster{
		App:        a.App,
		Dir:        dir,
		typed:      w.Dir,
		began:      time.Now(),
		Port:       w.port,
		program:    w.Program,
		day:        w.Day,
		withYear:   w.Year,
		isDemo:     true,
		isBrief:    !w.Once,
		Env:        relaxedGC(),
		TimerSlack: 4 * time.Millisecond, // an idle node spends most of its processor time on waking
		Processes:  map[string]*Process{},
	}
	if w.Program == nil {
		d.slowAfter = slowAnswer
		stop, err := d.openGateway()
		if err != nil {
			return err
		}
		defer stop()
	}
	err = d.Open(w.portGiven)
	if d.FolderLock != nil {
		defer func() { _ = d.FolderLock.Close() }() // only its lock was wanted
	}
	if err != nil {
		return err
	}
	err = d.perform(ctx, w)
	if err != nil && ctx.Err() == nil {
		reports := d.exitReports()
		err = errors.Join(err, reports)
	}
	err = errors.Join(err, d.StopAll())
	if err == nil || errors.Is(err, context.Canceled) {
		return err
	}
	return &exit.Error{Code: exit.Failed, Message: err.Error(), Cause: err}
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
func (d *Cluster) perform(ctx context.Context, w Options) error {
	d.reach(begun)
	if w.Once && !w.Keep {
		return d.playAll(ctx, w)
	}
	address, stop, err := d.openLobby()
	if err != nil {
		return err
	}
	defer stop()
	address = d.Paint(terminal.Bold, address)
	d.Tell(d.T("Halaman awal sudah terbuka, dan menunjukkan cerita yang siap: %s",
		"The start page is open, and shows which stories are ready: %s"),
		address)
	if err := d.playAll(ctx, w); err != nil {
		return err
	}
	d.Tell("")
	d.Tell(d.T("Demo sudah siap. Mulai di %s", "The demo is ready. Start at %s"), address)
	return d.stay(ctx)
}

// playAll returns when all is entered and checked.
func (d *Cluster) playAll(ctx context.Context, w Options) error {
	stopReporting := d.reportProgress(ctx)
	defer stopReporting()
	if err := d.bringUp(ctx); err != nil {
		return err
	}
	if err := d.playDistrict(ctx); err != nil {
		return err
	}
	if err := d.playApps(ctx); err != nil {
		return err
	}
	d.reach(fiveBalai)
	if err := d.tellStories(ctx, w); err != nil {
		return err
	}
	if err := d.check(ctx); err != nil {
		return err
	}
	d.showTheCountry(ctx)
	relayed, err := d.RelayedMembers(ctx)
	if err != nil {
		return err
	}
	stopReporting()
	d.reach(checked, relayed...)
	d.narrate("")
	d.Tell(d.T("Lima balai bekerja setelah %.1f detik.", "Five balai are at work after %.1f seconds."), time.Since(d.began).Seconds())
	if w.Once {
		return d.listNodes(relayed)
	}
	return nil
}

// tellStories plays all three, one after another with --once. Else they happen at
// the same time, and only the first is played in full.
func (d *Cluster) tellStories(ctx context.Context, w Options) error {
	if w.Once {
		for n := range stories {
			if err := d.play(ctx, n+1, w.Again, false); err != nil {
				return err
			}
		}
		return nil
	}
	return poll.InParallel([]int{1, 2, 3}, func(n int) error { return d.play(ctx, n, w.Again && n == 1, n > 1) })
}

// bringUp brings the five nodes up, founding them if they are not there yet.
func (d *Cluster) bringUp(ctx context.Context) error {
	if d.State.Ready && d.withYear && !d.State.Year {
		d.Tell(d.T("Folder %s dibuat tanpa --year. Hapus folder itu untuk mendapat riwayat satu tahun.",
			"The folder %s was made without --year. Delete it to get the year of history."), d.typed)
	}
	if !d.State.Ready {
		if err := d.firstStart(ctx); err != nil {
			return fmt.Errorf("%s: %w", d.T("menyiapkan demo", "set the demo up"), err)
		}
		d.State.Ready = true
		d.State.Year = d.withYear
		d.State.Tours = toursVersion
		if err := d.save(); err != nil {
			return err
		}
	} else if err := d.moveClocks(); err != nil {
		return err
	} else if err := d.startAll(ctx); err != nil {
		return err
	} else if err := poll.InParallel(d.State.Nodes, func(n *Node) error { return d.passReview(ctx, n) }); err != nil {
		return err
	}
	if err := d.settle(ctx); err != nil {
		return err
	}
	if err := d.OpenPublicPorts(ctx); err != nil {
		return err
	}
	if err := d.askFromHome(ctx); err != nil {
		return err
	}
	if err := d.publish(); err != nil {
		return err
	}
	return d.keepUp(ctx)
}

// keepUp does the routine work of the invented staff, so that nothing looks neglected.
func (d *Cluster) keepUp(ctx context.Context) error {
	if err := d.fillQueue(ctx); err != nil {
		return err
	}
	if err := d.keepUpDormitories(ctx); err != nil {
		return err
	}
	return d.recordNursiahsDoses(ctx)
}

// listNodes prints the balai and their addresses, for scripts.
func (d *Cluster) listNodes(relayed []client.Member) error {
	var rows [][]string
	for _, n := range d.State.Nodes {
		rows = append(rows, []string{n.Code, d.process(n.Code).URL, n.Name})
	}
	if err := d.Table([]string{"BALAI", d.T("ALAMAT", "ADDRESS"), d.T("NAMA", "NAME")}, rows); err != nil {
		return err
	}
	for _, m := range relayed {
		d.Tell(d.T("%s tidak dapat dihubungi langsung, seperti di balik router kantor: sambungannya diteruskan oleh %s.",
			"Nobody can dial %s, as behind an office router: it is relayed by %s."), m.Code, strings.Join(m.Carriers, d.T(" dan ", " and ")))
	}
	d.Tell(d.T("Untuk program: %s", "For programs: %s"), filepath.Join(d.typed, "demo.json"))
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
func (d *Cluster) stay(ctx context.Context) error {
	d.Tell("%s", d.T("Ctrl-C menghentikan demo; perintah yang sama meneruskannya.", "Ctrl-C stops the demo; the same command goes on with it."))
	round := d.now().Truncate(queueRound)
	for poll.Pause(ctx, 200*time.Millisecond) == nil {
		if now := d.now().Truncate(queueRound); now.After(round) {
			round = now
			_ = d.keepUp(ctx) // the user may have stopped that node; the next round tries again
		}
		for _, n := range d.State.Nodes {
			if p := d.process(n.Code); p.ended() && !p.exitTold.Swap(true) {
				d.Tell(d.T("Server %s berhenti (%v). Nyalakan lagi di halaman awal.", "Node %s ended (%v). Switch it on at the start page."),
					n.Code, p.Err)
			}
		}
	}
	return nil
}

// exitReports returns the end of the log of those nodes that ended by themselves.
func (d *Cluster) exitReports() (err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, c := range d.Processes {
		if c.ended() {
			report := c.ExitReport()
			err = errors.Join(err, report)
		}
	}
	return err
}

// Folder returns the data folder of a balai.
func (d *Cluster) Folder(code string) string { return filepath.Join(d.Dir, code) }

func (d *Cluster) tokenPath(code, file string) string {
	return filepath.Join(d.Folder(code), "tokens", file)
}

// narrate prints a line about what the demo plays itself. Those are not the stories of the start page, so its visitor is spared them.
func (d *Cluster) narrate(format string, args ...any) {
	if !d.isBrief {
		d.Tell(format, args...)
	}
}

// scene prints one thing that somebody does.
func (d *Cluster) scene(balai, role, format string, args ...any) {
	where := d.Paint(terminal.Blue, fmt.Sprintf("%-3s", balai))
	who := d.Paint(terminal.Dim, fmt.Sprintf("%-17s", d.inWords(role)))
	d.narrate("  %s %s %s", where, who, fmt.Sprintf(format, args...))
}

// inWords is a role in the reader's language.
func (d *Cluster) inWords(role string) string {
	for _, p := range Accounts {
		if p.role == role {
			return d.T(p.role, p.en)
		}
	}
	if role == "server" {
		return d.T("server", "node")
	}
	return role
}

// openFolder makes the folder of the demo, or takes the one of an earlier start.
// A folder with anything else in it is left alone.
func openFolder(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return exit.Usagef("--dir", "%s", exit.Reason(err))
	}
	_, err = os.Stat(filepath.Join(dir, stateFile))
	if len(entries) > 0 && err != nil {
		return exit.Usagef("--dir", "%s: not empty, and not a demo", dir)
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
