package importexport

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"serasi/node/domain"
)

// Beside the secrecy groups, a text may be a sign of these. The words are stored.
const (
	signDied   = "died"
	signLeft   = "left"
	signDanger = "danger" // only of a title or group; markRisks reads the cells
)

// A signPhrase is a run of words that says something which must not be missed, wherever it stands.
type signPhrase struct {
	words []string
	sign  string // "-" for a phrase that only looks like one: "Idul Adha"
	weak  bool   // it is also a name or a place
}

// signPhrases are by their first word, the longest first.
var signPhrases = sync.OnceValue(func() map[string][]signPhrase {
	all := map[string][]signPhrase{}
	for _, row := range wordRows() {
		for _, phrase := range row.words {
			if words := strings.Fields(strings.TrimPrefix(phrase, "?")); row.list == "sign" {
				all[words[0]] = append(all[words[0]], signPhrase{words, row.Code, phrase[0] == '?'})
			}
		}
	}
	for _, some := range all {
		slices.SortStableFunc(some, func(a, b signPhrase) int { return len(b.words) - len(a.words) })
	}
	return all
})

// letterByLetter is how titles and abbreviations are spaced: "O D H A", "H.I.V".
var letterByLetter = regexp.MustCompile(`\b[A-Z](?:[ .][A-Z]){2,}\b`)

func spelledOut(text string) bool {
	isGap := func(c byte) bool { return c == ' ' || c == '.' }
	for i := 1; i+3 < len(text); i++ {
		if isGap(text[i]) && isGap(text[i+2]) && isASCIILetter(text[i+1]) {
			return true
		}
	}
	return false
}

// secretDiagnosis finds the codes of ICD-10 for HIV (B20 to B24, Z21) and for the use of drugs (F11 to F19).
var secretDiagnosis = regexp.MustCompile(`(?i)\b(?:(B ?2[0-4]|Z ?21)|F ?1[1-689])\b`)

func isASCIILetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }

// beginsWord also finds the second word of "DataODHA2024".
func beginsWord(text string, i int) bool {
	return isASCIILetter(text[i]) && (i == 0 || !isASCIILetter(text[i-1]) || text[i-1] >= 'a' && text[i] <= 'Z')
}

func firstThreeLetters(word string) int {
	return int(word[0]&31)<<10 | int(word[1]&31)<<5 | int(word[2]&31)
}

var signBeginnings = sync.OnceValue(func() *[1 << 15]bool {
	var begins [1 << 15]bool
	for word := range signPhrases() {
		begins[firstThreeLetters(word)] = true
	}
	return &begins
})

// mayHoldSign is a quick look that spares nearly all cells of a table the full one.
func mayHoldSign(text string) bool {
	begins := signBeginnings()
	for i := 0; i+3 <= len(text); i++ {
		if text[i] >= 'A' && beginsWord(text, i) && begins[firstThreeLetters(text[i:])] {
			return true
		}
	}
	return false
}

// signWords returns the words of a text in lower case, with a full stop between its clauses.
func signWords(text string) (words []string) {
	for i := 0; i < len(text); i++ {
		if strings.IndexByte(",;\n", text[i]) >= 0 {
			words = append(words, ".")
		} else if beginsWord(text, i) {
			end := i + 1
			for end < len(text) && isASCIILetter(text[end]) && !beginsWord(text, end) {
				end++
			}
			words = append(words, strings.ToLower(text[i:end]))
		}
	}
	return words
}

var (
	notYet    = wordsOf("belum blm tidak tdk ingin akan mau minta rencana siap menunggu sering pernah hampir bila jika calon")
	notSecret = wordsOf("bukan non")
	testedOut = wordsOf("negatif negative neg nr nonreaktif")
)

// signsIn returns the secrecy groups that a text names, and whether it says that the person died or left.
// In a name or a place, words that are also names and places do not count.
func signsIn(text string, isName bool) (signs []string) {
	if len(text) < 200 && spelledOut(text) {
		text = letterByLetter.ReplaceAllStringFunc(text, strings.NewReplacer(" ", "", ".", "").Replace)
	}
	if text = strings.Replace(text, "†", " wafat ", 1); !mayHoldSign(text) {
		return nil
	}
	phrases, words, clause := signPhrases(), signWords(text), 0
	for i := 0; i < len(words); i++ {
		if words[i] == "." {
			clause = i + 1
		}
		p, ok := domain.First(phrases[words[i]], func(p signPhrase) bool {
			return slices.Equal(p.words, words[i:min(len(words), i+len(p.words))])
		})
		if !ok {
			continue
		}
		before, after := words[clause:i], words[i+len(p.words):]
		if i += len(p.words) - 1; p.sign != "-" && !(p.weak && isName) && !denied(p.sign, before, after) && !slices.Contains(signs, p.sign) {
			signs = append(signs, p.sign)
		}
	}
	return signs
}

// denied reports whether the words around a sign take it back, or give it to somebody else.
func denied(sign string, before, after []string) bool {
	last, next := cellAt(before, len(before)-1), cellAt(after, 0)
	if !isConfidentiality(sign) {
		near := before[max(0, len(before)-3):]
		return notYet[last] || ofKin[last] || sign == signDied && (ofKin[next] || ofKin.any(near))
	}
	return notSecret[last] || testedOut[next] || next == "non" && cellAt(after, 1) == "reaktif"
}

var ofKin = wordsOf("ibu ayah bapak suami istri ortu orangtua tua anaknya ibunya ayahnya suaminya istrinya tuanya")

func isConfidentiality(sign string) bool {
	return sign != signDied && sign != signLeft && sign != signDanger
}

func confidentialityAmong(signs []string) []string {
	return slices.DeleteFunc(slices.Clone(signs), func(s string) bool { return !isConfidentiality(s) })
}

func withSigns(signs []string, more ...string) []string {
	for _, s := range more {
		if !slices.Contains(signs, s) {
			signs = append(slices.Clip(signs), s)
		}
	}
	return signs
}

// signsAbove reads a title, a group, or the name of a sheet or a file.
func signsAbove(text string) []string {
	signs := signsIn(strings.NewReplacer("_", " ", ".", " ").Replace(text), false)
	words := foldWords(text)
	if slices.Contains(words, "masuk") || slices.Contains(words, "aktif") && !slices.Contains(words, "tidak") && !slices.Contains(words, "non") {
		signs = confidentialityAmong(signs) // "Buku masuk dan keluar" has both
	}
	if mentionsDanger(strings.Join(words, " ")) {
		signs = append(signs, signDanger)
	}
	return signs
}

// A signColumn says how the cells of one column are searched for signs.
type signColumn struct {
	skipped    bool     // this program wrote it
	isName     bool     // or a place
	ofOthers   bool     // the death or leaving of somebody or something else
	ofHeading  []string // count for each cell that does not say no
	ofIllness  bool
	ofPresence bool // it says who is still here
	text       textKind
}

var (
	nameFields = wordsOf("name surname alias mother address domicile birthplace found region lead village regency")
	// ofStatus are the words of a heading that is about the person's being here and nothing else.
	ofStatus = wordsOf(`status keterangan ket keberadaan kondisi keadaan dasar layanan pelayanan saat ini sekarang akhir terakhir aktif
		keaktifan masih hidup kasus pm klien penerima manfaat ppks tanggal tahun sudah sebab penyebab dunia di balai mutasi`)
	ofIllness = wordsOf("diagnosa diagnosis dx icd penyakit kesehatan medis")
	stillHere = wordsOf("aktif masihaktif hidup masihhidup masih masihdibalai dibalai dalamlayanan masihdilayani dilayani ada")
)

func signColumnsOf(u Upload) []signColumn {
	all := make([]signColumn, len(u.Targets))
	for i, t := range u.Targets {
		heading := cellAt(u.Headings, i)
		words := foldWords(heading)
		c := signColumn{
			skipped:    countingHeadings[foldKey(heading)] && len(words) > 1,
			isName:     nameFields[string(t)] || slices.Contains(words, "nama") || isAddressPart(words),
			ofIllness:  t == "need" || t == "ragam" || ofIllness.any(words),
			ofPresence: slices.Contains(u.Presence, i),
		}
		c.ofOthers = namesSomebodyElse(words) && !slices.Contains(words, "status") || family.any(words) || c.isName && t != "name" && t != "address" && t != "domicile" ||
			t == "reason" || t == "stage" && !slices.Contains(words, "status") || slices.Contains(words, "perkawinan")
		if t != "ppks" && t != "ragam" && t != "cluster" && t != "ended" {
			onlyStatus := !slices.ContainsFunc(words, func(w string) bool { return !ofStatus[w] && signPhrases()[w] == nil })
			ofDeath := slices.Contains(signsIn(heading, false), signDied) // "Tempat Meninggal", "No. Akta Kematian"
			// A known day of leaving is a note only because it is asked about, or somebody has said so.
			c.ofHeading = signsIn(heading, false)
			if !onlyStatus && !ofDeath || t != "note" || (headingGuesser{kind: OfPeople}).find(words) == "ended" {
				c.ofHeading = confidentialityAmong(c.ofHeading)
			}
		}
		c.ofHeading = withSigns(c.ofHeading, signsOfTickColumn(t, heading)...)
		c.text = c.textKindOf(t, words)
		all[i] = c
	}
	return all
}

// signs returns what one cell is a sign of.
func (c signColumn) signs(cell string) (signs []string) {
	if cell == "" || c.skipped {
		return nil
	}
	if signs = signsIn(cell, c.isName); c.ofIllness {
		for _, m := range secretDiagnosis.FindAllStringSubmatch(cell, 4) {
			group := domain.SecretHIV
			if m[1] == "" {
				group = domain.SecretNAPZA
			}
			signs = withSigns(signs, string(group))
		}
	}
	if len(c.ofHeading) > 0 && clean(cell) != "" && !saysNo(cell) && !stillHere[foldKey(cell)] || len(c.ofHeading) > 0 && saysYes(cell) {
		signs = withSigns(signs, c.ofHeading...)
	}
	if c.ofPresence && len(signs) == 0 && clean(cell) != "" && !saysStillHere(cell) {
		signs = []string{signLeft}
	}
	if c.ofOthers {
		return confidentialityAmong(signs)
	}
	return signs
}

func saysStillHere(cell string) bool {
	words := foldWords(cell)
	return cell == "1" || saysYes(cell) || stillHere[strings.Join(words, "")] || stillHere[cellAt(words, 0)]
}

const keySecretTitle = "secret-title"

func keySecretColumn(i int) string { return "secret-" + ColumnLetter(i) }

// judgeSigns finds the columns that say who is still here, and asks where rows seem secret that no category makes so.
func (u *Upload) judgeSigns(rows []ImportRow) {
	u.Presence = presenceColumns(*u, rows)
	columns := signColumnsOf(*u)
	groups, examples := make([][]string, len(columns)+1), make([][]int, len(columns)+1)
	note := func(at int, r ImportRow, signs []string) {
		for _, s := range signs {
			if isConfidentiality(s) && !u.categorySays(r, s) {
				if groups[at] = withSigns(groups[at], s); len(examples[at]) < maxExamples && !slices.Contains(examples[at], r.No) {
					examples[at] = append(examples[at], r.No)
				}
			}
		}
	}
	var titles []int
	remarks := make([][]int, len(columns))
	for _, r := range rows {
		if r.Aside != "" {
			if r.Aside != AsideSheet && len(titles) < maxExamples && slices.ContainsFunc(signsAbove(strings.Join(r.Cells, " ")), isConfidentiality) {
				titles = append(titles, r.No)
			}
			continue
		}
		note(len(columns), r, r.Signs)
		for i, c := range columns {
			if signs := c.signs(cellAt(r.Cells, i)); len(signs) > 0 {
				note(i, r, signs)
			} else if len(remarks[i]) < maxExamples && c.isUnknownRemark(cellAt(r.Cells, i)) {
				remarks[i] = append(remarks[i], r.No)
			}
		}
	}
	u.askAboutConfidentiality(groups, examples, titles)
	u.askAboutRemarks(remarks)
}

// askAboutConfidentiality takes the groups that each column speaks of, and last those of the titles.
func (u *Upload) askAboutConfidentiality(groups [][]string, examples [][]int, titles []int) {
	var questions []ImportQuestion
	for i, signs := range groups {
		named := strings.Join(signs, ", ")
		q := ImportQuestion{Key: keySecretTitle, Rows: titles, Choices: []AnswerChoice{
			{Code: answerYes, ID: "Ya, hanya yang diberi izin boleh membacanya", EN: "Yes, only those with the grant may read them"},
			{Code: answerNo, ID: "Tidak, itu kasus biasa", EN: "No, they are ordinary cases"},
		}}
		q.ID = "Judul, kelompok, nama lembar atau nama berkas menyebut " + named + ". Apakah kasus di bawahnya dirahasiakan?"
		q.EN = "A title, a group, or the name of a sheet or of the file mentions " + named + ". Are the cases below it kept secret?"
		if i < len(groups)-1 {
			q.Key, q.Columns, q.Rows = keySecretColumn(i), []int{i}, examples[i]
			q.ID = "Kolom " + u.columnName(i) + " menyebut " + named + ". Apakah kasus-kasus itu dirahasiakan?"
			q.EN = "Column " + u.columnName(i) + " mentions " + named + ". Are those cases kept secret?"
		}
		for _, s := range signs {
			q.Groups = append(q.Groups, domain.ConfidentialityGroup(s))
		}
		if len(signs) > 0 {
			questions = append(questions, q)
		}
	}
	u.askAnew(AskSecrecy, questions)
}

// categorySays reports whether the category of a row puts it into a secrecy group anyway.
func (u Upload) categorySays(r ImportRow, group string) bool {
	var codes []string
	for i, t := range u.Targets {
		if t == "ppks" {
			some, ticked := u.tickedCategories(r.Cells, i)
			if !ticked {
				some, _ = matchWords("ppks", clean(cellAt(r.Cells, i)))
			}
			codes = append(codes, some...)
		}
	}
	if len(codes) == 0 {
		codes = categoriesOfGroup(r.Group)
	}
	return slices.Contains(domain.Intake{PPKS: codes}.Case().Groups(), domain.ConfidentialityGroup(group))
}

// presenceColumns are those in which some rows say "Aktif": whatever the others say, it is not that.
func presenceColumns(u Upload, rows []ImportRow) (columns []int) {
	for i, t := range u.Targets {
		words := foldWords(cellAt(u.Headings, i))
		if len(words) == 0 || !ofStatus.all(words) || t != "note" && t != "stage" && t != Ignored {
			continue
		}
		here, said := 0, 0
		for _, r := range rows {
			if s := clean(cellAt(r.Cells, i)); s != "" && r.Aside == "" {
				if said++; len(s) < 20 && stillHere[foldKey(s)] {
					here++
				}
			}
		}
		key := strings.Join(words, "")
		if key == "statusdasar" || stillHere[key] || here > 0 && (words[0] != "keterangan" && words[0] != "ket" || 2*here >= said) {
			columns = append(columns, i)
		}
	}
	return columns
}

// readSigns keeps a case secret if anything in or above its row calls for that, until somebody says no. An import
// that nobody looked at must not show anybody to the whole balai. It marks a row that speaks of death or leaving.
func (r *rowReader) readSigns() {
	if r.Format.Type == formatArchive {
		return
	}
	r.column = -1
	above := r.row.Signs
	if slices.Contains(above, signDanger) {
		r.doubtDanger()
	}
	if slices.ContainsFunc(r.Presence, func(i int) bool { return saysStillHere(cellAt(r.row.Cells, i)) }) { // it knows better
		above = confidentialityAmong(above)
	}
	r.actOn(above, keySecretTitle)
	if g := r.row.Group; g != "" && len(r.row.Signs) == 0 && !isGroupLabel(g) && !isHarmless(enumerator.ReplaceAllString(g, "")) {
		r.doubt("stands under a group that the program does not know; read whether it tells of a secret, a death or a leaving")
	}
	for i, c := range r.signColumns {
		r.column = i
		cell := cellAt(r.row.Cells, i)
		if signs := c.signs(cell); len(signs) > 0 {
			r.actOn(signs, keySecretColumn(i))
		} else if cell != "" {
			r.readRemark(c, cell)
		}
	}
}

const markLeft = "stands under a title or group of people who died or left, and has no day of leaving; the case stays open"

func (r *rowReader) actOn(signs []string, question string) {
	l := &r.legacy
	answer, _ := r.answerTo(question)
	for _, s := range signs {
		group := domain.ConfidentialityGroup(s)
		switch {
		case s == signDanger:
		case s == signDied && !l.Ended.IsZero() && l.Reason != reasonDied && !r.gone:
			r.gone = true
			r.doubt("says that the person died, and the reason of leaving does not")
		case !isConfidentiality(s) && (r.gone || !l.Ended.IsZero()):
		case !isConfidentiality(s) && r.column < 0:
			r.gone = true
			r.doubt(markLeft)
		case !isConfidentiality(s):
			r.gone = true
			r.doubt("may say that the person died or left, and the row has no day of leaving; the case stays open")
		case answer == answerNo, slices.Contains(l.Intake.Case().Groups(), group):
		default:
			r.keep("secrecy", s)
			if l.Intake.Confidentiality = append(l.Intake.Confidentiality, group); answer == "" {
				r.doubt("points to a confidentiality group that the category does not name; the case will be kept confidential unless you answer no")
			}
		}
	}
}

const reasonDied = "meninggal dunia"
