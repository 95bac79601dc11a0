package domain

import (
	"cmp"
	"strings"
)

// Village returns the desa or kelurahan of the current address, else that of the domicile, or "".
func (p Person) Village() string {
	address, _ := p.Current(ClaimAddress)
	domicile, _ := p.Current(ClaimDomicile)
	return cmp.Or(address.Village, domicile.Village)
}

func (c Claim) isAddress() bool { return c.Kind == ClaimAddress || c.Kind == ClaimDomicile }

// WithVillageInValue makes the text of an address name its village, for letters and for older nodes, which drop the field.
func (c Claim) WithVillageInValue() Claim {
	c.Village = strings.TrimSpace(c.Village)
	switch {
	case !c.isAddress(): // Check refuses its village
	case c.Value == "" || c.Value == NotYet:
		c.Value = cmp.Or(c.Village, c.Value)
	case !strings.Contains(strings.ToLower(c.Value), strings.ToLower(c.Village)):
		c.Value += ", " + c.Village
	}
	return c
}
