package directory

import "serasi/node/casework"

// Islands names the island, or group of islands, of each balai that has said where it is.
// The name is the first digit of the provinces' codes there.
func (d *Directory) Islands() (map[casework.BalaiCode]string, error) {
	kept, err := d.storedEntries()
	if err != nil {
		return nil, err
	}
	islands := map[casework.BalaiCode]string{}
	for code := range kept {
		p, _ := d.profileOf(kept, code)
		if region := p.withSentra().Region; region != "" {
			islands[code] = region[:1]
		}
	}
	return islands, nil
}
