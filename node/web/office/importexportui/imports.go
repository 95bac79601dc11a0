package importexportui

import (
	"cmp"
	"context"
	"mime"
	"net/http"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func importRoutes(r router) {
	r.Page("GET /impor", web.Unfilled((*pageRequest).importsForm), "listImports", domain.PrepareImport)
	r.Upload("POST /impor", (*pageRequest).uploadTable, "uploadTable", domain.PrepareImport)
	r.Page("GET "+earlierPath, web.Unfilled((*pageRequest).earlierImportsForm), "listEarlierImports", domain.PrepareImport)
	r.Page("POST "+earlierPath, (*pageRequest).repairEarlierImports, "repairEarlierImports", domain.Import)
	r.Page("GET /impor/templat", (*pageRequest).importTemplate, "getImportTemplate", domain.PrepareImport)
	r.Page("GET /impor/{impor}/perbaikan", (*pageRequest).importCorrections, "getImportCorrections", domain.PrepareImport)
	r.Page("GET /impor/{impor}", (*pageRequest).importPage, "getImport", domain.PrepareImport)
	r.Page("GET /impor/{impor}/kolom", (*pageRequest).mappingPage, "getImport", domain.PrepareImport)
	r.Page("POST /impor/{impor}/kolom", (*pageRequest).mapImport, "mapImport", domain.PrepareImport)
	r.Page("GET /impor/{impor}/baris", (*pageRequest).importRowsPage, "listImportRows", domain.PrepareImport)
	r.Page("POST /impor/{impor}/jalankan", (*pageRequest).runImport, "runImport", domain.Import)
	r.Page("POST /impor/{impor}/batalkan", (*pageRequest).undoImport, "undoImport", domain.Import)
	r.Page("POST /impor/{impor}/buang", (*pageRequest).discardImport, "discardImport", domain.PrepareImport)
	r.Page("GET /kasus/{id}/arsip", (*pageRequest).archivePage, web.OnlyForm, domain.Export, domain.KeepPrivacy)
	r.Upload("POST /kasus/{id}/arsip", (*pageRequest).archive, "archiveCase", domain.Export, domain.KeepPrivacy)
	r.Page("GET /laporan/{bulan}/register", (*pageRequest).registerPage, web.OnlyForm, domain.ReadReport)
	r.Page("POST /laporan/{bulan}/register", (*pageRequest).feedRegister, "feedRegister", domain.ReadReport, domain.FeedRegister)
	r.Setting("/impor", (*pageRequest).importsState)
}

func (v *pageRequest) importID() importexport.ImportID { return importexport.ImportID(v.Part("impor")) }

func importPath(id importexport.ImportID, parts ...string) string {
	return strings.Join(append([]string{"/impor", string(id)}, parts...), "/")
}

func (v *pageRequest) importsForm(f *ui.Form) error {
	list, err := v.Imports.Uploads(v.Ctx, v.By)
	if err != nil {
		return err
	}
	if kind := v.importKind(); kind != importexport.OfPeople {
		f.Action = "/impor?jenis=" + kind
	}
	return v.Show(ui.PageProps{Title: v.T("import.title"), Lead: v.T("import.what"), Form: f}, importsBody(v, f, list))
}

func (v *pageRequest) uploadTable() error {
	f := v.Form()
	if v.Upload == nil {
		f.FieldErrors = []domain.FieldError{{Field: "file", Words: v.T("import.file.missing")}}
		return v.importsForm(f)
	}
	u, err := v.Imports.Upload(v.Ctx, v.By, v.importKind(), v.Upload.Name, v.Upload)
	return v.Finish(f, err, v.importsForm, importPath(u.ID, "kolom"), "")
}

// importPatience is how long a page waits for the node to be done.
const importPatience = 1500 * time.Millisecond

func (v *pageRequest) importPage() error {
	u, err := v.Imports.Get(v.Ctx, v.By, v.importID(), importexport.GetOptions{Wait: importPatience})
	if err != nil {
		return err
	}
	if u.State == importexport.ImportMapping {
		return v.Redirect(importPath(u.ID, "kolom"))
	}
	rows, err := v.readPreview(u)
	if err != nil {
		return err
	}
	lead := i18n.Dotted(v.T("import.kind."+u.Holds()), i18n.N(v.Ctx, "import.count", u.Rows), u.ByName)
	page := ui.PageProps{Title: v.T("import.one"), Head: u.Name, Lead: lead}
	if u.Working() && v.Query("diam") == "" {
		page.Again = 3
	}
	return v.Show(page, importBody(u, rows, page.Again > 0))
}

// importReloadAct can stop the reloading, which would interrupt a screen reader.
func importReloadAct(ctx context.Context, u importexport.Upload, reloads bool) ui.Act {
	if reloads {
		return ui.GoTo(importPath(u.ID)+"?diam=1", i18n.T(ctx, "import.refresh.stop"))
	}
	return ui.GoTo(importPath(u.ID)+"?diam=1", i18n.T(ctx, "import.refresh")).Filled()
}

func (v *pageRequest) mappingPage() error {
	f := v.Form()
	u, err := v.Imports.Get(v.Ctx, v.By, v.importID(), importexport.GetOptions{People: true})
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
	f.Set("defaults.lead", string(u.Defaults.Lead))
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
		if q.About == importexport.AskDay {
			f.SetDate(answerField(i), q.Answer)
		} else {
			f.Set(answerField(i), q.Answer)
		}
	}
	f.SetVersion(u.Version)
	return v.mappingForm(f, u)
}

func (v *pageRequest) mappingForm(f *ui.Form, u importexport.Upload) error {
	if u.State != importexport.ImportMapping && u.State != importexport.ImportChecked {
		return v.Redirect(importPath(u.ID))
	}
	page, err := v.Imports.Rows(v.Ctx, v.By, u.ID, "", "", 4)
	if err != nil {
		return err
	}
	lead := v.T("import.columns.what", "name", u.Name, "rows", i18n.Of(v.Ctx).Int(u.Rows))
	return v.Show(ui.PageProps{Title: v.T("import.columns"), Lead: lead, Form: f}, mappingBody(v, f, u, page.Items))
}

func (v *pageRequest) mapImport() error {
	f := v.Form()
	u, err := v.Imports.Get(v.Ctx, v.By, v.importID(), importexport.GetOptions{})
	if err != nil {
		return err
	}
	m := importexport.Mapping{Defaults: ui.Read[importexport.ImportDefaults](f.Under("defaults."))}
	for i := range u.Headings {
		m.Targets = append(m.Targets, importexport.Target(f.Value("targets."+strconv.Itoa(i))))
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
		answer := cmp.Or(f.Trim(typedAnswerField(i)), f.Value(answerField(i)), f.Date(answerField(i)), q.Answer)
		m.Answers = append(m.Answers, importexport.ImportAnswer{Key: q.Key, Answer: answer})
	}
	_, err = v.Imports.Map(v.Ctx, v.By, u.ID, v.Version(), m)
	return v.Finish(f, err, v.refusedMappingForm, importPath(u.ID), "")
}

// refusedMappingForm reads the import again, so that the audit trail has only the cases that a page has shown.
func (v *pageRequest) refusedMappingForm(f *ui.Form) error {
	u, err := v.Imports.Get(v.Ctx, v.By, v.importID(), importexport.GetOptions{People: true})
	if err != nil {
		return err
	}
	return v.mappingForm(f, u)
}

func (v *pageRequest) runImport() error {
	f := v.Form()
	u, err := v.Imports.Start(v.Ctx, v.By, v.importID(), v.Version(), importexport.RunChoice{
		Doubles:   f.Value("doubles") == "1",
		OnlyReady: f.Value("onlyReady") == "1",
	})
	return v.Pressed(err, importPath(u.ID), "")
}

func (v *pageRequest) undoImport() error {
	u, err := v.Imports.Undo(v.Ctx, v.By, v.importID(), v.Version())
	return v.Pressed(err, importPath(u.ID), "")
}

func (v *pageRequest) discardImport() error {
	err := v.Imports.Discard(v.Ctx, v.By, v.importID(), v.Version())
	return v.Pressed(err, "/impor", v.T("import.discarded"))
}

func (v *pageRequest) importRowsPage() error {
	u, err := v.Imports.Get(v.Ctx, v.By, v.importID(), importexport.GetOptions{})
	if err != nil {
		return err
	}
	page, err := v.Imports.Rows(v.Ctx, v.By, u.ID, v.Query("keadaan"), v.Query("dari"), 0)
	return v.Present(err, ui.PageProps{Title: v.T("import.rows"), Lead: u.Name}, importRowsBody(v, u, page))
}

func (v *pageRequest) importTemplate() error {
	return v.SendMade(v.Imports.Template(v.Ctx, v.By, v.importKind(), i18n.Lang(v.Ctx)))
}

func (v *pageRequest) importCorrections() error {
	return v.SendMade(v.Imports.Corrections(v.Ctx, v.By, v.importID(), i18n.Lang(v.Ctx)))
}

func (v *pageRequest) archivePage() error {
	if !v.May(domain.ReadCase) && v.May(domain.KeepPrivacy) { // a privacy officer who returns after giving the person a copy
		return v.Redirect(v.CasePath("privasi"))
	}
	o, err := v.Cases.Get(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	_, restricted, err := v.Privacy.Restriction(v.Ctx, v.By, v.CaseID())
	return v.Present(err, ui.PageProps{Title: v.T("archive.title")}, archiveBody(v, o, restricted))
}

func (v *pageRequest) archive() error {
	a, err := v.Imports.Archive(v.Ctx, v.By, v.CaseID(), v.Form().Value("kind"))
	if err != nil {
		return err
	}
	h := v.Response.Header()
	h.Set("Content-Type", a.Media)
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": a.Name}))
	if err := a.Write(v.Response); err != nil {
		v.Log.Error("an archive broke off", "request", v.RequestID, "err", err)
		panic(http.ErrAbortHandler) // so that the browser does not keep a partial archive as complete
	}
	return nil
}

// registerPage offers what a central register is fed with.
func (v *pageRequest) registerPage() error {
	f := v.Form()
	f.Set("people", "no")
	return v.registerForm(f)
}

func (v *pageRequest) registerForm(f *ui.Form) error {
	month := reportparts.MonthName(v.Ctx, reportparts.MonthInPath(v.PageRequest))
	return v.Show(ui.PageProps{Title: v.T("register.title", "month", month), Form: f}, registerBody(v, f))
}

func (v *pageRequest) feedRegister() error {
	f := v.Form()
	file, err := v.Imports.Feed(v.Ctx, v.By, importexport.FeedOrder{
		Month:  reportparts.MonthInPath(v.PageRequest),
		People: f.Value("people") == "yes",
		Format: f.Value("format"),
		Basis:  f.Trim("basis"),
		Reason: f.Trim("reason"),
	})
	if err != nil {
		return v.ShowFaults(f, err, v.registerForm)
	}
	return v.Send(file)
}

func archiveForm(id domain.CaseID) *ui.Form {
	f := web.FormTo("/kasus/" + string(id) + "/arsip")
	f.Set("kind", importexport.WholeCase)
	return f
}

// columnNames are the headings of some columns of an import.
func columnNames(u importexport.Upload, columns []int) string {
	return strings.Join(sliceutil.Map(columns, func(n int) string { return columnLabel(u, n) }), ", ")
}

func (v *pageRequest) importsState() (ui.Setting, error) {
	all, err := v.Imports.Uploads(v.Ctx, v.By)
	return v.CountedSetting("settings.imports", len(all), ""), err
}
