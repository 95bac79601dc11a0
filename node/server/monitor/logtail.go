package monitor

import (
	"bytes"
	"cmp"
	"context"
	"log/slog"
	"slices"
	"strings"
	"sync"
)

// tailLines is how many lines of the log a node keeps in memory for whoever asks
// for help. Like all of the log, they name no person.
const tailLines = 300

// LogTail keeps the last lines of the log.
type LogTail struct {
	mu    sync.Mutex // guards lines
	lines []string
}

// Attach returns a log that writes to log, which may be nil, and from info up to t. It limits the repeats of a warning.
func (t *LogTail) Attach(log *slog.Logger) *slog.Logger {
	out := cmp.Or(log, slog.New(slog.DiscardHandler)).Handler()
	both := slog.NewMultiHandler(slog.NewJSONHandler(t, nil), out)
	return slog.New(repeatLimiter{Handler: both, seen: &repeats{all: map[string]*repeat{}}})
}

func (t *LogTail) Write(b []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.lines) == tailLines {
		t.lines = slices.Delete(t.lines, 0, 1)
	}
	t.lines = append(t.lines, strings.TrimSpace(string(bytes.ToValidUTF8(b, nil))))
	return len(b), nil
}

// Tail returns the lines as JSON, the oldest first.
func (t *LogTail) Tail(context.Context) []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Clone(t.lines)
}
