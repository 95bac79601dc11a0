package national

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
)

// A listed balai is one of which a month is expected.
type listed struct {
	id, name, region string
	phone            string
	node             bool
	official         string // its name in the ministry's list, under which others entered its months before it joined

	began domain.Day // see directory.Profile.Began
}

// A roll is all balai that the directory knows, each once.
type roll []listed

func rollOf(all []directory.Candidate) (r roll) {
	for _, c := range all {
		p := c.Profile
		name := []rune(cmp.Or(p.Name, string(p.Code)))
		b := listed{
			id: string(p.Code), name: strings.TrimSpace(string(name[:min(len(name), maxName)])), region: cmp.Or(p.Region, c.Region),
			phone: p.Phone, node: c.Connected, official: p.ListedName(), began: p.Began,
		}
		if !domain.IsRegion(b.region) {
			b.region = ""
		}
		// The ministry's list has no code for most, so a member is that balai if it bears the name.
		joined := func(o directory.Candidate) bool { return o.Profile.Code != "" && slug(o.Profile.Name) == slug(p.Name) }
		if b.id == "" && slices.ContainsFunc(all, joined) {
			continue
		}
		b.id = cmp.Or(b.id, slug(b.name))
		r = append(r, b)
	}
	return r
}

func (s *Service) roll() (roll, error) {
	all, err := s.cfg.Directory()
	if err != nil {
		return nil, fmt.Errorf("list the balai: %w", err)
	}
	return rollOf(all), nil
}

// find returns the balai that somebody means by a code or a name.
func (r roll) find(text string) (listed, bool) {
	if b, found := domain.First(r, func(b listed) bool { return strings.EqualFold(b.id, text) }); found {
		return b, true
	}
	name := slug(text)
	return domain.First(r, func(b listed) bool { return slug(b.name) == name || b.official != "" && slug(b.official) == name })
}

// with adds the balai of these statements that are on no list. One that has left the federation is not expected again.
func (r roll) with(now map[string]Statement) roll {
	for _, st := range inOrder(now) {
		if _, found := r.find(st.Balai); !found && !domain.IsBalai(domain.BalaiCode(st.Balai)) {
			r = append(slices.Clip(r), listed{id: st.Balai, name: st.Name, region: st.Region})
		}
	}
	return r
}

func (s *Service) self() (listed, error) {
	r, err := s.roll()
	code := string(s.cfg.Balai)
	b, found := domain.First(r, func(b listed) bool { return b.id == code })
	if !found {
		b = listed{id: code, name: code}
	}
	return b, err
}

// Islands are the parts of the country, from west to east.
var Islands = []string{"sumatra", "jawa-barat", "jawa-timur", "kalimantan", "nusa-tenggara", "sulawesi", "maluku-papua", noIsland}

const noIsland = "lain" // the balai has not said where it is

func provinceOf(region string) string {
	province, _, _ := strings.Cut(region, ".")
	return province
}

func islandOf(region string) string {
	switch p := provinceOf(region); {
	case p == "":
		return noIsland
	case p < "30":
		return "sumatra"
	case p == "31" || p == "32" || p == "36":
		return "jawa-barat"
	case p < "50":
		return "jawa-timur"
	case p < "60":
		return "nusa-tenggara"
	case p < "70":
		return "kalimantan"
	case p < "80":
		return "sulawesi"
	}
	return "maluku-papua"
}
