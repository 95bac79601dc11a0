package directory

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// CountsBeds reports whether the free places of this balai come from its register of
// beds. Then places that somebody typed are not used.
func (d *Directory) CountsBeds() (counts bool, err error) {
	err = d.cfg.Store.View(func(tx casework.Tx) error {
		_, counts, err = d.withBeds(tx, Profile{Code: d.cfg.Balai, Name: d.cfg.Names.Of(d.cfg.Balai).Name}, d.awaitedResidents)
		return err
	})
	return counts, err
}

// withBeds returns p with the places of the register of beds, if the balai keeps one and a
// profile has room for its houses.
func (d *Directory) withBeds(tx casework.Tx, p Profile, readAwaited awaitedReader) (_ Profile, counted bool, err error) {
	houses, err := stored.Rows[care.House](tx, table.Houses, casework.NodeOwner)
	if err != nil || len(houses) == 0 {
		return p, false, err
	}
	taken, err := takenBeds(tx)
	if err != nil {
		return p, false, fmt.Errorf("read which beds are taken: %w", err)
	}
	with := p
	// A profile that changes goes to all balai again, so the time alone changes once an hour.
	with.Places, with.PlacesAt = nil, d.now().Truncate(time.Hour)
	slices.SortStableFunc(houses, func(a, b care.House) int { return cmp.Compare(a.Name, b.Name) })
	for _, h := range houses {
		with.Places = append(with.Places, placesOf(h, taken))
	}
	awaited, err := readAwaited(tx)
	if err != nil {
		return p, false, fmt.Errorf("read which beds are promised: %w", err)
	}
	holdBeds(with.Places, awaited)
	if len(with.Check()) > 0 {
		return p, false, nil
	}
	return with, true, nil
}

// takenBeds tells which beds somebody has, whoever that is.
func takenBeds(tx casework.Tx) (map[care.ID]bool, error) {
	taken := map[care.ID]bool{}
	err := stored.Each(tx, table.Beds, casework.NodeOwner, "", func(bed string, use caseload.BedUse) error {
		_, err := casework.UnopenedCase(tx, use.Case)
		if errors.Is(err, casework.NotFound) { // erased, so the bed is free
			return nil
		}
		taken[care.ID(bed)] = true
		return err
	})
	return taken, err
}

func placesOf(h care.House, taken map[care.ID]bool) Places {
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
