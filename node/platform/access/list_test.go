package access_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// page is all seqs of all pages of a filter, and the size of the longest page.
func page(t *testing.T, m *memory, f access.Filter, limit int) (seqs []uint64, longest int) {
	t.Helper()
	cursor := ""
	for {
		lines, next, err := access.AuditTrail{}.List(m, f, cursor, limit)
		if err != nil {
			t.Fatal(err)
		}
		longest = max(longest, len(lines))
		for _, l := range lines {
			seqs = append(seqs, l.Seq)
		}
		if next == "" {
			return seqs, longest
		}
		if next == cursor {
			t.Fatalf("page after %q does not move on", cursor)
		}
		cursor = next
	}
}

// aTrail has eight lines; the cases c1 (lead u1, unit anak) and c2 (unit lansia,
// secret) are here, c3 is not.
func aTrail(t *testing.T) *memory {
	t.Helper()
	m := newMemory()
	err := m.Update(t.Context(), func(tx domain.Tx) error {
		for _, c := range []domain.Case{
			{ID: "c1", Lead: "u1", Unit: "anak", State: domain.Open},
			{ID: "c2", Lead: "u2", Unit: "lansia", State: domain.Open, Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}},
		} {
			if err := tx.Put(table.Cases, string(c.ID), string(c.ID), c); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for i, l := range []domain.AuditEntry{
		{User: "u1", Case: "c1", Outcome: domain.Done},   // 1
		{User: "u2", Case: "c1", Outcome: domain.Denied}, // 2
		{User: "u2", Case: "c2", Outcome: domain.Done},   // 3
		{User: "u1", Case: "c2", Outcome: domain.Denied}, // 4
		{User: "u3", Outcome: domain.Done},               // 5: of no case
		{User: "u3", Case: "c3", Outcome: domain.Denied}, // 6: of a case that is not here
		{User: "u1", Outcome: domain.Done},               // 7
		{User: "u3", Case: "c1", Outcome: domain.Done},   // 8
	} {
		l.At, l.Act = monday.Add(time.Duration(i)*time.Hour), "read case"
		record(t, m, l)
	}
	return m
}

func TestListOfTheTrail(t *testing.T) {
	m := aTrail(t)
	tests := map[string]struct {
		f    access.Filter
		want []uint64
	}{
		"all":                   {access.Filter{}, []uint64{8, 7, 6, 5, 4, 3, 2, 1}},
		"one user":              {access.Filter{User: "u1"}, []uint64{7, 4, 1}},
		"one case":              {access.Filter{Case: "c1"}, []uint64{8, 2, 1}},
		"one case, one user":    {access.Filter{Case: "c1", User: "u2"}, []uint64{2}},
		"from a moment":         {access.Filter{From: monday.Add(6 * time.Hour)}, []uint64{8, 7}},
		"until before a moment": {access.Filter{To: monday.Add(2 * time.Hour)}, []uint64{2, 1}},
		"nobody":                {access.Filter{User: "u9"}, nil},
		"no such case":          {access.Filter{Case: "c9"}, nil},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			for _, limit := range []int{0, 1, 2, 3, 8, 1000} {
				got, longest := page(t, m, tt.f, limit)
				if !slices.Equal(got, tt.want) {
					t.Errorf("limit %d: %v, want %v", limit, got, tt.want)
				}
				if limit > 0 && longest > limit {
					t.Errorf("a page of %d, limit %d", longest, limit)
				}
			}
		})
	}
	lines, next, err := access.CaseTrail{Store: m}.OfCase("c1", "", 2)
	if err != nil || len(lines) != 2 || lines[0].Seq != 8 || next == "" {
		t.Errorf("of a case: %v, next %q, %v", lines, next, err)
	}
	_, _, err = access.CaseTrail{Store: m}.OfCase("", "", 2)
	wants(t, "of no case", err, domain.NotFound)
	for _, cursor := range []string{"x", "1", "0000000000000000", "ffffffffffffffff", "000000000000000A"} {
		_, _, err := access.AuditTrail{}.List(m, access.Filter{}, cursor, 5)
		wants(t, "cursor "+cursor, err, domain.Invalid)
	}
}

// countedViews tells how many views a search has opened.
type countedViews struct {
	domain.Store
	views int
}

func (c *countedViews) View(read func(domain.Tx) error) error {
	c.views++
	return c.Store.View(read)
}

func TestASearchReturnsRareMatchesAndNoEmptyPage(t *testing.T) {
	m := newMemory()
	rare := domain.AuditEntry{User: "rare", Act: "sign in"}
	record(t, m, domain.AuditEntry{User: "other", Act: "sign in"}, rare, rare)
	record(t, m, some(4999, "")...) // the first view ends between the two matches
	store := &countedViews{Store: m}
	lines, next, err := access.AuditTrail{}.List(store, access.Filter{User: "rare"}, "", 2)
	if err != nil {
		t.Fatal(err)
	}
	if len(lines) != 2 || lines[0].Seq != 3 || lines[1].Seq != 2 {
		t.Errorf("the first page has %v, want the lines 3 and 2", lines)
	}
	if next != "" {
		t.Errorf("the cursor %q leads to an empty page", next)
	}
	if store.views != 2 {
		t.Errorf("5,002 lines were read in %d views, want 2", store.views)
	}
	if seqs, _ := page(t, m, access.Filter{User: "rare"}, 1); !slices.Equal(seqs, []uint64{3, 2}) {
		t.Errorf("pages of one line have %v, want 3 and 2", seqs)
	}
}

func TestWhoSeesWhatOfTheTrail(t *testing.T) {
	m := aTrail(t)
	all := []uint64{8, 7, 6, 5, 4, 3, 2, 1}
	tests := map[string]struct {
		by   domain.Actor
		f    access.Filter
		want []uint64
		kind domain.ErrorKind
	}{
		"auditor":                {by: domain.Actor{User: "u9", Roles: []domain.Role{domain.Auditor}}, want: all},
		"ppdp":                   {by: domain.Actor{User: "u9", Roles: []domain.Role{domain.DPO}}, want: all},
		"head without the grant": {by: domain.Actor{User: "u9", Roles: []domain.Role{domain.Head}}, want: []uint64{8, 7, 6, 5, 2, 1}},
		"head with it": {
			by: domain.Actor{User: "u9", Roles: []domain.Role{domain.Head}, Grants: []domain.ConfidentialityGroup{domain.SecretHIV}}, want: all,
		},
		"worker: own, and own cases":  {by: domain.Actor{User: "u1", Roles: []domain.Role{domain.Worker}}, want: []uint64{8, 7, 4, 2, 1}},
		"worker asks for the case":    {by: domain.Actor{User: "u1", Roles: []domain.Role{domain.Worker}}, f: access.Filter{Case: "c1"}, want: []uint64{8, 2, 1}},
		"worker, a case of others":    {by: domain.Actor{User: "u1", Roles: []domain.Role{domain.Worker}}, f: access.Filter{Case: "c2"}, want: []uint64{4}},
		"supervisor of the unit":      {by: domain.Actor{User: "u3", Unit: "anak", Roles: []domain.Role{domain.Supervisor}}, want: []uint64{8, 6, 5, 2, 1}},
		"supervisor, a secret case":   {by: domain.Actor{User: "u9", Unit: "lansia", Roles: []domain.Role{domain.Supervisor}}, want: nil},
		"front desk: own":             {by: domain.Actor{User: "u3", Roles: []domain.Role{domain.FrontDesk}}, want: []uint64{8, 6, 5}},
		"front desk asks for another": {by: domain.Actor{User: "u3", Roles: []domain.Role{domain.FrontDesk}}, f: access.Filter{User: "u1"}, want: nil},
		"admin it":                    {by: domain.Actor{User: "u1", Roles: []domain.Role{domain.AdminIT}}, kind: domain.Forbidden},
		"nobody":                      {by: domain.Actor{Roles: []domain.Role{domain.Auditor}}, kind: domain.Unknown},
		"a token that is not there":   {by: domain.Actor{User: "u1", Token: "t", Roles: []domain.Role{domain.Auditor}}, kind: domain.Unknown},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			var f access.Filter
			err := m.View(func(tx domain.Tx) error {
				var err error
				f, err = access.Authorizer{}.Narrow(tx, tt.by, tt.f)
				return err
			})
			wants(t, "narrow", err, tt.kind)
			if err != nil {
				return
			}
			if got, _ := page(t, m, f, 3); !slices.Equal(got, tt.want) {
				t.Errorf("%v, want %v", got, tt.want)
			}
		})
	}
}
