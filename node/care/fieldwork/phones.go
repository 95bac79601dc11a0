package fieldwork

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// A FieldPhone is a browser to which people were taken.
type FieldPhone struct {
	ID      string    `json:"id"`
	Label   string    `json:"label"`
	Owner   string    `json:"owner" doc:"Name of the worker who used it last"`
	Taken   time.Time `json:"taken" doc:"When it got its last pack"`
	Expires time.Time `json:"expires"`
	Lost    time.Time `json:"lost,omitzero" doc:"When it was reported lost"`
	Count   int       `json:"count" doc:"People in its last pack"`
}

// FieldExposure says whose data was on a phone.
type FieldExposure struct {
	Phone  FieldPhone               `json:"phone"`
	People domain.Page[TakenPerson] `json:"people" doc:"The last pack first"`
}

// A TakenPerson was on a phone.
type TakenPerson struct {
	Case     domain.CaseID `json:"case"`
	Number   string        `json:"number,omitempty" doc:"Absent: erased since"`
	Name     string        `json:"name,omitempty" doc:"If you may read the case; else initials, unless it is confidential"`
	Taken    time.Time     `json:"taken" doc:"The last time"`
	Replaced bool          `json:"replaced,omitempty" doc:"A later pack left the person out"`
}

// packsOf returns the packs of one phone, or of all, newest first.
func packsOf(tx domain.Tx, device string) ([]packRow, error) {
	packs, err := fieldPacksTable.Where(tx, func(p packRow) bool { return device == "" || p.Device == device })
	slices.SortFunc(packs, func(a, b packRow) int { return b.At.Compare(a.At) })
	if err == nil && device != "" && len(packs) == 0 {
		err = errNoRecord
	}
	return packs, err
}

func phoneOf(tx domain.Tx, p packRow) (FieldPhone, error) {
	owner, err := accountOf(tx, p.User)
	return FieldPhone{
		ID: p.Device, Label: p.Label, Owner: owner.Name, Taken: p.At, Expires: p.expires(), Lost: p.Lost, Count: len(p.Cases),
	}, err
}

// Phones lists the phones of the last two years, the one used last first.
func (s *Service) Phones(ctx context.Context, by domain.Actor, cursor string, limit int) (domain.Page[FieldPhone], error) {
	var phones []FieldPhone
	err := s.cfg.ForReading().Read(ctx, by, domain.KeepPrivacy, ofPhones, func(r *domain.GuardedTx) error {
		packs, err := packsOf(r, "")
		seen := map[string]bool{}
		for _, p := range packs {
			if !seen[p.Device] {
				phone, failed := phoneOf(r, p)
				phones = append(phones, phone)
				err = cmp.Or(err, failed)
			}
			seen[p.Device] = true
		}
		return err
	})
	if err != nil {
		return domain.Page[FieldPhone]{}, err
	}
	return paging.Cut(phones, func(p FieldPhone) paging.Key { return paging.By.Newest(p.Taken).Text(p.ID) }, cursor, limit)
}

// Exposure includes earlier packs, because the node cannot know that a phone has really deleted them.
func (s *Service) Exposure(ctx context.Context, by domain.Actor, device, cursor string, limit int) (out FieldExposure, err error) {
	err = s.cfg.ForReading().Read(ctx, by, domain.KeepPrivacy, ofPhones, func(r *domain.GuardedTx) error {
		packs, err := packsOf(r, device)
		if err != nil || device == "" {
			return cmp.Or(err, errNoRecord)
		}
		out.Phone, err = phoneOf(r, packs[0])
		if err != nil {
			return err
		}
		key := func(p TakenPerson) paging.Key { return paging.By.Newest(p.Taken).Text(string(p.Case)) }
		out.People, err = paging.Cut(peopleIn(packs), key, cursor, limit)
		if err != nil {
			return err
		}
		for i := range out.People.Items {
			if err := out.People.Items[i].describe(r); err != nil {
				return err
			}
		}
		return nil
	})
	return stored.ZeroOnError(out, err)
}

// lastOfEachWorker needs the packs newest first. On a shared phone, a pack replaces only that of the same worker.
func lastOfEachWorker(packs []packRow) (last []packRow) {
	for _, p := range packs {
		if !slices.ContainsFunc(last, func(later packRow) bool { return later.User == p.User }) {
			last = append(last, p)
		}
	}
	return last
}

func peopleIn(packs []packRow) (people []TakenPerson) {
	seen := map[domain.CaseID]bool{}
	held := map[domain.CaseID]bool{}
	for _, p := range lastOfEachWorker(packs) {
		for _, id := range p.Cases {
			held[id] = true
		}
	}
	for _, p := range packs {
		for _, id := range p.Cases {
			if !seen[id] {
				people = append(people, TakenPerson{Case: id, Taken: p.At, Replaced: !held[id]})
			}
			seen[id] = true
		}
	}
	return people
}

func (t *TakenPerson) describe(r *domain.GuardedTx) error {
	c, found, err := r.Listed(domain.KeepPrivacy, t.Case)
	if !found {
		return err
	}
	t.Number = c.Number
	p, err := domain.PersonOf(r, c)
	if r.May(domain.ReadCase, &c) == nil {
		t.Name = p.Name()
	} else if !c.NeedsGrant() {
		t.Name = p.Initials()
	}
	return err
}

// ReportLost makes entries from a phone wait for a decision, and makes the phone delete its people at its next contact.
// It ends the sessions of its owner, since the phone may have one. A phone that is found again only needs a new pack.
func (s *Service) ReportLost(ctx context.Context, by domain.Actor, device string) error {
	return s.cfg.Write(ctx, by, domain.KeepPrivacy, ofLoss, func(r *domain.GuardedTx) error {
		if !domain.IsID(device) {
			return errNoRecord
		}
		packs, err := packsOf(r, device)
		if err != nil {
			return err
		}
		for _, p := range packs {
			if !p.Lost.IsZero() {
				continue
			}
			p.Lost = s.cfg.Now()
			if err := fieldPacksTable.Put(r, domain.NodeOwner, p.ID, p); err != nil {
				return err
			}
			if err := access.EndSessionsOf(r, by, p.User, p.Lost); err != nil {
				return err
			}
		}
		return nil
	})
}
