package importexport

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/importexport/sheet"
)

// Why a row is nobody. The words are stored.
const (
	AsideTitle     = "title"
	AsideHeadings  = "headings"
	AsideNumbers   = "numbers" // of the columns
	AsideGroup     = "group"
	AsideTotal     = "total"
	AsideSignature = "signature"
	AsideRemark    = "remark"
	AsideExample   = "example" // of a template
	AsideSheet     = "sheet"   // its sheet was not chosen
	AsideFile      = "file"    // a file of the folder that the list does not name
)

var (
	totalBegins = strings.Fields("jumlah total subtotal sub grand rata rekap rekapitulasi")
	totalGoesOn = strings.Fields(`jumlah total rata pm ppks klien orang org jiwa kasus data penerima manfaat seluruh
		seluruhnya keseluruhan semua umum bulan tahun ini umur usia l p laki perempuan pria wanita anak lansia akhir
		dan mitra lks pegawai tempat tidur halaman`)
	groupPattern = regexp.MustCompile(`(?i)^(\w{1,4}[.)] *)?(wisma|asrama|ruang|ruangan|kamar|blok|paviliun|cottage|` +
		`kelompok|klaster|angkatan|kelas|unit|kabupaten|kab|kecamatan|provinsi|tahun|laki-laki$|perempuan$|` +
		`bulan \w+ \d{4})\b`)
	signaturePattern = regexp.MustCompile(`(?i)^((mengetahui|menyetujui|dibuat oleh|disusun oleh|yang membuat|ttd|nip|` +
		`kepala (balai|sentra|panti|seksi|dinas|upt))\b|[a-z .]+, *\d{1,2} [a-z]+ \d{4}$)`)
	remarkPattern = regexp.MustCompile(`(?i)^(# |\*|//|(catatan|keterangan|ket|nb|sumber|notes?|source) *:|` +
		`(dicetak|halaman|daftar|generated|exported|printed) )`)
)

// setAside finds the rows that are nobody, and gives the others the group that they stand under.
func setAside(u Upload, rows []ImportRow) {
	if u.Format.Type == formatArchive {
		return
	}
	for len(rows) > 0 {
		n := 1
		for n < len(rows) && rows[n].Sheet == rows[0].Sheet {
			n++
		}
		setAsideInSheet(u, rows[:n])
		if u.OfPeople() {
			setApart(u, rows[:n])
			handDownSigns(u, rows[:n])
		}
		rows = rows[n:]
	}
}

func setAsideInSheet(u Upload, rows []ImportRow) {
	group, count, signed := "", "", false
	for i := range rows {
		r := &rows[i]
		if r.outsideTable() || len(r.Cells) == 0 {
			if label, ok := groupOf(r.Cells); ok {
				group, count = label, countOfGroup(r.Cells)
			}
			signed = false
			continue
		}
		r.Aside, r.Group = whyNobody(u, r.Cells, signed), group
		if isNextGroup(u, count, r.Cells) {
			r.Aside = AsideGroup
		}
		if r.Sheet < len(u.Sheets) && u.Sheets[r.Sheet].Left != "" {
			r.Aside = AsideSheet
		}
		if r.Aside == AsideGroup {
			group, _ = groupOf(r.Cells)
			count = countOfGroup(r.Cells)
		}
		signed = r.Aside == AsideSignature || signed && r.Aside != ""
	}
}

// countOfGroup returns the B of "B. LANSIA".
func countOfGroup(cells []string) string {
	first, _, _ := strings.Cut(strings.TrimSpace(cellAt(cells, 0)), " ")
	return strings.Trim(first, "(.)")
}

var romanCounts = strings.Fields("I II III IV V VI VII VIII IX X XI XII")

// isNextGroup finds a group by its count alone: after "A. LANSIA", "B. ..." is one whatever it is called.
// Else its people would inherit the category of the group before.
func isNextGroup(u Upload, before string, cells []string) bool {
	if before == "" || !u.OfPeople() || u.Targets[0].identifies() || filled(cells) > 2 {
		return false
	}
	count, roman := countOfGroup(cells), slices.Index(romanCounts, before)
	follows := len(before) == 1 && before >= "A" && before < "Z" && count == string(before[0]+1) ||
		roman >= 0 && count != "" && count == cellAt(romanCounts, roman+1)
	label, _ := groupOf(cells)
	return follows && len(label) > len(count)+1
}

// outsideTable reports whether r is nobody whatever its columns are taken for.
func (r ImportRow) outsideTable() bool {
	return r.Aside == AsideTitle || r.Aside == AsideHeadings || r.Aside == AsideFile
}

// whyNobody returns "" for a row that may be somebody. signed says that a signature began above it.
func whyNobody(u Upload, cells []string, signed bool) string {
	var names []string
	hasData := false // a number in the list, a sex, a date or a NIK
	for i, t := range u.Targets {
		c := strings.TrimSpace(cellAt(cells, i))
		if t.identifies() && c != "" {
			names = append(names, c)
		}
		hasData = hasData || looksLikeData(c) || i == 0 && domain.IsDigits(strings.TrimSuffix(sheet.PlainCount(c), ".")) ||
			t == "sex" && c != "" && builtInWords()["sex"][foldKey(c)] != nil || t == "age" && domain.IsDigits(sheet.PlainCount(c))
	}
	switch {
	case numbersColumns(cells):
		return AsideNumbers
	case isExampleRow(u, cells):
		return AsideExample
	case isTotal(cells) && !domain.IsDigits(cells[0]): // a numbered row is marked instead
		return AsideTotal
	case len(names) > 0 && hasData || filled(cells) > 3 && hasData:
		return ""
	}
	_, isGroup := groupOf(cells)
	words := names
	if len(names) == 0 {
		words = cells
	}
	switch {
	case isGroup && (u.OfPeople() || len(names) == 0):
		return AsideGroup
	case filled(cells) <= 3 && (signed || slices.ContainsFunc(words, signaturePattern.MatchString)):
		return AsideSignature
	case len(names) == 0 && filled(cells) == 1, filled(cells) <= 2 && slices.ContainsFunc(words, remarkPattern.MatchString),
		foldKey(strings.Join(cells, "")) == "": // a drawn line
		return AsideRemark
	}
	return ""
}

// numbersColumns reports whether a row is 1 2 3, (1) (2) (3), or -1 -2 -3 as Excel reads those.
func numbersColumns(cells []string) bool {
	var seen []int
	for _, c := range cells {
		if c = strings.Trim(c, "()[]-. "); c != "" {
			n, err := strconv.Atoi(c)
			if err != nil || n > len(cells)+5 || slices.Contains(seen, n) {
				return false
			}
			seen = append(seen, n)
		}
	}
	return len(seen) > 1
}

// isTotal reports whether all the words of a row say that it adds up others. "Jumlah Santoso" is somebody.
func isTotal(cells []string) (total bool) {
	for _, c := range cells {
		if !hasLetter(c) || isFormulaError(c) {
			continue
		}
		words := foldWords(c)
		if key := strings.Join(words, ""); slices.Contains(totalBegins, key) { // J U M L A H
			words = []string{key}
		}
		if !total && !slices.Contains(totalBegins, words[0]) {
			return false
		}
		for _, w := range words {
			if total && groupPattern.MatchString(w) {
				break // the name of the group follows
			}
			if total && hasLetter(w) && !slices.Contains(totalGoesOn, w) {
				return false
			}
			total = true
		}
	}
	return total
}

// groupOf reads a row such as "A | WISMA MELATI".
func groupOf(cells []string) (label string, ok bool) {
	if filled(cells) > 2 {
		return "", false
	}
	for _, c := range cells {
		if c = oneLine(c); c != "" && label != "" && !isEnumerator(label) {
			return "", false
		} else if c != "" {
			label = c
		}
	}
	numberedApart := filled(cells) == 2 && isEnumerator(cells[0]) && !isCount(cells[0])
	return label, isGroupLabel(label) || numberedApart && len(signsAbove(label)) > 0
}

// enumerator is how the groups of a register are counted: "B. ", "IV) ".
var enumerator = regexp.MustCompile(`^(?:([A-Za-z])|([IVX]{2,4})|(\d{1,2}))[.)] *`)

func isEnumerator(cell string) bool {
	cell = strings.Trim(cell, "(.) ") + "."
	return enumerator.FindString(cell) == cell
}

func isGroupLabel(label string) bool {
	return groupPattern.MatchString(label) || categoriesOfGroup(label) != nil
}

// categoriesOfGroup returns the categories of a label that names nothing else: "B. KORBAN NAPZA".
func categoriesOfGroup(label string) []string {
	if label = enumerator.ReplaceAllString(label, ""); len(label) < 3 || !hasLetter(label) {
		return nil
	}
	if codes, whole := matchWords("ppks", label); whole {
		return codes
	}
	return nil
}
