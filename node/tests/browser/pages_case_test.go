package browser_test

var casePages = []pageRow{
	{name: "case", as: "worker", path: "/kasus/{case}", says: "Riwayat"},
	{name: "case, one kind", as: "worker", path: "/kasus/{case}?jenis=note", says: "Catatan"},
	{name: "case, of the head", as: "head", path: "/kasus/{case}", says: "Riwayat"},
	{name: "case, frozen", as: "worker", path: "/kasus/{frozen}", says: "isi kasus tidak dapat diubah"},
	{name: "case, forbidden", as: "admin", path: "/kasus/{case}", says: "Tidak diizinkan"},
	{name: "edit", as: "worker", path: "/kasus/{case}/ubah", says: "Kebutuhan"},
	{name: "edit, frozen", as: "worker", path: "/kasus/{frozen}/ubah", says: "Kasus ini sedang dirujuk", do: (*tab).submit},
	{name: "assign", as: "head", path: "/kasus/{case}/tugaskan", says: "Penanggung jawab kasus"},
	{name: "stage", as: "worker", path: "/kasus/{case}/tahap", says: "Pindah ke tahap"},
	{name: "stage, unready", as: "worker", path: "/kasus/{case}/tahap", says: "Ada yang perlu diperbaiki", do: func(p *tab) { p.pick("stage", "2"); p.submit() }},
	{name: "day", as: "worker", path: "/kasus/{case}/tanggal", says: "Perbaiki tanggal"},
	{name: "day, wrong", as: "worker", path: "/kasus/{case}/tanggal", says: "Ada yang perlu diperbaiki", do: func(p *tab) {
		p.fill("day.y", "2100")
		p.submit()
		p.see("1900", "2099")
	}},
	{name: "case, whole history", as: "worker", path: "/kasus/{case}?semua=1", says: "Riwayat"},
	{name: "note", as: "worker", path: "/kasus/{case}/catatan", says: "Pengamatan"},
	{name: "note, wrong", as: "worker", path: "/kasus/{case}/catatan", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "note, frozen", as: "worker", path: "/kasus/{frozen}/catatan", says: "catatan susulan"},
	{name: "draft, gone", as: "worker", path: "/draf?nama=catatan&kasus={case}", says: "Draf ini sudah tidak ada"},
	{name: "claims", as: "worker", path: "/kasus/{case}/klaim", says: "Tambah keterangan"},
	{name: "claims, wrong", as: "worker", path: "/kasus/{case}/klaim", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "papers", as: "worker", path: "/kasus/{case}/berkas", says: "Kode verifikasi berkas"},
	{name: "documents", as: "worker", path: "/kasus/{case}/dokumen", says: "Kode verifikasi berkas"},
	{name: "documents, none", as: "worker", path: "/kasus/{frozen}/dokumen", says: "Belum ada dokumen"},
	{name: "consent", as: "worker", path: "/kasus/{case}/persetujuan", says: "Catat persetujuan"},
	{name: "consent, wrong", as: "worker", path: "/kasus/{case}/persetujuan", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "consents to renew, none", as: "worker", path: "/kasus/{case}/persetujuan/ulang", says: "perlu diminta ulang"},
	{name: "withdraw", as: "worker", path: "/kasus/{case}/persetujuan/{consent}/tarik", says: "Data yang belum terkirim"},
	{name: "forms", as: "worker", path: "/kasus/{case}/formulir", says: "Formulir lain"},
	{name: "forms, none", as: "worker", path: "/kasus/{frozen}/formulir", says: "Asesmen dan formulir"},
	{name: "rapid assessment, not begun", as: "worker", path: "/kasus/{case}/formulir/F2", says: "Asesmen cepat"},
	{name: "assessment", as: "worker", path: "/kasus/{case}/asesmen", says: "Fisik dan kesehatan"},
	{name: "assessment, unready", as: "worker", path: "/kasus/{case}/formulir/{sheet}", says: "Lengkapi dulu"},
	{name: "section", as: "worker", path: "/kasus/{case}/formulir/{sheet}/biologis", says: "Simpan dan lanjut"},
	{name: "section, wrong", as: "worker", path: "/kasus/{case}/formulir/{sheet}/biologis", says: "Ada yang perlu diperbaiki", do: func(p *tab) { p.fill("berat", "banyak"); p.submit() }},
	{name: "section of scores", as: "worker", path: "/kasus/{case}/formulir/{sheet}/keberfungsian", says: "0 tidak mampu"},
	{name: "section with rows", as: "worker", path: "/kasus/{case}/formulir/{intake}/keluarga", says: "Hapus Anggota keluarga 1", do: (*tab).addRow},
	{name: "section with rows, wrong", as: "worker", path: "/kasus/{case}/formulir/{intake}/keluarga", says: "Anggota keluarga 1: Penghasilan", do: func(p *tab) {
		p.fill("orang.0.penghasilan", "banyak")
		p.submit()
	}},
	{name: "library of forms", as: "admin", path: "/formulir", says: "Formulir balai"},
	{name: "library of forms, wrong", as: "admin", path: "/formulir", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
}
