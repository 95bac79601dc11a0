package workshop

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/referrals/directory"
)

const (
	promisesRow = "promises"
	// usualDays is the time for a device of which the balai has promised nothing.
	usualDays = 60
)

// A Promise says that the workshop makes a device, for other balai too, and how quickly.
type Promise struct {
	Device string `json:"device"`
	Days   int    `json:"days"`
}

// Promises are all that a workshop makes.
type Promises struct {
	Items   []Promise `json:"items"`
	Version uint64    `json:"version,omitempty" readOnly:"true"`
}

var workshopPromisesTable = stored.Table[Promises]{Name: table.WorkshopPromises}

// PromisesOf reads the promises of this balai.
func PromisesOf(tx domain.Tx) (Promises, error) {
	return workshopPromisesTable.Row(tx, domain.NodeOwner, promisesRow)
}

// DaysFor returns 0 for a device that the workshop does not make.
func (p Promises) DaysFor(device string) int {
	promise, _ := domain.First(p.Items, func(x Promise) bool { return x.Device == device })
	return promise.Days
}

// Due returns the day by which a device is to be handed over.
func (p Promises) Due(d care.Provision) domain.Day {
	return cmp.Or(d.Work.Promised, d.DayOf(care.Asked).Plus(cmp.Or(p.DaysFor(d.Device()), usualDays)))
}

// Promises returns what the workshop makes.
func (s *Service) Promises(_ context.Context, by domain.Actor) (p Promises, err error) {
	err = s.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		if err = s.authorizer.Check(tx, by, domain.ReadStatus, nil); err == nil {
			p, err = PromisesOf(tx)
		}
		return err
	})
	return p, err
}

// SetPromises replaces the promises that by saw at version.
func (s *Service) SetPromises(ctx context.Context, by domain.Actor, version uint64, p Promises) (Promises, error) {
	p.Version = version + 1
	return p, s.cfg.Write(ctx, by, domain.SetUp, "workshop", func(tx *domain.GuardedTx) error {
		var f domain.Checker
		for i, promise := range p.Items[:min(len(p.Items), len(care.Devices)+1)] { // one more is sure to be a fault
			at := domain.IndexedFieldName("items", i)
			f.OneOf(at+".device", promise.Device, care.Devices...)
			if (Promises{Items: p.Items[:i]}).DaysFor(promise.Device) != 0 {
				f.Addf(at+".device", "is there twice")
			}
			checkCount(&f, at+".days", promise.Days, 365)
		}
		was, err := PromisesOf(tx)
		if err := cmp.Or(err, domain.JoinFieldErrors(f...)); err != nil {
			return err
		}
		if was.Version != version {
			return domain.Stale(was, p)
		}
		return workshopPromisesTable.Put(tx, domain.NodeOwner, promisesRow, p)
	})
}

func checkCount(f *domain.Checker, field string, n, most int) {
	if n < 1 || n > most {
		f.Addf(field, "must be a number from 1 to %d", most)
	}
}

// A description is what Describe found, kept because the public page asks for it too.
type description struct {
	directory.Registers
	changes uint64
}

// Describe fills in the waiting lists and the courses for the directory.
func (s *Service) Describe(r *directory.Registers) error {
	return s.cfg.Store.View(func(tx domain.Tx) error {
		if err := s.catchUp(tx); err != nil {
			return err
		}
		_, changes := s.index.listedCases()
		d := s.described.Load()
		if d == nil || d.changes != changes {
			d = &description{changes: changes}
			tracker := rowcache.Track(tx)
			if err := s.index.follower.Derive(tracker, descriptionKey, func() error { return s.describe(tracker, d) }); err != nil {
				return err
			}
			s.described.Store(d)
		}
		r.Workshop, r.Courses = d.Workshop, d.Courses
		return nil
	})
}

func (s *Service) describe(tx domain.Tx, d *description) (err error) {
	rowcache.Expires(tx, s.cfg.Now().Truncate(time.Minute).Add(time.Minute)) // days pass
	if d.Workshop, err = s.queues(tx); err != nil {
		return err
	}
	d.Courses, err = s.openCourses(tx)
	return err
}

// queues leaves out secret cases: beside the list, a higher figure would betray them. The
// time is the promise, unless the devices of late took longer or those that wait already have.
func (s *Service) queues(tx domain.Tx) (list []directory.WorkshopQueue, err error) {
	promises, err := PromisesOf(tx)
	if err != nil || len(promises.Items) == 0 {
		return nil, err
	}
	jobs, err := s.jobs(tx, everyCase)
	waited, took := map[string][]int{}, map[string][]int{}
	for _, j := range jobs {
		p := j.Data
		device, began := p.Device(), p.DayOf(care.Asked)
		if j.of == nil {
			began = domain.DayOf(j.Written.In(s.cfg.Zone))
		}
		switch {
		case j.of != nil && (disclosure.Secret(tx, *j.of) || IsOpen(p.Order) || p.Order.State == Sent):
		case p.IsAwaited():
			waited[device] = append(waited[device], began.Until(s.cfg.Today()))
		case p.State == care.HandedOver:
			took[device] = append(took[device], began.Until(p.Since))
		}
	}
	for _, p := range promises.Items {
		days := max(p.Days, median(waited[p.Device]), median(took[p.Device]))
		list = append(list, directory.WorkshopQueue{Device: p.Device, Waiting: len(waited[p.Device]), Days: days})
	}
	return list, err
}

func median(days []int) int {
	if len(days) == 0 {
		return 0
	}
	slices.Sort(days)
	return days[(len(days)-1)/2]
}
