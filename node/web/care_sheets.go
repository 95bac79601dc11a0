package web

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/ui"
)

// A careSheet is one kind of record with its list and its form. The words of
// its pages begin with "care." and name.
type careSheet struct {
	path, name, part string
	inputs           []careInput
	rows             func(care.Care) []careRow
	save             func(v *visit, kept care.Sheets, row care.ID, version uint64, f *ui.Form) error
}

// A careRow is one record of any kind.
type careRow struct {
	id      care.ID
	version uint64
	balai   casework.BalaiCode
	by      casework.UserID
	written time.Time
	handoff casework.HandoffID
	data    any
}

func sheetOf[T care.Checked](
	path, name, part string, inputs []careInput, pick func(care.Sheets) care.Sheet[T], of func(care.Care) []care.Record[T],
) careSheet {
	return careSheet{
		path: path, name: name, part: part, inputs: inputs,
		rows: func(c care.Care) (out []careRow) {
			for _, r := range slices.Backward(of(c)) {
				out = append(out, careRow{r.ID, r.Version, r.Balai, r.By, r.Written, r.Handoff, r.Data})
			}
			return out
		},
		save: func(v *visit, kept care.Sheets, row care.ID, version uint64, f *ui.Form) error {
			data, err := readCare[T](f, inputs)
			if err != nil {
				return err
			}
			sheet := pick(kept)
			if row == "" {
				_, err = sheet.Add(v.ctx, v.by, v.caseID(), data)
			} else if data, err = withStoredWords(v, sheet, name, row, data); err == nil {
				_, err = sheet.Edit(v.ctx, v.by, v.caseID(), row, version, data)
			}
			return err
		},
	}
}

var provisionStates = slices.Concat(care.ProvisionStates(care.ProvisionAid), care.ProvisionStates(care.ProvisionTraining))

// sheets are all kinds of record that are written one by one.
var sheets = []careSheet{
	memberSheet,

	sheetOf("layanan", "services", care.PartServices, []careInput{
		{name: "day", kind: inDay, shown: true},
		{name: "goal", kind: inGoal, label: "service.goal", optional: true, unfolded: true},
		{name: "component", kind: inPick, list: "component", codes: care.Components, shown: true},
		{name: "activity", names: true, beside: true},
		{name: "base", kind: inPick, list: "base", codes: care.Bases, shown: true},
		{name: "amount", kind: inNumber, optional: true},
		{name: "unit", optional: true, beside: true},
		{name: "provider", optional: true, shown: true, beside: true},
		{name: "partner", optional: true},
		{name: "remark", kind: inText, optional: true},
	}, func(s care.Sheets) care.Sheet[care.Service] { return s.Services }, func(c care.Care) []care.Record[care.Service] { return c.Services }),

	sheetOf("alat", "provisions", care.PartServices, []careInput{
		{name: "kind", kind: inPick, label: "provision.kind", list: "provision", codes: care.ProvisionKinds, shown: true},
		{name: "item", names: true, beside: true},
		{name: "state", kind: inPick, list: "provision.state", codes: provisionStates, shown: true},
		{name: "since", kind: inDay, shown: true},
		{name: "asked", kind: inDay, optional: true},
		{name: "goal", kind: inGoal, optional: true},
		{name: "partner", optional: true},
		{name: "remark", kind: inText, optional: true},
	}, func(s care.Sheets) care.Sheet[care.Provision] { return s.Provisions }, func(c care.Care) []care.Record[care.Provision] { return c.Provisions }),

	sheetOf("adminduk", "civil", care.PartWelfare, []careInput{
		{name: "kind", kind: inPick, label: "civil.kind", list: "civil", codes: care.CivilKinds, names: true},
		{name: "state", kind: inPick, label: "civil.state", list: "civil.state", codes: care.CivilStates, shown: true, beside: true},
		{name: "since", kind: inDay, shown: true},
		{name: "office", optional: true, shown: true},
		{name: "remark", kind: inText, optional: true},
	}, func(s care.Sheets) care.Sheet[care.CivilPaper] { return s.Civil }, func(c care.Care) []care.Record[care.CivilPaper] { return c.Civil }),

	sheetOf("program", "programmes", care.PartWelfare, []careInput{
		{name: "code", kind: inPick, list: "programme", codes: care.ProgrammeCodes, names: true},
		{name: "name", label: "programme.name", optional: true, names: true, beside: true},
		{name: "state", kind: inPick, label: "programme.state", list: "programme.state", codes: care.ProgrammeStates, shown: true},
		{name: "seen", kind: inDay, shown: true},
		{name: "source", optional: true, shown: true},
		{name: "number", optional: true},
		{name: "decile", kind: inNumber, optional: true, shown: true, beside: true},
	}, func(s care.Sheets) care.Sheet[care.Programme] { return s.Programmes }, func(c care.Care) []care.Record[care.Programme] { return c.Programmes }),

	sheetOf("pascalayanan", "visits", care.PartEnding, []careInput{
		{name: "day", kind: inDay, shown: true},
		{name: "way", kind: inPick, list: "way", codes: care.VisitWays, names: true},
		{name: "month", kind: inNumber, optional: true, shown: true},
		{name: "condition", kind: inText, shown: true},
		{name: "livesWith", optional: true},
		{name: "work", optional: true, beside: true},
		{name: "problems", kind: inText, optional: true},
		{name: "next", kind: inText, optional: true},
		{name: "died", kind: inDay, optional: true},
	}, func(s care.Sheets) care.Sheet[care.Visit] { return s.Visits }, func(c care.Care) []care.Record[care.Visit] { return c.Visits }),
}

// The calls that do what the pages of the sheets do.
const (
	recordLists = `listConferences listServices listProvisions listCivilPapers listHouseholdMembers
		listProgrammes listVisits`
	recordWrites = `addConference editConference addService editService addProvision editProvision
		addCivilPaper editCivilPaper addHouseholdMember editHouseholdMember addProgramme editProgramme addVisit editVisit`
)

// sheetPlaces say where in a tab the records of a kind are listed.
var sheetPlaces = map[string]string{
	"konferensi":   "rencana#konferensi",
	"pascalayanan": "rencana#pascalayanan",
	"adminduk":     "berkas#adminduk",
	"layanan":      "layanan#diberikan",
	"alat":         "layanan#alat",
	"program":      "layanan#program",
	"anggota":      "orang#anggota",
}

// sheetAt is the kind of record whose forms are under path.
func sheetAt(path string) careSheet {
	return sheets[slices.IndexFunc(sheets, func(k careSheet) bool { return k.path == path })]
}

func (s *Site) sheetRoutes(k careSheet) {
	at := "/kasus/{id}/" + k.path
	if k.path == "layanan" {
		s.page("GET "+at, unfilled((*visit).showServices), recordLists+" getMedicines", casework.ReadCase)
	} else if k.part == care.PartMembers { // its address also gives the table
		s.page("GET "+at, (*visit).householdPage, "listHouseholdMembers listHouseholdMembersCSV", casework.ReadCase)
	} else {
		s.leadsTo("GET "+at, sheetPlaces[k.path], recordLists, casework.ReadCase)
	}
	s.page("GET "+at+"/baru", func(v *visit) error { return v.recordPage(k, nil, nil) }, OnlyForm, casework.WriteCase, casework.AddToCase)
	s.page("POST "+at+"/baru", func(v *visit) error { return v.saveRecord(k) }, recordWrites, casework.WriteCase, casework.AddToCase)
	s.page("GET "+at+"/{row}", func(v *visit) error { return v.recordPage(k, nil, nil) }, OnlyForm, casework.WriteCase, casework.AddToCase)
	s.page("POST "+at+"/{row}", func(v *visit) error { return v.saveRecord(k) }, recordWrites, casework.WriteCase, casework.AddToCase)
}

// recordPage is the form of one record, empty or as it is kept. f is what was
// sent and must be mended, and both what somebody else wrote meanwhile.
func (v *visit) recordPage(k careSheet, f *ui.Form, both []difference) error {
	file, err := v.carePart(k.part)
	if err != nil {
		return err
	}
	row := care.ID(v.part("row"))
	if row == "" && v.r.Method == http.MethodGet && errors.Is(file.Write, casework.Forbidden) {
		return v.to(v.casePath(k.path)) // a task leads here, and whoever only reads the case follows it, too
	}
	if f == nil {
		f = v.form("care "+k.name+" "+string(row), v.caseID())
	}
	p := careFormProps{title: v.t("care." + k.name + ".new"), file: file, f: f, inputs: k.inputs, both: both, catalogue: k.name == "services"}
	if row != "" {
		p.title = v.t("care." + k.name + ".edit")
		all := k.rows(file.Care)
		i := slices.IndexFunc(all, func(r careRow) bool { return r.id == row })
		if i < 0 {
			return casework.NotFound.Because("there is no such record")
		}
		if p.inputs = k.inputsOf(file, all[i]); p.inputs == nil {
			return cmp.Or(file.Write, casework.Conflict.Because("this record cannot be changed any more; write a new one"))
		}
		if all[i].balai != file.Here && k.part != care.PartMembers {
			p.head = "care.inherited"
		}
		if v.r.Method == http.MethodGet {
			fillCare(f, p.inputs, all[i].data)
		}
		p.version = all[i].version
	} else if v.r.Method == http.MethodGet {
		v.fillToday(f, k.inputs)
	}
	return v.careForm(p)
}

// fillToday puts this day into the first field for a day: most is written the day
// it happens.
func (v *visit) fillToday(f *ui.Form, inputs []careInput) {
	for _, in := range inputs {
		if in.kind == inDay && !in.optional {
			f.SetDate(in.name, string(v.thisDay()))
			return
		}
	}
}

func (v *visit) saveRecord(k careSheet) error {
	row := care.ID(v.part("row"))
	f := v.form("care "+k.name+" "+string(row), v.caseID())
	err := v.askIfSureOfMember(k, row, f)
	if err == nil {
		err = k.save(v, v.cfg.Care.Kept(), row, v.version(), f)
	}
	again := func(f *ui.Form, both []difference) error { return v.recordPage(k, f, both) }
	return v.finishEdit(f, err, again, v.afterSaving(cmp.Or(sheetPlaces[k.path], k.path)), v.t("care.saved"))
}

// careFormProps are what a form about care is made of.
type careFormProps struct {
	title     string
	head      string // id of a text above the form, or ""
	file      care.File
	f         *ui.Form
	inputs    []careInput
	version   uint64               // of what is stored now
	both      []difference         // a stale edit: what differs
	catalogue bool                 // show the services to choose from
	services  []care.CatalogueLine // careForm reads them for the catalogue
}

// careForm shows a form that can be saved.
func (v *visit) careForm(p careFormProps) (err error) {
	if p.file.Write != nil {
		return p.file.Write
	}
	if p.catalogue {
		if p.services, err = v.cfg.Care.Catalogue(v.ctx, v.by); err != nil {
			return err
		}
	}
	if v.comesFromEnding() {
		p.f.Action += fromEnding
	}
	return v.showEdit(p.title, p.f, p.both, careFormBody(v, p))
}
