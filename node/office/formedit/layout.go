package formedit

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

var (
	// columnName matches the headings of columns that are no choice.
	columnName = regexp.MustCompile(`(?i)^(?:no\.?|nomor|pertanyaan|pernyataan|questions?|items?|uraian|` +
		`pilihan|(?:pilihan )?jawaban|choices?|answers?|(?:nilai )?skor|nilai|scores?|points?|kunci|hasil|ket\.?|keterangan|catatan)$`)
	sectionName = regexp.MustCompile(`^(?i:bagian|blok|section|part) (?:[A-Z]|[IVX]+|\d+)(?:[.:) ]|$)`)
	totalName   = regexp.MustCompile(`(?i)^(?:jumlah|(?:jumlah |skor |nilai )?total|(?:total|jumlah) (?:skor|nilai|score))[\s\d:=._…]*$`)
)

// A layoutReader decides row by row what the pasted lines are.
type layoutReader struct {
	Questionnaire
	readings map[string]string
	defaults map[DoubtKind]bool
	asked    map[string]bool

	rows       []row
	isNumbered bool // some row has a number, so a row without one is probably no question
	firstHead  int  // the line of the first heading of a table; 0: none

	columns     []Choice // the choices in the heading of the table
	head        row      // that heading
	question    row      // the question that may get further choices; zero: none
	current     row
	previous    row
	was         Reading // what the previous row was
	number      int     // of the last numbered question
	letter      string  // of the last lettered section
	pointsFirst bool    // the question's numbered choices began with 0
}

func newLayoutReader(in PastedQuestions) *layoutReader {
	r := &layoutReader{readings: in.Readings, defaults: in.defaults, asked: map[string]bool{}}
	r.Sections = []Part{{}}
	for _, one := range pastedRows(in.Questions) {
		r.rows = append(r.rows, one.withChoicesApart())
		r.isNumbered = r.isNumbered || one.marker == numbered && one.indent == 0
		if one.isHead && r.firstHead == 0 {
			r.firstHead = one.line
		}
	}
	return r
}

func (r *layoutReader) readRows() {
	for i, this := range r.rows {
		var next row
		if i+1 < len(r.rows) {
			next = r.rows[i+1]
		}
		r.current = this
		reading := r.ask(doubtLine, this.line, this.text, nil, r.readingsOf(this, next)...)
		r.take(this, reading)
		r.previous, r.was = this, reading
	}
}

func (r *layoutReader) part() *Part { return &r.Sections[len(r.Sections)-1] }

func (r *layoutReader) lastQuestion() *Question {
	return &r.part().Questions[len(r.part().Questions)-1]
}

// takesChoices is false in a list whose questions themselves have bullets or letters of this kind.
func (r *layoutReader) takesChoices(this row) bool {
	isSibling := this.marker == r.question.marker && this.indent <= r.question.indent &&
		(this.marker == bulleted || this.marker == lettered && isCapitals(this.letter) == isCapitals(r.question.letter))
	return r.question.line > 0 && !isSibling
}

// readingsOf returns what a row can be, the likeliest first.
func (r *layoutReader) readingsOf(this, next row) []Reading {
	switch {
	case this.isHead, r.continuesHead(this):
		return []Reading{asColumns}
	case this.marker == numbered:
		return r.readingsOfNumbered(this, next)
	case this.marker == unmarked:
		return r.readingsOfUnmarked(this, next)
	case r.columns != nil && this.inTable && (len(this.cells) > 1 || !isCapitals(this.letter)):
		return []Reading{asQuestion}
	case isCapitals(this.letter):
		return r.readingsOfCapital(this, next)
	case !r.takesChoices(this):
		return []Reading{asQuestion}
	case strings.HasSuffix(this.cells[0], "?") || len(this.cells) > 2 && areNumbers(this.cells[1:]):
		return []Reading{asQuestion, asChoice}
	}
	return []Reading{asChoice}
}

// continuesHead reports whether a row is the second line of a table's heading, below merged cells.
func (r *layoutReader) continuesHead(this row) bool {
	cells := this.allCells()
	return r.was == asColumns && this.indent > r.head.indent && len(cells) > 1 && (this.marker == unmarked || areNumbers(cells))
}

func (r *layoutReader) readingsOfNumbered(this, next row) []Reading {
	continuesChoices := r.was == asChoice && r.previous.marker == numbered && this.number > r.previous.number
	switch {
	case r.question.line == 0:
	case this.indent > r.question.indent && r.columns == nil, this.number == 0:
		return []Reading{asChoice}
	case this.indent < r.previous.indent, len(this.cells) > 1, next.beginsChoices():
	case continuesChoices && this.number == r.number+1:
		return []Reading{asChoice, asQuestion}
	case continuesChoices:
		return []Reading{asChoice}
	case this.number == 1 && len(r.lastQuestion().Choices) == 0:
		return []Reading{asQuestion, asChoice}
	}
	if len(this.cells) == 1 && isCapitals(this.cells[0]) && next.marker == numbered && !isCapitals(next.text) && !next.beginsChoices() {
		return []Reading{asSection, asQuestion}
	}
	return []Reading{asQuestion}
}

// readingsOfCapital tells the heading "B. EKONOMI" from the choice "B. Sewa".
func (r *layoutReader) readingsOfCapital(this, next row) []Reading {
	inList := follows(next.letter, this.letter) || r.was != asSection && follows(this.letter, r.previous.letter)
	canBeChoice := r.takesChoices(this) && inList
	canBeSection := len(this.cells) == 1 && (next.marker == numbered || next.marker == unmarked && next.line > 0) && !next.beginsChoices()
	switch {
	case canBeChoice && canBeSection && (follows(this.letter, r.letter) || isCapitals(this.text) && !isCapitals(r.previous.text)):
		return []Reading{asSection, asChoice}
	case canBeChoice:
		return []Reading{asChoice}
	case canBeSection && (isCapitals(this.text) || next.marker == numbered || next.isHead):
		return []Reading{asSection}
	case !r.isNumbered && !r.takesChoices(this) && (inList || next.beginsChoices()):
		return []Reading{asQuestion}
	}
	return r.anyReading(this, asSection)
}

func follows(letter, before string) bool {
	return len(letter) == 1 && len(before) == 1 && letter[0] == before[0]+1
}

func (r *layoutReader) readingsOfUnmarked(this, next row) []Reading {
	isAlone, hasChoicesBelow := len(this.cells) == 1, next.beginsChoices()
	switch {
	case totalName.MatchString(this.cells[0]):
		return []Reading{asNothing, asQuestion}
	case r.columns == nil && this.isScoredChoices():
		return r.readingsOfScored(this)
	case r.columns == nil && r.question.line > 0 && this.indent > r.question.indent:
		return []Reading{asChoice}
	case isAlone && sectionName.MatchString(this.text):
		return []Reading{asSection}
	case !isAlone:
		return r.readingsOfCells(this, next)
	case hasChoicesBelow:
	case isCapitals(this.text) && !isCapitals(next.text) && next.line > 0:
		return r.anyReading(this, asSection)
	case r.isNumbered || this.line < r.firstHead || r.question.marker != unmarked:
		return r.anyReading(this, asHint)
	}
	return []Reading{asQuestion}
}

// readingsOfScored doubts a line such as "20 = Mandiri" below no question, where it probably explains the total.
func (r *layoutReader) readingsOfScored(this row) []Reading {
	if r.question.line == 0 {
		return r.anyReading(this, asNothing)
	}
	return []Reading{asChoice}
}

// readingsOfCells recognizes a table's heading by the rows below it, because its first cell may be empty or an instruction.
func (r *layoutReader) readingsOfCells(this, next row) []Reading {
	endsSection := !r.isNumbered && !next.inTable && (isCapitals(next.letter) || sectionName.MatchString(next.text))
	if next.line == 0 || areNumbers(this.cells[1:]) || next.isScoredChoices() || endsSection {
		return []Reading{asQuestion}
	}
	below := next.cells[1:]
	isBlank, hasNumbers := len(below) == 0 && next.inTable, len(below) > 1 && areNumbers(below)
	switch {
	case hasNumbers && r.columns == nil, isBlank && (this.indent > next.indent || next.marker == numbered):
		return []Reading{asColumns}
	case r.question.line == 0 && (len(below) == 0 || next.marker != unmarked), r.isNumbered, isBlank, hasNumbers:
		return []Reading{asColumns, asQuestion, asNothing}
	}
	return []Reading{asQuestion}
}

func (r *layoutReader) anyReading(this row, likeliest Reading) []Reading {
	all := []Reading{asQuestion, asSection, asHint, asNothing}
	if r.takesChoices(this) {
		all = append(all, asChoice)
	}
	return append([]Reading{likeliest}, slices.DeleteFunc(all, func(other Reading) bool { return other == likeliest })...)
}

// isScoredChoices reports whether a row has nothing but choices with points.
func (r row) isScoredChoices() bool {
	return r.marker == unmarked && r.line > 0 && !slices.ContainsFunc(choicesInCells(r.cells), func(c Choice) bool { return !hasPoints(c) })
}

// beginsChoices reports whether a row is surely the first choice of the row before it.
func (r row) beginsChoices() bool {
	return r.marker == numbered && r.number == 0 || r.isScoredChoices() || r.letter == "a" && !r.inTable
}

// allCells includes the number that was taken for a marker.
func (r row) allCells() []string {
	if r.marker == numbered {
		return append([]string{strings.Fields(r.text)[0]}, r.cells...)
	}
	return r.cells
}

func (r *layoutReader) take(this row, reading Reading) {
	switch reading {
	case asQuestion:
		r.addQuestion(this)
		return
	case asChoice:
		r.addChoices(this)
		return
	case asColumns:
		r.readHead(this)
	case asSection:
		r.Sections = append(r.Sections, Part{Title: this.text})
		r.letter = this.letter
	case asHint:
		r.addHint(this.text)
	default:
		r.leaveOut(this.text)
	}
	r.question = row{}
}

// addHint stops at a length that is refused anyway.
func (r *layoutReader) addHint(text string) {
	if len(r.part().Hint) > utf8.UTFMax*maxHint {
		r.leaveOut(text)
		return
	}
	r.part().Hint = strings.TrimSpace(r.part().Hint + " " + singleSpaced(text))
}

func (r *layoutReader) readHead(this row) {
	cells := this.allCells()
	isSecondLine := r.continuesHead(this)
	if isSecondLine && len(cells) == len(r.columns) && areNumbers(cells) {
		r.columns = withPoints(r.columns, cells)
		return
	}
	if !isSecondLine {
		r.head = this
		cells = r.withoutQuestionColumn(this, cells)
	}
	r.columns = fewChoices(choicePerCell(slices.DeleteFunc(slices.Clone(cells), columnName.MatchString)))
	if len(r.columns) < 2 {
		r.leaveOut(textsOf(r.columns)...)
		r.columns = nil
	}
}

// withoutQuestionColumn keeps a sentence above the questions as the hint of their section.
func (r *layoutReader) withoutQuestionColumn(head row, cells []string) []string {
	if head.indent > 0 && !head.isHead { // the column has no heading
		return cells
	}
	if first := strings.ToLower(cells[0]); len(cells) > 1 && (first == "no" || first == "no." || first == "nomor") {
		cells = cells[1:]
	}
	if !columnName.MatchString(cells[0]) && (!head.isHead || strings.Count(cells[0], " ") > 2) {
		r.addHint(cells[0])
	}
	return cells[1:]
}

func (r *layoutReader) addQuestion(this row) {
	q := Question{Text: this.cells[0], Choices: choicesInCells(this.cells[1:]), line: this.line}
	if r.columns != nil {
		r.applyColumns(&q, this)
	}
	r.part().Questions = append(r.part().Questions, q)
	r.question, r.pointsFirst = this, false
	if this.marker == numbered {
		r.number = this.number
	}
}

// applyColumns gives a question the choices in the heading of its table, with the points in its own cells.
func (r *layoutReader) applyColumns(q *Question, this row) {
	abbreviates := func(own, column Choice) bool {
		return strings.HasPrefix(strings.ToLower(column.Text), strings.ToLower(own.Text))
	}
	own, cells := q.Choices, this.cells[1:]
	q.Choices, q.ordered = slices.Clone(r.columns), true
	switch {
	case len(cells) == 0 && this.inTable:
	case len(cells) == len(r.columns) && areNumbers(cells):
		q.Choices = withPoints(r.columns, cells)
	case slices.EqualFunc(own, r.columns, abbreviates):
		for i, c := range own {
			if hasPoints(c) {
				q.Choices[i].Points = c.Points
			}
			if len(c.Text) == len(r.columns[i].Text) { // its capitals may mark the answer that counts
				q.Choices[i].Text = c.Text
			}
		}
	case len(own) == 1 && slices.ContainsFunc(r.columns, func(c Choice) bool { return strings.EqualFold(c.Text, own[0].Text) }):
		q.key = own[0].Text
	case r.ask(doubtCells, r.head.line, q.Text, r.columns, fromHeading, fromCells) == fromCells:
		q.Choices, q.ordered = own, false
	case len(cells) > 0:
		r.leaveOut(q.Text + ": " + strings.Join(cells, ", "))
	}
}

func (r *layoutReader) addChoices(this row) {
	q := r.lastQuestion()
	if this.marker == numbered {
		q.ordered = true
		r.pointsFirst = r.pointsFirst || this.number == 0 || slices.ContainsFunc(q.Choices, hasPoints)
	}
	q.Choices = append(q.Choices, this.choices(r.pointsFirst)...)
}
