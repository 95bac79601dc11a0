// Testtimes says where the processor time of the tests goes.
//
//	testtimes record PID >bin/results/TARGET/cpu
//	testtimes print bin/results
//
// .ci/test runs the first beside the tests. Until the process PID ends, it notes each second how much processor
// time each test program below it has used, together with the programs that the tests have started.
//
// The second, which `make times` calls, prints the steps of the last runs and their most expensive tests.
// Go does not count processor time by test. So tests of one package that ran at the same moment share the time of
// that moment equally, and only a test that ran alone has an exact figure.
package main

import (
	"fmt"
	"os"
	"strconv"
)

const usage = "usage: testtimes record PID | testtimes print FOLDER"

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "testtimes:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) == 2 && args[0] == "print" {
		return printTimes(os.Stdout, args[1])
	}
	if len(args) != 2 || args[0] != "record" {
		return fmt.Errorf("%s", usage)
	}
	pid, err := strconv.Atoi(args[1])
	if err != nil {
		return fmt.Errorf("%s: %w", usage, err)
	}
	return record(os.Stdout, pid)
}
