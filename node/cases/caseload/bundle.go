package caseload

import (
	"time"

	"serasi/node/cases/letter"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
	"serasi/node/domain/revocation"
)

// A Bundle is a case file as it travels: all that the balai that receives it
// needs. The contents of the documents travel beside it, by digest.
type Bundle struct {
	Format    int                   `json:"format"` // 1
	Balai     domain.BalaiCode      `json:"balai"`  // who packed it
	Case      domain.Case           `json:"case"`
	Person    domain.Person         `json:"person"`
	Steps     []domain.HistoryEntry `json:"steps,omitempty"`
	Notes     []domain.Note         `json:"notes,omitempty"`
	Documents []domain.Document     `json:"documents,omitempty"`
	Consents  []domain.Consent      `json:"consents,omitempty"`
	Filled    forms.FilledForms     `json:"filled,omitzero"`
	Care      care.Care             `json:"care,omitzero"`
	Letters   []letter.Letter       `json:"letters,omitempty"` // signed ones, of whichever balai

	Retractions []revocation.Retraction `json:"retractions,omitempty"`

	Succession *Succession `json:"succession,omitempty"`

	Holds []privacy.SentHold `json:"holds,omitempty"` // on erasure; release 1.1 drops them

	// KeepsAlert is false if the sender's program drops Case.Alert: an empty one then deletes nothing.
	KeepsAlert bool `json:"keepsAlert,omitempty"`
}

// BundleFormat is the format of a Bundle that this program writes and reads.
const BundleFormat = 1

// A VersionStamp says how a case and its person stood when they were packed. A case
// whose marks differ has changed and must be packed again.
type VersionStamp struct {
	Case   uint64 `json:"case"`   // Case.Revision
	Person uint64 `json:"person"` // Person.Version

	Records uint64 `json:"records,omitempty"` // sum of the versions in Care.More, whichever feature wrote them

	Again bool `json:"again,omitempty" doc:"It was imported as a further stay, and person is of its own row"`
}

// Mark returns the mark of what b holds.
func (b Bundle) Mark() VersionStamp {
	mark := VersionStamp{Case: b.Case.Revision, Person: b.Person.Version}
	for _, list := range (care.Care{More: b.Care.More}).All() {
		for _, r := range list {
			mark.Records += r.Version
		}
	}
	return mark
}

// An Arrival says how a bundle came, and under which names its parts already
// lie in the store here.
type Arrival struct {
	Case    domain.CaseID                // id the case gets here, if its handle is new; the blobs belong to it
	Handoff domain.HandoffID             // the transfer
	From    domain.BalaiCode             // the balai that sealed the packet, as the ledger has it
	Epoch   uint64                       // custody epoch as last pulled
	Blobs   map[domain.DocumentID]string // blob of each document
	Old     bool                         // the case stands as it should: what is new in the bundle is added, and nothing moves
}

// Owed says what of a case another balai does not have, as far as is known here.
type Owed struct {
	Handoff domain.HandoffID    // the transfer that took the file there, or should have
	Has     []domain.DocumentID // documents that went with the file; nil: not known
	Since   time.Time           // if the transfer was forgotten here: all text counts, and the documents from then on
}

// Addenda are what came to a case after it was packed for a transfer. They follow
// the packet, and never change what was offered.
type Addenda struct {
	Handoff   domain.HandoffID  `json:"handoff"`
	Notes     []domain.Note     `json:"notes,omitempty"`
	Documents []domain.Document `json:"documents,omitempty"`
	Consents  []domain.Consent  `json:"consents,omitempty"` // given or withdrawn meanwhile

	Filled  forms.FilledForms       `json:"filled,omitzero"` // forms that were begun meanwhile
	Care    care.Care               `json:"care,omitzero"`
	Letters []letter.Letter         `json:"letters,omitempty"` // signed until then
	Claims  []domain.IdentityDetail `json:"claims,omitempty"`  // what the person said meanwhile, if the transfer was forgotten

	Retractions []revocation.Retraction `json:"retractions,omitempty"`
	Succession  *Succession             `json:"succession,omitempty"`

	// Package handoff sets these from what the other balai says, and only if they are news here.
	NewGroups []domain.ConfidentialityGroup `json:"-"`
	NewDeath  *domain.Day                   `json:"-"` // an empty day takes a death back

	ToldGroups []domain.ConfidentialityGroup `json:"-"` // those that the other end of an open transfer has from this balai
	ToldDeath  DeathEntry                    `json:"-"` // also if the death itself came earlier, by another route
}

// Empty reports whether there is nothing to send.
func (a Addenda) Empty() bool {
	rows := len(a.Notes) + len(a.Documents) + len(a.Consents) + len(a.Letters) + len(a.Filled.Sheets) + len(a.Claims) + len(a.Retractions)
	return rows == 0 && a.Care.IsZero() && a.Succession == nil
}

// Check returns what is wrong with b, which another balai made: ids, sizes and
// every row of it. Codes are checked for shape only, because the sender may
// have a newer list.
func (b Bundle) Check() []domain.FieldError {
	var f domain.Checker
	if b.Format != BundleFormat {
		f.Addf("format", "is %d; this node reads %d", b.Format, BundleFormat)
		return f
	}
	f.NeedBalai("balai", b.Balai)
	f.Within("case", b.Case.Check(nil))
	f.NeedID("case.handle", b.Case.Handle)
	if !domain.IsID(string(b.Person.ID)) || b.Case.Person != b.Person.ID {
		f.Addf("person.id", "is not the id of the person of the case")
	}
	if !b.Case.Stage.Valid() {
		f.Addf("case.stage", "must be 1 to 7")
	}
	f.Text("case.number", b.Case.Number, domain.MaxValue)
	// Merging compares each claim with all others, so their number needs a limit.
	if n := len(b.Person.Claims); n > 10*domain.MaxIdentityDetails {
		f.Addf("person.claims", "are %d; at most %d are possible", n, 10*domain.MaxIdentityDetails)
		return f
	}
	if n := len(b.Steps); n > domain.MaxRows {
		f.Addf("steps", "are %d; at most %d are possible", n, domain.MaxRows)
		return f
	}
	for i, c := range b.Person.Claims {
		f.Within(domain.IndexedFieldName("person.claims", i), c.Check())
	}
	for i, s := range b.Steps {
		f.Within(domain.IndexedFieldName("steps", i), s.Check())
	}
	f = append(f, privacy.CheckSentHolds(b.Holds)...)
	return append(f, Addenda{
		Notes: b.Notes, Documents: b.Documents, Consents: b.Consents, Filled: b.Filled, Care: b.Care, Letters: b.Letters,
		Retractions: b.Retractions, Succession: b.Succession,
	}.rows()...)
}

// Check returns what is wrong with a, which another balai made.
func (a Addenda) Check() []domain.FieldError {
	var f domain.Checker
	f.NeedID("handoff", string(a.Handoff))
	if len(a.Claims) > domain.MaxRows {
		f.Addf("claims", "are %d; at most %d are possible", len(a.Claims), domain.MaxRows)
		return f
	}
	for i, c := range a.Claims {
		f.Within(domain.IndexedFieldName("claims", i), c.Check())
	}
	return append(f, a.rows()...)
}

func (a Addenda) rows() []domain.FieldError {
	var f domain.Checker
	if n := len(a.Notes) + len(a.Documents) + len(a.Consents); n > domain.MaxRows {
		f.Addf("notes", "and documents and consents are %d; at most %d are possible", n, domain.MaxRows)
		return f
	}
	for i, n := range a.Notes {
		f.Row("notes", i, string(n.ID), n.Balai, n.Check())
	}
	for i, d := range a.Documents {
		f.Row("documents", i, string(d.ID), d.Balai, d.Check())
		if d.Digest == "" {
			f.Addf(domain.IndexedFieldName("documents", i)+".digest", "is missing")
		}
	}
	for i, c := range a.Consents {
		f.Row("consents", i, string(c.ID), c.Balai, c.Check())
	}
	f = append(f, a.Filled.Check()...)
	f = append(f, a.Care.Check()...)
	f.Within("succession", a.Succession.check())
	f = append(f, checkRetractions(a.Retractions)...)
	if len(a.Letters) > domain.MaxRows {
		f.Addf("letters", "are %d; at most %d are possible", len(a.Letters), domain.MaxRows)
		return f
	}
	for i, l := range a.Letters {
		f.Row("letters", i, string(l.ID), l.Balai, l.CheckReceived())
	}
	return f
}

// Summary returns what of b may be told to the balai that is asked to take the
// person (data level "Tingkat 1"): no name, no number, no address, no day of
// birth. Why, what is wanted and what was given are for the caller to add.
func (b Bundle) Summary(at time.Time) referral.Summary {
	// not nil: an empty list says "no groups"
	groups := append([]domain.ConfidentialityGroup{}, b.AssessedCase().WithConfidentiality(domain.Case{}).Confidentiality...)
	s := referral.Summary{
		Initials:        b.Person.Initials(),
		AgeBand:         b.Person.AgeBand(at),
		Sex:             b.Person.Value(domain.DetailSex),
		Cluster:         b.Case.Cluster,
		PPKS:            b.Case.PPKS,
		Ragam:           b.Case.Ragam,
		Urgency:         b.Case.Urgency,
		Basis:           b.Case.Basis,
		Number:          b.Case.Number,
		Pages:           len(b.Documents),
		Confidentiality: &groups,

		AgeEstimate: referral.AgeEstimateOf(b.Person, at),
	}
	if r := b.Person.Value(domain.DetailRegion); len(r) >= 5 {
		s.Region = r[:5] // the regency: a village would name too few people
	}
	for _, d := range b.Documents {
		s.Bytes += d.Size
	}
	return s
}

// AssessedCase is the case of b with Assessed filled in.
func (b Bundle) AssessedCase() domain.Case {
	b.Case.Assessed = forms.GroupsOfAnswers(b.Filled.Answers)
	return b.Case
}
