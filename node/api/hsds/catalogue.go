package hsds

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
)

// idOf names a thing by what it is, so that its id is the same on every node and every day. Readers
// keep these ids: never change the parts of one.
func idOf(parts ...string) string {
	return uuid.NewSHA1(uuid.NameSpaceURL, []byte("urn:serasi:"+strings.Join(parts, "/"))).String()
}

// A catalogue is the directory at one moment. Its organizations have their services, and those all
// that hangs on them but the organization.
type catalogue struct {
	organizations []organization
	terms         []term
}

func catalogueOf(all []directory.Candidate, name func(list, code string) string, now time.Time) *catalogue {
	c, t := new(catalogue), standardTerms(name, now)
	for _, one := range all {
		c.organizations = append(c.organizations, newBalai(one, t).organization())
	}
	slices.SortFunc(c.organizations, func(a, b organization) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
	c.terms = t.sorted()
	return c
}

// A balai is one profile on its way into the words of the standard.
type balai struct {
	directory.Profile
	listed directory.Candidate
	terms  terms
	id     string
	hours  int            // east of UTC; 0: not known
	taken  map[string]int // how often each name of a service or site came
}

func newBalai(c directory.Candidate, t terms) *balai {
	b := &balai{Profile: c.Profile, listed: c, terms: t, taken: map[string]int{}}
	b.id = idOf("balai", cmp.Or(string(b.Code), b.Name))
	b.Region = cmp.Or(b.Region, c.Region)
	b.hours = cmp.Or(map[string]int{"WIB": 7, "WITA": 8, "WIT": 9}[b.Zone], hoursEast(b.Region))
	return b
}

// hoursEast goes by the province, because none lies in two zones.
func hoursEast(region string) int {
	switch province := region[:min(len(region), 2)]; {
	case province == "":
		return 0
	case province < "51", province == "61", province == "62":
		return 7
	case province < "81":
		return 8
	}
	return 9
}

// partID names the nth service or site of a balai that has this name.
func partID(balai, kind, name string, nth int) string {
	return idOf(balai, kind, strings.ToLower(name), fmt.Sprint(nth))
}

// nextID keeps two houses or sites of one name apart.
func (b *balai) nextID(kind, name string) string {
	first := partID(b.id, kind, name, 1)
	b.taken[first]++
	return partID(b.id, kind, name, b.taken[first])
}

func (b *balai) organization() organization {
	served, offered := each(b.Clusters, b.terms.cluster), each(b.Components, b.terms.component)
	o := organization{
		ID:   b.id,
		Name: b.Name,
		Description: sentences("Balai rehabilitasi sosial",
			labelled("Lokasi", b.town()), labelled("Melayani", namesOf(served)), labelled("Layanan", namesOf(offered))),
		Phones:     b.phones(b.id),
		Locations:  b.locations(),
		Attributes: attributesOf(b.id, slices.Concat(served, offered, each(b.AllCapabilities(), b.terms.capability))),
	}
	var earlier []string
	for _, old := range b.Earlier {
		earlier = append(earlier, old.Name)
	}
	for _, u := range b.listed.Former {
		if !u.Merged() {
			earlier = append(earlier, u.Name, u.Short)
		}
	}
	o.AlternateName = cmp.Or(earlier...)
	o.known = strings.Join(append(earlier, b.Name, string(b.Code), b.town(), b.listed.Location), " ")
	if b.Code != "" {
		o.Identifiers = []identifier{{ID: idOf(b.id, "code"), Type: "kode balai", Identifier: string(b.Code)}}
	}
	for _, s := range b.services(served, offered) {
		o.Services = append(o.Services, b.complete(s, o.Locations[0]))
	}
	return o
}

func (b *balai) town() string {
	if len(b.Region) < len("33.72") {
		return cmp.Or(b.listed.Location, domain.Place(b.Region))
	}
	return domain.Place(b.Region)
}

func (b *balai) phones(owner string) []phone {
	if b.Phone == "" {
		return nil
	}
	return []phone{{ID: idOf(owner, "phone"), Number: b.Phone, Type: "voice", Description: "Telepon piket"}}
}

// locations begin with the main site, which alone has an address.
func (b *balai) locations() (all []location) {
	for i, site := range b.AllSites() {
		l := location{ID: idOf(b.id, "main site"), Type: "physical", OrganizationID: b.id, Name: site.Site}
		if i == 0 {
			b.addAddress(&l)
		} else {
			l.ID = b.nextID("site", site.Site)
		}
		l.Accessibility = b.accessOf(l.ID, site)
		all = append(all, l)
	}
	return all
}

// addAddress gives all parts of an address or none, as the standard asks. The description has what is known.
func (b *balai) addAddress(l *location) {
	l.postcode = b.Postcode
	l.Description = strings.Trim(b.Address+", "+b.town()+" "+b.Postcode, ", ")
	if b.HasPosition() {
		l.Latitude, l.Longitude = &b.Latitude, &b.Longitude
	}
	if b.Address != "" && b.Postcode != "" && len(b.Region) >= len("33.72") {
		l.Addresses = []address{{
			ID: idOf(l.ID, "address"), Street: b.Address, Postcode: b.Postcode, Country: "ID", Type: "physical",
			City: domain.Place(b.Region[:len("33.72")]), Province: domain.Place(b.Region[:len("33")]),
		}}
	}
}

// accessOf leaves out what a site lacks, because readers show each entry as something that is there.
// It leaves out the remark too, which may name whoever checked.
func (b *balai) accessOf(owner string, site directory.SiteCheck) (all []accessibility) {
	for _, item := range directory.AccessItems {
		name, condition := b.terms.name("site.item", item), site.Condition(item)
		switch condition {
		case directory.Good:
		case directory.NeedsRepair:
			name += " (" + condition + ")"
		default:
			continue
		}
		details := sentences(b.terms.name("site.condition", condition), labelled("Diperiksa", string(site.Day)))
		all = append(all, accessibility{ID: idOf(owner, item), Description: name, Details: details})
	}
	return all
}

// services begin with the balai as a whole, so that one without a node is found among the services too.
func (b *balai) services(served, offered []term) []service {
	offer := func(kind, key, name string, more ...term) service {
		id := b.nextID(kind, key)
		return service{ID: id, Name: name, Eligibility: sentences(namesOf(served)), Attributes: attributesOf(id, slices.Concat(served, more))}
	}
	all := []service{offer("balai", "", "Rehabilitasi sosial (ATENSI)", slices.Concat(offered, each(b.AllCapabilities(), b.terms.capability))...)}
	for _, component := range offered {
		all = append(all, offer("component", component.Code, component.Name, component))
	}
	for _, p := range b.Places {
		all = append(all, b.withPlaces(offer("house", p.Name, "Asrama: "+p.Name), p))
	}
	for _, q := range b.Registers.Workshop {
		device := b.terms.capability(directory.MakesDevice + q.Device)
		all = append(all, offer("device", q.Device, "Alat bantu: "+device.Name, device))
	}
	for _, c := range b.Registers.Courses {
		s := offer("course", c.Name+"/"+string(c.From), "Pelatihan: "+c.Name, b.terms.capability(directory.TeachesTrade+c.Trade))
		s.Schedules = []schedule{{ID: idOf(s.ID, "period"), ValidFrom: string(c.From), ValidTo: string(c.Until), Timezone: b.hours}}
		all = append(all, s)
	}
	return all
}

// withPlaces gives free places only with the time at which they were counted, however long ago that is.
func (b *balai) withPlaces(s service, p directory.Places) service {
	s.MinimumAge, s.MaximumAge = p.AgeMin, p.AgeMax
	if p.Sex != "" {
		sex := b.terms.sex(p.Sex)
		s.Eligibility = strings.TrimSpace(s.Eligibility + " " + sentences(labelled("Hanya untuk", sex.Name)))
		s.Attributes = append(s.Attributes, attributesOf(s.ID, []term{sex})...)
	}
	if b.PlacesAt.IsZero() {
		return s
	}
	s.LastModified = b.PlacesAt
	s.Description = fmt.Sprintf("%d dari %d tempat tidur kosong saat dihitung pada %s.", p.Free, p.Total, b.PlacesAt.In(b.zone()).Format("2006-01-02 15.04 MST"))
	s.Capacities = []capacity{{
		ID: idOf(s.ID, "beds"), Unit: unit{ID: idOf("unit", "bed"), Name: "tempat tidur"},
		Available: p.Free, Maximum: p.Total, Updated: b.PlacesAt.UTC(),
	}}
	return s
}

func (b *balai) zone() *time.Location {
	return time.FixedZone(map[int]string{0: "UTC", 7: "WIB", 8: "WITA", 9: "WIT"}[b.hours], b.hours*3600)
}

// complete adds what all services of a balai share.
func (b *balai) complete(s service, main location) service {
	s.OrganizationID, s.Status, s.Application, s.Phones = b.id, "active", b.Asks, b.phones(s.ID)
	if b.Updated.After(s.LastModified) {
		s.LastModified = b.Updated
	}
	s.LastModified = s.LastModified.UTC()
	if b.Opening != "" && s.Schedules == nil {
		s.Schedules = []schedule{{ID: idOf(s.ID, "opening"), Description: b.Opening, Timezone: b.hours}}
	}
	for _, code := range b.Areas {
		s.Areas = append(s.Areas, area{ID: idOf(s.ID, "area", code), Name: domain.Place(code), Extent: code, ExtentType: "text"})
	}
	s.AtLocations = []serviceAtLocation{{ID: idOf(s.ID, "at main site"), ServiceID: s.ID, LocationID: main.ID, Location: &main}}
	return s
}

func labelled(label, value string) string {
	if value == "" {
		return ""
	}
	return label + ": " + value
}

// sentences ends each part that says something with a full stop.
func sentences(parts ...string) string {
	var all []string
	for _, part := range parts {
		if part != "" {
			all = append(all, strings.TrimSuffix(part, ".")+".")
		}
	}
	return strings.Join(all, " ")
}
