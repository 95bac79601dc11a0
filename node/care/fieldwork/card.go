package fieldwork

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// Reason says why an entry waits.
type Reason string

// The reasons. They are stored.
const (
	WriterLeft   Reason = "writer left"
	OtherSender  Reason = "other sender"
	PhoneLost    Reason = "phone lost"
	WrongClock   Reason = "clock"
	DoubtfulDay  Reason = "day"
	RepeatedAid  Reason = "repeated aid"
	Duplicate    Reason = "duplicate"
	AfterErasure Reason = "erasure"      // the node keeps no name of an erased person, so only people can tell
	FormChanged  Reason = "form changed" // only of entries that an earlier release held back
	NewerAnswers Reason = "newer answers"
	PersonWaits  Reason = "person waits"
	UnknownCase  Reason = "unknown case"
	NoAccess     Reason = "no access"
	Refused      Reason = "refused"
	Ready        Reason = "ready" // its person is registered now, or its reader may not know what else it waits for
)

// IsAboutPhone reports whether r usually holds for all entries of a phone, so that a person decides about them together.
func (r Reason) IsAboutPhone() bool {
	return slices.Contains([]Reason{WriterLeft, OtherSender, PhoneLost, WrongClock}, r)
}

// A Card describes a waiting entry without its content.
type Card struct {
	ID       string                        `json:"id"`
	Kind     EntryKind                     `json:"kind"`
	Writer   domain.UserID                 `json:"writer"`
	Case     domain.CaseID                 `json:"case,omitempty"`
	Parent   string                        `json:"parent,omitempty"`
	Owner    domain.CaseID                 `json:"owner,omitempty"` // whose key seals the content; empty: the node's
	At       time.Time                     `json:"at"`
	Received time.Time                     `json:"received"`
	Taken    bool                          `json:"taken,omitempty"` // the person was on the writer's phone, so the entry may follow a handover
	Danger   bool                          `json:"danger,omitempty"`
	Marked   bool                          `json:"marked,omitempty"` // its danger was raised in its case
	Groups   []domain.ConfidentialityGroup `json:"groups,omitempty"` // the grants that its content needs

	Doubts      []Reason            `json:"doubts,omitempty"` // found on arrival
	Accepted    []Reason            `json:"accepted,omitempty"`
	Reason      Reason              `json:"reason"`
	FieldErrors []domain.FieldError `json:"faults,omitempty"` // of Refused
}

var fieldCardsTable = stored.Table[Card]{Name: table.FieldCards}

// receiptRow says that an entry has arrived. Without a Card and unless Filed, it was discarded or erased.
type receiptRow struct {
	Filed bool          `json:"filed,omitempty"`
	Case  domain.CaseID `json:"case,omitempty"` // of a new person
}

var fieldReceiptsTable = stored.Table[receiptRow]{Name: table.FieldReceipts}

func (c Card) accepts(r Reason) bool { return slices.Contains(c.Accepted, r) }

func readCard(tx domain.Tx, id string) (Card, error) {
	return fieldCardsTable.Row(tx, domain.NodeOwner, id)
}

func childrenOf(tx domain.Tx, id string) ([]Card, error) {
	return fieldCardsTable.Where(tx, func(c Card) bool { return c.Parent == id && c.ID != id })
}

func (c Card) save(tx domain.Tx) error {
	return fieldCardsTable.Put(tx, domain.NodeOwner, c.ID, c)
}

func (c Card) entry(tx domain.Tx) (FieldEntry, error) {
	return fieldEntriesTable.Need(tx, c.Owner, c.ID, errNoRecord)
}

func (c Card) remove(tx domain.Tx) error {
	if err := tx.Delete(table.FieldEntries, string(c.Owner), c.ID); err != nil {
		return err
	}
	return tx.Delete(table.FieldCards, domain.NodeOwner, c.ID)
}

// discard also removes the entries that wait for the person whom c registers.
func (c Card) discard(tx domain.Tx) error {
	children, err := childrenOf(tx, c.ID)
	if err != nil {
		return err
	}
	for _, child := range children {
		if child.Case == "" {
			if err := child.remove(tx); err != nil {
				return err
			}
		}
	}
	return c.remove(tx)
}
