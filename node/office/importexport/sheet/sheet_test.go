package sheet_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"

	"serasi/node/office/importexport/sheet"
)

func zipped(parts map[string]string) []byte {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for name, content := range parts {
		w, _ := z.CreateHeader(&zip.FileHeader{Name: name}) // memory takes all
		_, _ = w.Write([]byte(content))
	}
	_ = z.Close()
	return b.Bytes()
}

func xlsx(rows, shared string) []byte {
	return zipped(map[string]string{
		"xl/workbook.xml":            `<sheet name="A" r:id="a"/>`,
		"xl/_rels/workbook.xml.rels": `<Relationship Id="a" Target="/xl/a.xml"/>`,
		"xl/styles.xml":              `<numFmt numFmtId="164" formatCode="[$-421]dd\ mmmm"/><cellXfs><xf/><xf numFmtId="164"/></cellXfs>`,
		"xl/sharedStrings.xml":       shared,
		"xl/a.xml":                   "<worksheet>" + rows + "</worksheet>",
	})
}

func ods(rows string) []byte {
	return zipped(map[string]string{"content.xml": "<document-content><table>" + rows + "</table></document-content>"})
}

const (
	xlsxRows = `<x:row r="3"><c t="s"><v>0</v></c><c r="C3" s="1"><v>31271.5</v></c><c s="1"><v>1985</v></c>` +
		`<c><v>33.719999999999999</v></c><c><f>A1</f></c></x:row><mergeCell ref="A3:B4"/>`
	xlsxShared = `<si><r><t>A&amp;</t></r><r><t>_x0042_</t></r><rPh><t>no</t></rPh></si>`
	odsRows    = `<table-row number-rows-repeated="4"/><table-row><table-cell number-columns-repeated="2" office:value="7"/>` +
		`<table-cell><annotation><p>no</p></annotation><p>a<s/>b</p></table-cell></table-row>` +
		`<table-row number-rows-repeated="1048000"><table-cell number-columns-repeated="16384"/></table-row>`
	page = `<style>td>b{}</style><TABLE><tr><td rowspan=2 title="a>b">a<br>b<td>1 < 2<tr><!-- <td> --><td>&eacute;</table>`
	text = "a;\"b\nc\"\n\n\"d\" e;\"f\"\"\"\n"
)

func TestCellsKeepKindAndPlace(t *testing.T) {
	for want, file := range map[string][]byte{
		"3 A&B||1985-08-12|1985|33.72|#N/A t?dnnx;": xlsx(xlsxRows, xlsxShared),
		"5 7|7|a b nnt;":            ods(odsRows),
		"1 a b|1 < 2 ;2 |é ;":       []byte(page),
		"1 a|b\nc ;3 \"d\" e|f\" ;": []byte(text),
		"1 René|Mac ;":              []byte("René,Mac\r"),
		"1 René|DOS ;":              []byte("René\tDOS\r\n\x1a"),
	} {
		book, err := sheet.Read(file)
		if err != nil {
			t.Fatal(want, err)
		}
		got := ""
		for _, r := range book.Sheets[0].Rows {
			got += fmt.Sprintf("%d %s %s;", r.No, strings.Join(r.Cells, "|"), r.Kinds)
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestSmallFilesCannotGrowWithoutEnd(t *testing.T) {
	long := strings.Repeat("x", sheet.MaxCell)
	for name, file := range map[string][]byte{
		"repeated": ods(`<table-row number-rows-repeated="999999"><table-cell number-columns-repeated="99"><p>` + long + `</p></table-cell></table-row>`),
		"shared":   xlsx(strings.Repeat(`<row><c t="s"><v>0</v></c></row>`, 11_000), "<si><t>"+long+"</t></si>"),
		"sheets":   []byte(strings.Repeat("<table>", 1000)),
	} {
		_, err := sheet.Read(file)
		if r, ok := errors.AsType[*sheet.Refusal](err); !ok || r.Cause != sheet.TooLarge {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func readsOrRefuses(t *testing.T, file []byte) {
	book, err := sheet.Read(file)
	if _, refused := errors.AsType[*sheet.Refusal](err); refused {
		return
	} else if err != nil {
		t.Fatal(err)
	}
	for _, s := range book.Sheets {
		last := 0
		for _, r := range s.Rows {
			if r.No <= last || len(r.Cells) == 0 || len(r.Cells) > sheet.MaxColumns || len(r.Kinds) > len(r.Cells) {
				t.Fatalf("after row %d: %+v", last, r)
			}
			last = r.No
		}
	}
}

func FuzzXLSX(f *testing.F) {
	f.Add(xlsxRows, xlsxShared)
	f.Fuzz(func(t *testing.T, rows, shared string) { readsOrRefuses(t, xlsx(rows, shared)) })
}

func FuzzODS(f *testing.F) {
	f.Add(odsRows)
	f.Fuzz(func(t *testing.T, rows string) { readsOrRefuses(t, ods(rows)) })
}

func FuzzHTML(f *testing.F) {
	f.Add(page)
	f.Fuzz(func(t *testing.T, body string) { readsOrRefuses(t, []byte("<html>"+body)) })
}

func FuzzCSV(f *testing.F) {
	f.Add([]byte(text))
	f.Fuzz(readsOrRefuses)
}
