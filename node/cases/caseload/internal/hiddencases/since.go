package hiddencases

import (
	"errors"
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// madeConfidentialRow is the one row of a case in table.MadeConfidential.
type madeConfidentialRow struct {
	At time.Time `json:"at"`
}

var madeConfidentialTable = stored.Table[madeConfidentialRow]{Name: table.MadeConfidential}

// NoteMadeConfidential records that a case which staff could find without a grant has become confidential.
func NoteMadeConfidential(tx domain.Tx, id domain.CaseID, at time.Time) error {
	return madeConfidentialTable.Put(tx, id, id, madeConfidentialRow{At: at})
}

// A Hidden is a confidential case that somebody may not find.
type Hidden struct {
	Case  domain.Case
	Since time.Time // when it last changed from ordinary to confidential; zero if this balai never had it as an ordinary case
}

// Lookup returns nil if by may find the case, or if it is erased.
func Lookup(tx domain.Tx, authorizer domain.Authorizer, by domain.Actor, id domain.CaseID) (*Hidden, error) {
	asNode := domain.UnguardedTx(tx)
	c, err := domain.CaseOf(asNode, id)
	if errors.Is(err, domain.NotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read a possible double: %w", err)
	}
	isHidden := c.NeedsGrant() && errors.Is(authorizer.Check(tx, by, domain.Find, &c), domain.Forbidden)
	if !isHidden {
		return nil, nil
	}
	row, err := madeConfidentialTable.Row(asNode, id, id)
	if err != nil {
		return nil, err
	}
	return &Hidden{Case: c, Since: row.At}, nil
}
