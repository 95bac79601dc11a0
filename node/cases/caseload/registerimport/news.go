package registerimport

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A FactKind says what a row of a register tells. The words are stored.
type FactKind string

// The kinds. All but FactOther make a task for today.
const (
	FactDanger   FactKind = "danger"
	FactAllergy  FactKind = "allergy"
	FactDeath    FactKind = "death"
	FactMedicine FactKind = "medicine"
	FactLeaving  FactKind = "leaving"
	FactSecret   FactKind = "secret"
	FactOther    FactKind = "other"
)

// factWords go into the task, which is Indonesian.
var factWords = []struct {
	kind  FactKind
	words string
}{
	{FactDanger, "risiko"}, {FactAllergy, "alergi"}, {FactMedicine, "obat"}, {FactDeath, "kematian"}, {FactLeaving, "keluar dari balai"},
	{FactSecret, "hal yang mungkin rahasia"},
}

// A Fact is one thing that a row of a register says about a person. The case has it if a note has its line, or if
// the case agrees with the one further field that is set.
type Fact struct {
	Kind        FactKind
	Label, Text string

	Claim          domain.IdentityDetail
	Allergy        bool
	Category       string
	Group          domain.ConfidentialityGroup
	Began, Leaving domain.Day
}

// Line is the fact as a note has it.
func (f Fact) Line() string { return f.Label + ": " + f.Text }

const (
	ofImportNews = "import news"
	newsLead     = "Dari daftar yang diimpor. Belum ada data yang diubah."
	// tellingText is the length from which a text is the same also under another heading.
	tellingText = 12
)

// A knownFile is what the facts of a row are compared with.
type knownFile struct {
	domain.Case
	person    domain.Person
	allergies care.Allergies
	notes     string // of all episodes, each between line breaks
}

func (s *Service) readKnownFile(tx domain.Tx, c domain.Case) (k knownFile, err error) {
	k.Case, k.notes = c, "\n"
	if k.person, err = domain.PersonOf(tx, c); err != nil {
		return k, err
	}
	allergies, err := s.cfg.Allergies(tx, c)
	if err != nil {
		return k, err
	}
	isMoreSecret := func(g domain.ConfidentialityGroup) bool { return !slices.Contains(c.Groups(), g) }
	for _, list := range care.AllergiesWithout([]care.Record[care.Allergies]{allergies}, isMoreSecret) {
		k.allergies = list.Data
	}
	var texts []string
	for _, id := range k.person.Cases {
		notes, err := domain.NotesTable.Rows(tx, id)
		if err != nil {
			return k, err
		}
		for _, n := range notes {
			if n.Kind == "progress" {
				texts = append(texts, n.Text)
			}
		}
	}
	k.notes += strings.Join(texts, "\n") + "\n"
	return k, nil
}

func (k knownFile) has(f Fact) bool {
	isTold := strings.Contains(k.notes, "\n"+f.Line()+"\n") || len(f.Text) >= tellingText && strings.Contains(k.notes, ": "+f.Text+"\n")
	isSame := func(c domain.IdentityDetail) bool {
		return c.Kind == f.Claim.Kind && strings.EqualFold(c.Value, f.Claim.Value)
	}
	switch {
	case f.Group != "":
		return slices.Contains(k.Groups(), f.Group)
	case isTold:
		return true
	case f.Claim.Kind != "":
		return slices.ContainsFunc(k.person.Claims, isSame)
	case f.Allergy:
		return !slices.ContainsFunc(care.AllergyItems(f.Text), func(item string) bool { return !k.allergies.Covers(item) })
	case f.Category != "":
		return slices.Contains(k.PPKS, f.Category)
	case f.Kind == FactDeath:
		return k.Died != "" || k.Reason == "meninggal"
	case f.Leaving != "", f.Kind == FactLeaving:
		return casewrite.HasEnded(k.Case)
	case f.Began != "":
		return !casewrite.HasEnded(k.Case) || f.Began < domain.DayOf(k.Ended)
	}
	return k.Need == f.Text
}

// News returns the facts that the case lacks, and of which its worker has not been told. It asks no authorizer.
func (s *Service) News(tx domain.Tx, id domain.CaseID, facts []Fact) ([]Fact, error) {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return nil, err
	}
	known, err := s.readKnownFile(tx, c)
	if err != nil {
		return nil, err
	}
	news := slices.DeleteFunc(slices.Clone(facts), known.has)
	if !isSecretNews(news) {
		return news, nil
	}
	for _, episode := range known.person.Cases {
		one, err := domain.CaseOf(tx, episode)
		if err != nil {
			return nil, err
		}
		isAsked, err := stored.Has(tx, table.Tasks, episode, casewrite.IDAbout(one, matterOf(news)))
		if err != nil || isAsked {
			return nil, err
		}
	}
	return news, nil
}

func isSecretNews(news []Fact) bool {
	return slices.ContainsFunc(news, func(f Fact) bool { return f.Kind == FactSecret })
}

func linesOf(news []Fact) string {
	lines := make([]string, len(news))
	for i, f := range news {
		lines[i] = f.Line()
	}
	return strings.Join(lines, "\n")
}

func kindsOf(news []Fact) string {
	var kinds []string
	for _, w := range factWords {
		if slices.ContainsFunc(news, func(f Fact) bool { return f.Kind == w.kind }) {
			kinds = append(kinds, w.words)
		}
	}
	return strings.Join(kinds, ", ")
}

// matterOf names the task about some news. Its id must not let a reader of the case guess confidential words.
func matterOf(news []Fact) string {
	if isSecretNews(news) {
		urgent := slices.DeleteFunc(slices.Clone(news), func(f Fact) bool { return f.Kind == FactOther })
		words := slices.DeleteFunc(slices.Clone(urgent), func(f Fact) bool { return f.Kind == FactSecret })
		return fmt.Sprint(ofImportNews, kindsOf(news), len(urgent), len(linesOf(words)))
	}
	return fmt.Sprintf("%s %x", ofImportNews, sha256.Sum256([]byte(linesOf(news))))
}

// PassOnNews writes the news of a register's row into one note. Unless all is of FactOther, the lead gets a task too. News
// that is more confidential than the case gets no note, and the task says whom to ask. Nothing else of the case changes.
func (s *Service) PassOnNews(tx domain.Tx, by domain.Actor, id domain.CaseID, row string, news []Fact) error {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	if err := casewrite.TasksOpen(c); err != nil {
		return err
	}
	advice := "Tanyakan isi baris " + row + " kepada " + by.Name + "."
	if c.NeedsGrant() && s.cfg.Authorizer.Check(tx, by, domain.Find, &c) != nil { // people read their own lines, and count their own notes
		by = domain.Actor{Via: "node"}
	}
	f := s.cfg.Open(tx, c, by.User)
	if !isSecretNews(news) {
		advice = "Baca catatannya, lalu perbarui berkas."
		if err := noteNews(f, news); err != nil {
			return err
		}
	}
	if kinds := kindsOf(news); kinds != "" {
		if err := casewrite.Of(f).Ask(matterOf(news), "Daftar yang diimpor memuat hal baru: "+kinds+". "+advice); err != nil {
			return err
		}
	}
	line := by.Did(domain.Import, ofImportNews)
	line.Case, line.Person = c.ID, c.Person
	return s.cfg.Record(tx, line)
}

func noteNews(f File, news []Fact) error {
	text := []rune(newsLead + "\n" + linesOf(news))
	n := domain.Note{
		ID: domain.NoteID(f.NewID()), Case: f.Case().ID, At: f.Now(), Written: f.Now(), By: f.By(), Balai: f.Balai(),
		Kind: "progress", Text: string(text[:min(len(text), domain.MaxText)]), Version: 1,
	}
	if f.Case().State == domain.OnOffer || f.Case().State == domain.Arriving {
		n.Addendum, n.Epoch, n.Handoff = true, f.Case().Epoch, f.Case().Handoff
	}
	if err := casewrite.Put(f, domain.NotesTable, string(n.ID), n); err != nil {
		return err
	}
	return f.Save(true)
}
