package search

import "serasi/node/domain"

// OrdinaryCounts is Counts without the cases that are in a secrecy group. A state that has only such
// cases is absent, like one that has none.
func (x *Index) OrdinaryCounts() map[domain.State]int {
	x.lockToRead()
	defer x.mu.RUnlock()
	out, buf := map[domain.State]int{}, make([]uint32, 1024)
	for state, p := range x.states {
		p.each(buf, func(places []uint32) {
			for _, at := range places {
				if x.rows.at(at).confidentiality == 0 {
					out[state]++
				}
			}
		})
	}
	return out
}
