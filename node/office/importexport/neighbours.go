package importexport

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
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
	case "lead":
		return c.whole() && c.shows("name")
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
	isName := func(s string) bool { return fullName.MatchString(s) && !domain.IsRegion(domain.RegionCode(s)) }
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
		case j.beforeParent(i), j.afterOrganisation(i):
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

// beforeParent finds the NIK of "Nama, NIK, Nama Ibu" if no birth date or age stands there to check it against.
func (j *columnJudge) beforeParent(i int) bool {
	if j.columns[i].target != "nik" || i+1 == len(j.columns) {
		return false
	}
	saysAge := func(c tableColumn) bool {
		return c.whole() && (c.target == "born" || c.target == "age") && len(c.cells) > 0
	}
	return j.namesSomebody(i+1) && family.any(j.columns[i+1].words) && !slices.ContainsFunc(j.columns[:i], saysAge)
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

// cannotBeOf reports whether the cells rule out that a column is about the name before it, because a parent would be a child.
func (j *columnJudge) cannotBeOf(i, owner int) bool {
	c := &j.columns[i]
	isChild := func(s string) bool {
		if c.target == "born" {
			return yearIn(strings.NewReplacer("-", " ", "/", " ").Replace(s)) > j.year-15
		}
		_, months, ok := parseAge(s)
		return ok && months <= 15*12
	}
	saysAge := (c.target == "born" || c.target == "age") && len(c.cells) > 0
	return saysAge && grownUps.any(j.columns[owner].words) && c.most(isChild)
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
		n, _ := domain.ParseNIK(clean(cellAt(cells, nik))) // a wrong one tells nothing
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
	leaving, has := domain.First(j.columns[first:end], func(o tableColumn) bool { return o.target == "ended" })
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
