package browser_test

var workshopPages = []pageRow{
	{name: "workshop", as: "worker", path: "/bengkel", says: "menunggu paling lama"},
	{name: "workshop, new device, wrong", as: "worker", path: "/bengkel/baru", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "workshop, device", as: "worker", path: "/bengkel/{device}", says: "Kartu kerja"},
	{name: "workshop, promises", as: "head", path: "/bengkel/janji", says: "Janji bengkel"},
	{name: "courses", as: "worker", path: "/kursus", says: "7 dari 8"},
	{name: "courses, one", as: "worker", path: "/kursus/{course}", says: "Tambah peserta"},
	{name: "courses, new", as: "worker", path: "/kursus/baru", says: "Jumlah tempat"},
	{name: "courses, change", as: "worker", path: "/kursus/{course}/ubah", says: "Kursus dibatalkan"},
	{name: "LKS of all balai", as: "worker", path: "/direktori/lks", says: "LKS mana"},
	{name: "sites", as: "head", path: "/direktori/lokasi", says: "Belum pernah diperiksa"},
	{name: "sites, check", as: "head", path: "/direktori/lokasi/periksa", says: "Ubin pemandu"},
}

// fillWorkshop gives a case a device and a place in a course.
func (w *world) fillWorkshop(id string) {
	var device, course struct{ ID string }
	w.srk.Must("worker", "POST", "/cases/"+id+"/devices", map[string]any{"device": "kursi_roda"}, &device)
	details := map[string]any{"name": "Barista", "trade": "barista", "from": "2020-01-01", "until": "2099-01-01", "places": 8}
	w.srk.Must("worker", "POST", "/courses", details, &course)
	w.srk.Must("worker", "PUT", "/cases/"+id+"/courses/"+course.ID, map[string]any{}, nil)
	w.ids["device"], w.ids["course"] = device.ID, course.ID
}
