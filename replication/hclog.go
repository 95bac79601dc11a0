package replication

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/go-hclog"
)

// newHclog passes what raft logs on to ours.
func newHclog(to *slog.Logger) hclog.Logger {
	l := hclog.NewInterceptLogger(&hclog.LoggerOptions{Output: io.Discard, Level: hclog.Off})
	l.RegisterSink(hclogSink{to, &logLimiter{said: map[string]lastLogged{}}})
	return l
}

type hclogSink struct {
	*slog.Logger
	limiter *logLimiter
}

var levels = map[hclog.Level]slog.Level{
	hclog.Trace: slog.LevelDebug, hclog.Debug: slog.LevelDebug, hclog.Info: slog.LevelInfo,
	hclog.Warn: slog.LevelWarn, hclog.Error: slog.LevelError,
}

// ofOneFollower is what Raft says about a follower that lacks entries or is away. Every admission and restart causes it,
// so it is logged as information. The node's health checks warn once a member stays away.
var ofOneFollower = []string{
	"appendEntries rejected, sending older logs", "failed to get previous log",
	"failed to appendEntries to", "failed to heartbeat to", "failed to start pipeline replication to", "failed to pipeline appendEntries",
}

// Accept implements hclog.SinkAdapter.
func (b hclogSink) Accept(name string, level hclog.Level, msg string, args ...any) {
	to := levels[level]
	if slices.Contains(ofOneFollower, msg) {
		to = min(to, slog.LevelInfo)
	}
	if !b.Enabled(context.Background(), to) {
		return
	}
	for i, a := range args {
		if f, ok := a.(hclog.Format); ok && len(f) > 0 {
			args[i] = fmt.Sprintf(fmt.Sprint(f[0]), f[1:]...)
		}
	}
	if levels[level] >= slog.LevelWarn {
		missed, again := b.limiter.again(msg, args)
		if again {
			return
		}
		if missed > 0 {
			args = append(args, "not logged since", missed)
		}
	}
	b.Log(context.Background(), to, msg, append([]any{"by", name}, args...)...)
}

// logAgainAfter is how often the same trouble with the same peer is logged. Raft
// tells of a peer that is away about twice a second, and a balai may be away for
// days.
const logAgainAfter = 10 * time.Minute

// logLimiter knows what was logged lately about whom.
type logLimiter struct {
	mu   sync.Mutex // guards said
	said map[string]lastLogged
}

// A lastLogged is when something was logged, and how often it was not since.
type lastLogged struct {
	at     time.Time
	missed int
}

// again reports whether this was logged a short while ago; if not, how often it
// was kept back since. What names no peer is always new.
func (r *logLimiter) again(msg string, args []any) (missed int, yes bool) {
	i := slices.IndexFunc(args, func(a any) bool { return a == "peer" || a == "server-id" })
	if i < 0 || i+1 == len(args) {
		return 0, false
	}
	key := fmt.Sprint(msg, " ", args[i+1])
	r.mu.Lock()
	defer r.mu.Unlock()
	v, now := r.said[key], time.Now()
	if yes = !v.at.IsZero() && now.Sub(v.at) < logAgainAfter; yes {
		r.said[key] = lastLogged{v.at, v.missed + 1}
		return 0, true
	}
	maps.DeleteFunc(r.said, func(_ string, old lastLogged) bool { return now.Sub(old.at) >= 2*logAgainAfter })
	r.said[key] = lastLogged{at: now}
	return v.missed, false
}
