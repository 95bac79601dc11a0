package nodeadmin_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/health"
	"serasi/node/web/internal/webtest"
)

// fiveVoters is a healthy federation in which BKS and MGL back up all others.
func fiveVoters(f *health.Facts) {
	f.Peers = f.Peers[:4]
	peers := []health.StatedKeeper{{Balai: "BKS", Whole: true}, {Balai: "MGL", Whole: true}}
	f.Backup.Keepers = []health.Keeping{{Balai: "BKS"}, {Balai: "MGL"}}
	for i, p := range f.Peers {
		backup := &health.StatedBackup{Made: webtest.Noon, Proven: webtest.Noon, Keepers: peers}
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
	held := func(id casework.HandoffID) referral.OpenHandoff {
		return referral.OpenHandoff{ID: id, Balai: "MGL", Cause: referral.CausePeerOff, Outage: referral.Outage{Cause: referral.CausePeerOff}}
	}
	c.Open = []referral.OpenHandoff{held("1"), {ID: "2", Balai: "MGL", Cause: referral.CauseOurTurn}, held("3")}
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
