package report

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// A Delivery is one assistive device that this balai handed over, be it recorded as a device or as a service.
type Delivery struct {
	Day  domain.Day
	Name string // the usual name if it has one, and else as typed
}

// deviceNames are how the names of devices begin, each with the usual one. The first that fits counts.
var deviceNames = [][2]string{
	{"kursi roda", "kursi roda"}, {"kursiroda", "kursi roda"},
	{"kaki palsu", "kaki palsu"}, {"tangan palsu", "tangan palsu"}, {"prostesis", "prostesis"}, {"protesa", "prostesis"},
	{"ortosis", "ortosis"}, {"tongkat", "tongkat"}, {"kruk", "kruk"}, {"walker", "walker"},
	{"kacamata", "kacamata"}, {"kaca mata", "kacamata"},
	{"alat bantu dengar", "alat bantu dengar"}, {"hearing aid", "alat bantu dengar"}, {unnamedDevice, unnamedDevice},
}

const (
	unnamedDevice = "alat bantu"
	accessibility = "K7"

	// maxDevices bounds the quantity of one service. A larger amount is money that was typed into the wrong field.
	maxDevices = 100
	// sameDeliveryDays is how far apart the record of a device and the service that gives its value may be dated.
	sameDeliveryDays = 7
)

// deviceName finds a device only at the beginning of a text: "perbaikan kursi roda" hands over none.
func deviceName(typed string) (name string, isDevice bool) {
	words := strings.Fields(strings.ToLower(typed))
	for len(words) > 0 && slices.Contains([]string{"bantuan", "pemberian", "penyerahan"}, words[0]) {
		words = words[1:]
	}
	text := strings.Join(words, " ")
	for _, known := range deviceNames {
		if strings.HasPrefix(text, known[0]) {
			return known[1], true
		}
	}
	return text, false
}

// devicesIn returns what a service hands over.
func devicesIn(s care.Service) (name string, quantity int) {
	name, isDevice := deviceName(cmp.Or(s.Item, s.Activity))
	switch {
	case s.Item == "" && isDevice && s.Component == accessibility: // its amount may be a number of sessions
		return name, 1
	case s.Item == "" || !isDevice && s.Component != accessibility:
		return "", 0
	case s.Amount < 1 || s.Amount > maxDevices:
		return name, 1
	}
	return name, s.Amount
}

func (d Delivery) isSameAs(other Delivery) bool {
	isAlike := d.Name == other.Name || d.Name == unnamedDevice || other.Name == unnamedDevice
	return isAlike && d.Day.Plus(-sameDeliveryDays) <= other.Day && other.Day <= d.Day.Plus(sameDeliveryDays)
}

// deliveries counts a device once, also if it has both a record and a service.
func (r careRecords) deliveries() (all []Delivery) {
	for _, p := range r.provisions {
		day := p.Data.DayOf(care.HandedOver)
		if p.Data.Kind == care.ProvisionAid && day != "" && r.inherited(p).DayOf(care.HandedOver) == "" {
			name, _ := deviceName(p.Data.Item)
			all = append(all, Delivery{day, name})
		}
	}
	withoutService := slices.Clone(all)
	for _, given := range r.devicesInServices() {
		if i := slices.IndexFunc(withoutService, given.isSameAs); i >= 0 {
			withoutService = slices.Delete(withoutService, i, i+1)
		} else {
			all = append(all, given)
		}
	}
	return all
}

// devicesInServices returns the oldest first, so that a later service does not change what an earlier one counts.
func (r careRecords) devicesInServices() (given []Delivery) {
	for _, s := range r.services {
		name, quantity := devicesIn(s.Data)
		given = append(given, slices.Repeat([]Delivery{{s.Data.Day, name}}, quantity)...)
	}
	slices.SortStableFunc(given, func(a, b Delivery) int { return cmp.Compare(a.Day, b.Day) })
	return given
}

// inherited returns the record that p continues. Its steps are an earlier balai's.
func (r careRecords) inherited(p care.Record[care.Provision]) care.Provision {
	earlier, _ := domain.First(r.allProvisions, func(other care.Record[care.Provision]) bool {
		return p.Data.Continues != "" && other.ID == p.Data.Continues
	})
	return earlier.Data
}
