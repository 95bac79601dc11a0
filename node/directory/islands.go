package directory

import (
	"encoding/json"

	"serasi/node/casework"
)

// IslandsOf names the island, or group of islands, of each balai that has said where it is.
// The name is the first digit of the provinces' codes there.
func IslandsOf(entries []Entry) map[casework.BalaiCode]string {
	islands := map[casework.BalaiCode]string{}
	for _, e := range entries {
		var body entryBody
		if json.Unmarshal(e.Body, &body) != nil {
			continue
		}
		if region := body.withSentra().Region; region != "" {
			islands[e.Owner] = region[:1]
		}
	}
	return islands
}
