package letter

import (
	"crypto/ed25519"
	"slices"
	"time"
)

// earliestZone is where a day begins first in Indonesia. A seal has no hour, and gets the benefit of the doubt.
var earliestZone = time.FixedZone("WIT", 9*60*60)

// verifySeal is Verify that also asks whether another balai's key was valid on the date of the letter.
// This balai's own letters are compared with its register instead.
func (svc *Service) verifySeal(p Proof) Verdict {
	v := Verify(p, svc.cfg.Keys)
	if v.Result != Genuine || v.From == svc.cfg.Balai || svc.cfg.KeyValidAt == nil {
		return v
	}
	seal, signature, _, _ := p.seal()
	day, _ := time.ParseInLocation(time.DateOnly, seal.Date, earliestZone) // ParseSeal has checked it
	valid := slices.ContainsFunc(svc.cfg.Keys(v.From), func(key ed25519.PublicKey) bool {
		return svc.cfg.KeyValidAt(v.From, key, day) && seal.SignedBy(key, signature)
	})
	if !valid {
		v.Result, v.Why = Unknown, "the key of this seal was no longer valid on the date of the letter; ask the balai"
	}
	return v
}
