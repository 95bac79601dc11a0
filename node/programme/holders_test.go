package programme_test

import "serasi/node/casework"

// holders counts the offices that must hear of a wish of the person.
func (w *world) holders(id casework.CaseID) (n int) {
	w.is(w.store.View(func(tx casework.Tx) error {
		list, err := w.Shares()[0].Given(tx, must(casework.CaseOf(tx, id)))
		n = len(list)
		return err
	}), nil)
	return n
}
