package demo

import (
	"slices"
	"strings"
)

// toursVersion rises when the stories need people or settings that earlier folders lack.
const toursVersion = 3

// stayAsIs stands for the login of a step that only opens a page, and so works while the server is off.
const stayAsIs = "="

// A demoTour is a story that a visitor plays in the browser. Texts are Indonesian, then English, with the marks of tourtext.go.
type demoTour struct {
	ID    string // in the bookmarks
	Title [2]string
	Needs milestone
	Steps []tourStep

	Person, Home string // whose transfer the story is about, if any, and where that case began
}

type tourStep struct {
	As    string    // balai, login and page; with Power, only the balai
	Power string    // "off" or "on" for a step that presses a power button
	Who   [2]string // its button
	Story [2]string // what happens and why, in one sentence
	Do    [2]string // what to press and type
	Act   string    // the ledger's act that completes the step; without one, pressing its button does

	Awaits    arrival // without which its button stays closed; nil if it needs nothing from an earlier step
	IsOnPhone bool

	IsReplaced bool // its server is off, so the button switches that on instead
	IsClosed   bool // its work has not arrived yet
}

func (s tourStep) balai() string { return strings.Fields(s.As)[0] }

// Tab names the browser's tab for the step. All roles of a balai share one, because they share its cookie.
func (s tourStep) Tab() string {
	if s.IsOnPhone {
		return "phone"
	}
	return s.balai()
}

var demoTours = []demoTour{transferTour, outageTour, fieldTour, dormitoryTour, familyTour, countryTour}

// A shownTour is a story as it can be played now.
type shownTour struct {
	demoTour
	Waits     bool
	Next      int  // index of the step to offer
	IsCurrent bool // the banner of the demo's pages leads back to it
}

func (t shownTour) IsFinished() bool { return t.Next == len(t.Steps) }

// isWaiting reports whether the visitor is in this story, and its next step is still closed.
func (t shownTour) isWaiting() bool {
	return t.IsCurrent && !t.IsFinished() && t.Steps[t.Next].IsClosed
}

// toursAt closes the steps whose work has not arrived. A step that needs a server which is off offers to switch it on.
func toursAt(reached milestone, now overview, marks *bookmarks) (tours []shownTour) {
	for _, tour := range demoTours {
		next := tour.nextStep(marks, now.Acts[tour.ID])
		tour.Steps = slices.Clone(tour.Steps)
		for i := range tour.Steps {
			step := &tour.Steps[i]
			step.IsClosed = step.Awaits != nil && i >= next && !now.Arrived[stepKey{tour.ID, i}]
			s := now.ServerOf(step.balai())
			lacksServer := s != nil && s.IsOff() && step.needsServer()
			if reached == checked && lacksServer {
				step.As, step.Power, step.IsReplaced, step.IsClosed = s.Code, "on", true, false
				step.Who = bilingual("Nyalakan %s dahulu", "Switch %s on first", s.Town())
			}
		}
		tours = append(tours, shownTour{demoTour: tour, Waits: reached < tour.Needs, Next: next, IsCurrent: tour.ID == marks.Current})
	}
	return tours
}

// needsServer is also true of a closed step, because only its server can say that the work has arrived.
func (s tourStep) needsServer() bool {
	signsIn := s.Power == "" && strings.Fields(s.As)[1] != stayAsIs
	return signsIn || s.IsClosed
}

var transferTour = demoTour{
	ID: "transfer", Title: [2]string{"Nursiah pindah ke dekat adiknya", "Nursiah moves to be near her sister"}, Needs: twoBalai,
	Person: nursiah, Home: "MGL",
	Steps: transferSteps,
}

var transferSteps = []tourStep{
	{As: "MGL peksos /kasus", Who: [2]string{"Masuk sebagai peksos di Magelang", "Be the social worker at Magelang"}, Story: [2]string{
		"Rujuk Nursiah ke asrama di Gowa, dengan persetujuannya.",
		"Refer Nursiah for a bed at Gowa, with her consent.",
	}, Do: [2]string{
		"Buka [Nursiah] dan tekan {casefile.refer}. Balai di Gowa, Sentra Gau Mabaji, sudah terpilih. " +
			"Pilih {refer.kind.transfer} dan {refer.residential.yes}. " +
			"Nursiah setuju: pilih {consent.givenby.person} dan {consent.how.spoken}. Lalu tekan {prepared.ask}.",
		"Open [Nursiah] and press {casefile.refer}. Gowa's balai, Sentra Gau Mabaji, is already chosen. " +
			"Choose {refer.kind.transfer} and {refer.residential.yes}. " +
			"She agrees: choose {consent.givenby.person} and {consent.how.spoken}. Then press {prepared.ask}.",
	}},
	{As: "MGL kepala /", Act: "offer", Awaits: taskFor(Head, "sign", ""), Who: [2]string{
		"Masuk sebagai kepala balai di Magelang", "Be the head at Magelang",
	}, Story: [2]string{
		"Rujukan baru dikirim setelah kepala balai menandatanganinya.",
		"The referral is sent only when the head has signed it.",
	}, Do: [2]string{
		"Di baris ‹Nursiah› tekan {today.act.sign}, lalu {prepared.sign}. Muncul ‹{prepared.done.sent|balai=Sentra Gau Mabaji}›",
		"In the row of ‹Nursiah› press {today.act.sign}, and then {prepared.sign}. " +
			"The page says ‹{prepared.done.sent|balai=Sentra Gau Mabaji}›",
	}},
	{As: "GWA kepala /", Act: "accept", Awaits: taskFor(Head, "answer", founder), Who: [2]string{
		"Masuk sebagai kepala balai di Gowa", "Be the head at Gowa",
	}, Story: [2]string{
		"Terima rujukannya, agar berkas Nursiah dikirim ke Gowa.",
		"Accept the referral, so that her file is sent to Gowa.",
	}, Do: [2]string{
		"Gowa baru melihat inisialnya. Di baris ‹{today.what.answer|balai=Sentra Antasena}› tekan {today.act.answer}, " +
			"lalu {handoff.step.terima} di bagian bawah halaman.",
		"Gowa sees only her initial so far. Beside ‹{today.what.answer|balai=Sentra Antasena}› press {today.act.answer}, " +
			"and then {handoff.step.terima} further down the page.",
	}},
	{As: "MGL kepala /", Act: "depart", Awaits: taskFor(Head, "journey", neighbour), Who: [2]string{
		"Kembali ke kepala balai di Magelang", "Be the head at Magelang again",
	}, Story: [2]string{
		"Catat keberangkatannya, agar Gowa bersiap.",
		"Record her departure, so that Gowa expects her.",
	}, Do: [2]string{
		"Di baris ‹Nursiah› tekan {today.act.journey}. Isi {departure.escort} dengan «Endah Pratiwi» dan {f8.belongings} dengan «Satu tas». " +
			"Biarkan isian lainnya, lalu tekan {handoff.step.berangkat}.",
		"In the row of ‹Nursiah› press {today.act.journey}. Fill in {departure.escort} with «Endah Pratiwi» and {f8.belongings} with " +
			"«One bag». Leave the other fields as they are, and press {handoff.step.berangkat}.",
	}},
	{As: "GWA peksos /", Act: "receive", Awaits: taskFor(Worker, "travels", founder), Who: [2]string{
		"Masuk sebagai peksos di Gowa", "Be the social worker at Gowa",
	}, Story: [2]string{
		"Nursiah sudah tiba. Setelah serah terima dicatat, Gowa yang bertanggung jawab.",
		"She has arrived. Record the handover, which makes Gowa responsible.",
	}, Do: [2]string{
		"Di baris ‹Nursiah› tekan {today.act.travels}. Centang {handover.none.condition}, pilih {handover.same.belongings}, " +
			"lalu tekan {handoff.step.serah-terima}.",
		"In the row of ‹Nursiah› press {today.act.travels}. Tick {handover.none.condition}, " +
			"choose {handover.same.belongings}, and press {handoff.step.serah-terima}.",
	}},
	{As: "GWA peksos /kasus/{case}", Awaits: transferDone, Who: [2]string{
		"Buka berkasnya di Gowa", "Open her file at Gowa",
	}, Story: [2]string{
		"Seluruh berkasnya ikut pindah: alergi, catatan, asesmen, rencana layanan, dan dokumen.",
		"Her whole file has come along: the allergy, the note, the assessment, the plan and the document.",
	}, Do: [2]string{
		"Cari alergi ‹Sulfa› dan catatan ‹Tinggal sendiri di Muntilan›. Di {tab.plan} ada ‹Asesmen komprehensif› dan tujuan " +
			"‹Dikunjungi adiknya setiap pekan›. Di {tab.papers} ada ‹Surat layak jalan›.",
		"Find the allergy ‹Sulfa› and the note ‹Tinggal sendiri di Muntilan› (lives alone in Muntilan). " +
			"Under {tab.plan} are the ‹Comprehensive assessment› and the goal " +
			"‹Dikunjungi adiknya setiap pekan› (her sister visits weekly). " +
			"Under {tab.papers} is the ‹Surat layak jalan› (fit to travel).",
	}},
	{As: "GWA peksos /kasus/{case}/obat", Awaits: transferDone, Who: [2]string{"Buka daftar obatnya", "Open her medicines"}, Story: [2]string{
		"Gowa tahu kapan Magelang terakhir memberikan obatnya, jadi tidak ada dosis yang terlewat atau ganda.",
		"Gowa knows when Magelang last gave her medicine, so that no dose is missed or given twice.",
	}, Do: [2]string{
		"Obat ‹Kandesartan 8 mg› bertanda ‹{medicine.came|balai=Sentra Antasena}›. " +
			"Dosis terakhirnya tertulis setelah kata ‹Terakhir›.",
		"The medicine ‹Kandesartan 8 mg› is marked ‹{medicine.came|balai=Sentra Antasena}›. Its line says when it was ‹Last given›.",
	}},
	{As: "GWA peksos /rujukan/{transfer}", Awaits: transferDone, Who: [2]string{"Buka rujukannya", "Open the transfer"}, Story: [2]string{
		"Pindah balai selesai. Kedua balai menyimpan catatan setiap langkahnya.",
		"The transfer is finished. Both balai keep the record of each step.",
	}, Do: [2]string{
		"Semua langkah sudah dicentang, dan halaman menyebut ‹{status.place.handed-over|balai=Sentra Gau Mabaji}›.",
		"All steps are ticked, and the page says ‹{status.place.handed-over|balai=Sentra Gau Mabaji}›.",
	}},
}

var outageTour = demoTour{
	ID: "outage", Title: [2]string{"Server mati saat PM pindah balai", "A server loses power during a transfer"}, Needs: checked,
	Person: "gwa-ngai", Home: "GWA",
	Steps: outageSteps,
}

var outageSteps = []tourStep{
	{As: "SRK", Power: "off", Who: [2]string{"Putus listrik di Surakarta", "Cut the power at Surakarta"}, Story: [2]string{
		"Sangkala sedang dalam perjalanan dari Gowa ketika server tujuannya mati.",
		"Sangkala is on his way from Gowa when the server at his destination loses power.",
	}},
	{As: "GWA admin /pantau", Who: [2]string{"Masuk sebagai admin IT di Gowa", "Be the IT admin at Gowa"}, Story: [2]string{
		"Server saling memantau, jadi balai lain segera tahu siapa yang harus ditelepon.",
		"The servers watch each other, so the other balai soon know whom to phone.",
	}, Do: [2]string{
		"Balai di Surakarta bernama Soeharso. Dalam beberapa detik barisnya menyebut ‹{watch.silent}›, dan peta menandainya.",
		"The balai at Surakarta is called Soeharso. Within seconds its row says ‹{watch.silent}›, and the map marks it.",
	}},
	{As: "SRK", Power: "on", Who: [2]string{"Nyalakan Surakarta", "Switch Surakarta on"}, Story: [2]string{
		"Listrik menyala lagi, dan server mengejar ketinggalannya sendiri.",
		"The power returns, and the server catches up by itself.",
	}},
	{As: "SRK peksos /", Act: "receive", Awaits: taskFor(Worker, "travels", neighbour), Who: [2]string{
		"Masuk sebagai peksos di Surakarta", "Be the social worker at Surakarta",
	}, Story: [2]string{
		"Tidak ada data yang hilang. Catat serah terima Sangkala untuk menyelesaikan pindah balai.",
		"Nothing was lost. Record Sangkala's handover to complete the transfer.",
	}, Do: [2]string{
		"Di baris ‹Sangkala› tekan {today.act.travels}. Centang {handover.none.condition}, pilih {handover.same.belongings} " +
			"dan {handover.same.documents}, lalu tekan {handoff.step.serah-terima}.",
		"In the row of ‹Sangkala› press {today.act.travels}. Tick {handover.none.condition}, choose {handover.same.belongings} " +
			"and {handover.same.documents}, and press {handoff.step.serah-terima}.",
	}},
}

var fieldTour = demoTour{
	ID: "field", Title: [2]string{"Kunjungan rumah dengan telepon", "A home visit with a phone"}, Needs: checked,
	Steps: fieldSteps,
}

// phonePage opens without a connection, once the browser has stored it.
const phonePage = "GWA " + stayAsIs + " /lapangan/bawa"

var fieldSteps = []tourStep{
	{As: "GWA peksos /kasus", IsOnPhone: true, Who: [2]string{
		"Masuk sebagai peksos di Gowa", "Be the social worker at Gowa",
	}, Story: [2]string{
		"Tab ini menjadi telepon Anda. Simpan data Basse di sana sebelum berangkat.",
		"This tab will be your phone. Store Basse's case on it before you leave.",
	}, Do: [2]string{
		"Di baris ‹Basse› centang [☐], lalu tekan {fieldwork.take}. Isi {fieldapp.label} dengan «Samsung biru», {fieldapp.passphrase} dengan " +
			"«kerbau jingga menari di sawah», dan {fieldapp.passphrase.again} dengan «kerbau jingga menari di sawah». Tekan {fieldapp.take}. " +
			"Tunggu ‹{fieldapp.take.done}›",
		"In the row of ‹Basse› tick [☐], and press {fieldwork.take}. Fill in {fieldapp.label} with «Blue Samsung», {fieldapp.passphrase} with " +
			"«orange buffalo dancing in rice», and {fieldapp.passphrase.again} with «orange buffalo dancing in rice». Press {fieldapp.take}. " +
			"Wait for ‹{fieldapp.take.done}›",
	}},
	{As: "GWA", Power: "off", Awaits: phoneIsReady, Who: [2]string{"Putus listrik di Gowa", "Cut the power at Gowa"}, Story: [2]string{
		"Telepon kehilangan sambungan ke balai, seperti di desa tanpa sinyal.",
		"The phone loses its connection to the balai, as in a village without a signal.",
	}},
	{As: phonePage, IsOnPhone: true, Who: [2]string{"Buka telepon", "Take out the phone"}, Story: [2]string{
		"Catat kunjungan itu. Telepon menyimpannya sampai tersambung lagi.",
		"Record the visit. The phone keeps it until it is connected again.",
	}, Do: [2]string{
		"Isi {fieldapp.passphrase} dengan «kerbau jingga menari di sawah», lalu tekan {fieldapp.unlock}. Buka [Basse], " +
			"tekan {fieldwork.kind.visit}, dan isi {offline.text} dengan «Berat badan naik». Tekan {fieldapp.finish}. " +
			"Muncul ‹{fieldapp.unsent|n=1}›",
		"Fill in {fieldapp.passphrase} with «orange buffalo dancing in rice», and press {fieldapp.unlock}. Open [Basse], " +
			"press {fieldwork.kind.visit}, and fill in {offline.text} with «Has gained weight». Press {fieldapp.finish}. " +
			"The phone says ‹{fieldapp.unsent|n=1}›",
	}},
	{As: "GWA", Power: "on", Who: [2]string{"Nyalakan Gowa", "Switch Gowa on"}, Story: [2]string{
		"Sambungannya pulih.",
		"The connection returns.",
	}},
	{As: phonePage, IsOnPhone: true, Awaits: isBack, Who: [2]string{"Lihat telepon lagi", "Look at the phone again"}, Story: [2]string{
		"Telepon mengirim kunjungan itu secara otomatis, juga saat terkunci.",
		"The phone sends the visit by itself, even while it is locked.",
	}, Do: [2]string{
		"Muncul ‹{fieldapp.sent.all}›",
		"It says ‹{fieldapp.sent.all}›",
	}},
	{As: "GWA supervisor /kasus", Awaits: visitIsFiled("gwa-basse"), Who: [2]string{
		"Masuk sebagai supervisor", "Be the supervisor",
	}, Story: [2]string{
		"Kunjungan itu kini ada di kasus Basse.",
		"The visit is in Basse's case now.",
	}, Do: [2]string{
		"Buka [Basse], lalu cari catatan ‹Berat badan naik›.",
		"Open [Basse], and find the note ‹Has gained weight›.",
	}},
}

var dormitoryTour = demoTour{
	ID: "dormitory", Title: [2]string{"Satu giliran jaga di asrama", "A shift in the dormitory"}, Needs: fiveBalai,
	Steps: dormitorySteps,
}

var dormitorySteps = []tourStep{
	{As: "SRK " + nurse + " /", Who: [2]string{"Masuk sebagai perawat di Surakarta", "Be the nurse at Surakarta"}, Story: [2]string{
		"Catat kehadiran. Catat juga tetes mata Soetedjo, agar tidak diberikan dua kali.",
		"Take the roll call and record Soetedjo's eye drops, so that nobody gives them twice.",
	}, Do: [2]string{
		"Tekan {house.open.house}, lalu {house.rollcall.save}. Buka {house.round}. Tetes mata ‹Soetedjo Wiyono› sudah waktunya: " +
			"tekan {house.give|n=1}.",
		"Press {house.open.house}, and then {house.rollcall.save}. Open {house.round}. The eye drops of ‹Soetedjo Wiyono› are due: " +
			"press {house.give|n=1}.",
	}},
	{As: "SRK pengasuh /", Who: [2]string{"Masuk sebagai pengasuh", "Be the carer"}, Story: [2]string{
		"Tulis catatan tentang Paimin di daftar jaga, untuk giliran berikutnya.",
		"Write a note about Paimin in the shift list, for the next shift.",
	}, Do: [2]string{
		"Tekan {house.open.house} dan buka {house.notes}. Isi [Paimin] dengan «Tidur nyenyak», lalu tekan {house.notes.save}. " +
			"Muncul ‹{house.notes.saved|n=1}›",
		"Press {house.open.house} and open {house.notes}. Fill in [Paimin] with «Slept well», and press {house.notes.save}. " +
			"The page says ‹{house.notes.saved|n=1}›",
	}},
}

var familyTour = demoTour{
	ID: "family", Title: [2]string{"Keluarga mengajukan permohonan daring", "A family asks for help online"}, Needs: fiveBalai,
	Steps: familySteps,
}

var familySteps = []tourStep{
	{As: "SRK - /minta", Who: [2]string{"Buka sebagai anaknya", "Be the daughter"}, Story: [2]string{
		"Minta bantuan untuk ibu Anda. Anda tidak perlu akun, dan akan mendapat kode.",
		"Ask for help for your mother. You need no account, and get a code.",
	}, Do: [2]string{
		"Pilih {home.age.older}. Isi {home.need} dengan «Ibu jatuh di dapur» dan {home.place} dengan «Surakarta». Pilih {home.relation.family}, " +
			"isi {home.reach} dengan «0800 0000 0199», lalu tekan {home.ask}. Muncul ‹{home.code.keep}›.",
		"Choose {home.age.older}. Fill in {home.need} with «Mother fell in the kitchen» and {home.place} with «Surakarta». " +
			"Choose {home.relation.family}, fill in {home.reach} with «0800 0000 0199», and press {home.ask}. The page says ‹{home.code.keep}›.",
	}},
	{As: "SRK loket /kotak", Who: [2]string{"Masuk sebagai petugas loket", "Be the counter staff"}, Story: [2]string{
		"Balas permohonan yang baru masuk itu.",
		"The request is in the inbox now. Reply to it.",
	}, Do: [2]string{
		"Di baris ‹Ibu jatuh di dapur› tekan {today.act.complaint}. Buka {requests.step.balas}, isi {requests.text} dengan «Kami datang besok», " +
			"lalu tekan {requests.do.balas}.",
		"Beside ‹Mother fell in the kitchen› press {today.act.complaint}. Open {requests.step.balas}, fill in {requests.text} with «We will come tomorrow», " +
			"and press {requests.do.balas}.",
	}},
	{As: "SRK - /status", Who: [2]string{"Buka lagi sebagai anaknya", "Be the daughter again"}, Story: [2]string{
		"Baca balasannya. Hanya kode Anda yang dapat membukanya.",
		"Read the reply. Only your code opens it.",
	}, Do: [2]string{
		"Peramban ini masih mengingat kode Anda, jadi langsung muncul ‹Kami datang besok›.",
		"This browser remembers your code, so the page shows ‹We will come tomorrow›.",
	}},
}

var countryTour = demoTour{
	ID: "country", Title: [2]string{"Seluruh Indonesia dalam satu halaman", "The whole country on one page"}, Needs: fiveBalai,
	Steps: countrySteps,
}

var countrySteps = []tourStep{
	{As: "SRK kepala /", Who: [2]string{"Masuk sebagai kepala balai di Surakarta", "Be the head at Surakarta"}, Story: [2]string{
		"Tanda tangani laporan bulan lalu, agar angkanya sampai ke balai lain.",
		"Sign last month's report, so that its figures reach the other balai.",
	}, Do: [2]string{
		"Di baris ‹Tanda tangani laporan› tekan {today.act.month}, lalu {report.sign.go}. " +
			"Di halaman berikutnya tekan {report.sign.do}.",
		"Beside ‹Sign the report› press {today.act.month}, and then {report.sign.go}. " +
			"On the next page press {report.sign.do}.",
	}},
	{As: "GWA kepala /nasional", Awaits: monthOf("SRK"), Who: [2]string{
		"Masuk sebagai kepala balai di Gowa", "Be the head at Gowa",
	}, Story: [2]string{
		"Angka Surakarta kini ikut dijumlah, tanpa mengirim data kasus.",
		"Surakarta is now in the totals. It sent only figures, and no case.",
	}, Do: [2]string{
		"Halaman menyebut ‹28 dari 31 balai›.",
		"The page says ‹28 of 31 balai›.",
	}},
	{As: "SRK " + MinistryLogin + " /nasional", Who: [2]string{"Masuk sebagai kementerian", "Be the ministry"}, Story: [2]string{
		"Kementerian dapat membaca angka yang sama di balai mana pun, tetapi tidak dapat membaca kasus.",
		"The ministry can read the same totals at any balai, but no case.",
	}, Do: [2]string{
		"Balai yang laporannya belum ada atau belum cocok tercantum di bawah ‹{national.gaps}›.",
		"The balai whose reports are missing or do not add up are listed under ‹{national.gaps}›.",
	}},
	{As: "SRK " + MinistryLogin + " /tanya-balai", Who: [2]string{
		"Baca jawaban semua balai", "Read the answers of all balai",
	}, Story: [2]string{
		"Kementerian juga dapat bertanya. Tiap balai menjawab dalam rentang lima orang, jika kepalanya setuju.",
		"The ministry can also ask. Each balai answers in bands of five people, if its head agrees.",
	}, Do: [2]string{
		"Buka [" + askedTitle + "]. Bekasi ‹{answers.balai.undecided}›, jadi tidak ikut dijumlah.",
		"Open [" + askedTitle + "] (people in care by age and sex). Bekasi is under ‹{answers.balai.undecided}›, so it is not in the sum.",
	}},
	{As: "GWA kepala /arus", Who: [2]string{"Lihat rujukan semua balai", "See the referrals of all balai"}, Story: [2]string{
		"Setiap server menampilkan semua rujukan antarbalai, tanpa nama.",
		"Every server shows all referrals between balai, without a name.",
	}, Do: [2]string{
		"Tekan {flows.by.month}. Peta dan tabel ‹{flows.routes}› menunjukkan ke mana PM pindah.",
		"Press {flows.by.month}. The map and the table ‹{flows.routes}› show where people have moved.",
	}},
}
