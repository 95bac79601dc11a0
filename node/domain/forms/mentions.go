package forms

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"serasi/node/domain"
)

// maxMentions limits how many medicines or contacts one typed answer gives.
const maxMentions = 20

// A NamedMedicine is one that somebody typed into an assessment. It is no prescription.
type NamedMedicine struct {
	Name   string
	Detail string // what followed the name, such as the dose
}

func (m NamedMedicine) String() string { return strings.TrimSuffix(m.Name+", "+m.Detail, ", ") }

// IsCalled reports whether another name begins with the same word, whatever the strength.
func (m NamedMedicine) IsCalled(name string) bool { return substance(m.Name) == substance(name) }

func substance(name string) string {
	words := lowerWords(name)
	generic := []string{"obat", "tablet", "pil", "sirup", "salep", "vitamin", "asam", "minum"}
	if len(words) == 0 || slices.Contains(generic, words[0]) {
		return strings.Join(words, " ")
	}
	return words[0]
}

func lowerWords(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) })
}

var (
	// lastTaken is when a dose was taken. That is true only on the day on which it was typed.
	lastTaken = regexp.MustCompile(`(?i)\(?\b(?:terakhir +(?:kali +)?)?(?:(?:di)?minum +(?:terakhir +)?)?` +
		`(?:tadi (?:pagi|siang|sore|malam)|(?:pagi|siang|sore|malam) (?:ini|tadi)|kemarin(?: (?:pagi|siang|sore|malam))?|semalam)\b` +
		`(?: +(?:jam|pukul) +\d+(?:[.:]\d+)?)?\)?`)
	betweenMedicines = regexp.MustCompile(`(?i)[;\r\n]|,\s|\sdan\s`)
	listMarker       = regexp.MustCompile(`^(?:[-*•]|\d+[.)])\s+`)
	medicineDetail   = regexp.MustCompile(`(?i)^(?:[\d(]|(?:pagi|siang|sore|malam|sehari|sekali|(?:se)?tiap|pukul|jam|bila|kalau|` +
		`satu|dua|tiga|setengah|sesudah|setelah|sebelum|sudah|belum|tidak|terakhir|sejak|untuk|dari|diminum|rutin|habis)\b)`)
	noMedicine = regexp.MustCompile(`(?i)^(?:-+|nihil|(?:tidak|tak|belum)(?: ada| minum)?(?: obat)?(?: rutin)?)\.?$`)
)

// Medicines returns what the two assessments name. A newer answer that there are none ends the older one.
func (f FilledForms) Medicines() (named []NamedMedicine) {
	rapid, full := f.newest(Rapid, "kesehatan"), f.newest(Assessment, "biologis")
	texts := []string{full.text("obat", domain.Indonesian), rapid.text("obat_apa", domain.Indonesian)}
	if rapid.Values.One("obat") == No {
		texts[1] = "tidak"
	}
	if rapid.At.After(full.At) {
		slices.Reverse(texts)
	}
	for _, text := range texts {
		if noMedicine.MatchString(text) {
			break
		}
		named = append(named, slices.DeleteFunc(medicinesIn(text), func(m NamedMedicine) bool {
			return slices.ContainsFunc(named, func(newer NamedMedicine) bool { return newer.IsCalled(m.Name) })
		})...)
	}
	return named
}

func medicinesIn(text string) (list []NamedMedicine) {
	for _, part := range betweenMedicines.Split(lastTaken.ReplaceAllString(text, ";"), -1) {
		part = listMarker.ReplaceAllString(strings.Trim(part, " \t,."), "")
		switch {
		case part == "":
		case len(list) == maxMentions || len(list) > 0 && medicineDetail.MatchString(part):
			last := &list[len(list)-1]
			last.Detail = strings.TrimPrefix(last.Detail+", "+part, ", ")
		default:
			list = append(list, NamedMedicine{Name: part})
		}
	}
	return list
}

// A NamedContact is somebody whom the rapid assessment names as a contact.
type NamedContact struct{ Name, Relation, Phone string }

var (
	phoneNumber = regexp.MustCompile(`\(?(?:\+?62|\b0)[\d ().-]{6,18}\d`)
	kinship     = regexp.MustCompile(`(?i)\b(kakak|abang|adik|ayah|suami|istri|anak|paman|bibi|kakek|nenek|cucu|sepupu|keponakan|` +
		`saudara|tetangga|teman|wali)(?:nya)?\b( (?:kandung|ipar|tiri|angkat|laki-laki|perempuan))?|\b(ibu|bapak)(?:nya| kandung)\b`)
	aroundName = regexp.MustCompile(`(?i)[(),:/]|\s-\s|\b(?:telp?|telepon|hp|wa|no|nomor|hubungi|atau|dan)\b\.?`)
	// A line with one of these words may name somebody who must not be called, so it gives no contact.
	caution = regexp.MustCompile(`(?i)\b(?:jangan|jgn|tidak|tdk|tak|bukan|belum|dilarang|kecuali|hindari|pelaku|not|never|don't)\b`)
)

// Contacts returns those whom the rapid assessment names with a phone number or a relation.
func (f FilledForms) Contacts() (list []NamedContact) {
	text := f.newest(Rapid, "kebutuhan").text("kontak", domain.Indonesian)
	for line := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\n' || r == ';' }) {
		if !caution.MatchString(line) {
			list = append(list, contactsIn(listMarker.ReplaceAllString(strings.TrimSpace(line), ""))...)
		} else if strings.HasSuffix(strings.TrimSpace(line), ":") { // it heads the lines below
			break
		}
	}
	return list[:min(len(list), maxMentions)]
}

func contactsIn(line string) (list []NamedContact) {
	const longestName = 80
	phones, names := phoneNumber.FindAllString(line, -1), phoneNumber.Split(line, -1)
	if len(phones) < 2 {
		phones, names = []string{strings.Join(phones, "")}, []string{strings.Join(names, " ")}
	} else if strings.TrimSpace(names[0]) == "" { // each number stands before its name
		names = names[1:]
	}
	for i, phone := range phones {
		c, name := NamedContact{Phone: phone}, names[i]
		if !strings.Contains(phone, ")") {
			c.Phone = strings.TrimPrefix(phone, "(")
		}
		if kin := kinship.FindStringSubmatch(name); kin != nil {
			c.Relation = strings.ToLower(kin[1] + kin[2] + kin[3])
			name = strings.Replace(name, kin[0], " ", 1)
		}
		name = strings.Join(strings.Fields(aroundName.ReplaceAllString(name, " ")), " ")
		c.Name = cmp.Or(strings.Trim(name, " .-"), c.Relation, c.Phone)
		if c.Phone+c.Relation != "" && len(c.Name) <= longestName {
			list = append(list, c)
		}
	}
	return list
}
