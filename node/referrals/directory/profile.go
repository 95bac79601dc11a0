package directory

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/domain/timezone"
)

// Limits of what a balai says about itself, so that it fits into one entry of
// the directory.
const (
	maxPlaces       = 60
	maxAreas        = 120
	maxSites        = 20
	maxNames        = 20
	maxCapabilities = 60
	maxZone         = 20
)

// staleAfter is the age from which what a balai said of its free places is
// shown as old.
const staleAfter = 24 * time.Hour

// Places are the beds of one house or kind: how many there are and how many are
// free.
type Places struct {
	Name   string `json:"name"`          // asrama or kind, in words
	Sex    string `json:"sex,omitempty"` // L, P or empty for both
	AgeMin int    `json:"ageMin,omitempty"`
	AgeMax int    `json:"ageMax,omitempty"` // 0: no limit
	Total  int    `json:"total"`
	Free   int    `json:"free"`
}

// An OldName is what a balai was called before; letters and people go on using it.
type OldName struct {
	Name  string    `json:"name"`
	Until time.Time `json:"until"`
}

// A Profile is what a balai tells the others about itself: nothing of any
// person. It is signed by its owner and spreads by gossip.
type Profile struct {
	Code domain.BalaiCode `json:"code"`
	Name string           `json:"name"`
	caseload.DeclaredMode
	Earlier      []OldName `json:"earlier,omitempty"`      // names it gave up, the latest first
	Sites        []string  `json:"sites,omitempty"`        // further places it works at, in words, and what state they are in
	Region       string    `json:"region,omitempty"`       // code of the regency it stands in
	Areas        []string  `json:"areas,omitempty"`        // working area: codes of provinces and regencies
	Clusters     []string  `json:"clusters,omitempty"`     // whom it serves
	Components   []string  `json:"components,omitempty"`   // of ATENSI
	Capabilities []string  `json:"capabilities,omitempty"` // e.g. alat_bantu:kursi_roda
	Places       []Places  `json:"places,omitempty"`
	PlacesAt     time.Time `json:"placesAt,omitzero"` // the day and hour the places were counted
	Address      string    `json:"address,omitempty"` // street and number, for whoever brings a person
	Postcode     string    `json:"postcode,omitempty" doc:"Five digits"`
	Latitude     float64   `json:"latitude,omitempty" doc:"Of the main site, in degrees; south is negative"`
	Longitude    float64   `json:"longitude,omitempty" doc:"Degrees east"`
	Opening      string    `json:"opening,omitempty"`
	Phone        string    `json:"phone,omitempty"` // of the officer on duty
	Asks         string    `json:"asks,omitempty"`  // papers and conditions, shown before anything is sent
	Updated      time.Time `json:"updated,omitzero"`
	Version      uint64    `json:"version,omitempty"` // at its owner, for a stale edit

	Registers Registers `json:"registers,omitzero" readOnly:"true"`

	Sentra   int    `json:"sentra,omitempty" readOnly:"true" doc:"Its number in the ministry's list"`
	Unlisted bool   `json:"unlisted,omitempty" readOnly:"true" doc:"It has said that it is not in that list"`
	Zone     string `json:"zone,omitempty" readOnly:"true" doc:"WIB, WITA or WIT. identifyBalai corrects it"`

	OverruledZone string `json:"overruledZone,omitempty" readOnly:"true" doc:"The zone of its region, if it has chosen to keep another"`

	// ZoneCorrections are stored in a row of their own, and announced with the Entry.
	ZoneCorrections timezone.Corrections `json:"-"`

	// Began is the first day of the balai's first month with SERASI, or "" if it has not said. Only its Entry holds it.
	Began domain.Day `json:"-"`
}

// An entryBody is a profile as it travels. An older node ignores Began and ZoneCorrections.
type entryBody struct {
	Profile
	Began           domain.Day           `json:"began,omitempty"`
	ZoneCorrections timezone.Corrections `json:"zoneCorrections,omitempty"`
}

func (p Profile) saysSomething() bool { return p.Version > 0 || !p.Registers.IsZero() }

// Renamed returns p as the successor of what was said before: a name that it
// gives up is kept.
func (p Profile) Renamed(before Profile, now time.Time) Profile {
	p.Earlier = before.Earlier
	if before.Name != p.Name && before.Version > 0 && before.hasName() {
		p.Earlier = append([]OldName{{before.Name, now}}, p.Earlier...)
		p.Earlier = p.Earlier[:min(len(p.Earlier), maxNames)]
	}
	return p
}

// Check returns what is wrong with p.
func (p Profile) Check() []domain.FieldError {
	var f domain.Checker
	if !domain.IsBalai(p.Code) {
		f.Addf("code", "is not the code of a balai")
	}
	f.Need("name", p.Name, domain.MaxValue)
	f.OneOfOrEmpty("mode", string(p.Mode), domain.StringsOf(domain.SRP, domain.SEP, domain.OSS)...)
	f.Text("address", p.Address, domain.MaxValue)
	p.checkWhere(&f)
	f.Text("zone", p.Zone, maxZone)
	f.Text("opening", p.Opening, domain.MaxValue)
	f.Text("phone", p.Phone, domain.MaxValue)
	f.Prose("asks", p.Asks, referral.MaxLetter, false)
	f.Region("region", p.Region)
	checkFewCodes(&f, "areas", p.Areas, maxAreas, func(string) bool { return true })
	for _, a := range p.Areas {
		f.Region("areas", a)
	}
	if len(p.Sites) > maxSites || len(p.Earlier) > maxNames {
		f.Addf("sites", "has %d rows; at most %d are possible", max(len(p.Sites), len(p.Earlier)), maxSites)
	}
	for i, s := range p.Sites {
		f.Need(domain.IndexedFieldName("sites", i), s, domain.MaxValue)
	}
	checkFewCodes(&f, "clusters", p.Clusters, domain.MaxCodes, domain.IsCluster)
	checkFewCodes(&f, "components", p.Components, domain.MaxCodes, func(s string) bool { return slices.Contains(care.Components, s) })
	checkFewCodes(&f, "capabilities", p.Capabilities, maxCapabilities, isCapability)
	if len(p.Places) > maxPlaces {
		f.Addf("places", "has %d rows; at most %d are possible", len(p.Places), maxPlaces)
		return f
	}
	for i, b := range p.Places {
		f.Within(domain.IndexedFieldName("places", i), b.check())
	}
	return f
}

// HasPosition reports whether p says where on the map it is. The equator runs through Indonesia, so
// the latitude may be 0.
func (p Profile) HasPosition() bool { return p.Longitude != 0 }

// checkWhere takes only a position in Indonesia, and so notices two numbers that changed places.
func (p Profile) checkWhere(f *domain.Checker) {
	if p.Postcode != "" && (len(p.Postcode) != 5 || strings.Trim(p.Postcode, "0123456789") != "") {
		f.Addf("postcode", "must be five digits")
	}
	inIndonesia := p.Latitude >= -11.5 && p.Latitude <= 6.5 && p.Longitude >= 94.5 && p.Longitude <= 141.5
	if !inIndonesia && (p.Latitude != 0 || p.Longitude != 0) {
		f.Addf("latitude", "must be a point in Indonesia, the latitude first, such as -7.5561, 110.8317")
	}
}

func (b Places) check() []domain.FieldError {
	var f domain.Checker
	f.Need("name", b.Name, domain.MaxValue)
	f.OneOfOrEmpty("sex", b.Sex, "L", "P")
	if b.AgeMin < 0 || b.AgeMax < 0 || b.AgeMax > 150 || b.AgeMax != 0 && b.AgeMax < b.AgeMin {
		f.Addf("ageMin", "and the upper age do not fit together")
	}
	if b.Total < 0 || b.Total > 10_000 || b.Free < 0 || b.Free > b.Total {
		f.Addf("free", "must be between 0 and the number of places")
	}
	return f
}

// checkFewCodes checks a list of codes.
func checkFewCodes(f *domain.Checker, field string, list []string, limit int, ok func(string) bool) {
	if len(list) > limit {
		f.Addf(field, "has %d codes; at most %d are possible", len(list), limit)
		return
	}
	for i, s := range list {
		if !ok(s) || slices.Contains(list[:i], s) {
			f.Addf(domain.IndexedFieldName(field, i), "is not a code, or stands there twice")
		}
	}
}

func isCapability(s string) bool {
	return len(s) > 1 && len(s) <= 60 && strings.Trim(s, "abcdefghijklmnopqrstuvwxyz0123456789_:-") == ""
}

// Fits reports whether b takes somebody of that sex and age; what is not known
// does not count against it.
func (b Places) Fits(sex string, age int) bool {
	switch {
	case b.Sex != "" && sex != "" && b.Sex != sex:
		return false
	case age >= 0 && (age < b.AgeMin || b.AgeMax != 0 && age > b.AgeMax):
		return false
	}
	return true
}

// Stale reports whether what p says of its places is old at now.
func (p Profile) Stale(now time.Time) bool { return domain.Elapsed(now, p.PlacesAt) > staleAfter }

// FreeFor returns how many places p has free for somebody, and how many in all.
func (p Profile) FreeFor(sex string, age int) (free, total int) {
	for _, b := range p.Places {
		if b.Fits(sex, age) {
			free, total = free+b.Free, total+b.Total
		}
	}
	return free, total
}

// FreeForBand is FreeFor for a person of whom only the age band is known, such as 6-17 or
// 60+. It counts each house that takes some age of the band; sure is false if a house
// with a free place does not take all of them, or is for one sex and the sex is unknown.
func (p Profile) FreeForBand(sex, band string) (free int, sure bool) {
	const oldestAge = 100
	from, until, _ := strings.Cut(strings.TrimSuffix(band, "+"), "-")
	youngest, _ := strconv.Atoi(from) // 0 without a band
	oldest, err := strconv.Atoi(until)
	if err != nil {
		oldest = oldestAge
	}
	if sex == domain.NotYet {
		sex = ""
	}
	sure = true
	for _, b := range p.Places {
		if b.Free > 0 && b.Fits(sex, min(max(b.AgeMin, youngest), oldest)) {
			free += b.Free
			sure = sure && b.Fits(sex, youngest) && b.Fits(sex, oldest) && (sex != "" || b.Sex == "")
		}
	}
	return free, sure
}
