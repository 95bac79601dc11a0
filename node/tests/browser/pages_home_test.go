package browser_test

// sendNeed fills in the one field that a request needs, and sends it.
func (p *tab) sendNeed() {
	p.fill("need", "Perlu kursi roda.")
	p.fill("reach", "0800 0000 0199")
	p.submit()
}

var homePages = []pageRow{
	{name: "ask from home", at: "public", path: "/minta", says: "Ada yang perlu bantuan?"},
	{name: "ask from home, empty", at: "public", path: "/minta", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "follow, wrong code", at: "public", path: "/status", says: "periksa tiap hurufnya", do: (*tab).submit},
	{name: "follow", at: "public", path: "/minta", says: "Simpan kode ini", do: (*tab).sendNeed},
	{name: "complain from home", at: "public", path: "/adu", says: "Ingin menyampaikan pengaduan?"},
	{name: "request by telephone", as: "worker", path: "/permintaan/baru", says: "Simpan kode ini", do: (*tab).sendNeed},
	{name: "requests from home", as: "worker", path: "/kotak?pintu=home", says: "Perlu kursi roda."},
	{name: "request from home", as: "worker", path: "/kotak?pintu=home", says: "Jadikan kasus", do: func(p *tab) {
		p.leave(func() { p.hit(`document.querySelector('main a[href^="/permintaan/"]')`, "the first request") })
	}},
	{name: "code for a case", as: "worker", path: "/kasus/{case}/kode", says: "Keluarga dan yang merujuk"},
	{name: "people around, asking", as: "worker", path: "/kasus/{case}/orang", says: "Cara menjawab", do: func(p *tab) {
		p.addSomeone()
		p.clickText("around.ask")
	}},
	{name: "people around, changing", as: "worker", path: "/kasus/{case}/orang", says: "Hapus dari daftar", do: func(p *tab) {
		p.addSomeone()
		p.leave(func() { p.hit(`[...document.querySelectorAll('a[href*="ubah="]')].pop()`, "Ubah") })
	}},
	{name: "public port", as: "head", path: "/permintaan/pengaturan", says: "Janji yang bisa dipesan"},
}

// addSomeone adds somebody to the people around a person, unless they are there.
func (p *tab) addSomeone() {
	if !p.says("Bude Sri") {
		p.fill("name", "Bude Sri")
		p.fill("phone", "0800 0000 0111")
		p.leave(func() { p.hit(`document.querySelector('[name=buat][value=tambah]')`, "Simpan orang ini") })
	}
}
