package letter

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

// claimsKey names the part of a social report that lists every identity detail with its source.
const claimsKey = "claims"

// values is what a part says, without its labels.
func (p Part) values() string {
	lines := []string{p.Text}
	for _, row := range p.Rows {
		lines = append(lines, row.Value)
	}
	return strings.TrimSpace(strings.Join(lines, "\n"))
}

func (p Part) givesIdentity() bool { return p.Key == identityKey || p.Key == claimsKey }

// describesPerson is false for the standard wording, in which a phrase of an entry would be found by chance.
func (p Part) describesPerson() bool {
	return !slices.Contains([]string{"opening", "basis", "papers", "answer", "when", "sides", "data", "closing", coverKey}, p.Key)
}

// Quotes reports whether l has one of the phrases or identity details of an entry.
func (l Letter) Quotes(phrases []string, claims []domain.IdentityDetail) bool {
	hasPhrase := func(p Part) bool { return p.describesPerson() && copyrules.Quotes(p.values(), phrases...) }
	return slices.ContainsFunc(l.Parts, hasPhrase) || slices.ContainsFunc(claims, l.quotesClaim)
}

func (l Letter) quotesClaim(c domain.IdentityDetail) bool {
	value := ClaimRow(c.Kind, c.Value).Value
	person := domain.Person{Claims: []domain.IdentityDetail{c}}
	said := l.says(c.Kind, person)
	isListed := func(row Row) bool { return row.Name == claimWords[c.Kind] && strings.HasPrefix(row.Value, value+" (") }
	if said.Name == ageLabel {
		return said.Value == ageText(person, l.Signed())
	}
	return value != "" && said.Value == value || slices.ContainsFunc(partOf(l.Parts, claimsKey).Rows, isListed)
}

// IsValid reports whether l is signed, and neither revoked nor replaced.
func (l Letter) IsValid() bool { return l.State.Final() && l.Revoked.IsZero() && l.ReplacedBy == "" }

// A Quoted is the part of a row of table.Retractions that says which signed letters quote the entry.
type Quoted struct {
	Origin   feature.EntryOrigin `json:"origin,omitzero"`
	QuotedBy []ID                `json:"quotedBy,omitzero"` // nil: only the numbers in Origin are known
}

var QuotedRetractionsTable = stored.ReadOnly[Quoted]{Name: table.Retractions}

// Includes reports whether l is one of these letters.
func (q Quoted) Includes(l Letter) bool {
	if q.QuotedBy == nil {
		return slices.Contains(q.Origin.Letters, l.Number)
	}
	return slices.Contains(q.QuotedBy, l.ID)
}

// quotesRetracted reports whether the letter of f is valid, and quotes an entry that was entered in error.
func (f *file) quotesRetracted() (bool, error) {
	if f.c == nil || !f.l.IsValid() {
		return false, nil
	}
	quotes := false
	err := QuotedRetractionsTable.Each(f.tx, f.c.ID, "", func(id string, q Quoted) error {
		if quotes || !q.Includes(f.l) {
			return nil
		}
		r, err := revocation.RetractionsTable.Row(f.tx, f.c.ID, id)
		quotes = r.InForce()
		return err
	})
	return quotes, err
}

// answerRetracted takes a retracted entry out of the drafts at once. A draft that quotes it in the
// writer's own words goes back to the writer.
func (svc *Service) answerRetracted(tx domain.Tx, fact feature.Retracted) error {
	rows, err := letterRowsTable.Rows(tx, fact.Case.ID)
	for _, row := range rows {
		f := &file{tx: tx, owner: string(fact.Case.ID), l: row.Letter, source: row.Source, c: &fact.Case}
		changed, failed := svc.follow(f, fact.Phrases...)
		switch {
		case changed:
			failed = f.save()
		case failed == nil && f.source != nil && !f.l.State.Final(): // its source may have held the entry
			failed = f.put()
		}
		err = cmp.Or(err, failed)
	}
	return err
}
