// Package schedule runs a node's periodic jobs. It stores when each last succeeded, runs at a start
// what was missed, retries what failed, and reports the jobs that keep failing.
package schedule

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"serasi/node/platform/loop"
)

const (
	defaultPoll = 10 * time.Minute

	// failingFrom is how many runs in a row must fail before a job is reported.
	failingFrom = 3
)

// A Job is periodic work. It must be safe to repeat, and to interrupt.
type Job struct {
	Name string // stored, and shown to the IT admin
	Run  func(context.Context) error

	// Days is the period in calendar days. A period of 24 hours would drift out of a server's working hours.
	// With 0 the job runs at every poll, and sees from its own data what is due.
	Days    int
	AtStart bool        // it also runs at each start
	Ready   func() bool // a due job waits for it; may be nil

	Poll  time.Duration   // how often to look whether it is due; 0: 10 minutes
	Retry time.Duration   // the pause after a failure; 0: as Poll
	Wake  <-chan struct{} // ends a pause; may be nil
}

// A Record is what is stored about a job.
type Record struct {
	Succeeded time.Time `json:"succeeded,omitzero"` // the first success on the last day that had one
	Failures  int       `json:"failures,omitempty"` // runs since the last success that failed or were interrupted
}

// Config is what a Scheduler needs.
type Config struct {
	Now     func() time.Time // in the zone whose days count
	Log     *slog.Logger
	Created time.Time // when the first period of a job without a record began

	Records map[string]Record                              // as last saved
	Save    func(context.Context, map[string]Record) error // nil: nothing is stored

	ReadyPoll time.Duration // how often Job.Ready is asked; 0: 10 seconds
}

// A Scheduler is safe for concurrent use.
type Scheduler struct {
	cfg    Config
	saving chan struct{} // its token guards cfg.Records

	mu       sync.Mutex
	failures map[string]int // of the jobs in Run, without a run that is under way
}

// New returns a scheduler without jobs.
func New(cfg Config) *Scheduler {
	records := map[string]Record{}
	maps.Copy(records, cfg.Records)
	cfg.Records = records
	return &Scheduler{cfg: cfg, saving: make(chan struct{}, 1), failures: map[string]int{}}
}

// DaysBetween counts the midnights from then to now, in the zone of now. It is negative if then is on a later day.
func DaysBetween(then, now time.Time) int {
	dayNumber := func(t time.Time) int64 {
		year, month, day := t.In(now.Location()).Date()
		return time.Date(year, month, day, 0, 0, 0, 0, time.UTC).Unix() / (24 * 60 * 60)
	}
	return int(dayNumber(now) - dayNumber(then))
}

// IsDue reports whether a period of so many days has passed since last. A date in the
// future comes from a wrong clock, and postpones nothing.
func IsDue(last, now time.Time, days int) bool {
	passed := DaysBetween(last, now)
	return passed < 0 || passed >= days
}

// Run runs one job whenever it is due, until ctx ends. Each job has its own goroutine, so a slow one delays no other.
func (s *Scheduler) Run(ctx context.Context, job Job) {
	record := s.load(job.Name)
	s.setFailures(job.Name, record.Failures)
	defer s.setFailures(job.Name, 0)
	for forced := job.AtStart; ctx.Err() == nil; {
		pause := cmp.Or(job.Poll, defaultPoll)
		switch {
		case !forced && record.Failures == 0 && !s.isDue(job, record):
		case job.Ready != nil && !job.Ready():
			pause = cmp.Or(s.cfg.ReadyPoll, 10*time.Second)
		default:
			forced = false
			record = s.attempt(ctx, job, record)
			s.setFailures(job.Name, record.Failures)
			if record.Failures > 0 {
				pause = cmp.Or(job.Retry, pause)
			}
		}
		loop.Pause(ctx, pause, job.Wake)
	}
}

func (s *Scheduler) isDue(job Job, record Record) bool {
	last := record.Succeeded
	if last.IsZero() {
		last = s.cfg.Created
	}
	return IsDue(last, s.cfg.Now(), job.Days)
}

// attempt runs a job once, and returns its new record.
func (s *Scheduler) attempt(ctx context.Context, job Job, record Record) Record {
	failed := Record{Succeeded: record.Succeeded, Failures: min(record.Failures+1, failingFrom)}
	if job.Days > 0 && s.isDue(job, record) { // saved first, to notice a job that every shutdown or crash interrupts
		s.save(ctx, job.Name, failed)
	}
	began := s.cfg.Now()
	err := job.Run(ctx)
	switch {
	case ctx.Err() != nil:
		return record
	case err != nil:
		s.cfg.Log.Error("a periodic job failed", "job", job.Name, "err", err)
		record = failed
	case IsDue(record.Succeeded, began, 1):
		record = Record{Succeeded: began.UTC()}
	default:
		record.Failures = 0
	}
	s.save(ctx, job.Name, record)
	return record
}

func (s *Scheduler) load(name string) Record {
	s.saving <- struct{}{}
	defer func() { <-s.saving }()
	return s.cfg.Records[name]
}

// save only logs a failure, because jobs must also run on a full disk: some of them free space.
func (s *Scheduler) save(ctx context.Context, name string, record Record) {
	s.saving <- struct{}{}
	defer func() { <-s.saving }()
	if s.cfg.Save == nil || s.cfg.Records[name] == record {
		return
	}
	s.cfg.Records[name] = record
	if err := s.cfg.Save(ctx, maps.Clone(s.cfg.Records)); err != nil && ctx.Err() == nil {
		s.cfg.Log.Warn("the outcome of a periodic job was not saved", "job", name, "err", err)
	}
}

func (s *Scheduler) setFailures(name string, count int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.failures[name] = count
}

// Failing returns the sorted names of the jobs that keep failing.
func (s *Scheduler) Failing() (names []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, count := range s.failures {
		if count >= failingFrom {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}
