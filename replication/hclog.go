package replication

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"slices"

	"github.com/hashicorp/go-hclog"
)

// RaftLogKey is an attribute of each line that Raft logs. Raft tells of an absent peer about twice a second, and repeats
// several lines at each election, so whoever gives Config.Log should limit the repeats.
const RaftLogKey = "raft"

// newHclog passes what raft logs on to ours.
func newHclog(to *slog.Logger) hclog.Logger {
	l := hclog.NewInterceptLogger(&hclog.LoggerOptions{Output: io.Discard, Level: hclog.Off})
	l.RegisterSink(hclogSink{to})
	return l
}

type hclogSink struct {
	*slog.Logger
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
	b.Log(context.Background(), to, msg, append([]any{RaftLogKey, name}, args...)...)
}
