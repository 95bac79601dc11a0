package bench

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/cases/search"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/server/datadir"
)

var (
	residentMedicines = []string{"Metformin 500 mg", "Amlodipin 5 mg", "Vitamin B kompleks", "Kalsium laktat 500 mg"}
	residentDoseTimes = []string{"07:00", "13:00", "19:00"}
)

// FillResident writes the case of an invented resident into a stopped node: a note and twelve doses for each of so many
// days until yesterday, and today's doses so far. It returns the id of the case.
func (Bench) FillResident(ctx context.Context, cfg datadir.Config, days int, lead, unit string) (string, error) {
	return datadir.Use(cfg, func(f *datadir.Folder) (string, error) {
		today, index := f.Clock().In(f.Zone), search.New()
		by := newWorker()
		by.User, by.Unit = domain.UserID(lead), unit
		onDay := func(day int) (*caseload.Cases, error) {
			evening := time.Date(today.Year(), today.Month(), today.Day()-days+day, 20, 0, 0, 0, f.Zone)
			conf := f.CaseConfig(index)
			conf.Clock = func() time.Time { return evening.Add(rand.N(time.Hour)) } // equal times would compress too well
			return caseload.New(conf)
		}
		cases, err := onDay(-1)
		if err != nil {
			return "", err
		}
		c, _, _, err := cases.Open(ctx, by, intakeOf(person{"Sumirah Karangan", "P", "1950"}))
		if err != nil {
			return "", err
		}
		var lines []care.ID
		for _, name := range residentMedicines {
			p := care.Prescription{Name: name, Dose: "1 tablet", Times: residentDoseTimes, Prescriber: "dokter puskesmas"}
			line, err := medicines.Over(cases).Add(ctx, by, c.ID, medicines.NewPrescription{Prescription: p})
			if err != nil {
				return "", fmt.Errorf("prescribe: %w", err)
			}
			lines = append(lines, line.ID)
		}
		if err := writeDoses(ctx, f.CaseConfig(index), by, c.ID, lines, domain.DayOf(today).Plus(-days)); err != nil {
			return "", err
		}
		return string(c.ID), inParallel(days, func(day int) error {
			cases, err := onDay(day)
			if err != nil {
				return err
			}
			return writeDailyNote(ctx, cases, by, c.ID)
		})
	})
}

// writeDoses records every round from a day on, each within its hour, except those of the last two hours.
func writeDoses(ctx context.Context, conf caseload.Config, by domain.Actor, id domain.CaseID, lines []care.ID, day domain.Day) error {
	var now time.Time
	last := conf.Clock().Add(-2 * time.Hour)
	conf.Clock = func() time.Time { return now }
	cases, err := caseload.New(conf)
	if err != nil {
		return err
	}
	var doses []medicines.GivenDose
	for _, line := range lines {
		doses = append(doses, medicines.GivenDose{Medicine: line, Step: 1, Outcome: care.DoseTaken})
	}
	for ; ; day = day.Plus(1) {
		for _, clock := range residentDoseTimes {
			due, err := time.ParseInLocation("2006-01-02 15:04", string(day)+" "+clock, conf.Zone)
			if err != nil || due.After(last) {
				return err
			}
			now = due.Add(rand.N(time.Hour))
			if err := medicines.Over(cases).RecordRound(ctx, by, id, medicines.GivenRound{Time: clock, Doses: doses}); err != nil {
				return fmt.Errorf("write a round: %w", err)
			}
		}
	}
}

func writeDailyNote(ctx context.Context, cases *caseload.Cases, by domain.Actor, id domain.CaseID) error {
	words := strings.Fields(paragraph)
	rand.Shuffle(len(words), func(i, j int) { words[i], words[j] = words[j], words[i] })
	_, err := cases.AddNote(ctx, by, id, domain.Note{Kind: "progress", Text: strings.Join(words, " ")})
	return err
}
