package workshop

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// A DeviceRequest puts a device on the list.
type DeviceRequest struct {
	Device   string           `json:"device" doc:"A standard name such as kursi_roda, or lainnya"`
	Measures string           `json:"measures,omitempty" doc:"What the workshop must know; no name"`
	Day      domain.Day       `json:"day,omitempty" doc:"When it was asked for; today if left out"`
	To       domain.BalaiCode `json:"to,omitempty" doc:"Order it from the workshop of this balai"`
}

func itemOf(device string) string { return strings.ReplaceAll(device, "_", " ") }

// Ask adds a device to a case that by works with.
func (s *Service) Ask(ctx context.Context, by domain.Actor, id domain.CaseID, in DeviceRequest) (d Device, err error) {
	err = s.cfg.Write(ctx, by, access.RunWorkshop, "provision", func(tx *domain.GuardedTx) error {
		c, err := openToAdd(tx, id)
		if err != nil {
			return err
		}
		day := cmp.Or(in.Day, s.cfg.Today())
		j := job{of: &c, provision: provision{Case: id, Data: care.Provision{
			Kind:  care.ProvisionAid,
			Item:  itemOf(in.Device),
			State: care.Asked,
			Since: day,
			Asked: day,
			Work:  care.Work{Measures: in.Measures},
		}}}
		var f domain.Checker
		f.OneOf("device", in.Device, care.Devices...)
		if in.Device == care.Other && domain.Visible(in.Measures) == "" {
			f.Addf("measures", "is missing")
		}
		s.checkPast(&f, day, "")
		if err := s.checkWork(tx, by, j, f); err != nil {
			return err
		}
		if d, err = s.save(tx, by, &j); err != nil || in.To == "" {
			return err
		}
		tx.Line.What = "device order"
		d, err = s.placeOrder(tx, by, j, in.To)
		return err
	})
	return d, err
}

// A DeviceChange is a step, new dates, new words, or several of these.
type DeviceChange struct {
	Step        string      `json:"step,omitempty" doc:"An earlier one takes back those after it"`
	Day         domain.Day  `json:"day,omitempty" doc:"Of the step; today if left out"`
	Promised    *domain.Day `json:"promised,omitempty" doc:"Day of delivery"`
	Appointment *domain.Day `json:"appointment,omitempty" doc:"For the next step; a step ends it"`
	Hour        string      `json:"hour,omitempty" doc:"Of the appointment: 09:30"`
	Measures    *string     `json:"measures,omitempty"`
	Note        *string     `json:"note,omitempty" doc:"A step ends the note before; batal needs one"`
}

func (s *Service) apply(p care.Provision, in DeviceChange) (_ care.Provision, f domain.Checker) {
	if in.Step != "" {
		steps := append(slices.Clone(care.DeviceSteps), care.Cancelled)
		f.OneOf("step", in.Step, steps...)
		var before domain.Day
		for _, step := range steps[:max(0, slices.Index(steps, in.Step))] {
			before = max(before, p.DayOf(step))
		}
		day := cmp.Or(in.Day, s.cfg.Today())
		s.checkPast(&f, day, before)
		if len(f) == 0 {
			p = p.AtStep(in.Step, day)
			p.Work.Appointment, p.Work.Hour, p.Work.Note = "", "", ""
		}
	}
	w := &p.Work
	w.Promised = *cmp.Or(in.Promised, &w.Promised)
	w.Measures, w.Note = *cmp.Or(in.Measures, &w.Measures), *cmp.Or(in.Note, &w.Note)
	if in.Appointment != nil {
		day, hour := *in.Appointment, strings.Replace(in.Hour, ".", ":", 1)
		if (day != w.Appointment || hour != w.Hour) && s.isOver(day, hour) {
			f.Addf("appointment", "is over already")
		}
		w.Appointment, w.Hour = day, hour
	}
	if in.Hour != "" && (in.Appointment == nil || w.Appointment == "") {
		f.Addf("appointment", "is missing")
	}
	if in.Step == care.Cancelled && domain.Visible(w.Note) == "" {
		f.Addf("note", "is missing")
	}
	f.InOrder("promised", p.DayOf(care.Asked), w.Promised)
	f.InOrder("appointment", p.DayOf(care.Asked), w.Appointment)
	return p, f
}

// isOver reports whether the time of an appointment has passed. Without an hour it lasts the day.
func (s *Service) isOver(day domain.Day, hour string) bool {
	if at, err := time.ParseInLocation("2006-01-02 15:04", string(day)+" "+hour, s.cfg.Zone); err == nil {
		return at.Before(s.cfg.Now().Truncate(time.Minute))
	}
	return day.Valid() && day < s.cfg.Today()
}

// Change records what became of a device that by saw at version. If another balai ordered
// it, that balai hears of it.
func (s *Service) Change(ctx context.Context, by domain.Actor, id care.ID, version uint64, in DeviceChange) (d Device, err error) {
	if err := s.cfg.ViewImpersonal(s.catchUp); err != nil {
		return d, err
	}
	by.TakesBack = in == DeviceChange{Step: care.Cancelled, Day: in.Day, Note: in.Note}
	err = s.cfg.Write(ctx, by, access.RunWorkshop, "provision", func(tx *domain.GuardedTx) error {
		j, err := s.jobToChange(tx, id, version)
		if err != nil {
			return err
		}
		tx.Line.Case = j.Case
		if j.of == nil && !j.Data.IsAwaited() {
			return errEnded
		}
		var f domain.Checker
		j.Data, f = s.apply(j.Data, in)
		if err := s.checkWork(tx, by, j, f); err != nil {
			return err
		}
		switch order := &j.Data.Order; {
		case j.of == nil:
		case IsOpen(*order) && j.Data.IsAwaited():
			return domain.Conflict.Because("the workshop of %s records the steps until it sends the device", order.Balai)
		case IsOpen(*order):
			order.State, err = Withdrawn, s.withdraw(tx, *order)
		case order.State != Sent: // the work goes on here
			*order = care.DeviceOrder{}
		}
		if err == nil {
			d, err = s.save(tx, by, &j)
		}
		if access.ClosedForReview(tx, j.of.Unopened()) {
			d = Device{ID: d.ID}
		}
		return err
	})
	return stored.ZeroOnError(d, err)
}

var errEnded = domain.Conflict.Because("this device is no longer awaited")

func (s *Service) jobToChange(tx *domain.GuardedTx, id care.ID, version uint64) (job, error) {
	j, err := s.findJob(tx, id)
	if err == nil && j.Version != version {
		err = domain.Conflict.Because("someone else changed this meanwhile")
	}
	return j, err
}

func (s *Service) save(tx domain.Tx, by domain.Actor, j *job) (Device, error) {
	promises, err := PromisesOf(tx)
	switch {
	case err != nil:
	case j.of != nil:
		err = s.cfg.Cases.SaveProvision(tx, by.User, &j.provision)
	default:
		j.Version, j.By = j.Version+1, by.User
		if j.order.Data.Work.Measures != j.Data.Work.Measures {
			j.order.MeasuresAt = s.after(j.order.MeasuresAt)
		}
		j.order.Record = j.provision
		err = s.saveOrder(tx, j.order)
	}
	if err != nil {
		return Device{}, err
	}
	return s.device(tx, by, *j, promises)
}

var longNumber = regexp.MustCompile(`\d{10}`) // a NIK or a telephone number

// checkWork returns the faults f with those of j. People without the case read measures and
// note, so these must not name the person. Only whoever may know the name is checked for
// it: to anybody else a refusal would confirm a guess.
func (s *Service) checkWork(tx domain.Tx, by domain.Actor, j job, f domain.Checker) error {
	var names []string
	if j.of != nil && s.authorizer.MayName(tx, by, j.of) {
		p, err := domain.PersonFor(tx, s.authorizer, by, *j.of)
		if err != nil {
			return err
		}
		names = wordsOf(p.Value(domain.DetailName))
	}
	isName := func(word string) bool { return len(word) > 2 && slices.Contains(names, word) }
	check := func(field, text string) {
		if longNumber.MatchString(text) || slices.ContainsFunc(wordsOf(text), isName) {
			f.Addf(field, "must not hold the name or a number of the person: others read it")
		}
	}
	check("measures", j.Data.Work.Measures)
	check("note", j.Data.Work.Note)
	return domain.JoinFieldErrors(append(f, j.Data.Work.Check()...)...)
}

func wordsOf(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) })
}
