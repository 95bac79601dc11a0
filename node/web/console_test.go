package web_test

import (
	"context"
	"net/http"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/health"
	"serasi/node/membership"
	"serasi/node/web"
)

// console is a network of three, one of which is silent.
type console struct {
	found    health.Checkup
	watch    health.Watch
	watching access.Watching
	backups  health.Backups
	err      error
	signed   int // on a verdict
	time     membership.LedgerTime
}

func newConsole() *console {
	return &console{watch: fortyOne(), found: health.Checkup{
		Balai: "SRK", Version: "1.0", At: noon, Lamp: health.Unsure, Title: "BKS does not answer",
		Ailments: []health.Ailment{{
			Code: "outbox.old", Severity: health.Mild, Balai: "MGL", Title: "Something for MGL does not leave the outbox", Impact: "A handoff that somebody sent has not left yet.",
			Evidence: "the oldest command has waited for 5 hours", By: "SRK", At: noon, Since: noon, Step: "Try again now, and telephone that balai if it does not leave.", Page: "/antrean",
		}, {
			Code: "voter.silent", Severity: health.Mild, Balai: "BKS", Title: "BKS does not answer", Impact: "Handoffs to that balai wait; all else goes on.",
			Evidence: "last heard 12 seconds ago, by gossip", By: "SRK", At: noon, Since: noon.Add(-time.Hour), Step: "Telephone that balai: is its node on, is its line up?", Page: "/konsensus",
		}},
		Balais: []health.Contact{
			{Balai: "BKS", Lamp: health.CutOff, Voter: true, Heard: noon.Add(-time.Hour), By: "SRK", Way: "gossip", Event: 40},
			{Balai: "MGL", Lamp: health.Healthy, Voter: true, Leads: true, Heard: noon, By: "SRK", Way: "ledger", RoundTrip: .012, Event: 50},
		},
		Alone: health.Alone{Days: 13, Limit: "ledger lease"},
		Group: &health.Following{Leader: "MGL", Term: 2, Voters: 3, Reachable: 2, Votes: true, Event: 50, Newest: 50},
	}}
}

func (c *console) Checkup(context.Context, casework.Actor) (health.Checkup, error) {
	return c.found, c.err
}

func (c *console) Motion(_ context.Context, _ casework.Actor, m membership.Matter) (membership.Motion, error) {
	if m.Code != "BKS" && m.Act != membership.SetBack {
		return membership.Motion{}, casework.NotFound.Because("there is no such balai")
	}
	effect := &membership.Effect{Cases: 7, After: membership.Quorum{Voters: 2, Needed: 2, Heard: 1}}
	return membership.Motion{Code: m.Code, Act: m.Act, Standing: "active", Have: c.signed, Need: 2, Effect: effect}, c.err
}

func (c *console) Sign(_ context.Context, by casework.Actor, m membership.Matter, typed, signature string) (membership.Decision, error) {
	if !by.StepUp {
		return membership.Decision{}, prove{}
	}
	if typed != string(m.Code) || signature == "" {
		return membership.Decision{}, casework.Faulty(casework.Fault{Field: "code", Words: "is not the code of that balai"})
	}
	c.signed++
	return membership.Decision{Done: c.signed >= 2}, c.err
}

func (c *console) Members(context.Context, casework.Actor) ([]membership.Member, error) {
	return []membership.Member{{Code: "SRK", Standing: "active", Voter: true, Key: "ab12"}, {Code: "GWA", Standing: "requested", Approvals: 1, Needed: 2}}, c.err
}

func (c *console) Invite(_ context.Context, _ casework.Actor, code casework.BalaiCode) (membership.Invitation, error) {
	if code != "LMP" {
		return membership.Invitation{}, casework.Faulty(casework.Fault{Field: "code", Words: "must be 3 to 8 capital letters and digits, a letter first"})
	}
	return membership.Invitation{Text: "serasi-invitation-1:abc", Expires: noon.Add(time.Hour)}, c.err
}

func (c *console) VerifyTrail(context.Context, casework.Actor) (uint64, string, error) {
	return 1234, "0123456789abcdef0123", c.err
}

func (c *console) Footprint(context.Context, casework.Actor) (health.Footprint, error) {
	return health.Footprint{Since: noon, CPU: 12, Written: 3 << 20}, c.err
}

func (c *console) Backups(context.Context, casework.Actor) (health.Backups, error) {
	return c.backups, c.err
}

func (c *console) BackUp(context.Context, casework.Actor) error {
	if !c.backups.Keyed {
		return casework.Conflict.Because("there is no recovery key yet: make one with serasi recovery new, and give its public half to serasi backup")
	}
	c.backups.Kept = append(c.backups.Kept, health.BackupOnDisk{Name: "SRK-20261122T020000Z.age", Made: noon, Bytes: 4096})
	return nil
}

// What is due is told to whoever runs the node, with the way there.
func TestRemindersOfANode(t *testing.T) {
	c := newConsole()
	c.found.Reminders = []health.Ailment{{
		Code: "calendar.missing", Severity: health.Mild, By: "SRK", At: noon, Since: noon, Page: "/kalender", Title: "The holidays of 2027 are not entered yet",
		Step: "Enter the whole list of that year from the joint decree of the three ministers, on the page of the working calendar.",
	}}
	w := newWorld(t, forAdmin(c))
	w.signIn()
	if a := w.get("/pantau/SRK"); !a.has(">Hari libur 2027 belum diisi") || !a.has(`href="/kalender"`) {
		t.Errorf("%d: the page does not say what is due\n%s", a.StatusCode, a.body)
	}
}

// Without a recovery key the page says how to come by one; with it a backup is
// one press away.
func TestBackupsPage(t *testing.T) {
	c := newConsole()
	w := newWorld(t, forAdmin(c))
	w.signIn()
	if a := w.get("/cadangan"); !a.has("Belum ada kunci pemulihan") || !a.has("belum pernah") || a.has("Cadangkan sekarang") {
		t.Error("a node without a recovery key does not say so")
	}
	c.backups = health.Backups{Keyed: true, Made: noon, Proven: noon}
	if a := w.post("/cadangan"); !a.has("Cadangan dibuat") || !a.has("SRK-20261122T020000Z.age") {
		t.Errorf("backing up: %d, and the new one is not listed", a.StatusCode)
	}
	c.backups.Return = &health.Return{At: noon, Cases: 12, Missing: 2, Astray: 1}
	if a := w.get("/cadangan"); !a.has("12 kasus dibandingkan") || !a.has("2 kasus milik balai ini tidak ada di sini") || !a.has("1 rujukan tidak dikenal") {
		t.Error("what a return has lost is not told")
	}
}

func TestConsolePages(t *testing.T) {
	c := newConsole()
	w := newWorld(t, forAdmin(c))
	w.signIn()
	for path, want := range map[string][]string{
		"/anggota": {"aktif", "meminta bergabung", "1 dari 2", "ab12", "Undang balai"},
		"/jejak":   {"Verifikasi rantai"},
	} {
		a := w.get(path)
		for _, s := range want {
			if a.StatusCode != http.StatusOK || !a.has(s) {
				t.Errorf("%s: %d, no %q", path, a.StatusCode, s)
			}
		}
	}
	if a := w.post("/anggota", "code", "lmp"); !a.has("serasi-invitation-1:abc") || !a.has("<svg") {
		t.Errorf("the invitation is not shown: %d", a.StatusCode)
	}
	if a := w.post("/anggota", "code", "9"); a.StatusCode != http.StatusUnprocessableEntity || !a.has("Ada yang perlu diperbaiki") {
		t.Errorf("a code that is none: %d", a.StatusCode)
	}
	if a := w.post("/jejak"); !a.has("utuh sampai baris 1.234") {
		t.Errorf("the verified chain: %d", a.StatusCode)
	}
	c.err = casework.Forbidden.Because("no")
	for _, path := range []string{"/pantau", "/pantau/BKS", "/pantau/kabar", "/simpul", "/konsensus", "/anggota", "/jejak", "/hijau"} {
		if a := w.get(path); a.StatusCode != http.StatusForbidden {
			t.Errorf("%s forbidden: %d", path, a.StatusCode)
		}
	}
}

// forAdmin gives the pages a console, and a visitor who sees the links between its pages.
func forAdmin(c web.Console) func(*web.Config) {
	return func(cfg *web.Config) {
		cfg.Console = c
		cfg.Allowed = func(_ casework.Actor, act casework.Action) bool {
			return act == casework.ManageNode || act == casework.ReadStatus || act == access.Watch
		}
	}
}
