package importexport_test

import (
	"archive/zip"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"serasi/node/office/importexport"
)

// BenchmarkTryALargeTable does what `serasi import try` asks of a node, with the most rows there may be.
func BenchmarkTryALargeTable(b *testing.B) {
	const n = importexport.MaxRows
	var rows strings.Builder
	cells := strings.Split("Nama,NIK,Tgl Lahir,L/P,Alamat,No HP,Jenis PPKS,Tgl Masuk", ",")
	for row := range n + 1 {
		for len(cells) < 40 {
			cells = append(cells, fmt.Sprint("Isian ", row*40+len(cells)))
		}
		rows.WriteString(`<row><c t="str"><v>` + strings.Join(cells, `</v></c><c t="str"><v>`) + "</v></c></row>")
		born := time.Date(1950, 1, 1+row, 0, 0, 0, 0, time.UTC)
		cells = []string{
			fmt.Sprint("Orang Rekaan ", row), "337201" + born.Format("020106") + "0001", born.Format("02-01-2006"), "L",
			fmt.Sprint("Jl. Melati ", row), fmt.Sprint("0812", 10_000_000+row), "Gelandangan", "22 Maret 2020",
		}
	}
	file := packed(zip.Deflate, "xl/workbook.xml", `<sheet name="Data" id="a"/>`, "xl/_rels/workbook.xml.rels", `<Relationship Id="a" Target="a.xml"/>`,
		"xl/a.xml", "<worksheet>"+rows.String()+"</worksheet>")
	w := newWorld(b)
	w.run()
	for b.Loop() {
		w.tryAndList(file, n)
	}
}

func (w *world) tryAndList(file string, n int) {
	u := w.upload(file)
	listed := 0
	for cursor, more := "", true; more; {
		page, err := w.desk.Rows(w.Context(), chief, u.ID, "", cursor, 1000)
		w.must(err)
		w.must(json.NewEncoder(io.Discard).Encode(page))
		listed, cursor, more = listed+len(page.Items), page.Next, page.Next != ""
	}
	if aside := w.rows(u, importexport.RowAside); u.Good != n || u.Marked != 0 || listed != n || len(aside) != 0 {
		w.Errorf("%d rows listed, %d aside: %+v", listed, len(aside), u)
	}
}
