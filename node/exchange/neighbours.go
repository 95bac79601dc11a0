package exchange

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/exchange/sheet"
)

// A suspicion is why a wholly known heading is not simply believed.
type suspicion struct {
	why    string
	likely bool // the field is filled meanwhile; the rows are marked all the same
}

var (
	// things have a name, and neither a NIK nor a birthday.
	things = wordsOf("wisma asrama kamar ruang program kegiatan bantuan penyakit obat balai sentra panggilan")
	// otherStays are what somebody enters and leaves while the case goes on.
	otherStays = wordsOf(`rs rsj rsu rsud sakit rawat inap opname puskesmas klinik lapas rutan penjara tahanan pelatihan kursus
		magang cuti izin ijin bantuan barang obat pengobatan kegiatan`)
	// twoMeanings also head the day on which aid was given, a course ended or somebody went home for a week.
	twoMeanings = wordsOf("tanggalpenyaluran tanggalpulang selesai tanggalselesai")
)

// namesSomebody reports whether a column has the names of people, so that the columns after it may be theirs.
func (j *columnJudge) namesSomebody(i int) bool {
	c := j.columns[i]
	switch c.target {
	case "mother":
		return c.fits("mother")
	case "name":
		return !things.any(c.rest) && !isAddressPart(c.words)
	case Ignored, "kk":
		return len(c.words) <= 4 && !aboutSomebody.any(c.words) && c.shows("name") &&
			(namesSomebodyElse(c.words) || c.holdsFullNames() || j.saysRelation(i+1))
	default:
		return false
	}
}

// saysRelation reports whether a column says how somebody is related to the person, who then stands before it.
// "Hubungan dengan KK" is of the person, and does not count.
func (j *columnJudge) saysRelation(i int) bool {
	if i >= len(j.columns) || !slices.Contains([]string{"hubungan", "hub"}, cellAt(j.columns[i].words, 0)) {
		return false
	}
	return !slices.ContainsFunc(j.columns[i].words[1:], func(w string) bool { return w != "dengan" && !thePerson[w] && !roles[w] })
}

// namesOrganisation reports whether a column has schools, offices or firms, which have an address and a telephone too.
func (j *columnJudge) namesOrganisation(i int) bool {
	c := &j.columns[i]
	begins := func(s string) bool {
		first, rest, _ := strings.Cut(s, " ")
		return rest != "" && builtInWords()["partnerKind"][foldKey(first)] != nil
	}
	return j.kind == OfPeople && (c.target == Ignored || c.target == "source" || !c.whole()) && !isAddressPart(c.words) && c.target != "address" &&
		c.shows("name") && (otherPlaces.any(c.words) || c.most(begins))
}

var fullName = regexp.MustCompile(`^\p{Lu}[\pL']*\.?( \p{Lu}[\pL']*\.?){1,4}$`)

// holdsFullNames reports whether cells look like the names of people, under a heading that is on no list.
func (c *tableColumn) holdsFullNames() bool {
	different := len(slices.Compact(slices.Sorted(slices.Values(c.cells))))
	first := tableColumn{cells: c.cells[:min(len(c.cells), 12)]}
	isName := func(s string) bool { return fullName.MatchString(s) && !casework.IsRegion(casework.RegionCode(s)) }
	return len(c.words) > 0 && len(c.words) <= 2 && !isAddressPart(c.words) && !things.any(c.words) && 10*different >= 9*len(c.cells) && first.most(isName)
}

var aboutSomebody = wordsOf("hubungan hub status jumlah penghasilan kondisi keadaan jenis asal daerah pekerjaan pendidikan")

// holdAgainstNeighbours finds the columns that may belong to somebody or something else than the person.
func (j *columnJudge) holdAgainstNeighbours() map[int]suspicion {
	suspect, owner := map[int]suspicion{}, -1
	if j.kind != OfPeople && j.wholeFor("nik") < 0 {
		return suspect
	}
	for i := range j.columns {
		c := &j.columns[i]
		saysWhose := thePerson.any(c.words) || c.role != "" || j.name >= 0 && len(j.columns[j.name].rest) > 0 &&
			slices.Contains(c.words, j.columns[j.name].rest[0]) || j.taught[j.kind+" "+foldKey(c.heading)] != Ignored
		switch {
		case i == j.name:
			owner = -1
		case j.namesSomebody(i):
			owner = i
		case owner < 0 && c.target.isPersonal() && strangers.any(c.rest): // "Usia Pelaku, Alamat"
			owner = i
		case !c.whole() || c.settled:
		case c.target == "opened" || c.target == "ended":
			if owner = -1; j.mayBeAnotherStay(i) {
				suspect[i] = suspicion{WhyTwoMeanings, c.target == "opened"}
			}
		case c.target == "ppks" || c.target == "cluster":
			owner = -1
		case saysWhose || !c.target.isPersonal():
		case owner >= 0:
			if s, doubtful := j.afterSomebodyElse(i, owner, suspect); doubtful {
				suspect[i] = s
			}
		case j.beforeSomebodyElse(i):
			suspect[i] = suspicion{why: WhyNeighbour}
		case j.afterOrganisation(i):
			suspect[i] = suspicion{WhyNeighbour, true}
		}
	}
	return suspect
}

// beforeSomebodyElse finds the NIK of "NIK, Kepala Keluarga, Nama", unless the person's birthday confirms it.
func (j *columnJudge) beforeSomebodyElse(i int) bool {
	return j.columns[i].target == "nik" && i+1 < j.name && j.namesSomebody(i+1) && namesSomebodyElse(j.columns[i+1].words) &&
		!j.agreesWithPerson(i, i+1)
}

// afterOrganisation finds "Sekolah, Alamat, Telp".
func (j *columnJudge) afterOrganisation(i int) bool {
	reaches := func(c tableColumn) bool { return c.whole() && (c.target == "address" || c.target == "phone") }
	if c := j.columns[i]; !reaches(c) || len(c.words) > 1 && c.target == "address" { // "Alamat KTP" says whose it is
		return false
	}
	for i > 0 && reaches(j.columns[i]) {
		i--
	}
	return i > j.name && j.namesOrganisation(i)
}

// afterSomebodyElse judges a column such as "NIK" that stands after the name of somebody else.
func (j *columnJudge) afterSomebodyElse(i, owner int, before map[int]suspicion) (s suspicion, doubtful bool) {
	c, words := j.columns[i], j.columns[owner].words
	kin := family.any(words) && !strangers.any(words)
	ofHousehold := c.target == "address" || c.target == "domicile" || c.target == "phone" || c.target == "kk"
	if spouses.any(words) && ofHousehold && c.target != "kk" {
		kin = false
	}
	var rival, hasDetails bool // as a husband who is the offender has: his age, then his address
	for k, other := range j.columns {
		hasDetails = hasDetails || k > owner && before[k].why == WhyNeighbour && !before[k].likely && other.target != "nik"
		rival = rival || k != i && other.whole() && other.target == c.target
		if other.target == c.target && len(other.rest) > 0 && slices.Contains(words, other.rest[0]) && other.fits(c.target) { // they have their own
			return s, false
		}
	}
	switch {
	case !rival && j.cannotBeOf(i, owner):
		return s, false
	case !rival && kin && ofHousehold && !hasDetails, !rival && j.agreesWithPerson(i, owner):
		return s, false
	case c.target == "phone" && kin:
		return s, false
	}
	guessed := j.columns[owner].target == Ignored && !namesSomebodyElse(words)
	return suspicion{WhyNeighbour, (kin || guessed && !ofHousehold) && !rival && c.target != "nik" && owner > j.name}, true
}

// cannotBeOf reports whether the cells rule out that a column is about the name before it: one name has
// several values in it, or a parent would be a child.
func (j *columnJudge) cannotBeOf(i, owner int) bool {
	c, name := &j.columns[i], j.columns[owner]
	isChild := func(s string) bool {
		if c.target == "born" {
			return yearIn(strings.NewReplacer("-", " ", "/", " ").Replace(s)) > j.year-15
		}
		_, months, ok := parseAge(s)
		return ok && months <= 15*12
	}
	if (c.target == "born" || c.target == "age") && grownUps.any(name.words) && len(c.cells) > 0 && c.most(isChild) {
		return true
	}
	valueOf, same, other := map[string]string{}, 0, 0
	for _, cells := range j.rows[:min(len(j.rows), enoughCells)] {
		who, value := foldKey(cellAt(cells, owner)), foldKey(cellAt(cells, i))
		switch had := valueOf[who]; {
		case who == "" || value == "":
		case had == "":
			valueOf[who] = value
		case had == value:
			same++
		default:
			other++
		}
	}
	// Offenders share "Tidak diketahui" or "Ayah" for a name, so this holds only for parents and staff.
	return grownUps.any(name.words) && other > 0 && 3*other >= same
}

var grownUps = wordsOf("ibu ayah bapak wali ortu tua pendamping petugas peksos penanggung pengasuh")

// agreesWithPerson reports whether the cells show that a column is the person's, and not that of the name before it.
func (j *columnJudge) agreesWithPerson(i, owner int) bool {
	c := &j.columns[i]
	if c.target == "sex" && j.columns[owner].target == "mother" {
		return slices.ContainsFunc(c.cells, func(s string) bool { return sexOf(s) == "L" })
	}
	nik, born := j.wholeFor("nik"), j.wholeFor("born")
	// The witness must be the person's beyond doubt: it stands on the other side of that name, with the person's own.
	witness, has := map[Target]int{"nik": born, "born": nik, "birthplace": nik, "sex": nik, "age": nik}[c.target]
	beyondDoubt := witness < owner && j.name < owner || witness > j.name && j.name > i
	if !has || !beyondDoubt || nik < 0 || born < 0 || c.target != "nik" && born < owner {
		return false
	}
	agree, differ := 0, 0
	for _, cells := range j.rows[:min(len(j.rows), enoughCells)] {
		n, _ := casework.ParseNIK(clean(cellAt(cells, nik))) // a wrong one tells nothing
		_, date := splitPlace(clean(cellAt(cells, born)))
		value, _, _ := ParseDay(date, time.Time{})
		if day, month := dayAndMonth(value); n != "" && nikHasDay(n, day, month) {
			agree++
		} else if n != "" && day > 0 {
			differ++
		}
	}
	return agree > 2*differ
}

// mayBeAnotherStay reports whether a day of coming or leaving may be that of a hospital, a course or a gift.
func (j *columnJudge) mayBeAnotherStay(i int) bool {
	c := j.columns[i]
	key := foldKey(c.heading)
	if j.taught[j.kind+" "+key] != Ignored || saysBalai.any(c.words) {
		return false
	}
	first, end := i, i // of the days that stand together
	isDay := func(k int) bool {
		return k >= 0 && k < len(j.columns) && j.columns[k].whole() && j.columns[k].target.holdsDays()
	}
	for isDay(first - 1) {
		first--
	}
	for isDay(end) {
		end++
	}
	// A day of coming that stands alone is nearly always the intake. With a day of leaving, the two may be another stay.
	leaving, has := casework.First(j.columns[first:end], func(o tableColumn) bool { return o.target == "ended" })
	if !has {
		before := j.columns[max(first-1, 0)]
		return before.target == Ignored && !sendsPeople.any(before.words) && (otherStays.any(before.words) || ofSchool.any(before.words))
	}
	if otherStays.any(j.above) {
		return true
	}
	if twoMeanings[foldKey(leaving.heading)] && j.wholeFor("reason") < 0 && (c.target == "ended" || slices.Contains(c.words, "mulai")) {
		return slices.ContainsFunc(j.columns, func(o tableColumn) bool {
			return !o.whole() && o.taken != Ignored && !isAddressPart(o.words) && !namesSomebodyElse(o.words) ||
				o.target == "note" && slices.ContainsFunc(o.cells, namesAnotherStay)
		})
	}
	for _, k := range []int{first - 1, end} {
		if k < 0 || k >= len(j.columns) || j.columns[k].whole() || j.columns[k].target.holdsDays() {
			continue
		}
		next := j.columns[k]
		if !sendsPeople.any(next.words) && (otherStays.any(next.words) || k < i && len(next.cells) > 0 && next.most(namesAnotherStay)) {
			return true
		}
	}
	return false
}

var (
	saysBalai   = wordsOf("balai sentra panti upt terminasi reunifikasi registrasi dibuka ditutup opened ended")
	ofSchool    = wordsOf("sekolah kelas")
	sendsPeople = wordsOf("asal dari rujukan pengirim")
)

func namesAnotherStay(cell string) bool { return otherStays.any(foldWords(cell)) }

// takePlaceBeforeBirth finds "Tempat" before the day of birth, and one heading that stands over both.
func (j *columnJudge) takePlaceBeforeBirth() {
	for i := 0; i+1 < len(j.columns) && j.wholeFor("birthplace") < 0; i++ {
		a, b := &j.columns[i], &j.columns[i+1]
		spans := a.whole() && a.target == "born" && b.heading == "" && b.shows("born")
		if (spans || foldKey(a.heading) == "tempat" && b.whole() && b.target == "born") && a.shows("birthplace") && !a.settled {
			a.headingSense, b.headingSense = headingSense{target: "birthplace"}, headingSense{target: "born"}
		}
	}
}

// takeDatesInParts finds day, month and year in three columns beside each other, in any order.
func (j *columnJudge) takeDatesInParts() {
	for i := 0; i+2 < len(j.columns); i++ {
		at, field := map[string]int{}, Ignored
		for k := i; k <= i+2; k++ {
			if part, of := j.datePart(k); part != "" {
				at[part], field = k, cmp.Or(field, of)
			}
		}
		if len(at) < 3 {
			continue
		}
		if field == Ignored && i > 0 && j.columns[i-1].whole() && j.columns[i-1].target == "birthplace" {
			field = "born"
		}
		j.take(at["bulan"], "month")
		j.take(at["tahun"], "year")
		switch {
		case field != Ignored && j.holder(field) < 0:
			j.take(at["tanggal"], field)
		case field == Ignored && j.wholeFor("born") < 0:
			j.ask(at["tanggal"], WhyUnknown, "born", "opened")
		default:
			j.columns[at["tanggal"]].settled = true
		}
		i += 2
	}
}

var dateParts = map[string]string{"tanggal": "tanggal", "hari": "tanggal", "dd": "tanggal", "bulan": "bulan", "mm": "bulan",
	"tahun": "tahun", "yyyy": "tahun", "yy": "tahun"}

// datePart says which part of a date a column holds, and of which date if its heading tells.
func (j *columnJudge) datePart(i int) (part string, of Target) {
	c := &j.columns[i]
	var others []string
	for _, w := range c.words {
		if dateParts[w] != "" {
			part = dateParts[w]
		} else {
			others = append(others, w)
		}
	}
	fits := c.most(func(s string) bool {
		n, err := strconv.Atoi(s)
		return part == "bulan" && monthOf(strings.ToLower(s)) != 0 || err == nil && (part == "tahun" || n <= 31)
	})
	if s := j.sense("tanggal " + strings.Join(others, " ")); s.whole() && s.target.holdsDays() {
		of = s.target
	}
	if !fits || c.settled || len(others) > 0 && of == Ignored {
		return "", Ignored
	}
	return part, of
}

// takeTicks finds two columns of which each row ticks one for its sex, whatever heading stands above them.
func (j *columnJudge) takeTicks() {
	for i := 0; i+1 < len(j.columns) && j.holder("male") < 0; i++ {
		a, b := j.columns[i], j.columns[i+1]
		if len(a.words) == 0 || len(b.words) == 0 || a.settled || b.settled {
			continue
		}
		left, right := sexOf(a.words[len(a.words)-1]), sexOf(b.words[len(b.words)-1])
		if left == "P" && right == "P" && mayBePria[a.words[len(a.words)-1]] { // P beside W
			left = "L"
		} else if left == "P" && right == "P" && mayBePria[b.words[len(b.words)-1]] {
			right = "L"
		}
		if left == "" || right == "" || left == right {
			continue
		}
		ticked := func(cells []string, k int) bool { s := clean(cellAt(cells, k)); return s != "" && !saysNo(s) }
		both := 0
		for _, cells := range j.rows {
			if ticked(cells, i) && ticked(cells, i+1) {
				both++
			}
		}
		j.columns[i].settled, j.columns[i+1].settled = true, true
		counts := namesSomebodyElse(a.words) || slices.Contains(a.words, "jumlah") || a.role != "" && j.name >= 0 && j.columns[j.name].role != a.role
		if !counts && (both <= 1 || 4*both <= len(j.rows)) {
			tick := map[string]Target{"L": "male", "P": "female"}
			j.take(i, tick[left])
			j.take(i+1, tick[right])
		}
	}
}

// addressParts are in the order in which an address is written.
var addressParts = []wordSet{
	wordsOf("jalan jl"), wordsOf("dusun dukuh kampung lingkungan banjar jorong"), wordsOf("rt"), wordsOf("rw"),
	wordsOf("desa kelurahan kel deskel nagari gampong"), wordsOf("kecamatan kec distrik"), wordsOf("kabupaten kab kota kabkota kabkot"),
	wordsOf("provinsi propinsi prov prop"), wordsOf("pos kodepos"),
}

var besideAddressPart = wordsOf("alamat nama name no kode asal ktp domisili sekarang tinggal tempat sesuai lengkap")

// addressRank is the place of a part in an address, from 1, or 0 for a heading that names none.
func addressRank(words []string) (rank int) {
	for _, w := range slices.Backward(words) {
		if i := slices.IndexFunc(addressParts, func(s wordSet) bool { return s[w] }); i >= 0 {
			rank = i + 1
		} else if !besideAddressPart[w] && !thePerson[w] {
			return 0
		}
	}
	return rank
}

func isAddressPart(words []string) bool { return addressRank(words) > 0 }

// takeAddressParts gives each run of columns such as RT, Desa and Kecamatan to the address that it belongs to.
func (j *columnJudge) takeAddressParts() {
	isPart := func(i int) bool {
		return i < len(j.columns) && isAddressPart(j.columns[i].words) && (j.columns[i].taken == "note" || len(j.columns[i].words) > 1)
	}
	used := map[Target][]int{}
	for from := 0; from < len(j.columns); from++ {
		end := from
		for isPart(end) {
			end++
		}
		t := j.addressOfRun(from, end)
		for i := from; i < end && t != Ignored; i++ {
			c := &j.columns[i]
			own, rank := t, addressRank(c.words)
			if slices.Contains(c.words, "domisili") || slices.Contains(c.words, "sekarang") {
				own = "domicile"
			} else if slices.Contains(c.words, "ktp") {
				own = "address"
			}
			isCode := rank > 4 && rank < len(addressParts) && !c.fits("address")
			if !isCode && !c.hidden && !slices.Contains(used[own], rank) {
				used[own], c.taken = append(used[own], rank), own
				j.questions = slices.DeleteFunc(j.questions, func(q ImportQuestion) bool { return q.Field == own && slices.Contains(q.Columns, i) })
			}
		}
		from = end
	}
}

// addressOfRun returns address, domicile, or Ignored for parts that are of another place.
func (j *columnJudge) addressOfRun(from, end int) Target {
	if from == end {
		return Ignored
	}
	isAddress := func(i int) bool {
		return i >= 0 && i < len(j.columns) && (j.columns[i].taken == "address" || j.columns[i].taken == "domicile")
	}
	for _, i := range []int{from, from - 1} {
		if isAddress(i) {
			return j.columns[i].taken
		}
	}
	for i := from - 1; i > j.name; i-- {
		c := j.columns[i]
		if j.namesSomebody(i) && (!family.any(c.words) || spouses.any(c.words)) || c.target == "address" && c.taken != "address" {
			return Ignored
		}
	}
	if from > 0 {
		if c := j.columns[from-1]; c.target == "found" || c.target == "source" || otherPlaces.any(c.words) {
			return Ignored
		}
	}
	switch {
	case isAddress(end):
		return j.columns[end].taken
	case end-from < 2 && j.holder("address") < 0:
		return Ignored
	case j.holder("address") < 0 && j.holder("domicile") >= 0:
		return "domicile"
	}
	return "address"
}

var otherPlaces = wordsOf("lokasi kejadian tkp sekolah lembaga lks instansi kantor tujuan")

// address joins the columns of an address, from the street to the province.
func (r *rowReader) address(t Target) string {
	var parts []string
	r.column = slices.Index(r.Targets, t)
	for _, c := range r.addressColumns {
		s := clean(cellAt(r.row.Cells, c.column))
		if r.Targets[c.column] != t || s == "" || c.label == "" && (s == "0" || len(s) > 5 && saysNo(s)) {
			continue
		}
		if _, added := sheet.WholeNumber(s); added > 0 && strings.Contains(s, "+") {
			r.doubt("was turned into a rounded number by a spreadsheet and is lost; take it from the card again")
			continue
		}
		if s = singleSpaced(strings.ReplaceAll(s, "\n", ", ")); !hasLetter(s) {
			s = c.label + s
		}
		parts = append(parts, strings.ReplaceAll(s, ",,", ","))
	}
	return strings.Join(parts, ", ")
}

type addressColumn struct {
	column, rank int
	label        string // says what a bare number is
}

func addressColumnsOf(u Upload) (all []addressColumn) {
	for i, t := range u.Targets {
		if t != "address" && t != "domicile" {
			continue
		}
		words := foldWords(cellAt(u.Headings, i))
		c := addressColumn{column: i, rank: addressRank(words)}
		if labels := slices.DeleteFunc(words, func(w string) bool { return w != "rt" && w != "rw" }); len(labels) > 0 {
			c.label = strings.ToUpper(strings.Join(labels, "/")) + " "
		}
		all = append(all, c)
	}
	slices.SortStableFunc(all, func(a, b addressColumn) int { return a.rank - b.rank })
	return all
}
