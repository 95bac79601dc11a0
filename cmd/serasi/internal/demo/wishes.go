package demo

import (
	"slices"

	"serasi/node/client"
)

// photoConsent is what the child's grandmother agrees to at the first balai, and takes back at the second.
var photoConsent = client.ConsentInput{Scope: "photo", Purpose: "foto untuk laporan kegiatan balai", How: "thumbprint", GivenBy: "guardian", Witness: "kader desa"}

// withdrawal leaves one withdrawal that has reached the balai before, and one on its way to a hospital.
func withdrawal(s *stage) {
	id := s.handoff("SRK", "child").Case
	clinic := s.clinic()
	toClinic, err := s.writer("SRK", Worker).AddConsent(s.ctx, id, client.ConsentInput{
		Scope: "sharing", Recipient: clinic, Purpose: "pemeriksaan tumbuh kembang", How: "thumbprint", GivenBy: "guardian", Witness: "kader desa",
	})
	s.fail(err)
	sent, err := s.writer("SRK", Head).ReferOutside(s.ctx, id, client.NewOutside{
		Partner: clinic, Reason: "Bicaranya terlambat.", Wanted: "Pemeriksaan tumbuh kembang.",
	})
	s.fail(err)
	all, err := s.As("SRK", Worker).ListConsents(s.ctx, id)
	s.fail(err)
	for _, c := range slices.DeleteFunc(all.Items, func(c client.Consent) bool { return c.Scope != photoConsent.Scope && c.ID != toClinic.ID }) {
		s.must(s.writer("SRK", Worker).WithdrawConsent(s.ctx, id, c.ID))
	}
	s.must(s.writer("SRK", Head).RecallOutside(s.ctx, sent.ID, client.RecallOutsideInput{Text: "Wali menarik persetujuannya."}))
	s.say("SRK", Worker, "nenek menarik izin foto dan izin untuk klinik: MGL tahu dengan sendirinya, klinik menunggu surat (Privasi)",
		"the grandmother withdraws two consents: MGL hears by itself, and the clinic waits for a letter (Privacy, Passed on)")
}

// clinic returns the code of that partner, which an earlier round may have added.
func (s *stage) clinic() string {
	const name = "Klinik Tumbuh Kembang Contoh"
	adder := s.writer("SRK", Head) // in any case, so that the later writes keep their keys
	all, err := s.As("SRK", Head).ListPartners(s.ctx, client.ListPartnersQuery{})
	s.fail(err)
	if i := slices.IndexFunc(all.Items, func(p client.Partner) bool { return p.Name == name }); i >= 0 {
		return all.Items[i].Code
	}
	made, err := adder.AddPartner(s.ctx, client.PartnerBody{Name: name, Kind: "rumah sakit"})
	s.fail(err)
	return made.Code
}
