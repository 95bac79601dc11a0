package importexport

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
)

// Understood is what a row will become. It is worked out when the row is shown, and not stored.
type Understood struct {
	Name   string      `json:"name"`
	ID     string      `json:"id" doc:"The rest as a sentence, in Indonesian"`
	EN     string      `json:"en" doc:"The same in English"`
	Values []ReadValue `json:"values"`
}

// A ReadValue is one field as it will be kept.
type ReadValue struct {
	Target Target `json:"target"`
	Value  string `json:"value"`
}

// In returns the sentence in a language.
func (u Understood) In(l domain.Language) string { return domain.Label{ID: u.ID, EN: u.EN}.In(l) }

// keep records a value for showing, and returns it.
func (r *rowReader) keep(t Target, value string) string {
	if value != "" {
		r.values = append(r.values, ReadValue{t, value})
	}
	return value
}

func (r *rowReader) keepPerson() {
	l, in := &r.legacy, &r.legacy.Intake
	r.values = slices.Grow(r.values, len(in.Claims)+6)
	for _, c := range in.Claims {
		r.keep(Target(c.Kind), c.Value)
	}
	for _, code := range in.PPKS {
		r.keep("ppks", code)
	}
	for _, code := range in.Ragam {
		r.keep("ragam", code)
	}
	if !in.At.IsZero() {
		r.keep("opened", in.At.Format(time.DateOnly))
	}
	if !l.Ended.IsZero() {
		r.keep("ended", l.Ended.Format(time.DateOnly))
	}
	if l.Stage != 0 {
		r.keep("stage", strconv.Itoa(int(l.Stage)))
	}
	if in.Urgency != domain.NotUrgent {
		r.keep("urgency", string(in.Urgency))
	}
	r.keep("village", r.person().Village())
	r.keep("lead", r.leadWithID(in.Lead).Name)
	r.keep("cluster", in.Cluster)
	r.keep("number", l.FormerNumber)
	r.keep("source", in.Source)
	r.keep("need", in.Need)
	r.keep("alert", in.Alert)
	r.keep("allergy", l.Allergies)
	r.keep("reason", l.Reason)
	r.keep("note", l.Note)
}

// orderOfValues is that of the form. A result stays behind its programme.
func orderOfValues(kind string) map[Target]int {
	order := map[Target]int{"name": -4, "born": -3, "sex": -2, "secrecy": -1}
	for i, c := range Columns(kind) {
		order[c.Target] = cmp.Or(order[c.Target], i+1)
	}
	order["result"] = order["programme"]
	return order
}

// labelsOfValues are the names of the fields as they stand inside a sentence.
func labelsOfValues(kind string) map[Target]domain.Label {
	lower := func(label string) string {
		if len(label) > 1 && label[1:2] != strings.ToUpper(label[1:2]) {
			return strings.ToLower(label[:1]) + label[1:]
		}
		return label
	}
	labels := map[Target]domain.Label{}
	for _, c := range slices.Backward(Columns(kind)) {
		labels[c.Target] = domain.Label{ID: lower(c.ID), EN: lower(c.EN)}
	}
	return labels
}

// Brief returns r without what only a reader of single cells needs: a tenth of the bytes, for a wide table.
func (r ImportRow) Brief() ImportRow {
	if r.Understood != nil {
		r.Cells, r.Kinds = nil, ""
		r.Understood = &Understood{Name: r.Understood.Name, ID: r.Understood.ID, EN: r.Understood.EN, Values: []ReadValue{}}
	}
	return r
}

func (r *rowReader) understood() *Understood {
	if r.OfPeople() {
		r.keepPerson()
	}
	slices.SortStableFunc(r.values, func(a, b ReadValue) int { return r.order[a.Target] - r.order[b.Target] })
	u := &Understood{Values: r.values}
	id, en := make([]string, 0, len(r.values)), make([]string, 0, len(r.values))
	for _, v := range r.values {
		if v.Target == "name" {
			u.Name = v.Value
		} else if v.Target != "note" && v.Target != "village" { // the address names it
			label := r.labels[v.Target]
			id, en = append(id, v.phrase(label, domain.Indonesian)), append(en, v.phrase(label, domain.English))
		}
	}
	if h := r.row.House; h != nil {
		id, en = append(id, "mendapat tempat tidur di "+h.Name), append(en, "gets a bed in "+h.Name)
	}
	u.ID, u.EN = strings.Join(id, ", "), strings.Join(en, ", ")
	return u
}

func (v ReadValue) phrase(label domain.Label, l domain.Language) string {
	value := v.text(l)
	switch v.Target {
	case "sex", "ppks":
		return value
	case "secrecy":
		return domain.Label{ID: "dirahasiakan: ", EN: "kept secret: "}.In(l) + value
	case "born":
		return domain.Label{ID: "lahir ", EN: "born "}.In(l) + value
	}
	return label.In(l) + " " + value
}

// text is the value in words, without its label.
func (v ReadValue) text(l domain.Language) string {
	value := codeName(string(v.Target), v.Value, l)
	switch v.Target {
	case "born", "opened", "ended", "from", "until":
		return spellDay(value, l)
	case "region":
		return domain.Place(value)
	}
	return value
}

// spellDay writes the month as a word, so that nobody can mistake it for the day.
func spellDay(value string, l domain.Language) string {
	t, err := time.Parse("2006-01", value[:min(len(value), 7)])
	if err != nil {
		return strings.Join(slices.Compact(strings.Split(value, "..")), "–")
	}
	month := domain.Label{ID: indonesianMonths[t.Month()-1], EN: t.Month().String()}.In(l)
	return strings.TrimSpace(fmt.Sprint(strings.TrimLeft(value[7:], "-0"), " ", month, " ", t.Year()))
}
