package request

import (
	"errors"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// requestCodes keeps the codes of requests and of cases.
var requestCodes = room.Keeper{Table: table.RequestCodes, Opens: func(tx casework.Tx, id string) (string, time.Time, error) {
	r, err := load(tx, ID(id))
	if err != nil {
		return "", time.Time{}, err
	}
	return r.ID.Number(), r.At, nil
}}

// openByCode returns the request of whoever shows its code.
func openByCode(tx casework.Tx, code string) (*record, error) {
	id, err := access.OpenCode(tx, requestCodes, hexDigest(normalizeCode(code)))
	if errors.Is(err, casework.NotFound) {
		err = errWrongCode
	}
	if err != nil {
		return nil, err
	}
	return load(tx, ID(id))
}
