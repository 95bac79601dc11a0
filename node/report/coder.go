package report

import (
	"encoding/binary"
	"math"
	"math/bits"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/follow"
)

// A coder writes values or reads them, by the same calls, so that the two ways cannot differ. Only
// the program that wrote the bytes ever reads them: they have no version.
type coder struct {
	data   []byte // written so far, or yet to be read
	reads  bool
	broken bool // the bytes ended early or make no sense; all further values are zero

	placeOf map[string]int // of the words written
	words   []string       // read

	room       slabs
	ids        follow.Slab[casework.CaseID]
	households follow.Slab[household]
}

func newWritingCoder(head []byte) *coder { return &coder{data: head, placeOf: map[string]int{}} }

func newReadingCoder(data []byte) *coder { return &coder{data: data, reads: true} }

func (c *coder) fail() { c.data, c.broken = nil, true }

func number[T ~uint8 | ~int32 | ~int64 | ~int](c *coder, v *T) {
	if !c.reads {
		c.data = binary.AppendVarint(c.data, int64(*v))
		return
	}
	n, size := binary.Varint(c.data)
	if size <= 0 {
		c.fail()
		n, size = 0, 0
	}
	*v, c.data = T(n), c.data[size:]
}

// length is the number of things that follow, each of a byte at least.
func (c *coder) length(n int) int {
	if number(c, &n); c.reads && (n < 0 || n > len(c.data)) {
		c.fail()
		return 0
	}
	return n
}

func sequence[T any](c *coder, all *[]T, room *follow.Slab[T], each func(*T)) {
	if n := c.length(len(*all)); c.reads {
		*all = room.Copy(make([]T, n)...)
	}
	for i := range *all {
		each(&(*all)[i])
	}
}

func text[T ~string](c *coder, s *T) {
	n := c.length(len(*s))
	if !c.reads {
		c.data = append(c.data, *s...)
		return
	}
	*s, c.data = T(c.room.texts.Copy(string(c.data[:n]))), c.data[n:]
}

// word is text for what many digests share: it is spelt out the first time only.
func (c *coder) word(s *string) {
	if !c.reads {
		place, met := c.placeOf[*s]
		if number(c, &place); !met {
			c.placeOf[*s] = len(c.placeOf) + 1
			text(c, s)
		}
		return
	}
	var place int
	switch number(c, &place); {
	case place == 0:
		text(c, s)
		*s = interned(*s)
		c.words = append(c.words, *s)
	case place < 0 || place > len(c.words):
		c.fail()
	default:
		*s = c.words[place-1]
	}
}

func (c *coder) flag(v *bool) {
	n := 0
	if *v {
		n = 1
	}
	if number(c, &n); c.reads {
		*v = n == 1
	}
}

// float turns the bytes around, because those at the end of a round number are zero.
func (c *coder) float(v *float64) {
	n := int64(bits.ReverseBytes64(math.Float64bits(*v))) //nolint:gosec // only the bits matter
	if number(c, &n); c.reads {
		*v = math.Float64frombits(bits.ReverseBytes64(uint64(n))) //nolint:gosec // the same
	}
}

// time drops the zone: whoever needs a day names the zone of the balai.
func (c *coder) time(t *time.Time) {
	seconds, rest := t.Unix(), int64(t.Nanosecond())
	number(c, &seconds)
	if number(c, &rest); c.reads {
		*t = time.Unix(seconds, rest).UTC()
	}
}
