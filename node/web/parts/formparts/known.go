package formparts

import (
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain/forms"
	"serasi/node/web"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// FillKnown puts what the case already knows into the fields of an unanswered section, unless the form has
// a draft. It reports whether there was anything.
func FillKnown(form *ui.Form, prefix string, s forms.Section, known forms.Values) bool {
	known = s.Clean(known)
	if form.Found || len(known) == 0 {
		return false
	}
	fillSection(form, prefix, s, known)
	return true
}

// Prefill is FillKnown for all sections on the page.
func (s *FoldedSheet) Prefill() {
	fill := func(i int, prefix string) {
		section := s.Form.Sections[i]
		if s.Sections[i].Answer == nil && FillKnown(s.Answers, prefix, section, s.File.KnownAnswers(s.Form.Code, section.Key)) {
			s.prefilled = append(s.prefilled, section.Key)
		}
	}
	fill(s.Current, "")
	for _, i := range s.Joined {
		fill(i, Prefix(s.Form.Sections[i]))
	}
}

// withKnownContacts names the listed contacts under the question for contacts, so that only new ones are typed.
func withKnownContacts(v *web.PageRequest, s FoldedSheet, f forms.Field) forms.Field {
	if s.Form.Code == forms.Rapid && f.Key == "kontak" && f.Hint.ID == "" {
		known := v.TOf("summary.contacts.known", "names", strings.Join(sliceutil.Map(s.File.Contacts, caseload.Contact.String), "; "))
		f.Hint.ID = strings.TrimSpace(v.T("summary.contacts.how") + " " + known)
		f.Hint.EN = f.Hint.ID
	}
	return f
}
