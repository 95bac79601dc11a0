package health_test

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

const everythingWorks = "Everything works."

var watchesSRK = health.Watches{WithPhone: []domain.BalaiCode{"SRK"}}

// ready are the facts of well, with evidence for every item.
func ready() health.Facts {
	f := well()
	f.Address = &health.Address{At: "srk.example:7400", Reached: true}
	f.Machine.Links = []health.Link{{Host: "srk.example", Fit: health.LinkFits}}
	f.Backup.Keyed = true
	f.Backup.Keeping = keptBy(health.BackupPeer{Balai: "MGL", Until: noon}, health.BackupPeer{Balai: "GWA", Until: noon})
	f.Peers[0].Address = "mgl.example:7400"
	f.Peers[4].Said = &health.Statement{At: noon, Watches: watchesSRK}
	f.Setup = health.SetupFacts{
		KeyTypedBack: new(noon.Add(-time.Hour)),
		Alerting:     &health.Alerting{Configured: true, Addressed: true, Sent: true, Confirmed: true},
		HasPhone:     new(true),
		HasHead:      new(true),
		Holidays:     &health.YearsHolidays{Year: 2026, Known: true},
	}
	return f
}

func itemOf(c health.Checkup, id health.ItemID) health.ReadinessItem {
	return c.Readiness[slices.IndexFunc(c.Readiness, func(i health.ReadinessItem) bool { return i.ID == id })]
}

type change = func(*health.Facts)

func link(fit health.LinkFit, public bool) change {
	return func(f *health.Facts) {
		f.Machine.Links = append(f.Machine.Links, health.Link{Host: "other.example", Fit: fit, Public: public})
	}
}

func copyAtGWA(k health.BackupPeer) change {
	k.Balai = "GWA"
	return func(f *health.Facts) { f.Backup.Keeping.BackupPeers[1] = k }
}

func alerting(a health.Alerting) change { return func(f *health.Facts) { f.Setup.Alerting = &a } }

func phoneUnknownThere(f *health.Facts) {
	f.Peers[4].Said.Watches = health.Watches{WithoutPhone: watchesSRK.WithPhone}
}

var threeHoursAgo = noon.Add(-3 * time.Hour)

// situations lists, for each item and state, the changes to ready that must lead there.
var situations = map[health.ItemID]map[health.ItemState][]change{
	health.ItemAddress: {
		health.ItemOK: {func(f *health.Facts) { f.Address.Closed, f.Address.Relays = true, []domain.BalaiCode{"MGL"} }},
		health.ItemTodo: {
			func(f *health.Facts) { f.Peers = nil },
			func(f *health.Facts) { f.Peers, f.Address.At = nil, "192.168.10.10:7400" },
			func(f *health.Facts) { f.Address.Closed = true },
		},
		health.ItemWaiting: {
			func(f *health.Facts) { f.Address.Reached = false },
			func(f *health.Facts) { f.Address, f.Group, f.Peers = nil, nil, nil },
		},
		health.ItemUnknown: {func(f *health.Facts) { hush(f) }, down(health.Stranded{})},
	},
	health.ItemCertificate: {
		health.ItemTodo: {
			link(health.LinkLoopback, false), link(health.LinkUncovered, false), link(health.LinkNextFits, false),
			link(health.LinkMismatched, false), link(health.LinkMismatched, true), link(health.LinkProxyRefused, false),
		},
		health.ItemWaiting: {func(f *health.Facts) { f.Machine.Links = nil }, link(health.LinkProxied, false)},
		health.ItemUnknown: {
			link(health.LinkUnreachable, true),
			func(f *health.Facts) { f.Rehearsal, f.Machine.Links[0].Fit = true, health.LinkProxied },
		},
		health.ItemNotApplicable: {
			func(f *health.Facts) { f.Machine.Links[0].Fit = health.LinkPlain },
		},
	},
	health.ItemRecoveryKey: {
		health.ItemTodo:    {func(f *health.Facts) { f.Setup.KeyTypedBack = new(time.Time) }},
		health.ItemUnknown: {func(f *health.Facts) { f.Setup.KeyTypedBack = nil }},
	},
	health.ItemBackup: {
		health.ItemTodo: {
			func(f *health.Facts) { f.Backup = &health.Backup{Age: -1, Proven: -1} },
			func(f *health.Facts) { f.Backup.Failed = true },
			func(f *health.Facts) { f.Backup.Age = 27 * time.Hour },
			func(f *health.Facts) { f.Backup.Proven = 9 * 24 * time.Hour },
		},
		health.ItemWaiting: {func(f *health.Facts) { f.Backup.Proven, f.Backup.Lived = -1, time.Hour }},
		health.ItemNotApplicable: {func(f *health.Facts) {
			f.NoCases, f.Backup, f.Setup.HasPhone = true, &health.Backup{}, new(false)
			phoneUnknownThere(f)
		}},
	},
	health.ItemBackupPeers: {
		health.ItemOK: {copyAtGWA(health.BackupPeer{Until: noon, LacksSince: noon.Add(-time.Minute)})},
		health.ItemTodo: {
			func(f *health.Facts) { f.Peers = f.Peers[:1] },
			func(f *health.Facts) { f.Backup.Keeping.BackupPeers = f.Backup.Keeping.BackupPeers[:1] },
			func(f *health.Facts) { f.Backup.Keeping.Failed = true },
			copyAtGWA(health.BackupPeer{Until: threeHoursAgo, LacksSince: threeHoursAgo}),
			copyAtGWA(health.BackupPeer{Until: noon, Documents: 1, DocumentsSince: threeHoursAgo}),
			copyAtGWA(health.BackupPeer{Until: noon, Trouble: health.KeeperFull}),
			copyAtGWA(health.BackupPeer{Until: noon, Trouble: health.KeeperFails}),
			copyAtGWA(health.BackupPeer{Until: noon, Trouble: health.KeeperNewer}),
		},
		health.ItemWaiting: {
			copyAtGWA(health.BackupPeer{LacksSince: noon}),
			copyAtGWA(health.BackupPeer{Until: noon, Documents: 1, DocumentsSince: noon}),
		},
		health.ItemUnknown: {func(f *health.Facts) { hush(f, "GWA") }},
	},
	health.ItemDocuments: {
		health.ItemTodo: {
			func(f *health.Facts) { f.Backup.LostDocuments = 1 }, func(f *health.Facts) { f.Backup.Damaged = 2 },
			func(f *health.Facts) { f.Backup.LostOfPartners.Attachments = 1 },
			func(f *health.Facts) { f.Backup.LostOfPartners.ScansOf = []domain.BalaiCode{"M00001"} },
		},
	},
	health.ItemTestMessage: {
		health.ItemTodo: {
			alerting(health.Alerting{}),
			alerting(health.Alerting{Configured: true}),
			alerting(health.Alerting{Configured: true, Addressed: true, Sent: true}),
			alerting(health.Alerting{Configured: true, Addressed: true, Failing: true}),
			func(f *health.Facts) { f.Setup.Alerting.Muted = true },
		},
		health.ItemWaiting: {alerting(health.Alerting{Configured: true, Addressed: true})},
		health.ItemUnknown: {func(f *health.Facts) { f.Setup.Alerting = nil }},
	},
	health.ItemPhone: {
		health.ItemTodo:    {func(f *health.Facts) { f.Setup.HasPhone = new(false) }},
		health.ItemUnknown: {func(f *health.Facts) { f.Setup.HasPhone = nil }},
	},
	health.ItemWatched: {
		health.ItemTodo:    {func(f *health.Facts) { f.Peers[4].Said.Watches = health.Watches{} }},
		health.ItemWaiting: {phoneUnknownThere},
		health.ItemUnknown: {func(f *health.Facts) { hush(f, "LMP") }},
	},
	health.ItemHead: {
		health.ItemTodo: {
			func(f *health.Facts) { f.Setup.HasHead = new(false) },
			func(f *health.Facts) { f.Setup.HasHead, f.Setup.HeadAwaited = new(false), true },
		},
		health.ItemUnknown: {func(f *health.Facts) { f.Setup.HasHead = nil }},
	},
	health.ItemHolidays: {
		health.ItemOK:      {func(f *health.Facts) { f.Setup.Holidays.Known = false }},
		health.ItemUnknown: {func(f *health.Facts) { f.Setup.Holidays = nil }},
	},
}

func TestEverythingWorksOnlyWhileEveryItemHolds(t *testing.T) {
	whole := new(health.History).Examine(ready())
	if whole.Title != everythingWorks || len(whole.Readiness) != len(situations) {
		t.Fatalf("%s: %+v", whole.Title, whole.Readiness)
	}
	for id, states := range situations {
		for want, changes := range states {
			for i, apply := range changes {
				f := ready()
				apply(&f)
				c := new(health.History).Examine(f)
				if item := itemOf(c, id); item.State != want || item.Holds() != (c.Title == everythingWorks) {
					t.Errorf("%s, %s %d: %q with %+v", id, want, i, c.Title, item)
				}
				if len(c.Findings) == 0 && c.Lamp != health.Healthy {
					t.Errorf("%s, %s %d: the list has changed the lamp", id, want, i)
				}
				checkWords(t, c)
			}
		}
	}
}

func checkWords(t *testing.T, c health.Checkup) {
	t.Helper()
	for i, said := range c.In(domain.Indonesian).Readiness {
		item := c.Readiness[i]
		if said.Title == item.Title || said.Evidence == item.Evidence || strings.Contains(said.Evidence, " it ") {
			t.Errorf("not in Indonesian: %+v", said)
		}
		if !item.Holds() && (item.Who == "" || said.Step == item.Step) {
			t.Errorf("nobody knows what to do: %+v", said)
		}
	}
}

func goldenEvidence(t testing.TB) []byte {
	t.Helper()
	body, err := os.ReadFile("testdata/readiness-1.json")
	if err != nil {
		t.Fatal(err)
	}
	return body
}

func TestARestartResetsNoAge(t *testing.T) {
	body, began := goldenEvidence(t), noon.AddDate(0, 0, -2)
	restart := func(f health.Facts) health.Checkup {
		evidence, err := health.DecodeEvidence(body)
		if err != nil {
			t.Fatal(err)
		}
		h := health.History{Evidence: evidence}
		c := h.Examine(f)
		if body, err = h.Evidence.Encode(); err != nil {
			t.Fatal(err)
		}
		checkWords(t, c)
		return c
	}
	f := ready()
	f.Address.Reached, f.Setup.HasPhone, f.Work.Approvals = false, new(false), 1
	f.Backup.Keeping.Running = time.Second
	copyAtGWA(health.BackupPeer{Until: threeHoursAgo, LacksSince: threeHoursAgo})(&f)
	for range 2 {
		c := restart(f)
		if !itemOf(c, health.ItemAddress).Holds() || !itemOf(c, health.ItemPhone).Since.Equal(began) {
			t.Errorf("%+v", c.Readiness)
		}
		if !slices.Equal(c.Codes(), []string{"approvals.pending", "keeper.behind"}) || !c.Findings[0].Since.Equal(began) {
			t.Errorf("%+v", c.Findings)
		}
	}
	f.Address.At = "moved.example:7400"
	if c := restart(f); itemOf(c, health.ItemAddress).Holds() || !strings.HasPrefix(c.WayIn.Words, "No other balai has dialled") {
		t.Errorf("the proof of one address counts for another: %s", c.WayIn.Words)
	}
	down(health.Stranded{})(&f)
	if c := restart(f); len(c.Unready()) != len(c.Readiness) || !itemOf(c, health.ItemPhone).Since.Equal(began) {
		t.Errorf("while the node is down: %+v", c.Readiness)
	}
}

func FuzzDecodeEvidence(f *testing.F) {
	f.Add(goldenEvidence(f))
	f.Add([]byte(`{"v":1,"items":{"phone":{"since":"0000-01-01T00:00:00+24:00"}}}`))
	f.Fuzz(func(t *testing.T, body []byte) {
		evidence, _ := health.DecodeEvidence(body) // a node goes on with what it gets
		h := health.History{Evidence: evidence}
		if _, err := json.Marshal(h.Examine(well())); err != nil {
			t.Fatal(err)
		}
		again, err := h.Evidence.Encode()
		if err == nil {
			_, err = health.DecodeEvidence(again)
		}
		if err != nil {
			t.Fatal(err)
		}
	})
}

func TestAllBalaiAreWellOnlyIfAllAreReady(t *testing.T) {
	for want, apply := range map[string]change{
		"No fault is known, but SRK is not ready":               func(f *health.Facts) { f.Setup.HasPhone = new(false) },
		"No fault is known, but not every balai says how it is": func(f *health.Facts) { f.Peers[0].Said.Ready = nil },
		"No fault is known, but 2 balai are not ready": func(f *health.Facts) {
			f.Peers[0].Said.Ready, f.Peers[1].Said.Ready = new(false), new(false)
		},
	} {
		if w := newLookout().pass(time.Minute, apply); w.Title != want || w.In(domain.Indonesian).Title == want {
			t.Errorf("got %q, want %q", w.Title, want)
		}
	}
}

func TestAClockThatBreaksSignInAlertsTheAdmin(t *testing.T) {
	for code, apply := range map[string]change{
		"clock.off":   func(f *health.Facts) { f.Clock.Ahead = -time.Minute },
		"clock.moved": func(f *health.Facts) { f.Clock.Moved = 10 * time.Minute },
		"clock.apart": func(f *health.Facts) { f.Clock.Known, f.Peers[0].Clock = false, 90*time.Second },
	} {
		l := newLookout()
		here, _ := l.pass(4*time.Minute, apply).Of("SRK")
		if here.Finds(code) != health.Grave || !strings.Contains(here.Findings[0].Impact, "authenticator") || !l.ill["SRK"] {
			t.Errorf("%s: alarms %v of %+v", code, l.alarms, here.Findings)
		}
	}
}

func TestAnAuthorityForAWholeDomainIsTold(t *testing.T) {
	f := well()
	f.Machine.AuthorityWide = "balai.example"
	told(t, new(health.History).Examine(f).Reminders[0])
}

func TestIsPrivateAddress(t *testing.T) {
	for address, want := range map[string]bool{
		"192.168.10.10:7400": true, "100.64.1.1:7400": true, "[fd00::1]:7400": true, "server:7400": true, "Server.LOCAL:7400": true,
		"203.0.113.5:7400": false, "[2001:db8::1]:443": false, "srk.example:7400": false,
	} {
		if health.IsPrivateAddress(address) != want {
			t.Errorf("%s: want %t", address, want)
		}
	}
}
