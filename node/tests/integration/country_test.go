package integration_test

import (
	"flag"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// An island is the balai of one, in the order in which the islands join.
type island struct {
	name  string
	codes []string
}

var wholeCountry = flag.Bool("whole-country", false, "TestEachIslandLosesItsPower runs 41 balai, not ten")

func country() (islands []island) {
	for _, x := range []struct {
		name, province string
		all, few       int
	}{
		{"Java", "33", 19, 4}, {"Sumatra", "12", 7, 3}, {"Sulawesi", "73", 6, 3}, {"Bali or Nusa Tenggara", "53", 3, 0},
		{"Kalimantan", "63", 3, 0}, {"Papua", "91", 2, 0}, {"Maluku", "82", 1, 0},
	} {
		count := x.few
		if *wholeCountry {
			count = x.all
		}
		if count == 0 {
			break
		}
		islands = append(islands, island{name: x.name})
		for i := range count {
			last := &islands[len(islands)-1]
			last.codes = append(last.codes, fmt.Sprintf("P%s%c", x.province, 'A'+i))
		}
	}
	return islands
}

// The country joins region by region. Then each island loses its power in turn, while cases are in transfer.
func TestEachIslandLosesItsPower(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		islands := country()
		c, box := startCountry(t, islands)
		for i, cut := range islands {
			next := islands[(i+1)%len(islands)]
			t.Logf("%s loses its power, and %s watches", cut.name, next.codes[0])
			outage := regionalOutage{c: c, t: t, box: box, island: cut, watcher: c.Of(next.codes[0])}
			outage.run()
		}
		c.Check()
	})
}

func startCountry(t *testing.T, islands []island) (*nodetest.Cluster, *mailbox) {
	box := &mailbox{}
	alerts := box.listen(t)
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		nodetest.WithBackupPeers(cfg)
		cfg.Alerts = alerts
	}, islands[0].codes...)
	for i, x := range islands {
		for _, code := range x.codes {
			if i > 0 {
				c.Join(code)
			}
			enlist(t, c, c.Of(code), code == x.codes[0])
		}
		if i == 0 { // the pilots have had their backup peers for long
			for _, b := range c.Balai {
				b.WaitKept()
			}
		}
	}
	for _, x := range islands {
		for _, code := range x.codes {
			awaitFarPeer(c, c.Of(code), x)
		}
	}
	virtual.Sleep(5 * time.Minute)
	return c, box
}

// enlist gives a balai its recovery key and its admin's address. One admin on each island watches all.
func enlist(t *testing.T, c *nodetest.Cluster, b *nodetest.Balai, watchesAll bool) {
	b.Backup()
	admin := adminWithStepUp(t, b)
	if _, err := admin.SetAlerts(t.Context(), client.AlertAddress{Mail: adminMail(b.Code)}); err != nil {
		t.Fatal(err)
	}
	c.WaitFor("a test mail to confirm", func() bool {
		_, err := admin.ConfirmAlerts(t.Context(), client.AlertWays{Mail: true})
		return err == nil
	})
	if _, err := admin.SetWatching(t.Context(), client.Watching{All: watchesAll, Balai: []string{b.Code}}); err != nil {
		t.Fatal(err)
	}
	giveDutyPhone(t, b)
}

func awaitFarPeer(c *nodetest.Cluster, b *nodetest.Balai, own island) {
	c.WaitFor(b.Code+" to have a whole copy on another island", func() bool {
		return slices.ContainsFunc(b.BackupPeers().BackupPeers, func(k health.BackupPeer) bool {
			return !slices.Contains(own.codes, string(k.Balai)) && !k.Until.IsZero()
		})
	})
}

type regionalOutage struct {
	island
	c       *nodetest.Cluster
	t       *testing.T
	box     *mailbox
	watcher *nodetest.Balai
	began   time.Time
}

func (o *regionalOutage) run() {
	victim := o.c.Of(o.codes[len(o.codes)-1])
	leaving := victim.Offer(victim.Open("Paimin", nil).ID, o.watcher.Code, nil)
	o.watcher.WaitStage(leaving.ID, "offered")
	coming := o.watcher.Offer(o.watcher.Open("Suparmi", nil).ID, victim.Code, nil)

	o.began = time.Now()
	o.c.Kill(o.codes...)
	for _, code := range o.codes {
		o.c.Silence(code)
	}
	o.watcher.Act(leaving.ID, "accept", nil)
	o.watchUntil(7 * time.Minute)
	o.checkMails()
	o.checkHistory()

	for _, code := range o.codes {
		o.c.Heal(code)
	}
	for _, code := range o.codes {
		o.c.Of(code).Start()
	}
	o.c.WaitFor("all to be back", func() bool { return !slices.ContainsFunc(o.look().Balais, health.MemberHealth.IsDown) })
	victim.WaitStage(coming.ID, "offered")
	victim.Act(coming.ID, "accept", nil)
	for receiver, id := range map[*nodetest.Balai]domain.HandoffID{victim: coming.ID, o.watcher: leaving.ID} {
		receiver.WaitPacket(id)
		receiver.Act(id, "receive", nil)
		receiver.WaitStage(id, "received")
	}
	virtual.Sleep(2 * time.Minute)
}

func (o *regionalOutage) look() (w health.ClusterHealth) {
	o.watcher.Must("admin", http.MethodGet, "/watch", nil, &w)
	return w
}

// watchUntil wants the count of dead servers never to fall, and all of them as one entry from two minutes on.
func (o *regionalOutage) watchUntil(end time.Duration) {
	most := 0
	for ; time.Since(o.began) < end; virtual.Sleep(5 * time.Second) {
		w, after := o.look(), time.Since(o.began).Round(time.Second)
		down := slices.DeleteFunc(w.Those(health.Ill), func(b health.MemberHealth) bool { return !slices.Contains(o.codes, string(b.Balai)) })
		if len(down) != most {
			o.t.Logf("after %v: %d of %d: %s", after, len(down), len(o.codes), w.Title)
		}
		if len(down) < most {
			o.t.Errorf("after %v the alarm fell from %d servers to %d", after, most, len(down))
		}
		most = len(down)
		if after >= 2*time.Minute && !o.showsAll(w) {
			o.t.Errorf("after %v: %q, %+v", after, w.Title, w.Incidents)
			return
		}
	}
}

func (o *regionalOutage) showsAll(w health.ClusterHealth) bool {
	if len(w.Incidents) == 0 || domain.JoinCodes(w.Incidents[0].Balais) != strings.Join(o.codes, ", ") {
		return false
	}
	atTop := !slices.ContainsFunc(w.Balais[:len(o.codes)], func(b health.MemberHealth) bool { return !b.IsDown() })
	inHeadline := strings.Contains(w.Title, fmt.Sprint(len(o.codes), " servers"))
	if len(o.codes) <= 2 {
		inHeadline = strings.Contains(w.Title, w.Balais[0].Name) && strings.Contains(w.Title, w.Balais[len(o.codes)-1].Name)
	}
	saysWhere := len(o.codes) == 1 || slices.Contains(w.Incidents[0].Shared, "all on "+o.name)
	return atTop && inHeadline && saysWhere
}

// checkMails wants one mail that lists all to the watcher, and one from another island to each admin there.
func (o *regionalOutage) checkMails() {
	since := func(mails []mail) []mail {
		return slices.DeleteFunc(mails, func(m mail) bool { return m.at.Before(o.began) })
	}
	told := since(o.box.with("To: <"+adminMail(o.watcher.Code), o.codes[0]))
	if len(told) != 1 || !told[0].has(o.codes...) {
		o.t.Errorf("the watcher got %d mails: %v", len(told), since(o.box.with(adminMail(o.watcher.Code))))
		return
	}
	o.t.Logf("the watcher's mail left after %v", told[0].at.Sub(o.began).Round(time.Second))
	for _, code := range o.codes {
		if len(since(o.box.with(adminMail(code)))) == 0 {
			o.t.Errorf("nobody has mailed the admin of %s", code)
		}
	}
}

func (o *regionalOutage) checkHistory() {
	query := client.ListHealthEventsQuery{Group: "cause"}
	page, err := o.watcher.As("admin").ListHealthEvents(o.t.Context(), query)
	outages := slices.DeleteFunc(page.Items, func(e client.HealthEvent) bool { return e.Kind != "outage" || !e.End.IsZero() })
	if err != nil || len(outages) != 1 || len(o.codes) > 1 && outages[0].Balais != strings.Join(o.codes, ", ") {
		o.t.Errorf("the history has %+v, %v", outages, err)
	}
}
