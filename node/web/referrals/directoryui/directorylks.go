package directoryui

import (
	"cmp"
	"slices"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/referrals/directory"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// A sharedInstitution is an LKS with the balai that works with it.
type sharedInstitution struct {
	directory.Institution
	balai      directory.Candidate
	accredited bool
}

func (i sharedInstitution) passes(filter string) bool {
	return (filter != "kosong" || i.Free > 0) && (filter != "akreditasi" || i.accredited)
}

func (v *pageRequest) institutionsPage() error {
	balais, err := v.Directory.All(v.Ctx, v.By)
	if err != nil {
		return err
	}
	var all, shown []sharedInstitution
	for _, c := range balais {
		for _, i := range c.Profile.Registers.Institutions {
			if valid := i.GradeUntil == "" || i.GradeUntil >= v.Today(); c.Connected {
				all = append(all, sharedInstitution{i, c, i.Grade != "" && valid})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b sharedInstitution) int { return cmp.Or(b.Free-a.Free, cmp.Compare(a.Name, b.Name)) })
	var chips []ui.NavItem
	for _, filter := range []string{"semua", "kosong", "akreditasi"} {
		found := slices.DeleteFunc(slices.Clone(all), func(i sharedInstitution) bool { return !i.passes(filter) })
		chip := ui.NavItem{Href: "/direktori/lks?lihat=" + filter, Label: v.T("institutions.filter." + filter), Count: len(found)}
		if filter == cmp.Or(v.Query("lihat"), "semua") {
			chip.Current, shown = true, found
		}
		chips = append(chips, chip)
	}
	if v.WantsTable() {
		return v.TakeAway(institutionTable(shown, v.Lang), nil)
	}
	page, rest := parts.PageOf(v.PageRequest, shown, func(i sharedInstitution) string { return string(i.balai.Profile.Code) + i.Name })
	props := ui.PageProps{Title: v.T("institutions.title"), Head: v.T("institutions.heading"), Lead: v.T("institutions.about")}
	return v.ShowAmongOthers(props, institutionsBody(v, chips, page, rest))
}

func institutionTable(all []sharedInstitution, lang domain.Language) paging.Table {
	t := paging.New("lks", lang, "LKS|Daerah|Balai|Layanan|Akreditasi|Berlaku sampai|Tempat|Kosong|Dihitung",
		"LKS|Region|Balai|Services|Accreditation|Valid until|Places|Free|Counted")
	for _, i := range all {
		t.Rows = append(t.Rows, []string{
			i.Name, domain.Place(i.Region), string(i.balai.Profile.Code), i.Services, i.Grade, string(i.GradeUntil),
			strconv.Itoa(i.Total), strconv.Itoa(i.Free), string(i.Counted),
		})
	}
	return t
}

func (v *pageRequest) institutionLine(i sharedInstitution) ui.LineProps {
	grade := v.T("institutions.ungraded")
	if i.accredited {
		grade = v.T("institutions.grade", "grade", i.Grade)
	} else if i.Grade != "" {
		grade = v.T("institutions.expired", "day", v.Day(i.GradeUntil))
	}
	line := ui.LineProps{Note: domain.Place(i.Region), What: i18n.Dotted(grade, i.Services)}
	line.Act = ui.GoTo(balaiPath(i.balai), v.T("institutions.through", "balai", v.SpokenBalai(i.balai.Profile.Code)))
	if i.Counted != "" {
		line.When, line.WhenNote = v.T("institutions.free", "n", i.Free), v.BriefDay(i.Counted)
	}
	return line
}
