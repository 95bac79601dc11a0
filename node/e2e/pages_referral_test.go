package e2e_test

var referralPages = []pageRow{
	{name: "inbox", as: "head", at: "mgl", path: "/kotak", says: "Jawab rujukan"},
	{name: "inbox, answered", as: "desk", path: "/kotak?lihat=ended", says: "Lihat semua yang menunggu jawaban"},
	{name: "what was sent", as: "head", path: "/direktori/keluar", says: "Belum dikirim"},
	{name: "handoffs", as: "head", path: "/rujukan?bagian=tunggu", says: "rujukan keluar masih berjalan"},
	{name: "handoffs, nothing", as: "head", path: "/rujukan?bagian=selesai", says: "Tidak ada apa-apa"},
	{name: "handoffs to answer", as: "head", at: "mgl", path: "/rujukan", says: "menunggu jawaban"},
	{name: "handoffs, forbidden", as: "admin", path: "/rujukan", says: "Tidak diizinkan"},
	{name: "handoff sent", as: "head", path: "/rujukan/{handoff}", says: "Tarik kembali"},
	{name: "handoff to answer", as: "head", at: "mgl", path: "/rujukan/{handoff}", says: "Terima"},
	{name: "handoff of a worker", as: "worker", at: "mgl", path: "/rujukan/{handoff}", says: "Usulkan diterima"},
	{name: "decline", as: "head", at: "mgl", path: "/rujukan/{handoff}/tolak", says: "Alasan"},
	{name: "decline, no reason", as: "head", at: "mgl", path: "/rujukan/{handoff}/tolak", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "waiting list", as: "head", at: "mgl", path: "/rujukan/{handoff}/daftar-tunggu", says: "Perkiraan ada tempat"},
	{name: "redirect", as: "head", at: "mgl", path: "/rujukan/{handoff}/alihkan", says: "Balai tujuan"},
	{name: "step not possible", as: "head", path: "/rujukan/{handoff}/serah-terima", says: "tidak mungkin lagi"},
	{name: "print handoffs", as: "head", at: "mgl", path: "/rujukan/cetak?h={handoff}", says: "Cetak rujukan"},
	{name: "refer", as: "head", path: "/kasus/{case}/rujuk", says: "Balai tujuan"},
	{name: "refer, no reason", as: "head", path: "/kasus/{case}/rujuk", says: "Ada yang perlu diperbaiki", do: func(p *tab) { p.fill("reason", ""); p.submit() }},
	{name: "review", as: "head", path: "/kasus/{case}/rujuk", says: "Kirim rujukan", do: func(p *tab) { p.fill("wanted", "kursi roda"); p.review() }},
	{name: "review again", as: "head", path: "/kasus/{case}/rujuk/tinjau", says: "Balai tujuan"},
	{name: "handoff prepared", as: "head", path: "/rujukan/disiapkan/{prepared}", says: "Tanda tangani dan kirim"},
	{name: "handoff prepared, of the worker", as: "worker", path: "/rujukan/disiapkan/{prepared}", says: "Menunggu persetujuan kepala"},
	{name: "collective", as: "head", path: "/rujukan/kolektif", says: "Satu surat untuk beberapa orang"},
	{name: "collective, nobody", as: "head", path: "/rujukan/kolektif", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "collective sent", as: "head", path: "/rujukan/kelompok/{group}", says: "Jawaban untuk tiap orang"},
	{name: "outbox", as: "head", path: "/antrean", says: "Belum terkirim"},
	{name: "outbox, nothing", as: "head", path: "/antrean?keadaan=rejected", says: "Semua sudah terkirim"},
	{name: "directory", as: "worker", path: "/direktori", says: "balai tersambung"},
	{name: "directory, one balai", as: "worker", path: "/direktori?balai=MGL", says: "Magelang"},
	{name: "journey plan", as: "head", path: "/rujukan/{accepted}/jadwalkan", says: "Rencana berangkat"},
	{name: "driver", as: "head", path: "/rujukan/pengantar/{accepted}", says: "Yang diantar"},
	{name: "own profile", as: "head", path: "/direktori/balai", says: "Simpan dan umumkan"},
	{name: "own profile, wrong", as: "head", path: "/direktori/balai", says: "Ada yang perlu diperbaiki", do: func(p *tab) { p.fill("name", ""); p.submit() }},
	{name: "partners", as: "worker", path: "/mitra", says: "RSUD Contoh"},
	{name: "partners, nothing", as: "worker", path: "/mitra?q=zzz", says: "Belum ada mitra"},
	{name: "partner known", as: "head", path: "/mitra/M00001", says: "perjanjian kerja sama"},
	{name: "partner", as: "head", path: "/mitra/baru", says: "Perjanjian kerja sama"},
	{name: "partner, wrong", as: "head", path: "/mitra/baru", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "letters to partners", as: "worker", path: "/rujukan/luar", says: "RSUD Contoh"},
	{name: "letters to partners, none", as: "worker", path: "/rujukan/luar?keadaan=closed", says: "Tidak ada apa-apa"},
	{name: "letter sent to a partner", as: "head", path: "/rujukan/luar/{outside}", says: "Kode balasan"},
	{name: "letter to a partner", as: "head", path: "/kasus/{case}/rujuk/mitra", says: "RSUD Contoh"},
	{name: "reply", path: "/balas", says: "Kode balasan"},
	{name: "reply, wrong", path: "/balas", says: "Ada yang perlu diperbaiki", do: func(p *tab) { p.fill("code", "ABCD"); p.submit() }},
}

// review presses the button that shows a letter before it is sent, in either language.
func (p *tab) review() {
	p.pick("residential", "1")
	p.leave(func() { p.hit(`document.querySelector('main button[value=tinjau]')`, "review") })
}
