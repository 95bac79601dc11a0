package importexport_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/unicode"

	"serasi/node/office/importexport"
)

func oneOf[T any](r *rand.Rand, all ...T) T { return all[r.IntN(len(all))] }

// A typist fills one table. monthFirst holds for the whole of it: a column that changes its order without any
// trace cannot be told from one that does not.
type typist struct {
	*rand.Rand
	monthFirst, from1904, swapping bool
}

func (p typist) date(t time.Time) string {
	if p.swapping { // types the day first into an Excel that expects the month
		if t.Day() <= 12 {
			return t.Format("@2006-") + t.Format("02-01")
		}
		return t.Format("02/01/2006")
	}
	digits := oneOf(p.Rand, "02-01-2006", "2/1/2006", "02.01.06", "02012006", "02/01/2006 15:04", "Solo, 2-1-2006")
	if p.monthFirst {
		digits = oneOf(p.Rand, "01-02-2006", "1/2/2006", "1/2/06", "1/2/2006 3:04:05 PM")
	}
	if t.Year() < 1930 && p.IntN(2) == 0 {
		return t.AddDate(100, 0, 0).Format("@2006-01-02") // Excel's reading of two digits
	}
	if p.IntN(12) == 0 {
		return fmt.Sprint("#", serialOf(t.Format(time.DateOnly), p.from1904))
	}
	text := t.Format(oneOf(p.Rand, digits, digits, digits, "@2006-01-02", "2006-01-02T15:04:05", "#20060102",
		"2 January 2006", "02-Jan-06", "Jan 2, 2006", "Maros/2 Jan 2006"))
	return strings.NewReplacer("August", "Agustus", "May", "Mei", "Nov", "Nop", "Dec", "Des").Replace(text)
}

func (p typist) nik(n string) string {
	f, _ := strconv.ParseFloat(n, 64)
	return oneOf(p.Rand, n, n, n, "'"+n, `="`+n+`"`, n[:6]+"."+n[6:12]+"."+n[12:], n[:8]+" "+n[8:],
		"#"+n[:15]+"0", "#"+strconv.FormatFloat(f, 'E', -1, 64), strconv.FormatFloat(f, 'E', 5, 64))
}

func (p typist) save(table string) string {
	switch form := p.IntN(6); {
	case p.from1904 || form == 0:
		return workbook(p.from1904, "!Kode\nNama|NIK\nX|1", "Data\n"+table)
	case p.swapping || form == 1:
		return asODS(table)
	case form == 2:
		return asHTML(table)
	}
	text := strings.ReplaceAll(asCSV(table, oneOf(p.Rand, ';', ',', '\t', '|')), "\n", oneOf(p.Rand, "\n", "\r\n", "\r"))
	text, _ = oneOf(p.Rand, unicode.UTF8, unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
		unicode.UTF16(unicode.BigEndian, unicode.UseBOM)).NewEncoder().String(text)
	return text
}

// register returns a table, and the birth date, NIK and sex of each person in it.
func (p typist) register() (table string, people [][3]string) {
	order := p.Perm(4)
	line := func(no string, cells ...string) {
		table += no
		for _, i := range order {
			table += "|" + cells[i]
		}
		table += "\n"
	}
	table = oneOf(p.Rand, "", "DAFTAR PM\n\n", "|Balai Contoh, Solo\nBulan : Maret\n")
	line("No", oneOf(p.Rand, "Nama", "NAMA PM"), oneOf(p.Rand, "TTL", "Tgl.Lahir"), oneOf(p.Rand, "NIK", "No. KTP"), "L/P")
	table += oneOf(p.Rand, "", "#1|#2|#3|#4|#5\n")
	for i := range 1 + p.IntN(8) {
		born := time.Date(1927, 1, 1+p.IntN(99*365), 0, 0, 0, 0, time.UTC)
		if p.swapping && i == 0 { // the one trace that such a column leaves
			born = time.Date(1980, 5, 25, 0, 0, 0, 0, time.UTC)
		}
		sex, written, day := "L", oneOf(p.Rand, "L", "lk", "Laki2", "LAKI - LAKI", "Pria", "#1"), born.Day()
		if p.IntN(2) == 0 {
			sex, written, day = "P", oneOf(p.Rand, "P", "Prp", "wanita", "Pr.", "F", "#2"), day+40
		}
		nik, cell := "", oneOf(p.Rand, "", "-", "belum punya")
		if p.IntN(3) > 0 {
			nik = fmt.Sprintf("%s%02d%s%04d", oneOf(p.Rand, "337201", "917101"), day, born.Format("0106"), 1+p.IntN(300))
			cell = p.nik(nik)
		}
		table += oneOf(p.Rand, "", "", "", "\n", "A|WISMA MELATI\n")
		line(fmt.Sprint("#", i+1), "Orang Rekaan", p.date(born), cell, written)
		people = append(people, [3]string{born.Format(time.DateOnly), nik, sex})
	}
	return table + oneOf(p.Rand, "", "|Jumlah|#8", "TOTAL||#8\n\n|Mengetahui,\n|Drs. Karangan"), people
}

func TestNobodyIsReadWronglyWithoutAMark(t *testing.T) {
	tables, all, ready := uint64(300), 0, 0
	if os.Getenv("PROOF") != "" {
		tables = 10_000
	}
	for seed := range tables {
		r := rand.New(rand.NewPCG(seed, 0))
		p := typist{r, r.IntN(3) == 0, r.IntN(6) == 0, r.IntN(8) == 0}
		table, people := p.register()
		rows, err := importexport.TryPeople([]byte(p.save(table)), readDay)
		if err != nil || len(rows) != len(people) {
			t.Fatalf("seed %d: %d rows for %d people, %v\n%s", seed, len(rows), len(people), err, table)
		}
		for i, row := range rows {
			got := [3]string{valueOf(row, "born"), valueOf(row, "nik"), valueOf(row, "sex")}
			if len(row.Faults) > 0 || got != people[i] && len(row.Doubts) == 0 {
				t.Fatalf("seed %d: %v was read as %v, faults %v\n%s", seed, people[i], got, row.Faults, table)
			}
			if all++; len(row.Doubts) == 0 {
				ready++
			}
		}
	}
	if t.Logf("%d tables, %d people, %d without a mark", tables, all, ready); ready < all/3 {
		t.Error("control: a reader that marks everybody proves nothing")
	}
}

func FuzzTryPeople(f *testing.F) {
	for seed := range uint64(4) {
		table, _ := typist{Rand: rand.New(rand.NewPCG(seed, 0))}.register()
		f.Add(table)
	}
	f.Add("Nama;Umur;HP;KK;PPKS;Masuk;Keluar;Wilayah;L;P\nA;± 6;0812 3;1E15;1, 2;1/2/03;45000;33,1;v;\n")
	f.Add("ODHA\nNo;Nama / NIK;Tgl;Bln;Thn;JK;Nama Wali;Alamat;RT;No;Nama;Status\n1;A;1;2;1990;P;B;x;1;1;C;Aktif\n;3372011208850123\nB. NAPZA\n")
	f.Fuzz(func(t *testing.T, file string) {
		if _, err := importexport.TryPeople([]byte(file), readDay); err != nil && !isKind(err, "invalid") {
			t.Error(err)
		}
	})
}
