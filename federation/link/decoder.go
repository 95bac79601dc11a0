package link

import "encoding/binary"

// Decoder takes apart what came over the port. After the first fault all it
// returns is zero, so callers ask once, at the end, whether it is Done.
type Decoder struct {
	Rest  []byte
	Fault bool
}

// Done reports whether all was read, and nothing but what was asked for.
func (d *Decoder) Done() bool { return !d.Fault && len(d.Rest) == 0 }

// Take returns the next n bytes.
func (d *Decoder) Take(n int) []byte {
	if d.Fault || n < 0 || n > len(d.Rest) {
		d.Fault = true
		return nil
	}
	b := d.Rest[:n:n]
	d.Rest = d.Rest[n:]
	return b
}

// number reads n bytes, the highest first.
func (d *Decoder) number(n int) uint64 {
	var b [8]byte
	copy(b[8-n:], d.Take(n))
	return binary.BigEndian.Uint64(b[:])
}

// Byte, Uint16, Uint32 and Uint64 read a number of that size.
func (d *Decoder) Byte() byte     { return byte(d.number(1)) }
func (d *Decoder) Uint16() uint16 { return uint16(d.number(2)) }
func (d *Decoder) Uint32() uint32 { return uint32(d.number(4)) }
func (d *Decoder) Uint64() uint64 { return d.number(8) }

// Short reads a string of at most 255 bytes behind its length.
func (d *Decoder) Short() string { return string(d.Take(int(d.Byte()))) }

// Long reads bytes behind their length.
func (d *Decoder) Long() []byte { return d.Take(int(d.Uint32())) }
