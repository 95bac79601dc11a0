package web

import (
	"cmp"
	"slices"
	"strconv"

	"serasi/node/casework"
	"serasi/node/casework/listing"
	"serasi/node/directory"
	"serasi/node/web/ui"
	"serasi/node/web/words"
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

func (v *visit) institutionsPage() error {
	balais, err := v.cfg.Directory.All(v.ctx, v.by)
	if err != nil {
		return err
	}
	var all, shown []sharedInstitution
	for _, c := range balais {
		for _, i := range c.Profile.Registers.Institutions {
			if valid := i.GradeUntil == "" || i.GradeUntil >= v.thisDay(); c.Connected {
				all = append(all, sharedInstitution{i, c, i.Grade != "" && valid})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b sharedInstitution) int { return cmp.Or(b.Free-a.Free, cmp.Compare(a.Name, b.Name)) })
	var chips []ui.NavItem
	for _, filter := range []string{"semua", "kosong", "akreditasi"} {
		found := slices.DeleteFunc(slices.Clone(all), func(i sharedInstitution) bool { return !i.passes(filter) })
		chip := ui.NavItem{Href: "/direktori/lks?lihat=" + filter, Label: v.t("institutions.filter." + filter), Count: len(found)}
		if filter == cmp.Or(v.query("lihat"), "semua") {
			chip.Current, shown = true, found
		}
		chips = append(chips, chip)
	}
	if v.wantsTable() {
		return v.takeAway(institutionTable(shown, v.display.Lang), nil)
	}
	page, next := pageOf(v, shown, func(i sharedInstitution) string { return string(i.balai.Profile.Code) + i.Name })
	props := ui.PageProps{Title: v.t("institutions.title"), Head: v.t("institutions.heading"), Lead: v.t("institutions.about")}
	return v.showAmongOthers(props, institutionsBody(v, chips, page, next))
}

func institutionTable(all []sharedInstitution, lang casework.Language) listing.Table {
	t := listing.New("lks", lang, "LKS|Daerah|Balai|Layanan|Akreditasi|Berlaku sampai|Tempat|Kosong|Dihitung",
		"LKS|Region|Balai|Services|Accreditation|Valid until|Places|Free|Counted")
	for _, i := range all {
		t.Rows = append(t.Rows, []string{
			i.Name, casework.Place(i.Region), string(i.balai.Profile.Code), i.Services, i.Grade, string(i.GradeUntil),
			strconv.Itoa(i.Total), strconv.Itoa(i.Free), string(i.Counted),
		})
	}
	return t
}

func (v *visit) institutionLine(i sharedInstitution) ui.LineProps {
	grade := v.t("institutions.ungraded")
	if i.accredited {
		grade = v.t("institutions.grade", "grade", i.Grade)
	} else if i.Grade != "" {
		grade = v.t("institutions.expired", "day", v.day(i.GradeUntil))
	}
	line := ui.LineProps{Note: casework.Place(i.Region), What: words.Dotted(grade, i.Services)}
	line.Act = ui.GoTo(balaiPath(i.balai), v.t("institutions.through", "balai", spokenBalai(i.balai.Profile.Code)))
	if i.Counted != "" {
		line.When, line.WhenNote = v.t("institutions.free", "n", i.Free), v.briefDay(i.Counted)
	}
	return line
}
