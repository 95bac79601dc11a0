package participation

import (
	"math/bits"
	"reflect"
	"testing"
)

func everyCombination(yield func(Facts) bool) {
	var f Facts
	fields := reflect.ValueOf(&f).Elem()
	for n := uint(1); yield(f) && n < 1<<fields.NumField(); n++ {
		next := fields.Field(bits.TrailingZeros(n)) // a Gray code reaches each combination by changing one fact
		next.SetBool(!next.Bool())
	}
}

func TestANodeThatMayHaveForgottenNeverVotes(t *testing.T) {
	for f := range everyCombination {
		d := Decide(f)
		hasForgotten := f.Reverted || f.Damaged || f.Unlisted
		mayHaveForgotten := hasForgotten || f.Copied || f.Unconfirmed || f.Unasked
		switch {
		case mayHaveForgotten && d.May(Vote):
			t.Fatalf("it votes with %+v", f)
		case (f.Unasked || f.Outdated || f.NeedsUpgrade) && d.May(Lead):
			t.Fatalf("it leads with %+v", f)
		case hasForgotten && d.May(Acknowledge):
			t.Fatalf("it counts towards a commit with %+v", f)
		case d.May(Everything) != (d.Reason == ""):
			t.Fatalf("the reason is %q with %+v", d.Reason, f)
		}
	}
}

// abstentionsOf07 are what release 0.7 has stored, and what it tells its peers.
func abstentionsOf07(f Facts) (stored, told Reason) {
	switch {
	case f.Reverted:
		stored = Reverted
	case f.Contradicted || f.Diverged:
		stored = Diverged
	case f.Damaged:
		stored = Damaged
	case f.Copied:
		stored = Copied
	}
	switch {
	case stored == Damaged && f.RejoinedLately:
		return stored, DamagedAgain
	case stored != "" && stored != Copied, !f.Unlisted:
		return stored, stored
	}
	return stored, NewInstance
}

// permissionsOf07 are the separate checks of release 0.7. isShutDown says that it has stopped Raft.
func permissionsOf07(f Facts) (p Permissions, isShutDown bool) {
	allow := func(more Permissions, when bool) {
		if when {
			p |= more
		}
	}
	stored, told := abstentionsOf07(f)
	isUnfit := f.Reverted || f.Contradicted || f.Damaged
	isOut := f.Superseded || f.Replaced || f.Excluded
	isShutDown = isUnfit || isOut || f.Failed
	isHalted := isShutDown || f.NeedsUpgrade
	isInDoubt := f.Starting || f.Unconfirmed || stored != ""
	standsBack := f.Undialable || f.Stalled || f.ClockSkewed
	allow(Answer|Acknowledge, told == "" || told == Copied)
	allow(Answer, told == NewInstance && !f.Unadmitted)
	allow(PreVote, told == "")
	allow(Vote, told == "" && !f.Unconfirmed)
	allow(Lead, !isInDoubt && !standsBack)
	allow(Propose, !f.Diverged && !isHalted)
	return p, isShutDown
}

// Nodes of both releases share one Raft group. The checks of 0.7 allow more only where Raft takes no calls anyway.
func TestTheRulesAgreeWithRelease07(t *testing.T) {
	for f := range everyCombination {
		if f.Unasked || f.Outdated || f.SlowDisk || f.StandsIn { // that release lacks these facts
			continue
		}
		want, isShutDown := permissionsOf07(f)
		if f.NeedsUpgrade { // that release lets such a node lead
			want &^= Lead
		}
		if isShutDown || f.Starting {
			want = Nothing
		}
		_, told := abstentionsOf07(f)
		if got := Decide(f); got.Permissions != want || got.Abstention != told {
			t.Fatalf("%+v gives %06b and %q, want %06b and %q", f, got.Permissions, got.Abstention, want, told)
		}
	}
}

func TestStandingInOverridesThePreferencesAndNothingElse(t *testing.T) {
	for f := range everyCombination {
		if !f.StandsIn {
			continue
		}
		plain := f
		plain.StandsIn, plain.ClockSkewed, plain.Stalled, plain.Undialable, plain.SlowDisk = false, false, false, false, false
		if got, want := Decide(f), Decide(plain); got != want {
			t.Fatalf("%+v gives %+v, want %+v", f, got, want)
		}
	}
}

func TestTheReasonIsWhatMustBeFixedFirst(t *testing.T) {
	for want, f := range map[Reason]Facts{
		Superseded:   {Superseded: true, Damaged: true, Diverged: true},
		Reverted:     {Reverted: true, Failed: true},
		Diverged:     {Contradicted: true, Damaged: true},
		Damaged:      {Damaged: true, Unlisted: true},
		Replaced:     {Replaced: true, Unlisted: true},
		NeedsUpgrade: {NeedsUpgrade: true, Unlisted: true},
		NewInstance:  {Unlisted: true, Copied: true},
		Copied:       {Copied: true, Unconfirmed: true, ClockSkewed: true},
		"":           {RejoinedLately: true, Unadmitted: true},
	} {
		if got := Decide(f).Reason; got != want {
			t.Errorf("%+v gives %q, want %q", f, got, want)
		}
	}
}
