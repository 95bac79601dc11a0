package caseload

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// An aidLog keeps each change of the aid that this balai gave in a case. Every way to change aid passes it:
// saveRecord, Settle, a retraction and its undo, and a registration that is taken back.
type aidLog struct{ f *caseTx }

type serviceRecord = care.Record[care.Service]

// AidNeedsReason is the fault of changing aid without a reason once its report is signed.
var AidNeedsReason = domain.FieldError{Field: "why", Words: "this aid is in a signed report; say why it changes"}

// isReportSigned reports whether the month, quarter or year of a day is signed. Package report writes these rows.
func isReportSigned(tx domain.Tx, day domain.Day) (bool, error) {
	if !day.Valid() {
		return false, nil
	}
	year, month := string(day[:4]), string(day[:7])
	number, _ := strconv.Atoi(string(day[5:7]))
	for _, row := range []struct {
		table table.Name
		id    string
	}{
		{table.Reports, month},
		{table.ReportRevisions, fmt.Sprintf("%s-Q%d/001", year, (number+2)/3)},
		{table.ReportRevisions, year + "/001"},
	} {
		signed := false
		err := stored.EachID(tx, row.table, domain.NodeOwner, row.id, func(id string) (bool, error) {
			signed = id == row.id // the row is large, so it is not decoded
			return false, nil
		})
		if signed || err != nil {
			return signed, err
		}
	}
	return false, nil
}

func (l aidLog) counts(r serviceRecord) bool { return r.Balai == l.f.cfg.Balai && r.Data.IsAid() }

// requireReason refuses an empty why if one of the days is in a signed report.
func (l aidLog) requireReason(why string, days ...domain.Day) error {
	if domain.Visible(why) != "" {
		return nil
	}
	for _, day := range days {
		signed, err := isReportSigned(l.f.tx, day)
		if err != nil {
			return err
		}
		if signed {
			return domain.JoinFieldErrors(AidNeedsReason)
		}
	}
	return nil
}

// changesOf returns the changes of one service, oldest first.
func (l aidLog) changesOf(service care.ID) ([]care.AidChange, error) {
	all, err := care.AidChangesTable.Rows(l.f.tx, l.f.c.ID)
	return slices.DeleteFunc(all, func(c care.AidChange) bool { return c.Service != service }), err
}

// versionOf names who wrote the facts of r. The record itself only has its last writer and its first time.
func (l aidLog) versionOf(r serviceRecord) (care.AidVersion, error) {
	version := care.AidVersion{AidFacts: r.Data.AidFacts(), By: r.By, At: r.Written}
	changes, err := l.changesOf(r.ID)
	for _, c := range changes {
		if c.After.Day != "" {
			version.By, version.At = c.After.By, c.After.At
		}
	}
	return version, err
}

func (l aidLog) add(change care.AidChange) error {
	n, err := count(l.f.tx, table.AidChanges, l.f.c.ID)
	if err != nil {
		return err
	}
	change.ID, change.At = fmt.Sprintf("%08d", n+1), l.f.now
	if change.By == "" {
		change.By = l.f.by
	}
	return put(l.f.tx, care.AidChangesTable, l.f.c.ID, change.ID, change)
}

// beforeSaving is called with a service that is about to be written.
func (l aidLog) beforeSaving(next serviceRecord) error {
	was, err := care.ServicesTable.Row(l.f.tx, l.f.c.ID, next.ID)
	if err != nil || !l.counts(was) && !l.counts(next) {
		return err
	}
	if was.ID == "" {
		return l.entered(next)
	}
	return l.edited(was, next)
}

// entered logs a new service only if it is late. That needs no reason: phones deliver such entries, and nothing is overwritten.
func (l aidLog) entered(service serviceRecord) error {
	signed, err := isReportSigned(l.f.tx, service.Data.Day)
	if err != nil || !signed {
		return err
	}
	return l.addWhole(service, care.AidAdded)
}

func (l aidLog) edited(was, next serviceRecord) (err error) {
	change := care.AidChange{Service: next.ID, Kind: care.AidEdited, Why: l.f.whyAidChanges}
	change.After = care.AidVersion{AidFacts: next.Data.AidFacts(), By: l.f.by, At: l.f.now}
	if change.Before, err = l.versionOf(was); err != nil {
		return err
	}
	if change.Before.AidFacts == change.After.AidFacts {
		if was.By == l.f.by {
			return nil
		}
		change.Kind, change.After = care.AidAnnotated, change.Before
		return l.add(change)
	}
	if err := l.requireReason(change.Why, change.Before.Day, change.After.Day); err != nil {
		return err
	}
	if err := l.add(change); err != nil {
		return err
	}
	if l.f.c.State != domain.Open && l.f.c.State != domain.Closed { // the history does not follow a transfer
		return nil
	}
	// The line has no typed word, because it stays if the service is retracted.
	line := fmt.Sprintf("Bantuan diralat: %s menjadi %s", aidInWords(change.Before.AidFacts), aidInWords(change.After.AidFacts))
	return l.f.writeHistory(line)
}

func aidInWords(facts care.AidFacts) string {
	rupiah := strconv.FormatInt(facts.Value, 10)
	for at := len(rupiah) - 3; at > 0; at -= 3 {
		rupiah = rupiah[:at] + "." + rupiah[at:]
	}
	if facts.Amount == 0 {
		return fmt.Sprintf("Rp%s (%s)", rupiah, facts.Day)
	}
	return fmt.Sprintf("Rp%s (%s, jumlah %d)", rupiah, facts.Day, facts.Amount)
}

// checkRetraction is for staff of this balai, who are about to retract an entry.
func (l aidLog) checkRetraction(e FileEntry, why string) error {
	if e.Kind != table.Services {
		return nil
	}
	r, err := care.ServicesTable.Row(l.f.tx, l.f.c.ID, e.ID)
	if err != nil || !l.counts(r) {
		return err
	}
	return l.requireReason(why, r.Data.Day)
}

// retracted is called after a removal, whichever balai asked for it.
func (l aidLog) retracted(r *removal, row *RetractionRow) error {
	for _, h := range r.held {
		if h.Table != table.Services {
			continue
		}
		var service serviceRecord
		if err := json.Unmarshal(h.Row, &service); err != nil {
			return err
		}
		if err := l.retractService(r, row, service); err != nil {
			return err
		}
	}
	return nil
}

// retractService keeps the numbers. What was typed about the service goes with it, because it may be about another person.
func (l aidLog) retractService(r *removal, row *RetractionRow, service serviceRecord) error {
	earlier, err := l.changesOf(service.ID)
	if err != nil || slices.ContainsFunc(earlier, func(c care.AidChange) bool { return c.Retraction == row.ID }) {
		return err // it came again from a balai that did not know of the retraction
	}
	for _, c := range earlier {
		if err := r.replace(care.AidChangesTable, c.ID, c, c.WithoutText()); err != nil {
			return err
		}
	}
	if !l.counts(service) || l.f.c.RegisteredInError() {
		return nil
	}
	before, err := l.versionOf(service)
	if err != nil {
		return err
	}
	change := care.AidChange{Service: service.ID, Kind: care.AidRetracted, Before: before, Retraction: row.ID, Reason: row.Reason}
	change = change.WithoutText()
	change.Why = row.Why
	if row.Balai == l.f.cfg.Balai {
		change.By = row.By
	}
	return l.add(change)
}

// putServiceBack undoes the retraction of a service.
func putServiceBack(f *caseTx, h heldRow) error {
	var service serviceRecord
	if err := json.Unmarshal(h.Row, &service); err != nil {
		return err
	}
	if err := f.putRowBack(h); err != nil || f.c.RegisteredInError() {
		return err
	}
	return aidLog{f}.addWhole(service, care.AidRestored)
}

// addWhole says that a whole service has begun or ceased to count.
func (l aidLog) addWhole(service serviceRecord, kind care.AidChangeKind) error {
	if !l.counts(service) {
		return nil
	}
	version, err := l.versionOf(service)
	if err != nil {
		return err
	}
	change := care.AidChange{Service: service.ID, Kind: kind, Why: l.f.whyAidChanges}
	if kind == care.AidVoided {
		change.Before = version
	} else {
		change.After = version
	}
	if kind == care.AidRestored { // an undo leaves the typed words where they were before, and nowhere else
		change = change.WithoutText()
	}
	return l.add(change)
}

// followRegistration is called before a case is saved. No report counts a case that was registered by mistake.
func (l aidLog) followRegistration() error {
	isMistake := l.f.c.RegisteredInError()
	if l.f.by == "" || l.f.c.State == domain.HandedOver || isMistake == l.f.was.RegisteredInError() {
		return nil
	}
	kind := care.AidRestored
	if isMistake {
		kind = care.AidVoided
	}
	services, err := care.RecordsOf(l.f.tx, care.ServicesTable, l.f.c.ID)
	if err != nil {
		return err
	}
	for _, service := range services {
		if err := l.addWhole(service, kind); err != nil {
			return err
		}
	}
	return nil
}

// takeWhy moves the reason out of a service, which never stores it.
func (l aidLog) takeWhy(s *care.Service) []domain.FieldError {
	var faults domain.Checker
	faults.Text("why", s.Why, domain.MaxValue)
	l.f.whyAidChanges, s.Why = strings.TrimSpace(s.Why), ""
	return faults
}
