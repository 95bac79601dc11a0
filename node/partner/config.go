package partner

import (
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/node/room"
)

// Cases give the file of a case and the consents in it.
type Cases interface {
	// Export returns the file of a case as it would travel now.
	Export(tx casework.Tx, r standing.Release) (caseload.Bundle, error)
	// MayRead asks whether an outsider, whose consents named accepts, may read of a case now.
	MayRead(tx casework.Tx, id casework.CaseID, named func(casework.Consent) bool) (standing.Release, bool, error)
}

// Letters writes the official letters, inside our transactions. letter.Service is one.
type Letters interface {
	// ToPartner writes the letter of a referral, signed by whoever sends it. A refusal does not
	// block the referral.
	ToPartner(tx casework.Tx, by casework.Actor, o referral.Outside, address string) error
	// Void revokes the letter of an act that does not count.
	Void(tx casework.Tx, id casework.HandoffID, act, why string) error
}

// Config is what a Register needs. All is required but Letters and Blobs.
type Config struct {
	room.Base
	Cases   Cases
	Letters Letters        // nil: none are written
	Blobs   caseload.Blobs // nil: no scans are kept
}
