//go:build linux

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The names under which serasi bench reports what is compared.
const (
	ledgerFigure       = "ledger commit, 5 nodes"
	caseFigure         = "open a case, doubles looked for"
	restFigure         = "open a case through REST"
	listFigure         = "filter and count"
	postgresListFigure = "the same in PostgreSQL"
	backupFigure       = "daily backup"
	resticFigure       = "the same with restic"
)

// A figure is one measurement, in the form that serasi bench prints.
type figure struct {
	Name      string        `json:"name"`
	PerSecond float64       `json:"perSecond"`
	P50       time.Duration `json:"p50ns"`
	P95       time.Duration `json:"-"` // from the note, if that has it
	P99       time.Duration `json:"p99ns"`
	Note      string        `json:"note"`
}

func (s *session) bench(ctx context.Context, env []string, args ...string) ([]figure, error) {
	args = append([]string{"bench"}, args...)
	text, err := output(command(ctx, env, s.serasi, append(args, "--json", "--lang=en", "--in="+s.dir)...))
	if err != nil {
		return nil, err
	}
	return parseFigures(text)
}

// throughput returns the figures of a name, and then those of each further name that the program has printed.
func (s *session) throughput(ctx context.Context, benchmark string, clients []int, name string, further ...string) ([]figure, error) {
	var counts []string
	for _, n := range clients {
		counts = append(counts, strconv.Itoa(n))
	}
	all, err := s.bench(ctx, nil, benchmark, "--seconds="+strconv.Itoa(s.seconds), "--at-once="+strings.Join(counts, ","))
	if err != nil {
		return nil, err
	}
	figures, err := pick(all, name, len(clients))
	if err != nil {
		return nil, err
	}
	for _, name := range further {
		if !slices.ContainsFunc(all, func(f figure) bool { return f.Name == name }) {
			continue
		}
		more, err := pick(all, name, len(clients))
		if err != nil {
			return nil, err
		}
		figures = append(figures, more...)
	}
	return figures, nil
}

func parseFigures(text string) ([]figure, error) {
	var printed struct{ Figures []figure }
	if err := json.Unmarshal([]byte(text), &printed); err != nil {
		return nil, fmt.Errorf("read the figures of serasi bench: %w", err)
	}
	for i, f := range printed.Figures {
		rest, found := strings.CutPrefix(f.Note, "p95 ")
		if !found {
			continue
		}
		value, _, _ := strings.Cut(rest, ";")
		p95, err := time.ParseDuration(value)
		if err != nil {
			return nil, fmt.Errorf("read the p95 of %q: %w", f.Name, err)
		}
		printed.Figures[i].P95 = p95
	}
	return printed.Figures, nil
}

// pick returns the figures of one name. There must be n, and a ratio must be able to divide by each.
func pick(all []figure, name string, n int) ([]figure, error) {
	var picked []figure
	for _, f := range all {
		if f.Name != name {
			continue
		}
		if f.PerSecond <= 0 || f.P50 <= 0 || f.P99 <= 0 {
			return nil, fmt.Errorf("%q finished nothing in its time", name)
		}
		picked = append(picked, f)
	}
	if len(picked) != n {
		return nil, fmt.Errorf("serasi bench printed %q %d times, not %d", name, len(picked), n)
	}
	return picked, nil
}

// pair makes n rounds of a benchmark that measures both sides itself.
func pair(all []figure, ourName, theirName string, n int) ([]round, error) {
	ours, err := pick(all, ourName, n)
	if err != nil {
		return nil, err
	}
	theirs, err := pick(all, theirName, n)
	if err != nil {
		return nil, err
	}
	var rounds []round
	for i := range n {
		rounds = append(rounds, round{ours[i : i+1], theirs[i : i+1]})
	}
	return rounds, nil
}
