package directory

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// CountsBeds reports whether the free places of this balai come from its register of
// beds. Then places that somebody typed are not used.
func (d *Directory) CountsBeds() (counts bool, err error) {
	err = d.cfg.Store.View(func(tx domain.Tx) error {
		_, counts, err = d.withBeds(tx, Profile{Code: d.cfg.Balai, Name: d.cfg.Names.Of(d.cfg.Balai).Name}, d.awaitedResidents)
		return err
	})
	return counts, err
}

// withBeds returns p with the places of the register of beds, if the balai keeps one and a
// profile has room for its houses.
func (d *Directory) withBeds(tx domain.Tx, p Profile, readAwaited awaitedReader) (_ Profile, counted bool, err error) {
	vacancies, err := countVacancies(tx, readAwaited)
	if err != nil || len(vacancies.places) == 0 {
		return p, false, err
	}
	with := p
	// A profile that changes goes to all balai again, so the time alone changes once an hour.
	with.Places, with.PlacesAt = vacancies.places, d.now().Truncate(time.Hour)
	if len(with.Check()) > 0 {
		return p, false, nil
	}
	return with, true, nil
}

func placesOf(h care.Dormitory, taken map[care.ID]bool) Places {
	p := Places{Name: h.Name, Sex: h.Sex, AgeMin: h.AgeMin, AgeMax: h.AgeMax}
	for _, bed := range h.Beds {
		switch {
		case taken[bed.ID]:
			p.Total++
		case !bed.Closed:
			p.Total++
			p.Free++
		}
	}
	return p
}
