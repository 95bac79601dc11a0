package formdrafts

import (
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// ErrTooMany refuses a new draft at the limit of its kind. A change to a draft is never refused.
var ErrTooMany = domain.Conflict.Because("you have too many drafts, so this one is not kept; save or discard some of them")

// HeldRequest begins the form name of a draft that holds a request while its user gives the password.
const HeldRequest = "_maksud"

// MaxSize is the size of one draft in bytes.
const MaxSize = 256 << 10

// The limits of one user. Each kind has its own, so that half-typed forms take no room from a visit or a signature.
const (
	maxDrafts = 200 // typed forms
	maxVisits = 200
	maxHeld   = 20
	maxParts  = 200 // under one case
)

// A kind of draft is known from its name, so counting drafts reads none of them.
type kind int

const (
	typedForm kind = iota
	unfiledVisit
	heldRequest
	formPart // what a form says about one of several people, kept under that person's case
)

var limits = map[kind]int{typedForm: maxDrafts, unfiledVisit: maxVisits, heldRequest: maxHeld, formPart: maxParts}

func (d Draft) kind() kind {
	switch {
	case d.IsVisit():
		return unfiledVisit
	case d.Case == "" && strings.HasPrefix(d.Form, HeldRequest):
		return heldRequest
	case d.IsInternal():
		return formPart
	}
	return typedForm
}

// IsTyped reports whether d is a form that its user was typing. Only the node makes drafts of the other kinds.
func (d Draft) IsTyped() bool { return d.kind() == typedForm }

// CheckRoomForVisit returns ErrTooMany if the writer of an unfiled visit has reached the limit.
func CheckRoomForVisit(tx domain.Tx, visit Draft) error { return checkRoom(tx, visit, nil) }

// checkRoom refuses d if it would be one more than its kind allows. inCases is the result of Service.InCases.
func checkRoom(tx domain.Tx, d Draft, inCases [][2]string) error {
	owner, others := d.Case, 0
	if d.IsTyped() {
		owner, others = domain.NodeOwner, len(inCases)
	}
	names, err := formNames(tx, owner, d.By)
	if err != nil {
		return err
	}
	if owner == d.Case && slices.Contains(names, d.Form) { // d replaces a draft that has expired
		return nil
	}
	for _, name := range names {
		if (Draft{Form: name, Case: owner}).kind() == d.kind() {
			others++
		}
	}
	if others >= limits[d.kind()] {
		return ErrTooMany
	}
	return nil
}

// formNames lists the drafts that a user has under one owner, without reading them.
func formNames(tx domain.Tx, owner domain.CaseID, by domain.UserID) (names []string, err error) {
	prefix := RowID(by, "")
	err = stored.EachID(tx, table.Drafts, owner, prefix, func(id string) (bool, error) {
		name, isOwn := strings.CutPrefix(id, prefix)
		if isOwn {
			names = append(names, name)
		}
		return isOwn, nil
	})
	return names, err
}

// forgetOldestHeld makes room for one more held request.
func forgetOldestHeld(tx domain.Tx, by domain.UserID) error {
	held, err := headersOutsideCases(tx, by, HeldRequest)
	if err != nil {
		return err
	}
	slices.SortFunc(held, func(a, b Draft) int { return b.At.Compare(a.At) })
	for _, old := range held[min(len(held), maxHeld-1):] {
		if err := tx.Delete(table.Drafts, domain.NodeOwner, RowID(by, old.Form)); err != nil {
			return err
		}
	}
	return nil
}
