package monitor

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"regexp"
	"strings"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/replication"
)

// A line is logged freeRepeats times. After that it waits firstLogPause, and each time twice as long, up to longestLogPause.
// It counts as new once it has not come for forgetRepeatsAfter, which is longer than the pause of an hourly job.
const (
	freeRepeats        = 3
	firstLogPause      = 10 * time.Minute
	longestLogPause    = 24 * time.Hour
	forgetRepeatsAfter = 90 * time.Minute

	mostRepeatsKept = 2000
)

// A repeatLimiter keeps a fault that lasts from filling the log. It limits warnings, errors, and Raft's information.
type repeatLimiter struct {
	slog.Handler
	context string // the attributes and groups of this logger
	seen    *repeats
}

func (h repeatLimiter) WithAttrs(attrs []slog.Attr) slog.Handler {
	return repeatLimiter{h.Handler.WithAttrs(attrs), fmt.Sprint(h.context, attrs), h.seen}
}

func (h repeatLimiter) WithGroup(name string) slog.Handler {
	return repeatLimiter{h.Handler.WithGroup(name), h.context + name + ".", h.seen}
}

func (h repeatLimiter) Handle(ctx context.Context, r slog.Record) error {
	if !isLimited(r) {
		return h.Handler.Handle(ctx, r)
	}
	skipped, isDue := h.seen.note(h.context+repeatKey(r), time.Now())
	if !isDue {
		return nil
	}
	if skipped > 0 {
		r = r.Clone()
		r.AddAttrs(slog.Int("not logged since", skipped))
	}
	return h.Handler.Handle(ctx, r)
}

func isLimited(r slog.Record) bool {
	if r.Level != slog.LevelInfo {
		return r.Level > slog.LevelInfo
	}
	isOfRaft := false
	r.Attrs(func(a slog.Attr) bool {
		isOfRaft = a.Key == replication.RaftLogKey
		return !isOfRaft
	})
	return isOfRaft
}

var digits = regexp.MustCompile(`[0-9]+`)

// repeatKey is the same for lines that differ only in figures, such as a term, a duration, or a port in an error.
// Other texts count, so the line with the id of a failed request is never held back.
func repeatKey(r slog.Record) string {
	var key strings.Builder
	key.WriteString(digits.ReplaceAllString(r.Message, ""))
	r.Attrs(func(a slog.Attr) bool {
		value := a.Value.Resolve()
		switch {
		case a.Key == "err" || a.Key == "error":
			key.WriteString("\x00" + digits.ReplaceAllString(value.String(), ""))
		case value.Kind() == slog.KindString || value.Kind() == slog.KindAny:
			key.WriteString("\x00" + value.String())
		}
		return true
	})
	return key.String()
}

// repeats are the lines that came lately.
type repeats struct {
	mu  sync.Mutex // guards all
	all map[string]*repeat
}

type repeat struct {
	came, logged time.Time
	count        int // of those that were logged
	skipped      int // since the last of them
	pause        time.Duration
}

// note reports whether a line is to be logged, and how often it was skipped before.
func (s *repeats) note(key string, now time.Time) (skipped int, isDue bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.all[key]
	if r == nil {
		s.makeRoom()
		r = &repeat{}
		s.all[key] = r
	}
	if domain.Elapsed(now, r.came) >= forgetRepeatsAfter {
		r.count, r.pause = 0, 0
	}
	r.came = now
	if domain.Elapsed(now, r.logged) < r.pause {
		r.skipped++
		return 0, false
	}
	skipped = r.skipped
	r.logged, r.skipped = now, 0
	r.count++
	if r.count >= freeRepeats {
		r.pause = min(max(2*r.pause, firstLogPause), longestLogPause)
	}
	return skipped, true
}

// makeRoom first forgets the lines that are not held back. Callers hold mu.
func (s *repeats) makeRoom() {
	if len(s.all) < mostRepeatsKept {
		return
	}
	maps.DeleteFunc(s.all, func(_ string, r *repeat) bool { return r.pause == 0 })
	if len(s.all) > mostRepeatsKept/2 {
		clear(s.all)
	}
}
