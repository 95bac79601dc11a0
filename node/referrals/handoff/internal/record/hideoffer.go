package record

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// WayOffer is the feature.Share of a balai that has read the summary of an offer or a service referral, and has no file.
const WayOffer = "referral"

// OfferHolding says that the destination of r has its summary.
func (r Record) OfferHolding() feature.Holding {
	return feature.Holding{Thing: feature.Thing{Way: WayOffer, Ref: string(r.ID)}, Holder: r.To, Since: r.Created}
}

// HideOffer lets an incoming offer need the grants of all confidentiality groups. One that has not ended is only marked,
// because those who answer it or give the service have no grant. Its end may also not have reached this node yet.
func HideOffer(tx domain.Tx, rec Record) error {
	rec.HideAtEnd = !rec.HasEnded()
	p, err := LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	if rec.HasEnded() && p.Summary != nil {
		p.Summary.Confidentiality = new(slices.Clone(domain.ConfidentialityGroups))
		if err := PutCorrespondence(tx, rec, p); err != nil {
			return err
		}
	}
	return Put(tx, rec)
}
