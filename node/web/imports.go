package web

import (
	"cmp"
	"context"
	"mime"
	"net/http"
	"strconv"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/exchange"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) importRoutes() {
	s.page("GET /impor", unfilled((*visit).importsForm), "listImports", casework.PrepareImport)
	s.upload("POST /impor", (*visit).uploadTable, "uploadTable", casework.PrepareImport)
	s.page("GET /impor/templat", (*visit).importTemplate, "getImportTemplate", casework.PrepareImport)
	s.page("GET /impor/{impor}/perbaikan", (*visit).importCorrections, "getImportCorrections", casework.PrepareImport)
	s.page("GET /impor/{impor}", (*visit).importPage, "getImport", casework.PrepareImport)
	s.page("GET /impor/{impor}/kolom", (*visit).mappingPage, "getImport", casework.PrepareImport)
	s.page("POST /impor/{impor}/kolom", (*visit).mapImport, "mapImport", casework.PrepareImport)
	s.page("GET /impor/{impor}/baris", (*visit).importRowsPage, "listImportRows", casework.PrepareImport)
	s.page("POST /impor/{impor}/jalankan", (*visit).runImport, "runImport", casework.Import)
	s.page("POST /impor/{impor}/batalkan", (*visit).undoImport, "undoImport", casework.Import)
	s.page("POST /impor/{impor}/buang", (*visit).discardImport, "discardImport", casework.PrepareImport)
	s.page("GET /kasus/{id}/arsip", (*visit).archivePage, OnlyForm, casework.Export, casework.KeepPrivacy)
	s.upload("POST /kasus/{id}/arsip", (*visit).archive, "archiveCase", casework.Export, casework.KeepPrivacy)
	s.page("GET /laporan/{bulan}/register", (*visit).registerPage, OnlyForm, casework.ReadReport)
	s.page("POST /laporan/{bulan}/register", (*visit).feedRegister, "feedRegister", casework.ReadReport, casework.FeedRegister)
	s.setting("/impor", (*visit).importsState)
}

func (v *visit) importID() exchange.ImportID { return exchange.ImportID(v.part("impor")) }

func importPath(id exchange.ImportID, parts ...string) string {
	return strings.Join(append([]string{"/impor", string(id)}, parts...), "/")
}

func (v *visit) importsForm(f *ui.Form) error {
	list, err := v.cfg.Imports.Uploads(v.ctx, v.by)
	if err != nil {
		return err
	}
	if kind := v.importKind(); kind != exchange.OfPeople {
		f.Action = "/impor?jenis=" + kind
	}
	return v.show(ui.PageProps{Title: v.t("import.title"), Lead: v.t("import.what"), Form: f}, importsBody(v, f, list))
}

func (v *visit) uploadTable() error {
	f := v.plain()
	if v.sent == nil {
		f.Faults = []casework.Fault{{Field: "file", Words: v.t("import.file.missing")}}
		return v.importsForm(f)
	}
	u, err := v.cfg.Imports.Upload(v.ctx, v.by, v.importKind(), v.sent.name, v.sent)
	return v.finish(f, err, v.importsForm, importPath(u.ID, "kolom"), "")
}

// importPatience is how long a page waits for the node to be done.
const importPatience = 1500 * time.Millisecond

func (v *visit) importPage() error {
	u, err := v.cfg.Imports.Get(v.ctx, v.by, v.importID(), importPatience)
	if err != nil {
		return err
	}
	if u.State == exchange.ImportMapping {
		return v.to(importPath(u.ID, "kolom"))
	}
	first, err := v.cfg.Imports.Rows(v.ctx, v.by, u.ID, "", "", 5)
	if err != nil {
		return err
	}
	lead := words.Dotted(v.t("import.kind."+u.Holds()), words.N(v.ctx, "import.count", u.Rows), u.ByName)
	page := ui.PageProps{Title: v.t("import.one"), Head: u.Name, Lead: lead}
	if u.Working() && v.query("diam") == "" {
		page.Again = 3
	}
	return v.show(page, importBody(u, first.Items, page.Again > 0))
}

// importReloadAct can stop the reloading, which would interrupt a screen reader.
func importReloadAct(ctx context.Context, u exchange.Upload, reloads bool) ui.Act {
	if reloads {
		return ui.GoTo(importPath(u.ID)+"?diam=1", words.T(ctx, "import.refresh.stop"))
	}
	return ui.GoTo(importPath(u.ID)+"?diam=1", words.T(ctx, "import.refresh")).Filled()
}

func (v *visit) mappingPage() error {
	f := v.plain()
	u, err := v.cfg.Imports.Get(v.ctx, v.by, v.importID(), 0)
	if err != nil {
		return err
	}
	for i, t := range u.Targets {
		f.Set("targets."+strconv.Itoa(i), string(t))
	}
	f.Set("defaults.urgency", string(u.Defaults.Urgency))
	f.Set("defaults.basis", string(u.Defaults.Basis))
	f.Set("defaults.cluster", u.Defaults.Cluster)
	f.Set("defaults.source", u.Defaults.Source)
	f.Set("defaults.unit", u.Defaults.Unit)
	f.Set("dayOrder", u.DayOrder)
	for i, s := range u.Sheets {
		if s.Left == "" {
			f.Values.Add("sheets", strconv.Itoa(i))
		}
	}
	for i, w := range u.Words {
		f.Set("words."+strconv.Itoa(i), w.Code)
	}
	for i, q := range u.Questions {
		if q.About == exchange.AskDay {
			f.SetDate(answerField(i), q.Answer)
		} else {
			f.Set(answerField(i), q.Answer)
		}
	}
	f.SetVersion(u.Version)
	return v.mappingForm(f, u)
}

func (v *visit) mappingForm(f *ui.Form, u exchange.Upload) error {
	if u.State != exchange.ImportMapping && u.State != exchange.ImportChecked {
		return v.to(importPath(u.ID))
	}
	page, err := v.cfg.Imports.Rows(v.ctx, v.by, u.ID, "", "", 4)
	if err != nil {
		return err
	}
	lead := v.t("import.columns.what", "name", u.Name, "rows", words.Of(v.ctx).Int(u.Rows))
	return v.show(ui.PageProps{Title: v.t("import.columns"), Lead: lead, Form: f}, mappingBody(v, f, u, page.Items))
}

func (v *visit) mapImport() error {
	f := v.plain()
	u, err := v.cfg.Imports.Get(v.ctx, v.by, v.importID(), 0)
	if err != nil {
		return err
	}
	m := exchange.Mapping{Defaults: ui.Read[exchange.ImportDefaults](f.Under("defaults."))}
	m.Defaults.Lead = u.Defaults.Lead // the page does not offer it
	for i := range u.Headings {
		m.Targets = append(m.Targets, exchange.Target(f.Value("targets."+strconv.Itoa(i))))
	}
	if m.DayOrder = f.Value("dayOrder"); !u.OfPeople() {
		m.Defaults = u.Defaults
	}
	if f.Value("sheetsAsked") != "" {
		m.Sheets = []int{}
	}
	for i := range u.Sheets {
		if f.Has("sheets", strconv.Itoa(i)) {
			m.Sheets = append(m.Sheets, i)
		}
	}
	for i, w := range u.Words {
		if name := "words." + strconv.Itoa(i); f.Values.Has(name) {
			w.Code = f.Value(name)
		}
		m.Words = append(m.Words, w)
	}
	for i, q := range u.Questions {
		m.Answers = append(m.Answers, exchange.ImportAnswer{Key: q.Key, Answer: cmp.Or(f.Value(answerField(i)), f.Date(answerField(i)), q.Answer)})
	}
	_, err = v.cfg.Imports.Map(v.ctx, v.by, u.ID, v.version(), m)
	return v.finish(f, err, func(f *ui.Form) error { return v.mappingForm(f, u) }, importPath(u.ID), "")
}

func (v *visit) runImport() error {
	f := v.plain()
	u, err := v.cfg.Imports.Start(v.ctx, v.by, v.importID(), v.version(), exchange.RunChoice{
		Doubles:   f.Value("doubles") == "1",
		OnlyReady: f.Value("onlyReady") == "1",
	})
	return v.pressed(err, importPath(u.ID), "")
}

func (v *visit) undoImport() error {
	u, err := v.cfg.Imports.Undo(v.ctx, v.by, v.importID(), v.version())
	return v.pressed(err, importPath(u.ID), "")
}

func (v *visit) discardImport() error {
	err := v.cfg.Imports.Discard(v.ctx, v.by, v.importID(), v.version())
	return v.pressed(err, "/impor", v.t("import.discarded"))
}

func (v *visit) importRowsPage() error {
	u, err := v.cfg.Imports.Get(v.ctx, v.by, v.importID(), 0)
	if err != nil {
		return err
	}
	page, err := v.cfg.Imports.Rows(v.ctx, v.by, u.ID, v.query("keadaan"), v.query("dari"), 0)
	return v.present(err, ui.PageProps{Title: v.t("import.rows"), Lead: u.Name}, importRowsBody(v, u, page))
}

func (v *visit) importTemplate() error {
	return v.sendMade(v.cfg.Imports.Template(v.ctx, v.by, v.importKind(), words.Lang(v.ctx)))
}

func (v *visit) importCorrections() error {
	return v.sendMade(v.cfg.Imports.Corrections(v.ctx, v.by, v.importID(), words.Lang(v.ctx)))
}

func (v *visit) archivePage() error {
	if !v.may(casework.ReadCase) && v.may(casework.KeepPrivacy) { // a privacy officer who returns after giving the person a copy
		return v.to(v.casePath("privasi"))
	}
	o, err := v.cfg.Cases.Get(v.ctx, v.by, v.caseID())
	if err != nil {
		return err
	}
	_, restricted, err := v.cfg.People.Restriction(v.ctx, v.by, v.caseID())
	return v.present(err, ui.PageProps{Title: v.t("archive.title")}, archiveBody(v, o, restricted))
}

func (v *visit) archive() error {
	a, err := v.cfg.Imports.Archive(v.ctx, v.by, v.caseID(), v.plain().Value("kind"))
	if err != nil {
		return err
	}
	h := v.w.Header()
	h.Set("Content-Type", a.Media)
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": a.Name}))
	if err := a.Write(v.w); err != nil {
		v.cfg.Log.Error("an archive broke off", "request", v.id, "err", err)
		panic(http.ErrAbortHandler) // so that the browser does not keep a partial archive as complete
	}
	return nil
}

// registerPage offers what a central register is fed with.
func (v *visit) registerPage() error {
	f := v.plain()
	f.Set("people", "no")
	return v.registerForm(f)
}

func (v *visit) registerForm(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("register.title", "month", monthName(v.ctx, v.month())), Form: f}, registerBody(v, f))
}

func (v *visit) feedRegister() error {
	f := v.plain()
	file, err := v.cfg.Imports.Feed(v.ctx, v.by, exchange.FeedOrder{
		Month:  v.month(),
		People: f.Value("people") == "yes",
		Format: f.Value("format"),
		Basis:  f.Trim("basis"),
		Reason: f.Trim("reason"),
	})
	if err != nil {
		return v.showFaults(f, err, v.registerForm)
	}
	return v.send(file)
}

func archiveForm(id casework.CaseID) *ui.Form {
	f := formTo("/kasus/" + string(id) + "/arsip")
	f.Set("kind", exchange.WholeCase)
	return f
}
