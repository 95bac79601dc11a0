package browser_test

var intakePages = []pageRow{
	{name: "intake", as: "worker", path: "/loket", says: "Siapa yang datang?"},
	{name: "intake, full", as: "worker", path: "/kasus/baru?lengkap=1", says: "Nama sesuai dokumen"},
	{name: "intake, wrong", as: "worker", path: "/kasus/baru?lengkap=1", says: "Ada yang perlu diperbaiki", do: func(p *tab) { p.fill("nik", "33x"); p.submit() }},
	{name: "intake, perhaps known", as: "worker", path: "/loket", says: "Mungkin sudah terdaftar", do: func(p *tab) { p.fill("name", "Ani Contoh"); p.submit() }},
	{name: "intake, again", as: "worker", path: "/kasus/baru?lagi={case}", says: "Kasus baru untuk orang"},
}
