package store

import (
	"context"
	"slices"
	"time"
)

// A mass transfer keeps the writer busy with updates for which nobody waits. Those of staff and their programs go ahead.

// yieldAfter is how long a commit goes on with other updates while somebody waits.
const yieldAfter = 5 * time.Millisecond

type priorityKey struct{}

// WithPriority marks the updates of a context as those for which somebody waits.
func WithPriority(ctx context.Context) context.Context {
	return context.WithValue(ctx, priorityKey{}, true)
}

func hasPriority(ctx context.Context) bool { return ctx.Value(priorityKey{}) != nil }

// isBackground reports whether an update with priority may overtake the job.
func (j *job) isBackground() bool { return j.alone == nil && !j.hasPriority }

// placeFor returns where a job joins the queue. The caller holds mu.
func (q *queue) placeFor(j *job) int {
	at := len(q.jobs)
	if !j.hasPriority {
		return at
	}
	for at > 0 && q.jobs[at-1].isBackground() {
		at--
	}
	return at
}

func (q *queue) beginsWithPriority() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.jobs) > 0 && q.jobs[0].hasPriority
}

// putBack returns jobs that were taken and have not run. Only updates with priority stay ahead of them.
func (q *queue) putBack(jobs []*job) {
	q.mu.Lock()
	defer q.mu.Unlock()
	at := 0
	for at < len(q.jobs) && q.jobs[at].hasPriority {
		at++
	}
	q.jobs = slices.Insert(q.jobs, at, jobs...)
}

// shouldYield reports whether a commit should end after the updates that have run, for the sake of one with priority.
// It ends only after one without, so that those make progress too.
func (db *DB) shouldYield(ran []*job) bool {
	if !ran[len(ran)-1].isBackground() || db.figures.hanging() < yieldAfter {
		return false
	}
	return db.queue.beginsWithPriority() || slices.ContainsFunc(ran, func(j *job) bool { return j.hasPriority })
}
