package staffapi

import (
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/office/registers"
	"serasi/node/office/report"
	"serasi/node/platform/access"
)

// ReportCalls returns the calls about the monthly report, staff and complaints.
func ReportCalls(reports *report.Service, registers *registers.Service, imports *importexport.Service) Calls {
	return func(a *API) {
		calls := reportCalls{a, reports, registers, imports}
		calls.reportRoutes()
		calls.revisionRoutes()
		calls.officeRoutes()
	}
}

type reportCalls struct {
	*API
	reports   *report.Service
	registers *registers.Service
	imports   *importexport.Service
}

func (a reportCalls) reportRoutes() {
	r, reports := a.chapter("reports"), a.reports
	entriesETag := etag(func(e report.Entries) uint64 { return e.Version })
	r.get("/reports", "listReports", domain.ReadReport).does(
		"Thirteen months up to one, newest first: how they add up, and which are signed",
		withParams(func(c call, q monthsQuery) ([]report.MonthLine, error) {
			return reports.Months(c, c.by, report.Month(q.Last))
		}))
	r.get("/reports/{month}", "getReport", domain.ReadReport).does(
		"The report (form F12) of a month, quarter or year: as last signed, with corrections since, or live",
		withParams(func(c call, q Audience) (report.Report, error) {
			return reports.Get(c, c.by, c.month(), q.outsiders())
		}))
	r.get("/reports/{month}/list", "listBehindFigure", domain.ReadReport).does(
		"The cases behind a figure, 25 a page; figure is its code, or breakdown/group/column",
		withParams(func(c call, q behindQuery) (report.Behind, error) {
			return reports.Behind(c, c.by, c.month(), q.Figure, q.Cursor)
		}))
	r.post("/reports/{month}/list/file", "exportBehindFigure", domain.Export, or(domain.ReadReport), readOnly, streams).does(
		"The cases behind a figure with names and NIK as CSV or XLSX; each of them is recorded as exported",
		withParams(func(c call, in peopleIn) (download, error) {
			return sendFile(reports.People(c, c.by, c.month(), in.Body.Figure, in.Body.Format, c.lang))
		}))
	r.get("/reports/{month}/file", "downloadReport", domain.ReadReport, streams).does("The report as CSV or XLSX",
		withParams(func(c call, q reportFileQuery) (download, error) {
			return sendFile(reports.Download(c, c.by, c.month(), q.Format, q.outsiders(), c.lang))
		}))
	r.get("/reports/{month}/entries", "getReportEntries", domain.ReadReport, entriesETag).does("What was entered by hand",
		passID(reports.Entries))
	r.patch("/reports/{month}/entries", "editReportEntries", domain.WriteReport, ifMatch, entriesETag).does(
		"Enter figures by hand, as people here write them (12, 83,5); those left out stay, an empty one is taken back",
		withBody(func(c call, b enterInBody) (report.Entries, error) {
			return reports.Enter(c, c.by, c.version, report.Entries{Month: c.month(), Values: b.Values})
		}))
	r.post("/reports/{month}/sign", "signReport", domain.SignReport).does("Freeze the report; hash is that of the figures that were seen",
		withBody(func(c call, b signReportInBody) (report.Report, error) {
			return reports.Sign(c, c.by, c.month(), b.Hash)
		}))
	r.get("/reports/{month}/companions/{user}", "getCompanionReport", domain.ReadReport, or(access.ReportOwnWork)).does(
		"The monthly report of one pendamping: one's own, or any for who may read reports",
		noInput(func(c call) (report.Companion, error) {
			return reports.Companion(c, c.by, c.month(), domain.UserID(c.param("user")))
		}))
	r.put("/reports/{month}/companion", "tellCompanionReport", access.ReportOwnWork).does(
		"What one says about obstacles in one's own monthly report",
		withBody(func(c call, b tellInBody) (report.Companion, error) {
			if err := reports.Tell(c, c.by, c.month(), b.Words); err != nil {
				return report.Companion{}, err
			}
			return reports.Companion(c, c.by, c.month(), c.by.User)
		}))
	r.post("/reports/{month}/register", "feedRegister", domain.ReadReport, or(domain.Export, domain.FeedRegister), readOnly, streams).does(
		"What a central register is fed with, as CSV or JSON of the layout serasi-register/1: "+
			"the figures of a month, or with a legal basis its people, each recorded as exported",
		withBody(func(c call, b feedInBody) (download, error) {
			order := into[importexport.FeedOrder](b)
			order.Month = c.month()
			return sendFile(a.imports.Feed(c, c.by, order))
		}))
}

func (a reportCalls) revisionRoutes() {
	r, reports := a.chapter("reports"), a.reports
	aidChangeRoutes(r, reports)
	r.get("/reports/{month}/changes", "listReportChanges", domain.ReadReport).does(
		"Why today's count differs from the signed report: the cases that count differently, 25 a page",
		withParams(func(c call, q reportChangesQuery) (report.ChangedCases, error) {
			return reports.Changes(c, c.by, c.month(), q.Cursor)
		}))
	r.post("/reports/{month}/corrections", "signReportCorrection", domain.SignReport).does(
		"Sign today's count as the next revision of a signed report; correctOwnMonth sends it to the national totals",
		withBody(func(c call, b signCorrectionInBody) (report.Report, error) {
			return reports.SignCorrection(c, c.by, c.month(), b.Hash, b.Reason)
		}))
	r.get("/reports/{month}/revisions/{revision}", "getReportRevision", domain.ReadReport).does(
		"A report exactly as it was signed; revision 1 is the first, and each signed correction adds one",
		noInput(func(c call) (report.Report, error) {
			revision, _ := strconv.Atoi(c.param("revision")) // the schema of the path admits only numbers
			return reports.AsSigned(c, c.by, c.month(), revision)
		}))
}

var periodSchema = matching(`^2[0-9]{3}(-(0[1-9]|1[0-2]|Q[1-4]))?$`, "a month, quarter or year such as 2026-11, 2026-Q4 or 2026")

// takesPeriod reports whether the month in a path may also be a quarter or a year.
func takesPeriod(path string) bool {
	if _, rest, isNational := strings.Cut(path, "/national/{month}"); isNational {
		return slices.Contains([]string{"", "/columns", "/file"}, rest)
	}
	isOnlyMonthly := strings.Contains(path, "/companion") || strings.HasSuffix(path, "/register")
	return strings.Contains(path, "/reports/") && !isOnlyMonthly
}

type reportChangesQuery struct {
	Cursor string `query:"cursor" maxLength:"1000" doc:"next of the page before"`
}

type signCorrectionInBody struct {
	Hash   string `json:"hash" maxLength:"128" doc:"currentHash of the report as it was read"`
	Reason string `json:"reason" doc:"Every reader of the report sees it, so name nobody"`
}

// Audience says whom a report is for.
type Audience struct {
	Outside string `query:"outside" enum:"true,false" doc:"true: for outsiders, who see no figure below five"`
}

func (a Audience) outsiders() bool { return a.Outside == "true" }

type peopleIn struct {
	AcceptLanguage
	Body struct {
		Figure string `json:"figure" maxLength:"200"`
		Format string `json:"format" doc:"csv or xlsx"`
	}
}

type monthsQuery struct {
	Last string `query:"last" pattern:"^2[0-9]{3}-(0[1-9]|1[0-2])$" patternDescription:"a month such as 2026-11" doc:"Without it: the month that is running"`
}

type behindQuery struct {
	Figure string `query:"figure" required:"true" maxLength:"200"`
	Cursor string `query:"cursor" maxLength:"1000" doc:"next of the page before"`
}

type reportFileQuery struct {
	Audience
	Format string `query:"format" enum:"csv,xlsx" required:"true"`
	AcceptLanguage
}

type enterInBody struct {
	Values map[string]string `json:"values" doc:"By the code of the figure"`
}

type signReportInBody struct {
	Hash string `json:"hash" maxLength:"128" doc:"That of the report as it was read"`
}

type tellInBody struct {
	Words string `json:"words"`
}

type feedInBody struct {
	People bool   `json:"people,omitempty" doc:"A row for each person, with name and NIK; without it the figures, those below five left out"`
	Format string `json:"format" doc:"csv for spreadsheets; plain (CSV without apostrophes) or json for programs"`
	Basis  string `json:"basis,omitempty" doc:"For people: the law, regulation or letter that asks for them"`
	Reason string `json:"reason,omitempty" doc:"For people: at least 10 characters"`
}
