package casenumbers

import "serasi/node/domain"

// Given grows with every case that gets a number here.
func Given(tx domain.Tx) (given uint64, err error) {
	n, err := readCounters(tx)
	for _, last := range n.Numbers {
		given += last
	}
	return given, err
}
