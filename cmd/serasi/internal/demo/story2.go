package demo

import (
	"slices"
	"strings"

	"serasi/node/client"
)

// noteArrives waits until a note with a word in it is in a case.
func (s *stage) noteArrives(balai, id, word string) {
	s.fail(s.until(s.ctx, balai+": "+s.T("catatan susulan", "the addendum"), func() (bool, error) {
		p, err := s.As(balai, Worker).ListNotes(s.ctx, id, client.ListNotesQuery{Limit: new(100)})
		return slices.ContainsFunc(p.Items, func(n client.Note) bool { return n.Addendum && strings.Contains(n.Text, word) }), err
	}))
}

const elder = "bks-ds"

// story2 is an older person with dementia who goes home across two time zones,
// with a question on the way, and a sender whose node is off at the handover.
var story2 = []func(*stage){
	func(s *stage) {
		s.begin("BKS", elder)
		s.say("BKS", Worker, "Dg. S., sekitar 74, demensia; tiga nama dalam tiga hari, semua tersimpan", "Dg. S., about 74, dementia; three names in three days, all kept")
		s.askForBed("BKS", s.r.Cases[elder], "GWA", "BTR")
		s.offer("BKS", s.r.Cases[elder], "elder", client.Terms{
			To:          "GWA",
			Residential: true,
			Reason:      "Keluarga ditemukan di Bontonompo; reunifikasi lewat Gau Mabaji.",
			Wanted:      "Satu bulan di balai, lalu berbasis keluarga dengan LKS lanjut usia.",
			Given:       "Tempat tinggal, pemeriksaan kesehatan.",
			Health:      "Demensia; layak terbang.",
			Journey:     "Pesawat, dua pendamping.",
			Contact:     "Loket Pangudi Luhur",
		})
		s.say("BKS", Head, "mengirim rujukan ke GWA", "sends the offer to GWA")
	},
	func(s *stage) {
		s.reaches("GWA", "elder", "offered")
		s.act("GWA", Head, "elder", "read", client.Said{})
		s.act("GWA", Head, "elder", "ask", client.Said{Text: "Surat layak terbang dari dokter, dan obat untuk berapa hari?"})
		s.reaches("BKS", "elder", "asked")
		s.say("GWA", Head, "minta kelengkapan: surat layak terbang, persediaan obat", "asks for more: fit to fly, supply of medicine")
		s.act("BKS", Head, "elder", "answer", client.Said{Text: "Surat dokter terlampir di berkas; obat untuk 14 hari."})
		s.reaches("GWA", "elder", "offered")
		s.say("BKS", Head, "menjawab", "answers")
	},
	func(s *stage) {
		s.act("GWA", Head, "elder", "accept", client.Said{
			Conditional: true,
			Text:        "Dua pendamping, satu perempuan; BPJS aktif di Gowa.",
		})
		h := s.await("GWA", "elder", "packet", packetIsHere)
		s.assign("GWA", h.Case)
		s.say("GWA", Head, "menerima bersyarat: dua pendamping, satu perempuan", "accepts on conditions: two escorts, one of them a woman")
		s.reaches("BKS", "elder", "accepted")
		s.act("BKS", Head, "elder", "depart", client.Said{Text: "Terbang sore ini; uang Rp47.000 dan satu cincin dibawa dalam amplop."})
		s.reaches("GWA", "elder", "departed")
		s.say("BKS", Head, "mencatat keberangkatan", "records the departure")
	},
	func(s *stage) { // the link of the sender is down at the handover
		sender := s.Node("BKS")
		if !s.quiet {
			s.fail(s.Processes["BKS"].Stop())
		}
		s.say("BKS", "server", "mati: sambungan putus malam itu", "is off: the network is down that night")
		s.act("GWA", Worker, "elder", "receive", s.record("WITA", "Sentra Gau Mabaji, Gowa", "peksos Pangudi Luhur", "peksos Gau Mabaji",
			"memar lengan kiri, difoto", "uang Rp47.000, satu cincin", "BAST di atas kertas, dipindai kemudian."))
		s.reaches("GWA", "elder", "received")
		s.say("GWA", Worker, "tiba 21.55 WITA, BAST ditandatangani: tanggung jawab pindah tanpa menunggu BKS", "arrived 21.55 WITA, record signed: responsibility moves without waiting for BKS")
		if s.err == nil && !s.quiet {
			s.fail(s.Start(s.ctx, sender))
			s.fail(s.publish())
		}
		s.reaches("BKS", "elder", "received")
		s.r.Owners[elder] = "GWA"
		s.say("BKS", "server", "hidup lagi dan mengetahuinya sendiri", "is back and learns it by itself")
	},
	func(s *stage) {
		h := s.handoff("GWA", "elder")
		s.note("GWA", h.Case, client.NoteInput{
			Kind: "progress",
			Text: "Asesmen ulang: Barthel 45. Keponakan di Bontonompo berkunjung setiap pekan.",
		})
		s.say("GWA", Worker, "asesmen ulang; layanan dilanjutkan di Gowa", "assesses again; the service goes on in Gowa")
	},
}
