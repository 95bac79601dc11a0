package formparts

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/web/ui"
)

// questionsPerPage limits how many unfolded questions the sections on one page have together.
const questionsPerPage = 15

// joinedField names the sections that a form holds beside its own.
const joinedField = "_juga"

// Prefix begins the names of the fields of a section that shares another one's page.
func Prefix(s forms.Section) string { return s.Key + "." }

// JoinedSections returns the short, unanswered sections that follow section i on its page.
func JoinedSections(view forms.InstanceView, i int) (joined []int) {
	first, _ := splitQuestions(view.Form, view.Form.Sections[i])
	questions := len(first)
	for next := SectionAfter(view, i); next != NoSection; next = SectionAfter(view, next) {
		unfolded, _ := splitQuestions(view.Form, view.Form.Sections[next])
		questions += len(unfolded)
		if questions > questionsPerPage || view.Sections[next].Answer != nil || !canJoin(view.Form, next) {
			break
		}
		joined = append(joined, next)
	}
	return joined
}

// canJoin is false for a section that must begin a page. A dangerous answer is noticed only in a section's
// own draft, and conditions and rows are numbered within one section.
func canJoin(form forms.Form, i int) bool {
	s := form.Sections[i]
	numbered := func(f forms.Field) bool { return f.When != nil || f.Kind == forms.FieldRows }
	return s.Class != domain.Secret && form.DangerRules()[s.Key] == nil && !slices.ContainsFunc(s.Fields, numbered)
}

// SentSections returns the sections that were sent along with section i.
func SentSections(view forms.InstanceView, i int, form *ui.Form) (joined []int) {
	for next := i + 1; next < len(view.Sections); next++ {
		if !view.Sections[next].Hidden && form.Has(joinedField, view.Sections[next].Key) {
			joined = append(joined, next)
		}
	}
	return joined
}

// LastOnPage is the last of the sections that are being filled in.
func (s FoldedSheet) LastOnPage() int { return slices.Max(append([]int{s.Current}, s.Joined...)) }

// lacksOffPage reports whether a required answer may be missing in a section that this page does not ask.
func (s FoldedSheet) lacksOffPage() bool {
	for i, section := range s.Sections {
		if (len(section.Missing) > 0 || section.Hidden) && i != s.Current && !slices.Contains(s.Joined, i) {
			return true
		}
	}
	return false
}

// leftToColleague reports whether a colleague has been asked for a section, or has signed it.
func leftToColleague(view forms.InstanceView, i int) bool {
	key := view.Sections[i].Key
	return slices.ContainsFunc(view.Requests, func(r forms.Request) bool { return r.Section == key && r.IsOpen() }) ||
		slices.ContainsFunc(view.Sheet.Signatures, func(g forms.Signature) bool { return g.Section == key })
}
