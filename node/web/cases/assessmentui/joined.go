package assessmentui

import (
	"errors"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/web/parts/formparts"
)

// saveOne stores section i from the fields with a prefix, and notes its new version in the form: the page
// comes back if a later section is refused. If a colleague was quicker, it adds what differs to s.Conflicts.
func (v *pageRequest) saveOne(s *formparts.FoldedSheet, i int, prefix string) error {
	section, form := s.Form.Sections[i], s.Answers
	values := formparts.AnswersOf(form, prefix, section)
	version, _ := strconv.ParseUint(form.Value(prefix+"_versi"), 10, 64) // none: the section had no answer
	if i != s.Current && version == 0 && len(section.Clean(values)) == 0 {
		return nil
	}
	saved, err := v.Forms.Save(v.Ctx, v.By, v.CaseID(), v.sheetID(), section.Key, version, values)
	both, stale := domain.BothVersions(err)
	switch {
	case stale:
		saved, _ = both.Current.(forms.SavedSection)
		s.Conflicts = v.differing(s.Form, section, saved.Values, section.Clean(values))
	case errors.Is(err, domain.Invalid) && i != s.Current && len(domain.FieldErrors(err)) > 0:
		var faults domain.Checker
		faults.Within(section.Key, domain.FieldErrors(err))
		return domain.JoinFieldErrors(faults...)
	case err != nil:
		return err
	}
	form.Values.Set(prefix+"_versi", strconv.FormatUint(saved.Version, 10))
	return err
}

// savePage stores the sections of one page in order, and stops at the first that is refused.
func (v *pageRequest) savePage(s *formparts.FoldedSheet) error {
	if err := v.saveOne(s, s.Current, ""); err != nil {
		return err
	}
	for _, i := range s.Joined {
		if err := v.saveOne(s, i, formparts.Prefix(s.Form.Sections[i])); err != nil {
			return err
		}
	}
	return nil
}
