package care_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

func TestWorkingDays(t *testing.T) {
	c := care.DefaultCalendar()
	if f := c.Check(); len(f) > 0 {
		t.Fatalf("the calendar each balai begins with is at fault: %v", f)
	}
	for _, row := range []struct {
		name string
		from domain.Day
		n    int
		want domain.Day
	}{
		{"a plain week", "2026-03-02", 3, "2026-03-05"},
		{"over a weekend", "2026-03-05", 3, "2026-03-10"},
		{"over Nyepi, Idulfitri and the joint leave", "2026-03-17", 1, "2026-03-25"},
		{"from a Sunday", "2026-03-08", 0, "2026-03-09"},
		{"nothing to wait for", "2026-03-09", 0, "2026-03-09"},
		{"over Christmas", "2026-12-23", 1, "2026-12-28"},
		{"over New Year, whose list is not entered", "2026-12-31", 1, "2027-01-04"},
		{"over 17 August of such a year", "2027-08-16", 1, "2027-08-18"},
		{"over the week in which Idulfitri is expected", "2027-03-08", 0, "2027-03-15"},
		{"onto 29 February", "2024-02-28", 1, "2024-02-29"},
	} {
		if got := c.After(row.from, row.n); got != row.want {
			t.Errorf("%s: %s, want %s", row.name, got, row.want)
		}
		if row.n > 0 {
			if got := c.Between(row.from, row.want); got != row.n {
				t.Errorf("%s: %d working days lie between, want %d", row.name, got, row.n)
			}
		}
	}
	c.Holidays = append(c.Holidays, care.Holiday{Day: "2026-03-03", Name: "Hari jadi", Kind: "libur balai"})
	if got := c.After("2026-03-02", 1); got != "2026-03-04" {
		t.Errorf("a holiday of the balai's own does not count: %s", got)
	}
}

// An offer must not end before somebody could read it at work.
func TestAnswersWaitForWorkingDays(t *testing.T) {
	c := care.DefaultCalendar()
	for _, row := range []struct {
		name    string
		urgency domain.Urgency
		on      domain.Day
		days    int
	}{
		{"a plain week", domain.NotUrgent, "2026-03-02", 7},
		{"from a Saturday", domain.NotUrgent, "2026-03-07", 7},
		{"before Idulfitri", domain.NotUrgent, "2026-03-17", 14},
		{"before Christmas", domain.NotUrgent, "2026-12-22", 9},
		{"before New Year, whose list is not entered", domain.NotUrgent, "2026-12-31", 11},
		{"within three days, before Idulfitri", domain.Within3d, "2026-03-17", 3},
		{"within a day, before Idulfitri", domain.Within24h, "2026-03-17", 1},
	} {
		if got := c.AnswerIn(row.urgency, row.on); got != time.Duration(row.days)*24*time.Hour {
			t.Errorf("%s: %v, want %d days", row.name, got, row.days)
		}
	}
	for d := domain.Day("2028-01-01"); d.Valid() && d < "2028-12-31"; d = d.Plus(1) { // nobody ever works
		c.Holidays = append(c.Holidays, care.Holiday{Day: d, Name: "Libur", Kind: "libur balai"})
	}
	if got := c.AnswerIn(domain.NotUrgent, "2028-02-29"); got != 90*24*time.Hour {
		t.Errorf("where nobody works the ledger's longest term holds, and it is %v", got)
	}
}

// Before the list of a year is entered, its fixed and its expected holidays hold. From then
// on the list alone says who works when.
func TestTheListOfAYear(t *testing.T) {
	balai, moving := "libur balai", "libur nasional"
	for name, tt := range map[string]struct {
		entered []care.Holiday
		today   domain.Day
		missing int
	}{
		"nothing, in October":             {nil, "2026-10-31", 0},
		"nothing, in November":            {nil, "2026-11-01", 2027},
		"nothing, on New Year's Eve":      {nil, "2026-12-31", 2027},
		"nothing, on New Year's Day":      {nil, "2027-01-01", 2027},
		"nothing, the year after":         {nil, "2027-12-01", 2027},
		"an anniversary only":             {[]care.Holiday{{Day: "2027-03-03", Name: "Hari jadi", Kind: balai}}, "2026-12-01", 2027},
		"New Year only":                   {[]care.Holiday{{Day: "2027-01-01", Name: "Tahun Baru", Kind: moving}}, "2026-12-01", 2027},
		"a list without the first of May": {[]care.Holiday{{Day: "2027-03-11", Name: "Hari raya", Kind: moving}}, "2026-12-01", 0},
	} {
		t.Run(name, func(t *testing.T) {
			c := care.DefaultCalendar()
			c.Holidays = append(c.Holidays, tt.entered...)
			if got := c.Missing(tt.today); got != tt.missing {
				t.Errorf("on %s the list of %d is missing, want %d", tt.today, got, tt.missing)
			}
			h, free := c.Holiday("2027-05-01")
			if !free || h.Name == "" {
				t.Errorf("1 May is no holiday: %+v", h)
			}
		})
	}
}

func stamped[T any](digit string, of domain.CaseID, data T) []care.Record[T] {
	return []care.Record[T]{{ID: care.ID(strings.Repeat(digit, 32)), Case: of, Balai: "MGL", Written: noon, Version: 1, Data: data}}
}

func everyRecord(of domain.CaseID) care.Care {
	goal := care.Goal{
		ID: care.ID(strings.Repeat("a", 32)), Problem: "belum bisa berjalan", Aim: "berjalan 10 meter", Component: "K4a", Activity: "fisioterapi",
		Base: "residensial", From: "2026-03-02", Until: "2026-06-02", Cost: 1_500_000, Funds: "APBN",
	}
	return care.Care{
		Conferences: stamped("1", of, care.Conference{Day: "2026-03-01", People: []care.Participant{{Role: "psikolog", Name: "Contoh"}}, Decisions: "tiga bulan"}),
		Plans:       stamped("2", of, care.Plan{Number: 1, WithFamily: true, Goals: []care.Goal{goal}, Approved: noon}),
		Services:    stamped("3", of, care.Service{Day: "2026-03-03", Component: "K1", Activity: "nutrisi", Base: "residensial", Amount: 3, Unit: "porsi"}),
		Provisions:  stamped("4", of, care.Provision{Kind: care.ProvisionAid, Item: "kursi roda", State: "diminta", Since: "2026-03-03"}),
		Tasks:       stamped("5", of, care.Task{What: "telepon dinsos", Due: "2026-03-09"}),
		Stays:       stamped("6", of, care.Stay{House: goal.ID, Bed: goal.ID, Place: "Melati, 1", From: "2026-03-02"}),
		Discharges:  stamped("7", of, care.Discharge{Reason: "reunifikasi", Outcome: "sebagian", Destination: "rumah nenek", After: "kunjungan TKSK"}),
		Visits:      stamped("8", of, care.Visit{Day: "2026-06-02", Way: "telepon", Month: 3, Condition: "baik"}),
		Incidents:   stamped("9", of, care.Incident{Day: "2026-03-04", Kind: "sakit", Account: "demam"}),
		Civil:       stamped("b", of, care.CivilPaper{Kind: "nik", State: "direkam", Since: "2026-03-05", Office: "Dukcapil Wonosobo"}),
		Programmes:  stamped("c", of, care.Programme{Code: "PKH", State: "diusulkan", Seen: "2026-03-05", Decile: 2}),
	}
}

func TestWhichPlanIsInForce(t *testing.T) {
	version := func(n int, written, approved time.Time) care.Record[care.Plan] {
		return care.Record[care.Plan]{Written: written, Data: care.Plan{Number: n, Approved: approved}}
	}
	one, two := version(1, noon, noon.Add(time.Hour)), version(2, noon.Add(2*time.Hour), time.Time{})
	v := care.PlanOf([]care.Record[care.Plan]{one, two})
	if v.Current == nil || v.Current.Data.Number != 1 || v.Draft == nil || v.Draft.Data.Number != 2 || len(v.Old) != 0 {
		t.Fatalf("a change waits for approval, and the plan in force is another: %+v", v)
	}
	two.Data.Approved = noon.Add(3 * time.Hour)
	v = care.PlanOf([]care.Record[care.Plan]{one, two})
	if v.Current.Data.Number != 2 || v.Draft != nil || len(v.Old) != 1 {
		t.Fatalf("the later approval is not in force: %+v", v)
	}
	late := version(3, noon.Add(30*time.Minute), time.Time{})
	if v = care.PlanOf([]care.Record[care.Plan]{one, late}); v.Draft != nil || len(v.Old) != 1 {
		t.Fatalf("a draft from before the approval still waits: %+v", v)
	}
}

func TestWhatIsMissingToClose(t *testing.T) {
	fields := func(d care.Discharge, p *care.Plan) (out []string) {
		for _, f := range d.ToClose(p) {
			out = append(out, f.Field)
		}
		return out
	}
	open := &care.Plan{Goals: []care.Goal{{}, {Outcome: "tercapai"}}}
	whole := everyRecord("").Discharges[0].Data
	for _, row := range []struct {
		name string
		d    care.Discharge
		p    *care.Plan
		want []string
	}{
		{"all is there", whole, nil, nil},
		{"a goal without a result", whole, open, []string{"goals"}},
		{"nothing is there", care.Discharge{}, nil, []string{"reason", "outcome", "destination"}},
		{"no aftercare and no word why", care.Discharge{Reason: "reunifikasi", Outcome: "tidak", Destination: "rumah"}, nil, []string{"after"}},
		{"no aftercare, and why", care.Discharge{Reason: "reunifikasi", Outcome: "tidak", Destination: "rumah", NoAfter: "menolak"}, nil, nil},
		{"somebody died", care.Discharge{Reason: "meninggal dunia", Outcome: "tidak"}, open, nil},
	} {
		if got := fields(row.d, row.p); !slices.Equal(got, row.want) {
			t.Errorf("%s: %v, want %v", row.name, got, row.want)
		}
	}
}

func TestDormitoriesSuit(t *testing.T) {
	p := person(domain.IdentityDetail{Kind: domain.DetailSex, Value: "P"}, domain.IdentityDetail{Kind: domain.DetailBorn, Value: "2014..2016"})
	at := time.Date(2026, 7, 1, 0, 0, 0, 0, time.UTC)
	for _, row := range []struct {
		name  string
		house care.Dormitory
		suits bool
	}{
		{"for all", care.Dormitory{}, true},
		{"for women", care.Dormitory{Sex: "P"}, true},
		{"for men", care.Dormitory{Sex: "L"}, false},
		{"for children", care.Dormitory{AgeMax: 17}, true},
		{"for adults", care.Dormitory{AgeMin: 18}, false},
		{"for people of 12 and more, who may be 12", care.Dormitory{AgeMin: 12}, true},
		{"for people of up to 8", care.Dormitory{AgeMax: 8}, false},
	} {
		if got := row.house.Suits(p, at); (len(got) == 0) != row.suits {
			t.Errorf("%s: %v", row.name, got)
		}
	}
	if f := (care.Dormitory{Sex: "L", AgeMin: 18}).Suits(domain.Person{}, at); len(f) > 0 {
		t.Errorf("somebody of whom nothing is known is kept out: %v", f)
	}
}

func TestOccupied(t *testing.T) {
	h := care.ID(strings.Repeat("a", 32))
	stays := []care.Stay{{House: h, From: "2026-03-01"}, {House: h, From: "2026-03-01", Until: "2026-03-10"}, {House: h, From: "2026-04-01"}}
	for day, want := range map[domain.Day]int{"2026-02-28": 0, "2026-03-05": 2, "2026-03-10": 1, "2026-04-01": 2} {
		got := 0
		for _, s := range stays {
			if s.Here(day) {
				got++
			}
		}
		if got != want {
			t.Errorf("on %s %d beds are taken, want %d", day, got, want)
		}
	}
}

func TestWhatIsDue(t *testing.T) {
	wib := time.FixedZone("WIB", 7*3600)
	morning := time.Date(2026, 3, 5, 9, 0, 0, 0, wib) // a Thursday
	base := func() care.Dossier {
		return care.Dossier{
			Zone: wib, Balai: "SRK",
			Case: domain.Case{ID: "c", Handle: "h", Number: "SRK-2026-00001", State: domain.Open, Stage: domain.Access, Urgency: domain.NotUrgent,
				Basis: domain.ByConsent, Lead: "lead", Unit: "anak", Opened: morning},
		}
	}
	approved := stamped("2", "c", care.Plan{Number: 1, Goals: []care.Goal{
		{ID: "g1", Activity: "fisioterapi", Until: "2026-04-01", Lead: "nurse"}, {ID: "g2", Until: "2026-04-02", Outcome: "tercapai"},
	}, Approved: morning})
	for _, row := range []struct {
		name string
		make func(*care.Dossier)
		want []string // kind, step, day, for
	}{
		{"a case at the door", func(*care.Dossier) {}, []string{"stage 1 2026-03-06 lead"}},
		{"an emergency knows no weekend", func(d *care.Dossier) {
			d.Case.Urgency, d.Case.Opened = domain.Within24h, morning.AddDate(0, 0, 1)
		}, []string{"stage 1 2026-03-07 lead"}},
		{"a stage begins again with each step here", func(d *care.Dossier) {
			d.Case.Stage = domain.Agreement
			d.Steps = []domain.HistoryEntry{
				{What: domain.WasMoved, Balai: "SRK", At: morning.AddDate(0, 0, 4)},
				{What: domain.WasMoved, Balai: "MGL", At: morning.AddDate(0, 1, 0)},
			}
		}, []string{"stage 2 2026-03-12 lead"}},
		{"the consent follows", func(d *care.Dossier) { d.Case.Basis = domain.ByVitalInterest },
			[]string{"stage 1 2026-03-06 lead", "consent 0 2026-03-10 lead"}},
		{"the consent came", func(d *care.Dossier) {
			d.Case.Basis = domain.ByVitalInterest
			d.Consents = []domain.Consent{{Scope: domain.ForProcessing}}
		}, []string{"stage 1 2026-03-06 lead"}},
		{"a plan is looked at again, and a goal comes to its end", func(d *care.Dossier) {
			d.Case.Stage, d.Care.Plans = domain.Implementation, approved
		}, []string{"goal 0 2026-04-01 nurse", "review 0 2026-06-03 lead"}},
		{"a conference was a review", func(d *care.Dossier) {
			d.Case.Stage, d.Care.Plans = domain.Monitoring, approved
			d.Care.Conferences = stamped("1", "c", care.Conference{Day: "2026-03-20"})
		}, []string{"goal 0 2026-04-01 nurse", "review 0 2026-06-18 lead"}},
		{"the balai it came from waits for word", func(d *care.Dossier) {
			d.Case.Stage, d.Case.From = domain.Implementation, "MGL"
			d.Steps = []domain.HistoryEntry{{What: domain.WasReceived, Balai: "SRK", At: morning}}
		}, []string{"feedback 14 2026-03-19 lead", "feedback 60 2026-05-04 lead"}},
		{"visits after the end", func(d *care.Dossier) {
			d.Case.State, d.Case.Stage, d.Case.Reason, d.Case.Ended = domain.Closed, domain.Termination, "reunifikasi", morning
			d.Care.Plans = approved
			d.Care.Visits = stamped("8", "c", care.Visit{Day: "2026-06-01", Month: 3})
		}, []string{"aftercare 6 2026-09-05 lead"}},
		{"nobody visits who died", func(d *care.Dossier) {
			d.Case.State, d.Case.Stage, d.Case.Reason, d.Case.Ended = domain.Closed, domain.Termination, "meninggal dunia", morning
			d.Care.Plans = approved
		}, nil},
		{"a case handed over owes nothing", func(d *care.Dossier) { d.Case.State = domain.HandedOver }, nil},
		{"somebody wrote it down", func(d *care.Dossier) {
			d.Case.Stage = domain.Monitoring
			d.Care.Tasks = append(stamped("5", "c", care.Task{What: "telepon", Due: "2026-03-09", For: "nurse"}),
				stamped("6", "c", care.Task{What: "selesai", Due: "2026-03-01", Done: morning})...)
		}, []string{"task 0 2026-03-09 nurse"}},
	} {
		t.Run(row.name, func(t *testing.T) {
			d := base()
			row.make(&d)
			list := d.Dues(care.DefaultCalendar())
			care.SortDues(list)
			var got []string
			for _, x := range list {
				got = append(got, strings.Join([]string{x.Kind, itoa(x.Step), string(x.Due), string(x.For)}, " "))
				if x.Number != d.Case.Number || !domain.IsID(string(x.ID)) {
					t.Errorf("it does not say what it is about: %+v", x)
				}
			}
			if !slices.Equal(got, row.want) {
				t.Fatalf("due: %q, want %q", got, row.want)
			}
			if len(list) == 0 {
				return
			}
			done := list[0]
			d.Care.Tasks = append(slices.Clone(d.Care.Tasks), care.Record[care.Task]{ID: done.ID, Data: care.Task{Kind: done.Kind, Due: done.Due, Done: morning}})
			left := len(list) - 1
			if slices.Contains([]string{care.DueStage, care.DueConsent, care.DueGoal}, done.Kind) { // a stored tick is not their work
				left++
			}
			if again := d.Dues(care.DefaultCalendar()); len(again) != left && done.Kind != care.DueTask {
				t.Errorf("after %s was done %d are due, were %d", done.Kind, len(again), len(list))
			}
		})
	}
}

func itoa(n int) string { b, _ := json.Marshal(n); return string(b) }

func TestCareInTheTimeline(t *testing.T) {
	wib := time.FixedZone("WIB", 7*3600)
	var got []string
	for _, m := range everyRecord("c").Moments(wib) {
		got = append(got, m.What+" "+m.State)
		if m.At.IsZero() || m.Balai != "MGL" || !domain.IsID(string(m.ID)) {
			t.Errorf("it does not say when and where: %+v", m)
		}
		if m.What == care.MomentVisit && domain.DayOf(m.At.In(wib)) != "2026-06-02" {
			t.Errorf("a visit stands at %s, when it was written, and not when it was", m.At)
		}
	}
	slices.Sort(got)
	want := []string{
		"civil direkam", "conference ", "ended reunifikasi", "incident sakit", "plan ", "provision diminta", "service K1", "visit telepon",
	}
	if !slices.Equal(got, want) {
		t.Errorf("the timeline holds %q, want %q", got, want)
	}
}

var noon = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)

func person(claims ...domain.IdentityDetail) domain.Person {
	for i := range claims {
		if claims[i].Standing == "" {
			claims[i].Standing = domain.Stated
		}
		claims[i].At = noon.Add(time.Duration(i) * time.Minute)
	}
	return domain.Person{ID: domain.PersonID(strings.Repeat("b", 32)), Claims: claims, Version: 1, Created: noon}
}
