package web

import (
	"slices"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/web/ui"
)

func (s *Site) deathRoutes() {
	s.page("GET /kasus/{id}/kematian", unfilled((*visit).showDeath), "getCase", casework.ReadCase)
	s.page("POST /kasus/{id}/kematian", (*visit).saveDeath, "recordDeath takeBackDeath", casework.WriteCase)
}

// answersForPerson reports whether this balai answers for the person, and the reader for the case.
func (f caseFile) answersForPerson() bool {
	return f.Can(casework.WriteCase) && f.Case.State != casework.HandedOver && f.Case.State != casework.Arriving
}

func (v *visit) showDeath(form *ui.Form) error {
	f, err := v.file()
	if err != nil {
		return err
	}
	title := v.t("death.record")
	if f.Case.Died != "" {
		title = v.t("death.after")
	}
	if !form.Values.Has("day.y") {
		form.SetDate("day", string(f.Case.Died))
	}
	return v.show(ui.PageProps{Title: title, Form: form}, deathBody(v, form, f))
}

func (v *visit) saveDeath() (err error) {
	form := v.plain()
	next, said := v.casePath("kematian"), v.t("death.saved")
	if form.Values.Has("why") {
		next, said = v.casePath(), v.t("death.undone")
		_, err = v.cfg.Cases.TakeBackDeath(v.ctx, v.by, v.caseID(), form.Trim("why"))
	} else {
		_, err = v.cfg.Cases.RecordDeath(v.ctx, v.by, v.caseID(), caseload.DeathReport{Day: casework.Day(form.Date("day")), Note: form.Trim("note")})
	}
	return v.finish(form, err, v.showDeath, next, said)
}

// whoStays returns the relatives who stay at this balai if the person of a case is handed over. The page
// works without them.
func (v *visit) whoStays(id casework.CaseID) []caseload.Relative {
	list, err := v.cfg.Cases.StayBehind(v.ctx, v.by, id)
	v.warnIf(err, "a page cannot say who stays behind")
	return list
}

// kinWords say all that a relative is to the person, and how old they are.
func (v *visit) kinWords(r caseload.Relative) string {
	var parts []string
	for _, one := range r.Relations() {
		if caseload.InFamilyView("present", one.Until, v.thisDay()) {
			parts = append(parts, strings.ToLower(v.t("family.kind."+one.Kind)))
		}
	}
	return joinNonEmpty(append(parts, v.yearsOld(r.Card.Age))...)
}

// formsForTheLiving are the pages under a case that begin something which a death has made pointless.
var formsForTheLiving = []string{
	"rujuk", "rujuk/mitra", "rujuk/tinjau", "selesai", "rencana/tujuan", "hunian/pindah", "hunian/pergi", "hunian/kembali", "hunian/keluar",
}

// unlessDead has such a page lead to what is left to do. What is posted is still judged by its use case.
func unlessDead(pattern string, page func(*visit) error) func(*visit) error {
	if rest, under := strings.CutPrefix(pattern, "GET /kasus/{id}/"); !under || !slices.Contains(formsForTheLiving, rest) {
		return page
	}
	return func(v *visit) error {
		if v.may(casework.ReadCase) {
			if f, err := v.file(); err == nil && f.Case.Died != "" {
				return v.to(v.casePath("kematian"))
			}
		}
		return page(v)
	}
}
