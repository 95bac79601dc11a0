package demo

import (
	"fmt"

	"serasi/node/client"
)

const men = 10

func man(i int) string { return fmt.Sprintf("bks-x%02d", i) }

// story3 is a collective referral of ten men without papers, of whom one comes
// back.
var story3 = []func(*stage){
	func(s *stage) {
		var ids []string
		for i := 1; i <= men; i++ {
			s.begin("BKS", man(i))
			ids = append(ids, s.r.Cases[man(i)])
		}
		g, err := s.writer("BKS", Head).OfferGroup(s.ctx, client.OfferGroupInput{
			Kind:        "transfer",
			Cases:       ids,
			To:          "BTR",
			Residential: true,
			Reason:      "Rumah singgah penuh; daftar pengirim baris 31 sampai 40, barak B.",
			Wanted:      "Rehabilitasi sosial; perekaman identitas.",
			Given:       "Tempat tinggal, makan, pemeriksaan kesehatan.",
			Journey:     "Satu bus, dua pendamping.",
			Contact:     "Loket Pangudi Luhur",
			Basis:       "public task",
			BasisWhy:    "Tidak ada keluarga; identitas belum diketahui.",
		})
		s.fail(err)
		for _, h := range g.Handoffs {
			for key, id := range s.r.Cases {
				if id == h.Case {
					s.r.Handoffs[key] = h.ID
				}
			}
		}
		if len(s.r.Handoffs) != men {
			s.fail(fmt.Errorf("%d handoffs for %d men", len(s.r.Handoffs), men))
		}
		s.say("BKS", Head, "satu surat, sepuluh orang (Mr. X 1 sampai 10) ke BTR", "one letter, ten men (Mr. X 1 to 10) to BTR")
	},
	func(s *stage) {
		for i := 1; i <= men; i++ {
			s.reaches("BTR", man(i), "offered")
			s.act("BTR", Head, man(i), "accept", client.Said{})
		}
		s.say("BTR", Head, "tim memilih di tempat dan menerima kesepuluhnya", "the team selects on site and accepts all ten")
	},
	func(s *stage) {
		for i := 1; i <= men; i++ {
			h := s.await("BTR", man(i), "packet", packetIsHere)
			s.assign("BTR", h.Case)
			s.reaches("BKS", man(i), "accepted")
			s.act("BKS", Head, man(i), "depart", client.Said{})
		}
		s.say("BKS", Head, "satu bus berangkat", "one bus leaves")
	},
	func(s *stage) {
		for i := 1; i <= men; i++ {
			s.reaches("BTR", man(i), "departed")
			s.act("BTR", Worker, man(i), "receive", s.record("WIB", "Sentra Satria, Baturraden", "peksos Pangudi Luhur", "peksos Satria",
				"baik", "tidak ada", fmt.Sprintf("Lampiran BAST baris %d dari %d.", i, men)))
		}
		for i := 1; i <= men; i++ {
			s.reaches("BTR", man(i), "received")
			s.reaches("BKS", man(i), "received")
			s.r.Owners[man(i)] = "BTR"
		}
		s.say("BTR", Worker, "satu BAST dengan lampiran sepuluh nama: tanggung jawab pindah ke BTR", "one record with an annex of ten: responsibility moves to BTR")
	},
	func(s *stage) {
		for i := 1; i <= men; i++ {
			s.note("BTR", s.handoff("BTR", man(i)).Case, client.NoteInput{
				Kind: "progress",
				Text: "Dirawat di RSUD untuk rehabilitasi medis dahulu; tanggung jawab tetap di Satria.",
			})
		}
		for i, name := range []string{"Slamet Raharjo Widodo", "Karto"} {
			claim := client.ClaimInput{
				Kind:     "name",
				Value:    name,
				Standing: "verified",
				Source:   "biometrik Dukcapil Banyumas",
			}
			s.claim("BTR", s.handoff("BTR", man(i+1)).Case, claim)
		}
		s.say("BTR", Worker, "kesepuluhnya ke RSUD dahulu; dua dikenali lewat biometrik", "all ten to the hospital first; two are identified by biometrics")
	},
	func(s *stage) { // one goes back: a new transfer of the same case
		last := man(men)
		s.offer("BTR", s.handoff("BTR", last).Case, "return", client.Terms{
			To:          "BKS",
			Residential: true,
			Reason:      "Keluarga ternyata dekat balai pengirim.",
			Wanted:      "Penelusuran keluarga dan reunifikasi.",
			Basis:       "public task",
			BasisWhy:    "Dikembalikan menurut kesepakatan kedua balai.",
		})
		s.reaches("BKS", "return", "offered")
		s.act("BKS", Head, "return", "accept", client.Said{})
		s.await("BKS", "return", "packet", packetIsHere)
		s.reaches("BTR", "return", "accepted")
		s.act("BTR", Head, "return", "depart", client.Said{})
		s.reaches("BKS", "return", "departed")
		s.act("BKS", Head, "return", "receive", s.record("WIB", "Sentra Pangudi Luhur, Bekasi", "peksos Satria", "peksos Pangudi Luhur",
			"baik", "satu tas", "Dikembalikan atas kesepakatan."))
		s.reaches("BKS", "return", "received")
		s.reaches("BTR", "return", "received")
		s.r.Owners[last] = "BKS"
		s.say("BKS", Head, "satu orang kembali: riwayatnya utuh, bukan orang baru", "one man comes back: with his history, not as somebody new")
		s.proveCustody("BKS", s.r.Cases[last], "BTR")
	},
}
