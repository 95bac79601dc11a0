package directory

import (
	"encoding/json"

	"serasi/node/domain"
)

// islandNames go by the first digit of the provinces' codes.
var islandNames = map[byte]string{
	'1': "Sumatra", '2': "Sumatra", '3': "Java", '5': "Bali or Nusa Tenggara",
	'6': "Kalimantan", '7': "Sulawesi", '8': "Maluku", '9': "Papua",
}

// IslandsOf names the island, or group of islands, of each balai that has said where it is. The names are English.
func IslandsOf(entries []Entry) map[domain.BalaiCode]string {
	islands := map[domain.BalaiCode]string{}
	for _, e := range entries {
		var body entryBody
		if json.Unmarshal(e.Body, &body) != nil {
			continue
		}
		if region := body.withSentra().Region; region != "" {
			islands[e.Owner] = islandNames[region[0]]
		}
	}
	return islands
}
