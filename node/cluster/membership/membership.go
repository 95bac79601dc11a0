// Package membership defines the federation's types for the REST API, the pages and package member: members,
// history and the motions of federation officers. It is pure, so that the API and the pages can import it
// without reaching the ledger.
//
// The name of each type is also the name of a schema in the OpenAPI document.
package membership

import (
	"time"

	"serasi/node/domain"
)

// A Member is one balai of the federation as this node knows it.
type Member struct {
	Code      domain.BalaiCode `json:"code"`
	Standing  string           `json:"standing" doc:"invited, requested, active, suspended, revoked or merged"`
	Voter     bool             `json:"voter"`
	Leader    bool             `json:"leader,omitempty"`
	Address   string           `json:"address,omitempty"`
	Since     time.Time        `json:"since,omitzero" doc:"First active"`
	Until     time.Time        `json:"until,omitzero" doc:"Of a suspension"`
	Heard     time.Time        `json:"heard,omitzero" doc:"When it last signed an event"`
	Reachable bool             `json:"reachable" doc:"By gossip, so only a hint"`
	Applied   uint64           `json:"applied,omitempty" doc:"Last event it says it has"`
	AppliedAt time.Time        `json:"appliedAt,omitzero" doc:"When it said so"`
	Version   string           `json:"version,omitempty" doc:"Of its program, as it last said"`
	Key       string           `json:"key,omitempty" doc:"Fingerprint of its signing key"`
	Successor domain.BalaiCode `json:"successor,omitempty"`
	Approvals int              `json:"approvals,omitempty" doc:"Signatures in the ledger on the request to join"`
	Needed    int              `json:"needed,omitempty" doc:"Signatures that decide"`

	Carried bool               `json:"carried,omitempty" doc:"Nobody can dial it: it is reached through its carriers"`
	Relays  []domain.BalaiCode `json:"carriers,omitempty" doc:"Members to which it holds a line"`
	NoCases bool               `json:"noCases,omitempty" doc:"It only carries and votes"`
}

// An Invitation lets one balai ask to join.
type Invitation struct {
	Code    domain.BalaiCode `json:"code"`
	Text    string           `json:"text" doc:"What the other balai gives to serasi join; shown once"`
	Expires time.Time        `json:"expires"`
	Needs   string           `json:"needs,omitempty" doc:"The earliest release that can join; absent if all can"`

	Federation string `json:"-"` // its id; only of an invitation that was read
}

// A Membership is this balai in the federation.
type Membership struct {
	Code      domain.BalaiCode `json:"code"`
	Standing  string           `json:"standing"`
	Voter     bool             `json:"voter"`
	Address   string           `json:"address" doc:"Where the ledger says that others dial it"`
	Advertise string           `json:"advertise" doc:"Where its settings say so"`
	Keys      []MemberKey      `json:"keys"`
	Cases     int              `json:"cases" doc:"Cases in the ledger that it answers for"`
	Handoffs  int              `json:"handoffs" doc:"Handoffs with it that are not over"`
	Waiting   int              `json:"waiting" doc:"Commands that wait in its outbox"`
	Files     int              `json:"files" doc:"Cases that are open here"`
	Stays     []string         `json:"stays" doc:"Why it cannot leave now: cases, files (open here), archive (closed cases of a merged balai), handoffs, outbox, orders, requests, lists, addenda, documents, messages, voter, majority (the other voters would be none), version, privacy, entries, inbound, outside, public, complaints, trips; empty if it can"`

	Silent []domain.BalaiCode `json:"silent,omitempty" doc:"With majority among stays: the other voters that are not heard"`
}

// A MemberKey is one of the keys of a node.
type MemberKey struct {
	Use         string    `json:"use" doc:"sign, tls or seal"`
	Fingerprint string    `json:"fingerprint"`
	Since       time.Time `json:"since,omitzero"`
	Before      string    `json:"before,omitempty" doc:"Fingerprint of the one before that is still taken"`
}

// A Realm is the federation as a whole: who decides, who votes, what is in force.
type Realm struct {
	ID       string             `json:"id"`
	Version  int                `json:"version" doc:"Version of the ledger in force"`
	Knows    int                `json:"knows" doc:"Highest version that this node's program knows"`
	K        int                `json:"k" doc:"How many officers decide"`
	Officers []Officer          `json:"officers"`
	Seats    int                `json:"seats" doc:"Voters to grow to"`
	Daily    uint32             `json:"daily" doc:"Points a member may spend a day; 0: the default"`
	Voters   []domain.BalaiCode `json:"voters"`
	Quorum   Quorum             `json:"quorum"`
	Open     []OpenMotion       `json:"open" doc:"Motions that officers have signed and that wait for more"`

	Counted []domain.BalaiCode `json:"counted,omitempty" doc:"Whose votes quorum counts: not a voter that is suspended or catching up"`

	NextVoters []NextVoter `json:"nextVoters,omitempty" doc:"Who will join the voters, the earliest first"`
}

// A NextVoter is a member that the leader will make a voter, if it keeps following the ledger.
type NextVoter struct {
	Balai domain.BalaiCode `json:"balai"`
	At    time.Time        `json:"at"`
}

// An Officer is known by a key.
type Officer struct {
	ID     string `json:"id"`
	Public string `json:"public" doc:"Ed25519, hex"`

	Name       string `json:"name,omitempty" doc:"As the key names its holder; show it only beside the id"`
	SignedName string `json:"signedName,omitempty" doc:"The name with the key's signature, as in the officer's .pub file"`
}

// An OpenMotion waits for more signatures.
type OpenMotion struct {
	Act     string   `json:"act"`
	Kind    string   `json:"kind" doc:"federation, member, handoff or case"`
	Subject string   `json:"subject,omitempty"`
	Content string   `json:"content" doc:"Digest of what it would bring"`
	Signed  []string `json:"signed" doc:"Ids of the officers who have signed"`
	Need    int      `json:"need"`
}

// An Estate is what the ledger says a balai answers for.
type Estate struct {
	Code      domain.BalaiCode `json:"code"`
	Heard     time.Time        `json:"heard,omitzero" doc:"When it last signed an event"`
	Seen      time.Time        `json:"seen,omitzero" doc:"When a member last saw it; only if it runs release 1.1 or earlier"`
	Free      time.Time        `json:"free,omitzero" doc:"From when on officers may give it to others: its lease is over then"`
	Cases     []HeldCase       `json:"cases"`
	Referrals []HeldReferral   `json:"referrals" doc:"Service referrals that wait for its outcome, or that it sent before a revocation"`

	NeedVersion6 int `json:"needVersion6,omitempty" doc:"Referrals that it sent, and that only ledger version 6 can end"`
}

// A HeldCase is a case by its handle in the ledger.
type HeldCase struct {
	Case   string           `json:"case"`
	Epoch  uint64           `json:"epoch"`
	Since  time.Time        `json:"since"`
	Before domain.BalaiCode `json:"before,omitempty" doc:"Who had it before and keeps the file as it was sent"`
}

// A HeldReferral is a service referral that waits for a balai which is gone.
type HeldReferral struct {
	Handoff string           `json:"handoff"`
	From    domain.BalaiCode `json:"from"`
	Stage   string           `json:"stage"`
}

// An Event is one line of the ledger. It names balai and random ids only.
type Event struct {
	Index   uint64           `json:"index"`
	Time    time.Time        `json:"time" doc:"Ledger time, which never runs backwards"`
	Act     string           `json:"act"`
	Actor   domain.BalaiCode `json:"actor,omitempty" doc:"Empty if the clock did it"`
	Kind    string           `json:"kind" doc:"federation, member, handoff or case"`
	Subject string           `json:"subject,omitempty" doc:"Code of a member, or id of a handoff or case"`
	Handle  string           `json:"handle,omitempty" doc:"The case in the ledger, of a transfer"`
	From    domain.BalaiCode `json:"from,omitempty"`
	To      domain.BalaiCode `json:"to,omitempty"`
	Stage   string           `json:"stage,omitempty" doc:"Stage of the handoff after it"`
	Epoch   uint64           `json:"epoch,omitempty" doc:"Custody epoch of the case after it"`
	Command string           `json:"command,omitempty" doc:"Id of the signed command"`
	Hash    string           `json:"hash" doc:"Running hash of the ledger up to here"`

	Fingerprint string `json:"fingerprint,omitempty" doc:"Of the server that an activate has admitted"`
}

// A Head is how far this node has followed the ledger.
type Head struct {
	Index      uint64    `json:"index"`
	Hash       string    `json:"hash"`
	Time       time.Time `json:"time,omitzero"`
	Federation string    `json:"federation"`
}

// A Promotion is the members that become voters at one time.
type Promotion struct {
	Balais []domain.BalaiCode
	At     time.Time
}

// Promotions joins the next voters that have the same time.
func Promotions(next []NextVoter) (all []Promotion) {
	for _, v := range next {
		if len(all) == 0 || !all[len(all)-1].At.Equal(v.At) {
			all = append(all, Promotion{At: v.At})
		}
		last := &all[len(all)-1]
		last.Balais = append(last.Balais, v.Balai)
	}
	return all
}
