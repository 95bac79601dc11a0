package importexport

import (
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
)

var (
	noNames = wordsOf(`x xx xxx xxxx nn anonim anonymous unknown noname notknown otk tanpa tidakada belumada tidaktahu tidakpunya
		tidakdiketahui belumdiketahui takdiketahui tidakdikenal takdikenal belumdikenal tidakbernama belumbernama belumdiberi
		tidakjelas dirahasiakan`)
	besideNoName = wordsOf("mr mrs ms miss mister tn ny sdr sdri bayi by orang nama namanya identitas")
	sampleNames  = wordsOf("contoh example sample tes test dummy fulan fulanah fulanbinfulan johndoe janedoe nama namalengkap namaanda")
)

// standsForNoName finds "Tanpa Nama", "N.N." and "Mr. X 3".
func standsForNoName(name string) bool {
	words := slices.DeleteFunc(foldWords(name), func(w string) bool { return besideNoName[w] || isCount(w) })
	return noNames[strings.Join(words, "")]
}

const exampleWord = `(?:contoh|cth|misal|misalnya|example|e\.g)`

var (
	// exampleLabel is a whole cell. Contoh can also be part of a name or a place.
	exampleLabel = regexp.MustCompile(`(?i)^\W*(?:baris |ini |hanya )?` + exampleWord + `(?: pengisian| isian| data| saja)?[\W\d]*$`)
	exampleName  = regexp.MustCompile(`(?i)^\W*(?:` + exampleWord + ` *[:.]|(?:wajib )?diisi\b|(?:isi|isikan|tulis|tuliskan) ` +
		`(?:dengan|nama|sesuai)\b)|\(` + exampleWord + `\)`)
)

// isExampleRow finds the row in which a template shows or says how to fill it in.
func isExampleRow(u Upload, cells []string) bool {
	column := slices.Index(u.Targets, "name")
	name := cellAt(cells, column)
	if name == "" || filled(cells) < 2 {
		return false
	}
	if u.Targets[0] == Ignored && exampleLabel.MatchString(cells[0]) || exampleName.MatchString(name) {
		return true
	}
	return strings.HasSuffix(name, " Contoh") && filled(cells) > 2 && repeatsOwnExamples(u, cells)
}

// explainsName reports whether the row below some headings says how to fill in the name, and so is not part of them.
func (g headingGuesser) explainsName(headings, below []string) bool {
	for i, cell := range below {
		if exampleName.MatchString(cell) && g.sense(cellAt(headings, i)).target == "name" {
			return true
		}
	}
	return false
}

// repeatsOwnExamples reports whether a row was copied from the help sheet of this program's template.
func repeatsOwnExamples(u Upload, cells []string) bool {
	for i, t := range u.Targets {
		c, _ := columnOf(u.Kind, t)
		if cell := cellAt(cells, i); cell != "" && t != Ignored && !t.holdsDays() && cell != c.example {
			return false
		}
	}
	return true
}

// markExample is for a row that may be an example, or a real person who was typed over one.
func (r *rowReader) markExample() {
	labelled := slices.ContainsFunc(r.notes, func(n noteLine) bool {
		return len(n.text) < 30 && exampleLabel.MatchString(n.text) && ofRemarks.any(foldWords(n.label))
	})
	if labelled || sampleNames[foldKey(r.person().Value(domain.DetailName))] {
		r.seek("name")
		r.doubt("may be the example row of a template rather than a person")
	}
}

var exampleInHeading = regexp.MustCompile(`(?i) *[(\[] *(?:(` + exampleWord + `|mis|ex)\b[^)\]]*|\d[\dx /.-]{7,}|\d\d? \pL+ \d{4})[)\]]`)

// withoutExample returns "Tanggal Lahir" for "Tanggal Lahir (31/01/2000)". Beside an age the brackets stay, because
// they may give its unit or the day on which it was counted.
func withoutExample(heading string) string {
	if !strings.ContainsAny(heading, "([") {
		return heading
	}
	words := foldWords(heading)
	if ageWords.any(words) || strangers.any(words) {
		return heading
	}
	return exampleInHeading.ReplaceAllString(heading, "")
}

var ageWords = wordsOf("umur usia age")
