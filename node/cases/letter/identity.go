package letter

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
)

// What a letter gave out is read from its signed text, so it is also known for the letters of earlier releases.

// A LaterChange is a detail that the case now has otherwise than a signed letter or list.
type LaterChange struct {
	Label  string `json:"label" doc:"As on the paper"`
	Signed string `json:"signed"`
	Now    string `json:"now" doc:"Empty if it is no longer known"`
}

const (
	identityKey = "identity"
	ageLabel    = "Umur"
)

// claimLabels name each kind of claim on paper. The first is the usual one. Signed letters use them: only ever add.
var claimLabels = map[domain.DetailKind][]string{
	domain.DetailName:       {"Nama"},
	domain.DetailAlias:      {"Nama panggilan"},
	domain.DetailNIK:        {"NIK"},
	domain.DetailKK:         {"No. KK"},
	domain.DetailBorn:       {"Tanggal lahir", "Tanggal lahir atau perkiraan", ageLabel},
	domain.DetailBirthplace: {"Tempat lahir"},
	domain.DetailSex:        {"Jenis kelamin"},
	domain.DetailMother:     {"Nama ibu kandung"},
	domain.DetailAddress:    {"Alamat"},
	domain.DetailDomicile:   {"Domisili"},
	domain.DetailRegion:     {"Daerah asal"},
	domain.DetailPhone:      {"Telepon"},
	domain.DetailBPJS:       {"No. BPJS"},
	domain.DetailLanguage:   {"Bahasa"},
	domain.DetailMarks:      {"Ciri khusus"},
	domain.DetailFound:      {"Ditemukan"},
}

// ClaimRow writes a claim as letters do.
func ClaimRow(kind domain.DetailKind, value string) Row {
	switch kind {
	case domain.DetailBorn:
		value = SpellBirth(value)
	case domain.DetailSex:
		value = sexWords[value]
	case domain.DetailRegion:
		value = domain.Place(value)
	}
	return Row{Name: cmp.Or(cmp.Or(claimLabels[kind]...), string(kind)), Value: value}
}

// Gave returns the kinds of claim that l tells of a person.
func (l Letter) Gave(p domain.Person) []domain.DetailKind {
	return slices.DeleteFunc(domain.DetailKinds(), func(kind domain.DetailKind) bool { return l.says(kind, p).Value == "" })
}

// says returns what l states of one kind: in its table of identity, or as a number anywhere in its text.
// Words in the text do not count, because the name of a town may stand there for any reason.
func (l Letter) says(kind domain.DetailKind, p domain.Person) Row {
	identity, _ := domain.First(l.Parts, func(part Part) bool { return part.Key == identityKey })
	for _, row := range identity.Rows {
		if row.Value != "" && slices.Contains(claimLabels[kind], row.Name) {
			return row
		}
	}
	current, _ := p.Current(kind)
	for _, c := range append([]domain.IdentityDetail{current}, p.Claims...) {
		if c.Kind == kind && l.quotesNumber(c.Value) {
			return ClaimRow(kind, c.Value)
		}
	}
	return Row{}
}

var numberSeparators = strings.NewReplacer(" ", "", ".", "", "-", "", "+", "")

func (l Letter) quotesNumber(value string) bool {
	const shortest = 9 // a date has eight digits
	number := numberSeparators.Replace(value)
	if len(number) < shortest || strings.Trim(number, "0123456789") != "" {
		return false
	}
	quotes := func(text string) bool { return strings.Contains(numberSeparators.Replace(text), number) }
	return slices.ContainsFunc(l.Parts, func(part Part) bool {
		return quotes(part.Text) || slices.ContainsFunc(part.Rows, func(row Row) bool { return quotes(row.Value) })
	})
}

// laterChanges compares a signed letter with its case, as far as by may read the person's other cases.
func (svc *Service) laterChanges(f *file, by domain.Actor) ([]LaterChange, error) {
	if f.c == nil || !f.l.State.Final() {
		return nil, nil
	}
	whole, err1 := domain.PersonOf(f.tx, *f.c)
	p, err2 := domain.PersonFor(f.tx, svc.cfg.Authorizer, by, *f.c)
	if err := cmp.Or(err1, err2); err != nil {
		return nil, err
	}
	written := f.l.Created.In(svc.cfg.Zone) // growing older is no change
	var changes []LaterChange
	for _, kind := range f.l.Gave(p) {
		signed, now := f.l.says(kind, p), ClaimRow(kind, p.Value(kind)).Value
		switch {
		case signed.Name == ageLabel && signed.Value == p.AgeBand(written): // as earlier releases wrote an uncertain age
			continue
		case signed.Name == ageLabel:
			now = ageText(p, written)
		case kind == domain.DetailName:
			now = p.Name()
		}
		if now != signed.Value && p.Value(kind) == whole.Value(kind) {
			changes = append(changes, LaterChange{Label: signed.Name, Signed: signed.Value, Now: now})
		}
	}
	return changes, nil
}

// NameIn returns the name, or else the initials, by which some parts of a letter call its person. It is "" if they have neither.
func NameIn(parts []Part) string {
	const initialsLabel = "Inisial"
	for _, row := range slices.Concat(partOf(parts, identityKey).Rows, partOf(parts, coverKey).Rows) {
		if row.Name == initialsLabel || slices.Contains(claimLabels[domain.DetailName], row.Name) {
			return row.Value
		}
	}
	return ""
}
