//go:build linux

package main

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A metric is one number of a figure.
type metric func(figure) float64

func rate(f figure) float64 { return f.PerSecond }
func p50(f figure) float64  { return milliseconds(f.P50) }
func p95(f figure) float64  { return milliseconds(f.P95) }
func p99(f figure) float64  { return milliseconds(f.P99) }

func milliseconds(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

// A series has one side's figure for one row, from each round.
type series []figure

func seriesOf(rounds []round, row int) (ours, theirs series) {
	for _, r := range rounds {
		ours = append(ours, r.ours[row])
		theirs = append(theirs, r.theirs[row])
	}
	return ours, theirs
}

func (s series) median(of metric) float64 {
	var values []float64
	for _, f := range s {
		values = append(values, of(f))
	}
	return median(values)
}

func median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

// ratio divides round by round, because only figures of the same minute are comparable on a shared machine.
func ratio(dividend, divisor series, of metric) string {
	var ratios []float64
	for i := range dividend {
		ratios = append(ratios, of(dividend[i])/of(divisor[i]))
	}
	return fmt.Sprintf("%.2f (%.2f to %.2f)", median(ratios), slices.Min(ratios), slices.Max(ratios))
}

func throughputTable(unit, peer string, clients []int, rounds []round) string {
	text := header("clients", unit+" a second", "p50, p99", peer+", a second", "ratio to "+peer)
	for i, n := range clients {
		ours, theirs := seriesOf(rounds, i)
		latency := fmt.Sprintf("%.1f, %.0f ms", ours.median(p50), ours.median(p99))
		text += line(strconv.Itoa(n), thousands(ours.median(rate)), latency, thousands(theirs.median(rate)), ratio(ours, theirs, rate))
	}
	return text
}

func listTable(people int, rounds []round) string {
	ours, theirs := seriesOf(rounds, 0)
	latency := func(s series) string {
		return fmt.Sprintf("%.1f, %.1f, %.1f ms", s.median(p50), s.median(p95), s.median(p99))
	}
	return header("cases", "SERASI: p50, p95, p99", "PostgreSQL: p50, p95, p99", "ratio at p95", "ratio at p99") +
		line(thousands(float64(people)), latency(ours), latency(theirs), ratio(theirs, ours, p95), ratio(theirs, ours, p99))
}

func backupTable(megabytes int, rounds []round) string {
	ours, theirs := seriesOf(rounds, 0)
	seconds := func(s series) string { return fmt.Sprintf("%.2f s", s.median(p50)/1000) }
	return header("documents", "SERASI", "restic", "ratio to restic") +
		line(thousands(float64(megabytes))+" MB", seconds(ours), seconds(theirs), ratio(theirs, ours, p50))
}

func header(cells ...string) string {
	return line(cells...) + strings.Repeat("|---", len(cells)) + "|\n"
}

func line(cells ...string) string { return "| " + strings.Join(cells, " | ") + " |\n" }

func thousands(n float64) string {
	text := strconv.FormatFloat(n, 'f', 0, 64)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}
