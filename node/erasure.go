package node

import (
	"bytes"
	"context"
	"slices"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/counter"
	"serasi/node/district"
	"serasi/node/exchange"
	"serasi/node/folder"
	"serasi/node/handoff"
	"serasi/node/letter"
	"serasi/node/outreach"
	"serasi/node/request"
)

// eraser finds what mentions an erased case outside the rows under the case's own key.
type eraser struct {
	folder   *folder.Folder
	district *district.Register
	handoffs *handoff.Service
	exchange *exchange.Service
}

// A leftover is a row that mentions an erased case and lies under another key.
type leftover struct {
	table     table.Name
	owner, id string
}

// removeLeftovers deletes those rows, and returns the owners of further keys that the
// caller must destroy: handoffs that came before the case, and letters about them.
func (e eraser) removeLeftovers(ctx context.Context, cases []casework.CaseID) (owners []string, err error) {
	about, err := e.handoffs.Forget(ctx, cases)
	if err == nil {
		err = e.exchange.Forget(ctx, cases)
	}
	if err == nil {
		err = e.folder.DB.Update(ctx, func(tx casework.Tx) error { return outreach.Forget(tx, cases) })
	}
	if err != nil {
		return nil, err
	}
	marks := make([]string, 0, len(cases)+len(about)) // ids by which a row mentions them
	for _, id := range cases {
		marks = append(marks, string(id))
	}
	for _, id := range about {
		marks, owners = append(marks, string(id)), append(owners, string(id))
	}
	var rows []leftover
	err = e.folder.DB.View(func(tx casework.Tx) error {
		letters, err := lettersBeside(tx, about)
		owners, marks = append(owners, letters...), append(marks, letters...)
		if err != nil {
			return err
		}
		for _, id := range cases {
			people, err := casework.RowsOf[casework.Person](tx, table.Persons, id)
			if err != nil {
				return err
			}
			for _, p := range people { // an intake that is half typed has no case yet
				if nik, err := casework.ParseNIK(p.Value(casework.ClaimNIK)); err == nil && nik != "" {
					marks = append(marks, string(nik))
				}
			}
		}
		visits, err := counter.OwnersToErase(tx, cases)
		if owners = append(owners, visits...); err != nil {
			return err
		}
		unfiled, err := caseload.UnfiledVisitsAbout(tx, cases)
		if marks = append(marks, unfiled...); err != nil {
			return err
		}
		requests, err := request.KeysOf(tx, cases)
		if err != nil {
			return err
		}
		owners, marks = append(owners, requests...), append(marks, requests...)
		for table, mentions := range mentionTests(marks) {
			err := tx.All(table, func(owner, id string, decode func(any) error) (bool, error) {
				if slices.Contains(marks, owner) {
					return true, nil // gone with its key
				}
				yes, err := mentions(decode)
				if yes {
					rows = append(rows, leftover{table, owner, id})
				}
				return true, err
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
	if err == nil {
		var referrals []string
		referrals, err = e.district.Forget(ctx, marks)
		owners = append(owners, referrals...)
	}
	if err != nil || len(rows) == 0 {
		return owners, err
	}
	return owners, e.folder.DB.Update(ctx, func(tx casework.Tx) error {
		for _, r := range rows {
			if err := tx.Delete(r.table, r.owner, r.id); err != nil {
				return err
			}
		}
		return nil
	})
}

// lettersBeside are the letters about handoffs that lie under keys of their own.
func lettersBeside(tx casework.Tx, about []casework.HandoffID) (owners []string, err error) {
	err = tx.Each(table.LetterCards, casework.NodeOwner, "", func(id string, decode func(any) error) (bool, error) {
		var k letter.CardRow
		err := decode(&k)
		if k.Owner == id && slices.Contains(about, k.Handoff) {
			owners = append(owners, id)
		}
		return true, err
	})
	return owners, err
}

// mentionTests returns, for each table that may hold leftovers, a test whether a row
// mentions one of the marks.
func mentionTests(marks []string) map[table.Name]func(decode func(any) error) (bool, error) {
	marked := func(s string) bool {
		return slices.ContainsFunc(marks, func(m string) bool { return strings.Contains(s, m) })
	}
	return map[table.Name]func(func(any) error) (bool, error){
		table.Drafts: func(decode func(any) error) (bool, error) {
			var d caseload.Draft
			err := decode(&d)
			yes := marked(d.Form)
			for _, values := range d.Fields {
				yes = yes || slices.ContainsFunc(values, marked)
			}
			return yes, err
		},
		table.SenderNumbers: func(decode func(any) error) (bool, error) {
			var id string
			err := decode(&id)
			return marked(id), err
		},
		table.Decisions: func(decode func(any) error) (bool, error) {
			var d casework.PairDecision
			err := decode(&d)
			return marked(string(d.Cases[0])) || marked(string(d.Cases[1])), err
		},
		table.Relations: func(decode func(any) error) (bool, error) {
			var r caseload.Relation
			err := decode(&r)
			return marked(string(r.Other)), err
		},
		table.InquiryIndex: func(decode func(any) error) (bool, error) {
			var q struct{ Case casework.CaseID }
			err := decode(&q)
			return marked(string(q.Case)), err
		},
		table.Replays: func(decode func(any) error) (bool, error) { // answers of REST, kept for a day
			var r struct {
				Path string
				Body []byte
			}
			err := decode(&r)
			return marked(r.Path) || slices.ContainsFunc(marks, func(m string) bool { return bytes.Contains(r.Body, []byte(m)) }), err
		},
	}
}
