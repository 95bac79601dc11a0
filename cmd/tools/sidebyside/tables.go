//go:build linux

package main

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
)

// A table compares one benchmark of serasi with one peer.
type table struct {
	name, peer string
	find       func() (program string, err error) // exec.ErrNotFound skips the table
	versionArg string
	measure    func(s *session, ctx context.Context, program string) (markdown string, err error)
}

var tables = []table{
	{"ledger", "etcd", func() (string, error) { return lookUp("etcd") }, "--version", (*session).ledger},
	{"cases", "PostgreSQL", findPostgres, "--version", (*session).cases},
	{"list", "PostgreSQL", findPostgres, "--version", (*session).list},
	{"backup", "restic", func() (string, error) { return lookUp("restic") }, "version", (*session).backup},
	{"transfer", "Syncthing", func() (string, error) { return lookUp("syncthing") }, "--version", (*session).transfer},
}

func (s *session) ledger(ctx context.Context, program string) (string, error) {
	clients := s.clientsOr(1, 16, 64, 256)
	rounds, err := s.alternate(
		func() ([]figure, error) { return s.throughput(ctx, "ledger", clients, ledgerFigure) },
		func() ([]figure, error) { return s.putIntoEtcd(ctx, program, clients) })
	if err != nil {
		return "", err
	}
	return throughputTable("commits", "etcd", clients, rounds), nil
}

func (s *session) cases(ctx context.Context, program string) (string, error) {
	clients := s.clientsOr(1, 16, 64)
	pg, err := s.startPostgres(ctx, program)
	if err != nil {
		return "", err
	}
	defer pg.stop()
	rounds, err := s.alternate(
		func() ([]figure, error) { return s.throughput(ctx, "cases", clients, caseFigure, restFigure) },
		func() ([]figure, error) { return pg.insert(ctx, clients, s.seconds) })
	if err != nil {
		return "", err
	}
	text := throughputTable("cases", "PostgreSQL", clients, rounds)
	for i := range rounds {
		rounds[i].ours = rounds[i].ours[len(clients):]
	}
	return text + "\n" + throughputTable("cases through REST", "PostgreSQL", clients, rounds), nil
}

// list leaves both sides to serasi, which gives PostgreSQL the same people and compares the counts.
func (s *session) list(ctx context.Context, program string) (string, error) {
	pg, err := s.startPostgres(ctx, program)
	if err != nil {
		return "", err
	}
	defer pg.stop()
	var rounds []round
	for range s.rounds {
		// The count runs 200 times whatever --seconds says, which only shortens the figures that are not compared.
		all, err := s.bench(ctx, pg.env, "list", "--seconds=0.1", "--people="+strconv.Itoa(s.people), "--postgres=dbname=postgres")
		if err != nil {
			return "", err
		}
		one, err := pair(all, listFigure, postgresListFigure, 1)
		if err != nil {
			return "", err
		}
		if one[0].ours[0].P95 <= 0 || one[0].theirs[0].P95 <= 0 {
			return "", fmt.Errorf("the figure %q has no p95", listFigure)
		}
		rounds = append(rounds, one...)
	}
	return listTable(s.people, rounds), nil
}

// backup leaves the rounds to serasi, because each builds on the backups of the day before.
func (s *session) backup(ctx context.Context, program string) (string, error) {
	help, err := output(command(ctx, nil, s.serasi, "bench", "--help"))
	if err != nil {
		return "", err
	}
	if !strings.Contains(help, "\n  backup ") {
		return "", missing(filepath.Base(s.serasi) + " bench backup")
	}
	all, err := s.bench(ctx, nil, "backup", "--seconds=0.1", "--restic="+program,
		"--megabytes="+strconv.Itoa(s.megabytes), "--days="+strconv.Itoa(s.rounds))
	if err != nil {
		return "", err
	}
	rounds, err := pair(all, backupFigure, resticFigure, s.rounds)
	if err != nil {
		return "", err
	}
	return backupTable(s.megabytes, rounds), nil
}

// missing names a program or a command that is not installed.
type missing string

func (m missing) Error() string { return string(m) + " was not found" }
func (missing) Unwrap() error   { return exec.ErrNotFound }

// A round has one figure of each side for each row of a table.
type round struct{ ours, theirs []figure }

// alternate lets the other side begin in every second round, so that a machine that drifts favours neither.
func (s *session) alternate(ours, theirs func() ([]figure, error)) ([]round, error) {
	sides := [2]func() ([]figure, error){ours, theirs}
	var rounds []round
	for i := range s.rounds {
		fmt.Fprintf(s.progress, "  round %d of %d\n", i+1, s.rounds)
		var results [2][]figure
		for _, side := range []int{i % 2, 1 - i%2} {
			figures, err := sides[side]()
			if err != nil {
				return nil, err
			}
			results[side] = figures
		}
		rounds = append(rounds, round{results[0], results[1]})
	}
	return rounds, nil
}
