package careui

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/doseparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func medicineRoutes(r router, under string) {
	at := under + "/obat"
	r.Page("GET "+at, (*pageRequest).medicinesPage, "getMedicines", access.Assist, domain.ReadCase)
	r.Page("POST "+at, (*pageRequest).addMedicine, "previewMedicine addMedicine", access.Assist)
	r.Page("POST "+at+"/alergi", (*pageRequest).setAllergies, "setAllergies", access.Assist)
	r.Page("POST "+at+"/laporan", (*pageRequest).compareReported, "compareReported", access.Assist)
	r.Page("GET "+at+"/kembali", web.Unfilled((*pageRequest).showReturn), "getMedicines", access.Assist, domain.ReadCase)
	r.Page("POST "+at+"/kembali", (*pageRequest).checkReturn, "checkReturn", access.Assist)
	r.Page("GET "+at+doseparts.BackPage, web.Unfilled((*pageRequest).showBack), "getMedicines", access.Assist, domain.ReadCase)
	r.Page("POST "+at+doseparts.BackPage, (*pageRequest).sayBack, "addHandoffNote", access.Assist)
	r.Page("GET "+at+"/lembar-jalan", (*pageRequest).travelSheetPage, "getTravelSheet", access.Assist, domain.ReadCase)
	r.Page("GET "+at+"/tertunda", web.Unfilled((*pageRequest).showBacklog), "getMedicines", access.Assist, domain.ReadCase)
	r.Page("POST "+at+"/tertunda", (*pageRequest).answerBacklog, "answerBacklog", access.Assist)
	r.Page("GET "+at+"/sekali", (*pageRequest).singleDosePage, "getMedicines", access.Assist)
	r.Page("POST "+at+"/sekali", (*pageRequest).writeSingleDose, "writeDose", access.Assist)
	r.Page("GET "+at+"/{row}", (*pageRequest).medicinePage, "getMedicines", access.Assist)
	r.Page("POST "+at+"/{row}", (*pageRequest).changeMedicine,
		"previewMedicine changeMedicine continueMedicine confirmMedicine stopMedicine", access.Assist)
	r.Page("GET "+at+"/{row}/dosis", (*pageRequest).dosePage, "getMedicines", access.Assist)
	r.Page("POST "+at+"/{row}/dosis", (*pageRequest).writeDose, "writeDose", access.Assist)
}

func (v *pageRequest) medicines() medicines.Service { return medicines.Over(v.Cases) }

// medicineDay is a chart as the pages show it.
type medicineDay struct {
	medicines.MedicineChart
	show  doseparts.Chart
	stamp string // "": the page does not follow the chart
}

func (v *pageRequest) readMedicines(day domain.Day) (m medicineDay, err error) {
	stamper := web.NewStamper(v.PageRequest)
	m.MedicineChart, err = v.medicines().Chart(v.Ctx, v.By, v.CaseID(), day)
	m.show = doseparts.Chart{
		V: v.PageRequest, Path: careparts.OwnPath(v.PageRequest, "obat"), House: v.roundDormitory(), Gives: m.Gives, Keeps: m.Keeps,
	}
	m.show.SetAside = m.SetAside
	if len(m.List) > 0 {
		v.ListsMedicines(doseparts.RecordedAllergies(v.PageRequest, m.Allergies))
	}
	if len(m.List) > 0 && m.Gives {
		m.stamp = stamper.Stamp(m.Cases, m.Status.ValidUntil)
	}
	return m, err
}

// medicinesIfAllowed is nil for a reader of the case who does not work with health.
func (v *pageRequest) medicinesIfAllowed() (*medicineDay, error) {
	m, err := v.readMedicines("")
	if errors.Is(err, domain.Forbidden) {
		return nil, nil
	}
	return &m, err
}

func (m medicineDay) line(id string) (care.Record[care.Medicine], bool) {
	return domain.First(m.List, func(r care.Record[care.Medicine]) bool { return string(r.Data.Line) == id })
}

// status has no orders if the medicine has ended.
func (m medicineDay) status(line care.ID) medchart.LineStatus {
	s, _ := domain.First(m.Status.Lines, func(s medchart.LineStatus) bool { return s.Line == line })
	return s
}

// list returns the medicines that have ended, or the others.
func (m medicineDay) list(ended bool) []care.Record[care.Medicine] {
	return sliceutil.Filter(m.List, func(r care.Record[care.Medicine]) bool { return (len(m.status(r.Data.Line).Orders) == 0) == ended })
}

func (m medicineDay) allergies() *care.Allergies {
	if m.Allergies == nil {
		return nil
	}
	return &m.Allergies.Data
}

func (m medicineDay) awaitsTimeCheck() bool {
	return slices.ContainsFunc(m.Status.Lines, func(s medchart.LineStatus) bool { return s.CheckTimes })
}

func (m medicineDay) hasAllergy() bool { return m.Allergies != nil && m.Allergies.Data.To != "" }

func spokenTime(clock string) string { return strings.Replace(clock, ":", ".", 1) }

func spokenTimes(times []string) string {
	return strings.ReplaceAll(strings.Join(times, ", "), ":", ".")
}

func (v *pageRequest) orderWords(p care.Prescription) string {
	return format.JoinNonEmpty(p.Dose, v.MedicineTimes(p), doseparts.Limits(v.PageRequest, p))
}

// medicineLine shows the order that holds now, and not a planned one.
func (v *pageRequest) medicineLine(m medicineDay, r care.Record[care.Medicine]) (string, ui.LineProps) {
	d, status, at := r.Data, m.status(r.Data.Line), careparts.OwnPath(v.PageRequest, "obat", string(r.Data.Line))
	if len(status.Orders) > 0 {
		d = status.Orders[0]
	}
	period := v.T("medicine.from", "who", d.Prescriber, "from", v.Day(d.From))
	if d.Until != "" {
		period = v.T("medicine.until", "who", d.Prescriber, "from", v.Day(d.From), "until", v.Day(d.Until))
	}
	p := ui.LineProps{What: i18n.Sentences(v.orderWords(d.Prescription), period, v.lateStartWords(d))}
	if d.Confidentiality != "" {
		p.Note = v.T("medicine.secret")
	}
	if d.Stopped != "" {
		p.What = i18n.Sentences(p.What, v.T("medicine.stopped", "day", v.Day(v.DayOf(cmp.Or(d.StoppedAt, r.Written))), "why", d.Stopped))
	}
	switch {
	case !m.Keeps:
	case slices.Equal(status.Holds, []care.DoseHold{care.HoldUnreconciled}) && m.Status.Sheet != medchart.SheetAwaited:
		label := v.T("medicine.continue")
		if m.hasAllergy() {
			label = v.T("house.allergy.continue")
		}
		p.Href, p.Act = at, ui.PostTo(at, label, fieldWay, wayConfirm, "_versi", strconv.FormatUint(status.Step, 10))
	case status.CheckTimes && len(status.Holds) == 0:
		p.Href, p.Act = at, ui.PostTo(at, v.T("medicine.times.right"), fieldWay, wayConfirm, "_versi", strconv.FormatUint(status.Step, 10))
	case d.Stopped != "":
		p.Act = ui.GoTo(at, v.T("medicine.again"))
	default:
		p.Act = ui.GoTo(at, v.T("medicine.change"))
	}
	return d.Name, p
}

func (v *pageRequest) medicinesPage() error { return v.showMedicines(nil) }

// showMedicines is the list with its two forms, and the doses of the day that the address names.
func (v *pageRequest) showMedicines(sent *ui.Form) error {
	day := domain.Day(v.Query("hari"))
	if !day.Valid() || day > v.Today() {
		day = ""
	}
	m, err := v.readMedicines(day)
	if err != nil {
		return err
	}
	add, allergies := ui.NewForm(nil), ui.NewForm(nil)
	add.Action, allergies.Action = careparts.OwnPath(v.PageRequest, "obat"), careparts.OwnPath(v.PageRequest, "obat", "alergi")
	fillInterval(add, care.Prescription{})
	add.SetDate("from", string(v.Today()))
	if len(m.Named) > 0 {
		add.Set("name", m.Named[0].Name)
	}
	if m.Listed != nil {
		allergies.Set("to", m.Listed.To)
		allergies.SetVersion(m.Listed.Step)
	}
	if sent != nil && sent.Action == add.Action {
		add = sent
	} else if sent != nil {
		allergies = sent
	}
	return v.showOwn(http.StatusOK, ui.PageProps{Title: v.T("medicine.list"), Form: sent}, medicinesBody(v, m, add, allergies))
}

func (v *pageRequest) addMedicine() error {
	return v.finishOrder(v.showMedicines, v.T("medicine.added"))
}

// finishOrder leads from the form of an order to its preview, and from there to the list.
func (v *pageRequest) finishOrder(showForm func(*ui.Form) error, told string) error {
	f := v.Form()
	preview, err := v.saveOrder(f, care.ID(v.Part("row")))
	if preview == nil || errors.Is(err, domain.Conflict) {
		return v.finishStep(f, err, showForm, told)
	}
	if err != nil && !v.MarkFaults(f, err) {
		return err
	}
	return v.showPreview(f, *preview)
}

// finishStep shows the form again if the list has changed meanwhile.
func (v *pageRequest) finishStep(f *ui.Form, err error, showForm func(*ui.Form) error, told string) error {
	if _, stale := domain.BothVersions(err); stale || errors.Is(err, medicines.ErrChanged) {
		m, err := v.readMedicines("")
		if err != nil {
			return err
		}
		now, _ := m.line(v.Part("row"))
		f.Values.Del("despiteAllergy")
		f.Values.Del("alongside")
		web.Rebase(f, now.Data.Step, v.T("medicine.stale"))
		return showForm(f)
	}
	return v.Finish(f, err, showForm, v.backToRound(careparts.OwnPath(v.PageRequest, "obat")), told)
}

// mentionActs offers to strike a mention out only once somebody has asked, because that saves the list as it is.
func (v *pageRequest) mentionActs(m medicineDay, mention caseload.AllergyMention) []ui.Act {
	listed, path := cmp.Or(m.Listed, &care.Allergies{}), m.show.Path+"/alergi"
	version := strconv.FormatUint(listed.Step, 10)
	fields := []string{"to", care.MergeAllergies(listed.To, mention.To), "_versi", version}
	if mention.Source != "" { // this also answers a report that names no substance
		fields = append(fields, "coret", string(mention.ID))
	}
	add := ui.PostTo(path, v.T("medicine.unlisted.add"), fields...)
	if m.Listed == nil {
		return []ui.Act{add.About(mention.To)}
	}
	strike := ui.PostTo(path, v.T("medicine.unlisted.strike"), "to", listed.To, "_versi", version, "coret", string(mention.ID))
	return []ui.Act{add.About(mention.To), strike.About(mention.To)}
}

// noAllergiesAct avoids the words "no allergies" on the page of somebody who has one.
func (v *pageRequest) noAllergiesAct(m medicineDay) ui.Act {
	label := v.T("medicine.allergy.saynone")
	if m.hasAllergy() || len(m.Unlisted) > 0 {
		label = v.T("medicine.allergy.clear")
	}
	return ui.Press(ui.NoneField("to"), "1", label)
}

func (v *pageRequest) setAllergies() error {
	f := v.Form()
	to, struckOut := f.Trim("to"), care.ID(f.Value("coret"))
	if struckOut == "" { // striking a mention out sends the list as it is, which may be empty
		to = f.TextOrNone(v.Ctx, "to", "")
	}
	if f.Bad() {
		return v.showMedicines(f)
	}
	_, err := v.medicines().SetAllergies(v.Ctx, v.By, v.CaseID(), v.Version(), to, struckOut)
	if both, stale := domain.BothVersions(err); stale {
		now, _ := both.Current.(care.Allergies)
		web.Rebase(f, now.Step, v.T("medicine.stale"))
		return v.showMedicines(f)
	}
	told := v.T("care.saved")
	if to != "" {
		told = i18n.Sentences(v.T("house.allergy.saved"), v.T("house.allergy.limits"))
	}
	return v.Finish(f, err, v.showMedicines, careparts.OwnPath(v.PageRequest, "obat"), told)
}

func (v *pageRequest) medicinePage() error { return v.showMedicine(nil) }

// The forms on the page of one medicine.
const (
	fieldWay   = "cara"
	wayChange  = ""
	wayConfirm = "lanjut"
	wayStop    = "henti"
)

// showMedicine has the forms that change, confirm and stop one medicine.
func (v *pageRequest) showMedicine(sent *ui.Form) error {
	m, err := v.readMedicines("")
	if err != nil {
		return err
	}
	r, found := m.line(v.Part("row"))
	if !found || !m.Keeps {
		return v.Redirect(careparts.OwnPath(v.PageRequest, "obat"))
	}
	forms := map[string]*ui.Form{}
	for _, way := range []string{wayChange, wayConfirm, wayStop} {
		forms[way] = web.FormTo(v.Request.URL.Path)
		forms[way].SetVersion(r.Data.Step)
	}
	v.fillPrescription(forms[wayChange], r.Data)
	if sent != nil {
		forms[sent.Value(fieldWay)] = sent
	}
	return v.showOwn(http.StatusOK, ui.PageProps{Title: v.T("medicine.change"), Form: sent}, medicineBody(v, m, r, forms))
}

func (v *pageRequest) changeMedicine() error {
	switch f := v.Form(); f.Value(fieldWay) {
	case wayConfirm:
		return v.finishStep(f, v.confirmMedicine(f), v.showMedicine, v.T("medicine.continued"))
	case wayStop:
		return v.finishStep(f, v.stopMedicine(f), v.showMedicine, v.T("medicine.stop.done"))
	}
	return v.finishOrder(v.showMedicine, v.T("care.saved"))
}

func (v *pageRequest) confirmMedicine(f *ui.Form) error {
	in := medicines.MedicineConfirmation{
		DespiteAllergy: f.Value("despiteAllergy") != "", Alongside: ui.Chosen[care.ID](f, "others"), Basis: f.Value("basis"),
	}
	if len(in.Alongside) > 0 && f.Value("alongside") == "" {
		return errOtherLine
	}
	_, err := v.medicines().Confirm(v.Ctx, v.By, v.CaseID(), care.ID(v.Part("row")), v.Version(), in)
	return err
}

func (v *pageRequest) stopMedicine(f *ui.Form) error {
	at, err := v.readInstant(f, cmp.Or(f.Date("on"), string(v.Today())), "at")
	if err != nil {
		return err
	}
	if at.IsZero() && f.Date("on") != "" {
		return domain.JoinFieldErrors(domain.FieldError{Field: "at", Words: "is missing"})
	}
	in := medicines.MedicineStop{Why: f.Trim("why"), At: at, OthersGoOn: f.Value("othersGoOn") != ""}
	_, err = v.medicines().Stop(v.Ctx, v.By, v.CaseID(), care.ID(v.Part("row")), v.Version(), in)
	return err
}
