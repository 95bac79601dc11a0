package caseload

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"serasi/node/cases/caseload/registerhistory"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/input/photo"
)

// Beds, goals and documents of a former system are entered inside the transaction of an import. Each Enter method
// returns a receipt for its Withdraw method, and refuses before it writes anything.

func usedSinceImport() error {
	return domain.Conflict.Because("it was changed or used since the import")
}

// EnterBeds adds the beds of h to the house of its name and site, or adds h with its ID if there is none.
// The caller has checked the right to do so.
func (cs *Cases) EnterBeds(tx domain.Tx, h care.Dormitory) (receipt []string, err error) {
	all, err := readDormitories(tx)
	if err != nil {
		return nil, err
	}
	dormitory, found := domain.First(all, func(have care.Dormitory) bool {
		return have.ID == h.ID || strings.EqualFold(have.Name, h.Name) && strings.EqualFold(have.Site, h.Site)
	})
	if !found {
		dormitory = h
		dormitory.Beds = []care.Bed{}
	}
	if h.Sex != "" && h.Sex != dormitory.Sex || h.AgeMin != 0 && h.AgeMin != dormitory.AgeMin ||
		h.AgeMax != 0 && h.AgeMax != dormitory.AgeMax {
		return nil, domain.Conflict.Because("a house of this name is for another sex or age")
	}
	receipt = []string{string(dormitory.ID), strconv.FormatBool(dormitory.ID == h.ID)}
	for _, b := range h.Beds {
		b.ID = care.ID(cs.cfg.NewID())
		dormitory.Beds, receipt = append(dormitory.Beds, b), append(receipt, string(b.ID))
	}
	if err := domain.JoinFieldErrors(dormitory.Check()...); err != nil {
		return nil, err
	}
	dormitory.Version++
	receipt[1] += " " + bedsDigest(dormitory, receipt[2:])
	return receipt, registerhistory.Put(tx, care.HousesTable, string(dormitory.ID), dormitory, cs.now())
}

// WithdrawBeds removes beds and, with its last bed, a house that the import added. It refuses if one of the
// beds is taken, or if they or the house were edited.
func (cs *Cases) WithdrawBeds(tx domain.Tx, receipt []string) error {
	id, beds := receipt[0], receipt[2:]
	added, digest, hasDigest := strings.Cut(receipt[1], " ")
	var dormitory care.Dormitory
	if found, err := care.HousesTable.Get(tx, domain.NodeOwner, id, &dormitory); err != nil || !found {
		return err
	}
	if hasDigest && digest != bedsDigest(dormitory, beds) {
		return usedSinceImport()
	}
	for _, bed := range beds {
		if taken, err := BedsTable.Get(tx, domain.NodeOwner, bed, &BedUse{}); err != nil {
			return err
		} else if taken {
			return usedSinceImport()
		}
	}
	dormitory.Beds = slices.DeleteFunc(dormitory.Beds, func(b care.Bed) bool { return slices.Contains(beds, string(b.ID)) })
	if added == "true" && len(dormitory.Beds) == 0 {
		return tx.Delete(table.Houses, domain.NodeOwner, id)
	}
	dormitory.Version++
	return put(tx, care.HousesTable, domain.NodeOwner, id, dormitory)
}

// changeForImport is writeIn for a case that may be edited. It returns the number of the case.
func (cs *Cases) changeForImport(
	tx domain.Tx, by domain.Actor, act domain.Action, what string, id domain.CaseID, change func(*caseTx) error,
) (number string, err error) {
	err = cs.writeIn(tx, by, act, what, id, func(f *caseTx) error {
		if number = f.c.Number; cs.editable(f.c) != nil {
			return domain.Conflict.Because(keptMoved)
		}
		return change(f)
	})
	return stored.ZeroOnError(number, err)
}

func goalDigest(g care.Goal) string {
	raw, _ := json.Marshal(g) // texts and a number
	return fmt.Sprintf("%x", sha256.Sum256(raw))
}

// EnterGoal adds a goal to the draft of a case's plan. A table approves nothing: that stays with a person.
func (cs *Cases) EnterGoal(tx domain.Tx, by domain.Actor, id domain.CaseID, g care.Goal) (number string, receipt []string, err error) {
	g.ID = care.ID(cs.cfg.NewID())
	number, err = cs.changeForImport(tx, by, domain.WriteCase, ofPlan, id, func(f *caseTx) error {
		draft, own, err := f.planDraft()
		if err != nil {
			return err
		}
		plan := draft.Data
		plan.Goals = append(slices.Clone(plan.Goals), g)
		if err := domain.JoinFieldErrors(plan.Check()...); err != nil {
			return err
		}
		if own {
			return overwriteRecord(f, care.PlansTable, &draft, draft.Version, plan)
		}
		return saveRecord(f, care.PlansTable, newRecord(f, plan))
	})
	return number, []string{goalDigest(g)}, err
}

// WithdrawGoal removes a goal that was neither changed nor approved, and a draft that then holds nothing new.
func (cs *Cases) WithdrawGoal(tx domain.Tx, by domain.Actor, id domain.CaseID, receipt []string) error {
	entered := func(g care.Goal) bool { return goalDigest(g) == receipt[0] }
	_, err := cs.changeForImport(tx, by, domain.WriteCase, ofPlan, id, func(f *caseTx) error {
		all, err := care.RecordsOf(tx, care.PlansTable, id)
		if err != nil {
			return err
		}
		view, approved := care.PlanOf(all), care.Plan{}
		if view.Current != nil {
			approved = view.Current.Data
		}
		if view.Draft == nil || !slices.ContainsFunc(view.Draft.Data.Goals, entered) || slices.ContainsFunc(approved.Goals, entered) {
			return usedSinceImport()
		}
		plan := view.Draft.Data
		plan.Goals = slices.DeleteFunc(slices.Clone(plan.Goals), entered)
		if !slices.Equal(plan.Goals, approved.Goals) || plan.Conference != approved.Conference ||
			plan.WithPerson != approved.WithPerson || plan.WithFamily != approved.WithFamily {
			return overwriteRecord(f, care.PlansTable, view.Draft, view.Draft.Version, plan)
		}
		if err := tx.Delete(table.Plans, string(id), string(view.Draft.ID)); err != nil {
			return err
		}
		return f.Save(true)
	})
	return err
}

// StoreContent keeps the content of a document of d.Case, outside any transaction, for EnterDocument. If that
// never follows, housekeeping removes the content.
func (cs *Cases) StoreContent(ctx context.Context, by domain.Actor, d domain.Document, content []byte) (_ domain.Document, err error) {
	if _, err := cs.mayAdd(ctx, by, d.Case, d.Addendum); err != nil {
		return d, err
	}
	d.Blob, d.Size, d.Digest, err = cs.cfg.Blobs.PutBlob(ctx, string(d.Case), bytes.NewReader(photo.WithoutPosition(content)))
	return d, err
}

// EnterDocument adds a document that StoreContent returned.
func (cs *Cases) EnterDocument(tx domain.Tx, by domain.Actor, d domain.Document) (number string, receipt []string, err error) {
	d.ID, d.At, d.By, d.Balai = domain.DocumentID(cs.cfg.NewID()), cs.now(), by.User, cs.cfg.Balai
	if err := domain.JoinFieldErrors(d.Check()...); err != nil {
		return "", nil, err
	}
	number, err = cs.changeForImport(tx, by, domain.AddToCase, ofDocuments, d.Case, func(f *caseTx) error {
		how, err := cs.addition(f.c, d.Addendum)
		if err != nil {
			return err
		}
		d.Addendum, d.Handoff, d.Epoch = how.addendum, how.under, how.epoch
		receipt = []string{string(d.ID), fmt.Sprint(f.c.Version)}
		if err := put(tx, domain.DocumentsTable, d.Case, string(d.ID), d); err != nil {
			return err
		}
		return f.Save(true)
	})
	return number, receipt, err
}

// WithdrawDocument removes an entered document unless its case has moved on since: a stage or an offer may rest on it.
func (cs *Cases) WithdrawDocument(tx domain.Tx, by domain.Actor, id domain.CaseID, receipt []string) error {
	_, err := cs.changeForImport(tx, by, domain.AddToCase, ofImport+" undone", id, func(f *caseTx) error {
		var d domain.Document
		if found, err := domain.DocumentsTable.Get(tx, id, receipt[0], &d); err != nil || !found {
			return err
		}
		letters, err := letter.LettersTable.Rows(tx, id)
		if err != nil {
			return err
		}
		attached := slices.ContainsFunc(letters, func(l letter.Letter) bool { return l.Scan == d.ID })
		if attached || fmt.Sprint(f.c.Version) != receipt[1] {
			return usedSinceImport()
		}
		if err := tx.Delete(table.Documents, string(id), receipt[0]); err != nil {
			return err
		}
		return f.Save(true) // housekeeping removes the content, which a running backup may still be reading
	})
	return err
}
