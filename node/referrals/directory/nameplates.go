package directory

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/timezone"
)

// A Nameplate is the name, place and time zone of a balai, and its duty phone number.
type Nameplate struct {
	Code  domain.BalaiCode
	Name  string // the code, until the balai has given its name
	Town  string // empty if unknown, like the fields below
	Zone  string // WIB, WITA or WIT
	Phone string

	Region       string // the code of the region in which it stands
	ExpectedZone string // see Profile.ExpectedZone

	listed  Sentra
	earlier []OldName
}

// Nameplate returns what p says of its balai. The ministry's list fills the gaps.
func (p Profile) Nameplate() Nameplate {
	p = p.withSentra()
	listed := sentraNumbered(p.Sentra)
	plate := Nameplate{
		Code: p.Code, Name: p.Name, Town: ShortTown(p.location()), Zone: cmp.Or(p.Zone, listed.Zone),
		Region: cmp.Or(p.Region, listed.Region), ExpectedZone: p.ExpectedZone(), listed: listed, earlier: p.Earlier,
	}
	if p.hasPhone() {
		plate.Phone = p.Phone
	}
	return plate
}

// Location returns the balai's time zone, or nil if that is not known.
func (n Nameplate) Location() *time.Location { return timezone.Named(n.Zone) }

// location is the place in the ministry's list, unless the balai is unlisted or has moved.
func (p Profile) location() string {
	listed := sentraNumbered(p.Sentra)
	if listed.No != 0 && (strings.HasPrefix(p.Region, listed.Region) || strings.HasPrefix(listed.Region, p.Region)) {
		return listed.Location
	}
	return domain.Place(p.Region[:min(len(p.Region), len("33.72"))])
}

// ShortTown cuts a location to the name that people say: "Cibinong, Kab. Bogor" is Cibinong.
func ShortTown(location string) string {
	if i := strings.IndexAny(location, ",("); i > 0 {
		location = strings.TrimSpace(location[:i])
	}
	for _, title := range []string{"Kota ", "Kab. ", "Kabupaten "} {
		location = strings.TrimPrefix(location, title)
	}
	return location
}

// Spoken is the name for use in a sentence. It keeps "Sentra", because many are named after a person.
func (n Nameplate) Spoken() string { return strings.Replace(n.Name, "Sentra Terpadu ", "Sentra ", 1) }

// Short is the name for a list that holds only balai.
func (n Nameplate) Short() string { return strings.TrimPrefix(n.Spoken(), "Sentra ") }

// NameOn returns the name for a letter about a day (2006-01-02), which differs before the reform of 2022.
func (n Nameplate) NameOn(day string) string {
	if day > LastUnitDay || n.listed.No == 0 {
		return n.Name
	}
	former, _ := domain.First(unitsOf(n.listed.No), func(u Unit) bool { return !u.Merged() })
	return cmp.Or(former.Name, n.Name)
}

// plainName matches a few words that can hold no link, mail address or phone number.
var plainName = regexp.MustCompile(`^[\pL'’"()-]{1,20}(?:[.,]? [\pL'’"()-]{1,20}){0,11}(?: \d{1,2})?$`)

// ForAlert is the name for mail and text messages. Another node chose it, so it is used only if it is plain words.
func (n Nameplate) ForAlert() string {
	if plainName.MatchString(n.Name) {
		return n.Name
	}
	return cmp.Or(n.listed.Name, string(n.Code))
}

const ministryLine = "KEMENTERIAN SOSIAL REPUBLIK INDONESIA"

// Letterhead returns the default letterhead of the balai, and the place that stands before a letter's date.
func (n Nameplate) Letterhead() (lines []string, place string) {
	return []string{ministryLine, strings.ToUpper(n.Name)}, cmp.Or(n.Town, n.Name)
}

// UpdateLetterhead brings a default letterhead up to date that was saved under an earlier name. It changes
// nothing that the office has worded itself.
func (n Nameplate) UpdateLetterhead(lines []string, place string) (newLines []string, newPlace string) {
	newLines, newPlace = n.Letterhead()
	names := append([]OldName{{Name: string(n.Code)}, {Name: n.Name}, {Name: n.listed.Name}}, n.earlier...)
	old, isDefault := domain.First(names, func(old OldName) bool {
		return slices.Equal(lines, []string{ministryLine, strings.ToUpper(old.Name)})
	})
	if !isDefault {
		newLines = lines
	}
	if !slices.Contains([]string{string(n.Code), old.Name, ShortTown(sentraNamed(old.Name).Location)}, place) {
		newPlace = place
	}
	return newLines, newPlace
}
