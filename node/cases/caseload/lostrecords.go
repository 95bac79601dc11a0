package caseload

import (
	"encoding/json"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
)

// FindLostRecords has the supervisor look at each retraction that may have lost a record. Up to release 0.6, taking back
// a change of a stay or a plan removed the whole record, and taking back a refusal left the consents ended.
func FindLostRecords(tx domain.Tx, here domain.BalaiCode) error {
	rows, err := RetractionsTable.Where(tx, func(row RetractionRow) bool {
		isOfEarlierRelease := row.Change == "" && !row.KeptVersions
		removedRowsHere := row.Balai == here && !row.Until.IsZero()
		return row.InForce() && isOfEarlierRelease && removedRowsHere
	})
	if err != nil {
		return err
	}
	for _, row := range rows {
		if err := markIfLost(tx, row); err != nil {
			return err
		}
	}
	return nil
}

func markIfLost(tx domain.Tx, row RetractionRow) error {
	c, err := domain.CaseOf(tx, row.Case)
	if errors.Is(err, domain.NotFound) {
		return nil
	}
	if err != nil || c.State == domain.HandedOver || c.RegisteredInError() {
		return err
	}
	switch row.Rows[0].Table {
	case table.Stays:
		row.Lost, err = heldChanged[care.Stay](tx, row)
	case table.Plans:
		row.Lost, err = heldChanged[care.Plan](tx, row)
	case table.Consents:
		row.Lost, err = endedTrueConsent(tx, row)
	}
	if err != nil || !row.Lost {
		return err
	}
	row.ToReview = true
	return row.put(tx)
}

// heldChanged reports whether a retracted record had been changed. Once its content is destroyed, it may have been.
func heldChanged[T care.Checked](tx domain.Tx, row RetractionRow) (bool, error) {
	held, err := retractedRowsTable.Row(tx, row.Case, row.ID)
	if err != nil || row.Destroyed || len(held) == 0 {
		return row.Destroyed, err
	}
	var record care.Record[T]
	err = json.Unmarshal(held[0].Row, &record)
	return showsChange(record.Data), err
}

// endedTrueConsent reports whether a retracted refusal had ended a consent, for which none was recorded since.
func endedTrueConsent(tx domain.Tx, row RetractionRow) (bool, error) {
	consents, err := domain.ConsentsTable.Rows(tx, row.Case)
	refusal, _ := domain.First(consents, func(c domain.Consent) bool { return c.Refused && string(c.ID) == row.Rows[0].Key })
	if refusal.ID == "" {
		return false, err
	}
	for _, ended := range consents {
		isTrueConsent := !ended.Refused && !ended.InError
		if !isTrueConsent || !ended.Withdrawn.Equal(refusal.Withdrawn) {
			continue
		}
		replaces := func(c domain.Consent) bool { return c.Withdrawn.IsZero() && ended.Concerns(c) }
		if !slices.ContainsFunc(consents, replaces) {
			return true, err
		}
	}
	return false, err
}
