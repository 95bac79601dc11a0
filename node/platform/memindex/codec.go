package memindex

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"math/bits"
	"reflect"
	"slices"
	"time"
	"unsafe"
)

// A codec writes and reads the values of one type. It is built from the type, so a new field cannot be
// forgotten. Unlike encoding/gob it covers unexported fields, and each value can be read by itself. Only the
// program that wrote the bytes reads them.
type codec struct {
	encode func(*encoder, unsafe.Pointer)
	decode func(*decoder, unsafe.Pointer) // into a zero value
}

type encoder struct {
	data        []byte
	zone        *time.Location
	unsupported bool // a value could not be written
}

func (e *encoder) number(n uint64) { e.data = binary.AppendUvarint(e.data, n) }

func (e *encoder) text(s string) {
	e.number(uint64(len(s)))
	e.data = append(e.data, s...)
}

type decoder struct {
	data      []byte
	zone      *time.Location
	malformed bool
	recent    [1024]string // most strings repeat, and need no new copy
}

func (d *decoder) fail() { d.data, d.malformed = nil, true }

func (d *decoder) number() uint64 {
	n, size := binary.Uvarint(d.data)
	if size <= 0 {
		d.fail()
		return 0
	}
	d.data = d.data[size:]
	return n
}

func (d *decoder) take(n uint64) []byte {
	if n > uint64(len(d.data)) {
		d.fail()
		return nil
	}
	taken := d.data[:n]
	d.data = d.data[n:]
	return taken
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func (d *decoder) text() string {
	raw := d.take(d.number())
	known := &d.recent[crc32.Checksum(raw, castagnoli)%uint32(len(d.recent))]
	if *known != string(raw) {
		*known = string(raw)
	}
	return *known
}

// maxFields is how many fields of a struct fit into its bit mask.
const maxFields = 64

// codecOf builds the codec of t, which is a part of the types in outer.
func codecOf(t reflect.Type, outer []reflect.Type) codec {
	if slices.Contains(outer, t) || t == reflect.TypeFor[time.Location]() {
		return unsupportedCodec
	}
	outer = append(outer, t)
	switch kind := t.Kind(); {
	case t == reflect.TypeFor[time.Time]():
		return codec{encodeTime, decodeTime}
	case isScalar(t) || kind == reflect.Array && isScalar(t.Elem()):
		return rawCodec(t.Size())
	case kind == reflect.String:
		return stringCodec
	case kind == reflect.Pointer:
		return pointerCodec(t.Elem(), codecOf(t.Elem(), outer))
	case kind == reflect.Slice && t.Elem().Size() > 0:
		return sliceCodec(t, codecOf(t.Elem(), outer))
	case kind == reflect.Struct && t.NumField() <= maxFields:
		return structCodec(t, outer)
	}
	return unsupportedCodec
}

func isScalar(t reflect.Type) bool { return reflect.Bool <= t.Kind() && t.Kind() <= reflect.Complex128 }

func memoryAt(p unsafe.Pointer, size uintptr) []byte { return unsafe.Slice((*byte)(p), size) }

var unsupportedCodec = codec{
	func(e *encoder, _ unsafe.Pointer) { e.unsupported = true },
	func(d *decoder, _ unsafe.Pointer) { d.fail() },
}

var stringCodec = codec{
	func(e *encoder, p unsafe.Pointer) { e.text(*(*string)(p)) },
	func(d *decoder, p unsafe.Pointer) { *(*string)(p) = d.text() },
}

// rawCodec is for types without pointers.
func rawCodec(size uintptr) codec {
	return codec{
		func(e *encoder, p unsafe.Pointer) { e.data = append(e.data, memoryAt(p, size)...) },
		func(d *decoder, p unsafe.Pointer) { copy(memoryAt(p, size), d.take(uint64(size))) },
	}
}

func pointerCodec(target reflect.Type, inner codec) codec {
	encode := func(e *encoder, p unsafe.Pointer) {
		value := *(*unsafe.Pointer)(p)
		if value == nil {
			e.number(0)
			return
		}
		e.number(1)
		inner.encode(e, value)
	}
	decode := func(d *decoder, p unsafe.Pointer) {
		if d.number() != 0 {
			value := reflect.New(target).UnsafePointer()
			inner.decode(d, value)
			*(*unsafe.Pointer)(p) = value
		}
	}
	return codec{encode, decode}
}

// sliceCodec writes the length and the items. A nil slice in a struct is left out there, and stays nil.
func sliceCodec(t reflect.Type, item codec) codec {
	size, empty := t.Elem().Size(), reflect.MakeSlice(t, 0, 0)
	encode := func(e *encoder, p unsafe.Pointer) {
		list := reflect.NewAt(t, p).Elem()
		e.number(uint64(list.Len()))
		for i := range uintptr(list.Len()) {
			item.encode(e, unsafe.Add(list.UnsafePointer(), i*size))
		}
	}
	decode := func(d *decoder, p unsafe.Pointer) {
		n := d.number()
		if n > uint64(len(d.data)) { // each item takes at least a byte
			d.fail()
			return
		}
		list := reflect.NewAt(t, p).Elem()
		if n == 0 {
			list.Set(empty)
		}
		list.Grow(int(n))
		list.SetLen(int(n))
		first := list.UnsafePointer()
		for i := range uintptr(n) {
			item.decode(d, unsafe.Add(first, i*size))
		}
	}
	return codec{encode, decode}
}

// structCodec writes a bit mask of the fields that are not zero, and then those fields.
func structCodec(t reflect.Type, outer []reflect.Type) codec {
	type field struct {
		codec
		offset, size uintptr
	}
	var fields []field
	for f := range t.Fields() {
		fields = append(fields, field{codecOf(f.Type, outer), f.Offset, f.Type.Size()})
	}
	zeros := make([]byte, t.Size())
	encode := func(e *encoder, p unsafe.Pointer) {
		var present uint64
		memory := memoryAt(p, t.Size())
		for i, f := range fields {
			if !bytes.HasPrefix(zeros, memory[f.offset:][:f.size]) {
				present |= 1 << i
			}
		}
		e.number(present)
		for ; present != 0; present &= present - 1 {
			f := &fields[bits.TrailingZeros64(present)]
			f.encode(e, unsafe.Add(p, f.offset))
		}
	}
	decode := func(d *decoder, p unsafe.Pointer) {
		present := d.number()
		if bits.Len64(present) > len(fields) {
			d.fail()
			return
		}
		for ; present != 0; present &= present - 1 {
			f := &fields[bits.TrailingZeros64(present)]
			f.decode(d, unsafe.Add(p, f.offset))
		}
	}
	return codec{encode, decode}
}

// The zone of an encoded time.
const (
	inUTC = iota
	inBalaiZone
	atOffset // the seconds east of UTC follow
)

func encodeTime(e *encoder, p unsafe.Pointer) {
	t := *(*time.Time)(p)
	e.number(uint64(t.Unix()))
	e.number(uint64(t.Nanosecond()))
	switch t.Location() {
	case time.UTC:
		e.number(inUTC)
	case e.zone:
		e.number(inBalaiZone)
	default:
		_, offset := t.Zone()
		e.number(atOffset)
		e.number(uint64(offset))
	}
}

func decodeTime(d *decoder, p unsafe.Pointer) {
	t := time.Unix(int64(d.number()), int64(d.number()))
	zone := time.UTC
	switch d.number() {
	case inBalaiZone:
		zone = d.zone
	case atOffset:
		zone = time.FixedZone("", int(d.number()))
	}
	*(*time.Time)(p) = t.In(zone)
}
