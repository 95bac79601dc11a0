package copyrules

import "serasi/node/domain"

// BySigns is the way of a consent that was given in signs or pictures.
const BySigns = "signs"

// ConsentWay says how a consent was given. One in signs or pictures is stored as a spoken one with
// that means of communication, so whatever prints a consent must ask here.
func ConsentWay(c domain.Consent) string {
	if c.How == "spoken" && (c.Means == BySigns || c.Means == "pictures") {
		return BySigns
	}
	return c.How
}
