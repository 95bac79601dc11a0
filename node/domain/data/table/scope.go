package table

import (
	"errors"
	"fmt"
)

// Scope says whom the rows of a case file are about. A person may have several cases, and
// package caseload reads across them only those tables that are about the person.
type Scope string

// The scopes.
const (
	CaseScope   Scope = "the case"
	PersonScope Scope = "the person"
	// MixedScope is for rows of the case of which a part is about the person, such as a dangerous answer in a form.
	MixedScope Scope = "the case and the person"
)

// FollowsPerson reports whether the rows count, wholly or in part, in the other cases of their person.
func (t Table) FollowsPerson() bool { return t.Scope == PersonScope || t.Scope == MixedScope }

// CheckScopes names each table of a case file that does not declare its scope.
func CheckScopes(tables []Table) (err error) {
	for _, t := range tables {
		if t.Holds == TheCase && t.Scope == "" {
			err = errors.Join(err, fmt.Errorf("table %q must be declared aboutCase, aboutPerson or aboutBoth", t.Name))
		}
	}
	return err
}

func aboutCase(t *Table)   { t.Scope = CaseScope }
func aboutPerson(t *Table) { t.Scope = PersonScope }
func aboutBoth(t *Table)   { t.Scope = MixedScope }
