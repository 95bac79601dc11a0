package pages_test

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/webtest"
)

// fiveVoters is a healthy federation in which BKS and MGL back up all others.
func fiveVoters(f *health.Facts) {
	f.Peers = f.Peers[:4]
	peers := []health.StatedBackupPeer{{Balai: "BKS", Whole: true}, {Balai: "MGL", Whole: true}}
	f.Backup.BackupPeers = []health.Keeping{{Balai: "BKS"}, {Balai: "MGL"}}
	for i, p := range f.Peers {
		backup := &health.StatedBackup{Made: webtest.Noon, Proven: webtest.Noon, BackupPeers: peers}
		vitals := &health.Vitals{Version: "1.5", Disk: 31, Clock: new(int64(0)), Backup: backup}
		f.Peers[i] = health.Peer{Code: p.Code, Alive: true, Event: 50, Voter: true, Said: &health.Statement{At: webtest.Noon, Vitals: vitals}}
	}
}

func threeAreOff(f *health.Facts) {
	fiveVoters(f)
	f.Group.Leader, f.Group.Reachable = "", 2
	for i := range 3 {
		f.Peers[i].Alive, f.Peers[i].Ledger, f.Peers[i].Gossip = false, time.Hour, time.Hour
	}
	f.Peers[3].Said.Ready = new(false)
}

func adminAt(t *testing.T, state func(*health.Facts)) (*webtest.FakeConsole, func(path string) string) {
	c := webtest.NewConsole()
	c.Cluster = webtest.WatchOf(state)
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	w.English()
	return c, func(path string) string { return w.Get(path).HTML }
}

func TestALostMajorityIsSaidOnce(t *testing.T) {
	c, get := adminAt(t, threeAreOff)
	held := func(id domain.HandoffID) referral.OpenHandoff {
		return referral.OpenHandoff{ID: id, Balai: "MGL", Cause: referral.CausePeerOff, Outage: referral.Outage{Cause: referral.CausePeerOff}}
	}
	c.Open = []referral.OpenHandoff{held("1"), {ID: "2", Balai: "MGL", Cause: referral.CauseOurTurn}, held("3")}
	c.Cluster.Balais[slices.IndexFunc(c.Cluster.Balais, func(b health.MemberHealth) bool { return b.Balai == "MGL" })].Waiting = 2
	page := get("/pantau")
	saysInOrder(t, page, "<h1>Referrals wait", "Casework at this balai goes on", "2 of 5 answer. Needed: 3", "Leader", "None",
		"2 referrals. They go on", "What to do", "One more voter is enough", "serasi restore", "<table", "/pantau/MGL", "2 referrals",
		"Not ready. No answer from its backup peer Pangudi Luhur.", "backup peer Antasena.", "</table>")
	beforeReport, _, _ := strings.Cut(page, `id="laporan"`)
	once := []string{"Phone ", "serasi restore", "2 of 5"}
	for _, b := range c.Cluster.Those(health.Ill) {
		once = append(once, b.Phone)
	}
	top, _, _ := strings.Cut(page, "</table>")
	for _, text := range once {
		if n := strings.Count(top, text); n != 1 || text != "Phone " && strings.Count(beforeReport, text) != 1 {
			t.Errorf("%q stands %d times at the top, and %d times in all", text, n, strings.Count(beforeReport, text))
		}
	}
	saysInOrder(t, get("/cadangan"), "Copy at Pangudi Luhur", "Not connected", "Copy at Antasena")

	c.OpenErr = errors.New("the store is damaged")
	saysInOrder(t, strings.ToLower(get("/pantau")), "<h1>referrals wait", "held up here", "not known", "what to do")
}

func TestAMajorityThatNeedsARevokedVoterLeadsToARecovery(t *testing.T) {
	_, get := adminAt(t, func(f *health.Facts) {
		f.Peers, f.Backup.BackupPeers = nil, nil
		f.Group = &health.Group{Voters: 2, Reachable: 1, Votes: true, Barred: []domain.BalaiCode{"MGL"}}
	})
	page := get("/pantau")
	saysInOrder(t, page, "<h1>Referrals wait", "1 of 2 answer", "What to do", "still needs the vote of", "serasi restore")
	if strings.Contains(page, "ask about power") {
		t.Error("the page takes the revoked voter for switched off")
	}
}

func TestDiskAndClockShowWhenTheyNeedAttention(t *testing.T) {
	_, get := adminAt(t, fiveVoters)
	top, rest, _ := strings.Cut(get("/pantau"), "</table>")
	saysInOrder(t, top, "<h1>Referrals go on</h1>", "5 of 5 answer", "No referral")
	saysInOrder(t, rest, "All figures", ">Disk<", ">Clock<", ">Version<", "31 %")
	for _, text := range []string{">Disk<", ">Clock<", ">Version<", "What to do"} {
		if strings.Contains(top, text) {
			t.Errorf("a healthy federation shows %s", text)
		}
	}

	_, get = adminAt(t, func(f *health.Facts) {
		fiveVoters(f)
		f.Peers[0].Said.Mild = []health.StatedFinding{{Code: "disk.low", Title: "The disk is getting full"}}
		f.Peers[1].Said.Mild = []health.StatedFinding{{Code: "clock.off", Title: "The clock of this machine is wrong"}}
		f.Peers[2].Said.Grave = []health.StatedFinding{{Code: "version.old", Title: "This program is too old"}}
	})
	saysInOrder(t, get("/pantau"), "What to do", ">Disk<", ">Clock<", ">Version<", "</table>", "All figures")
}

func TestAdviceSaysWhoseServerItIsAbout(t *testing.T) {
	_, get := adminAt(t, func(f *health.Facts) {
		fiveVoters(f)
		f.Peers[0].Said.Vitals.Backup = &health.StatedBackup{}
	})
	saysInOrder(t, get("/pantau"), "What to do about the server of Pangudi Luhur", "Tell the IT admin there: Make a backup now.")

	_, get = adminAt(t, func(f *health.Facts) {
		fiveVoters(f)
		f.Backup.Age = -1
	})
	saysInOrder(t, get("/pantau"), "What to do on this server", ">Make a backup now.")
}

// A node that has just started has not heard all members yet, and does not call that a fault.
func TestAServerThatWasNeverHeardIsNotCounted(t *testing.T) {
	_, get := adminAt(t, func(f *health.Facts) {
		fiveVoters(f)
		f.Up = 5 * time.Second
		f.Peers[0].Said.Vitals.Backup = &health.StatedBackup{}
		f.Peers[1].Alive, f.Peers[1].Ledger, f.Peers[1].Gossip = false, -1, -1
	})
	saysInOrder(t, get("/pantau"), "may wait for 1 balai", "The server of Antasena does not answer", "4 of 5 answer",
		"<table", `<svg class="i"`, "/pantau/MGL", ">Not connected</strong>", "/pantau/BKS", "The last 24 hours", "Antasena", "partly unknown")
}

func TestTheMapCallsEachBalaiAsTheTableDoes(t *testing.T) {
	c, get := adminAt(t, fiveVoters)
	page := get("/pantau")
	for _, b := range c.Cluster.Balais {
		if !strings.Contains(page, ">"+b.Name+"</text>") {
			t.Errorf("the map has no label %s", b.Name)
		}
	}
}

func TestTheMapShowsEachMemberOrNamesIt(t *testing.T) {
	c := webtest.NewConsole()
	unplaced := &c.Cluster.Balais[40]
	unplaced.Region = ""
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	w.English()
	_, figure, _ := strings.Cut(w.Get("/pantau").HTML, `<figure class="servers">`)
	drawing, below, _ := strings.Cut(figure, `<g class="legend">`)
	for shape, want := range map[string]int{"<rect": 1, `<path class="gone"`: 1, "<circle": 38, "<text": 2} {
		if got := strings.Count(drawing, shape); got != want {
			t.Errorf("the map has %s %d times, want %d", shape, got, want)
		}
	}
	seen := map[string]bool{}
	for _, place := range regexp.MustCompile(`cx="\d+" cy="\d+"`).FindAllString(drawing, -1) {
		seen[place] = true
	}
	if len(seen) != 38 {
		t.Errorf("38 dots stand at %d places", len(seen))
	}
	saysInOrder(t, below, ">leader<", ">not connected<", "Place not known: "+unplaced.Name, "</figure>")
}
