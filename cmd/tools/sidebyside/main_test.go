//go:build linux

package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
)

func TestSidesTakeTurnsAndKeepTheirFigures(t *testing.T) {
	order := ""
	side := func(name string) func() ([]figure, error) {
		return func() ([]figure, error) {
			order += name
			return []figure{{Name: name}}, nil
		}
	}
	s := &session{rounds: 3, progress: io.Discard}
	rounds, err := s.alternate(side("S"), side("p"))
	if err != nil || order != "SppSSp" || len(rounds) != 3 {
		t.Fatalf("order %s, %d rounds, %v", order, len(rounds), err)
	}
	for i, r := range rounds {
		if r.ours[0].Name != "S" || r.theirs[0].Name != "p" {
			t.Errorf("round %d mixes up the sides: %v", i, r)
		}
	}
	if _, err := s.alternate(side("S"), func() ([]figure, error) { return nil, io.EOF }); !errors.Is(err, io.EOF) {
		t.Errorf("a failed side gave %v", err)
	}
}

func TestMedian(t *testing.T) {
	for want, values := range map[float64][]float64{7: {7}, 2: {9, 1, 2}, 2.5: {3, 1, 100, 2}} {
		if got := median(values); got != want {
			t.Errorf("median of %v is %v, want %v", values, got, want)
		}
	}
}

func TestTablesDivideRoundByRoundAndAboveOneIsFaster(t *testing.T) {
	taking := func(ms time.Duration, perSecond float64) []figure {
		ms *= time.Millisecond
		return []figure{{PerSecond: perSecond, P50: ms, P95: 2 * ms, P99: 3 * ms}}
	}
	// The ratio of the medians would be 2.
	rounds := []round{
		{taking(100, 1000), taking(300, 1000)}, {taking(200, 2000), taking(100, 4000)}, {taking(400, 3000), taking(400, 1000)},
	}
	for got, want := range map[string]string{
		throughputTable("commits", "etcd", []int{16}, rounds): "| 16 | 2,000 | 200.0, 600 ms | 1,000 | 1.00 (0.50 to 3.00) |\n",
		listTable(20_000, rounds[:1]): "| 20,000 | 100.0, 200.0, 300.0 ms | 300.0, 600.0, 900.0 ms " +
			"| 3.00 (3.00 to 3.00) | 3.00 (3.00 to 3.00) |\n",
		backupTable(1000, rounds[:2]): "| 1,000 MB | 0.15 s | 0.20 s | 1.75 (0.50 to 3.00) |\n",
	} {
		if !strings.HasSuffix(got, "---|\n"+want) {
			t.Errorf("got\n%swant the row\n%s", got, want)
		}
	}
}

func TestTheGuideHasTheSameColumns(t *testing.T) {
	page, err := os.ReadFile("../../../deploy/guide/reference/performance.md")
	if err != nil {
		t.Fatal(err)
	}
	rounds := []round{{[]figure{{}}, []figure{{}}}}
	for _, text := range []string{
		throughputTable("commits", "etcd", nil, nil), throughputTable("cases", "PostgreSQL", nil, nil),
		throughputTable("cases through REST", "PostgreSQL", nil, nil), listTable(1, rounds), backupTable(1, rounds),
		transferTable(1, []round{{make([]figure, len(connections)), make([]figure, len(connections))}}),
	} {
		if columns, _, _ := strings.Cut(text, "\n"); !strings.Contains(string(page), columns) {
			t.Errorf("the page lacks the table %s", columns)
		}
	}
}

const printedList = `{"figures": [
	{"name": "fsync of this disk", "perSecond": 830.2, "p50ns": 395669, "p99ns": 11407397},
	{"name": "filter and count", "perSecond": 105.6, "p50ns": 5127873, "p99ns": 194746641, "note": "p95 19.22ms; 56 matches"},
	{"name": "the same in PostgreSQL", "perSecond": 900, "p50ns": 700000, "p99ns": 990000, "note": "p95 850µs; 56 matches"},
	{"name": "stalled", "perSecond": 0}]}`

func TestFiguresAreReadByName(t *testing.T) {
	all, err := parseFigures(printedList)
	if err != nil {
		t.Fatal(err)
	}
	rounds, err := pair(all, listFigure, postgresListFigure, 1)
	if err != nil {
		t.Fatal(err)
	}
	ours, theirs := rounds[0].ours[0], rounds[0].theirs[0]
	if ours.P95 != 19220*time.Microsecond || ours.P99 != 194746641 || theirs.P95 != 850*time.Microsecond {
		t.Errorf("read %+v and %+v", ours, theirs)
	}
	for name, n := range map[string]int{"stalled": 1, "absent": 1, listFigure: 2} {
		if _, err := pick(all, name, n); err == nil {
			t.Errorf("found %d usable figures %q", n, name)
		}
	}
	for _, text := range []string{"", "a table", `{"figures": [{"note": "p95 soon"}]}`} {
		if _, err := parseFigures(text); err == nil {
			t.Errorf("accepted %q", text)
		}
	}
}

func TestPgbenchRateLeavesOutConnecting(t *testing.T) {
	for report, want := range map[string]float64{
		"latency average = 0.4 ms\ntps = 2345.5 (without initial connection time)\n":                       2345.5,
		"tps = 10.0 (including connections establishing)\ntps = 12.0 (excluding connections establishing)": 12,
		"tps = 0.000000 (without initial connection time)":                                                 0,
		"tps = 1.2.3 (without initial connection time)":                                                    0,
		"number of transactions actually processed: 0":                                                     0,
	} {
		if got, err := parsePgbench(report); got != want || (err != nil) != (want == 0) {
			t.Errorf("%q gave %v, %v", report, got, err)
		}
	}
}

func FuzzParsers(f *testing.F) {
	f.Add(printedList, uint64(1), uint64(1))
	f.Add("tps = 1.5 (without initial connection time)", uint64(1<<63), uint64(0))
	f.Add("\x0a\xff\xff\xff\xff\x0f", uint64(3), uint64(4))
	f.Fuzz(func(t *testing.T, text string, member, leader uint64) {
		if perSecond, err := parsePgbench(text); err == nil && perSecond <= 0 {
			t.Errorf("pgbench's rate is %v", perSecond)
		}
		all, _ := parseFigures(text)
		if picked, err := pick(all, listFigure, 1); err == nil && picked[0].P50 <= 0 {
			t.Errorf("picked %+v", picked)
		}
		if took, err := parseTransfer(text); err == nil && took <= 0 {
			t.Errorf("a transfer took %v", took)
		}
		parseStatus([]byte(text))
		header := protowire.AppendVarint([]byte("\x08\x07\x10"), member)
		status := protowire.AppendBytes([]byte("\x0a"), header)
		status = protowire.AppendString(append(status, 0x12), text)
		status = protowire.AppendVarint(append(status, 0x20), leader)
		if m, l := parseStatus(status); m != member || l != leader {
			t.Errorf("read member %d and leader %d of %x", m, l, status)
		}
	})
}

// install puts shell scripts into a PATH of their own.
func install(t *testing.T, scripts map[string]string) string {
	bin := t.TempDir()
	t.Setenv("PATH", bin)
	usual := debianPostgres
	debianPostgres = filepath.Join(bin, "none")
	t.Cleanup(func() { debianPostgres = usual })
	for name, script := range scripts {
		if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+script), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	return bin
}

func TestWhatIsMissingIsSkippedByName(t *testing.T) {
	install(t, map[string]string{"serasi": "echo '  ledger  commits'", "restic": "echo restic 1"})
	var out strings.Builder
	s := &session{serasi: "serasi", tables: tables, progress: io.Discard}
	err := s.printTables(t.Context(), &out)
	want := `
Skipped ledger beside etcd: etcd was not found.

Skipped cases beside PostgreSQL: postgres was not found.

Skipped list beside PostgreSQL: postgres was not found.

Skipped backup beside restic: serasi bench backup was not found.

Skipped transfer beside Syncthing: syncthing was not found.
`
	if err != nil || out.String() != want {
		t.Errorf("%v:%s", err, &out)
	}
}

func TestABrokenPeerFailsTheRunButNotTheOtherTables(t *testing.T) {
	install(t, map[string]string{"etcd": "echo no such library >&2; exit 1", "restic": "echo restic 1", "serasi": `case $2 in
		--help) printf 'Commands:\n  backup  daily\n';;
		*) echo '{"figures": [{"name": "daily backup", "perSecond": 2, "p50ns": 500000000, "p99ns": 1},
			{"name": "the same with restic", "perSecond": 1, "p50ns": 1000000000, "p99ns": 1}]}';;
		esac`})
	var out strings.Builder
	s := &session{serasi: "serasi", tables: tables, rounds: 1, megabytes: 5, progress: io.Discard}
	err := s.printTables(t.Context(), &out)
	if err == nil || !strings.Contains(err.Error(), "no such library") {
		t.Errorf("the error is %v", err)
	}
	if !strings.Contains(out.String(), "| 5 MB | 0.50 s | 1.00 s | 2.00 (2.00 to 2.00) |") {
		t.Errorf("printed %s", &out)
	}
}

func TestAServerThatEndsIsReportedAndTheOthersAreStopped(t *testing.T) {
	group := newServers(t.Context())
	lasting := command(group.ctx, nil, "sleep", "3600")
	if err := group.start(lasting); err != nil {
		t.Fatal(err)
	}
	if err := group.start(command(group.ctx, nil, "sh", "-c", "echo port in use; exit 1")); err != nil {
		t.Fatal(err)
	}
	err := group.await(func(context.Context) error { return errNoLeader })
	group.stop()
	if err == nil || !strings.Contains(err.Error(), "port in use") {
		t.Errorf("the error is %v", err)
	}
	if lasting.ProcessState.Sys().(syscall.WaitStatus).Signal() != syscall.SIGKILL {
		t.Errorf("the other server: %v", lasting.ProcessState)
	}
}

func TestPeersInheritNoSettings(t *testing.T) {
	t.Setenv("ETCD_UNSAFE_NO_FSYNC", "true")
	if env, err := output(command(t.Context(), nil, "env")); err != nil || strings.Contains(env, "ETCD") {
		t.Errorf("%v: %s", err, env)
	}
}

func TestFlags(t *testing.T) {
	s, err := parseFlags([]string{"-tables", "list", "-clients", "2,8"}, io.Discard)
	if err != nil || s.rounds != 5 || len(s.tables) != 1 || s.tables[0].name != "list" || !slices.Equal(s.clientsOr(1), []int{2, 8}) {
		t.Errorf("%+v, %v", s, err)
	}
	for _, wrong := range []string{"-rounds=0", "-seconds=-1", "-tables=moon", "-clients=1,", "-clients=0", "ledger"} {
		if _, err := parseFlags([]string{wrong}, io.Discard); err == nil {
			t.Errorf("accepted %s", wrong)
		}
	}
}
