package caseload

import (
	"encoding/json"
	"fmt"

	"serasi/node/domain"
)

// FileSize measures the file of a case as it would travel. It has none of the content, so it needs no consent.
type FileSize struct {
	Record      int64 // bytes
	TooManyRows bool  // Bundle.Check would refuse it
}

// SizeOf measures the file of a case.
func (cs *Cases) SizeOf(tx domain.Tx, id domain.CaseID) (FileSize, error) {
	b, err := cs.bundle(tx, id)
	if err != nil {
		return FileSize{}, err
	}
	b = b.withoutLostDocuments()
	text, err := json.Marshal(b)
	if err != nil {
		return FileSize{}, fmt.Errorf("measure a case file: %w", err)
	}
	return FileSize{Record: int64(len(text)), TooManyRows: b.hasTooManyRows()}, nil
}

func (b Bundle) hasTooManyRows() bool {
	entries := len(b.Notes) + len(b.Documents) + len(b.Consents)
	forms := len(b.Filled.Sheets) + len(b.Filled.Answers)
	longest := max(len(b.Steps), entries, len(b.Letters), forms, b.Care.Rows())
	return longest > domain.MaxRows || len(b.Person.Claims) > 10*domain.MaxIdentityDetails || len(b.Retractions) > maxRetractions
}
