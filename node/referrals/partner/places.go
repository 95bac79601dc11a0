package partner

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"serasi/node/domain"
)

const maxPlaces = 10_000

// FreePlaces are the places of an LKS, as counted on one day.
type FreePlaces struct {
	Total int        `json:"total"`
	Free  int        `json:"free"`
	Day   domain.Day `json:"day,omitempty" doc:"When they were counted; the node sets it"`
}

func (p FreePlaces) check() (f domain.Checker) {
	if p.Total < 0 || p.Total > maxPlaces {
		f.Addf("total", "must be a number from 0 to %d", maxPlaces)
	} else if p.Free < 0 || p.Free > p.Total {
		f.Addf("free", "must be a number from 0 to %d", p.Total)
	}
	f.Day("day", p.Day)
	return f
}

// Fit reports whether a partner of a kind may have these places.
func (p FreePlaces) Fit(kind string) bool { return kind == "lks" && len(p.check()) == 0 }

// Receipt tells later whether p has been changed. It is empty for places that nobody has counted.
func (p FreePlaces) Receipt() string {
	if p.Day == "" {
		return ""
	}
	return fmt.Sprintf("%d/%d %s", p.Free, p.Total, p.Day)
}

// SetPlaces notes the places of an LKS as of today.
func (r *Register) SetPlaces(ctx context.Context, by domain.Actor, code domain.BalaiCode, in FreePlaces) error {
	return r.cfg.Write(ctx, by, domain.SetUp, "partner", func(tx *domain.GuardedTx) error {
		return r.FilePlaces(tx, code, in)
	})
}

// FilePlaces is SetPlaces for a caller that has checked the right and writes the audit line.
func (r *Register) FilePlaces(tx domain.Tx, code domain.BalaiCode, in FreePlaces) error {
	p, err := Load(tx, code)
	if err := cmp.Or(err, domain.JoinFieldErrors(in.check()...)); err != nil {
		return err
	}
	if p.Kind != "lks" {
		return domain.Conflict.Because("only an LKS lists free places")
	}
	in.Day = r.cfg.Today()
	p.Places = in
	return putPartner(tx, p)
}

// Institutions returns the LKS for the directory of all balai. Those with the most free places
// come first, because the directory cuts a long list.
func (r *Register) Institutions() (list []Partner, err error) {
	err = r.cfg.ViewImpersonal(func(tx domain.Tx) error {
		list, err = PartnersTable.Rows(tx, domain.NodeOwner)
		return err
	})
	list = slices.DeleteFunc(list, func(p Partner) bool { return p.Kind != "lks" || p.Ended })
	slices.SortStableFunc(list, func(a, b Partner) int { return cmp.Compare(b.Places.Free, a.Places.Free) })
	return list, err
}
