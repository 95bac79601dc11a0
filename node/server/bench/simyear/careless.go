package simyear

import "serasi/node/server/bench/simyear/truth"

// forgetOptionalFields leaves of a new client what a careless balai writes down: name, sex, birth and category.
func forgetOptionalFields(p *truth.Person) {
	p.Regency = truth.Regency{}
	p.Village = ""
	p.NIKSince = truth.Never
}

// addCarelessScenarios adds what a balai does that works from the pilot page and from its old habits.
func (g *generator) addCarelessScenarios(b *truth.Balai) {
	g.addHandout(b, g.First+9)
	g.addHandout(b, g.anyMonth().Last)

	month := g.anyMonth()
	early := g.visitorOf(b, month.Last)
	early.Admitted = month.Last + 2 // the consent comes in the next month
	early.Events = []truth.Event{aid(month.Last, "K7", "kursi roda", 1, 1_850_000), aid(month.Last+20, "K7", "kruk", 2, 300_000)}

	once := g.visitorOf(b, g.anyMonth().First)
	once.Admitted, once.Left, once.Exit = truth.Never, once.Came, truth.Settled
	once.Events = []truth.Event{aid(once.Came, "K7", "kursi roda", 1, 1_850_000)}

	month = g.anyMonth()
	referred := g.visitorOf(b, month.First-20)
	referred.OnPaper = true
	g.leave(referred, month.Last, truth.Transferred)

	month = g.anyMonth()
	mistyped := aid(month.First+5, "K6", "kasur", 1, 650_000)
	mistyped.MistypedRupiah, mistyped.CorrectedOn = 65_000, month.Last+25 // after the report was signed
	g.visitorOf(b, month.First).Events = []truth.Event{mistyped}
}

func (g *generator) visitorOf(b *truth.Balai, day truth.Day) *truth.Episode {
	e := g.newEpisode(g.newPerson(disabledAdults, day), b, truth.FirstTime, day)
	e.Resident = false
	return e
}

func aid(day truth.Day, component, item string, amount int, rupiah int64) truth.Event {
	return truth.Event{
		Kind: truth.Service, Day: day, Component: component, Activity: "bantuan barang", Base: "keluarga",
		Item: item, Amount: amount, Rupiah: rupiah,
	}
}

// addHandout gives rice to the clients from the register, in one batch.
func (g *generator) addHandout(b *truth.Balai, day truth.Day) {
	rice := aid(day, "K1", "beras", 2, 130_000)
	rice.InBatch = true
	for _, e := range b.Episodes {
		if e.Arrival == truth.InRegister && e.Left > day && g.Mistakes[e] == NoMistake {
			e.Events = append(e.Events, rice)
		}
	}
}
