package integration_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// Five whole nodes live through weeks of office life. Their mails and their history are compared with the plan of what
// happened. Nothing here uses package health.

var (
	stayOn     = []string{"TMG", "KPG"}
	offAtNight = []string{"PLU", "MND", "SRK"} // on from Monday to Friday, 07:00 to 17:00
)

// An officeFault keeps a balai silent during its hours, or is a wrong clock or a filling disk.
type officeFault struct {
	balai, kind   string
	from, until   time.Time
	alertableFrom time.Time // a late start has half an hour of grace
}

func (f officeFault) isSilent() bool { return f.kind != "clock" && f.kind != "disk" }

type officeStep struct {
	at time.Time
	do func(*nodetest.Cluster)
}

type officePlan struct {
	steps  []officeStep
	faults []officeFault
	disks  officeDisks
}

// officeDisks holds the bytes that are used on the disk of each balai, beyond the usual half.
type officeDisks map[string]*atomic.Uint64

func newOfficeDisks() officeDisks {
	disks := officeDisks{}
	for _, code := range slices.Concat(stayOn, offAtNight) {
		disks[code] = new(atomic.Uint64)
	}
	return disks
}

func (d officeDisks) attach(cfg *datadir.Config) {
	used := d[filepath.Base(cfg.Dir)]
	cfg.Tuning.System.Room = func(string) (free, total uint64, _ error) { return 50e9 - used.Load(), 100e9, nil }
}

func (p *officePlan) add(at time.Time, do func(*nodetest.Cluster)) {
	p.steps = append(p.steps, officeStep{at, do})
}

func (p *officePlan) switchOn(at time.Time, code string) {
	p.add(at, func(c *nodetest.Cluster) {
		if b := c.Of(code); !b.Alive() {
			b.Start()
		}
	})
}

func (p *officePlan) shutDown(at time.Time, code string) {
	p.add(at, func(c *nodetest.Cluster) { c.Of(code).Stop() })
}

// planOffices gives each working day one outage, and people who are never punctual. It begins at 09:00 of the first day.
// On Fridays a clock is wrong as well, on Tuesdays a disk fills, and on Thursdays the majority is lost.
func planOffices(random *rand.Rand, midnight time.Time, days int, holidays []string, disks officeDisks) officePlan {
	p := officePlan{disks: disks}
	kinds, first := []string{"power", "late", "network"}, random.IntN(3)
	wasOff := map[string]bool{}
	for n := range days {
		day := midnight.AddDate(0, 0, n)
		isWeekend := day.Weekday() == time.Saturday || day.Weekday() == time.Sunday
		if isWeekend || slices.Contains(holidays, day.Format(time.DateOnly)) {
			continue
		}
		between := func(from, until int) time.Time {
			return day.Add(time.Duration(from+random.IntN(until-from)) * time.Minute)
		}
		fault := officeFault{balai: slices.Concat(stayOn, offAtNight)[random.IntN(5)], kind: kinds[(first+n)%3]}
		fault.from, fault.until = between(10*60, 11*60), between(12*60+10, 14*60)
		fault.alertableFrom = fault.from
		if late := offAtNight[random.IntN(3)]; fault.kind == "late" && wasOff[late] {
			fault = officeFault{late, "late", day.Add(7 * time.Hour), between(8*60+10, 9*60+30), day.Add(7*time.Hour + 30*time.Minute)}
		}
		p.addFault(fault)
		if kind := afternoonFaults[day.Weekday()]; kind != "" {
			from := between(14*60+35, 14*60+50)
			p.addFault(officeFault{slices.Concat(stayOn, offAtNight)[random.IntN(5)], kind, from, from.Add(50 * time.Minute), from})
		}
		if day.Weekday() == time.Thursday {
			p.addLostMajority(random, between(14*60+35, 14*60+50))
		}
		for _, code := range offAtNight {
			if wasOff[code] && (fault.balai != code || !fault.from.Equal(day.Add(7*time.Hour))) {
				p.switchOn(between(6*60+40, 7*60+20), code)
			}
			if wasOff[code] = random.IntN(10) > 0; wasOff[code] { // else somebody forgets it
				p.shutDown(between(16*60+15, 17*60+30), code)
			}
		}
		watcher, restart := stayOn[random.IntN(2)], between(17*60+40, 18*60+40)
		p.shutDown(restart, watcher)
		p.switchOn(restart.Add(20*time.Second), watcher)
	}
	slices.SortStableFunc(p.steps, func(a, b officeStep) int { return a.at.Compare(b.at) })
	return p
}

var afternoonFaults = map[time.Weekday]string{time.Friday: "clock", time.Tuesday: "disk"}

// addLostMajority cuts the power of two voters, while the third has a slow disk.
func (p *officePlan) addLostMajority(random *rand.Rand, from time.Time) {
	until := from.Add(time.Duration(20+random.IntN(20)) * time.Minute)
	voters := []string{"KPG", "PLU", "TMG"}
	survivor := voters[random.IntN(len(voters))]
	p.add(from.Add(-10*time.Minute), func(c *nodetest.Cluster) { slowDisk(c.Of(survivor)) })
	p.add(until.Add(10*time.Minute), func(c *nodetest.Cluster) { c.Of(survivor).At("wal.append", nil) })
	for _, code := range slices.DeleteFunc(voters, func(code string) bool { return code == survivor }) {
		p.addFault(officeFault{code, "power", from, until, from})
	}
}

// played returns the times in which a balai may count as critical. Its node needs some minutes to notice the end.
func (p officePlan) played() (all []playedFault) {
	for _, f := range p.faults {
		all = append(all, playedFault{f.balai, f.from, f.until.Add(2 * time.Minute)})
	}
	return all
}

func (p *officePlan) addFault(f officeFault) {
	switch {
	case f.kind == "clock":
		p.add(f.from, func(c *nodetest.Cluster) { c.Of(f.balai).SetClock(4 * time.Minute) })
		p.add(f.until, func(c *nodetest.Cluster) { c.Of(f.balai).SetClock(0) })
	case f.kind == "disk":
		used := p.disks[f.balai]
		for step := range 7 { // to 99 %
			p.add(f.from.Add(time.Duration(step)*time.Minute), func(*nodetest.Cluster) { used.Add(7e9) })
		}
		f.alertableFrom = f.from.Add(6 * time.Minute)
		p.add(f.until, func(*nodetest.Cluster) { used.Store(0) })
	case f.kind == "network":
		p.add(f.from, func(c *nodetest.Cluster) { c.Silence(f.balai) })
		p.add(f.until, func(c *nodetest.Cluster) { c.Heal(f.balai) })
	case f.alertableFrom.Equal(f.from):
		f.kind = "power"
		p.add(f.from, func(c *nodetest.Cluster) { c.Kill(f.balai) })
		fallthrough
	default:
		p.switchOn(f.until, f.balai)
	}
	p.faults = append(p.faults, f)
}

// OFFICE_DAYS and SEED choose other weeks. Without them it is one Thursday. The Monday after it is a holiday.
func TestWeeksOfOffices(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	days, _ := strconv.Atoi(cmp.Or(os.Getenv("OFFICE_DAYS"), "1"))
	seed, _ := strconv.ParseUint(cmp.Or(os.Getenv("SEED"), "1"), 10, 64)
	midnight := time.Now().UTC().Add(7 * time.Hour).Truncate(24 * time.Hour).Add(-7 * time.Hour).In(time.FixedZone("WIB", 7*3600))
	for midnight.Weekday() != time.Thursday {
		midnight = midnight.AddDate(0, 0, 1)
	}
	virtual.TestAt(t, midnight.Add(7*time.Hour+30*time.Minute), func(t *testing.T) {
		disks := newOfficeDisks()
		c, box := startTunedWithMail(t, func(cfg *datadir.Config) {
			nodetest.WithSlowTimers(cfg)
			disks.attach(cfg)
		}, slices.Concat(stayOn, offAtNight)...)
		voters := []domain.BalaiCode{"KPG", "PLU", "TMG"} // so that the two that stay on have a majority at night
		c.DecideMatter(c.Balai[0], membership.Matter{Act: "seat", Terms: &membership.MotionTerms{Voters: voters}})
		var holidays []string
		for _, code := range offAtNight {
			holidays = declareOfficeHours(t, c.Of(code), midnight.AddDate(0, 0, 4), days > 1)
		}
		plan := planOffices(rand.New(rand.NewPCG(seed, 74)), midnight, days, holidays, disks)
		end := midnight.AddDate(0, 0, days-1).Add(20 * time.Hour)
		for _, step := range plan.steps {
			if step.at.Before(end) {
				liveUntil(t, c, plan, step.at)
				step.do(c)
			}
		}
		liveUntil(t, c, plan, end)
		checkOfficeMails(t, c, box, plan)
		checkNoFalseFault(t, c, midnight.Add(9*time.Hour), plan.played())
		for _, f := range plan.faults {
			if f.isSilent() {
				checkOfficeHistory(t, c, f)
			}
		}
	})
}

// declareOfficeHours returns the holidays on which the server stays off. A single day is a working day at any date.
func declareOfficeHours(t *testing.T, b *nodetest.Balai, holiday time.Time, offOnHolidays bool) []string {
	var calendar client.Calendar
	b.Must("head", http.MethodGet, "/calendar", nil, &calendar)
	day := holiday.Format(time.DateOnly)
	days := slices.DeleteFunc(calendar.Holidays, func(h client.Holiday) bool { return h.Day == day })
	days = append(days, client.Holiday{Day: day, Name: "Hari jadi kabupaten", Kind: "libur balai"})
	change := client.SetCalendarInput{Deadlines: calendar.Deadlines, Holidays: days}
	if _, err := b.As("head").SetCalendar(t.Context(), calendar.Version, change); err != nil {
		t.Fatal(err)
	}
	hours := client.ServerHours{Days: []int{1, 2, 3, 4, 5}, From: "07:00", Until: "17:00", OffOnHolidays: offOnHolidays}
	b.Must("admin", http.MethodPut, "/node/plan/hours", hours, nil)
	var plan client.ServerPlan
	b.Must("admin", http.MethodGet, "/node/plan", nil, &plan)
	return plan.Holidays
}

func (p officePlan) faultAround(at time.Time) (officeFault, bool) {
	i := slices.IndexFunc(p.faults, func(f officeFault) bool { return at.After(f.from) && at.Before(f.until.Add(30*time.Minute)) })
	if i < 0 {
		return officeFault{}, false
	}
	return p.faults[i], true
}

// liveUntil asks every hour whether the balai that stay on have a majority.
func liveUntil(t *testing.T, c *nodetest.Cluster, plan officePlan, until time.Time) {
	for time.Until(until) > time.Hour {
		virtual.Sleep(time.Hour)
		if _, faulty := plan.faultAround(time.Now()); faulty {
			continue
		}
		for _, code := range stayOn {
			if s, err := c.Of(code).Status(); err != nil || !s.Raft.Quorum {
				t.Errorf("at %v %s has no majority: %+v, %v", time.Now(), code, s.Raft, err)
			}
		}
	}
	virtual.Sleep(time.Until(until))
}

// The guide says: a second short outage within a week gives one message, and then only longer ones are reported.
const shortOutage = 2 * time.Hour

func (p officePlan) followsShortOutage(f officeFault) bool {
	const measuringError = 5 * time.Minute
	return f.isSilent() && slices.ContainsFunc(p.faults, func(earlier officeFault) bool {
		isShort := earlier.isSilent() && earlier.until.Sub(earlier.from) < shortOutage+measuringError
		isInTheWeekBefore := earlier.from.Before(f.from) && f.from.Sub(earlier.from) < 7*24*time.Hour
		return earlier.balai == f.balai && isShort && isInTheWeekBefore
	})
}

func checkOfficeMails(t *testing.T, c *nodetest.Cluster, box *mailbox, plan officePlan) {
	const alarm, recovery = "Subject: SERASI: gangguan kritis", " sudah pulih"
	for _, f := range plan.faults {
		own := box.with(alarm, "To: <"+adminMail(f.balai), c.Of(f.balai).Name())
		i := slices.IndexFunc(own, func(m mail) bool { return m.at.After(f.from) })
		isToldBy := func(due time.Time) bool { return i >= 0 && !own[i].at.After(due.Add(15*time.Minute)) }
		if !isToldBy(f.alertableFrom) && plan.followsShortOutage(f) {
			series := box.with("Subject: SERASI: gangguan singkat berulang", c.Of(f.balai).Name())
			if len(series) == 0 || series[0].at.After(f.alertableFrom.Add(15*time.Minute)) {
				t.Errorf("nobody was told in time of the series of %+v", f)
			}
			if f.until.After(f.from.Add(shortOutage+15*time.Minute)) && !isToldBy(f.from.Add(shortOutage)) {
				t.Errorf("the admin was not told that %+v is no longer short", f)
			}
			continue
		}
		if !isToldBy(f.alertableFrom) {
			t.Errorf("the admin was not told in time of %+v", f)
			continue
		}
		t.Logf("%s at %s: its admin was told after %v", f.kind, f.balai, own[i].at.Sub(f.alertableFrom).Round(time.Second))
	}
	for _, m := range box.with(alarm) {
		if _, faulty := plan.faultAround(m.at); !faulty {
			t.Errorf("a false alarm at %v:\n%s", m.at, m.text)
		}
	}
	for _, m := range box.with(recovery) {
		if f, faulty := plan.faultAround(m.at); faulty && m.at.Before(f.until) && m.has(c.Of(f.balai).Name()+recovery) {
			t.Errorf("a false recovery during %+v:\n%s", f, m.text)
		}
	}
}

// checkOfficeHistory reads the history of another balai that stays on.
func checkOfficeHistory(t *testing.T, c *nodetest.Cluster, f officeFault) {
	watcher := c.Of(stayOn[0])
	if watcher.Code == f.balai {
		watcher = c.Of(stayOn[1])
	}
	var page client.Page[client.HealthEvent]
	at := func(t time.Time) string { return t.UTC().Format(time.RFC3339) }
	watcher.Must("admin", http.MethodGet, fmt.Sprintf("/watch/events?balai=%s&from=%s&until=%s", f.balai, at(f.from), at(f.until)), nil, &page)
	var down time.Duration
	for _, e := range page.Items {
		switch {
		case e.Balai != f.balai:
		case e.Kind == "outage" || e.Kind == "partition":
			down += e.End.Sub(e.Start)
		case e.Kind == "planned" && e.End.After(f.from.Add(5*time.Minute)):
			t.Errorf("%+v is shown as planned: %+v", f, e)
		}
	}
	off := (down - f.until.Sub(f.from)).Abs()
	t.Logf("%s at %s: the history is off by %v", f.kind, f.balai, off)
	if off > 5*time.Minute {
		t.Errorf("%+v counts as %v: %+v", f, down, page.Items)
	}
}
