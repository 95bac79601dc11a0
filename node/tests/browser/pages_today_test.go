package browser_test

// search uses the search box of the page, in whatever language.
func (p *tab) search(text string) {
	p.t.Helper()
	p.fill("text", text)
	p.leave(func() { p.hit(`document.querySelector('main .find button')`, "the search button") })
}

var todayPages = []pageRow{
	{name: "today", as: "worker", path: "/", says: "Hari ini"},
	{name: "today, of admin IT", as: "admin", path: "/", says: "Hari ini"},
	{name: "today, of the head", as: "head", path: "/", says: "Kasus tiap petugas"},
	{name: "today, of the counter", as: "desk", path: "/", says: "Buka loket"},
	{name: "find, to assign", as: "head", path: "/kasus?aksi=assign", says: "Pilih semua"},
	{name: "find", as: "worker", path: "/kasus", says: "Ani Contoh"},
	{name: "find, filtered", as: "worker", path: "/kasus?tahap=1&milik=1", says: "Petugas: saya"},
	{name: "find, nothing", as: "worker", path: "/kasus?tahap=6&keadaan=closed", says: "Tidak ada kasus yang cocok"},
	{name: "find, with columns", as: "head", path: "/kasus?column=village&column=age&sort=-age", says: "Unduh Excel"},
	{name: "filters", as: "worker", path: "/kasus/saring", says: "Jawaban formulir"},
	{name: "filter by a date", as: "worker", path: "/kasus/saring?atribut=left", says: "Tanggal keluar"},
	{name: "filter by a form", as: "worker", path: "/kasus/saring?formulir=score.F3.fungsi", says: "Perubahan"},
	{name: "count", as: "head", path: "/kasus/rekap?by=stage&by=sex", says: "Tekan angka"},
	{name: "saved lists", as: "head", path: "/kasus/tersimpan", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "find, by name", as: "worker", path: "/kasus", says: "Hasil pencarian", do: func(p *tab) { p.search("ani contoh") }},
	{name: "find, forbidden", as: "admin", path: "/kasus", says: "Tidak diizinkan"},
	{name: "find, no such state", as: "worker", path: "/kasus?keadaan=x", says: "Ada yang perlu diperbaiki"},
}
