package web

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
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) medicineRoutes(under string) {
	at := under + "/obat"
	s.page("GET "+at, (*visit).medicinesPage, "getMedicines", access.Assist, casework.ReadCase)
	s.page("POST "+at, (*visit).addMedicine, "addMedicine", access.Assist)
	s.page("POST "+at+"/alergi", (*visit).setAllergies, "setAllergies", access.Assist)
	s.page("GET "+at+"/{row}", (*visit).medicinePage, "getMedicines", access.Assist)
	s.page("POST "+at+"/{row}", (*visit).changeMedicine, "changeMedicine continueMedicine stopMedicine", access.Assist)
	s.page("GET "+at+"/{row}/dosis", (*visit).dosePage, "getMedicines", access.Assist)
	s.page("POST "+at+"/{row}/dosis", (*visit).writeDose, "writeDose", access.Assist)
}

// medicineDay is a chart as the pages show it.
type medicineDay struct {
	caseload.MedicineChart
	who map[casework.UserID]string
}

func (v *visit) readMedicines(day casework.Day) (m medicineDay, err error) {
	if m.MedicineChart, err = v.cfg.Cases.Medicines().Chart(v.ctx, v.by, v.caseID(), day); err == nil && len(m.List) > 0 {
		m.who, _ = v.people()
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
	return where(m.List, func(r care.Record[care.Medicine]) bool { return r.Data.EndedBefore(day) == ended })
}

func (v *visit) allergyWords(m medicineDay) string {
	switch {
	case m.Allergies == nil:
		return v.t("medicine.allergy.unknown")
	case m.Allergies.Data.To == "":
		return v.t("medicine.allergy.none")
	}
	return v.t("medicine.allergy.to", "what", m.Allergies.Data.To)
}

func spokenTime(clock string) string { return strings.Replace(clock, ":", ".", 1) }

func spokenTimes(times []string) string {
	return strings.ReplaceAll(strings.Join(times, ", "), ":", ".")
}

func (v *visit) medicineLine(m medicineDay, r care.Record[care.Medicine]) (string, ui.LineProps) {
	d, at := r.Data, v.ownPath("obat", string(r.Data.Line))
	when, period := v.t("medicine.asneeded"), v.t("medicine.from", "who", d.Prescriber, "from", v.day(d.From))
	if len(d.Times) > 0 {
		when = v.t("medicine.at", "times", spokenTimes(d.Times))
	}
	if d.Until != "" {
		period = v.t("medicine.until", "who", d.Prescriber, "from", v.day(d.From), "until", v.day(d.Until))
	}
	p := ui.LineProps{What: words.Sentences(d.Dose+", "+when, period)}
	if d.Secrecy != "" {
		p.Note = v.t("medicine.secret")
	}
	if d.Stopped != "" {
		p.What = words.Sentences(p.What, v.t("medicine.stopped", "day", v.day(v.dayOf(r.Written)), "why", d.Stopped))
	}
	switch {
	case !m.Keeps:
	case slices.Contains(m.Brought, d.Line):
		p.Href, p.Act = at, ui.PostTo(at, v.t("medicine.continue"), "cara", "lanjut", "_versi", strconv.FormatUint(d.Step, 10))
	case d.Stopped != "":
		p.Act = ui.GoTo(at, v.t("medicine.again"))
	default:
		p.Act = ui.GoTo(at, v.t("medicine.change"))
	}
	return d.Name, p
}

func (v *visit) medicinesPage() error { return v.showMedicines(nil) }

// showMedicines is the list with its two forms, and the doses of the day that the address names.
func (v *visit) showMedicines(sent *ui.Form) error {
	day := casework.Day(v.query("hari"))
	if !day.Valid() || day > v.thisDay() {
		day = ""
	}
	m, err := v.readMedicines(day)
	if err != nil {
		return err
	}
	add, allergies := ui.NewForm(nil), ui.NewForm(nil)
	add.Action, allergies.Action = v.ownPath("obat"), v.ownPath("obat", "alergi")
	add.SetDate("from", string(v.thisDay()))
	if m.Allergies != nil {
		allergies.Set("to", m.Allergies.Data.To)
		allergies.SetVersion(m.Allergies.Data.Step)
	}
	if sent != nil && sent.Action == add.Action {
		add = sent
	} else if sent != nil {
		allergies = sent
	}
	return v.showOwn(http.StatusOK, ui.PageProps{Title: v.t("medicine.list"), Form: sent}, medicinesBody(v, m, add, allergies))
}

// usualTimes are the rounds of most houses.
var usualTimes = []string{"07:00", "12:00", "19:00"}

// asNeeded stands among the times for none.
const asNeeded = "perlu"

func (v *visit) timeOptions() (options []ui.Option) {
	for _, t := range usualTimes {
		options = append(options, ui.Option{Value: t, Label: joinNonEmpty(v.t("dose.part."+dayParts[partOfDay(t)].name), spokenTime(t))})
	}
	return append(options, ui.Option{Value: asNeeded, Label: v.t("medicine.asneeded.option")})
}

// readPrescription refuses a form without a word about times: a medicine for which nothing is ever due must be meant.
func readPrescription(f *ui.Form) (in caseload.NewPrescription, err error) {
	in.Prescription = care.Prescription{
		Name: f.Trim("name"), Dose: f.Trim("dose"), Prescriber: f.Trim("prescriber"), Secrecy: casework.Secrecy(f.Value("secrecy")),
		From: casework.Day(f.Date("from")), Until: casework.Day(f.Date("until")),
	}
	in.DespiteAllergy = f.Value("despiteAllergy") != ""
	in.Times = slices.DeleteFunc(ui.Chosen[string](f, "times"), func(t string) bool { return t == asNeeded })
	for _, typed := range strings.FieldsFunc(f.Value("other"), func(r rune) bool { return r == ',' || r == ';' || r == ' ' }) {
		in.Times = append(in.Times, typedTimeOfDay(typed))
	}
	if f.Has("times", asNeeded) == (len(in.Times) > 0) {
		checked := in.Prescription
		checked.From = cmp.Or(checked.From, checked.Until, "2000-01-01") // the use case takes today
		err = casework.Faulty(append(checked.Check(), casework.Fault{Field: "times", Words: "choose times, or else when needed"})...)
	}
	return in, err
}

func fillPrescription(f *ui.Form, m care.Medicine) {
	ui.Fill(f, m.Prescription, "name", "dose", "prescriber", "secrecy")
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
	f := v.plain()
	in, err := readPrescription(f)
	if err == nil {
		_, err = v.cfg.Cases.Medicines().Add(v.ctx, v.by, v.caseID(), in)
	}
	return v.finish(f, err, v.showMedicines, v.ownPath("obat"), v.t("medicine.added"))
}

func (v *visit) setAllergies() error {
	f := v.plain()
	_, err := v.cfg.Cases.Medicines().SetAllergies(v.ctx, v.by, v.caseID(), v.version(), f.Trim("to"))
	if both, stale := casework.BothVersions(err); stale {
		now, _ := both.Current.(care.Allergies)
		rebase(f, now.Step, v.t("medicine.stale"))
		return v.showMedicines(f)
	}
	return v.finish(f, err, v.showMedicines, v.ownPath("obat"), v.t("care.saved"))
}

func (v *visit) medicinePage() error { return v.showMedicine(nil) }

// showMedicine has the forms that change and stop one medicine.
func (v *visit) showMedicine(sent *ui.Form) error {
	m, err := v.readMedicines("")
	if err != nil {
		return err
	}
	r, found := m.line(v.part("row"))
	if !found || !m.Keeps {
		return v.to(v.ownPath("obat"))
	}
	change, stop := ui.NewForm(nil), ui.NewForm(nil)
	change.Action, stop.Action = v.r.URL.Path, v.r.URL.Path
	fillPrescription(change, r.Data)
	stop.SetVersion(r.Data.Step)
	if sent != nil && sent.Value("cara") == "henti" {
		stop = sent
	} else if sent != nil && sent.Value("cara") == "" {
		change = sent
	}
	return v.showOwn(http.StatusOK, ui.PageProps{Title: v.t("medicine.change"), Form: sent}, medicineBody(v, m, r, change, stop))
}

func (v *visit) changeMedicine() (err error) {
	f, medicines, line, told := v.plain(), v.cfg.Cases.Medicines(), care.ID(v.part("row")), v.t("care.saved")
	switch f.Value("cara") {
	case "lanjut":
		_, err = medicines.Continue(v.ctx, v.by, v.caseID(), line, v.version())
		told = v.t("medicine.continued")
	case "henti":
		_, err = medicines.Stop(v.ctx, v.by, v.caseID(), line, v.version(), f.Trim("why"))
		told = v.t("medicine.stop.done")
	default:
		var in caseload.NewPrescription
		if in, err = readPrescription(f); err == nil {
			_, err = medicines.Change(v.ctx, v.by, v.caseID(), line, v.version(), in)
		}
	}
	if both, stale := casework.BothVersions(err); stale {
		now, _ := both.Current.(care.Medicine)
		rebase(f, now.Step, v.t("medicine.stale"))
		return v.showMedicine(f)
	}
	return v.finish(f, err, v.showMedicine, v.ownPath("obat"), told)
}
