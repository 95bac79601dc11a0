package integration_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/cluster/upgrade"
	"serasi/node/cluster/upgrade/upgradetest"
	"serasi/node/domain"
	"serasi/node/office/tasklist"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// reportVersion restarts b with a program that reports a version, and waits until the balai seenBy knows.
func reportVersion(c *nodetest.Cluster, b *nodetest.Balai, version string, seenBy *nodetest.Balai) {
	b.Stop()
	b.Adjust(func(cfg *datadir.Config) { cfg.Version = version })
	b.Start()
	c.WaitFor("the version "+version, func() bool { return seenBy.Member(string(b.Code)).Version == version })
}

func TestAMemberThatMustUpgradeGetsNoEntriesButAllElse(t *testing.T) {
	virtual.Test(t, testAMemberThatMustUpgradeGetsNoEntriesButAllElse)
}

func testAMemberThatMustUpgradeGetsNoEntriesButAllElse(t *testing.T) {
	c := nodetest.Start(t, nodetest.WithBackupPeers)
	tmg, old := c.Of("TMG"), c.Of("KPG")
	person := tmg.Open("Paimin", nil)
	tmg.Assign(person.ID)
	h := tmg.Offer(person.ID, "KPG", nil).ID
	old.WaitStage(h, "offered")
	old.Act(h, "accept", map[string]any{"worker": old.Worker()})
	old.WaitPacket(h)
	tmg.WaitStage(h, "accepted")
	there := old.Handoff(h).Case
	reportVersion(c, old, "1.0+f20f21b7", tmg)

	isUrged := func(a health.Finding) bool { return a.Code == "version.apart" && a.Balai == "KPG" }
	c.WaitFor("the finding", func() bool { return slices.ContainsFunc(tmg.Checkup().Findings, isUrged) })
	other := tmg.Open("Sutinah", nil).ID
	if _, err := tmg.TryOffer(other, "KPG", nil); !strings.Contains(fmt.Sprint(err), "SERASI 1.0") {
		t.Errorf("an offer: %v", err)
	}

	tmg.Note(person.ID, "progress", "ruam")
	_, err := tmg.As("worker").SetAllergies(t.Context(), string(person.ID), 0, client.AllergyInput{To: "amoksisilin"})
	noticeRound{c, t}.ok(err)
	isAskedToPhone := func(login string) bool {
		tasks, err := tmg.As(login).ListErrands(t.Context(), client.ListErrandsQuery{Kind: tasklist.RecordUnheard})
		return err == nil && len(tasks.Items) == 1
	}
	c.WaitFor("the tasks to phone", func() bool { return isAskedToPhone("worker") && isAskedToPhone("head") })

	// The ledger, the backups and the download of a release go on.
	old.WaitStage(h, "accepted")
	elsewhere := tmg.Offer(other, "PLU", nil).ID
	c.Of("PLU").WaitStage(elsewhere, "offered")
	old.WaitLevel()
	for _, b := range []*nodetest.Balai{old, tmg} {
		b.Backup() // backup peers get a copy only once there is a recovery key
		b.WaitKept()
	}
	text, deb := upgradetest.Release(t, "v2", time.Date(2026, 1, 2, 0, 0, 0, 0, time.UTC), make([]byte, 1000))
	tmg.SignRelease(text, false)
	noticeRound{c, t}.ok(tmg.As("admin").HandInPackage(t.Context(), client.PackagePiece{Package: upgrade.Checksum(deb), Data: deb}))
	c.WaitFor("the release at KPG", func() bool {
		all, err := tmg.As("admin").ListReleases(t.Context())
		return err == nil && len(all.Items) == 1 && slices.Contains(all.Items[0].Fetched, "KPG")
	})
	hasNote := func() bool {
		return slices.ContainsFunc(old.Notes(there), func(n domain.Note) bool { return n.Text == "ruam" })
	}
	if hasNote() {
		t.Error("the note has gone before the upgrade")
	}

	reportVersion(c, old, "1.1+4f8dfec4", tmg)
	c.WaitFor("the note", hasNote)
	c.WaitFor("the task to end", func() bool { return !isAskedToPhone("head") })
	c.Check()
}

func TestRestrictionAndErasureReachAMemberThatMustUpgrade(t *testing.T) {
	virtual.Test(t, testRestrictionAndErasureReachAMemberThatMustUpgrade)
}

func testRestrictionAndErasureReachAMemberThatMustUpgrade(t *testing.T) {
	r := noticeRound{nodetest.Start(t, nil), t}
	old, kpg := r.Of("TMG"), r.Of("KPG")
	h := old.Offer(old.Open("Paimin", nil).ID, "KPG", nil).ID
	kpg.WaitStage(h, "offered")
	kpg.Act(h, "accept", map[string]any{"worker": kpg.Worker()})
	kpg.WaitPacket(h)
	kpg.Act(h, "receive", nil)
	old.WaitStage(h, "received")
	kpg.WaitStage(h, "received")
	r.WaitDocuments()
	id := string(kpg.Handoff(h).Case)
	reportVersion(r.Cluster, old, "1.0+f20f21b7", kpg)

	isHeard := func(kind string) func() bool {
		return func() bool {
			list, _ := old.As("dpo").ListWishes(t.Context(), client.ListWishesQuery{})
			return slices.ContainsFunc(list.Items, func(w client.Wish) bool { return w.Kind == kind })
		}
	}
	kpg.Must("head", http.MethodPut, "/cases/"+id+"/restriction", map[string]any{"why": "diminta oleh orangnya"}, nil)
	r.WaitFor("the restriction at TMG", isHeard("restriction"))
	r.erase(kpg, domain.CaseID(id))
	r.WaitFor("the erasure at TMG", isHeard("erasure"))
}

func TestAMemberThatIsOffIsStillOfferedCasesAfterARestart(t *testing.T) {
	virtual.Test(t, testAMemberThatIsOffIsStillOfferedCasesAfterARestart)
}

func testAMemberThatIsOffIsStillOfferedCasesAfterARestart(t *testing.T) {
	c := nodetest.Start(t, nil)
	tmg, kpg := c.Of("TMG"), c.Of("KPG")
	kpg.WaitStage(tmg.Offer(tmg.Open("Sutinah", nil).ID, "KPG", nil).ID, "offered")
	<-time.After(time.Minute) // of virtual time, in which the statements are stored
	c.Kill("TMG", "KPG", "PLU")
	tmg.Start()
	if h := tmg.Offer(tmg.Open("Paimin", nil).ID, "KPG", nil); h.Trouble != "" {
		t.Errorf("the offer says %q", h.Trouble)
	}
}
