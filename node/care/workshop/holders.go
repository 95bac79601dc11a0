package workshop

import (
	"cmp"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/feature"
)

// shares say which workshops have the measures of a person. An order names nobody and needs no consent, and
// a restriction or a death withdraws it by its own message. So only an erasure or a correction is left to tell.
func (s *Service) shares() []feature.Share {
	hears := []feature.SubjectNoticeKind{feature.Erasure, feature.Correction}
	return []feature.Share{{Way: wayOrder, Hears: hears, Given: s.ordersOf, Held: heldOrder, Correct: correctOrder}}
}

const wayOrder = "order"

func orderAt(o care.DeviceOrder) feature.Holding {
	return feature.Holding{Thing: feature.Thing{Way: wayOrder, Ref: o.ID}, Holder: o.Balai}
}

// ordersOf has the last order of each device. The courier has noted those before it: see sendOrder.
func (s *Service) ordersOf(tx domain.Tx, c domain.Case) (list []feature.Holding, _ error) {
	all, err := care.ProvisionsTable.Rows(tx, c.ID)
	for _, r := range all {
		if h := orderAt(r.Data.Order); h.Ref != "" && r.Balai == s.cfg.Balai {
			h.Since = r.Data.DayOf(care.Asked).In(s.cfg.Zone)
			h.Kinds, h.Idle = []domain.DetailKind{domain.DetailBorn, domain.DetailSex}, !IsOpen(r.Data.Order)
			list = append(list, h)
		}
	}
	return list, err
}

func heldOrder(tx domain.Tx, from domain.BalaiCode, t feature.Thing) (*feature.Held, error) {
	o, found, err := loadOrder(tx, orderID(from, t.Ref))
	if !found {
		return nil, err
	}
	return &feature.Held{Owner: string(o.ID), Path: "/bengkel/" + string(o.ID), Busy: o.Data.IsAwaited(), Keys: []string{string(o.ID)}}, err
}

func correctOrder(tx domain.Tx, owner string, right feature.Outline) error {
	o, found, err := loadOrder(tx, care.ID(owner))
	if !found || err != nil || !o.Data.IsAwaited() {
		return err
	}
	o.AgeBand, o.Sex = cmp.Or(right.AgeBand, o.AgeBand), cmp.Or(right.Sex, o.Sex)
	return putOrder(tx, o)
}
