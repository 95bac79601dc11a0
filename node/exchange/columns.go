package exchange

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"serasi/node/casework"
	"serasi/node/casework/lists"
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

// repeats are the targets that several columns may have.
var repeats = []Target{Ignored, "note", "legacy", "address", "phone", "ppks"}

// identifies reports whether a column says whom or what a row is about.
func (t Target) identifies() bool {
	return t == "name" || t == "alias" || t == "nik" || t == "found" || t == "case"
}

func (t Target) holdsDays() bool {
	return t == "born" || t == "opened" || t == "ended" || t == "from" || t == "until"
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
func (c Column) Name(l casework.Language) string { return casework.Label{ID: c.ID, EN: c.EN}.In(l) }

var columns = lists.Of("import_columns", func(r lists.Row) Column {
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
	return casework.First(Columns(kind), func(c Column) bool { return c.Target == t })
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
				known[kind+" "+foldKey(h)] = c.Target
			}
		}
	}
	return known
})

var (
	// otherPeople in a heading say that the column is not about the person: "Tanggal lahir ibu".
	otherPeople = strings.Fields(`ibu ayah bapak wali ortu tua suami istri pasangan keluarga pendamping petugas peksos
		penanggung penjamin pengampu pengantar pelapor pengasuh saudara anak kk pj mother father guardian`)
	// thePerson in a heading adds nothing: "Identitas PM / Nama".
	thePerson = strings.Fields("identitas data diri biodata pm klien penerima manfaat ppks")
	// countingHeadings are left out: they count the rows, or this program added them.
	countingHeadings = strings.Fields("no nourut urut nr index temuanserasi serasifindings")
)

// A headingGuesser knows the headings of one kind of import, with those that the balai taught.
type headingGuesser struct {
	kind   string
	taught map[string]Target
}

// guess returns Ignored for a heading that is not known, and whether all of the heading was.
func (g headingGuesser) guess(heading string) (t Target, whole bool) {
	if heading == "" || len(heading) > 200 {
		return Ignored, false
	}
	find := func(words []string) Target {
		key := g.kind + " " + strings.Join(words, "")
		return cmp.Or(g.taught[key], knownHeadings()[key])
	}
	words := foldWords(heading)
	if t := find(words); t != Ignored {
		return t, true
	}
	if slices.ContainsFunc(words, func(w string) bool { return slices.Contains(otherPeople, w) }) {
		return Ignored, false
	}
	bare, _, _ := strings.Cut(heading, "(")
	words = slices.DeleteFunc(foldWords(bare), func(w string) bool { return slices.Contains(thePerson, w) })
	if len(words) > 1 && casework.IsDigits(words[0]) { // a numbered question
		words = words[1:]
	}
	for n := len(words); n > 0; n-- {
		if t := find(words[:n]); t != Ignored && (n == len(words) || len(strings.Join(words[:n], "")) > 4) {
			return t, n == len(words)
		}
	}
	return Ignored, false
}

// targets gives each target to the first heading that fits best. What is not known about a person becomes a note.
func (g headingGuesser) targets(headings []string) []Target {
	out := make([]Target, len(headings))
	for _, wantWhole := range []bool{true, false} {
		for i, h := range headings {
			t, whole := g.guess(h)
			again := slices.Contains(repeats, t) && (t != "address" || !whole) // parts of an address, not two addresses
			again = again && (t != "ppks" || whole)                            // "Kategori umur" is no second category
			if out[i] == Ignored && whole == wantWhole && (again || !slices.Contains(out, t)) {
				out[i] = t
			}
		}
	}
	for i, h := range headings {
		if out[i] == Ignored && g.kind == OfPeople && !slices.Contains(countingHeadings, foldKey(h)) {
			out[i] = "note"
		}
	}
	return out
}

// score counts the fields that headings name; it is 0 if none of them says whom a row is about.
func (g headingGuesser) score(headings []string) (n int) {
	identified := false
	for _, h := range headings {
		if t, whole := g.guess(h); t != Ignored && t != "note" && !strings.Contains(h, ": ") {
			identified = identified || t.identifies() && (whole || strings.HasPrefix(foldKey(h), "nama"))
			n++
		}
	}
	if !identified {
		return 0
	}
	return n
}
