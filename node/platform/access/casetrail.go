package access

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// listReads is a row of AuditByCase: the first line of each day on which one reader saw the case in a list.
// One row for a reader and a month keeps the trail small. Every other row is empty, and its id is its line.
type listReads struct {
	Day   int      `json:"d"` // of the last line
	Lines []uint64 `json:"l"`
}

var auditByCaseTable = stored.Table[listReads]{Name: table.AuditByCase}

// linesByCaseTable has the empty rows of that table, whose ids are those of lines in the audit trail.
var linesByCaseTable = stored.Table[struct{}]{Name: table.AuditByCase}

// listReadsPrefix begins the id of listReads. The month and the reader follow.
const listReadsPrefix = "l"

// indexListed files a line under each of the cases that it covers, unless its reader is there for that day.
func (t AuditTrail) indexListed(tx domain.Tx, line domain.AuditEntry) error {
	at := line.At.In(cmp.Or(t.Zone, time.UTC))
	rowID := listReadsPrefix + at.Format("0601") + string(line.User)
	for _, id := range line.Covered() {
		var row listReads
		found, err := auditByCaseTable.Get(tx, id, rowID, &row)
		if err != nil {
			return err
		}
		if row.Day == at.Day() {
			continue
		}
		if !found { // a first row would make a new key for a case that was erased since it was read
			if _, err := domain.UnopenedCase(tx, id); errors.Is(err, domain.NotFound) {
				continue
			} else if err != nil {
				return err
			}
		}
		row.Day, row.Lines = at.Day(), append(row.Lines, line.Seq)
		if err := auditByCaseTable.Put(tx, id, rowID, row); err != nil {
			return err
		}
	}
	return nil
}

// LinesOfCase returns the numbers of the audit lines about a case, the oldest first.
func LinesOfCase(tx domain.Tx, id domain.CaseID) (numbers []uint64, _ error) {
	err := auditByCaseTable.Scan(tx, id, "", func(rowID string, decode func(*listReads) error) (bool, error) {
		if strings.HasPrefix(rowID, listReadsPrefix) {
			var row listReads
			err := decode(&row)
			numbers = append(numbers, row.Lines...)
			return true, err
		}
		seq, err := strconv.ParseUint(rowID, 16, 64)
		numbers = append(numbers, seq)
		return true, err
	})
	if err != nil {
		return nil, fmt.Errorf("audit rows of a case: %w", err)
	}
	slices.Sort(numbers)
	return numbers, nil
}

// LineAt reads a line of the trail by its number. The error is *Broken if it is missing.
func LineAt(tx domain.Tx, seq uint64) (domain.AuditEntry, error) { return getLine(tx, seq) }

// listedPart is what the trail of a case calls a read among others.
const listedPart = "list"

// LineOfCase reads one of LinesOfCase. Of a line that only covers the case, it gives the reader and the time:
// the rest may tell of another case, or of why this one was on the list.
func LineOfCase(tx domain.Tx, id domain.CaseID, seq uint64) (domain.AuditEntry, error) {
	l, err := getLine(tx, seq)
	if err != nil || l.Case == id {
		l.Cases = ""
		return l, err
	}
	return domain.AuditEntry{
		Seq: l.Seq, At: l.At, User: l.User, Name: l.Name, Role: l.Role, Via: l.Via, Token: l.Token,
		Act: string(domain.ReadCase), What: listedPart, Case: id, Outcome: l.Outcome, Prev: l.Prev, Hash: l.Hash,
	}, nil
}
