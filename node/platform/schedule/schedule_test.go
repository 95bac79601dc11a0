package schedule_test

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/platform/schedule"
)

const day = 24 * time.Hour

// A server keeps its records between starts.
type server struct {
	created  time.Time
	offset   time.Duration
	records  map[string]schedule.Record
	diskFull bool
}

func (s *server) now() time.Time { return time.Now().Add(s.offset).In(time.FixedZone("WITA", 8*3600)) }

// run starts the server, stops it after d, and returns the jobs that were failing then.
func (s *server) run(d time.Duration, job schedule.Job) []string {
	save := func(_ context.Context, all map[string]schedule.Record) error {
		if s.diskFull {
			return errors.New("no space")
		}
		s.records = all
		return nil
	}
	jobs := schedule.New(schedule.Config{Now: s.now, Log: slog.New(slog.DiscardHandler), Created: s.created, Records: s.records, Save: save})
	ctx, stop := context.WithCancel(context.Background())
	defer synctest.Wait()
	defer stop()
	go jobs.Run(ctx, job)
	<-time.After(d) // virtual time
	return jobs.Failing()
}

func counting(days int, runs *int) schedule.Job {
	return schedule.Job{Name: "job", Days: days, Run: func(context.Context) error {
		*runs++
		return nil
	}}
}

func TestAYearOfOfficeHours(t *testing.T) {
	for days, want := range map[int]int{1: 53*5 - 1, 7: 52, 365: 1} {
		synctest.Test(t, func(t *testing.T) {
			<-time.After(2 * day) // Monday, 08.00
			s, runs := &server{created: time.Now()}, 0
			for i := range 53 * 7 {
				tomorrow := time.After(day)
				if i%7 < 5 {
					s.run(3*time.Hour, counting(days, &runs))
					s.run(5*time.Hour, counting(days, &runs)) // after a power cut
				}
				<-tomorrow
			}
			if runs != want {
				t.Errorf("a job with a period of %d days ran %d times, want %d", days, runs, want)
			}
		})
	}
}

func TestFailuresAddUpAcrossRestarts(t *testing.T) {
	for name, run := range map[string]func(context.Context) error{
		"fails":      func(context.Context) error { return errors.New("broken") },
		"never ends": func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() },
	} {
		synctest.Test(t, func(t *testing.T) {
			s, job := &server{}, schedule.Job{Name: "job", Days: 7, Run: run}
			if early := append(s.run(time.Minute, job), s.run(time.Minute, job)...); len(early) > 0 {
				t.Errorf("a job that %s is reported after two runs", name)
			}
			s.run(time.Minute, job)
			if got := s.run(time.Minute, job); !slices.Equal(got, []string{"job"}) {
				t.Errorf("a job that %s: failing are %v", name, got)
			}
			if got := s.run(time.Minute, counting(7, new(0))); got != nil {
				t.Errorf("after a success, failing are %v", got)
			}
		})
	}
}

func TestWhenAWeeklyJobRuns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, runs := &server{offset: 365 * day}, 0
		job := counting(7, &runs)
		expect := func(when string, want int) {
			runs = 0
			s.run(time.Hour, job)
			if runs != want {
				t.Errorf("%s: %d runs, want %d", when, runs, want)
			}
		}
		expect("in the wrong year", 1)
		s.offset = 0
		expect("after the clock is corrected", 1)
		expect("at the next start", 0)
		s.offset, s.diskFull = 30*day, true
		expect("after four missed weeks, on a full disk", 1)
		job.Ready = func() bool { return false }
		expect("while it is not ready", 0)
	})
}
