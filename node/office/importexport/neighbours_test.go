package importexport_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/office/importexport"
)

// An inventedPerson is what a table of layoutOf truly says of one row.
type inventedPerson struct {
	values       map[importexport.Target]string
	secret, gone bool
}

// inventWord returns a word that is on no list of the program.
func inventWord(r *rand.Rand) string {
	return oneOf(r, "Zu", "Qe", "Xo", "Fy") + oneOf(r, "rba", "lko", "nti") + oneOf(r, "x", "q", "zz")
}

// layoutOf invents a register whose person has some fields, beside somebody or something else that has others.
func layoutOf(r *rand.Rand) (table string, people []inventedPerson) {
	type column struct {
		heading string
		cell    func(i int) string
	}
	some := func(all ...column) []column {
		r.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		return all[:r.IntN(len(all)+1)]
	}
	born := func(i, year int) time.Time { return time.Date(year+i, 5, 13+i, 0, 0, 0, 0, time.UTC) }
	nik := func(i, year int) string {
		return fmt.Sprintf("337201%02d%s0123", born(i, year).Day()+40*(i%2), born(i, year).Format("0106"))
	}
	sexes := oneOf(r, []string{"L", "P"}, []string{"P", "W"}, []string{"1", "2"}, []string{"2", "1"}, []string{"P", "Wanita"}, []string{"Pria", "Pr"})
	for i := range 2 + r.IntN(5) {
		people = append(people, inventedPerson{values: map[importexport.Target]string{
			"name": "Orang " + string(rune('A'+i)) + "ni", "nik": nik(i, 2005), "born": born(i, 2005).Format(time.DateOnly),
			"sex": "LP"[i%2 : i%2+1], "address": fmt.Sprint("Jl. Aman ", i), "phone": fmt.Sprint("08120000000", i), "opened": "2026-03-22",
		}})
	}
	own := func(t importexport.Target, headings ...string) column {
		return column{oneOf(r, headings...), func(i int) string { return people[i].values[t] }}
	}
	always := func(heading, cell string) column { return column{heading, func(int) string { return cell }} }
	mine := append([]column{own("name", "Nama", "Nama PM", "Nama Korban", "Nama Anak", "Nama "+inventWord(r))}, some(
		own("nik", "NIK", "No. KTP"), own("born", "Tgl Lahir", "TTL"), own("address", "Alamat", "Alamat KTP"), own("phone", "No HP"),
		column{oneOf(r, "JK", "Jenis Kelamin"), func(i int) string { return sexes[i%2] }}, always("KTP", "Ada"),
	)...)
	whose := oneOf(r, "Pelaku", "Pendamping", inventWord(r)+"a", inventWord(r)+"a")
	label := oneOf(r, "%s "+whose, "%s ("+whose+")", whose+" - %s", "%s")
	theirs := append([]column{always("Nama "+whose, "Tono Lain")}, some(
		column{fmt.Sprintf(label, "NIK"), func(i int) string { return nik(i, 1960) }},
		column{fmt.Sprintf(label, "Tgl Lahir"), func(i int) string { return born(i, 1960).Format(time.DateOnly) }},
		always(fmt.Sprintf(label, "Alamat"), "Jl. Bahaya"), always(fmt.Sprintf(label, "No HP"), "081299999999"), always(fmt.Sprintf(label, "Umur"), "55"),
	)...)
	place := inventWord(r)
	intake := own("opened", "Tgl Masuk")
	rest := oneOf(r, some(intake), some(intake, always("Tgl Masuk "+place, "2026-04-15"), always("Tgl Keluar "+place, "2026-04-20")))
	rest = append(rest, column{oneOf(r, "Ket", "Permasalahan", "Rujukan", "Unit", inventWord(r)), func(i int) string {
		text := oneOf(r, "", "", "", "baik", "rutin minum ARV", "eks pecandu", "korban TPPO", "sudah wafat", "terminasi 2020")
		people[i].secret, people[i].gone = strings.ContainsAny(text, "AT") || text == "eks pecandu", text == "sudah wafat" || text == "terminasi 2020"
		return text
	}})
	columns := oneOf(r, slices.Concat(mine, rest), slices.Concat(mine, theirs, rest), slices.Concat(theirs, mine, rest), slices.Concat(rest, mine, theirs))
	title := oneOf(r, "", "", "DAFTAR PM\n\n", "Data Residen NAPZA\n")
	table = title + "No"
	for _, c := range columns {
		table += "|" + c.heading
	}
	for i := range people {
		table += fmt.Sprint("\n#", i+1)
		for _, c := range columns {
			table += "|" + c.cell(i)
		}
		people[i].secret = people[i].secret || strings.Contains(title, "NAPZA")
	}
	return table, people
}

func TestNoMeaningIsTakenWronglyWithoutAMark(t *testing.T) {
	tables, all, ready := uint64(300), 0, 0
	if os.Getenv("PROOF") != "" {
		tables = 10_000
	}
	for seed := range tables {
		r := rand.New(rand.NewPCG(seed, 1))
		table, people := layoutOf(r)
		rows, err := importexport.TryPeople([]byte(typist{Rand: r}.save(table)), readDay)
		if err != nil || len(rows) != len(people) {
			t.Fatalf("seed %d: %d rows for %d people, %v\n%s", seed, len(rows), len(people), err, table)
		}
		for i, row := range rows {
			marked := len(row.Doubts)+len(row.Faults) > 0
			if people[i].secret != (valueOf(row, "secrecy") != "") || people[i].gone && !marked || valueOf(row, "ended") != "" {
				t.Fatalf("seed %d: %+v was read as %+v\n%s", seed, people[i], row.Understood, table)
			}
			for field, want := range people[i].values {
				if got := valueOf(row, field); got != "" && got != want && !marked {
					t.Fatalf("seed %d: %s of row %d is %s, want %s\n%s", seed, field, i+1, got, want, table)
				}
			}
			if all++; !marked {
				ready++
			}
		}
	}
	if t.Logf("%d tables, %d people, %d without a mark", tables, all, ready); ready < all/20 {
		t.Error("control: a reader that marks everybody proves nothing")
	}
}
