package timezone_test

import (
	"encoding/json"
	"errors"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/timezone"
)

var endOfJanuary = time.Date(2027, 1, 31, 12, 0, 0, 0, time.UTC)

func TestEachProvinceHasItsZone(t *testing.T) {
	for code, want := range map[string]string{
		"11.06": "WIB", "36": "WIB", "61.71": "WIB", "62": "WIB", "51.02": "WITA", "53.71": "WITA", "63.72": "WITA", "65": "WITA",
		"76": "WITA", "81.71": "WIT", "82.71": "WIT", "91.71": "WIT", "96": "WIT", "": "", "Jayapura": "", "00": "",
	} {
		if got := timezone.OfRegion(code); got != want {
			t.Errorf("%q lies in %q, want %q", code, got, want)
		}
	}
}

func TestACorrectionMovesNoEarlierTimeAndKeepsDaysWhole(t *testing.T) {
	for _, from := range timezone.Names {
		for _, to := range slices.DeleteFunc(slices.Clone(timezone.Names), func(name string) bool { return name == from }) {
			for now := endOfJanuary; now.Before(endOfJanuary.Add(9 * time.Hour)); now = now.Add(10 * time.Minute) {
				checkCorrection(t, now, from, to)
			}
		}
	}
}

func checkCorrection(t *testing.T, now time.Time, from, to string) {
	t.Helper()
	all, err := timezone.Corrections{}.With(now, from, to)
	if err != nil {
		t.Fatal(err)
	}
	zone, err := all.Location()
	if err != nil {
		t.Fatal(err)
	}
	if zone.String() != to || !all[0].At.After(now) || all[0].At.Sub(now) > 2*time.Hour+time.Minute {
		t.Fatalf("%s to %s at %v: %s from %v", from, to, now, zone, all[0].At)
	}
	for at := now.Add(-4 * time.Hour); at.Before(now.Add(4 * time.Hour)); at = at.Add(5 * time.Minute) {
		want := timezone.Named(from)
		if !at.Before(all[0].At) {
			want = timezone.Named(to)
		}
		if at.In(zone).Format(time.RFC1123) != at.In(want).Format(time.RFC1123) {
			t.Fatalf("%s to %s at %v: got %v, want %v", from, to, now, at.In(zone), at.In(want))
		}
		if day := domain.DayOf(at.In(zone)); at.Before(day.In(zone)) || !at.Before(day.Plus(1).In(zone)) {
			t.Fatalf("%s to %s at %v: %v is not between the midnights of its day", from, to, now, at.In(zone))
		}
	}
}

func TestCorrectionsStayInOrderUpToTheirLimit(t *testing.T) {
	var all timezone.Corrections
	for i := range timezone.MaxCorrections {
		var err error
		if all, err = all.With(endOfJanuary, timezone.Names[i%3], timezone.Names[(i+1)%3]); err != nil {
			t.Fatal(err)
		}
	}
	zone, err := all.Location()
	if err != nil {
		t.Fatal(err)
	}
	isSame := func(at time.Time, c timezone.Correction) bool { return at.Equal(c.At) && at.Format("MST") == c.To }
	if got := slices.Collect(timezone.Changes(zone)); !slices.EqualFunc(got, all, isSame) {
		t.Errorf("the zone changes at %v, want %v", got, all)
	}
	if _, err := all.With(endOfJanuary, "WIT", "WIB"); !errors.Is(err, domain.Conflict) {
		t.Errorf("one correction too many: %v", err)
	}
}

func TestABalaiThatForgotItsCorrectionTakesNoneBack(t *testing.T) {
	known := timezone.Corrections{{At: endOfJanuary, From: "WIB", To: "WIT"}}
	again := timezone.Corrections{{At: endOfJanuary.Add(time.Hour), From: "WIB", To: "WIT"}}
	for _, announced := range []timezone.Corrections{nil, known, again} {
		if got := known.Merged(announced); !slices.Equal(got, known) {
			t.Errorf("after %v: %v", announced, got)
		}
	}
}

// Every later release must read this row, and this part of an entry in the directory.
const storedCorrections = `[{"at":"2027-01-31T12:00:00Z","from":"WIB","to":"WIT"}]`

func TestStoredCorrectionsAreRead(t *testing.T) {
	var all timezone.Corrections
	if err := json.Unmarshal([]byte(storedCorrections), &all); err != nil {
		t.Fatal(err)
	}
	if want := (timezone.Corrections{{At: endOfJanuary, From: "WIB", To: "WIT"}}); !slices.Equal(all, want) {
		t.Errorf("got %v, want %v", all, want)
	}
}

func FuzzAnnouncedCorrections(f *testing.F) {
	f.Add(storedCorrections)
	f.Add(`[{"at":"0001-01-01T00:00:00Z","from":"WIB","to":"WIT"},{"at":"2027-01-31T12:00:00.5+09:00","from":"WIT","to":"CET"}]`)
	f.Fuzz(func(t *testing.T, text string) {
		var announced timezone.Corrections
		_ = json.Unmarshal([]byte(text), &announced) // whatever was read must be safe to use
		all := timezone.Corrections{}.Merged(announced)
		if len(all) == 0 {
			return
		}
		zone, err := all.Location()
		if err != nil {
			t.Fatal(err)
		}
		if got := slices.Collect(timezone.Changes(zone)); len(got) != len(all) {
			t.Errorf("%v changes at %v", all, got)
		}
	})
}
