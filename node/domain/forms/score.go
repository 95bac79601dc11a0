package forms

import (
	"math"
	"slices"
	"strconv"

	"serasi/node/domain"
)

// A Score is a figure that is worked out from answers of one section and never
// typed in.
type Score struct {
	Key     string       `json:"key"`
	Title   domain.Label `json:"title"`
	Section string       `json:"section"`
	Fields  []string     `json:"fields"`
	How     ScoreHow     `json:"how"`
	Bands   []Band       `json:"bands,omitempty"` // from low to high

	Danger []DangerRule `json:"danger,omitempty" doc:"The values that mark the person as in danger"`
}

// ScoreHow is how a Score is worked out.
type ScoreHow string

// The ways. Every one needs all of its fields but Worst, which goes by what is
// there.
const (
	Sum     ScoreHow = "sum"
	Mean    ScoreHow = "mean"
	Percent ScoreHow = "percent" // of what is possible, rounded
	Worst   ScoreHow = "worst"   // the highest: one domain of the Washington Group set is enough
)

// A Band is what figures from From on mean.
type Band struct {
	From float64 `json:"from"`
	ID   string  `json:"id"`
	EN   string  `json:"en"`
}

// A Result is a Score of one case.
type Result struct {
	Key      string       `json:"key"`
	Title    domain.Label `json:"title"`
	Value    float64      `json:"value"`
	Meaning  domain.Label `json:"meaning,omitzero"`
	Answered int          `json:"answered"`
	Of       int          `json:"of"`
	Known    bool         `json:"known"` // enough is answered
}

// ScoresOf returns the scores of a section.
func (f Form) ScoresOf(section string, v Values) []Result {
	var out []Result
	s, ok := f.Section(section)
	if !ok {
		return nil
	}
	for _, score := range f.Scores {
		if score.Section == section {
			out = append(out, f.score(score, s, v))
		}
	}
	return out
}

func (f Form) score(score Score, s Section, v Values) Result {
	r := Result{Key: score.Key, Title: score.Title, Of: len(score.Fields)}
	var sum, most, worst float64
	for _, key := range score.Fields {
		field, _ := s.Field(key)
		highest, points, ok := f.points(field, v.One(key))
		most += highest
		if ok {
			r.Answered++
			sum += points
			worst = max(worst, points)
		}
	}
	r.Known = r.Of > 0 && r.Answered == r.Of || score.How == Worst && r.Answered > 0
	if !r.Known {
		return r
	}
	r.Value = score.valueOf(sum, most, worst)
	for _, b := range score.Bands {
		if r.Value >= b.From {
			r.Meaning = domain.Label{ID: b.ID, EN: b.EN}
		}
	}
	return r
}

func (score Score) valueOf(sum, most, worst float64) float64 {
	switch score.How {
	case Mean:
		return math.Round(sum/float64(len(score.Fields))*10) / 10
	case Percent:
		if most > 0 {
			return math.Round(sum / most * 100)
		}
		return 0
	case Worst:
		return worst
	}
	return sum
}

// scoreRange returns the least and the most that a score can come to with its missing answers.
func (f Form) scoreRange(score Score, s Section, v Values) (low, high float64, answered bool) {
	if r := f.score(score, s, v); r.Known || r.Answered == 0 {
		return r.Value, r.Value, r.Known
	}
	var most float64
	for _, key := range score.Fields {
		field, _ := s.Field(key)
		highest, points, ok := f.points(field, v.One(key))
		least, greatest := points, points
		if !ok {
			least, greatest = f.pointsRange(field)
		}
		low, high, most = low+least, high+greatest, most+highest
	}
	return score.valueOf(low, most, 0), score.valueOf(high, most, 0), true
}

// pointsRange takes a number without a minimum for a count.
func (f Form) pointsRange(field Field) (least, greatest float64) {
	if field.Kind == FieldScale || field.Kind == FieldNumber {
		least, greatest = 0, math.Inf(1)
		if field.Min != nil {
			least = *field.Min
		}
		if field.Max != nil {
			greatest = *field.Max
		}
		return least, greatest
	}
	var all []float64
	for _, o := range f.options(field) {
		if o.Points != nil {
			all = append(all, *o.Points)
		}
	}
	if len(all) == 0 {
		return 0, 0
	}
	return slices.Min(all), slices.Max(all)
}

// points returns what an answer counts, and the most that one could.
func (f Form) points(field Field, v string) (highest, points float64, ok bool) {
	if field.Kind == FieldScale || field.Kind == FieldNumber {
		if field.Max != nil {
			highest = *field.Max
		}
		n, err := strconv.ParseFloat(v, 64)
		return highest, n, err == nil
	}
	for _, o := range f.options(field) {
		if o.Points != nil {
			highest = max(highest, *o.Points)
		}
	}
	o, ok := f.option(field, v)
	if !ok || o.Points == nil {
		return highest, 0, false
	}
	return highest, *o.Points, true
}
