package importexport_test

import (
	"fmt"
	"testing"

	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
)

func TestResultsAndDecilesAreMatchedByNIK(t *testing.T) {
	w := newWorld(t)
	w.run()
	const siti, andi = "3372015208850002", "3372011208850003"
	w.start(w.upload("Nama;NIK;Tanggal keluar\nSiti;"+siti+";\nAndi;"+andi+";20-01-2026\n"), importexport.RunChoice{})
	for file, want := range map[string]string{
		"NIK;Desil\n" + siti + ";Desil 2\n" + andi + ";6-10\n3372011208850009;1\n": "[DTSEN terverifikasi 2, 0 marks DTSEN terverifikasi 6–10, 0 marks]",
		"NIK;Nama;Jenis bantuan;Status;Desil\n" + siti + ";Sitti;BPNT;Tidak layak;\n" + andi + ";Andi;e-KTP;terbit;\n" +
			";Siti;PKH;diterima;\n" + siti + ";Siti;PKH;;2\n" + siti + ";Siti;PKH;belum diterima;\n": "[Sembako tidak , 1 marks ktp diterima , 0 marks]",
	} {
		u := w.uploadOf(importexport.OfProgrammes, file)
		var got []string
		for _, r := range w.rows(u, importexport.RowGood) {
			got = append(got, fmt.Sprintf("%s %s %s, %d marks", valueOf(r, "programme"), valueOf(r, "result"), valueOf(r, "decile"), len(r.Doubts)))
		}
		u = w.start(u, importexport.RunChoice{})
		stored := func() int { return w.count(table.Programmes) + w.count(table.CivilPapers) }
		if fmt.Sprint(got) != want || stored() != 2 || w.uploadOf(importexport.OfProgrammes, file).Doubles != 2 {
			t.Errorf("%v with %d records, want %s", got, stored(), want)
		}
		if w.undo(u); stored() != 0 {
			t.Errorf("%d records after the undo", stored())
		}
	}
}
