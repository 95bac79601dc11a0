package health_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// Each sign of death is added to the others in a drawn order, for a voter and for a member without a vote.
func TestMoreEvidenceOfDeathNeverLowersAnAlarm(t *testing.T) {
	signs := []func(*health.Facts, *health.Peer){
		func(_ *health.Facts, p *health.Peer) { p.Alive = false },
		func(_ *health.Facts, p *health.Peer) { p.Gossip = max(p.Gossip, time.Minute) },
		func(_ *health.Facts, p *health.Peer) { p.Gossip = time.Hour },
		func(_ *health.Facts, p *health.Peer) { p.Ledger = time.Hour },
		func(_ *health.Facts, p *health.Peer) { p.Missed = time.Minute },
		func(_ *health.Facts, p *health.Peer) { p.Unreached = time.Minute },
		func(f *health.Facts, p *health.Peer) {
			f.Peers[0].Said.Term, f.Peers[0].Said.Astray = f.Group.Term, []domain.BalaiCode{p.Code}
		},
	}
	isIllWith := func(signs []func(*health.Facts, *health.Peer), votes bool) bool {
		b, _ := newLookout().pass(time.Minute, func(f *health.Facts) {
			f.Peers[4].Voter = votes
			for _, sign := range signs {
				sign(f, &f.Peers[4])
			}
		}).Of("LMP")
		return b.Condition == health.Ill
	}
	dice := rand.New(rand.NewPCG(3, 4))
	for range 30 {
		dice.Shuffle(len(signs), func(i, j int) { signs[i], signs[j] = signs[j], signs[i] })
		wasIll := false
		for n := range len(signs) + 1 {
			isIll := isIllWith(signs[:n], false)
			if wasIll && !isIll || isIll != isIllWith(signs[:n], true) {
				t.Fatalf("with %d signs it is ill: %v; with one less: %v; or a voter follows another rule", n, isIll, wasIll)
			}
			wasIll = isIll
		}
		if !wasIll {
			t.Fatal("all signs together raise no alarm")
		}
	}
}

func TestServersThatDieTogetherAreOneIncident(t *testing.T) {
	l := newLookout()
	l.pass(15*time.Minute, nil)
	w := l.pass(time.Minute, func(f *health.Facts) {
		f.Voting = &health.Voting{Islands: map[domain.BalaiCode]string{"GWA": "Sulawesi", "KDR": "Sulawesi", "LMP": "Sulawesi"}}
		f.Peers[1].Said.Grave = says("disk.full", "", "The disk is full").Grave
		hush(f, "GWA", "KDR", "LMP")
	})
	if len(w.Incidents) != 2 || domain.JoinCodes(w.Incidents[0].Balais) != "GWA, KDR, LMP" {
		t.Fatalf("%+v", w.Incidents)
	}
	if heading := w.Incidents[0].Heading(); heading != "3 servers do not answer (all on Sulawesi, all within one minute)" {
		t.Error(heading)
	}
	if !strings.Contains(w.Title, "3 servers on Sulawesi") ||
		slices.ContainsFunc(w.Balais[:3], func(b health.MemberHealth) bool { return !b.IsDown() }) {
		t.Errorf("the dead servers are not at the top: %q, %+v", w.Title, w.Balais)
	}
}

func TestTheHistoryJoinsOnlyWhatHasOneCause(t *testing.T) {
	w := health.ClusterHealth{Balais: []health.MemberHealth{
		{Balai: "GWA", Island: "Sulawesi"}, {Balai: "KDR", Island: "Sulawesi"}, {Balai: "BKS", Island: "Java"},
		{Balai: "MGL", Island: "Java"}, {Balai: "KPG", Relays: []domain.BalaiCode{"MGL"}},
	}}
	outage := func(code domain.BalaiCode, after time.Duration) health.HealthEvent {
		return health.HealthEvent{Balai: code, Kind: health.EventOutage, Cause: health.CausePower, Start: noon.Add(after)}
	}
	entries := w.GroupEvents([]health.HealthEvent{
		outage("GWA", 0), outage("KDR", 30*time.Minute), // one has a battery
		outage("BKS", 15*time.Minute),
		outage("MGL", 5*time.Hour), outage("KPG", 5*time.Hour+20*time.Minute),
		outage("GWA", 9*time.Hour),
	})
	var got []string
	for _, e := range entries {
		got = append(got, string(e.Balai)+"|"+e.Balais+"|"+e.Shared)
	}
	want := []string{
		"GWA|GWA, KDR|all on Sulawesi, all within 30 minutes", "BKS||",
		"MGL|KPG, MGL|all depend on the relay MGL, all within 20 minutes", "GWA||",
	}
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

func TestTheHistoryKeepsSeparateOutagesApart(t *testing.T) {
	var w health.ClusterHealth
	for _, code := range []domain.BalaiCode{"SRK", "MGL", "BKS", "TMG", "BTR"} {
		w.Balais = append(w.Balais, health.MemberHealth{Balai: code, Island: "Java"})
	}
	event := func(code domain.BalaiCode, kind health.EventKind, cause health.EventCause, from, until time.Duration) health.HealthEvent {
		return health.HealthEvent{Balai: code, Kind: kind, Cause: cause, Start: noon.Add(from * time.Minute), End: noon.Add(until * time.Minute)}
	}
	var got []string
	for _, e := range w.GroupEvents([]health.HealthEvent{
		event("MGL", health.EventOutage, health.CausePower, 0, 11),
		event("SRK", health.EventPartition, health.CauseNetwork, 10, 19),
		event("BKS", health.EventOutage, health.CausePower, 18, 22),
		event("TMG", health.EventOutage, health.CausePower, 18, 23),
		event("BTR", health.EventOutage, health.CauseNoAnswer, 18, 31),
		event("MGL", health.EventOutage, health.CauseNotRunning, 19, 30),
	}) {
		got = append(got, fmt.Sprint(cmp.Or(e.Balais, string(e.Balai)), ": ", e.In(domain.English).Title, ", ", e.Duration(noon)))
	}
	slices.Sort(got)
	want := []string{
		"BKS, TMG: The server was down, 5m0s", "BTR, MGL: The server did not answer, 13m0s",
		"MGL: The server was down, 11m0s", "SRK: Cut off from other balai, 9m0s",
	}
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

func TestTheHistoryEndsEachFaultWhenItEnded(t *testing.T) {
	outage := func(code domain.BalaiCode, end time.Time) health.HealthEvent {
		return health.HealthEvent{Balai: code, Kind: health.EventOutage, Cause: health.CauseNoAnswer, Start: noon, End: end}
	}
	lostFromSight := outage("KDR", noon.Add(10*time.Minute))
	lostFromSight.EndUnknown = true
	var got []string
	for _, e := range (health.ClusterHealth{}).GroupEvents([]health.HealthEvent{
		outage("BKS", time.Time{}), outage("BTR", noon.Add(10*time.Minute)), outage("GWA", time.Time{}), lostFromSight,
		outage("MGL", noon.Add(10*time.Minute+20*time.Second)), outage("SRK", noon.Add(40*time.Minute)),
	}) {
		got = append(got, fmt.Sprint(cmp.Or(e.Balais, string(e.Balai)), ": ", e.Duration(noon.Add(time.Hour))))
	}
	if want := []string{"BKS, GWA: 1h0m0s", "BTR, MGL: 10m20s", "KDR: 10m0s", "SRK: 40m0s"}; !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}
