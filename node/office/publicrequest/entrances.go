package publicrequest

import (
	"errors"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// requestCodes keeps the codes of requests and of cases.
var requestCodes = feature.TableHooks{Table: table.RequestCodes, Opens: func(tx domain.Tx, id string) (string, time.Time, error) {
	r, err := load(tx, ID(id))
	if err != nil {
		return "", time.Time{}, err
	}
	return r.ID.Number(), r.At, nil
}}

// openByCode returns the request of whoever shows its code.
func openByCode(tx domain.Tx, code string) (*record, error) {
	id, err := access.OpenCode(tx, requestCodes, hexDigest(normalizeCode(code)))
	if errors.Is(err, domain.NotFound) {
		err = errWrongCode
	}
	if err != nil {
		return nil, err
	}
	return load(tx, ID(id))
}
