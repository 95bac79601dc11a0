package simyear

import (
	"fmt"
	"strings"

	"serasi/node/server/bench/simyear/truth"
)

var (
	regencies = []truth.Regency{
		{Code: "33.72", Name: "Kota Surakarta"}, {Code: "33.11", Name: "Sukoharjo"}, {Code: "33.10", Name: "Kab. Klaten"},
		{Code: "33.09", Name: "BOYOLALI"}, {Code: "33.23", Name: "Kabupaten Temanggung"}, {Code: "33.01", Name: "Cilacap"},
	}
	villages     = []string{"Karangmangu", "Sidomulyo", "Tegalrejo", "Sumberagung", "Mojosari", "Wonorejo", "Purwosari", "Kalisari"}
	sources      = []string{"datang sendiri", "diantar keluarga", "rujukan Dinsos", "LKS", "rumah sakit"}
	disabilities = [][]string{{"fisik"}, {"fisik"}, {"intelektual"}, {"mental"}, {"sensorik"}, {"fisik", "sensorik"}}
)

// A clientGroup is a category of clients with the ages at which they come.
type clientGroup struct {
	cluster, category string
	youngest, oldest  truth.Day // in years
}

var (
	disabledAdults = clientGroup{"disabilitas", "09", 19, 62}
	families       = clientGroup{"rentan", truth.FamilyCategory, 25, 55}
	communities    = clientGroup{"rentan", truth.CommunityCategory, 25, 55}
	drugUsers      = clientGroup{"rentan", truth.ConfidentialCategory, 19, 45}
	usualGroups    = []clientGroup{
		disabledAdults, disabledAdults, disabledAdults,
		{"anak", "02", 7, 16}, {"anak", "05", 4, 16}, {"lansia", "08", 61, 88}, {"rentan", "11", 19, 62}, {"kbk", "21", 19, 70},
	}
)

func (g *generator) newPerson(group clientGroup, came truth.Day) *truth.Person {
	p := &truth.Person{
		Sex: pick(g.random, "L", "P"), Regency: pick(g.random, regencies...), Village: pick(g.random, villages...),
		Cluster: group.cluster, Category: group.category,
	}
	p.Name = g.name(p.Sex)
	g.setBirth(p, came-g.between(365*group.youngest, 365*group.oldest))
	switch p.Category {
	case "05", "09":
		p.Disabilities = pick(g.random, disabilities...)
	case truth.FamilyCategory, truth.CommunityCategory:
		p.Members = 2 + g.IntN(4)
	}
	g.People = append(g.People, p)
	return p
}

// setBirth also makes the NIK. Serial numbers from 9000 on belong to no real person.
func (g *generator) setBirth(p *truth.Person, born truth.Day) {
	year, month, day := born.At(0).Date()
	if p.Sex == "P" {
		day += 40
	}
	n := len(g.People)
	district := fmt.Sprintf("%s%02d", strings.ReplaceAll(p.Regency.Code, ".", ""), 1+n/1000%99)
	p.NIK = fmt.Sprintf("%s%02d%02d%02d%d", district, day, month, year%100, 9000+n%1000)
	p.Born = born
	p.NIKSince = born
}
