package national

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/office/report"
)

var media = map[string]string{
	"csv":  "text/csv; charset=utf-8",
	"xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
}

// The columns beside the figures.
var (
	balaiHeading  = describe("balai", "Balai", "Balai", "Nama balai.", "The name of the balai.")
	regionHeading = describe("region", "Wilayah", "Region",
		"Kode Kemendagri kabupaten, kota atau provinsi tempat balai berada.", "The Kemendagri code of the regency, city or province where the balai stands.")
	monthHeading    = describe("month", "Bulan", "Month", "Tahun dan bulan laporan.", "The year and month of the report.")
	provinceHeading = describe("province", "Provinsi", "Province",
		"Provinsi tempat balai berada, bukan asal orangnya.", "The province where the balai stands, not where its people come from.")
	stateHeading = describe("state", "Keadaan", "State",
		"signed: ditandatangani kepala balainya. entered: dimasukkan balai lain dari tabelnya."+
			" flawed: angkanya tidak cocok, dan tidak dijumlah. missing: belum melapor."+
			" before: belum memakai SERASI pada bulan itu.",
		"signed: by its head. entered: by another balai, from its table."+
			" flawed: its figures do not add up, and are in no sum. missing: it has not reported."+
			" before: it did not use SERASI yet in that month.")
	signerHeading   = describe("signer", "Penanda tangan", "Signer", "Kode balai yang menandatangani angka ini.", "The code of the balai that signed these figures.")
	revisionHeading = describe("revision", "Versi", "Revision", "1 untuk laporan pertama; setiap ralat menambah satu.", "1 for the first report; each correction adds one.")
	atHeading       = describe("at", "Dikirim", "Sent", "Tanggal angka ini dikirim, menurut zona waktu balai yang membuat berkas ini.",
		"The day on which these figures left, in the time zone of the balai that made this file.")
	countedHeading  = describe("counted", "Balai dijumlah", "Balai counted", "Banyaknya balai yang ada dalam angka baris ini.", "How many balai are in the figures of this row.")
	expectedHeading = describe("expected", "Semua balai", "All balai", "Banyaknya balai yang seharusnya melapor.", "How many balai should report.")
	leastHeading    = describe("least", "Paling sedikit", "At least",
		"Kode kolom yang di baris ini hanya batas bawah, karena sebagian disembunyikan atau tidak dihitung. Sel yang kosong disembunyikan seluruhnya atau tidak dihitung.",
		"The codes of the columns that are only a lower bound in this row, because a part is hidden or was not counted. An empty cell is wholly hidden or was not counted.")
	fromHeading   = describe("from", "Dari", "From", "Balai yang menyerahkan.", "The balai that handed over.")
	toHeading     = describe("to", "Ke", "To", "Balai yang menerima.", "The balai that received.")
	peopleHeading = describe("people", "Orang", "People",
		"Orang di jalur ini. Jalur dengan kurang dari lima orang tidak disebut.", "People on this route. A route with fewer than five is not named.")
	routeHeading = describe(routePrefix+"BALAI", "Ke BALAI", "To BALAI",
		"Boleh ditambah, satu kolom untuk tiap tujuan, misalnya Ke Kartini: orang yang diserahterimakan ke balai itu.",
		"May be added, one column for each destination, such as To Kartini: people who were handed over to that balai.")

	meaningsTitle = domain.Label{ID: "Keterangan kolom", EN: "What the columns mean"}
)

// A book makes the worksheets of a month in one language.
type book struct {
	month report.Month
	lang  domain.Language
	zone  *time.Location
}

func (b book) sheet(title domain.Label, columns ...[]described) report.Worksheet {
	w := report.Worksheet{Title: title.In(b.lang), Header: "SERASI · " + string(b.month)}
	for _, d := range slices.Concat(columns...) {
		w.Columns = append(w.Columns, d.name.In(b.lang))
	}
	return w
}

func texts(list ...string) (cells []report.Cell) {
	for _, text := range list {
		cells = append(cells, report.TextCell(text))
	}
	return cells
}

func number(n int) report.Cell { return report.NumberCell(float64(n)) }

// figures keeps numbers as numbers, and says in a last cell which are only bounds.
func (b book) figures(f Figures) (cells []report.Cell) {
	var least []string
	for _, d := range columnsOf(b.month) {
		c, known := f[d.code]
		if cells = append(cells, number(c.N)); !known || c.Hidden() {
			cells[len(cells)-1] = report.TextCell("")
		}
		if c.Least {
			least = append(least, d.code)
		}
	}
	return append(cells, report.TextCell(strings.Join(least, " ")))
}

func (b book) meanings(columns ...[]described) report.Worksheet {
	w := report.Worksheet{Title: meaningsTitle.In(b.lang), Columns: strings.Split(domain.Label{ID: "Kolom|Kode|Arti", EN: "Column|Code|Meaning"}.In(b.lang), "|")}
	for _, d := range slices.Concat(columns...) {
		w.Rows = append(w.Rows, texts(d.name.In(b.lang), d.code, d.means.In(b.lang)))
	}
	return w
}

func (b book) sheets(c Country) []report.Worksheet {
	month, figures := string(b.month), append(columnsOf(b.month), leastHeading)
	ofSum := []described{monthHeading, provinceHeading, regionHeading, countedHeading, expectedHeading}
	sums := b.sheet(domain.Label{ID: "Indonesia dan provinsi", EN: "Indonesia and provinces"}, ofSum, figures)
	c.Total.Name = "Indonesia"
	for _, p := range append([]CountrySum{c.Total}, c.Provinces...) {
		sums.Rows = append(sums.Rows, slices.Concat(texts(month, p.Name, p.ID), []report.Cell{number(p.Counted), number(p.Expected)}, b.figures(p.Figures)))
	}
	ofBalai := []described{balaiHeading, stateHeading, signerHeading, revisionHeading, atHeading}
	balai := b.sheet(balaiHeading.name, ofSum[:3], ofBalai, figures)
	for _, one := range c.Balai {
		sent := texts("", "")
		if one.Revision > 0 {
			sent = []report.Cell{number(one.Revision), report.TextCell(one.At.In(b.zone).Format(time.DateOnly))}
		}
		state := one.State
		if one.Before {
			state = "before"
		}
		who := texts(month, domain.Place(one.Province), one.Region, one.Name, state, string(one.Signer))
		balai.Rows = append(balai.Rows, slices.Concat(who, sent, b.figures(one.Figures)))
	}
	ofRoute := []described{fromHeading, toHeading, peopleHeading}
	routes := b.sheet(domain.Label{ID: "Perpindahan", EN: "Routes"}, ofSum[:1], ofRoute)
	for _, r := range c.Routes {
		routes.Rows = append(routes.Rows, append(texts(month, r.From, r.To), number(r.People)))
	}
	trend := b.sheet(domain.Label{ID: "Tren, balai yang sama", EN: "Trend, the same balai"}, []described{monthHeading, countedHeading}, figures)
	for _, t := range c.Trend {
		trend.Rows = append(trend.Rows, slices.Concat(texts(string(t.Month)), []report.Cell{number(c.TrendBalai)}, b.figures(t.Figures)))
	}
	balai.Labels = 4 // up to its name
	return []report.Worksheet{sums, balai, routes, trend, b.meanings(ofSum, ofBalai, figures, ofRoute)}
}

func (s *Service) workbook(name, format string, sheets []report.Worksheet) (paging.File, error) {
	var content bytes.Buffer
	if err := s.cfg.Spread(&content, format, sheets); err != nil {
		return paging.File{}, fmt.Errorf("write a worksheet: %w", err)
	}
	return paging.File{Name: name + "." + format, Media: media[format], Content: content.Bytes()}, nil
}

var errFormat = domain.JoinFieldErrors(domain.FieldError{Field: "format", Words: "must be csv or xlsx"})

// Download returns a month as a csv or xlsx file that ends in what each column means.
// The error is Invalid or Forbidden.
func (s *Service) Download(ctx context.Context, by domain.Actor, m report.Month, format string, l domain.Language) (paging.File, error) {
	c, err := s.country(ctx, by, m, "export country")
	if err != nil {
		return paging.File{}, err
	}
	if media[format] == "" {
		return paging.File{}, errFormat
	}
	return s.workbook("nasional-"+string(c.Month), format, book{c.Month, l, s.cfg.Zone}.sheets(c))
}

// Blank returns the table for EnterFile, with a row for each balai that is missing or flawed.
// The error is Invalid or Forbidden.
func (s *Service) Blank(ctx context.Context, by domain.Actor, m report.Month, format string, l domain.Language) (paging.File, error) {
	if err := domain.JoinFieldErrors(m.Check()...); err != nil {
		return paging.File{}, err
	}
	c, err := s.country(ctx, by, m, "empty table")
	if err != nil {
		return paging.File{}, err
	}
	if media[format] == "" {
		return paging.File{}, errFormat
	}
	b, who := book{c.Month, l, s.cfg.Zone}, []described{balaiHeading, regionHeading}
	blank := b.sheet(balaiHeading.name, who, columnsOf(c.Month))
	for _, one := range c.Balai {
		if !one.Counted() && one.ID != string(s.cfg.Balai) {
			blank.Rows = append(blank.Rows, texts(one.Name, one.Region))
		}
	}
	return s.workbook("tabel-"+string(c.Month), format, []report.Worksheet{blank, b.meanings(who, columnsOf(c.Month), []described{routeHeading})})
}
