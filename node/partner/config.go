package partner

import (
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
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
	Self casework.BalaiCode
	casework.Guard
	Cases   Cases
	Letters Letters // nil: none are written
	Clock   func() time.Time
	Zone    *time.Location // of the balai: days begin there
	NewID   func() string  // a new random id: 32 hex digits of 128 bits

	Blobs caseload.Blobs // nil: no scans are kept
}

// Check returns all that is wrong with c.
func (c Config) Check() error {
	return casework.Lacking("partner", map[string]bool{
		"Store": c.Store == nil,
		"Cases": c.Cases == nil,
		"Gate":  c.Gate == nil,
		"Trail": c.Trail == nil,
		"Clock": c.Clock == nil,
		"Zone":  c.Zone == nil,
		"NewID": c.NewID == nil,
		"Self":  !casework.IsBalai(c.Self),
	})
}
