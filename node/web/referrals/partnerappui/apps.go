// Package partnerappui serves the head's pages for the API clients of partners: permissions, tokens, disclosures, recent
// errors, and switching a client off.
package partnerappui

import (
	"cmp"
	"slices"
	"strconv"

	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
	"serasi/node/web"
	"serasi/node/web/ui"
)

const listPath = "/aplikasi"

// Deps are what these pages need.
type Deps struct {
	Apps      *partnerapp.Service
	PublicURL func() string // returns "" while the public port is closed
	Parts     []Part
}

// Pages returns the pages of the partners' API clients.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest {
		return &pageRequest{PageRequest: v, Deps: d, public: d.PublicURL()}
	})
	r.Page("GET /aplikasi", (*pageRequest).listPage, "listApps", partnerapp.Right)
	r.Page("POST /aplikasi", (*pageRequest).switchOpenData, "setOpenData", partnerapp.Right)
	r.Page("GET /mitra/{mitra}/aplikasi", func(v *pageRequest) error { return v.showApp(v.Form()) }, "getApp", partnerapp.Right)
	r.Page("POST /mitra/{mitra}/aplikasi", (*pageRequest).act, "setAppTerms addAppToken switchAppOff revokeAppToken", partnerapp.Right)
	r.Setting(listPath, (*pageRequest).setting)
	return r.Section()
}

// pageRequest is a request, with the services that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
	public string
}

func appPath(code domain.BalaiCode) string { return "/mitra/" + string(code) + "/aplikasi" }

func (v *pageRequest) code() domain.BalaiCode { return domain.BalaiCode(v.Part("mitra")) }

func (v *pageRequest) setting() (ui.Setting, error) {
	all, err := v.Apps.List(v.Ctx, v.By)
	if ending, found := domain.First(all.Items, v.endsSoon); found {
		return ui.Setting{State: v.T("app.setting.ends", "name", ending.Name, "day", v.lastDay(ending)), Kind: ui.Bad}, err
	}
	if len(all.Items) == 0 {
		return ui.Setting{State: v.T("settings.none")}, err
	}
	return ui.Setting{State: v.counts(all.Items)}, err
}

func (v *pageRequest) listPage() error {
	all, err := v.Apps.List(v.Ctx, v.By)
	if err != nil {
		return err
	}
	chosen := func(p partnerapp.AppCandidate) bool { return string(p.Partner) == v.Query("mitra") }
	if p, found := domain.First(all.Candidates, chosen); found {
		return v.Done(appPath(p.Partner), "")
	}
	return v.Show(ui.PageProps{Title: v.T("app.title"), Lead: v.T("app.about")}, listBody(v, v.Form(), all))
}

func (v *pageRequest) switchOpenData() error {
	if err := v.Apps.SetOpenData(v.Ctx, v.By, v.Form().Value("data") == "on"); err != nil {
		return err
	}
	return v.Done(listPath, v.T("care.saved"))
}

func (v *pageRequest) showApp(f *ui.Form) error {
	app, err := v.Apps.Get(v.Ctx, v.By, v.code())
	if err != nil {
		return err
	}
	if !f.Values.Has("purpose") {
		f.Values.Set("purpose", app.Purpose)
		f.Values["scopes"] = domain.StringsOf(app.Scopes...)
	}
	f.Set("days", strconv.Itoa(partnerapp.UsualDays))
	more, err := v.drawParts(app)
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("app.link"), Head: v.T("app.of", "name", app.Name), Lead: v.state(app), Form: f}, appBody(v, f, app, more))
}

func (v *pageRequest) act() (err error) {
	f, told := v.Form(), v.T("care.saved")
	switch what := f.Value("buat"); what {
	case "matikan", "cabut":
		id := ""
		if told = v.T("app.switched.off"); what == "cabut" {
			id, told = cmp.Or(f.Value("kunci"), "?"), v.T("app.key.ended") // without an id all would end
		}
		_, err = v.Apps.Revoke(v.Ctx, v.By, v.code(), id)
	case "loket":
		_, err = v.Apps.AddToken(v.Ctx, v.By, v.code(), partnerapp.NewAppToken{Through: cmp.Or(f.Trim("through"), "?")})
	case "kunci":
		return v.giveKey(f)
	default:
		terms := partnerapp.AppTerms{Purpose: f.Trim("purpose"), Scopes: ui.Chosen[partnerapp.Scope](f, "scopes")}
		if _, err = v.Apps.SetTerms(v.Ctx, v.By, v.code(), terms); err == nil && what == "sambung" {
			return v.giveKey(f)
		}
	}
	return v.Finish(f, err, v.showApp, appPath(v.code()), told)
}

// giveKey shows the secret in its answer, since it is kept nowhere.
func (v *pageRequest) giveKey(f *ui.Form) error {
	days, _ := strconv.Atoi(f.Value("days")) // 0 is the usual time
	app, err := v.Apps.AddToken(v.Ctx, v.By, v.code(), partnerapp.NewAppToken{Days: days})
	if err != nil {
		return v.ShowFaults(f, err, v.showApp)
	}
	key := app.Tokens[len(app.Tokens)-1]
	replaces := slices.ContainsFunc(app.Tokens, func(t partnerapp.AppToken) bool { return t.Through == "" && t.ID != key.ID })
	return v.Show(ui.PageProps{Title: v.T("app.key.new"), Head: v.T("app.key.for", "name", app.Name), Lead: v.T("app.key.once")}, keyBody(v, app, key, replaces))
}
