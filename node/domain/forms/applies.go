package forms

import (
	"slices"

	"serasi/node/domain"
)

// Applies says to whom a question can apply. All of its conditions must hold. What is not known
// of a person rules nothing out.
type Applies struct {
	Sex   string `json:"sex,omitempty" doc:"L or P"`
	From  int    `json:"from,omitempty" doc:"Who may be this old or older, in years"`
	Under int    `json:"under,omitempty" doc:"Who may be younger than this"`
}

// Childbearing applies to whoever can be pregnant.
var Childbearing = Applies{Sex: "P", From: 9, Under: 60}

// To reports whether a can apply to a person.
func (a Applies) To(t Traits) bool {
	if a.Sex != "" && (t.Sex == "L" || t.Sex == "P") && t.Sex != a.Sex {
		return false
	}
	return t.Oldest == 0 || t.Oldest >= a.From && (a.Under == 0 || t.Youngest < a.Under)
}

func (a Applies) check() []domain.FieldError {
	var out domain.Checker
	out.OneOfOrEmpty("sex", a.Sex, "L", "P")
	if a.From < 0 || a.Under < 0 || a.Under > 0 && a.Under <= a.From {
		out.Addf("under", "leaves no age at which the question is asked")
	}
	return out
}

// Asking returns s without the questions that cannot apply to a person, and without those that
// follow from them. A question that was answered stays: the age may have been corrected since.
func (s Section) Asking(t Traits, answers Values) Section {
	var kept []Field
	for _, f := range s.Fields {
		follows := f.When == nil || slices.ContainsFunc(kept, func(k Field) bool { return k.Key == f.When.Field })
		if follows && f.Only.To(t) || f.answered(answers) {
			kept = append(kept, f)
		}
	}
	s.Fields = kept
	return s
}
