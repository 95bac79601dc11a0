package timezone

import (
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// MaxCorrections keeps the history small enough for a balai's entry in the directory.
const MaxCorrections = 20

// A Correction replaces the zone of a balai from an instant on.
type Correction struct {
	At   time.Time `json:"at"` // a whole second
	From string    `json:"from"`
	To   string    `json:"to"`
}

// Corrections are those of one balai, the oldest first. None is ever removed.
type Corrections []Correction

// Rows has the Corrections of each balai. A node has those of all balai that it has heard of.
var Rows = stored.Setting[Corrections]{ID: "zone corrections/"}

// Current returns the name of the newest zone, or uncorrected if there is no correction.
func (all Corrections) Current(uncorrected string) string {
	if len(all) == 0 {
		return uncorrected
	}
	return all[len(all)-1].To
}

// With adds a correction between two known zones that is made at now. The error is Conflict.
func (all Corrections) With(now time.Time, from, to string) (Corrections, error) {
	if len(all) >= MaxCorrections {
		return nil, domain.Conflict.Because("the time zone was corrected too often")
	}
	if len(all) > 0 && all[len(all)-1].At.After(now) {
		now = all[len(all)-1].At
	}
	at := afterMidnight(now.Truncate(time.Second).Add(time.Second), from, to)
	return append(slices.Clone(all), Correction{At: at.UTC(), From: from, To: to}), nil
}

// afterMidnight delays an instant at which the two zones have different dates, until both have passed midnight. A change
// before that would skip or repeat midnight, and could reopen a day or a month that has ended.
func afterMidnight(at time.Time, from, to string) time.Time {
	east, west := Named(from), Named(to)
	if secondsEast(from) < secondsEast(to) {
		east, west = west, east
	}
	earliest := domain.DayOf(at.In(east)).In(west).Add(time.Minute)
	if at.Before(earliest) {
		return earliest
	}
	return at
}

// Merged adds the valid corrections that another balai has announced since the last known one. A balai that was restored from
// an old backup announces fewer than before, but the cases that it has handed over were written under the known ones.
func (all Corrections) Merged(announced Corrections) Corrections {
	all = slices.Clone(all)
	for _, c := range announced {
		c.From = all.Current(c.From)
		c.At = c.At.Truncate(time.Second).UTC()
		isChange := IsKnown(c.From) && IsKnown(c.To) && c.From != c.To
		isPlausible := c.At.Year() >= 2000 && c.At.Year() < 9999
		isLater := len(all) == 0 || c.At.After(all[len(all)-1].At)
		isValid := isChange && isPlausible && isLater
		if isValid && len(all) < MaxCorrections {
			all = append(all, c)
		}
	}
	return all
}

// Location has each instant in the zone that the balai had then, and the name of the newest zone. There must be a correction.
func (all Corrections) Location() (*time.Location, error) {
	zone, err := time.LoadLocationFromTZData(all.Current(""), all.tzif())
	if err != nil {
		return nil, fmt.Errorf("build the corrected time zone: %w", err)
	}
	return zone, nil
}

// tzif encodes the corrections as a zone file of version 2 (RFC 8536), which is the only way to give a time.Location a history.
func (all Corrections) tzif() []byte {
	var instants, typeIndexes, types, names []byte
	addType := func(name string) {
		const noSummerTime = 0
		types = binary.BigEndian.AppendUint32(types, uint32(secondsEast(name)))
		types = append(types, noSummerTime, byte(len(names)))
		names = append(names, name+"\x00"...)
	}
	addType(all[0].From)
	for i, c := range all {
		instants = binary.BigEndian.AppendUint64(instants, uint64(c.At.Unix()))
		typeIndexes = append(typeIndexes, byte(i+1))
		addType(c.To)
	}
	emptyVersion1 := tzifHeader(0, 0, 0)
	return slices.Concat(emptyVersion1, tzifHeader(len(all), len(all)+1, len(names)), instants, typeIndexes, types, names)
}

func tzifHeader(transitions, types, nameBytes int) []byte {
	const reserved, unusedCounts = 15, 3 * 4 // of two kinds of indicators, and of leap seconds
	header := append([]byte("TZif2"), make([]byte, reserved+unusedCounts)...)
	for _, count := range []int{transitions, types, nameBytes} {
		header = binary.BigEndian.AppendUint32(header, uint32(count))
	}
	return header
}
