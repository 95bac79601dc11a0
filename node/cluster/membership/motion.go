package membership

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"
	"time"

	"serasi/node/domain"
)

// Sanctions are the acts that officers decide against a member, the mildest first.
var Sanctions = []string{"suspend", "revoke"}

// A Motion is what an officer signs. Bytes are exactly what is signed; the rest
// says in words what they mean.
type Motion struct {
	Act     string           `json:"act"`
	Code    domain.BalaiCode `json:"code"`
	Content string           `json:"content" doc:"Digest of what the act would bring; read it out on the telephone"`
	Hash    string           `json:"hash"`
	Bytes   []byte           `json:"bytes" doc:"What an officer's key signs, base64"`
	Have    int              `json:"have" doc:"Signatures in the ledger"`
	Need    int              `json:"need"`
	Terms   *MotionTerms     `json:"terms,omitempty" doc:"What the act would bring, for acts that say more than whom they are about"`
	Effect  *Effect          `json:"effect,omitempty" doc:"What follows from it, as far as this node can tell; not signed"`

	Standing string `json:"standing,omitempty" doc:"Of the member whom the motion is about; not signed"`
}

// Fingerprint is what an officer compares by telephone before signing m. It comes
// from the signed bytes, so the officer need not trust the node that wrote m. For a
// newcomer it is the fingerprint of its keys, which the newcomer reads out.
func (m Motion) Fingerprint() string {
	if m.Act == "activate" {
		return m.Content // officer.CheckMotion compares it with the bytes
	}
	return Fingerprint(sha256.Sum256(m.Bytes))
}

// Fingerprint writes the first forty hex digits of a digest in groups of four, for
// people to read out.
func Fingerprint(digest [sha256.Size]byte) string {
	groups := make([]string, 10)
	for i := range groups {
		groups[i] = hex.EncodeToString(digest[2*i : 2*i+2])
	}
	return strings.Join(groups, "-")
}

// A Matter is what officers are asked to decide.
type Matter struct {
	Act   string           `json:"act" enum:"activate,suspend,revoke,succeed,seat,council,switch,reassign,set-back,void"`
	Code  domain.BalaiCode `json:"code,omitempty" pattern:"^[A-Z][A-Z0-9]{2,7}$" patternDescription:"the code of a balai: 3 to 8 capital letters and digits" doc:"activate, suspend, revoke, succeed, void: about whom"`
	Terms *MotionTerms     `json:"terms,omitempty" doc:"seat, council, switch, succeed, reassign, void: what it would bring"`
}

// An Effect is what follows from a motion, by what this node knows now.
type Effect struct {
	Before   Quorum             `json:"before"`
	After    Quorum             `json:"after"`
	Gain     []domain.BalaiCode `json:"gain,omitempty" doc:"Balai that get a vote"`
	Lose     []domain.BalaiCode `json:"lose,omitempty" doc:"Balai that lose theirs"`
	Seats    int                `json:"seats" doc:"Voters that the group grows to by itself"`
	Silent   []domain.BalaiCode `json:"silent,omitempty" doc:"Voters after it that this node does not hear now"`
	Cases    int                `json:"cases,omitempty" doc:"Cases in the ledger that the balai answers for"`
	Handoffs int                `json:"handoffs,omitempty" doc:"Handoffs with it that are not over"`

	Risk Risk `json:"risk,omitempty" enum:"no-majority,stops,needs-member" doc:"The ledger may stand still; serasi restore recovers it"`

	Needless  bool               `json:"needless,omitempty" doc:"switch: the federation began with this version or a later one"`
	Unchecked []domain.BalaiCode `json:"unchecked,omitempty" doc:"switch: members that did not confirm a release that can follow"`
}

// A Risk says how a motion can leave the ledger without a majority. The empty one says that it does not.
type Risk string

// The risks.
const (
	RiskNoMajority  Risk = "no-majority"  // there is none now, so nothing can be decided
	RiskStops       Risk = "stops"        // the voters that are heard are none afterwards
	RiskNeedsMember Risk = "needs-member" // it is decided only if the node of the member concerned takes part
)

// Warning says the motion's risk and what to do about it, in English. It is empty if there is none.
func (m Motion) Warning() string {
	if m.Effect == nil {
		return ""
	}
	switch e := m.Effect; {
	case e.Risk == RiskNoMajority:
		return "There is no majority now, so this cannot be decided. Have the missing voters switched on. " +
			"If that is not possible, run serasi restore on a server that is left, and then repeat this decision."
	case e.Risk == RiskNeedsMember:
		return fmt.Sprintf("This is decided only if the node of %s takes part, because the other voters are no majority yet. "+
			"If it does not, run serasi restore on another server, and then repeat this decision.", m.Code)
	case e.Risk == RiskStops && len(e.Silent) > 0:
		return fmt.Sprintf("Afterwards the voters that are heard are no majority, and the ledger stands still. Have %s switched on. "+
			"If that is not possible, run serasi restore on a server that is left.", domain.JoinCodes(e.Silent))
	case e.Risk == RiskStops:
		return "Afterwards too few voters are left, and the ledger stands still. First name other voters with serasi voters. " +
			"If this cannot wait, run serasi restore on another server afterwards."
	}
	return ""
}

// A Quorum is who must be there for the ledger to go on.
type Quorum struct {
	Voters int `json:"voters"`
	Needed int `json:"needed" doc:"A majority of the voters"`
	Heard  int `json:"heard" doc:"Voters that this node hears now, itself included"`
	Bears  int `json:"bears" doc:"Voters that may still be lost before the ledger stands still"`
}

// MotionTerms are what an act of the officers would bring. An act uses some of
// them.
type MotionTerms struct {
	Voters    []domain.BalaiCode `json:"voters,omitempty" maxItems:"7" nullable:"false" doc:"seat: who votes"`
	Successor domain.BalaiCode   `json:"successor,omitempty" doc:"succeed: the balai that goes on for another"`
	Officers  []string           `json:"officers,omitempty" maxItems:"15" nullable:"false" doc:"council: public keys of all officers, hex"`
	K         int                `json:"k,omitempty" doc:"council: how many of them decide"`
	Seats     int                `json:"seats,omitempty" doc:"council: how many voters there are to be"`
	Daily     uint32             `json:"daily,omitempty" doc:"council: points a member may spend a day; told by the node"`
	To        domain.BalaiCode   `json:"to,omitempty" doc:"reassign: who becomes responsible"`
	Case      string             `json:"case,omitempty" doc:"reassign: handle of the case in the ledger"`
	Handoff   string             `json:"handoff,omitempty" doc:"reassign: id of a service referral that ends, in place of a case; to is its sender"`
	Version   int                `json:"version,omitempty" doc:"switch: the version of the ledger to put in force"`
	Event     uint64             `json:"event,omitempty" doc:"recover: the last event of the survivor; void: the event from which signatures are void"`
	EventHash string             `json:"eventHash,omitempty" doc:"recover: its hash"`
	EventTime time.Time          `json:"eventTime,omitzero" doc:"void: the time of that event; told by the node"`

	Without []domain.BalaiCode `json:"without,omitempty" maxItems:"64" nullable:"false" doc:"switch: balai that are gone; not signed"`

	EvenIfSeen bool `json:"evenIfSeen,omitempty" doc:"reassign: do not wait from when a balai with release 1.1 was last seen; not signed"`
}

// A Signature is one officer's approval of a motion.
type Signature struct {
	Officer   string `json:"officer" pattern:"^[0-9a-f]{16}$" patternDescription:"the 16 hex digits of an officer's key" doc:"Id of the officer's key"`
	Signature string `json:"signature" pattern:"^[0-9a-f]{128}$" patternDescription:"the 128 hex digits of a signature" doc:"Ed25519, over the bytes of the motion"`
}

// A Decision is how far a motion has come.
type Decision struct {
	Act      string           `json:"act"`
	Code     domain.BalaiCode `json:"code"`
	Have     int              `json:"have"`
	Need     int              `json:"need"`
	Done     bool             `json:"done"`
	Standing string           `json:"standing" doc:"Of the member now"`

	Needless  bool               `json:"needless,omitempty" doc:"switch: the version was in force already, and nothing has changed"`
	Unchecked []domain.BalaiCode `json:"unchecked,omitempty" doc:"switch: members that did not confirm a release that can follow"`
}
