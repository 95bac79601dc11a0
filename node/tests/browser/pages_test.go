package browser_test

import "slices"

// pageRow is one page in one state.
type pageRow struct {
	name string
	as   string // login; "": nobody is signed in
	at   string // balai: srk (the usual one), mgl, or public for the public port of srk
	path string // {name} is an id of the world
	says string // words of the page in Indonesian, to know it is the right one
	do   func(*tab)
}

// everyRow returns all pages and states that must be without fault: readable, narrow,
// light and in both languages. Add yours to the list of its subject, or by addRows.
func everyRow() []pageRow {
	return slices.Concat(
		counterPages, professionPages, colleaguePages,
		homePages,
		handbookPages,
		deathPages,
		dangerPages,
		backupPeerPages,
		nationalPages,
		tracingPages,
		noticePages,
		custodyPages, circularPages,
		publicPages, accountPages, todayPages, referralPages, districtPages, intakePages, casePages, familyPages, letterPages,
		carePages, workshopPages, privacyPages, reportPages, programmePages, officePages, networkPages,
		addedRows,
	)
}

var addedRows []pageRow

// addRows is for the file of a feature: var _ = addRows(...).
func addRows(rows []pageRow) bool {
	addedRows = append(addedRows, rows...)
	return true
}

var publicPages = []pageRow{
	{name: "sign-in", path: "/masuk", says: "Kata sandi"},
	{name: "sign-in, wrong", path: "/masuk", says: "Ada yang perlu diperbaiki", do: func(p *tab) { p.fill("login", "x"); p.submit() }},
	{name: "first account", path: "/masuk/pertama", says: "Kode sekali pakai"},
	{name: "first account, wrong", path: "/masuk/pertama", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "account link", path: "/awal", says: "Kode dari tautan"},
	{name: "account link, wrong", path: "/awal", says: "Tautan ini salah", do: func(p *tab) { p.fill("link", "x"); p.submit() }},
	{name: "account link, opened", path: "/awal", says: "Hubungkan telepon Anda", do: (*tab).openLink},
	{name: "account link, wrong code", path: "/awal", says: "Kata sandi Anda sudah tersimpan", do: func(p *tab) {
		p.openLink()
		p.fill("password", "sebelas ikan di kolam")
		p.fill("again", "sebelas ikan di kolam")
		p.fill("first", "000000")
		p.submit()
	}},
	{name: "certificate, none", path: "/sertifikat", says: "Tidak ada yang perlu dipasang"},
	{name: "quick exit", path: "/tutup", says: "Kembali"},
	{name: "display", path: "/tampilan", says: "Kontras tinggi"},
	{name: "help", path: "/bantuan", says: "Pintasan papan ketik"},
	{name: "words", path: "/bantuan/istilah", says: "Istilah resmi"},
	{name: "laws", path: "/bantuan/dasar", says: "Permensos 7/2021"},
	{name: "services", path: "/layanan", says: "Siapa pun boleh datang"},
	{name: "no page", as: "worker", path: "/tidak/ada", says: "Tidak ditemukan"},
}
