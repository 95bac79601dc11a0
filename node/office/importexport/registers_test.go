package importexport_test

import (
	"os"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/office/importexport"
)

// Each register hides one trap. want has the fields of each person, and ! for a marked row.
func TestRegistersAsBalaiKeepThem(t *testing.T) {
	w := newWorld(t)
	w.run()
	const two = "Nama|NIK\nAndi|3372011208850001\nSiti|3372015208850002"
	for name, tt := range map[string]struct {
		file, fields, want string
		aside              int
	}{
		"several sheets, one hidden": {
			workbook(false, "Petunjuk\nIsi kedua lembar", "Putra\nNama|L/P\nAndi|L", "Putri\nJK|Nama PM\nP|Siti", "!Kode\nKode|Nama\n1|A\n2|B\n3|C"),
			"name sex", "Andi L; Siti P", 0,
		},
		"a visible list of codes":     {workbook(false, "Kode\nKode|Nama\n1|Jebres", "Data\n"+two), "name", "Andi; Siti", 1},
		"an almost empty sheet":       {workbook(false, "Data\n"+two, "Sheet2"+strings.Repeat("\n", 41)+"x"), "name", "Andi; Siti", 0},
		"the last row of LibreOffice": {asXLSX(two), "name", "Andi; Siti", 0},
		"days from 1904": {
			workbook(true, "Data\nNama|Tgl Lahir|Tgl Masuk\nAndi|@1985-08-12|#44621"), "born opened", "1985-08-12 2026-03-02", 0,
		},
		"some NIK typed as numbers": {
			asXLSX("Nama|NIK|No KK\nAndi|#3372011208850120|#3372011208100230\nBudi|3372011208850130|3372011208100245"),
			"nik kk", "337201120885012 337201120810023 !; 3372011208850130 3372011208100245", 0,
		},
		"numbers of Java": {
			asXLSX("Nama|NIK|No HP|Umur\nAndi|#3.372011208850123E15|#8.1234567801E10|#41.0"),
			"nik phone born", "3372011208850123 081234567801 1984..1985", 0,
		},
		"an official register": {
			asXLSX("BUKU REGISTER\n\nNama Balai : Contoh\nNo.|Nama|Jenis Kelamin||Tempat/Tgl Lahir\n||L|P\n1|2|3|4|5\n" +
				"#1|Paijan|√||Surakarta, 22-08-1985\n#2|Sumini||√|Boyolali, 4 Maret 1990\n\n#3|Wagiman|√||Sukoharjo/05-07-1952\n" +
				"|Jumlah|#2|#1\n\n|Mengetahui,\n|Kepala Balai\n\n|Drs. Karangan Saja\n|NIP. 19700101"),
			"name sex birthplace born", "Paijan L Surakarta 1985-08-22; Sumini P Boyolali 1990-03-04; Wagiman L Sukoharjo 1952-07-05", 8,
		},
		"groups and totals": {
			asXLSX("No|Nama|Umur\n(1)|(2)|(3)\nA|WISMA MELATI\n#1|Andi|8 bulan\nJumlah||#1\nB|WISMA MAWAR\n#1|Eko|± 60\n|Sub Total|#1\n|T O T A L|#2"),
			"born note", "2026..2026 Kelompok: WISMA MELATI; 1963..1968 Kelompok: WISMA MAWAR", 6,
		},
		"headings in two rows": {
			asXLSX("No|Nama|Kelahiran||Alamat|||L/P\n||Tempat|Tanggal|Jalan|Desa/Kel|Kecamatan\n#1|Andi|Solo|@1985-08-12|Jl. Melati|Sewu|Jebres|L"),
			"birthplace born address", "Solo 1985-08-12 Jl. Melati, Sewu, Jebres", 0,
		},
		"the NIK of a guardian": {
			asXLSX("Wali||Identitas PM\nNama|NIK|Nama|L/P\nSiti|3372015208850002|Andi|L"), "name nik sex", "Andi  L", 0,
		},
		"headings far down":       {asXLSX(strings.Repeat("Judul\n", 30) + two), "name", "Andi; Siti", 30},
		"a second table below":    {"Nama;L/P\nAndi;L\n\nL/P;Nama\nP;Siti\n", "name sex", "Andi L; Siti P", 1},
		"American dates":          {"Nama,Tgl Lahir\nAndi,8/12/1985\nCitra,12/31/1970\n", "born", "1985-08-12; 1970-12-31", 0},
		"the NIK tells the order": {"Nama,NIK,Lahir\nAndi,3372011208850001,8/12/1985\nBudi,,3/4/1990\n", "born", "1985-08-12; 1990-03-04", 0},
		"swapped by Excel": {
			asXLSX("Nama|NIK|L/P|Tgl Lahir\nAndi|3372010308900001|L|@1990-03-08\nBudi|3372012508900002|L|25/08/1990\n" +
				"Citra||P|@1990-05-07\nDewi|3372015912900004|L|19/12/1990"), "name", "Andi !; Budi; Citra !; Dewi !", 0,
		},
		"born in the future": {asXLSX("Nama|Tgl Lahir\nMbah|@2029-08-12"), "born", "1929-08-12 !", 0},
		"days with a time": {
			asXLSX("Nama|Tgl Masuk\nAndi|@2026-03-22.604\nBudi|22/03/2026 14:30:00\nCitra|2026-03-22T14:30:00"),
			"opened", "2026-03-22; 2026-03-22; 2026-03-22", 0,
		},
		"free words": {
			"Nama;NIK;L/P;No HP;Jenis PPKS;Jenis Disabilitas\nAndi;belum perekaman;Laki - laki;(0271) 712345;Lansia Terlantar;Fisik (amputasi)\n" +
				"Siti;hilang;Prp;081234567801 / 081234567802;Gelandangan dan Pengemis;Tuna Rungu Wicara\nEko;;?x;tidak punya;eks pemakai napza;bukan netra\n",
			"sex phone ppks ragam", "L 0271712345 08 fisik; P 081234567802+081234567801 11+12 sensorik;   17  !", 0,
		},
		"a secret in a note":   {"Nama;Status\nAndi;HIV positif\n", "name", "Andi !", 0},
		"loose quotes":         {"Nama;Alamat\nAndi;Jl. 5\" pipa\n\"Budi\" Kutip;Jebres\nCitra;Sewu\n", "name", `Andi; "Budi" Kutip; Citra`, 0},
		"ditto marks":          {"Nama;Alamat;JK\nAndi;Sewu;L\nBudi;\";L\nCitra;\";P\n", "name sex", "Andi L; Budi L !; Citra P !", 0},
		"a lost character":     {"Nama;L/P\rRené;L\rAn\ufffddi;L\r", "name", "René; An\ufffddi !", 0},
		"accents of a Mac":     {asXLSX("Nama\nRene\u0301"), "name", "René", 0},
		"names not recognised": {"Asma;NIK\nAndi;3372011208850001\n", "note", "Asma: Andi !", 0},
		"a sheet for each category": {
			workbook(false, "NAPZA\nNama\nAndi", "Lansia\nNama\nSiti"), "note", "Lembar: NAPZA !; Lembar: Lansia", 0,
		},
		"names like totals":  {"No;Nama;JK\n1;Sum;P\n2;Rata;L\n", "name", "Sum; Rata !", 0},
		"an HTML table":      {asHTML(two), "nik", "3372011208850001; 3372015208850002", 0},
		"a LibreOffice file": {asODS(two), "nik", "3372011208850001; 3372015208850002", 0},
		"a Google form": {
			"Timestamp,Nama Lengkap,\"Tempat, Tanggal Lahir\",Nomor WhatsApp,Agama\n22/03/2026 14:30:12,Siti,\"Solo, 12 Agustus 1985\",+62 812-3456-7802,Islam\n",
			"opened born phone note", "2026-03-22 1985-08-12 +6281234567802 Agama: Islam", 0,
		},
		"our own list": {
			"Nomor kasus;Nama;NIK;Lahir;Klaster;PPKS;Tahap;Dibuka\nBTR-1;Andi;'3372011208850010;1984..1985;Penyandang disabilitas;\"09 Penyandang disabilitas; 11 Gelandangan\";4;22-02-2026\n",
			"nik born cluster ppks stage opened", "3372011208850010 1984..1985 disabilitas 09+11 4 2026-02-22", 0,
		},
		"our own list in English": {
			"Case number;Name;Born;Cluster;PPKS;Stage;Opened\nBTR-1;Andi;1950-08;Older people;11 Homeless person;4;2026-02-03\n",
			"born cluster ppks stage opened", "1950-08 lansia 11 4 2026-02-03", 0,
		},
		"our own register": {
			"balai,month,number,name,born,region,ppks,ragam,stage,opened,ended,reason\nSRK,2026-03,S-1,Andi,1950,33.72,09 11,fisik mental,7,2026-02-03,2026-03-04,reunifikasi\n",
			"region ppks ragam ended reason", "33.72 09+11 fisik+mental 2026-03-04 reunifikasi", 0,
		},
	} {
		u := w.upload(tt.file)
		var people, findings []string
		for _, r := range w.rows(u, importexport.RowGood) {
			var values []string
			for field := range strings.FieldsSeq(tt.fields) {
				values = append(values, valueOf(r, importexport.Target(field)))
			}
			if len(r.Doubts) > 0 {
				values = append(values, "!")
			}
			people, findings = append(people, strings.Join(values, " ")), append(findings, u.Findings(r, domain.English)...)
		}
		got := strings.Join(people, "; ")
		if got != tt.want || u.Aside != tt.aside || u.Bad+u.Doubles > 0 || u.Marked != strings.Count(got, "!") {
			t.Errorf("%s:\ngot  %s\nwant %s\n%d aside, %d bad, %q, %q", name, got, tt.want, u.Aside, u.Bad, u.Targets, findings)
		}
	}
}

func TestHeadingsOfRealRegisters(t *testing.T) {
	list, err := os.ReadFile("testdata/headings.csv")
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range strings.Split(strings.TrimSpace(string(list)), "\n")[1:] {
		heading, want, _ := strings.Cut(strings.TrimSpace(line), ";")
		if got := importexport.GuessTargets([]string{heading})[0]; string(got) != want {
			t.Errorf("%s is taken for %q, want %s", heading, got, want)
		}
	}
}

func TestRefusalsNameTheirCause(t *testing.T) {
	whole := asXLSX("Nama\nAndi")
	for want, file := range map[string]string{
		"password":   "\xd0\xcf\x11\xe0" + strings.Join(strings.Split("EncryptedPackage", ""), "\x00"),
		"old Excel":  "\xd0\xcf\x11\xe0",
		"incomplete": whole[:len(whole)/2],
		"no table":   "%PDF-1.7",
		"unpack it":  zipOf("daftar.csv", "Nama\nAndi"),
		"headings":   "Andi;3372011208850001\nSiti;3372015208850002\n",
		"split it":   "Nama;L/P\n" + strings.Repeat("Andi;L\n", 200_000),
	} {
		_, _, err := importexport.Decode([]byte(file))
		if f := domain.FieldErrors(err); len(f) != 1 || !strings.Contains(f[0].Words, want) {
			t.Errorf("%s: %v", want, err)
		}
	}
}

func (w *world) remap(u importexport.Upload, m importexport.Mapping) importexport.Upload {
	w.Helper()
	if m.Defaults = u.Defaults; m.Targets == nil {
		m.Targets = u.Targets
	}
	u, err := w.desk.Map(w.Context(), chief, u.ID, u.Version, m)
	w.must(err)
	return w.wait(u)
}

func TestQuestionsAreAskedOnce(t *testing.T) {
	w := newWorld(t)
	w.run()
	file := workbook(false, "A\nNama|Lahir|JK|Asma Biyung\nSiti|08/12/1985|2|Sumi", "B\nNama|JK\nAndi|L")
	u := w.upload(file)
	if len(u.Unsure) != 1 || len(u.Words) != 1 || u.Marked != 1 || u.Good != 2 {
		t.Fatalf("not asked: %+v", u)
	}
	u.Words[0].Code, u.Targets[3] = "P", "mother"
	u = w.remap(u, importexport.Mapping{DayOrder: importexport.MonthFirst, Words: u.Words, Sheets: []int{0}})
	rows := w.rows(u, importexport.RowsReady)
	if len(rows) != 1 || rows[0].Understood.ID != "lahir 12 Agustus 1985, perempuan, nama ibu kandung Sumi" {
		t.Fatalf("answered: %+v", rows)
	}
	if r := w.rows(w.upload(file), "")[0]; valueOf(r, "sex") != "P" || valueOf(r, "mother") != "Sumi" {
		t.Errorf("not remembered: %+v", r.Understood)
	}
}

func TestCorrectionsComeBackWithoutDoubles(t *testing.T) {
	const table = "Nama|Lahir|L/P|NIK\nAndi|12/31/1985|L\nSiti|03/04/1990|entah\n|1970|L\nEko||L|#3372011208850120"
	for _, file := range []string{asCSV(table, ','), asXLSX(table), asODS(table), asHTML(table)} {
		w := newWorld(t)
		w.run()
		u := w.start(w.upload(file), importexport.RunChoice{OnlyReady: true})
		back, err := w.desk.Corrections(t.Context(), chief, u.ID, domain.Indonesian)
		w.must(err)
		again := w.upload(string(back.Content))
		if u.Opened != 1 || again.Format != u.Format || again.Rows != 3 || again.Doubles != 0 || again.Bad != 1 {
			t.Fatalf("%+v came back as %+v", u, again)
		}
		if r := w.rows(again, "")[0]; valueOf(r, "born") != "1990-03-04" || valueOf(r, "note") != "L/P: entah" {
			t.Errorf("reads differently: %+v", r.Understood)
		}
		if u.Format.Type == "xlsx" && again.Marked != 2 {
			t.Error("a rounded NIK came back as a sound one")
		}
	}
}
