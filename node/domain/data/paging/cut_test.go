package paging_test

import (
	"cmp"
	"encoding/base64"
	"errors"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
)

func byValue(n int) paging.Key { return paging.By.Least(int64(n)) }

// Whatever comes and goes between the pages, a row that stays is given once.
func TestNoRowThatStaysIsSkipped(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		rows := rapid.SliceOfDistinct(rapid.IntRange(-30, 30), rapid.ID)
		stay, limit := rows.Draw(t, "stay"), rapid.IntRange(1, 5).Draw(t, "limit")
		var given []int
		for cursor, more := "", true; more; more = cursor != "" {
			others := slices.DeleteFunc(rows.Draw(t, "others"), func(n int) bool { return slices.Contains(stay, n) })
			page, err := paging.Cut(append(others, stay...), byValue, cursor, limit)
			if err != nil || len(page.Items) > limit {
				t.Fatal(page, err)
			}
			given, cursor = append(given, page.Items...), page.Next
		}
		given = slices.DeleteFunc(given, func(n int) bool { return !slices.Contains(stay, n) })
		if slices.Sort(stay); !slices.Equal(given, stay) {
			t.Fatalf("of %v were given %v", stay, given)
		}
	})
}

func TestKeysSortAsTheirParts(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		texts := rapid.StringMatching(`[a-c0-]{0,3}`)
		moment := func(name string) time.Time {
			return time.Time{}.AddDate(rapid.IntRange(0, 2).Draw(t, name)*1500, 0, 0).Add(time.Duration(rapid.IntRange(0, 2).Draw(t, name)))
		}
		a, b, x, y, m, n := texts.Draw(t, "a"), texts.Draw(t, "b"), moment("x"), moment("y"), rapid.Int64().Draw(t, "m"), rapid.Int64().Draw(t, "n")
		up := cmp.Compare(paging.By.Text(a).Oldest(x).Least(m), paging.By.Text(b).Oldest(y).Least(n))
		down := cmp.Compare(paging.By.TextDown(a).Newest(x).First(m > 0), paging.By.TextDown(b).Newest(y).First(m > 0))
		if up != cmp.Or(cmp.Compare(a, b), x.Compare(y), cmp.Compare(m, n)) || down != cmp.Or(cmp.Compare(b, a), y.Compare(x)) {
			t.Fatalf("up %d, down %d", up, down)
		}
	})
}

func TestRowsOfOneKeyStayTogether(t *testing.T) {
	page, err := paging.Cut([]int{2, 1, 3, 2}, byValue, "", 2)
	if err != nil || !slices.Equal(page.Items, []int{1, 2, 2}) || page.Next == "" {
		t.Error(page, err)
	}
}

func TestAHiddenRowLeavesNoTraceInAPage(t *testing.T) {
	even := func(n int) (bool, error) { return n%2 == 0, nil }
	for _, limit := range []int{1, 2} {
		with, err := paging.CutShown([]int{1, 2, 3, 4, 5}, byValue, "", limit, even)
		without, _ := paging.Cut([]int{2, 4}, byValue, "", limit)
		if err != nil || with.Next != without.Next || !slices.Equal(with.Items, without.Items) {
			t.Errorf("%+v, and without the hidden rows %+v; %v", with, without, err)
		}
	}
}

func TestAListByNamesGoesOnWhereItEnded(t *testing.T) {
	name := func(s string) string { return s }
	first, err := paging.CutSorted(strings.Fields("Ani Budi Cici Dedi Eka"), name, "", 2)
	inCursor, _ := base64.RawURLEncoding.DecodeString(first.Next)
	if err != nil || strings.Contains(string(inCursor), "Budi") || strings.Contains(string(inCursor), "Cici") {
		t.Fatal(first, err)
	}
	for then, want := range map[string]string{
		"Ani Budi Cici Dedi Eka":      "Cici Dedi",
		"Cici Dedi Eka":               "Cici Dedi",
		"Adi Ani Budi Cici Dedi Eka":  "Cici Dedi",
		"Ani Cici Dedi Eka Budi":      "Cici Dedi",
		"Ani Budi Dedi Eka Cici":      "Dedi Eka",
		"Ani Dedi Eka":                "Ani Dedi",
		"Ani Budi":                    "",
		"Ani Budi Budi Cici Dedi Eka": "Budi Cici",
	} {
		page, err := paging.CutSorted(strings.Fields(then), name, first.Next, 2)
		if got := strings.Join(page.Items, " "); err != nil || got != want {
			t.Errorf("in %s follows %q, want %q; %v", then, got, want, err)
		}
	}
}

func TestABadCursorIsRefusedInWords(t *testing.T) {
	good := byValue(7).Cursor()
	for _, cursor := range []string{"2", "Paimin", "3307041708650001", good[:len(good)-2], good + "A", "B" + good[1:], good + "\n", paging.By.Cursor()} {
		_, err := paging.Cut([]int{1}, byValue, cursor, 1)
		if faults := domain.FieldErrors(err); !errors.Is(err, domain.Invalid) || len(faults) != 1 || faults[0].Field != "cursor" {
			t.Errorf("%q: %v", cursor, err)
		}
	}
}

// A cursor is refused, or is one that could have been given. Whoever knows the checksum can make
// one of any key.
func FuzzCursor(f *testing.F) {
	f.Add(paging.CursorAt(7))
	f.Add("0123456789abcdef")
	f.Fuzz(func(t *testing.T, text string) {
		for _, cursor := range []string{text, paging.Key(text).Cursor()} {
			if k, err := paging.KeyIn(cursor); err == nil && cursor != "" && k.Cursor() != cursor {
				t.Errorf("%q is taken for %q", cursor, k.Cursor())
			}
			if n, err := paging.NumberIn(cursor, 0); err == nil && cursor != "" && (n == 0 || paging.CursorAt(n) != cursor) {
				t.Errorf("%q is taken for %d", cursor, n)
			}
			if page, err := paging.CutSorted([]int{1, 2, 3}, strconv.Itoa, cursor, 2); err != nil && !errors.Is(err, domain.Invalid) || len(page.Items) > 2 {
				t.Error(page, err)
			}
		}
	})
}

func TestSortKeepsEqualRowsInTheirOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		got := rapid.SliceOf(rapid.IntRange(0, 99)).Draw(t, "rows")
		want := slices.Clone(got)
		slices.SortStableFunc(want, func(a, b int) int { return a/10 - b/10 })
		if paging.Sort(got, func(n *int) int { return *n / 10 }); !slices.Equal(got, want) {
			t.Fatalf("got %v, want %v", got, want)
		}
	})
}
