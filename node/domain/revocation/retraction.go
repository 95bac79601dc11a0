package revocation

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// RetractionFormat is the version of a Retraction.
const RetractionFormat = 1

// MaxRetractedRows is how many rows one Retraction can name.
const MaxRetractedRows = 500

// Why an entry was a mistake. The words are stored and travel.
const (
	WrongPerson  = "wrong-person"
	WrongContent = "wrong-content"
	Duplicate    = "duplicate"
)

// Reasons lists them all.
var Reasons = []string{WrongPerson, WrongContent, Duplicate}

// A RowRef names a row of a case file in the same way at every balai.
type RowRef struct {
	Table table.Name `json:"t"`
	Key   string     `json:"k"`
}

// RefOf hashes an id that holds words, such as the name of a form's confidential section.
func RefOf(t table.Name, id string) RowRef {
	if domain.IsID(id) {
		return RowRef{t, id}
	}
	sum := sha256.Sum256([]byte(id))
	return RowRef{t, hex.EncodeToString(sum[:16])}
}

// RefOfClaim names a claim, which has no id. It uses only 16 bits of the value's hash, so that
// nobody can find a retracted NIK by trying all numbers.
func RefOfClaim(c domain.IdentityDetail) RowRef {
	value := sha256.Sum256([]byte(c.Value + "\x00" + c.Source))
	return RefOf(table.Persons, fmt.Sprintf("%s %s %d %x", c.Kind, c.Standing, c.At.UnixNano(), value[:2]))
}

// A Retraction says that an entry of a case file was entered in error. It goes to other balai and to
// the backup peers, so it holds ids and codes, and nothing that somebody typed.
type Retraction struct {
	Format int               `json:"v"`
	ID     string            `json:"id"`
	Rows   []RowRef          `json:"rows"` // the entry first; each balai finds for itself what rests on them
	Claim  domain.DetailKind `json:"claim,omitempty"`
	Reason string            `json:"reason"`
	By     domain.UserID     `json:"by,omitempty"`
	Balai  domain.BalaiCode  `json:"balai"`
	At     time.Time         `json:"at"`
	Undone time.Time         `json:"undone,omitzero"` // it is never cleared, so messages may come in any order
	Moved  bool              `json:"moved,omitempty"` // the entry is in another case now, so nobody keeps its content for an undo
}

var RetractionsTable = stored.ReadOnly[Retraction]{Name: table.Retractions}

// InForce reports whether r was not undone.
func (r Retraction) InForce() bool { return r.Undone.IsZero() }

// Names reports whether a row is one of r's.
func (r Retraction) Names(row RowRef) bool { return slices.Contains(r.Rows, row) }

// Check returns what is wrong with r. A later release may know more tables and reasons.
func (r Retraction) Check() []domain.FieldError {
	const maxCode = 40
	var f domain.Checker
	if r.Format != RetractionFormat {
		f.Addf("format", "is %d; this node reads %d", r.Format, RetractionFormat)
	}
	f.NeedID("id", r.ID)
	f.Text("claim", string(r.Claim), maxCode)
	f.Need("reason", r.Reason, maxCode)
	f.ID("by", string(r.By))
	f.NeedBalai("balai", r.Balai)
	if r.At.IsZero() || r.Encode() == "" {
		f.Addf("at", "is missing")
	}
	if len(r.Rows) == 0 || len(r.Rows) > MaxRetractedRows {
		f.Addf("rows", "must be 1 to %d", MaxRetractedRows)
		return f
	}
	for _, row := range r.Rows {
		f.Need("rows", string(row.Table), maxCode)
		f.NeedID("rows", row.Key)
	}
	return f
}

// Encode returns what an Effect says of r. It is empty if JSON cannot hold one of its times.
func (r Retraction) Encode() string {
	text, _ := json.Marshal(r)
	return string(text)
}

// ParseRetraction reads and checks what Encode wrote.
func ParseRetraction(says string) (r Retraction, err error) {
	if err := json.Unmarshal([]byte(says), &r); err != nil {
		return r, fmt.Errorf("read a retraction: %w", err)
	}
	return r, domain.JoinFieldErrors(r.Check()...)
}
