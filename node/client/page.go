package client

import "iter"

// A Page is one page of a list, or all of a list that has no pages.
type Page[T any] struct {
	Items   []T    `json:"items"`
	Next    string `json:"next,omitempty"`    // the cursor of the next page; empty on the last
	Partial bool   `json:"partial,omitempty"` // the node is still building its index: there may be more
	Total   int    `json:"total,omitempty"`   // the rows of all pages; 0 if the list is not counted
}

// All yields the items of a list, and calls fetch for each page when it needs it. An
// error is the last thing that it yields.
func All[T any](fetch func(cursor string) (Page[T], error)) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		for cursor := ""; ; {
			page, err := fetch(cursor)
			if err != nil {
				var none T
				yield(none, err)
				return
			}
			for _, item := range page.Items {
				if !yield(item, nil) {
					return
				}
			}
			if cursor = page.Next; cursor == "" {
				return
			}
		}
	}
}
