package domain

import "slices"

// Namesakes returns the listed regions that the name of r may mean: kabupaten and kota, else provinces, else kecamatan.
// After a comma, it may name a region around it.
func (r Region) Namesakes() []Region { return slices.Clone(regionsNamed(r.Name)) }

// SpelledAlike returns the few kabupaten and kota that the name of r may mean if it is misspelt.
func (r Region) SpelledAlike() (found []Region) {
	var keys []string
	byKey := map[string][]Region{}
	for _, listed := range regions() {
		if len(listed.Code) != len("33.72") {
			continue
		}
		if byKey[listed.key] == nil {
			keys = append(keys, listed.key)
		}
		byKey[listed.key] = append(byKey[listed.key], listed)
	}
	for _, key := range Nearest(regionKey(r.Name), keys) {
		found = append(found, byKey[key]...)
	}
	return found
}
