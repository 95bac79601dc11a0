package medicines

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
)

const (
	// ofTravelSheet is stored in the audit trail.
	ofTravelSheet = "travel sheet"

	// sheetStopDays is how long a stop stays on the sheet.
	sheetStopDays = 31
	// sheetDoses is how many next doses, and how many unanswered ones, the sheet has for each medicine.
	sheetDoses = 2
)

var errNoJourney = domain.Conflict.Because("a travel sheet is only for a person who is being transferred to another balai")

// A TravelSheet is the paper that goes with a transferred person.
type TravelSheet struct {
	At     time.Time `json:"at" doc:"When it was read. Read it again if lastChange of getMedicines is later"`
	Number string    `json:"number"`

	Name     string `json:"name"`
	Sex      string `json:"sex,omitempty"`
	Born     string `json:"born,omitempty"`
	Language string `json:"language,omitempty"`

	From     SheetBalai `json:"from"`
	To       SheetBalai `json:"to"`
	Planned  time.Time  `json:"planned,omitzero"`
	Departed time.Time  `json:"departed,omitzero"`
	WayBack  bool       `json:"wayBack,omitempty" doc:"It leads from the destination of the transfer back to its sender"`

	Warning string        `json:"warning,omitempty"`
	Dangers []danger.Kind `json:"dangers,omitempty"`
	Barred  []string      `json:"barred,omitempty" doc:"Who must not be contacted, if you work with health"`
	Journey string        `json:"journey,omitempty" doc:"What the offer says about the journey, if you may read the case"`

	Allergies  *care.Allergies `json:"allergies,omitempty" doc:"Absent: not known"`
	Medicines  []SheetMedicine `json:"medicines,omitempty"`
	Stops      []SheetStop     `json:"stops,omitempty" doc:"Of the last 31 days"`
	Named      []string        `json:"named,omitempty" doc:"Medicines that an assessment names and the list lacks"`
	InPart     bool            `json:"inPart,omitempty" doc:"You lack a grant, so the reader must phone for the full list; this does not say that anything is missing"`
	Withheld   bool            `json:"withheld,omitempty" doc:"Your chart has a medicine that you may not print. Keep this off the paper"`
	Incomplete bool            `json:"incomplete,omitempty" doc:"The last entries of the balai before have not arrived"`
	SetAside   bool            `json:"setAside,omitempty" doc:"As in getMedicines"`

	Person domain.Person `json:"-"`
}

// A SheetBalai is one end of the journey.
type SheetBalai struct {
	Code  domain.BalaiCode `json:"code"`
	Name  string           `json:"name"`
	Town  string           `json:"town,omitempty"`
	Zone  string           `json:"zone,omitempty" doc:"WIB, WITA or WIT; absent if not known"`
	Phone string           `json:"phone,omitempty"`
}

// A SheetMedicine is one line that has not ended.
type SheetMedicine struct {
	Orders    []care.Prescription `json:"orders" doc:"The one that holds now, then the planned ones, each with its start and end"`
	Holds     []care.DoseHold     `json:"holds,omitempty" doc:"Why the chart offers none of its doses"`
	Last      care.LastDose       `json:"last,omitzero"`
	Next      []SheetDose         `json:"next,omitempty" doc:"The next two, as they are due until the arrival"`
	NotBefore time.Time           `json:"notBefore,omitzero" doc:"When gap and maximum allow the next dose, if they delay it"`
	Open      []SheetDose         `json:"open,omitempty" doc:"The newest two overdue doses that wait for an answer"`
	OpenCount int                 `json:"openCount,omitempty" doc:"How many there are in all"`
}

// A SheetDose is a due dose.
type SheetDose struct {
	At   time.Time `json:"at"`
	Dose string    `json:"dose"`
}

// A SheetStop is a medicine that was stopped.
type SheetStop struct {
	Name string    `json:"name"`
	At   time.Time `json:"at"`
	Why  string    `json:"why"`
}

// TravelSheet reads the sheet from this node's own rows, so it needs neither the ledger nor the destination.
// The error is NotFound, Forbidden, or Conflict unless the person may travel to the destination, or back from it.
func (s Service) TravelSheet(
	ctx context.Context, by domain.Actor, id domain.CaseID, names *directory.Names,
) (sheet TravelSheet, err error) {
	err = s.read(ctx, by, id, ofTravelSheet, func(r *domain.GuardedTx, c domain.Case, readsFile bool) error {
		may, err := s.cases.Assistance().MedicineAccess(r, by, c, readsFile)
		if err != nil {
			return err
		}
		if !readsFile && !may.Reads {
			return errNotKeeper
		}
		h, wayBack, err := s.journeyOf(r, c)
		if err != nil {
			return err
		}
		sheet = TravelSheet{
			At: s.base.Now(), Number: c.Number, Planned: h.Planned, Departed: h.Departed,
			From: sheetBalai(names.Of(h.From)), To: sheetBalai(names.Of(h.To)),
			InPart: !may.Reads || slices.ContainsFunc(domain.ConfidentialityGroups, may.ClosedInForms),
		}
		if wayBack {
			sheet.WayBack, sheet.From, sheet.To = true, sheet.To, sheet.From
			sheet.Planned, sheet.Departed = time.Time{}, h.Left
		}
		if err := s.addTraveller(&sheet, r, by, c); err != nil {
			return err
		}
		if readsFile && h.Held != "" && !wayBack {
			sheet.Journey, err = journeyText(r, h)
		}
		if err != nil || !may.Reads {
			return err
		}
		if sheet.Barred, err = caseload.BarredNames(r, c); err != nil {
			return err
		}
		return s.addChart(&sheet, r, by, c, may)
	})
	return stored.ZeroOnError(sheet, err)
}

func sheetBalai(n directory.Nameplate) SheetBalai {
	return SheetBalai{Code: n.Code, Name: n.Spoken(), Town: n.Town, Zone: n.Zone, Phone: n.Phone}
}

// isWayBack is false once the sender has made a new offer, which has a sheet of its own.
func isWayBack(c domain.Case, transfer referral.Stored) bool {
	isOfferedAgain := c.State == domain.OnOffer && c.Handoff != transfer.ID
	return !isOfferedAgain && journey.HeadsBack(transfer.Shown())
}

// journeyOf returns the transfer of a case. The destination can print the way back at any time, because nothing records
// in advance that a person will leave again.
func (s Service) journeyOf(tx domain.Tx, c domain.Case) (_ referral.Stored, wayBack bool, _ error) {
	transfer, err := journey.TransferOf(tx, c)
	switch {
	case err != nil:
		return transfer, false, err
	case c.Died != "":
		return transfer, false, errNoJourney
	case isWayBack(c, transfer), c.AwaitsHandover():
		return transfer, true, nil
	}
	transfer, err = s.offerOf(tx, c)
	return transfer, false, err
}

// offerOf lets no restriction keep the sheet from somebody who is already on the way.
func (s Service) offerOf(tx domain.Tx, c domain.Case) (referral.Stored, error) {
	if c.State != domain.OnOffer {
		return referral.Stored{}, errNoJourney
	}
	h, err := referral.StoredHandoffsTable.Row(tx, domain.NodeOwner, c.Handoff)
	if err != nil || journey.PlaceOf(h).HasLeftSender() {
		return h, err
	}
	if !h.Stopped.IsZero() {
		return h, errNoJourney
	}
	_, err = disclosure.AuthorizeDisclosure(tx, c.ID, disclosure.Balai(h.To, ""), s.base.Now())
	return h, err
}

func (s Service) addTraveller(sheet *TravelSheet, tx domain.Tx, by domain.Actor, c domain.Case) error {
	p, err := caseload.PersonForTeam(tx, access.Authorizer{Clock: s.base.Clock}, by, c)
	if err != nil {
		return err
	}
	sheet.Person, sheet.Name = p, p.Name()
	sheet.Sex, sheet.Born, sheet.Language = p.Value(domain.DetailSex), p.Value(domain.DetailBorn), p.Value(domain.DetailLanguage)
	sheet.Warning, sheet.Dangers, err = caseload.WarningsOf(tx, c, s.base.Balai)
	return err
}

func journeyText(tx domain.Tx, h referral.Stored) (string, error) {
	told, err := referral.ToldTable.Row(tx, h.Held, h.ID)
	if err != nil || told.Summary == nil {
		return "", err
	}
	return told.Summary.Journey, nil
}

// addChart asks for the grant even of a nurse, who sees every medicine on the screen: paper leaves the balai.
func (s Service) addChart(sheet *TravelSheet, tx domain.Tx, by domain.Actor, c domain.Case, may caseload.MedicineAccess) error {
	loader := s.loader(tx, "")
	loader.ForOnlooker = !may.Gives
	file, err := loader.Load(c)
	if err != nil {
		return err
	}
	setAside, err := restorestate.ReadCareSetAside(tx)
	if err != nil {
		return err
	}
	sheet.SetAside = setAside.Concerns(file.CaseIDs())
	onScreen := file.Without(may.Closed)
	may.Closed = may.ClosedInForms
	chart := file.Without(may.Closed)
	sheet.Withheld, sheet.Incomplete = len(chart.Lines()) < len(onScreen.Lines()), file.Person.Allergies.Incomplete
	if shown := file.Person.Allergies.Shown(may.Closed); shown != nil {
		sheet.Allergies = &care.Allergies{To: shown.Data.To}
	}
	sheet.Medicines, sheet.Stops = sheetMedicines(chart, loader.Now), sheetStops(chart, loader.Now)
	named, err := s.cases.Assistance().UnlistedMedicines(tx, by, c, may, file.Lines())
	for _, m := range named {
		sheet.Named = append(sheet.Named, m.String())
	}
	return err
}

func sheetMedicines(chart *medchart.Chart, now time.Time) (list []SheetMedicine) {
	status, overdue := chart.Status(now), map[care.ID][]SheetDose{}
	for _, d := range chart.Open(now) {
		if d.IsOverdue(now) {
			overdue[d.Line()] = append(overdue[d.Line()], SheetDose{d.At(), d.Amount()})
		}
	}
	for _, line := range status.Lines {
		open := overdue[line.Line]
		m := SheetMedicine{Holds: line.Holds, Last: line.Last, Open: open[:min(len(open), sheetDoses)], OpenCount: len(open)}
		for _, o := range line.Orders {
			m.Orders = append(m.Orders, o.Prescription)
		}
		if !status.BackAt.IsZero() {
			m.Holds = append(m.Holds, care.HoldReturn)
		}
		if line.AsNeeded != nil {
			m.NotBefore = line.AsNeeded.NotBefore
		}
		for i, slot := range chart.Line(line.Line).Upcoming(now, sheetDoses) {
			m.Next = append(m.Next, SheetDose{slot.At, slot.Dose})
			if i == 0 && line.AsNeeded == nil && slot.NotBefore.After(slot.At) {
				m.NotBefore = slot.NotBefore
			}
		}
		list = append(list, m)
	}
	return list
}

func sheetStops(chart *medchart.Chart, now time.Time) (list []SheetStop) {
	for _, line := range chart.Lines() {
		head := line.Head()
		at := cmp.Or(head.Data.StoppedAt, head.Written)
		if head.Data.Stopped != "" && at.After(now.AddDate(0, 0, -sheetStopDays)) {
			list = append(list, SheetStop{head.Data.Name, at.In(now.Location()), head.Data.Stopped})
		}
	}
	return list
}

// lastChange returns when the reader's chart last changed in a way that outdates a printed sheet.
func lastChange(tx domain.Tx, c domain.Case, chart *medchart.Chart, person caseload.PersonRecords) (time.Time, error) {
	times := []time.Time{chart.LastWritten(), person.Allergies.List.Written}
	for _, a := range person.Checked {
		isShown := func(m caseload.AllergyMention) bool { return m.ID == a.ID && m.Confidentiality == "" }
		if slices.ContainsFunc(person.Allergies.Unlisted, isShown) {
			times = append(times, a.From)
		}
	}
	retractions, err := caseload.RetractionsTable.Rows(tx, c.ID)
	for _, r := range retractions {
		if slices.ContainsFunc(r.Rows, isOfChart) {
			times = append(times, r.At, r.Undone)
		}
	}
	return slices.MaxFunc(times, time.Time.Compare), err
}

func isOfChart(row revocation.RowRef) bool {
	return row.Table == table.Medicines || row.Table == table.Rounds || row.Table == table.Allergies
}
