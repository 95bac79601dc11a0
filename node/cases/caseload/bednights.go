package caseload

import (
	"context"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// bedNights is a row of BedNights: when one stay had a bed. It names no case, so it tells whether
// a bed was free on a day without a look at anybody's file.
type bedNights struct {
	From  domain.Day `json:"from"`
	Until domain.Day `json:"until,omitempty"` // the morning on which it was left; "": not yet
}

var bedNightsTable = stored.Table[bedNights]{Name: table.BedNights}

func (a bedNights) overlaps(b bedNights) bool {
	return (b.Until == "" || a.From < b.Until) && (a.Until == "" || b.From < a.Until)
}

// noteNights follows every stay that is written. A stay at another balai has no bed here.
func noteNights(tx domain.Tx, r care.Record[care.Stay]) error {
	if here, err := care.HousesTable.Get(tx, domain.NodeOwner, r.Data.House, new(care.Dormitory)); err != nil || !here {
		return err
	}
	for _, bed := range r.Data.Beds() {
		if err := bedNightsTable.Put(tx, domain.NodeOwner, string(bed)+"/"+string(r.ID), bedNights{r.Data.From, r.Data.Until}); err != nil {
			return err
		}
	}
	return nil
}

// nightsOfOthers returns when a bed was used, apart from one stay.
func nightsOfOthers(tx domain.Tx, bed, stay care.ID) (list []bedNights, err error) {
	var now BedUse
	if _, err := BedsTable.Get(tx, domain.NodeOwner, bed, &now); err != nil {
		return nil, err
	}
	err = bedNightsTable.Scan(tx, domain.NodeOwner, string(bed), func(id string, decode func(*bedNights) error) (bool, error) {
		other, ofBed := strings.CutPrefix(id, string(bed)+"/")
		var n bedNights
		if !ofBed {
			return false, nil
		}
		err := decode(&n)
		// The stay of an erased case, or of an import that was taken back, never ended.
		gone := n.Until == "" && (care.ID(other) != now.Stay || caseErased(tx, now.Case))
		if care.ID(other) != stay && !gone {
			list = append(list, n)
		}
		return true, err
	})
	return list, err
}

// freeSince is the day on which a bed was last left, or "".
func freeSince(tx domain.Tx, bed care.ID) (day domain.Day, err error) {
	all, err := nightsOfOthers(tx, bed, "")
	for _, n := range all {
		day = max(day, n.Until)
	}
	return day, err
}

// checkNights refuses a stay for whose nights somebody else had the bed. The fault is at field.
func checkNights(tx domain.Tx, r care.Record[care.Stay], field string) error {
	var others []bedNights
	for _, bed := range r.Data.Beds() {
		nights, err := nightsOfOthers(tx, bed, r.ID)
		if err != nil {
			return err
		}
		others = append(others, nights...)
	}
	for _, n := range others {
		if n.overlaps(bedNights{r.Data.From, r.Data.Until}) {
			var f domain.Checker
			if n.Until == "" {
				f.Addf(field, "would put two people into one bed: somebody else has it since %s", n.From)
			} else {
				f.Addf(field, "would put two people into one bed: somebody else had it from %s to %s", n.From, n.Until)
			}
			return domain.JoinFieldErrors(f...)
		}
	}
	return nil
}

// NoteEarlierNights notes the nights of the stays that an earlier release stored.
func NoteEarlierNights(ctx context.Context, tx domain.Tx) error {
	var stays []care.Record[care.Stay]
	err := care.StaysTable.ScanAll(tx, func(_, _ string, decode func(*care.Record[care.Stay]) error) (bool, error) {
		var r care.Record[care.Stay]
		if decode(&r) == nil { // doctor tells of damage
			stays = append(stays, r)
		}
		return true, ctx.Err()
	})
	if err != nil {
		return err
	}
	for _, r := range stays {
		if err := noteNights(tx, r); err != nil {
			return err
		}
	}
	return nil
}
