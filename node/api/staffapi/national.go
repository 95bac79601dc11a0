package staffapi

import (
	"errors"
	"io"
	"mime/multipart"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"serasi/node/domain"
	"serasi/node/office/report/national"
	"serasi/node/platform/access"
)

// NationalCalls returns the calls about the sums of the whole country.
func NationalCalls(country *national.Service) Calls {
	return func(a *API) { nationalRoutes(a.chapter("national"), country) }
}

func nationalRoutes(r chapter, country *national.Service) {
	r.get("/national", "getLatestCountry", access.ReadNational).does("The whole country in the last month of which anything was reported",
		noInput(func(c call) (national.Country, error) { return country.Country(c, c.by, "") }))
	r.get("/national/{month}", "getCountry", access.ReadNational).does(
		"The whole country in one month, quarter or year: sums, trend, routes, and who is missing",
		passID(country.Country))
	r.get("/national/{month}/columns", "listCountryColumns", access.ReadNational).does("What each figure means",
		noInput(func(c call) (domain.Page[national.Column], error) {
			return onePage(country.Columns(c, c.by, c.month(), c.lang))
		}))
	r.get("/national/{month}/file", "downloadCountry", access.ReadNational, streams).does("The month as CSV or XLSX, with what each column means",
		withParams(func(c call, q countryFileQuery) (download, error) {
			return sendFile(country.Download(c, c.by, c.month(), q.Format, c.lang))
		}))
	r.get("/national/{month}/statements", "downloadCountryStatements", access.ReadNational, streams).does(
		"All statements of the month as they were signed, for serasi national verify",
		noInput(func(c call) (download, error) { return sendFile(country.Proof(c, c.by, c.month())) }))
	r.get("/national/{month}/own", "getOwnMonth", domain.ReadReport).does("What this balai has told of a month, and what a correction would tell",
		passID(country.Own))
	r.post("/national/{month}/correction", "correctOwnMonth", domain.SignReport).does("Send that correction; hash is that of the one that was seen",
		withBody(func(c call, b correctMonthInBody) (national.OwnMonth, error) {
			return country.Correct(c, c.by, c.month(), b.Hash)
		}))
	countryTableRoutes(r, country)
}

func countryTableRoutes(r chapter, country *national.Service) {
	r.get("/national/{month}/blank", "getBlankBalaiTable", access.ReadNational, streams).does("An empty table with a row for each balai that is missing",
		withParams(func(c call, q countryFileQuery) (download, error) {
			return sendFile(country.Blank(c, c.by, c.month(), q.Format, c.lang))
		}))
	r.post("/national/{month}/tables", "enterBalaiTables", domain.SignReport).does("Enter the month of balai that have no node; again, it is a correction",
		withBody(func(c call, b balaiTablesInBody) (domain.Page[national.CountryBalai], error) {
			return onePage(country.Enter(c, c.by, c.month(), b.Tables))
		}))
	fileForm := form(map[string]*huma.Schema{"file": {Type: huma.TypeString, Format: "binary"}}, "file")
	r.post("/national/{month}/tables/file", "uploadBalaiTables", domain.SignReport, streams, fileForm).does("The same from the empty table, filled in",
		noInput(func(c call) (domain.Page[national.CountryBalai], error) {
			return onePage(uploadBalaiTables(c, country))
		}))
	r.post("/national/{month}/withdrawal", "withdrawBalaiTable", domain.SignReport).does("Take back a table that was entered by mistake",
		withBody(func(c call, b withdrawTableInBody) (noContent, error) {
			return done(country.Withdraw(c, c.by, c.month(), b.Balai))
		}))
}

func uploadBalaiTables(c call, country *national.Service) ([]national.CountryBalai, error) {
	boundary, ok := formBoundary(c.media)
	if !ok {
		return nil, httpProblem(http.StatusUnsupportedMediaType, "send the table as "+multipartType)
	}
	parts, sum := multipart.NewReader(c.body, boundary), newFormSum()
	part, err := parts.NextPart()
	switch {
	case errors.Is(err, io.EOF):
		return nil, fault("body.file", "is missing")
	case err != nil:
		return nil, formError(err)
	case part.FormName() != "file":
		return nil, fault("body."+plainLocation(part.FormName()), "unexpected property; the form has file")
	}
	lines, err := country.EnterFile(c, c.by, c.month(), &lastPart{from: sum.file("file", part), rest: parts})
	c.digest = sum.end()
	return lines, err
}

type countryFileQuery struct {
	Format string `query:"format" enum:"csv,xlsx" default:"xlsx"`
}

type balaiTablesInBody struct {
	Tables []national.BalaiTable `json:"tables" maxItems:"100"`
}

type withdrawTableInBody struct {
	Balai string `json:"balai" maxLength:"100" doc:"Its id or name"`
}

type correctMonthInBody struct {
	Hash string `json:"hash" maxLength:"128" doc:"That of the correction as it was read"`
}
