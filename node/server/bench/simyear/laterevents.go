package simyear

import (
	"context"
	"fmt"

	"serasi/node/client"
	"serasi/node/server/bench/simyear/truth"
)

// addLaterEvents adds what must change no earlier month: a dormitory, a partner with its answers, an acceptance after a
// waiting list, and an erasure.
func (g *generator) addLaterEvents() {
	home, march, june := g.Balai[0], g.First.Month(2), g.First.Month(5)
	home.NewHouse = truth.NewHouse{Opened: march.First + 3, Beds: 10} // February is not signed yet
	home.Partners = append(home.Partners, truth.Partner{
		Name: "LKS Contoh Baru", Institution: true, Entered: march.First + 3, Accredited: june.First + 3,
		AccreditedUntil: g.Last + 400, From: march.First + 3, Until: g.Last + 400,
	})
	for _, isOutgoing := range []bool{true, false} {
		for _, isAccepted := range []bool{true, false} {
			home.Referrals = append(home.Referrals, truth.PartnerReferral{
				Outgoing: isOutgoing, Accepted: isAccepted, Sent: june.Last - 1, Answered: june.Last + 3,
			})
		}
	}

	waiting := g.residentIn(june)
	waiting.Resident = false
	t := g.transfer(waiting, g.Balai[1], june.Last+SigningDay, truth.Arrived)
	t.Offered, t.Waitlisted = june.Last-3, june.Last-2

	erased := g.residentIn(march)
	erased.Resident = false
	g.leave(erased, g.First.Month(9).First+10, truth.Absconded)
	erased.Person.Erased = g.First.Month(10).First + 4 // October is not signed yet
}

// addErasuresAfterCorrections adds people who are erased while a signed month has an unsigned correction about them.
func (g *generator) addErasuresAfterCorrections() {
	april := g.First.Month(3)
	forgotten, mistyped := aid(april.Last, "K6", "lemari", 1, 750_000), aid(april.First+5, "K6", "kasur", 1, 650_000)
	forgotten.ForgottenUntil = april.Last + 25 // after the report was signed
	mistyped.MistypedRupiah, mistyped.CorrectedOn = 65_000, april.Last+25
	for i, event := range []truth.Event{forgotten, mistyped} {
		e := g.residentIn(april)
		e.Resident = false
		e.Events = append(e.Events, event)
		g.leave(e, g.First.Month(6).First+10, truth.Absconded)
		e.Person.Erased = g.First.Month(7+i).First + 20
	}
}

func (c *Clerk) laterEntries(o *office) (list []entry) {
	b := o.balai
	if b.NewHouse.Beds > 0 {
		list = append(list, onTime("new dormitory", b.NewHouse.Opened, o.addNewHouse))
	}
	partner := new(client.KnownPartner)
	for _, p := range b.Partners {
		if p.Entered != 0 {
			list = append(list, o.newPartnerEntries(p, partner)...)
		}
	}
	for i, r := range b.Referrals {
		entries := c.files[c.year.lifelong[b]].inboundEntries
		if r.Outgoing {
			entries = c.files[c.year.lifelong[b]].outgoingEntries
		}
		list = append(list, entries(r, partner, fmt.Sprint("R/", i+1))...)
	}
	return list
}

func (o *office) addNewHouse(ctx context.Context) error {
	plan := client.HousePlan{Name: "Wisma Baru"}
	for i := range o.balai.NewHouse.Beds {
		plan.Beds = append(plan.Beds, client.Bed{Room: "1", Name: fmt.Sprint("B", i+1)})
	}
	return errOf(o.head().AddHouse(ctx, plan))
}

func (o *office) newPartnerEntries(p truth.Partner, saved *client.KnownPartner) []entry {
	agreement := client.Memo{Number: "99/PKS", From: p.From.String(), Until: p.Until.String()}
	in := client.PartnerBody{Name: p.Name, Kind: "lks", Agreements: []client.Memo{agreement}}
	add := func(ctx context.Context) (err error) {
		*saved, err = o.head().AddPartner(ctx, in)
		return err
	}
	accredit := func(ctx context.Context) error {
		in.Grade, in.GradeUntil = "A", p.AccreditedUntil.String()
		return errOf(o.head().ChangePartner(ctx, saved.Code, saved.Version, in))
	}
	return []entry{onTime("new partner", p.Entered, add), onTime("accreditation", p.Accredited, accredit)}
}

func (f *caseFile) outgoingEntries(r truth.PartnerReferral, to *client.KnownPartner, number string) []entry {
	var saved client.Outside
	send := func(ctx context.Context) (err error) {
		saved, err = f.office.head().ReferOutside(ctx, f.id, client.NewOutside{
			Partner: to.Code, Reason: "Perlu pelatihan, " + number, Wanted: "Pelatihan menjahit.",
			Basis: "public task", BasisWhy: "Layanan tidak boleh terputus.",
		})
		return err
	}
	answer := func(ctx context.Context) error {
		reply := client.ReplyBody{Answer: "ditolak", Signed: "Ketua LKS"}
		if r.Accepted {
			reply.Answer = "diterima"
		}
		if _, err := f.office.head().AnswerOutside(ctx, saved.ID, reply); err != nil {
			return err
		}
		return errOf(f.office.head().CloseOutside(ctx, saved.ID))
	}
	return []entry{onTime("referral to a partner", r.Sent, send), onTime("answer of a partner", r.Answered, answer)}
}

func (f *caseFile) inboundEntries(r truth.PartnerReferral, from *client.KnownPartner, number string) []entry {
	var saved client.InboundReferral
	enter := func(ctx context.Context) (err error) {
		in := client.PaperReferral{Partner: from.Code, Number: number, Name: f.Person.Name, Need: "Perlu pendampingan."}
		saved, err = f.office.supervisor().EnterInbound(ctx, in)
		return err
	}
	decide := func(ctx context.Context) error {
		decision := client.ReferralDecision{Accept: r.Accepted, Text: "Silakan hubungi pekerja sosialnya."}
		if r.Accepted {
			decision.Known = f.id
		}
		return errOf(f.office.supervisor().DecideInbound(ctx, saved.ID, decision))
	}
	return []entry{onTime("referral of a partner", r.Sent, enter), onTime("answer to a partner", r.Answered, decide)}
}

func (f *caseFile) erase(ctx context.Context) error {
	if f.office.PrivacyOfficer == nil {
		return nil
	}
	in := client.NewErasure{Reason: "persetujuan ditarik", Letter: "1/HAPUS"}
	asked, err := f.office.PrivacyOfficer().AskErasure(ctx, f.id, in)
	if err != nil {
		return err
	}
	f.id = ""
	return errOf(f.office.head().ConfirmErasure(ctx, asked.ID))
}
