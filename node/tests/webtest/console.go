package webtest

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
)

// FakeConsole is a network of three, one of which is silent.
type FakeConsole struct {
	Found       health.Checkup
	Cluster     health.ClusterHealth
	Watched     access.Watching
	BackupState health.Backups
	Err         error
	signed      int // on a verdict
	Time        membership.LedgerTime
	Plan        health.ServerPlan
	Events      []health.HealthEvent
	Open        []referral.OpenHandoff
	OpenErr     error
}

func NewConsole() *FakeConsole {
	return &FakeConsole{Cluster: fortyOne(), Found: health.Checkup{
		Balai: "SRK", Version: "1.0", At: Noon, Lamp: health.Unsure, Title: "BKS does not answer",
		Findings: []health.Finding{{
			Code: "outbox.old", Severity: health.Mild, Balai: "MGL", Title: "Something for MGL does not leave the outbox", Impact: "A handoff that somebody sent has not left yet.",
			Evidence: "the oldest command has waited for 5 hours", By: "SRK", At: Noon, Since: Noon,
			Step: "Try again now, and phone that balai if it does not leave.", Page: "/antrean",
		}, {
			Code: "voter.silent", Severity: health.Mild, Balai: "BKS", Title: "BKS does not answer", Impact: "Handoffs to that balai wait; all else goes on.",
			Evidence: "last heard 12 seconds ago, by gossip", By: "SRK", At: Noon, Since: Noon.Add(-time.Hour),
			Step: "Phone that balai: is its node on, and is its network up?", Page: "/pantau",
		}},
		Balais: []health.Contact{
			{Balai: "BKS", Lamp: health.CutOff, Voter: true, Heard: Noon.Add(-time.Hour), By: "SRK", Way: "gossip", Event: 40},
			{Balai: "MGL", Lamp: health.Healthy, Voter: true, Leads: true, Heard: Noon, By: "SRK", Way: "ledger", RoundTrip: .012, Event: 50},
		},
		Alone: health.Alone{Days: 13, Limit: "ledger lease"},
		Group: &health.Following{Leader: "MGL", Term: 2, Voters: 3, Reachable: 2, Votes: true, Event: 50, Newest: 50},
	}}
}

func (c *FakeConsole) CheckupAsAdmin(context.Context, domain.Actor) (health.Checkup, error) {
	return c.Found, c.Err
}

func (c *FakeConsole) VerdictMotion(_ context.Context, _ domain.Actor, m membership.Matter) (membership.Motion, error) {
	if m.Code != "BKS" && m.Act != membership.SetBack {
		return membership.Motion{}, domain.NotFound.Because("there is no such balai")
	}
	effect := &membership.Effect{Cases: 7, After: membership.Quorum{Voters: 2, Needed: 2, Heard: 1}, Risk: membership.RiskStops}
	return membership.Motion{Code: m.Code, Act: m.Act, Standing: "active", Have: c.signed, Need: 2, Effect: effect}, c.Err
}

func (c *FakeConsole) SignVerdict(
	_ context.Context, by domain.Actor, m membership.Matter, typed, signature string,
) (membership.Decision, error) {
	if !by.StepUp {
		return membership.Decision{}, stepUpError{}
	}
	if typed != string(m.Code) || signature == "" {
		return membership.Decision{}, domain.JoinFieldErrors(domain.FieldError{Field: "code", Words: "is not the code of that balai"})
	}
	c.signed++
	return membership.Decision{Done: c.signed >= 2}, c.Err
}

func (c *FakeConsole) MembersAsAdmin(context.Context, domain.Actor) ([]membership.Member, error) {
	return []membership.Member{{Code: "SRK", Standing: "active", Voter: true, Key: "ab12"}, {Code: "GWA", Standing: "requested", Approvals: 1, Needed: 2}}, c.Err
}

func (c *FakeConsole) Invite(_ context.Context, _ domain.Actor, code domain.BalaiCode, _ int) (membership.Invitation, error) {
	if code != "LMP" {
		return membership.Invitation{},
			domain.JoinFieldErrors(domain.FieldError{Field: "code", Words: "must be 3 to 8 capital letters and digits, a letter first"})
	}
	return membership.Invitation{Text: "serasi-invitation-1:abc", Expires: Noon.Add(time.Hour)}, c.Err
}

func (c *FakeConsole) VerifyTrail(context.Context, domain.Actor) (uint64, string, error) {
	return 1234, "0123456789abcdef0123", c.Err
}

func (c *FakeConsole) Backups(context.Context, domain.Actor) (health.Backups, error) {
	return c.BackupState, c.Err
}

func (c *FakeConsole) BackUp(context.Context, domain.Actor) error {
	if !c.BackupState.Keyed {
		return domain.Conflict.Because("there is no recovery key yet: make one with serasi recovery new, and give its public half to serasi backup")
	}
	c.BackupState.Kept = append(c.BackupState.Kept, health.BackupOnDisk{Name: "SRK-20261122T020000Z.age", Made: Noon, Bytes: 4096})
	return nil
}

func (c *FakeConsole) LedgerTime(context.Context, domain.Actor) (membership.LedgerTime, error) {
	return c.Time, c.Err
}

func (c *FakeConsole) ConfirmTime(_ context.Context, _ domain.Actor, now time.Time) (membership.LedgerTime, error) {
	if !now.Equal(c.Time.Clock) {
		return c.Time, domain.JoinFieldErrors(domain.FieldError{Field: "now", Words: "is not what the clock of this node shows"})
	}
	c.Time.LeapSeconds = 0
	return c.Time, c.Err
}

func (c *FakeConsole) Watch(context.Context, domain.Actor) (health.ClusterHealth, error) {
	return c.Cluster, c.Err
}

// OpenHandoffs returns one a page.
func (c *FakeConsole) OpenHandoffs(_ context.Context, _ domain.Actor, cursor string, _ int) (domain.Page[referral.OpenHandoff], error) {
	byID := func(h referral.OpenHandoff) paging.Key { return paging.By.Text(string(h.ID)) }
	page, err := paging.Cut(c.Open, byID, cursor, 1)
	return page, cmp.Or(c.OpenErr, err)
}

func (c *FakeConsole) Watching(context.Context, domain.Actor) (access.Watching, error) {
	return c.Watched, c.Err
}

func (c *FakeConsole) SetWatching(_ context.Context, _ domain.Actor, w access.Watching) (access.Watching, error) {
	c.Watched = w
	return w, c.Err
}

// fortyOne is a federation in which BKS is silent, the disk of MGL is full, three have something to mend and one says nothing.
func fortyOne() health.ClusterHealth { return WatchOf(func(*health.Facts) {}) }

func WatchOf(change func(*health.Facts)) health.ClusterHealth {
	f := health.Facts{
		Balai: "SRK", Version: "1.5", Now: Noon, Disk: &health.Disk{Free: 51e9, Total: 100e9}, Clock: &health.Clock{Known: true},
		Group:  &health.Group{Leader: "SRK", Voters: 5, Reachable: 5, Votes: true, Event: 50, Newest: 50},
		Backup: &health.Backup{Keyed: true, Age: time.Hour, Proven: time.Hour}, Release: &health.Release{Fetched: "1.5"},
	}
	codes, names := []domain.BalaiCode{"BKS", "MGL"}, map[domain.BalaiCode]health.Nameplate{}
	for i, s := range append(directory.Sentras(), directory.Sentras()...)[:41] {
		code := domain.BalaiCode(fmt.Sprint("B", 10+i))
		if _, taken := names[s.Code]; !taken && (s.Code == "SRK" || s.Code == "BKS" || s.Code == "MGL") {
			code = s.Code
		} else {
			codes = append(codes, code)
		}
		town, _, _ := strings.Cut(s.Location, ",")
		names[code] = health.Nameplate{
			Name: strings.NewReplacer("Sentra ", "", "Terpadu ", "").Replace(s.Name), Town: town, Region: s.Region,
			Phone: fmt.Sprint("0800 00", 10+i),
		}
	}
	for i, code := range codes {
		days := []byte(strings.Repeat(".", 40))
		days[i%40] = "..m.G.."[i%7]
		v := &health.Vitals{Version: []string{"1.5", "1.5", "1.4"}[i%3], Disk: 20 + i, Clock: new(int64(0)), Release: &health.Release{Fetched: "1.5"}, Backup: &health.StatedBackup{
			Made: Noon, Proven: Noon.Add(-time.Duration(i) * 3 * time.Hour),
			BackupPeers: []health.StatedBackupPeer{{Balai: codes[(i+9)%40], Whole: true}, {Balai: codes[(i+20)%40], Whole: true}},
		}}
		p := health.Peer{Code: code, Alive: true, Event: 50, Voter: i > 35, Said: &health.Statement{At: Noon, Vitals: v, Days: string(days)}}
		if p.Closed = i%4 == 3; p.Closed {
			p.Relays = []domain.BalaiCode{codes[8+i%3*4]}
		}
		f.Peers = append(f.Peers, p)
	}
	says := func(i int, to *[]health.StatedFinding, code, title string) *health.Vitals {
		*to = []health.StatedFinding{{Code: code, Title: title, Since: Noon.Add(-3 * time.Hour)}}
		return f.Peers[i].Said.Vitals
	}
	f.Peers[0].Alive, f.Peers[0].Ledger, f.Peers[0].Gossip, f.Peers[0].Said.Vitals.Release = false, 14*time.Hour, 14*time.Hour, nil
	says(1, &f.Peers[1].Said.Grave, "disk.full", "The disk is full: nothing is written").Disk = 100
	says(2, &f.Peers[2].Said.Mild, "clock.off", "The clock of this machine is wrong").Clock = new(int64(100))
	says(3, &f.Peers[3].Said.Mild, "disk.low", "The disk is getting full").Disk = 86
	f.Peers[4].Said.Vitals.Backup, f.Peers[5].Said = &health.StatedBackup{}, nil
	change(&f)
	var w health.Watcher
	w.Look(f, new(health.History).Examine(f), true)
	return w.Watch().Completed(names, []health.LateHandoffs{
		{From: "MGL", To: "BKS", Why: health.Undelivered, Count: 2, Since: Noon.Add(-13 * time.Hour)},
		{From: "SRK", To: "MGL", Why: health.Unanswered, Count: 1, Since: Noon.Add(-80 * time.Hour)},
	})
}
