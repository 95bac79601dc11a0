package rowcache

import (
	"encoding/binary"
	"math/bits"
	"time"

	"serasi/node/domain/data/table"
)

// A Key names one derived value. With only an Owner, it is the value of that owner, which is usually a case. With a Table, it is
// the value of one row. A feature may make up other keys from an ID alone.
type Key struct {
	Table     table.Name
	Owner, ID string
}

func (k Key) isOfOwner() bool { return k.Table == "" && k.ID == "" && k.Owner != "" }

// A Range is the rows of an owner in a table whose ids have a prefix. There may be none.
type Range struct {
	Table         table.Name
	Owner, Prefix string
}

// AnyOwner is the Owner of a Range that covers a whole table.
const AnyOwner = "\x00"

// Reads is what one value was derived from. Most owners have equal ones, because an owner's own rows are noted only by table.
// The checkpoint of package memindex stores it.
type Reads struct {
	own     tableSet
	others  string // each Range as three texts with their lengths
	expires int64  // in Unix nanoseconds; zero: never
}

// Others yields the rows that were read beside those of the key itself.
func (r Reads) Others(yield func(Range) bool) {
	rest := r.others
	next := func() (text string) {
		end := 2 + int(rest[0])<<8 + int(rest[1])
		text, rest = rest[2:end], rest[end:]
		return text
	}
	for rest != "" {
		if !yield(Range{table.Name(next()), next(), next()}) {
			return
		}
	}
}

// OthersID is equal for Reads whose Others are equal.
func (r Reads) OthersID() string { return r.others }

// HasExpired reports whether the value is no longer true at a time.
func (r Reads) HasExpired(now time.Time) bool { return r.expires != 0 && now.UnixNano() >= r.expires }

// longestName is more than the store allows for an owner or an id, so cutting a longer text loses no row.
const longestName = 1<<16 - 1

func appendRange(to []byte, r Range) []byte {
	for _, text := range [...]string{string(r.Table), r.Owner, r.Prefix} {
		text = text[:min(len(text), longestName)]
		to = append(binary.BigEndian.AppendUint16(to, uint16(len(text))), text...) //nolint:gosec // it was just cut
	}
	return to
}

// A tableSet has a bit for each of numberedTables.
type tableSet [4]uint64

// numberedTables are those whose rows can belong to another owner than the node, as far as they fit into a tableSet.
var numberedTables, tableNumbers = numberTables()

func numberTables() (names []table.Name, numbers map[table.Name]int) {
	numbers = map[table.Name]int{}
	for _, t := range table.All() {
		if t.Owner != table.Node && len(names) < 64*len(tableSet{}) {
			numbers[t.Name] = len(names)
			names = append(names, t.Name)
		}
	}
	return names, numbers
}

func (s *tableSet) add(t table.Name) (fits bool) {
	n, fits := tableNumbers[t]
	if fits {
		s[n/64] |= 1 << (n % 64)
	}
	return fits
}

func (s *tableSet) covers(other tableSet) bool {
	for i, word := range other {
		if word&^s[i] != 0 {
			return false
		}
	}
	return true
}

func (s *tableSet) all(yield func(table.Name) bool) {
	for i, word := range s {
		for ; word != 0; word &= word - 1 {
			if !yield(numberedTables[64*i+bits.TrailingZeros64(word)]) {
				return
			}
		}
	}
}
