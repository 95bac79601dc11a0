package directory

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

// A BalaiIdentity says which of the ministry's units a balai is, or gives the name and region of an unlisted one.
type BalaiIdentity struct {
	Sentra int    `json:"sentra,omitempty" doc:"Its number in the ministry's list, as the directory gives it"`
	Name   string `json:"name,omitempty" doc:"Without sentra: a listed name, or a new one. With it: only if the unit was renamed"`
	Region string `json:"region,omitempty" doc:"Name or code of its regency or city; required for a balai that is not listed"`
	Zone   string `json:"zone,omitempty" doc:"WIB, WITA or WIT. Another zone than the balai's corrects that, and the node restarts. It may stand alone"`
}

// NewProfile is the profile with which a new node begins.
func NewProfile(code domain.BalaiCode, zone string) Profile {
	return Profile{Code: code, Name: string(code), Zone: zone}
}

// IsIdentified reports whether the balai is known to be a listed unit, or has said that it is none.
func (p Profile) IsIdentified() bool { return p.Unlisted || p.withSentra().Sentra != 0 }

func (p Profile) hasName() bool { return p.Name != "" && p.Name != string(p.Code) }

// withSentra finds the listed unit of a balai that has not said which it is, and takes a missing name from it.
func (p Profile) withSentra() Profile {
	if p.Sentra == 0 && !p.Unlisted {
		p.Sentra = cmp.Or(sentraNamed(p.Name).No, p.legacySentra())
	}
	if !p.hasName() {
		listed := sentraNumbered(p.Sentra)
		p.Name = cmp.Or(listed.Name, string(p.Code))
		p.Region = cmp.Or(p.Region, listed.Region)
	}
	return p
}

// legacySentra keeps the names that earlier releases gave to five codes. Only their profiles lack a time zone.
func (p Profile) legacySentra() int {
	if p.Zone != "" || p.Code == "" {
		return 0
	}
	s, _ := domain.First(sentras(), func(s Sentra) bool { return s.Code == p.Code })
	return s.No
}

// WithIdentity returns p as the profile of that balai. The error is Invalid.
func (p Profile) WithIdentity(id BalaiIdentity) (Profile, error) {
	if id.Zone != "" && id == (BalaiIdentity{Zone: id.Zone}) {
		return p.withZone(id.Zone)
	}
	name := strings.Join(strings.Fields(id.Name), " ")
	region := domain.RegionCode(strings.TrimSpace(id.Region))
	listed := sentraNumbered(id.Sentra)
	if byName := sentraNamed(name); id.Sentra == 0 && byName.No != 0 {
		listed, name = byName, ""
	}
	if listed.No != 0 && listed.No == p.Sentra {
		region = cmp.Or(region, p.Region)
	}
	p.Sentra, p.Unlisted = listed.No, listed.No == 0
	p.Name, p.Region = cmp.Or(name, listed.Name), cmp.Or(region, listed.Region)
	var f domain.Checker
	switch {
	case id.Sentra != 0 && p.Unlisted:
		f.Addf("sentra", "is no number in the ministry's list")
	case !p.hasName():
		f.Addf("name", "choose a unit of the ministry, or type the full name of the balai")
	case p.Region == "" && sentraLike(name).No != 0:
		f.Addf("region", "is needed for a balai that is not in the ministry's list; did you mean %s?", sentraLike(name).Name)
	case p.Region == "":
		f.Addf("region", "is needed for a balai that is not in the ministry's list")
	default:
		f = p.Check()
	}
	if len(f) > 0 {
		return p, domain.JoinFieldErrors(f...)
	}
	return p.withZone(id.Zone)
}

// sentraLike returns the only listed unit whose name contains this one, such as Prof. Dr. Soeharso for Soeharso.
func sentraLike(name string) Sentra {
	key := nameKey(name)
	like := slices.DeleteFunc(slices.Clone(sentras()), func(s Sentra) bool { return !strings.Contains(nameKey(s.Name), key) })
	if len(like) != 1 {
		return Sentra{}
	}
	return like[0]
}

// Identify says which balai this is, and may be repeated to correct that. The rest of the profile stays.
// The time zone changes only if id names another; see Profile.ExpectedZone. The error is Forbidden, Invalid or Conflict.
func (d *Directory) Identify(ctx context.Context, by domain.Actor, id BalaiIdentity) (Profile, error) {
	others := d.OtherMembers()
	what, isCorrected := "profile of the balai", false
	if id.Zone != "" {
		what = "time zone"
	}
	err := d.cfg.Write(ctx, by, domain.SetUp, what, func(tx *domain.GuardedTx) error {
		before, err := d.storedProfile(tx)
		if err != nil {
			return err
		}
		p, err := before.WithIdentity(id)
		if err != nil {
			return err
		}
		if err := p.checkNotTaken(before, others); err != nil {
			return err
		}
		isCorrected = p.Zone != before.Zone
		if isCorrected {
			if err := d.correctZone(tx, before, p.Zone); err != nil {
				return err
			}
		}
		p = p.Renamed(before, d.now())
		p.Version, p.Updated = before.Version+1, d.now()
		return ProfileRow.Put(tx, p)
	})
	if err != nil {
		return Profile{}, err
	}
	d.profileChanged()
	if isCorrected && d.cfg.OnZoneCorrected != nil {
		d.cfg.OnZoneCorrected()
	}
	return d.ownProfile()
}

// checkNotTaken refuses to change to the unit or the name of another member.
func (p Profile) checkNotTaken(before Profile, others []Nameplate) error {
	var f domain.Checker
	for _, other := range others {
		sameUnit := p.Sentra != 0 && p.Sentra != before.Sentra && p.Sentra == other.listed.No
		sameName := p.Name != before.Name && nameKey(p.Name) == nameKey(other.Name)
		if sameUnit || sameName {
			f.Addf("name", "another member, %s, says that it is this balai; choose another, or ask that member to correct it", other.Code)
		}
	}
	return domain.JoinFieldErrors(f...)
}

// storedProfile returns the own profile without what the registers add.
func (d *Directory) storedProfile(tx domain.Tx) (Profile, error) {
	p := Profile{Code: d.cfg.Balai}
	if _, err := ProfileRow.Get(tx, &p); err != nil {
		return p, fmt.Errorf("read the own profile: %w", err)
	}
	p = p.withSentra()
	corrections, err := zoneCorrections(tx, d.cfg.Balai)
	if err != nil {
		return p, err
	}
	p.Zone, p.ZoneCorrections = corrections.Current(d.cfg.Zone.String()), corrections
	return p, nil
}

// ensureProfile gives the folder of an earlier release its profile. The task to name the balai comes from that row.
func (d *Directory) ensureProfile(ctx context.Context) error {
	if d.cfg.Names.Of(d.cfg.Balai).Name != string(d.cfg.Balai) {
		return nil
	}
	return d.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		found, err := ProfileRow.Get(tx, new(Profile))
		if err != nil || found {
			return err
		}
		return ProfileRow.Put(tx, NewProfile(d.cfg.Balai, d.cfg.Zone.String()))
	})
}

// published returns what the others learn of p: only which balai it is, until somebody fills in the profile.
func (p Profile) published() Profile {
	if !p.saysSomething() {
		p.Places = nil
		p.PlacesAt = time.Time{}
	}
	return p
}
