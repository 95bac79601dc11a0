package demo

// toursVersion rises when the stories need people or settings that earlier folders lack.
const toursVersion = 1

// A demoTour is a story that a visitor plays in the browser. Texts are Indonesian, then English, with the marks of tourtext.go.
type demoTour struct {
	Title [2]string
	Needs milestone
	Steps []tourStep
}

type tourStep struct {
	As      string // balai, login and page
	Who, Do [2]string
}

var demoTours = []demoTour{transferTour, arrivalTour, fieldTour, dormitoryTour, familyTour, countryTour}

var transferTour = demoTour{[2]string{"Nursiah pindah balai ke Gowa", "Nursiah is transferred to Gowa"}, twoBalai, []tourStep{
	{"MGL peksos /kasus", [2]string{"Jadilah peksos di Magelang", "Be the worker at Magelang"}, [2]string{
		"Buka [Nursiah] dan tekan {casefile.refer}. Pilih {refer.residential.yes}. Nursiah setuju: pilih {consent.givenby.person} dan {consent.how.spoken}. " +
			"Lalu tekan {prepared.ask}.",
		"Open [Nursiah] and press {casefile.refer}. Choose {refer.residential.yes}. She agrees: choose {consent.givenby.person} and {consent.how.spoken}. " +
			"Then press {prepared.ask}.",
	}},
	{"MGL kepala /", [2]string{"Jadilah kepala di Magelang", "Be the head at Magelang"}, [2]string{
		"Di baris ‹Nursiah› tekan {today.act.sign}, lalu {prepared.sign}.",
		"In the row of ‹Nursiah› press {today.act.sign}, and then {prepared.sign}.",
	}},
	{"GWA kepala /", [2]string{"Jadilah kepala di Gowa", "Be the head at Gowa"}, [2]string{
		"Gowa baru melihat inisialnya. Di baris ‹{today.what.answer|balai=Sentra Antasena}› tekan {today.act.answer}, " +
			"lalu {handoff.step.terima}.",
		"Gowa sees only her initial so far. Beside ‹{today.what.answer|balai=Sentra Antasena}› press {today.act.answer}, " +
			"and then {handoff.step.terima}.",
	}},
	{"MGL kepala /", [2]string{"Berangkatkan dari Magelang", "See her off at Magelang"}, [2]string{
		"Di baris ‹Nursiah› tekan {today.act.journey}. Isi {departure.escort} dengan «Endah Pratiwi» dan {f8.belongings} dengan «Satu tas». " +
			"Tekan {handoff.step.berangkat}.",
		"In the row of ‹Nursiah› press {today.act.journey}. Fill in {departure.escort} with «Endah Pratiwi» and {f8.belongings} with " +
			"«One bag». Press {handoff.step.berangkat}.",
	}},
	{"GWA peksos /", [2]string{"Jadilah pekerja sosial di Gowa", "Be the social worker at Gowa"}, [2]string{
		"‹Nursiah› sudah tiba. Di barisnya tekan {today.act.travels}, lalu {handoff.step.serah-terima}.",
		"‹Nursiah› has come. In her row press {today.act.travels}, and then {handoff.step.serah-terima}.",
	}},
	{"GWA peksos /kasus", [2]string{"Lihat berkasnya di Gowa", "See her file at Gowa"}, [2]string{
		"Buka [Nursiah]. Gowa kini bertanggung jawab, dan catatan dari Magelang ikut: ‹Tinggal sendiri di Muntilan›.",
		"Open [Nursiah]. Gowa is responsible now, and has the note from Magelang: ‹Tinggal sendiri di Muntilan›.",
	}},
}}

var arrivalTour = demoTour{[2]string{"Seseorang datang tanpa KTP", "Somebody comes without an identity card"}, twoBalai, []tourStep{
	{"GWA loket /loket", [2]string{"Jadilah petugas loket di Gowa", "Be the counter at Gowa"}, [2]string{
		"Isi {intake.name} dengan «Daeng Tompo», {intake.age} dengan «72», dan {intake.need} dengan «Tinggal sendiri». Tekan {ticket.register}.",
		"Fill in {intake.name} with «Daeng Tompo», {intake.age} with «72», and {intake.need} with «Lives alone». Press {ticket.register}.",
	}},
	{"GWA kepala /", [2]string{"Jadilah kepala di Gowa", "Be the head at Gowa"}, [2]string{
		"Di baris ‹Daeng Tompo› tekan {today.give|name=Andi Tenri}.",
		"In the row of ‹Daeng Tompo› press {today.give|name=Andi Tenri}.",
	}},
	{"GWA peksos /kasus", [2]string{"Jadilah Andi Tenri, pekerja sosial", "Be Andi Tenri, the social worker"}, [2]string{
		"Buka [Daeng Tompo]. Halamannya menyebut langkah berikutnya: tekan {next.open.rapid assessment}.",
		"Open [Daeng Tompo]. His page names the next step: press {next.open.rapid assessment}.",
	}},
}}

var fieldTour = demoTour{[2]string{"Kunjungan rumah dengan telepon", "A home visit with a phone"}, twoBalai, []tourStep{
	{"GWA peksos /kasus", [2]string{"Jadilah pekerja sosial di Gowa", "Be the social worker at Gowa"}, [2]string{
		"Di baris ‹Basse› centang [☐], lalu tekan {fieldwork.take}. Isi {fieldapp.label} dengan «Samsung biru», {fieldapp.passphrase} dengan " +
			"«kerbau jingga menari di sawah», dan {fieldapp.passphrase.again} dengan «kerbau jingga menari di sawah». Tekan {fieldapp.take}. " +
			"Kini halaman itu bekerja tanpa jaringan. Buka [Basse], tekan {fieldwork.kind.visit}, dan isi {offline.text} dengan " +
			"«Berat badan naik». Setelah {fieldapp.finish}, tunggu ‹{fieldapp.sent.all}›",
		"In the row of ‹Basse› tick [☐], and press {fieldwork.take}. Fill in {fieldapp.label} with «Blue Samsung», {fieldapp.passphrase} with " +
			"«orange buffalo dancing in rice», and {fieldapp.passphrase.again} with «orange buffalo dancing in rice». Press {fieldapp.take}. " +
			"The page now works without a connection. Open [Basse], press {fieldwork.kind.visit}, and fill in {offline.text} with " +
			"«Has gained weight». After {fieldapp.finish}, wait for ‹{fieldapp.sent.all}›",
	}},
	{"GWA supervisor /kasus", [2]string{"Jadilah supervisor", "Be the supervisor"}, [2]string{
		"Buka [Basse]. Kunjungan itu sudah ada di berkasnya: ‹Berat badan naik›.",
		"Open [Basse]. The visit is in her file: ‹Has gained weight›.",
	}},
}}

var dormitoryTour = demoTour{[2]string{"Satu giliran jaga di asrama", "A shift in the dormitory"}, fiveBalai, []tourStep{
	{"SRK " + nurse + " /", [2]string{"Jadilah perawat di Surakarta", "Be the nurse at Surakarta"}, [2]string{
		"Tekan {house.open.house}, lalu {house.rollcall.save}. Buka {house.round}. Tetes mata ‹Soetedjo Wiyono› sudah waktunya: " +
			"tekan {house.give|n=1}.",
		"Press {house.open.house}, and then {house.rollcall.save}. Open {house.round}. The eye drops of ‹Soetedjo Wiyono› are due: " +
			"press {house.give|n=1}.",
	}},
	{"SRK pengasuh /", [2]string{"Jadilah pengasuh", "Be the carer"}, [2]string{
		"Tekan {house.open.house} dan buka {house.notes}. Isi [Paimin] dengan «Tidur nyenyak», lalu tekan {house.notes.save}. " +
			"Halaman menjawab ‹{house.notes.saved|n=1}›",
		"Press {house.open.house} and open {house.notes}. Fill in [Paimin] with «Slept well», and press {house.notes.save}. " +
			"The page answers ‹{house.notes.saved|n=1}›",
	}},
}}

var familyTour = demoTour{[2]string{"Keluarga mengajukan permohonan daring", "A family asks online"}, fiveBalai, []tourStep{
	{"SRK - /minta", [2]string{"Jadilah anaknya", "Be the daughter"}, [2]string{
		"Pilih {home.age.older}. Isi {home.need} dengan «Ibu jatuh di dapur» dan {home.place} dengan «Surakarta». Pilih {home.relation.family}, " +
			"isi {home.reach} dengan «0800 0000 0199», lalu tekan {home.ask}. Muncul ‹{home.code.keep}›.",
		"Choose {home.age.older}. Fill in {home.need} with «Mother fell in the kitchen» and {home.place} with «Surakarta». " +
			"Choose {home.relation.family}, fill in {home.reach} with «0800 0000 0199», and press {home.ask}. The page says ‹{home.code.keep}›.",
	}},
	{"SRK loket /kotak", [2]string{"Jadilah petugas loket", "Be the counter"}, [2]string{
		"Di baris ‹Ibu jatuh di dapur› tekan {today.act.complaint}. Buka {requests.step.balas}, isi {requests.text} dengan «Kami datang besok», " +
			"lalu tekan {requests.do.balas}.",
		"Beside ‹Mother fell in the kitchen› press {today.act.complaint}. Open {requests.step.balas}, fill in {requests.text} with «We will come tomorrow», " +
			"and press {requests.do.balas}.",
	}},
	{"SRK - /status", [2]string{"Jadilah anaknya lagi", "Be the daughter again"}, [2]string{
		"Peramban ini masih mengingat kodenya. Tanpa akun, terbaca jawaban ‹Kami datang besok›.",
		"This browser still remembers her code. Without an account she reads the answer: ‹We will come tomorrow›.",
	}},
}}

var countryTour = demoTour{[2]string{"Seluruh Indonesia dalam satu halaman", "The whole country on one page"}, fiveBalai, []tourStep{
	{"SRK kepala /", [2]string{"Jadilah kepala di Surakarta", "Be the head at Surakarta"}, [2]string{
		"Bulan lalu masih menunggu. Di baris ‹Tanda tangani laporan› tekan {today.act.month}, lalu {report.sign.go}. " +
			"Di halaman berikutnya tekan {report.sign.do} sekali lagi.",
		"Last month still waits. Beside ‹Sign the report› press {today.act.month}, and then {report.sign.go}. " +
			"On the next page press {report.sign.do} once more.",
	}},
	{"GWA kepala /nasional", [2]string{"Jadilah kepala di Gowa", "Be the head at Gowa"}, [2]string{
		"Surakarta sudah ikut dijumlah, tanpa satu kasus pun keluar dari sana: ‹28 dari 31 balai›.",
		"Surakarta is in the sums already, and not one case has left it: ‹28 of 31 balai›.",
	}},
	{"SRK " + MinistryLogin + " /nasional", [2]string{"Jadilah kementerian", "Be the ministry"}, [2]string{
		"Angkanya sama di balai mana pun, dan hanya ini yang dapat dibaca kementerian. Lihat siapa yang ‹{national.gaps}›.",
		"The sums are the same at any balai, and they are all that the ministry can read. See who is ‹{national.gaps}›.",
	}},
}}
