package directory

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"serasi/node/casework"
)

// CountsBeds reports whether the free places of this balai come from its register of
// beds. Then places that somebody typed are not used.
func (d *Directory) CountsBeds() (counts bool, err error) {
	err = d.cfg.Store.View(func(tx casework.Tx) error {
		_, counts, err = d.withBeds(tx, casework.Profile{Code: d.cfg.Self, Name: nameOf(d.cfg.Self)})
		return err
	})
	return counts, err
}

// withBeds returns p with the places of the register of beds, if the balai keeps one and a
// profile has room for its houses.
func (d *Directory) withBeds(tx casework.Tx, p casework.Profile) (_ casework.Profile, counted bool, err error) {
	houses, err := casework.RowsOf[casework.House](tx, casework.Houses, casework.NodeOwner)
	if err != nil || len(houses) == 0 {
		return p, false, err
	}
	taken := map[casework.CareID]bool{}
	err = tx.Each(casework.Beds, casework.NodeOwner, "", func(bed string, _ func(any) error) (bool, error) {
		taken[casework.CareID(bed)] = true
		return true, nil
	})
	if err != nil {
		return p, false, fmt.Errorf("read which beds are taken: %w", err)
	}
	with := p
	// A profile that changes goes to all balai again, so the time alone changes once an hour.
	with.Places, with.PlacesAt = nil, d.now().Truncate(time.Hour)
	slices.SortStableFunc(houses, func(a, b casework.House) int { return cmp.Compare(a.Name, b.Name) })
	for _, h := range houses {
		with.Places = append(with.Places, placesOf(h, taken))
	}
	if len(with.Check()) > 0 {
		return p, false, nil
	}
	return with, true, nil
}

func placesOf(h casework.House, taken map[casework.CareID]bool) casework.Places {
	p := casework.Places{Name: h.Name, Sex: h.Sex, AgeMin: h.AgeMin, AgeMax: h.AgeMax}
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
