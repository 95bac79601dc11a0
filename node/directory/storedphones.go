package directory

import (
	"encoding/json"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// StoredPhones returns the duty phone numbers that a store knows, for a command on a node that does not run.
func StoredPhones(tx casework.Tx) (map[casework.BalaiCode]string, error) {
	entries, err := stored.Rows[Entry](tx, table.Directory, casework.NodeOwner)
	phones := map[casework.BalaiCode]string{}
	for _, e := range entries {
		var body entryBody
		if json.Unmarshal(e.Body, &body) == nil {
			phones[e.Owner] = body.Nameplate().Phone
		}
	}
	return phones, err
}
