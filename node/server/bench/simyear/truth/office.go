package truth

// countRegisters counts beds, staff, partners and data breaches.
func (t *tally) countRegisters() {
	b := t.balai
	t.figures["beds"] = 0
	for _, beds := range b.Beds {
		t.figures["beds"] += float64(beds)
	}
	if b.NewHouse.Opened <= t.Last {
		t.figures["beds"] += float64(b.NewHouse.Beds)
	}
	t.figures["occupancy"] = percent(t.figures["occupied"], t.figures["beds"])
	for _, e := range b.Staff {
		employed := t.endsBetween(e.From, e.Until+1)
		t.addIf(employed, "staff")
		t.addIf(employed && e.CertifiedUntil >= t.Last, "staff.certified")
	}
	for _, p := range b.Partners {
		t.addIf(p.Institution && p.Entered <= t.Last, "partners")
		t.addIf(p.Institution && t.endsBetween(p.Accredited, p.AccreditedUntil+1), "accredited")
		t.addIf(t.endsBetween(p.From, p.Until+1), "agreements")
		t.addIf(t.Has(p.Until), "agreements.ended")
	}
	for _, day := range b.Breaches {
		t.addIf(t.Has(day), "breaches")
	}
	for _, r := range b.Referrals {
		code, field := "partner.got", "asked.rehabilitasi"
		if r.Outgoing {
			code, field = "partner.sent", "referred.rehabilitasi"
		}
		t.addIf(t.Has(r.Sent), code, field)
		t.addIf(t.endsBetween(r.Sent, r.Answered), code+".waiting")
		t.addIf(t.Has(r.Answered) && r.Accepted, code+".accepted")
		t.addIf(t.Has(r.Answered) && !r.Accepted, code+".declined")
	}
}

const (
	bestRating    = 4
	fewestRatings = 5
)

// countPublic counts the balai's dealings with people who have no case.
func (t *tally) countPublic() {
	b := t.balai
	for _, c := range b.Complaints {
		t.addIf(t.Has(c.Came), "complaints")
		if t.Has(c.Answered) {
			t.figures["complaints.answered"]++
			t.addToMedian("complaints.hours", c.Hours)
		}
	}
	for _, trip := range b.Trips {
		if t.Has(trip.Day) {
			t.figures["outreach.trips"]++
			t.figures["outreach.met"] += float64(trip.Met)
		}
	}
	for _, r := range b.Requests {
		t.addIf(t.Has(r.Day), "requests", "asked."+r.Field)
	}
	var ratings []float64
	for _, v := range b.Visitors {
		if !t.Has(v.Day) {
			continue
		}
		t.addIf(true, "counter", "counter."+v.End, "asked."+v.Field)
		t.addIf(v.End == "referred", "referred."+v.Field)
		t.addIf(v.End == "registered", "settled") // their case ends on the spot
		if v.Rating > 0 {
			ratings = append(ratings, float64(v.Rating)/bestRating)
		}
	}
	if len(ratings) >= fewestRatings {
		t.shares["satisfaction"] = ratings
	}
}
