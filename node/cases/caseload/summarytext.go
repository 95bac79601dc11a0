package caseload

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/domain/staffing"
)

// The texts of this file go into letters and into the case file, so they are Indonesian.

// HealthText describes health, allergies and medicines for a referral letter. What a cut must not lose comes first.
func (s Summary) HealthText() string {
	return strings.Join(slices.DeleteFunc(append(s.safetySentences(), s.namedText(), s.Health), isEmpty), " ")
}

// safetySentences are the part of HealthText that every referral to another balai has, whatever its writer adds.
func (s Summary) safetySentences() []string {
	chart := s.ChartText()
	allergies, medicines, warnings := s.reportedTexts()
	return slices.DeleteFunc([]string{chart.Allergies, warnings, chart.Medicines, medicines, allergies}, isEmpty)
}

func isEmpty(text string) bool { return text == "" }

// A ChartText has the sentences in which a letter copies the medicine chart. Each may be empty.
type ChartText struct{ Allergies, Medicines string }

// ChartText returns what a letter would say now.
func (s Summary) ChartText() (t ChartText) {
	if s.Allergies != nil {
		for _, a := range care.AllergiesWithout([]care.Record[care.Allergies]{*s.Allergies}, s.reveals) {
			t.Allergies = "PM tidak memiliki alergi yang diketahui."
			if a.Data.To != "" {
				t.Allergies = "PM alergi terhadap " + a.Data.To + "."
			}
		}
	}
	if len(s.Medicines) > 0 {
		t.Medicines = "PM sedang menggunakan " + strings.Join(s.prescriptions(), "; ") + "."
	}
	return t
}

func (s Summary) namedText() string {
	if len(s.Named) == 0 {
		return ""
	}
	return "Asesmen menyebut obat yang belum dikonfirmasi, yaitu " + strings.Join(s.named(), "; ") + "."
}

var (
	medicinesSentence = regexp.MustCompile(`PM sedang menggunakan [^\n]*?, mulai [^,;.]*\d{4}\.`)
	// allergySentence also finds a denial in a writer's own words. An allergy in such words stays, because the chart may lack it.
	allergySentence = regexp.MustCompile(`PM alergi terhadap [^\n]*?\.(\s|$)|` +
		`(?i)[^.\n]*\b((tidak|tak|tanpa|belum)\b[^.,;\n]*\bal+ergi|al+ergi[^.,;\n]*\b(tidak ada|disangkal))[^.\n]*\.?`)
)

// SplitHealthText divides the health text of a letter into its copy of the chart, which goes out of date, and the rest.
func SplitHealthText(text string) (copied ChartText, rest string) {
	copied.Medicines = medicinesSentence.FindString(text)
	text = medicinesSentence.ReplaceAllString(text, "")
	copied.Allergies = strings.TrimSpace(strings.Join(allergySentence.FindAllString(text, -1), ""))
	return copied, strings.TrimSpace(allergySentence.ReplaceAllString(text, ""))
}

// prescriptions give name, dose and times, with the days as a letter writes them.
func (s Summary) prescriptions() (list []string) {
	for _, m := range s.Medicines {
		list = append(list, prescriptionText(m))
	}
	return list
}

func prescriptionText(m care.Medicine) string {
	text, _, _ := strings.Cut(m.InWords(), ". Mulai "+string(m.From))
	text += ", mulai " + letter.SpellBirth(string(m.From))
	if m.Until != "" {
		text += " sampai " + letter.SpellBirth(string(m.Until))
	}
	return text
}

func (s Summary) named() (list []string) {
	for _, m := range s.Named {
		list = append(list, m.String())
	}
	return list
}

// KnownAnswers returns what the case already knows of the questions of a section. A page shows them
// in the empty section, and they count only once somebody saves it.
func (s Summary) KnownAnswers(form, section string) forms.Values {
	medicines := s.named()
	for _, m := range s.Medicines {
		medicines = append(medicines, m.Name)
	}
	home := cmp.Or(s.Housing, s.Person.Value(domain.DetailDomicile))
	switch at := form + " " + section; {
	case at == "F2 kesehatan" && len(medicines) > 0:
		return forms.Values{"obat": {forms.Yes}, "obat_apa": {strings.Join(medicines, "; ")}}
	case at == "F3 biologis" && len(medicines) > 0:
		return forms.Values{"obat": {strings.Join(medicines, "\n")}}
	case at == "F3 sosial" && home != "":
		return forms.Values{"rumah": {home}}
	case at == "F3 wgss":
		return s.Abilities
	}
	return nil
}

// KnownAnswers adds to those of the summary whom the person's earlier case could call.
func (s Situation) KnownAnswers(form, section string) forms.Values {
	if form != forms.Rapid || section != "kebutuhan" || s.Earlier == nil || len(s.Summary.Contacts) > 0 {
		return s.Summary.KnownAnswers(form, section)
	}
	var lines []string
	for _, c := range s.Earlier.Contacts {
		isCommon := slices.ContainsFunc(s.Earlier.commonContacts, func(n forms.NamedContact) bool {
			return n.Name == c.Name && n.Phone == c.Phone
		})
		if !c.Reporter && isCommon { // the list of relatives is sensitive, and this section is not
			lines = append(lines, c.String())
		}
	}
	return forms.Values{"kontak": {strings.Join(lines, "\n")}}
}

// String gives name, relation and phone, as far as they are known.
func (c Contact) String() string {
	parts := slices.DeleteFunc([]string{c.Name, c.Relation, c.Phone}, func(part string) bool { return part == "" })
	return strings.Join(slices.Compact(parts), ", ")
}

// knownToAsked is KnownAnswers for a colleague who fills in one section. It uses only what needsToKnow shows that profession.
func knownToAsked(tx domain.Tx, c domain.Case, as domain.Role, form, section string) (forms.Values, error) {
	filled, err := answersFor(tx, c, seesAll)
	var s Summary
	if as == staffing.Nurse {
		s.Named = filled.Medicines()
	}
	if slices.Contains(needsToKnow[as].answers, abilities) {
		s.Abilities = filled.Findings(domain.Indonesian).Abilities
	}
	return s.KnownAnswers(form, section), err
}

var sentenceWithAllergy = regexp.MustCompile(`(?im)[^.\n]*\bal+ergi.*?(\.\s|$)`)

// AllergiesIn returns the sentences of a letter's text that speak of allergies, also in a writer's own words.
func AllergiesIn(text string) string {
	return strings.Join(strings.Fields(strings.Join(sentenceWithAllergy.FindAllString(text, -1), " ")), " ")
}
