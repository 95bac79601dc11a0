package medicines

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/timezone"
	"serasi/node/referrals/directory"
)

// zoneOf takes another balai's zone from the corrections that it has announced, or else from what it wrote.
// Release 0.5 wrote none, and counts as being in our zone.
func (l Loader) zoneOf(h *medchart.History, balai domain.BalaiCode) (*time.Location, error) {
	if balai == l.Here {
		return l.Now.Location(), nil
	}
	corrected, err := directory.CorrectedZone(l.Tx, balai)
	if err != nil {
		return nil, err
	}
	if corrected != nil {
		return corrected, nil
	}
	for _, s := range h.Steps {
		if s.Balai == balai && s.Data.Format >= care.MedicineFormat {
			return time.FixedZone("", 60*s.Data.UTCOffset), nil
		}
	}
	for _, e := range h.Entries {
		if e.Balai == balai && !e.GivenAt.IsZero() {
			return time.FixedZone("", 60*offsetMinutes(e.GivenAt)), nil
		}
	}
	return l.Now.Location(), nil
}

// addZones gives the origin and each arrival the zone that its balai had then, and adds the corrections of those balai.
func (l Loader) addZones(h *medchart.History) error {
	zones := map[domain.BalaiCode]*time.Location{h.Origin: nil}
	for _, a := range h.Arrivals {
		zones[a.Balai] = nil
	}
	for balai := range zones {
		zone, err := l.zoneOf(h, balai)
		if err != nil {
			return err
		}
		zones[balai] = zone
		for at := range timezone.Changes(zone) {
			h.ZoneCorrections = append(h.ZoneCorrections, medchart.ZoneCorrection{At: at, Balai: balai, UTCOffset: offsetMinutes(at)})
		}
	}
	h.UTCOffset = offsetMinutes(time.Time{}.In(zones[h.Origin]))
	for i, a := range h.Arrivals {
		h.Arrivals[i].UTCOffset = offsetMinutes(a.At.In(zones[a.Balai]))
	}
	return nil
}

func offsetMinutes(t time.Time) int {
	_, seconds := t.Zone()
	return seconds / 60
}
