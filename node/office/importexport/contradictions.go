package importexport

import (
	"slices"
	"strconv"
	"time"

	"serasi/node/domain"
)

const (
	// generation is the least difference in years that makes a birth somebody else's, also in an old register.
	generation = 11
	// oldestChild leaves room for young people who stay on after their 18th birthday.
	oldestChild = 25
)

var ofChildren = wordsOf("anak balita bayi siswa murid santri")

// A tally counts the rows that could be compared, and those that contradict.
type tally struct{ compared, contradict int }

func (t *tally) add(contradicts bool) {
	t.compared++
	if contradicts {
		t.contradict++
	}
}

// exceeds reports whether more than one in n rows contradicts. A single row is only marked.
func (t tally) exceeds(n int) bool { return t.contradict > 1 && n*t.contradict > t.compared }

// contradictions are how a table's columns of NIKs, birth dates and ages fit the client's other columns.
type contradictions struct {
	nikAndBirth, nikAndSex, ageAndBirth tally
	birthBeforeNIK                      tally // by a generation
	adultNIK, adultBirth                tally // of children
}

// askAboutContradictions asks whose a column is, whatever was remembered, and keeps it as a note meanwhile.
func (u *Upload) askAboutContradictions(rows []ImportRow, today time.Time) (asked bool) {
	var found contradictions
	reader, read := newTableReader(u.withAskedColumns(), today), 0
	for _, row := range rows {
		if row.Aside == "" && read < enoughCells {
			found.add(reader.read(row))
			read++
		}
	}
	nik, age, birth := slices.Index(u.Targets, "nik"), slices.Index(u.Targets, "age"), slices.Index(u.Targets, "born")
	if birth < 0 && !slices.Contains(reader.Targets, "born") {
		birth = age
	}
	_, isBirthInDoubt := u.answerTo(ColumnLetter(birth))
	disagree := found.nikAndBirth.exceeds(2)
	isBirthOdd := found.adultBirth.exceeds(2) || found.birthBeforeNIK.exceeds(2) || disagree && isBirthInDoubt
	// Boys are about half of the children, and their mothers' NIKs say female.
	isNIKOdd := found.adultNIK.exceeds(2) || found.nikAndSex.exceeds(4) || disagree && !found.adultBirth.exceeds(2)
	for _, column := range []struct {
		at    int
		isOdd bool
	}{{nik, isNIKOdd}, {birth, isBirthOdd}, {age, found.ageAndBirth.exceeds(2)}} {
		if column.isOdd && column.at >= 0 && u.Targets[column.at] != spare(u.Kind) {
			u.askWhose(column.at)
			asked = true
		}
	}
	return asked
}

// withAskedColumns takes the columns that wait for an answer as what they seem, because they are witnesses too.
func (u Upload) withAskedColumns() Upload {
	u.Targets = slices.Clone(u.Targets)
	for _, q := range u.Questions {
		isWitness := q.Field == "nik" || q.Field == "born" || q.Field == "age"
		if isOpen := q.About == AskField && q.Answer == ""; isOpen && isWitness && !slices.Contains(u.Targets, q.Field) {
			u.Targets[q.Columns[0]] = q.Field
		}
	}
	return u
}

func (u *Upload) askWhose(column int) {
	q := ImportQuestion{About: AskField, Why: WhyContradicts, Field: u.Targets[column], Columns: []int{column}}
	for _, t := range []Target{q.Field, spare(u.Kind)} {
		q.Choices = append(q.Choices, AnswerChoice{Sets: []ColumnTarget{{column, t}}})
	}
	q = u.worded(q)
	u.Questions = append(slices.DeleteFunc(u.Questions, func(other ImportQuestion) bool { return other.Key == q.Key }), q)
	u.Targets[column] = spare(u.Kind)
}

func (c *contradictions) add(r *rowReader) {
	p, then := r.person(), r.today.Year()
	if at := r.legacy.Intake.At; !at.IsZero() {
		then = at.Year()
	}
	isChild := r.legacy.Intake.Cluster == "anak" || ofChildren.any(foldWords(r.headingOf("name")))
	born, hasBirth := p.Born()
	if hasBirth && isChild {
		c.adultBirth.add(then-born.Last.Year() > oldestChild)
	}
	if least, _, hasAge := parseAge(r.seek("age")); hasAge && hasBirth && r.seek("born") != "" {
		c.ageAndBirth.add(least/12-(r.today.Year()-born.First.Year()) >= generation)
	}
	if r.nik == "" {
		return
	}
	digits, _ := strconv.Atoi(string(r.nik[10:12])) // a NIK has digits only
	nikYear := r.today.Year() - (r.today.Year()-digits)%100
	if isChild {
		c.adultNIK.add(then-nikYear > oldestChild)
	}
	if sex := p.Value(domain.DetailSex); sex == "L" || sex == "P" {
		c.nikAndSex.add(sex != r.nik.Sex())
	}
	if hasBirth {
		c.birthBeforeNIK.add(born.Last.Year()+generation <= nikYear && nikYear-born.Last.Year() < 100-generation)
	}
	if day, month := dayAndMonth(p.Value(domain.DetailBorn)); day > 0 {
		isSameDay := nikHasDay(r.nik, day, month) || nikHasDay(r.nik, month, day)
		c.nikAndBirth.add(born.First.Year()%100 != digits && (!isSameDay || nikYear+generation <= born.First.Year()))
	} else if hasBirth {
		c.nikAndBirth.add(nikYear+generation <= born.First.Year() || born.Last.Year()+generation <= nikYear)
	}
}
