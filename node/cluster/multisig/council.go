// Package multisig verifies that enough federation officers have signed a text that is kept outside the ledger.
//
// A text counts while k of the officers of today have signed it, so the signature of an officer
// who was removed since counts no more. What is signed names the federation and a purpose: a
// signature is worth nothing in another federation, for another purpose, or as a motion.
// A signature that has decided nothing ends when the council changes: see Council.Tally.
package multisig

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
)

// A Council is who decides for a federation, as its ledger says now.
type Council struct {
	Federation string   `json:"federation"` // its id, in hex
	K          int      `json:"k"`          // so many must sign
	Officers   []string `json:"officers"`   // their public keys, in hex
	// Sitting is the ledger's hash of their last act on themselves, its version or a recovery. It never comes again.
	Sitting string `json:"sitting"`
}

// Fingerprint is what two people compare by telephone to know that they mean the same officers.
// Machines keep it, so it stays as it is.
func (c Council) Fingerprint() string {
	s := sha256.Sum256(fmt.Appendf(nil, "SERASI council v1\x00%q %d %q", c.Federation, c.K, slices.Sorted(slices.Values(c.Officers))))
	return fmt.Sprintf("%x-%x-%x-%x-%x-%x", s[0:2], s[2:4], s[4:6], s[6:8], s[8:10], s[10:12])
}

// The purposes of texts. They are signed, so they never change.
const (
	ForCircular   = "circular"
	ForWithdrawal = "withdrawal of a release"
	ForReleaseIn  = "release in the sitting " // followed by Council.Sitting
)

// A Text is what officers are asked to sign.
type Text struct {
	Federation string `json:"federation"`
	Purpose    string `json:"purpose"` // a constant of the feature that asks, such as "release"
	Body       string `json:"body"`    // lines that the officer is shown
}

// An Approval is one officer's signature on a text.
type Approval struct {
	Officer   string `json:"officer"` // the public key, in hex
	Signature string `json:"signature"`
}

// Bytes is what a key signs. The lengths keep the fields apart whatever they hold.
func (t Text) Bytes() []byte {
	return fmt.Appendf(nil, "SERASI officer text v1\x00%d:%s%d:%s%s", len(t.Federation), t.Federation, len(t.Purpose), t.Purpose, t.Body)
}

// Sign approves t with the key of an officer.
func (t Text) Sign(key ed25519.PrivateKey) Approval {
	return Approval{hex.EncodeToString(key.Public().(ed25519.PublicKey)), hex.EncodeToString(ed25519.Sign(key, t.Bytes()))}
}

// Text returns what the officers of c sign for a purpose.
func (c Council) Text(purpose, body string) Text { return Text{c.Federation, purpose, body} }

// Valid returns those of the approvals that officers of c gave to that body for that purpose:
// one for each officer, in the order of c.Officers.
func (c Council) Valid(purpose, body string, approvals []Approval) (valid []Approval) {
	signed := c.Text(purpose, body).Bytes()
	for i, officer := range c.Officers {
		key, err := hex.DecodeString(officer)
		if err != nil || len(key) != ed25519.PublicKeySize || officer != hex.EncodeToString(key) || slices.Index(c.Officers, officer) < i {
			continue
		}
		for _, a := range approvals {
			if a.Officer != officer {
				continue
			}
			if sig, err := hex.DecodeString(a.Signature); err == nil && ed25519.Verify(key, signed, sig) {
				valid = append(valid, a)
				break
			}
		}
	}
	return valid
}

// Decided reports whether k officers of c have approved that body for that purpose.
func (c Council) Decided(purpose, body string, approvals []Approval) bool {
	return c.K > 0 && c.Tally(c.Today(), purpose, body, approvals).Outcome == Passed
}
