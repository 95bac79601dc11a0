package rowcache

import (
	"reflect"
	"strings"
)

// slabBytes is large enough for memory pages of its own.
const slabBytes = 64 << 10

// A Slab is for whoever reads all cases and keeps a little of each. Decoding makes a hundred times as
// much garbage, and what lies scattered in that holds on to its pages. A slab is freed with the last
// of its pieces, so it is not for what is read again later. The zero value is ready.
type Slab[T any] struct{ free []T }

// Copy returns a copy of list, and nil for an empty one.
func (s *Slab[T]) Copy(list ...T) []T {
	n := len(list)
	if n == 0 {
		return nil
	}
	if n > len(s.free) {
		s.free = make([]T, max(n, slabBytes/int(reflect.TypeFor[T]().Size())))
	}
	piece := s.free[:n:n]
	s.free = s.free[n:]
	copy(piece, list)
	return piece
}

// TextSlab is a Slab for strings.
type TextSlab struct{ b strings.Builder }

// Copy returns a copy of text.
func (s *TextSlab) Copy(text string) string {
	if len(text) > s.b.Cap()-s.b.Len() {
		s.b.Reset()
		s.b.Grow(max(len(text), slabBytes))
	}
	s.b.WriteString(text)
	return s.b.String()[s.b.Len()-len(text):]
}
