package datarights

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

// How far a wish is, here or at a holder. The words travel and are stored.
const (
	Waiting = "waiting" // for a person to decide
	Agreed  = "agreed"  // and being carried out; an erasure waits for its second person
	Done    = "done"
	Refused = "refused"
	Nothing = "nothing" // is held any more
	Dropped = "dropped" // a later wish has taken its place

	// Only of a line.
	Sent     = "sent"     // the other balai has not answered
	Withheld = "withheld" // the holder may not hear it: there is no consent, or it does not know the secret
	ToWrite  = "to write" // no program can tell the holder, so somebody here writes a letter
	Posted   = "posted"   // the letter has no answer yet
	Recalled = "recalled" // the feature that gave it something takes that back, and does not say why
)

var (
	ownStates  = []string{Waiting, Agreed, Done, Refused, Nothing, Dropped}
	lineStates = slices.Concat(ownStates, []string{Sent, Withheld, ToWrite, Posted, Recalled})
)

func isOpen(state string) bool {
	return slices.Contains([]string{Waiting, Agreed, Sent, ToWrite, Posted}, state)
}

// The grounds on which a holder may refuse (UU 27/2022). They are codes, so that a refusal names nobody.
const (
	InCare   = "care"     // the person is still served: art. 20(2) d and e
	InCourt  = "court"    // a court or the police need it: art. 15(1) b
	ByLaw    = "law"      // a law obliges the holder to keep it: art. 20(2) c
	Disputed = "disputed" // the holder's own documents say otherwise: art. 29
)

// Grounds lists them all.
var Grounds = []string{InCare, InCourt, ByLaw, Disputed}

// GroundsFor are those on which a kind of wish can be refused.
func GroundsFor(kind feature.SubjectNoticeKind) []string {
	if changesRecord(kind) && kind != feature.Erasure {
		return []string{Disputed, InCourt}
	}
	return []string{InCare, InCourt, ByLaw}
}

// changesRecord reports whether a kind waits for a person. All others only protect.
func changesRecord(kind feature.SubjectNoticeKind) bool {
	return kind == feature.Erasure || isNews(kind)
}

// isNews reports whether a kind tells something about the person.
func isNews(kind feature.SubjectNoticeKind) bool {
	return kind == feature.Correction || kind == feature.Died || kind == feature.Alive
}

// letterTerm is how long a holder has to answer a letter, as for a referral.
const letterTerm = 14 * 24 * time.Hour

// An Outcome is what one holder has done.
type Outcome struct {
	State      string      `json:"state" doc:"waiting, agreed, done, refused, nothing or dropped; of a line also sent, withheld, to write, posted or recalled"`
	Ground     string      `json:"ground,omitempty" doc:"Of a refusal: care, court, law or disputed"`
	By         domain.Role `json:"by,omitempty" doc:"Of the person who decided"`
	Decided    time.Time   `json:"decided,omitzero"`
	BackupsEnd time.Time   `json:"backupsEnd,omitzero" doc:"Of an erasure: when the last backup that holds the person has aged out"`
}

// A SubjectNotice is one wish or correction about one case, as this balai knows it.
type SubjectNotice struct {
	ID     string                    `json:"id"`
	Kind   feature.SubjectNoticeKind `json:"kind" doc:"withdrawal, restriction, correction, death, alive, erasure, hide, in error or reinstated"`
	Case   domain.CaseID             `json:"case,omitempty" doc:"It may be erased"`
	Number string                    `json:"number,omitempty" doc:"Of the case, or of what another balai gave"`
	Secret bool                      `json:"secret,omitempty"`
	From   domain.BalaiCode          `json:"from,omitempty" doc:"The balai that told of it; absent if it was recorded here, or may not be named"`
	Heard  bool                      `json:"heard,omitempty" doc:"Another balai told of it"`
	At     time.Time                 `json:"at"`
	Due    time.Time                 `json:"due"`
	Outcome
	Unseen bool              `json:"unseen,omitempty" doc:"It has taken effect here by itself, and the head has yet to see that"`
	Lines  []RecipientStatus `json:"lines,omitempty" doc:"One for each holder"`
}

// IsOpen reports whether anybody still has to do something about n.
func (n SubjectNotice) IsOpen() bool {
	return isOpen(n.State) || n.Unseen || slices.ContainsFunc(n.Lines, RecipientStatus.IsOpen)
}

// Deadline is the earliest by which something is to be done, or zero.
func (n SubjectNotice) Deadline() (first time.Time) {
	if isOpen(n.State) {
		first = n.Due
	}
	for _, l := range n.Lines {
		if l.IsOpen() && (first.IsZero() || l.Due.Before(first)) {
			first = l.Due
		}
	}
	return first
}

// A RecipientStatus is one holder, and what it has done about a wish.
type RecipientStatus struct {
	Holder    domain.BalaiCode `json:"holder,omitempty" doc:"Code of the balai or the partner; absent if it may not be named"`
	IsPartner bool             `json:"isPartner,omitempty"`
	Name      string           `json:"name,omitempty" doc:"Of a partner"`
	Ways      []string         `json:"ways" doc:"What it holds: file, referral, order, request, request origin, letter, proposal or contact"`
	Via       domain.BalaiCode `json:"via,omitempty" doc:"The other balai that gave it something, and tells it"`
	Outcome
	Due      time.Time `json:"due,omitzero"`
	ByLetter bool      `json:"byLetter,omitempty" doc:"It has no program that can be told"`
	OnlyHide bool      `json:"onlyHide,omitempty" doc:"It does not know the person's secret, and is asked only to hide what it has"`
}

// IsOpen reports whether the holder has yet to answer.
func (s RecipientStatus) IsOpen() bool { return isOpen(s.State) }

// isTold reports whether the holder is a balai that gets the word.
func (s RecipientStatus) isTold() bool {
	return !s.IsPartner && s.State != Withheld && s.State != Recalled
}

func (s RecipientStatus) hasFile() bool { return slices.Contains(s.Ways, feature.TheFile) }

// News is a row of WishWords: what a correction or a death says. It goes with the case.
type News struct {
	Claims   []domain.IdentityDetail `json:"claims,omitempty"`
	Died     domain.Day              `json:"died,omitempty"`
	Initials string                  `json:"initials,omitempty" doc:"For a holder that was given no name"`
	AgeBand  string                  `json:"ageBand,omitempty"`
}

var wishWordsTable = stored.Table[News]{Name: table.WishWords}

// row is a row of table.Wishes. Its lines are only those that this balai tells.
type row struct {
	SubjectNotice
	Wire   string `json:"wire"`            // the same at each holder
	Sheet  string `json:"sheet,omitempty"` // the same for all cases of a person who spoke here
	Owner  string `json:"owner,omitempty"` // of its News
	Hidden bool   `json:"hidden,omitempty"`

	Consent domain.ConsentID `json:"consent,omitempty"`
	AllUse  bool             `json:"allUse,omitempty"` // that consent was to any processing

	Retraction *revocation.Retraction `json:"retraction,omitempty"`

	Things []keptThing        `json:"things,omitempty"` // that this balai holds of others
	Proof  string             `json:"proof,omitempty"`  // that it had the file
	Askers []asker            `json:"askers,omitempty"`
	First  bool               `json:"first,omitempty"` // the person spoke here
	Told   []domain.BalaiCode `json:"told,omitempty"`  // the balai with the file that somebody tells in full

	Given map[domain.BalaiCode]given `json:"given,omitempty"` // by the holder of a line

	Signature revocation.Signature `json:"sig,omitzero"`     // of the origin
	Pending   revocation.Pending   `json:"pending,omitzero"` // what could not be carried out

	Says     string `json:"no,omitempty"`       // its line in the list at the backup peers: see asRevocation
	Unlisted bool   `json:"unlisted,omitempty"` // that line is not renewed: see saveFor
	Unsaid   bool   `json:"unsaid,omitempty"`   // it was repeated after a restore, and its holders are yet to hear it
	Lost     bool   `json:"lost,omitempty"`     // and the restored store did not have its case
}

var wishesTable = stored.Table[row]{Name: table.Wishes}

type keptThing struct {
	feature.Thing
	From  domain.BalaiCode `json:"from"`
	Owner string           `json:"owner"`
	Path  string           `json:"path,omitempty"`
}

// An asker is a balai that waits for the answer of this one.
type asker struct {
	Balai   domain.BalaiCode   `json:"balai"`
	Row     string             `json:"row"`            // its id there
	Name    string             `json:"name,omitempty"` // of what it asked for
	First   bool               `json:"first,omitempty"`
	Tells   []domain.BalaiCode `json:"tells,omitempty"`   // it has their answers from themselves
	Unknown bool               `json:"unknown,omitempty"` // it named a way that this program does not know
}

// given is what lies behind a line.
type given struct {
	Things []feature.Thing   `json:"things"`
	Since  time.Time         `json:"since"` // when it got the first
	Papers []string          `json:"papers,omitempty"`
	Letter letter.Numbered   `json:"letter,omitzero"` // by which it is told
	Said   time.Time         `json:"said,omitzero"`
	Heard  []RecipientStatus `json:"heard,omitempty"` // of those whom it has told in turn

	Kinds          []domain.DetailKind `json:"kinds,omitempty"`     // of a correction: those that it was given
	NeedsNoConsent bool                `json:"noConsent,omitempty"` // it was given them on another basis
}

func (r *row) line(holder domain.BalaiCode) *RecipientStatus {
	if i := slices.IndexFunc(r.Lines, func(l RecipientStatus) bool { return l.Holder == holder }); i >= 0 {
		return &r.Lines[i]
	}
	return nil
}

func isFile(t feature.Thing) bool { return t.Way == feature.TheFile }

func digest(parts ...string) string {
	sum := sha256.Sum256([]byte("wish\x00" + strings.Join(parts, "\x00")))
	return hex.EncodeToString(sum[:16])
}

var errNoNotice = domain.NotFound.Because("there is no such record")

func load(tx domain.Tx, id string) (r row, found bool, err error) {
	if domain.IsID(id) {
		found, err = wishesTable.Get(tx, domain.NodeOwner, id, &r)
	}
	return r, found && err == nil, err
}

func (r *row) put(tx domain.Tx) (err error) {
	if !r.Unlisted {
		r.Says, err = r.asRevocation()
	}
	if err != nil {
		return err
	}
	return wishesTable.Put(tx, domain.NodeOwner, r.ID, *r)
}

// rowsWhere returns the oldest first.
func rowsWhere(tx domain.Tx, want func(row) bool) ([]row, error) {
	all, err := wishesTable.Rows(tx, domain.NodeOwner)
	all = slices.DeleteFunc(all, func(r row) bool { return !want(r) })
	slices.SortStableFunc(all, func(a, b row) int { return a.At.Compare(b.At) })
	return all, err
}

func (r *row) news(tx domain.Tx) (n News, found bool, err error) {
	if r.Owner != "" {
		found, err = wishWordsTable.Get(tx, r.Owner, r.ID, &n)
	}
	return n, found, err
}

// caseHere returns the zero Case for one that was erased, and for a wish without one.
func caseHere(tx domain.Tx, id domain.CaseID) (domain.Case, error) {
	if id == "" {
		return domain.Case{}, nil
	}
	if reader, ok := tx.(*domain.GuardedTx); ok {
		c, _, err := reader.Listed(domain.KeepPrivacy, id)
		return c, err
	}
	c, err := domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) {
		return domain.Case{}, nil
	}
	return c, err
}
