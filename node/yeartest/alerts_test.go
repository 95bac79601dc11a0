package yeartest

import (
	"context"
	"crypto/x509"
	"encoding/json"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/alert"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/health"
)

// A plantedFault must reach the admin in these words, while it lasts.
type plantedFault struct {
	balai       casework.BalaiCode
	from, until int // hours of the day
	is          condition
	words       string
	day         time.Time
}

func (p plantedFault) lastsAt(now time.Time) bool {
	hours := now.Sub(p.day).Hours()
	return hours >= float64(p.from) && hours < float64(p.until)
}

// plantFaults spreads them over the working days.
func plantFaults(first time.Time, days int) []plantedFault {
	faults := []plantedFault{
		{balai: "TMG", from: 0, until: 11, is: condition{off: true}, words: "TMG (not switched on at the declared time)"},
		{balai: "PLU", from: 8, until: 15, is: condition{off: true}, words: "PLU (probably a power or network failure)"},
		{balai: "KPG", from: 9, until: 13, is: condition{diskFull: true}, words: "KPG (the disk has no space left)"},
		{balai: "TMG", from: 10, until: 12, is: condition{clockAhead: 5 * time.Minute}, words: "TMG (a wrong clock)"},
	}
	for i := range faults {
		faults[i].day = calendar.After(casework.DayOf(first.AddDate(0, 0, (i+1)*days/5)), 0).In(wib)
	}
	return faults
}

// ordinaryOffices are three voters. TMG is off at night, on weekends and on holidays, and is never punctual.
// PLU loses power every day, at any hour, for 5 to 90 minutes.
func ordinaryOffices(first time.Time, faults []plantedFault) []*machine {
	type day struct{ opens, closes, cut, back int } // in minutes
	random, days := rand.New(rand.NewPCG(1, 1)), make([]day, 366)
	for i := range days {
		d := &days[i]
		if calendar.Works(casework.DayOf(first.AddDate(0, 0, i))) {
			d.opens, d.closes = 7*60-20+random.IntN(45), 17*60-20+random.IntN(120)
		}
		d.cut = 30 + random.IntN(21*60)
		d.back = d.cut + 5 + random.IntN(86)
	}
	all := []*machine{
		{code: "KPG"},
		{code: "PLU"},
		{code: "TMG", hours: health.ServerHours{Days: []int{1, 2, 3, 4, 5}, From: "07:00", Until: "17:00", OffOnHolidays: true}},
	}
	for _, m := range all {
		m.eventFiles = map[string][]byte{}
		m.life = func(now time.Time) condition {
			for _, f := range faults {
				if f.balai == m.code && f.lastsAt(now) {
					return f.is
				}
			}
			minutes := int(now.Sub(first).Minutes())
			d, minute := days[minutes/1440], minutes%1440
			closed := m.code == "TMG" && (minute < d.opens || minute >= d.closes)
			return condition{off: closed || m.code == "PLU" && minute >= d.cut && minute < d.back, shutDown: closed}
		}
	}
	return all
}

// adminAt returns the real sender of alerts for an admin who watches all balai, and the texts that its gateway gets.
func adminAt(t *testing.T, m *machine) (*alert.Sender, chan string) {
	texts := make(chan string, 1)
	gateway := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var call map[string]string
		if json.NewDecoder(r.Body).Decode(&call) == nil && strings.HasPrefix(call["text"], "SERASI:") {
			texts <- call["text"]
		}
	}))
	t.Cleanup(gateway.Close)
	admin := access.AlertRecipient{Actor: casework.Actor{User: "admin"}, Address: access.AlertAddress{Phone: "+6280000000001"}}
	admin.Language = casework.English
	senders, err := alert.Senders(alert.Config{
		Settings: alert.Settings{Gateway: gateway.URL, SignIn: "https://balai.test"},
		Store:    &caseworktest.Store{}, Log: slog.New(slog.DiscardHandler),
		Clock:      func() time.Time { return m.lastRan },
		Roots:      func() (*x509.CertPool, error) { return x509.NewCertPool(), nil },
		Recipients: func() ([]access.AlertRecipient, error) { return []access.AlertRecipient{admin}, nil },
		Urgent:     func(context.Context, casework.Actor) ([]string, error) { return nil, nil },
		Failing:    func(access.AlertWays, []casework.UserID) {},
		Delivered:  func(access.AlertWays, map[casework.UserID]time.Time) {},
		Wards: func(casework.Actor) (wards []alert.Ward, _ error) {
			for _, code := range []casework.BalaiCode{"KPG", "PLU", "TMG", health.OwnLine, health.Federation} {
				wards = append(wards, alert.WardsOf(string(code), casework.Label{EN: string(code)}, m.watcher.Alarm(code))...)
			}
			return wards, nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	return senders[0], texts
}

// Without PROOF, the same faults come within 20 days.
func TestAYearOfMachinesAlertsOnlyOfRealFaults(t *testing.T) {
	first, days := time.Date(calendarYear, 1, 1, 0, 0, 0, 0, wib), 20
	if os.Getenv("PROOF") != "" {
		days = 365
	}
	end, faults := first.AddDate(0, 0, days), plantFaults(first, days)
	all := ordinaryOffices(first, slices.Clone(faults))
	sender, texts := adminAt(t, all[0])
	alerts := 0
	live(t, all, first, end, func(now time.Time) {
		if err := sender.Round(t.Context()); err != nil {
			t.Fatal(err)
		}
		if len(texts) > 0 {
			text := <-texts
			alerts++
			t.Log(now.Format(time.DateTime), text)
			faults = slices.DeleteFunc(faults, func(f plantedFault) bool { return f.lastsAt(now) && strings.Contains(text, "fault at "+f.words) })
		}
	})
	if alerts > 12 || len(faults) > 0 {
		t.Errorf("%d alerts, and none of %+v", alerts, faults)
	}
	all[2].start(t, end)
	for _, m := range all { // also TMG, which was off during most of them
		events := m.watcher.Events.Select(health.EventQuery{Balai: "PLU", TimeSpan: health.TimeSpan{From: first, Until: end}})
		cuts := len(slices.DeleteFunc(events, func(e health.HealthEvent) bool { return e.Cause != health.CausePower }))
		t.Logf("%s knows of %d power cuts at PLU in %d days", m.code, cuts, days)
		if cuts < days*95/100 || cuts > days+1 {
			t.Errorf("%s knows of too few or too many", m.code)
		}
		if notice := 16e9/dailyGrowth - float64(m.warned.YearDay()); days == 365 && (notice < 170 || notice > 181) {
			t.Errorf("%s was warned %.0f days before its disk is full", m.code, notice)
		}
	}
}
