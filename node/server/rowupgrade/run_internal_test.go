package rowupgrade

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
)

func TestTheGuideListsEachUpgrade(t *testing.T) {
	page, err := os.ReadFile("../../../deploy/guide/reference/formats.md")
	if err != nil {
		t.Fatal(err)
	}
	want := "| no. | upgrade | runs | flag |\n|---|---|---|---|\n"
	for i, u := range list {
		if u.no != i+1 {
			t.Errorf("upgrade %d stands in place %d", u.no, i+1)
		}
		if (u.run == nil) == (u.write == nil) {
			t.Errorf("upgrade %d needs either run or write", u.no)
		}
		runs, row := "at every start", "–"
		if u.done.ID != "" {
			runs, row = "once", "`"+u.done.ID+"`"
			if _, isDeclared := table.SettingOf(u.done.ID); !isDeclared {
				t.Errorf("the flag of upgrade %d is not declared in package table", u.no)
			}
		}
		if u.stage == AtOpen {
			runs += ", when the folder is opened"
		}
		want += fmt.Sprintf("| %d | %s | %s | %s |\n", u.no, u.does, runs, row)
	}
	if !strings.Contains(string(page), want+"\n") {
		t.Errorf("formats.md needs this table:\n%s", want)
	}
}

func TestAnUpgradeRunsUntilItsFlagIsStored(t *testing.T) {
	done, failure := flag{ID: "bed nights"}, errors.New("the disk is full")
	var calls int
	failOnce := func(with error) error {
		if calls++; calls == 1 {
			return with
		}
		return nil
	}
	run := func(context.Context, Node) error { return failOnce(failure) }
	write := func(context.Context, Node, domain.Tx) error { return failOnce(failure) }
	findNothing := func(context.Context, Node, domain.Tx) error { return failOnce(doneIf(false, nil)) }
	for name, tt := range map[string]struct {
		upgrade
		calls, flags int
	}{
		"in its own transactions":    {upgrade{done: done, run: run}, 2, 1},
		"in that of the flag":        {upgrade{done: done, write: write}, 2, 1},
		"with nothing to do at once": {upgrade{done: done, write: findNothing}, 2, 1},
		"a repair":                   {upgrade{run: run}, 3, 0},
		"a repair in one commit":     {upgrade{write: write}, 3, 0},
	} {
		store := new(domaintest.Store)
		calls = 0
		for start := range 3 {
			if err := tt.apply(t.Context(), Node{Store: store}); (err != nil) != (start == 0) {
				t.Errorf("%s: start %d: %v", name, start, err)
			}
		}
		if flags := store.Count(table.Settings); calls != tt.calls || flags != tt.flags {
			t.Errorf("%s: it ran %d times and left %d flags, want %d and %d", name, calls, flags, tt.calls, tt.flags)
		}
	}
}
