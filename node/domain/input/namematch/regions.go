package namematch

import (
	"slices"
	"strings"

	"serasi/node/domain"
)

// The lengths of region codes.
const (
	provinceCode = len("33")
	regencyCode  = len("33.72")
)

// A Place is an origin as a register writes it.
type Place struct{ Subdistrict, Regency, Province string }

// Regions matches places, and remembers each name because a search reads the whole list. It is for one goroutine.
type Regions map[string][]domain.Region

func (m Regions) named(name string) []domain.Region {
	found, known := m[name]
	if !known {
		found = domain.Region{Name: name}.Namesakes()
		m[name] = found
	}
	return found
}

// Match returns the code of a place, or "" if it is unclear. The kecamatan or the province tells a kota from the
// kabupaten of the same name.
func (m Regions) Match(p Place) string {
	regencies := slices.DeleteFunc(slices.Clone(m.named(p.Regency)), func(r domain.Region) bool { return len(r.Code) != regencyCode })
	if len(regencies) == 0 {
		return ""
	}
	inRegency := inside(m.named(p.Subdistrict+", "+p.Regency), regencies)
	if len(inRegency) == 1 {
		return inRegency[0].Code
	}
	if len(regencies) > 1 {
		regencies = inside(regencies, m.named(p.Province))
	}
	if len(regencies) == 1 {
		return regencies[0].Code
	}
	return ""
}

// inside returns the regions that are a part of one of around.
func inside(regions, around []domain.Region) (found []domain.Region) {
	for _, r := range regions {
		if slices.ContainsFunc(around, func(a domain.Region) bool { return strings.HasPrefix(r.Code, a.Code+".") }) {
			found = append(found, r)
		}
	}
	return found
}

// MatchAddress returns the region at the end of an address, or "". Many villages share their name with a far
// kabupaten, so the name counts only with its title, its kecamatan or its province.
func (m Regions) MatchAddress(address string) string {
	parts := strings.Split(address, ",")
	if len(parts) < 2 {
		return ""
	}
	var p Place
	last := len(parts) - 1
	province := m.named(parts[last])
	if len(province) == 1 && len(province[0].Code) == provinceCode {
		p.Province = parts[last]
		last--
	}
	p.Regency = parts[last]
	if last > 0 {
		p.Subdistrict = parts[last-1]
	}
	code, words := m.Match(p), wordsOf(p.Regency)
	titled := len(words) > 1 && slices.Contains([]string{"kab", "kabupaten", "kota"}, words[0])
	if titled || len(code) > regencyCode || p.Province != "" && strings.HasPrefix(code, province[0].Code) {
		return code
	}
	return ""
}

func lastPart(address string) string { return address[strings.LastIndex(address, ",")+1:] }

// EndInRegencies reports whether nearly all addresses of a register end in a kabupaten or kota. It then had a column for them.
func (m Regions) EndInRegencies(addresses []string) bool {
	const fewest = 4
	n := 0
	for _, address := range addresses {
		if found := m.named(lastPart(address)); len(found) > 0 && len(found[0].Code) == regencyCode {
			n++
		}
	}
	return n >= fewest && 5*n >= 4*len(addresses)
}

// MatchLastPart is MatchAddress for a register of which EndInRegencies holds.
func (m Regions) MatchLastPart(address string) string {
	return m.Match(Place{Regency: lastPart(address)})
}

// Candidates returns the few regions that an unclear name may mean.
func (m Regions) Candidates(name string) []domain.Region {
	const most = 7
	found := slices.Clone(m.named(name))
	if len(found) == 0 || len(found[0].Code) > regencyCode {
		found = append(domain.Region{Name: name}.SpelledAlike(), found...)
	}
	return found[:min(len(found), most)]
}
