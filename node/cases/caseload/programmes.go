package caseload

import (
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
)

// sectionProgrammes is the section of form F1 that asks for social programmes.
const sectionProgrammes = "program"

// programmeFields are its fields by the programme they ask for.
var programmeFields = []struct{ field, code string }{
	{"pkh", "PKH"}, {"sembako", "Sembako"}, {"jkn", "PBI-JK"}, {"pip", "PIP"}, {"dtsen", "DTSEN"},
}

// toldStates are the states of a programme that an answer of form F1 means. Nobody has verified
// what a person says; a past membership, or one that nobody looked up, gives no state.
var toldStates = map[string]string{
	"penerima":  "diakui",
	"diusulkan": "diusulkan",
	"tidak":     "tidak",
	"terdaftar": "diakui",
}

// programmesFromAnswers returns what the answers of form F1 say of social programmes, so that
// nobody has to be asked again. day is when they were given.
func programmesFromAnswers(answers forms.Values, day domain.Day) (out []care.Programme) {
	for _, p := range programmeFields {
		state, said := toldStates[answers.One(p.field)]
		if !said {
			continue
		}
		told := care.Programme{Code: p.code, State: state, Seen: day, Source: "formulir F1"}
		if p.code == "DTSEN" {
			told.Decile, _ = strconv.Atoi(answers.One("desil")) // 0: not known
			if at := domain.Day(answers.One("dtsen_tanggal")); at.Valid() && at <= day {
				told.Seen = at
			}
		}
		out = append(out, told)
	}
	if card := answers.One("kpd"); card != "" {
		out = append(out, care.Programme{Code: "KPD", State: "diakui", Seen: day, Source: "formulir F1", Number: card})
	}
	return out
}
