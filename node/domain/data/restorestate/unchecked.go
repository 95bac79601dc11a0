package restorestate

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// UncheckedRow, followed by the id of a case, is the row of Settings that holds its Unchecked.
var UncheckedRow = stored.Setting[Unchecked]{ID: "suspension of case "}

// Unchecked marks a case that may have lost its confidentiality, a restriction or a withdrawal, because some of its
// rows are older than others. The access check treats it as confidential in all groups, except for daily care.
type Unchecked struct {
	Case   domain.CaseID `json:"case"`
	Source time.Time     `json:"source"` // how far the older rows reach
	Since  time.Time     `json:"since"`
}

// IsSet is false for a case that needs no check.
func (u Unchecked) IsSet() bool { return u.Case != "" }

// Closes reports whether something that was written at a given time waits for the check.
func (u Unchecked) Closes(written time.Time) bool { return u.IsSet() && !written.Before(u.Source) }

// UncheckedOf returns the mark of a case, which is usually not set.
func UncheckedOf(tx stored.Tx, id domain.CaseID) (Unchecked, error) {
	return UncheckedRow.Of(id).Value(tx)
}

// AllUnchecked returns all marks. That of an erased case may be among them.
func AllUnchecked(tx stored.Tx) ([]Unchecked, error) {
	return UncheckedRow.Family(tx)
}

// MarkUnchecked stores a mark, unless the case has one.
func MarkUnchecked(tx domain.Tx, u Unchecked) error {
	earlier, err := UncheckedOf(tx, u.Case)
	if err != nil || earlier.IsSet() {
		return err
	}
	return UncheckedRow.Of(u.Case).Put(tx, u)
}

// ClearUnchecked removes the mark of a case.
func ClearUnchecked(tx domain.Tx, id domain.CaseID) error {
	return UncheckedRow.Of(id).Delete(tx)
}

// ErrUnchecked is the refusal of NotUnchecked.
var ErrUnchecked = domain.Forbidden.Because("parts of this case came back from an older copy. Its lead must check it first")

// NotUnchecked refuses what must wait for the check of a case.
func NotUnchecked(tx stored.Tx, id domain.CaseID) error {
	u, err := UncheckedOf(tx, id)
	if u.IsSet() {
		return ErrUnchecked
	}
	return err
}

// MaySend refuses to offer or refer a case that may be out of date.
func MaySend(tx stored.Tx, id domain.CaseID) error {
	if err := NotBehind(tx); err != nil {
		return err
	}
	return NotUnchecked(tx, id)
}
