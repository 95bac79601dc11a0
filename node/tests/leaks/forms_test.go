package leaks_test

import (
	"encoding/json"
	"slices"

	"serasi/node/domain/forms"
)

// answerForms begins a sheet of each form that the node has, and puts a marker into each question
// that takes words. The document knows these only as free keys, so the forms themselves are asked.
func (w *world) answerForms(p *person, s step) {
	lead := w.writers["lead"]
	var all struct{ Items []forms.Form }
	if err := json.Unmarshal(lead.get(rest+"/forms").body, &all); err != nil || len(all.Items) == 0 {
		w.t.Fatalf("%s: no forms: %v", s.at, err)
	}
	var codes []string
	for _, form := range all.Items {
		codes = append(codes, string(form.Code))
	}
	slices.Sort(codes)
	for _, code := range slices.Compact(codes) {
		if !w.write(p, step{at: s.at, call: "beginSheet", hints: `{"form":"` + code + `"}`}).ok() {
			continue
		}
		var sheet forms.InstanceView
		if err := json.Unmarshal(lead.get(p.expand(rest+"/cases/$cases/forms/$forms")).body, &sheet); err != nil {
			w.t.Fatal(err)
		}
		for _, section := range sheet.Form.Sections {
			if values := wordsAsked(section.Fields, ""); len(values) > 0 {
				hints, _ := json.Marshal(map[string]any{"values": values}) // plain values
				w.write(p, step{at: s.at, call: "saveSection", use: "(" + code + " " + section.Key + ")", arguments: "section=" + section.Key, hints: string(hints)})
			}
		}
	}
}

// wordsAsked returns hints for the questions that take words, and the answers on which they depend.
func wordsAsked(questions []forms.Field, row string) map[string][]string {
	values := map[string][]string{}
	for _, q := range questions {
		switch q.Kind {
		case forms.FieldRows:
			for key, value := range wordsAsked(q.Fields, q.Key+".0.") {
				values[key] = value
			}
		case forms.FieldText, forms.FieldLong:
			values[row+q.Key] = []string{"*"}
			if q.When != nil && values[row+q.When.Field] == nil {
				values[row+q.When.Field] = q.When.Is[:1]
			}
		}
	}
	return values
}
