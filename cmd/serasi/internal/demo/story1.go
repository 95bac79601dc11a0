package demo

import (
	"cmp"
	"errors"
	"net/http"

	"serasi/node/client"
)

// story1 is a child with a disability who goes from Magelang to Surakarta for
// three months: intake, consent, offer, four ticks, journey, handover, and the
// way back of what was learnt.
var story1 = []func(*stage){
	func(s *stage) { // registered at the front desk, without NIK and birth certificate
		p := s.person(child1)
		o, err := s.writer("MGL", desk).OpenCase(s.ctx, p.intake("", s.Node("MGL").Users[Worker]))
		s.fail(err)
		s.r.Cases[child1], s.r.Handles[child1] = o.Case.ID, o.Case.Handle
		s.say("MGL", desk, "mendaftarkan R., 11 tahun: NIK belum ada, tahun lahir kira-kira. Nomor %s", "registers R., 11: no NIK yet, birth year estimated. Number %s", o.Case.Number)
	},
	func(s *stage) { // rapid assessment and agreement
		p, id := s.person(child1), s.r.Cases[child1]
		for _, n := range p.Notes {
			s.note("MGL", id, n)
		}
		s.consent("MGL", child1, "processing")
		s.say("MGL", Worker, "asesmen cepat dan kesepakatan dengan wali", "rapid assessment and agreement with the guardian")
	},
	func(s *stage) { // comprehensive assessment, with the team
		s.assess("MGL", child1, s.r.Cases[child1])
		s.listMedicine()
		s.say("MGL", Worker, "asesmen komprehensif bersama psikolog dan perawat; kasus maju sendiri ke tahap 4", "comprehensive assessment with psychologist and nurse; the case reaches stage 4 by itself")
	},
	func(s *stage) { // consent to share, given later than the agreement
		s.consent("MGL", child1, "sharing")
		s.must(s.writer("MGL", Worker).AddConsent(s.ctx, s.r.Cases[child1], photoConsent))
		s.say("MGL", Worker, "nenek menyetujui berkas dibagikan ke SRK (cap jempol, saksi)", "the grandmother agrees to share the file with SRK (thumbprint, witness)")
	},
	func(s *stage) {
		s.offer("MGL", s.r.Cases[child1], "child", client.Terms{
			To:          "SRK",
			Residential: true,
			Reason:      "Perlu kursi roda dan fisioterapi yang tidak ada di sini.",
			Wanted:      "Tiga bulan di asrama anak dengan pendamping, kursi roda, fisioterapi, penguatan keluarga.",
			Given:       "Nutrisi, tempat aman, pendampingan.",
			Health:      "Kontraktur kedua tungkai; berat badan kurang.",
			Journey:     "Mobil, didampingi nenek dan peksos.",
			Contact:     "Loket Sentra Antasena",
		})
		s.say("MGL", Head, "menandatangani surat rujukan ke SRK; berkas dibekukan, boleh menyusul saja", "signs the letter to SRK; the file is frozen, only addenda from now on")
		s.showTicks(s.handoff("MGL", "child"))
	},
	func(s *stage) {
		s.reaches("SRK", "child", "offered")
		s.showTicks(s.await("MGL", "child", "delivered", func(h client.Handoff) bool { return !h.Ticks.Delivered.IsZero() }))
		s.act("SRK", Head, "child", "read", client.Said{})
		s.say("SRK", Head, "membaca ringkasan terenkripsi: inisial, umur, kebutuhan; tanpa nama",
			"reads the sealed summary: initials, age, needs; no name")
		s.showTicks(s.await("MGL", "child", "read", func(h client.Handoff) bool { return !h.Ticks.Read.IsZero() }))
	},
	func(s *stage) {
		s.act("SRK", Head, "child", "accept", client.Said{Conditional: true, Text: "Hasil rontgen menyusul; wali ikut."})
		s.say("SRK", Head, "menerima bersyarat: hasil rontgen menyusul, wali ikut", "accepts on conditions: X-ray to follow, the guardian comes along")
		s.showTicks(s.await("MGL", "child", "answered", func(h client.Handoff) bool { return h.Stage == "accepted" && !h.Ticks.Answered.IsZero() }))
	},
	func(s *stage) {
		h := s.await("SRK", "child", "packet", packetIsHere)
		s.say("SRK", "server", "mengambil berkas lengkap langsung dari MGL: terenkripsi, utuh menurut catatan antarbalai", "fetches the whole file straight from MGL: sealed, and whole by the ledger")
		s.assign("SRK", h.Case)
		s.say("SRK", Head, "disposisi: kasus dipegang peksos SRK", "assigns the case to a social worker of SRK")
	},
	func(s *stage) {
		s.note("MGL", s.r.Cases[child1], client.NoteInput{
			Kind:     "progress",
			Text:     "Hasil rontgen: subluksasi pinggul kanan. Foto menyusul bersama berkas.",
			Addendum: true,
		})
		s.say("MGL", Worker, "menulis catatan susulan: hasil rontgen", "writes an addendum: the X-ray")
		s.changeMedicine()
		s.act("MGL", Head, "child", "depart", client.Said{Text: "Berangkat dengan sopir, peksos dan nenek; obat dibawa."})
		s.reaches("SRK", "child", "departed")
		s.say("MGL", Head, "mencatat keberangkatan; tanggung jawab masih di MGL", "records the departure; MGL is still responsible")
	},
	func(s *stage) {
		s.act("SRK", Worker, "child", "receive", s.record("WIB", "Sentra Terpadu Soeharso, Surakarta", "peksos Antasena", "peksos Soeharso",
			"baik, lelah", "satu tas pakaian, satu boneka", "Berita acara ditandatangani kedua pihak."))
		s.reaches("SRK", "child", "received")
		s.reaches("MGL", "child", "received")
		s.r.Owners[child1] = "SRK"
		s.say("SRK", Worker, "tiba dan BAST ditandatangani: tanggung jawab pindah ke SRK, di kelima server pada nomor yang sama",
			"arrived, record signed: responsibility moves to SRK, on all five nodes at the same number")
	},
	afterChild,
	feedback,
	withdrawal,
}

// afterChild shows that only one balai can write now, and that the addendum came.
func afterChild(s *stage) {
	_, err := s.As("MGL", Worker).AddNote(s.ctx, s.r.Cases[child1], client.NoteInput{Kind: "progress", Text: "x"})
	if !client.IsStatus(err, http.StatusConflict) {
		s.fail(cmp.Or(err, errors.New("MGL could still write to the case")))
	}
	s.say("MGL", Worker, "mencoba menulis lagi dan ditolak: kasus sudah di SRK; salinan baca tetap ada", "tries to write again and is refused: the case is at SRK; a read-only stub stays")
	h := s.handoff("SRK", "child")
	s.noteArrives("SRK", h.Case, "rontgen")
	s.say("SRK", Worker, "membaca catatan susulan dari MGL", "reads the addendum from MGL")
	s.seeChangedMedicine(h.Case)
	claim := client.ClaimInput{
		Kind:     "birthplace",
		Value:    "Wonosobo",
		Standing: "documented",
		Source:   "akta, Dukcapil Wonosobo",
	}
	s.claim("SRK", h.Case, claim)
	s.say("SRK", Worker, "akta terbit: keterangan identitas ditambah, yang lama tetap tersimpan", "the birth certificate is issued: a claim is added, the old ones stay")
}

// feedback sends what was learnt back as a service referral, which moves nobody.
func feedback(s *stage) {
	id := s.handoff("SRK", "child").Case
	back, err := s.writer("SRK", Head).OfferReferral(s.ctx, id, client.Terms{
		To:       "MGL",
		Reason:   "Umpan balik hari ke-14 dan ke-60; persiapan pulang.",
		Wanted:   "Sekolah dan pendampingan keluarga di Wonosobo.",
		Basis:    "public task",
		BasisWhy: "Pascalayanan menurut rencana layanan.",
	})
	s.fail(err)
	s.r.Handoffs["back"] = back.ID
	s.reaches("MGL", "back", "offered")
	s.act("MGL", Head, "back", "accept", client.Said{})
	s.reaches("MGL", "back", "accepted")
	s.act("MGL", Head, "back", "start", client.Said{})
	s.reaches("MGL", "back", "in-service")
	s.act("MGL", Head, "back", "report", client.Said{
		Reason: "selesai",
		Text:   "Sekolah siap menerima; Puskesos mendampingi.",
	})
	s.reaches("SRK", "back", "reported")
	s.act("SRK", Head, "back", "close", client.Said{})
	s.reaches("SRK", "back", "closed")
	s.say("SRK", Head, "rujuk balik ke MGL untuk sekolah: dijawab, dilaporkan, ditutup; tanggung jawab tetap di SRK",
		"refers back to MGL for school: answered, reported, closed; responsibility stays at SRK")
}
