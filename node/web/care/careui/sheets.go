package careui

import (
	"cmp"
	"errors"
	"net/http"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// The calls that do what the pages of the sheets do.
const (
	recordLists = `listConferences listServices listProvisions listCivilPapers listHouseholdMembers
		listProgrammes listVisits`
	recordWrites = `addConference editConference addService editService addProvision editProvision
		addCivilPaper editCivilPaper addHouseholdMember editHouseholdMember addProgramme editProgramme addVisit editVisit
		listDayDoubts listEarlierAid`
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

func sheetRoutes(r router, k careparts.Sheet) {
	at := "/kasus/{id}/" + k.Path
	if k.Path == "layanan" {
		r.Page("GET "+at, web.Unfilled((*pageRequest).showServices),
			recordLists+" getMedicines getStays listIncidentReports listCaseIncidents", domain.ReadCase)
	} else if k.Part == care.PartMembers { // its address also gives the table
		r.Page("GET "+at, (*pageRequest).householdPage, "listHouseholdMembers listHouseholdMembersCSV", domain.ReadCase)
	}
	r.Page("GET "+at+"/baru", func(v *pageRequest) error { return v.recordPage(k, nil, nil) }, web.OnlyForm,
		domain.WriteCase, domain.AddToCase)
	r.Page("POST "+at+"/baru", func(v *pageRequest) error { return v.saveRecord(k) }, recordWrites, domain.WriteCase, domain.AddToCase)
	r.Page("GET "+at+"/{row}", func(v *pageRequest) error { return v.recordPage(k, nil, nil) }, web.OnlyForm,
		domain.WriteCase, domain.AddToCase)
	r.Page("POST "+at+"/{row}", func(v *pageRequest) error { return v.saveRecord(k) }, recordWrites, domain.WriteCase, domain.AddToCase)
}

// recordPage is the form of one record, empty or as it is kept. f is what was
// sent and must be mended, and both what somebody else wrote meanwhile.
func (v *pageRequest) recordPage(k careparts.Sheet, f *ui.Form, both []web.Difference) error {
	if v.isLateService(k) {
		return v.lateServicePage(k, v.Form())
	}
	file, err := careparts.ReadPart(v.PageRequest, v.Care, k.Part)
	if err != nil {
		return err
	}
	row := care.ID(v.Part("row"))
	if row == "" && v.Request.Method == http.MethodGet && errors.Is(file.Write, domain.Forbidden) {
		return v.Redirect(v.CasePath(k.Path)) // a task leads here, and whoever only reads the case follows it, too
	}
	if f == nil {
		f = v.DraftForm("care "+k.Name+" "+string(row), v.CaseID())
	}
	p := careFormProps{title: v.T("care." + k.Name + ".new"), file: file, f: f, inputs: k.Inputs, both: both, catalogue: k.Name == "services"}
	if row != "" {
		p.title = v.T("care." + k.Name + ".edit")
		all := k.Rows(file.Care)
		i := slices.IndexFunc(all, func(r careparts.Row) bool { return r.Id == row })
		if i < 0 {
			return domain.NotFound.Because("there is no such record")
		}
		if p.inputs = k.InputsOf(file, all[i]); p.inputs == nil {
			return cmp.Or(file.Write, domain.Conflict.Because("this record cannot be changed any more; write a new one"))
		}
		if all[i].Balai != file.Here && k.Part != care.PartMembers {
			p.head = "care.inherited"
		}
		if v.Request.Method == http.MethodGet {
			fillCare(f, p.inputs, all[i].Data)
		}
		p.version = all[i].Version
	} else if v.Request.Method == http.MethodGet {
		v.fillToday(f, k.Inputs)
		f.Set("month", v.Query("bulan")) // the task of an aftercare visit says which one it is
	}
	p.inputs = withoutAidReason(p.inputs, f, row != "")
	if f.Fault(fieldRepeat) != "" {
		if p.earlier, err = v.earlierAid(k, f); err != nil {
			return err
		}
	}
	return v.careForm(p)
}

// fillToday puts this day into the first field for a day: most is written the day
// it happens.
func (v *pageRequest) fillToday(f *ui.Form, inputs []careparts.Input) {
	for _, in := range inputs {
		if in.Kind == careparts.InDay && !in.Optional {
			f.SetDate(in.Name, string(v.Today()))
			return
		}
	}
}

func (v *pageRequest) saveRecord(k careparts.Sheet) error {
	if v.isLateService(k) {
		return v.saveLateService(k)
	}
	row := care.ID(v.Part("row"))
	f := v.DraftForm("care "+k.Name+" "+string(row), v.CaseID())
	err := v.askIfSureOfMember(k, row, f)
	if err == nil {
		err = v.askIfSureOfDay(f)
	}
	if err == nil {
		err = v.askIfSureOfAid(k, f)
	}
	if err == nil {
		err = k.Save(v.PageRequest, v.Care.Kept(), row, v.Version(), f)
	}
	again := func(f *ui.Form, both []web.Difference) error { return v.recordPage(k, f, both) }
	return v.FinishEdit(f, err, again, v.afterSaving(cmp.Or(sheetPlaces[k.Path], k.Path)), v.T("care.saved"))
}

// careFormProps are what a form about care is made of.
type careFormProps struct {
	title     string
	head      string // id of a text above the form, or ""
	warning   string // about the person, or ""
	file      care.File
	f         *ui.Form
	inputs    []careparts.Input
	version   uint64               // of what is stored now
	both      []web.Difference     // a stale edit: what differs
	revises   bool                 // the goal begins a revision of the approved plan
	catalogue bool                 // show the services to choose from
	services  []care.CatalogueLine // careForm reads them for the catalogue
	earlier   []care.ReceivedAid   // when the person got the item that was typed
}

// careForm shows a form that can be saved.
func (v *pageRequest) careForm(p careFormProps) (err error) {
	if p.file.Write != nil {
		return p.file.Write
	}
	if p.catalogue {
		if p.services, err = v.Care.Catalogue(v.Ctx, v.By); err != nil {
			return err
		}
	}
	if v.comesFromEnding() {
		p.f.Action += fromEnding
	}
	return v.ShowEdit(p.title, p.f, p.both, careFormBody(v, p))
}

// editedVersion is the version that such a form carries. One with faults keeps the version that its writer saw.
func (v *pageRequest) editedVersion(f *ui.Form, both []web.Difference, stored uint64) string {
	if v.Request.Method == http.MethodPost && both == nil {
		stored = v.Version()
	}
	return v.FormVersion(f, stored)
}

// householdPage leads to the tab, unless the list is to be taken away.
func (v *pageRequest) householdPage() error {
	if v.WantsTable() {
		return v.TakeAway(v.Cases.MembersTable(v.Ctx, v.By, v.CaseID(), v.Query("lihat"), v.Lang))
	}
	return v.Redirect(paths.WithQuery(v.CasePath("orang"), v.Request.URL.Query()) + "#anggota")
}
