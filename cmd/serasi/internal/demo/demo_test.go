package demo

import (
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// The people of the demo have always been written about up to today, on whatever
// day the demo runs.
func TestPeopleAreOfToday(t *testing.T) {
	all, err := people()
	if err != nil {
		t.Fatal(err)
	}
	for _, now := range []time.Time{
		time.Date(2024, 2, 29, 3, 0, 0, 0, time.UTC), time.Date(2026, 11, 22, 0, 0, 0, 0, time.UTC), time.Date(2031, 7, 1, 23, 59, 0, 0, time.UTC),
	} {
		for _, p := range all {
			p = p.upTo(now)
			var last time.Time
			for _, at := range p.times() {
				if at.After(last) {
					last = *at
				}
			}
			if age := now.Sub(last); age < 0 || age > 25*time.Hour {
				t.Errorf("on %s the last note about %s is %v old", now.Format(time.DateOnly), p.Key, age)
			}
		}
	}
}

// A diary names days from today, and on no day of the year is something late by
// more than a long weekend.
func TestDaysOfADiary(t *testing.T) {
	day := func(s string) time.Time {
		at, err := time.ParseInLocation(time.DateOnly, s, format.WIB)
		if err != nil {
			t.Fatal(err)
		}
		return at
	}
	tests := map[string]struct{ today, word, want string }{
		"today, on a Sunday":       {"2026-12-27", "today", "2026-12-27"},
		"over a weekend":           {"2026-12-28", "-2", "2026-12-25"},
		"before a weekend":         {"2026-12-24", "+2", "2026-12-28"},
		"over New Year":            {"2027-01-01", "-1", "2026-12-31"},
		"after a leap day":         {"2028-03-01", "-1", "2028-02-29"},
		"at an hour":               {"2026-12-23", "-1 08:40", "2026-12-22T08:40:00+07:00"},
		"the month before January": {"2027-01-31", "month -1", "2026-12"},
		"a month that is shorter":  {"2027-03-31", "month -1", "2027-02"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			if got, ok := dayWord(tt.word, day(tt.today), day(tt.today)); !ok || got != tt.want {
				t.Errorf("{%s} is %q, want %q", tt.word, got, tt.want)
			}
		})
	}
	for today := day("2027-12-20"); today.Before(day("2029-01-10")); today = today.AddDate(0, 0, 1) {
		if late := today.Sub(workday(today, -2)); late < 48*time.Hour || late > 96*time.Hour {
			t.Errorf("on %s a task is late by %v", today.Format(time.DateOnly), late)
		}
	}
	if got, ok := dayWord("nobody", day("2026-12-23"), day("2026-12-23")); ok {
		t.Errorf("nobody is the day %s", got)
	}
}

// The stories lean on these people.
func TestPeopleOfTheStories(t *testing.T) {
	all, err := people()
	if err != nil {
		t.Fatal(err)
	}
	where := map[string]string{}
	for _, p := range all {
		if where[p.Key] != "" {
			t.Errorf("%s is there twice", p.Key)
		}
		where[p.Key] = p.Balai
		if p.Mother != "" && where[p.Mother] == "" && !containsKey(all, p.Mother) {
			t.Errorf("the mother of %s is not there", p.Key)
		}
	}
	want := map[string]string{child1: "MGL", elder: "BKS"}
	for i := 1; i <= men; i++ {
		want[man(i)] = "BKS"
	}
	for key, balai := range want {
		if where[key] != balai {
			t.Errorf("%s is at %q, want %s", key, where[key], balai)
		}
	}
	if len(all) < 40 {
		t.Errorf("only %d people", len(all))
	}
}

func containsKey(all []invented, key string) bool {
	for _, p := range all {
		if p.Key == key {
			return true
		}
	}
	return false
}

// Custody as the check of the demo reads it from the events.
func TestChronicle(t *testing.T) {
	tests := map[string]struct {
		events []client.Event
		want   custodian
	}{
		"never offered": {nil, custodian{}},
		"offered":       {[]client.Event{{Act: "offer", Handle: "c", From: "MGL", To: "SRK", Epoch: 1}}, custodian{"MGL", 1}},
		"declined": {[]client.Event{
			{Act: "offer", Handle: "c", From: "MGL", To: "SRK", Epoch: 1}, {Act: "decline", Handle: "c", From: "MGL", To: "SRK", Epoch: 1},
		}, custodian{"MGL", 1}},
		"received": {[]client.Event{
			{Act: "offer", Handle: "c", From: "MGL", To: "SRK", Epoch: 1}, {Act: "receive", Handle: "c", From: "MGL", To: "SRK", Epoch: 2},
		}, custodian{"SRK", 2}},
		"and back": {[]client.Event{
			{Act: "offer", Handle: "c", From: "MGL", To: "SRK", Epoch: 1}, {Act: "receive", Handle: "c", From: "MGL", To: "SRK", Epoch: 2},
			{Act: "offer", Handle: "c", From: "SRK", To: "MGL", Epoch: 2}, {Act: "receive", Handle: "c", From: "SRK", To: "MGL", Epoch: 3},
		}, custodian{"MGL", 3}},
		"another case": {[]client.Event{{Act: "receive", Handle: "d", To: "SRK", Epoch: 2}, {Act: "seat"}}, custodian{}},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			c := ledgerReplay{owner: map[string]custodian{}}
			for _, e := range tt.events {
				c.learn(e)
			}
			if got := c.owner["c"]; got != tt.want {
				t.Errorf("%+v, want %+v", got, tt.want)
			}
		})
	}
}

func TestTheStoriesNameTextsOfThePages(t *testing.T) {
	for _, tour := range demoTours {
		for _, step := range tour.Steps {
			ids := onScreen.FindAllString(step.Do[0], -1)
			if other := onScreen.FindAllString(step.Do[1], -1); strings.Join(ids, "") != strings.Join(other, "") {
				t.Errorf("%s: the languages name %s and %s", step.As, ids, other)
			}
			for _, id := range ids {
				if strings.HasPrefix(id, "{"+pageText(t.Context(), id)) {
					t.Errorf("%s: no page has the text %s", step.As, id)
				}
			}
		}
	}
}

// Of 500 numbers drawn from 20,000, two are nearly always the same.
func TestNoPortIsGivenTwice(t *testing.T) {
	seen := map[string]bool{}
	for range 500 {
		addr, err := anyPort()
		if err != nil || seen[addr] {
			t.Fatalf("port %s after %d others: %v", addr, len(seen), err)
		}
		seen[addr] = true
	}
}
