package programme_test

import "serasi/node/domain"

// holders counts the offices that must hear of a wish of the person.
func (w *world) holders(id domain.CaseID) (n int) {
	w.is(w.store.View(func(tx domain.Tx) error {
		list, err := w.Hooks().Shares[0].Given(tx, must(domain.CaseOf(tx, id)))
		n = len(list)
		return err
	}), nil)
	return n
}
