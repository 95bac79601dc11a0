package paging

import (
	"encoding/base64"
	"encoding/binary"
	"hash/crc32"
	"time"

	"serasi/node/domain"
)

// A Key is where a row stands in its list: rows are shown in the order of their keys. It is written
// from By on, the weightiest part first, and ends in something that no other row of the list has:
//
//	paging.By.First(r.Urgent).Newest(r.At).Text(r.ID)
//
// A cursor is a key and stands in addresses, so a key must hold no name and no NIK.
type Key string

// By is the key without parts. It stands before all rows.
const By Key = ""

// First puts the rows of which it is true before the others.
func (k Key) First(is bool) Key {
	if is {
		return k + "\x00"
	}
	return k + "\x01"
}

// Least puts smaller numbers first.
func (k Key) Least(n int64) Key { return k + Key(binary.BigEndian.AppendUint64(nil, uint64(n)^1<<63)) }

// Oldest puts earlier times first.
func (k Key) Oldest(t time.Time) Key { return k.Least(t.Unix()).Least(int64(t.Nanosecond())) }

// Newest puts later times first.
func (k Key) Newest(t time.Time) Key { return k.Least(-t.Unix()).Least(-int64(t.Nanosecond())) }

// Text sorts by an id, a code or a day, from A to Z.
func (k Key) Text(s string) Key { return k + Key(s) + "\x00" }

// TextDown sorts as Text does, from Z to A.
func (k Key) TextDown(s string) Key {
	b := []byte(By.Text(s))
	for i := range b {
		b[i] = ^b[i]
	}
	return k + Key(b)
}

// ErrCursor refuses what no page gave as its cursor.
var ErrCursor = domain.JoinFieldErrors(domain.FieldError{Field: "cursor", Words: "is not one that a page before gave"})

// Cursor asks for the rows behind k. A checksum tells it from one that was mistyped or cut short.
func (k Key) Cursor() string {
	b := []byte(k)
	return base64.RawURLEncoding.EncodeToString(binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b)))
}

// KeyIn returns the key in a cursor, and By if there is no cursor. The error is ErrCursor.
func KeyIn(cursor string) (Key, error) {
	if cursor == "" {
		return By, nil
	}
	b, err := base64.RawURLEncoding.DecodeString(cursor)
	k := Key(b[:max(len(b)-crc32.Size, 0)])
	if err != nil || k == By || k.Cursor() != cursor {
		return By, ErrCursor
	}
	return k, nil
}

// CursorAt is the cursor of a list that is too long for Cut, and is read from the store by the
// numbers of its rows. n is above zero.
func CursorAt(n uint64) string { return By.Least(int64(n)).Cursor() }

// NumberIn returns what CursorAt was given, and none if there is no cursor. The error is ErrCursor.
func NumberIn(cursor string, none uint64) (uint64, error) {
	k, err := KeyIn(cursor)
	if k == By {
		return none, err
	}
	if len(k) != len(By.Least(0)) || k <= By.Least(0) {
		return none, ErrCursor
	}
	return binary.BigEndian.Uint64([]byte(k)) ^ 1<<63, nil
}
