package integration_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/alert"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// earlyHours end at 09:00, when a test begins.
var earlyHours = health.ServerHours{Days: []int{1, 2, 3, 4, 5, 6, 7}, From: "05:00", Until: "09:00"}

// gatewayForAlerts returns the settings for a gateway, and a function that waits for its next message and compares it.
func gatewayForAlerts(t *testing.T) (alert.Settings, func(*nodetest.Cluster, string)) {
	texts := make(chan string, 100)
	gateway := virtual.Serve(t, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var call map[string]string
		if json.NewDecoder(r.Body).Decode(&call) == nil {
			texts <- call["text"]
		}
	}))
	return alert.Settings{Gateway: gateway, SignIn: "https://balai.test"}, func(c *nodetest.Cluster, want string) {
		t.Helper()
		c.WaitFor(want, func() bool { return len(texts) > 0 })
		if got := <-texts; !strings.Contains(got, want) {
			t.Fatalf("want %q, got %q", want, got)
		}
	}
}

func awaitHealthEvent(c *nodetest.Cluster, at *nodetest.Balai, about string, cause health.EventCause) (e health.HealthEvent) {
	c.T.Helper()
	c.WaitFor(at.Code+" to list "+string(cause), func() (found bool) {
		var page domain.Page[health.HealthEvent]
		at.Must("admin", http.MethodGet, "/watch/events?balai="+about, nil, &page)
		e, found = domain.First(page.Items, func(e health.HealthEvent) bool { return e.Cause == cause && !e.End.IsZero() })
		return found
	})
	return e
}

// switchOffFor lets time pass, which costs nothing while no node runs.
func switchOffFor(d time.Duration, all ...*nodetest.Balai) {
	for _, b := range all {
		b.Stop()
	}
	virtual.Sleep(d)
	for _, b := range all {
		b.Start()
		b.RenewTokens()
	}
}

func TestANightOffIsNoFaultAndAMissedMorningIs(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testANightOff)
}

func testANightOff(t *testing.T) {
	alerts, expect := gatewayForAlerts(t)
	c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.Alerts = alerts })
	tmg, kpg, plu := c.Of("TMG"), c.Of("KPG"), c.Of("PLU")
	kpg.Hire("pantau", staffing.Watcher, "read", "stepup")
	kpg.Must("pantau", http.MethodPut, "/me/alerts", access.AlertAddress{Phone: "+6280000000001"}, nil)
	expect(c, trialCall)
	if err := tmg.Do("worker", http.MethodPut, "/node/plan/hours", earlyHours, nil); !client.IsStatus(err, http.StatusForbidden) {
		t.Errorf("a worker declares hours: %v", err)
	}
	tmg.Must("admin", http.MethodPut, "/node/plan/hours", earlyHours, nil)

	tmg.Stop()
	if s, err := kpg.Status(); err != nil || s.Raft.Leader == "" || s.Raft.Leader == "TMG" {
		t.Errorf("the leader has not handed over: %+v, %v", s.Raft, err)
	}
	awaitHealthEvent(c, kpg, c.Leader().Code, health.CauseHandover)
	virtual.Sleep(4 * time.Minute)
	if codes := kpg.Checkup().Codes(); len(codes) > 0 || !strings.Contains(pageOf(t, kpg, "admin", "/pantau"), "05:00–09:00 WIB") {
		t.Errorf("at night KPG finds %v, or does not show the hours", codes)
	}

	absent, _ := watchAt(kpg).Of("TMG")
	switchOffFor(time.Until(absent.Planned.Until)+27*time.Minute, kpg, plu)
	expect(c, "(belum dinyalakan sesuai jadwal)")
	tmg.Start()
	for _, b := range c.Balai {
		night, late := awaitHealthEvent(c, b, "TMG", health.CauseHours), awaitHealthEvent(c, b, "TMG", health.CauseNotStarted)
		if !late.Start.Equal(absent.Planned.Until) {
			t.Errorf("%s lists %+v and %+v", b.Code, night, late)
		}
	}

	tmg.WaitLevel()
	c.Kill("PLU")
	expect(c, "gangguan kritis pada "+plu.Name()+" (")
	plu.Start()
	awaitHealthEvent(c, tmg, "PLU", health.CausePower)
	if page := pageOf(t, tmg, "admin", "/pantau/riwayat"); !strings.Contains(page, "Listrik padam") || !strings.Contains(page, "Di luar jam") {
		t.Errorf("the page does not say what happened: %s", page)
	}
	c.Check()
}

func TestACleanStopSendsTheLastChanges(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testLastChanges)
}

func testLastChanges(t *testing.T) {
	c := nodetest.Start(t, nodetest.WithBackupPeers)
	plu := c.Of("PLU")
	key := plu.Backup()
	plu.WaitKept()
	plu.Document(plu.Open("Paimin", nil).ID, "letter", "Surat", "Yth. Kepala Balai")
	plu.Stop()
	if _, err := plu.ComeBack(nodetest.Comeback{Key: key, Inviter: c.Of("TMG"), Kept: c.Mark()}); err != nil {
		t.Fatal(err)
	}
	plu.Start()
	plu.WaitLevel()
	for _, b := range c.Balai {
		if e := awaitHealthEvent(c, b, "PLU", ""); e.Kind != health.EventRestore {
			t.Errorf("%s lists %+v", b.Code, e)
		}
	}
	c.Check()
}

func TestVotesAndBackupsMoveToMembersThatStayOn(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testMembersThatStayOn)
}

func testMembersThatStayOn(t *testing.T) {
	c := nodetest.StartWithSeats(t, 3, func(cfg *datadir.Config) {
		nodetest.WithBackupPeers(cfg)
		cfg.Tuning.SwapAfter = 30 * time.Second
	}, "TMG", "SRK", "MGL", "MND") // all on Java, because islands would outweigh the hours of one voter
	tmg := c.Of("TMG")
	tmg.Backup()
	tmg.WaitKept()
	for _, b := range c.Balai {
		b.SetClock(2 * time.Hour) // voters are exchanged at most once an hour
	}
	peer, _ := domain.First(tmg.BackupPeers().BackupPeers, func(k health.BackupPeer) bool { return k.Balai != "MND" })
	voter := c.Of(string(peer.Balai))
	voter.Must("admin", http.MethodPut, "/node/plan/maintenance", health.TimeSpan{Until: voter.Now().Add(time.Hour)}, nil)
	voter.Stop()
	virtual.Sleep(time.Minute)
	if slices.Contains(watchAt(tmg).Voters(), "MND") {
		t.Error("maintenance has changed the voters")
	}
	voter.Start()
	voter.Must("admin", http.MethodPut, "/node/plan/hours", earlyHours, nil)
	c.WaitFor("another to vote and to back up", func() bool {
		backsUp := slices.ContainsFunc(tmg.BackupPeers().BackupPeers, func(k health.BackupPeer) bool { return k.Balai == peer.Balai })
		return !backsUp && !slices.Contains(watchAt(tmg).Voters(), peer.Balai)
	})
	c.Check()
}

func TestASoleVoterNeedsNoConfirmationAfterItsDaysOff(t *testing.T) {
	virtual.Test(t, testSoleVotersDaysOff)
}

func testSoleVotersDaysOff(t *testing.T) {
	c := nodetest.Start(t, nil, "KPG")
	kpg, weekly := c.Of("KPG"), earlyHours
	weekly.Days = []int{1}
	kpg.Must("admin", http.MethodPut, "/node/plan/hours", weekly, nil)
	switchOffFor(3*24*time.Hour, kpg)
	c.WaitFor("the ledger to go on", func() bool { return time.Since(kpg.LedgerTime().Ledger) < time.Hour })
	switchOffFor(40*24*time.Hour, kpg)
	c.WaitFor("the question after weeks of missed hours", func() bool { return kpg.LedgerTime().LeapSeconds > 0 })
	kpg.ConfirmTime()
	c.Check()
}

func TestTheTestMessageComesAgainEachYear(t *testing.T) { virtual.Test(t, testYearlyTestMessage) }

func testYearlyTestMessage(t *testing.T) {
	alerts, expect := gatewayForAlerts(t)
	c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.Alerts = alerts }, "KPG")
	kpg := c.Of("KPG")
	kpg.Hire("pantau", staffing.Watcher, "read", "stepup")
	kpg.Must("pantau", http.MethodPut, "/me/alerts", access.AlertAddress{Phone: "+6280000000001"}, nil)
	confirm := func() {
		expect(c, trialCall)
		c.WaitFor("the confirmation", func() bool {
			return kpg.Do("pantau", http.MethodPost, "/me/alerts/arrived", access.AlertWays{Phone: true}, nil) == nil
		})
		awaitItem(c, kpg, health.ItemTestMessage, health.ItemOK)
	}
	confirm()
	c.Check()
	switchOffFor(366*24*time.Hour, kpg)
	awaitItem(c, kpg, health.ItemTestMessage, health.ItemTodo)
	kpg.SignInAgain("pantau", "read", "stepup")
	confirm()
}

func TestAChangeOfHeadLeavesNoDayWithoutOne(t *testing.T) { virtual.Test(t, testChangeOfHead) }

func testChangeOfHead(t *testing.T) {
	c := nodetest.Start(t, nil, "KPG")
	kpg := c.Of("KPG")
	kpg.Hire("penerus", domain.Head)
	c.Check()
	kpg.SignInAgain("admin", "read", "node", "stepup")
	users, err := kpg.As("admin").ListUsers(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for i, login := range []string{"head", "penerus"} {
		u, _ := domain.First(users.Items, func(u client.User) bool { return u.Login == login })
		if _, err := kpg.As("admin").ChangeUser(t.Context(), u.ID, u.Version, client.UserPatch{Disabled: new(true)}); err != nil {
			t.Fatal(err)
		}
		virtual.Sleep(time.Second) // the last checkup is reused for a moment
		awaitItem(c, kpg, health.ItemHead, []health.ItemState{health.ItemOK, health.ItemTodo}[i])
	}
}

func TestMissedJobsForBackupPeersRunAtTheNextStart(t *testing.T) { virtual.Test(t, testMissedPeerJobs) }

func testMissedPeerJobs(t *testing.T) {
	c := nodetest.Start(t, nodetest.Keeping(5*time.Second), "KPG", "TMG")
	tmg := c.Of("TMG")
	tmg.Backup()
	checkedToday := func() bool {
		return slices.ContainsFunc(tmg.BackupPeers().BackupPeers, func(k health.BackupPeer) bool { return time.Since(k.Proven) < time.Hour })
	}
	c.WaitFor("the first check", checkedToday)
	switchOffFor(29*24*time.Hour, c.Balai...)
	c.Of("KPG").ConfirmTime()
	c.WaitFor("the missed check", checkedToday)
	c.Check()
	tmg.Stop()
	ages := jobAges(t, tmg)
	for _, job := range []string{"backup-peer-check", "backup-peer-copy"} {
		if age, ran := ages[job]; !ran || age != 0 {
			t.Errorf("%s is overdue: %v", job, ages)
		}
	}
}

// No list of holidays exists for 2040, so Christmas is certain, and the days of Lebaran are an estimate.
func TestAnEstimatedHolidayExcusesNoServer(t *testing.T) { virtual.Test(t, testEstimatedHoliday) }

func testEstimatedHoliday(t *testing.T) {
	c := nodetest.Start(t, nil, "PLU")
	plu := c.Of("PLU")
	hours := earlyHours
	hours.OffOnHolidays = true
	plu.Must("admin", http.MethodPut, "/node/plan/hours", hours, nil)
	for _, day := range []domain.Day{"2040-10-08", "2040-12-25"} {
		if _, isHoliday := (care.Calendar{}).Holiday(day); !isHoliday {
			t.Fatalf("%s is no holiday", day)
		}
		plu.Stop()
		plu.SetClock(time.Until(day.In(time.UTC)))
		plu.Start()
		plu.RenewTokens()
		var plan health.ServerPlan
		plu.Must("admin", http.MethodGet, "/node/plan", nil, &plan)
		if slices.Contains(plan.Holidays, day) != (day == "2040-12-25") {
			t.Errorf("around %s the server may be off on %v", day, plan.Holidays)
		}
	}
}
