package careparts

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// A Sheet is one kind of record with its list and its form. The words of
// its pages begin with "care." and name.
type Sheet struct {
	Path, Name, Part string
	Inputs           []Input
	Rows             func(care.Care) []Row
	Save             func(v *web.PageRequest, kept care.Sheets, row care.ID, version uint64, f *ui.Form) error
}

// A Row is one record of any kind.
type Row struct {
	Id      care.ID
	Version uint64
	Balai   domain.BalaiCode
	by      domain.UserID
	written time.Time
	handoff domain.HandoffID
	Data    any
}

func SheetOf[T care.Checked](
	path, name, part string, inputs []Input, pick func(care.Sheets) care.Sheet[T], of func(care.Care) []care.Record[T],
) Sheet {
	return Sheet{
		Path: path, Name: name, Part: part, Inputs: inputs,
		Rows: func(c care.Care) (out []Row) {
			for _, r := range slices.Backward(of(c)) {
				out = append(out, Row{r.ID, r.Version, r.Balai, r.By, r.Written, r.Handoff, r.Data})
			}
			return out
		},
		Save: func(v *web.PageRequest, kept care.Sheets, row care.ID, version uint64, f *ui.Form) error {
			data, err := Read[T](f, inputs)
			if err != nil {
				return err
			}
			sheet := pick(kept)
			if row == "" {
				_, err = sheet.Add(v.Ctx, v.By, v.CaseID(), data)
			} else if data, err = withStoredWords(v, sheet, name, row, data); err == nil {
				_, err = sheet.Edit(v.Ctx, v.By, v.CaseID(), row, version, data)
			}
			return err
		},
	}
}

var provisionStates = slices.Concat(care.ProvisionStates(care.ProvisionAid), care.ProvisionStates(care.ProvisionTraining))

// Sheets are all kinds of record that are written one by one.
var Sheets = []Sheet{
	MemberSheet,

	SheetOf("layanan", "services", care.PartServices, []Input{
		{Name: "day", Kind: InDay, Shown: true},
		{Name: "goal", Kind: InGoal, Label: "service.goal", Optional: true, Unfolded: true},
		{Name: "component", Kind: InPick, List: "component", Codes: care.Components, Shown: true},
		{Name: "activity", Names: true, Beside: true},
		{Name: "base", Kind: InPick, List: "base", Codes: care.Bases, Shown: true},
		{Name: "item", Label: "service.item", Optional: true, Unfolded: true},
		{Name: "amount", Kind: InNumber, Optional: true, Unfolded: true},
		{Name: "unit", Optional: true, Unfolded: true, Beside: true},
		{Name: "value", Kind: InNumber, Label: "service.value", Optional: true, Unfolded: true, Beside: true},
		{Name: "why", Label: "service.why", Optional: true, Unfolded: true},
		{Name: "provider", Optional: true, Shown: true},
		{Name: "partner", Optional: true},
		{Name: "remark", Kind: InText, Optional: true},
	}, func(s care.Sheets) care.Sheet[care.Service] { return s.Services }, func(c care.Care) []care.Record[care.Service] { return c.Services }),

	SheetOf("alat", "provisions", care.PartServices, []Input{
		{Name: "kind", Kind: InPick, Label: "provision.kind", List: "provision", Codes: care.ProvisionKinds, Shown: true},
		{Name: "item", Names: true, Beside: true},
		{Name: "state", Kind: InPick, List: "provision.state", Codes: provisionStates, Shown: true},
		{Name: "since", Kind: InDay, Shown: true},
		{Name: "asked", Kind: InDay, Optional: true},
		{Name: "goal", Kind: InGoal, Optional: true},
		{Name: "partner", Optional: true},
		{Name: "remark", Kind: InText, Optional: true},
	}, func(s care.Sheets) care.Sheet[care.Provision] { return s.Provisions }, func(c care.Care) []care.Record[care.Provision] { return c.Provisions }),

	SheetOf("adminduk", "civil", care.PartWelfare, []Input{
		{Name: "kind", Kind: InPick, Label: "civil.kind", List: "civil", Codes: care.CivilKinds, Names: true},
		{Name: "state", Kind: InPick, Label: "civil.state", List: "civil.state", Codes: care.CivilStates, Shown: true, Beside: true},
		{Name: "since", Kind: InDay, Shown: true},
		{Name: "office", Optional: true, Shown: true},
		{Name: "remark", Kind: InText, Optional: true},
	}, func(s care.Sheets) care.Sheet[care.CivilPaper] { return s.Civil }, func(c care.Care) []care.Record[care.CivilPaper] { return c.Civil }),

	SheetOf("program", "programmes", care.PartWelfare, []Input{
		{Name: "code", Kind: InPick, List: "programme", Codes: care.ProgrammeCodes, Names: true},
		{Name: "name", Label: "programme.name", Optional: true, Names: true, Beside: true},
		{Name: "state", Kind: InPick, Label: "programme.state", List: "programme.state", Codes: care.ProgrammeStates, Shown: true},
		{Name: "seen", Kind: InDay, Shown: true},
		{Name: "source", Optional: true, Shown: true},
		{Name: "number", Optional: true},
		{Name: "decile", Kind: InNumber, Optional: true, Shown: true, Beside: true},
	}, func(s care.Sheets) care.Sheet[care.Programme] { return s.Programmes }, func(c care.Care) []care.Record[care.Programme] { return c.Programmes }),

	SheetOf("pascalayanan", "visits", care.PartEnding, []Input{
		{Name: "day", Kind: InDay, Shown: true},
		{Name: "way", Kind: InPick, List: "way", Codes: care.VisitWays, Names: true},
		{Name: "month", Kind: InNumber, Optional: true, Shown: true},
		{Name: "condition", Kind: InText, Shown: true},
		{Name: "livesWith", Optional: true},
		{Name: "work", Optional: true, Beside: true},
		{Name: "problems", Kind: InText, Optional: true},
		{Name: "next", Kind: InText, Optional: true},
		{Name: "died", Kind: InDay, Optional: true},
	}, func(s care.Sheets) care.Sheet[care.Visit] { return s.Visits }, func(c care.Care) []care.Record[care.Visit] { return c.Visits }),
}

// SheetAt is the kind of record whose forms are under path.
func SheetAt(path string) Sheet {
	return Sheets[slices.IndexFunc(Sheets, func(k Sheet) bool { return k.Path == path })]
}

var MemberSheet = SheetOf("anggota", "members", care.PartMembers,
	[]Input{
		{Name: "name", Label: "member.name", Names: true},
		{Name: "role", Kind: InPick, Label: "member.role", List: "member", Codes: care.MemberRoles, Shown: true, Beside: true},
		{Name: "sex", Kind: InPick, Label: "member.sex", List: "member", Codes: []string{"L", "P"}, Optional: true, Unfolded: true},
		{Name: "born", Kind: InNumber, Label: "member.born", Optional: true, Shown: true, Beside: true},
		{Name: "need", Label: "member.need", Optional: true, Shown: true},
		{Name: "persons", Kind: InNumber, Label: "member.persons", Optional: true, Shown: true},
		{Name: "since", Kind: InDay, Label: "member.since"},
		{Name: "until", Kind: InDay, Label: "member.until", Optional: true, Shown: true, Beside: true},
	},
	func(s care.Sheets) care.Sheet[care.HouseholdMember] { return s.Members },
	func(c care.Care) []care.Record[care.HouseholdMember] { return c.Members },
)
