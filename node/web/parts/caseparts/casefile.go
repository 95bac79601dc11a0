package caseparts

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// IsSecretToVisitor reports whether a case is secret to the visitor, who has just changed it.
func IsSecretToVisitor(v *web.PageRequest, c domain.Case) bool {
	return c.Lead != v.By.User && !c.OpensTo(v.By.Grants)
}

// FileWithSituation reads the case of this visit, and how it stands.
func FileWithSituation(v *web.PageRequest, cases *caseload.Cases) (web.CaseFile, error) {
	f, err := v.CaseFile()
	if err == nil && f.Initials == "" {
		f.Situation, err = cases.Situation(v.Ctx, v.By, v.CaseID(), v.Lang)
	}
	return f, err
}

// ClaimKinds are the kinds of claim in the order of form F1.
var ClaimKinds = []domain.DetailKind{
	domain.DetailName, domain.DetailAlias, domain.DetailNIK, domain.DetailKK, domain.DetailSex, domain.DetailBorn, domain.DetailBirthplace,
	domain.DetailMother, domain.DetailAddress, domain.DetailDomicile, domain.DetailRegion, domain.DetailPhone, domain.DetailBPJS,
	domain.DetailLanguage, domain.DetailMarks, domain.DetailFound,
}

// StandingOptions are how sure something can be, the usual one first.
func StandingOptions(v *web.PageRequest) []ui.Option {
	all := []domain.Standing{
		domain.Stated, domain.Documented, domain.Estimated, domain.Verified, domain.Recording, domain.NotKnown,
	}
	return v.Options("standing", sliceutil.Strings(all)...)
}

func MessagePath(v *web.PageRequest, to domain.UserID) string {
	return v.CasePath("catatan") + "?untuk=" + string(to)
}

// PlainNoteKinds are the kinds of note that a form offers. An incident, a conference and a rapid
// assessment have forms of their own, so only a correction keeps such a kind.
func PlainNoteKinds(v *web.PageRequest, kinds []string) []string {
	return slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool { return kind != "progress" && kind != "visit" && v.Query("perbaiki") == "" })
}

// CaseFieldsOf reads the fields that the intake shares with the form that edits a case.
func CaseFieldsOf(form *ui.Form) domain.Intake {
	in := ui.Read[domain.Intake](form, "mode", "cluster", "ppks", "ragam", "secrecy", "urgency", "basis", "source")
	in.Need = parts.LongText(form, "need")
	return in
}
