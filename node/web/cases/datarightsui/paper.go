package datarightsui

import (
	"cmp"
	"strings"
	"time"

	"serasi/node/cases/datarights"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// A letter is Indonesian, whatever language the screen has.
const (
	paperBlank  = "........................................"
	paperTo     = "Yth. Pimpinan "
	paperOpens  = "Lembaga Saudara pernah menerima dari kami data pribadi orang berikut."
	paperPassOn = "Apabila data itu pernah Saudara berikan kepada pihak lain, mohon sampaikan juga hal ini kepada mereka."
	paperCloses = "Mohon beri tahu kami secara tertulis dalam 14 hari bahwa hal ini sudah dilaksanakan, atau dasar hukum yang menghalanginya. " +
		"Jawaban Saudara kami sampaikan kepada yang berhak. Surat ini tidak menghentikan perawatan yang sedang diterimanya."
)

// paperAsks are the subject and the body of each letter. The articles are those of UU 27/2022.
var paperAsks = map[feature.SubjectNoticeKind][2]string{
	feature.Withdrawal: {
		"Penarikan persetujuan",
		"Yang bersangkutan telah menarik persetujuannya. Sesuai Pasal 9 dan Pasal 40 Undang-Undang Nomor 27 Tahun 2022, " +
			"mohon hentikan pemrosesan data yang kami berikan atas dasar persetujuan itu.",
	},
	feature.Restriction: {
		"Pembatasan pemrosesan data",
		"Yang bersangkutan meminta agar pemrosesan datanya dibatasi. Sesuai Pasal 11 dan Pasal 41 Undang-Undang Nomor 27 Tahun 2022, " +
			"mohon data yang kami berikan hanya disimpan, dan tidak diteruskan kepada siapa pun.",
	},
	feature.Hide: {
		"Kerahasiaan data",
		"Sesuai Pasal 36 Undang-Undang Nomor 27 Tahun 2022, mohon data yang kami berikan hanya disimpan, dan tidak diberitahukan kepada siapa pun.",
	},
	feature.Correction: {
		"Perbaikan data",
		"Data yang kami berikan ternyata keliru. Sesuai Pasal 29 dan Pasal 30 Undang-Undang Nomor 27 Tahun 2022, mohon perbaiki sebagai berikut.",
	},
	feature.Died: {
		"Pemberitahuan",
		"Dengan duka kami beri tahukan bahwa yang bersangkutan telah meninggal dunia. Mohon perbarui catatan Saudara.",
	},
	feature.Alive: {
		"Ralat pemberitahuan",
		"Pemberitahuan kami bahwa yang bersangkutan meninggal dunia ternyata keliru. Mohon maaf, dan mohon perbaiki catatan Saudara.",
	},
	feature.InError: {
		"Penarikan data yang salah input",
		"Data yang disebut di atas ternyata salah input. Sesuai Pasal 29 Undang-Undang Nomor 27 Tahun 2022, " +
			"mohon data itu dihapus dan tidak dipakai lagi.",
	},
	feature.Reinstated: {
		"Ralat penarikan data",
		"Data yang disebut di atas pernah kami tarik karena salah input. Setelah diperiksa, data itu benar dan berlaku kembali.",
	},
	feature.Erasure: {
		"Penghapusan data",
		"Sesuai Pasal 8 dan Pasal 43 Undang-Undang Nomor 27 Tahun 2022, mohon hapus atau musnahkan data yang kami berikan, termasuk salinannya.",
	},
}

func paperDay(day domain.Day) string {
	return (&i18n.Book{Lang: domain.Indonesian, Zone: time.UTC}).Date(day.In(time.UTC))
}

func paperNumber(p datarights.NoticeLetter) ([]ui.Fact, string) {
	facts := []ui.Fact{{Label: "Nomor", Value: cmp.Or(p.Issued.Number, paperBlank)}, {Label: "Sifat", Value: "Rahasia"}, {Label: "Hal", Value: paperAsks[p.Kind][0]}}
	day := paperBlank[:24]
	if p.Issued.Day != "" {
		day = paperDay(p.Issued.Day)
	}
	return facts, strings.TrimPrefix(p.Head.Place+", "+day, ", ")
}

func (v *pageRequest) paperAbout(p datarights.NoticeLetter) []ui.Fact {
	facts := []ui.Fact{{Label: "Nama", Value: cmp.Or(p.Name, paperBlank)}}
	if p.Number != "" {
		facts = append(facts, ui.Fact{Label: "Nomor kasus", Value: p.Number})
	}
	if len(p.Papers) > 0 {
		facts = append(facts, ui.Fact{Label: "Surat kami nomor", Value: strings.Join(p.Papers, ", ")})
	}
	if p.Entry != "" {
		facts = append(facts, ui.Fact{Label: "Data", Value: p.Entry})
	}
	if !p.Since.IsZero() {
		facts = append(facts, ui.Fact{Label: "Diberikan tanggal", Value: paperDay(v.DayOf(p.Since))})
	}
	return facts
}

func paperNews(n datarights.News) (facts []ui.Fact) {
	add := func(label, value string) {
		if value != "" {
			facts = append(facts, ui.Fact{Label: label, Value: value})
		}
	}
	for _, c := range n.Claims {
		row := letter.ClaimRow(c.Kind, c.Value)
		add(row.Name+" yang benar", row.Value)
	}
	add("Inisial yang benar", n.Initials)
	add("Kelompok umur", n.AgeBand)
	if n.Died != "" {
		add("Tanggal meninggal", paperDay(n.Died))
	}
	return facts
}
