package medicines

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
)

// maxShownOpen is how many open doses a chart lists. Answering them brings up the older ones.
const maxShownOpen = 40

// A MedicineChart is the list of medicines, and the doses of one day.
type MedicineChart struct {
	Day       domain.Day                   `json:"day"`
	Rows      []care.ChartRow              `json:"rows,omitempty" doc:"What is taken on that day"`
	List      []care.Record[care.Medicine] `json:"list,omitempty" doc:"The newest order or the stop of each medicine. It may be only planned: see status"`
	Brought   []care.ID                    `json:"brought,omitempty" doc:"Lines from another balai: go on with each, or stop it"`
	Open      []care.OpenDose              `json:"open,omitempty" doc:"The times of openDoses, oldest first"`
	Allergies *care.Record[care.Allergies] `json:"allergies,omitempty" doc:"With what warnings, forms and partners name. Absent: not known"`
	Keeps     bool                         `json:"keeps,omitempty" doc:"You may change the list and write doses now"`
	InPart    bool                         `json:"inPart,omitempty" doc:"You would not see a medicine whose grant you lack; this does not say that there is one"`
	Allergic  []care.ID                    `json:"allergic,omitempty" doc:"Lines that an allergy names: stop each, or change it with despiteAllergy"`

	Gives        bool            `json:"gives,omitempty" doc:"You may write doses now"`
	Status       medchart.Status `json:"status,omitzero"`
	OpenDoses    []care.Slot     `json:"openDoses,omitempty" doc:"The newest 40 doses that wait for an answer, of any day"`
	OpenCount    int             `json:"openCount,omitempty" doc:"How many there are in all"`
	Return       []care.Slot     `json:"return,omitempty" doc:"What checkReturn should answer: each medicine's last dose during the absence and the rare ones, or a journey's newest 40"`
	ReturnOthers int             `json:"returnOthers,omitempty" doc:"How many other doses of the absence are open"`
	Incomplete   bool            `json:"incomplete,omitempty" doc:"The last entries of the balai before have not arrived"`
	Basis        string          `json:"basis,omitempty" doc:"Send it with an order, a confirmation or a comparison, to say that you have seen all this"`

	SetAside bool `json:"setAside,omitempty" doc:"A dose, an allergy or a danger may be missing since a restore: see getMissingWork"`

	CameFrom   domain.BalaiCode `json:"cameFrom,omitempty" doc:"Whom to phone, while status has sheet"`
	Travels    bool             `json:"travels,omitempty" doc:"The case has a travel sheet: it is on offer, or its person is to travel back"`
	WayBack    bool             `json:"wayBack,omitempty" doc:"That sheet is for the way back to the sender"`
	LastChange time.Time        `json:"lastChange,omitzero" doc:"While it travels: an older sheet must be printed again"`

	Copy referral.Copy `json:"copy,omitzero" doc:"Of a case that a transfer has brought: how current it is, and whom to phone"`

	Journey *journey.Whereabouts `json:"journey,omitempty" doc:"If a transfer has taken the person away, or both balai count them as present"`

	Listed   *care.Allergies           `json:"listedAllergies,omitempty" doc:"The list alone, for those who keep it"`
	Unlisted []caseload.AllergyMention `json:"unlistedAllergies,omitempty" doc:"Add each with setAllergies, or strike it out"`

	Reported []ReportedEntry `json:"reported,omitempty" doc:"What partners have reported of allergies and medicines, oldest first"`

	Named []forms.NamedMedicine `json:"-"` // by an assessment, and not on the list; REST reads the assessment
	Cases []domain.CaseID       `json:"-"` // see File.CaseIDs
	Whole *medchart.Chart       `json:"-"` // as far as the reader may see it; nil if they see nothing
}

// Chart returns the medicines of a case that by may know of, with the doses of a day; "" is today.
// The error is Invalid for the day, NotFound or Forbidden.
func (s Service) Chart(ctx context.Context, by domain.Actor, id domain.CaseID, day domain.Day) (chart MedicineChart, err error) {
	var faults domain.Checker
	faults.Day("day", day)
	if len(faults) > 0 {
		return chart, domain.JoinFieldErrors(faults...)
	}
	err = s.read(ctx, by, id, ofMedicines, func(r *domain.GuardedTx, c domain.Case, readsFile bool) error {
		chart, err = s.chart(r, by, c, readsFile, cmp.Or(day, s.base.Today()))
		return err
	})
	return stored.ZeroOnError(chart, err)
}

// read opens a case to read its file if by may, and otherwise to assist.
func (s Service) read(
	ctx context.Context, by domain.Actor, id domain.CaseID, what string,
	do func(_ *domain.GuardedTx, _ domain.Case, readsFile bool) error,
) error {
	act := access.Assist
	if (access.Authorizer{}).Ever(by, domain.ReadCase) {
		act = domain.ReadCase
	}
	return s.base.ForReading().ReadVia(ctx, by, act, what, func(r *domain.GuardedTx) error {
		c, err := r.Case(act, id)
		readsFile := err == nil && act == domain.ReadCase
		isClosed := errors.Is(err, domain.Forbidden) || by.Suspended && errors.Is(err, domain.NotFound)
		if isClosed && act == domain.ReadCase { // a worker who is the nurse of this team, or whose grant is suspended
			c, err = r.Case(access.Assist, id)
		}
		if err != nil {
			return err
		}
		return do(r, c, readsFile)
	})
}

func (s Service) chart(r *domain.GuardedTx, by domain.Actor, c domain.Case, readsFile bool, day domain.Day) (MedicineChart, error) {
	may, err := s.cases.Assistance().MedicineAccess(r, by, c, readsFile)
	chart := MedicineChart{Day: day, InPart: may.InPart}
	switch {
	case err != nil:
		return chart, err
	case !readsFile && c.State == domain.Closed:
		return chart, domain.Forbidden.Because("case %s is closed", c.Number)
	case !readsFile && !may.Reads:
		return chart, errNotKeeper
	case !may.Reads:
		return chart, nil
	}
	loader := s.loader(r, "")
	loader.Day, loader.ForOnlooker = day, !may.Gives
	file, err := loader.Load(c)
	if err != nil {
		return chart, err
	}
	_, notInCare := caseload.WriterOf(s.cases, r, by.User, c)
	chart.Keeps, chart.Gives = may.Keeps && notInCare == nil, may.Gives && notInCare == nil
	chart.Whole, chart.Cases = file.Without(may.Closed), file.CaseIDs()
	setAside, err := restorestate.ReadCareSetAside(r)
	if err != nil {
		return chart, err
	}
	chart.SetAside = setAside.Concerns(chart.Cases)
	transfer, err := journey.TransferOf(r, c)
	if err != nil {
		return chart, err
	}
	if c.Died == "" {
		chart.Journey, chart.WayBack = journey.WhereaboutsOf(transfer), isWayBack(c, transfer)
		chart.Travels = chart.WayBack || c.State == domain.OnOffer
	}
	chart.addLines(loader.Now)
	chart.addOpenDoses(loader.Now)
	chart.addAllergies(file, may)
	chart.Reported = File{chart.Whole, file.Person}.Reported(loader.Now, may.Closed)
	if chart.Status.Sheet != "" {
		chart.CameFrom = c.From
	}
	if chart.Travels {
		chart.LastChange, err = lastChange(r, c, chart.Whole, file.Person)
		if err != nil {
			return chart, err
		}
	}
	if may.Keeps || readsFile {
		chart.Named, err = s.cases.Assistance().UnlistedMedicines(r, by, c, may, chart.Whole.Lines())
	}
	return chart, err
}

func (m *MedicineChart) addLines(now time.Time) {
	m.Rows, m.Status = m.Whole.Day(m.Day, now), m.Whole.Status(now)
	for _, line := range m.Whole.Lines() {
		m.List = append(m.List, line.Head())
		if m.Gives && slices.Contains(line.Holds(now), care.HoldAllergy) {
			m.Allergic = append(m.Allergic, line.ID)
		}
		if line.IsBrought(now) {
			m.Brought = append(m.Brought, line.ID)
		}
	}
}

func (m *MedicineChart) addOpenDoses(now time.Time) {
	open := m.Whole.Open(now)
	m.OpenCount = len(open)
	for _, d := range open[:min(len(open), maxShownOpen)] {
		m.OpenDoses = append(m.OpenDoses, d.Slot(now))
		if len(m.Open) == 0 || !m.Open[0].At.Equal(d.At()) {
			m.Open = slices.Insert(m.Open, 0, care.OpenDose{At: d.At()})
		}
		m.Open[0].Medicines++
	}
	for _, slot := range awayDoses(m.Whole, now) {
		isOnSheet := m.Status.Sheet != "" && len(m.Return) < maxShownOpen
		if slot.Rare || isOnSheet || !slices.ContainsFunc(m.Return, func(s care.Slot) bool { return s.Medicine == slot.Medicine }) {
			m.Return = append(m.Return, slot)
		} else {
			m.ReturnOthers++
		}
	}
}

func (m *MedicineChart) addAllergies(file File, may caseload.MedicineAccess) {
	all := file.Person.Allergies
	m.Allergies, m.Incomplete, m.Copy = all.Shown(may.Closed), all.Incomplete, all.Copy
	if m.Gives {
		m.Basis = File{m.Whole, file.Person}.basis(may)
	}
	if !m.Keeps {
		return
	}
	m.Unlisted = file.UnlistedAllergies(may)
	if all.List.ID != "" {
		m.Listed = &all.List.Data
	}
}

// UnlistedAllergies returns the mentions that somebody is asked to add.
func (f File) UnlistedAllergies(may caseload.MedicineAccess) []caseload.AllergyMention {
	return slices.DeleteFunc(slices.Clone(f.Person.Allergies.Unlisted), func(m caseload.AllergyMention) bool {
		return !may.Keeps || m.Confidentiality != "" && may.ClosedInForms(m.Confidentiality)
	})
}

func (f File) allergyText(may caseload.MedicineAccess) string {
	if shown := f.Person.Allergies.Shown(may.Closed); shown != nil {
		return shown.Data.To
	}
	return ""
}

// basis is for a file without what may hides. Otherwise its changes would give a confidential medicine away.
func (f File) basis(may caseload.MedicineAccess) string { return f.Basis(f.allergyText(may)) }
