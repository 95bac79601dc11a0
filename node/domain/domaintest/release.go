package domaintest

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

// Release lets a test take the file of a case, however its person stands. It is zero for an unknown case.
func Release(tx domain.Tx, id domain.CaseID) disclosure.DisclosurePermit {
	r, _ := disclosure.AuthorizeDisclosure(tx, id, disclosure.ThePerson(), time.Time{})
	return r
}
