package directory

import (
	"context"
	"fmt"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/input/spelling"
	"serasi/node/domain/referral"
)

// Vacancies is the count of free beds that the bed plan, the directory and the answer to an offer share.
type Vacancies struct {
	Free     int             `json:"free" doc:"Empty beds that are promised to nobody"`
	Promised int             `json:"promised" doc:"People who are expected, on the road, or here without a bed"`
	Lacking  int             `json:"lacking" doc:"Those of them for whom no suitable bed is empty"`
	ByHouse  map[care.ID]int `json:"byHouse" doc:"Free beds, by the id of the house"`

	// Awaited are the transfers behind Promised. Whoever shows one must make the access check for it.
	Awaited []domain.HandoffID `json:"-"`

	places []Places
}

// Vacancies counts the free beds of this balai. Without a register of beds all counts are zero.
func (d *Directory) Vacancies(ctx context.Context, by domain.Actor) (v Vacancies, err error) {
	if err := d.cfg.Authorize(ctx, by, domain.Find, "free beds", nil); err != nil {
		return v, err
	}
	readAwaited := d.awaitedBeforeUpdate()
	err = d.cfg.ViewImpersonal(func(tx domain.Tx) error {
		v, err = countVacancies(tx, readAwaited)
		return err
	})
	return v, err
}

func countVacancies(tx domain.Tx, readAwaited awaitedReader) (Vacancies, error) {
	v := Vacancies{ByHouse: map[care.ID]int{}}
	dormitories, err := care.HousesTable.Rows(tx, domain.NodeOwner)
	if err != nil || len(dormitories) == 0 {
		return v, err
	}
	taken, err := caseload.TakenBeds(tx)
	if err != nil {
		return v, fmt.Errorf("read which beds are taken: %w", err)
	}
	awaited, err := readAwaited(tx)
	if err != nil {
		return v, fmt.Errorf("read which beds are promised: %w", err)
	}
	slices.SortStableFunc(dormitories, func(a, b care.Dormitory) int { return spelling.CompareLabels(a.Name, b.Name) })
	for _, h := range dormitories {
		v.places = append(v.places, placesOf(h, taken))
	}
	v.Promised, v.Awaited = len(awaited.people), awaited.transfers
	v.Lacking = holdBeds(v.places, awaited.people)
	for i, h := range dormitories {
		v.ByHouse[h.ID] = v.places[i].Free
		v.Free += v.places[i].Free
	}
	return v, nil
}

// Fit returns how many places p has free, and for how many of some people none of them is suitable.
func (p Profile) Fit(people []referral.Summary) (free, lacking int) {
	for _, house := range p.Places {
		free += house.Free
	}
	return free, holdBeds(slices.Clone(p.Places), slices.Clone(people))
}
