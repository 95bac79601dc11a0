package main

import (
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// script runs serasi restore without a terminal, and checks how it ends.
func (k *desk) script(wantCode int, wantWords string, flags ...string) {
	k.d.t.Helper()
	code := k.run(false, slices.Concat([]string{"restore", k.settings(), "--no-input", "-o", "json"}, flags)...)
	if code != wantCode || !strings.Contains(k.screen, wantWords) {
		k.d.t.Fatalf("%s: exit code %d, want %d and %q:\n%s", k.Code, code, wantCode, wantWords, k.screen)
	}
}

func TestAScriptRecoversTheLedgerOnlyWhenToldTo(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		d := prepareDisaster(t, loss{members: 3})
		survivor, cutOff := d.desks[0], d.desks[1]
		survivor.script(exit.OK, `"changed": false`)
		survivor.script(exit.Usage, "no question", "--answer", "voters-lost=yes")

		// A member with an event that the survivor lacks does not rejoin by itself.
		survivor.Stop()
		d.Leader().Must("admin", http.MethodPost, "/invitations", map[string]string{"code": "LATER"}, nil)
		cutOff.WaitLevel()
		d.Kill(d.desks[2].Code)
		d.Kill(cutOff.Code)
		survivor.Start()
		virtual.Sleep(5 * time.Minute)
		survivor.script(exit.NoQuorum, `"question": "voters-are-lost"`, "--yes")
		told := []string{"--answer", "voters-are-lost=yes,was-reverted=no"}
		survivor.script(exit.Unhealthy, "repeat with --yes", told...)
		if requests, _ := filepath.Glob(filepath.Join(survivor.home, "pulih*")); len(requests) > 0 || !survivor.Alive() {
			t.Fatal("without --yes the node was stopped, or a recovery was requested")
		}

		told = append(told, "--yes")
		survivor.script(exit.Unhealthy, `"awaits": "answers"`, told...)
		if strings.Contains(survivor.screen, "catch up") {
			t.Error("after its request, the command waits for the node instead of the signatures")
		}
		survivor.follow(survivor.screen)
		survivor.script(exit.Unhealthy, `"question": "was-reverted"`, "--yes") // the node is stopped
		survivor.script(exit.OK, `"changed": true`, told...)
		survivor.Start()

		cutOff.Start()
		virtual.Sleep(5 * time.Minute)
		cutOff.script(exit.Unhealthy, `"action": "rejoin"`)
		cutOff.script(exit.OK, "Staff can work", "--yes")
		cutOff.Start()
		cutOff.WaitLevel()
		cutOff.script(exit.OK, `"changed": false`, "--yes")
	})
}
