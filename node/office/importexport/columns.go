package importexport

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"serasi/node/domain"
	"serasi/node/domain/refdata"
)

// What the rows of a table are. The words are stored; an import without a kind is of people.
const (
	OfPeople     = "people"
	OfPartners   = "partners"
	OfStaff      = "staff"
	OfHouses     = "houses"
	OfPlans      = "plans"
	OfDocuments  = "documents"
	OfProgrammes = "programmes" // what offices say of people: results of proposals, DTSEN
)

// ImportKinds are all that can be imported.
var ImportKinds = []string{OfPeople, OfPartners, OfStaff, OfHouses, OfPlans, OfDocuments, OfProgrammes}

// A Target is what a column of an uploaded table is taken for. The words are
// stored with an import: add, never rename.
type Target string

// Ignored is the target of a column that is left out.
const Ignored Target = ""

var (
	repeatedFields = wordsOf("note legacy address domicile phone ppks month year enrolled alert allergy")
	personalFields = wordsOf("nik kk born age ageMonths ageDays birthplace sex address domicile phone bpjs middle surname")
	tellingFields  = wordsOf("nik kk born age ageMonths ageDays sex phone bpjs opened ended from until decile")
)

// repeats reports whether several columns may have t.
func (t Target) repeats() bool { return t == Ignored || repeatedFields[string(t)] }

// isPersonal reports whether a guardian or an offender has such a field, too.
func (t Target) isPersonal() bool { return personalFields[string(t)] }

// hasTellingCells reports whether the cells of t look different from free text.
func (t Target) hasTellingCells() bool { return tellingFields[string(t)] }

// identifies reports whether a column says whom or what a row is about.
func (t Target) identifies() bool {
	return t == "name" || t == "alias" || t == "nik" || t == "found" || t == "case"
}

func (t Target) holdsDays() bool {
	return t == "born" || t == "opened" || t == "ended" || t == "from" || t == "until" ||
		t == "agreedFrom" || t == "agreedUntil" || t == "counted"
}

// A Column is one target with what it is called, and the headings it is guessed from.
type Column struct {
	Target   Target
	ID, EN   string
	kinds    []string
	example  string // "" keeps the column out of the template
	headings []string
}

// Name returns what c is called.
func (c Column) Name(l domain.Language) string { return domain.Label{ID: c.ID, EN: c.EN}.In(l) }

var columns = refdata.Of("import_columns", func(r refdata.Row) Column {
	return Column{
		Target:   Target(r["target"]),
		ID:       r["id"],
		EN:       r["en"],
		kinds:    strings.Fields(r["kinds"]),
		example:  r["example"],
		headings: append(strings.Split(r["headings"], "|"), r["id"], r["en"]),
	}
})

// Columns returns the targets of a kind of import in the order of the form.
func Columns(kind string) []Column {
	kind = cmp.Or(kind, OfPeople)
	return slices.DeleteFunc(slices.Clone(columns()), func(c Column) bool { return !slices.Contains(c.kinds, kind) })
}

func columnOf(kind string, t Target) (Column, bool) {
	kind = cmp.Or(kind, OfPeople)
	return domain.First(columns(), func(c Column) bool { return c.Target == t && slices.Contains(c.kinds, kind) })
}

// spellings make short forms and variants alike, in headings and in cells.
var spellings = pairs(`tgl=tanggal tg=tanggal lhr=lahir nomor=no nomer=no nmr=no jns=jenis tmp=tempat tpt=tempat
	tmpt=tempat telp=telepon tlp=telepon telpon=telepon thn=tahun th=tahun bln=bulan msk=masuk almt=alamat jml=jumlah
	terlantar=telantar ex=eks tdk=tidak blm=belum dgn=dengan yg=yang
	lgkp=lengkap permasyarakatan=pemasyarakatan`)

func pairs(text string) map[string]string {
	out := map[string]string{}
	for _, pair := range strings.Fields(text) {
		from, to, _ := strings.Cut(pair, "=")
		out[from] = to
	}
	return out
}

// foldWords returns the words of s in lower case and in one spelling.
func foldWords(s string) []string {
	words := strings.FieldsFunc(strings.ToLower(s), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	for i, w := range words {
		words[i] = cmp.Or(spellings[w], w)
	}
	return words
}

// foldKey makes "Tgl.Lahir", "TANGGAL_LAHIR" and "TanggalLahir" alike.
func foldKey(s string) string { return strings.Join(foldWords(s), "") }

var knownHeadings = sync.OnceValue(func() map[string]Target {
	known := map[string]Target{}
	for _, c := range columns() {
		for _, kind := range c.kinds {
			for _, h := range c.headings {
				if h != "" {
					known[kind+" "+foldKey(h)] = c.Target
				}
			}
		}
	}
	return known
})
