package instance_test

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	"serasi/replication/internal/instance"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

func load(dir string, id byte) *instance.Tracker {
	return instance.Load(instance.Config{Dir: dir, Raft: ledger.RaftID{id}, Clock: time.Now, Log: slog.New(slog.DiscardHandler)})
}

func started(dir string, id byte) *instance.Tracker {
	tracker := load(dir, id)
	tracker.Start(false, func() instance.Observation { return instance.Observation{} })
	return tracker
}

func store(t *testing.T, tracker *instance.Tracker, change func(*instance.State)) {
	t.Helper()
	if err := tracker.Update(change); err != nil {
		t.Fatal(err)
	}
}

func wantReason(t *testing.T, tracker *instance.Tracker, want participation.Reason) {
	t.Helper()
	if got := tracker.Decide().Reason; got != want {
		t.Errorf("the reason is %q, want %q", got, want)
	}
}

func TestAnInstanceGainsItsPermissionsStepByStep(t *testing.T) {
	tracker, seen := load(t.TempDir(), 1), instance.Observation{Unlisted: true}
	for _, step := range []struct {
		name  string
		do    func()
		gains participation.Permissions
	}{
		{"the start", func() { tracker.Start(true, func() instance.Observation { return seen }) }, participation.Propose},
		{"its admission", tracker.Admit, participation.Answer},
		{"being listed", func() { seen.Unlisted = false }, participation.Acknowledge | participation.PreVote},
		{"the voters' verdict", tracker.Confirm, participation.Vote | participation.Lead},
	} {
		before := tracker.Decide().Permissions
		step.do()
		if got := tracker.Decide().Permissions &^ before; got != step.gains {
			t.Errorf("%s gives %06b, want %06b", step.name, got, step.gains)
		}
	}
}

func TestOnlyTheRepairsPassToTheNextInstance(t *testing.T) {
	dir := t.TempDir()
	store(t, started(dir, 1), func(s *instance.State) {
		s.Damaged = true
		s.Repairs = instance.Repairs{Rejoined: time.Now(), RejoinedFrom: ledger.RaftID{1}}
	})
	wantReason(t, started(dir, 1), participation.Damaged)
	next := started(dir, 2)
	wantReason(t, next, "")
	store(t, next, func(s *instance.State) { s.Damaged = true })
	wantReason(t, next, participation.DamagedAgain)
}

func TestAnUnreadableFileCountsAsACopy(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "instance"), []byte("{}\n0\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	wantReason(t, started(dir, 1), participation.Copied)
}

func TestALaterHaltCountsButKeepsTheFirstCause(t *testing.T) {
	tracker := started(t.TempDir(), 1)
	first, recovered := errors.New("first"), errors.New("recovered")
	tracker.Halt(participation.NeedsUpgrade, first)
	if tracker.Halt(participation.Excluded, errors.New("second")) || !errors.Is(tracker.HaltedBy(), first) {
		t.Errorf("the cause is %v", tracker.HaltedBy())
	}
	wantReason(t, tracker, participation.Excluded)
	if !tracker.Halt(participation.Superseded, recovered) || !errors.Is(tracker.HaltedBy(), recovered) {
		t.Errorf("after a recovery the cause is %v", tracker.HaltedBy())
	}
}
