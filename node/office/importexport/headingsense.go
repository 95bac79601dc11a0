package importexport

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
)

// A wordSet holds folded words.
type wordSet map[string]bool

func wordsOf(text string) wordSet {
	set := wordSet{}
	for w := range strings.FieldsSeq(text) {
		set[w] = true
	}
	return set
}

func (s wordSet) has(word string) bool { return s[word] }

func (s wordSet) any(words []string) bool { return slices.ContainsFunc(words, s.has) }

func (s wordSet) all(words []string) bool {
	return !slices.ContainsFunc(words, func(w string) bool { return !s[w] })
}

// A word that is on none of these lists keeps its column from filling a field. The lists only spare questions.
var (
	family = wordsOf(`ibu ayah bapak wali ortu orangtua tua suami istri pasangan keluarga saudara kk krt kakak adik nenek kakek
		mother father guardian`)
	// A spouse may be whom the person fled from, so their address and phone do not pass for those of the household.
	spouses   = wordsOf("suami istri pasangan")
	strangers = wordsOf(`pendamping petugas peksos penanggung penjamin pengampu pengantar pelapor pengasuh pj pelaku terlapor
		tersangka saksi dokter perujuk darurat`)
	// roles may be the person or somebody else: a child is the person in one register, and next of kin in another.
	roles = wordsOf("anak balita korban lansia pasien siswa peserta penghuni residen")
	// thePerson is never anybody else: "Identitas PM / Nama".
	thePerson = wordsOf("pm klien kelayan penerima manfaat ppks pmks ybs bersangkutan")
	fillers   = wordsOf(`identitas data diri biodata pribadi individu lengkap sesuai dan atau yang di wajib diisi isi jika bila ada
		opsional dd mm yy yyyy hh bb tttt format digit`)
	// besideField are the words that add nothing to the heading of one field.
	besideField = map[Target]wordSet{
		"name":     wordsOf("nama gelar ktp asli"),
		"mother":   wordsOf("nama kandung"),
		"nik":      wordsOf("no 16"),
		"kk":       wordsOf("no 16"),
		"born":     wordsOf("tanggal bulan tahun hari tempat ktp kk akta"),
		"age":      wordsOf("tahun bulan minggu hari dalam saat ini sekarang"),
		"sex":      wordsOf("l p w m f lk pr laki perempuan pria wanita"),
		"address":  wordsOf("nama jalan no rumah rt rw dusun desa kelurahan kel kecamatan kec kabupaten kab kota provinsi ktp asal"),
		"domicile": wordsOf("alamat jalan rt rw saat ini sekarang"),
		"phone":    wordsOf("no aktif dapat bisa dihubungi"),
		"need":     wordsOf("gambaran kasus uraian jenis utama dihadapi"),
		"opened":   wordsOf("tanggal ke balai sentra panti upt layanan pelayanan"),
		"ended":    wordsOf("tanggal dari balai sentra panti upt layanan pelayanan"),
		"reason":   wordsOf("dari balai sentra panti"),
	}
	besideKind = map[string]wordSet{
		OfPartners: wordsOf("mitra lembaga lks lksa yayasan kantor no"),
		OfStaff:    wordsOf("pegawai petugas tanggal tugas"),
		OfHouses:   wordsOf("wisma asrama"),
		OfPlans:    wordsOf("layanan rencana tanggal atensi"),
	}
	// countingHeadings are left out: they count the rows, or this program added them.
	countingHeadings = wordsOf("no nourut urut nr index temuanserasi serasifindings")
	// legend is how a heading explains its codes: "(1 = L, 2 = P)".
	legend = regexp.MustCompile(`(\d) *[=:.] *(\pL+)|(\pL+) *[=:] *(\d)`)
)

func namesSomebodyElse(words []string) bool { return family.any(words) || strangers.any(words) }

// A headingSense is what a heading says by itself.
type headingSense struct {
	target Target
	rest   []string // the words that were not understood
	role   string   // one of roles, if the heading has one
	leads  bool     // the known words come first
}

func (s headingSense) whole() bool { return s.target != Ignored && len(s.rest) == 0 }

// A headingGuesser knows the headings of one kind of import, with those that the balai taught.
type headingGuesser struct {
	kind   string
	taught map[string]Target

	programmes []string // the balai's own
	year       int      // this one
}

func (g headingGuesser) find(words []string) Target {
	key := g.kind + " " + strings.Join(words, "")
	return cmp.Or(g.taught[key], knownHeadings()[key])
}

func (g headingGuesser) sense(heading string) (s headingSense) {
	if heading == "" || len(heading) > 200 {
		return s
	}
	if t := g.taught[g.kind+" "+foldKey(heading)]; t == Ignored {
		heading = asOnCard.ReplaceAllString(withoutExample(heading), "")
	}
	words := foldWords(heading)
	s.role, _ = domain.First(words, roles.has)
	if s.target, s.leads = g.find(words), true; s.target != Ignored {
		return s
	}
	if g.kind == OfPeople && namesCategory(words) {
		s.target = "ppks"
		return s
	}
	if strings.ContainsAny(heading, "=:") && strings.ContainsAny(heading, "012") {
		words = foldWords(legend.ReplaceAllString(heading, ""))
	}
	if len(words) > 1 && domain.IsDigits(words[0]) { // a numbered question
		words = words[1:]
	}
	words = slices.DeleteFunc(words, func(w string) bool { return thePerson[w] || fillers[w] || w == s.role })
	from, end := g.knownSpan(words)
	if end == 0 {
		return headingSense{rest: words}
	}
	s.target = g.find(words[from:end])
	understood := func(w string) bool {
		return besideField[s.target][w] || besideKind[g.kind][w] || g.find([]string{w}) == s.target
	}
	s.leads = !slices.ContainsFunc(words[:from], func(w string) bool { return !understood(w) })
	s.rest = slices.DeleteFunc(slices.Concat(words[:from], words[end:]), understood)
	if s.target == "ended" && planned.any(s.rest) { // even a past day does not say that the person left
		s.target, s.rest = "note", nil
	}
	if s.target == "age" && !slices.Contains(words, "tahun") {
		s.target = cmp.Or(ageUnits[words[len(words)-1]], s.target)
	}
	return s
}

var (
	// asOnCard says where a value was copied from: "Identitas di Kartu Peserta".
	asOnCard = regexp.MustCompile(`(?i) (?:di|pada|sesuai) kartu\b`)
	// categoryLists are the present and the former name of the list of categories.
	categoryLists  = wordsOf("ppks pmks")
	besideCategory = wordsOf("kode kd jenis kategori kriteria golongan klasifikasi tipe utama")
)

// namesCategory finds "Kode PMKS" and "Kode Jenis PPKS". In "Nama PPKS" the same word means the person.
func namesCategory(words []string) bool {
	return categoryLists.any(words) && besideCategory.all(slices.DeleteFunc(slices.Clone(words), categoryLists.has))
}

var ageUnits = map[string]Target{"bulan": "ageMonths", "hari": "ageDays"}

// knownSpan returns the first and longest run of words that is a heading.
func (g headingGuesser) knownSpan(words []string) (from, end int) {
	words = words[:min(len(words), longestPhrase)]
	for from := range words {
		for end := len(words); end > from; end-- {
			// The letter of a tick is also that of a legend: "Jenis Kelamin (P/W)".
			if t := g.find(words[from:end]); t != Ignored && (end-from == len(words) || t != "male" && t != "female") {
				return from, end
			}
		}
	}
	return 0, 0
}

// guess is for finding the row of headings. It returns Ignored unless a heading begins with known words.
func (g headingGuesser) guess(heading string) (t Target, whole bool) {
	s := g.sense(heading)
	if !s.leads || namesSomebodyElse(s.rest) {
		return Ignored, false
	}
	return s.target, s.whole()
}

// score counts the fields that headings name; it is 0 if none of them says whom a row is about.
func (g headingGuesser) score(headings []string) (n int) {
	identified := false
	for _, h := range headings {
		if t, whole := g.guess(h); t != Ignored && t != "note" && !strings.Contains(withoutExample(h), ": ") {
			identified = identified || t.identifies() && (whole || strings.HasPrefix(foldKey(h), "nama"))
			n++
		}
	}
	if !identified {
		return 0
	}
	return n
}

// spare is what becomes of a column that fills no field.
func spare(kind string) Target {
	if cmp.Or(kind, OfPeople) == OfPeople {
		return "note"
	}
	return Ignored
}
