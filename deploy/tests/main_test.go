// Package tests_test checks what operators install against the program: every metric, setting, port and file that
// the package, the alert rules or the guide name must be there.
package tests_test

import (
	"os"
	"testing"
)

// TestMain runs the tests in the folder deploy, because they name its files and run its scripts.
func TestMain(m *testing.M) {
	if err := os.Chdir(".."); err != nil {
		panic(err)
	}
	m.Run()
}
