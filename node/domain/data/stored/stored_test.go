package stored_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
)

var loads = stored.Table[int]{Name: table.RequestLoads}

func TestRowsComeAsTheirType(t *testing.T) {
	missing, odd := errors.New("missing"), func(n int) bool { return n%2 == 1 }
	err := new(domaintest.Store).Update(t.Context(), func(tx domain.Tx) (err error) {
		for n, id := range []string{"a", "b/1", "b/2", "c"} {
			err = errors.Join(err, tx.Put(table.RequestLoads, domain.NodeOwner, id, n))
		}
		for _, tt := range [][2]string{
			{fmt.Sprint(loads.Row(tx, "", "c")), "3 <nil>"},
			{fmt.Sprint(loads.Row(tx, "", "d")), "0 <nil>"},
			{fmt.Sprint(loads.Need(tx, "", "d", missing)), "0 missing"},
			{fmt.Sprint(loads.Rows(tx, "")), "[0 1 2 3] <nil>"},
			{fmt.Sprint(loads.WithPrefix(tx, "", "b/")), "[1 2] <nil>"},
			{fmt.Sprint(loads.Where(tx, odd)), "[1 3] <nil>"},
			{fmt.Sprint(loads.IDsWhere(tx, odd)), "[b/1 c] <nil>"},
			{fmt.Sprint(stored.IDs(tx, table.RequestLoads, "")), "[a b/1 b/2 c] <nil>"},
		} {
			if tt[0] != tt[1] {
				t.Errorf("got %s, want %s", tt[0], tt[1])
			}
		}
		err = errors.Join(err, tx.Put(table.RequestLoads, domain.NodeOwner, "b/3", "no number"))
		if rows, err := loads.Rows(tx, ""); rows != nil || !strings.HasPrefix(fmt.Sprint(err), "read request loads: ") {
			t.Errorf("with a damaged row: %v, %v", rows, err)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
