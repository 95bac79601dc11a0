package reportparts

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/registers"
	"serasi/node/web"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// certified names the valid certificates of somebody.
func certified(v *web.PageRequest, s registers.Staff) string {
	names := sliceutil.Map(s.Valid(v.Today()), func(c registers.Certificate) string { return c.Name })
	return cmp.Or(strings.Join(names, ", "), v.T("staff.uncertified"))
}

// WorkerOptions are those whom a case may be given to, of whom one must be chosen.
func WorkerOptions(v *web.PageRequest, register *registers.Service) ([]ui.Option, error) {
	leads, err := LeadOptions(v, register, web.CaseFile{Colleagues: v.Colleagues()})
	if err == nil {
		leads[0].Label = v.T("team.choose")
	}
	return leads, err
}

// LeadOptions are those whom a case may be given to. Whoever may read the register of
// staff sees their certificates.
func LeadOptions(v *web.PageRequest, register *registers.Service, f web.CaseFile) ([]ui.Option, error) {
	var staff []registers.Staff
	if v.May(domain.ReadReport) {
		var err error
		if staff, err = register.Staff(v.Ctx, v.By, false); err != nil {
			return nil, err
		}
	}
	out := []ui.Option{{Label: v.T("casefile.nobody")}}
	for _, c := range sliceutil.Filter(f.Colleagues, caseparts.CanLead) {
		label := c.Name
		if c.Unit != "" {
			label += " (" + c.Unit + ")"
		}
		if i := slices.IndexFunc(staff, func(s registers.Staff) bool { return s.Account == c.ID }); i >= 0 {
			label += ": " + certified(v, staff[i])
		}
		out = append(out, ui.Option{Value: string(c.ID), Label: label})
	}
	return out, nil
}
