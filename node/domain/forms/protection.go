package forms

import (
	"cmp"
	"maps"
	"slices"

	"serasi/node/domain"
)

// A Protection is what a reader of a case needs to see an answer. Zero: nothing more.
type Protection struct {
	Specific bool                          `json:"specific,omitempty"` // always set with Groups
	Groups   []domain.ConfidentialityGroup `json:"groups,omitempty"`   // sorted; the reader needs the grant of each
}

func protectionOfGroup(group domain.ConfidentialityGroup) Protection {
	if group == "" {
		return Protection{}
	}
	return Protection{Specific: true, Groups: []domain.ConfidentialityGroup{group}}
}

func (s Section) protection() Protection {
	return protectionOfGroup(s.Confidentiality).And(Protection{Specific: cmp.Or(s.Class, domain.Common) != domain.Common})
}

// And returns the weakest protection that is as strict as both.
func (p Protection) And(other Protection) Protection {
	groups := slices.Concat(p.Groups, other.Groups)
	slices.Sort(groups)
	return Protection{Specific: p.Specific || other.Specific, Groups: slices.Compact(groups)}
}

func (p Protection) covers(other Protection) bool {
	return other.OpenTo(func(group domain.ConfidentialityGroup) bool {
		return p.Specific && (group == "" || slices.Contains(p.Groups, group))
	})
}

// Group returns the first group, or "", for records that have room for only one.
func (p Protection) Group() domain.ConfidentialityGroup { return cmp.Or(p.Groups...) }

// A Sight reports whether a reader may see the sensitive data of a case that needs the grant of a group, or none if it is empty.
type Sight func(group domain.ConfidentialityGroup) bool

// WithoutGrants is the Sight for whatever goes to people whose grants are not known.
func WithoutGrants(group domain.ConfidentialityGroup) bool { return group == "" }

// OpenTo reports whether a reader may see what has this protection.
func (p Protection) OpenTo(sees Sight) bool {
	if len(p.Groups) == 0 {
		return !p.Specific || sees("")
	}
	return !slices.ContainsFunc(p.Groups, func(group domain.ConfidentialityGroup) bool { return !sees(group) })
}

// A Classified is one version of a form with the history of all versions. It decides who may see the answers to it.
type Classified struct {
	Form
	History History
}

// Classify reads the history of a form.
func Classify(tx domain.Tx, f Form) (Classified, error) {
	h, err := HistoryOf(tx, f.Code)
	return Classified{f, h}, err
}

// ClassifiedOfCase is OfCase and Classify.
func ClassifiedOfCase(tx domain.Tx, id domain.CaseID, ref Ref) (Classified, error) {
	f, err := OfCase(tx, id, ref)
	if err != nil {
		return Classified{}, err
	}
	return Classify(tx, f)
}

// Protection is the one rule for the class of an answer, and all readers go by it. For a question of section s it is
// the strictest of:
//   - the class of s in the version that was answered;
//   - the group that is stored with the answer a, which may come from another balai;
//   - every class that the question has had here, in any section, since the head last loosened it;
//   - the protection of the question that it follows from, whose answer it would give away.
//
// It never depends on what was answered.
func (f Classified) Protection(s Section, question Field, a SavedSection) Protection {
	p := s.protection().And(protectionOfGroup(a.Confidentiality)).And(f.History.protectionAt(s.Key, question.Key))
	if question.When == nil {
		return p
	}
	whole, _ := f.Section(s.Key) // s may have fewer questions
	if parent, asked := whole.Field(question.When.Field); asked {
		p = p.And(f.Protection(s, parent, a))
	}
	return p
}

// SectionProtection is the protection of all questions of a section together.
func (f Classified) SectionProtection(s Section, a SavedSection) Protection {
	p := protectionOfGroup(a.Confidentiality)
	for _, question := range s.Fields {
		p = p.And(f.Protection(s, question, a))
	}
	return p
}

// ScoreProtection is the protection of the questions that count in a score.
func (f Classified) ScoreProtection(key string, a SavedSection) Protection {
	score, _ := domain.First(f.Scores, func(s Score) bool { return s.Key == key })
	section, _ := f.Section(score.Section)
	counted := section.only(func(question Field) bool { return slices.Contains(score.Fields, question.Key) })
	return f.SectionProtection(counted, a).And(section.protection())
}

// Open returns a section and its answer without the questions that are closed to a reader. If all are closed,
// the section has no questions and the answer is zero.
func (f Classified) Open(s Section, a SavedSection, sees Sight) (Section, SavedSection) {
	sees = sees.remembered()
	open := s.only(func(question Field) bool { return f.Protection(s, question, a).OpenTo(sees) })
	if len(open.Fields) == 0 {
		return open, SavedSection{}
	}
	if len(open.Fields) < len(s.Fields) {
		a.Values = open.valuesIn(a.Values)
	}
	return open, a
}

// OpenScores returns those scores of an answer that count no closed question.
func (f Classified) OpenScores(a SavedSection, section string, sees Sight) []Result {
	return slices.DeleteFunc(f.ScoresOf(section, a.Values), func(r Result) bool { return !f.ScoreProtection(r.Key, a).OpenTo(sees) })
}

// Marked returns a section with the class that its questions have now.
func (f Classified) Marked(s Section, a SavedSection) Section {
	switch p := f.SectionProtection(s, a); {
	case len(p.Groups) > 0:
		s.Class, s.Confidentiality = domain.Secret, cmp.Or(s.Confidentiality, p.Group())
	case p.Specific:
		s.Class = domain.Specific
	}
	return s
}

// Stamped returns an answer with the group that its values need here. Another balai does not know this balai's history.
func (f Classified) Stamped(a SavedSection) SavedSection {
	section, _ := f.Section(a.Section)
	answered := section.only(func(question Field) bool { return question.answered(a.Values) })
	a.Confidentiality = cmp.Or(a.Confidentiality, f.SectionProtection(answered, a).Group())
	return a
}

// remembered asks once for each group, because the access check reads the database.
func (sees Sight) remembered() Sight {
	known := map[domain.ConfidentialityGroup]bool{}
	return func(group domain.ConfidentialityGroup) bool {
		if _, asked := known[group]; !asked {
			known[group] = sees(group)
		}
		return known[group]
	}
}

func (s Section) only(keep func(Field) bool) Section {
	s.Fields = slices.DeleteFunc(slices.Clone(s.Fields), func(question Field) bool { return !keep(question) })
	return s
}

// valuesIn returns those of v that answer a question of s.
func (s Section) valuesIn(v Values) Values {
	own := maps.Clone(v)
	maps.DeleteFunc(own, func(key string, _ []string) bool {
		_, asked := s.At(key)
		return !asked
	})
	return own
}
