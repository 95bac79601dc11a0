package domain

import (
	"cmp"
	"strings"
)

// Village returns the desa or kelurahan of the current address, else that of the domicile, or "".
func (p Person) Village() string {
	address, _ := p.Current(DetailAddress)
	domicile, _ := p.Current(DetailDomicile)
	return cmp.Or(address.Village, domicile.Village)
}

func (d IdentityDetail) isAddress() bool { return d.Kind == DetailAddress || d.Kind == DetailDomicile }

// WithVillageInValue makes the text of an address name its village, for letters and for older nodes, which drop the field.
func (d IdentityDetail) WithVillageInValue() IdentityDetail {
	d.Village = strings.TrimSpace(d.Village)
	switch {
	case !d.isAddress(): // Check refuses its village
	case d.Value == "" || d.Value == NotYet:
		d.Value = cmp.Or(d.Village, d.Value)
	case !strings.Contains(strings.ToLower(d.Value), strings.ToLower(d.Village)):
		d.Value += ", " + d.Village
	}
	return d
}
