package directory

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/timezone"
)

// RegionZone returns the time zone of the place where the balai stands, or "" if it has not said where that is.
func (p Profile) RegionZone() string {
	p = p.withSentra()
	return timezone.OfRegion(cmp.Or(p.Region, sentraNumbered(p.Sentra).Region))
}

// ExpectedZone returns the RegionZone if the balai keeps another zone and has not said that this is meant. Otherwise it is "".
func (p Profile) ExpectedZone() string {
	expected := p.RegionZone()
	keepsAnotherZone := p.Zone != "" && p.Zone != expected
	if !keepsAnotherZone || expected == p.OverruledZone {
		return ""
	}
	return expected
}

// withZone returns p with a zone that somebody has chosen. That choice holds even against the zone of the region.
func (p Profile) withZone(zone string) (Profile, error) {
	if zone == "" {
		return p, nil
	}
	if !timezone.IsKnown(zone) {
		return p, domain.JoinFieldErrors(domain.FieldError{Field: "zone", Words: "must be WIB, WITA or WIT"})
	}
	p.Zone, p.OverruledZone = zone, ""
	p.OverruledZone = p.ExpectedZone()
	return p, nil
}

// zoneCorrections returns what this node knows of the corrections of a balai's time zone.
func zoneCorrections(tx domain.Tx, balai domain.BalaiCode) (timezone.Corrections, error) {
	all, err := timezone.Rows.Of(balai).Value(tx)
	if err != nil {
		return nil, fmt.Errorf("read the corrections of a time zone: %w", err)
	}
	return all, nil
}

// CorrectedZone returns the time zone of a balai with its history, or nil if no correction of it is known.
func CorrectedZone(tx domain.Tx, balai domain.BalaiCode) (*time.Location, error) {
	all, err := zoneCorrections(tx, balai)
	if err != nil {
		return nil, err
	}
	if len(all) == 0 {
		return nil, nil
	}
	return all.Location()
}

func (d *Directory) correctZone(tx domain.Tx, before Profile, zone string) error {
	all, err := before.ZoneCorrections.With(d.now(), before.Zone, zone)
	if err != nil {
		return err
	}
	return timezone.Rows.Of(d.cfg.Balai).Put(tx, all)
}

// keepZoneCorrections stores what other balai announce, because the chart of a case that comes from one of them needs it.
func (d *Directory) keepZoneCorrections(ctx context.Context, heard []Entry) error {
	for _, e := range heard {
		if e.Owner == d.cfg.Balai || !bytes.Contains(e.Body, []byte(`"zoneCorrections"`)) {
			continue
		}
		var body entryBody
		if json.Unmarshal(e.Body, &body) != nil {
			continue // the balai then appears without a profile, too
		}
		known, err := stored.In(d.cfg.ViewImpersonal, func(tx domain.Tx) (timezone.Corrections, error) { return zoneCorrections(tx, e.Owner) })
		if err != nil {
			return err
		}
		all := known.Merged(body.ZoneCorrections)
		if len(all) == len(known) {
			continue
		}
		put := func(tx domain.Tx) error { return timezone.Rows.Of(e.Owner).Put(tx, all) }
		if err := d.cfg.Store.Update(ctx, put); err != nil {
			return fmt.Errorf("keep the time zone of %s: %w", e.Owner, err)
		}
	}
	return nil
}
