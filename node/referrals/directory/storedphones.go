package directory

import (
	"encoding/json"

	"serasi/node/domain"
)

// StoredPhones returns the duty phone numbers that a store knows, for a command on a node that does not run.
func StoredPhones(tx domain.Tx) (map[domain.BalaiCode]string, error) {
	entries, err := directoryTable.Rows(tx, domain.NodeOwner)
	phones := map[domain.BalaiCode]string{}
	for _, e := range entries {
		var body entryBody
		if json.Unmarshal(e.Body, &body) == nil {
			phones[e.Owner] = body.Nameplate().Phone
		}
	}
	return phones, err
}
