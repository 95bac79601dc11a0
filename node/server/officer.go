package server

import "serasi/node/cluster/officer"

// An OfficerKey decides about members, together with k-1 others. It belongs to a person, and never lies on a node.
type OfficerKey = officer.Key

// NewOfficerKey draws a key.
func NewOfficerKey() (OfficerKey, error) { return officer.NewKey() }

// UnlockOfficerKey reads what OfficerKey.Lock wrote.
func UnlockOfficerKey(file, passphrase []byte) (OfficerKey, error) {
	return officer.Unlock(file, passphrase)
}

// ParseOfficerPublic reads what OfficerKey.PublicText wrote.
func ParseOfficerPublic(text string) ([]byte, error) { return officer.ParsePublic(text) }

// CheckMotion returns nil if the bytes of m are what its words say: that act, on
// that balai or case, with those terms. An officer must not sign otherwise: an
// attacker may control the node that wrote m.
func CheckMotion(m Motion) error { return officer.CheckMotion(m) }

// MotionFingerprint is what an officer compares by telephone before signing m.
func MotionFingerprint(m Motion) string { return m.Fingerprint() }
