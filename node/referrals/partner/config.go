package partner

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
)

// Cases give the file of a case and the consents in it.
type Cases interface {
	// Export returns the file of a case as it would travel now.
	Export(tx domain.Tx, r disclosure.DisclosurePermit) (caseload.Bundle, error)
	// MayRead asks whether an outsider, whose consents named accepts, may read of a case now.
	MayRead(tx domain.Tx, id domain.CaseID, named func(domain.Consent) bool) (disclosure.DisclosurePermit, bool, error)
}

// Letters writes the official letters, inside our transactions. letter.Service is one.
type Letters interface {
	// ToPartner writes the letter of a referral, signed by whoever sends it. A refusal does not
	// block the referral.
	ToPartner(tx domain.Tx, by domain.Actor, o referral.PartnerReferral, address string) error
	// Void revokes the letter of an act that does not count.
	Void(tx domain.Tx, id domain.HandoffID, act, why string) error
}

// Config is what a Register needs. All is required but Letters and Blobs.
type Config struct {
	feature.Base
	Cases   Cases
	Letters Letters // nil: none are written
	Blobs   Blobs   // nil: no scans are kept
}
