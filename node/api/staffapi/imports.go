package staffapi

import (
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"serasi/node/domain"
	"serasi/node/office/importexport"
)

// importWait is how long getImport waits for work under way to end.
const importWait = 2 * time.Second

// ImportCalls returns the calls about importing tables.
func ImportCalls(imports *importexport.Service) Calls {
	return func(a *API) { importCalls{a, imports}.importRoutes() }
}

type importCalls struct {
	*API
	imports *importexport.Service
}

func (a importCalls) importRoutes() {
	r, imports := a.chapter("imports"), a.imports
	importETag := etag(func(u importexport.Upload) uint64 { return u.Version })
	tableForm := form(map[string]*huma.Schema{
		"kind": {Type: huma.TypeString, Description: "people (if left out), partners, staff, houses, plans, documents or programmes"},
		"file": {Type: huma.TypeString, Format: "binary"},
	}, "file")
	r.post("/imports", "uploadTable", domain.PrepareImport, created, streams, tableForm, importETag).does(
		"Upload a table (XLSX, ODS, CSV, HTML; for documents a ZIP) of at most 25 MiB; a form with kind, then file. Nothing is opened yet",
		noInput(a.uploadTable))
	r.get("/imports", "listImports", domain.PrepareImport).does("All imports, newest first", passActor(imports.Uploads))
	r.get("/imports/{import}", "getImport", domain.PrepareImport, importETag).does("One import; waits a moment for work under way",
		noInput(func(c call) (importexport.Upload, error) {
			return imports.Get(c, c.by, c.importID(), importexport.GetOptions{Wait: importWait, People: true})
		}))
	r.get("/imports/{import}/rows", "listImportRows", domain.PrepareImport).does("Its rows, with what was understood and what is wrong",
		withParams(func(c call, q importRowsQuery) (domain.Page[importexport.ImportRow], error) {
			page, err := imports.Rows(c, c.by, c.importID(), q.State, q.Cursor, q.Limit)
			for i := 0; q.Detail == "brief" && i < len(page.Items); i++ {
				page.Items[i] = page.Items[i].Brief()
			}
			return page, err
		}))
	r.get("/import-template", "getImportTemplate", domain.PrepareImport, streams).does("An empty workbook for a kind of import",
		withParams(func(c call, q importTemplateQuery) (download, error) {
			return sendFile(imports.Template(c, c.by, q.Kind, c.lang))
		}))
	r.get("/imports/{import}/corrections", "getImportCorrections", domain.PrepareImport, streams).does(
		"The refused and marked rows that were not imported, as a file to correct and upload again",
		noInput(func(c call) (download, error) { return sendFile(imports.Corrections(c, c.by, c.importID(), c.lang)) }))
	r.post("/imports/{import}/mapping", "mapImport", domain.PrepareImport, ifMatch, importETag).does(
		"Say what the columns are and answer the questions; a dry run of every row begins and writes nothing",
		withBody(func(c call, b mapImportInBody) (importexport.Upload, error) {
			return imports.Map(c, c.by, c.importID(), c.version, b.mapping())
		}))
	r.post("/imports/{import}/run", "runImport", domain.Import, ifMatch, importETag).does(
		"Open a case for each good row; goes on by itself, also after a restart",
		withBody(func(c call, b runImportInBody) (importexport.Upload, error) {
			return imports.Start(c, c.by, c.importID(), c.version, importexport.RunChoice(b))
		}))
	r.post("/imports/{import}/undo", "undoImport", domain.Import, ifMatch, importETag).does(
		"Take back the cases that nobody has touched since; the others stay, with why", passIDVersion(imports.Undo))
	r.delete("/imports/{import}", "discardImport", domain.PrepareImport, ifMatch).does("Throw the upload away; cases it opened stay",
		noInput(func(c call) (noContent, error) { return done(imports.Discard(c, c.by, c.importID(), c.version)) }))
}

func (a importCalls) uploadTable(c call) (u importexport.Upload, err error) {
	boundary, ok := formBoundary(c.media)
	if !ok {
		return u, httpProblem(http.StatusUnsupportedMediaType, "send the table as "+multipartType)
	}
	parts, sum := multipart.NewReader(c.body, boundary), newFormSum()
	part, err := parts.NextPart()
	var kind []byte
	if err == nil && part.FormName() == "kind" {
		if kind, err = io.ReadAll(io.LimitReader(sum.file("kind", part), maxField)); err == nil {
			part, err = parts.NextPart()
		}
	}
	switch {
	case errors.Is(err, io.EOF):
		return u, fault("body.file", "is missing")
	case err != nil:
		return u, formError(err)
	case part.FormName() != "file":
		return u, fault("body."+plainLocation(part.FormName()), "unexpected property; the form has file")
	}
	u, err = a.imports.Upload(c, c.by, string(kind), part.FileName(), &lastPart{from: sum.file("file", part), rest: parts})
	c.digest = sum.end()
	return u, err
}

func (b mapImportInBody) mapping() importexport.Mapping {
	m := importexport.Mapping{Targets: into[[]importexport.Target](b.Targets), Sheets: b.Sheets, DayOrder: b.DayOrder, Words: b.Words, Answers: b.Answers}
	m.Defaults = importexport.ImportDefaults{
		Urgency: domain.Urgency(b.Urgency),
		Basis:   domain.Basis(b.Basis),
		Cluster: b.Cluster,
		Source:  b.Source,
		Unit:    b.Unit,
		Lead:    domain.UserID(b.Lead),
	}
	return m
}

type importRowsQuery struct {
	State  string `query:"state" enum:"good,bad,double,opened,undone,kept,aside,ready,marked,news,known,undecided"`
	Limit  int    `query:"limit" minimum:"1" maximum:"1000" doc:"Without it 25"`
	Cursor string `query:"cursor" maxLength:"1000" doc:"next of the page before"`
	Detail string `query:"detail" enum:"whole,brief" doc:"brief: rows that were understood come without their cells and values"`
}

type mapImportInBody struct {
	Targets []string `json:"targets" doc:"One for each column; empty: left out" maxItems:"300"`
	Urgency string   `json:"urgency" doc:"Of rows that do not say it"`
	Basis   string   `json:"basis"`
	Cluster string   `json:"cluster,omitempty"`
	Source  string   `json:"source,omitempty"`
	Unit    string   `json:"unit,omitempty"`
	Lead    string   `json:"lead,omitempty" doc:"Id of the account that gets the cases"`

	Sheets   []int                       `json:"sheets,omitempty" maxItems:"100" doc:"The sheets to take, from 0; left out: as the import has them"`
	DayOrder string                      `json:"dayOrder,omitempty" doc:"day or month: which comes first in the unsure columns"`
	Words    []importexport.WordMeaning  `json:"words,omitempty" maxItems:"2100" doc:"Words to teach; later imports know them too"`
	Answers  []importexport.ImportAnswer `json:"answers,omitempty" maxItems:"900" doc:"To the questions of the import. They set the targets that belong to them, and are remembered for tables with the same headings"`
}

type runImportInBody struct {
	Doubles   bool `json:"doubles,omitempty" doc:"Open those too who may be registered already"`
	OnlyReady bool `json:"onlyReady,omitempty" doc:"Hold marked rows back, to correct them first"`
}

type importTemplateQuery struct {
	Kind string `query:"kind" enum:"people,partners,staff,houses,plans,documents,programmes"`
}
