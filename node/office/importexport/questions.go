package importexport

import (
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/importexport/sheet"
)

// What an ImportQuestion is about. The words are stored.
const (
	AskField    = "field"    // whether a column holds a field
	AskWhich    = "which"    // which of several columns holds it
	AskLetterP  = "letter p" // pria or perempuan
	AskSecrecy  = "secrecy"  // whether the rows that a column or a title speaks of are kept secret
	AskRemarks  = "remarks"  // whether remarks that are not understood tell of a secret, a death or a leaving
	AskRegister = "register" // whether deciles are those of DTSEN
	AskResult   = "result"   // what it means that a row names a programme
	AskDay      = "day"      // of which day results are
	AskServed   = "served"   // whether the people are already being served
	AskWorker   = "worker"   // which colleague a name means
	AskRegion   = "region"   // which region a name means
	AskPerson   = "person"   // whose a row is
)

// Why a column is asked about. The words are stored.
const (
	WhyPartlyKnown = "partly known"
	WhyUnknown     = "unknown"
	WhyTwoMeanings = "two meanings"
	WhyNeighbour   = "neighbour"
	WhyOtherCells  = "other cells"
	WhyHidden      = "hidden"
	WhyRemembered  = "remembered"
	WhyContradicts = "contradicts"
)

const (
	answerYes    = "yes"
	answerNo     = "no"
	answerByHand = "other" // its columns were given targets that none of the choices has
	maxExamples  = 3
)

// An ImportQuestion is what the file alone cannot tell. While it is open, the rows that depend on it are marked.
type ImportQuestion struct {
	Key string `json:"key" doc:"Names it in answers"`

	About string `json:"about" doc:"field, which, letter p, secrecy, remarks, register, result, day, served, worker, region or person"`

	Why        string                        `json:"why,omitempty" doc:"Of a field: partly known, unknown, two meanings, neighbour, other cells, hidden, remembered or contradicts"`
	Field      Target                        `json:"field,omitempty"`
	Columns    []int                         `json:"columns,omitempty" doc:"From 0"`
	Groups     []domain.ConfidentialityGroup `json:"groups,omitempty" doc:"The secrecy groups that it is about"`
	ID         string                        `json:"id" doc:"The question in Indonesian"`
	EN         string                        `json:"en" doc:"The same in English"`
	Choices    []AnswerChoice                `json:"choices,omitempty" doc:"None: the answer is a day, such as 2026-03-02"`
	Answer     string                        `json:"answer,omitempty" doc:"Empty while it is open; other: its columns were set by hand"`
	Remembered bool                          `json:"remembered,omitempty" doc:"The answer is the one given for an earlier table with these headings"`
	Rows       []int                         `json:"rows,omitempty" doc:"The rows that the examples are from"`
	Examples   []string                      `json:"examples,omitempty" doc:"Up to three cells, of rows that the caller may read. Not in the list of imports"`

	Proposed bool `json:"proposed,omitempty" doc:"The node took the answer from the file. It holds unless somebody gives another"`
	Count    int  `json:"count,omitempty" doc:"Of served, worker and region: how many rows the answer is for"`

	Person *ImportPerson `json:"person,omitempty" doc:"Of person, in getImport: who the row says it is, if you may read the row"`
}

// In returns the question in a language.
func (q ImportQuestion) In(l domain.Language) string {
	return domain.Label{ID: q.ID, EN: q.EN}.In(l)
}

// An AnswerChoice is one of the answers to an ImportQuestion.
type AnswerChoice struct {
	Code     string         `json:"code"`
	ID       string         `json:"id" doc:"In Indonesian"`
	EN       string         `json:"en" doc:"In English"`
	Sets     []ColumnTarget `json:"sets,omitempty" doc:"The targets that follow from it"`
	Examples []string       `json:"examples,omitempty" doc:"Up to three cells, where the choice is a column"`

	Card   *domain.Card  `json:"card,omitempty" doc:"In getImport: the case that the choice means, as a search shows it to you"`
	Person *ImportPerson `json:"person,omitempty" doc:"In getImport: whom the choice means, if you may open that case or read that row"`
}

// In returns the choice in a language.
func (c AnswerChoice) In(l domain.Language) string { return domain.Label{ID: c.ID, EN: c.EN}.In(l) }

// A ColumnTarget is what one column is taken for.
type ColumnTarget struct {
	Column int    `json:"column" doc:"From 0"`
	Target Target `json:"target"`
}

// An ImportAnswer is given to the ImportQuestion with the same key.
type ImportAnswer struct {
	Key    string `json:"key"`
	Answer string `json:"answer" doc:"The code of a choice, a day, or the name or code of any region"`
}

// ColumnLetter names a column as a spreadsheet does.
func ColumnLetter(column int) string { return strings.TrimSuffix(sheet.CellName(column, 0), "0") }

func (u Upload) columnName(i int) string {
	return strings.TrimSuffix(ColumnLetter(i)+" ("+cellAt(u.Headings, i)+")", " ()")
}

// OpenQuestions counts those that nobody has answered.
func (u Upload) OpenQuestions() (n int) {
	for _, q := range u.Questions {
		if q.Answer == "" {
			n++
		}
	}
	return n
}

// answerTo returns the answer to a question, and whether it is asked at all.
func (u Upload) answerTo(key string) (answer string, asked bool) {
	q, asked := domain.First(u.Questions, func(q ImportQuestion) bool { return q.Key == key })
	return q.Answer, asked
}

var whyAsked = map[string]domain.Label{
	WhyPartlyKnown: {ID: "Judul kolom %s hanya dikenali sebagian. Apa isinya?", EN: "The heading of column %s is only partly known. What does it hold?"},
	WhyUnknown:     {ID: "Judul kolom %s tidak dikenali. Apa isinya?", EN: "The heading of column %s is not known. What does it hold?"},
	WhyTwoMeanings: {ID: "Tanggal di kolom %s mungkin bukan tentang balai ini. Apa isinya?", EN: "The days in column %s may not be about this balai. What does it hold?"},
	WhyNeighbour: {ID: "Kolom %s ada di dekat nama orang lain. Apa isinya?",
		EN: "Column %s stands beside the name of somebody else. What does it hold?"},
	WhyOtherCells: {ID: "Isi kolom %s tidak cocok dengan judulnya. Apa isinya?",
		EN: "The cells of column %s do not fit its heading. What does it hold?"},
	WhyHidden: {ID: "Kolom %s disembunyikan di berkas. Apa isinya?", EN: "Column %s is hidden in the file. What does it hold?"},
	WhyContradicts: {
		ID: "Isi kolom %s tidak cocok dengan data lain penerima manfaat, jadi mungkin milik orang lain. Apa isinya?",
		EN: "Column %s does not fit the beneficiary's other columns, so it may be somebody else's. What does it hold?",
	},
	WhyRemembered: {ID: "Apa isi kolom %s?", EN: "What does column %s hold?"},
}

// worded gives a question about columns its key and its words, once its columns have their places in u.
func (u Upload) worded(q ImportQuestion) ImportQuestion {
	if q.About == AskWhich {
		field, _ := columnOf(u.Kind, q.Field)
		q.Key = string(q.Field)
		q.ID, q.EN = fmt.Sprintf("Kolom mana yang dipakai untuk “%s”?", field.ID), fmt.Sprintf("Which column is taken for “%s”?", field.EN)
		for n, i := range q.Columns {
			q.Key += "-" + ColumnLetter(i)
			q.Choices[n].Code, q.Choices[n].ID, q.Choices[n].EN = ColumnLetter(i), u.columnName(i), u.columnName(i)
		}
		return q
	}
	name := u.columnName(q.Columns[0])
	q.Key, q.ID, q.EN = ColumnLetter(q.Columns[0]), fmt.Sprintf(whyAsked[q.Why].ID, name), fmt.Sprintf(whyAsked[q.Why].EN, name)
	for n := range q.Choices {
		c := &q.Choices[n]
		field, _ := columnOf(u.Kind, c.Sets[0].Target)
		switch c.Code, c.ID, c.EN = string(field.Target), field.ID, field.EN; {
		case field.Target == Ignored:
			c.Code, c.ID, c.EN = "none", "Hal lain: jangan diambil", "Something else: leave it out"
		case field.Target == "note":
			c.ID, c.EN = "Hal lain: simpan sebagai catatan", "Something else: keep it as a note"
		case field.Target == "ended":
			c.ID, c.EN = "Tanggal keluar dari balai; kasusnya ditutup", "The day of leaving the balai; the case is closed"
		case field.Target == "opened":
			c.ID, c.EN = "Tanggal masuk balai", "The day of intake at the balai"
		case u.OfPeople() && (field.Target.isPersonal() || field.Target == "name"):
			c.ID, c.EN = c.ID+" (penerima manfaat sendiri)", c.EN+" (the beneficiary's own)"
		}
	}
	return q
}

// askAnew replaces the questions about something, which follow from the targets, and keeps their answers.
func (u *Upload) askAnew(about string, now []ImportQuestion) {
	for i, q := range now {
		before, _ := domain.First(u.Questions, func(b ImportQuestion) bool { return b.Key == q.Key })
		now[i].About = about
		obsolete := about == AskWorker && !q.accepts(before.Answer) // that colleague has left since
		if before.Answer != "" && !before.Proposed && !obsolete {
			now[i].Answer, now[i].Remembered, now[i].Proposed = before.Answer, before.Remembered, false
		}
	}
	u.Questions = append(slices.DeleteFunc(slices.Clone(u.Questions), func(q ImportQuestion) bool { return q.About == about }), now...)
}

func (q ImportQuestion) accepts(answer string) bool {
	if q.About == AskDay {
		return domain.Day(answer).Valid()
	}
	if q.About == AskRegion && domain.IsRegion(domain.RegionCode(answer)) {
		return true
	}
	return slices.ContainsFunc(q.Choices, func(c AnswerChoice) bool { return c.Code == answer })
}

func (u Upload) checkAnswersTo(answers []ImportAnswer, f *domain.Checker) {
	for i, a := range answers {
		q, asked := domain.First(u.Questions, func(q ImportQuestion) bool { return q.Key == a.Key })
		switch at := domain.IndexedFieldName("answers", i); {
		case !asked:
			f.Addf(at, "answers a question that this import does not ask")
		case a.Answer == q.Answer:
		case q.About == AskDay && !q.accepts(a.Answer):
			f.Addf(at, "is not a date such as 17-08-1990")
		case q.About == AskRegion && a.Answer != "" && !q.accepts(a.Answer):
			f.Region(at, a.Answer)
		case !q.accepts(a.Answer):
			f.Addf(at, "is not in the list")
		}
	}
}

// answered returns the questions of u and its targets as they are after m. A target that m changes by hand answers
// the question about its column, and counts more than an answer.
func (u Upload) answered(m Mapping) (questions []ImportQuestion, targets []Target) {
	questions, targets = slices.Clone(u.Questions), slices.Clone(m.Targets)
	if len(targets) != len(u.Targets) {
		return questions, targets
	}
	byHand := func(i int) bool { return m.Targets[i] != u.Targets[i] }
	for n := range questions {
		q := &questions[n]
		a, given := domain.First(m.Answers, func(a ImportAnswer) bool { return a.Key == q.Key })
		if given && (a.Answer != q.Answer || q.Proposed) && q.accepts(a.Answer) {
			q.setAnswer(a.Answer)
			choice, _ := domain.First(q.Choices, func(c AnswerChoice) bool { return c.Code == a.Answer })
			for _, set := range choice.Sets {
				if !byHand(set.Column) {
					u.giveTarget(targets, set, byHand)
				}
			}
		}
	}
	for n := range questions {
		q := &questions[n]
		moved := slices.ContainsFunc(q.Columns, func(i int) bool { return targets[i] != u.Targets[i] })
		elsewhere := slices.ContainsFunc(q.Columns, func(i int) bool { return targets[i] == q.Field })
		takenByOther := !elsewhere && slices.Contains(targets, q.Field) && !slices.Contains(u.Targets, q.Field)
		if (q.About == AskField || q.About == AskWhich) && (moved || takenByOther) {
			q.Answer, q.Remembered = q.choiceOf(targets), false
		}
	}
	return questions, targets
}

func (q *ImportQuestion) setAnswer(answer string) {
	if q.About == AskRegion && answer != answerNone {
		answer = domain.RegionCode(answer)
	}
	q.Answer, q.Remembered, q.Proposed = answer, false, false
}

// giveTarget takes a field away from the column that had it, unless somebody has just put it there.
func (u Upload) giveTarget(targets []Target, set ColumnTarget, byHand func(int) bool) {
	if had := slices.Index(targets, set.Target); had >= 0 && !set.Target.repeats() && !byHand(had) {
		targets[had] = spare(u.Kind)
	}
	targets[set.Column] = set.Target
}

// choiceOf returns the answer that targets amount to.
func (q ImportQuestion) choiceOf(targets []Target) string {
	for _, c := range q.Choices {
		if !slices.ContainsFunc(c.Sets, func(s ColumnTarget) bool {
			return slices.Contains(q.Columns, s.Column) && targets[s.Column] != s.Target
		}) {
			return c.Code
		}
	}
	return answerByHand
}

// touches reports whether the answer to a question about columns would change what a row says.
func (q ImportQuestion) touches(cells []string) bool {
	if q.About == AskWhich {
		return slices.ContainsFunc(q.Columns[1:], func(i int) bool { return differs(cells, q.Columns[0], i) })
	}
	return clean(cellAt(cells, q.Columns[0])) != ""
}

// markOpenQuestions keeps a row from counting as ready while the meaning of one of its cells is not known.
func (r *rowReader) markOpenQuestions() {
	for _, q := range r.Questions {
		if q.Answer == "" && (q.About == AskField || q.About == AskWhich) && q.touches(r.row.Cells) {
			r.column = q.Columns[0]
			r.doubt("what this column means is not certain; answer the question about it")
		}
	}
}

// chooseExamples notes rows with different cells. The cells themselves stay under the key of the upload.
func (u *Upload) chooseExamples(rows []ImportRow) {
	for n := range u.Questions {
		q := &u.Questions[n]
		if len(q.Columns) == 0 || q.About == AskSecrecy || q.About == AskRemarks || q.IsAboutValue() {
			continue
		}
		var seen []string
		q.Rows = nil
		for _, r := range rows {
			if cell := cellAt(r.Cells, q.Columns[0]); r.Aside == "" && !slices.Contains(seen, cell) && q.touches(r.Cells) {
				if seen, q.Rows = append(seen, cell), append(q.Rows, r.No); len(seen) == maxExamples {
					break
				}
			}
		}
	}
}

// showExamples puts cells beside the questions of u, which must not be stored afterwards.
func (svc *Service) showExamples(tx *domain.GuardedTx, by domain.Actor, u *Upload) error {
	if u.State != ImportMapping && u.State != ImportChecked {
		return nil
	}
	for n := range u.Questions {
		q := &u.Questions[n]
		var rows []ImportRow
		for _, no := range q.Rows {
			one, _, err := svc.rows(tx, u.ID, no, 1, nil)
			if err != nil {
				return err
			}
			rows = append(rows, one...)
		}
		if err := svc.hideClosedRows(tx, by, *u, rows); err != nil {
			return err
		}
		if q.About != AskPerson {
			q.showCells(rows)
		} else if err := showCandidates(tx, *u, q, rows[0]); err != nil {
			return err
		}
	}
	return nil
}

func (q *ImportQuestion) showCells(rows []ImportRow) {
	if q.About == AskWhich {
		for c, i := range q.Columns {
			q.Choices[c].Examples = examplesOf(rows, i)
		}
		return
	}
	q.Examples = examplesOf(rows, append(slices.Clip(q.Columns), -1)[0])
	if q.IsAboutValue() {
		q.Examples = q.Examples[:min(len(q.Examples), 1)]
	}
}

// examplesOf returns the cells of a column, or whole rows for -1.
func examplesOf(rows []ImportRow, column int) (cells []string) {
	for _, r := range rows {
		text := cellAt(r.Cells, column)
		if column < 0 {
			text = strings.Join(r.Cells, " ")
		}
		if text = oneLine(text); text != "" {
			cells = append(cells, text)
		}
	}
	return cells
}
