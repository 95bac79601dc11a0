package paging

import (
	"cmp"
	"hash/fnv"
	"slices"

	"serasi/node/domain"
)

// Limit returns the length of a page for which somebody asked: 1 to 100, and 50 for 0. The error is Invalid.
func Limit(asked int) (int, error) {
	if asked < 0 || asked > 100 {
		return 0, domain.JoinFieldErrors(domain.FieldError{Field: "limit", Words: "must be 1 to 100"})
	}
	return cmp.Or(asked, 50), nil
}

// Cut returns the page of all that follows a cursor, in the order of the keys. A limit of 0 takes
// the whole rest. The cursor is the key of the last row given, so rows may come and go between two
// pages, that row too, and no other is skipped. The error is ErrCursor.
func Cut[T any](all []T, key func(T) Key, cursor string, limit int) (domain.Page[T], error) {
	page, err := CutShown(all, key, cursor, limit, func(T) (bool, error) { return true, nil })
	if err == nil {
		page.Total = len(all)
	}
	return page, err
}

// CutCounted is Cut for the rows that the reader may see. It asks about every row, so that the total includes no other.
func CutCounted[T any](all []T, key func(T) Key, cursor string, limit int, shown func(T) (bool, error)) (domain.Page[T], error) {
	var visible []T
	for _, row := range all {
		ok, err := shown(row)
		if err != nil {
			return domain.Page[T]{}, err
		}
		if ok {
			visible = append(visible, row)
		}
	}
	return Cut(visible, key, cursor, limit)
}

// CutShown is Cut for a list in which it is costly to learn whether the reader may see a row. It
// asks about no more rows than the page needs, and no cursor tells of a row that is not shown. It gives no total.
func CutShown[T any](all []T, key func(T) Key, cursor string, limit int, shown func(T) (bool, error)) (domain.Page[T], error) {
	last, err := KeyIn(cursor)
	if err != nil {
		return domain.Page[T]{}, err
	}
	type place struct {
		key Key
		row int
	}
	var rest []place
	for i, row := range all {
		if k := key(row); k > last {
			rest = append(rest, place{k, i})
		}
	}
	slices.SortFunc(rest, func(a, b place) int { return cmp.Or(cmp.Compare(a.key, b.key), a.row-b.row) })
	page := domain.Page[T]{Items: []T{}}
	for _, at := range rest {
		switch ok, err := shown(all[at.row]); {
		case err != nil:
			return domain.Page[T]{}, err
		case !ok:
		case limit > 0 && len(page.Items) >= limit && at.key != last: // rows of one key stay together, or the second would be lost
			page.Next = last.Cursor()
			return page, nil
		default:
			page.Items, last = append(page.Items, all[at.row]), at.key
		}
	}
	return page, nil
}

// Map returns the same page with what f makes of each row.
func Map[T, U any](page domain.Page[T], f func(T) (U, error)) (_ domain.Page[U], err error) {
	items := make([]U, len(page.Items))
	for i, row := range page.Items {
		if items[i], err = f(row); err != nil {
			return domain.Page[U]{}, err
		}
	}
	return domain.Page[U]{Items: items, Next: page.Next, Partial: page.Partial, Total: page.Total}, nil
}

// CutSorted is Cut for a list that is in its order already, when no cursor may tell of that order:
// one by names, or with rows that the reader only gets counted. The cursor holds digests of the ids
// of the two rows between which the page ended. The next page begins at the earlier of those that
// are still there, or at the top if both are gone. limit is above zero.
func CutSorted[T any](all []T, id func(T) string, cursor string, limit int) (domain.Page[T], error) {
	between, err := KeyIn(cursor)
	if err != nil || between != By && len(between) != 2*len(digest("")) {
		return domain.Page[T]{}, ErrCursor
	}
	// Marks are made only as far as the page reaches: for the first page of a long list, that is most of the work.
	var marks []Key
	seen := map[string]int64{}
	mark := func(i int) Key {
		for len(marks) <= i {
			name := id(all[len(marks)])
			seen[name]++ // a row may stand in the list twice
			marks = append(marks, digest(By.Text(name).Least(seen[name])))
		}
		return marks[i]
	}
	from := 0
	if between != By {
		from = resumeAt(between, len(all), mark)
	}
	until := min(from+limit, len(all))
	page := domain.Page[T]{Items: append([]T{}, all[from:until]...), Total: len(all)}
	if until < len(all) {
		page.Next = (mark(until-1) + mark(until)).Cursor()
	}
	return page, nil
}

// resumeAt finds the first row after a cursor, which holds the marks of the rows on both its sides. If both are gone, that is row 0.
func resumeAt(between Key, rows int, mark func(int) Key) int {
	for i := range rows {
		switch mark(i) {
		case between[:len(between)/2]:
			return i + 1
		case between[len(between)/2:]:
			return i
		}
	}
	return 0
}

func digest(k Key) Key {
	h := fnv.New64a()
	h.Write([]byte(k))
	return Key(h.Sum(nil))
}

// Sort puts a list in the order of its keys. It makes each key once and moves each row once, which
// matters for a long list of large rows.
func Sort[T any, K cmp.Ordered](all []T, key func(*T) K) {
	keys, from := make([]K, len(all)), make([]int, len(all))
	for i := range all {
		keys[i], from[i] = key(&all[i]), i
	}
	slices.SortFunc(from, func(a, b int) int { return cmp.Or(cmp.Compare(keys[a], keys[b]), a-b) })
	for first := range from {
		row, at := all[first], first
		for from[at] != first && from[at] != at {
			all[at], from[at], at = all[from[at]], at, from[at]
		}
		all[at], from[at] = row, at
	}
}
