package api

import (
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"serasi/node/casework"
	"serasi/node/exchange"
)

// importWait is how long getImport waits for work under way to end.
const importWait = 2 * time.Second

func (a *API) importRoutes() {
	r, imports := a.chapter("imports"), a.cfg.Imports
	importETag := etag(func(u exchange.Upload) uint64 { return u.Version })
	tableForm := form(map[string]*huma.Schema{"file": {Type: huma.TypeString, Format: "binary"}}, "file")
	r.post("/imports", "uploadTable", created, streams, tableForm, importETag).does(
		"Upload a table of people and cases, CSV or XLSX of at most 10 MiB; a form with file. Nothing is opened yet",
		noInput(a.uploadTable))
	r.get("/imports", "listImports").does("All imports, newest first", passActor(imports.Uploads))
	r.get("/imports/{import}", "getImport", importETag).does("One import; waits a moment for work under way",
		noInput(func(c call) (exchange.Upload, error) { return imports.Get(c, c.by, c.importID(), importWait) }))
	r.get("/imports/{import}/rows", "listImportRows").does("Its rows, 25 a page, with what is wrong with each cell",
		withParams(func(c call, q importRowsQuery) (casework.Page[exchange.ImportRow], error) {
			return imports.Rows(c, c.by, c.importID(), q.State, q.Cursor)
		}))
	r.post("/imports/{import}/mapping", "mapImport", ifMatch, importETag).does(
		"Say what the columns are; a dry run of every row begins and writes nothing",
		withBody(func(c call, b mapImportInBody) (exchange.Upload, error) {
			return imports.Map(c, c.by, c.importID(), c.version, b.mapping())
		}))
	r.post("/imports/{import}/run", "runImport", ifMatch, importETag).does(
		"Open a case for each good row; goes on by itself, also after a restart",
		withBody(func(c call, b runImportInBody) (exchange.Upload, error) {
			return imports.Start(c, c.by, c.importID(), c.version, b.Doubles)
		}))
	r.post("/imports/{import}/undo", "undoImport", ifMatch, importETag).does(
		"Take back the cases that nobody has touched since; the others stay, with why", passIDVersion(imports.Undo))
	r.delete("/imports/{import}", "discardImport", ifMatch).does("Throw the upload away; cases it opened stay",
		noInput(func(c call) (noContent, error) { return done(imports.Discard(c, c.by, c.importID(), c.version)) }))
}

func (a *API) uploadTable(c call) (u exchange.Upload, err error) {
	boundary, ok := formBoundary(c.media)
	if !ok {
		return u, httpProblem(http.StatusUnsupportedMediaType, "send the table as "+multipartType)
	}
	parts, sum := multipart.NewReader(c.body, boundary), newFormSum()
	part, err := parts.NextPart()
	switch {
	case errors.Is(err, io.EOF):
		return u, fault("body.file", "is missing")
	case err != nil:
		return u, formError(err)
	case part.FormName() != "file":
		return u, fault("body."+plainLocation(part.FormName()), "unexpected property; the form has file")
	}
	u, err = a.cfg.Imports.Upload(c, c.by, part.FileName(), &lastPart{from: sum.file("file", part), rest: parts})
	c.digest = sum.end()
	return u, err
}

func (b mapImportInBody) mapping() exchange.Mapping {
	return exchange.Mapping{Targets: into[[]exchange.Target](b.Targets), Defaults: exchange.ImportDefaults{
		Urgency: casework.Urgency(b.Urgency),
		Basis:   casework.Basis(b.Basis),
		Cluster: b.Cluster,
		Source:  b.Source,
		Unit:    b.Unit,
		Lead:    casework.UserID(b.Lead),
	}}
}

type importRowsQuery struct {
	State  string `query:"state" enum:"good,bad,double,opened,undone,kept"`
	Cursor string `query:"cursor" maxLength:"20" doc:"next of the page before"`
}

type mapImportInBody struct {
	Targets []string `json:"targets" doc:"One for each column; empty: left out" maxItems:"100"`
	Urgency string   `json:"urgency" doc:"Of rows that do not say it"`
	Basis   string   `json:"basis"`
	Cluster string   `json:"cluster,omitempty"`
	Source  string   `json:"source,omitempty"`
	Unit    string   `json:"unit,omitempty"`
	Lead    string   `json:"lead,omitempty" doc:"Id of the account that gets the cases"`
}

type runImportInBody struct {
	Doubles bool `json:"doubles,omitempty" doc:"Open those too who may be registered already"`
}
