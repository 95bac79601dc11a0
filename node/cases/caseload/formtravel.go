package caseload

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
)

// filledForms are the forms of a case as they travel: with the definitions that
// another node may lack.
func filledForms(tx domain.Tx, id domain.CaseID) (forms.FilledForms, error) {
	var out forms.FilledForms
	var err error
	if out.Sheets, err = forms.FormSheetsTable.Rows(tx, id); err != nil {
		return out, err
	}
	if out.Answers, err = forms.FormAnswersTable.Rows(tx, id); err != nil {
		return out, err
	}
	for _, s := range out.Sheets {
		f, err := forms.OfCase(tx, id, s.Form)
		if err != nil {
			return out, err
		}
		if (f.Balai != "" || f.Version > 1) && !slices.ContainsFunc(out.Forms, func(o forms.Form) bool { return o.Ref() == f.Ref() }) {
			out.Forms = append(out.Forms, f)
		}
	}
	return out, nil
}

// formsToSend is filledForms for a copy that leaves the balai. Each answer names the group that it needs here.
func formsToSend(tx domain.Tx, id domain.CaseID) (forms.FilledForms, error) {
	out, err := filledForms(tx, id)
	if err != nil {
		return out, err
	}
	for _, sheet := range out.Sheets {
		form, err := forms.ClassifiedOfCase(tx, id, sheet.Form)
		if err != nil {
			return out, err
		}
		for i, a := range out.Answers {
			if a.Sheet == sheet.ID {
				out.Answers[i] = form.Stamped(a)
			}
		}
	}
	return out, nil
}

// filled adds the forms that came with a case. A sheet that came back gets the
// signatures it was given elsewhere; answers are only ever added.
func (m *merger) filled(in forms.FilledForms) error {
	for _, f := range in.Forms {
		if _, known := forms.BuiltInByRef(f.Ref()); known || f.Balai == m.cfg.Balai {
			continue // this node has those of its program, and its own
		}
		if err := m.addIfMissing(forms.FormsThereTable, string(f.Ref()), f); err != nil {
			return err
		}
	}
	for _, s := range in.Sheets {
		if err := m.sheet(s); err != nil {
			return err
		}
	}
	for _, a := range in.Answers {
		m.noteSentBack(table.FormAnswers, a.RowID(), a.Balai)
		a.Case, a.Balai = m.c.ID, m.origin(a.Balai)
		if err := indexSenderNumbers(m.tx, a); err != nil {
			return err
		}
		if err := m.addIfMissing(forms.FormAnswersTable, a.RowID(), a); err != nil {
			return err
		}
	}
	return nil
}

func (m *merger) sheet(s forms.FormInstance) error {
	if _, err := forms.OfCase(m.tx, m.c.ID, s.Form); err != nil {
		return domain.Invalid.Because("the packet lacks a form that was filled in")
	}
	s.Case, s.Balai = m.c.ID, m.origin(s.Balai)
	s.Signatures = slices.Clone(s.Signatures)
	for i := range s.Signatures {
		s.Signatures[i].Balai = m.origin(s.Signatures[i].Balai)
	}
	var have forms.FormInstance
	found, err := forms.FormSheetsTable.Get(m.tx, m.c.ID, s.ID, &have)
	if err != nil {
		return err
	}
	if !found {
		return m.addIfMissing(forms.FormSheetsTable, string(s.ID), s)
	}
	if len(s.Signatures) <= len(have.Signatures) || !have.Ended().IsZero() {
		return nil
	}
	have.Signatures = append(slices.Clone(have.Signatures), s.Signatures[len(have.Signatures):]...)
	m.added = true
	return put(m.tx, forms.FormSheetsTable, m.c.ID, string(have.ID), have)
}
