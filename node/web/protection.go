package web

import (
	"errors"
	"net/url"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
)

// MedicineTimes says when a medicine is taken, with its interval if it is not daily.
func (v *PageRequest) MedicineTimes(p care.Prescription) string {
	if len(p.Times) == 0 {
		return v.T("medicine.asneeded")
	}
	times := v.T("medicine.at", "times", strings.ReplaceAll(strings.Join(p.Times, ", "), ":", "."))
	switch {
	case len(p.Weekdays) > 0:
		var days []string
		for _, day := range p.Weekdays {
			days = append(days, v.Code("medicine.weekday", day))
		}
		return i18n.Dotted(strings.Join(days, ", "), times)
	case p.EveryMonths > 0:
		return i18n.Dotted(v.N("medicine.every.months", p.EveryMonths), times)
	case p.HasInterval():
		return i18n.Dotted(v.N("medicine.every.days", p.EveryDays), times)
	}
	return times
}

// RisksOf returns the marks of those cases that the visitor may read.
func (v *PageRequest) RisksOf(ids ...domain.CaseID) ([]caseload.Risk, error) {
	ids = slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(ids))), func(id domain.CaseID) bool { return id == "" })
	if len(ids) == 0 || !v.May(domain.ReadCase) {
		return nil, nil
	}
	return v.site.cfg.Cases.Risks(v.Ctx, v.By, ids)
}

// RiskBands shows the risks on a page outside the case where somebody signs something about these people.
// The page fails if they cannot be read.
func (v *PageRequest) RiskBands(ids ...domain.CaseID) templ.Component {
	risks, err := v.RisksOf(ids...)
	if err != nil || len(risks) == 0 {
		return templ.Raw("", err)
	}
	return riskBands(v, risks)
}

// OfferedRiskBand is RiskBands for somebody whom another balai offers, as long as they have no case here.
func (v *PageRequest) OfferedRiskBand(id domain.HandoffID, here domain.CaseID) templ.Component {
	if id == "" || here != "" {
		return templ.NopComponent
	}
	h, err := v.site.cfg.Handoffs.Get(v.Ctx, v.By, id)
	if errors.Is(err, domain.NotFound) || errors.Is(err, domain.Forbidden) {
		return templ.NopComponent
	}
	if err != nil || h.Summary == nil || len(h.Summary.Dangers) == 0 {
		return templ.Raw("", err)
	}
	return riskBands(v, []caseload.Risk{{Name: h.Summary.Initials, Kinds: h.Summary.Dangers}})
}

// SendBackPath leads to the form with which a supervisor sends something back. Only an assessment has a sheet.
func (v *PageRequest) SendBackPath(subject caseload.ReviewSubject, sheet forms.InstanceID) string {
	query := url.Values{"hal": {string(subject)}}
	if sheet != "" {
		query.Set("lembar", string(sheet))
	}
	return paths.WithQuery(v.CasePath("kembalikan"), query)
}

// InheritedWarnings are the warnings from other cases of the person.
func (f CaseFile) InheritedWarnings() []caseload.PersonWarning {
	return slices.DeleteFunc(slices.Clone(f.Protection.Warnings), func(w caseload.PersonWarning) bool { return !w.Inherited })
}
