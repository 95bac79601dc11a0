package simyear

import (
	"fmt"

	"serasi/node/server/bench/simyear/truth"
)

var (
	professions = []string{"pekerja sosial", "pengasuh", "perawat", "terapis", "instruktur", "tata usaha", "psikolog"}
	visitEnds   = []string{"informed", "served", "referred", "registered", "left"}
)

// fillOffice decides what happens at a balai apart from its clients. Kinds take turns, so that a small balai has them all.
func (g *generator) fillOffice(b *truth.Balai) {
	size := g.sizes[b]
	for i := range size.Staff {
		b.Staff = append(b.Staff, g.employee(i))
	}
	for i := range 2 + size.Staff/10 {
		b.Partners = append(b.Partners, g.partner(i))
		came, days, hours := g.between(g.First, g.Last-10), g.between(0, 9), 1+g.IntN(6)
		b.Complaints = append(b.Complaints, truth.Complaint{Came: came, Answered: came + days, Hours: 24*int(days) + hours})
		b.Trips = append(b.Trips, truth.Trip{Day: g.anyDay(), Met: 1 + g.IntN(4)})
	}
	for i := range size.Visitors {
		v := truth.Visitor{Day: g.anyDay(), Field: truth.Fields[i%len(truth.Fields)], End: visitEnds[i%len(visitEnds)]}
		if v.End != "left" && v.End != "registered" {
			v.Rating = 2 + g.IntN(3)
		}
		b.Visitors = append(b.Visitors, v)
		if i%9 == 0 {
			b.Requests = append(b.Requests, truth.Request{Day: g.anyDay(), Field: v.Field})
		}
	}
	b.Breaches = []truth.Day{g.anyDay()}
}

func (g *generator) employee(i int) truth.Employee {
	e := truth.Employee{
		Name: g.name(pick(g.random, "L", "P")), Profession: professions[i%len(professions)],
		From: g.First - g.between(100, 5000), Until: truth.Never,
	}
	if i%3 == 0 {
		e.CertifiedUntil = g.Last + g.between(100, 900)
	}
	switch i % 40 {
	case 1:
		e.From = g.anyDay()
	case 2:
		e.Until = g.anyDay()
	case 3:
		e.CertifiedUntil = g.anyDay()
	}
	return e
}

func (g *generator) partner(i int) truth.Partner {
	p := truth.Partner{
		Name: fmt.Sprintf("LKS Contoh %s %d", pick(g.random, villages...), i+1), Institution: true,
		From: g.anyDay() - 200, Until: g.Last + g.between(100, 900),
	}
	if i%2 == 0 {
		p.AccreditedUntil = g.anyDay() + 200
	}
	if i%8 == 1 {
		p.Name = fmt.Sprintf("Rumah Sakit Contoh %d", i+1)
		p.Institution = false
		p.Until = p.From + 200
	}
	return p
}
