package main

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/demo"
)

// lookAtTheQueueTomorrow starts the demo of dir on the next day, and again some hours later.
func lookAtTheQueueTomorrow(t *testing.T, dir string) {
	t.Helper()
	output := func(token string, verb ...string) string {
		var out screen
		at := filepath.Join(dir, "SRK")
		args := append([]string{"--dir", at, "--token-file", filepath.Join(at, "tokens", token)}, verb...)
		if code := run(t.Context(), args, strings.NewReader(""), &out, &out); code != exit.OK {
			t.Errorf("%v: exit code %d: %s", verb, code, &out)
		}
		return out.String()
	}
	year, month, day := time.Now().In(format.WIB).Date()
	for _, hour := range []int{9, 14} {
		_, stop := playDemo(t, demo.Options{Dir: dir, Day: time.Date(year, month, day+1, hour, 0, 0, 0, format.WIB)})
		if queue := output("desk", "counter", "queue"); !regexp.MustCompile(`(?s)A 03\s+A 05, A 04.*D 01`).MatchString(queue) {
			t.Errorf("the queue at %d:\n%s", hour, queue)
		}
		for _, role := range []string{"desk", "supervisor", "head"} {
			if waiting := output(role, "today", "--output", "json"); strings.Contains(waiting, "/loket") {
				t.Errorf("at %d visitors wait for the %s:\n%s", hour, role, waiting)
			}
		}
		stop()
	}
}
