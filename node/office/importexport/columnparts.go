package importexport

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain/input/namematch"
	"serasi/node/office/importexport/sheet"
)

// Some values are spread over several columns: dates, ticks and addresses.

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
		both := j.rowsTickingBoth(i)
		j.columns[i].settled, j.columns[i+1].settled = true, true
		counts := namesSomebodyElse(a.words) || slices.Contains(a.words, "jumlah") ||
			a.role != "" && j.name >= 0 && j.columns[j.name].role != a.role
		if !counts && (both <= 1 || 4*both <= len(j.rows)) {
			tick := map[string]Target{"L": "male", "P": "female"}
			j.take(i, tick[left])
			j.take(i+1, tick[right])
		}
	}
}

// rowsTickingBoth counts the rows that tick column i and the next.
func (j *columnJudge) rowsTickingBoth(i int) int {
	ticked := func(cells []string, k int) bool { s := clean(cellAt(cells, k)); return s != "" && !saysNo(s) }
	both := 0
	for _, cells := range j.rows {
		if ticked(cells, i) && ticked(cells, i+1) {
			both++
		}
	}
	return both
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
	switch {
	case j.isOfAnotherPlace(from):
		return Ignored
	case isAddress(end):
		return j.columns[end].taken
	case end-from < 2 && j.holder("address") < 0:
		return Ignored
	case j.holder("address") < 0 && j.holder("domicile") >= 0:
		return "domicile"
	}
	return "address"
}

// isOfAnotherPlace reports whether the columns before from speak of somebody or something else that has an address.
func (j *columnJudge) isOfAnotherPlace(from int) bool {
	for i := from - 1; i > j.name; i-- {
		c := j.columns[i]
		if _, isWorker := namematch.WorkerHeading(c.heading); isWorker { // no register has the village of its staff
			continue
		}
		if j.namesSomebody(i) && (!family.any(c.words) || spouses.any(c.words)) || c.target == "address" && c.taken != "address" {
			return true
		}
	}
	if from > 0 {
		if c := j.columns[from-1]; c.target == "found" || c.target == "source" || otherPlaces.any(c.words) {
			return true
		}
	}
	return false
}

var otherPlaces = wordsOf("lokasi kejadian tkp sekolah lembaga lks instansi kantor tujuan")

// address joins the columns of an address, from the street to the province.
func (r *rowReader) address(t Target) string {
	var parts []string
	r.column = slices.Index(r.Targets, t)
	for _, c := range r.addressColumns {
		s := clean(cellAt(r.row.Cells, c.column))
		if c.of != t || s == "" || c.label == "" && (s == "0" || len(s) > 5 && saysNo(s)) {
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
	of           Target // address or domicile
	column, rank int
	label        string // says what a bare number is
}

func addressColumnsOf(u Upload) (all []addressColumn) {
	for i, t := range u.Targets {
		if t == "village" {
			all = append(all, addressColumn{of: "address", column: i, rank: villageRank})
		}
		if t != "address" && t != "domicile" {
			continue
		}
		words := foldWords(cellAt(u.Headings, i))
		c := addressColumn{of: t, column: i, rank: addressRank(words)}
		if labels := slices.DeleteFunc(words, func(w string) bool { return w != "rt" && w != "rw" }); len(labels) > 0 {
			c.label = strings.ToUpper(strings.Join(labels, "/")) + " "
		}
		all = append(all, c)
	}
	slices.SortStableFunc(all, func(a, b addressColumn) int { return a.rank - b.rank })
	return all
}
