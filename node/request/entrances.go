package request

import (
	"errors"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/table"
)

// Entrances lists the codes of requests and of cases, for the review after a restore.
func Entrances(tx casework.Tx) (list []access.Entrance, err error) {
	err = tx.Each(table.RequestCodes, casework.NodeOwner, "", func(hash string, decode func(any) error) (bool, error) {
		var id ID
		if err := decode(&id); err != nil {
			return false, err
		}
		r, err := load(tx, id)
		if errors.Is(err, casework.NotFound) { // its code opens nothing
			return true, nil
		} else if err != nil {
			return false, err
		}
		list = append(list, access.CodeEntrance("request-code", table.RequestCodes, hash, id.Number(), r.At))
		return true, nil
	})
	return list, err
}

// openByCode is loadByCode for whoever shows the code.
func openByCode(tx casework.Tx, code string) (*record, error) {
	r, err := loadByCode(tx, code)
	if err != nil {
		return r, err
	}
	return r, access.AdmitCode(tx, r.At)
}
