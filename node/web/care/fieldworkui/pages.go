// Package fieldworkui serves work without a connection: the page that a phone stores, the entries that wait for a decision,
// and the list of phones. The script of the stored page is in node/web/assets/field.
package fieldworkui

import (
	"serasi/node/care/fieldwork"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/caselist"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/ui"
)

const (
	appPath     = "/lapangan/bawa"
	rulePath    = "/lapangan/aturan"
	entriesPath = "/lapangan/isian"
	phonesPath  = "/privasi/telepon"
)

// pageRequest is a request, with the services that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
}

// Deps are what these pages need.
type Deps struct {
	Fieldwork *fieldwork.Service
	Cases     *caseload.Cases
	Lists     *caselist.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET /lapangan/aturan", (*pageRequest).rulePage, "getFieldRule", access.AllowOffline)
	r.Page("POST /lapangan/aturan", (*pageRequest).setRule, "setFieldRule", access.AllowOffline)
	r.Setting(rulePath, (*pageRequest).ruleState)

	r.Page("POST /lapangan/pilih", (*pageRequest).choosePeople, web.OnlyForm, domain.AddToCase)
	r.Open("GET /lapangan/bawa", (*pageRequest).appPage, web.OnlyForm)
	r.Open("GET /lapangan/bawa/manifest", (*pageRequest).manifest, web.OnlyAsset)
	r.Open("GET /lapangan/bawa/ikon.svg", (*pageRequest).icon, web.OnlyAsset)
	r.Open("GET /lapangan/bawa/ikon-192.png", (*pageRequest).smallIcon, web.OnlyAsset)
	r.Open("GET /lapangan/bawa/ikon-512.png", (*pageRequest).largeIcon, web.OnlyAsset)
	r.Page("POST /lapangan/bawa/lapor", (*pageRequest).reportPhone, "reportFieldPhone", domain.AddToCase)
	r.Page("POST /lapangan/bawa/ambil", (*pageRequest).takePack, "takeFieldPack", domain.AddToCase)
	r.Page("GET /lapangan/bawa/keadaan", (*pageRequest).packStatus, "getFieldStatus", domain.AddToCase)
	r.Page("GET /lapangan/bawa/berubah", (*pageRequest).packChanges, "getFieldChanges", domain.AddToCase)
	r.Page("POST /lapangan/bawa/kirim", (*pageRequest).receiveEntry, "sendFieldEntry", domain.AddToCase)

	r.Page("GET /lapangan/isian", (*pageRequest).entriesPage, "listFieldEntries", domain.AddToCase)
	r.Page("POST /lapangan/isian", (*pageRequest).fileSeveral, "fileFieldEntry", domain.AddToCase)
	r.Page("GET /lapangan/isian/unggah", web.Unfilled((*pageRequest).showUpload), web.OnlyForm, domain.AddToCase)
	r.Upload("POST /lapangan/isian/unggah", (*pageRequest).uploadEntries, "sendFieldEntry", domain.AddToCase)
	r.Page("GET /lapangan/isian/{entry}", web.Unfilled((*pageRequest).showEntry), "getFieldEntry", domain.AddToCase)
	r.Page("POST /lapangan/isian/{entry}", (*pageRequest).fileEntry, "fileFieldEntry", domain.AddToCase)
	r.Page("GET /lapangan/isian/{entry}/gambar", (*pageRequest).entryPicture, "getFieldEntry", domain.AddToCase)
	r.Page("POST /lapangan/isian/{entry}/buang", (*pageRequest).discardEntry, "discardFieldEntry", domain.AddToCase)

	r.Page("GET /privasi/telepon", (*pageRequest).phonesPage, "listFieldPhones", domain.KeepPrivacy)
	r.Page("GET /privasi/telepon/{phone}", (*pageRequest).phonePage, "getFieldPhone", domain.KeepPrivacy)
	r.Page("POST /privasi/telepon/{phone}", (*pageRequest).reportLost, "reportPhoneLost", domain.KeepPrivacy)
	return r.Section()
}

var errRole = domain.Forbidden.Because("your role may not do this")

func (v *pageRequest) rulePage() error {
	if !v.May(access.AllowOffline) {
		return errRole
	}
	rule, err := v.Fieldwork.Rule(v.Ctx, v.By)
	if err != nil {
		return err
	}
	f := v.Form()
	ui.Fill(f, rule)
	return v.showRule(f)
}

func (v *pageRequest) showRule(f *ui.Form) error {
	return v.Show(ui.PageProps{Title: v.T("fieldwork.rule"), Lead: v.T("fieldwork.rule.what"), Form: f}, ruleBody(v, f))
}

func (v *pageRequest) setRule() error {
	f := v.Form()
	_, err := v.Fieldwork.SetRule(v.Ctx, v.By, ui.Read[fieldwork.FieldRule](f))
	return v.Finish(f, err, v.showRule, rulePath, v.T("fieldwork.rule.saved"))
}

func (v *pageRequest) ruleState() (ui.Setting, error) {
	rule, err := v.Fieldwork.Rule(v.Ctx, v.By)
	return v.SwitchedSetting(rule.Allowed, "settings.allowed", "settings.forbidden"), err
}

func (v *pageRequest) phonesPage() error {
	cursor, limit := v.Paging()
	page, err := v.Fieldwork.Phones(v.Ctx, v.By, cursor, limit)
	return v.Present(err, ui.PageProps{Title: v.T("fieldwork.phones")}, phonesBody(v, page))
}

func (v *pageRequest) phonePage() error {
	cursor, limit := v.Paging()
	exposure, err := v.Fieldwork.Exposure(v.Ctx, v.By, v.Part("phone"), cursor, limit)
	return v.Present(err, ui.PageProps{Title: v.T("fieldwork.phone")}, phoneBody(v, exposure))
}

func (v *pageRequest) reportLost() error {
	err := v.Fieldwork.ReportLost(v.Ctx, v.By, v.Part("phone"))
	return v.Pressed(err, phonesPath+"/"+v.Part("phone"), "")
}
