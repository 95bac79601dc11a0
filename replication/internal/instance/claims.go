package instance

import (
	"slices"

	"serasi/replication/ledger"
)

// A Claim is a member's proof that the ledger has events which this instance lacks.
type Claim struct {
	Member   ledger.NodeID `json:"member"`
	Instance ledger.RaftID `json:"instance"`

	// These were verified.
	Event uint64      `json:"event"` // the first signed event that is missing here
	Hash  ledger.Hash `json:"hash"`  // of that event
	Shown uint64      `json:"shown"` // the last signed event of the proof

	// The member says that a log has all its events if it reaches this entry.
	Term  uint64 `json:"term"`
	Index uint64 `json:"index"`

	MayHaveMore bool `json:"mayHaveMore,omitempty"` // the proof ended at a limit of the call
	Overruled   bool `json:"overruled,omitempty"`   // the IT admin has given these events up
}

// StandingClaims returns the claims that bind an instance whose ledger is applied up to an event.
func (s State) StandingClaims(applied uint64) (standing []Claim) {
	for _, c := range s.Claims {
		if c.Event > applied && !s.Overrules(c) {
			standing = append(standing, c)
		}
	}
	return standing
}

// Overrules reports whether an overruling covers a claim. It covers other events from the same instance, or a liar would
// only have to sign a new one. It also covers the same events from other members, because many may have them.
func (s State) Overrules(c Claim) bool {
	return slices.ContainsFunc(s.Claims, func(o Claim) bool {
		return o.Overruled && (o.Instance == c.Instance || o.Hash == c.Hash)
	})
}

// SetClaim replaces the claim of a member, unless that is overruled.
func (s *State) SetClaim(c Claim) {
	s.DropClaims(func(had Claim) bool { return had.Member == c.Member && !had.Overruled })
	s.Claims = append(s.Claims, c)
}

// DropClaims leaves the earlier slice as it is, because readers may hold it.
func (s *State) DropClaims(drop func(Claim) bool) {
	s.Claims = slices.DeleteFunc(slices.Clone(s.Claims), drop)
}
