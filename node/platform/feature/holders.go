package feature

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A SubjectNoticeKind says what a person wants of their data, or what has changed about them. It travels and is stored.
type SubjectNoticeKind string

// The kinds of wish.
const (
	Withdrawal  SubjectNoticeKind = "withdrawal" // of a consent
	Restriction SubjectNoticeKind = "restriction"
	Correction  SubjectNoticeKind = "correction" // of any kind of claim
	Died        SubjectNoticeKind = "death"
	Alive       SubjectNoticeKind = "alive" // the death was a mistake
	Erasure     SubjectNoticeKind = "erasure"
	InError     SubjectNoticeKind = "in error"   // an entry of the file was entered in error
	Reinstated  SubjectNoticeKind = "reinstated" // that was undone
	// Hide takes the place of a withdrawal or a restriction for a holder that does not know the person's secret.
	// It also goes by itself to a balai that has read an offer of a case that has become confidential since.
	Hide SubjectNoticeKind = "hide"
)

// CorrectionRequest is raised when a request for a correction is recorded or answered. It concerns only the
// balai that holds the case, so it is not among the SubjectNoticeKinds.
const CorrectionRequest SubjectNoticeKind = "correction request"

// SubjectNoticeKinds lists them all.
var SubjectNoticeKinds = []SubjectNoticeKind{Withdrawal, Restriction, Correction, Died, Alive, Erasure, Hide, InError, Reinstated}

// SubjectNotice is the fact that somebody here has recorded a withdrawal, a restriction or a correction, or that
// two people have decided an erasure and the case is about to go, or that an offer must be hidden. A death has a fact of its own.
//
// Whoever holds something of the person must hear of it. Only the feature that tells them has to answer it:
// what leaves from now on asks package disclosure.
type SubjectNotice struct {
	Kind    SubjectNoticeKind
	Cases   []domain.Case           // in which it was recorded
	Consent domain.Consent          // that was withdrawn
	Claims  []domain.IdentityDetail // that correct what was known
	Before  domain.Person           // as known before that correction
	Local   bool                    // an erasure at the end of this balai's own term, which binds nobody else
	Offer   Holding                 // of Hide: the only thing to hide
}

// TheFile is the way of a balai that has or had the case itself.
const TheFile = "file"

// A Thing is what one balai gave to another, by the names that both know. It travels and is stored.
type Thing struct {
	Way   string `json:"way"`
	Ref   string `json:"ref"`
	Proof string `json:"proof,omitempty"` // by which the other end can check that the sender had it
}

// A Holding says that a balai or a partner has got something of a person. It is also the row that the
// courier writes into table.Holders for each message that names a person, and that a merger moves.
type Holding struct {
	Thing
	Holder  domain.BalaiCode `json:"holder"`
	Partner string           `json:"partner,omitempty"` // its name; empty for a balai with a node
	Since   time.Time        `json:"since"`

	Paper   string    `json:"paper,omitempty"` // number of the letter that a partner got
	Until   time.Time `json:"-"`               // of a file: what was written later has not reached it. Zero: all has
	Idle    bool      `json:"idle,omitempty"`  // it came to nothing, so news of the person are not its business
	Unaware bool      `json:"-"`               // the case has a secret that this holder was not given
	Recalls bool      `json:"-"`               // its own feature takes it back when the case is restricted or erased, and says no word why

	Custodian bool `json:"-"` // it is responsible for the case now

	Kinds []domain.DetailKind `json:"kinds,omitempty"` // that it was given: see Gave
	Basis domain.Basis        `json:"basis,omitempty"` // on which a partner got it; empty: consent

	Entrusted bool `json:"-"` // a partner got it when the case was as confidential as it is now, so it may hear corrections

	// The successor of a merged balai has no rows from which a Share could tell these.
	Hears      []SubjectNoticeKind `json:"hears,omitempty"`
	GivenBy    domain.BalaiCode    `json:"givenBy,omitempty"`    // the merged balai
	FormerCode domain.BalaiCode    `json:"formerCode,omitempty"` // of the holder there, as consents name it
}

var HoldersTable = stored.Table[Holding]{Name: table.Holders}

// Held is what this balai keeps of a thing that another gave it.
type Held struct {
	Case   domain.Case // of a file, if it is here
	Proof  string      // of a file: that this balai had it
	Owner  string      // of the key that seals it
	Number string      // by which staff know it
	Path   string      // of its page
	Secret bool
	Busy   bool // work on it goes on, and its own feature tells the head of a stop

	Links  []string  // by which the table hooks find it for an erasure
	Keys   []string  // or the owners of keys that seal nothing else
	Onward []Holding // to whom it was passed on
}

// A Share is one way in which a feature gives something of a person to others. It answers from the rows that
// the feature keeps anyway, so it knows of all that earlier releases sent.
type Share struct {
	Way   string              // stored, and known to the other end
	Posts []string            // of the courier, whose messages tell only of what Given lists
	Hears []SubjectNoticeKind // that can concern what was given in this way

	// Given lists who has got something of a case.
	Given func(tx domain.Tx, c domain.Case) ([]Holding, error)
	// Held finds a thing that a balai gave to this one, or returns nil. The error is NotFound if that balai
	// never had it, and Unavailable if that cannot be known yet. A way to partners has none.
	Held func(tx domain.Tx, from domain.BalaiCode, t Thing) (*Held, error)
	// Hide lets a thing that is no file need every grant. It may be nil.
	Hide func(tx domain.Tx, ref string) error
	// Correct replaces the fields of an outline that are not empty, in the thing of a Held.Owner. It may be nil.
	Correct func(tx domain.Tx, owner string, right Outline) error
	// ErasedAt learns that another balai has decided to erase its own copy of a thing. It may be nil.
	ErasedAt func(tx domain.Tx, balai domain.BalaiCode, ref string) error
}

// SharesOf returns the shares of features, in their order.
func SharesOf(features ...Feature) (all []Share) {
	for _, f := range features {
		all = append(all, f.Hooks().Shares...)
	}
	return all
}
