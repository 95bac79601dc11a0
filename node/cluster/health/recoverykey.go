package health

import "time"

// RecoveryKey is what a node knows of the key that opens its backups.
type RecoveryKey struct {
	Fingerprint string    `json:"fingerprint,omitempty"` // empty while there is no key
	TypedBack   time.Time `json:"typedBack,omitzero"`
	Challenge   []byte    `json:"challenge,omitempty"` // an age file for that key
}

// RecoveryKeyProof is the decrypted challenge of a RecoveryKey.
type RecoveryKeyProof struct {
	Answer []byte `json:"answer"`
}
