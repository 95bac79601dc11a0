package importexport_test

import (
	"strconv"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/table"
)

func TestAListIsTakenAwayWholeOrRefused(t *testing.T) {
	w := newWorld(t)
	fill := func(pages int, partial bool) (paging.Table, error) {
		fetch := func(cursor string) (domain.Page[int], error) {
			n, _ := strconv.Atoi(cursor)
			page := domain.Page[int]{Items: []int{n}, Partial: partial}
			if n+1 < pages {
				page.Next = strconv.Itoa(n + 1)
			}
			return page, nil
		}
		empty := paging.New("loket", domain.Indonesian, "Nomor|Catatan", "Number|Note")
		return paging.Fill(empty, fetch, func(n int) []string { return []string{strconv.Itoa(n), "=1+1"} })
	}
	list, err := fill(2, false)
	w.must(err)
	file, err := w.desk.TakeAway(w.Context(), worker, list)
	w.must(err)
	if string(file.Content) != "\ufeffNomor;Catatan\r\n0;'=1+1\r\n1;'=1+1\r\n" || w.count(table.Audit) != 1 {
		t.Errorf("%q with %d audit lines", file.Content, w.count(table.Audit))
	}
	if _, err := fill(paging.MaxRows+1, false); !isKind(err, domain.Invalid) {
		t.Errorf("too long: %v", err)
	}
	if _, err := fill(1, true); !isKind(err, domain.Conflict) {
		t.Errorf("incomplete: %v", err)
	}
}
