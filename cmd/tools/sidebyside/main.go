//go:build linux

// Command sidebyside measures a serasi program beside etcd, PostgreSQL, restic and Syncthing, and prints the comparison
// tables of deploy/guide/reference/performance.md, which describes the method.
//
//	go run ./cmd/tools/sidebyside -serasi bin/serasi -tables ledger,cases -rounds 3
//
// It starts its own servers on loopback, and skips the tables of a peer that is not installed.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

func main() {
	// With SIGPIPE caught, a closed output also ends in the cleanup.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGPIPE)
	err := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	if ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	stop()
	if err != nil && !errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(os.Stderr, "sidebyside:", err)
		os.Exit(1)
	}
}

// A session is one run of this program.
type session struct {
	serasi, dir                               string
	rounds, seconds, people, megabytes, moved int
	clients                                   []int // if empty, each table has its own
	tables                                    []table
	progress                                  io.Writer
}

func run(ctx context.Context, args []string, out, progress io.Writer) (err error) {
	s, err := parseFlags(args, progress)
	if err != nil {
		return err
	}
	if s.serasi, err = lookUp(s.serasi); err != nil {
		return fmt.Errorf("-serasi: %w", err)
	}
	if err := checkDisk(s.dir); err != nil {
		return fmt.Errorf("-in %s: %w", s.dir, err)
	}
	if s.dir, err = makeScratch(s.dir); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(s.dir)) }()
	version, err := versionOf(ctx, s.serasi, "version")
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "%s; cores: %d; rounds: %d. Above 1, SERASI is faster.\n", version, runtime.NumCPU(), s.rounds)
	return s.printTables(ctx, out)
}

func parseFlags(args []string, progress io.Writer) (*session, error) {
	s := &session{tables: tables, progress: progress}
	flags := flag.NewFlagSet("sidebyside", flag.ContinueOnError)
	flags.SetOutput(progress)
	flags.StringVar(&s.serasi, "serasi", "bin/serasi", "the program to measure")
	flags.StringVar(&s.dir, "in", "/var/tmp", "a folder on the disk to measure")
	flags.IntVar(&s.rounds, "rounds", 5, "how often each side is measured")
	flags.IntVar(&s.seconds, "seconds", 2, "how long each number of clients runs in a round")
	flags.IntVar(&s.people, "people", 20_000, "cases in the table list")
	flags.IntVar(&s.megabytes, "megabytes", 1000, "documents in the table backup; it needs three times that on disk")
	flags.IntVar(&s.moved, "moved", 200, "people in the table transfer, with three scans each")
	flags.Func("clients", "numbers of clients, such as 1,16 (default 1,16,64, and 256 for the ledger)", s.setClients)
	flags.Func("tables", "some of ledger,cases,list,backup,transfer (default all)", s.setTables)
	if err := flags.Parse(args); err != nil {
		return nil, err
	}
	if flags.NArg() > 0 {
		return nil, fmt.Errorf("unexpected argument %q: choose tables with -tables", flags.Arg(0))
	}
	if min(s.rounds, s.seconds, s.people, s.megabytes, s.moved) < 1 {
		return nil, errors.New("-rounds, -seconds, -people, -megabytes and -moved must be at least 1")
	}
	return s, nil
}

func (s *session) setClients(list string) error {
	s.clients = nil
	for word := range strings.SplitSeq(list, ",") {
		n, err := strconv.Atoi(word)
		if err != nil || n < 1 || n > 1024 {
			return fmt.Errorf("%q is no number from 1 to 1024", word)
		}
		s.clients = append(s.clients, n)
	}
	return nil
}

func (s *session) setTables(list string) error {
	s.tables = nil
	for name := range strings.SplitSeq(list, ",") {
		i := slices.IndexFunc(tables, func(t table) bool { return t.name == name })
		if i < 0 {
			return fmt.Errorf("there is no table %q", name)
		}
		s.tables = append(s.tables, tables[i])
	}
	return nil
}

func (s *session) clientsOr(usual ...int) []int {
	if len(s.clients) > 0 {
		return s.clients
	}
	return usual
}

func checkDisk(dir string) error {
	var disk unix.Statfs_t
	if err := unix.Statfs(dir, &disk); err != nil {
		return err
	}
	if disk.Type == unix.TMPFS_MAGIC {
		return errors.New("this folder is in memory, where fsync does nothing")
	}
	return nil
}

// printTables goes on after a table that fails, because the others take minutes and are still valid.
func (s *session) printTables(ctx context.Context, out io.Writer) error {
	var failures []error
	for _, t := range s.tables {
		text, err := s.measure(ctx, t)
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case errors.Is(err, exec.ErrNotFound):
			fmt.Fprintf(out, "\nSkipped %s beside %s: %v.\n", t.name, t.peer, err)
		case err != nil:
			failures = append(failures, fmt.Errorf("%s beside %s: %w", t.name, t.peer, err))
		default:
			fmt.Fprint(out, text)
		}
	}
	return errors.Join(failures...)
}

func (s *session) measure(ctx context.Context, t table) (string, error) {
	program, err := t.find()
	if err != nil {
		return "", err
	}
	version, err := versionOf(ctx, program, t.versionArg)
	if err != nil {
		return "", err
	}
	fmt.Fprintf(s.progress, "measuring %s beside %s\n", t.name, t.peer)
	text, err := t.measure(s, ctx, program)
	return fmt.Sprintf("\n**%s** beside %s\n\n%s", t.name, version, text), err
}
