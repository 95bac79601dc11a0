package importexport

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/office/importexport/sheet"
)

// enoughCells is how many cells of a column a guess is held against.
const enoughCells = 200

// maxNames is how many columns of names a question offers.
const maxNames = 4

// A tableColumn is one column of one table while its meaning is worked out.
type tableColumn struct {
	headingSense          // its target is what the heading proposes
	heading      string   // as it is shown
	words        []string // of the heading
	cells        []string // the first that say something
	hidden       bool

	taken   Target // what it is read as, until somebody says otherwise
	settled bool   // nothing more is to be asked or tried
}

// most reports whether f holds for at least half of the cells. It does for none, too: they contradict nothing.
func (c *tableColumn) most(f func(string) bool) bool {
	n := 0
	for _, s := range c.cells {
		if f(s) {
			n++
		}
	}
	return 2*n >= len(c.cells)
}

func (c *tableColumn) fits(t Target) bool {
	return c.most(func(s string) bool { return cellFits(t, s) })
}

// shows is fits for a column that is not empty.
func (c *tableColumn) shows(t Target) bool { return len(c.cells) > 0 && c.fits(t) }

// A columnJudge says what the columns of one table mean, from their headings, their cells and each other.
type columnJudge struct {
	headingGuesser
	columns   []tableColumn
	rows      [][]string
	above     []string // the words of the titles and of the name of the sheet
	name      int      // the column with the person's name, or -1
	questions []ImportQuestion
}

func (g headingGuesser) newJudge(headings []string, rows []sheet.Row, hidden []int, above []string) columnJudge {
	j := columnJudge{headingGuesser: g, above: above, name: -1}
	for _, r := range rows {
		if (len(headings) <= 2 || filled(r.Cells) > 1) && !numbersColumns(r.Cells) && !isTotal(r.Cells) {
			j.rows = append(j.rows, r.Cells)
		}
	}
	for i, h := range headings {
		c := tableColumn{headingSense: g.sense(h), heading: h, words: foldWords(withoutExample(h)), hidden: slices.Contains(hidden, i)}
		for _, cells := range j.rows {
			if s := clean(cellAt(cells, i)); s != "" && !saysNo(s) && !saysNone.MatchString(s) {
				if c.cells = append(c.cells, s); len(c.cells) == enoughCells {
					break
				}
			}
		}
		if c.taken = spare(g.kind); countingHeadings[foldKey(h)] && c.target == Ignored {
			c.taken, c.settled = Ignored, true
		}
		j.columns = append(j.columns, c)
	}
	return j
}

// judge returns the target of each column, and what cannot be known without asking.
func (j columnJudge) judge() ([]Target, []ImportQuestion) {
	names := j.nameColumns()
	if names = names[:min(len(names), maxNames)]; len(names) < 2 {
		return j.judgeWith(append(names, -1)[0])
	}
	// Whose NIK a column holds depends on whose name is taken, so each answer brings all its columns along.
	targets, questions := j.judgeWith(names[0])
	q := ImportQuestion{About: AskWhich, Field: "name", Columns: names}
	all := make([][]Target, len(names))
	for n, name := range names {
		var open []ImportQuestion
		if all[n], open = j.judgeWith(name); n > 0 {
			for _, o := range open {
				all[n][o.Columns[0]] = spare(j.kind)
			}
		}
	}
	for n := range names {
		var choice AnswerChoice
		for i, t := range all[n] {
			if slices.ContainsFunc(all, func(other []Target) bool { return other[i] != t }) {
				choice.Sets = append(choice.Sets, ColumnTarget{i, t})
			}
		}
		q.Choices = append(q.Choices, choice)
	}
	return targets, append([]ImportQuestion{q}, questions...)
}

func (j columnJudge) judgeWith(name int) (targets []Target, questions []ImportQuestion) {
	j.columns, j.name = slices.Clone(j.columns), name
	j.takeName()
	switch j.kind {
	case OfPeople:
		j.takeDatesInParts()
		j.takePlaceBeforeBirth()
		j.takeTicks()
		j.takeCategoryTicks()
	case OfProgrammes:
		j.takeProgrammes()
	default:
	}
	suspect := j.holdAgainstNeighbours()
	for i := range j.columns {
		if c := &j.columns[i]; !c.settled && c.whole() && suspect[i].why == "" {
			j.holdAgainstCells(i)
		}
	}
	j.settleRivals()
	j.askAboutTheRest(suspect)
	if j.kind == OfPeople {
		j.takeAddressParts()
		j.takeLonePlaces()
		j.askAboutMonths()
	}
	for _, c := range j.columns {
		targets = append(targets, c.taken)
	}
	return targets, j.questions
}

func (j *columnJudge) holder(t Target) int {
	return slices.IndexFunc(j.columns, func(c tableColumn) bool { return c.taken == t })
}

func (j *columnJudge) take(i int, t Target) { j.columns[i].taken, j.columns[i].settled = t, true }

// ask leaves a column as it is taken now, and asks whether it is one of the fields offered.
func (j *columnJudge) ask(i int, why string, offered ...Target) {
	j.columns[i].settled = true
	q := ImportQuestion{About: AskField, Why: why, Field: offered[0], Columns: []int{i}}
	for _, t := range append(offered, spare(j.kind)) {
		q.Choices = append(q.Choices, AnswerChoice{Sets: []ColumnTarget{{i, t}}})
	}
	j.questions = append(j.questions, q)
}

// nameColumns returns those that may hold the name of the person, the likeliest first.
func (j *columnJudge) nameColumns() []int {
	var whole, partly []int
	for i, c := range j.columns {
		switch {
		case c.target != "name":
		case c.whole():
			whole = append(whole, i)
		case slices.Contains(c.words, "nama") && j.namesSomebody(i) && !namesSomebodyElse(c.rest) && c.fits("name"):
			partly = append(partly, i)
		}
	}
	whole = j.likeliest(whole, "name")
	whole = narrow(whole, func(i int) bool { return thePerson.any(j.columns[i].words) })
	if len(whole) == 0 || j.columns[whole[0]].role == "anak" { // "Nama Warga, Nama Anak"
		return j.unlike(append(whole, partly...))
	}
	return j.unlike(whole)
}

// narrow keeps what f wants, or all if it wants none.
func narrow(all []int, f func(int) bool) []int {
	if some := slices.DeleteFunc(slices.Clone(all), func(i int) bool { return !f(i) }); len(some) > 0 {
		return some
	}
	return all
}

// likeliest drops the columns that lose against another one for the same field.
func (j *columnJudge) likeliest(columns []int, t Target) []int {
	columns = narrow(columns, func(i int) bool { return j.columns[i].shows(t) })
	columns = narrow(columns, func(i int) bool { return !j.columns[i].hidden })
	columns = narrow(columns, func(i int) bool { return !secondBest[foldKey(j.columns[i].heading)] })
	return columns
}

// secondBest headings fill their field only where the table has nothing better.
var secondBest = wordsOf("timestamp capwaktu stempelwaktu tahunlahir alamatkeluarga id diagnosa")

// unlike drops the columns that say nothing, or the same as the first.
func (j *columnJudge) unlike(columns []int) []int {
	return slices.DeleteFunc(slices.Clone(columns), func(i int) bool {
		return i != columns[0] && !slices.ContainsFunc(j.rows, func(cells []string) bool { return differs(cells, columns[0], i) })
	})
}

// differs reports whether the second cell says something, and not what the first says.
func differs(cells []string, first, second int) bool {
	s := clean(cellAt(cells, second))
	return s != "" && !strings.EqualFold(s, clean(cellAt(cells, first)))
}

// takeName also tells the columns of the person from those of others: "Nama Santri" makes "NIK Santri" known.
func (j *columnJudge) takeName() {
	if j.name < 0 {
		return
	}
	name := j.columns[j.name]
	// Without a name the table could not even be tried, so a doubtful one is taken, and its rows are marked.
	switch j.take(j.name, "name"); {
	case len(j.nameColumns()) > 1:
	case !name.whole():
		j.ask(j.name, WhyPartlyKnown, "name")
	case name.hidden:
		j.ask(j.name, WhyHidden, "name")
	}
	for i := range j.columns {
		c := &j.columns[i]
		ownsRole := func(o tableColumn) bool { return o.target == "name" && o.role == c.role }
		switch {
		case i == j.name:
		case c.target == "name":
			c.settled = true
		case len(c.rest) > 0 && slices.Equal(c.rest, name.rest) && !slices.Contains([]Target{"opened", "ended"}, c.target):
			c.rest = nil
		case c.role == "" || c.role == name.role || !c.target.isPersonal():
		case slices.ContainsFunc(j.columns, ownsRole):
			c.settled = true
		case name.role != "" || c.role == "anak" && thePerson.any(name.words):
			c.rest = append(slices.Clip(c.rest), c.role)
		}
	}
}

// holdAgainstCells takes a column for what its heading says, unless its cells say otherwise.
func (j *columnJudge) holdAgainstCells(i int) {
	c := &j.columns[i]
	t := c.target
	switch {
	case t == "number" && len(c.cells) > 0 && c.most(isNIK) && j.wholeFor("nik") < 0:
		j.ask(i, WhyOtherCells, "nik", t)
	case (t == "nik" || t == "kk") && j.cardsSwapped():
		j.ask(i, WhyOtherCells, map[Target]Target{"nik": "kk", "kk": "nik"}[t], t)
	case t == "places" && !c.most(isCount): // "Tempat" may be where the partner is
		c.settled = true
	case t == "ppks" && len(c.cells) > 0 && !thePerson.any(c.words) && c.most(isCount): // of which list?
		j.ask(i, WhyOtherCells, t)
	case c.fits(t) || !t.isPersonal() && t != "mother":
		c.taken = t
	case c.most(saysYes) && t != "sex" && t != "born" && t != "age", t == "mother", t == "kk" && c.fits("name"): // whether there is a card, or the head of the family
		c.settled = true
	case t == "born" && c.fits("age") && j.wholeFor("age") < 0:
		j.ask(i, WhyOtherCells, "age", t)
	case t == "birthplace" && c.fits("born") && j.wholeFor("born") < 0:
		j.ask(i, WhyOtherCells, "born", t)
	case t == "phone" && c.most(isNIK), t == "address", t == "domicile", t == "birthplace", t == "nik" && c.fits("phone") && c.most(isMobile):
		j.ask(i, WhyOtherCells, t)
	default: // each cell that cannot be read is marked in its row
		c.taken = t
	}
}

// cardsSwapped reports whether people share a NIK and not a KK. It is the other way round in a family.
func (j *columnJudge) cardsSwapped() bool {
	nik, kk := j.wholeFor("nik"), j.wholeFor("kk")
	if nik < 0 || kk < 0 || !j.columns[nik].shows("nik") || !j.columns[kk].shows("kk") {
		return false
	}
	repeated := func(i int) int { // what a spreadsheet has rounded repeats itself, too
		cells := slices.DeleteFunc(slices.Sorted(slices.Values(j.columns[i].cells)), func(s string) bool { return !isNIK(s) || s[len(s)-1] == '0' })
		return len(cells) - len(slices.Compact(cells))
	}
	return repeated(kk) == 0 && repeated(nik) > 1 && 4*repeated(nik) >= len(j.columns[nik].cells)
}

func isMobile(s string) bool { return strings.HasPrefix(s, "08") || strings.HasPrefix(s, "+62") }

func (j *columnJudge) wholeFor(t Target) int {
	return slices.IndexFunc(j.columns, func(c tableColumn) bool { return c.whole() && c.target == t })
}

// settleRivals leaves one column to each field.
func (j *columnJudge) settleRivals() {
	for i := range j.columns {
		t := j.columns[i].taken
		if j.columns[i].settled || t.repeats() && t != "address" && t != "domicile" {
			continue
		}
		var rivals []int
		for k, c := range j.columns {
			if c.taken == t && !c.settled {
				rivals = append(rivals, k)
				j.take(k, spare(j.kind))
			}
		}
		if j.holder(t) >= 0 { // in parts, such as a date in three columns
			continue
		}
		rivals = j.unlike(j.likeliest(rivals, t))
		switch j.take(rivals[0], t); {
		case len(rivals) > 1:
			j.askWhich(t, rivals)
		case j.columns[rivals[0]].hidden && len(j.columns[rivals[0]].cells) > 0:
			j.ask(rivals[0], WhyHidden, t)
		}
	}
}

func (j *columnJudge) askWhich(t Target, rivals []int) {
	q := ImportQuestion{About: AskWhich, Field: t, Columns: rivals}
	for _, chosen := range rivals {
		var choice AnswerChoice
		for _, i := range rivals {
			choice.Sets = append(choice.Sets, ColumnTarget{i, spare(j.kind)})
			if i == chosen {
				choice.Sets[len(choice.Sets)-1].Target = t
			}
		}
		q.Choices = append(q.Choices, choice)
	}
	j.questions = append(j.questions, q)
}

// asGoodAsNotes are the fields whose text loses little as a note, so that nobody is asked about them.
var asGoodAsNotes = wordsOf(`note legacy number language marks unit source need urgency stage region alias found male female alert allergy
	lead village regency surname`)

// askAboutTheRest asks about a column that may hold a field which no other column fills.
func (j *columnJudge) askAboutTheRest(suspect map[int]suspicion) {
	for i := range j.columns {
		c, s := &j.columns[i], suspect[i]
		t := c.target
		if t == Ignored && j.kind == OfPeople && len(c.cells) > 0 {
			t, s.why = j.fieldOfCells(c), WhyUnknown
		}
		needed := slices.Contains(neededColumns[j.kind], t)
		switch {
		case c.settled || t == Ignored || j.holder(t) >= 0 || c.taken == t:
		case s.why != "" && c.whole() && s.likely && c.fits(t):
			if j.take(i, t); len(c.cells) > 0 {
				j.ask(i, s.why, t)
			}
		case namesSomebodyElse(c.rest), t.holdsDays() && j.kind == OfPeople && otherStays.any(c.rest), j.kind == OfPeople && asGoodAsNotes[string(t)]:
		case needed && c.leads:
			j.take(i, t)
			j.ask(i, WhyPartlyKnown, t)
		case c.shows(t) && (c.leads || t.hasTellingCells()) && !isAddressPart(c.words):
			j.ask(i, cmp.Or(s.why, WhyPartlyKnown), t)
		}
	}
}

// fieldOfCells returns the field that cells give away under a heading that says nothing.
func (j *columnJudge) fieldOfCells(c *tableColumn) Target {
	switch {
	case c.most(isNIK):
		return "nik"
	case c.most(func(s string) bool { return sexOf(s) != "" }) && slices.ContainsFunc(c.cells, func(s string) bool { return s != c.cells[0] || sexOf(s) == "L" }):
		return "sex"
	}
	return Ignored
}

var ofInfants = wordsOf("balita bayi baduta batita posyandu")

// askAboutMonths holds bare ages against a table that is of infants.
func (j *columnJudge) askAboutMonths() {
	i := j.holder("age")
	if i < 0 || slices.Contains(j.columns[i].words, "tahun") || j.holder("ageMonths") >= 0 {
		return
	}
	infants := ofInfants.any(j.above) || j.name >= 0 && ofInfants.any(j.columns[j.name].words)
	tooOld := func(s string) bool {
		least, _, _ := parseAge(s)
		return !hasLetter(s) && least > 6*12
	}
	if infants && slices.ContainsFunc(j.columns[i].cells, tooOld) {
		j.take(i, spare(j.kind))
		j.ask(i, WhyOtherCells, "ageMonths", "age")
	}
}
