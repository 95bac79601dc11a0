package care

import (
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// What became of a dose. They are stored and travel: add, never rename.
const (
	DoseTaken    = "taken"
	DoseRefused  = "refused"
	DoseWithheld = "withheld" // it was not given: out of stock, fasting, asleep
	DoseSlip     = "slip"     // what was written is wrong, and the dose is open again
)

// DoseOutcomes are those that a stored Dose can have.
var DoseOutcomes = []string{DoseTaken, DoseRefused, DoseWithheld, DoseSlip}

// Further outcomes, which Dose.Encoded stores as DoseWithheld.
const (
	DoseUnknown   = "unknown"   // somebody has asked, and nobody knows
	DoseCancelled = "cancelled" // it is not to be given any more
)

// A Dose says what became of one medicine at one time. A correction is a further Dose with a higher step.
type Dose struct {
	Medicine ID        `json:"medicine"` // its line
	What     string    `json:"what"`     // its name and dose on that day
	Time     string    `json:"time"`     // when it was due; of a medicine for when it is needed: when it was given
	Outcome  string    `json:"outcome"`
	Remark   string    `json:"remark,omitempty"`
	Step     uint64    `json:"step"`
	At       time.Time `json:"at"` // when it was written

	GivenAt   time.Time `json:"givenAt,omitzero" doc:"When it happened. Absent in entries of release 0.5 and earlier"`
	Estimated bool      `json:"estimated,omitempty" doc:"Nobody has entered givenAt, so do not show it"`
	Giver     string    `json:"giver,omitempty" doc:"Who gave it, if not its author"`
	Extra     bool      `json:"extra,omitempty" doc:"It answers no due dose"`
	Replaces  string    `json:"replaces,omitempty" doc:"Opaque: the entries of other balai that it corrects"`
}

// A Round is the doses that one person wrote for one day. A row for each dose would, after some years,
// be more than a file can carry to another balai.
type Round struct {
	Day   domain.Day `json:"day"`
	Doses []Dose     `json:"doses"`
}

var RoundsTable = stored.Table[Record[Round]]{Name: table.Rounds}

// maxDoses bounds a Round.
const maxDoses = 500

// Check returns what is wrong with r.
func (r Round) Check() []domain.FieldError {
	var f domain.Checker
	f.NeedDay("day", r.Day)
	if len(r.Doses) > maxDoses {
		f.Addf("doses", "has %d entries; at most %d are possible", len(r.Doses), maxDoses)
		return f
	}
	for i, d := range r.Doses {
		f.Within(domain.IndexedFieldName("doses", i), d.Check())
	}
	return f
}

// Check returns what is wrong with d.
func (d Dose) Check() []domain.FieldError {
	var f domain.Checker
	f.NeedID("medicine", string(d.Medicine))
	f.Text("what", d.What, domain.MaxText)
	if !isTimeOfDay(d.Time) {
		f.Addf("time", "must be a time of day such as 09:30")
	}
	f.OneOf("outcome", d.Outcome, DoseOutcomes...)
	f.Text("remark", d.Remark, domain.MaxValue)
	f.Text("giver", d.Giver, domain.MaxValue)
	f.Text("replaces", d.Replaces, domain.MaxText)
	return f
}

// RoundPrefix begins the id of each Round of a day, so that a day is read without the years before it.
func RoundPrefix(day domain.Day) string { return strings.ReplaceAll(string(day), "-", "") }

// Release 0.5 refuses a file with an outcome that it does not know. These are stored as withheld, and their remark
// begins with words that programs read.
var outcomePrefixes = map[string]string{DoseUnknown: "[TIDAK DIKETAHUI apakah diberikan] ", DoseCancelled: "[DIBATALKAN] "}

// Encoded returns d as it is stored and sent.
func (d Dose) Encoded() Dose {
	if prefix, isNew := outcomePrefixes[d.Outcome]; isNew {
		d.Outcome, d.Remark = DoseWithheld, prefix+d.Remark
	}
	return d
}

// Decoded undoes Encoded.
func (d Dose) Decoded() Dose {
	if d.Outcome != DoseWithheld {
		return d
	}
	for outcome, prefix := range outcomePrefixes {
		if remark, found := strings.CutPrefix(d.Remark, prefix); found {
			d.Outcome, d.Remark = outcome, remark
			break
		}
	}
	return d
}
