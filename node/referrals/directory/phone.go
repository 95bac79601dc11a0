package directory

import (
	"encoding/json"
	"unicode"

	"serasi/node/domain"
)

// hasPhone reports whether p names a number. The field is free text, and people also write "-" or "belum ada".
func (p Profile) hasPhone() bool {
	const fewestDigits = 6
	digits := 0
	for _, r := range p.Phone {
		if unicode.IsDigit(r) {
			digits++
		}
	}
	return digits >= fewestDigits
}

// describesServices reports whether p says what the balai does. An IT admin gives only its name and phone
// number, and the ministry's list should then still describe it.
func (p Profile) describesServices() bool {
	services := len(p.Clusters) + len(p.Components) + len(p.Capabilities) + len(p.Places) + len(p.Areas)
	return services > 0 || p.Mode != "" || !p.Registers.IsZero()
}

// HasOwnPhone reports whether this balai has given its duty phone number. It is for the node's own work.
func (d *Directory) HasOwnPhone() (bool, error) {
	var own Profile
	err := d.cfg.ViewImpersonal(func(tx domain.Tx) error {
		_, err := ProfileRow.Get(tx, &own)
		return err
	})
	return own.hasPhone(), err
}

// WithPhone returns those of the wanted balai whose duty phone number has reached this node.
func (d *Directory) WithPhone(wanted func(domain.BalaiCode) bool) (codes []domain.BalaiCode) {
	gossip := d.cfg.Gossip()
	if gossip == nil {
		return nil
	}
	for _, e := range gossip.Entries() {
		var p Profile
		if wanted(e.Owner) && json.Unmarshal(e.Body, &p) == nil && p.hasPhone() {
			codes = append(codes, e.Owner)
		}
	}
	return codes
}
