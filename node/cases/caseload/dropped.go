package caseload

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"serasi/node/cases/caseload/internal/wording"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
)

func isPrivate(r care.Record[care.Checked]) bool {
	data, may := r.Data.(care.Private)
	return may && data.Private()
}

// droppedLead begins a text that says what a node of 0.1.0 has no field for.
const droppedLead = "[Rincian yang tidak punya kolom di SERASI 0.1.0]"

// droppedInWords returns what older nodes drop of b, in texts that fit a note or a step. Each further
// table has texts of its own, so that a node which knows only some of them keeps the words of the rest.
func (b Bundle) droppedInWords() []string {
	texts := inTexts(b.droppedFields())
	for kind, list := range (care.Care{More: b.Care.More}).All() {
		var lines []string
		for _, r := range slices.DeleteFunc(list, isPrivate) {
			lines = append(lines, kind.Title+": "+oneLine(r.Data.(care.Worded).InWords()))
		}
		texts = append(texts, inTexts(lines)...)
	}
	return texts
}

func inTexts(lines []string) (texts []string) {
	for _, whole := range lines {
		for line := range slices.Chunk([]rune(whole), domain.MaxText/2) {
			if texts == nil || len(texts[len(texts)-1])+len(line) >= domain.MaxText {
				texts = append(texts, droppedLead)
			}
			texts[len(texts)-1] += "\n" + string(line)
		}
	}
	return texts
}

// droppedFields returns the wording.Lines that apply to b.
func (b Bundle) droppedFields() (lines []string) {
	var file any
	text, _ := json.Marshal(Bundle{Care: b.Care, Steps: b.Steps, Filled: forms.FilledForms{Sheets: b.Filled.Sheets}}) // rows that were read as JSON can be written
	_ = json.Unmarshal(text, &file)
	for _, w := range wording.Lines {
		for _, row := range valuesAt(file, w.Rows) {
			var parts []string
			for _, part := range w.Parts {
				if words, whole := fillIn(part, row); whole {
					parts = append(parts, words)
				}
			}
			if parts == nil {
				continue
			}
			head, _ := fillIn(w.Head, row)
			lines = append(lines, head+": "+strings.Join(parts, "; "))
		}
	}
	return lines
}

// fillIn puts the fields of a row into a wording, on one line. whole is false if one is missing.
func fillIn(text string, row any) (words string, whole bool) {
	whole = true
	words = wording.Placeholder.ReplaceAllStringFunc(text, func(field string) string {
		field = strings.Trim(field, "{}")
		values := valuesAt(row, field)
		if len(values) == 0 {
			whole = false
			return ""
		}
		value := fmt.Sprint(values[0])
		if n, isNumber := values[0].(float64); isNumber {
			value = fmt.Sprintf("%.0f", n) // not 1.5e+06
		}
		if at, err := time.Parse(time.RFC3339, value); err == nil {
			return at.UTC().Format(timeInWords)
		}
		return cmp.Or(wording.Codes[field][value], value)
	})
	return oneLine(words), whole
}

func oneLine(words string) string {
	return strings.Join(strings.FieldsFunc(words, func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) }), " ")
}

// valuesAt returns what decoded JSON has at a path, through all lists on the way.
func valuesAt(v any, path string) (all []any) {
	switch v := v.(type) {
	case nil:
	case []any:
		for _, item := range v {
			all = append(all, valuesAt(item, path)...)
		}
	default:
		if path == "" {
			return []any{v}
		}
		object, _ := v.(map[string]any)
		first, rest, _ := strings.Cut(path, ".")
		return valuesAt(object[first], rest)
	}
	return all
}

// ownSteps are the steps of b without those that only repeat fields which came too.
func (b Bundle) ownSteps() []domain.HistoryEntry {
	texts := b.droppedInWords()
	return slices.DeleteFunc(slices.Clone(b.Steps), func(s domain.HistoryEntry) bool { return slices.Contains(texts, s.Words) })
}
