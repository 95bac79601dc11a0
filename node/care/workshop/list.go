package workshop

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/paging"
	"serasi/node/platform/access"
)

// A Device is one line of the list, as its reader may see it.
type Device struct {
	ID        care.ID `json:"id"`
	Version   uint64  `json:"version"`
	Reference string  `json:"reference" doc:"For the label and the telephone; the same at both ends of an order"`
	Recipient
	Lead   domain.UserID `json:"lead,omitempty" doc:"The social worker"`
	Device string        `json:"device" doc:"Its standard name"`
	Item   string        `json:"item,omitempty" doc:"As the case calls it; only with a name"`
	Step   string        `json:"step" doc:"diminta, diukur, dibuat, dicoba, diserahkan or batal"`
	Asked  domain.Day    `json:"asked"`
	care.Work
	Ended   domain.Day       `json:"ended,omitempty" doc:"When it was handed over or cancelled"`
	Due     domain.Day       `json:"due"`
	Late    bool             `json:"late,omitempty"`
	Order   care.DeviceOrder `json:"order,omitzero" doc:"If it was ordered from another balai"`
	For     domain.BalaiCode `json:"for,omitempty" doc:"The balai that ordered it here"`
	Unheard bool             `json:"unheard,omitempty" doc:"That balai did not get the last news"`
	Stopped string           `json:"stopped,omitempty" doc:"Why its order ended by itself: gone if that balai is no member any more, forgotten if it no longer has the order"`
}

// Reference is the short name of a device, which says nothing of its case.
func Reference(r care.Record[care.Provision]) string {
	id := string(r.ID)
	if order := r.Data.Order; order.ID != "" && order.State != Withdrawn {
		id = order.ID
	}
	return "AB-" + strings.ToUpper(id[max(0, len(id)-6):])
}

func (s *Service) device(tx domain.Tx, by domain.Actor, j job, promises Promises) (d Device, err error) {
	p := j.Data
	d = Device{
		ID:        j.ID,
		Version:   j.Version,
		Reference: Reference(j.provision),
		Device:    p.Device(),
		Step:      p.Step(),
		Asked:     p.DayOf(care.Asked),
		Work:      p.Work,
		Due:       promises.Due(p),
	}
	d.Made, d.Late = p.DayOf(care.Made), p.IsAwaited() && d.Due < s.cfg.Today()
	if !p.IsAwaited() {
		d.Ended = p.Since
	}
	if j.of == nil {
		d.For, d.Age, d.Sex, d.Unheard = j.Balai, j.order.AgeBand, j.order.Sex, j.order.Unheard
		d.Stopped = j.order.Stopped
		return d, nil
	}
	d.Lead, d.Order = j.of.Lead, p.Order
	if d.Recipient, err = s.recipient(tx, by, *j.of); d.Case != "" {
		d.Item = p.Item
	}
	return d, err
}

// Device returns one device. The error is Forbidden or NotFound.
func (s *Service) Device(ctx context.Context, by domain.Actor, id care.ID) (d Device, err error) {
	err = s.cfg.ForReading().Read(ctx, by, access.RunWorkshop, "workshop", func(tx *domain.GuardedTx) error {
		if err := s.catchUp(tx); err != nil {
			return err
		}
		j, err := s.findJob(tx, id)
		if err != nil {
			return err
		}
		promises, err := PromisesOf(tx)
		if err == nil {
			d, err = s.device(tx, by, j, promises)
		}
		return err
	})
	return d, err
}

// The filters of the list beside the steps. They show awaited devices only.
const (
	Awaited   = "semua"
	Late      = "terlambat"
	ForOthers = "pesanan"
	Elsewhere = "dipesan"
)

// A Query asks for a part of the list.
type Query struct {
	Show   string // a step, care.Cancelled, one of care.Devices, or a filter; "": Awaited
	Cursor string
	Limit  int // 0: all
}

// A DeviceList is a page of the list, whoever has waited longest first.
type DeviceList struct {
	Items  []Device       `json:"items"`
	Next   string         `json:"next,omitempty"`
	Counts map[string]int `json:"counts" doc:"How many each value of show would list"`
	Total  int            `json:"total,omitempty" doc:"How many all pages have together"`
}

// filters returns the values of Query.Show that list j.
func (j job) filters(promises Promises, today domain.Day) []string {
	all := []string{j.Data.Step()}
	if !j.Data.IsAwaited() {
		return all
	}
	if promises.Due(j.Data) < today {
		all = append(all, Late)
	}
	if j.of == nil {
		all = append(all, ForOthers)
	} else if IsOpen(j.Data.Order) {
		all = append(all, Elsewhere)
	}
	return append(all, Awaited, j.Data.Device())
}

func (j job) sortKey() paging.Key {
	return paging.By.Text(string(j.Data.DayOf(care.Asked))).Text(string(j.ID))
}

// List returns the devices of all cases that are not secret to by, and those ordered here.
func (s *Service) List(ctx context.Context, by domain.Actor, q Query) (DeviceList, error) {
	list := DeviceList{Counts: map[string]int{}}
	q.Show = cmp.Or(q.Show, Awaited)
	err := s.cfg.ForReading().Read(ctx, by, access.RunWorkshop, "workshop", func(tx *domain.GuardedTx) error {
		var f domain.Checker
		filters := []string{care.Cancelled, Awaited, Late, ForOthers, Elsewhere}
		f.OneOf("show", q.Show, slices.Concat(care.DeviceSteps, filters, care.Devices)...)
		promises, err := PromisesOf(tx)
		if err := cmp.Or(err, domain.JoinFieldErrors(f...)); err != nil {
			return err
		}
		if err := s.catchUp(tx); err != nil {
			return err
		}
		jobs, err := s.jobs(tx, openFor(tx, access.RunWorkshop))
		if err != nil {
			return err
		}
		var shown []job
		for _, j := range jobs {
			for _, filter := range j.filters(promises, s.cfg.Today()) {
				if list.Counts[filter]++; filter == q.Show {
					shown = append(shown, j)
				}
			}
		}
		cut, bad := paging.Cut(shown, job.sortKey, q.Cursor, q.Limit)
		page, err := paging.Map(cut, func(j job) (Device, error) { return s.device(tx, by, j, promises) })
		list.Items, list.Next, list.Total = page.Items, page.Next, page.Total
		return cmp.Or(bad, err)
	})
	return list, err
}

// Table returns the whole list to be taken away. It has no names and no free text.
func (s *Service) Table(ctx context.Context, by domain.Actor, show string, lang domain.Language) (paging.Table, error) {
	t := paging.New("bengkel", lang,
		"Kode|Kasus|Alat|Langkah|Untuk balai|Dipesan di|Diminta|Diukur|Dibuat|Dicoba|Selesai|Dijanjikan|Janji temu",
		"Reference|Case|Device|Step|For balai|Ordered at|Asked|Measured|Made|Fitted|Ended|Promised|Appointment")
	list, err := s.List(ctx, by, Query{Show: show})
	for _, d := range list.Items {
		t.Rows = append(t.Rows, append(
			[]string{d.Reference, d.Number, inWords(d.Device, lang), inWords(d.Step, lang), string(d.For), string(d.Order.Balai)},
			domain.StringsOf(d.Asked, d.Measured, d.Made, d.Fitted, d.Ended, d.Due, d.Appointment)...))
	}
	return t, err
}
