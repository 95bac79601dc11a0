// Package nationalui serves the pages of national statistics: the totals, corrections to this balai's monthly
// report, and the reports of balai without a node.
package nationalui

import (
	"net/url"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/report"
	"serasi/node/office/report/national"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// Deps are what these pages need.
type Deps struct {
	National *national.Service
}

// Pages returns the pages of the national report.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET /nasional", (*pageRequest).countryPage, "getLatestCountry", access.ReadNational)
	r.Page("GET /nasional/{bulan}", (*pageRequest).countryPage, "getCountry listCountryColumns", access.ReadNational)
	r.Page("GET /nasional/{bulan}/unduh", (*pageRequest).download,
		"downloadCountry downloadCountryStatements getBlankBalaiTable", access.ReadNational)
	r.Page("GET /nasional/{bulan}/ralat", (*pageRequest).ownPage, "getOwnMonth", domain.ReadReport)
	r.Page("POST /nasional/{bulan}/ralat", (*pageRequest).correct, "correctOwnMonth", domain.SignReport)
	r.Page("GET /nasional/{bulan}/tabel", (*pageRequest).tablesPage, "getCountry", access.ReadNational)
	r.Page("POST /nasional/{bulan}/tabel", (*pageRequest).enter, "enterBalaiTables uploadBalaiTables withdrawBalaiTable", domain.SignReport)
	return r.Section()
}

// pageRequest is a request, with the services that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
}

func (v *pageRequest) month() report.Month { return report.Month(v.Part("bulan")) }

func monthPath(m report.Month, rest string) string {
	return web.NationalPath + "/" + string(m) + rest
}

// A sheet is what the page of a month shows.
type sheet struct {
	national.Country
	columns []national.Column
	paper   bool // all is unfolded, and the columns are explained
}

func (v *pageRequest) countryPage() error {
	c, err := v.National.Country(v.Ctx, v.By, v.month())
	if err != nil {
		return err
	}
	p := sheet{c, national.Columns(c.Month, v.Lang), v.Query("semua") != ""}
	return v.Show(ui.PageProps{Title: v.T("national.of", "month", v.monthName(c.Month)), OwnHead: true}, countryBody(v, p))
}

func (v *pageRequest) download() error {
	switch format := v.Query("bentuk"); format {
	case "json":
		return v.SendMade(v.National.Proof(v.Ctx, v.By, v.month()))
	case "kosong":
		return v.SendMade(v.National.Blank(v.Ctx, v.By, v.month(), "xlsx", v.Lang))
	default:
		return v.SendMade(v.National.Download(v.Ctx, v.By, v.month(), format, v.Lang))
	}
}

func (v *pageRequest) ownPage() error {
	own, err := v.National.Own(v.Ctx, v.By, v.month())
	if err != nil {
		return err
	}
	page := ui.PageProps{Title: v.T("national.own.of", "month", v.monthName(own.Month)), Lead: v.ownLead(own)}
	return v.Show(page, ownBody(v, v.Form(), own))
}

func (v *pageRequest) correct() error {
	if _, err := v.National.Correct(v.Ctx, v.By, v.month(), v.Form().Value("hash")); err != nil {
		return err
	}
	return v.Done(monthPath(v.month(), "/ralat"), v.T("national.own.corrected"))
}

func (v *pageRequest) tablesPage() error {
	f := v.Form()
	f.Set("balai", v.Query("balai"))
	return v.showTables(f)
}

func (v *pageRequest) showTables(f *ui.Form) error {
	if err := domain.JoinFieldErrors(v.month().Check()...); err != nil {
		return err
	}
	c, err := v.National.Country(v.Ctx, v.By, v.month())
	if err != nil {
		return err
	}
	p := sheet{Country: c, columns: national.Columns(c.Month, v.Lang)}
	v.placeFaults(f, p)
	page := ui.PageProps{Title: v.T("national.tables.of", "month", v.monthName(c.Month)), Lead: v.T("national.tables.about"), Form: f}
	return v.Show(page, tablesBody(v, f, p))
}

// placeFaults puts those of a typed table at their fields, and those of a file at the file, each with its row.
func (v *pageRequest) placeFaults(f *ui.Form, p sheet) {
	for i, fault := range f.FieldErrors {
		f.FieldErrors[i].Field = strings.TrimPrefix(fault.Field, "tables.0.")
		if rest, inFile := strings.CutPrefix(fault.Field, "rows."); inFile {
			row, field, _ := strings.Cut(rest, ".")
			where := i18n.Dotted(v.T("national.tables.row", "n", row), p.name(strings.TrimPrefix(field, "figures.")))
			f.FieldErrors[i].Field, f.FieldErrors[i].Words = "file", where+": "+fault.Words
		}
	}
}

// enter takes each of the page's three forms.
func (v *pageRequest) enter() (err error) {
	f, m := v.Form(), v.month()
	var lines []national.CountryBalai
	switch file := v.SentFile(); {
	case f.Values.Has("tarik"):
		if err := v.National.Withdraw(v.Ctx, v.By, m, f.Value("tarik")); err != nil {
			return err
		}
		return v.Done(monthPath(m, "/tabel"), v.T("national.tables.withdrawn"))
	case file != nil:
		lines, err = v.National.EnterFile(v.Ctx, v.By, m, file)
	case f.Values.Has("balai"):
		lines, err = v.National.Enter(v.Ctx, v.By, m, []national.BalaiTable{v.typedTable(f)})
	default:
		lines, err = v.National.EnterFile(v.Ctx, v.By, m, strings.NewReader(""))
	}
	if err != nil {
		return v.ShowFaults(f, err, v.showTables)
	}
	if flawed := namesOf(lines, national.Flawed); flawed != "" {
		return v.Done(monthPath(m, "/tabel"), v.T("national.tables.flawed", "names", flawed))
	}
	return v.Done(monthPath(m, ""), i18n.N(v.Ctx, "national.tables.entered", len(lines)))
}

func (v *pageRequest) typedTable(f *ui.Form) national.BalaiTable {
	t := national.BalaiTable{Balai: f.Trim("balai"), Figures: map[string]int{}}
	for _, c := range national.Columns(v.month(), v.Lang) {
		if text := f.Trim("figures." + c.Code); text != "" {
			t.Figures[c.Code] = national.WholeNumber(text)
		}
	}
	return t
}

func retypePath(m report.Month, b national.CountryBalai) string {
	return monthPath(m, "/tabel?balai="+url.QueryEscape(b.ID))
}
