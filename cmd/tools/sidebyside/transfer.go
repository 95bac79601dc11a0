//go:build linux

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"time"

	"serasi/node/server/bench/faultproxy"
)

const (
	scansAPerson   = 3
	scanKB         = 100
	transferFigure = "from the first offer until all documents are there"
	bytesPerKbit   = 125
)

// A connection is one row of the table of transfers.
type connection struct {
	name string
	line *faultproxy.Quality // nil: loopback
}

var connections = []connection{
	{"loopback", nil},
	{"5 Mbit/s, round trip of 300 ms", &faultproxy.Quality{Rate: 5000 * bytesPerKbit, Delay: 150 * time.Millisecond}},
}

func (s *session) transfer(ctx context.Context, program string) (string, error) {
	onEachConnection := func(measure func(*faultproxy.Quality) (time.Duration, error)) func() ([]figure, error) {
		return func() (figures []figure, _ error) {
			for _, c := range connections {
				took, err := measure(c.line)
				if err != nil {
					return nil, err
				}
				figures = append(figures, figure{P50: took})
			}
			return figures, nil
		}
	}
	rounds, err := s.alternate(
		onEachConnection(func(line *faultproxy.Quality) (time.Duration, error) { return s.movePeople(ctx, line) }),
		onEachConnection(func(line *faultproxy.Quality) (time.Duration, error) {
			return s.copyWithSyncthing(ctx, program, s.moved*scansAPerson, line)
		}))
	if err != nil {
		return "", err
	}
	return transferTable(s.moved, rounds), nil
}

func (s *session) movePeople(ctx context.Context, line *faultproxy.Quality) (time.Duration, error) {
	args := []string{
		"bench", "transfer", "--output=json", "--lang=en", "--in=" + s.dir,
		"--people=" + strconv.Itoa(s.moved), "--scans=" + strconv.Itoa(scansAPerson), "--scan-kb=" + strconv.Itoa(scanKB),
	}
	if line != nil {
		args = append(args, "--kbit="+strconv.Itoa(line.Rate/bytesPerKbit), "--delay="+line.Delay.String())
	}
	text, err := output(command(ctx, nil, s.serasi, args...))
	if err != nil {
		return 0, err
	}
	return parseTransfer(text)
}

func parseTransfer(text string) (time.Duration, error) {
	var printed struct {
		Figures []struct {
			Name  string
			Value float64
		}
	}
	if err := json.Unmarshal([]byte(text), &printed); err != nil {
		return 0, fmt.Errorf("read the figures of serasi bench transfer: %w", err)
	}
	for _, f := range printed.Figures {
		if took := time.Duration(f.Value * float64(time.Second)); f.Name == transferFigure && took > 0 {
			return took, nil
		}
	}
	return 0, fmt.Errorf("serasi bench transfer did not print %q", transferFigure)
}

func transferTable(people int, rounds []round) string {
	text := header("people", "connection", "SERASI", "Syncthing", "ratio to Syncthing")
	seconds := func(s series) string { return fmt.Sprintf("%.1f s", s.median(p50)/1000) }
	for i, c := range connections {
		ours, theirs := seriesOf(rounds, i)
		text += line(thousands(float64(people)), c.name, seconds(ours), seconds(theirs), ratio(theirs, ours, p50))
	}
	return text
}
