package report

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/cases/caseload/aftercare"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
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

	// These describe the person's file, whoever wrote it. Nothing in them counts as work.
	members       []care.Record[care.HouseholdMember]
	allProvisions []care.Record[care.Provision]
	hasPlan       bool
}

// A careReader reads the records of one case, and keeps the first error.
type careReader struct {
	tx   domain.Tx
	only map[table.Name]bool // nil: all kinds
	id   domain.CaseID
	err  error
}

// readRecords returns one kind of record, unless the reader leaves it out.
func readRecords[T any](r *careReader, t stored.Table[care.Record[T]]) (list []care.Record[T]) {
	isWanted := r.only == nil || r.only[t.Name]
	if isWanted && r.err == nil {
		list, r.err = t.Rows(r.tx, r.id)
	}
	return list
}

func (f *caseFacts) readCare(tx domain.Tx, only map[table.Name]bool) error {
	r := &careReader{tx: tx, only: only, id: f.c.ID}
	plans := readRecords(r, care.PlansTable)
	provisions := readRecords(r, care.ProvisionsTable)
	f.care = careRecords{
		plans:       ownRecords(f.own, plans),
		provisions:  ownRecords(f.own, provisions),
		conferences: ownRecords(f.own, readRecords(r, care.ConferencesTable)),
		services:    ownRecords(f.own, readRecords(r, care.ServicesTable)),
		stays:       ownRecords(f.own, readRecords(r, care.StaysTable)),
		visits:      ownRecords(f.own, readRecords(r, care.VisitsTable)),
		incidents:   ownRecords(f.own, readRecords(r, care.CareIncidentsTable)),
		civil:       ownRecords(f.own, readRecords(r, care.CivilPapersTable)),
		programmes:  ownRecords(f.own, readRecords(r, care.ProgrammesTable)),

		members:       readRecords(r, care.MembersTable),
		allProvisions: provisions,
		hasPlan:       len(plans) > 0,
	}
	return r.err
}

// careTables are the kinds of record that a balai may not keep at all. Their figures are then unknown, and not zero.
var careTables = []table.Name{
	table.Plans, table.Conferences, table.Services, table.Provisions, table.Stays, table.Visits, table.CareIncidents,
	table.CivilPapers, table.Programmes, table.Members, table.FormSheets, table.Decisions, table.Dangers,
}

// hasRows reports whether this balai keeps a kind of record. Where it keeps none, a figure is not
// zero: nobody has counted. It looks first under the owner that is likely to have one.
func hasRows(tx domain.Tx, t table.Name, likely string) (found bool, err error) {
	if last, err := tx.Last(t, likely); last != "" || err != nil {
		return true, err
	}
	err = stored.AllIDs(tx, t, func(string, string) (bool, error) {
		found = true
		return false, nil
	})
	return found, err
}

// countCases counts the marks of all cases, and returns the beds that are taken at the end of the period.
func (p period) countCases(t tallies, m *memory) (taken map[string]bool) {
	for name, codes := range map[table.Name][]string{
		table.Services: {"base.family", "base.community", "base.residential", "base.day", "k1", "k2", "k3", "k4", "k5", "k6", "k7", "served", "traced"},
		table.Provisions: {
			"devices.asked", "devices.made", "devices.given", "devices.queued", "vocational", "vocational.done", "vocational.work", "vocational.business",
		},
		table.Programmes:    {"programme.proposed", "programme.received"},
		table.Visits:        {"aftercare.due", "aftercare.done"},
		table.CareIncidents: {"violence"},
		table.Dangers:       {"violence"}, // each incident that is a note has a row there
	} {
		t.begin(m.keeps[name], codes...)
	}
	return p.countMarks(t, m.cases)
}

func (t tallies) concludeCases(keepsServices bool) {
	t.concludeAid(keepsServices)
	t.conclude("response.hours", median)
	t.conclude(assessedOnTime, share(func(days float64) bool { return days != missedDeadline }))
	t.conclude("functioning", share(func(gained float64) bool { return gained > 0 }))
}

func countBeds(t tallies, beds []Thing, taken map[string]bool) {
	if len(beds) == 0 {
		delete(t, "occupied")
		return
	}
	for _, bed := range beds {
		t.thing("beds", bed)
		bed.Taken = taken[bed.ID]
		t.thing("occupancy", bed)
	}
	t["occupancy"].value = oneDecimal(100 * t.of("occupied").value / float64(len(beds)))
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

// The figure that each state of a record counts in.
var (
	programmeCodes = map[string]string{"diusulkan": "programme.proposed", "diterima": "programme.received"}
	civilCodes     = map[string]string{"direkam": "nik.recording", "terbit": "nik.issued"}
	trainingCodes  = map[string]string{"lulus": "vocational.done", "bekerja": "vocational.work", "usaha": "vocational.business"}
)

// markCare marks what the records of care say.
func (k *marker) markCare() {
	k.services()
	k.markAid()
	k.plans()
	k.provisions()
	k.stays()
	k.gains()
	for _, r := range k.care.programmes {
		k.person(programmeCodes[r.Data.State], monthOfDay(r.Data.Seen))
	}
	for _, r := range k.care.incidents {
		k.incident(r.Data.Kind, monthOfDay(r.Data.Day))
	}
	for _, r := range k.care.civil {
		if r.Data.Kind == "nik" {
			k.person(civilCodes[r.Data.State], monthOfDay(r.Data.Since))
		}
	}
	for _, r := range k.care.visits {
		k.add("aftercare.done", monthOfDay(r.Data.Day))
	}
}

func (k *marker) services() {
	for _, r := range k.care.services {
		if len(r.Data.Component) < 2 {
			continue
		}
		month := monthOfDay(r.Data.Day)
		k.add("k"+r.Data.Component[1:2], month) // K4a, b and c are K4
		k.person(bases[r.Data.Base], month)
		k.person("served", month)
		if strings.Contains(strings.ToLower(r.Data.Activity), tracing) {
			k.person("traced", month)
		}
	}
}

func (k *marker) plans() {
	for _, r := range k.care.conferences {
		k.add("conferences", monthOfDay(r.Data.Day))
	}
	var approved []monthNumber
	for _, r := range k.care.plans {
		if month := k.month(r.Data.Approved); !slices.Contains(approved, month) {
			approved = append(approved, month)
			k.add("planned", month)
		}
	}
}

func (k *marker) provisions() {
	for _, r := range k.care.provisions {
		if r.Data.Kind == care.ProvisionAid {
			k.device(r.Data, k.care.inherited(r))
		} else {
			k.training(r, k.care.inherited(r))
		}
	}
	for _, d := range k.care.deliveries() {
		k.add("devices.given", monthOfDay(d.Day))
	}
	for _, r := range care.CurrentProvisions(k.care.allProvisions) {
		if r.Data.Kind == care.ProvisionAid {
			k.waitForDevice(r.Data)
		}
	}
}

var deviceSteps = []struct{ step, code string }{
	{care.Asked, "devices.asked"}, {care.Made, "devices.made"},
}

func (k *marker) device(v, inherited care.Provision) {
	for _, s := range deviceSteps {
		if inherited.DayOf(s.step) == "" {
			k.add(s.code, monthOfDay(v.DayOf(s.step)))
		}
	}
}

// waitForDevice puts the person in the queue of the balai that is responsible for them, whoever took the request.
func (k *marker) waitForDevice(v care.Provision) {
	queued := mark{kind: atEnd, code: "devices.queued", first: monthOfDay(v.DayOf(care.Asked)), last: forEver, value: 1}
	if !v.IsAwaited() {
		queued.last = monthOfDay(v.Since) - 1
	}
	k.whileResponsible(queued)
}

func (k *marker) training(r care.Record[care.Provision], inherited care.Provision) {
	v := r.Data
	if v.State != inherited.State {
		k.person(trainingCodes[v.State], monthOfDay(v.Since))
	}
	if inherited.PassedOn() == "" {
		k.person("vocational.done", monthOfDay(v.Passed))
	}
	attends := mark{kind: perPerson, code: "vocational", first: monthOfDay(v.DayOf(care.Asked)), last: forEver}
	if !v.IsUnderWay() {
		attends.last = monthOfDay(cmp.Or(v.Passed, v.Since))
	}
	for _, next := range k.care.allProvisions {
		if next.Data.Continues != "" && next.Data.Continues == r.ID {
			attends.last = min(attends.last, k.month(next.Written))
		}
	}
	k.whileInCare(attends)
}

// aftercareDue marks the visits that fall due after the end of a case, unless the person has died or is back in care.
func (k *marker) aftercareDue(tx domain.Tx) (err error) {
	if k.c.State != domain.Closed || !care.NeedsAftercare(k.c.Reason) {
		return nil
	}
	for _, n := range care.AftercareMonths {
		if k.closedElsewhere && k.month(k.c.Ended)+monthNumber(n) <= k.month(k.fileArrived) {
			continue // it is in the reports of the merged balai
		}
		due := domain.DayOf(k.c.Ended.In(k.zone)).Months(n)
		counts := k.c.Died == "" || due < k.c.Died
		if counts && len(k.others) > 0 {
			counts, err = aftercare.Visit{After: k.c, Due: due.In(k.zone)}.FellDue(tx, k.own.balai)
			if err != nil {
				return err
			}
		}
		if counts {
			k.add("aftercare.due", k.month(k.c.Ended)+monthNumber(n))
		}
	}
	return nil
}

// stays marks the months on whose last night the person has a bed.
func (k *marker) stays() {
	for _, r := range k.care.stays {
		last := forEver
		endedByDeath := r.Data.Left == care.LeftByDeath && k.c.Died != "" // whose day may have been corrected since
		if r.Data.Until != "" && !endedByDeath {
			last = monthOfDay(r.Data.Until) - 1
		}
		for _, bed := range r.Data.Beds() {
			about := string(r.Data.House) + "/" + string(bed)
			k.whileResponsible(mark{kind: housed, code: "occupied", about: about, first: monthOfDay(r.Data.From), last: last, value: 1})
		}
	}
}
