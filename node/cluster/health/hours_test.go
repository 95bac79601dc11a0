package health_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
)

var officeHours = health.ServerPlan{
	Hours: health.ServerHours{Days: []int{1, 2, 3, 4, 5}, From: "07:00", Until: "17:00"}, UTCOffset: 7, Holidays: []domain.Day{"2026-11-25"},
}

// week returns a time in WIB; day 1 is the Monday after noon.
func week(day, hour, minute int) time.Time {
	return time.Date(2026, 11, 22+day, hour-7, minute, 0, 0, time.UTC)
}

// offSince gives peers office hours, and silences them from a time on.
func offSince(since time.Time, codes ...domain.BalaiCode) change {
	return func(f *health.Facts) {
		for i := range f.Peers {
			if p := &f.Peers[i]; slices.Contains(codes, p.Code) {
				p.Said.Plan, p.Alive, p.Ledger, p.Gossip = officeHours, false, -1, f.Now.Sub(since)
			}
		}
	}
}

func TestOnlyAnAbsenceWithinThePlanIsExcused(t *testing.T) {
	for name, tt := range map[string]struct {
		since, now time.Time
		cause      health.EventCause // empty: excused
	}{
		"a night":                   {week(1, 17, 0), week(2, 3, 0), ""},
		"a little early and late":   {week(1, 16, 35), week(2, 7, 25), ""},
		"a holiday":                 {week(2, 17, 0), week(3, 12, 0), ""},
		"a weekend":                 {week(5, 19, 0), week(8, 7, 0), ""},
		"not back in the morning":   {week(1, 17, 0), week(2, 7, 31), health.CauseNotStarted},
		"still not, the next night": {week(1, 17, 0), week(2, 23, 0), health.CauseNotStarted},
		"a fire at noon, at night":  {week(1, 12, 0), week(1, 23, 0), health.CauseNoAnswer},
	} {
		l := newLookout()
		l.now = tt.now
		w := l.pass(3*time.Minute, offSince(tt.since, "GWA")) // a voter and a backup peer
		here, _ := w.Of("SRK")
		b, _ := w.Of("GWA")
		excused := tt.cause == ""
		if l.Alarm("GWA").Cause != tt.cause || l.ill["GWA"] == excused || (b.Condition == health.Off) != excused || here.IsReady() != excused {
			t.Errorf("%s: %s, %+v, ready %t", name, b.Condition, l.Alarm("GWA"), here.IsReady())
		}
	}
}

func TestAPlannedLossOfTheMajorityIsAnnouncedAndNoFault(t *testing.T) {
	l := newLookout()
	l.now = week(1, 20, 0)
	w := l.pass(5*time.Minute, func(f *health.Facts) {
		offSince(week(1, 17, 0), "MGL", "BKS", "GWA", "KDR", "LMP")(f)
		f.Group.Leader, f.Group.Reachable, f.Group.Votes = "", 1, true
	})
	if len(l.alarms) > 0 || w.CutOff || len(w.Federation) > 0 || len(w.Pauses) != 5 {
		t.Fatalf("%v: %s, %v", l.alarms, w.Title, w.Pauses)
	}
	if holiday := w.Pauses[1]; !holiday.From.Equal(week(2, 17, 0)) || !holiday.Until.Equal(week(4, 7, 0)) {
		t.Errorf("%v", holiday)
	}
}

func TestABalaiWhoseOnlyRelayIsOffIsExcused(t *testing.T) {
	l := newLookout()
	l.now = week(1, 20, 0)
	b, _ := l.pass(5*time.Minute, func(f *health.Facts) {
		offSince(week(1, 17, 0), "BKS")(f)
		hush(f, "LMP")
		f.Peers[1].Carries, f.Peers[4].Closed = true, true
	}).Of("LMP")
	if len(l.alarms) > 0 || b.Planned == nil || b.Planned.Cause != health.CauseRelayHours {
		t.Errorf("%v, %+v", l.alarms, b.Planned)
	}
}

func TestADayCanHaveItsOwnHours(t *testing.T) {
	plan := officeHours
	plan.Hours.Other = []health.DayHours{{Day: 5, From: "07:00", Until: "11:30"}}
	off := plan.WeeklyOff()
	for at, want := range map[time.Time]bool{week(4, 14, 0): false, week(5, 10, 0): false, week(5, 14, 0): true, week(1, 5, 0): true} {
		quarter := (int(at.Weekday())+6)%7*96 + at.Hour()*4
		if plan.MayBeOff(at) != want || off[quarter] != want {
			t.Errorf("%v: want off %t", at, want)
		}
	}
	if plan.Hours.Other[0].Day = 6; len(plan.Hours.Check()) != 1 {
		t.Errorf("hours for a day on which it is off: %v", plan.Hours.Check())
	}
}

func TestMaintenanceEnds(t *testing.T) {
	plan := health.ServerPlan{Maintenance: health.TimeSpan{From: noon, Until: noon.Add(3 * aDay)}}
	for after, want := range map[time.Duration]bool{-time.Hour: false, 0: true, 3 * aDay: true, 3*aDay + time.Hour: false} {
		if plan.MayBeOff(noon.Add(after)) != want {
			t.Errorf("after %v: want %t", after, want)
		}
	}
	if !plan.ExplainsGap(noon, noon.Add(3*aDay)) || plan.ExplainsGap(noon, noon.Add(4*aDay)) {
		t.Error("it explains another gap")
	}
}

func TestAPlanThatExcusesEverythingIsRefused(t *testing.T) {
	for _, plan := range []string{
		`{"hours":{"days":[8],"from":"07:00","until":"17:00"}}`,
		`{"hours":{"days":[1],"from":"07:00","until":"07:30"}}`,
		`{"hours":{"days":[1],"from":"7","until":"25:00"}}`,
		`{"hours":{"from":"07:00","until":"17:00"}}`,
		`{"maintenance":{"until":"2030-01-01T00:00:00Z"}}`,
	} {
		if _, err := health.ReadStatement([]byte(`{"plan":` + plan + `}`)); err == nil {
			t.Error(plan)
		}
	}
}

func reminderOf(t *testing.T, c health.Checkup, code string) string {
	t.Helper()
	a, due := domain.First(c.Reminders, func(a health.Finding) bool { return a.Code == code })
	if due {
		told(t, a)
	}
	return a.Title
}

func TestAFullDiskAndQuotaAreForeseenAcrossRestarts(t *testing.T) {
	for want, free := range map[string]func(day uint64) uint64{
		"2027-04": func(day uint64) uint64 { return 15e9 - day*100e6 },
		"":        func(day uint64) uint64 { return 15e9 - day*10e6 - day/15*8e9 }, // one import is no trend
	} {
		var c health.Checkup
		var stored []byte
		for day := range uint64(29) {
			f, h := ready(), health.History{}
			f.Now, f.Disk.Free = noon.AddDate(0, 0, int(day)), free(day)
			f.Backup.Keeping.QuotaLeft = map[domain.BalaiCode]uint64{"GWA": free(day)}
			h.Evidence, _ = health.DecodeEvidence(stored)
			c = h.Examine(f)
			stored, _ = h.Evidence.Encode()
		}
		for _, code := range []string{"disk.forecast", "keeper.forecast"} {
			if got := reminderOf(t, c, code); !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("%s: %q, want %q", code, got, want)
			}
		}
	}
}

func TestEvidenceGivesNoticeAndExpires(t *testing.T) {
	for _, days := range []int{334, 336, 366} {
		f, proven := ready(), noon.AddDate(0, 0, -days)
		f.Setup.KeyTypedBack, f.Setup.Alerting.ConfirmedAt = &proven, proven
		c := new(health.History).Examine(f)
		checkWords(t, c)
		for _, id := range []health.ItemID{health.ItemRecoveryKey, health.ItemTestMessage} {
			if notice := reminderOf(t, c, string(id)+".due"); (notice != "") != (days == 336) || itemOf(c, id).Holds() != (days < 365) {
				t.Errorf("%s after %d days: %q, %+v", id, days, notice, itemOf(c, id))
			}
		}
	}
	f := ready()
	f.Setup.TokenEnds, f.LongShutdowns = noon.Add(10*aDay), 2
	if c := new(health.History).Examine(f); reminderOf(t, c, "token.due") == "" || reminderOf(t, c, "hours.undeclared") == "" {
		t.Errorf("%+v", c.Reminders)
	}
}

func TestALinkToALostAddressIsNotReady(t *testing.T) {
	var h health.History
	for i, place := range []health.LinkPlace{health.LinkElsewhere, health.LinkHere, health.LinkElsewhere} { // at first as behind NAT
		f := ready()
		f.Machine.Links = []health.Link{{Host: "192.168.1.5", Fit: health.LinkFits, Place: place}}
		c := h.Examine(f)
		checkWords(t, c)
		if item := itemOf(c, health.ItemCertificate); item.Holds() != (i < 2) {
			t.Errorf("step %d: %+v", i, item)
		}
	}
}

func TestASwitchIsAdvisedOnceAllMembersCan(t *testing.T) {
	f := ready()
	f.Data = &health.DataVersions{Ledger: 2, Knows: 4}
	for i := range f.Peers {
		f.Peers[i].Version = f.Version
		if advised := reminderOf(t, new(health.History).Examine(f), "ledger.switch") != ""; advised != (i == len(f.Peers)-1) {
			t.Errorf("with %d upgraded: %t", i+1, advised)
		}
	}
}
