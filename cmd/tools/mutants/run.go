package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// An outcome is what the tests made of a mutant.
type outcome string

const (
	caught     outcome = "caught"     // a test failed
	timedOut   outcome = "timed-out"  // no test failed, but one did not end
	survived   outcome = "survived"   // the guard decided in a test, which passed without it too
	unreached  outcome = "unreached"  // the guard decides in no test
	equivalent outcome = "equivalent" // not caught, and listed in equivalent.txt
)

// A test is a top-level test that passes without a mutant.
type test struct {
	name    string
	took    time.Duration
	reached map[string]bool // by the index of the mutant
}

// A suite runs the test binary of one package.
type suite struct {
	options
	binary, dir, work string
	tests             []test // the quickest first
}

// execute runs the binary. The error is context.DeadlineExceeded if it had to be stopped.
func (s *suite) execute(limit time.Duration, env string, args ...string) ([]byte, error) {
	temp, err := os.MkdirTemp(s.work, "") // a test that is stopped cannot clean up
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	cmd := exec.CommandContext(ctx, s.binary, args...)
	cmd.Dir = s.dir
	cmd.Env = append(cmd.Environ(), env, "TMPDIR="+temp, "RAPID_NOFAILFILE=true", "RAPID_SHRINKTIME=0s")
	cmd.WaitDelay = time.Second
	out, err := cmd.CombinedOutput()
	return out, cmp.Or(ctx.Err(), err, os.RemoveAll(temp))
}

// probe runs each test without a mutant. One that fails is reported and judges no mutant.
func (s *suite) probe() error {
	out, err := s.execute(time.Minute, "MUTANT=", "-test.list", s.run)
	if err != nil {
		return fmt.Errorf("list the tests: %w\n%s", err, out)
	}
	names := slices.DeleteFunc(strings.Fields(string(out)), func(name string) bool { return strings.HasPrefix(name, "Benchmark") })
	s.tests = make([]test, len(names))
	err = inParallel(s.jobs, len(names), func(i int) (err error) {
		s.tests[i], err = s.probeTest(names[i])
		return err
	})
	slices.SortStableFunc(s.tests, func(a, b test) int { return cmp.Compare(a.took, b.took) })
	return err
}

func (s *suite) probeTest(name string) (test, error) {
	folder, err := os.MkdirTemp(s.work, "")
	if err != nil {
		return test{}, err
	}
	began := time.Now()
	out, err := s.execute(s.timeout, "MUTANT_REACHED="+folder, "-test.run", "^"+name+"$")
	if err != nil {
		return test{}, fmt.Errorf("%s fails without a mutant: %w\n%s", name, err, out)
	}
	t := test{name: name, took: time.Since(began), reached: map[string]bool{}}
	entries, err := os.ReadDir(folder)
	for _, entry := range entries {
		t.reached[entry.Name()] = true
	}
	return t, err
}

// judge runs the tests that reach a mutant until one fails, and returns that test's name.
func (s *suite) judge(index int) (result outcome, by string, err error) {
	id := strconv.Itoa(index)
	result = unreached
	tried := 0
	for _, t := range s.tests {
		if !t.reached[id] || s.tries > 0 && tried == s.tries {
			continue
		}
		tried++
		_, err := s.execute(3*t.took+s.grace, "MUTANT="+id, "-test.failfast", "-test.run", "^"+t.name+"$")
		_, failed := errors.AsType[*exec.ExitError](err)
		switch {
		case failed:
			return caught, t.name, nil
		case errors.Is(err, context.DeadlineExceeded):
			if result == timedOut { // more would only cost time
				return result, by, nil
			}
			result, by = timedOut, t.name
		case err != nil:
			return result, by, err
		case result == unreached:
			result = survived
		}
	}
	return result, by, nil
}

func inParallel(jobs, n int, f func(i int) error) error {
	errs := make([]error, n)
	slots := make(chan struct{}, max(jobs, 1))
	var group sync.WaitGroup
	for i := range n {
		slots <- struct{}{}
		group.Go(func() {
			errs[i] = f(i)
			<-slots
		})
	}
	group.Wait()
	return errors.Join(errs...)
}
