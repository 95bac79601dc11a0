package report

import (
	"serasi/node/domain"
	"serasi/node/office/registers"
	"serasi/node/referrals/partner"
)

// institution is the kind of partner that figure 25 counts.
const institution = "lks"

// countRegisters counts what belongs to no case: partners and their papers, staff,
// complaints, and incidents by the day they were known. A balai that keeps none
// of a kind enters its figures by hand.
func (p period) countRegisters(t tallies, s dataset) {
	p.partners(t, s.partners)
	p.staff(t, s.staff)
	p.complaints(t, s.complaints)
	t.begin(len(s.breaches) > 0, "breaches")
	for _, one := range s.breaches {
		if p.has(one.Known) {
			t.thing("breaches", Thing{Kind: "breach", ID: one.ID, Day: domain.DayOf(one.Known.In(p.zone))})
		}
	}
}

// begin sets figures to zero, instead of unknown, if the balai keeps records of their kind.
func (t tallies) begin(any bool, codes ...string) {
	for _, code := range codes {
		if any {
			t.of(code)
		}
	}
}

func (p period) partners(t tallies, list []partner.Partner) {
	t.begin(len(list) > 0, "partners", "accredited", "agreements", "agreements.ended")
	last := p.lastDay()
	for _, one := range list {
		thing := Thing{Kind: "partner", ID: string(one.Code)}
		if one.Kind == institution && !one.Ended {
			t.thing("partners", thing)
			if one.Grade != "" && (one.GradeUntil == "" || one.GradeUntil >= last) {
				thing.Day = one.GradeUntil
				t.thing("accredited", thing)
			}
		}
		for _, memo := range one.Agreements {
			thing := Thing{Kind: "agreement", ID: string(one.Code) + "/" + memo.Number, Day: memo.Until}
			if memo.From <= last && memo.Until >= last {
				t.thing("agreements", thing)
			}
			if p.hasDay(memo.Until) {
				t.thing("agreements.ended", thing)
			}
		}
	}
}

func (p period) staff(t tallies, list []registers.Staff) {
	t.begin(len(list) > 0, "staff", "staff.certified")
	last := p.lastDay()
	for _, one := range list {
		if !one.Here(last) {
			continue
		}
		thing := Thing{Kind: "staff", ID: one.ID}
		t.thing("staff", thing)
		if one.Certified(last) {
			t.thing("staff.certified", thing)
		}
	}
}

func (p period) complaints(t tallies, list []registers.Complaint) {
	t.begin(len(list) > 0, "complaints", "complaints.answered")
	for _, one := range list {
		thing := Thing{Kind: "complaint", ID: one.ID, Day: domain.DayOf(one.At.In(p.zone))}
		if p.has(one.At) {
			t.thing("complaints", thing)
		}
		if !one.Answered.IsZero() && p.has(one.Answered) {
			t.thing("complaints.answered", thing)
			took := oneDecimal(one.Hours())
			thing.Value = &took
			t.thing("complaints.hours", thing)
		}
	}
	t.medianOf("complaints.hours")
}
