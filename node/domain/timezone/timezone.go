// Package timezone has Indonesia's three time zones, and the history of a balai that has corrected its zone.
//
// A correction works like a change of zone by law: earlier instants keep the zone that they had. No stored time therefore
// moves to another day or month.
package timezone

import (
	"iter"
	"slices"
	"strings"
	"time"
)

// Names are the zones from west to east. Indonesia has no summer time, so no zone files are needed.
var Names = []string{"WIB", "WITA", "WIT"}

// IsKnown reports whether name is one of Names.
func IsKnown(name string) bool { return slices.Contains(Names, name) }

// secondsEast takes a known name.
func secondsEast(name string) int {
	const hoursOfWIB = 7
	return (hoursOfWIB + slices.Index(Names, name)) * 3600
}

// Named returns nil unless the name is known.
func Named(name string) *time.Location {
	if !IsKnown(name) {
		return nil
	}
	return time.FixedZone(name, secondsEast(name))
}

// OfRegion returns the zone of a Kemendagri code, or "" if it is none. No province lies in two zones.
func OfRegion(code string) string {
	province, _, _ := strings.Cut(code, ".")
	isProvince := len(province) == 2 && province >= "11" && province <= "99"
	isWestern := province < "51" || province == "61" || province == "62" // Sumatra, Java, and West and Central Kalimantan
	switch {
	case !isProvince:
		return ""
	case isWestern:
		return "WIB"
	case province < "81":
		return "WITA"
	}
	return "WIT"
}

// Changes gives each instant from which a location has another offset, in order and in that location.
func Changes(zone *time.Location) iter.Seq[time.Time] {
	return func(yield func(time.Time) bool) {
		_, next := time.Time{}.In(zone).ZoneBounds()
		for range MaxCorrections {
			if next.IsZero() || !yield(next) {
				return
			}
			_, next = next.ZoneBounds()
		}
	}
}
