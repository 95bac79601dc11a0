// Package casenumbers gives out case numbers and register numbers, and counts the cases in each state.
package casenumbers

import (
	"fmt"
	"maps"
	"strconv"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// countersRow is the row of Settings that holds the counters.
var countersRow = stored.Setting[counters]{ID: "caseload counters"}

// counters are kept in one row, written with the case they count, so that no
// crash gives a number twice or loses one.
type counters struct {
	Numbers   map[string]uint64 `json:"numbers"`   // last case number, by year
	Registers map[string]uint64 `json:"registers"` // last register number, by year
	States    map[string]int    `json:"states"`    // cases by state

	// QuarterlyReviews is set with a balai's first case. A balai that began with release 0.5 or earlier lacks it: see carelists.CalendarOf.
	QuarterlyReviews bool `json:"quarterlyReviews,omitempty"`
}

// registerRow is a row of Numbers: a number of the register and whose it is, or
// why it is nobody's.
type registerRow struct {
	Number    string        `json:"number"`
	Case      domain.CaseID `json:"case,omitempty"`
	At        time.Time     `json:"at"`
	Cancelled string        `json:"cancelled,omitempty"`
}

var numbersTable = stored.Table[registerRow]{Name: table.Numbers}

// CopyOfRow lets the store keep the counters decoded.
func (n counters) CopyOfRow() any {
	return counters{maps.Clone(n.Numbers), maps.Clone(n.Registers), maps.Clone(n.States), n.QuarterlyReviews}
}

func readCounters(tx domain.Tx) (counters, error) {
	var n counters
	if _, err := countersRow.Get(tx, &n); err != nil {
		return n, fmt.Errorf("read the counters: %w", err)
	}
	if n.Numbers == nil {
		n = counters{Numbers: map[string]uint64{}, Registers: map[string]uint64{}, States: map[string]int{}, QuarterlyReviews: true}
	}
	return n, nil
}

func (n counters) write(tx domain.Tx) error {
	return countersRow.Put(tx, n)
}

func registerNumber(year string, n uint64) string { return fmt.Sprintf("%s/%05d", year, n) }

func yearOf(now time.Time, zone *time.Location) string { return strconv.Itoa(now.In(zone).Year()) }

// A Counter collects the changes of one transaction until Write. The zero value has none.
type Counter struct {
	pending *counters // as they shall be; nil: not looked at
}

func (c *Counter) load(tx domain.Tx) (*counters, error) {
	if c.pending == nil {
		n, err := readCounters(tx)
		if err != nil {
			return nil, err
		}
		c.pending = &n
	}
	return c.pending, nil
}

// Write stores the counters if they have changed.
func (c *Counter) Write(tx domain.Tx) error {
	if c.pending == nil {
		return nil
	}
	n := *c.pending
	c.pending = nil
	return n.write(tx)
}

// Number gives the case the next number of the year. It needs no other node.
func (c *Counter) Number(f casewrite.File) error {
	n, err := c.load(f.Tx())
	if err != nil {
		return err
	}
	year := yearOf(f.Now(), f.Zone())
	n.Numbers[year]++
	f.Case().Number = fmt.Sprintf("%s-%s-%05d", f.Balai(), year, n.Numbers[year])
	return nil
}

// Register enters the case in the register of the year, whose numbers have no
// gaps. A case that has a number keeps it.
func (c *Counter) Register(f casewrite.File) error {
	if f.Case().Register != "" {
		return nil
	}
	n, err := c.load(f.Tx())
	if err != nil {
		return err
	}
	year := yearOf(f.Now(), f.Zone())
	n.Registers[year]++
	f.Case().Register = registerNumber(year, n.Registers[year])
	row := registerRow{Number: f.Case().Register, Case: f.Case().ID, At: f.Now()}
	return numbersTable.Put(f.Tx(), domain.NodeOwner, row.Number, row)
}

// CountStates keeps the count of cases by state; 0 is a case that is new.
func (c *Counter) CountStates(tx domain.Tx, was, is domain.State) error {
	if was == is {
		return nil
	}
	n, err := c.load(tx)
	if err != nil {
		return err
	}
	if was != 0 {
		n.States[was.String()]--
	}
	n.States[is.String()]++
	return nil
}

// Cancel takes a case that is being removed out of the count, and leaves its register number as cancelled.
func (c *Counter) Cancel(f casewrite.File, reason string) error {
	row := registerRow{Number: f.Case().Register, At: f.Now(), Cancelled: reason}
	if err := numbersTable.Put(f.Tx(), domain.NodeOwner, row.Number, row); err != nil {
		return err
	}
	n, err := c.load(f.Tx())
	if err != nil {
		return err
	}
	n.States[f.Case().State.String()]--
	return c.Write(f.Tx())
}

// States returns how many cases are in each state.
func States(tx domain.Tx) (map[domain.State]int, error) {
	n, err := readCounters(tx)
	if err != nil {
		return nil, err
	}
	out := map[domain.State]int{}
	for name, count := range n.States {
		var s domain.State
		if err := s.UnmarshalText([]byte(name)); err != nil {
			return nil, err
		}
		out[s] = count
	}
	return out, nil
}

// BeganWithQuarterlyReviews is false of a balai that opened its first case under release 0.5 or earlier.
func BeganWithQuarterlyReviews(tx domain.Tx) (bool, error) {
	n, err := readCounters(tx)
	return n.QuarterlyReviews, err
}

// Skip moves both counters of this year on by n, and enters the skipped register numbers as cancelled.
func Skip(tx domain.Tx, now time.Time, zone *time.Location, n uint64, reason string) error {
	all, err := readCounters(tx)
	if err != nil {
		return err
	}
	year := yearOf(now, zone)
	all.Numbers[year] += n
	for range n {
		all.Registers[year]++
		row := registerRow{Number: registerNumber(year, all.Registers[year]), At: now, Cancelled: reason}
		if err := numbersTable.Put(tx, domain.NodeOwner, row.Number, row); err != nil {
			return err
		}
	}
	return all.write(tx)
}
