package caseload

import (
	"slices"
	"strings"

	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/forms"
	"serasi/node/domain/staffing"
)

// needToKnow is what a profession sees of a person, beyond name, age, sex, language, the alert
// and its own tasks, goals and notes. It names what is shown, so that nothing that is added to
// a case or a form later appears by itself.
type needToKnow struct {
	answers      []string      // "FORM section field field ..."
	components   []string      // of the plan, whose goals it works on
	notesOf      []domain.Role // colleagues whose notes it reads
	bed, address bool
	confidential bool // its notes are about health, and it reads why the person is here
}

const (
	communication = "F1 keterangan komunikasi"
	abilities     = "F2 kemampuan melihat mendengar berjalan mengingat merawat_diri berkomunikasi"
)

var needsToKnow = map[domain.Role]needToKnow{
	staffing.Psychologist: {
		answers: []string{
			communication,
			"F2 keselamatan bunuh_diri",
			"F3 psikologis emosi kognitif perilaku trauma risiko",
			"F3 potensi potensi harapan_pm",
		},
		components:   []string{"K4b", "K4c"},
		bed:          true,
		confidential: true,
	},
	staffing.Nurse: {
		answers: []string{
			communication,
			"F2 kesehatan sadar gejala hamil obat obat_apa menular",
			"F3 biologis riwayat obat berat tinggi gizi alat adl catatan",
			"F3 lansia jatuh kronis indera",
		},
		components:   []string{"K2", "K4a"},
		notesOf:      []domain.Role{staffing.Nurse, staffing.Carer}, // the shift before
		bed:          true,
		confidential: true,
	},
	staffing.Therapist: {
		answers: []string{
			communication,
			abilities,
			"F3 biologis alat adl",
			"F3 disabilitas derajat alat_perlu hambatan",
		},
		components:   []string{"K4a", "K7"},
		notesOf:      []domain.Role{staffing.Therapist},
		bed:          true,
		confidential: true,
	},
	staffing.Carer: {
		answers:    []string{communication, abilities},
		components: []string{"K1", "K2"},
		notesOf:    []domain.Role{staffing.Carer},
		bed:        true,
	},
	staffing.Instructor: {
		answers:    []string{communication + " pendidikan pekerjaan"},
		components: []string{"K5"},
		notesOf:    []domain.Role{staffing.Instructor},
	},
	staffing.Companion: {
		answers:    []string{communication},
		components: []string{"K3", "K6"},
		notesOf:    []domain.Role{staffing.Companion},
		address:    true,
	},
}

// findings reads the named answers from the newest sheet of each form. It leaves out those that need a grant.
func (n needToKnow) findings(tx domain.Tx, c domain.Case, lang domain.Language) (list []BriefFact, err error) {
	answers, err := forms.FormAnswersTable.Rows(tx, c.ID)
	if err != nil {
		return nil, err
	}
	unchecked, err := restorestate.UncheckedOf(tx, c.ID)
	if err != nil {
		return nil, err
	}
	for _, line := range n.answers {
		names := strings.Fields(line)
		sheet, err := caseforms.LastSheet(tx, c.ID, names[0])
		if err != nil {
			return nil, err
		}
		answer, found := forms.Latest(answers, sheet.ID)[names[1]]
		if !found || unchecked.Closes(answer.At) {
			continue
		}
		_, form, err := caseforms.SheetOf(tx, c.ID, sheet.ID)
		if err != nil {
			return nil, err
		}
		section, _ := form.Section(names[1])
		section, answer = form.Open(section, answer, forms.WithoutGrants)
		for _, field := range section.Fields {
			if text := form.Read(field, answer.Values, lang); text != "" && slices.Contains(names[2:], field.Key) {
				list = append(list, BriefFact{Label: field.Label.In(lang), Value: text})
			}
		}
	}
	return list, nil
}

// worksOn reports whether a goal is one of the profession, or of by in person.
func (n needToKnow) worksOn(by domain.Actor, g care.Goal) bool {
	return g.Lead == by.User || slices.Contains(n.components, g.Component)
}

// reads reports whether by may read a note. A social worker can type any profession into a note,
// so the account of its author must have that role too.
func (n needToKnow) reads(by domain.Actor, note domain.Note, author domain.User) bool {
	as := domain.Role(note.Profession)
	return note.By == by.User ||
		note.For == by.User && !note.Confidential ||
		slices.Contains(n.notesOf, as) && slices.Contains(author.Roles, as) && (n.confidential || !note.Confidential)
}
