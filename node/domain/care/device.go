package care

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

// Other is the code of a device or a trade without a standard name.
const Other = "lainnya"

// The standard names of devices and of trades. They are stored and travel: add, never rename.
var (
	Devices = []string{
		"kursi_roda", "kaki_palsu", "tangan_palsu", "ortosis", "kruk", "tongkat", "walker", "alat_bantu_dengar", Other,
	}
	Trades = []string{
		"menjahit", "otomotif", "barista", "tata_rias", "tata_boga", "komputer", "elektronik", "pertukangan",
		"kerajinan", "pertanian", "pijat", Other,
	}
)

// The steps of a device. Measured and Fitted are no states of a Provision, because an older
// node would refuse a file with them: their days stand in Work, which it ignores.
const (
	Asked      = "diminta"
	Measured   = "diukur"
	Made       = "dibuat"
	Fitted     = "dicoba"
	HandedOver = "diserahkan"
	Cancelled  = "batal"
)

// DeviceSteps are the steps in their order.
var DeviceSteps = []string{Asked, Measured, Made, Fitted, HandedOver}

// Work is what a workshop records about a device.
type Work struct {
	Measured    domain.Day `json:"measured,omitempty"`
	Made        domain.Day `json:"made,omitempty"`
	Fitted      domain.Day `json:"fitted,omitempty"`
	Promised    domain.Day `json:"promised,omitempty" doc:"Day of delivery, if it is not the usual one"`
	Appointment domain.Day `json:"appointment,omitempty" doc:"For the next step"`
	Hour        string     `json:"hour,omitempty" doc:"Of the appointment: 09:30"`
	Measures    string     `json:"measures,omitempty"`
	Note        string     `json:"note,omitempty"`
}

// Check returns what is wrong with w.
func (w Work) Check() []domain.FieldError {
	var f domain.Checker
	f.Day("measured", w.Measured)
	f.Day("made", w.Made)
	f.Day("fitted", w.Fitted)
	f.Day("promised", w.Promised)
	f.Day("appointment", w.Appointment)
	if _, err := time.Parse("15:04", w.Hour); w.Hour != "" && err != nil {
		f.Addf("hour", "is not an hour such as 09:30")
	}
	f.Text("measures", w.Measures, domain.MaxValue)
	f.Text("note", w.Note, domain.MaxValue)
	return f
}

// A DeviceOrder says that the workshop of another balai was asked to make a device.
type DeviceOrder struct {
	ID    string           `json:"id"`
	Balai domain.BalaiCode `json:"balai"`
	State string           `json:"state" doc:"queued, taken, sent, declined, unsupported, expired, withdrawn or gone"`
}

// checkKept checks the fields that the node keeps, for a file from another balai.
func (p Provision) checkKept(f *domain.Checker) {
	f.Within("workshop", p.Work.Check())
	f.Day("passed", p.Passed)
	f.ID("course", string(p.Course))
	f.ID("continues", string(p.Continues))
	if p.Order != (DeviceOrder{}) {
		f.NeedID("order.id", p.Order.ID)
		f.NeedBalai("order.balai", p.Order.Balai)
		f.Text("order.state", p.Order.State, domain.MaxValue)
	}
}

// Keeping returns p, which somebody typed over was, with the fields that the node keeps.
func (p Provision) Keeping(was Provision) Provision {
	p.Asked = cmp.Or(p.Asked, was.Asked) // the waiting list is sorted by it
	p.Work, p.Order, p.Course, p.Continues = was.Work, was.Order, was.Course, was.Continues
	p.Passed = was.WithResult(p.State, p.Since).Passed
	switch p.State {
	case Asked:
		p.Work.Made, p.Work.Fitted = "", ""
	case HandedOver, Cancelled:
		p.Work.Made = was.DayOf(Made)
	}
	return p
}

// Device returns the standard name that comes first in the words of p.Item, or Other.
func (p Provision) Device() string {
	item := strings.Join(strings.Fields(strings.ToLower(p.Item)), "_")
	device, first := Other, len(item)
	for _, code := range Devices {
		if at := strings.Index(item, code); at >= 0 && at < first {
			device, first = code, at
		}
	}
	return device
}

// IsAwaited reports whether p is a device that somebody still waits for.
func (p Provision) IsAwaited() bool {
	return p.Kind == ProvisionAid && (p.State == Asked || p.State == Made)
}

// Step returns the last step that a device has reached, or Cancelled.
func (p Provision) Step() string {
	switch {
	case p.State == Asked && p.Work.Measured != "":
		return Measured
	case p.State == Made && p.Work.Fitted != "":
		return Fitted
	}
	return p.State
}

// DayOf returns the day of a step, or "" if it was skipped or lies ahead.
func (p Provision) DayOf(step string) domain.Day {
	switch step {
	case Asked:
		return cmp.Or(p.Asked, p.Since)
	case Measured:
		return p.Work.Measured
	case Fitted:
		return p.Work.Fitted
	case p.State:
		return p.Since
	case Made:
		return p.Work.Made
	}
	return ""
}

// AtStep returns p as it is after a step on a day. An earlier step takes back the later
// ones: a device that does not fit is measured again.
func (p Provision) AtStep(step string, day domain.Day) Provision {
	w := &p.Work
	p.Asked, w.Made = p.DayOf(Asked), p.DayOf(Made)
	p.State, p.Since = step, day
	switch step {
	case Asked:
		p.Since, w.Measured, w.Made, w.Fitted = p.Asked, "", "", ""
	case Measured:
		p.State, p.Since, w.Measured, w.Made, w.Fitted = Asked, p.Asked, day, "", ""
	case Made:
		w.Made, w.Fitted = day, ""
	case Fitted:
		w.Made, w.Fitted = cmp.Or(w.Made, day), day
		p.State, p.Since = Made, w.Made
	}
	return p
}

// CurrentProvisions leaves out the records that a later balai has continued in its own.
func CurrentProvisions(all []Record[Provision]) []Record[Provision] {
	continued := map[ID]bool{}
	for _, r := range all {
		continued[r.Data.Continues] = r.Data.Continues != ""
	}
	return slices.DeleteFunc(slices.Clone(all), func(r Record[Provision]) bool { return continued[r.ID] })
}
