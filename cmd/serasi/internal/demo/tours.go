package demo

import (
	"slices"
	"strings"
)

// toursVersion rises when the stories need people or settings that earlier folders lack.
const toursVersion = 1

// A demoTour is a story that a visitor plays in the browser. Texts are Indonesian, then English, with the marks of tourtext.go.
type demoTour struct {
	Title [2]string
	Needs milestone
	Steps []tourStep
}

type tourStep struct {
	As    string    // balai, login and page; with Power, only the balai
	Power string    // "off" or "on" for a step that presses a power button
	Who   [2]string // its button
	Story [2]string // what happens and why, in one sentence
	Do    [2]string // each click, for a visitor who asks
}

var demoTours = []demoTour{transferTour, outageTour, fieldTour, dormitoryTour, familyTour, countryTour}

// A shownTour is a story as it can be played now.
type shownTour struct {
	demoTour
	Waits bool
}

// toursAt has each step at a server that is off offer to switch it on.
func toursAt(reached milestone, now overview) (tours []shownTour) {
	for _, tour := range demoTours {
		tour.Steps = slices.Clone(tour.Steps)
		for i := range tour.Steps {
			step := &tour.Steps[i]
			s := now.ServerOf(strings.Fields(step.As)[0])
			isOff := reached == checked && s != nil && s.IsOff()
			if isOff && step.Power == "" {
				step.As, step.Power = s.Code, "on"
				step.Who = bilingual("Nyalakan %s dahulu", "Switch %s on first", s.Town())
			}
		}
		tours = append(tours, shownTour{tour, reached < tour.Needs})
	}
	return tours
}

var transferTour = demoTour{[2]string{"Nursiah pindah ke dekat adiknya", "Nursiah moves to be near her sister"}, twoBalai, []tourStep{
	{As: "MGL peksos /kasus", Who: [2]string{"Jadilah peksos di Magelang", "Be the worker at Magelang"}, Story: [2]string{
		"Rujuk Nursiah ke asrama di Gowa, dengan persetujuannya.",
		"Refer Nursiah for a bed at Gowa, with her consent.",
	}, Do: [2]string{
		"Buka [Nursiah] dan tekan {casefile.refer}. Pilih {refer.residential.yes}. Nursiah setuju: pilih {consent.givenby.person} dan {consent.how.spoken}. " +
			"Lalu tekan {prepared.ask}.",
		"Open [Nursiah] and press {casefile.refer}. Choose {refer.residential.yes}. She agrees: choose {consent.givenby.person} and {consent.how.spoken}. " +
			"Then press {prepared.ask}.",
	}},
	{As: "MGL kepala /", Who: [2]string{"Jadilah kepala di Magelang", "Be the head at Magelang"}, Story: [2]string{
		"Tanda tangani rujukannya, karena baru sesudah itu dikirim.",
		"Sign the referral, because only then is it sent.",
	}, Do: [2]string{
		"Di baris ‹Nursiah› tekan {today.act.sign}, lalu {prepared.sign}.",
		"In the row of ‹Nursiah› press {today.act.sign}, and then {prepared.sign}.",
	}},
	{As: "GWA kepala /", Who: [2]string{"Jadilah kepala di Gowa", "Be the head at Gowa"}, Story: [2]string{
		"Terima rujukannya, agar berkas Nursiah boleh dikirim.",
		"Accept her, so that her file may travel.",
	}, Do: [2]string{
		"Gowa baru melihat inisialnya. Di baris ‹{today.what.answer|balai=Sentra Antasena}› tekan {today.act.answer}, " +
			"lalu {handoff.step.terima}.",
		"Gowa sees only her initial so far. Beside ‹{today.what.answer|balai=Sentra Antasena}› press {today.act.answer}, " +
			"and then {handoff.step.terima}.",
	}},
	{As: "MGL kepala /", Who: [2]string{"Berangkatkan dari Magelang", "See her off at Magelang"}, Story: [2]string{
		"Catat keberangkatannya, agar Gowa bersiap.",
		"Record her departure, so that Gowa expects her.",
	}, Do: [2]string{
		"Di baris ‹Nursiah› tekan {today.act.journey}. Isi {departure.escort} dengan «Endah Pratiwi» dan {f8.belongings} dengan «Satu tas». " +
			"Tekan {handoff.step.berangkat}.",
		"In the row of ‹Nursiah› press {today.act.journey}. Fill in {departure.escort} with «Endah Pratiwi» and {f8.belongings} with " +
			"«One bag». Press {handoff.step.berangkat}.",
	}},
	{As: "GWA peksos /", Who: [2]string{"Jadilah peksos di Gowa", "Be the worker at Gowa"}, Story: [2]string{
		"Catat serah terima, yang membuat Gowa bertanggung jawab.",
		"Record the handover, which makes Gowa responsible.",
	}, Do: [2]string{
		"‹Nursiah› sudah tiba. Di barisnya tekan {today.act.travels}. Centang {handover.none.condition}, pilih {handover.same.belongings}, " +
			"lalu tekan {handoff.step.serah-terima}.",
		"‹Nursiah› has come. In her row press {today.act.travels}. Tick {handover.none.condition}, choose {handover.same.belongings}, " +
			"and press {handoff.step.serah-terima}.",
	}},
	{As: "GWA peksos /kasus", Who: [2]string{"Lihat berkasnya di Gowa", "See her file at Gowa"}, Story: [2]string{
		"Buka kasusnya: catatan dari Magelang sudah ikut.",
		"Open her case: Magelang's notes have come along.",
	}, Do: [2]string{
		"Buka [Nursiah]. Gowa kini bertanggung jawab, dan catatan dari Magelang ikut: ‹Tinggal sendiri di Muntilan›.",
		"Open [Nursiah]. Gowa is responsible now, and has the note from Magelang: ‹Tinggal sendiri di Muntilan›.",
	}},
}}

var outageTour = demoTour{[2]string{"Server mati di tengah perpindahan", "A server loses power during a transfer"}, checked, []tourStep{
	{As: "SRK", Power: "off", Who: [2]string{"Putus listrik di Surakarta", "Cut the power at Surakarta"}, Story: [2]string{
		"Sangkala sedang dalam perjalanan dari Gowa ketika server tujuannya mati.",
		"Sangkala is on his way from Gowa when the server at his destination dies.",
	}},
	{As: "GWA admin /pantau", Who: [2]string{"Jadilah admin IT di Gowa", "Be the IT admin at Gowa"}, Story: [2]string{
		"Sesaat kemudian balai lain tahu siapa yang harus ditelepon, karena server saling memantau.",
		"Health soon names the balai and its phone number, because the servers watch each other.",
	}, Do: [2]string{
		"Balai di Surakarta bernama Soeharso. Muat ulang sampai barisnya menyebut ‹{watch.silent}›.",
		"The balai at Surakarta is called Soeharso. Reload until its row says ‹{watch.silent}›.",
	}},
	{As: "SRK", Power: "on", Who: [2]string{"Nyalakan Surakarta", "Switch Surakarta on"}, Story: [2]string{
		"Listrik kembali, dan server menyusul yang lain tanpa bantuan siapa pun.",
		"The power returns, and the server catches up without anybody's help.",
	}},
	{As: "SRK peksos /", Who: [2]string{"Jadilah peksos di Surakarta", "Be the worker at Surakarta"}, Story: [2]string{
		"Tidak ada yang hilang, jadi catat serah terima Sangkala untuk menyelesaikan perpindahan.",
		"Nothing was lost, so record Sangkala's handover to complete the transfer.",
	}, Do: [2]string{
		"Di baris ‹Sangkala› tekan {today.act.travels}. Centang {handover.none.condition}, pilih {handover.same.belongings} " +
			"dan {handover.same.documents}, lalu tekan {handoff.step.serah-terima}.",
		"In the row of ‹Sangkala› press {today.act.travels}. Tick {handover.none.condition}, choose {handover.same.belongings} " +
			"and {handover.same.documents}, and press {handoff.step.serah-terima}.",
	}},
}}

var fieldTour = demoTour{[2]string{"Kunjungan rumah dengan telepon", "A home visit with a phone"}, twoBalai, []tourStep{
	{As: "GWA peksos /kasus", Who: [2]string{"Jadilah peksos di Gowa", "Be the worker at Gowa"}, Story: [2]string{
		"Centang Basse, bawa ke lapangan, dan catat kunjungan yang tidak perlu sinyal.",
		"Tick Basse, take her to the field, and record a visit that needs no signal.",
	}, Do: [2]string{
		"Di baris ‹Basse› centang [☐], lalu tekan {fieldwork.take}. Isi {fieldapp.label} dengan «Samsung biru», {fieldapp.passphrase} dengan " +
			"«kerbau jingga menari di sawah», dan {fieldapp.passphrase.again} dengan «kerbau jingga menari di sawah». Tekan {fieldapp.take}. " +
			"Kini halaman itu bekerja tanpa jaringan. Buka [Basse], tekan {fieldwork.kind.visit}, dan isi {offline.text} dengan " +
			"«Berat badan naik». Setelah {fieldapp.finish}, tunggu ‹{fieldapp.sent.all}›",
		"In the row of ‹Basse› tick [☐], and press {fieldwork.take}. Fill in {fieldapp.label} with «Blue Samsung», {fieldapp.passphrase} with " +
			"«orange buffalo dancing in rice», and {fieldapp.passphrase.again} with «orange buffalo dancing in rice». Press {fieldapp.take}. " +
			"The page now works without a connection. Open [Basse], press {fieldwork.kind.visit}, and fill in {offline.text} with " +
			"«Has gained weight». After {fieldapp.finish}, wait for ‹{fieldapp.sent.all}›",
	}},
	{As: "GWA supervisor /kasus", Who: [2]string{"Jadilah supervisor", "Be the supervisor"}, Story: [2]string{
		"Kunjungan itu sudah ada di kasus Basse, karena telepon mengirimnya sendiri.",
		"The visit is in Basse's case, because the phone has sent it by itself.",
	}, Do: [2]string{
		"Buka [Basse]. Kunjungan itu sudah ada di berkasnya: ‹Berat badan naik›.",
		"Open [Basse]. The visit is in her file: ‹Has gained weight›.",
	}},
}}

var dormitoryTour = demoTour{[2]string{"Satu giliran jaga di asrama", "A shift in the dormitory"}, fiveBalai, []tourStep{
	{As: "SRK " + nurse + " /", Who: [2]string{"Jadilah perawat di Surakarta", "Be the nurse at Surakarta"}, Story: [2]string{
		"Catat kehadiran dan tetes mata Soetedjo, agar tidak diberikan dua kali.",
		"Take the roll call and record Soetedjo's eye drops, so that nobody gives them twice.",
	}, Do: [2]string{
		"Tekan {house.open.house}, lalu {house.rollcall.save}. Buka {house.round}. Tetes mata ‹Soetedjo Wiyono› sudah waktunya: " +
			"tekan {house.give|n=1}.",
		"Press {house.open.house}, and then {house.rollcall.save}. Open {house.round}. The eye drops of ‹Soetedjo Wiyono› are due: " +
			"press {house.give|n=1}.",
	}},
	{As: "SRK pengasuh /", Who: [2]string{"Jadilah pengasuh", "Be the carer"}, Story: [2]string{
		"Tulis catatan tentang Paimin di daftar jaga, untuk giliran berikutnya.",
		"Write a note about Paimin in the shift list, for the next shift.",
	}, Do: [2]string{
		"Tekan {house.open.house} dan buka {house.notes}. Isi [Paimin] dengan «Tidur nyenyak», lalu tekan {house.notes.save}. " +
			"Halaman menjawab ‹{house.notes.saved|n=1}›",
		"Press {house.open.house} and open {house.notes}. Fill in [Paimin] with «Slept well», and press {house.notes.save}. " +
			"The page answers ‹{house.notes.saved|n=1}›",
	}},
}}

var familyTour = demoTour{[2]string{"Keluarga mengajukan permohonan daring", "A family asks online"}, fiveBalai, []tourStep{
	{As: "SRK - /minta", Who: [2]string{"Jadilah anaknya", "Be the daughter"}, Story: [2]string{
		"Minta bantuan untuk ibu Anda, dan dapatkan kode sebagai ganti akun.",
		"Ask for help for your mother, and get a code in place of an account.",
	}, Do: [2]string{
		"Pilih {home.age.older}. Isi {home.need} dengan «Ibu jatuh di dapur» dan {home.place} dengan «Surakarta». Pilih {home.relation.family}, " +
			"isi {home.reach} dengan «0800 0000 0199», lalu tekan {home.ask}. Muncul ‹{home.code.keep}›.",
		"Choose {home.age.older}. Fill in {home.need} with «Mother fell in the kitchen» and {home.place} with «Surakarta». " +
			"Choose {home.relation.family}, fill in {home.reach} with «0800 0000 0199», and press {home.ask}. The page says ‹{home.code.keep}›.",
	}},
	{As: "SRK loket /kotak", Who: [2]string{"Jadilah petugas loket", "Be the counter"}, Story: [2]string{
		"Balas permohonan itu, yang kini menunggu di kotak masuk.",
		"Reply to the request, which now waits in the inbox.",
	}, Do: [2]string{
		"Di baris ‹Ibu jatuh di dapur› tekan {today.act.complaint}. Buka {requests.step.balas}, isi {requests.text} dengan «Kami datang besok», " +
			"lalu tekan {requests.do.balas}.",
		"Beside ‹Mother fell in the kitchen› press {today.act.complaint}. Open {requests.step.balas}, fill in {requests.text} with «We will come tomorrow», " +
			"and press {requests.do.balas}.",
	}},
	{As: "SRK - /status", Who: [2]string{"Jadilah anaknya lagi", "Be the daughter again"}, Story: [2]string{
		"Baca jawabannya, yang hanya terbuka dengan kode Anda.",
		"Read the answer, which only your code opens.",
	}, Do: [2]string{
		"Peramban ini masih mengingat kodenya. Tanpa akun, terbaca jawaban ‹Kami datang besok›.",
		"This browser still remembers her code. Without an account she reads the answer: ‹We will come tomorrow›.",
	}},
}}

var countryTour = demoTour{[2]string{"Seluruh Indonesia dalam satu halaman", "The whole country on one page"}, fiveBalai, []tourStep{
	{As: "SRK kepala /", Who: [2]string{"Jadilah kepala di Surakarta", "Be the head at Surakarta"}, Story: [2]string{
		"Tanda tangani laporan bulan lalu, agar angkanya sampai ke balai lain.",
		"Sign last month's report, so that its figures reach the other balai.",
	}, Do: [2]string{
		"Bulan lalu masih menunggu. Di baris ‹Tanda tangani laporan› tekan {today.act.month}, lalu {report.sign.go}. " +
			"Di halaman berikutnya tekan {report.sign.do} sekali lagi.",
		"Last month still waits. Beside ‹Sign the report› press {today.act.month}, and then {report.sign.go}. " +
			"On the next page press {report.sign.do} once more.",
	}},
	{As: "GWA kepala /nasional", Who: [2]string{"Jadilah kepala di Gowa", "Be the head at Gowa"}, Story: [2]string{
		"Surakarta kini ikut dijumlah, tanpa satu kasus pun keluar dari sana.",
		"Surakarta is now in the totals, although no case has left it.",
	}, Do: [2]string{
		"Halaman menyebut ‹28 dari 31 balai›.",
		"The page says ‹28 of 31 balai›.",
	}},
	{As: "SRK " + MinistryLogin + " /nasional", Who: [2]string{"Jadilah kementerian", "Be the ministry"}, Story: [2]string{
		"Kementerian membaca angka yang sama di balai mana pun, dan hanya itu.",
		"The ministry reads the same totals at any balai, and nothing else.",
	}, Do: [2]string{
		"Lihat siapa yang ‹{national.gaps}›.",
		"See who is ‹{national.gaps}›.",
	}},
}}
