package importexport

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
)

const keyLetterP = "letter-p"

var (
	// mayBePria mostly stand for perempuan, and beside W for pria.
	mayBePria = wordsOf("p pr")
	sexCodes  = wordsOf("0 1 2")
)

// A SexCode is what a letter or a digit means in the column of sexes of one sheet.
type SexCode struct {
	Written string `json:"written"`
	Sex     string `json:"sex,omitempty" doc:"L or P; empty: nothing tells"`
}

// sexEvidence is what a column of sexes shows of its own way of writing.
type sexEvidence struct {
	written wordSet
	byNIK   map[string][2]int // how many men and women are written so
}

func sexKey(cell string) string { return foldKey(clean(cell)) }

func (e *sexEvidence) add(key string, nik domain.NIK) {
	if e.written == nil {
		e.written, e.byNIK = wordSet{}, map[string][2]int{}
	}
	if !sexCodes[key] && sexOf(key) == "" {
		return
	}
	e.written[key] = true
	if votes := e.byNIK[key]; nik != "" {
		votes[strings.Index("LP", nik.Sex())]++
		e.byNIK[key] = votes
	}
}

// ofNIKs returns the sex that nearly all NIK beside a code have.
func (e sexEvidence) ofNIKs(key string) string {
	switch votes := e.byNIK[key]; {
	case votes[0] > 4*votes[1]:
		return "L"
	case votes[1] > 4*votes[0]:
		return "P"
	}
	return ""
}

// letterP returns what P means, "?" where the column contradicts itself, and "" where it shows nothing.
func (e sexEvidence) letterP() string {
	says := func(words string) bool { return e.written.any(strings.Fields(words)) }
	pairedWithL, pairedWithW := says("l lk laki lakilaki laki2 lelaki"), says("w wn")
	byNIK := cmp.Or(e.ofNIKs("p"), e.ofNIKs("pr"))
	switch {
	case pairedWithL && !pairedWithW:
		return "P"
	case pairedWithW && !pairedWithL && !says("perempuan"):
		return cmp.Or(byNIK, "L")
	case pairedWithW || says("wanita pria"):
		return cmp.Or(byNIK, "?")
	case e.byNIK["p"][0] > 1:
		return byNIK
	}
	return ""
}

// digits returns what 1 and 2 mean, by the heading or by the NIK beside them.
func (e sexEvidence) digits(heading string) (codes []SexCode) {
	told := map[string]string{}
	for _, m := range legend.FindAllStringSubmatch(heading, 3) {
		told[m[1]+m[4]] = sexOf(m[2] + m[3])
		if mayBePria[foldKey(m[2]+m[3])] && slices.Contains(foldWords(heading), "w") {
			told[m[1]+m[4]] = "L"
		}
	}
	used := slices.DeleteFunc([]string{"0", "1", "2"}, func(code string) bool { return !e.written[code] })
	for i, code := range used {
		sex := cmp.Or(told[code], e.ofNIKs(code))
		if len(used) == 2 {
			other := cmp.Or(told[used[1-i]], e.ofNIKs(used[1-i]))
			if sex == other {
				continue
			} else if e.byNIK[code] == [2]int{} {
				sex = cmp.Or(sex, map[string]string{"L": "P", "P": "L"}[other])
			}
		}
		if sex != "" {
			codes = append(codes, SexCode{code, sex})
		}
	}
	return codes
}

// judgeSexes reads the column of sexes as a whole: each sheet by itself, and by the others where it shows nothing.
func (u *Upload) judgeSexes(rows []ImportRow) {
	at, nikAt := slices.Index(u.Targets, "sex"), slices.Index(u.Targets, "nik")
	each, all := make([]sexEvidence, len(u.Sheets)), sexEvidence{}
	for _, r := range rows {
		if key := sexKey(cellAt(r.Cells, at)); key != "" && r.Aside == "" && r.Sheet < len(each) {
			nik, _ := domain.ParseNIK(clean(cellAt(r.Cells, nikAt))) // a wrong one tells nothing
			each[r.Sheet].add(key, nik)
			all.add(key, nik)
		}
	}
	heading, ofHeading := cellAt(u.Headings, at), sexEvidence{}
	for _, w := range foldWords(heading) {
		ofHeading.add(w, "")
	}
	if ofHeading.written.all([]string{"pria", "wanita"}) {
		ofHeading.add("w", "")
	}
	var questions []ImportQuestion
	for i, e := range each {
		u.Sheets[i].Sexes = e.digits(heading)
		if !e.written["p"] && !e.written["pr"] {
			continue
		}
		switch p := cmp.Or(e.letterP(), ofHeading.letterP(), all.letterP()); p {
		case "L":
			u.Sheets[i].Sexes = append(u.Sheets[i].Sexes, SexCode{"p", p})
		case "?":
			u.Sheets[i].Sexes = append(u.Sheets[i].Sexes, SexCode{Written: "p"})
			questions = []ImportQuestion{{
				Key: keyLetterP, Field: "sex", Columns: []int{at},
				ID: "Apa arti P di kolom " + u.columnName(at) + "?", EN: "What does P mean in column " + u.columnName(at) + "?",
				Choices: []AnswerChoice{{Code: "P", ID: "Perempuan", EN: "Female (perempuan)"}, {Code: "L", ID: "Pria", EN: "Male (pria)"}},
			}}
		}
	}
	u.askAnew(AskLetterP, questions)
}

// sexAsWritten returns the sex that a cell means in its own column. special is false for a cell that means what it always does.
func (u Upload) sexAsWritten(r ImportRow, cell string) (sex string, special bool) {
	if r.Sheet >= len(u.Sheets) || len(u.Sheets[r.Sheet].Sexes) == 0 {
		return "", false
	}
	key := sexKey(cell)
	if mayBePria[key] {
		key = "p"
	}
	code, special := domain.First(u.Sheets[r.Sheet].Sexes, func(c SexCode) bool { return c.Written == key })
	if special && code.Sex == "" {
		code.Sex, _ = u.answerTo(keyLetterP)
	}
	return code.Sex, special
}

func (r *rowReader) readSex(s string) {
	sex, special := r.sexAsWritten(r.row, s)
	switch {
	case !special:
		sex = r.oneCode("sex", s)
	case sex == "" && r.nik != "":
		sex = r.nik.Sex()
	case sex == "":
		r.noteAndMark("may mean pria or perempuan; answer the question about it")
	}
	if sex != "" {
		r.claimSex(sex)
	}
}
