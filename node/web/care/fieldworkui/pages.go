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

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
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
	r := web.NewRouter(func(v *web.Visit) *visit { return &visit{Visit: v, Deps: d} })
	r.Page("GET /lapangan/aturan", (*visit).rulePage, "getFieldRule", access.AllowOffline)
	r.Page("POST /lapangan/aturan", (*visit).setRule, "setFieldRule", access.AllowOffline)
	r.Setting(rulePath, (*visit).ruleState)

	r.Page("POST /lapangan/pilih", (*visit).choosePeople, web.OnlyForm, domain.AddToCase)
	r.Open("GET /lapangan/bawa", (*visit).appPage, web.OnlyForm)
	r.Open("GET /lapangan/bawa/manifest", (*visit).manifest, web.OnlyAsset)
	r.Open("GET /lapangan/bawa/ikon.svg", (*visit).icon, web.OnlyAsset)
	r.Open("GET /lapangan/bawa/ikon-192.png", (*visit).smallIcon, web.OnlyAsset)
	r.Open("GET /lapangan/bawa/ikon-512.png", (*visit).largeIcon, web.OnlyAsset)
	r.Page("POST /lapangan/bawa/lapor", (*visit).reportPhone, "reportFieldPhone", domain.AddToCase)
	r.Page("POST /lapangan/bawa/ambil", (*visit).takePack, "takeFieldPack", domain.AddToCase)
	r.Page("GET /lapangan/bawa/keadaan", (*visit).packStatus, "getFieldStatus", domain.AddToCase)
	r.Page("GET /lapangan/bawa/berubah", (*visit).packChanges, "getFieldChanges", domain.AddToCase)
	r.Page("POST /lapangan/bawa/kirim", (*visit).receiveEntry, "sendFieldEntry", domain.AddToCase)

	r.Page("GET /lapangan/isian", (*visit).entriesPage, "listFieldEntries", domain.AddToCase)
	r.Page("POST /lapangan/isian", (*visit).fileSeveral, "fileFieldEntry", domain.AddToCase)
	r.Page("GET /lapangan/isian/unggah", web.Unfilled((*visit).showUpload), web.OnlyForm, domain.AddToCase)
	r.Upload("POST /lapangan/isian/unggah", (*visit).uploadEntries, "sendFieldEntry", domain.AddToCase)
	r.Page("GET /lapangan/isian/{entry}", web.Unfilled((*visit).showEntry), "getFieldEntry", domain.AddToCase)
	r.Page("POST /lapangan/isian/{entry}", (*visit).fileEntry, "fileFieldEntry", domain.AddToCase)
	r.Page("GET /lapangan/isian/{entry}/gambar", (*visit).entryPicture, "getFieldEntry", domain.AddToCase)
	r.Page("POST /lapangan/isian/{entry}/buang", (*visit).discardEntry, "discardFieldEntry", domain.AddToCase)

	r.Page("GET /privasi/telepon", (*visit).phonesPage, "listFieldPhones", domain.KeepPrivacy)
	r.Page("GET /privasi/telepon/{phone}", (*visit).phonePage, "getFieldPhone", domain.KeepPrivacy)
	r.Page("POST /privasi/telepon/{phone}", (*visit).reportLost, "reportPhoneLost", domain.KeepPrivacy)
	return r.Section()
}

var errRole = domain.Forbidden.Because("your role may not do this")

func (v *visit) rulePage() error {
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

func (v *visit) showRule(f *ui.Form) error {
	return v.Show(ui.PageProps{Title: v.T("fieldwork.rule"), Lead: v.T("fieldwork.rule.what"), Form: f}, ruleBody(v, f))
}

func (v *visit) setRule() error {
	f := v.Form()
	_, err := v.Fieldwork.SetRule(v.Ctx, v.By, ui.Read[fieldwork.FieldRule](f))
	return v.Finish(f, err, v.showRule, rulePath, v.T("fieldwork.rule.saved"))
}

func (v *visit) ruleState() (ui.Setting, error) {
	rule, err := v.Fieldwork.Rule(v.Ctx, v.By)
	return v.SwitchedSetting(rule.Allowed, "settings.allowed", "settings.forbidden"), err
}

func (v *visit) phonesPage() error {
	cursor, limit := v.Paging()
	page, err := v.Fieldwork.Phones(v.Ctx, v.By, cursor, limit)
	return v.Present(err, ui.PageProps{Title: v.T("fieldwork.phones")}, phonesBody(v, page))
}

func (v *visit) phonePage() error {
	cursor, limit := v.Paging()
	exposure, err := v.Fieldwork.Exposure(v.Ctx, v.By, v.Part("phone"), cursor, limit)
	return v.Present(err, ui.PageProps{Title: v.T("fieldwork.phone")}, phoneBody(v, exposure))
}

func (v *visit) reportLost() error {
	err := v.Fieldwork.ReportLost(v.Ctx, v.By, v.Part("phone"))
	return v.Pressed(err, phonesPath+"/"+v.Part("phone"), "")
}
