package outreach

import (
	"context"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/platform/access"
)

// The views of the two lists. The empty view has all.
var (
	TripViews   = []string{"open", "disaster", "closed"}
	PeopleViews = []string{"waiting", "urgent", "taken"}
)

// A Query asks for a page of one view.
type Query struct {
	View   string
	Cursor string
	Limit  int // 0: all
}

// A TripList is a page of trips: open ones first, then the newest.
type TripList struct {
	domain.Page[Trip]
	Counts map[string]int `json:"counts" doc:"For each view, and for all"`
}

// A PeopleList is a page of the people met: the urgent first, then others who wait.
type PeopleList struct {
	domain.Page[PersonMet]
	Counts map[string]int `json:"counts" doc:"For each view, and for all"`
}

func (t Trip) inView(view string) bool {
	if view == "disaster" {
		return t.VictimCategory() != ""
	}
	return (view == "closed") == (t.Closed != "")
}

func (p PersonMet) inView(view string) bool {
	if view == "urgent" {
		return p.Waits() && p.Urgent
	}
	return (view == "waiting") == p.Waits()
}

func (t Trip) sortKey() paging.Key {
	return paging.By.First(t.inView("open")).TextDown(string(t.Day)).Text(t.ID)
}

func (p PersonMet) sortKey() paging.Key {
	return paging.By.First(p.inView("urgent")).First(p.Waits()).Text(p.Number)
}

type viewable interface {
	inView(string) bool
	sortKey() paging.Key
}

func pageOf[T viewable](all []T, views []string, q Query) (page domain.Page[T], counts map[string]int, err error) {
	var f domain.Checker
	if f.OneOfOrEmpty("view", q.View, views...); len(f) > 0 {
		return page, nil, domain.JoinFieldErrors(f...)
	}
	counts = map[string]int{"all": len(all)}
	for _, item := range all {
		for _, view := range views {
			if item.inView(view) {
				counts[view]++
			}
		}
		if q.View == "" || item.inView(q.View) {
			page.Items = append(page.Items, item)
		}
	}
	page, err = paging.Cut(page.Items, T.sortKey, q.Cursor, q.Limit)
	return page, counts, err
}

// read gives out what f has found only once the audit line is durable. A token that may only read is enough.
func read[T any](ctx context.Context, s *Service, by domain.Actor, what string, f func(*domain.GuardedTx, *T) error) (T, error) {
	var found, nothing T
	err := s.cfg.ForReading().Read(ctx, by, access.Outreach, what, func(r *domain.GuardedTx) error { return f(r, &found) })
	if err != nil {
		return nothing, err
	}
	return found, nil
}

// Trips lists the trips of this balai, and those to which it was invited.
func (s *Service) Trips(ctx context.Context, by domain.Actor, q Query) (TripList, error) {
	return read(ctx, s, by, "read trips", func(r *domain.GuardedTx, list *TripList) error {
		all, err := TripsTable.Rows(r, domain.NodeOwner)
		if err != nil {
			return err
		}
		list.Page, list.Counts, err = pageOf(all, TripViews, q)
		return err
	})
}

// Trip returns one trip without its people.
func (s *Service) Trip(ctx context.Context, by domain.Actor, id string) (Trip, error) {
	return read(ctx, s, by, auditWords("read trip", id), func(r *domain.GuardedTx, trip *Trip) error {
		t, err := loadTrip(r, id)
		*trip = t.Trip
		return err
	})
}

// People lists who was met on a trip that is open to by.
func (s *Service) People(ctx context.Context, by domain.Actor, id string, q Query) (PeopleList, error) {
	return read(ctx, s, by, auditWords("read people met", id), func(r *domain.GuardedTx, list *PeopleList) error {
		t, err := loadTripFor(r, by, id)
		if err != nil {
			return err
		}
		rows, err := t.people(r)
		if err != nil {
			return err
		}
		all := make([]PersonMet, len(rows))
		for i, p := range rows {
			all[i] = p.PersonMet
		}
		list.Page, list.Counts, err = pageOf(all, PeopleViews, q)
		for i := 0; err == nil && i < len(list.Items); i++ {
			list.Items[i], err = shown(r, list.Items[i])
		}
		return err
	})
}

// Person returns one line of a list, and its trip.
func (s *Service) Person(ctx context.Context, by domain.Actor, id, number string) (Trip, PersonMet, error) {
	var t tripRow
	p, err := read(ctx, s, by, auditWords("read people met", id), func(r *domain.GuardedTx, p *PersonMet) (err error) {
		if t, err = loadTripFor(r, by, id); err != nil {
			return err
		}
		row, err := t.person(r, number)
		if err == nil {
			*p, err = shown(r, row.PersonMet)
		}
		return err
	})
	return t.Trip, p, err
}

// shown names the case of a line only to whoever may read it. To all others a secret case, an erased
// one and none look the same.
func shown(r *domain.GuardedTx, p PersonMet) (PersonMet, error) {
	if p = p.told(); p.Case == "" {
		return p, nil
	}
	c, _, err := r.Listed(domain.ReadCase, p.Case)
	p.Case, p.CaseNumber = c.ID, c.Number
	return p, err
}

// TripsTable is a view of Trips to take away.
func (s *Service) TripsTable(ctx context.Context, by domain.Actor, view string, lang domain.Language) (paging.Table, error) {
	list, err := s.Trips(ctx, by, Query{View: view})
	out := paging.New("penjangkauan", lang,
		"Mulai|Sampai|Jenis|Tempat|Balai|Ditemui|Menunggu|Ditutup", "From|Until|Kind|Place|Balai|Met|Waiting|Closed")
	for _, t := range list.Items {
		out.Rows = append(out.Rows, []string{
			string(t.Day), string(t.LastDay()), Label(t.Kind).In(lang), t.Place, domain.JoinCodes(t.allBalai()),
			strconv.Itoa(t.Met), strconv.Itoa(t.Waiting), string(t.Closed),
		})
	}
	return out, err
}

// PeopleTable is a view of People to take away, without names and whereabouts.
func (s *Service) PeopleTable(ctx context.Context, by domain.Actor, id, view string, lang domain.Language) (paging.Table, error) {
	list, err := s.People(ctx, by, id, Query{View: view})
	out := paging.New("ditemui", lang, "Nomor|Jenis kelamin|Umur|Kebutuhan|Ditangani", "Number|Sex|Age|Need|Taken on by")
	for _, p := range list.Items {
		out.Rows = append(out.Rows, []string{p.Number, p.Sex, p.Age, Label(p.Need).In(lang), domain.JoinCodes(p.TakenBy)})
	}
	return out, err
}

// Label is what people call one of Kinds or Needs.
func Label(code string) domain.Label { return labels[code] }

var labels = map[string]domain.Label{
	"visit":        {ID: "Kunjungan (UPSK)", EN: "Planned visit"},
	"response":     {ID: "Respon cepat (TRC)", EN: "Quick response"},
	"natural":      {ID: "Bencana alam", EN: "Natural disaster"},
	"social":       {ID: "Bencana sosial", EN: "Social disaster"},
	"basic":        {ID: "Makanan dan pakaian", EN: "Food and clothing"},
	"shelter":      {ID: "Tempat tinggal", EN: "Shelter"},
	"health":       {ID: "Kesehatan", EN: "Health care"},
	"psychosocial": {ID: "Dukungan psikososial", EN: "Psychosocial support"},
	"device":       {ID: "Alat bantu", EN: "Assistive device"},
	"family":       {ID: "Mencari keluarga", EN: "Finding family"},
	"papers":       {ID: "Dokumen", EN: "Papers"},
	"other":        {ID: "Lainnya", EN: "Something else"},
}
