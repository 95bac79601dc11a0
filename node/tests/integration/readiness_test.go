package integration_test

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"html"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/alert"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func awaitItem(c *nodetest.Cluster, b *nodetest.Balai, id health.ItemID, state health.ItemState) (item health.ReadinessItem) {
	c.T.Helper()
	c.WaitFor(fmt.Sprintf("%s to be %s at %s", id, state, b.Code), func() bool {
		list := b.Checkup().Readiness
		item = list[slices.IndexFunc(list, func(i health.ReadinessItem) bool { return i.ID == id })]
		return item.State == state
	})
	return item
}

// A callLog is a call gateway that keeps the texts that it is given.
type callLog struct {
	mu    sync.Mutex
	texts []string
}

func (l *callLog) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	var call struct{ Text string }
	if json.NewDecoder(r.Body).Decode(&call) == nil {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.texts = append(l.texts, call.Text)
	}
}

func (l *callLog) has(words string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(l.texts, func(text string) bool { return strings.Contains(text, words) })
}

// adminWithStepUp is the IT admin as serasi setup signs them in.
func adminWithStepUp(t *testing.T, b *nodetest.Balai) *client.Client {
	t.Helper()
	admin := b.As("")
	token, err := admin.CreateToken(t.Context(), client.CreateTokenInput{
		Login: "admin", Password: nodetest.Password, Label: "setup", Scopes: []string{"read", "write", "node", "stepup"},
	})
	if err != nil {
		t.Fatal(err)
	}
	admin.Token = token.Token
	return admin
}

func confirmTestMessage(t *testing.T, c *nodetest.Cluster, b *nodetest.Balai) {
	t.Helper()
	admin := adminWithStepUp(t, b)
	if _, err := admin.SetAlerts(t.Context(), client.AlertAddress{Phone: "+6280000000001"}); err != nil {
		t.Fatal(err)
	}
	c.WaitFor("the test message to leave", func() bool {
		return strings.Contains(awaitItem(c, b, health.ItemTestMessage, health.ItemTodo).Evidence, "it was sent")
	})
	if _, err := admin.ConfirmAlerts(t.Context(), client.AlertWays{Phone: true}); err != nil {
		t.Fatal(err)
	}
	awaitItem(c, b, health.ItemTestMessage, health.ItemOK)
}

func giveDutyPhone(t *testing.T, b *nodetest.Balai) {
	t.Helper()
	admin := adminWithStepUp(t, b)
	profile, err := admin.OwnProfile(t.Context())
	if err == nil {
		profile.Phone = "0800-0000-0002"
		_, err = admin.SetOwnProfile(t.Context(), profile.Version, profile)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// checkSameListEverywhere compares both pages and the metrics with the checkup, which doctor prints.
func checkSameListEverywhere(t *testing.T, c *nodetest.Cluster, b *nodetest.Balai) {
	t.Helper()
	checkup := b.Checkup().In(domain.Indonesian)
	all := len(checkup.Readiness)
	words := []string{fmt.Sprintf("%d dari %d beres", all-len(checkup.Unready()), all)}
	var series []string
	for _, item := range checkup.Readiness {
		words = append(words, item.Title, html.EscapeString(item.Step))
		series = append(series, fmt.Sprintf(`serasi_readiness_item{item=%q,state=%q} 1`, item.ID, item.State))
	}
	waitShown(t, c, b, "/", words...)
	waitShown(t, c, b, "/pantau", words...)
	waitShown(t, c, b, "/metrics", series...)
}

// MGL stands behind a router. Each step of its IT admin turns an item, and only the last makes everything work.
func TestABalaiBecomesReadyByEvidence(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testABalaiBecomesReadyByEvidence)
}

func testABalaiBecomesReadyByEvidence(t *testing.T) {
	calls := &callLog{}
	gateway := virtual.Serve(t, calls)
	c := nodetest.StartWithSeats(t, 1, func(cfg *datadir.Config) {
		cfg.Alerts = alert.Settings{Gateway: gateway, SignIn: "https://balai.test"}
		nodetest.WithBackupPeers(cfg)
		cfg.Tuning.System.Room = func(string) (free, total uint64, _ error) { return 50e9, 100e9, nil }
		if filepath.Base(cfg.Dir) == "MGL" {
			cfg.RefuseDials = true
			cfg.Tuning.AlertEvery = time.Hour // the test message must not wait for a round
		}
	}, "SRK", "MGL", "GWA")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	awaitItem(c, srk, health.ItemAddress, health.ItemOK)
	if item := awaitItem(c, mgl, health.ItemAddress, health.ItemOK); !strings.Contains(item.Evidence, "through a relay") {
		t.Errorf("behind a router: %s", item.Evidence)
	}
	c.WaitFor("no fault, and no green", func() bool { return strings.Contains(mgl.Checkup().Title, "the balai is not ready") })
	mgl.Page("/readyz") // fails the test unless it answers 200
	checkSameListEverywhere(t, c, mgl)
	checkAlertRules(t, mgl, "SerasiBackupOld", "SerasiBackupUnproven", "SerasiReadinessOpen", "SerasiBalaiUnready", "SerasiBalaiToMend")

	saved := mgl.Backup()
	awaitItem(c, mgl, health.ItemBackup, health.ItemOK)
	awaitItem(c, mgl, health.ItemBackupPeers, health.ItemOK)
	awaitItem(c, mgl, health.ItemRecoveryKey, health.ItemTodo)
	mgl.TypeKeyBack(saved)
	mgl.EnterDecree()
	confirmTestMessage(t, c, mgl)
	confirmTestMessage(t, c, srk) // nobody there chooses whom to watch
	c.WaitFor("a watcher without the number", func() bool {
		return strings.Contains(awaitItem(c, mgl, health.ItemWatched, health.ItemTodo).Evidence, "is not known at SRK")
	})
	giveDutyPhone(t, mgl)
	c.WaitFor("everything to work", func() bool { return mgl.Checkup().Title == "Everything works." })
	checkSameListEverywhere(t, c, mgl)
	checkAlertRules(t, mgl)
	waitShown(t, c, srk, "/metrics", `serasi_balai_readiness{balai="MGL"} 1`, `serasi_balai_readiness{balai="GWA"} 0`)
	var listed client.Page[client.ListedBalai]
	mgl.Must("head", http.MethodGet, "/directory?q=MGL", nil, &listed)
	if own := listed.Items[0]; own.Described || own.Profile.Phone == "" {
		t.Errorf("a phone number alone says what the balai does: %+v", own)
	}

	mgl.Stop()
	c.WaitFor("the admin of a backup peer to be told", func() bool { return calls.has("gangguan kritis pada Sentra Antasena") })
	mgl.Start()
	c.WaitFor("everything to work again, by itself", func() bool { return mgl.Checkup().Title == "Everything works." })
}

func TestGapsAtTheBackupPeersAreToldAcrossARestart(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testGapsAtTheBackupPeersAreToldAcrossARestart)
}

func testGapsAtTheBackupPeersAreToldAcrossARestart(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
	srk := c.Of("SRK")
	srk.Must("head", http.MethodPut, "/keepers", health.BackupPeerChoice{BudgetMB: 1}, nil)
	srk.Backup()
	awaitItem(c, srk, health.ItemBackupPeers, health.ItemOK)
	id := srk.Open("Paimin", nil).ID
	for range 3 {
		srk.Document(id, "other", "pindaian", "%PDF-1.4\n"+strings.Repeat(rand.Text(), 50_000))
	}
	c.WaitFor("documents that wait for the budget to be a finding", func() bool {
		own, _ := watchAt(srk).Of("SRK")
		return own.Finds("keeper.documents") != "" && len(own.Vitals.Backup.Whole()) == 0
	})
	c.Of("MGL").Stop()
	c.Of("GWA").Stop()
	srk.Open("Paijo", nil)
	c.WaitFor("the copies to be behind", func() bool { return srk.Checkup().Has("keeper.behind") })
	before := awaitItem(c, srk, health.ItemBackupPeers, health.ItemTodo)

	srk.Stop()
	srk.SetClock(3 * time.Hour)
	srk.Start()
	after := awaitItem(c, srk, health.ItemBackupPeers, health.ItemTodo)
	if !srk.Checkup().Has("keeper.behind") || !after.Since.Equal(before.Since) || !strings.Contains(after.Evidence, "3 hours") {
		t.Errorf("before the restart %+v, after it %+v and %v", before, after, srk.Checkup().Codes())
	}
}
