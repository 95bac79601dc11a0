package health_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

func says(code string, about domain.BalaiCode, title string) *health.Statement {
	return &health.Statement{At: noon, Grave: []health.StatedFinding{{Code: code, About: about, Title: title}}}
}

func carriedBy(codes ...domain.BalaiCode) *health.Address {
	return &health.Address{At: "srk.test:7000", Closed: true, Relays: codes}
}

// lasting examines facts that have been so for a while, and returns what others read of it.
func lasting(t *testing.T, f health.Facts, d time.Duration) (health.Checkup, *health.Statement) {
	t.Helper()
	var h health.History
	h.Examine(f)
	f.Now = f.Now.Add(d)
	c := h.Examine(f)
	body, err := json.Marshal(h.Statement(f, c))
	if err != nil {
		t.Fatal(err)
	}
	s, err := health.ReadStatement(body)
	if err != nil {
		t.Fatal(err)
	}
	return c, &s
}

func contact(c health.Checkup, code domain.BalaiCode) health.Contact {
	return c.Balais[slices.IndexFunc(c.Balais, func(b health.Contact) bool { return b.Balai == code })]
}

// Whatever is grave at one node is told at another, in both languages; what is mild stays there.
func TestEveryStatedFindingIsToldElsewhere(t *testing.T) {
	for code, spoil := range faulty {
		there := well()
		spoil(&there)
		c, said := lasting(t, there, 25*time.Hour)
		f := well()
		f.Peers[4].Said = said
		here, passed := lasting(t, f, 30*time.Second)
		if len(passed.Grave) > 0 {
			t.Errorf("%s is passed on: %v", code, passed.Grave)
		}
		if c.Worst() != health.Grave {
			if len(here.Findings) > 0 {
				t.Errorf("%s is mild, and told: %v", code, here.Titles())
			}
			continue
		}
		want := "LMP melaporkan “" + c.In(domain.Indonesian).Findings[0].Title + "”"
		if got := here.In(domain.Indonesian).Titles(); !slices.Equal(got, []string{want}) || here.Lamp != health.Healthy {
			t.Errorf("%s: %q, want %q; lamp %s", code, got, want, here.Lamp)
		}
		if own := c.Findings[0].Balai == ""; own == (contact(here, "LMP").Lamp == health.Healthy) {
			t.Errorf("%s: LMP is %s", code, contact(here, "LMP").Lamp)
		}
	}
}

func TestWhatOthersReportIsToldOnce(t *testing.T) {
	for name, tt := range map[string]struct {
		spoil func(*health.Facts)
		want  []string
	}{
		"two findings of one node": {func(f *health.Facts) {
			f.Peers[4].Said = says("disk.full", "", "a")
			f.Peers[4].Said.Grave = append(f.Peers[4].Said.Grave, health.StatedFinding{Code: "clock.off", Title: "b"})
		}, []string{"peer.ill", "peer.ill"}},
		"one finding of two nodes": {func(f *health.Facts) {
			f.Peers[3].Said, f.Peers[4].Said = says("disk.full", "", "a"), says("disk.full", "", "a")
		}, []string{"peer.ill", "peer.ill"}},
		"two about a third": {func(f *health.Facts) {
			f.Peers[3].Said, f.Peers[4].Said = says("peer.odd", "BKS", "a"), says("peer.odd", "BKS", "a")
		}, []string{"peer.ill"}},
		"found here too": {func(f *health.Facts) { hush(f, "BKS"); f.Peers[4].Said = says("voter.silent", "BKS", "a") }, []string{"voter.silent"}},
		"the same here":  {func(f *health.Facts) { faulty["disk.full"](f); f.Peers[4].Said = says("disk.full", "", "a") }, []string{"disk.full", "peer.ill"}},
		"silent since":   {func(f *health.Facts) { hush(f, "LMP"); f.Peers[4].Said = says("disk.full", "", "a") }, []string{"peer.silent"}},
	} {
		f := well()
		tt.spoil(&f)
		if c, _ := lasting(t, f, time.Hour); !slices.Equal(c.Codes(), tt.want) {
			t.Errorf("%s: %v", name, c.Titles())
		}
	}
}

func TestABlinkIsNotStated(t *testing.T) {
	f := well()
	faulty["quorum.lost"](&f)
	if c, said := lasting(t, f, 5*time.Second); c.Worst() != health.Grave || len(said.Grave) > 0 {
		t.Errorf("finds %v, and says %v", c.Codes(), said.Grave)
	}
}

// A member that is heard and does not follow is ill at every node in the wide profile,
// with half a minute to spare for the news to spread.
func TestWhoIsAstrayIsKnownToAll(t *testing.T) {
	for i, code := range map[int]domain.BalaiCode{1: "BKS", 4: "LMP"} {
		var atLeader, atOther health.History
		var f health.Facts
		for s := time.Duration(0); s <= 90*time.Second; s += 5 * time.Second {
			leader := well()
			leader.Local, leader.Now, leader.Balai, leader.Peers[0].Code = false, noon.Add(s), "MGL", "SRK"
			leader.Peers[i].Straying = s
			first := atLeader.Examine(leader)
			said := atLeader.Statement(leader, first)
			f = well()
			f.Local, f.Now, f.Peers[0].Said = false, noon.Add(s), &said
			for _, c := range []health.Checkup{first, atOther.Examine(f)} {
				healthy := contact(c, code).Lamp == health.Healthy
				if s <= 30*time.Second && (len(c.Findings) > 0 || !healthy) || s == 90*time.Second && (!c.Has("peer.torn") || healthy) {
					t.Fatalf("%s after %v at %s: %v, healthy %v", code, s, c.Balai, c.Codes(), healthy)
				}
			}
		}
		if c, _ := lasting(t, f, time.Hour); c.Has("quorum.thin") != f.Peers[i].Voter {
			t.Errorf("%s is astray: %+v", code, c.Findings)
		}
		f.Group.Term++
		if c, _ := lasting(t, f, time.Hour); len(c.Findings) > 0 {
			t.Errorf("the word of an earlier term counts: %v", c.Codes())
		}
	}
	f := well()
	f.Peers[1].Said = &health.Statement{Term: f.Group.Term, Astray: []domain.BalaiCode{"LMP", "SRK"}}
	if c, _ := lasting(t, f, time.Hour); len(c.Findings) > 0 {
		t.Errorf("the word of one that does not lead counts: %v", c.Codes())
	}
	f.Peers[0].Said = &health.Statement{Term: f.Group.Term, Astray: []domain.BalaiCode{"SRK"}}
	if c, _ := lasting(t, f, time.Hour); !c.Has("ledger.behind") {
		t.Errorf("this node is astray, and tells %v", c.Codes())
	}
}

func TestALeaderThatTakesNothingIsGraveWithinAMinute(t *testing.T) {
	f := well()
	f.Group.Unanswered = true
	if c, _ := lasting(t, f, time.Hour); len(c.Findings) > 0 {
		t.Errorf("nothing waits: %v", c.Codes())
	}
	f.Work.Oldest["GWA"] = time.Second
	if c, _ := lasting(t, f, 40*time.Second); c.Worst() != health.Grave || c.Findings[0].Balai != "MGL" {
		t.Errorf("%+v", c.Findings)
	}
}

func TestHowANodeIsReached(t *testing.T) {
	f := well()
	f.Address = carriedBy("BKS", "MGL")
	f.Peers[0].Carries, f.Peers[1].Carries = true, true
	f.Peers[4].Closed, f.Peers[4].Relays = true, []domain.BalaiCode{"MGL"}
	c, _ := lasting(t, f, time.Hour)
	if len(c.Findings) > 0 || !slices.Equal(titles(c.Reminders), []string{"The federation depends on BKS, MGL"}) {
		t.Fatalf("%v, %+v", c.Codes(), c.Reminders)
	}
	told(t, c.Reminders[0])
	if said := c.In(domain.Indonesian); !strings.HasSuffix(said.WayIn.Words, "lewat BKS, MGL.") || contact(said, "LMP").WayIn.Words != "Dijangkau lewat MGL." {
		t.Errorf("%+v, %+v", said.WayIn, contact(said, "LMP").WayIn)
	}
	f.Peers[2].Carries = true
	if c, _ = lasting(t, f, time.Hour); len(c.Reminders) > 0 {
		t.Errorf("three relays give the reminders %v", titles(c.Reminders))
	}
	f = well()
	f.Address = &health.Address{At: "srk.test:7000", Closed: true, Lost: 2, Declined: []domain.BalaiCode{"GWA"}}
	c, _ = lasting(t, f, time.Hour)
	told(t, c.Findings[0])
	if step := c.Findings[0].Step; len(c.Findings) != 1 || !strings.Contains(step, "port 7000 at the router") ||
		!strings.Contains(step, "GWA") {
		t.Errorf("%+v", c.Findings)
	}
}

func titles(all []health.Finding) []string { return health.Checkup{Findings: all}.Titles() }

func TestAMemberWithoutCasesNeedsNoBackups(t *testing.T) {
	f := well()
	f.NoCases, f.Backup.Age, f.Backup.Proven = true, -1, -1
	if c, _ := lasting(t, f, time.Hour); len(c.Findings) > 0 {
		t.Error(c.Codes())
	}
}

func TestMessagesThatAreStuckForADayAreGraveUnlessThatBalaiIsOff(t *testing.T) {
	f := well()
	f.Work.Messages = map[domain.BalaiCode]time.Duration{"LMP": 25 * time.Hour}
	if c, _ := lasting(t, f, time.Hour); c.Lamp == health.Healthy || !c.Has("courier.old") {
		t.Errorf("the lamp is %s: %v", c.Lamp, c.Codes())
	}
	hush(&f, "LMP")
	if c, _ := lasting(t, f, time.Hour); c.Lamp != health.Healthy || !slices.Equal(c.Codes(), []string{"peer.silent"}) {
		t.Errorf("while it is off the lamp is %s: %v", c.Lamp, c.Codes())
	}
}

func FuzzReadStatement(f *testing.F) {
	f.Add(`{"at":"2026-11-22T05:00:00Z","grave":[{"code":"disk.full","about":"BKS","title":"a\u001b[2J\n\u202e”"}],"term":3,"astray":["LMP"]}`)
	f.Add(`{"grave":[{"code":"a","title":"` + strings.Repeat("é", 300) + `"}]}`)
	f.Add(`{"grave":[{"code":"a\n"},{"code":"a","about":"\u001b"}]}`)
	f.Add(`{"at":"2026-11-22T05:00:00+24:00"}`)
	f.Add(string(golden(f)))
	f.Add(`{"at":"9999-12-31T23:00:00Z","days":"GG","mild":[{"code":"a","title":"\u0007"}],"vitals":{"version":"\u001b","clock":-9223372036854775808}}`)
	f.Add(`{"grave":[` + strings.Repeat(`{"code":"a"},`, 99) + `{"code":"a"}]}`)
	f.Fuzz(func(t *testing.T, body string) {
		s, err := health.ReadStatement([]byte(body))
		if err != nil {
			return
		}
		facts := well()
		facts.Peers[0].Said = &s
		c, _ := lasting(t, facts, time.Hour)
		c = c.In(domain.Indonesian)
		if _, err := json.Marshal(c); err != nil || len(c.Findings) > 24 {
			t.Fatalf("%d ailments: %v", len(c.Findings), err)
		}
		for _, a := range c.Findings {
			if text := a.Title + a.Evidence; len(text) > 500 || strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) }) {
				t.Errorf("%q", text)
			}
		}
	})
}
