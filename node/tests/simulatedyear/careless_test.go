package simulatedyear

import (
	"io"
	"maps"
	"net/http"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"serasi/node/client"
	"serasi/node/server/bench/simyear/truth"
)

// rowsOf returns the rows of a sheet of a workbook, without the headings.
func (r *run) rowsOf(sheet int, file io.ReadCloser, err error) [][]string {
	r.Helper()
	r.must(err)
	defer func() { _ = file.Close() }()
	book, err := excelize.OpenReader(file)
	r.must(err)
	defer func() { _ = book.Close() }()
	rows, err := book.GetRows(book.GetSheetName(sheet), excelize.Options{RawCellValue: true})
	r.must(err)
	return rows[1:]
}

func numberAt(row []string, column int) float64 {
	if column >= len(row) {
		return 0
	}
	n, _ := strconv.ParseFloat(row[column], 64) // an empty cell is 0
	return n
}

// checkExcel compares the figures in the workbook of a report with the truth.
func (r *run) checkExcel(b *truth.Balai, period string, want truth.Figures) {
	const codeColumn, valueColumn = 1, 3
	file, err := r.head(b).DownloadReport(r.Context(), period, client.DownloadReportQuery{Format: "xlsx"})
	got := counts{}
	for _, row := range r.rowsOf(0, file, err) {
		got[row[codeColumn]] = numberAt(row, valueColumn)
	}
	figures := counts(maps.Clone(want))
	maps.DeleteFunc(figures, func(code string, _ float64) bool { return strings.Contains(code, "/") })
	if !maps.Equal(got.withoutZeros(), figures.withoutZeros()) {
		r.Errorf("the workbook of %s %s:\n  has %v\ntruly %v", b.Code, period, got, figures)
	}
}

// checkTimeBefore looks at periods of which the register names admissions, although SERASI was not there.
func (r *run) checkTimeBefore(b *truth.Balai) {
	for _, period := range []string{wholeYear.First.Month(-1).MonthName(), strconv.Itoa(calendarYear - 1)} {
		report := r.report(b, period)
		for _, f := range report.Figures {
			if f.Known {
				r.Errorf("%s %s: %s is shown as %v", b.Code, period, f.Code, f.Value)
			}
		}
		r.checkExcel(b, period, truth.Figures{})
		_, err := r.head(b).SignReport(r.Context(), period, client.SignReportInput{Hash: report.Hash})
		if !client.IsStatus(err, http.StatusConflict) {
			r.Errorf("%s: signing %s answers %v", b.Code, period, err)
		}
	}
}

// checkCareless needs a balai that has transferred nobody, so that its head can read all files.
func (r *run) checkCareless(b *truth.Balai) {
	for _, s := range r.staysAt(b) {
		if _, err := r.cluster.Of(b.Code).As("supervisor").GetCase(r.Context(), r.clerk.CaseID(s.Episode)); err != nil {
			r.Errorf("the supervisor opens an ordinary case: %v", err)
		}
	}
	me, err := r.head(b).Me(r.Context())
	r.must(err)
	for _, group := range []string{"ABH", "NAPZA", "HIV", "TPPO"} {
		grant := client.NewGrant{User: me.User, Group: group, Until: (r.today + 30).At(0), Why: "Memeriksa laporan."}
		_, err := r.head(b).CreateGrant(r.Context(), grant)
		r.must(err)
	}
	exported := r.exportedRupiah(b)
	for i := range 12 {
		month := wholeYear.First.Month(i)
		want, days := r.year.Report(b, month, r.today), month.First.String()+".."+month.Last.String()
		for filter, n := range map[string]float64{
			"served=" + days:                          want["open"] + want["in"],
			"service-day=" + days:                     want["served"],
			"service-day=" + days + "&measure=rupiah": want["aid.rupiah"],
			"device-day=" + days + "&measure=devices": want["devices.given"],
		} {
			if got := r.count(b, filter)[""]; got != n {
				r.Errorf("%s counts %v for %s, truly %v", b.Code, got, filter, n)
			}
		}
		if got := exported[month.MonthName()]; got != want["aid.rupiah"] {
			r.Errorf("%s exports Rp%v for %s, truly %v", b.Code, got, month.MonthName(), want["aid.rupiah"])
		}
	}
}

// exportedRupiah sums the services in the export of all cases, by month.
func (r *run) exportedRupiah(b *truth.Balai) counts {
	const servicesSheet, dayColumn, valueColumn = 1, 2, 8
	file, err := r.head(b).ExportCases(r.Context(), client.CaseExportInput{Filter: "service-day=last-year"})
	sums := counts{}
	for _, row := range r.rowsOf(servicesSheet, file, err) {
		day, err := excelize.ExcelDateToTime(numberAt(row, dayColumn), false)
		r.must(err)
		sums[day.Format("2006-01")] += numberAt(row, valueColumn)
	}
	return sums
}
