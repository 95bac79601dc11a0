package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
)

// careRecords is what is kept of a case beside its notes, as far as a report counts it.
type careRecords struct {
	plans       []care.Record[care.Plan]
	conferences []care.Record[care.Conference]
	services    []care.Record[care.Service]
	provisions  []care.Record[care.Provision]
	stays       []care.Record[care.Stay]
	visits      []care.Record[care.Visit]
	incidents   []care.Record[care.Incident]
	civil       []care.Record[care.CivilPaper]
	programmes  []care.Record[care.Programme]
}

// readCareRecords fills one kind of record, if this balai keeps it at all.
func readCareRecords[T any](tx casework.Tx, keeps map[table.Name]bool, t table.Name, id casework.CaseID, into *[]care.Record[T]) error {
	if !keeps[t] {
		return nil
	}
	list, err := casework.RowsOf[care.Record[T]](tx, t, id)
	*into = list
	return err
}

func careOf(tx casework.Tx, keeps map[table.Name]bool, id casework.CaseID) (c careRecords, err error) {
	err = cmp.Or(
		readCareRecords(tx, keeps, table.Plans, id, &c.plans),
		readCareRecords(tx, keeps, table.Conferences, id, &c.conferences),
		readCareRecords(tx, keeps, table.Services, id, &c.services),
		readCareRecords(tx, keeps, table.Provisions, id, &c.provisions),
		readCareRecords(tx, keeps, table.Stays, id, &c.stays),
		readCareRecords(tx, keeps, table.Visits, id, &c.visits),
		readCareRecords(tx, keeps, table.CareIncidents, id, &c.incidents),
		readCareRecords(tx, keeps, table.CivilPapers, id, &c.civil),
		readCareRecords(tx, keeps, table.Programmes, id, &c.programmes),
	)
	return c, err
}

var careTables = []table.Name{
	table.Plans, table.Conferences, table.Services, table.Provisions, table.Stays, table.Visits, table.CareIncidents,
	table.CivilPapers, table.Programmes, table.FormSheets, table.Decisions,
}

// tablesInUse tells which kinds of record this balai keeps. Where it keeps none, a
// figure is not zero: nobody has counted.
func tablesInUse(tx casework.Tx) (map[table.Name]bool, error) {
	out := map[table.Name]bool{}
	for _, t := range careTables {
		err := tx.All(t, func(string, string, func(any) error) (bool, error) {
			out[t] = true
			return false, nil
		})
		if err != nil {
			return nil, fmt.Errorf("look for %s: %w", t, err)
		}
	}
	return out, nil
}

// bedsOf returns the beds in use at this balai.
func bedsOf(tx casework.Tx) (beds []Thing, err error) {
	houses, err := casework.RowsOf[care.House](tx, table.Houses, casework.NodeOwner)
	for _, h := range houses {
		for _, b := range h.Beds {
			if !b.Closed {
				beds = append(beds, Thing{Kind: "bed", ID: string(h.ID) + "/" + string(b.ID)})
			}
		}
	}
	return beds, err
}

// care counts what the records of care say.
func (p period) care(t tallies, s dataset) {
	for name, codes := range map[table.Name][]string{
		table.Services: {"base.family", "base.community", "base.residential", "base.day", "k1", "k2", "k3", "k4", "k5", "k6", "k7", "served", "traced"},
		table.Provisions: {
			"devices.asked", "devices.made", "devices.given", "devices.queued", "vocational", "vocational.done", "vocational.work", "vocational.business",
		},
		table.Programmes:    {"programme.proposed", "programme.received"},
		table.Visits:        {"aftercare.due", "aftercare.done"},
		table.CareIncidents: {"violence"},
	} {
		t.begin(s.keeps[name], codes...)
	}
	for _, f := range s.facts {
		p.services(t, f)
		p.plans(t, f)
		p.provisions(t, f)
		p.programmes(t, f)
		p.incidents(t, f)
		p.civil(t, f)
		p.functioning(t, f)
		if s.keeps[table.Visits] {
			p.aftercare(t, f)
		}
	}
	t.conclude("functioning", share(func(gained float64) bool { return gained > 0 }))
	if len(s.beds) > 0 {
		p.stays(t, s)
	}
}

// tracing is what the service of looking for a family is called in the catalogue
// (K3), in whatever words around it.
const tracing = "penelusuran"

var bases = map[string]string{
	"keluarga":    "base.family",
	"komunitas":   "base.community",
	"residensial": "base.residential",
	"harian":      "base.day",
}

func (p period) services(t tallies, f caseFacts) {
	seen := map[string]bool{}
	for _, r := range f.care.services {
		if !p.hasDay(r.Data.Day) || len(r.Data.Component) < 2 {
			continue
		}
		t.add("k"+r.Data.Component[1:2], f.c.ID) // K4a, b and c are K4
		if strings.Contains(strings.ToLower(r.Data.Activity), tracing) {
			t.person("traced", f)
		}
		for _, code := range []string{bases[r.Data.Base], "served"} {
			if code != "" && !seen[code] {
				seen[code] = true
				t.person(code, f)
			}
		}
	}
}

func (p period) plans(t tallies, f caseFacts) {
	for _, r := range f.care.conferences {
		if p.hasDay(r.Data.Day) {
			t.add("conferences", f.c.ID)
		}
	}
	if slices.ContainsFunc(f.care.plans, func(r care.Record[care.Plan]) bool { return p.has(r.Data.Approved) }) {
		t.add("planned", f.c.ID)
	}
}

func (p period) provisions(t tallies, f caseFacts) {
	for _, r := range f.care.provisions {
		v := r.Data
		since, open := p.hasDay(v.Since), v.Since > p.lastDay()
		begun := v.Asked != "" && v.Asked <= p.lastDay()
		add := func(code string, yes bool) {
			if yes && v.Kind == care.ProvisionAid {
				t.add(code, f.c.ID)
			} else if yes {
				t.person(code, f)
			}
		}
		if v.Kind == care.ProvisionAid {
			add("devices.asked", p.hasDay(v.Asked))
			add("devices.made", since && v.State == "dibuat")
			add("devices.given", since && v.State == "diserahkan")
			add("devices.queued", begun && (open || v.State == "diminta" || v.State == "dibuat"))
		} else {
			add("vocational", begun && (open || since || v.State == "mengikuti"))
			add("vocational.done", since && v.State == "lulus")
			add("vocational.work", since && v.State == "bekerja")
			add("vocational.business", since && v.State == "usaha")
		}
	}
}

func (p period) programmes(t tallies, f caseFacts) {
	for state, code := range map[string]string{"diusulkan": "programme.proposed", "diterima": "programme.received"} {
		if slices.ContainsFunc(f.care.programmes, func(r care.Record[care.Programme]) bool {
			return r.Data.State == state && p.hasDay(r.Data.Seen)
		}) {
			t.person(code, f)
		}
	}
}

func (p period) incidents(t tallies, f caseFacts) {
	for _, r := range f.care.incidents {
		if !p.hasDay(r.Data.Day) {
			continue
		}
		t.add("incidents", f.c.ID)
		if r.Data.Kind == "kekerasan" {
			t.add("violence", f.c.ID)
		}
	}
}

// civil counts what the papers of the civil registry say, where the claims did
// not say it already.
func (p period) civil(t tallies, f caseFacts) {
	for _, r := range f.care.civil {
		code := map[string]string{"direkam": "nik.recording", "terbit": "nik.issued"}[r.Data.State]
		if code != "" && r.Data.Kind == "nik" && p.hasDay(r.Data.Since) {
			t.person(code, f)
		}
	}
}

// aftercare counts the visits that fell due and those that were made.
func (p period) aftercare(t tallies, f caseFacts) {
	if f.c.State == casework.Closed && care.NeedsAftercare(f.c.Reason) {
		ended := casework.DayOf(f.c.Ended.In(p.zone))
		for _, n := range care.AftercareMonths {
			if p.hasDay(ended.Months(n)) {
				t.add("aftercare.due", f.c.ID)
			}
		}
	}
	for _, r := range f.care.visits {
		if p.hasDay(r.Data.Day) {
			t.add("aftercare.done", f.c.ID)
		}
	}
}

func (p period) stays(t tallies, s dataset) {
	t.of("occupied")
	taken := map[string]bool{}
	for _, f := range s.facts {
		for _, r := range f.care.stays {
			if r.Data.Here(p.lastDay()) {
				t.add("occupied", f.c.ID)
				taken[string(r.Data.House)+"/"+string(r.Data.Bed)] = true
			}
		}
	}
	for _, bed := range s.beds {
		t.thing("beds", bed)
		bed.Taken = taken[bed.ID]
		t.thing("occupancy", bed)
	}
	t["occupancy"].value = oneDecimal(100 * t["occupied"].value / float64(len(s.beds)))
}
