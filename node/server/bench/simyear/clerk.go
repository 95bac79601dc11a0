package simyear

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"serasi/node/client"
	"serasi/node/server/bench/simyear/truth"
)

const (
	// maxDelay is how many days late staff enter or correct anything that a report counts.
	maxDelay = 7
	// SigningDay is the day of the month on which the head signs the month before. All delays are over by then.
	SigningDay = 10
	// entryHour is when staff sit down at the computer, and openingHour when people come.
	entryHour, openingHour = 16, 8
)

// An Account is a social worker of a balai.
type Account struct{ ID, Login, Name string }

// An Office is the node of one balai, as its staff use it. The supervisor is in the workers' unit.
type Office struct {
	As               func(login string) *client.Client
	Head, Supervisor string                // logins
	PrivacyOfficer   func() *client.Client // asks for erasures; nil: nobody is erased
	Workers          []Account
}

// An Environment is what a Clerk needs from the test or program that runs the nodes.
type Environment struct {
	Offices  map[string]Office // by the code of the balai
	SetClock func(context.Context, time.Time) error
	Wait     func(ctx context.Context, what string, done func() (bool, error)) error
	Parallel int // how many people's entries are made at once; 0 means 1
}

// An entry is one piece of work at the computer.
type entry struct {
	what     string
	happened truth.Day
	due      truth.Day // when it is entered
	do       func(context.Context) error
}

// A Clerk enters a year as staff do: late, twice, in the wrong case, and corrected afterwards.
type Clerk struct {
	random
	env     Environment
	year    *Year
	offices map[*truth.Balai]*office
	files   map[*truth.Episode]*caseFile
	agenda  map[truth.Day][][]entry // each inner list is entered in order
	next    truth.Day
}

// NewClerk plans on which day each thing is entered.
func NewClerk(year *Year, env Environment) *Clerk {
	c := &Clerk{
		random: newRandom(year.seed, 2), env: env, year: year, next: year.First,
		offices: map[*truth.Balai]*office{}, files: map[*truth.Episode]*caseFile{}, agenda: map[truth.Day][][]entry{},
	}
	for _, b := range year.Balai {
		o := &office{Office: env.Offices[b.Code], balai: b, beds: map[string][]string{}}
		c.offices[b] = o
		for _, e := range b.Episodes {
			c.files[e] = &caseFile{Episode: e, office: o, mistake: year.Mistakes[e]}
		}
		c.schedule(b.Code, append(o.entries(year.Period), c.laterEntries(o)...))
	}
	for i, p := range year.People {
		var entries []entry
		for _, e := range p.Episodes {
			entries = append(entries, c.episodeEntries(c.files[e])...)
		}
		if p.Erased != 0 {
			entries = append(entries, onTime("erasure", p.Erased, c.files[p.Episodes[0]].erase))
		}
		c.schedule(fmt.Sprintf("person %d", i), entries)
	}
	return c
}

// schedule keeps the order in which things happened: staff catch up with a file before they enter something newer.
func (c *Clerk) schedule(subject string, entries []entry) {
	slices.SortStableFunc(entries, func(a, b entry) int { return int(a.happened - b.happened) })
	for i := len(entries) - 2; i >= 0; i-- {
		entries[i].due = min(entries[i].due, entries[i+1].due)
	}
	byDay := map[truth.Day][]entry{}
	for _, e := range entries {
		e.what = subject + ": " + e.what
		byDay[e.due] = append(byDay[e.due], e)
	}
	for day, list := range byDay {
		c.agenda[day] = append(c.agenda[day], list)
	}
}

// onTime is for what the node dates by its clock, such as an approval.
func onTime(what string, day truth.Day, do func(context.Context) error) entry {
	return entry{what, day, day, do}
}

func (c *Clerk) oftenLate(what string, day truth.Day, do func(context.Context) error) entry {
	return entry{what, day, day + pick(c.random, 0, c.between(1, maxDelay)), do}
}

// WorkUntil moves the clock a day at a time, up to and including last, and makes the entries of each day. The next call
// goes on from there.
func (c *Clerk) WorkUntil(ctx context.Context, last truth.Day) error {
	for ; c.next <= last; c.next++ {
		if err := c.work(ctx, c.next); err != nil {
			return fmt.Errorf("simulated day %s: %w", c.next, err)
		}
	}
	return nil
}

// CatchUp enters today all that has happened and would have been entered late. Nothing can be entered afterwards.
func (c *Clerk) CatchUp(ctx context.Context) error {
	defer clear(c.agenda)
	for _, day := range slices.Sorted(maps.Keys(c.agenda)) {
		for _, list := range c.agenda[day] {
			late := slices.DeleteFunc(list, func(e entry) bool { return e.due < c.next || e.happened >= c.next })
			if err := enter(ctx, late); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *Clerk) work(ctx context.Context, day truth.Day) error {
	if err := c.env.SetClock(ctx, day.At(entryHour)); err != nil {
		return err
	}
	if day == c.year.First {
		for _, b := range c.year.Balai {
			if err := c.moveIn(ctx, c.offices[b]); err != nil {
				return fmt.Errorf("%s: %w", b.Code, err)
			}
		}
	}
	var wg sync.WaitGroup
	errs := make([]error, len(c.agenda[day]))
	slots := make(chan struct{}, max(c.env.Parallel, 1))
	for i, list := range c.agenda[day] {
		slots <- struct{}{}
		wg.Go(func() {
			defer func() { <-slots }()
			errs[i] = enter(ctx, list)
		})
	}
	wg.Wait()
	if err := errors.Join(errs...); err != nil {
		return err
	}
	for _, b := range c.year.Balai {
		if err := c.enterForMany(ctx, c.offices[b], day); err != nil {
			return fmt.Errorf("%s: %w", b.Code, err)
		}
	}
	return nil
}

func enter(ctx context.Context, list []entry) error {
	for _, e := range list {
		if err := e.do(ctx); err != nil {
			return fmt.Errorf("%s of %s: %w", e.what, e.happened, err)
		}
	}
	return nil
}

// CaseID returns the case in which an episode was entered, or "" before that and after its erasure.
func (c *Clerk) CaseID(e *truth.Episode) string { return c.files[e].id }

// Sign has the head of a balai sign a monthly report.
func (c *Clerk) Sign(ctx context.Context, b *truth.Balai, month truth.Period) (client.Report, error) {
	head := c.offices[b].head()
	r, err := head.GetReport(ctx, month.MonthName(), client.GetReportQuery{})
	if err != nil {
		return r, err
	}
	return head.SignReport(ctx, month.MonthName(), client.SignReportInput{Hash: r.Hash})
}

// errOf drops the answer of a call.
func errOf[T any](_ T, err error) error { return err }

// WorkerOf returns the account that leads an episode.
func (c *Clerk) WorkerOf(e *truth.Episode) Account { return c.files[e].account() }
