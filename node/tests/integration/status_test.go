package integration_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// Every node has its page Health open. Each balai is switched off in turn, the leader too. PROOF=1 tries twenty outages.
func TestAnOutageIsOneFaultAtEveryNode(t *testing.T) {
	long.Test(t)
	rounds := [][]int{{1, 0}}
	if long.Whole() {
		rounds = [][]int{{1, 2, 3, 4, 0}, {4, 3, 2, 1, 0}, {2, 0, 4, 1, 3}, {0, 3, 1, 4, 2}}
	}
	for i, victims := range rounds {
		t.Run(fmt.Sprint(victims), func(t *testing.T) {
			virtual.Test(t, func(t *testing.T) {
				c := nodetest.Start(t, nil, "SRK", "MGL", "BKS", "BTR", "GWA")
				for j, victim := range victims {
					checkOneOutage(c, c.Balai[victim], 2*time.Minute+time.Duration(10+2*(5*i+j))*time.Second)
				}
				c.Check()
			})
		})
	}
}

func checkOneOutage(c *nodetest.Cluster, victim *nodetest.Balai, off time.Duration) {
	c.T.Helper()
	// The settling time after a start has passed, so that every node judges the others in full.
	virtual.Sleep(90 * time.Second)
	began := time.Now()
	c.Kill(victim.Code)
	virtual.Sleep(off)
	victim.Start()
	blamed := map[string]bool{}
	for range 45 {
		for _, b := range c.Balai {
			for _, x := range watchAt(b).Incidents {
				if x.Severity == health.Grave && x.Code != "peer.silent" {
					blamed[fmt.Sprint(b.Code, " shows ", x.Code, x.Balais)] = true
				}
			}
		}
		virtual.Sleep(time.Second)
	}
	if len(blamed) > 0 {
		c.T.Errorf("after the outage of %s: %v", victim.Code, blamed)
	}
	for _, b := range c.Balai {
		awaitHealthEvent(c, b, victim.Code, health.CausePower)
		var page domain.Page[health.HealthEvent]
		b.Must("admin", http.MethodGet, "/watch/events", nil, &page)
		faults := slices.DeleteFunc(page.Items, func(e health.HealthEvent) bool {
			return e.Severity() != health.Grave || !e.End.IsZero() && e.End.Before(began)
		})
		if len(faults) != 1 {
			c.T.Errorf("%s lists for the outage of %s: %+v", b.Code, victim.Code, faults)
		}
	}
}

// The other nodes have run for longer than a member may be silent.
func TestANewMemberIsSilentOnlyFromItsAdmission(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK", "MGL")
		gwa, _ := c.Newcomer("GWA")
		gwa.Stop()
		c.Balai = c.Balai[:2] // GWA stays off
		virtual.Sleep(3 * time.Minute)
		began := time.Now()
		c.Approve(c.Of("SRK"), "GWA")
		for range 5 {
			virtual.Sleep(3 * time.Second)
			for _, b := range c.Balai {
				if blames(b, "GWA") {
					t.Fatalf("%v after the admission %s blames the new member: %+v", time.Since(began), b.Code, watchAt(b).Incidents)
				}
			}
		}
		for _, b := range c.Balai {
			c.WaitFor(b.Code+" to miss the new member", func() bool { return b.Checkup().Has("peer.silent") })
		}
		c.Check()
	})
}

// blames reports whether b finds a fault with another member, in its checkup or on the page Health.
func blames(b *nodetest.Balai, code domain.BalaiCode) bool {
	member, _ := watchAt(b).Of(code)
	isAbout := func(x health.Finding) bool { return x.Balai == code }
	return len(member.Findings) > 0 || slices.ContainsFunc(b.Checkup().Findings, isAbout)
}

func TestTheMemberListShowsNoLagThatDoesNotExist(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
		srk, admin := c.Of("SRK"), c.Of("SRK").SignIn("admin")
		srk.Member("MGL") // a list from a moment ago must not stand for the next
		former, err := admin.Membership(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		rotated, err := admin.RotateKey(t.Context(), client.RotateKeyInput{Use: "seal"})
		if err != nil {
			t.Fatal(err)
		}
		if seal := 2; rotated.Keys[seal].Fingerprint == former.Keys[seal].Fingerprint {
			t.Error("the rotation answers with the former sealing key")
		}
		virtual.Sleep(5 * time.Second)
		head := srk.Member("SRK").Applied
		for _, code := range []string{"MGL", "GWA"} {
			if m := srk.Member(code); m.Applied != head || m.AppliedAt.IsZero() {
				t.Errorf("%s is listed at event %d of %d, as of %v", code, m.Applied, head, m.AppliedAt)
			}
		}

		c.Kill("GWA")
		killed := time.Now()
		virtual.Sleep(time.Minute)
		if m := srk.Member("GWA"); m.Applied != head || m.AppliedAt.After(killed) {
			t.Errorf("a member that is off since %v is listed at event %d, as of %v", killed, m.Applied, m.AppliedAt)
		}
		c.Of("GWA").Start()
		c.Check()
	})
}

func TestEveryMemberKnowsWhoVotesNextAndWhen(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		const promoteAfter = 3 * time.Minute
		c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.Tuning.PromoteAfter = promoteAfter }, "SRK")
		c.Join("MGL")
		c.Join("GWA")
		var due time.Time
		for _, b := range c.Balai {
			var realm membership.Realm
			c.WaitFor(b.Code+" to know the next voters", func() bool {
				b.Must("admin", http.MethodGet, "/federation", nil, &realm)
				return len(realm.NextVoters) == 2 && len(b.Checkup().Group.NextVoters) == 2
			})
			due = realm.NextVoters[0].At
			if !strings.Contains(pageOf(t, b, "admin", "/pantau"), "Server inti berikutnya") {
				t.Error("the page Health lacks", "Server inti berikutnya")
			}
		}
		virtual.Sleep(time.Until(due) - 5*time.Second)
		if c.Of("SRK").Member("MGL").Voter {
			t.Error("MGL votes before the time that was named")
		}
		virtual.Sleep(20 * time.Second)
		for _, b := range c.Balai {
			if g := b.Checkup().Group; g.Voters != 3 || len(g.NextVoters) > 0 {
				t.Errorf("after that time %s finds %+v", b.Code, g)
			}
		}
		c.Check()
	})
}

func TestABalaiThatHasLeftIsHealthy(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
		gwa := c.Of("GWA")
		c.Check()
		if _, err := gwa.SignIn("admin").LeaveFederation(t.Context(), client.LeaveFederationInput{Code: "GWA"}); err != nil {
			t.Fatal(err)
		}
		left := time.Now()
		for _, when := range []string{"after leaving", "after a restart"} {
			virtual.Sleep(3 * time.Minute)
			found := gwa.Checkup()
			if len(found.Findings) > 0 || found.Left.Sub(left).Abs() > time.Minute {
				t.Errorf("%s: %v, left %v", when, found.Codes(), found.Left)
			}
			if !strings.Contains(pageOf(t, gwa, "admin", "/pantau"), "Balai ini sudah keluar dari federasi") {
				t.Error("the page Health lacks", "Balai ini sudah keluar dari federasi")
			}
			gwa.Stop()
			gwa.Start()
		}
	})
}

func TestANodeWithoutFreeInodesReportsAFullDisk(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		var free atomic.Uint64
		free.Store(5e5)
		c := nodetest.Start(t, func(cfg *datadir.Config) {
			cfg.Tuning.System.Inodes = func(string) (_, total uint64) { return free.Load(), 1e6 }
		}, "SRK")
		free.Store(0)
		c.WaitFor("the finding", func() bool { return c.Of("SRK").Checkup().Has("disk.full") })
		free.Store(5e5)
		c.WaitFor("its end", func() bool { return !c.Of("SRK").Checkup().Has("disk.full") })
		c.Check()
	})
}
