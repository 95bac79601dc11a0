// Mutants measures whether the tests of a package notice a missing guard. It disables one guard at a
// time and runs the tests in which that guard decides. It compiles each package once, through an
// overlay, so the working tree is not changed.
//
//	go run ./cmd/tools/mutants [flags] PACKAGE...
//
// A guard is one of these:
//
//  1. The condition of an if, or of a case in a switch without a tag, whose body returns or assigns a
//     refusal: a new error, an error variable of a package, a Reason or an Obstacle.
//  2. Such a condition whose body ends in return, continue or break, if it calls a check or names a
//     protection (protectionName: secret, hidden, restricted and so on).
//  3. The error of a call of a check. The mutant drops it. A check is a function with a name like may,
//     check or verify (checkName), or one of the same package that makes a Forbidden or Unknown error.
//  4. In a function named like a check, a condition under which it returns true, false or nil. Also
//     the boolean expression that it, or a function named like a protection, returns.
//
// Each operand that can refuse alone is a guard of its own. "err != nil" is a guard only if the body
// replaces the error with a refusal. A rule that is kept in a table, in a switch with a tag or in
// the callback of a filter is not mutated.
//
// The report has one line for each mutant: outcome, position, name, and the test that caught it.
package main

import (
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"
)

//go:embed equivalent.txt
var equivalents string

type options struct {
	sample, jobs, tries int
	seed                uint64
	run, after          string
	timeout, grace      time.Duration
}

func main() {
	var o options
	flag.IntVar(&o.sample, "sample", 0, "try this many mutants, drawn at random (default all)")
	flag.Uint64Var(&o.seed, "seed", uint64(rand.Uint32()), "the seed of the sample")
	flag.StringVar(&o.after, "after", "", "leave out the mutants that were caught in this earlier `report`")
	flag.StringVar(&o.run, "run", ".", "use only the tests that match this `regexp`")
	flag.IntVar(&o.tries, "tries", 0, "run at most this many tests for a mutant, the quickest first (default all)")
	flag.IntVar(&o.jobs, "jobs", runtime.NumCPU(), "tests that run at the same time")
	flag.DurationVar(&o.timeout, "timeout", 5*time.Minute, "the time limit of a test without a mutant")
	flag.DurationVar(&o.grace, "grace", 5*time.Second, "with a mutant, a test may take three times as long as without, plus this")
	flag.Parse()
	if err := measure(os.Stdout, o, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "mutants:", err)
		os.Exit(1)
	}
}

func measure(report io.Writer, o options, patterns []string) error {
	sources, err := load(patterns)
	if err != nil {
		return err
	}
	var names []string
	mutants := map[*source][]mutant{}
	for _, src := range sources {
		mutants[src] = findMutants(src)
		for _, m := range mutants[src] {
			names = append(names, m.name)
		}
	}
	chosen, err := choose(names, o)
	if err != nil {
		return err
	}
	fmt.Fprintf(report, "# %d of %d mutants, seed %d\n", len(chosen), len(names), o.seed)
	total := tally{}
	var errs []error
	for _, src := range sources {
		results, err := tryPackage(src, mutants[src], chosen, o)
		errs = append(errs, err)
		counts := tally{}
		for _, r := range results {
			counts[r.outcome]++
			total[r.outcome]++
			fmt.Fprintf(report, "%s\t%s:%d\t%s\t%s\n", r.outcome, filepath.Base(r.start.Filename), r.start.Line, r.name, r.by)
		}
		fmt.Fprintf(report, "# %s: %s\n", src.name, counts)
	}
	fmt.Fprintf(report, "# total: %s\n", total)
	return errors.Join(errs...)
}

// choose returns the names of the mutants to try.
func choose(names []string, o options) (map[string]bool, error) {
	done := map[string]bool{}
	if o.after != "" {
		earlier, err := os.ReadFile(o.after)
		if err != nil {
			return nil, err
		}
		for line := range strings.Lines(string(earlier)) {
			if fields := strings.Split(line, "\t"); len(fields) > 2 && outcome(fields[0]) == caught {
				done[fields[2]] = true
			}
		}
	}
	chosen := map[string]bool{}
	for _, i := range rand.New(rand.NewPCG(o.seed, 0)).Perm(len(names)) {
		if !done[names[i]] && (o.sample == 0 || len(chosen) < o.sample) {
			chosen[names[i]] = true
		}
	}
	return chosen, nil
}

type result struct {
	mutant
	index   int
	outcome outcome
	by      string
}

func tryPackage(src *source, mutants []mutant, chosen map[string]bool, o options) (results []result, err error) {
	for index, m := range mutants {
		if chosen[m.name] {
			results = append(results, result{mutant: m, index: index})
		}
	}
	if len(results) == 0 {
		return nil, nil
	}
	work, err := os.MkdirTemp("", "mutants")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(work)) }()
	binary, err := build(src, mutants, work)
	if err != nil {
		return nil, err
	}
	_, dir := src.tested()
	s := suite{options: o, binary: binary, dir: dir, work: work}
	failing := s.probe()
	err = inParallel(o.jobs, len(results), func(i int) (err error) {
		r := &results[i]
		r.outcome, r.by, err = s.judge(r.index)
		if (r.outcome == survived || r.outcome == unreached) && strings.Contains(equivalents, "\n"+r.name+"\n\t") {
			r.outcome = equivalent
		}
		return err
	})
	return results, errors.Join(failing, err)
}

type tally map[outcome]int

func (t tally) String() string {
	var parts []string
	for _, o := range []outcome{caught, timedOut, survived, unreached, equivalent} {
		parts = append(parts, fmt.Sprintf("%d %s", t[o], o))
	}
	return strings.Join(parts, ", ")
}
