package importexport_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/office/importexport"
	"serasi/testdata/long"
)

// A family is a child with their mother. Mothers have several children, and some have the same name.
type family struct {
	child, mother       string
	isBoy               bool
	born, motherWasBorn time.Time
}

func drawFamilies(r *rand.Rand) (all []family) {
	day := func(from, years int) time.Time {
		return time.Date(from+r.IntN(years), time.Month(1+r.IntN(12)), 13+r.IntN(15), 0, 0, 0, 0, time.UTC)
	}
	var f family
	for i := range 8 + r.IntN(40) {
		if i == 0 || r.IntN(5) < 3 {
			f.mother, f.motherWasBorn = "Siti "+inventWord(r), day(1972, 20)
		}
		f.child, f.isBoy, f.born = fmt.Sprintf("%s %s", inventWord(r), inventWord(r)), i%2 == 0, day(2012, 11)
		all = append(all, f)
	}
	return all
}

// cell returns what stands under a heading. That of the column theirs is the mother's.
func (f family) cell(heading, theirs string) string {
	born, isBoy := f.born, f.isBoy
	if heading == theirs {
		born, isBoy = f.motherWasBorn, false
	}
	switch heading {
	case "NIK":
		return fmt.Sprintf("337201%02d%s0123", born.Day()+map[bool]int{false: 40}[isBoy], born.Format("0106"))
	case "Tanggal Lahir":
		return born.Format("02-01-2006")
	case "Umur":
		return fmt.Sprint(2026 - born.Year())
	case "JK":
		return map[bool]string{true: "L", false: "P"}[f.isBoy]
	case "Nama Ibu":
		return f.mother
	}
	return f.child
}

func registerOf(families []family, headings []string, theirs string) string {
	lines := []string{strings.Join(headings, ";")}
	for _, f := range families {
		var cells []string
		for _, h := range headings {
			cells = append(cells, f.cell(h, theirs))
		}
		lines = append(lines, strings.Join(cells, ";"))
	}
	return strings.Join(lines, "\n")
}

// Each layout first comes with the children's own data, and the answer is remembered.
func TestNoChildGetsAParentsColumnWithoutAQuestion(t *testing.T) {
	long.Test(t)
	w, needless := newWorld(t), 0
	w.run()
	for seed := range uint64(200) {
		r := rand.New(rand.NewPCG(seed, 94))
		theirs, name := oneOf(r, "NIK", "NIK", "Umur", "Tanggal Lahir"), oneOf(r, "Nama Anak", "Nama Anak", "Nama")
		headings := []string{"JK", "Nama Ibu", theirs}
		witnesses := map[string][]string{"NIK": {"Tanggal Lahir", "Umur"}, "Umur": {"NIK", "Tanggal Lahir"}, "Tanggal Lahir": {"NIK"}}[theirs]
		if name == "Nama" || r.IntN(2) == 0 { // something must show that these are children
			headings = append(headings, oneOf(r, witnesses...))
		}
		r.Shuffle(len(headings), func(i, j int) { headings[i], headings[j] = headings[j], headings[i] })
		headings = slices.Insert(headings, 0, name)
		families := drawFamilies(r)

		honest := w.answerOwn(registerOf(families, headings, ""))
		if slices.ContainsFunc(honest.Questions, func(q importexport.ImportQuestion) bool { return q.Why == importexport.WhyContradicts }) {
			needless++
		}
		u, err := w.desk.Upload(w.Context(), chief, "", "daftar.csv", strings.NewReader(registerOf(families, headings, theirs)))
		w.must(err)
		column := slices.Index(headings, theirs)
		isAsked := slices.ContainsFunc(u.Questions, func(q importexport.ImportQuestion) bool {
			return q.Answer == "" &&
				slices.Contains(q.Columns, column)
		})
		if !isAsked && u.Targets[column] != "note" {
			t.Errorf("seed %d: the mother's %s is taken from %q; asked: %d", seed, theirs, headings, u.OpenQuestions())
		}
	}
	if needless > 0 {
		t.Errorf("%d registers without a contradiction were asked about one", needless)
	}
}

// answerOwn says of each column in question that it is the client's.
func (w *world) answerOwn(file string) importexport.Upload {
	u, err := w.desk.Upload(w.Context(), chief, "", "daftar.csv", strings.NewReader(file))
	w.must(err)
	m := importexport.Mapping{Targets: u.Targets, Defaults: u.Defaults}
	for _, q := range u.Questions {
		if q.About == importexport.AskField {
			m.Answers = append(m.Answers, importexport.ImportAnswer{Key: q.Key, Answer: string(q.Field)})
		}
	}
	u, err = w.desk.Map(w.Context(), chief, u.ID, u.Version, m)
	w.must(err)
	return w.wait(u)
}
