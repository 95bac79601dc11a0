package referral

import (
	"cmp"

	"serasi/node/domain"
)

// Bidang is one of the four fields of the Ministry of Social Affairs. The codes are stored.
type Bidang string

// The four fields.
const (
	Rehabilitation Bidang = "rehabilitasi" // Rehabilitasi Sosial
	Protection     Bidang = "jaminan"      // Perlindungan dan Jaminan Sosial
	Empowerment    Bidang = "pemberdayaan" // Pemberdayaan Sosial
	Poverty        Bidang = "kemiskinan"   // Penanganan Fakir Miskin
)

// AllBidang lists the fields in the ministry's order.
var AllBidang = []Bidang{Rehabilitation, Protection, Empowerment, Poverty}

// OrDefault returns b, or Rehabilitation, the field of every balai, if b is empty.
func (b Bidang) OrDefault() Bidang { return cmp.Or(b, Rehabilitation) }

// Check adds a fault of the field "bidang" to f, unless b is empty or one of the four.
func (b Bidang) Check(f *domain.Checker) {
	f.OneOfOrEmpty("bidang", string(b), domain.StringsOf(AllBidang...)...)
}

// AskedFigure is the figure of the monthly report that counts requests in field b.
func (b Bidang) AskedFigure() string { return "asked." + string(b.OrDefault()) }

// ReferredFigure is the figure of the monthly report that counts referrals in field b.
func (b Bidang) ReferredFigure() string { return "referred." + string(b.OrDefault()) }
