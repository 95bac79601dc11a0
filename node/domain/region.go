package domain

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"sync"
)

// regionFile is a database of its own, with its own licence: see regions/NOTICE.
//
//go:embed regions/regions.csv
var regionFile string

// A Region is a province (33), a kabupaten or kota (33.72), or a kecamatan
// (33.72.01) by the codes of Kepmendagri 300.2.2-2138/2025.
type Region struct {
	Code string
	Name string
	key  string // of the name, for what people type
}

// regions are all of them, in the order of their codes.
var regions = sync.OnceValue(func() (all []Region) {
	for line := range strings.Lines(regionFile) {
		if code, name, ok := strings.Cut(strings.TrimSpace(line), ","); ok && code != "code" {
			all = append(all, Region{code, name, regionKey(name)})
		}
	}
	return all
})

func regionOf(code string) (Region, bool) {
	at, found := slices.BinarySearchFunc(regions(), code, func(r Region, code string) int { return strings.Compare(r.Code, code) })
	if !found {
		return Region{}, false
	}
	return regions()[at], true
}

// Place names the region of a code, and where that is: "Baturraden, Kabupaten
// Banyumas". Codes change, and people write old ones: what no list has stays a
// code.
func Place(code string) string {
	r, known := regionOf(code[:min(len(code), 8)]) // villages are in no list
	if !known {
		return code
	}
	if len(r.Code) <= 5 {
		return r.Name
	}
	around, _ := regionOf(r.Code[:5])
	return r.Name + ", " + around.Name
}

// titles are the kinds of region in the ways that people write them, the longer
// ones first.
var titles = []string{
	"kabupaten administrasi ", "kota administrasi ", "kabupaten ", "kab. ", "kab ", "kota ", "provinsi ", "propinsi ", "prov. ", "kecamatan ", "kec. ", "kec ",
}

var modernSpelling = strings.NewReplacer("oe", "u", "dj", "j", "nj", "ny", "tj", "c")

// regionKey is a name without its title and as it sounds: Baturraden and
// Batoeraden are one.
func regionKey(name string) string {
	name = strings.ToLower(strings.TrimSpace(name))
	for _, t := range titles {
		if rest, ok := strings.CutPrefix(name, t); ok {
			name = rest
			break
		}
	}
	name = modernSpelling.Replace(name)
	var b strings.Builder
	last := rune(0)
	for _, r := range name {
		if r != last && (r >= 'a' && r <= 'z' || r >= '0' && r <= '9') {
			b.WriteRune(r)
			last = r
		}
	}
	return b.String()
}

// RegionCode returns the code of the region that somebody typed, by its code or by its name:
// "33.72", "Kota Surakarta", "Baturaden, Banyumas". What fits no region, or several, stays as it
// is, and Checker.Region says why.
func RegionCode(text string) string {
	if text = dotted(text); IsRegion(text) {
		return text
	}
	if found := regionsNamed(text); len(found) == 1 {
		return found[0].Code
	}
	return text
}

// nobodyKnows is what people write for a place that they do not know.
var nobodyKnows = []string{"tidak tahu", "tidak diketahui", "belum tahu", "belum diketahui", "-", "?"}

// UnclearPlaceWords is said of a place that no list has, or that is several.
const UnclearPlaceWords = "the place of origin fits no region or several: it was kept under the domicile as it was written; add the kabupaten or kota once it is known"

// ResolveRegions returns claims with the regions that their text means. A place that matches no region,
// or several, must not block an intake: it is kept as it was written, in the domicile, and is
// returned as unclear. A village is kept there too, and gets the region that was written after it.
func ResolveRegions(claims []IdentityDetail) (out []IdentityDetail, unclear string) {
	out = slices.Clone(claims)
	for i := range claims {
		c := &out[i]
		if c.Kind != DetailRegion || c.Value == "" || c.Value == NotYet {
			continue
		}
		if slices.Contains(nobodyKnows, strings.ToLower(strings.TrimSpace(c.Value))) {
			c.Value = NotYet
			continue
		}
		if c.Value = RegionCode(c.Value); IsRegion(c.Value) {
			continue
		}
		region := *c
		if around, known := regionAround(c.Value); known {
			region.Value = around.Code
		} else {
			region.Value, unclear = NotYet, c.Value
		}
		if home := slices.IndexFunc(out,
			func(o IdentityDetail) bool { return o.Kind == DetailDomicile && o.Value != "" && o.Value != NotYet }); home >= 0 {
			out[home].Value += ", " + c.Value
			*c = region
		} else if c.Kind = DetailDomicile; region.Value != NotYet {
			out = append(out, region)
		}
	}
	return out, unclear
}

// UnclearPlace is the warning about a place that ResolveRegions found unclear.
func UnclearPlace(unclear string) []Warning {
	if unclear == "" {
		return nil
	}
	words := UnclearPlaceWords
	if found := regionsNamed(unclear); len(found) > 0 {
		words = fmt.Sprintf("the place of origin was kept under the domicile, because it may be one of several; add which it is: %s", choicesOf(found))
	}
	return []Warning{{Field: "region", Code: "region", Words: words}}
}

// regionsNamed finds what people may mean: kabupaten and kota first, then
// provinces, then kecamatan.
func regionsNamed(text string) []Region {
	name, around, within := strings.Cut(text, ",")
	key, far := regionKey(name), regionKey(around)
	if key == "" {
		return nil
	}
	if spoken := spokenRegions()[far]; len(spoken) == 1 {
		far = spoken[0].key
	}
	if spoken := spokenRegions()[key]; spoken != nil && (!within || liesWithin(spoken[0], far)) {
		return spoken
	}
	for _, size := range []int{5, 2, 8} {
		var found []Region
		for _, r := range regions() {
			if len(r.Code) == size && r.key == key && fitsTitle(r, name) && (!within || size > 2 && liesWithin(r, far)) {
				found = append(found, r)
			}
		}
		if len(found) > 0 {
			return found
		}
	}
	return nil
}

// fitsTitle reports whether a region is of the kind that was typed, if one was:
// Kota Magelang lies in the middle of Kabupaten Magelang.
func fitsTitle(r Region, typed string) bool {
	typed = strings.ToLower(strings.TrimSpace(typed))
	return len(r.Code) != 5 || !strings.HasPrefix(typed, "kab") && !strings.HasPrefix(typed, "kota ") ||
		strings.HasPrefix(r.Name, "Kota ") == strings.HasPrefix(typed, "kota ")
}

// liesWithin reports whether r lies in a region with that key.
func liesWithin(r Region, key string) bool {
	for size := len(r.Code) - 3; size >= 2; size -= 3 {
		if around, known := regionOf(r.Code[:size]); known && around.key == key {
			return true
		}
	}
	return false
}

// Region notes why a text is the code of no region.
func (f *Checker) Region(field, text string) {
	if text == "" || IsRegion(text) {
		return
	}
	found := regionsNamed(text)
	if len(found) == 0 {
		f.Addf(field, "is no region that is known here; write the kabupaten or kota, such as Kota Surakarta, or its code")
		return
	}
	f.Addf(field, "may be one of several; write which: %s", choicesOf(found))
}

// dotted writes 337204 as 33.72.04.
func dotted(s string) string {
	if !IsDigits(s) || len(s) < 4 {
		return s
	}
	out := s[:2] + "." + s[2:4]
	if len(s) >= 6 {
		out += "." + s[4:6]
	}
	if len(s) == 10 {
		out += "." + s[6:]
	}
	return out
}
