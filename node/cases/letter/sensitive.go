package letter

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/forms"
)

var errWithheld = domain.Forbidden.Because("this letter has sensitive parts that you may not see; ask the lead of the case")

// VisibleParts returns the parts of l without what they copy from parts of the case c that by may not see,
// and whether anything is withheld. tx has opened the case.
func (l Letter) VisibleParts(
	tx domain.Tx, authorizer domain.Authorizer, by domain.Actor, c domain.Case,
) (_ []Part, withheld bool, _ error) {
	viewer := copyrules.Viewer{Tx: tx, Authorizer: authorizer, By: by, Case: c}
	templates, err1 := builtInKinds()
	closed, err2 := closedAnswers(viewer, l.Kind)
	if err := cmp.Or(err1, err2); err != nil {
		return nil, true, err
	}
	var madeIn []domain.ConfidentialityGroup
	if l.Secret() && (l.State.Final() || l.State == Dropped) { // a letter does not record which groups made it confidential
		madeIn = domain.ConfidentialityGroups
	}
	seesSensitive := viewer.SeesCopy(madeIn)
	visible := func(fact, text string) string {
		if text != "" && (copyrules.IsSensitive(fact) && !seesSensitive || copyrules.Derives(text, closed[fact])) {
			withheld = true
			return copyrules.Withheld
		}
		return text
	}
	parts := slices.Clone(l.Parts)
	for i, part := range parts {
		template, _ := domain.First(templates.Kinds[l.Kind].Parts, func(t partTemplate) bool { return t.Key == part.Key })
		parts[i].Text = visible(template.Fact, part.Text)
		parts[i].Rows = slices.Clone(part.Rows)
		for j, row := range part.Rows {
			place, _ := domain.First(template.Rows, func(t rowTemplate) bool { return t.Name == row.Name })
			parts[i].Rows[j].Value = visible(cmp.Or(place.Fact, template.Fact), row.Value)
		}
	}
	return parts, withheld, nil
}

// closedAnswers returns, by fact, all that the case's social report forms ever said in sections that the viewer
// may not see. A balai's own version of the form can protect any of its sections.
func closedAnswers(viewer copyrules.Viewer, kind Kind) (map[string]string, error) {
	closed := map[string]string{}
	if kind != ReportLetter {
		return closed, nil
	}
	sheets, err1 := forms.FormSheetsTable.Rows(viewer.Tx, viewer.Case.ID)
	answers, err2 := forms.FormAnswersTable.Rows(viewer.Tx, viewer.Case.ID)
	for _, a := range answers {
		sheet, _ := domain.First(sheets, func(s forms.FormInstance) bool { return s.ID == a.Sheet })
		if !strings.HasPrefix(string(sheet.Form), reportForm) {
			continue
		}
		form, err := forms.ClassifiedOfCase(viewer.Tx, viewer.Case.ID, sheet.Form)
		if err != nil {
			return nil, err
		}
		section, _ := form.Section(a.Section)
		open, _ := form.Open(section, a, viewer.Sees)
		for _, field := range section.Fields {
			if _, shown := open.Field(field.Key); !shown {
				closed["f9."+field.Key] += form.Read(field, a.Values, domain.Indonesian) + "\n"
			}
		}
	}
	return closed, cmp.Or(err1, err2)
}

// visibleTo returns the letter of f as by may see it. If that cannot be decided, all its parts are withheld.
func (svc *Service) visibleTo(f *file, by domain.Actor) (l Letter, withheld bool) {
	l = f.l
	if f.c == nil {
		return l, false
	}
	var err error
	l.Parts, withheld, err = l.VisibleParts(f.tx, svc.cfg.Authorizer, by, *f.c)
	if err != nil {
		svc.cfg.Log.Error("the protection of a letter could not be read", "err", err)
	}
	return l, withheld
}

// checkSeesAll keeps somebody from approving, rewriting or printing a text that they are not shown.
func (svc *Service) checkSeesAll(f *file, by domain.Actor) error {
	if _, withheld := svc.visibleTo(f, by); withheld {
		return errWithheld
	}
	return nil
}
