package forms

import (
	"slices"
	"strings"

	"serasi/node/casework"
)

// healthQuestions are what whoever takes a person over must know of their health: the form, the
// section and its fields.
var healthQuestions = [][]string{
	{Rapid, "kesehatan", "sadar", "gejala", "hamil", "obat_apa", "menular"},
	{Assessment, "biologis", "riwayat", "obat", "gizi", "alat", "adl"},
}

// Health is what the newest assessments say of the health of a person, in lines for a letter. It
// leaves out secret sections, and what was answered with "no" or is not known.
func (f FilledForms) Health() string {
	var lines []string
	for _, names := range healthQuestions {
		form, answer := f.newestAnswer(names[0], names[1])
		section, _ := form.Section(names[1])
		for _, field := range section.Fields {
			silent := slices.Contains([]string{"", No, "tidak", casework.NotYet}, answer.Values.One(field.Key))
			if !silent && answer.Secrecy == "" && slices.Contains(names[2:], field.Key) {
				lines = append(lines, strings.TrimSuffix(field.Label.ID, "?")+": "+form.Read(field, answer.Values, casework.Indonesian))
			}
		}
	}
	return strings.Join(lines, "\n")
}

// newestAnswer is a section as the newest sheet of a form that has it answers it.
func (f FilledForms) newestAnswer(code, section string) (Form, Answer) {
	known := slices.Concat(f.Forms, builtInForms())
	for _, s := range slices.SortedFunc(slices.Values(f.Sheets), CompareSheets) {
		form, _ := casework.First(known, func(form Form) bool { return form.Ref() == s.Form })
		if answer, found := Latest(f.Answers, s.ID)[section]; found && form.Code == code {
			return form, answer
		}
	}
	return Form{}, Answer{}
}
