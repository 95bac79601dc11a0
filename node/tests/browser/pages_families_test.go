package browser_test

var familyPages = []pageRow{
	{name: "members", as: "worker", path: "/kasus/{case}/anggota", says: "Keluarga dan yang merujuk"},
	{name: "member, new", as: "worker", path: "/kasus/{case}/anggota/baru", says: "Tahun lahir"},
	{name: "relatives", as: "worker", path: "/kasus/{case}/kerabat", says: "Simpan hubungan", do: func(p *tab) {
		p.fill("q", "Budi")
		p.leave(func() { p.hit(`document.querySelector('[name=q]').form.querySelector('button')`, "the search") })
	}},
	{name: "trips", as: "worker", path: "/penjangkauan", says: "Selo"},
	{name: "trip, new", as: "worker", path: "/penjangkauan/baru", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "trip", as: "worker", path: "/penjangkauan/{trip}?catat=1", says: "Karto"},
	{name: "trip, changed", as: "worker", path: "/penjangkauan/{trip}/ubah", says: "Simpan rencana"},
	{name: "trip, closing", as: "worker", path: "/penjangkauan/{trip}/tutup", says: "1 belum ditangani"},
	{name: "person met", as: "worker", path: "/penjangkauan/{trip}/orang/SRK-001", says: "Daftarkan sebagai kasus"},
}

func (w *world) goOnTrip() {
	var trip struct{ ID string }
	w.srk.Must("worker", "POST", "/trips", map[string]string{"kind": "natural", "place": "Selo", "day": "2020-01-02"}, &trip)
	w.srk.Must("worker", "POST", "/trips/"+trip.ID+"/people", map[string]string{"need": "device", "name": "Karto Contoh"}, nil)
	w.ids["trip"] = trip.ID
}
