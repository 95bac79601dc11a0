package replication

import (
	"filippo.io/edwards25519"
	"filippo.io/edwards25519/field"
)

// multiples holds, for each place of a number in base 2^bits, a point times the digits
// 1 to 2^(bits-1) at that place. A larger digit becomes a negative one and a carry.
type multiples struct {
	bits   int // from signerBits to 8
	places [][]addend
}

func multiplesOf(p *edwards25519.Point, bits int) *multiples {
	m := &multiples{bits: bits, places: make([][]addend, scalarBits/bits+1)}
	one := new(edwards25519.Point).Set(p)
	digits := make([]edwards25519.Point, 1<<(bits-1))
	for i := range m.places {
		digits[0].Set(one)
		for d := 1; d < len(digits); d++ {
			digits[d].Add(&digits[d-1], one)
		}
		m.places[i] = addendsOf(digits)
		one.Double(&digits[len(digits)-1])
	}
	return m
}

// addTo adds n times the point to sum. Its time depends on n, which must be public.
func (m *multiples) addTo(sum *pointSum, n *edwards25519.Scalar) {
	var b [33]byte // little-endian, with room to read beyond the last place
	copy(b[:], n.Bytes())
	// All terms are fetched before the first is added, so that the waits for memory overlap.
	var terms [scalarBits/signerBits + 1]addend
	var signs [len(terms)]int
	base, carry := 1<<m.bits, 0
	for i, digits := range m.places {
		at := i * m.bits
		digit := (int(b[at/8])|int(b[at/8+1])<<8)>>(at%8)&(base-1) + carry
		carry = 0
		if digit > base/2 {
			digit, carry = digit-base, 1
		}
		signs[i] = digit
		if digit != 0 {
			terms[i] = digits[max(digit, -digit)-1]
		}
	}
	for i, sign := range signs {
		if sign != 0 {
			sum.add(&terms[i], sign < 0)
		}
	}
}

// An addend is the point (x, y) as y+x, y-x and 2dxy. Adding it takes seven multiplications,
// and adding an edwards25519.Point takes nine. That library has this form, but does not export it.
type addend struct{ yPlusX, yMinusX, xy2d field.Element }

// twiceD is 2d of the curve's equation, where d is -121665/121666.
var twiceD = func() *field.Element {
	one := new(field.Element).One()
	d := new(field.Element).Mult32(one, 121666)
	d.Invert(d)
	d.Mult32(d, 2*121665)
	return d.Negate(d)
}()

// addendsOf divides by all Z coordinates with one inversion (Montgomery's trick).
func addendsOf(points []edwards25519.Point) []addend {
	products := make([]field.Element, len(points)+1) // of the Z of all earlier points
	products[0].One()
	for i := range points {
		_, _, z, _ := points[i].ExtendedCoordinates()
		products[i+1].Multiply(&products[i], z)
	}
	inverse := new(field.Element).Invert(&products[len(points)])
	addends := make([]addend, len(points))
	for i := len(points) - 1; i >= 0; i-- {
		x, y, z, xy := points[i].ExtendedCoordinates()
		var overZ field.Element
		overZ.Multiply(inverse, &products[i])
		inverse.Multiply(inverse, z)
		x.Multiply(x, &overZ)
		y.Multiply(y, &overZ)
		xy.Multiply(xy, &overZ)
		addends[i].yPlusX.Add(y, x)
		addends[i].yMinusX.Subtract(y, x)
		addends[i].xy2d.Multiply(xy, twiceD)
	}
	return addends
}

// A pointSum is a point in extended coordinates.
type pointSum struct{ x, y, z, t field.Element }

func newPointSum() (identity pointSum) {
	identity.y.One()
	identity.z.One()
	return identity
}

// add uses the formulas and letters of RFC 8032, section 5.1.4. They hold for every pair of points.
func (p *pointSum) add(q *addend, negated bool) {
	plus, minus := &q.yPlusX, &q.yMinusX
	if negated { // the point (-x, y)
		plus, minus = minus, plus
	}
	var a, b, c, d, e, f, g, h field.Element
	a.Multiply(a.Subtract(&p.y, &p.x), minus)
	b.Multiply(b.Add(&p.y, &p.x), plus)
	c.Multiply(&p.t, &q.xy2d)
	if negated {
		c.Negate(&c)
	}
	d.Add(&p.z, &p.z)
	e.Subtract(&b, &a)
	f.Subtract(&d, &c)
	g.Add(&d, &c)
	h.Add(&b, &a)
	p.x.Multiply(&e, &f)
	p.y.Multiply(&g, &h)
	p.t.Multiply(&e, &h)
	p.z.Multiply(&f, &g)
}

// point fails if the sum is not on the curve.
func (p *pointSum) point() (*edwards25519.Point, error) {
	return new(edwards25519.Point).SetExtendedCoordinates(&p.x, &p.y, &p.z, &p.t)
}
