package truth

import "cmp"

var (
	arrivalCodes = map[Arrival]string{FirstTime: "in.new", Readmitted: "in.again", ByTransfer: "in.handoff"}
	exitCodes    = map[Exit]string{
		GoalReached: "out.goal", Reunified: "out.reunified", Withdrew: "out.resigned", Absconded: "out.left",
		Died: "out.died", MovedHouse: "out.other", Transferred: "out.referred",
	}
)

// countFlow counts whether a person was here, came and left. A month counts each stay. A longer period counts the person
// once, from the first arrival to the last departure.
func (t *tally) countFlow(p *Person) {
	var stays []Episode
	for _, e := range p.Episodes {
		if e.Balai != t.balai || e.Admitted > t.Last || e.Left < t.First {
			continue
		}
		t.addOnceIf(t.Has(e.Admitted) && p.Members == 0 && p.NIKSince > e.Admitted, p, "nik.none")
		t.addOnceIf(t.Has(e.Left) && e.Exit == Reunified, p, "reunified")
		t.addOnceIf(t.Has(e.Left) && e.Exit == Died, p, "died")
		t.addOnceIf(t.Has(e.Left) && e.Exit == Absconded, p, "absconded")
		stays = append(stays, *e)
	}
	if len(stays) > 1 && t.Period != t.First.Month(0) {
		whole, last := stays[0], stays[len(stays)-1]
		whole.Left, whole.Exit, whole.Resident = last.Left, last.Exit, last.Resident
		stays = []Episode{whole}
	}
	for _, e := range stays {
		t.countPresence(&e)
	}
}

func (t *tally) countPresence(e *Episode) {
	p := e.Person
	came, left := t.Has(e.Admitted), t.Has(e.Left)
	t.addIf(!came, "open")
	t.addIf(came, "in", arrivalCodes[e.Arrival])
	t.countBreakdowns(e, came, left)
	if left {
		t.addIf(true, "out", exitCodes[e.Exit])
		return
	}
	t.figures["close"]++
	t.figures["close.members"] += float64(p.Members)
	t.addIf(p.Category == FamilyCategory, "close.families")
	t.addIf(p.Category == CommunityCategory, "close.communities")
	t.addIf(e.Resident, "occupied")
}

// countBreakdowns lets only those change their age group who stay for the whole period. The closing column has the ages of
// the next morning, so that it equals the next opening column.
func (t *tally) countBreakdowns(e *Episode, came, left bool) {
	first, last := t.First, min(e.Left, t.Last+1)
	if came {
		first = last
	} else if left {
		last = first
	}
	after := groupsOf(e, last)
	for by, group := range groupsOf(e, first) {
		was, is := by+"/"+group+"/", by+"/"+after[by]+"/"
		t.addIf(!came, was+"opening")
		t.addIf(came, was+"in")
		t.addIf(left, is+"out")
		t.addIf(!left, is+"closing")
		t.addIf(was != is, was+"out", was+"movedOut", is+"in", is+"movedIn")
	}
}

func groupsOf(e *Episode, day Day) map[string]string {
	p := e.Person
	groups := map[string]string{
		"sex": p.Sex, "age": "dewasa", "cluster": p.Cluster, "ppks": p.Category, "ragam": "", "region": p.Regency.Code, "source": e.Source,
	}
	if age := p.AgeOn(day); age < 18 {
		groups["age"] = "anak"
	} else if age >= 60 {
		groups["age"] = "lansia"
	}
	if len(p.Disabilities) == 1 {
		groups["ragam"] = p.Disabilities[0]
	} else if len(p.Disabilities) > 1 {
		groups["ragam"] = "ganda"
	}
	if p.Category == ConfidentialCategory {
		groups["ppks"] = "rahasia"
	}
	return groups
}

func (t *tally) countTransfer(x *Transfer) {
	var side string
	switch t.balai {
	case x.From.Balai:
		side = "sent"
		t.addIf(t.Has(x.Offered), "referred."+x.Field)
	case x.To:
		side = "got"
	default:
		return
	}
	t.addIf(t.Has(x.Offered), side)
	t.addIf(t.endsBetween(x.Offered, min(x.Answered, x.Ended)), side+".waiting")
	if t.Has(x.Answered) {
		t.addIf(x.Outcome == Declined, side+".declined")
		t.addIf(x.Outcome != Declined, side+".accepted")
		t.addToMedian(side+".hours", 24*int(cmp.Or(x.Waitlisted, x.Answered)-x.Offered))
	}
}
