package programme

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// listedClaims returns what the list of names for a programme says of a person.
func listedClaims(programme string, p domain.Person) map[domain.DetailKind]string {
	kinds := []domain.DetailKind{
		domain.DetailName, domain.DetailNIK, domain.DetailKK, domain.DetailSex,
		domain.DetailBirthplace, domain.DetailBorn, domain.DetailAddress,
	}
	if p.Value(domain.DetailName) == "" {
		kinds = append(kinds, domain.DetailAlias)
	}
	if p.Value(domain.DetailAddress) == "" {
		kinds = append(kinds, domain.DetailRegion)
	}
	if slices.Contains(care.CivilKinds, programme) {
		kinds = append(kinds, domain.DetailMother)
	}
	claims := map[domain.DetailKind]string{}
	for _, kind := range kinds {
		if value := p.Value(kind); value != "" || kind == domain.DetailName { // the list always has something for a name
			claims[kind] = value
		}
	}
	return claims
}

// entryOn makes the entry of a person from what was known on a day.
func (n Nomination) entryOn(tx domain.Tx, p domain.Person, day domain.Day) (caseload.SignedEntry, error) {
	entry := caseload.SignedEntry{Claims: listedClaims(n.Programme, p)}
	if slices.Contains(care.CivilKinds, n.Programme) {
		return entry, nil
	}
	known, err := caseload.OutcomesOf(tx, n.Case, "DTSEN")
	var newest domain.Day
	for _, o := range known {
		if o.Decile > 0 && o.Day >= newest && o.Day <= day {
			entry.Decile, newest = strconv.Itoa(o.Decile), o.Day
		}
	}
	return entry, err
}

// fixEntries gives each member the entry that the head signs. Two records of one person share a place.
func (s *Service) fixEntries(tx domain.Tx, by domain.Actor, members []member) error {
	var listed []AnnexPerson
	for i, m := range members {
		p, err1 := domain.PersonFor(tx, s.cfg.Authorizer, by, m.c)
		entry, err2 := m.entryOn(tx, p, s.cfg.Today())
		if err := cmp.Or(err1, err2); err != nil {
			return err
		}
		person := annexPersonOf(entry)
		entry.Place = slices.IndexFunc(listed, person.isDoubleOf) + 1
		if entry.Place == 0 {
			listed = append(listed, person)
			entry.Place = len(listed)
		}
		entry.At, entry.Groups = s.cfg.Clock(), m.c.Groups()
		members[i].Signed = &entry
	}
	for _, m := range members {
		m.Signed.Of = len(listed)
	}
	return nil
}

// signedEntry returns the entry as it was signed. An earlier release stored none. Its entry is made from
// the claims that were known when its letter was written.
func (s *Service) signedEntry(tx domain.Tx, n Nomination, p domain.Person) (caseload.SignedEntry, error) {
	if n.Signed != nil {
		return *n.Signed, nil
	}
	written, err1 := n.letterWritten(tx)
	at := cmp.Or(written, n.Sent.Plus(1).In(s.cfg.Zone).Add(-time.Second))
	entry, err2 := n.entryOn(tx, p.AsOf(at), n.Sent)
	entry.At = at
	return entry, cmp.Or(err1, err2)
}

// letterWritten is zero for a reader who may not find letters.
func (n Nomination) letterWritten(tx domain.Tx) (at time.Time, err error) {
	r, isReader := tx.(*domain.GuardedTx)
	if !isReader || r.Admit(domain.Find, n.Proposal, nil, nil) == nil { // the letter names nobody, and has a key of its own
		var cover letter.Letter
		cover, err = letter.LettersTable.Row(tx, n.Proposal, n.Proposal)
		at = cover.Created
	}
	return at, err
}

func annexPersonOf(e caseload.SignedEntry) AnnexPerson {
	return AnnexPerson{
		Place:      e.Place,
		Name:       cmp.Or(e.Claims[domain.DetailName], e.Claims[domain.DetailAlias], domain.Person{}.Name()),
		NIK:        e.Claims[domain.DetailNIK],
		KK:         e.Claims[domain.DetailKK],
		Sex:        e.Claims[domain.DetailSex],
		Birthplace: e.Claims[domain.DetailBirthplace],
		Born:       e.Claims[domain.DetailBorn],
		Address:    cmp.Or(e.Claims[domain.DetailAddress], domain.Place(e.Claims[domain.DetailRegion])),
		Mother:     e.Claims[domain.DetailMother],
		Decile:     e.Decile,
	}
}

func (p AnnexPerson) isDoubleOf(other AnnexPerson) bool {
	return p.NIK != "" && p.NIK == other.NIK && p.Name == other.Name
}

// annexPerson returns a person as signed, with the changes since that by may know of.
func (s *Service) annexPerson(r *domain.GuardedTx, by domain.Actor, n Nomination, c domain.Case) (AnnexPerson, error) {
	whole, err1 := domain.PersonOf(r, c)
	p, err2 := domain.PersonFor(r, s.cfg.Authorizer, by, c)
	signed, err3 := s.signedEntry(r, n, p)
	now, err4 := n.entryOn(r, p, s.cfg.Today())
	out := annexPersonOf(signed)
	out.Number = c.Number
	for _, kind := range domain.DetailKinds() {
		was, is := signed.Claims[kind], p.Value(kind)
		isListed := was != "" || now.Claims[kind] != ""
		if isListed && was != is && is == whole.Value(kind) {
			row := letter.ClaimRow(kind, was)
			out.Changes = append(out.Changes, letter.LaterChange{Label: row.Name, Signed: row.Value, Now: letter.ClaimRow(kind, is).Value})
		}
	}
	if now.Decile != signed.Decile {
		out.Changes = append(out.Changes, letter.LaterChange{Label: decileLabel, Signed: signed.Decile, Now: now.Decile})
	}
	return out, cmp.Or(err1, err2, err3, err4)
}

const decileLabel = "Desil DTSEN"
