package importexport

import (
	"slices"
	"strings"
	"sync"

	"serasi/node/domain"
)

// No list has all the ways to say that somebody has HIV or has died. So the list here is of the other kind: a remark
// is harmless only if each of its words is known to be, and all others are put before somebody who can read them.

// A textKind says which cells of a column are remarks.
type textKind byte

const (
	noRemarks       textKind = iota
	sentencesRemark          // its heading says nothing of remarks, so only a sentence is one
	allRemark
)

var (
	ofRemarks = wordsOf(`keterangan ket catatan riwayat remark remarks note notes kondisi keadaan uraian kronologi kronologis
		masalah permasalahan perkara pasal putusan vonis obat pengobatan alasan`)
	// everyday has no word that, alone or with others of the list, tells of a secret, a death or a leaving.
	// Those of death and leaving are in it because signsIn has judged them before: they are then of somebody else.
	everyday = wordsOf(`dan atau yang di dari untuk dengan pada oleh karena sejak sudah sdh telah belum masih sedang perlu butuh
		membutuhkan memerlukan kebutuhan ingin minta mohon ada punya memiliki bisa dapat mampu tahu diketahui kurang cukup sangat agak
		ya ok oke baik sehat normal stabil aktif baru lama lengkap valid sesuai mandiri rutin ringan berat kiri kanan kedua satu dua tiga
		hari minggu bulan tahun tanggal no kali cm kg rp
		ayah ibu bapak orang tua ortu orangtua wali suami istri anak cucu kakak adik nenek kakek paman bibi saudara keluarga tetangga
		ayahnya ibunya suaminya istrinya anaknya tuanya tinggal bersama sendiri sebatang kara yatim piatu janda duda menikah kawin
		cerai lansia lanjut usia balita bayi remaja dewasa miskin dhuafa telantar ekonomi meninggal wafat dunia pulang
		kursi roda kaki tangan palsu alat bantu dengar jalan tongkat kruk walker kacamata mata prostesis ortosis sepatu kasur popok
		bantuan sosial bansos sembako pangan makan makanan nutrisi gizi susu pakaian sandang modal usaha biaya uang
		layanan pelayanan atensi residensial asesmen pendampingan terapi fisioterapi okupasi wicara konseling bimbingan perawatan
		pengasuhan pelatihan keterampilan vokasional menjahit jahit pijat komputer salon boga otomotif kerajinan pertanian
		sekolah putus sd smp sma smk slb kelas kerja bekerja pekerjaan buruh tani petani pedagang
		kamar wisma asrama lantai rumah tempat layak huni
		ktp kk nik kia akta kelahiran lahir kartu identitas berkas dokumen data foto fotokopi surat proses diurus menyusul
		bpjs kis jkn pbi pkh bpnt blt kks kip dtks dtsen desil terdaftar penerima peserta rujukan dinsos dinas desa kelurahan
		sakit hipertensi darah tinggi diabetes gula asam urat kolesterol rematik asma maag jantung katarak pikun demensia alergi
		lumpuh patah tulang luka nyeri sulit berjalan melihat mendengar bicara disabilitas penyandang`)
	negators = wordsOf("tidak tak bukan non tanpa")
	// mayBeDenied can be so without harm. "Tidak ada lagi" and "tidak aktif" are not among them.
	mayBeDenied = wordsOf("punya memiliki bisa dapat mampu sekolah bekerja tahu diketahui layak lengkap terdaftar menikah ktp nik kk identitas")
)

// ofDisability are the words by which the kinds of disability are known.
var ofDisability = sync.OnceValue(func() wordSet {
	set := wordSet{}
	for _, c := range allChoices() {
		if c.list == "ragam" {
			for _, w := range foldWords(c.Code + " " + strings.Join(c.words, " ")) {
				set[w] = len(w) > 3
			}
		}
	}
	return set
})

func isHarmless(text string) bool {
	words := foldWords(text)
	for i, w := range words {
		before, next := cellAt(words, i-1), cellAt(words, i+1)
		switch {
		case negators[w] && (len(words) == 1 || mayBeDenied[next] || next == "ada" && mayBeDenied[cellAt(words, i+2)]):
		case !negators[w] && (everyday[w] || ofDisability()[w] || domain.IsDigits(w) || ofKin[before] || len(w) > 2 && monthOf(w) != 0):
		default:
			codes, whole := matchWords("ppks", text)
			return whole && len(domain.Intake{PPKS: codes}.Case().Groups()) == 0
		}
	}
	return true
}

func (c signColumn) textKindOf(t Target, words []string) textKind {
	switch {
	case t != "note" && t != "need", c.skipped, c.isName, c.ofOthers, c.ofPresence, len(c.ofHeading) > 0,
		slices.Contains(words, "alamat"), otherPlaces.any(words):
		return noRemarks
	case c.ofIllness, ofRemarks.any(words), slices.Contains(words, "status") && ofStatus.all(words):
		return allRemark
	}
	return sentencesRemark
}

// isUnknownRemark is for a cell that is no sign.
func (c signColumn) isUnknownRemark(cell string) bool {
	if c.text == noRemarks || c.text == sentencesRemark && (len(cell) < 16 || !isProse(cell)) {
		return false
	}
	return !isHarmless(clean(cell))
}

// isProse tells a sentence from the name of a school or a street.
func isProse(cell string) bool {
	words, small := strings.Fields(cell), 0
	for _, w := range words {
		if w[0] >= 'a' && w[0] <= 'z' {
			small++
		}
	}
	return len(words) > 3 && small > 1 || len(words) > 5
}

const answerSome = "some"

// namesConfidentiality reports whether an answer makes cases secret.
func namesConfidentiality(answer string) bool {
	return slices.Contains(domain.ConfidentialityGroups, domain.ConfidentialityGroup(answer))
}

func keyRemarks(column int) string { return "remarks-" + ColumnLetter(column) }

// askAboutRemarks takes, for each column, rows whose remarks nobody has judged.
func (u *Upload) askAboutRemarks(examples [][]int) {
	var questions []ImportQuestion
	for i, rows := range examples {
		if len(rows) == 0 {
			continue
		}
		q := ImportQuestion{
			Key: keyRemarks(i), Columns: []int{i}, Rows: rows,
			ID: "Kolom " + u.columnName(i) + " berisi keterangan yang tidak dipahami program. " +
				"Adakah di baris yang bertanda orang yang harus dirahasiakan, sudah meninggal atau sudah keluar?",
			EN: "Column " + u.columnName(i) + " has remarks that the program does not understand. " +
				"Is anybody in the marked rows to be kept secret, or has anybody died or left?",
			Choices: []AnswerChoice{
				{Code: answerNo, ID: "Tidak ada, itu keterangan biasa", EN: "Nobody, they are ordinary remarks"},
				{Code: answerSome, ID: "Sebagian: biarkan bertanda, saya perbaiki berkasnya", EN: "Some: leave them marked, I will correct the file"},
			},
		}
		for _, g := range domain.StringsOf(domain.ConfidentialityGroups...) {
			choice := AnswerChoice{Code: g, ID: "Rahasiakan semua baris itu: " + g, EN: "Make all those rows confidential: " + g}
			q.Choices = append(q.Choices, choice)
		}
		questions = append(questions, q)
	}
	u.askAnew(AskRemarks, questions)
}

// readRemark reads a cell of the present column that is no sign.
func (r *rowReader) readRemark(c signColumn, cell string) {
	hasReason := func() bool { return clean(cellAt(r.row.Cells, slices.Index(r.Targets, "reason"))) != "" }
	if c.text == allRemark && !r.legacy.Ended.IsZero() && !hasReason() && namesAnotherStay(cell) {
		r.doubt("may say that the person left a hospital or went on leave; the case is closed all the same")
	}
	if !c.isUnknownRemark(cell) {
		return
	}
	in := &r.legacy.Intake
	switch answer, asked := r.answerTo(keyRemarks(r.column)); {
	case !asked, answer == answerNo: // a release that did not ask has checked this import
	case answer == "", answer == answerSome:
		r.doubt("has words that the program does not know; read whether they tell of a secret, a death or a leaving")
	case !slices.Contains(in.Case().Groups(), domain.ConfidentialityGroup(answer)):
		in.Confidentiality = append(in.Confidentiality, domain.ConfidentialityGroup(r.keep("secrecy", answer)))
	}
}
