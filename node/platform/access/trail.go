package access

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// AuditTrail is the audit trail of a node: every view, search, change, export and
// denial, as a chain of hashes in which no line can be changed, taken out or
// put in unseen. Its head is to be anchored where this node cannot change it.
//
// The trail says who did what to which id. It holds no content of a case.
type AuditTrail struct {
	Clock func() time.Time // for lines without a time; nil: time.Now
	Zone  *time.Location   // of the days by which reads in lists are folded; nil: UTC
}

// storedLine is a row of Audit.
type storedLine struct {
	domain.AuditEntry
	Covers string `json:"cases,omitempty"`
}

var auditTable = stored.Table[storedLine]{Name: table.Audit}

func storedAs(line domain.AuditEntry) storedLine { return storedLine{line, line.Cases} }

func (s storedLine) line() domain.AuditEntry {
	s.Cases = s.Covers
	return s.AuditEntry
}

// trailHead is the row in Settings that says where the chain ends.
type trailHead struct {
	Count uint64 `json:"count"`
	Hash  string `json:"hash"`
}

var trailHeadRow = stored.Setting[trailHead]{ID: "audit head"}

// Record appends line in tx, so that the act and its line are durable together
// or not at all. Seq, Prev and Hash are set here, and At if it is zero.
func (t AuditTrail) Record(tx domain.Tx, line domain.AuditEntry) error {
	var head trailHead
	if _, err := trailHeadRow.Get(tx, &head); err != nil {
		return fmt.Errorf("audit head: %w", err)
	}
	if line.At.IsZero() {
		line.At = t.now()
	}
	line = tidy(line)
	line.Seq, line.Prev = head.Count+1, head.Hash
	hash, err := digest(line)
	if err != nil {
		return err
	}
	line.Hash = hash
	if err := auditTable.Put(tx, domain.NodeOwner, lineID(line.Seq), storedAs(line)); err != nil {
		return fmt.Errorf("audit line: %w", err)
	}
	if err := t.index(tx, line); err != nil {
		return fmt.Errorf("audit line of a case: %w", err)
	}
	if err := t.indexListed(tx, line); err != nil {
		return fmt.Errorf("audit line of a list: %w", err)
	}
	head = trailHead{Count: line.Seq, Hash: line.Hash}
	return trailHeadRow.Put(tx, head)
}

// CopyOfRow lets the store keep the head decoded: nearly every update reads it.
func (h trailHead) CopyOfRow() any { return h }

// index files a line under its case. A denied line, or a look at the trail, may name a case that
// never was; it is not filed, because the first row of an owner makes a key for it,
// and guessing ids must not make keys.
func (t AuditTrail) index(tx domain.Tx, line domain.AuditEntry) error {
	if line.Case == "" {
		return nil
	}
	if line.Outcome != domain.Done || line.Act == string(domain.ReadAudit) {
		if _, err := domain.UnopenedCase(tx, line.Case); errors.Is(err, domain.NotFound) {
			return nil
		} else if err != nil {
			return err
		}
	}
	return linesByCaseTable.Put(tx, line.Case, lineID(line.Seq), struct{}{})
}

// Head returns how many lines there are and the hash of the last one, "" if
// there is none.
func (t AuditTrail) Head(tx domain.Tx) (count uint64, hash string, err error) {
	var head trailHead
	if _, err := trailHeadRow.Get(tx, &head); err != nil {
		return 0, "", fmt.Errorf("audit head: %w", err)
	}
	return head.Count, head.Hash, nil
}

func (t AuditTrail) now() time.Time {
	if t.Clock == nil {
		return time.Now()
	}
	return t.Clock()
}

// lineOf is a line about something that by did.
func lineOf(by domain.Actor, act, outcome, why string) domain.AuditEntry {
	line := by.Did(domain.Action(act), "")
	line.Outcome, line.Why = outcome, why
	return line
}

// lineID is the row of line seq: sixteen hex digits sort as numbers do.
func lineID(seq uint64) string {
	var raw [8]byte
	binary.BigEndian.PutUint64(raw[:], seq)
	return hex.EncodeToString(raw[:])
}

// digest is the hash of a line: SHA-256 over the hash before it and the line's
// JSON with an empty hash. Fields of a line may be added later only with
// omitempty, else old lines no longer add up.
func digest(line domain.AuditEntry) (string, error) {
	line.Hash = ""
	b, err := json.Marshal(storedAs(line))
	if err != nil {
		return "", fmt.Errorf("encode audit line %d: %w", line.Seq, err)
	}
	sum := sha256.New()
	sum.Write([]byte(line.Prev))
	sum.Write(b)
	return hex.EncodeToString(sum.Sum(nil)), nil
}

// tidy makes a line that reads back from JSON as it was written: UTC, and no
// bytes that are not text. Without it an odd byte would break the chain. It goes
// by the type of a field, so that a field added later is not forgotten.
func tidy(line domain.AuditEntry) domain.AuditEntry {
	line.At = line.At.UTC().Round(0)
	fields := reflect.ValueOf(&line).Elem()
	for i := range fields.NumField() {
		if f := fields.Field(i); f.Kind() == reflect.String {
			f.SetString(strings.ToValidUTF8(f.String(), "\uFFFD"))
		}
	}
	return line
}

// LineOrZero reads line seq of the trail. It returns the zero line if there is none.
func LineOrZero(tx domain.Tx, seq uint64) (domain.AuditEntry, error) {
	row, err := auditTable.Row(tx, domain.NodeOwner, lineID(seq))
	return row.line(), err
}

// getLine reads line seq of the trail. The error is *Broken if it is missing.
func getLine(tx domain.Tx, seq uint64) (domain.AuditEntry, error) {
	row, err := auditTable.Need(tx, domain.NodeOwner, lineID(seq), &Broken{seq, "it is missing"})
	return row.line(), err
}
