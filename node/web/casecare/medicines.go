package casecare

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web"
	"serasi/node/web/internal/careparts"
	"serasi/node/web/internal/format"
	"serasi/node/web/internal/parts"
	"serasi/node/web/internal/sliceutil"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func medicineRoutes(r router, under string) {
	at := under + "/obat"
	r.Page("GET "+at, (*visit).medicinesPage, "getMedicines", access.Assist, casework.ReadCase)
	r.Page("POST "+at, (*visit).addMedicine, "addMedicine", access.Assist)
	r.Page("POST "+at+"/alergi", (*visit).setAllergies, "setAllergies", access.Assist)
	r.Page("GET "+at+"/{row}", (*visit).medicinePage, "getMedicines", access.Assist)
	r.Page("POST "+at+"/{row}", (*visit).changeMedicine, "changeMedicine continueMedicine stopMedicine", access.Assist)
	r.Page("GET "+at+"/{row}/dosis", (*visit).dosePage, "getMedicines", access.Assist)
	r.Page("POST "+at+"/{row}/dosis", (*visit).writeDose, "writeDose", access.Assist)
}

// medicineDay is a chart as the pages show it.
type medicineDay struct {
	caseload.MedicineChart
	who map[casework.UserID]string
}

func (v *visit) readMedicines(day casework.Day) (m medicineDay, err error) {
	if m.MedicineChart, err = v.cases.Medicines().Chart(v.Ctx, v.By, v.CaseID(), day); err == nil && len(m.List) > 0 {
		m.who, _ = v.ColleaguesByID()
	}
	return m, err
}

// medicinesIfAllowed is nil for a reader of the case who does not work with health.
func (v *visit) medicinesIfAllowed() (*medicineDay, error) {
	m, err := v.readMedicines("")
	if errors.Is(err, casework.Forbidden) {
		return nil, nil
	}
	return &m, err
}

func (m medicineDay) line(id string) (care.Record[care.Medicine], bool) {
	return casework.First(m.List, func(r care.Record[care.Medicine]) bool { return string(r.Data.Line) == id })
}

// list returns the medicines that have ended before a day, or the others.
func (m medicineDay) list(day casework.Day, ended bool) []care.Record[care.Medicine] {
	return sliceutil.Filter(m.List, func(r care.Record[care.Medicine]) bool { return r.Data.EndedBefore(day) == ended })
}

func (m medicineDay) hasAllergy() bool { return m.Allergies != nil && m.Allergies.Data.To != "" }

func (v *visit) allergyWords(m medicineDay) string {
	switch {
	case m.Allergies == nil:
		return v.T("medicine.allergy.unknown")
	case m.Allergies.Data.To == "":
		return v.T("medicine.allergy.none")
	}
	return v.T("medicine.allergy.to", "what", m.Allergies.Data.To)
}

func spokenTime(clock string) string { return strings.Replace(clock, ":", ".", 1) }

func spokenTimes(times []string) string {
	return strings.ReplaceAll(strings.Join(times, ", "), ":", ".")
}

func (v *visit) medicineLine(m medicineDay, r care.Record[care.Medicine]) (string, ui.LineProps) {
	d, at := r.Data, careparts.OwnPath(v.Visit, "obat", string(r.Data.Line))
	when, period := v.MedicineTimes(d.Prescription), v.T("medicine.from", "who", d.Prescriber, "from", v.Day(d.From))
	if d.Until != "" {
		period = v.T("medicine.until", "who", d.Prescriber, "from", v.Day(d.From), "until", v.Day(d.Until))
	}
	p := ui.LineProps{What: words.Sentences(d.Dose+", "+when, v.nextDose(d), period)}
	if d.Secrecy != "" {
		p.Note = v.T("medicine.secret")
	}
	if d.Stopped != "" {
		p.What = words.Sentences(p.What, v.T("medicine.stopped", "day", v.Day(v.DayOf(r.Written)), "why", d.Stopped))
	}
	switch {
	case !m.Keeps:
	case slices.Contains(m.Brought, d.Line) && !slices.Contains(m.Allergic, d.Line):
		label := v.T("medicine.continue")
		if m.hasAllergy() {
			label = v.T("house.allergy.continue")
		}
		p.Href, p.Act = at, ui.PostTo(at, label, "cara", "lanjut", "_versi", strconv.FormatUint(d.Step, 10))
	case d.Stopped != "":
		p.Act = ui.GoTo(at, v.T("medicine.again"))
	default:
		p.Act = ui.GoTo(at, v.T("medicine.change"))
	}
	return d.Name, p
}

func (v *visit) medicinesPage() error { return v.showMedicines(nil) }

// showMedicines is the list with its two forms, and the doses of the day that the address names.
func (v *visit) showMedicines(sent *ui.Form) error {
	day := casework.Day(v.Query("hari"))
	if !day.Valid() || day > v.Today() {
		day = ""
	}
	m, err := v.readMedicines(day)
	if err != nil {
		return err
	}
	add, allergies := ui.NewForm(nil), ui.NewForm(nil)
	add.Action, allergies.Action = careparts.OwnPath(v.Visit, "obat"), careparts.OwnPath(v.Visit, "obat", "alergi")
	fillInterval(add, care.Prescription{})
	add.SetDate("from", string(v.Today()))
	if len(m.Named) > 0 {
		add.Set("name", m.Named[0].Name)
	}
	if m.Allergies != nil {
		allergies.Set("to", m.Allergies.Data.To)
		allergies.SetVersion(m.Allergies.Data.Step)
	}
	if sent != nil && sent.Action == add.Action {
		add = sent
	} else if sent != nil {
		allergies = sent
	}
	return v.showOwn(http.StatusOK, ui.PageProps{Title: v.T("medicine.list"), Form: sent}, medicinesBody(v, m, add, allergies))
}

// usualTimes are the rounds of most houses.
var usualTimes = []string{"07:00", "12:00", "19:00"}

// asNeeded stands among the times for none.
const asNeeded = "perlu"

func (v *visit) timeOptions() (options []ui.Option) {
	for _, t := range usualTimes {
		options = append(options, ui.Option{Value: t, Label: format.JoinNonEmpty(v.T("dose.part."+dayParts[partOfDay(t)].name), spokenTime(t))})
	}
	return append(options, ui.Option{Value: asNeeded, Label: v.T("medicine.asneeded.option")})
}

// readPrescription refuses a form without a word about times: a medicine for which nothing is ever due must be meant.
func readPrescription(f *ui.Form) (in caseload.NewPrescription, err error) {
	in.Prescription = care.Prescription{
		Name: f.Trim("name"), Dose: f.Trim("dose"), Prescriber: f.Trim("prescriber"), Secrecy: casework.Secrecy(f.Value("secrecy")),
		From: casework.Day(f.Date("from")), Until: casework.Day(f.Date("until")),
	}
	in.DespiteAllergy = f.Value("despiteAllergy") != ""
	in.AllergiesCompared = new(f.Value("allergiesCompared") != "")
	in.Times = slices.DeleteFunc(ui.Chosen[string](f, "times"), func(t string) bool { return t == asNeeded })
	for _, typed := range strings.FieldsFunc(f.Value("other"), func(r rune) bool { return r == ',' || r == ';' || r == ' ' }) {
		in.Times = append(in.Times, parts.TypedTimeOfDay(typed))
	}
	err = readInterval(f, &in.Prescription)
	if err == nil && f.Has("times", asNeeded) == (len(in.Times) > 0) {
		checked := in.Prescription
		checked.From = cmp.Or(checked.From, checked.Until, "2000-01-01") // the use case takes today
		err = casework.Faulty(append(checked.Check(), casework.Fault{Field: "times", Words: "choose times, or else when needed"})...)
	}
	return in, err
}

func fillPrescription(f *ui.Form, m care.Medicine) {
	ui.Fill(f, m.Prescription, "name", "dose", "prescriber", "secrecy")
	fillInterval(f, m.Prescription)
	f.SetDate("from", string(m.From))
	f.SetDate("until", string(m.Until))
	f.Values["times"] = slices.Clone(m.Times)
	if len(m.Times) == 0 {
		f.Set("times", asNeeded)
	}
	f.Set("other", spokenTimes(slices.DeleteFunc(slices.Clone(m.Times), func(t string) bool { return slices.Contains(usualTimes, t) })))
	f.SetVersion(m.Step)
}

func (v *visit) addMedicine() error {
	f := v.Form()
	in, err := readPrescription(f)
	if err == nil {
		_, err = v.cases.Medicines().Add(v.Ctx, v.By, v.CaseID(), in)
	}
	return v.Finish(f, err, v.showMedicines, careparts.OwnPath(v.Visit, "obat"), v.T("medicine.added"))
}

func (v *visit) setAllergies() error {
	f := v.Form()
	_, err := v.cases.Medicines().SetAllergies(v.Ctx, v.By, v.CaseID(), v.Version(), f.Trim("to"))
	if both, stale := casework.BothVersions(err); stale {
		now, _ := both.Current.(care.Allergies)
		web.Rebase(f, now.Step, v.T("medicine.stale"))
		return v.showMedicines(f)
	}
	told := v.T("care.saved")
	if f.Trim("to") != "" {
		told = words.Sentences(v.T("house.allergy.saved"), v.T("house.allergy.limits"))
	}
	return v.Finish(f, err, v.showMedicines, careparts.OwnPath(v.Visit, "obat"), told)
}

func (v *visit) medicinePage() error { return v.showMedicine(nil) }

// showMedicine has the forms that change and stop one medicine.
func (v *visit) showMedicine(sent *ui.Form) error {
	m, err := v.readMedicines("")
	if err != nil {
		return err
	}
	r, found := m.line(v.Part("row"))
	if !found || !m.Keeps {
		return v.Redirect(careparts.OwnPath(v.Visit, "obat"))
	}
	change, stop := ui.NewForm(nil), ui.NewForm(nil)
	change.Action, stop.Action = v.Request.URL.Path, v.Request.URL.Path
	fillPrescription(change, r.Data)
	stop.SetVersion(r.Data.Step)
	if sent != nil && sent.Value("cara") == "henti" {
		stop = sent
	} else if sent != nil && sent.Value("cara") == "" {
		change = sent
	}
	return v.showOwn(http.StatusOK, ui.PageProps{Title: v.T("medicine.change"), Form: sent}, medicineBody(v, m, r, change, stop))
}

func (v *visit) changeMedicine() (err error) {
	f, medicines, line, told := v.Form(), v.cases.Medicines(), care.ID(v.Part("row")), v.T("care.saved")
	switch f.Value("cara") {
	case "lanjut":
		_, err = medicines.Continue(v.Ctx, v.By, v.CaseID(), line, v.Version())
		told = v.T("medicine.continued")
	case "henti":
		_, err = medicines.Stop(v.Ctx, v.By, v.CaseID(), line, v.Version(), f.Trim("why"))
		told = v.T("medicine.stop.done")
	default:
		var in caseload.NewPrescription
		if in, err = readPrescription(f); err == nil {
			_, err = medicines.Change(v.Ctx, v.By, v.CaseID(), line, v.Version(), in)
		}
	}
	if both, stale := casework.BothVersions(err); stale {
		now, _ := both.Current.(care.Medicine)
		web.Rebase(f, now.Step, v.T("medicine.stale"))
		return v.showMedicine(f)
	}
	return v.Finish(f, err, v.showMedicine, careparts.OwnPath(v.Visit, "obat"), told)
}
