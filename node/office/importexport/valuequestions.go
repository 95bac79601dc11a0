package importexport

import (
	"slices"
	"time"
)

// A page holds only so many questions. Once these are answered, the next dry run asks about further values.
const (
	maxOpenValues  = 25
	maxAskedValues = 250
)

// answerNone leaves the field empty.
const answerNone = "none"

// valueKey names the question about a cell's value, alike in every file. The value itself stays under the key of the upload.
func valueKey(about, value string) string { return about + "-" + digestOf([]byte(foldKey(value)))[:8] }

// An unclearValue is a worker or a region that the program cannot match by itself.
type unclearValue struct {
	text     string
	question ImportQuestion
}

// askAboutPeople asks what depends on the date and on the balai's accounts.
func (u *Upload) askAboutPeople(rows []ImportRow, today time.Time) {
	t := newTableReader(*u, today)
	u.askAboutValues(AskWorker, t.unclearValues(rows, AskWorker, (*rowReader).unclearWorker), t.workerQuestion)
	u.askAboutValues(AskRegion, t.unclearValues(rows, AskRegion, (*rowReader).unclearOrigin), t.regionQuestion)
	u.askIfServed(rows, t)
}

// unclearValues returns each value once, the most frequent first.
func (t *tableReader) unclearValues(rows []ImportRow, about string, unclear func(*rowReader) string) (all []*unclearValue) {
	byKey := map[string]*unclearValue{}
	r := t.begin(ImportRow{})
	for _, r.row = range rows {
		if r.row.Aside != "" {
			continue
		}
		text := unclear(r)
		if text == "" {
			continue
		}
		key := valueKey(about, text)
		if byKey[key] == nil {
			byKey[key] = &unclearValue{oneLine(text), ImportQuestion{Key: key, Columns: []int{r.column}}}
			all = append(all, byKey[key])
		}
		q := &byKey[key].question
		q.Count++
		if len(q.Rows) < maxExamples {
			q.Rows = append(q.Rows, r.row.No)
		}
	}
	slices.SortStableFunc(all, func(a, b *unclearValue) int { return b.question.Count - a.question.Count })
	return all
}

func (u *Upload) askAboutValues(about string, values []*unclearValue, worded func(unclearValue) ImportQuestion) {
	var questions []ImportQuestion
	open := 0
	for _, v := range values[:min(len(values), maxAskedValues)] {
		answer, _ := u.answerTo(v.question.Key)
		if answer == "" {
			open++
		}
		if answer != "" || open <= maxOpenValues {
			questions = append(questions, worded(*v))
		}
	}
	u.askAnew(about, questions)
}

// IsAboutValue reports whether q is about one value of a column. Left open, it neither marks nor holds back a row.
func (q ImportQuestion) IsAboutValue() bool { return q.About == AskWorker || q.About == AskRegion }
