package main

import (
	"errors"
	"slices"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/client"
	"serasi/node/tests/nodetest/release"
	"serasi/testdata/long"
)

// With -v this prints how long each election takes while the voters upgrade one by one.
func TestVotersElectBesideThePreviousRelease(t *testing.T) {
	long.ProofOnly(t)
	all := []string{"BKS", "BTR", "GWA", "MGL", "SRK"}
	previous := releases.Program(t, release.Previous(t))
	f := foundWithProgram(t, previous, all)
	f.Env = append(f.Env, "SERASI_PROFILE=wan")
	for _, code := range all {
		f.restart(code)
	}
	for upgraded, code := range all {
		f.upgrade(code)
		before := f.awaitOneLeader(all, 0)
		dead := f.Processes[before.Leader]
		f.must(dead.Cmd.Process.Kill())
		began := time.Now()
		f.awaitOneLeader(slices.DeleteFunc(slices.Clone(all), func(code string) bool { return code == before.Leader }), before.Term)
		t.Logf("%d of 5 voters upgraded: all follow a new leader after %.1f s", upgraded+1, time.Since(began).Seconds())

		<-dead.Done
		f.must(dead.Stop())
		f.UseProgram(func(string) string { return dead.Cmd.Path })
		f.must(f.Start(t.Context(), f.Node(before.Leader)))
	}
}

// awaitOneLeader waits until these nodes follow the same leader, in a term after the given one.
func (f upgradingFleet) awaitOneLeader(codes []string, after uint64) (first client.RaftStatus) {
	f.t.Helper()
	f.must(poll.Every(f.t.Context(), 100*time.Millisecond, 3*time.Minute, errors.New("the voters elect nobody"), func() (bool, error) {
		var seen []client.RaftStatus
		for _, code := range codes {
			s, _ := f.admin(code).NodeStatus(f.t.Context()) // empty while a node starts
			seen = append(seen, s.Raft)
		}
		first = seen[0]
		differs := func(s client.RaftStatus) bool { return s.Leader != first.Leader || s.Term != first.Term }
		return first.Leader != "" && first.Term > after && !slices.ContainsFunc(seen, differs), nil
	}))
	return first
}
