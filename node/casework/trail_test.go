package casework_test

import (
	"context"
	"errors"
	"slices"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
)

// heads lets heads do anything, and others nothing.
type heads struct{}

func (heads) Check(_ casework.Tx, by casework.Actor, _ casework.Action, _ *casework.Case) error {
	if !slices.Contains(by.Roles, casework.Head) {
		return casework.Forbidden.Because("only the head")
	}
	return nil
}

// pages is a trail that can be out of paper.
type pages struct {
	lines []casework.Line
	err   error
}

func (p *pages) Record(_ casework.Tx, l casework.Line) error {
	p.lines = append(p.lines, l)
	return p.err
}

func TestWhatIsDoneOrRefusedIsInTheTrail(t *testing.T) {
	trail := &pages{}
	g := casework.Guard{Store: &caseworktest.Store{}, Gate: heads{}, Trail: trail}
	head := casework.Actor{User: "h", Name: "Kepala", Roles: []casework.Role{casework.Head}, Via: "api", Token: "t1"}
	worker := casework.Actor{User: "w", Roles: []casework.Role{casework.Worker}}
	ran := 0
	for name, run := range map[string]func(context.Context, casework.Actor, casework.Action, string, func(*casework.Reader) error) error{"write": g.Write, "read": g.Read} {
		trail.lines, trail.err, ran = nil, nil, 0
		f := func(*casework.Reader) error { ran++; return nil }
		if err := run(t.Context(), head, casework.SetUp, "profile", f); err != nil || ran != 1 {
			t.Errorf("%s: %v, ran %d times", name, err, ran)
		}
		if err := run(t.Context(), worker, casework.SetUp, "profile", f); !errors.Is(err, casework.Forbidden) || ran != 1 {
			t.Errorf("%s by whom may not: %v, ran %d times", name, err, ran)
		}
		want := []casework.Line{
			{User: "h", Name: "Kepala", Role: casework.Head, Via: "api", Token: "t1", Act: string(casework.SetUp), What: "profile", Outcome: casework.Done},
			{User: "w", Role: casework.Worker, Act: string(casework.SetUp), What: "profile", Outcome: casework.Denied, Why: "only the head"},
		}
		if !slices.Equal(trail.lines, want) {
			t.Errorf("%s: the trail says %+v", name, trail.lines)
		}
		trail.err = errors.New("out of paper")
		if err := run(t.Context(), head, casework.SetUp, "profile", f); !errors.Is(err, trail.err) {
			t.Errorf("%s without a line: %v", name, err)
		}
		if err := run(t.Context(), worker, casework.SetUp, "profile", f); errors.Is(err, casework.Forbidden) || !errors.Is(err, trail.err) {
			t.Errorf("%s refused without a line: %v", name, err)
		}
	}
}
