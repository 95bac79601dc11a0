package importexport_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
)

var drawnRegisters = flag.Int("registers", 2, "how many registers TestAYearOfRegistersDoublesNobody draws")

var givenNames = []string{"Sumiyati", "Paimin", "Karto Wiryo", "Slamet", "Tiurma Simbolon", "Yosef Kolimon", "Wagiyem", "Darmo Suwito"}

// letters spells a number, so that it can stand in a name.
func letters(n int) (word string) {
	for _, digit := range fmt.Sprintf("%04d", n) {
		word += []string{"ba", "ki", "lo", "mu", "ne", "ra", "si", "to", "wu", "ja"}[digit-'0']
	}
	return word
}

// A resident is a real person. Their tag is in all that the register says of them, in columns that identify nobody.
type resident struct {
	tag, number, name, nik, born, address, category, allergy, left string
	birthYear                                                      int
	came                                                           time.Time
}

var residentTag = regexp.MustCompile(`zz[a-z]{8}`)

// A drawnRegister is a balai's own spreadsheet, which changes from month to month.
type drawnRegister struct {
	*world
	*rand.Rand
	hasNumbers bool
	people     []*resident
	admitted   int
	asked      int
}

func (d *drawnRegister) oneIn(n int) bool { return d.IntN(n) == 0 }

func (d *drawnRegister) admit() {
	d.admitted++
	p := &resident{
		tag: "zz" + letters(d.admitted), number: fmt.Sprintf("%03d/PM", d.admitted), name: givenNames[d.IntN(len(givenNames))],
		category: "Gelandangan", birthYear: 1950 + d.IntN(8), came: d.now.AddDate(0, 0, -1-d.IntN(20)),
		address: fmt.Sprint("Dusun Krajan RT ", 1+d.IntN(3)),
	}
	day := 13 + d.admitted%15
	switch d.IntN(5) {
	case 0:
		p.name, p.address = "Mr. X", ""
	case 1:
		p.born = fmt.Sprintf("%d-%02d-%d", p.birthYear, 1+d.admitted/15, day)
	case 2:
		p.nik = fmt.Sprintf("337201%d05%d%03d1", day, p.birthYear%100, d.admitted)
	}
	if d.oneIn(4) {
		p.category = "Korban NAPZA"
	}
	d.people = append(d.people, p)
}

func (d *drawnRegister) nextMonth(month int) {
	d.now = d.now.AddDate(0, 1, 0)
	d.people = slices.DeleteFunc(d.people, func(p *resident) bool { return p.left != "" && d.oneIn(2) })
	for _, p := range d.people {
		switch event := d.IntN(40); {
		case p.left != "":
		case event < 4:
			p.allergy = "buah " + p.tag + " " + letters(month)
		case event < 7 && p.nik != "":
			p.nik = p.nik[:15] + fmt.Sprint(3+2*d.IntN(4))
		case event == 7 && p.name == "Mr. X":
			p.name = givenNames[d.IntN(len(givenNames))]
		case event == 8 && p.address != "":
			p.address = "Dusun Ngemplak"
		case event == 9: // the register no longer says what made the case confidential
			p.category = "Gelandangan"
		case event > 37:
			p.left = d.now.AddDate(0, 0, -2).Format(time.DateOnly)
		}
	}
	for range d.IntN(3) {
		d.admit()
	}
	d.Shuffle(len(d.people), func(a, b int) { d.people[a], d.people[b] = d.people[b], d.people[a] })
}

func (d *drawnRegister) csv() string {
	lines := []string{"No. Induk;Nama;NIK;L/P;Tgl Lahir;Umur;Alamat;Tgl Masuk;Tgl Keluar;Jenis PPKS;Lama Tinggal;Alergi"}
	for i, p := range d.people {
		number := fmt.Sprint(i + 1)
		if d.hasNumbers {
			number = p.number
		}
		lines = append(lines, strings.Join([]string{
			number, p.name, p.nik, "L", p.born, fmt.Sprint(d.now.Year() - p.birthYear), p.address, p.came.Format(time.DateOnly), p.left,
			p.category, fmt.Sprint(int(d.now.Sub(p.came).Hours()/24/30), " bulan ", p.tag), p.allergy,
		}, ";"))
	}
	return strings.Join(lines, "\n")
}

// casesByTag fails the test for a file that has words about two people.
func (d *drawnRegister) casesByTag() map[string][]domain.Case {
	var all []domain.Case
	d.must(d.db.View(func(tx domain.Tx) error {
		return domain.CasesTable.All(tx, func(_, _ string, c domain.Case) error {
			all = append(all, c)
			return nil
		})
	}))
	byTag := map[string][]domain.Case{}
	for _, c := range all {
		text := d.textOf(c.ID, table.Notes, table.Allergies)
		tags := slices.Compact(slices.Sorted(slices.Values(residentTag.FindAllString(text, -1))))
		if len(tags) != 1 {
			d.Fatalf("case %s is about %v, after\n%s", c.Number, tags, d.csv())
		}
		byTag[tags[0]] = append(byTag[tags[0]], c)
	}
	return byTag
}

// importTruly answers each question as somebody does who knows the residents.
func (d *drawnRegister) importTruly(i importer) {
	u := i.check(d.csv())
	isAnswered := func(q importexport.ImportQuestion) bool { return q.Answer != "" }
	for open := personQuestions(u); len(open) > 0; open = slices.DeleteFunc(personQuestions(u), isAnswered) {
		var answers []importexport.ImportAnswer
		cases := d.casesByTag()
		for _, q := range open {
			own := cases[d.people[q.Rows[0]-2].tag]
			choice, _ := domain.First(q.Choices, func(c importexport.AnswerChoice) bool {
				return c.Code == "other" || slices.ContainsFunc(own, func(one domain.Case) bool { return strings.HasSuffix(c.EN, one.Number) })
			})
			answers = append(answers, importexport.ImportAnswer{Key: q.Key, Answer: choice.Code})
		}
		d.asked += len(open)
		u = i.answer(u, answers...)
	}
	i.run(u)
}

func (d *drawnRegister) checkEverybody() {
	cases := d.casesByTag()
	for _, p := range d.people {
		own, text, tasks := cases[p.tag], "", ""
		for _, c := range own {
			text, tasks = text+d.textOf(c.ID, table.Notes, table.Allergies), tasks+d.textOf(c.ID, table.Tasks)
		}
		reported := slices.DeleteFunc(slices.Clone(own), func(c domain.Case) bool { return !strings.Contains(tasks, c.Number) })
		if len(own) == 0 || len(reported) < len(own)-1 {
			d.Fatalf("%+v has %d cases, of which %d are reported as doubles, after\n%s", *p, len(own), len(reported), d.csv())
		}
		if !strings.Contains(text, p.allergy) {
			d.Fatalf("the allergy of %+v is in no file, after\n%s", *p, d.csv())
		}
	}
}

func TestAYearOfRegistersDoublesNobody(t *testing.T) {
	const firstSeed = 20 // the next has a hidden and a visible person with the same facts
	for seed := firstSeed; seed < firstSeed+*drawnRegisters; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			w, granted := newPilot(t)
			d := &drawnRegister{world: w, Rand: rand.New(rand.NewPCG(uint64(seed), 12)), hasNumbers: seed%2 == 0}
			for range 10 {
				d.admit()
			}
			rows := 0
			for month := range 12 {
				i := importer{w, []domain.Actor{granted, chief}[d.IntN(2)]}
				d.importTruly(i)
				d.checkEverybody()
				before := w.written()
				i.enter(d.csv())
				w.equal(fmt.Sprintf("cases, notes and tasks after the same file by %v:\n%s", i.by.Roles, d.csv()), w.written(), before)
				rows += len(d.people)
				d.nextMonth(month)
			}
			t.Logf("%d rows, %d questions, %d people, %d cases", rows, d.asked, len(d.casesByTag()), w.count(table.Cases))
		})
	}
}
