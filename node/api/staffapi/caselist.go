package staffapi

import (
	"serasi/node/domain"
	"serasi/node/office/caselist"
)

type caseListQuery struct {
	AcceptLanguage
	Filter string `query:"filter" maxLength:"1500" doc:"A URL query of attributes, such as sex=P&age=..17&sort=-age&column=village"`
	Cursor string `query:"cursor" maxLength:"1000" doc:"next of the page before"`
}

type caseCountQuery struct {
	AcceptLanguage
	Filter string `query:"filter" maxLength:"1500" doc:"As in filterCases, with by and measure: served=this-year&by=sex&measure=rupiah"`
}

type caseExportInput struct {
	Filter string          `json:"filter,omitempty" maxLength:"1500"`
	Cases  []domain.CaseID `json:"cases,omitempty" maxItems:"10000" doc:"Only these of the matches"`

	PeopleOnly bool `json:"peopleOnly,omitempty" doc:"Leave out services and form answers"`
}

// CaseListCalls returns the calls that filter, count and export cases.
func CaseListCalls(lists *caselist.Service) Calls {
	return func(a *API) {
		r := a.chapter("cases")
		r.get("/case-list/attributes", "listCaseAttributes", domain.Find).does("What cases can be filtered, sorted and counted by",
			noInput(func(c call) (domain.Page[caselist.CaseAttribute], error) {
				return onePage(lists.Attributes(c, c.by, c.lang))
			}))
		r.get("/case-list", "filterCases", domain.Find).does("The cases that match a filter, as far as you may read what it asks",
			withParams(func(c call, in caseListQuery) (caselist.CaseList, error) {
				q, err := caselist.Parse(in.Filter)
				if err != nil {
					return caselist.CaseList{}, err
				}
				return lists.List(c, c.by, q, in.Cursor, c.lang)
			}))
		r.get("/case-list/count", "countCases", domain.Find).does("The matches of a filter, counted by one or two attributes",
			withParams(func(c call, in caseCountQuery) (caselist.CaseCount, error) {
				q, err := caselist.Parse(in.Filter)
				if err != nil {
					return caselist.CaseCount{}, err
				}
				return lists.Count(c, c.by, q, c.lang)
			}))
		r.post("/case-list/file", "exportCases", domain.Export, readOnly, streams).does(
			"The matches with their services and form answers as XLSX; each case is recorded as exported",
			withBody(func(c call, in caseExportInput) (download, error) {
				q, err := caselist.Parse(in.Filter)
				if err != nil {
					return download{}, err
				}
				contents := caselist.WithServicesAndAnswers
				if in.PeopleOnly {
					contents = caselist.PeopleOnly
				}
				return sendFile(lists.Export(c, c.by, q, in.Cases, contents, c.lang))
			}))
		r.get("/saved-lists", "listSavedLists", domain.Find).does("Your saved lists, then those of the balai",
			noInput(func(c call) (domain.Page[caselist.SavedList], error) { return onePage(lists.Saved(c, c.by)) }))
		r.post("/saved-lists", "saveList", caselist.SaveOwn).does("Save a filter under a name",
			withBody(func(c call, list caselist.SavedList) (caselist.SavedList, error) { return lists.Save(c, c.by, list) }))
		r.delete("/saved-lists/{id}", "deleteSavedList", caselist.SaveOwn).does("Delete a saved list",
			noInput(func(c call) (noContent, error) { return done(lists.Delete(c, c.by, c.id())) }))
	}
}
